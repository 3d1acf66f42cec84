//! Sends a request again when its ticket has expired, its events are lost, or it was sent while the clock was wrong.
//!
//! A *request* invites one person to a direct message (a *talk*) or to another private topic. It holds a *ticket*, the
//! secret text of an invite, and travels encrypted through topics that both people are in, its *carriers*. A carrier is
//! *safe* if no thief of either person can read it.
//!
//! A ticket lasts two weeks, and people stay away for longer. So a background task *reviews* the sent requests, and
//! renews them for up to 90 days. An invite to a topic is renewed until the person's device confirms it. A request for
//! a talk is renewed until the person is a member, because the person may have accepted it and still wait to be let in.
//!
//! Must never renew an invite that was withdrawn, nor move a request from private topics to a public one, where a
//! removed device can decrypt it.

use std::{
    collections::{BTreeMap, btree_map::Entry},
    sync::Arc,
    time::Duration,
};

use kukuri_domain::{
    TopicId, TopicName, UnixMs,
    roster::{Act, Log},
};
use kukuri_protocol::safeguard::Safeguard;
use tokio::{sync::Notify, time::sleep};

use super::{DAY_MS, Talks, carriers::Route, joined::Phase};
use crate::{
    Failure,
    engine::{
        Roster, TopicHandle, members,
        requests::{Attempt, SentRequest, all_sent},
        talks::{
            find_talk,
            first_messages::{find, list_received},
        },
    },
    views::{Access, Standing, TopicEvent},
};

/// Events within this time lead to one review.
const DEBOUNCE: Duration = Duration::from_secs(2);

/// The longest time between two reviews while a request waits. Timers stand still while a machine sleeps.
const REVIEW_EVERY: Duration = Duration::from_secs(60 * 60);

/// The time between two reviews while a request waits for something that no event announces: that the user corrects the
/// clock, or that a topic becomes safe because its members have heard of the thief's removal.
const RETRY: Duration = Duration::from_secs(60);

impl Talks {
    /// Reviews the sent requests after each change, until the future is dropped.
    pub(crate) async fn follow_sent(self) {
        let changed = Arc::new(Notify::new());
        self.engine.notify_on(triggers_review, &changed);
        self.engine.notify_on_log_change(&changed);
        loop {
            let reviewed = self.review_sent().await;
            let wait = reviewed.unwrap_or_else(|failure| {
                tracing::info!(why = %failure.in_one_line(), "failed to send a request again");
                Some(REVIEW_EVERY)
            });
            let next_review = async {
                tokio::select! {
                    biased;
                    () = changed.notified() => {}
                    () = sleep(wait.unwrap_or_default()), if wait.is_some() => {}
                }
                sleep(DEBOUNCE).await;
            };
            // A wrong clock is dealt with at once, because a node that runs for one command soon stops and forgets it.
            tokio::select! {
                biased;
                () = self.engine.second_clock().fell_behind() => {}
                () = next_review => {}
            }
        }
    }

    /// Reviews all sent requests. Returns the time until the next review, if a request still waits.
    async fn review_sent(&self) -> Result<Option<Duration>, Failure> {
        // Right after a start, this waits until the joined topics run.
        self.engine.all_topics().await;
        let mut rosters: BTreeMap<TopicId, Roster> = BTreeMap::new();
        let mut waits = Vec::new();
        let mut outcome = Ok(());
        for sent in all_sent(self.ports.store.as_ref()).await? {
            let topic = self.engine.topic(&sent.topic);
            let group = topic.as_ref().and_then(|topic| topic.group().cloned());
            let Some((topic, group)) = topic.zip(group) else {
                // Forget the request if the user has left its topic. `change_sent` with `None` deletes the record.
                if self.ports.book.joined_topic(sent.topic).await?.is_none() {
                    self.local().change_sent(&sent, None).await?;
                }
                continue;
            };
            let roster = match rosters.entry(sent.topic) {
                Entry::Occupied(known) => known.into_mut(),
                Entry::Vacant(unknown) => match group.roster().await {
                    Ok(roster) => unknown.insert(roster),
                    // The topic has just been left.
                    Err(_) => continue,
                },
            };
            // One failure does not stop the review of the other requests.
            outcome = outcome.and(self.review(&sent, &topic, roster).await);
            let now = self.now();
            if now < sent.fails_at() {
                waits.push(match sent.attempt.until() {
                    Some(_) if self.later_now().is_some() => RETRY,
                    Some(until) if now < until => Duration::from_millis(until.0 - now.0),
                    Some(_) => REVIEW_EVERY,
                    None => RETRY,
                });
            }
        }
        outcome?;
        Ok(waits.into_iter().min().map(|wait| wait.min(REVIEW_EVERY)))
    }

