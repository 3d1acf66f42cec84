//! Learns which members hold which files, and keeps that knowledge current.
//!
//! Screens show who holds a file, and `replication` checks whether the user's own files have enough copies. A member's
//! statement that it has a file is a *claim*, which counts as unconfirmed after a while (`claims`).
//!
//! One task tracks each member who can be reached. When the member connects, the task asks it about every file that it
//! claims, and about the user's files that it should get. From then on, each side reports the files that it *drops*
//! (deletes or evicts), and each such exchange renews the claims.
//!
//! The reports of a member who is no neighbour may be lost unnoticed, so it is also asked again from time to time. Must
//! never confirm a claim merely because a member is connected.

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
    sync::{Arc, Mutex},
    time::Duration,
};

use futures_util::future::join_all;
use kukuri_domain::{
    FileId, PeerId, TopicId, UnixMs,
    limits::FILES_PER_ASK_MAX,
    wire::{FileFrame, Holding},
};
use tokio::{
    sync::Notify,
    task::{AbortHandle, JoinSet},
    time::{Instant, timeout},
};
use tracing::{Instrument as _, error_span};

use super::{
    Files, lock,
    replication::{ANSWER_TIMEOUT, HANDED_OUT_MAX, should_get},
};
use crate::{
    Failure,
    engine::TopicHandle,
    ports::{FileChange, FileKey, FileRecord, FileUseQuery, UsedBy},
    use_cases::devices::removed_endpoints,
    views::TopicEvent,
};

const SECOND: Duration = Duration::from_secs(1);

/// The interval of the check for who is online, and for whose claims have become old.
const TICK: Duration = Duration::from_secs(60);

/// The interval at which the claims of a member who reports its dropped files are renewed: half their lifetime.
const RENEWAL: Duration = Duration::from_secs(5 * 60);

/// The interval at which a member who reports its dropped files is nevertheless asked about all files.
const FULL_CHECK: Duration = Duration::from_secs(24 * 60 * 60);

/// For a member whose reports may be lost, the pause between two full checks is this time per file checked.
///
/// The pause is at least a [`TICK`]. This limits the traffic to about 30 MB a day.
const PAUSE_PER_FILE: Duration = Duration::from_millis(500);

/// The number of recent posts that screens are told to refresh when claims become old, or fresh again.
const ANNOUNCED_POSTS: u32 = 100;

/// The members whose files are being tracked, and the topics in which that is done.
#[derive(Default)]
pub(super) struct Holders {
    /// The topics that have or had files here.
    topics: Mutex<BTreeSet<TopicId>>,
    members: Mutex<BTreeMap<(TopicId, PeerId), Arc<Member>>>,
    /// Notified when the topics, their neighbours or the claims have changed.
    changed: Arc<Notify>,
}

/// The signals for the task that tracks one member.
#[derive(Default)]
struct Member {
    /// The files that this device has dropped and not yet reported to the member.
    untold: Mutex<BTreeSet<FileId>>,
    /// Notified when `untold` has a new file.
    has_untold: Notify,
}

impl Holders {
    /// Starts tracking which files the members of a topic hold.
    pub(super) fn watch(&self, topic: TopicId) {
        if lock(&self.topics).insert(topic) {
            self.changed.notify_one();
        }
    }

    pub(super) fn topics(&self) -> BTreeSet<TopicId> {
        lock(&self.topics).clone()
    }

    /// Tells the reachable members that this device no longer has these files. The others ask when they reconnect.
    pub(super) fn notify(&self, dropped: &[FileKey]) {
        for ((topic, _), member) in lock(&self.members).iter() {
            for key in dropped.iter().filter(|key| key.topic == *topic) {
                lock(&member.untold).insert(key.file);
                member.has_untold.notify_one();
            }
        }
    }
}

