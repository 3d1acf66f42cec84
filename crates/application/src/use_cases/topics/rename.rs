//! Renames a private topic on this device, and checks the names that users choose.

use kukuri_domain::{TopicName, TopicRef};

use crate::{
    Failure,
    catalogue::problems::TopicProblem,
    engine::topic_names::{self, NameTaken},
    use_cases::{context::Running, preferences::Named},
    views::TopicView,
};

impl Running {
    pub(crate) async fn rename_topic(
        &self,
        topic: &TopicRef,
        name: TopicName,
    ) -> Result<TopicView, Failure> {
        check_name(&name)?;
        let topic = self.resolve_handle(topic).await?;
        // The devices find their topic by its name.
        check_name(&topic.name())?;
        if topic.group().is_none() {
            return Err(Failure::not_private(&topic.name()));
        }
        if self.build_topic_view(&topic).await?.talk.is_none() {
            topic_names::check_group_name(&name)?;
        }
        self.devices.rename(&topic, name).await?;
        // A nickname would hide the new name.
        self.set_name(Named::Topic(topic.keys().id), None).await?;
        self.build_topic_view(&topic).await
    }
}

/// Refuses kukuri's own names: that of the topic that the devices of a person share, and those under
/// which talks are founded.
pub(crate) fn check_name(name: &TopicName) -> Result<(), Failure> {
    if name.is_of_devices() || name.invited_to_talk().is_some() {
        Err(TopicProblem::ReservedName { name: name.clone() }.into())
    } else {
        Ok(())
    }
}

impl From<NameTaken> for Failure {
    fn from(NameTaken(name): NameTaken) -> Self {
        TopicProblem::NameTaken { name }.into()
    }
}
