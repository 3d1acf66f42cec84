//! Records which items of the inbox, such as replies and reactions, the user has read, on any of their devices.
//!
//! Each device has its own marks, and shares a list of the newest read items with the person's other devices. Two such
//! lists merge into the same list in either order, so devices that read at the same time still agree.

use std::{cmp::Reverse, collections::BTreeMap};

use kukuri_domain::UnixMs;
use kukuri_protocol::json::record_key;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{Reader, Writer};
use crate::{
    Failure,
    catalogue::problems::FrontEndProblem,
    engine::TopicHandle,
    ports::{InboxReason, RecordKey},
    use_cases::preferences::{json, write},
    views::{Changed, CommunityNews, InboxItemView},
};

/// Most items that a device remembers as read one by one, and that one request marks.
pub const INBOX_MARKS_MAX: usize = 500;

/// Greatest length of an item's id, in bytes.
const ID_BYTES_MAX: usize = 32;

/// The prefix of the id of an item that is not a post, such as news of a community.
pub(crate) const NEWS_ID_PREFIX: &str = "n+";

/// The shared entry with the [`ReadList`].
pub(super) const SHARED: &str = "inbox";

/// This device's marks. A damaged record may be dropped, because some items then only show as new again.
const OWN: RecordKey<Marks> = record_key("inbox-marks").expendable();

/// The newest read items by id, each with its time. If it is full, all older items count as read.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
struct ReadList(BTreeMap<String, UnixMs>);

/// The items that were read on this device.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Marks {
    /// Everything that arrived up to this time.
    until: UnixMs,
    /// The ids of later items, in the order of reading.
    read: Vec<String>,
    /// What this device adds to the shared list.
    newest: ReadList,
}

impl ReadList {
    const LEN_MAX: usize = 100;

    /// Parses the shared list, and skips the items that a later version wrote in another form.
    fn parse(text: &str) -> Self {
        let items: BTreeMap<String, Value> = serde_json::from_str(text).unwrap_or_default();
        let items = items.into_iter();
        let items = items.filter_map(|(id, at)| Some((id, UnixMs(at.as_u64()?))));
        Self(items.collect())
    }

    /// The newest items of both.
    fn merged(&self, other: impl IntoIterator<Item = (String, UnixMs)>) -> Self {
        let all: BTreeMap<String, UnixMs> = self.0.clone().into_iter().chain(other).collect();
        let mut all = Vec::from_iter(all);
        // The sort is stable, so items of one time stay ordered by id.
        all.sort_by_key(|(_, at)| Reverse(*at));
        Self(all.into_iter().take(Self::LEN_MAX).collect())
    }

    /// The time before which all items count as read; 0 unless the list is full.
    fn watermark(&self) -> UnixMs {
        let oldest = self.0.values().copied().min();
        oldest
            .filter(|_| self.0.len() >= Self::LEN_MAX)
            .unwrap_or_default()
    }

    fn covers(&self, id: &str, at: UnixMs) -> bool {
        at < self.watermark() || self.0.contains_key(id)
    }
}

impl Marks {
    fn covers(&self, item: &InboxItemView, now: UnixMs) -> bool {
        // A post that arrives late is new, however long ago it was written.
        let arrived_at = match item.reason {
            InboxReason::Reaction => item.at,
            _ if item.post.received_at.is_ahead_of(now) => item.at,
            _ => item.post.received_at,
        };
        arrived_at <= self.until
            || self.read.contains(&item.id)
            || self.newest.0.contains_key(&item.id)
    }

    /// Replaces `until`, which a wrong clock has put in the future, by the list of the newest read items.
    ///
    /// That list says the same without relying on this device's clock.
    fn fall_back_on_newest(&mut self) {
        self.until = self.newest.watermark();
        self.read.retain(|id| !self.newest.0.contains_key(id));
        self.read.extend(self.newest.0.keys().cloned());
    }
}

