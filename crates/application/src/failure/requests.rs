//! Why a request to a node was not fulfilled.

use kukuri_domain::{
    EntryKey, EventId, EventRef, TopicName, TopicRef,
    entry::{EntryKeyError, ValueError},
    event::{AdmissionError, ProfileError, ShapeError},
    limits::EVENT_BYTES_MAX,
    roster::{OwnerKeyError, SecretKind, TicketError},
    topic::TopicNameError,
};

use super::{Code, Failure};
use crate::{
    advice::Advice,
    engine::{GroupError, JoinError, PostError, TopicClosed},
    membership::Refused,
    ports::{IdentityError, StoreTrouble},
    views::Standing,
};

impl Failure {
    /// The node is stopping.
    pub fn closed() -> Self {
        Self::new(Code::Closed, "the node is stopping")
    }

    /// The topic is not joined.
    pub fn not_joined(topic: &TopicRef) -> Self {
        if let Some(kind) = SecretKind::in_text(&topic.to_string()) {
            return TopicNameError::Secret(kind).into();
        }
        let message = format!("{topic} is not joined");
        let error = Self::new(Code::NotJoined, message.clone());
        match topic {
            // It was read as a name only because it is no id.
            TopicRef::Name(name) if name.as_str().starts_with("id:") => {
                let expected = "after 'id:' 8 to 64 hexadecimal digits are expected";
                let mut error = Self::new(Code::Usage, expected);
                error.details.push(message);
                error.hint("see the ids: kukuri topic list --json")
            }
            TopicRef::Name(name) => error
                .hint(Advice::from("join it first: kukuri topic join {topic}").with("topic", name)),
            TopicRef::IdPrefix(_) => error.hint("see which topics are joined: kukuri topic list"),
        }
    }

    /// Only private topics have members.
    pub(crate) fn not_private(topic: &TopicName) -> Self {
        let message = format!("#{topic} is a public topic: everybody who knows its name is in");
        Self::new(Code::NotPrivate, message)
            .hint("make a private one: kukuri topic create NAME --private")
    }

    /// Why a private topic did not let this device in; `None` if it did, or may still do so.
    pub fn of_standing(standing: Standing) -> Option<Self> {
        let ticket = |message: &str| {
            let failure = Self::new(Code::Ticket, message);
            Some(failure.hint("ask for another ticket"))
        };
        match standing {
            Standing::Waiting | Standing::In | Standing::Left => None,
            Standing::Out => {
                let failure =
                    Self::new(Code::Refused, "you are not a member of this topic any more");
                Some(failure.hint("ask an admin for a ticket"))
            }
            Standing::InviteEnded => ticket("the invite has ended"),
            Standing::InviteWithdrawn => ticket("the invite was withdrawn"),
            Standing::InviteUsed => ticket("the invite was for one person, who has used it"),
            Standing::Full => ticket("the topic has as many members as it can have"),
            Standing::FalseTicket => ticket(
                "what the ticket says is not true: nobody of that name invited you to this topic",
            ),
            Standing::Unsigned => Some(Self::new(Code::Signing, "your key could not sign")),
        }
    }

    /// A line that was to be posted has a ticket or a key in it.
    pub fn secret_in_post(kind: SecretKind) -> Self {
        let message = "this line has a ticket or a key in it, and was not posted";
        Self::new(Code::Refused, message).hint(command_for(kind))
    }

    /// The topic does not hold this event.
    pub(crate) fn no_event(id: EventId) -> Self {
        let message = format!("there is no event {} here", id.short());
        Self::new(Code::NoEvent, message)
            .hint("give the id of a post that `kukuri read` shows, or a time")
    }

    /// The topic holds no such post.
    pub(crate) fn no_post(topic: &TopicName, post: EventRef) -> Self {
        let message = format!("there is no post {post} in #{topic}");
        Self::new(Code::NoEvent, message).hint(
            Advice::from("see the posts with their ids: kukuri read {topic}").with("topic", topic),
        )
    }

    /// The key holds nothing.
    pub fn no_entry(key: &EntryKey) -> Self {
        let message = format!("there is no entry '{}' here", key.as_str().escape_debug());
        Self::new(Code::NoEntry, message).hint("see which there are: kukuri kv list TOPIC")
    }

    /// The key holds another write than was expected, or one where none was.
    fn conflict(key: &EntryKey, current: Option<EventId>) -> Self {
        let key = key.as_str().escape_debug();
        let message = match current {
            Some(id) => format!("the entry '{key}' is at revision {}", id.short()),
            None => format!("the entry '{key}' holds nothing"),
        };
        let mut error = Self::new(Code::Conflict, message);
        error.details = current.iter().map(ToString::to_string).collect();
        error.hint("the value has changed; see it with: kukuri kv get TOPIC KEY")
    }

    /// More than one post is meant.
    pub(crate) fn ambiguous_post(post: EventRef, ids: &[EventId]) -> Self {
        let message = format!("{post} fits more than one post");
        let mut error = Self::new(Code::Ambiguous, message);
        error.details = ids.iter().map(ToString::to_string).collect();
        error.hint("give more digits of the id")
    }

    /// The request needs a running node.
    pub fn no_node() -> Self {
        Self::new(Code::NoNode, "no node is running for this profile").hint("start one: kukuri up")
    }
}

impl From<TopicNameError> for Failure {
    fn from(error: TopicNameError) -> Self {
        Failure::new(Code::Usage, error.to_string()).hint(match error {
            TopicNameError::Secret(kind) => command_for(kind),
            _ => "name the topic with 1 to 64 letters, for example: kukuri join lobby",
        })
    }
}

