//! Invariants 27, 36 and 37, which hold of every parcel and every dial.
//!
//! Whoever is out has every parcel that was ever sent, whatever the relays did with it. So each parcel is tried
//! with their keys.

use kukuri_domain::event::is_post;

use super::*;
use crate::{relays::Sent, roster::Roster};

impl Simulation {
    /// Checks what was sent and stored since the disks were `earlier`.
    pub(super) fn check_parcels(&mut self, earlier: &BTreeMap<Device, Disk>) -> Checked {
        for (device, relay) in self.world.relays.dials() {
            ensure!(
                37,
                self.mailboxes.consents.contains(&(device, relay)),
                "{device} has dialled the relay {relay} without its user's yes"
            );
        }
        let telling = self.world.relays.find_telling_requester();
        ensure!(
            27,
            telling.is_none(),
            "{telling:?} has put a post or a secret into a request or a call"
        );
        let parcels = self.world.relays.sent_since(self.mailboxes.checked);
        self.mailboxes.checked += parcels.len();
        let mut by_writer: BTreeMap<(Device, TopicId), Vec<&Sent>> = BTreeMap::new();
        for sent in &parcels {
            self.tally.add(Finding::Parcel);
            self.mailboxes.carried.extend(sent.event_ids());
            self.review_deposit(sent);
            self.check_no_thief_opens(sent)?;
            self.check_not_barred(sent)?;
            let key = (sent.by, sent.topic);
            by_writer.entry(key).or_default().push(sent);
        }
        for ((by, topic), parcels) in by_writer {
            let now = &self.disks[&by];
            // The disk of a device that is gone was not read again.
            let before = earlier.get(&by).unwrap_or(now);
            if let Some(roster) = now.roster(topic, &self.statements) {
                self.check_shut_out(by, topic, &parcels, before, &roster)?;
                self.check_stranger_waits(by, topic, &parcels)?;
                self.check_posts_are_held(by, topic, &parcels, before)?;
            }
        }
        for device in earlier.keys() {
            self.check_nothing_passed_on(*device, earlier)?;
        }

        self.mailboxes.uses.retain(|(device, topic, _)| {
            let joined_at = self.disks[device].joined_at.get(topic);
            let before = earlier.get(device).and_then(|it| it.joined_at.get(topic));
            joined_at.is_some() && before.is_none_or(|_| before == joined_at)
        });
        let devices = self.model.devices.iter();
        let reported = devices.map(|(device, state)| (*device, state.has_removed.clone()));
        self.mailboxes.reported = reported.collect();
        Ok(())
    }

    /// The devices that once had a place by a log, and have none now.
    pub(super) fn list_removed(&self, roster: &Roster) -> Vec<Device> {
        let peers = self.world.peers.iter();
        let removed = peers.filter(|(_, peer)| roster.ended_places(**peer).is_some());
        removed.map(|(device, _)| *device).collect()
    }

    /// Invariant 27 by the model: an event that must not reach a device is in no parcel that it opens.
    fn check_not_barred(&self, sent: &Sent) -> Checked {
        for ((device, topic), barred) in &self.barred {
            ensure!(
                27,
                !(sent.event_ids().any(|id| barred.contains(&id))
                    && self.world.relays.opens(*device, sent)),
                "{device} must not read {topic}, and opens something new of {}",
                sent.by
            );
        }
        Ok(())
    }

    /// Invariant 27 by the writer's log, which was on the disk `before` and is `roster` now.
    fn check_shut_out(
        &self,
        by: Device,
        topic: TopicId,
        parcels: &[&Sent],
        before: &Disk,
        roster: &Roster,
    ) -> Checked {
        let title = self.title(topic);
        let old = before.roster(topic, &self.statements);
        for out in self.list_removed(roster).into_iter().filter(|it| *it != by) {
            let peer = self.world.peers[&out];
            let knows = |known: Option<&Roster>| {
                known.is_some_and(|known| known.ended_places(peer) == roster.ended_places(peer))
            };
            for sent in parcels.iter().filter(|it| self.world.relays.opens(out, it)) {
                ensure!(
                    27,
                    !knows(old.as_deref()),
                    "{out} opens a parcel in {title}, and {by} knew of its removal"
                );
                let secret = sent.contents.secret.as_ref();
                let known = secret.and_then(|(epoch, _)| roster.known_to(*epoch));
                ensure!(
                    27,
                    !knows(known.as_ref()),
                    "{by} gives {out} the secret of an epoch of {title} that knows its removal"
                );
            }
        }
        Ok(())
    }

