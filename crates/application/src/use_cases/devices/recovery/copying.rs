//! Copies key-value entries and the topic's photo from a topic whose owner key was stolen into its replacement.
//!
//! Each device copies the values that were written on it. The owner's device also copies the values that it had when
//! she reported the theft, which a snapshot from that moment, the [`Report`], lists. Must never go by which write wins
//! in the old topic now, because the thief can decide that. Must never overwrite a newer value in the new topic.

use std::collections::BTreeMap;

use kukuri_domain::{EntryKey, SignedEvent, TopicId, event::PhotoOf, mailbox::PROPOSAL_KEY};
use kukuri_protocol::safeguard::Safeguard;

use super::Recovery;
use crate::{
    Failure,
    engine::{
        TopicHandle,
        reserved_keys::{NOTICE_KEY, OFFER_KEY},
    },
    ports::FileKey,
    use_cases::devices::Report,
};

/// The number of keys that are read and written at once.
const KEYS_PER_BATCH: usize = 256;

impl Recovery {
    /// Copies the values and the timer of a direct message, or of the user's notes, into the topic that replaces it.
    pub(crate) async fn carry_values(
        &self,
        old: TopicId,
        new: &TopicHandle,
    ) -> Result<(), Failure> {
        // Nothing is left of a topic that the user has erased.
        let Some(roster) = self.engine.roster(old).await? else {
            return Ok(());
        };
        let report = self.reports().find_for_open_thefts(old, &roster).await?;
        self.copy_reported(old, new, &report.unwrap_or_default())
            .await
    }

    /// Copies what this device wrote, and what it had when the theft was reported.
    pub(super) async fn copy_reported(
        &self,
        old: TopicId,
        new: &TopicHandle,
        report: &Report,
    ) -> Result<(), Failure> {
        let store = &self.ports.store;
        self.bring_own_values(old, new).await?;
        for ids in report.writes.chunks(KEYS_PER_BATCH) {
            let writes = store.get(old, ids.to_vec()).await?.into_iter();
            self.copy_writes(old, new, writes.map(|it| it.event).collect())
                .await?;
        }
        // Only a simulation switches this safeguard off, to show that the thief's values would then be copied.
        if !Safeguard::CopyOnlyWhatWasHere.is_on() {
            let winners = store.entries_of(old, store.entry_keys(old).await?).await?;
            self.copy_writes(old, new, winners.into_iter().map(|it| it.event).collect())
                .await?;
        }
        let Some(files) = &self.files else {
            return Ok(());
        };
        let mut photos = store.photo_events().await?;
        photos.retain(|(of, event)| *of == old && event.photo_of() == Some(PhotoOf::Topic));
        // Take the newest photo that the report lists or that was set on this device.
        let ids = photos.iter().map(|(_, it)| it.id()).collect();
        let own = store.written_here(old, ids).await?;
        let photos = photos.into_iter().map(|(_, event)| event);
        let photos = photos.filter(|it| report.photos.contains(&it.id()) || own.contains(&it.id()));
        match photos.max_by_key(SignedEvent::order) {
            Some(photo) => files.copy_topic_photo(old, &photo, new).await,
            None => Ok(()),
        }
    }

    /// Copies this device's last write of each key.
    pub(super) async fn bring_own_values(
        &self,
        old: TopicId,
        new: &TopicHandle,
    ) -> Result<(), Failure> {
        let store = &self.ports.store;
        for keys in store.entry_keys(old).await?.chunks(KEYS_PER_BATCH) {
            self.copy_writes(old, new, store.own_writes(old, keys.to_vec()).await?)
                .await?;
        }
        Ok(())
    }

    /// Lists up to `limit` keys whose winning write in the old topic was not copied, so that the owner can review them.
    pub(super) async fn list_changed_keys(
        &self,
        old: TopicId,
        new: TopicId,
        limit: usize,
    ) -> Result<Vec<EntryKey>, Failure> {
        let store = &self.ports.store;
        let mut changed = Vec::new();
        for keys in store.entry_keys(old).await?.chunks(KEYS_PER_BATCH) {
            if changed.len() >= limit {
                break;
            }
            let winners = store.entries_of(old, keys.to_vec()).await?.into_iter();
            let lacking = self
                .find_lacking(new, winners.map(|it| it.event).collect())
                .await?;
            changed.extend(lacking.iter().filter_map(|write| Some(write.entry()?.key)));
        }
        changed.sort();
        changed.truncate(limit);
        Ok(changed)
    }

    /// Copies those of the writes that the new topic lacks, with their files.
    ///
    /// Deletions are copied too. Otherwise another device would bring back the value that it wrote before the deletion.
    async fn copy_writes(
        &self,
        old: TopicId,
        new: &TopicHandle,
        writes: Vec<SignedEvent>,
    ) -> Result<(), Failure> {
        let new_id = new.keys().id;
        let writes = self.find_lacking(new_id, writes).await?;
        if let Some(files) = &self.files {
            for file in writes.iter().flat_map(SignedEvent::files) {
                let from = FileKey {
                    topic: old,
                    file: file.id,
                };
                files.library().share(from, new_id).await?;
            }
        }
        Ok(new.copy_entries(old, &writes).await?)
    }

    /// Returns those of the writes for whose key the new topic has no write with an equal or later logical timestamp.
    ///
    /// It drops the entries that describe the old topic itself: that it was recreated (the notice), which topic it had
    /// replaced (the offer), and which relays it proposes for its mailbox.
    async fn find_lacking(
        &self,
        new: TopicId,
        mut writes: Vec<SignedEvent>,
    ) -> Result<Vec<SignedEvent>, Failure> {
        let keys = writes.iter().filter_map(|write| Some(write.entry()?.key));
        let there = self.ports.store.entries_of(new, keys.collect()).await?;
        let there = there.iter().filter_map(|stored| stored.event.entry());
        let clocks = BTreeMap::from_iter(there.map(|entry| (entry.key, entry.rank.clock)));
        writes.retain(|write| {
            write.entry().is_some_and(|entry| {
                ![NOTICE_KEY, OFFER_KEY, PROPOSAL_KEY].contains(&entry.key.as_str())
                    && clocks
                        .get(&entry.key)
                        .is_none_or(|clock| *clock < entry.rank.clock)
            })
        });
        Ok(writes)
    }
}
