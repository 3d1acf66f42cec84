//! Owns the members' directory of a topic on the DHT: reading its slots, and seeing to it that this
//! member is listed. The records themselves are `kukuri_domain::directory`'s.
//!
//! It must never say that a member is listed unless a node showed it, nor believe a record more
//! than that somebody who knows the topic wrote it. Members write to the same slots without talking
//! to each other, so every write begins with a look and ends with one.

use std::collections::{HashSet, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use iroh::EndpointId;
use kukuri_domain::{
    PeerId, SwarmId, TopicKeys, UnixMs,
    directory::{Directory, Seen, Slot, SlotKeys, slots_to_read},
};
use kukuri_ports::Priority;
use n0_mainline::{MutableItem, SigningKey};
use parking_lot::Mutex;
use rand::RngExt as _;
use rand::seq::SliceRandom as _;
use tokio::time::{Instant, sleep};
use tracing::debug;

use super::client::{DhtError, Lookup, Overwrite, Width, put_timeout};
use super::lonely::{LoneRecord, LoneRecords};
use super::put_queue::Kind;
use super::tracker::{PublishError, SlotTracker};

/// Different values that one look-up opens. Everybody who knows the topic can fill its slots.
pub(super) const VALUES_PER_LOOKUP_MAX: usize = 32;

/// Puts by which a member tries to be listed. Some are lost to others who write at the same time.
/// Together with those of the minute's slot they stay below the rate of a topic.
pub(super) const PUTS_MAX: u8 = 6;

/// Minutes after which a member that is still listed is recorded anew.
const RENEW_MINUTES: u64 = 8;

/// One search in this many asks the neighbouring window that is farther away.
const FARTHER_ONCE_IN: u32 = 4;

/// Minutes within which members count as seen at the same time, by how likely they still live:
/// first those who have just come or written, then those who write regularly.
const JUST_SEEN_MINUTES: u64 = 2;
const REGULARLY_SEEN_MINUTES: u64 = RENEW_MINUTES + 5;

/// The directory of every topic; on the client and the queue of the tracker.
#[derive(Debug, Clone)]
pub(super) struct Directories {
    tracker: SlotTracker,
    /// Ids of the topics in whose directory this member is being listed.
    enlisting: Arc<Mutex<HashSet<SwarmId>>>,
    lone_records: Arc<Mutex<LoneRecords>>,
}

/// One topic among those in which this member is being listed.
struct Enlisting<'a> {
    directories: &'a Directories,
    topic: SwarmId,
}

impl<'a> Enlisting<'a> {
    /// `None` while another call does it.
    fn begin(directories: &'a Directories, topic: SwarmId) -> Option<Self> {
        let is_first = directories.enlisting.lock().insert(topic);
        is_first.then_some(Self { directories, topic })
    }
}

impl Drop for Enlisting<'_> {
    fn drop(&mut self) {
        self.directories.enlisting.lock().remove(&self.topic);
    }
}

/// A slot with its keys.
pub(super) struct KeyedSlot {
    pub(super) keys: SlotKeys,
    pub(super) signing: SigningKey,
}

impl KeyedSlot {
    pub(super) fn new(topic: &TopicKeys, slot: Slot) -> Self {
        let keys = SlotKeys::derive(&topic.directory_key, slot);
        Self {
            signing: SigningKey::from_bytes(keys.signing_seed()),
            keys,
        }
    }

    fn item(&self, directory: &Directory, seq: i64) -> MutableItem {
        let value = self.keys.seal(directory, rand::random());
        MutableItem::new(&self.signing, &value, seq, None)
    }
}

/// A look into one slot.
struct Look {
    keyed: KeyedSlot,
    values: Lookup,
    opened: usize,
}

impl Look {
    /// The next different value: its sequence number, and the record if it is one. An error is the
    /// last: nobody answered.
    async fn next(&mut self) -> Option<Result<(i64, Option<Directory>), DhtError>> {
        if self.opened == VALUES_PER_LOOKUP_MAX {
            return None;
        }
        let item = self.values.next().await?;
        self.opened += 1;
        Some(item.map(|item| {
            let opened = self.keyed.keys.open(item.value());
            if let Err(error) = &opened {
                debug!(%error, "a value in the directory is no record");
            }
            (item.seq(), opened.ok())
        }))
    }
}

/// What a slot held when it was looked at.
#[derive(Debug, Default)]
struct Found {
    members: Vec<Seen>,
    /// The greatest sequence number, also if it is of nonsense: whatever is put has to be later.
    seq: Option<i64>,
    /// The latest record, if it could be read.
    latest: Option<Directory>,
}

impl Found {
    fn add(&mut self, seq: i64, directory: Option<Directory>) {
        if self.seq.is_none_or(|latest| latest < seq) {
            self.latest.clone_from(&directory);
            self.seq = Some(seq);
        }
        self.members
            .extend(directory.into_iter().flat_map(|found| found.members));
    }

