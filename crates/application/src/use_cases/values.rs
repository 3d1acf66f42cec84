//! The requests for a topic's key-value store, whose items are called *entries*: write, get, list and show the history.
//!
//! The `kv` commands, the page and Rust programs call them. This module has their parameters and limits, and checks
//! what a caller may write. The engine signs a write (`engine::entries`). When members write the same key, the store
//! decides which write wins, and this module must never decide that itself.

pub(crate) mod mirror_reports;

use std::collections::BTreeSet;

use data_encoding::BASE64;
use kukuri_domain::{
    Attachment, EntryKey, EntryValue, EventId, TopicId, TopicRef, UnixMs, circle::CircleRole,
    entry::Entry,
};
use serde::{Deserialize, Serialize};

use crate::{
    Failure,
    catalogue::problems::{FrontEndProblem, PostProblem},
    engine::{
        Condition, EntryWrite, Posted, TopicHandle,
        reserved_keys::{check_writable, is_reserved},
    },
    ports::{EntryPage, StoredEntry},
    use_cases::{
        account::preferences,
        context::{Local, Running},
        lookup::scope::Scope,
    },
    views::EntryView,
};

/// The maximum number of entries in one page, and of writes in one key's history.
pub const PAGE_ENTRIES_MAX: u32 = 1_000;

/// The maximum number of writes in one request.
pub const WRITES_MAX: usize = 256;

/// The approximate size limit of one page. A page that reaches it ends there, and the caller asks for the next.
const PAGE_BYTES_MAX: usize = 8 * 1024 * 1024;

/// How many entries are read beyond a page's limit. kukuri stores some of its own data as entries, such as pins and the
/// timer. Those are left out of the page, and the extra ones usually fill the gap without another query.
const OWN_ENTRIES_AT_ONCE: u32 = 32;

/// A write to an entry in JSON, as it goes over the control socket and comes from the page.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct EntryForm {
    /// The key to write.
    pub key: EntryKey,
    /// The value as a text. Without this and `value_base64`, the key is deleted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub value: Option<String>,
    /// Any bytes, in base64.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub value_base64: Option<String>,
    /// The time after which the value expires, in milliseconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub ttl_ms: Option<u64>,
    /// A condition for the write, which is checked against this device's store only.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub only_if: Option<Condition>,
}

impl From<EntryWrite> for EntryForm {
    fn from(write: EntryWrite) -> Self {
        let (value, value_base64) = match write.value {
            Some(EntryValue::Text(text)) => (Some(text.into_owned()), None),
            Some(EntryValue::Bytes(bytes)) => (None, Some(BASE64.encode(&bytes))),
            None => (None, None),
        };
        Self {
            key: write.key,
            value,
            value_base64,
            ttl_ms: write.ttl_ms,
            only_if: write.only_if,
        }
    }
}

impl TryFrom<EntryForm> for EntryWrite {
    type Error = Failure;

    fn try_from(form: EntryForm) -> Result<Self, Failure> {
        let bytes = match (form.value, form.value_base64) {
            (Some(_), Some(_)) => {
                return Err(PostProblem::TwoValues {
                    key: form.key.to_string(),
                }
                .into());
            }
            (Some(text), None) => Some(text.into_bytes()),
            (None, Some(base64)) => {
                let wrong = |error: data_encoding::DecodeError| PostProblem::InvalidBase64 {
                    key: form.key.to_string(),
                    cause: error.to_string(),
                };
                Some(BASE64.decode(base64.as_bytes()).map_err(wrong)?)
            }
            (None, None) => None,
        };
        Ok(Self {
            value: bytes.map(EntryValue::new).transpose()?,
            key: form.key,
            ttl_ms: form.ttl_ms,
            only_if: form.only_if,
        })
    }
}

/// A request for a page of entries.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct EntryQuery {
    /// In which topic.
    pub topic: TopicRef,
    /// Only the keys with this prefix.
    #[serde(default)]
    pub prefix: String,
    /// Only the keys that contain this text, in capital or small letters.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<String>", optional))]
    pub containing: String,
    /// Only those after this key.
    #[serde(default)]
    pub after: Option<EntryKey>,
    /// How many at most, up to [`PAGE_ENTRIES_MAX`].
    pub limit: u32,
}

impl EntryQuery {
    /// Asks for the first `limit` entries whose keys begin with `prefix`.
    pub fn first_page(topic: impl Into<TopicRef>, prefix: &str, limit: u32) -> Self {
        Self {
            topic: topic.into(),
            prefix: prefix.to_owned(),
            containing: String::new(),
            after: None,
            limit,
        }
    }
}

/// A page of a topic's entries, in the order of their keys.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Entries {
    /// The entries.
    pub entries: Vec<EntryView>,
    /// Where the next page begins; `None` after the last one.
    pub next: Option<EntryKey>,
}

/// Which winning writes a page has.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Listed {
    /// Those that give their key a value.
    Values,
    /// Also deletions and expired values.
    Winners,
}

