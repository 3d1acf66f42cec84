//! Writes an earlier value of a private topic's key-value store again, after a write that should not stand (ADR 0117).
//!
//! The merge never changes, so the only way to undo a write is a greater one. Such a *repair* lies one tick above the
//! write that it undoes, and so loses against whatever anybody has written since.
//!
//! | the winning write | who repairs it | with what |
//! |---|---|---|
//! | arrived after its author's removal | the device that removed them | the value before it, or else a deletion |
//! | is a plain member's title or description | any device of an admin | the last text of an admin |
//! | is the title or description of an admin who is being removed | the device that removes her | the same text |
//!
//! Nodes cannot fight over a key. A repair is a present admin's write, which no rule above undoes, and of two repairs
//! of one write the merge picks one. Only nodes whose membership logs differ can take each other's repairs for wrong
//! writes, and each of them gives up after [`ANSWERS_MAX`] rounds.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
    time::Duration,
};

use futures_util::{StreamExt as _, future::BoxFuture, stream::FuturesUnordered};
use kukuri_domain::{
    AuthorId, EntryKey, Hlc, SignedEvent, UnixMs, entry::Entry, event::Draft,
    mailbox::PROPOSAL_KEY, shared_text::SharedText,
};
use kukuri_protocol::json::record_key;
use tokio::time::{sleep, timeout};

use super::{
    comparison::Comparison,
    entries::COMMIT_WRITES_MAX,
    handle::{PostError, TopicHandle},
    members,
    reserved_keys::{NOTICE_KEY, OFFER_KEY},
    rights::Rights,
};
use crate::{
    ports::{GroupChange, RecordKey, StoredEntry},
    views::{EntryView, RemovalView},
};

/// The topic's record of the people whom this device has removed. For each, it has the time of arrival from which their
/// writes are repaired. That time lies after all of their values that were here, whatever the clock has done since.
///
/// A damaged record may be dropped: a late write then stays, and is still marked.
pub(crate) const REMOVED_HERE: RecordKey<BTreeMap<AuthorId, UnixMs>> =
    record_key("repairs/removed").expendable();

/// The keys that are never repaired, because a write to one is its author's own claim, whatever its value.
const CLAIMS: [&str; 3] = [NOTICE_KEY, OFFER_KEY, PROPOSAL_KEY];

/// The most repairs by one person in an unbroken row of repairs of one key.
const ANSWERS_MAX: usize = 2;

/// How many writes to a key are read at first. The earlier value is usually the second.
const HISTORY_AT_FIRST: u32 = 8;

/// How long a repair waits for a neighbour to have the same events. A busy topic may never get there.
const CATCH_UP_WITHIN: Duration = Duration::from_secs(30);

/// The pause between two comparisons during that wait.
const COMPARE_EVERY: Duration = Duration::from_secs(1);

/// The pause after a failure, such as a full disk.
const RETRY_AFTER: Duration = Duration::from_secs(60);

impl TopicHandle {
    /// Repairs entries for as long as the topic runs. It begins with those that an earlier run has left undone.
    pub(super) async fn follow_repairs(self) {
        let Some(group) = self.group() else { return };
        while group.entered().await.is_ok() {
            match self.repair_in_step().await {
                Ok(()) => self.repair_due.notified().await,
                Err(PostError::Closed(_)) => return,
                Err(error) => {
                    tracing::warn!(%error, "a value was not repaired");
                    sleep(RETRY_AFTER).await;
                }
            }
        }
    }

    /// Marks those of the `winners` that came after their author's removal, and starts a repair if the newly stored
    /// writes may call for one.
    pub(super) async fn review_writes(
        &self,
        written: &[SignedEvent],
        winners: &mut [EntryView],
    ) -> Result<(), PostError> {
        if self.group().is_none() {
            return Ok(());
        }
        let rights = self.rights().await?;
        for winner in winners.iter_mut() {
            winner.mark_if_after(&rights.removals);
        }
        let is_suspect = |event: &SignedEvent| {
            let mut removed = rights.removed_here.iter();
            removed.any(|(removal, _)| removal.person == event.author())
                // A text that has lost counts too, because it may be the one that a repair has lacked.
                || (!rights.plain.is_empty() && text_of(event).is_some())
        };
        if written.iter().any(is_suspect) {
            self.repair_due.notify_one();
        }
        Ok(())
    }

    /// Records that this device has just removed `person`, and so repairs what they still write.
    pub(crate) async fn record_removal(&self, person: AuthorId) -> Result<(), PostError> {
        let Some(group) = self.group() else {
            return Ok(());
        };
        let _one_at_a_time = self.entry_writing.lock().await;
        let id = self.keys.id;
        let book = &self.ports.book;
        let won = self.ports.store.keys_won_by(id, person, UnixMs(0)).await?;
        let after_last = won.iter().map(|(_, at)| UnixMs(at.0 + 1)).max();
        let removed = REMOVED_HERE.find_in(&book.group_records(id).await?)?;
        let mut removed = removed.unwrap_or_default();
        removed.insert(person, after_last.unwrap_or_default());
        let mut change = GroupChange::new(group.id());
        change
            .records
            .extend([REMOVED_HERE.change_to(Some(&removed))]);
        book.change_group(change).await?;
        self.repair_due.notify_one();
        Ok(())
    }