    /// Forgets a request that is no longer needed, or renews it if that is due and allowed.
    async fn review(
        &self,
        sent: &SentRequest,
        topic: &TopicHandle,
        roster: &Roster,
    ) -> Result<(), Failure> {
        if is_settled(sent, roster) {
            return Ok(self.local().change_sent(sent, None).await?);
        }
        let store = self.ports.store.as_ref();
        let sent = &self.add_answers(sent).await?;
        if let Some(early) = self.plan_redating(sent) {
            return Ok(self.local().change_sent(sent, Some(&early)).await?);
        }
        if sent.has_arrived && !sent.is_due_early && find_talk(store, sent.topic).await?.is_none() {
            return Ok(self.local().change_sent(sent, None).await?);
        }
        let now = self.now();
        // Do nothing if the request was given up or its 90 days are over, or if the last one that was sent still works.
        if now >= sent.fails_at() || (sent.is_valid(now) && !self.is_lost(sent).await?) {
            return Ok(());
        }
        // The safeguard is always on, except in simulations.
        if !Safeguard::ResendRequests.is_on() {
            return Ok(self.local().change_sent(sent, None).await?);
        }
        let here = self.ports.network.local_peer();
        // Only the device that sent the request renews it, and only while that device may invite.
        if sent.from != here || members::access(roster, self.me(), here) != Access::Admin {
            return self.give_up(sent, now).await;
        }
        // Another admin may have withdrawn the invite, or removed the person, while this device was away. So if there
        // is one, renew only after this device has compared its log with a member's.
        let state = &roster.state;
        let mut others = state.places.iter().filter(|place| place.endpoint != here);
        let is_admin = |member| state.members.get(member).is_some_and(|it| it.is_admin);
        let has_other_admin = others.any(|place| is_admin(&place.member));
        if !has_other_admin || roster.has_compared || sent.waits_for_safe_topic() {
            return self.send_again(sent, topic).await;
        }
        // That comparison may never happen, so show the request as undelivered meanwhile.
        if !sent.is_held {
            let held = SentRequest {
                is_held: true,
                ..sent.clone()
            };
            self.local().change_sent(sent, Some(&held)).await?;
        }
        Ok(())
    }

    /// Whether the events of the request are gone from all its carriers, although this device is still in each. That
    /// happens when a topic was erased and joined again.
    async fn is_lost(&self, sent: &SentRequest) -> Result<bool, Failure> {
        let store = &self.ports.store;
        for &(through, id) in &sent.events {
            let is_in = self.engine.topic(&through).is_some_and(|carrier| {
                let group = carrier.group();
                group.is_none_or(|group| group.standing() == Standing::In)
            });
            if !is_in || store.missing(through, vec![id]).await?.is_empty() {
                return Ok(false);
            }
        }
        Ok(!sent.events.is_empty())
    }

    /// Records whether a request has arrived, and returns the updated request.
    ///
    /// A person who has accepted can send copies of their messages (*first messages*) before they are let in. Such a
    /// message proves that the request has arrived, and the 90 days count anew from the newest one.
    async fn add_answers(&self, sent: &SentRequest) -> Result<SentRequest, Failure> {
        let store = self.ports.store.as_ref();
        let mut known = sent.clone();
        if !sent.has_receipt(store).await? {
            self.ask_for_receipts(&mut known).await?;
        }
        let received = list_received(store).await?;
        let written_at = find(&received, sent.to, sent.topic).and_then(|it| it.last_written_at());
        known.has_arrived = written_at.is_some() || known.has_receipt(store).await?;
        known.first_at = written_at
            .filter(|at| *at <= self.now())
            .unwrap_or_default()
            .max(sent.first_at);
        if known != *sent {
            self.local().change_sent(sent, Some(&known)).await?;
        }
        Ok(known)
    }