impl From<JoinError> for Failure {
    fn from(error: JoinError) -> Self {
        match error {
            JoinError::Store(error) => error.into(),
            JoinError::Network(error) => error.into(),
            JoinError::Stopping => Self::closed(),
        }
    }
}

impl From<GroupError> for Failure {
    fn from(error: GroupError) -> Self {
        match error {
            GroupError::Refused(refused) => refused.into(),
            GroupError::NotStored(trouble) => {
                let code = match trouble {
                    StoreTrouble::DiskFull => Code::DiskFull,
                    StoreTrouble::ReadOnly => Code::ReadOnly,
                    StoreTrouble::Database => Code::Database,
                };
                Self::new(code, error.to_string()).hint("see what is wrong: kukuri doctor")
            }
            GroupError::Closed(error) => error.into(),
        }
    }
}

impl From<Refused> for Failure {
    fn from(refused: Refused) -> Self {
        let code = match refused {
            Refused::NoSuchPerson | Refused::NoSuchThing => Code::NotFound,
            Refused::Unsigned => Code::Signing,
            Refused::OtherTopic => Code::Ticket,
            _ => Code::Refused,
        };
        let failure = Self::new(code, refused.to_string());
        match refused {
            Refused::NotAMember => failure.hint("ask an admin for a ticket"),
            Refused::NoSuchPerson => failure.hint("see who is in: kukuri topic members TOPIC"),
            Refused::NoSuchThing => failure.hint("see what there is: kukuri topic log TOPIC"),
            Refused::NotAnAdmin | Refused::NotTheOwner => {
                failure.hint("see who may: kukuri topic members TOPIC")
            }
            _ => failure,
        }
    }
}

/// Names the command that takes a secret of this kind.
fn command_for(kind: SecretKind) -> &'static str {
    match kind {
        SecretKind::Ticket => {
            "to join the topic, run this and paste the ticket: kukuri topic accept"
        }
        SecretKind::Pairing => {
            "on the new device, run this and paste the ticket: kukuri device accept"
        }
        SecretKind::OwnerKey => "to use the owner key, run: kukuri topic owner NAME --from FILE",
    }
}

impl From<OwnerKeyError> for Failure {
    fn from(error: OwnerKeyError) -> Self {
        Self::new(Code::Ticket, error.to_string()).hint(match error {
            OwnerKeyError::OtherKind(found) => command_for(found),
            OwnerKeyError::Several => "copy only the one that you want to use",
            _ => "look for the file that has the owner key",
        })
    }
}

impl From<TicketError> for Failure {
    fn from(error: TicketError) -> Self {
        Self::new(Code::Ticket, error.to_string()).hint(match error {
            TicketError::OtherKind { found, .. } => command_for(found),
            TicketError::Several | TicketError::TextTooLong => {
                "copy only the one that you want to use"
            }
            _ => "copy the whole ticket, or ask for another one",
        })
    }
}

impl From<TopicClosed> for Failure {
    fn from(_: TopicClosed) -> Self {
        Self::closed()
    }
}

impl From<ProfileError> for Failure {
    fn from(error: ProfileError) -> Self {
        Self::new(Code::Profile, error.to_string())
    }
}

impl From<AdmissionError> for Failure {
    fn from(error: AdmissionError) -> Self {
        Self::new(Code::Refused, format!("the post was refused: {error}"))
    }
}

impl From<ShapeError> for Failure {
    fn from(error: ShapeError) -> Self {
        match error {
            ShapeError::TooLarge(bytes) => Self::new(
                Code::TooLong,
                format!("the post has {bytes} bytes, at most {EVENT_BYTES_MAX} are possible"),
            )
            .hint("split it into several posts"),
            other => Self::new(Code::Refused, format!("the post was refused: {other}")),
        }
    }
}

impl From<EntryKeyError> for Failure {
    fn from(error: EntryKeyError) -> Self {
        match error {
            EntryKeyError::Empty => Self::new(Code::Empty, error.to_string()),
            EntryKeyError::TooLong(_) => {
                Self::new(Code::TooLong, error.to_string()).hint("choose a shorter key")
            }
        }
    }
}

impl From<ValueError> for Failure {
    fn from(error: ValueError) -> Self {
        Self::new(Code::TooLong, error.to_string())
            .hint("keep the bytes elsewhere, and here what leads to them")
    }
}

impl From<PostError> for Failure {
    fn from(error: PostError) -> Self {
        match error {
            PostError::Empty => Self::new(Code::Empty, "an empty post is not sent"),
            PostError::NoEvent(id) => Self::no_event(id),
            PostError::Deleted(_) => Self::new(Code::NoEvent, error.to_string()),
            PostError::NoEntry(key) => Self::no_entry(&key),
            PostError::Changed(key, current) => Self::conflict(&key, current),
            PostError::NotYours => Self::new(Code::NotYours, error.to_string())
                .hint("mute its author to see it no more: kukuri mute AUTHOR"),
            PostError::NoReaction => Self::new(Code::Refused, error.to_string()),
            PostError::Shape(error) => error.into(),
            PostError::Refused(error) => error.into(),
            PostError::NotAMember => Refused::NotAMember.into(),
            PostError::Identity(IdentityError::Draft(error)) => error.into(),
            PostError::Identity(error) => {
                let mut shown = Self::of(Code::Signing, &error);
                shown.message = "the post could not be signed".to_owned();
                shown
            }
            PostError::Store(error) => error.into(),
            PostError::Closed(error) => error.into(),
        }
    }
}