    /// Writes in the user's name the title and the description that `admin` has set, so that they outlast her removal.
    pub(crate) async fn adopt_texts(&self, admin: AuthorId) -> Result<(), PostError> {
        let _one_at_a_time = self.entry_writing.lock().await;
        let store = &self.ports.store;
        let winners = store.entries_of(self.keys.id, text_keys()).await?;
        let adopt = |winner: &StoredEntry| {
            let entry = winner.event.entry()?;
            SharedText::of_key(&entry.key)?.read(&entry, &[admin])?;
            Some(self.draft_repair(&entry, Some(&winner.event)))
        };
        let drafts = winners.iter().filter_map(adopt).collect();
        self.publish_writes(drafts).await.map(drop)
    }

    /// Makes all repairs that are due. Returns whether there were any.
    pub(super) fn repair_entries(&self) -> BoxFuture<'_, Result<bool, PostError>> {
        Box::pin(async move {
            let mut has_repaired = false;
            for keys in self.list_suspect_keys().await?.chunks(COMMIT_WRITES_MAX) {
                let _one_at_a_time = self.entry_writing.lock().await;
                let drafts = self.plan_repairs(keys).await?;
                has_repaired |= !self.publish_writes(drafts).await?.is_empty();
            }
            Ok(has_repaired)
        })
    }

    /// Makes the repairs that are due, once this device has caught up with a neighbour.
    ///
    /// A sync brings the newest events first. Before its end, this device may lack the value to bring back, or the
    /// statement that has made the writer an admin.
    async fn repair_in_step(&self) -> Result<(), PostError> {
        for keys in self.list_suspect_keys().await?.chunks(COMMIT_WRITES_MAX) {
            if !self.plan_repairs(keys).await?.is_empty() {
                let caught_up = timeout(CATCH_UP_WITHIN, self.catch_up()).await;
                caught_up.unwrap_or(Ok(()))?;
                return self.repair_entries().await.map(drop);
            }
        }
        Ok(())
    }

    /// Waits until a neighbour has the same events, or there is no neighbour.
    async fn catch_up(&self) -> Result<(), PostError> {
        loop {
            let neighbours = self.snapshot(false).await?.neighbours;
            if neighbours.is_empty() {
                return Ok(());
            }
            let comparisons = neighbours.iter().map(|(peer, _)| self.compare_with(*peer));
            let mut comparisons = FuturesUnordered::from_iter(comparisons);
            while let Some(comparison) = comparisons.next().await {
                if comparison? == Comparison::Equal {
                    return Ok(());
                }
            }
            sleep(COMPARE_EVERY).await;
        }
    }

    /// Lists the keys whose winning write this device may have to undo.
    async fn list_suspect_keys(&self) -> Result<Vec<EntryKey>, PostError> {
        if self.group().is_none() {
            return Ok(Vec::new());
        }
        let rights = self.rights().await?;
        let mut keys = BTreeSet::new();
        if !rights.plain.is_empty() {
            keys.extend(text_keys());
        }
        for (removal, since) in &rights.removed_here {
            let store = &self.ports.store;
            let won = store.keys_won_by(self.keys.id, removal.person, *since);
            keys.extend(won.await?.into_iter().map(|(key, _)| key));
        }
        keys.retain(|key| !CLAIMS.contains(&key.as_str()));
        Ok(Vec::from_iter(keys))
    }

    /// Drafts the repair of each of these keys that needs one.
    async fn plan_repairs(&self, keys: &[EntryKey]) -> Result<Vec<Draft>, PostError> {
        let rights = self.rights().await?;
        let store = &self.ports.store;
        let mut drafts = Vec::new();
        for winner in store.entries_of(self.keys.id, keys.to_vec()).await? {
            let Some(entry) = winner.event.entry() else {
                continue;
            };
            let is_text = SharedText::of_key(&entry.key).is_some();
            let is_usurped = is_text && rights.plain.contains(&entry.rank.author);
            if !is_usurped && !rights.is_late(&winner) {
                continue;
            }
            let may_stand = |write: &StoredEntry| {
                if is_text {
                    rights.editors.contains(&write.event.author())
                } else {
                    !rights.is_late(write)
                }
            };
            let history = self.read_history(&entry.key, &may_stand).await?;
            let earlier = history.iter().find(|write| may_stand(write));
            // Never delete a text for lack of an earlier one. Another admin may have it, and the two repairs would tie.
            let lacks_text = is_text && earlier.is_none();
            if !lacks_text && count_answers(&history, self.ports.identity.author()) < ANSWERS_MAX {
                drafts.push(self.draft_repair(&entry, earlier.map(|write| &write.event)));
            }
        }
        Ok(drafts)
    }

    /// Reads the writes to a key from the winner down, at least to the first that `may_stand` and is no repair.
    async fn read_history(
        &self,
        key: &EntryKey,
        may_stand: &(dyn Fn(&StoredEntry) -> bool + Sync),
    ) -> Result<Vec<StoredEntry>, PostError> {
        let mut limit = HISTORY_AT_FIRST;
        loop {
            let store = &self.ports.store;
            let writes = store.entry_writes(self.keys.id, key.clone(), limit).await?;
            let is_enough = writes.iter().any(|it| may_stand(it) && !is_repair(it));
            if is_enough || writes.len() < limit as usize {
                return Ok(writes);
            }
            limit = limit.saturating_mul(HISTORY_AT_FIRST);
        }
    }

    /// Drafts a write one tick above `winner` that repeats `earlier`. Without a value to repeat, it is a deletion.
    fn draft_repair(&self, winner: &Entry<'_>, earlier: Option<&SignedEvent>) -> Draft {
        let clock = Hlc::after(winner.rank.clock, UnixMs(0));
        let file = earlier.and_then(|event| event.files().into_iter().next());
        let earlier = earlier.and_then(SignedEvent::entry);
        // The user vouches for their own value. They also vouch for an admin's text, or it would not count.
        let is_text = SharedText::of_key(&winner.key).is_some();
        let is_vouched = earlier.as_ref().is_some_and(|it| {
            !it.is_copy && (is_text || it.rank.author == self.ports.identity.author())
        });
        let tag = self.keys.tag();
        let draft = match earlier.filter(|it| it.is_live(self.ports.clock.now().unix)) {
            Some(it) => Draft::entry(tag, &it.key, it.value.as_ref(), clock, it.expires_at)
                .holding(file.as_ref())
                .erasing(it.erasure),
            None => Draft::entry(tag, &winner.key, None, clock, None),
        };
        draft.copied(!is_vouched).repairing(true)
    }

    async fn rights(&self) -> Result<Arc<Rights>, PostError> {
        let read = || self.read_rights();
        self.cache.rights.get(self.ports.book.as_ref(), read).await
    }

    async fn read_rights(&self) -> Result<Arc<Rights>, PostError> {
        let Some(group) = self.group() else {
            return Ok(Arc::default());
        };
        let roster = group.roster().await?;
        let mut rights = Rights {
            editors: members::editors(&roster),
            removals: members::removals(&roster, self.ports.network.local_peer()),
            ..Rights::default()
        };
        // A device that is out cannot write.
        if !roster.is_in {
            return Ok(Arc::new(rights));
        }
        if rights.editors.contains(&self.ports.identity.author()) {
            let keys = roster.state.members.values();
            let people = keys.flat_map(|key| key.people.iter().copied());
            rights.plain = people.filter(|it| !rights.editors.contains(it)).collect();
        }
        if !rights.removals.is_empty() {
            let records = self.ports.book.group_records(self.keys.id).await?;
            let removed = REMOVED_HERE.find_in(&records)?.unwrap_or_default();
            let with_time =
                |removal: &RemovalView| Some((*removal, *removed.get(&removal.person)?));
            rights.removed_here = rights.removals.iter().filter_map(with_time).collect();
        }
        Ok(Arc::new(rights))
    }

    /// The removals in the topic's membership log. A public topic has none.
    pub(crate) async fn removals(&self) -> Result<Vec<RemovalView>, PostError> {
        Ok(self.rights().await?.removals.clone())
    }
}