    /// Asks the person's connected devices whether they have the request. A device sends no receipt by itself for an
    /// event that it got from a third member.
    async fn ask_for_receipts(&self, sent: &mut SentRequest) -> Result<(), Failure> {
        for &(through, id) in &sent.events {
            let Some(carrier) = self.engine.topic(&through) else {
                continue;
            };
            // A topic that has just been left has no peers.
            for peer in carrier.peers().await.unwrap_or_default() {
                if peer.author.as_ref().map(|author| author.pubkey) == Some(sent.to) {
                    sent.devices.insert(peer.id);
                    if sent.attempt.until().is_some_and(|until| self.now() < until) {
                        carrier.confirm_with(peer.id, vec![id]).await?;
                    }
                }
            }
        }
        Ok(())
    }

    /// Sends a request again with a new ticket, or gives it up if no topic may carry it.
    async fn send_again(&self, sent: &SentRequest, topic: &TopicHandle) -> Result<(), Failure> {
        let _one_at_a_time = self.opening.lock().await;
        let talk = find_talk(self.ports.store.as_ref(), sent.topic).await?;
        if talk.is_some() {
            let current = self.joined_with(sent.to).await?.into_iter().next();
            let current = current.map(|one| (one.talk.topic, one.phase));
            if current != Some((sent.topic, Phase::Unanswered)) {
                return Ok(self.local().change_sent(sent, None).await?);
            }
        }
        let route = match talk {
            Some(_) => self.carriers().await?.route_to(sent.to).await?,
            None => self.route_of_invite(sent.to, topic).await?,
        };
        let mut through = match route {
            Route::Through(carriers) => carriers,
            // A waiting request keeps waiting even if the two share no topic now. That is so for a while when their
            // topic is recreated after a theft.
            _ if sent.waits_for_safe_topic() => return Ok(()),
            Route::Closed => return self.send_ticket(sent.to, topic, &[], Some(sent)).await,
            Route::Exposed(_) | Route::None => Vec::new(),
        };
        // Only a private carrier has `members`. A request that went through private topics must stay in private ones.
        through.retain(|carrier| carrier.members.is_some() || !sent.is_private);
        if through.is_empty() {
            return self.give_up(sent, self.now()).await;
        }
        // Record the attempt before making it. Each attempt adds an invite to the log, so one that keeps failing must
        // not be repeated more than once a day.
        let invite = sent.attempt.invite();
        let until = UnixMs(self.now().0 + DAY_MS);
        let tried = SentRequest {
            attempt: Attempt::Made { invite, until },
            events: Vec::new(),
            is_held: false,
            ..sent.clone()
        };
        self.local().change_sent(sent, Some(&tried)).await?;
        self.send_ticket(sent.to, topic, &through, Some(sent))
            .await?;
        match talk {
            Some(talk) => self.record_request(&talk).await,
            None => Ok(()),
        }
    }

    /// Returns the request with an earlier renewal, if this device's clock may be behind.
    ///
    /// The receiver drops a request that is dated before an earlier one of its sender. So it is sent again once this
    /// clock has reached the time that the other clock shows now.
    pub(super) fn plan_redating(&self, sent: &SentRequest) -> Option<SentRequest> {
        sent.renewed_early(self.later_now()?)
    }

    /// The present time by another clock, if this device's may be behind.
    fn later_now(&self) -> Option<UnixMs> {
        let second_clock = self.engine.second_clock();
        second_clock.later_now(self.ports.clock.as_ref())
    }

    async fn give_up(&self, sent: &SentRequest, now: UnixMs) -> Result<(), Failure> {
        let failed = SentRequest {
            given_up_at: Some(now),
            ..sent.clone()
        };
        Ok(self.local().change_sent(sent, Some(&failed)).await?)
    }
}

/// Whether the person has joined, or the invite was used or withdrawn.
fn is_settled(sent: &SentRequest, roster: &Roster) -> bool {
    let invite = sent.attempt.invite();
    let mut statements = roster.log.iter().flat_map(Log::statements);
    let is_closed = statements.any(|one| match one.act() {
        Act::Join(join) => Some(join.claim.invite) == invite,
        Act::Invite { key, .. } => {
            Some(*key) == invite && !roster.state.open_invites.contains(&one.id())
        }
        _ => false,
    });
    is_closed || roster.state.places_of(sent.to).next().is_some()
}

/// Whether an event may bring a receipt, or somebody to ask for one.
fn triggers_review(_topic: &TopicName, event: &TopicEvent) -> bool {
    matches!(
        event,
        TopicEvent::PostState { .. }
            | TopicEvent::PeerAuthor { .. }
            | TopicEvent::PeerJoined { .. }
            | TopicEvent::TopicJoined
            | TopicEvent::TopicLeft
    )
}