    /// Whether the next reader finds `own`, seen at `minute` or later.
    fn lists(&self, own: &PeerId, minute: u64) -> bool {
        let latest = self.latest.as_ref();
        let seen = latest.and_then(|directory| directory.seen(own));
        seen.is_some_and(|seen| seen >= minute)
    }

    /// Whether one more member with neighbours would be of no use.
    fn is_enough(&self, now: UnixMs) -> bool {
        self.latest
            .as_ref()
            .is_some_and(|directory| directory.is_enough(now))
    }
}

/// The time, or just after the greatest sequence number that is there: a clock that is ahead locks
/// nobody out. `None` if nothing can be later.
pub(super) fn next_seq(latest: Option<i64>, now: UnixMs) -> Option<i64> {
    let now = i64::try_from(now.0).unwrap_or(i64::MAX - 1);
    match latest {
        Some(latest) => latest.checked_add(1).map(|next| next.max(now)),
        None => Some(now),
    }
}

impl Directories {
    pub(super) fn new(tracker: SlotTracker) -> Self {
        Self {
            tracker,
            enlisting: Arc::default(),
            lone_records: Arc::default(),
        }
    }

    /// A handle whose look-ups have this priority.
    pub(super) fn with_priority(&self, priority: &Priority) -> Self {
        Self {
            tracker: self.tracker.with_priority(priority),
            ..self.clone()
        }
    }

    /// Whether the directory lists this member alone. Polls only if no search has done so lately.
    pub(super) async fn is_listed_alone(&self, topic: SwarmId, now: UnixMs) -> bool {
        let is_trusted = self
            .lone_records
            .lock()
            .current(topic, now)
            .is_some_and(|record| record.is_trusted(now));
        is_trusted || self.poll(topic, now).await
    }

    /// Asks one node whether the record that lists this member alone is still the latest. If it has changed or is
    /// missing, the record is forgotten: searches look the slot up again, and the next announcement writes it anew.
    pub(super) async fn poll(&self, topic: SwarmId, now: UnixMs) -> bool {
        let Some(record) = self.lone_records.lock().current(topic, now).cloned() else {
            return false;
        };
        let republish = record.needs_republish(now);
        let client = self.tracker.client();
        let is_unchanged = client.poll(record.holder, &record.item, republish).await;
        let mut records = self.lone_records.lock();
        if !is_unchanged {
            records.remove(topic, Slot::first(now));
        } else if republish && let Some(record) = records.current(topic, now) {
            record.put_at = now;
        }
        is_unchanged
    }

    /// Lists this member in the next window's slot, if it is the topic's turn.
    pub(super) async fn enlist_ahead(
        &self,
        topic: &TopicKeys,
        now: UnixMs,
        timeout: Duration,
        read: impl Fn(PeerId) + Send,
    ) -> Result<Listing, PublishError> {
        if !self.lone_records.lock().take_turn(topic.swarm, now) {
            return Ok(Listing::NotNeeded);
        }
        // Nobody waits for this, so it goes the frugal way to the nearest nodes. The next look-up starts there.
        let unhurried = self.with_priority(&Priority::background());
        let slot = Slot::first(now).in_next_window();
        let approach = unhurried.look(topic, slot, Width::Single, put_timeout(timeout));
        approach.await?.values.into_replicas().await?;
        unhurried.enlist(topic, slot, &[], now, timeout, read).await
    }

    pub(super) fn own(&self) -> PeerId {
        PeerId(*self.tracker.own().as_bytes())
    }

    /// The slots that a search asks now.
    pub(super) fn slots(now: UnixMs) -> [Slot; 2] {
        slots_to_read(now, rand::rng().random_ratio(1, FARTHER_ONCE_IN))
    }

    /// The members that are listed in `slot`, and in the next one where that is closed.
    pub(super) fn members(
        &self,
        topic: Arc<TopicKeys>,
        slot: Slot,
        width: Width,
        now: UnixMs,
        timeout: Duration,
    ) -> Members {
        Members {
            directories: self.clone(),
            topic,
            now,
            width,
            timeout,
            next_slot: Some(slot),
            look: None,
            given: HashSet::new(),
            waiting: VecDeque::new(),
        }
    }

    async fn look(
        &self,
        topic: &TopicKeys,
        slot: Slot,
        width: Width,
        timeout: Duration,
    ) -> Result<Look, DhtError> {
        let keyed = KeyedSlot::new(topic, slot);
        let key = keyed.signing.verifying_key().to_bytes();
        Ok(Look {
            values: self.tracker.look(&key, None, width, timeout).await?,
            keyed,
            opened: 0,
        })
    }

