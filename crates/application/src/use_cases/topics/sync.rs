//! Waits for one exchange with the members of a topic, for scripts that keep no node running.
//!
//! The engine does the syncing. This module compares the set of events with the connected members until one has the
//! same set or the time is up. It also waits for files, and for mailboxes, the Nostr relays at which messages wait for
//! members who are offline. It must never call a topic complete unless a member has just shown that each of the two
//! has all that the other had when the sync began.
//!
//! The request to send future-dated events again is here too, because a sync is what reports them.

mod deadline;
#[cfg(test)]
mod tests;

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use futures_util::{
    FutureExt as _, StreamExt as _, future::try_join_all, stream::FuturesUnordered,
};
use kukuri_domain::{EventId, PeerId, TopicRef, UnixMs};
use kukuri_protocol::safeguard::Safeguard;
use tokio::time::{Instant, sleep, timeout};

use self::deadline::Deadline;
use crate::{
    Failure,
    engine::{Comparison, TopicHandle, diagnosis, members, talks::find_talk},
    ports::StoreError,
    use_cases::{
        context::{Running, apart},
        files::{
            Files,
            last_copies::writes::{count_undelivered, has_recipient},
        },
    },
    views::{MissingFiles, Standing, SyncView},
};

/// The first pause between two comparisons. It doubles up to `PAUSE_MAX`, because a long history takes time to fetch.
const PAUSE: Duration = Duration::from_millis(50);
const PAUSE_MAX: Duration = Duration::from_secs(1);

/// How long to look for a member if the mailbox has done its part. One who is online answers within that.
pub const AFTER_MAILBOX: Duration = Duration::from_secs(2);

/// Two sets are searched for their differences only if one has at most this many events more than the other.
const SMALL_GAP: u64 = 128;

/// What one request waits for, and how long.
#[derive(Clone, Copy)]
struct Plan<'a> {
    /// The files, if it waits for them too.
    files: Option<&'a Files>,
    end: Instant,
    /// Until when the mailboxes may take afterwards.
    flush_end: Instant,
    /// Whether a topic may take longer than `end` while its exchange makes progress.
    extends: bool,
}

impl Running {
    /// Replaces the user's events that a wrong clock has dated in the future by copies with the present time. Returns
    /// the number of copies.
    pub(crate) async fn resend_events(&self, topic: &TopicRef) -> Result<u64, Failure> {
        let topic = self.resolve_handle(topic).await?.plain_topic();
        // A caller that goes away must not leave both an event and its copy.
        apart(async move { Ok(topic.resend().await?) }).await
    }

    /// Syncs one topic, or all with `None`, for up to `timeout_ms`. If it `extends`, it then goes on while the exchange
    /// makes progress.
    pub(crate) async fn sync_topics(
        &self,
        topic: Option<&TopicRef>,
        timeout_ms: u64,
        without_files: bool,
        extends: bool,
    ) -> Result<Vec<SyncView>, Failure> {
        if let Some(mailboxes) = &self.stored.mailboxes {
            mailboxes.try_again().await;
        }
        let end = deadline(timeout_ms);
        let plan = Plan {
            files: self.files.as_deref().filter(|_| !without_files),
            end,
            flush_end: end,
            extends,
        };
        self.sync_by(topic, plan).await
    }

