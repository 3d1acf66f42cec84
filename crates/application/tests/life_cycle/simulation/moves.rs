//! Invariant 22: a topic that is made anew takes the old one's place.

use kukuri_application::{
    client::{PAGE_POSTS_MAX, ReadQuery},
    views::{MoveOfferView, MoveState},
};

use super::*;

#[derive(Default)]
pub(super) struct Moves {
    /// The new topics that their founders have offered, each with the old one.
    offered: BTreeMap<Topic, Topic>,
    /// The devices on which a user has moved, each with the new topic.
    moved: BTreeSet<(Device, Topic)>,
    /// The topics that each person has left by a command.
    pub(super) left: BTreeSet<(Person, TopicId)>,
}

impl Moves {
    pub(super) fn old_of(&self, new: Topic) -> Option<Topic> {
        self.offered.get(new).copied()
    }

    /// Whether a device may call the topic by another name than the script does.
    pub(super) fn may_rename(&self, topic: Topic) -> bool {
        let mut offered = self.offered.iter();
        offered.any(|(new, old)| [*new, *old].contains(&topic))
    }
}

impl Simulation {
    /// Only the founder's new topic replaces the old one. She moves at once.
    pub(super) fn record_remake(&mut self, by: Device, old: Topic, new: Topic) {
        if self.model.topics[old].founder == by.person {
            self.moves.offered.insert(new, old);
            self.record_move(by, new);
        }
    }

    pub(super) fn record_move(&mut self, by: Device, new: Topic) {
        self.moves.moved.insert((by, new));
        self.model.move_from(by.person, self.moves.offered[new]);
    }

    /// Whether the user has moved from a topic on this device, and has not left it as well.
    pub(super) fn has_moved_from(&self, device: Device, old: TopicId) -> bool {
        let mut moved = self.moves.moved.iter();
        moved.any(|(by, new)| *by == device && self.ids[self.moves.offered[new]] == old)
            && !self.moves.left.contains(&(device.person, old))
    }

    /// Whether a device has the notice in a topic, or has joined one that offers to replace it.
    pub(super) fn knows_replaced(&self, device: Device, topic: TopicId) -> bool {
        let disk = &self.disks[&device];
        let has_offer = |new: TopicId| disk.joined.contains(&new) && disk.offers.contains(&new);
        let mut offered = self.moves.offered.iter();
        disk.notices.contains(&topic)
            || offered.any(|(new, old)| self.ids[old] == topic && has_offer(self.ids[new]))
    }

    /// The user moves wherever the device offers it. It must do so if it is in both topics.
    pub(super) async fn follow_offers(&mut self, device: Device) -> Checked {
        for (new, old) in self.moves.offered.clone() {
            let mut views = self.topics(device).await.into_iter();
            let view = views.find(|view| view.id == self.ids[new]);
            let state = view.and_then(|view| view.replaces).map(|it| it.state);
            if state == Some(MoveState::Offered) {
                let has_moved = self.step(format!("{device} move {new}")).await?;
                ensure!(22, has_moved, "{device} cannot move to {new}");
            }
            let is_in = |topic: Topic| self.meetings.group_of(device, self.ids[topic]).is_some();
            ensure!(
                22,
                state.is_some()
                    || !(is_in(old) && is_in(new) && self.knows_replaced(device, self.ids[old]))
                    || !self.disks[&device].offers.contains(&self.ids[new]),
                "{device} does not offer the move to {new}"
            );
        }
        Ok(())
    }

    /// The question before a move had the words of an invite to the new topic, which now has the old name.
    pub(super) async fn check_move(
        &self,
        device: Device,
        new: Topic,
        offer: &MoveOfferView,
    ) -> Checked {
        let mut tickets = self.tickets.iter();
        let has_words = tickets.any(|(id, ticket)| {
            let is_for_new = self.model.tickets.get(id).is_some_and(|it| it.topic == new);
            is_for_new && offer.words.as_ref() == Some(&ticket.words)
        });
        ensure!(
            22,
            has_words || self.model.topics[new].founder == device.person,
            "{device} shows {:?}, the words of no invite to {new}",
            offer.words
        );
        let mut views = self.topics(device).await.into_iter();
        ensure!(
            22,
            views.any(|view| view.id == offer.topic_id && view.name == offer.old_topic),
            "{new} has not got the name {} on {device}",
            offer.old_topic
        );
        Ok(())
    }

    /// After a settle, each device of somebody who has moved shows its earlier posts in the new topic. Only the
    /// founder may still run the old one.
    pub(super) async fn check_moves(&self) -> Checked {
        for &(mover, new) in &self.moves.moved {
            let old = self.moves.offered[new];
            for device in self.present_devices() {
                let follows = device == mover
                    || device.person == mover.person && self.model.sync_together(mover, device);
                if !follows || self.meetings.group_of(device, self.ids[new]).is_none() {
                    continue;
                }
                ensure!(
                    22,
                    !self.disks[&device].joined.contains(&self.ids[old])
                        || self.model.topics[old].founder == device.person,
                    "{device} still runs {old}"
                );
                self.check_earlier_posts(device, old, new).await?;
            }
        }
        Ok(())
    }

    async fn check_earlier_posts(&self, device: Device, old: Topic, new: Topic) -> Checked {
        let client = self.world.client(device).expect("it is in a group");
        let query = ReadQuery::newest(by_id(self.ids[new]), PAGE_POSTS_MAX);
        let shown = client.read(query).await.expect("it is in").posts;
        let shown = BTreeSet::from_iter(shown.iter().map(|post| post.event.id()));
        for (post, _) in self.disks[&device].live_posts(self.ids[old]) {
            ensure!(
                22,
                shown.contains(&post),
                "{device} does not show the post {} of {old} in {new}",
                post.short()
            );
        }
        Ok(())
    }
}