impl Files {
    /// Runs a tracking task for each member who can be reached, and restarts it whenever the member reconnects.
    pub(super) async fn follow_holders(self: &Arc<Self>) {
        self.engine.notify_on(
            |_, event| {
                matches!(
                    event,
                    TopicEvent::PeerJoined { .. }
                        | TopicEvent::PeerLeft { .. }
                        | TopicEvent::Operation { .. }
                )
            },
            &self.holders.changed,
        );
        // The task of each member, with the time at which the member connected if it is a neighbour.
        let mut followed = BTreeMap::<(TopicId, PeerId), (Option<UnixMs>, AbortHandle)>::new();
        let mut tasks = JoinSet::new();
        // The members whose claims had expired at the previous pass.
        let mut old = None;
        loop {
            let topics = self.holders.topics();
            let mut present = BTreeMap::new();
            for topic in topics.iter().filter_map(|id| self.engine.topic(id)) {
                // Ignore a failure: a node that cannot read its records could not store what it would learn either.
                for (peer, since) in self.reachable(&topic).await.unwrap_or_default() {
                    present.insert((topic.keys().id, peer), (topic.clone(), since));
                }
            }
            // End the task of each member who has gone, or has reconnected since its task began.
            followed.retain(|key, (since, task)| {
                let stays = present.get(key).is_some_and(|(_, now)| now == since);
                if !stays {
                    task.abort();
                    lock(&self.holders.members).remove(key);
                }
                stays
            });
            while tasks.try_join_next().is_some() {}
            for (key, (topic, since)) in present {
                followed.entry(key).or_insert_with(|| {
                    let files = self.clone();
                    let member = Arc::<Member>::default();
                    lock(&self.holders.members).insert(key, member.clone());
                    let follow = async move {
                        files
                            .follow_member(&topic, key.1, since.is_some(), &member)
                            .await
                    };
                    let span = error_span!("holder", topic = %key.0.short(), peer = %key.1.short());
                    (since, tasks.spawn(follow.instrument(span)))
                });
            }
            if topics.is_empty() {
                self.holders.changed.notified().await;
                continue;
            }
            let reviewed = async {
                self.forget_former_holders().await?;
                self.announce_old_claims(&mut old).await
            };
            if let Err(failure) = reviewed.await {
                tracing::debug!(why = %failure.in_one_line(), "failed to read the claims");
            }
            // A change and the timeout are both reasons to look again.
            let _ = timeout(TICK, self.holders.changed.notified()).await;
        }
    }

    /// Lists the peers that can be reached: the neighbours, each with the time at which it connected, and in a private
    /// topic also the other members who are online.
    pub(super) async fn reachable(
        &self,
        topic: &TopicHandle,
    ) -> Result<BTreeMap<PeerId, Option<UnixMs>>, Failure> {
        let mut peers = BTreeMap::new();
        if let Some(group) = topic.group() {
            let people = self.engine.presence().view().await?.people;
            let endpoints = group.endpoints();
            let local = self.ports.network.local_peer();
            let online = people.into_iter().flat_map(|person| person.online_devices);
            let online = online.filter(|peer| *peer != local && endpoints.contains(peer));
            peers.extend(online.map(|peer| (peer, None)));
        }
        // A topic that was left has no neighbours.
        let neighbours = topic.peers().await.unwrap_or_default().into_iter();
        peers.extend(neighbours.map(|peer| (peer.id, Some(peer.connected_at))));
        Ok(peers)
    }

    /// Keeps the claims of one member current, until the task is aborted.
    async fn follow_member(
        &self,
        topic: &TopicHandle,
        peer: PeerId,
        is_neighbour: bool,
        member: &Member,
    ) {
        // When the member last answered about all files, and how long that answer stays valid if the member's reports
        // may be lost.
        let mut checked: Option<(Instant, Duration)> = None;
        let mut retry = SECOND;
        let mut is_first = true;
        loop {
            let began = self.library.now();
            // Rely on a member's reports only if it is a neighbour. A restart loses the reports that it had yet to
            // send, and this node notices only the restarts of neighbours.
            let tells = self.tell_dropped(topic, peer, member).await && is_neighbour;
            // If the member reports its dropped files (`tells`), its last full answer stays valid for a day. Otherwise
            // that answer expires after the pause that was stored with it.
            let holds = |pause| if tells { FULL_CHECK } else { pause };
            checked.take_if(|(at, pause)| at.elapsed() >= holds(*pause));
            // Ask about all files if no valid answer is left. The claims are renewed by a new answer, or by a valid one
            // from a member who would have reported a dropped file.
            let confirming = async {
                if checked.is_none() {
                    let asked = self.ask_about_all(topic, peer, is_first).await?;
                    let pause = |files| TICK.max(PAUSE_PER_FILE * files as u32);
                    checked = asked.map(|files| (Instant::now(), pause(files)));
                } else if !tells {
                    return Ok(());
                }
                if checked.is_some() {
                    let id = topic.keys().id;
                    self.library.confirm_claims(id, peer, began).await?;
                    self.holders.changed.notify_one();
                }
                Ok::<_, Failure>(())
            };
            if let Err(failure) = confirming.await {
                tracing::debug!(why = %failure.in_one_line(), "failed to record a member's files");
            }
            let wait = match checked {
                Some(_) if tells => RENEWAL,
                Some((at, pause)) => pause.saturating_sub(at.elapsed()).min(RENEWAL),
                None => retry,
            };
            is_first &= checked.is_none();
            retry = checked.map_or(RENEWAL.min(retry * 2), |_| SECOND);
            // A dropped file and the timeout are both reasons for another exchange.
            let _ = timeout(wait, member.has_untold.notified()).await;
        }
    }