impl Reader<'_> {
    /// Sets `is_new` of the items that no device has read.
    pub(crate) async fn flag_new(&self, items: &mut [InboxItemView]) -> Result<(), Failure> {
        let marks = self.marks().await?;
        let shared = self.read_list().await?;
        for item in items {
            item.is_new = !marks.covers(item, self.now) && !shared.covers(&item.id, item.at);
        }
        Ok(())
    }

    /// Sets `is_new` of the news of communities. They count as read only by their ids, never by their time.
    pub(crate) async fn flag_new_news(&self, items: &mut [CommunityNews]) -> Result<(), Failure> {
        let marks = self.marks().await?;
        let shared = self.read_list().await?;
        for item in items {
            item.is_new = !marks.read.contains(&item.id) && !shared.0.contains_key(&item.id);
        }
        Ok(())
    }

    async fn marks(&self) -> Result<Marks, Failure> {
        let mut marks = self.local().get(OWN).await?.unwrap_or_default();
        if marks.until.is_ahead_of(self.now) {
            marks.fall_back_on_newest();
        }
        Ok(marks)
    }

    async fn read_list(&self) -> Result<ReadList, Failure> {
        let text = self.text(self.shared, SHARED).await?;
        Ok(ReadList::parse(&text.unwrap_or_default()))
    }
}

impl Writer {
    /// How many of the newest items [`mark_inbox_read`](Self::mark_inbox_read) needs.
    pub(crate) const INBOX_ITEMS: u32 = ReadList::LEN_MAX as u32;

    /// Marks these items as read, and all that arrived up to `until`.
    pub(crate) async fn mark_inbox_read(
        &self,
        shared: Option<&TopicHandle>,
        ids: Vec<String>,
        until: Option<UnixMs>,
        newest: &[InboxItemView],
    ) -> Result<(), Failure> {
        let is_id = |id: &String| {
            id.len() <= ID_BYTES_MAX && id.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'+')
        };
        if ids.len() > INBOX_MARKS_MAX || !ids.iter().all(is_id) {
            let limit = INBOX_MARKS_MAX;
            return Err(FrontEndProblem::InvalidInboxMarks { limit }.into());
        }
        let _one_at_a_time = self.writing.lock().await;
        let reader = self.reader().await?;
        let mut marks = reader.marks().await?;
        // A time in the future would hide what has not arrived yet.
        let now = self.ports.clock.now().unix;
        marks.until = marks.until.max(until.unwrap_or_default().min(now));
        let news = ids.iter().filter(|id| id.starts_with(NEWS_ID_PREFIX));
        let news = Vec::from_iter(news.map(|id| (id.clone(), now)));
        marks.read.retain(|id| !ids.contains(id));
        marks.read.extend(ids);
        let excess = marks.read.len().saturating_sub(INBOX_MARKS_MAX);
        marks.read.drain(..excess);
        let read = newest.iter().filter(|item| marks.covers(item, now));
        let newest = marks
            .newest
            .merged(read.map(|item| (item.id.clone(), item.at)).chain(news));
        let marks = Marks { newest, ..marks };
        self.set_local(OWN, Some(&marks)).await?;
        self.notify(Changed::Inbox);
        match shared {
            Some(shared) => self.share_inbox(&reader, shared).await,
            None => Ok(()),
        }
    }

    /// Adds this device's read items to the shared list, also again if another device's write has replaced them.
    pub(super) async fn share_inbox(
        &self,
        reader: &Reader<'_>,
        shared: &TopicHandle,
    ) -> Result<(), Failure> {
        let theirs = reader.read_list().await?;
        let merged = theirs.merged(reader.marks().await?.newest.0);
        if merged != theirs {
            let list = write(SHARED, Some(json(&merged)?))?;
            shared.write_entries(vec![list]).await?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use std::ops::Range;

    use super::*;

    fn list(times: Range<u64>) -> ReadList {
        ReadList(times.map(|at| (format!("id{at}"), UnixMs(at))).collect())
    }

    #[test]
    fn two_lists_merge_into_the_newest_hundred_in_either_order() {
        let one = list(1..81);
        let other = list(60..150);
        let both = one.merged(other.0.clone());
        assert_eq!(both, list(50..150));
        assert_eq!(other.merged(one.0.clone()), both);
        assert!(both.covers("older", UnixMs(49)));
        assert!(!both.covers("unread", UnixMs(51)));
        assert!(!one.covers("older", UnixMs(0)), "the list is not full");
    }

    #[test]
    fn a_list_in_another_form_is_empty() {
        for text in ["", "no json", "[1]", "null", r#"{"a":"b"}"#] {
            assert_eq!(ReadList::parse(text), ReadList::default(), "{text}");
        }
        assert_eq!(ReadList::parse(r#"{"id7":7,"later":[]}"#), list(7..8));
    }
}
