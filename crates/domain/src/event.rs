//! Events: what members say, signed by their author (NIP-01).
//!
//! Owns the two states of an event, `SignedEvent` (claims a signature) and `VerifiedEvent` (was
//! checked), and their order. Must never let an unverified event pass for a verified one: only a
//! [`Verifier`] makes a [`VerifiedEvent`].

mod compact;
mod draft;
mod entry_tags;
mod erased;
mod files;
#[cfg(feature = "typescript")]
mod form;
mod invitation;
mod label;
mod meaning;
pub mod membership;
mod mention;
mod quote;
mod reference;
mod rules;
mod searched;
mod seen;
mod topic_tag;
mod verifier;

use std::sync::Arc;

use nostr::event::Tag;
use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::{
    entry::{ENTRY_KIND, Entry},
    file::Attachment,
    limits::{EVENT_BYTES_MAX, EVENT_TAGS_MAX},
    time::UnixMs,
    topic::TopicId,
};

pub use crate::id::{AuthorId, DeviceId, EventId, IdError};
pub use compact::WireEvent;
pub use draft::Draft;
pub use erased::{ERASABLE_KINDS, is_message_part};
pub use files::{PHOTO_KIND, PhotoOf, without_urls};
pub use invitation::{INVITATION_KIND, Invitation};
pub use label::{Label, Page, Subject, Word};
pub use meaning::{Meaning, Profile, ProfileError, Reply};
pub use mention::is_mentioned;
pub use quote::{Quote, Quoted, own_words};
pub use reference::{EventRef, EventRefError};
pub use rules::{AdmissionError, admit, may_lie_ahead, next_own_at};
pub use searched::{find_in_post, indexed_text};
pub use seen::SeenSet;
pub(crate) use topic_tag::PROTECTED_TAG;
pub use topic_tag::TopicTag;
pub use verifier::Verifier;

/// Tag that refines `created_at` by milliseconds: `["ms", "0".."999"]`.
pub const MS_TAG: &str = "ms";

/// Tag that names the topic of a public event.
pub const TOPIC_TAG: &str = "t";

/// Tag that holds when an event expires, in seconds since the Unix epoch (NIP-40).
pub(crate) const EXPIRATION_TAG: &str = "expiration";

/// Kind of the statements in a private topic's membership log. No NIP defines it.
pub const STATEMENT_KIND: u16 = 9_478;

/// Kind of the statement by which an author says which endpoint is theirs: ephemeral (NIP-01), of
/// our own, and never stored.
pub const ENDPOINT_KIND: u16 = 20_478;

/// Tag that names the endpoint in that statement: 64 hex digits.
pub const ENDPOINT_TAG: &str = "endpoint";

/// Kind of the events that hold a small copy of a post's picture. No NIP defines it.
pub const SMALL_COPY_KIND: u16 = 9_481;

/// Kind of short notes (NIP-10).
const NOTE_KIND: u16 = 1;

/// Kind of chat messages (NIP-C7), with which other programs and private topics talk.
pub(crate) const CHAT_KIND: u16 = 9;

/// Kind of events that give an own post another text. It is no part of a NIP: a proposal (text note
/// edits) that other programs write and read.
pub const EDIT_KIND: u16 = 1010;

/// Whether events of this kind are shown as posts: short notes (kind 1, NIP-10), and chat messages
/// (kind 9, NIP-C7).
pub fn is_post(kind: u16) -> bool {
    matches!(kind, NOTE_KIND | CHAT_KIND)
}

/// Whether events of this kind have a text that a search finds: posts, and what their authors made
/// of them.
pub fn has_words(kind: u16) -> bool {
    is_post(kind) || kind == EDIT_KIND
}

/// The position of an event in its topic: by second, then millisecond, then id, so that any two
/// members list the same events in the same order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct EventOrder {
    /// Seconds since the Unix epoch, as signed.
    pub created_at: u64,
    /// Millisecond within the second, 0 to 999.
    pub ms: u16,
    /// Ties are broken by id.
    pub id: EventId,
}

impl EventOrder {
    /// The position before every event of this time.
    pub fn before(at: UnixMs) -> Self {
        Self {
            created_at: at.secs(),
            ms: at.subsec_ms(),
            id: EventId([0; 32]),
        }
    }

    /// The time part.
    pub fn at(&self) -> UnixMs {
        UnixMs(
            self.created_at
                .saturating_mul(1_000)
                .saturating_add(u64::from(self.ms)),
        )
    }
}

