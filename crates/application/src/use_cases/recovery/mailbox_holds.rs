//! The topics that warn of a lost device, and so keep their posts out of the mailbox.
//!
//! Without a mailbox a thief has to be online with a member. With one, he could collect for weeks what a partner
//! seals for the stolen device. Must never answer from before a change of any log.

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use futures_util::FutureExt as _;
use kukuri_domain::{SignedEvent, TopicId, roster::KEY_REQUEST_KIND};
use kukuri_protocol::safeguard::Safeguard;
use tokio::{
    sync::{Mutex, Notify},
    time::Instant,
};

use super::Recovery;
use crate::{
    Failure,
    engine::{reserved_keys::NOTICE_KEY, talks::all_talks},
    views::TopicEvent,
};

/// How long an answer is used again while no log changes. All topics ask together after a start.
const REUSE: Duration = Duration::from_secs(1);

pub(crate) struct MailboxHolds {
    recovery: Recovery,
    changed: Arc<Notify>,
    last: Mutex<Option<(Instant, BTreeSet<TopicId>)>>,
}

/// Whether an event goes into the mailbox in spite of a lost device, because it helps to shut that out: the
/// request for a new key, and the notice that the topic was recreated.
pub(crate) fn is_warning(event: &SignedEvent) -> bool {
    event.kind() == KEY_REQUEST_KIND
        || event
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

    /// The running topics that a lost device of this person or of another may still read.
    pub(crate) async fn find(&self) -> Result<BTreeSet<TopicId>, Failure> {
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
        let mut lost = Box::pin(self.recovery.find_thefts()).await?.readable;
        lost.extend(
            self.recovery
                .list_still_in()
                .await
                .iter()
                .map(|it| it.topic_id),
        );
        lost.extend(self.find_talks().await?);
        *last = Some((at, lost.clone()));
        Ok(lost)
    }

    /// The talks in which a device has a place that the other person removed in a topic that is gone.
    async fn find_talks(&self) -> Result<Vec<TopicId>, Failure> {
        let mut talks = all_talks(self.recovery.ports.store.as_ref()).await?;
        talks.retain(|talk| {
            let places = self
                .recovery
                .engine
                .topic(&talk.topic)
                .and_then(|it| Some(it.group()?.endpoints()));
            places.is_some_and(|places| !places.is_disjoint(&talk.lost))
        });
        Ok(talks.iter().map(|talk| talk.topic).collect())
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