    /// Reports the files that this device has dropped to a member, even if there are none.
    ///
    /// Returns whether the member has acknowledged the report.
    async fn tell_dropped(&self, topic: &TopicHandle, peer: PeerId, member: &Member) -> bool {
        let untold = Vec::from_iter(mem::take(&mut *lock(&member.untold)));
        let mut frames = Vec::from_iter(untold.chunks(FILES_PER_ASK_MAX).map(<[_]>::to_vec));
        frames.resize(frames.len().max(1), Vec::new());
        let frames = frames.into_iter().map(FileFrame::Dropped).collect();
        let is_told = self.links.send_apart(topic, peer, frames).await;
        if !is_told {
            lock(&member.untold).extend(untold);
        }
        is_told
    }

    /// Asks a member about each file that it claims, and about each of the user's files that it should get.
    ///
    /// Returns the number of those files, or `None` if the member did not answer. With `hands_out`, the newest of the
    /// user's files that the member lacks are also passed to `replication`, which asks members to fetch them.
    pub(super) async fn ask_about_all(
        &self,
        topic: &TopicHandle,
        peer: PeerId,
        hands_out: bool,
    ) -> Result<Option<usize>, Failure> {
        let mut records = self.ports.store.file_records_in(topic.keys().id).await?;
        records.retain(|it| it.holders.contains(&peer) || should_get(topic, it, peer));
        records.sort_by_key(|record| std::cmp::Reverse(record.used_at));
        let lacked = records
            .iter()
            .filter(|it| hands_out && !it.holders.contains(&peer));
        for record in Vec::from_iter(lacked.take(HANDED_OUT_MAX))
            .into_iter()
            .rev()
        {
            self.replication.add(record.key);
        }
        let keys = Vec::from_iter(records.into_iter().map(|record| record.key));
        let has_answered = self.ask_about(topic, peer, &keys).await?;
        Ok(has_answered.then_some(keys.len()))
    }

    /// Asks the holders of a file who can be reached whether they still have it.
    pub(crate) async fn ask_holders(&self, key: FileKey) -> Result<(), Failure> {
        let (Some(topic), Some(record)) = (
            self.engine.topic(&key.topic),
            self.library.record(key).await?,
        ) else {
            return Ok(());
        };
        let mut holders = record.holders;
        holders.retain(|peer| lock(&self.holders.members).contains_key(&(key.topic, *peer)));
        let topic = &topic;
        let keys = &[key];
        let asked = holders.into_iter().map(|peer| async move {
            // No answer is not an error: that member's claim simply becomes old.
            let asked = timeout(ANSWER_TIMEOUT, self.ask_about(topic, peer, keys)).await;
            asked.unwrap_or(Ok(false)).map(drop)
        });
        join_all(asked).await.into_iter().collect()
    }

    /// Asks a member which of these files it has, and records that. Returns whether it has answered for all of them.
    pub(super) async fn ask_about(
        &self,
        topic: &TopicHandle,
        peer: PeerId,
        keys: &[FileKey],
    ) -> Result<bool, Failure> {
        for keys in keys.chunks(FILES_PER_ASK_MAX) {
            let ask = FileFrame::Ask(keys.iter().map(|key| key.file).collect());
            let states = match self
                .links
                .request(topic, peer, ask)
                .await
                .map(|it| it.frame)
            {
                Some(FileFrame::State(states)) if states.len() == keys.len() => states,
                _ => return Ok(false),
            };
            let has = states.iter().map(|state| state.holding == Holding::All);
            self.record_holder(peer, keys.iter().copied().zip(has).collect())
                .await?;
        }
        Ok(true)
    }