    /// Sees to it that this member is listed in `slot`, with `neighbours` as members that are there, and
    /// returns when a node has shown it. `read` takes everybody else who is listed, as soon as a node
    /// names them. `timeout` is for each step.
    pub(super) async fn enlist(
        &self,
        topic: &TopicKeys,
        mut slot: Slot,
        neighbours: &[PeerId],
        now: UnixMs,
        timeout: Duration,
        read: impl Fn(PeerId) + Send,
    ) -> Result<Listing, PublishError> {
        // Records of two minutes may go out together. Two writers would only surpass each other.
        let Some(_enlisting) = Enlisting::begin(self, topic.swarm) else {
            return Ok(Listing::NotNeeded);
        };
        let own = self.own();
        let started = Instant::now();
        let mut since_minute = now.minute().saturating_sub(RENEW_MINUTES);
        let mut written: Option<MutableItem> = None;
        let mut outcome = PublishError::NotShown;
        let mut known = Vec::new();
        let mut reported = HashSet::new();
        let mut puts = 0;
        let mut was_put_short = false;
        loop {
            let look = self.look(topic, slot, Width::Full, put_timeout(timeout));
            let mut look = look.await?;
            let elapsed_ms = u64::try_from(started.elapsed().as_millis()).unwrap_or(u64::MAX);
            let now = UnixMs(now.0.saturating_add(elapsed_ms));
            let mut found = Found::default();
            while let Some((seq, directory)) = look.next().await.transpose()? {
                let listed = in_order(directory.clone().unwrap_or_default(), now, &mut rand::rng());
                let others = listed
                    .into_iter()
                    .filter(|peer| *peer != own && is_key(peer));
                others.filter(|peer| reported.insert(*peer)).for_each(&read);
                found.add(seq, directory);
            }
            // The last put stopped short of the nearest nodes, and this look has found them.
            let must_move = was_put_short && !look.values.has_timed_out() && puts < PUTS_MAX;
            let is_alone = neighbours.is_empty() && found.members.iter().all(|it| it.peer == own);
            // A lone record is not renewed later, so it must lie on all of the nearest nodes now.
            let must_spread = is_alone && puts == 0;
            if found.lists(&own, since_minute) && !must_move && !must_spread {
                let mut records = self.lone_records.lock();
                if let Some(item) = written.filter(|item| is_alone && found.seq == Some(item.seq()))
                    && let Some(holder) = look.values.holder_of(item.seq())
                {
                    records.insert(topic.swarm, slot, LoneRecord::new(item, holder, now));
                } else {
                    records.remove(topic.swarm, slot);
                }
                return Ok(Listing::Shown);
            }
            // The members who wrote over our record are listed, and we have read them.
            if found.is_enough(now) && (puts > 0 || !neighbours.is_empty()) {
                return Ok(Listing::NotNeeded);
            }
            let Some(seq) = next_seq(found.seq, now) else {
                debug!(
                    ?slot,
                    "nothing can be later than what is in a slot of the directory"
                );
                match slot.next() {
                    Some(next) => slot = next,
                    None => return Err(outcome),
                }
                continue;
            };
            if puts == PUTS_MAX {
                return Err(outcome);
            }
            // Those whose records were surpassed since the last round stay, too.
            known.append(&mut found.members);
            let merged = Directory::merge(
                known.iter().copied(),
                own,
                neighbours,
                now.max(slot.start()),
            );
            since_minute = now.minute();
            let item = look.keyed.item(&merged.lasting_through(slot), seq);
            let stored = match look.values.into_replicas().await {
                Ok(replicas) => {
                    was_put_short = !replicas.are_nearest;
                    let permit = self.tracker.permit(topic.swarm, Kind::Directory, timeout);
                    let _permit = permit.await?;
                    replicas.put(&item, Overwrite::Seen).await
                }
                Err(error) => Err(error),
            };
            puts += 1;
            written = Some(item);
            match stored {
                Ok(()) => outcome = PublishError::NotShown,
                Err(error @ (DhtError::Closed | DhtError::NotReady(_) | DhtError::NoNodes)) => {
                    return Err(error.into());
                }
                Err(error) => {
                    debug!(%error, puts, "not put into the directory, trying again");
                    outcome = error.into();
                    sleep(self.tracker.jitter()).await;
                }
            }
        }
    }
}

/// How being listed ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Listing {
    /// A node shows us in the directory.
    Shown,
    /// Enough others are listed, or another call sees to it.
    NotNeeded,
}

/// The members that are listed, as they are found.
pub(super) struct Members {
    directories: Directories,
    topic: Arc<TopicKeys>,
    now: UnixMs,
    width: Width,
    timeout: Duration,
    next_slot: Option<Slot>,
    look: Option<(Slot, Look)>,
    given: HashSet<PeerId>,
    waiting: VecDeque<PeerId>,
}