fn text_keys() -> Vec<EntryKey> {
    let keys = SharedText::ALL.map(|text| EntryKey::new(text.key()));
    keys.into_iter().flatten().collect()
}

fn text_of(event: &SignedEvent) -> Option<SharedText> {
    SharedText::of_key(&event.entry()?.key)
}

fn is_repair(write: &StoredEntry) -> bool {
    write.event.entry().is_some_and(|entry| entry.is_repair)
}

/// Counts the repairs by `me` in the unbroken row of repairs with which a key's history begins.
fn count_answers(history: &[StoredEntry], me: AuthorId) -> usize {
    let row = history.iter().take_while(|write| is_repair(write));
    row.filter(|write| write.event.author() == me).count()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        ports::{Identity as _, PostState},
        testing::vault::FakeIdentity,
    };

    #[test]
    fn only_an_unbroken_row_of_repairs_counts_as_a_fight() {
        let topic: kukuri_domain::TopicName = "lobby".parse().expect("a name");
        let key = EntryKey::new("a").expect("a key");
        let write = |(author, is_repair)| {
            let draft = Draft::entry(&topic, &key, None, Hlc::default(), None);
            let signed = FakeIdentity::from_seed(author).sign_now(draft.repairing(is_repair));
            StoredEntry {
                event: signed.expect("signed"),
                received_at: UnixMs(0),
                state: PostState::default(),
                name: None,
            }
        };
        let me = FakeIdentity::from_seed(1).author();
        let fight = [(2, true), (1, true), (3, true), (1, true), (4, false)];
        assert_eq!(count_answers(&fight.map(write), me), ANSWERS_MAX);
        let repeated = [(4, false), (1, true), (4, false), (1, true)];
        assert_eq!(count_answers(&repeated.map(write), me), 0);
    }
}
