//! Waits for one exchange with the members of a topic, for scripts that keep no node running.
//!
//! The engine does the syncing. This module compares the set of events with the connected members until one has the
//! same set or the time is up. It also waits for files, and for mailboxes, the Nostr relays at which messages wait for
//! members who are offline. It must never call a topic complete unless a member has just shown the same set.
//!
//! The request to send future-dated events again is here too, because a sync is what reports them.

#[cfg(test)]
mod tests;

use std::time::Duration;

use futures_util::{
    FutureExt as _, StreamExt as _, future::try_join_all, stream::FuturesUnordered,
};
use kukuri_domain::{PeerId, TopicRef};
use kukuri_protocol::safeguard::Safeguard;
use tokio::time::{Instant, sleep, timeout, timeout_at};

use crate::{
    Failure,
    engine::{Comparison, TopicHandle, diagnosis, members},
    ports::StoreError,
    use_cases::{
        context::{Running, apart},
        files::Files,
    },
    views::{MissingFiles, Standing, SyncView},
};

/// The first pause between two comparisons. It doubles up to `PAUSE_MAX`, because a long history takes time to fetch.
const PAUSE: Duration = Duration::from_millis(50);
const PAUSE_MAX: Duration = Duration::from_secs(1);

/// How long to wait for a member once all mailboxes have been read.
const AFTER_MAILBOX: Duration = Duration::from_secs(2);

impl Running {
    /// Replaces the user's events that a wrong clock has dated in the future by copies with the present time. Returns
    /// the number of copies.
    pub(crate) async fn resend_events(&self, topic: &TopicRef) -> Result<u64, Failure> {
        let topic = self.resolve_handle(topic).await?.plain_topic();
        // A caller that goes away must not leave both an event and its copy.
        apart(async move { Ok(topic.resend().await?) }).await
    }

    /// Syncs one topic, or all with `None`, and waits up to `timeout_ms` for a member.
    pub(crate) async fn sync_topics(
        &self,
        topic: Option<&TopicRef>,
        timeout_ms: u64,
        without_files: bool,
    ) -> Result<Vec<SyncView>, Failure> {
        if let Some(mailboxes) = &self.stored.mailboxes {
            mailboxes.try_again().await;
        }
        let files = self.files.as_deref().filter(|_| !without_files);
        self.sync_until(topic, files, deadline(timeout_ms)).await
    }

    /// Like `sync_topics`, but exchanges with the mailboxes first. If all of them could be read, it waits only briefly
    /// for a member.
    pub(crate) async fn sync_mailboxes(
        &self,
        topic: Option<&TopicRef>,
        timeout_ms: u64,
    ) -> Result<Vec<SyncView>, Failure> {
        let mut end = deadline(timeout_ms);
        let id = match topic {
            Some(topic) => Some(self.resolve_handle(topic).await?.keys().id),
            None => None,
        };
        if let Some(mailboxes) = &self.stored.mailboxes {
            mailboxes.try_again().await;
            mailboxes
                .flush(id, end.saturating_duration_since(Instant::now()))
                .await;
        }
        let mut are_read = true;
        for joined in self.stored.list_joined().await? {
            are_read &= id.is_some_and(|id| id != joined.id)
                || self.stored.load_mailbox(joined.id).await?.is_read();
        }
        if are_read {
            end = end.min(Instant::now() + AFTER_MAILBOX);
        }
        self.sync_until(topic, self.files.as_deref(), end).await
    }

    async fn sync_until(
        &self,
        topic: Option<&TopicRef>,
        files: Option<&Files>,
        end: Instant,
    ) -> Result<Vec<SyncView>, Failure> {
        let mut views = match topic {
            Some(topic) => vec![sync_topic(&self.resolve_handle(topic).await?, files, end).await?],
            None => self.sync_all_topics(files, end).await?,
        };
        self.add_flushed_mailboxes(&mut views, end).await?;
        if let Err(failure) = self.record_clock_dispute(&views).await {
            tracing::debug!(%failure, "a status without a node will not mention the clock");
        }
        Ok(views)
    }

