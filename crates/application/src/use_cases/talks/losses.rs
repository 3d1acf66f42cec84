//! Deals with direct messages (*talks*) after a device was lost or stolen. `recovery` does that for the other private
//! topics.
//!
//! If the other person has lost all their devices in a talk, the talk is over. If a thief has the user's keys of a
//! talk, and `recovery` cannot replace those keys, the node founds a new talk and invites the other person to it. Must
//! never send that invite, the *request*, through a topic that the thief may still read, because he could decrypt it.

use std::collections::BTreeSet;

use kukuri_domain::{AuthorId, roster::InviteKey, topic::GroupId};

use super::{Talks, carriers::Route, joined::Phase, standing_in};
use crate::{
    Failure,
    engine::{
        requests::ReceivedRequest,
        talks::{Talk, all_talks},
    },
    use_cases::devices::recovery::Thefts,
    views::{Changed, Cure, NodeEvent, Standing},
};

impl Talks {
    /// Records in each talk those devices of the other person that they have removed from another topic, but not from
    /// the talk. Such a device counts as lost. The list is stored with the talk, so that it is still known after the
    /// user has left the other topic.
    pub(super) async fn record_lost_devices(&self) -> Result<(), Failure> {
        let talks = all_talks(self.ports.store.as_ref()).await?;
        if talks.iter().all(|talk| talk.person == self.me()) {
            return Ok(());
        }
        let still_in = self.recovery.list_still_in().await;
        for talk in talks {
            let theirs = still_in.iter().filter(|it| it.topic_id == talk.topic);
            let mut lost = &BTreeSet::from_iter(theirs.map(|it| it.peer_id)) | &talk.lost;
            // A device that waits to be let in has no membership log. It knows only the devices that the request names.
            let topic = self.engine.topic(&talk.topic);
            if topic.as_ref().and_then(standing_in) == Some(Standing::Waiting) {
                lost.extend(&self.recovery.list_removed_by(talk.person).await & &talk.inviters);
            }
            if lost != talk.lost {
                self.local().store_talk(&Talk { lost, ..talk }).await?;
                self.engine.broadcast(NodeEvent::changed(Changed::Names));
            }
        }
        Ok(())
    }

    /// Whether the sender of a request has removed each device that it names. They may no longer know of that talk,
    /// because their backup can be older than the request.
    pub(super) async fn is_from_lost_devices(
        &self,
        request: &ReceivedRequest,
    ) -> Result<bool, Failure> {
        let ticket = self.ticket_in(request).await?;
        let removed = self.recovery.list_removed_by(request.by).await;
        Ok(ticket.peers.iter().all(|it| removed.contains(&it.peer)))
    }

    /// Founds a new talk in place of each one whose keys a thief has, unless `recovery` can replace the stolen key.
    /// Returns whether any talk must still wait, because its request cannot be sent safely yet.
    pub(super) async fn restart_stolen_talks(&self, thefts: &Thefts) -> Result<bool, Failure> {
        // Only the device on which the user reported the theft does this.
        if !thefts.is_reported_here || thefts.with_keys.is_empty() {
            return Ok(false);
        }
        // The checklist has a line for each topic that the stolen device knows, with the step that makes it safe again.
        let checklist = self.recovery.checklist().await?;
        // In these topics `recovery` can replace the stolen key, so the loop skips them. A talk that the user founded
        // is never among them, because the thief may have its owner key.
        let with_replaceable_key = self.recovery.exposed_topics().await?;
        let mut is_waiting = false;
        for line in &checklist.lines {
            let Cure::TalkAnew { with } = line.cure else {
                continue;
            };
            let can_replace_key = with_replaceable_key
                .iter()
                .any(|it| it.topic.topic.keys().id == line.topic_id);
            let joined = self.joined_with(with).await?;
            // Replace only the current talk, and only if both people are its members. A talk that is over stays so, and
            // a person who never joined is not asked again. `to_self` replaces the user's notes.
            let is_wanted = joined.first().is_some_and(|current| {
                current.talk.topic == line.topic_id && current.phase == Phase::Live
            });
            if with == self.me() || can_replace_key || !is_wanted {
                continue;
            }
            // Keep the stolen talk, and with it its warning in the checklist, until the new request can be sent. Also
            // wait while the system clock shows a time before the theft, because keys that are made then would count as
            // stolen too.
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

    /// Lists the unanswered talks that replace an earlier one, each with its other person and its invite. That person
    /// asks for the invite's safety words before they accept.
    pub(crate) async fn list_renewed(
        &self,
    ) -> Result<Vec<(AuthorId, GroupId, InviteKey)>, Failure> {
        let all = all_talks(self.ports.store.as_ref()).await?;
        let is_renewed = |talk: &Talk| {
            let mut others = all.iter().filter(|other| other.topic != talk.topic);
            others.any(|other| other.person == talk.person)
        };
        let joined = self.list_joined(is_renewed).await?;
        let renewed = joined.iter().filter_map(|it| {
            let (group, invite) = it.unanswered_invite()?;
            Some((it.talk.person, group, invite))
        });
        Ok(renewed.collect())
    }
}
