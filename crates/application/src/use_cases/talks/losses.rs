//! Deals with talks after a device was lost or stolen. `recovery` does that for the other private topics.
//!
//! If the other person has lost their devices, the talk is over. If a thief has the user's keys of a talk, and they
//! cannot be replaced, the node founds a new talk. Must never send its request through a topic that the thief may still
//! read: he could open it.

use std::collections::BTreeSet;

use super::{Talks, carriers::Route, joined::Phase};
use crate::{
    Failure,
    engine::talks::{Talk, all_talks},
    use_cases::recovery::Thefts,
    views::{Changed, Cure, NodeEvent},
};

impl Talks {
    /// Records in each talk those devices of the other person that they have removed from another topic, but not from
    /// the talk. It is stored with the talk, so that it is still known after the user has left that topic.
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

    /// Replaces each talk whose keys a thief has, unless a new member key can save it. Returns whether one of them
    /// still waits for a safe topic to carry its request.
    pub(super) async fn restart_stolen_talks(&self, thefts: &Thefts) -> Result<bool, Failure> {
        if !thefts.is_reported_here || thefts.with_keys.is_empty() {
            return Ok(false);
        }
        let checklist = self.recovery.checklist().await?;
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
            // Replace only a live talk. One that is over stays so, and a person who never joined is not asked again.
            let is_wanted = joined.first().is_some_and(|current| {
                current.talk.topic == line.topic_id && current.phase == Phase::Live
            });
            if with == self.me() || is_replaceable || !is_wanted {
                continue;
            }
            // Keep the stolen talk, and with it its warning in the checklist, until the new request can be sent. Keys
            // that are made while the clock is behind the theft would count as stolen too.
            if let Some(Route::Through(through)) = self.carriers().await?.private_route_to(with)
                && !thefts.is_clock_behind
            {
                self.found_talk(with, &joined, &through).await?;
            } else {
                is_waiting = true;
            }
        }
        Ok(is_waiting)
    }
}
