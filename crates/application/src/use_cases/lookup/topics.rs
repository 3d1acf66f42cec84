//! Finds the topic that a request names by its name or its id, among the joined topics or those that were left.
//!
//! The rules for names are in `engine::topic_names`. This module applies them, and builds the error and its remedy when
//! nothing matches. A remedy must never advise joining a public topic under a name that is or was private.

use std::collections::BTreeMap;

use kukuri_domain::{
    AuthorId, TopicId, TopicKeys, TopicName, TopicRef, UnixMs, event,
    topic::{TopicNameError, Visibility},
};
use kukuri_protocol::safeguard::Safeguard;

use crate::{
    Code, Failure,
    catalogue::problems::{TalkRemedy, TopicProblem, TopicRemedy},
    engine::{
        TopicHandle,
        topic_names::{self, Reserved},
    },
    ports::{JoinedTopic, circles::Founders},
    use_cases::{
        context::{Running, Stored},
        devices::known_devices,
    },
    views::LeftTopicView,
};

/// How many of a topic's newest events are searched for its name.
const NAMING_EVENTS_MAX: u32 = 64;

/// The action that a `topic.join` request resolves to.
pub(crate) enum JoinTarget {
    /// The name means this private topic, which is already joined. Joining a new one always takes an invite.
    Private(JoinedTopic),
    /// Join the public topic of this name.
    Public(TopicName),
}

impl Running {
    /// Returns the handle of the joined topic that `topic` names, and starts the topic if it is not running.
    ///
    /// The call marks the topic as in use, which makes it search for members more often.
    ///
    /// A name is resolved among the stored topics, not the running ones. A node that has just started may already run
    /// the public topic of that name, but not yet the private one.
    pub(crate) async fn resolve_handle(&self, topic: &TopicRef) -> Result<TopicHandle, Failure> {
        let whole_id = match topic {
            TopicRef::IdPrefix(digits) => digits.parse::<TopicId>().ok(),
            TopicRef::Name(_) => None,
        };
        let handle = match whole_id.and_then(|id| self.engine.topic(&id)) {
            // A moderated topic has a second topic for its approved posts. The id of that one means the public topic
            // too.
            Some(handle) => Some(handle.plain_topic()),
            None => {
                let id = self.stored.find_topic(topic).await?.id;
                match self.engine.topic(&id) {
                    None => self.engine.resume(id).await?,
                    running => running,
                }
            }
        };
        let handle = handle.ok_or_else(|| Failure::not_joined(topic))?;
        handle.look_at();
        Ok(handle)
    }
}

impl Stored {
    /// Resolves a topic for reading: a joined one, or one that was left and still has events.
    pub(crate) async fn find_readable(&self, topic: &TopicRef) -> Result<JoinedTopic, Failure> {
        let not_joined = match self.find_topic(topic).await {
            Err(error) if error.code == Code::NotJoined => error,
            found => return found,
        };
        if let Some(left) = self.find_left_private(topic).await? {
            return Ok(left);
        }
        // The list of topics forgets a public topic that was left, but its id can be derived from its name. Try the
        // name both as older versions normalised it and as this one does.
        let names = match topic {
            TopicRef::Name(name) => vec![name.clone(), name.current()],
            TopicRef::IdPrefix(digits) => Vec::from_iter(self.find_public_name(digits).await?),
        };
        for name in names {
            let keys = TopicKeys::public(name);
            if self.store.count(keys.id).await? > 0 {
                return Ok(JoinedTopic::of(&keys, UnixMs(0)));
            }
        }
        Err(not_joined)
    }

    /// Finds the name of a public topic in the tags of its stored events. `digits` must be its complete id.
    async fn find_public_name(&self, digits: &str) -> Result<Option<TopicName>, Failure> {
        let Ok(id) = digits.parse::<TopicId>() else {
            return Ok(None);
        };
        let events = self.store.newest(id, NAMING_EVENTS_MAX, None).await?;
        let tags = events.iter().flat_map(|stored| stored.event.tags());
        let mut names = tags.filter_map(|tag| match tag {
            [kind, name, ..] if kind == event::TOPIC_TAG => TopicName::kept(name).ok(),
            _ => None,
        });
        Ok(names.find(|name| TopicKeys::public(name.clone()).id == id))
    }

    /// The private topic or direct message that last had this name, if it was left but not erased.
    async fn find_left_private(&self, topic: &TopicRef) -> Result<Option<JoinedTopic>, Failure> {
        // If an older version of kukuri left the topic, its name is only in its membership log, so read both sources.
        let left = self.list_left_topics().await?.into_iter();
        let names = left.map(|left| (left.id, left.name));
        let names = names.chain(self.book.private_names().await?);
        let names = names.filter(|(_, name)| !name.is_of_devices());
        for (id, name) in topic
            .resolve(names, |(id, name)| (name, id))
            .into_iter()
            .rev()
        {
            if self.book.joined_topic(id).await?.is_none() && self.store.count(id).await? > 0 {
                return Ok(Some(JoinedTopic::private(id, name, UnixMs(0))));
            }
        }
        Ok(None)
    }

    /// The joined topics, sorted by name.
    pub(crate) async fn list_joined(&self) -> Result<Vec<JoinedTopic>, Failure> {
        let book = self.book.as_ref();
        let read = || topic_names::list_joined(book);
        Ok(self.joined.get(book, read).await?)
    }

