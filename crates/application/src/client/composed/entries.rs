//! Helpers for a topic's key-value store: visit or delete all keys with a prefix, page by page, and read one revision.

use kukuri_domain::{EntryKey, EventRef, TopicRef};

use crate::{
    Failure,
    client::Client,
    engine::{EntryWrite, reserved_keys::check_writable},
    use_cases::values::{Entries, EntryQuery, PAGE_ENTRIES_MAX, WRITES_MAX},
    views::EntryView,
};

impl Client {
    /// Deletes every key that begins with `prefix` and has a value here, except those in which kukuri keeps its own
    /// data.
    ///
    /// Returns the number of keys and the last deletion. `prefix` is an `EntryKey`, which cannot be empty, so that a
    /// caller cannot delete everything by accident.
    ///
    /// # Errors
    /// Those of [`write_entries`](Self::write_entries); some keys may already have been deleted by then.
    pub async fn delete_entries(
        &self,
        topic: impl Into<TopicRef>,
        prefix: &EntryKey,
    ) -> Result<(u64, Option<EntryView>), Failure> {
        check_writable(prefix)?;
        let mut query = EntryQuery::first_page(topic, prefix.as_str(), WRITES_MAX as u32);
        let mut count = 0;
        let mut last = None;
        loop {
            let page = self.entries(&query).await?;
            let keys = page.entries.into_iter().map(|entry| entry.key);
            let writes = Vec::from_iter(keys.map(|key| EntryWrite::new(key, None)));
            if !writes.is_empty() {
                count += writes.len() as u64;
                last = self.write_entries(&query.topic, writes).await?.pop();
            }
            query.after = page.next;
            if query.after.is_none() {
                return Ok((count, last));
            }
        }
    }

    /// Returns the write to a key that has the id `revision`, whether it is current or was replaced. `None` unless it
    /// is among the latest 1,000.
    ///
    /// # Errors
    /// Those of [`entry_history`](Self::entry_history).
    pub async fn entry_at(
        &self,
        topic: impl Into<TopicRef>,
        key: EntryKey,
        revision: EventRef,
    ) -> Result<Option<EntryView>, Failure> {
        let topic: TopicRef = topic.into();
        let writes = self.entry_history(&topic, key, PAGE_ENTRIES_MAX).await?;
        let is_meant = |write: &EntryView| revision.ids().contains(&write.revision);
        Ok(writes.into_iter().find(is_meant))
    }

    pub(super) async fn read_entry_page(
        &self,
        topic: &TopicRef,
        prefix: &str,
        after: Option<EntryKey>,
    ) -> Result<Entries, Failure> {
        let query = EntryQuery {
            topic: topic.clone(),
            prefix: prefix.to_owned(),
            after,
            limit: PAGE_ENTRIES_MAX,
            containing: String::new(),
        };
        self.entries(&query).await
    }

    pub(super) async fn visit_entries(
        &self,
        topic: &TopicRef,
        prefix: &str,
        mut visit: impl FnMut(EntryView),
    ) -> Result<(), Failure> {
        let mut after = None;
        loop {
            let page = self.read_entry_page(topic, prefix, after).await?;
            page.entries.into_iter().for_each(&mut visit);
            after = page.next;
            if after.is_none() {
                return Ok(());
            }
        }
    }
}
