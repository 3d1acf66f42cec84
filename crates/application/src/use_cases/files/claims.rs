//! Records when each member last confirmed that it still has the files that it has claimed to have.
//!
//! Screens show who holds a file, and mark a holder as unconfirmed after ten minutes without a confirmation. A file's
//! record lists its holders, but the time is stored here, once for each topic and member. So a confirmation is one
//! small write, however many files there are. Must never let an old claim pass for a fresh one.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{PeerId, TopicId, UnixMs};
use kukuri_protocol::{json::record_key, safeguard::Safeguard};
use serde::{Deserialize, Serialize};

use super::Library;
use crate::{
    Failure,
    ports::{FileRecord, RecordKey},
};

/// A damaged record may be dropped, because a claim without a time counts as unconfirmed.
const RECORD: RecordKey<Claims> = record_key("files/claims").expendable();

/// How long a confirmation stays valid.
const CONFIRMED_FOR_MS: u64 = 10 * 60 * 1_000;

/// The time of each member's last confirmation, by topic.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct Claims(BTreeMap<TopicId, BTreeMap<PeerId, UnixMs>>);

impl Claims {
    /// Returns the time of a holder's last confirmation if that has expired, or `None` while it is valid.
    pub(crate) fn unconfirmed_since(
        &self,
        record: &FileRecord,
        holder: PeerId,
        now: UnixMs,
    ) -> Option<UnixMs> {
        match self.0.get(&record.key.topic).and_then(|of| of.get(&holder)) {
            Some(at) => is_old(*at, now).then_some(*at),
            // Older versions of kukuri stored no time, so fall back to the time when the file was last used.
            None => Some(record.used_at),
        }
    }

    /// The time of a member's last confirmation in a topic.
    pub(super) fn confirmed_at(&self, topic: TopicId, peer: PeerId) -> Option<UnixMs> {
        self.0.get(&topic)?.get(&peer).copied()
    }

    /// The members of each topic who claim files.
    pub(super) fn members(&self) -> impl Iterator<Item = (TopicId, PeerId)> {
        let all = self.0.iter();
        all.flat_map(|(topic, members)| members.keys().map(|peer| (*topic, *peer)))
    }

    /// The members of each topic whose confirmation has expired.
    pub(super) fn old(&self, now: UnixMs) -> BTreeSet<(TopicId, PeerId)> {
        let all = self.0.iter().flat_map(|(topic, members)| {
            let old = members.iter().filter(move |(_, at)| is_old(**at, now));
            old.map(|(peer, _)| (*topic, *peer))
        });
        all.collect()
    }
}

/// Whether a confirmation has expired.
///
/// A time far in the future counts as expired too, since the system clock must have been set back. The safeguard is
/// always on, except in simulations.
fn is_old(at: UnixMs, now: UnixMs) -> bool {
    now.0.abs_diff(at.0) > CONFIRMED_FOR_MS && Safeguard::AgeClaims.is_on()
}

impl Library {
    pub(crate) async fn claims(&self) -> Result<Claims, Failure> {
        Ok(self.book.record(RECORD).await?.unwrap_or_default())
    }

    /// Records that all claims of a member in a topic were true at `at`. Does nothing for a member without claims.
    pub(super) async fn confirm_claims(
        &self,
        topic: TopicId,
        peer: PeerId,
        at: UnixMs,
    ) -> Result<(), Failure> {
        let updated = self.book.update_record(RECORD, |Claims(all)| {
            if let Some(time) = all.get_mut(&topic).and_then(|of| of.get_mut(&peer)) {
                *time = at;
            }
        });
        Ok(updated.await?)
    }

    /// Stores the current time for each of these members that has no time of confirmation in the topic yet.
    pub(super) async fn open_claims(
        &self,
        topic: TopicId,
        peers: &[PeerId],
    ) -> Result<(), Failure> {
        self.open_claims_at(topic, peers, self.now()).await
    }

    /// Does the same as `open_claims` with another time.
    pub(super) async fn open_claims_at(
        &self,
        topic: TopicId,
        peers: &[PeerId],
        at: UnixMs,
    ) -> Result<(), Failure> {
        let updated = self.book.update_record(RECORD, |Claims(all)| {
            for peer in peers {
                all.entry(topic).or_default().entry(*peer).or_insert(at);
            }
        });
        Ok(updated.await?)
    }

    /// Removes the time of a member that no file record lists as a holder any more.
    pub(super) async fn close_claims(&self, topic: TopicId, peer: PeerId) -> Result<(), Failure> {
        let updated = self.book.update_record(RECORD, |Claims(all)| {
            all.entry(topic).or_default().remove(&peer);
        });
        Ok(updated.await?)
    }

    /// Rebuilds the stored times, so that exactly the members whom `records` list as holders have one.
    ///
    /// A holder without a time gets the oldest time of last use among its files.
    pub(super) async fn tidy_claims(&self, records: &[FileRecord]) -> Result<(), Failure> {
        let updated = self.book.update_record(RECORD, |Claims(all)| {
            let before = std::mem::take(all);
            for record in records {
                for peer in &record.holders {
                    let known = before.get(&record.key.topic).and_then(|of| of.get(peer));
                    let at = *known.unwrap_or(&record.used_at);
                    let of_topic = all.entry(record.key.topic).or_default();
                    let time = of_topic.entry(*peer).or_insert(at);
                    *time = at.min(*time);
                }
            }
        });
        Ok(updated.await?)
    }
}