    /// Resolves `topic` among the joined topics.
    pub(crate) async fn find_topic(&self, topic: &TopicRef) -> Result<JoinedTopic, Failure> {
        let mut joined = self.list_joined().await?;
        if matches!(topic, TopicRef::Name(name) if name.is_of_devices()) {
            // The private topic through which the user's devices sync is replaced when a device is lost, and the old
            // ones keep the same name. Only the current one is meant.
            let current = known_devices::current_topic(self.book.as_ref()).await?;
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
        // Nothing matches. If the name belongs to a private topic or a direct message, or did so in a database that was
        // lost, give a remedy that fits that case.
        let failure = Failure::not_joined(topic);
        if *topic == TopicRef::Name(topic_names::notes_name(self.profile.author)) {
            return Err(failure.remedy(TalkRemedy::WriteNote));
        }
        Err(
            match topic_names::reserved(self.book.as_ref(), topic).await? {
                Some(Reserved::Private) => failure.remedy(self.suggest_way_back(topic).await?),
                Some(Reserved::Talk) => failure.remedy(TalkRemedy::BeginTalk),
                Some(Reserved::Lost) => failure.remedy(TopicRemedy::RecoverDatabase),
                Some(Reserved::MaybeLost) | None => failure,
            },
        )
    }

    /// Returns the remedy for a private topic that is not joined: rejoin with the owner key if this device has it, or
    /// else ask for an invite.
    async fn suggest_way_back(&self, topic: &TopicRef) -> Result<TopicRemedy, Failure> {
        let left = topic.resolve(self.list_left_topics().await?, |left| {
            (&left.name, &left.id)
        });
        let mut owned = left
            .into_iter()
            .filter(|it| it.has_owner_key && !it.is_talk);
        Ok(match owned.next() {
            Some(left) => TopicRemedy::ReturnAsOwner { topic: left.name },
            None => TopicRemedy::AskToComeBack,
        })
    }

    /// Decides which topic a request to join means. With `is_public`, it picks the public topic even if the name also
    /// matches a private one.
    pub(crate) async fn resolve_join_target(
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
                // The safeguard is always on, except in simulations.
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

    /// Fails if a name is or may have been that of a private topic or a direct message.
    ///
    /// Joining the public topic of that name by mistake could make the user post private matters in public.
    async fn refuse_reserved(&self, topic: &TopicRef) -> Result<(), Failure> {
        let Some(reserved) = topic_names::reserved(self.book.as_ref(), topic).await? else {
            return Ok(());
        };
        let way_back = self.suggest_way_back(topic).await?;
        let topic = topic.clone();
        Err(match reserved {
            Reserved::Private => Failure::from(TopicProblem::WasPrivate { topic }).remedy(way_back),
            Reserved::Lost => TopicProblem::PrivateInLostDatabase { topic }.into(),
            Reserved::MaybeLost => TopicProblem::PrivateNamesLost { topic }.into(),
            Reserved::Talk => TopicProblem::NoSuchTalk { topic }.into(),
        })
    }

    pub(crate) async fn list_left_topics(&self) -> Result<Vec<LeftTopicView>, Failure> {
        Ok(topic_names::list_left(self.book.as_ref()).await?)
    }

    /// Resolves `topic` among the private topics that were left. If several match, prefers those whose
    /// owner key is here.
    pub(crate) async fn find_left(
        &self,
        topic: &TopicRef,
    ) -> Result<Option<LeftTopicView>, Failure> {
        let mut meant = topic.resolve(self.list_left_topics().await?, |left| {
            (&left.name, &left.id)
        });
        if meant.iter().any(|left| left.has_owner_key) {
            meant.retain(|left| left.has_owner_key);
            check_unique(topic, meant.iter().map(|left| (&left.name, &left.id)))?;
        }
        Ok(meant.pop())
    }

    /// For each public topic that has one, the founder whose moderation the user follows.
    pub(crate) async fn list_founders(&self) -> Result<BTreeMap<TopicId, AuthorId>, Failure> {
        let all = Founders::all(self.book.as_ref()).await?.into_iter();
        Ok(all.filter_map(|(id, it)| Some((id, it.chosen?))).collect())
    }

    /// If `topic` is the id of a circle topic, returns the joined public topic to which that belongs.
    ///
    /// A circle topic is the second topic in which a moderated community keeps the posts of approved people.
    pub(crate) async fn find_by_circle(
        &self,
        topic: &TopicRef,
    ) -> Result<Option<JoinedTopic>, Failure> {
        if matches!(topic, TopicRef::Name(_)) {
            return Ok(None);
        }
        for (id, founder) in self.list_founders().await? {
            if let Some(joined) = self.book.joined_topic(id).await?
                && names_circle(topic, TopicKeys::of_circle(joined.name.clone(), founder).id)
            {
                return Ok(Some(joined));
            }
        }
        Ok(None)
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

pub(crate) fn by_id(topic: TopicId) -> TopicRef {
    TopicRef::IdPrefix(topic.to_string())
}

/// Whether a reference is the id of `circle`, or a prefix of that id.
pub(crate) fn names_circle(topic: &TopicRef, circle: TopicId) -> bool {
    matches!(topic, TopicRef::IdPrefix(digits) if circle.to_string().starts_with(digits.as_str()))
}
