//! Invariants 43 to 46: what kukuri promises after a theft, whatever ordinary commands the thief runs.

use kukuri_application::{
    browsers::BrowserStore as _,
    views::{BrowserId, ChecklistLine, LineState},
};
use kukuri_domain::{AuthorId, FileId};

use super::*;
use crate::acts::Command;

/// A theft must be reported within 30 days. This is a day less, because clocks differ.
const REPORTED_WITHIN_MINUTES: u64 = 29 * 24 * 60;

/// The time in which a node gets a deletion, and looks whether it may be a thief's.
const SPARED_WITHIN: Duration = Duration::from_secs(2 * 60);

#[derive(Default)]
pub(super) struct Promise {
    /// The first stolen device, and when it was stolen, in minutes since the start.
    theft: Option<(Device, u64)>,
    /// A limit has ended the promise of invariant 43.
    is_void: bool,
    /// The devices on which a user has reported a loss, each with the lost one.
    pub(super) reports: BTreeSet<(Device, Device)>,
    /// Further devices whose user has told them of a loss, each with the lost one. She has removed a device by that
    /// one's name there, or has paired them with a device on which she reported it.
    pub(super) told: BTreeSet<(Device, Device)>,
    /// The browsers that were signed in to the victim's devices at the theft.
    sessions: BTreeMap<Device, BrowserId>,
    /// The lines that a device has shown as `[x]`, each with a lost device.
    pub(super) checked_ticks: BTreeSet<(Device, TopicId, Device)>,
    /// The reports whose checklist has yet to be compared with `abandoned`.
    fresh_reports: BTreeSet<Device>,
    /// The tickets that thieves have made.
    thiefs_tickets: BTreeSet<u32>,
    /// The topics whose line was ticked, each with the honest devices that were on its member list then, and those of
    /// the victim that it had dropped while they were away.
    ticks: BTreeMap<TopicId, Vec<Device>>,
    /// When a thief has left or recreated a topic in a person's name.
    abandoned: BTreeMap<(Person, TopicId), u64>,
    /// The topics that people have left, erased or moved from by themselves.
    given_up: BTreeSet<(Person, TopicId)>,
    /// The posts that a thief has deleted while the device had the victim's open request.
    spared: BTreeSet<(Device, TopicId, EventId)>,
    /// The lasting posts that a device has hidden because their author was shut out.
    hidden: BTreeMap<(Device, TopicId, EventId), HiddenPost>,
}

struct HiddenPost {
    author: AuthorId,
    /// Its file, if the device had that.
    file: Option<FileId>,
}

impl Simulation {
    /// A second thief may be a member himself, which is a limit.
    pub(super) fn record_theft(&mut self, device: Device) {
        self.promise.is_void |= self.promise.theft.is_some();
        let browsers = self
            .browsers
            .iter()
            .filter(|(at, _)| at.person == device.person);
        self.promise.sessions = browsers.map(|(at, it)| (*at, it.id.clone())).collect();
        self.promise
            .theft
            .get_or_insert((device, self.world.minutes()));
    }

    /// A late report is a limit, and so is a wrong clock.
    pub(super) fn record_loss_report(&mut self, by: Device, lost: Device) {
        if self.model.devices[&by].is_stolen {
            return;
        }
        let promise = &mut self.promise;
        promise.reports.insert((by, lost));
        if let Some((_, at)) = promise.theft.filter(|(stolen, _)| *stolen == lost) {
            promise.is_void |= self.world.minutes() >= at + REPORTED_WITHIN_MINUTES;
            promise.is_void |= self.world.has_wrong_clock(by);
            promise.fresh_reports.insert(by);
        }
    }

    /// The guest of a pairing learns of the losses that its host has reported.
    pub(super) fn tell_of_reports(&mut self, host: Device, guest: Device) {
        let promise = &mut self.promise;
        let reports = promise.reports.iter().filter(|(by, _)| *by == host);
        promise.told.extend(reports.map(|(_, lost)| (guest, *lost)));
    }

