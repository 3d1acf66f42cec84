//! Brings the entries and the photo of a topic into the one that replaces it, as they were before the theft.
//!
//! The thief signs as the founder, and chooses the time of what he writes. So of her own events only those count that
//! this device had when she reported the theft. Must never overwrite what was written in the new topic.

use std::collections::BTreeMap;

use kukuri_domain::{AuthorId, EntryKey, SignedEvent, UnixMs};

use super::{Recovery, recreating::Recreated};
use crate::{
    Failure,
    engine::{
        members,
        reserved_keys::{NOTICE_KEY, OFFER_KEY},
    },
    ports::{FileKey, StoredEntry},
    views::Role,
};

/// Keys that are read and written at once.
const KEYS_PER_BATCH: usize = 256;

/// The writes to one key that are searched for one that the thief cannot have made.
const WRITES_MAX: u32 = 1_000;

impl Recovery {
    /// Copies what the new topic lacks. Returns the keys whose last write may be the thief's.
    pub(super) async fn copy_values(
        &self,
        recreated: &Recreated,
    ) -> Result<Vec<EntryKey>, Failure> {
        let mut keys = self.ports.store.entry_keys(recreated.old_id).await?;
        keys.retain(|key| ![OFFER_KEY, NOTICE_KEY].contains(&key.as_str()));
        let mut doubtful = Vec::new();
        for batch in keys.chunks(KEYS_PER_BATCH) {
            let mut writes = Vec::new();
            for last in self
                .ports
                .store
                .entries_of(recreated.old_id, batch.to_vec())
                .await?
            {
                if self.is_trusted(recreated, last.event.author(), last.received_at) {
                    writes.push(last.event);
                } else if let Some(key) = last.event.entry().map(|entry| entry.key) {
                    writes.extend(self.find_trusted_write(recreated, key.clone()).await?);
                    doubtful.push(key);
                }
            }
            self.copy_writes(recreated, batch, writes).await?;
        }
        self.copy_photo(recreated).await?;
        doubtful.sort();
        Ok(doubtful)
    }

    fn is_trusted(&self, recreated: &Recreated, author: AuthorId, received_at: UnixMs) -> bool {
        if author == self.ports.identity.author() {
            return recreated
                .stolen_at
                .is_none_or(|stolen_at| received_at <= stolen_at);
        }
        !recreated.newcomers.contains(&author)
    }

    async fn find_trusted_write(
        &self,
        recreated: &Recreated,
        key: EntryKey,
    ) -> Result<Option<SignedEvent>, Failure> {
        let writes = self
            .ports
            .store
            .entry_writes(recreated.old_id, key, WRITES_MAX)
            .await?;
        let is_trusted =
            |it: &StoredEntry| self.is_trusted(recreated, it.event.author(), it.received_at);
        Ok(writes.into_iter().find(is_trusted).map(|write| write.event))
    }

    /// Copies those of the `writes` to these `keys` that change something in the new topic.
    async fn copy_writes(
        &self,
        recreated: &Recreated,
        keys: &[EntryKey],
        mut writes: Vec<SignedEvent>,
    ) -> Result<(), Failure> {
        let new = recreated.new.keys().id;
        let there = self.ports.store.entries_of(new, keys.to_vec()).await?;
        let there = there.iter().filter_map(|stored| stored.event.entry());
        let clocks = BTreeMap::from_iter(there.map(|entry| (entry.key, entry.rank.clock)));
        let now = self.ports.clock.now().unix;
        writes.retain(|write| {
            write
                .entry()
                .is_some_and(|entry| match clocks.get(&entry.key) {
                    Some(clock) => *clock < entry.rank.clock,
                    None => entry.is_live(now),
                })
        });
        if let Some(files) = &self.files {
            for file in writes.iter().flat_map(SignedEvent::files) {
                let from = FileKey {
                    topic: recreated.old_id,
                    file: file.id,
                };
                files.library().share(from, new).await?;
            }
        }
        Ok(recreated.new.copy_entries(&writes).await?)
    }

    async fn copy_photo(&self, recreated: &Recreated) -> Result<(), Failure> {
        let (Some(files), Some(roster)) =
            (&self.files, self.engine.roster(recreated.old_id).await?)
        else {
            return Ok(());
        };
        let members = members::members(&roster).members;
        let is_admin = |author: AuthorId| {
            let mut admins = members.iter().filter(|member| member.role != Role::Member);
            author == self.ports.identity.author() || admins.any(|it| it.author.pubkey == author)
        };
        let counts = |author, received_at| {
            is_admin(author) && self.is_trusted(recreated, author, received_at)
        };
        Box::pin(files.copy_topic_photo(recreated.old_id, &recreated.new, &counts)).await
    }
}
