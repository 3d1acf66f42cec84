//! Invariants 38 and 39: a thief reads nothing in a recreated topic, and nothing that he wrote late enters it.
//!
//! Both follow from the acts and the disks. They end for a topic when a further theft reaches it, and for all when
//! somebody says yes to a thief's safety words.

use kukuri_domain::mailbox::PROPOSAL_KEY;

use super::*;
use crate::{
    acts::{Command, FAKE_TOPIC, THIEFS_RELAY},
    disk::Write,
    relays::{Sent, url_of},
};

#[derive(Default)]
pub(super) struct Thieves {
    /// Somebody has said yes to their safety words.
    pub(super) has_deceived: bool,
    /// What they have written, each with its device.
    writes: BTreeMap<EventId, (Device, Write)>,
    /// The latest theft that each honest device has reported, or heard of.
    reports: BTreeMap<Device, Report>,
    /// The topics that owners have recreated.
    recreations: BTreeMap<Topic, Recreation>,
}

#[derive(Clone)]
struct Report {
    /// The number of thefts that the device knew of.
    thefts: usize,
    /// The writes that it had then.
    writes: BTreeSet<EventId>,
}

struct Recreation {
    by: Device,
    /// The last one before the topic was recreated.
    report: Option<Report>,
    /// A theft of which nobody could know has reached the new topic.
    is_exposed: bool,
    /// The people who have pressed *Invite* there, and those for whom.
    sealed_for: BTreeSet<Person>,
    /// What the tally has counted.
    findings: BTreeSet<Finding>,
}

impl Simulation {
    pub(super) fn list_thieves(&self) -> Vec<Device> {
        let mut devices = self.world.devices();
        devices.retain(|one| self.model.devices[one].is_stolen);
        devices
    }

    pub(super) fn record_recreation(&mut self, by: Device, new: Topic) {
        let recreation = Recreation {
            by,
            report: self.thieves.reports.get(&by).cloned(),
            is_exposed: false,
            sealed_for: BTreeSet::new(),
            findings: BTreeSet::new(),
        };
        self.thieves.recreations.insert(new, recreation);
    }

    /// Whether the device has recreated a topic as `new`, and still runs that.
    pub(super) fn has_recreated(&self, device: Device, new: Topic) -> bool {
        let recreation = self.thieves.recreations.get(new);
        recreation.is_some_and(|it| it.by == device)
            && self.disks[&device].joined.contains(&self.ids[new])
    }

    /// People hand a ticket to a recreated topic only to those whom they know, and outside kukuri.
    pub(super) fn is_kept_from_thieves(&self, ticket: u32) -> bool {
        let ticket = self.model.tickets.get(&ticket);
        let recreation = ticket.and_then(|it| self.thieves.recreations.get(it.topic));
        recreation.is_some_and(|it| !it.is_exposed)
    }

    /// Records what a thief's command has written. A write that another disk has came from there meanwhile.
    pub(super) fn record_thiefs_writes(&mut self, by: Device, before: &Disk, after: &Disk) {
        if !self.model.devices[&by].is_stolen {
            return;
        }
        for (id, write) in &after.writes {
            let mut disks = self.disks.values().chain([before]);
            if write.author == self.world.authors[by.person]
                && !disks.any(|it| it.writes.contains_key(id))
            {
                self.thieves.writes.insert(*id, (by, write.clone()));
            }
        }
    }

    /// Records what an honest device has, if it has just learnt of a theft.
    pub(super) fn record_report(&mut self, device: Device, disk: &Disk) {
        if let Some(report) = self.find_new_report(device, disk) {
            self.thieves.reports.insert(device, report);
        }
    }

    fn find_new_report(&self, device: Device, disk: &Disk) -> Option<Report> {
        let state = &self.model.devices[&device];
        let removed = state.has_removed.iter();
        let thefts = removed
            .filter(|one| self.model.devices[one].is_stolen)
            .count();
        let known = self.thieves.reports.get(&device).map_or(0, |it| it.thefts);
        (state.is_honest() && thefts > known).then(|| Report {
            thefts,
            writes: disk.writes.keys().copied().collect(),
        })
    }

    /// Records a command by which an honest person has said yes to a thief's words.
    pub(super) fn record_wrong_words(&mut self, by: Device, command: Command) {
        let is_wrong = match command {
            Command::Confirm(_, asker) => self.model.devices[&asker].is_stolen,
            Command::Move(new) => new == FAKE_TOPIC,
            _ => false,
        };
        self.thieves.has_deceived |= is_wrong && !self.model.devices[&by].is_stolen;
    }

    /// A user presses *Invite*. The node may refuse.
    pub(super) fn record_personal_invite(&mut self, by: Device, topic: Topic, to: Person) {
        let knows_thefts = self.knows_thefts_of_both(by, to);
        if let Some(recreation) = self.thieves.recreations.get_mut(topic) {
            recreation.is_exposed |= !knows_thefts;
            recreation.sealed_for.extend([by.person, to]);
        }
    }

    /// A thief has taken a further device of this person, and can open the invites that lie about.
    pub(super) fn give_up_personal_invites(&mut self, person: Person) {
        for recreation in self.thieves.recreations.values_mut() {
            recreation.is_exposed |= recreation.sealed_for.contains(person);
        }
    }