    /// Records what a command that has succeeded or crashed means for the promise.
    pub(super) async fn follow_promise(&mut self, by: Device, command: Command) {
        let is_thief = self.model.devices[&by].is_stolen;
        let promise = &mut self.promise;
        match command {
            Command::Invite { ticket, .. } if is_thief => {
                promise.thiefs_tickets.insert(ticket);
            }
            // It is a limit if somebody puts a new invite where he still reads.
            Command::Accept(ticket) | Command::Use(ticket) if is_thief => {
                let earlier = promise
                    .theft
                    .and_then(|(it, _)| self.earlier_tickets.get(&it));
                promise.is_void |= earlier.is_some_and(|it| !it.contains(&ticket))
                    && !promise.thiefs_tickets.contains(&ticket);
            }
            Command::AcceptInvite(_) => promise.is_void |= is_thief,
            Command::Leave(topic) | Command::Recreate(topic, _) if is_thief => {
                let key = (by.person, self.ids[topic]);
                promise.abandoned.entry(key).or_insert(self.world.minutes());
            }
            Command::Leave(topic) | Command::Recreate(topic, _) | Command::Erase(topic) => {
                promise.given_up.insert((by.person, self.ids[topic]));
            }
            Command::Move(new) => {
                let old = self.moves.old_of(new).expect("it was offered");
                promise.given_up.insert((by.person, self.ids[old]));
            }
            Command::Delete(number) if is_thief => self.record_spared(by, number).await,
            _ => {}
        }
    }

    /// Records the devices that have a thief's deletion of a post while they show the victim's request for a new key.
    async fn record_spared(&mut self, thief: Device, number: u32) {
        let file = self.file(number);
        let victim = self.world.authors[thief.person];
        let mut knowing = Vec::new();
        for device in self.present_devices() {
            if let Some(client) = self.world.client(device).filter(|_| file.key.is_none()) {
                let mut requests = client.key_requests().await.expect("it answers").into_iter();
                let has_request =
                    requests.any(|it| (it.topic_id, it.person.pubkey) == (file.topic, victim));
                let disk = self.read_disk(device).await;
                let is_lasting = disk.unerased.get(&file.event) == Some(&None);
                if has_request && is_lasting && disk.deleted.contains_key(&file.event) {
                    knowing.push((device, file.topic, file.event));
                }
            }
        }
        if !knowing.is_empty() {
            sleep(SPARED_WITHIN).await;
            self.promise.spared.extend(knowing);
        }
    }

    pub(super) fn record_hidden_posts(&mut self, device: Device, before: &Disk, now: &Disk) {
        let promise = &mut self.promise;
        let is_erased =
            |one: Device, topic: &TopicId| one == device && !now.logs.contains_key(topic);
        promise
            .hidden
            .retain(|(one, topic, _), _| !is_erased(*one, topic));
        promise
            .spared
            .retain(|(one, topic, _)| !is_erased(*one, topic));
        for (topic, posts) in &before.posts {
            for (id, post) in posts {
                if now.has_post(*topic, *id) || now.unerased.get(id) != Some(&None) {
                    continue;
                }
                let file = self.files.iter().find(|file| file.event == *id);
                let hidden = HiddenPost {
                    author: post.author,
                    file: file
                        .map(|file| file.id)
                        .filter(|id| before.files.contains(id)),
                };
                promise.hidden.insert((device, *topic, *id), hidden);
            }
        }
    }

    /// Records a line that a device shows as `[x]` although it knows of the theft, or its user has meant to report it.
    pub(super) fn record_tick(&mut self, device: Device, line: &ChecklistLine) {
        let theft = self.promise.theft;
        let knows = theft.is_some_and(|(it, _)| {
            self.promise.reports.contains(&(device, it))
                || self.promise.told.contains(&(device, it))
                || self.model.devices[&device].has_removed.contains(&it)
        });
        if !knows || line.state() != LineState::Done {
            return;
        }
        let roster = self.disks[&device].roster(line.topic_id, &self.statements);
        let roster = roster.expect("it has a line");
        let mut members = self.world.devices();
        members.retain(|one| {
            let state = &self.model.devices[one];
            let peer = self.world.peers[one];
            let is_own_and_away =
                one.person == device.person && state.is_reliable() && self.model.is_away(*one);
            !state.is_stolen && (roster.serves(peer) || (is_own_and_away && roster.names(peer)))
        });
        self.promise.ticks.entry(line.topic_id).or_insert(members);
    }