    /// Like `sync_topics`, but exchanges with the mailboxes and their file servers first. If all mailboxes could be read,
    /// it waits only briefly for a member, and the time at the mailboxes counts unless one is connected.
    pub(crate) async fn sync_mailboxes(
        &self,
        topic: Option<&TopicRef>,
        timeout_ms: u64,
    ) -> Result<Vec<SyncView>, Failure> {
        let mut end = deadline(timeout_ms);
        let mut looking_since = Instant::now();
        let id = match topic {
            Some(topic) => Some(self.resolve_handle(topic).await?.keys().id),
            None => None,
        };
        if let Some(mailboxes) = &self.stored.mailboxes {
            mailboxes.try_again().await;
            mailboxes
                .flush(id, end.saturating_duration_since(Instant::now()))
                .await;
            // The time at file servers does not count, because each request there ends once it stops advancing.
            let rest = end.saturating_duration_since(Instant::now());
            mailboxes.flush_files(id, true, rest).await?;
            end = sleep(rest).deadline();
        }
        let mut are_read = true;
        for joined in self.stored.list_joined().await? {
            are_read &= id.is_some_and(|id| id != joined.id)
                || self.stored.load_mailbox(joined.id).await?.is_read();
        }
        for topic in self.engine.all_topics().await {
            if topic.peers().await.is_ok_and(|it| !it.is_empty()) {
                looking_since = Instant::now();
            }
        }
        let brief = end.min(looking_since + AFTER_MAILBOX);
        let plan = Plan {
            files: self.files.as_deref(),
            end: if are_read { brief } else { end },
            flush_end: end,
            extends: false,
        };
        self.sync_by(topic, plan).await
    }

    async fn sync_by(
        &self,
        topic: Option<&TopicRef>,
        plan: Plan<'_>,
    ) -> Result<Vec<SyncView>, Failure> {
        let mut views = match topic {
            Some(topic) => vec![
                self.sync_topic(&self.resolve_handle(topic).await?, plan)
                    .await?,
            ],
            None => self.sync_all_topics(plan).await?,
        };
        self.add_flushed_mailboxes(&mut views, plan.flush_end)
            .await?;
        let synced = views.iter().filter(|view| view.complete);
        self.record_syncs(synced.map(|view| view.topic_id).collect())
            .await;
        if let Err(failure) = self.record_clock_dispute(&views).await {
            tracing::debug!(%failure, "a status without a node will not mention the clock");
        }
        Ok(views)
    }

    async fn sync_all_topics(&self, plan: Plan<'_>) -> Result<Vec<SyncView>, Failure> {
        // A node that runs for one command may not have started every joined topic yet.
        for joined in self.stored.book.list_joined().await? {
            self.engine.resume(joined.id).await?;
        }
        let topics = self.engine.all_topics().await.into_iter();
        let (hidden, shown): (Vec<_>, Vec<_>) =
            topics.partition(|topic| topic.keys().is_of_devices());
        // Mark the hidden topics of the user's own devices as in use, so that they search for those devices meanwhile.
        hidden.iter().for_each(TopicHandle::look_at);
        let synced = shown.iter().map(|topic| self.sync_topic(topic, plan));
        let synced = synced.map(|view| view.map(|view| self.engine.skip_ended(view)));
        let views = Vec::from_iter(try_join_all(synced).await?.into_iter().flatten());
        // The topics in `hidden` are those that the user's own devices share. The other devices are often off, so wait
        // only for those that are connected by now.
        for topic in &hidden {
            let members = connected_members(topic).await;
            if members.is_some_and(|members| !members.is_empty()) {
                let plan = Plan {
                    files: None,
                    ..plan
                };
                self.engine.skip_ended(self.sync_topic(topic, plan).await)?;
            }
        }
        Ok(views)
    }

