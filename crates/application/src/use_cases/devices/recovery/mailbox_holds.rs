//! Finds the topics that a lost device may still read, whose posts must therefore be kept out of the mailbox.
//!
//! A mailbox stores posts at relays, encrypted for each device of the topic. Without one, a thief has to be online at
//! the same time as a member. With one, he could collect for weeks what members leave for the stolen device. So
//! `mailbox` asks here before it sends. A cached answer must never be used after any membership log has changed.
//!
//! This file also picks the events that go into the mailbox nevertheless, because they help to shut the thief out: a
//! request for a new member key, and the *notice*, the entry by which an owner says that she has recreated the topic.

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use futures_util::FutureExt as _;
use kukuri_domain::{
    SignedEvent, TopicId, limits::PARCEL_EVENTS_BYTES_MAX, mailbox::packed_len,
    roster::KEY_REQUEST_KIND,
};
use kukuri_protocol::safeguard::Safeguard;
use tokio::{
    sync::{Mutex, Notify},
    time::Instant,
};

use super::Recovery;
use crate::{Failure, engine::reserved_keys::NOTICE_KEY, views::TopicEvent};

/// How long an answer is cached while no log changes, because all topics ask at once after a start.
const REUSE: Duration = Duration::from_secs(1);

/// The most notices of a recreated topic that go into its mailbox, besides this device's own. The latest are chosen.
const NOTICES_MAX: usize = 4;

/// Tells the mailbox which topics' posts to hold back.
pub(crate) struct MailboxHolds {
    recovery: Recovery,
    /// Notified when a membership log changes or a topic is joined, which makes `last` invalid.
    changed: Arc<Notify>,
    /// The last answer of `find`, with the time at which it was computed.
    last: Mutex<Option<(Instant, BTreeSet<TopicId>)>>,
}

/// Whether one of the user's events goes into the mailbox in spite of a lost device.
///
/// Only a request for a new member key does, because it helps to shut that device out.
pub(crate) fn is_warning(event: &SignedEvent) -> bool {
    event.kind() == KEY_REQUEST_KIND
}

/// Whether an event writes the notice that the topic was recreated, whoever its author is.
pub(crate) fn is_notice(event: &SignedEvent) -> bool {
    event
        .entry()
        .is_some_and(|entry| entry.key.as_str() == NOTICE_KEY)
}

impl MailboxHolds {
    pub(crate) fn new(recovery: Recovery) -> Self {
        let engine = &recovery.engine;
        let changed = Arc::new(Notify::new());
        engine.notify_on_log_change(&changed);
        engine.notify_on(|_, event| *event == TopicEvent::TopicJoined, &changed);
        Self {
            recovery,
            changed,
            last: Mutex::default(),
        }
    }

    /// Returns the running topics that a lost device of the user or of another member may still read.
    pub(crate) async fn find(&self) -> Result<BTreeSet<TopicId>, Failure> {
        // Only a simulation switches this safeguard off.
        if !Safeguard::HoldAfterLoss.is_on() {
            return Ok(BTreeSet::new());
        }
        let mut last = self.last.lock().await;
        let has_changed = self.changed.notified().now_or_never().is_some();
        last.take_if(|(at, _)| has_changed || at.elapsed() >= REUSE);
        if let Some((_, lost)) = &*last {
            return Ok(lost.clone());
        }
        let at = Instant::now();
        // Collect the topics of the user's own stolen devices, of devices that others have removed from only some
        // topics, and of devices that have removed each other, and the direct messages with somebody who lost a device.
        let mut lost = self.recovery.find_thefts().await?.readable;
        lost.extend(
            self.recovery
                .list_still_in()
                .await
                .iter()
                .map(|it| it.topic_id),
        );
        let disputes = self.recovery.list_disputes().await?;
        lost.extend(disputes.iter().map(|it| it.topic));
        let talks = self.recovery.list_talks_with_lost_device().await?;
        lost.extend(talks.iter().map(|talk| talk.topic));
        *last = Some((at, lost.clone()));
        Ok(lost)
    }

    /// Ends the kept invites if that is still to be done after a theft, so that none of them admits the thief.
    pub(crate) async fn end_exposed_invites(&self) -> Result<(), Failure> {
        self.recovery.sign_out_browsers().await
    }

    /// Lists the notices that the topic was recreated, which go into its mailbox even while posts are held back.
    ///
    /// They count whichever owner wrote them, and even if a later write, such as the thief's, has replaced them.
    pub(crate) async fn list_notices(&self, topic: TopicId) -> Result<Vec<SignedEvent>, Failure> {
        let notices = self.recovery.notices();
        let last = notices
            .list(topic)
            .await?
            .into_iter()
            .rev()
            .take(NOTICES_MAX);
        let mut ids = BTreeSet::from_iter(last.map(|notice| notice.event));
        if ids.is_empty() {
            return Ok(Vec::new());
        }
        ids.extend(notices.find_own(topic).await?.map(|own| own.id()));
        let live = self
            .recovery
            .ports
            .store
            .get_live(topic, Vec::from_iter(ids))
            .await?;
        let events = live.into_iter().map(|stored| stored.event);
        Ok(events
            .filter(|event| packed_len(event) <= PARCEL_EVENTS_BYTES_MAX)
            .collect())
    }

    /// Whether the owner has recreated a topic after a theft, and the user has not chosen to stay.
    pub(crate) async fn is_recreated(&self, topic: TopicId) -> Result<bool, Failure> {
        let notices = self.recovery.notices();
        let claims = notices
            .claims_on(topic, &notices.list_offers().await?)
            .await?;
        if claims.is_empty() || !Safeguard::HoldAfterLoss.is_on() {
            return Ok(false);
        }
        let dismissed = self
            .recovery
            .devices
            .preferences
            .reader()
            .await?
            .dismissed()
            .await?;
        Ok(claims.iter().any(|claim| !dismissed.contains(&claim.event)))
    }
}
