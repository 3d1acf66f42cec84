//! Resolves the topic that a request names, and renames private topics.
//!
//! Owns the failures for what `topic_names` decides. Must never advise joining a public topic by a name
//! that is reserved for private use.

use kukuri_domain::{
    TopicId, TopicName, TopicRef,
    topic::{TopicNameError, Visibility},
};
use kukuri_protocol::safeguard::Safeguard;

use super::{Running, Stored};
use crate::{
    Code, Failure,
    catalogue::problems::{TalkRemedy, TopicProblem, TopicRemedy},
    engine::topic_names::{self, NameTaken, Reserved},
    ports::JoinedTopic,
    use_cases::{device_record, preferences::Named},
    views::{LeftTopicView, TopicView},
};

/// The action that a `topic.join` request resolves to.
pub(super) enum JoinTarget {
    /// Open this joined private topic. A name alone never admits anybody to one.
    Private(JoinedTopic),
    /// Join the public topic of this name.
    Public(TopicName),
}

impl Stored {
    /// The joined topics, sorted by name.
    pub(super) async fn list_joined(&self) -> Result<Vec<JoinedTopic>, Failure> {
        Ok(topic_names::list_joined(self.book.as_ref()).await?)
    }

    /// Resolves `topic` among the joined topics.
    pub(super) async fn find(&self, topic: &TopicRef) -> Result<JoinedTopic, Failure> {
        let mut joined = self.list_joined().await?;
        if matches!(topic, TopicRef::Name(name) if name.is_of_devices()) {
            // Closed devices' topics have that name too.
            let current = device_record::current_topic(self.book.as_ref()).await?;
            joined.retain(|topic| {
                topic.visibility == Visibility::Public || Some(topic.id) == current
            });
        }
        if let Some(joined) = unique_match(topic, joined)? {
            return Ok(joined);
        }
        if let Some(joined) = self.find_by_circle(topic).await? {
            return Ok(joined);
        }
        let failure = Failure::not_joined(topic);
        Err(
            match topic_names::reserved(self.book.as_ref(), topic).await? {
                Some(Reserved::Private) => failure.remedy(self.way_back(topic).await?),
                Some(Reserved::Talk) => failure.remedy(TalkRemedy::BeginTalk),
                Some(Reserved::Lost) => failure.remedy(TopicRemedy::RecoverDatabase),
                Some(Reserved::MaybeLost) | None => failure,
            },
        )
    }

    /// How to get into a private topic again that is not joined.
    async fn way_back(&self, topic: &TopicRef) -> Result<TopicRemedy, Failure> {
        let left = topic.resolve(self.left_topics().await?, |left| (&left.name, &left.id));
        let mut owned = left
            .into_iter()
            .filter(|it| it.has_owner_key && !it.is_talk);
        Ok(match owned.next() {
            Some(left) => TopicRemedy::ReturnAsOwner { topic: left.name },
            None => TopicRemedy::AskToComeBack,
        })
    }

    /// With `is_public`, picks the public topic even if the name also matches a private one.
    pub(super) async fn join_target(
        &self,
        topic: &TopicRef,
        is_public: bool,
    ) -> Result<JoinTarget, Failure> {
        let mut joined = self.list_joined().await?;
        if !is_public {
            match unique_match(topic, joined.clone())? {
                Some(meant) if meant.visibility == Visibility::Private => {
                    return Ok(JoinTarget::Private(meant));
                }
                None if Safeguard::KeepNamesPrivate.is_on() => self.refuse_reserved(topic).await?,
                _ => {}
            }
        }
        joined.retain(|topic| topic.visibility == Visibility::Public);
        match topic.to_join(joined.iter().map(|topic| (&topic.name, &topic.id))) {
            Ok(name) => Ok(JoinTarget::Public(name)),
            Err(error @ TopicNameError::Secret(_)) => Err(error.into()),
            Err(error) => Err(Failure::from(error).code(Code::Request)),
        }
    }

    async fn refuse_reserved(&self, topic: &TopicRef) -> Result<(), Failure> {
        let Some(reserved) = topic_names::reserved(self.book.as_ref(), topic).await? else {
            return Ok(());
        };
        let way_back = self.way_back(topic).await?;
        let topic = topic.clone();
        Err(match reserved {
            Reserved::Private => Failure::from(TopicProblem::WasPrivate { topic }).remedy(way_back),
            Reserved::Lost => TopicProblem::PrivateInLostDatabase { topic }.into(),
            Reserved::MaybeLost => TopicProblem::PrivateNamesLost { topic }.into(),
            Reserved::Talk => TopicProblem::NoSuchTalk { topic }.into(),
        })
    }
}

impl Running {
    pub(super) async fn rename(
        &self,
        topic: &TopicRef,
        name: TopicName,
    ) -> Result<TopicView, Failure> {
        check_name(&name)?;
        let topic = self.handle(topic).await?;
        // The devices find their topic by its name.
        check_name(&topic.name())?;
        if topic.group().is_none() {
            return Err(Failure::not_private(&topic.name()));
        }
        if self.view(&topic).await?.talk.is_none() {
            topic_names::check_group_name(&name)?;
        }
        self.devices.rename(&topic, name).await?;
        // A nickname would hide the new name.
        self.set_name(Named::Topic(topic.keys().id), None).await?;
        self.view(&topic).await
    }
}

impl Stored {
    pub(super) async fn left_topics(&self) -> Result<Vec<LeftTopicView>, Failure> {
        Ok(topic_names::list_left(self.book.as_ref()).await?)
    }

    /// Resolves `topic` among the private topics that were left. If several match, prefers those whose
    /// owner key is here.
    pub(super) async fn find_left(
        &self,
        topic: &TopicRef,
    ) -> Result<Option<LeftTopicView>, Failure> {
        let mut meant = topic.resolve(self.left_topics().await?, |left| (&left.name, &left.id));
        if meant.iter().any(|left| left.has_owner_key) {
            meant.retain(|left| left.has_owner_key);
            check_unique(topic, meant.iter().map(|left| (&left.name, &left.id)))?;
        }
        Ok(meant.pop())
    }
}

/// Refuses kukuri's own names: that of the topic that the devices of a person share, and those under
/// which talks are founded.
pub(super) fn check_name(name: &TopicName) -> Result<(), Failure> {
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

/// The single match in `joined`, if any. Fails if several match.
fn unique_match(
    topic: &TopicRef,
    joined: Vec<JoinedTopic>,
) -> Result<Option<JoinedTopic>, Failure> {
    let mut meant = topic_names::resolve(topic, joined);
    check_unique(topic, meant.iter().map(|meant| (&meant.name, &meant.id)))?;
    Ok(meant.pop())
}

fn check_unique<'a>(
    topic: &TopicRef,
    meant: impl ExactSizeIterator<Item = (&'a TopicName, &'a TopicId)>,
) -> Result<(), Failure> {
    if meant.len() <= 1 {
        return Ok(());
    }
    let details = meant.map(|(name, id)| format!("#{name} id:{id}")).collect();
    let topic = topic.clone();
    Err(Failure {
        details,
        ..TopicProblem::AmbiguousTopic { topic }.into()
    })
}
