//! Talks after the loss of a device: this person's, which are begun anew, and the other's, which are over.
//!
//! Must never send a new request through a topic in which a thief may still read: he could open it.

use std::collections::BTreeSet;

use super::{Talks, carriers::Route, joined::Phase};
use crate::{
    Failure,
    engine::talks::{Talk, all_talks},
    use_cases::recovery::Thefts,
    views::{Changed, Cure, NodeEvent},
};

impl Talks {
    /// Records in each talk the devices that the other person has removed elsewhere. The entry outlasts that topic.
    pub(super) async fn record_lost_devices(&self) -> Result<(), Failure> {
        let talks = all_talks(self.ports.store.as_ref()).await?;
        if talks.iter().all(|talk| talk.person == self.me()) {
            return Ok(());
        }
        let still_in = self.recovery.list_still_in().await;
        for talk in talks {
            let theirs = still_in.iter().filter(|it| it.topic_id == talk.topic);
            let lost = &BTreeSet::from_iter(theirs.map(|it| it.peer_id)) | &talk.lost;
            if lost != talk.lost {
                self.local().store_talk(&Talk { lost, ..talk }).await?;
                self.engine.broadcast(NodeEvent::changed(Changed::Names));
            }
        }
        Ok(())
    }

    /// Begins those talks anew whose keys a thief has, and that no new key can save. Returns whether one of them
    /// still waits for a safe way to the other person.
    pub(super) async fn restart_stolen_talks(&self, thefts: &Thefts) -> Result<bool, Failure> {
        if !thefts.is_reported_here || thefts.with_keys.is_empty() {
            return Ok(false);
        }
        let checklist = Box::pin(self.recovery.checklist()).await?;
        let replaceable = self.recovery.exposed_topics().await?;
        let mut is_waiting = false;
        for line in &checklist.lines {
            let Cure::TalkAnew { with } = line.cure else {
                continue;
            };
            let is_replaceable = replaceable
                .iter()
                .any(|it| it.topic.topic.keys().id == line.topic_id);
            let joined = self.joined_with(with).await?;
            // A talk that is over stays so, and nobody is asked again who has not come.
            let is_wanted = joined.first().is_some_and(|current| {
                current.talk.topic == line.topic_id && current.phase == Phase::Live
            });
            if with == self.me() || is_replaceable || !is_wanted {
                continue;
            }
            // The stolen talk keeps its line until the request can leave.
            if let Some(Route::Through(through)) = self.carriers().await?.private_route_to(with)
                && !thefts.is_clock_behind
            {
                Box::pin(self.found_talk(with, &joined, &through)).await?;
            } else {
                is_waiting = true;
            }
        }
        Ok(is_waiting)
    }
}
