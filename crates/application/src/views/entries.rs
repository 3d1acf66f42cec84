//! The view of one write to a topic's key-value store, which all the `kv` commands share.
//!
//! Members may write the same key at the same time. Each write has a logical timestamp (its *clock*, from a hybrid
//! logical clock), and the one with the greatest timestamp is the key's current write.

use data_encoding::BASE64;
use kukuri_domain::{EntryKey, EntryValue, EventId, FileId, Hlc, UnixMs, entry::EntryRank};
use serde::{Deserialize, Serialize};

use super::{AuthorView, FileState, FileView, RemovalView, json};
use crate::ports::{PostState, StoredEntry};

/// What became of a write.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Outcome {
    /// It is the key's current value.
    Won,
    /// A write with a greater logical timestamp has replaced it.
    Lost,
    /// It is the current write, but the key has no value: it is a deletion, or has expired.
    Deleted,
}

/// A write to an entry.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct EntryView {
    /// The key.
    pub key: EntryKey,
    /// The value, if it is a text. A deletion has neither this nor `value_base64`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub value: Option<String>,
    /// The value in base64, if it is not a text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub value_base64: Option<String>,
    /// The file that it holds; the value is then its URL.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub file: Option<Box<FileView>>,
    /// The id of the write's event.
    pub revision: EventId,
    /// By whom.
    pub author: AuthorView,
    /// Its logical timestamp, which orders the writes to a key.
    pub clock: Hlc,
    /// When it was written, taken from `clock`. It is later than the author's wall time if they had seen a later write.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub written_at: UnixMs,
    /// When the value expires.
    #[serde(default, with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub expires_at: Option<UnixMs>,
    /// When it was stored here.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub received_at: UnixMs,
    /// To how many peers it was sent, and how many have confirmed it.
    #[serde(with = "json::post_state")]
    #[cfg_attr(feature = "typescript", ts(as = "json::post_state::Form"))]
    pub state: PostState,
    /// Whether it is the current value, was replaced, or leaves the key empty.
    pub outcome: Outcome,
    /// Whether its author only repeats somebody else's write, and does not vouch for it. Absent if not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_copy: bool,
    /// Whether its author's node wrote it by itself, to undo the write before it. Absent if not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_repair: bool,
    /// Whether it arrived after its author was removed from the topic. Absent if not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_after_removal: bool,
}

impl EntryView {
    /// The view of a key's current write, as of `now`. `None` if the event is not a write. An expired value that waits to
    /// be erased looks like the deletion that follows it.
    pub fn counting(stored: StoredEntry, now: UnixMs) -> Option<Self> {
        let entry = stored.event.entry()?;
        let is_hidden = entry.hides(entry.rank, now);
        let outcome = if entry.is_live(now) {
            Outcome::Won
        } else {
            Outcome::Deleted
        };
        let mut view = Self::of(stored, outcome)?;
        if is_hidden {
            (view.value, view.value_base64, view.file) = (None, None, None);
        }
        Some(view)
    }

    /// The view of a write that another has replaced. `None` if the event is not a write.
    pub fn lost(stored: StoredEntry) -> Option<Self> {
        Self::of(stored, Outcome::Lost)
    }

    fn of(stored: StoredEntry, outcome: Outcome) -> Option<Self> {
        let entry = stored.event.entry()?;
        let (value, value_base64) = match &entry.value {
            Some(EntryValue::Text(text)) => (Some(text.clone().into_owned()), None),
            Some(EntryValue::Bytes(bytes)) => (None, Some(BASE64.encode(bytes))),
            None => (None, None),
        };
        let EntryRank { clock, author, id } = entry.rank;
        Some(Self {
            value,
            value_base64,
            file: FileView::all_of(&stored.event).pop().map(Box::new),
            revision: id,
            author: AuthorView {
                pubkey: author,
                name: stored.name,
            },
            clock,
            written_at: clock.at(),
            expires_at: entry.expires_at,
            received_at: stored.received_at,
            state: stored.state,
            outcome,
            is_copy: entry.is_copy,
            is_repair: entry.is_repair,
            is_after_removal: false,
            key: entry.key,
        })
    }

    /// Sets `is_after_removal` by the topic's removals.
    pub(crate) fn mark_if_after(&mut self, removals: &[RemovalView]) {
        self.is_after_removal = removals.iter().any(|removal| {
            removal.precedes_times(self.author.pubkey, self.written_at, self.received_at)
        });
    }

    /// The bytes that were written; `None` for a deletion. Those of a file are its URL.
    pub fn bytes(&self) -> Option<Vec<u8>> {
        match (&self.value, &self.value_base64) {
            (Some(text), _) => Some(text.clone().into_bytes()),
            (None, base64) => BASE64.decode(base64.as_ref()?.as_bytes()).ok(),
        }
    }

    /// Whether it holds this file, and all of that is on this device.
    pub fn holds_whole(&self, id: FileId) -> bool {
        let file = self.file.as_deref();
        file.is_some_and(|file| file.id == id && file.availability.state == FileState::Here)
    }

    /// Whether it is the deletion that the writer's node makes by itself after a value has expired.
    pub fn is_expiry(&self) -> bool {
        self.value.is_none() && self.value_base64.is_none() && self.expires_at.is_some()
    }

    /// Its rank among all writes to the key. The greatest rank wins.
    pub fn rank(&self) -> EntryRank {
        EntryRank {
            clock: self.clock,
            author: self.author.pubkey,
            id: self.revision,
        }
    }
}