impl Members {
    /// The next member, each once. An error is the last item: nobody answered, or the time ran out.
    pub(super) async fn next(&mut self) -> Option<Result<PeerId, DhtError>> {
        loop {
            if let Some(peer) = self.waiting.pop_front() {
                return Some(Ok(peer));
            }
            let Some((slot, look)) = &mut self.look else {
                let slot = self.next_slot.take()?;
                let look = self
                    .directories
                    .look(&self.topic, slot, self.width, self.timeout);
                match look.await {
                    Ok(look) => self.look = Some((slot, look)),
                    Err(error) => return Some(Err(error)),
                }
                continue;
            };
            match look.next().await {
                Some(Ok((seq, directory))) => {
                    if seq == i64::MAX {
                        self.next_slot = slot.next();
                    }
                    let members =
                        in_order(directory.unwrap_or_default(), self.now, &mut rand::rng());
                    let new = members
                        .into_iter()
                        .filter(|peer| is_key(peer) && self.given.insert(*peer));
                    self.waiting.extend(new);
                }
                Some(Err(error)) => {
                    self.look = None;
                    return Some(Err(error));
                }
                None => {
                    // Nobody waits for a narrow search, and the next one goes on where it stopped.
                    let error = look.values.inconclusive();
                    self.look = None;
                    if let Some(error) = error.filter(|_| self.width == Width::Full) {
                        return Some(Err(error));
                    }
                }
            }
        }
    }
}

/// Whether somebody can have this id.
pub(super) fn is_key(peer: &PeerId) -> bool {
    EndpointId::from_bytes(&peer.0).is_ok()
}

/// Members in the order in which they are worth a dial. Those who are alike come in random order,
/// so that joiners who read the same record do not all dial the same member.
fn in_order(mut directory: Directory, now: UnixMs, rng: &mut impl rand::Rng) -> Vec<PeerId> {
    directory.members.retain(|seen| seen.is_recent(now));
    directory.members.shuffle(rng);
    // Where everybody seems to be gone for a while, it is our clock that is ahead.
    let minutes = directory.members.iter().map(|seen| seen.minute);
    let latest = minutes.max().unwrap_or_default().min(now.minute());
    directory.members.sort_by_key(|seen| {
        let ago = latest.saturating_sub(seen.minute);
        (ago > JUST_SEEN_MINUTES, ago > REGULARLY_SEEN_MINUTES)
    });
    directory.members.iter().map(|seen| seen.peer).collect()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use rand::{SeedableRng as _, rngs::SmallRng};

    use super::*;

    const NOW: UnixMs = UnixMs(30_000_000 * 60_000);

    fn directory(members: &[(u8, u64)]) -> Directory {
        let seen = |(n, ago): &(u8, u64)| Seen {
            peer: PeerId([*n; 32]),
            minute: NOW.minute() - ago,
        };
        Directory {
            members: members.iter().map(seen).collect(),
        }
    }

    #[test]
    fn what_is_put_is_later_than_all_that_is_there() {
        let now = i64::try_from(NOW.0).expect("a time of this century");
        for (seqs, next) in [
            (vec![], Some(now)),
            (vec![5], Some(now)),
            (vec![now + 9, 5], Some(now + 10)),
            (vec![i64::MAX], None),
        ] {
            let mut found = Found::default();
            for seq in &seqs {
                found.add(*seq, None);
            }
            assert_eq!(next_seq(found.seq, NOW), next, "{seqs:?}");
        }
    }

    #[test]
    fn only_the_latest_record_says_who_is_listed() {
        let own = PeerId([1; 32]);
        let minute = NOW.minute();
        let mut found = Found::default();
        found.add(7, Some(directory(&[(1, 0)])));
        assert!(found.lists(&own, minute));
        found.add(8, Some(directory(&[(2, 0), (1, 3)])));
        assert!(!found.lists(&own, minute) && found.lists(&own, minute - 3));
        found.add(6, Some(directory(&[(1, 0)])));
        assert!(!found.lists(&own, minute));
        found.add(9, None);
        assert!(!found.lists(&own, minute - 3), "nonsense hides everybody");
        assert_eq!(found.members.len(), 4, "and costs nobody a keyed");
    }

    #[test]
    fn joiners_begin_with_different_members_and_leave_the_old_for_later() {
        let members: Vec<(u8, u64)> = (0..8).map(|n| (n, 0)).chain([(8, 9), (9, 25)]).collect();
        let mut first = BTreeSet::new();
        for seed in 0..64 {
            let mut rng = SmallRng::seed_from_u64(seed);
            let order = in_order(directory(&members), NOW, &mut rng);
            assert_eq!(order[8..], [PeerId([8; 32]), PeerId([9; 32])]);
            first.insert(order[0]);
        }
        assert_eq!(first.len(), 8);
    }
}