    /// Invariant 27 for those who pass posts on: no device gets a post from a parcel whose author knew that it is
    /// out, unless it has come back for somebody who knows as much.
    fn check_nothing_passed_on(&self, device: Device, earlier: &BTreeMap<Device, Disk>) -> Checked {
        let peer = self.world.peers[&device];
        let new = self.disks[&device]
            .events
            .difference(&earlier[&device].events);
        for id in new.filter(|id| self.mailboxes.carried.contains(id)) {
            let Some(written) = self.mailboxes.written.get(id) else {
                continue;
            };
            let known = self.statements.roster_of(&written.log);
            let Some(known) = known.filter(|known| known.ended_places(peer).is_some()) else {
                continue;
            };
            let disks = self.disks.values().chain(earlier.values());
            let mut rosters = disks.filter_map(|it| it.roster(written.topic, &self.statements));
            let admits = |roster: &Roster| {
                let mut takings = known.state.takings.iter();
                roster.state.has_place(peer) && takings.all(|id| roster.contains(*id))
            };
            // It may have come and gone between two readings of the disks.
            let disk = &self.disks[&device];
            let news = &disk.log(written.topic) - &earlier[&device].log(written.topic);
            let own = disk.roster(written.topic, &self.statements);
            let mut between = news.iter().filter_map(|id| own.as_ref()?.known_to(*id));
            let is_back = rosters.any(|it| admits(&it)) || between.any(|it| admits(&it));
            ensure!(
                27,
                is_back || written.by == device,
                "{device} has got a post in {}, and {} knew of its removal",
                self.title(written.topic),
                written.by
            );
        }
        Ok(())
    }

    /// Invariant 36: while a lost device can read a topic, and the writer knows that, no post goes into a parcel.
    fn check_posts_are_held(
        &self,
        by: Device,
        topic: TopicId,
        parcels: &[&Sent],
        before: &Disk,
    ) -> Checked {
        let mut events = parcels.iter().flat_map(|sent| &sent.contents.events);
        if self.removed_at.is_empty() || !events.any(|event| is_post(event.kind())) {
            return Ok(());
        }
        let now = self.list_lost_readers(by, topic, &self.disks[&by]);
        let lost = &now & &self.list_lost_readers(by, topic, before);
        ensure!(
            36,
            lost.is_empty(),
            "{by} knows that the lost {lost:?} can read {}, and puts a post into its mailbox",
            self.title(topic)
        );
        Ok(())
    }

    /// The devices of which a topic must warn: another person's that has a place there and was removed elsewhere,
    /// or an own one that has a place or a key.
    pub(super) fn list_lost_readers(
        &self,
        by: Device,
        topic: TopicId,
        disk: &Disk,
    ) -> BTreeSet<Device> {
        let Some(roster) = disk.roster(topic, &self.statements) else {
            return BTreeSet::new();
        };
        let others = disk.joined.iter().filter(|id| **id != topic);
        let others = Vec::from_iter(others.filter_map(|id| disk.roster(*id, &self.statements)));
        let reported = self.mailboxes.reported.get(&by);
        let can_read = |(device, peer): &(&Device, &kukuri_domain::PeerId)| {
            if device.person != by.person {
                let is_removed = others.iter().any(|it| !it.removals_of(**peer).is_empty());
                return is_removed && roster.serves(**peer);
            }
            let is_shared = |key| roster.counts(key) && disk.member_keys(topic).any(|it| it == key);
            reported.is_some_and(|reported| reported.contains(device))
                && !self.model.devices[device].is_gone
                && (roster.serves(**peer) || self.disks[device].member_keys(topic).any(is_shared))
        };
        let lost = self.world.peers.iter().filter(can_read);
        lost.map(|(device, _)| *device).collect()
    }
}
