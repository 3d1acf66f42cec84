//! Writes to entries as events.
//!
//! Owns the tags of kind 30078 both ways: [`Draft::entry`] writes them, [`read`] reads them. Must
//! never take for a write what another program could read otherwise: one key, one clock that
//! agrees with the event's time, one form of content.

use super::{AuthorId, Draft, EXPIRATION_TAG, EventOrder, TOPIC_TAG, TopicTag, expiration};
use crate::{
    entry::{CLOCK_TAG, ENTRY_KIND, Entry, EntryKey, EntryRank, EntryValue, Erasure, Hlc},
    time::UnixMs,
};

/// Tag that holds the key, the name of a NIP-78 event.
const KEY_TAG: &str = "d";

/// Tag that says how the content is to be read: without it as it is.
const ENCODING_TAG: &str = "encoding";

/// The only encoding: base64 (RFC 4648, section 4), for values that are not UTF-8.
const BASE64: &str = "base64";

/// Tag, without a value, of a write that deletes.
const DELETED_TAG: &str = "deleted";

/// Tag, without a value, of a write that its author only copied from somebody else's.
const COPIED_TAG: &str = "copied";

/// Tag, without a value, of a write that brings back an earlier one.
const REPAIR_TAG: &str = "repair";

/// Tag of a deletion or an expiring value that asks the members to erase.
const ERASES_TAG: &str = "erases";

/// The value of that tag for [`Erasure::AtOnce`]. With any other, or none, it means [`Erasure::Later`].
const AT_ONCE: &str = "now";

impl Draft {
    /// A write to an entry (kind 30078): a value, or `None` to delete the key. With `expires_at`
    /// it counts as deleted from the next full second on.
    pub fn entry<'a>(
        topic: impl Into<TopicTag<'a>>,
        key: &EntryKey,
        value: Option<&EntryValue<'_>>,
        clock: Hlc,
        expires_at: Option<UnixMs>,
    ) -> Self {
        let (content, is_base64) = value.map(EntryValue::to_content).unwrap_or_default();
        let mut draft = Self::new(ENTRY_KIND, topic, &content, clock.at());
        let tag = |parts: &[&str]| parts.iter().map(|part| (*part).to_owned()).collect();
        draft.tags.push(tag(&[KEY_TAG, key.as_str()]));
        draft.tags.push(clock.to_tag());
        if is_base64 {
            draft.tags.push(tag(&[ENCODING_TAG, BASE64]));
        }
        if value.is_none() {
            draft.tags.push(tag(&[DELETED_TAG]));
        }
        if let Some(at) = expires_at {
            let seconds = at.0.div_ceil(1_000).to_string();
            draft.tags.push(tag(&[EXPIRATION_TAG, &seconds]));
        }
        draft.protected()
    }

    /// Marks this write to an entry as a copy, if `is_copy`; see [`Entry::is_copy`].
    #[must_use]
    pub fn copied(mut self, is_copy: bool) -> Self {
        if is_copy {
            self.tags.push(vec![COPIED_TAG.to_owned()]);
        }
        self
    }

    /// Marks this write to an entry as a repair, if `is_repair`; see [`Entry::is_repair`].
    #[must_use]
    pub fn repairing(mut self, is_repair: bool) -> Self {
        if is_repair {
            self.tags.push(vec![REPAIR_TAG.to_owned()]);
        }
        self
    }

    /// Lets this deletion or expiring value ask for an erasure; see [`Entry::erases`].
    #[must_use]
    pub fn erasing(mut self, erasure: Option<Erasure>) -> Self {
        self.tags.extend(erasure.map(|erasure| match erasure {
            Erasure::Later => vec![ERASES_TAG.to_owned()],
            Erasure::AtOnce => vec![ERASES_TAG.to_owned(), AT_ONCE.to_owned()],
        }));
        self
    }

    /// Gives this write the marks of the one from which a node derives it.
    #[must_use]
    pub fn marked_like(self, source: &Entry<'_>) -> Self {
        self.copied(source.is_copy).repairing(source.is_repair)
    }
}

/// The write that an event is, if it is one.
pub(super) fn read(event: &nostr::event::Event, order: EventOrder) -> Option<Entry<'_>> {
    let key = only(event, KEY_TAG)??;
    let clock = only(event, CLOCK_TAG)??;
    let clock = Hlc::from_tag(clock).filter(|clock| clock.at() == order.at())?;
    let [_, key] = key else { return None };
    let value = match (only(event, DELETED_TAG)?, only(event, ENCODING_TAG)?) {
        (None, None) => Some(EntryValue::from_text(&event.content)?),
        (None, Some([_, encoding])) if encoding == BASE64 => {
            Some(EntryValue::from_base64(&event.content)?)
        }
        (Some([_]), None) if event.content.is_empty() => None,
        _ => return None,
    };
    // Older programs ignore these marks, so no form of one may decide whether the event is a write.
    let has_mark = |name| event.tags.iter().any(|tag| tag.as_slice()[0] == name);
    let expires_at = expiration(event);
    // A lasting value erases nothing, and neither does the deletion that follows an expiry.
    let may_erase = value.is_some() == expires_at.is_some();
    let erasure = match only(event, ERASES_TAG).flatten().filter(|_| may_erase) {
        // In a public topic, anybody could part the sets of older and newer programs with it.
        Some([_, when]) if when == AT_ONCE && !has_mark(TOPIC_TAG) => Some(Erasure::AtOnce),
        tag => tag.map(|_| Erasure::Later),
    };
    Some(Entry {
        // Under what is no key nothing is written.
        key: EntryKey::new(key).ok()?,
        rank: EntryRank {
            clock,
            author: AuthorId(event.pubkey.to_bytes()),
            id: order.id,
        },
        value,
        expires_at,
        is_copy: has_mark(COPIED_TAG),
        is_repair: has_mark(REPAIR_TAG),
        erasure,
    })
}

/// The tag of this name: outside `None` if there are several.
fn only<'a>(event: &'a nostr::event::Event, name: &str) -> Option<Option<&'a [String]>> {
    let mut tags = event.tags.iter().map(|tag| tag.as_slice());
    let mut named = tags.by_ref().filter(|tag| tag[0] == name);
    let first = named.next();
    named.next().is_none().then_some(first)
}
