//! Renames a private topic for this user, and gives any topic a nickname.
//!
//! The name is what commands use to address the topic, and a nickname is only shown. Other members see neither.

use kukuri_domain::{TopicName, TopicRef};

use crate::{
    Failure,
    catalogue::problems::TopicProblem,
    engine::topic_names::{self, NameTaken, check_name},
    use_cases::{
        account::preferences::{Named, Nickname},
        context::Running,
        lookup::rosters::group_of,
    },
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
        // The topic that the user's devices share cannot be renamed, because they find it by its name.
        check_name(&topic.name())?;
        group_of(&topic)?;
        // Only a direct message (`talk`) may have a name that begins with `@`.
        if self.build_topic_view(&topic).await?.talk.is_none() {
            topic_names::check_group_name(&name)?;
        }
        self.devices.rename(&topic, name).await?;
        // A nickname would hide the new name.
        self.set_name(Named::Topic(topic.keys().id), None).await?;
        self.build_topic_view(&topic).await
    }

    /// Sets the nickname of a topic, or removes it with `None`. For a direct message, it becomes the other person's
    /// nickname.
    pub(crate) async fn set_topic_nickname(
        &self,
        topic: &TopicRef,
        nickname: Option<&str>,
    ) -> Result<TopicView, Failure> {
        let nickname = Nickname::new(nickname)?;
        let topic = self.resolve_handle(topic).await?;
        let named = match self.build_topic_view(&topic).await?.talk {
            Some(talk) => Named::Person(talk.with.pubkey),
            None => Named::Topic(topic.keys().id),
        };
        self.set_name(named, nickname).await?;
        self.build_topic_view(&topic).await
    }
}

impl From<NameTaken> for Failure {
    fn from(NameTaken(name): NameTaken) -> Self {
        TopicProblem::NameTaken { name }.into()
    }
}
