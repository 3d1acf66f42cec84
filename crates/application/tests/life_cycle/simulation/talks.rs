//! What is expected of talks. They come and go with the acts, so the model of topics does not know them.

use super::*;
use crate::model::Verdict;

pub(super) struct Talk {
    people: [Person; 2],
    /// The devices of these two that no request and no sync may bring into it.
    barred: BTreeSet<Device>,
    /// The devices that `talk` has shown to be in it, unless something has happened to the two since.
    pub(super) members: BTreeSet<Device>,
}

impl Simulation {
    /// `before` is the device's disk before the command.
    pub(super) async fn record_talk(
        &mut self,
        by: Device,
        with: Person,
        id: TopicId,
        before: &Disk,
    ) {
        let members = self.talks.get(&id).map(|talk| talk.members.clone());
        self.doubt_talks(by.person, with);
        let mut barred: BTreeSet<Device> = self.world.devices().into_iter().collect();
        barred.retain(|device| self.is_barred(*device, by, with));
        let is_founded =
            !before.logs.contains_key(&id) && self.read_disk(by).await.has_owner_key(id);
        let is_in = self.standing(by, id).await == Some(Standing::In);
        let talk = self.talks.entry(id).or_insert_with(|| Talk {
            people: [by.person, with],
            barred: if is_founded {
                barred.clone()
            } else {
                BTreeSet::new()
            },
            members: BTreeSet::new(),
        });
        if talk.people[0] == by.person {
            // The request may have been sent again, by another way.
            talk.barred.retain(|device| barred.contains(device));
        }
        talk.members = members.unwrap_or_default();
        // A device that merely has the talk may not have heard of its end.
        talk.members
            .extend((is_in && !before.logs.contains_key(&id)).then_some(by));
    }

    /// Whether a talk that `by` founds now must not reach a device.
    fn is_barred(&self, device: Device, by: Device, with: Person) -> bool {
        let shares_topic = self.ids.keys().any(|topic| {
            let mut theirs = self.model.devices_of(with);
            self.model.is_current(by, topic)
                && theirs.any(|(one, _)| self.model.is_current(one, topic))
        });
        let is_meant = device.person == by.person || (device.person == with && shares_topic);
        is_meant && self.model.devices[&by].is_honest() && self.is_cut_off(device)
    }

    /// Whether neither a topic nor another device can tell this device anything.
    fn is_cut_off(&self, device: Device) -> bool {
        let mut lost = self
            .model
            .devices_of(device.person)
            .filter(|(_, one)| !one.is_honest() && !one.is_gone);
        !self.model.devices[&device].is_honest()
            && lost.all(|(one, _)| !self.model.may_be_synced(one))
            && self
                .ids
                .keys()
                .all(|topic| self.model.verdict(device, topic) == Verdict::MustNot)
    }

    pub(super) fn doubt_talks(&mut self, one: Person, other: Person) {
        for talk in self.talks.values_mut() {
            if talk.people.contains(&one) && talk.people.contains(&other) {
                talk.members.clear();
            }
        }
    }

    pub(super) fn check_talks_are_private(&mut self) -> Checked {
        for device in self.world.devices() {
            let is_cut_off = self.is_cut_off(device);
            for (id, talk) in &mut self.talks {
                if !is_cut_off {
                    talk.barred.remove(&device);
                }
                let (has_log, people) = (self.disks[&device].logs.contains_key(id), talk.people);
                ensure!(
                    2,
                    !has_log || people.contains(&device.person),
                    "{device} is in the talk of {people:?}"
                );
                ensure!(
                    3,
                    !(has_log && talk.barred.contains(&device)),
                    "the removed {device} is in the talk of {people:?}"
                );
            }
        }
        Ok(())
    }

    pub(super) async fn post_to_talks(&mut self) {
        for (id, talk) in &mut self.talks {
            let mut devices = talk
                .people
                .iter()
                .flat_map(|one| self.model.devices_of(one));
            if !devices.all(|(_, state)| state.is_reliable()) {
                talk.members.clear();
            }
            for client in talk
                .members
                .iter()
                .filter_map(|one| self.world.client(*one))
            {
                // If the other person has asked at the same time, this talk may have ended.
                let _ = client.post(by_id(*id), "a private post").await;
            }
        }
    }

    pub(super) fn check_talks_are_equal(&self) -> Checked {
        for (id, talk) in &self.talks {
            let members: Vec<Device> = talk.members.iter().copied().collect();
            for pair in members
                .windows(2)
                .filter(|pair| pair[0].person != pair[1].person)
            {
                let [one, other] = [pair[0], pair[1]].map(|one| self.disks[&one].post_ids(*id));
                ensure!(
                    4,
                    one == other && !one.is_empty(),
                    "{pair:?} differ in the posts of their talk"
                );
            }
        }
        Ok(())
    }

    /// The talks with a person that the device is in.
    pub(super) async fn live_talks(&self, device: Device, with: Person) -> BTreeSet<TopicId> {
        let author = self.world.authors[with];
        let talks = self.topics(device).await.into_iter().filter(|view| {
            let is_theirs = view
                .talk
                .as_ref()
                .is_some_and(|talk| talk.with.pubkey == author);
            is_theirs && view.standing == Some(Standing::In)
        });
        talks.map(|view| view.id).collect()
    }
}