/// An event as it came: shaped like one and within the limits, but with a signature that
/// nobody has checked yet.
/// In JSON it is the object of NIP-01.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "nostr::event::Event", into = "nostr::event::Event")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(as = "form::Nip01"))]
pub struct SignedEvent(Arc<nostr::event::Event>, Millisecond);

/// An event whose id and signature were checked, or made here. A clone of either state shares the texts.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct VerifiedEvent(Arc<nostr::event::Event>, Millisecond);

/// The `ms` tag of an event, read once: every step of an event asks for its order.
type Millisecond = u16;

/// Why bytes or fields are no event within the limits.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum ShapeError {
    /// Not the JSON of a NIP-01 event.
    #[error("not a Nostr event: {0}")]
    Json(String),
    /// Larger than [`EVENT_BYTES_MAX`].
    #[error("the event has {0} bytes, at most {EVENT_BYTES_MAX} are allowed")]
    TooLarge(usize),
    /// More than [`EVENT_TAGS_MAX`] tags.
    #[error("the event has {0} tags, at most {EVENT_TAGS_MAX} are allowed")]
    TooManyTags(usize),
    /// A tag without a name.
    #[error("the event has an empty tag")]
    EmptyTag,
}

/// Why a signed event is not genuine.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum VerifyError {
    /// The id is not the hash of the content.
    #[error("the event's id is not the hash of its content")]
    Id,
    /// The signature is not the author's.
    #[error("the event's signature is not its author's")]
    Signature,
}

impl TryFrom<nostr::event::Event> for SignedEvent {
    type Error = ShapeError;

    fn try_from(event: nostr::event::Event) -> Result<Self, ShapeError> {
        Self::new(event)
    }
}

impl From<SignedEvent> for nostr::event::Event {
    fn from(event: SignedEvent) -> Self {
        Arc::unwrap_or_clone(event.0)
    }
}

impl SignedEvent {
    /// Takes an event of the `nostr` crate.
    ///
    /// # Errors
    /// [`ShapeError`] when it is beyond a limit.
    pub fn new(event: nostr::event::Event) -> Result<Self, ShapeError> {
        if event.tags.len() > EVENT_TAGS_MAX {
            return Err(ShapeError::TooManyTags(event.tags.len()));
        }
        let size = encoded_len(&event);
        if size > EVENT_BYTES_MAX {
            return Err(ShapeError::TooLarge(size));
        }
        let ms = ms_of(&event);
        Ok(Self(Arc::new(event), ms))
    }

    /// Reads the NIP-01 JSON form.
    ///
    /// # Errors
    /// [`ShapeError`] when it is no event or beyond a limit.
    pub fn from_json(json: &str) -> Result<Self, ShapeError> {
        let event =
            nostr::event::Event::from_json(json).map_err(|e| ShapeError::Json(e.to_string()))?;
        Self::new(event)
    }

    /// The size that [`EVENT_BYTES_MAX`] limits.
    pub fn encoded_len(&self) -> usize {
        encoded_len(&self.0)
    }

    /// Checks this one event; for many there is [`Verifier`].
    ///
    /// # Errors
    /// As [`Verifier::verify`].
    pub fn verify(self) -> Result<VerifiedEvent, VerifyError> {
        Verifier::default().verify(self)
    }
}