pub(crate) fn check_count(writes: usize) -> Result<(), Failure> {
    if writes > WRITES_MAX {
        let limit = WRITES_MAX;
        return Err(PostProblem::TooManyWrites { writes, limit }.into());
    }
    Ok(())
}

/// Finds those of a key's writes that one of them [hides](Entry::hides).
fn find_hidden(writes: &[StoredEntry], now: UnixMs) -> BTreeSet<EventId> {
    let writes = Vec::from_iter(writes.iter().filter_map(|write| write.event.entry()));
    let is_hidden = |write: &&Entry<'_>| writes.iter().any(|it| it.hides(write.rank, now));
    let hidden = writes.iter().filter(is_hidden);
    hidden.map(|write| write.rank.id).collect()
}

impl Running {
    pub(crate) async fn write_entries(
        &self,
        topic: &TopicRef,
        writes: Vec<EntryForm>,
        scope: Scope,
    ) -> Result<Vec<EntryView>, Failure> {
        let writes = writes.into_iter().map(EntryWrite::try_from);
        let mut writes: Vec<EntryWrite> = writes.collect::<Result<_, _>>()?;
        check_count(writes.len())?;
        writes.iter().try_for_each(|it| check_writable(&it.key))?;
        if scope == Scope::Circle {
            self.allow_replacing_hidden(topic, &mut writes).await?;
        }
        self.write_any_entries(topic, writes).await
    }

    /// Lets a write that expects no value replace one by a person whom a moderator has hidden.
    ///
    /// A caller who sees a community as its moderators show it never gets such a value, so for them the key is empty.
    /// The write then expects that very value, and still fails if somebody else writes first.
    async fn allow_replacing_hidden(
        &self,
        topic: &TopicRef,
        writes: &mut [EntryWrite],
    ) -> Result<(), Failure> {
        let expects_none = |write: &EntryWrite| write.only_if == Some(Condition::Absent);
        let keys = writes.iter().filter(|write| expects_none(write));
        let keys = Vec::from_iter(keys.map(|write| write.key.clone()));
        if keys.is_empty() {
            return Ok(());
        }
        let stored = &self.stored;
        let (_, source) = stored.resolve_source(topic, Scope::Circle).await?;
        let Some(circle) = &source.circle else {
            return Ok(());
        };
        let is_hidden =
            |author| author != stored.profile.author && circle.role(author) == CircleRole::Hidden;
        let current = stored.store.entries_of(source.topic, keys).await?;
        for entry in current.iter().filter_map(|write| write.event.entry()) {
            if entry.is_live(stored.now()) && is_hidden(entry.rank.author) {
                for write in writes.iter_mut() {
                    if write.key == entry.key && expects_none(write) {
                        write.only_if = Some(Condition::Revision(entry.rank.id.into()));
                    }
                }
            }
        }
        Ok(())
    }

    /// Like [`write_entries`](Self::write_entries), but also for the keys that belong to kukuri itself.
    pub(crate) async fn write_any_entries(
        &self,
        topic: &TopicRef,
        writes: Vec<EntryWrite>,
    ) -> Result<Vec<EntryView>, Failure> {
        let handle = self.resolve_writable(topic).await?;
        // The user's devices sync through a hidden private topic. Its entries make them join and leave topics and share
        // secret keys, so a caller must not write those. Only preferences are allowed, because the desktop app of
        // released versions writes them with this request.
        let is_preference =
            |write: &EntryWrite| preferences::changed_by(write.key.as_str()).is_some();
        if handle.keys().is_of_devices() && !writes.iter().all(is_preference) {
            return Err(FrontEndProblem::DevicesTopic.into());
        }
        let posted = handle.write_entries(writes).await?;
        Ok(self.build_entry_views(&handle, posted))
    }

    /// Copies the file at `path` into the profile, and writes an entry whose value is that file's URL.
    pub(crate) async fn write_file_entry(
        &self,
        topic: &TopicRef,
        key: EntryKey,
        path: &str,
        ttl_ms: Option<u64>,
        only_if: Option<Condition>,
    ) -> Result<EntryView, Failure> {
        check_writable(&key)?;
        let handle = &self.resolve_writable(topic).await?;
        if handle.keys().is_of_devices() {
            return Err(FrontEndProblem::DevicesTopic.into());
        }
        let write = |files: Vec<Attachment>| async move {
            let value = files
                .first()
                .map(|file| EntryValue::Text(file.url.clone().into()));
            let write = EntryWrite {
                key,
                value,
                ttl_ms,
                only_if,
            };
            Ok(handle.write_holding(vec![write], files.first()).await?)
        };
        let posted = self
            .files()?
            .attach_value(handle.keys().id, path, write)
            .await?;
        let mut views = self.build_entry_views(handle, posted);
        self.stored
            .add_entry_files(Some(self), handle.keys().id, &mut views)
            .await?;
        views.pop().ok_or_else(Failure::closed)
    }

    fn build_entry_views(&self, handle: &TopicHandle, posted: Vec<Posted>) -> Vec<EntryView> {
        let name = handle.own_author().name;
        let now = self.stored.now();
        let views = posted.into_iter().filter_map(|posted| {
            let stored = StoredEntry {
                event: posted.event,
                received_at: now,
                state: posted.state,
                name: name.clone(),
            };
            EntryView::counting(stored, now)
        });
        views.collect()
    }
}