    /// Records whether a member has each of these files of one topic. Files without a record here are ignored.
    pub(super) async fn record_holder(
        &self,
        peer: PeerId,
        has: BTreeMap<FileKey, bool>,
    ) -> Result<(), Failure> {
        let keys = has.keys().copied().collect();
        let mut records = self.ports.store.file_records(keys).await?;
        let change = |record: &FileRecord| {
            if has[&record.key] {
                FileChange::Holder(peer)
            } else {
                FileChange::Dropped(peer)
            }
        };
        // Skip the records that would stay the same, to avoid needless writes and screen updates.
        records.retain(|record| {
            FileRecord::changed(Some(record.clone()), record.key, &change(record)).as_ref()
                != Some(record)
        });
        if let Some(held) = records.iter().find(|record| has[&record.key]) {
            self.library.open_claims(held.key.topic, &[peer]).await?;
        }
        let changes = records.iter().map(|record| (record.key, change(record)));
        self.library.change(changes.collect()).await?;
        let own = records.iter().filter(|record| record.is_own);
        let own = Vec::from_iter(own.map(|record| record.key));
        if let Some(key) = own.first() {
            self.review_mailbox(key.topic);
        }
        self.announce_holders(&own).await
    }

    /// Drops the claims of devices that will never report a dropped file.
    ///
    /// Those are the user's removed devices, and the devices that have lost access to a private topic.
    pub(crate) async fn forget_former_holders(&self) -> Result<(), Failure> {
        let removed = removed_endpoints(self.ports.book.as_ref()).await?;
        let local = self.ports.network.local_peer();
        let is_former = |(topic, peer): &(TopicId, PeerId)| {
            let running = self.engine.topic(topic);
            match running
                .as_ref()
                .and_then(TopicHandle::group)
                .map(|it| it.endpoints())
            {
                // This device is a member of a private topic, so the topic's list of member devices decides.
                Some(places) if places.contains(&local) => !places.contains(peer),
                // A removed device cannot be shut out of a public topic. Keep its claims while it can be reached.
                _ => {
                    removed.contains(peer)
                        && !lock(&self.holders.members).contains_key(&(*topic, *peer))
                }
            }
        };
        let claims = self.library.claims().await?;
        for (topic, peer) in Vec::from_iter(claims.members().filter(is_former)) {
            let records = self.ports.store.file_records_in(topic).await?.into_iter();
            self.record_holder(peer, records.map(|it| (it.key, false)).collect())
                .await?;
            self.library.close_claims(topic, peer).await?;
        }
        Ok(())
    }

    /// Makes screens refresh the user's newest files in each topic in which claims have expired or been renewed.
    ///
    /// `before` holds the members whose claims had expired at the previous call, and is updated.
    async fn announce_old_claims(
        &self,
        before: &mut Option<BTreeSet<(TopicId, PeerId)>>,
    ) -> Result<(), Failure> {
        let old = self.library.claims().await?.old(self.library.now());
        let changed = before.iter().flat_map(|it| it.symmetric_difference(&old));
        for topic in BTreeSet::from_iter(changed.map(|(topic, _)| *topic)) {
            let newest = FileUseQuery::Posts {
                topic,
                before: None,
                limit: ANNOUNCED_POSTS,
            };
            let mut uses = self.ports.store.file_uses(newest).await?;
            uses.retain(|named| named.author == self.ports.identity.author());
            self.announce_holders(&Vec::from_iter(uses.iter().map(|named| named.key)))
                .await?;
        }
        *before = Some(old);
        Ok(())
    }

    /// Tells the front ends to refresh these files of the user, whose holders have changed, and the user's posts of
    /// them.
    async fn announce_holders(&self, keys: &[FileKey]) -> Result<(), Failure> {
        self.announce(keys).await;
        for key in keys {
            let uses = self.ports.store.file_uses(FileUseQuery::Of(*key)).await?;
            for named in uses.iter().filter(|named| named.by == UsedBy::Post) {
                if named.author == self.ports.identity.author() {
                    self.emit(key.topic, TopicEvent::PostChanged { id: named.event.id });
                }
            }
        }
        Ok(())
    }
}