    /// Invariant 43 for browsers: no device that a tick covers has a session from before the theft.
    pub(super) async fn check_sessions_have_ended(&self) -> Checked {
        let promise = &self.promise;
        for device in promise
            .ticks
            .values()
            .flatten()
            .filter(|_| !promise.is_void)
        {
            if let Some((id, machine)) = promise
                .sessions
                .get(device)
                .zip(self.world.machines.get(device))
            {
                let records = machine.browsers.load().await.expect("it is in memory");
                ensure!(
                    43,
                    !records.iter().any(|it| it.id == *id && it.is_signed_in()),
                    "a line was ticked, and the thief's browser is signed in to {device}"
                );
            }
        }
        Ok(())
    }

    /// Invariants 43, 45 and 46 on the disks, which have just been read.
    pub(super) fn check_promise(&self) -> Checked {
        let promise = &self.promise;
        let holds = !promise.is_void && !self.thieves.has_deceived;
        for (topic, members) in promise.ticks.iter().filter(|_| holds) {
            for member in members {
                let roster = self.disks[member].roster(*topic, &self.statements);
                for thief in self.list_thieves() {
                    ensure!(
                        43,
                        !roster
                            .as_ref()
                            .is_some_and(|it| it.serves(self.world.peers[&thief])),
                        "the line of {} was ticked, and {member} serves the thief's {thief}",
                        self.title(*topic)
                    );
                }
            }
        }
        for (device, _, post) in &promise.spared {
            ensure!(
                45,
                self.disks[device].unerased.contains_key(post),
                "{device} has erased the post {}, which a known thief has deleted",
                post.short()
            );
        }
        for ((device, _, post), hidden) in &promise.hidden {
            let disk = &self.disks[device];
            let Some(file) = hidden.file.filter(|_| !self.may_be_deleted(*post)) else {
                continue;
            };
            let kept = [&disk.files, &disk.evicted_files, &disk.forgotten_files];
            ensure!(
                46,
                kept.iter().any(|files| files.contains(&file)),
                "{device} has lost the file of the post {}, whose author is shut out",
                post.short()
            );
        }
        Ok(())
    }

    /// Invariant 44: after the report, a topic that the thief has left or recreated has a line.
    pub(super) fn check_abandoned_topics_have_lines(
        &mut self,
        device: Device,
        lines: &[ChecklistLine],
    ) -> Checked {
        // A limited device cannot write a leave, and so may not know when it has left.
        if self.world.client(device).is_none()
            || !self.promise.fresh_reports.remove(&device)
            || !self.model.devices[&device].may_pair()
        {
            return Ok(());
        }
        let author = self.world.authors[device.person];
        for (key @ (person, topic), at) in &self.promise.abandoned {
            let Some(roster) = self.disks[&device].roster(*topic, &self.statements) else {
                continue;
            };
            let has_others = roster.state.places_of(author).count() < roster.state.places.len();
            let is_due = *person == device.person
                && !self.promise.given_up.contains(key)
                && self.world.minutes() < at + REPORTED_WITHIN_MINUTES
                && roster.keys_of(author).next().is_some()
                && has_others;
            ensure!(
                44,
                !is_due || lines.iter().any(|line| line.topic_id == *topic),
                "the thief has left or recreated {}, and {device} has no line for it",
                self.title(*topic)
            );
        }
        Ok(())
    }

    /// Invariant 46 after a move: `shown` has the hidden posts of everybody who has joined the new topic.
    pub(super) fn check_hidden_posts_are_shown(
        &self,
        device: Device,
        (old, new): (Topic, Topic),
        shown: &BTreeSet<EventId>,
    ) -> Checked {
        let roster = self.disks[&device].roster(self.ids[new], &self.statements);
        let roster = roster.expect("it is in");
        for ((one, topic, post), hidden) in &self.promise.hidden {
            let is_due = (*one, *topic) == (device, self.ids[old])
                && roster.state.authors.contains(&hidden.author)
                && !self.may_be_deleted(*post);
            ensure!(
                46,
                !is_due || shown.contains(post),
                "{device} does not show the post {} of {old}, whose author is in {new}",
                post.short()
            );
        }
        Ok(())
    }
}
