//! What is expected of talks. They come and go with the acts, so the model of topics does not know them.

use kukuri_application::catalogue::problems::{Problem, TalkProblem};

use super::*;
use crate::model::Verdict;

pub(super) struct Talk {
    pub(super) people: [Person; 2],
    /// The devices of these two that no request and no sync may bring into it.
    barred: BTreeSet<Device>,
    /// Its founder's device knew of all thefts of the two, and there was one. So no thief may open its request.
    pub(super) is_after_report: bool,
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
        let mut barred: BTreeSet<Device> = self.world.devices().into_iter().collect();
        barred.retain(|device| self.is_barred(*device, by, with));
        let is_founded =
            !before.logs.contains_key(&id) && self.read_disk(by).await.has_owner_key(id);
        if is_founded {
            self.record_request(by, with, id);
        }
        let is_after_report =
            is_founded && self.model.has_thief(by.person) && self.knows_thefts_of_both(by, with);
        let talk = self.talks.entry(id).or_insert_with(|| Talk {
            people: [by.person, with],
            is_after_report,
            barred: if is_founded {
                barred.clone()
            } else {
                BTreeSet::new()
            },
        });
        if talk.people[0] == by.person {
            // The request may have been sent again, by another way.
            talk.barred.retain(|device| barred.contains(device));
        }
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

    pub(super) fn check_talks_are_private(&mut self) -> Checked {
        for device in self.world.devices() {
            let is_cut_off = self.is_cut_off(device);
            for (id, talk) in &mut self.talks {
                if !is_cut_off {
                    talk.barred.remove(&device);
                }
                let has_log = self.disks[&device].logs.contains_key(id);
                let people = talk.people;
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

    /// Whether a post was refused because its talk is over, and the device's log indeed serves no device of the other.
    pub(super) fn refuses_ended_talk(&self, by: Device, id: TopicId, why: &Failure) -> bool {
        let is_over = matches!(
            why.problem.as_deref(),
            Some(Problem::Talk(TalkProblem::TalkIsOver { .. }))
        );
        let roster = self.disks[&by].roster(id, &self.statements);
        let peers = self.world.peers.iter();
        let mut others = peers.filter(|(device, _)| device.person != by.person);
        is_over && roster.is_some_and(|roster| !others.any(|(_, peer)| roster.serves(*peer)))
    }

    /// The talks with a person of which the device says that the other is there, and that nothing is amiss.
    pub(super) async fn working_talks(&self, device: Device, with: Person) -> BTreeSet<TopicId> {
        let live = self.live_talks(device, with).await;
        let mut working = BTreeSet::new();
        let client = self.world.client(device).expect("it runs");
        for view in self.topics(device).await {
            let talk = view.talk.filter(|_| live.contains(&view.id));
            if talk.is_some_and(|talk| talk.has_come == Some(true) && !talk.is_over) {
                let members = client.members(by_id(view.id)).await.expect("it is in");
                let is_sound = members.warnings.is_empty() && members.loss_warnings.is_empty();
                working.extend(is_sound.then_some(view.id));
            }
        }
        working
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
