//! Statements: signed events about who belongs to the topic.
//!
//! Owns their form: kind, tags, content and limits. Each statement has one form, and a reader
//! refuses every other one. Must never say whether a statement counts: `rules` does.

use data_encoding::BASE64;
use serde::{Deserialize, Serialize};
use thiserror::Error;

use super::{InviteKey, Join, MemberKey, SignerKey};
use crate::{
    codec::{decode_body, encode_body},
    event::{DeviceId, Draft, EventId, PROTECTED_TAG, STATEMENT_KIND, TopicTag, VerifiedEvent},
    limits::STATEMENT_PARENTS_MAX,
    peer::PeerId,
    time::UnixMs,
    topic::{GroupId, TopicName},
};

/// Version of the content.
const VERSION: u8 = 1;

/// The rules and the cryptography that this program knows.
const SCHEME: u8 = 1;

/// What a statement says.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Act {
    /// Founds the topic. Its id is the group id, and its signer is the owner key.
    Found {
        /// Which rules hold in the topic.
        scheme: u8,
        /// What people call the topic.
        name: TopicName,
    },
    /// The owner names an admin.
    Admin(MemberKey),
    /// The owner or an admin removes a member.
    Remove(MemberKey),
    /// An admin invites the people who get the secret of this key.
    Invite {
        /// The key that newcomers prove.
        key: InviteKey,
        /// Whether it is for one person only. The admitting member checks it.
        once: bool,
        /// When it ends, in seconds since the Unix epoch; 0 means never. The admitting member
        /// checks it.
        until: u64,
    },
    /// An admin closes one `Invite`, or all that the statement knows.
    Revoke(Option<EventId>),
    /// A newcomer enters by an invite.
    Join(Join),
    /// A member brings a further device.
    Device {
        /// Its key.
        device: DeviceId,
        /// Its address in QUIC.
        endpoint: PeerId,
    },
    /// A member puts out one of its devices, for ever.
    RemoveDevice(DeviceId),
    /// A device begins a new epoch.
    Epoch {
        /// Hash by which a receiver recognises the epoch's secret.
        check: [u8; 32],
    },
}

impl Act {
    /// Whether it builds on nothing. A newcomer shows the same `Join` to everybody.
    fn is_root(&self) -> bool {
        matches!(self, Act::Found { .. } | Act::Join(_))
    }
}

/// A statement whose signatures and form were checked.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Statement {
    id: EventId,
    by: SignerKey,
    parents: Vec<EventId>,
    act: Act,
}

/// Why a genuine event is no statement of this topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum StatementError {
    /// Another kind.
    #[error("events of kind {0} are not statements")]
    Kind(u16),
    /// Its tags are not those of this topic's statements.
    #[error("the statement is not for this topic")]
    OtherTopic,
    /// A version that this program does not know.
    #[error("statement version {0} is not supported")]
    Version(u8),
    /// The topic follows rules that this program does not know.
    #[error("the topic follows scheme {0}, which is not supported")]
    Scheme(u8),
    /// The content does not decode, or is not in its only form.
    #[error("the statement is malformed")]
    Malformed,
    /// Too few or too many parents, or not in ascending order.
    #[error("the statement does not name its parents in the right form")]
    Parents,
    /// The invite key or the person did not sign the claim.
    #[error("a signature in the statement is not genuine")]
    Claim,
}

impl Statement {
    /// The event to sign for the statement that founds a topic.
    pub fn found(name: &TopicName, at: UnixMs) -> Draft {
        let act = Act::Found {
            scheme: SCHEME,
            name: name.clone(),
        };
        draft(tags(None), &[], &act, at)
    }

    /// The event to sign for any other statement. `parents` are [`super::Log::parents`]; a `Join`
    /// has none.
    ///
    /// # Errors
    /// [`StatementError::Parents`], and [`StatementError::Malformed`] for a `Found`.
    pub fn draft(
        group: GroupId,
        parents: &[EventId],
        act: &Act,
        at: UnixMs,
    ) -> Result<Draft, StatementError> {
        if matches!(act, Act::Found { .. }) {
            return Err(StatementError::Malformed);
        }
        check_parents(parents, act)?;
        Ok(draft(tags(Some(group)), parents, act, at))
    }

