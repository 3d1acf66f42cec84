//! Records which items of the inbox, such as replies and reactions, the user has read, on any of their devices.
//!
//! Each device keeps its own `Marks`. They use the times at which items arrived there, which mean nothing on another
//! device. So the devices also share a `ReadList` with the ids of the newest read items, in the private topic through
//! which they sync. Two such lists merge into the same list in either order, so devices that mark items at the same
//! time still agree.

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
    use_cases::account::preferences::{json, write},
    views::{Changed, CommunityNews, InboxItemView},
};

/// The maximum number of item ids that a device remembers as read, and that one request may mark.
pub const INBOX_MARKS_MAX: usize = 500;

/// Greatest length of an item's id, in bytes.
const ID_BYTES_MAX: usize = 32;

/// The prefix of the id of an item that is not a post, such as the news that a moderator has approved the user.
pub(crate) const NEWS_ID_PREFIX: &str = "n+";

/// The key of the shared entry that holds the [`ReadList`].
pub(super) const SHARED: &str = "inbox";

/// This device's marks. A damaged record may be dropped, because some items then only show as new again.
const OWN: RecordKey<Marks> = record_key("inbox-marks").expendable();

/// The ids of the newest read items, each with the item's time. Once the list is full, all older items count as read.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
struct ReadList(BTreeMap<String, UnixMs>);

/// The items that were read on this device.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Marks {
    /// Every item that arrived up to this time counts as read.
    until: UnixMs,
    /// The ids of the items that were marked one by one, in the order in which they were read.
    read: Vec<String>,
    /// The newest of the items that were read here. This device adds them to the shared list.
    newest: ReadList,
}

impl ReadList {
    const LEN_MAX: usize = 100;

    /// Parses the shared list, and skips the items that a newer version wrote in another format.
    fn parse(text: &str) -> Self {
        let items: BTreeMap<String, Value> = serde_json::from_str(text).unwrap_or_default();
        let items = items.into_iter();
        let items = items.filter_map(|(id, at)| Some((id, UnixMs(at.as_u64()?))));
        Self(items.collect())
    }

    /// Merges this list with `other`, and keeps the newest `LEN_MAX` items.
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

    /// Whether the item with this id and time counts as read.
    fn covers(&self, id: &str, at: UnixMs) -> bool {
        at < self.watermark() || self.0.contains_key(id)
    }
}

impl Marks {
    /// Whether an item has been read on this device.
    fn covers(&self, item: &InboxItemView, now: UnixMs) -> bool {
        // Go by the time of arrival, so that a post that arrives late is new however long ago it was written. Two cases
        // use the item's own time instead: a reaction, whose `post` is the one that was reacted to, and a post whose
        // time of arrival lies in the future because the system clock was wrong.
        let arrived_at = match item.reason {
            InboxReason::Reaction => item.at,
            _ if item.post.received_at.is_ahead_of(now) => item.at,
            _ => item.post.received_at,
        };
        arrived_at <= self.until
            || self.read.contains(&item.id)
            || self.newest.0.contains_key(&item.id)
    }

    /// Repairs the marks after a wrong system clock has put `until` in the future, where it would hide new items.
    ///
    /// They are rebuilt from the list of the newest read items, which does not rely on this device's clock.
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

    /// Like `flag_new`, for the items about moderated topics. These count as read only by their ids, never by their
    /// time.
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

    /// Marks the items with these `ids` as read, and also all items that arrived up to `until`.
    ///
    /// `newest` are the newest items of the inbox. Those among them that now count as read go into the shared list.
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
        // Limit `until` to the present. A time in the future would mark items as read before they have arrived.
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

    /// Adds this device's read items to the shared list, if any are missing there.
    ///
    /// They can go missing again later, because the list is one entry, and another device's concurrent write may win.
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