impl Local {
    pub(crate) async fn get_entry(
        &self,
        topic: &TopicRef,
        key: EntryKey,
    ) -> Result<Option<EntryView>, Failure> {
        let stored = self.stored();
        let topic = stored.find_readable(topic).await?.id;
        let found = stored.store.entries_of(topic, vec![key]).await?;
        let current = found.into_iter().next();
        let mut entry = current.and_then(|write| EntryView::counting(write, stored.now()));
        self.complete_entries(topic, entry.as_mut_slice()).await?;
        Ok(entry)
    }

    pub(crate) async fn list_entries(
        &self,
        query: &EntryQuery,
        listed: Listed,
    ) -> Result<Entries, Failure> {
        let stored = self.stored();
        if matches!(listed, Listed::Winners) {
            stored.refuse_trust_in_recreated(&query.topic).await?;
        }
        let topic = stored.find_readable(&query.topic).await?.id;
        let limit = query.limit.clamp(1, PAGE_ENTRIES_MAX);
        let mut writes = Vec::new();
        let mut after = query.after.clone();
        let now = stored.now();
        let containing = query.containing.to_lowercase();
        let is_wanted =
            |key: &EntryKey| !is_reserved(key) && key.as_str().to_lowercase().contains(&containing);
        // Read until the page is full, leaving out the keys that were not asked for, and those under which kukuri keeps
        // its own data.
        while writes.len() < limit as usize {
            let page = EntryPage {
                prefix: query.prefix.clone(),
                after,
                limit: limit + OWN_ENTRIES_AT_ONCE,
            };
            let mut read = match listed {
                Listed::Values => stored.store.entries(topic, page).await?,
                Listed::Winners => stored.store.winning_writes(topic, page).await?,
            };
            // `after` becomes `None` if the store returned fewer entries than were asked for, and so has no more.
            let last = read.get((limit + OWN_ENTRIES_AT_ONCE - 1) as usize);
            after = last.and_then(|one| Some(one.event.entry()?.key.clone()));
            read.retain(|one| one.event.entry().is_none_or(|entry| is_wanted(&entry.key)));
            writes.append(&mut read);
            if after.is_none() {
                break;
            }
        }
        writes.truncate(limit as usize);
        let is_full = writes.len() == limit as usize;
        // Cut the page at its size limit. The first entry always stays, so that the caller makes progress.
        let mut bytes = 0;
        let all = writes.len();
        let entries = writes.into_iter().take_while(|write| {
            let is_first = bytes == 0;
            bytes += write.event.encoded_len();
            is_first || bytes <= PAGE_BYTES_MAX
        });
        // Keep entries that expired after the page was read: the view marks them as expired.
        let entries = entries.filter_map(|write| EntryView::counting(write, now));
        let mut entries: Vec<EntryView> = entries.collect();
        self.complete_entries(topic, &mut entries).await?;
        let has_more = is_full || entries.len() < all;
        let last = entries.last().map(|entry| entry.key.clone());
        Ok(Entries {
            next: last.filter(|_| has_more),
            entries,
        })
    }

    pub(crate) async fn list_entry_history(
        &self,
        topic: &TopicRef,
        key: EntryKey,
        limit: u32,
    ) -> Result<Vec<EntryView>, Failure> {
        let stored = self.stored();
        let topic = stored.find_readable(topic).await?.id;
        let limit = limit.clamp(1, PAGE_ENTRIES_MAX);
        let writes = stored.store.entry_writes(topic, key, limit).await?;
        // What waits to be erased is hidden already, unless it was spared because a thief may have deleted it.
        let mut hidden = find_hidden(&writes, stored.now());
        let ids = hidden.iter().copied().collect();
        let spared = stored.store.list_spared(topic, ids).await?;
        hidden.retain(|id| !spared.contains(id));
        // The store returns the current write first. All that follow have been replaced.
        let mut writes = writes.into_iter();
        let current = writes.next();
        let current = current.and_then(|write| EntryView::counting(write, stored.now()));
        let mut history = Vec::from_iter(current);
        let shown = writes.filter(|write| !hidden.contains(&write.event.id()));
        history.extend(shown.filter_map(EntryView::lost));
        self.complete_entries(topic, &mut history).await?;
        Ok(history)
    }

    /// Marks the entries that came after their author's removal, and adds to each that holds a file how much of that
    /// file is on this device.
    async fn complete_entries(
        &self,
        topic: TopicId,
        entries: &mut [EntryView],
    ) -> Result<(), Failure> {
        let me = self.stored().profile.author;
        if entries.iter().any(|entry| entry.author.pubkey != me) {
            let removals = self.load_removals(topic).await?;
            for entry in entries.iter_mut() {
                entry.mark_if_after(&removals);
            }
        }
        if entries.iter().all(|entry| entry.file.is_none()) {
            return Ok(());
        }
        self.stored()
            .add_entry_files(self.running(), topic, entries)
            .await
    }
}
