//! Converts the errors of the domain and of the protocols into a [`Failure`], and has shortcuts for common failures.
//!
//! Each error becomes a problem of the catalogue, which gives it a code, a text and a remedy.

use kukuri_domain::{
    EntryKey, EventId, EventRef, TopicName, TopicRef,
    entry::{EntryKeyError, ValueError},
    event::{AdmissionError, ProfileError, ShapeError},
    roster::{OwnerKeyError, SecretKind, TicketError},
    search::SearchQueryError,
    topic::TopicNameError,
};
use kukuri_protocol::membership::{Refused, Standing};

use super::Failure;
use crate::catalogue::problems::{
    MemberProblem, MemberRemedy, NodeProblem, PostProblem, TopicProblem,
};

impl Failure {
    /// The node is stopping.
    pub fn closed() -> Self {
        NodeProblem::Stopping.into()
    }

    /// The request needs a running node.
    pub fn no_node() -> Self {
        NodeProblem::NoNode.into()
    }

    /// The topic is not joined. If the user pasted an invite or a key in place of the name, the error says so without
    /// repeating the secret.
    pub fn not_joined(topic: &TopicRef) -> Self {
        if let Some(kind) = SecretKind::in_text(&topic.to_string()) {
            return TopicNameError::Secret(kind).into();
        }
        let problem = TopicProblem::NotJoined {
            topic: topic.clone(),
        };
        match topic {
            // The user meant an id, but it is malformed, so it was parsed as a name.
            TopicRef::Name(name) if name.as_str().starts_with("id:") => {
                Self::from(TopicProblem::InvalidTopicId).detail(Self::from(problem).message)
            }
            _ => problem.into(),
        }
    }

    /// The request needs a private topic, but this one is public.
    pub(crate) fn not_private(topic: &TopicName) -> Self {
        let topic = topic.clone();
        TopicProblem::NotPrivate { topic }.into()
    }

    /// Why a private topic did not let this device in; `None` if it did, or may still do so.
    pub fn of_standing(standing: Standing) -> Option<Self> {
        Some(Self::from(match standing {
            Standing::Waiting | Standing::In | Standing::Left => return None,
            Standing::Out => MemberProblem::NotAMember,
            Standing::InviteEnded => MemberProblem::InviteEnded,
            Standing::InviteWithdrawn => MemberProblem::InviteRevoked,
            Standing::InviteUsed => MemberProblem::InviteUsed,
            Standing::Full => MemberProblem::TopicFull,
            Standing::FalseTicket => MemberProblem::FalseTicket,
            Standing::Unsigned => MemberProblem::JoinNotSigned,
        }))
    }

    /// A text that was to be posted contains an invite or a secret key.
    pub fn secret_in_post(kind: SecretKind) -> Self {
        Self::from(PostProblem::SecretInPost).remedy(MemberRemedy::for_secret(kind.into()))
    }

    /// The topic does not hold this event.
    pub(crate) fn no_event(id: EventId) -> Self {
        PostProblem::NoEvent { id }.into()
    }

    /// The topic holds no such post.
    pub(crate) fn no_post(topic: &TopicName, post: EventRef) -> Self {
        let topic = topic.clone();
        PostProblem::NoPost { topic, post }.into()
    }

    /// This key of the key-value store has no value.
    pub fn no_entry(key: &EntryKey) -> Self {
        PostProblem::NoEntry { key: key.clone() }.into()
    }

    /// More than one post matches the beginning of an id.
    pub(crate) fn ambiguous_post(post: EventRef, ids: &[EventId]) -> Self {
        let details = ids.iter().map(ToString::to_string).collect();
        Self {
            details,
            ..PostProblem::AmbiguousPost { post }.into()
        }
    }
}

impl From<TopicNameError> for Failure {
    fn from(error: TopicNameError) -> Self {
        Self::from(match error {
            TopicNameError::Empty => TopicProblem::EmptyTopicName,
            TopicNameError::TooLong(chars) => TopicProblem::LongTopicName { chars },
            TopicNameError::Control(character) => {
                let character = format!("U+{:04X}", u32::from(character));
                TopicProblem::ControlInTopicName { character }
            }
            TopicNameError::Secret(kind) => TopicProblem::SecretAsTopicName { found: kind.into() },
        })
    }
}