    /// Reads a statement of the topic `group`. The id of a `Found` is the group id.
    ///
    /// # Errors
    /// [`StatementError`].
    pub fn read(event: &VerifiedEvent, group: GroupId) -> Result<Self, StatementError> {
        if event.kind() != STATEMENT_KIND {
            return Err(StatementError::Kind(event.kind()));
        }
        let is_found = event.id().0 == group.0;
        let expected = tags((!is_found).then_some(group));
        if !event.tags().eq(expected.iter().map(Vec::as_slice)) {
            return Err(StatementError::OtherTopic);
        }
        let (parents, act) = decode(event.content())?;
        if is_found != matches!(act, Act::Found { .. }) {
            return Err(StatementError::Malformed);
        }
        check_parents(&parents, &act)?;
        let by = SignerKey(event.author().0);
        if let Act::Join(join) = &act {
            let member = MemberKey(by.0);
            if !join.is_by_invite(group, member) || !join.is_by_person(group, member) {
                return Err(StatementError::Claim);
            }
        }
        Ok(Self {
            id: event.id(),
            by,
            parents,
            act,
        })
    }

    /// The id of its event.
    pub fn id(&self) -> EventId {
        self.id
    }

    /// Who signed it.
    pub fn by(&self) -> SignerKey {
        self.by
    }

    /// The statements on which it builds, in ascending order.
    pub fn parents(&self) -> &[EventId] {
        &self.parents
    }

    /// What it says.
    pub fn act(&self) -> &Act {
        &self.act
    }
}

fn draft(tags: Vec<Vec<String>>, parents: &[EventId], act: &Act, at: UnixMs) -> Draft {
    Draft {
        kind: STATEMENT_KIND,
        tags,
        content: encode(parents, act),
        at,
    }
}

/// The tags of the topic's events. The statement that founds the topic names no group, because the
/// group id is its own hash.
fn tags(group: Option<GroupId>) -> Vec<Vec<String>> {
    match group {
        Some(group) => TopicTag::Private(group).to_tags(),
        None => vec![vec![PROTECTED_TAG.to_owned()]],
    }
}

fn encode(parents: &[EventId], act: &Act) -> String {
    BASE64.encode(&encode_body(&[VERSION], &(parents, act)))
}

fn decode(content: &str) -> Result<(Vec<EventId>, Act), StatementError> {
    // Where the text stops being base64 helps nobody: the statement is refused whole.
    let bytes = BASE64
        .decode(content.as_bytes())
        .map_err(|_| StatementError::Malformed)?;
    let (version, body) = bytes.split_first().ok_or(StatementError::Malformed)?;
    if *version != VERSION {
        return Err(StatementError::Version(*version));
    }
    // What another scheme says behind its number is not ours to read.
    if let [0, 0, scheme, ..] = body
        && *scheme != SCHEME
    {
        return Err(StatementError::Scheme(*scheme));
    }
    // `decode_body` has only this one error.
    let (parents, act) =
        decode_body::<(Vec<EventId>, Act)>(body).map_err(|_| StatementError::Malformed)?;
    // Numbers can be written with more bytes than needed, and names in other forms.
    let is_only_form = encode(&parents, &act) == content;
    let is_name_current = match &act {
        Act::Found { name, .. } => name.current() == *name,
        _ => true,
    };
    if is_only_form && is_name_current {
        Ok((parents, act))
    } else {
        Err(StatementError::Malformed)
    }
}

fn check_parents(parents: &[EventId], act: &Act) -> Result<(), StatementError> {
    let is_ascending = parents.is_sorted_by(|first, second| first < second);
    let is_right_number = if act.is_root() {
        parents.is_empty()
    } else {
        (1..=STATEMENT_PARENTS_MAX).contains(&parents.len())
    };
    if is_ascending && is_right_number {
        Ok(())
    } else {
        Err(StatementError::Parents)
    }
}