    async fn sync_all_topics(
        &self,
        files: Option<&Files>,
        end: Instant,
    ) -> Result<Vec<SyncView>, Failure> {
        // A node that runs for one command may not have started every joined topic yet.
        for joined in self.stored.book.list_joined().await? {
            self.engine.resume(joined.id).await?;
        }
        let topics = self.engine.all_topics().await.into_iter();
        let (hidden, shown): (Vec<_>, Vec<_>) =
            topics.partition(|topic| topic.keys().is_of_devices());
        // Mark the hidden topics of the user's own devices as in use, so that they search for those devices meanwhile.
        hidden.iter().for_each(TopicHandle::look_at);
        let synced = shown.iter().map(|topic| sync_topic(topic, files, end));
        let synced = synced.map(|view| view.map(|view| self.engine.skip_ended(view)));
        let views = Vec::from_iter(try_join_all(synced).await?.into_iter().flatten());
        // The topics in `hidden` are those that the user's own devices share. The other devices are often off, so wait
        // only for those that are connected by now.
        for topic in &hidden {
            let members = connected_members(topic).await;
            if members.is_some_and(|members| !members.is_empty()) {
                self.engine.skip_ended(sync_topic(topic, None, end).await)?;
            }
        }
        Ok(views)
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

/// Syncs the events of one topic and then its files, until `end` at the latest, and reports how far that got.
async fn sync_topic(
    topic: &TopicHandle,
    files: Option<&Files>,
    end: Instant,
) -> Result<SyncView, Failure> {
    let exchange_until_end = |half: TopicHandle| async move {
        let mut best = Comparison::Unanswered;
        // If the time runs out, `best` keeps the best result so far.
        let exchanged = timeout_at(end, exchange(&half, &mut best)).await;
        exchanged.unwrap_or(Ok(())).map(|()| best)
    };
    // A moderated topic runs as two topics, the plain one and the circle topic of the approved people. Sync both.
    let halves = [topic.plain_topic()]
        .into_iter()
        .chain(topic.circle_topic());
    let outcomes = try_join_all(halves.map(exchange_until_end)).await?;
    let met = outcomes.iter().any(|best| *best != Comparison::Unanswered);
    let mut missing = MissingFiles::default();
    if let Some(files) = files {
        if met {
            let exchanged = timeout_at(end, files.exchange(topic)).await;
            exchanged.unwrap_or(Ok(()))?;
        }
        // Only simulations switch this safeguard off.
        if Safeguard::CountMissingFiles.is_on() {
            missing = files.count_missing(topic.keys().id).await?;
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
        topic: topic.name(),
        topic_id: topic.keys().id,
        met,
        complete: dated_ahead == 0 && outcomes.iter().all(|best| *best == Comparison::Equal),
        limits: topic.limits().await,
        mailbox: None,
    })
}

/// Exchanges events with the connected members until one has the same set, or no member can connect. `best` keeps the
/// best result of any comparison.
async fn exchange(topic: &TopicHandle, best: &mut Comparison) -> Result<(), StoreError> {
    // While the topic has a subscriber, it searches for members more often and with priority.
    let mut events = topic.subscribe();
    let mut pause = PAUSE;
    while let Some(members) = connected_members(topic).await {
        if members.is_empty() {
            // An event, a lag and a timeout all mean the same: check again for members.
            let _ = timeout(PAUSE_MAX, events.recv()).await;
            continue;
        }
        let compare = |peer| async move { (peer, topic.compare_with(peer).await) };
        let mut comparisons: FuturesUnordered<_> = members.into_iter().map(compare).collect();
        while let Some((peer, comparison)) = comparisons.next().await {
            let comparison = comparison?;
            *best = comparison.max(*best);
            // `sync_with` starts the exchange of the missing events. It fails only if the topic has ended.
            let is_over = match comparison {
                Comparison::Equal | Comparison::SamePosts => true,
                Comparison::Different => topic.sync_with(peer).await.is_err(),
                Comparison::Unanswered => false,
            };
            if is_over {
                return Ok(());
            }
        }
        sleep(pause).await;
        pause = PAUSE_MAX.min(pause * 2);
    }
    Ok(())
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