macro_rules! event_fields {
    ($name:ident) => {
        impl $name {
            /// SHA-256 of the canonical form.
            pub fn id(&self) -> EventId {
                EventId(*self.0.id.as_bytes())
            }

            /// Who signed it.
            pub fn author(&self) -> AuthorId {
                AuthorId(self.0.pubkey.to_bytes())
            }

            /// NIP-01 kind.
            pub fn kind(&self) -> u16 {
                self.0.kind.as_u16()
            }

            /// The text.
            pub fn content(&self) -> &str {
                &self.0.content
            }

            /// Each tag as its list of strings.
            pub fn tags(&self) -> impl Iterator<Item = &[String]> {
                self.0.tags.iter().map(|tag| tag.as_slice())
            }

            /// What it quotes. Chat messages (kind 9) quote what they answer, so they quote nothing
            /// else.
            pub fn quote(&self) -> Option<Quote<'_>> {
                Quote::of(&self.0)
            }

            /// The files that it names: those of a post, or the one of an entry or a photo.
            pub fn files(&self) -> Vec<Attachment> {
                files::of(&self.0)
            }

            /// The URLs of a post's files on other servers, from which nothing is ever loaded.
            pub fn external_files(&self) -> Vec<&str> {
                files::external(&self.0)
            }

            /// Whose photo it sets or removes.
            pub fn photo_of(&self) -> Option<PhotoOf> {
                PhotoOf::of(&self.0)
            }

            /// What it says, for those who show it.
            pub fn meaning(&self) -> Meaning<'_> {
                Meaning::of(&self.0)
            }

            /// The event's position in its topic.
            pub fn order(&self) -> EventOrder {
                order_at(&self.0, self.1)
            }

            /// What it is to the sync set, by itself.
            pub fn member(&self) -> membership::Member {
                membership::Member::of(&self.0, self.order())
            }

            /// The time at which it ends by itself (NIP-40).
            pub fn expires_at(&self) -> Option<UnixMs> {
                self.member().until
            }

            /// Whether it has ended by itself at `now`, as it says (NIP-40).
            pub fn has_expired(&self, now: UnixMs) -> bool {
                self.member().until.is_some_and(|until| until <= now)
            }

            /// In which slot of its author's it stands, if only the latest there counts. The
            /// slots of entries are their keys, and belong to nobody: [`Self::entry`].
            pub fn slot(&self) -> Option<String> {
                membership::slot(&self.0)
            }

            /// The circle topic for which it is a page or a label ([`crate::circle`]).
            pub fn circle(&self) -> Option<TopicId> {
                label::circle_of(&self.0)
            }

            /// The page that it is.
            pub fn page(&self) -> Option<Page> {
                label::page(&self.0)
            }

            /// The label that it is.
            pub fn label(&self) -> Option<Label> {
                label::label(&self.0)
            }

            /// Whether it is a statement about who belongs to a private topic
            /// ([`crate::roster`]).
            pub fn is_statement(&self) -> bool {
                membership::is_statement(&self.0)
            }

            /// The write to an entry that it is.
            pub fn entry(&self) -> Option<Entry<'_>> {
                let is_entry = self.kind() == ENTRY_KIND;
                is_entry.then(|| entry_tags::read(&self.0, self.order()))?
            }

            /// The NIP-01 JSON form.
            pub fn to_json(&self) -> String {
                self.0.as_json()
            }

            /// The event of the `nostr` crate.
            pub fn as_nostr(&self) -> &nostr::event::Event {
                &self.0
            }

            /// The form that goes over the network.
            pub fn to_wire(&self) -> WireEvent {
                WireEvent::from_nostr(&self.0)
            }
        }
    };
}
event_fields!(SignedEvent);
event_fields!(VerifiedEvent);

impl VerifiedEvent {
    /// The same event, to be sent on.
    pub fn into_signed(self) -> SignedEvent {
        SignedEvent(self.0, self.1)
    }
}

fn order_of(event: &nostr::event::Event) -> EventOrder {
    order_at(event, ms_of(event))
}

fn order_at(event: &nostr::event::Event, ms: Millisecond) -> EventOrder {
    EventOrder {
        created_at: event.created_at.as_secs(),
        ms,
        id: EventId(*event.id.as_bytes()),
    }
}

/// When the event expires (NIP-40). The first well-formed tag counts.
fn expiration(event: &nostr::event::Event) -> Option<UnixMs> {
    let mut tags = event.tags.iter().map(|tag| tag.as_slice());
    tags.find_map(|tag| {
        let is_expiration = tag[0] == EXPIRATION_TAG;
        // One that is no number is not well-formed, and the next may be.
        let seconds: u64 = tag.get(1).filter(|_| is_expiration)?.parse().ok()?;
        Some(UnixMs(seconds.saturating_mul(1_000)))
    })
}

/// The first well-formed `ms` tag counts; without one the event is at the start of its second.
fn ms_of(event: &nostr::event::Event) -> Millisecond {
    event
        .tags
        .iter()
        .filter(|tag| tag.kind() == MS_TAG)
        .find_map(|tag| parse_ms(tag.content()?))
        .unwrap_or(0)
}

/// Only the shortest decimal form counts, so that every program reads the same order.
fn parse_ms(text: &str) -> Option<u16> {
    let is_shortest = text == "0" || text.starts_with(|c: char| matches!(c, '1'..='9'));
    let ms = text.parse::<u16>().ok().filter(|ms| *ms < 1_000)?;
    is_shortest.then_some(ms)
}

/// The size that limits count: fixed fields, strings, and a length prefix for each string.
fn encoded_len(event: &nostr::event::Event) -> usize {
    const FIXED_BYTES: usize = 32 + 32 + 64 + 8 + 2;
    const PREFIX_BYTES: usize = 3;
    let tag_len = |tag: &Tag| -> usize {
        PREFIX_BYTES
            + tag
                .as_slice()
                .iter()
                .map(|s| s.len() + PREFIX_BYTES)
                .sum::<usize>()
    };
    FIXED_BYTES + event.content.len() + event.tags.iter().map(tag_len).sum::<usize>()
}
