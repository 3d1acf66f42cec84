//! The topic that a request means, and the names of private topics.
//!
//! Owns the failures for what `topic_names` decides. Must never advise joining a public topic by a name
//! that is reserved for private use.

use kukuri_domain::{
    TopicId, TopicName, TopicRef,
    topic::{TopicNameError, Visibility},
};

use super::{Running, Stored};
use crate::{
    Code, Failure,
    catalogue::{
        Remedy,
        problems::{TalkRemedy, TopicProblem, TopicRemedy},
    },
    ports::JoinedTopic,
    topic_names::{self, NameTaken, Reserved},
    views::{LeftTopicView, TopicView},
};

/// What `topic.join` is to do.
pub(super) enum JoinTarget {
    /// Open this private topic, which is joined. A name lets nobody into one.
    Private(JoinedTopic),
    /// Join the public topic of this name.
    Public(TopicName),
}

impl Stored {
    /// The joined topics, by name.
    pub(super) async fn joined(&self) -> Result<Vec<JoinedTopic>, Failure> {
        Ok(topic_names::joined(self.book.as_ref()).await?)
    }

    /// The joined topic that is meant.
    pub(super) async fn find(&self, topic: &TopicRef) -> Result<JoinedTopic, Failure> {
        if let Some(joined) = only(topic, self.joined().await?)? {
            return Ok(joined);
        }
        let failure = Failure::not_joined(topic);
        Err(
            match topic_names::reserved(self.book.as_ref(), topic).await? {
                Some(reserved) => failure.remedy(way_in(reserved)),
                None => failure,
            },
        )
    }

    /// With `is_public`, the user asks for the public topic whatever else the name means.
    pub(super) async fn join_target(
        &self,
        topic: &TopicRef,
        is_public: bool,
    ) -> Result<JoinTarget, Failure> {
        let mut joined = self.joined().await?;
        if !is_public {
            match only(topic, joined.clone())? {
                Some(meant) if meant.visibility == Visibility::Private => {
                    return Ok(JoinTarget::Private(meant));
                }
                Some(_) => {}
                None => self.refuse_reserved(topic).await?,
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
        let topic = topic.clone();
        Err(match reserved {
            Reserved::Private => TopicProblem::WasPrivate { topic }.into(),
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
        self.devices.rename(&topic, name).await?;
        self.view(&topic).await
    }

    pub(super) async fn left_topics(&self) -> Result<Vec<LeftTopicView>, Failure> {
        Ok(topic_names::left(self.stored.book.as_ref()).await?)
    }

    /// The private topic that is meant among those that were left. Of several with one name, those
    /// with an owner key count.
    pub(super) async fn find_left(
        &self,
        topic: &TopicRef,
    ) -> Result<Option<LeftTopicView>, Failure> {
        let mut meant = topic.meant(self.left_topics().await?, |left| (&left.name, &left.id));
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
    match name.is_of_devices() || name.invited_to_talk().is_some() {
        true => Err(TopicProblem::ReservedName { name: name.clone() }.into()),
        false => Ok(()),
    }
}

impl From<NameTaken> for Failure {
    fn from(NameTaken(name): NameTaken) -> Self {
        TopicProblem::NameTaken { name }.into()
    }
}

/// The one of `joined` that is meant, if any.
fn only(topic: &TopicRef, joined: Vec<JoinedTopic>) -> Result<Option<JoinedTopic>, Failure> {
    let mut meant = topic_names::meant(topic, joined);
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

fn way_in(reserved: Reserved) -> Remedy {
    match reserved {
        Reserved::Private => TopicRemedy::AskToComeBack.into(),
        Reserved::Talk => TalkRemedy::BeginTalk.into(),
    }
}