    /// A thief has taken this device, and with it the topics that it knows.
    pub(super) fn give_up_recreated_topics(&mut self, device: Device) {
        for (new, recreation) in &mut self.thieves.recreations {
            let mut siblings = self.model.devices_of(device.person);
            let has_topic = self.disks[&device].logs.contains_key(&self.ids[new]);
            // Its places and keys are on their way from its other devices.
            let is_synced = self.model.may_be_synced(device)
                && siblings.any(|(one, _)| {
                    self.disks
                        .get(&one)
                        .is_some_and(|it| it.logs.contains_key(&self.ids[new]))
                });
            let has_ticket = self.model.accepted_tickets(device, new).next().is_some();
            recreation.is_exposed |= has_topic || is_synced || has_ticket;
        }
    }

    /// A thief opens all that he can.
    pub(super) fn record_unsealing(&mut self) {
        for new in self.list_guarded() {
            if !self.thieves.recreations[new].sealed_for.is_empty() {
                self.count_once(new, Finding::ThiefKeptOut);
            }
        }
    }

    /// Invariants 38 and 39 on the disks, which have just been read.
    pub(super) fn check_recreated_topics(&mut self) -> Checked {
        let devices = self.world.devices();
        for device in &devices {
            if let Some(report) = self.find_new_report(*device, &self.disks[device]) {
                self.thieves.reports.insert(*device, report);
            }
        }
        for (new, recreation) in &mut self.thieves.recreations {
            recreation.is_exposed |= devices.iter().any(|one| {
                !self.model.devices[one].is_stolen
                    && self.disks[one].logs.contains_key(&self.ids[new])
                    && self.model.may_sync_with_thief(*one)
            });
        }
        for new in self.list_guarded() {
            self.check_no_thief_reads(new)?;
            self.check_no_late_write_entered(new)?;
        }
        Ok(())
    }

    /// Invariant 38 for a parcel, which any relay may give to a thief.
    pub(super) fn check_no_thief_opens(&self, sent: &Sent) -> Checked {
        let mut guarded = self.list_guarded().into_iter();
        let Some(new) = guarded.find(|new| self.ids[new] == sent.topic) else {
            return Ok(());
        };
        for thief in self.list_thieves() {
            ensure!(
                38,
                !self.world.relays.opens(thief, sent),
                "the thief's {thief} opens a parcel of {} in {new}",
                sent.by
            );
        }
        Ok(())
    }

    /// The recreated topics of which both invariants hold.
    fn list_guarded(&self) -> Vec<Topic> {
        let recreations = self.thieves.recreations.iter();
        let guarded = recreations.filter(|(_, it)| !it.is_exposed && !self.thieves.has_deceived);
        guarded.map(|(new, _)| *new).collect()
    }

    fn check_no_thief_reads(&self, new: Topic) -> Checked {
        let id = self.ids[new];
        for thief in self.list_thieves() {
            let disk = &self.disks[&thief];
            let posts = disk.post_ids(id).len();
            let writes = disk.writes_in(id).count();
            ensure!(
                38,
                posts + writes == 0,
                "the thief's {thief} reads {new} (posts: {posts}, writes: {writes})"
            );
        }
        Ok(())
    }

    fn check_no_late_write_entered(&mut self, new: Topic) -> Checked {
        let Recreation { by, report, .. } = &self.thieves.recreations[new];
        let Some(report) = report else {
            return Ok(());
        };
        let id = self.ids[new];
        let old = self.earlier_topic(id).expect("it was recreated");
        let all = self.thieves.writes.iter();
        let (early, late): (Vec<_>, Vec<_>) = all
            .filter(|(_, (_, write))| write.topic == old)
            .partition(|(id, _)| report.writes.contains(id));
        let copies = self.disks.values().flat_map(|disk| disk.writes_in(id));
        for copy in BTreeMap::from_iter(copies).into_values() {
            let mut sources = late.iter().map(|(_, source)| source);
            let is_early = early
                .iter()
                .any(|(_, (_, write))| self.is_copy(copy, write));
            if let Some((thief, _)) = sources.find(|(_, write)| self.is_copy(copy, write)) {
                ensure!(
                    39,
                    is_early,
                    "{new} has {} = {:?} under the name of {}. The thief's {thief} wrote it, and {by} lacked it at the report",
                    copy.key,
                    copy.value,
                    self.world.person_of(copy.author)
                );
            }
        }
        if late
            .iter()
            .any(|(id, _)| self.disks[by].writes.contains_key(id))
        {
            self.count_once(new, Finding::LateWriteKeptOut);
        }
        Ok(())
    }

    /// Whether a write repeats one of a thief. Deletions and proposals are not unique, but a copy keeps their clock.
    /// And only he proposes his relay, unless somebody has said yes to it.
    fn is_copy(&self, copy: &Write, write: &Write) -> bool {
        let is_unique = match &write.value {
            None => false,
            Some(value) if write.key == PROPOSAL_KEY => {
                let mut consents = self.mailboxes.consents.iter();
                value.contains(url_of(THIEFS_RELAY).as_str())
                    && !consents.any(|(by, relay)| {
                        *relay == THIEFS_RELAY && !self.model.devices[by].is_stolen
                    })
            }
            Some(_) => true,
        };
        copy.key == write.key
            && copy.value == write.value
            && (is_unique || copy.clock == write.clock)
    }

    fn count_once(&mut self, new: Topic, finding: Finding) {
        let recreation = self.thieves.recreations.get_mut(new);
        if recreation
            .expect("it was recreated")
            .findings
            .insert(finding)
        {
            self.tally.add(finding);
        }
    }
}