    /// Syncs the events of one topic and then its files, and reports how far that got.
    async fn sync_topic(&self, topic: &TopicHandle, plan: Plan<'_>) -> Result<SyncView, Failure> {
        let id = topic.keys().id;
        let deadline = &Deadline::new(plan.end, plan.extends, topic.keys().visibility);
        let exchange_in_time = |half: TopicHandle| async move {
            let began = self.stored.now();
            let mut best = Comparison::Unanswered;
            // If the time runs out, `best` keeps the best result so far.
            let exchanging = Box::pin(exchange(&half, began, deadline, &mut best));
            let exchanged = deadline.run(exchanging).await;
            exchanged.unwrap_or(Ok(())).map(|()| best)
        };
        // A moderated topic runs as two topics, the plain one and the circle topic of the approved people. Sync both.
        let halves = [topic.plain_topic()]
            .into_iter()
            .chain(topic.circle_topic());
        let has_misdated = topic.count_dated_ahead().await? > 0;
        let mut outcomes = try_join_all(halves.clone().map(exchange_in_time)).await?;
        let met = outcomes.iter().any(|best| *best != Comparison::Unanswered);
        // The member may have let this device in, and then needs what the user wrote while waiting.
        let has_posted = met && self.engine.post_unsent_or_log(None).await.has_posted;
        if has_misdated && met || has_posted {
            // The member may also have confirmed this machine's clock. It then needs the corrected copies too.
            topic.correct_dates().await;
            outcomes = try_join_all(halves.map(exchange_in_time)).await?;
        }
        let reached = |least| outcomes.iter().all(|best| *best >= least);
        let mut missing = MissingFiles::default();
        let mut files_cut_off = false;
        if let Some(files) = plan.files {
            if met {
                let mut has_moved = false;
                let exchanging = Box::pin(files.exchange(topic, || {
                    has_moved = true;
                    deadline.extend();
                }));
                let has_broken_off = deadline.run(exchanging).await.transpose()?;
                // The time can also run out in the search for files that no member has.
                files_cut_off = has_broken_off.unwrap_or(has_moved);
            }
            // Only simulations switch this safeguard off.
            if Safeguard::CountMissingFiles.is_on() {
                missing = files.count_missing(id).await?;
            }
        }
        let store = self.stored.store.as_ref();
        let me = self.stored.profile.author;
        let roster = self.stored.load_roster(id).await?.unwrap_or_default();
        let talk = find_talk(store, id).await?;
        // The user can already write in a topic that has yet to let this device in.
        let is_waiting = topic
            .group()
            .is_some_and(|it| it.standing() == Standing::Waiting);
        let mut undelivered = 0;
        if is_waiting || roster.is_in && has_recipient(me, &roster, talk.as_ref()) {
            undelivered = missing.files_only_here as u64;
            if !reached(Comparison::CaughtUp) {
                undelivered += count_undelivered(store, id, me, &roster, talk.as_ref()).await?;
            }
        }
        let dated_ahead = topic.count_dated_ahead().await?;
        let cause = if met {
            None
        } else {
            diagnosis::of_silence(&topic.view().await?)
        };
        Ok(SyncView {
            cause,
            dated_ahead,
            missing,
            files_cut_off,
            undelivered,
            topic: topic.name(),
            topic_id: id,
            met,
            complete: dated_ahead == 0 && reached(Comparison::CaughtUp),
            same_posts: reached(Comparison::SamePosts),
            limits: topic.limits().await,
            mailbox: None,
        })
    }

    /// Waits until the topics' mailboxes have finished their work, and adds their state to the views.
    async fn add_flushed_mailboxes(
        &self,
        views: &mut [SyncView],
        end: Instant,
    ) -> Result<(), Failure> {
        let Some(mailboxes) = &self.stored.mailboxes else {
            return Ok(());
        };
        for view in views {
            if !self
                .stored
                .load_mailbox(view.topic_id)
                .await?
                .relays
                .is_empty()
            {
                let patience = end.saturating_duration_since(Instant::now());
                mailboxes.flush(Some(view.topic_id), patience).await;
                view.mailbox = Some(self.stored.load_mailbox(view.topic_id).await?);
            }
        }
        Ok(())
    }
}

fn deadline(timeout_ms: u64) -> Instant {
    // Unlike `Instant::now() + duration`, this cannot overflow for a huge timeout.
    sleep(Duration::from_millis(timeout_ms)).deadline()
}