impl From<Refused> for Failure {
    fn from(refused: Refused) -> Self {
        Self::from(match refused {
            Refused::NotAMember => MemberProblem::NotAMember,
            Refused::DeviceRemoved => MemberProblem::DeviceRemoved,
            Refused::NotAnAdmin => MemberProblem::NotAnAdmin,
            Refused::NotTheOwner => MemberProblem::NotTheOwner,
            Refused::NotTheFirstDevice => MemberProblem::NotTheFirstDevice,
            Refused::NoSuchPerson => MemberProblem::NoSuchMember,
            Refused::NoSuchThing => MemberProblem::NotInLog,
            Refused::Full => MemberProblem::TopicLimit,
            Refused::NoEpochsLeft => MemberProblem::NoRotationsLeft,
            Refused::AlreadyIn => MemberProblem::AlreadyAMember,
            Refused::OtherTopic => MemberProblem::ForOtherTopic,
            Refused::Unsigned => MemberProblem::StatementNotSigned,
        })
    }
}

impl From<OwnerKeyError> for Failure {
    fn from(error: OwnerKeyError) -> Self {
        Self::from(match error {
            OwnerKeyError::Invalid => MemberProblem::NoOwnerKey,
            OwnerKeyError::OtherKind(kind) => {
                MemberProblem::SecretAsOwnerKey { found: kind.into() }
            }
            OwnerKeyError::Sealed => MemberProblem::SealedOwnerKey,
            OwnerKeyError::Several => MemberProblem::SeveralOwnerKeys,
            OwnerKeyError::TextTooLong => MemberProblem::LongOwnerKeyText,
        })
    }
}

impl From<TicketError> for Failure {
    fn from(error: TicketError) -> Self {
        Self::from(match error {
            TicketError::Prefix => MemberProblem::NoTicket,
            TicketError::DevicePrefix => MemberProblem::NoDeviceTicket,
            TicketError::OtherKind { found, wanted } => {
                let found = found.into();
                let wanted = wanted.into();
                MemberProblem::OtherSecret { found, wanted }
            }
            TicketError::Several => MemberProblem::SeveralTickets,
            TicketError::TextTooLong => MemberProblem::LongTicketText,
            TicketError::Damaged => MemberProblem::DamagedTicket,
            TicketError::Malformed => MemberProblem::MalformedTicket,
            TicketError::TooLong => MemberProblem::TooManyTicketPeers,
            TicketError::Address(address) => {
                let address = address.to_string();
                MemberProblem::LocalTicketAddress { address }
            }
        })
    }
}

impl From<ProfileError> for Failure {
    fn from(error: ProfileError) -> Self {
        Self::from(match error {
            ProfileError::EmptyName => PostProblem::EmptyAuthorName,
            ProfileError::LongName(chars) => PostProblem::LongAuthorName { chars },
            ProfileError::LongAbout(chars) => PostProblem::LongDescription { chars },
            ProfileError::Control => PostProblem::ControlInAuthorName,
        })
    }
}

impl From<SearchQueryError> for Failure {
    fn from(error: SearchQueryError) -> Self {
        Self::from(match error {
            SearchQueryError::NoWord => PostProblem::EmptyQuery,
            SearchQueryError::TooLong(chars) => PostProblem::LongQuery { chars },
        })
    }
}

impl From<AdmissionError> for Failure {
    fn from(error: AdmissionError) -> Self {
        Self::from(match error {
            AdmissionError::OtherTopic => PostProblem::PostForOtherTopic,
            AdmissionError::Future => PostProblem::PostFromFuture,
            AdmissionError::Ephemeral => PostProblem::EphemeralPost,
        })
    }
}

impl From<ShapeError> for Failure {
    fn from(error: ShapeError) -> Self {
        Self::from(match error {
            ShapeError::Json(cause) => PostProblem::MalformedPost { cause },
            ShapeError::TooLarge(bytes) => PostProblem::LongPost { bytes },
            ShapeError::TooManyTags(tags) => PostProblem::TooManyTags { tags },
            ShapeError::EmptyTag => PostProblem::EmptyTag,
        })
    }
}

impl From<EntryKeyError> for Failure {
    fn from(error: EntryKeyError) -> Self {
        Self::from(match error {
            EntryKeyError::Empty => PostProblem::EmptyEntryKey,
            EntryKeyError::TooLong(bytes) => PostProblem::LongEntryKey { bytes },
        })
    }
}

impl From<ValueError> for Failure {
    fn from(ValueError::TooLong(bytes): ValueError) -> Self {
        PostProblem::LongEntryValue { bytes }.into()
    }
}
