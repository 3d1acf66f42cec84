//! Invariant 22: a topic that is made anew takes the old one's place.

use kukuri_application::{
    client::{PAGE_POSTS_MAX, ReadQuery},
    views::{MoveOfferView, MoveState},
};
use kukuri_domain::AuthorId;

use super::*;
use crate::acts::{FAKE_TOPIC, NOTICE_KEY, OFFER_KEY};

#[derive(Default)]
pub(super) struct Moves {
    /// The new topics that owners or their thieves have offered, each with the old one.
    offered: BTreeMap<Topic, Topic>,
    /// The devices on which a user has moved, each with the new topic.
    moved: BTreeSet<(Device, Topic)>,
    /// The topics that each person has left by a command.
    pub(super) left: BTreeSet<(Person, TopicId)>,
    /// The writes to the notice's key that each device has had, with their authors. A node keeps a notice for good.
    notices: BTreeMap<(Device, TopicId), BTreeMap<EventId, AuthorId>>,
    /// The notices and offers over which a user has stayed, on the device or on one that may have told it.
    dismissed: Vec<Dismissal>,
}

struct Dismissal {
    person: Person,
    claims: BTreeSet<EventId>,
    /// The devices that no longer listened to the thief who chose it.
    unaware: BTreeSet<Device>,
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
    /// Only the new topic of somebody who has entered by the owner key replaces the old one. They move at once.
    pub(super) fn record_replacement(&mut self, by: Device, old: Topic, new: Topic) {
        let author = self.world.authors[by.person];
        if self.model.topics[old].founder == by.person
            || self.list_owners(by, self.ids[old]).contains(&author)
        {
            self.moves.offered.insert(new, old);
            self.record_move(by, new);
            if new != FAKE_TOPIC {
                self.record_recreation(by, new);
            }
        }
    }

    /// The topic that this one offers to replace.
    pub(super) fn earlier_topic(&self, new: TopicId) -> Option<TopicId> {
        Some(self.ids[self.moves.old_of(self.topic_with(new)?)?])
    }

    pub(super) fn record_notices(&mut self, device: Device, disk: &Disk) {
        let notices = &mut self.moves.notices;
        notices.retain(|(one, topic), _| *one != device || disk.logs.contains_key(topic));
        for (id, write) in disk.writes.iter().filter(|(_, it)| it.key == NOTICE_KEY) {
            let known = notices.entry((device, write.topic)).or_default();
            known.insert(*id, write.author);
        }
    }

    /// The user of a device with this disk has stayed in a topic.
    pub(super) fn record_stay(&mut self, by: Device, topic: TopicId, disk: &Disk) {
        self.record_notices(by, disk);
        let notices = self.moves.notices.get(&(by, topic)).into_iter().flatten();
        let mut claims = self.list_offers(disk, topic);
        claims.extend(notices.map(|(id, _)| *id));
        let is_thief = self.model.devices[&by].is_stolen;
        let devices = self.model.devices_of(by.person).map(|(one, _)| one);
        let unaware = devices.filter(|one| is_thief && self.model.knows_thefts(*one));
        self.moves.dismissed.push(Dismissal {
            person: by.person,
            claims,
            unaware: unaware.collect(),
        });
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

    /// Whether a device has the notice in a topic, or has joined one that offers to replace it, and its user has
    /// not stayed since.
    pub(super) fn knows_recreated(&self, device: Device, topic: TopicId) -> bool {
        let is_dismissed = |claim: &EventId| {
            self.moves.dismissed.iter().any(|it| {
                it.person == device.person
                    && it.claims.contains(claim)
                    && !it.unaware.contains(&device)
            })
        };
        !self.list_claims(device, topic).iter().all(is_dismissed)
    }

    /// Whether a device has a reason to warn that the topic was recreated, if perhaps a dismissed one. A member's
    /// node may pass on a notice under its own name.
    pub(super) fn may_warn(&self, device: Device, topic: TopicId) -> bool {
        let is_passed_on = self.moves.notices.contains_key(&(device, topic))
            && self
                .disks
                .keys()
                .any(|one| !self.list_claims(*one, topic).is_empty());
        is_passed_on || !self.list_claims(device, topic).is_empty()
    }

    /// The notices that count in a topic, and the offers to replace it.
    fn list_claims(&self, device: Device, topic: TopicId) -> BTreeSet<EventId> {
        let mut claims = self.list_offers(&self.disks[&device], topic);
        if let Some(notices) = self.moves.notices.get(&(device, topic)) {
            let owners = self.list_owners(device, topic);
            let counting = notices.iter().filter(|(_, author)| owners.contains(author));
            claims.extend(counting.map(|(id, _)| *id));
        }
        claims
    }

    fn list_offers(&self, disk: &Disk, old: TopicId) -> BTreeSet<EventId> {
        let joined = disk.joined.iter();
        let new = joined.filter(|new| self.earlier_topic(**new) == Some(old));
        new.flat_map(|new| offers_in(disk, *new)).collect()
    }

    fn list_owners(&self, device: Device, topic: TopicId) -> BTreeSet<AuthorId> {
        let roster = self.disks[&device].roster(topic, &self.statements);
        roster.iter().flat_map(|it| it.owners()).collect()
    }

    /// The user moves wherever the device offers it with the right words. It must do so if it is in both topics.
    pub(super) async fn follow_offers(&mut self, device: Device) -> Checked {
        let offered = self.moves.offered.clone().into_iter();
        for (new, old) in offered.filter(|(new, _)| *new != FAKE_TOPIC) {
            let mut views = self.topics(device).await.into_iter();
            let view = views.find(|view| view.id == self.ids[new]);
            let state = view.and_then(|view| view.replaces).map(|it| it.state);
            if state == Some(MoveState::Offered) {
                let has_moved = self.step(format!("{device} move {new}")).await?;
                ensure!(22, has_moved, "{device} cannot move to {new}");
            }
            let is_in = |topic: Topic| {
                // The groups are those of the last settle, and the user may have left since.
                self.meetings.group_of(device, self.ids[topic]).is_some()
                    && self.disks[&device].joined.contains(&self.ids[topic])
            };
            ensure!(
                22,
                state.is_some()
                    || !(is_in(old) && is_in(new) && self.knows_recreated(device, self.ids[old]))
                    || offers_in(&self.disks[&device], self.ids[new])
                        .next()
                        .is_none(),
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
            has_words
                || self.model.has_accepted_invite(device.person, new)
                || self.model.topics[new].founder == device.person,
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

    /// After a settle, each device that has moved shows its earlier posts in the new topic. Only the
    /// founder may still run the old one.
    pub(super) async fn check_moves(&self) -> Checked {
        for &(device, new) in &self.moves.moved {
            let old = self.moves.offered[new];
            if !self.present_devices().contains(&device)
                || self.meetings.group_of(device, self.ids[new]).is_none()
            {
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
        Ok(())
    }

    async fn check_earlier_posts(&self, device: Device, old: Topic, new: Topic) -> Checked {
        let client = self.world.client(device).expect("it is in a group");
        let query = ReadQuery::newest(by_id(self.ids[new]), PAGE_POSTS_MAX);
        let shown = client.read(query).await.expect("it is in").posts;
        let shown = BTreeSet::from_iter(shown.iter().map(|post| post.event.id()));
        self.check_hidden_posts_are_shown(device, (old, new), &shown)?;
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

fn offers_in(disk: &Disk, new: TopicId) -> impl Iterator<Item = EventId> {
    let offers = disk.writes_in(new).filter(|(_, it)| it.key == OFFER_KEY);
    offers.map(|(id, _)| id)
}