/// Exchanges events with the connected members until one has the same set, or no member can connect. `best` keeps the
/// best result of any comparison.
///
/// It extends the deadline when an event arrives that was written before `began`, and when the two sets are closer in
/// size than they have been since. So new writes alone keep no sync going.
async fn exchange(
    topic: &TopicHandle,
    began: UnixMs,
    deadline: &Deadline,
    best: &mut Comparison,
) -> Result<(), StoreError> {
    // While the topic has a subscriber, it searches for members more often and with priority.
    let mut events = topic.watch();
    let mut pause = PAUSE;
    let mut old_events = topic.count_written_before(began).await?;
    let mut least_gaps = BTreeMap::<PeerId, u64>::new();
    // For each member, the events in which the sets have differed every time that their differences were listed.
    let mut lasting = BTreeMap::<PeerId, BTreeSet<EventId>>::new();
    while let Some(members) = connected_members(topic).await {
        if members.is_empty() {
            // An event and a timeout both mean the same: check again for members.
            let _ = timeout(PAUSE_MAX, events.changed()).await;
            continue;
        }
        let count = topic.count_written_before(began).await?;
        if std::mem::replace(&mut old_events, count) < count {
            deadline.extend();
            // If events go both ways, those that arrive here widen the gap.
            least_gaps.clear();
        }
        let lists = pause == PAUSE_MAX;
        let ask = |peer| async move { (peer, compare(topic, peer, lists).await) };
        let mut comparisons: FuturesUnordered<_> = members.into_iter().map(ask).collect();
        while let Some((peer, compared)) = comparisons.next().await {
            let (mut comparison, differences) = compared?;
            if let Some(differences) = differences {
                let lasting = lasting.entry(peer).or_insert_with(|| differences.clone());
                lasting.retain(|id| differences.contains(id));
                if lasting.is_empty() {
                    comparison = Comparison::CaughtUp;
                }
            }
            *best = comparison.max(*best);
            match comparison {
                Comparison::Equal | Comparison::CaughtUp | Comparison::SamePosts => return Ok(()),
                Comparison::Different { gap, .. } => {
                    if least_gaps.get(&peer).is_none_or(|least| gap < *least) {
                        least_gaps.insert(peer, gap);
                        deadline.extend();
                    }
                    // This starts the exchange of the missing events. It fails only if the topic has ended.
                    if topic.sync_with(peer).await.is_err() {
                        return Ok(());
                    }
                }
                Comparison::Unanswered => {}
            }
        }
        sleep(pause).await;
        pause = PAUSE_MAX.min(pause * 2);
    }
    Ok(())
}

/// Compares the set with a member's. If they differ a little and it `lists`, it also returns the events that differ.
///
/// In a busy topic some event is always on its way, so the sets are never equal. Only the list shows that the
/// differences are new ones each time.
async fn compare(
    topic: &TopicHandle,
    peer: PeerId,
    lists: bool,
) -> Result<(Comparison, Option<BTreeSet<EventId>>), StoreError> {
    let comparison = topic.compare_with(peer).await?;
    let differences = match comparison {
        Comparison::Different { gap, since } if lists && gap <= SMALL_GAP => {
            topic.list_differences(peer, since).await?
        }
        _ => None,
    };
    Ok((comparison, differences))
}

/// The neighbours that are members. `None` if waiting for one is pointless: the topic has stopped, this device is not a
/// member, or it is the only device and nobody can enter by an invite or a shared secret.
async fn connected_members(topic: &TopicHandle) -> Option<Vec<PeerId>> {
    let peers = topic.peers().await.ok()?.into_iter().map(|peer| peer.id);
    let Some(group) = topic.group() else {
        return Some(peers.collect());
    };
    let roster = group.roster().await.ok()?;
    let can_meet = match group.standing() {
        Standing::Waiting => true,
        Standing::In => {
            let mut invites = members::invites(&roster).into_iter();
            roster.state.places.len() > 1
                || roster.has_shared_secret()
                || invites.any(|invite| !invite.is_closed)
        }
        _ => false,
    };
    can_meet.then(|| peers.filter(|peer| roster.state.has_place(*peer)).collect())
}
