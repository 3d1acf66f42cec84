//! What people are told after a loss, beside what the lost device can still do.

use kukuri_application::views::{ChecklistLine, LineState};

use super::{meetings::Group, *};

/// For so long the line of a wiped device names the people who have not heard, in minutes.
const UNHEARD_MINUTES: u64 = 30 * 24 * 60;

impl Simulation {
    pub(super) fn record_removal(&mut self, by: Device, lost: Device, is_complete: bool) {
        self.model.remove_device(by, lost, is_complete);
        self.record_loss_report(by, lost);
        self.removed_at.entry(lost).or_insert(self.world.minutes());
        let tickets = self.tickets.keys().copied();
        self.earlier_tickets
            .entry(lost)
            .or_insert_with(|| tickets.collect());
    }

    /// Invariant 5: where a line is ticked, no removed device has a place or a key that is in, and other
    /// people have heard of that.
    pub(super) async fn check_ticks(&mut self, device: Device) -> Checked {
        let state = self.model.devices.get(&device);
        if !state.is_some_and(|state| state.is_honest() && !state.has_removed.is_empty()) {
            return Ok(());
        }
        let mut lines = self.checklist(device).await.lines;
        self.check_abandoned_topics_have_lines(device, &lines)?;
        lines.retain(|line| !line.is_open());
        if !lines.is_empty() {
            finish_writes().await;
            self.check_disks().await?;
        }
        for line in &lines {
            self.record_tick(device, line);
            self.check_promise()?;
            self.check_sessions_have_ended().await?;
            for lost in &self.model.devices[&device].has_removed {
                self.check_is_out(device, line, *lost)?;
                // Only the device that has reported a loss vouches for more. A tick is stored, so it says who had
                // heard when it was made.
                if self.promise.reports.contains(&(device, *lost))
                    && !self
                        .promise
                        .checked_ticks
                        .contains(&(device, line.topic_id, *lost))
                {
                    self.check_who_has_heard(device, line, *lost)?;
                    self.check_no_invite_is_open(device, line.topic_id, *lost)?;
                }
                if line.state() == LineState::Done {
                    self.promise
                        .checked_ticks
                        .insert((device, line.topic_id, *lost));
                }
            }
        }
        Ok(())
    }

    fn check_is_out(&self, device: Device, line: &ChecklistLine, lost: Device) -> Checked {
        let id = line.topic_id;
        let peer = self.world.peers[&lost];
        let roster = self.disks[&device].roster(id, &self.statements);
        let roster = roster.expect("it has a line");
        let title = self.title(id);
        let has_place = roster.state.has_place(peer);
        let mut keys = self.disks[&lost].member_keys(id);
        let has_key = !self.model.devices[&lost].is_gone && keys.any(|key| roster.counts(key));
        ensure!(
            5,
            !has_place && !has_key,
            "{device} calls {lost} shut out of {title} (place: {has_place}, key: {has_key})"
        );
        Ok(())
    }

    fn check_who_has_heard(&self, device: Device, line: &ChecklistLine, lost: Device) -> Checked {
        let roster = self.disks[&device].roster(line.topic_id, &self.statements);
        let roster = roster.expect("it has a line");
        let title = self.title(line.topic_id);
        let removals = roster.removals_of(self.world.peers[&lost]);
        let has_heard = |person: Person| {
            let mut removals = removals.iter();
            removals.len() == 0 || removals.any(|id| self.received.contains(&(person, *id)))
        };
        let heard = line
            .heard
            .iter()
            .map(|one| self.world.person_of(one.pubkey));
        let heard: Vec<Person> = heard.filter(|one| *one != device.person).collect();
        // After a theft, somebody whose other device has not answered counts as unheard.
        let mut answered = line.heard.iter().chain(&line.unheard);
        let has_witness = answered.any(|one| {
            let person = self.world.person_of(one.pubkey);
            person != device.person && has_heard(person)
        });
        ensure!(
            5,
            has_witness && heard.iter().all(|one| has_heard(one)),
            "{device} ticks {title} for {heard:?}, who have not heard of {lost}"
        );
        // A device can tell the age of a removal only by its own clock.
        let minutes = World::minutes_at(self.world.now_at(device));
        let is_recent = !self.model.devices[&lost].is_gone
            || minutes < self.removed_at[&lost] + UNHEARD_MINUTES;
        for (person, author) in &self.world.authors {
            let mut places = roster.state.places_of(*author);
            let is_in = *person != device.person && places.any(|it| roster.counts(it.member));
            ensure!(
                5,
                !(is_in && is_recent && line.state() == LineState::Done) || has_heard(person),
                "{device} does not name {person}, who has not heard of {lost} in {title}"
            );
        }
        Ok(())
    }

    /// Invariant 17: if a stolen device has got a new post of a group, whoever can know of the theft says so.
    pub(super) async fn check_leaks_are_told(&mut self, posts: &[Vec<EventId>]) -> Checked {
        let mut findings = Vec::new();
        for thief in self.world.devices() {
            let reporters = self.reporters_of(thief);
            for (group, posts) in self.meetings.groups.iter().zip(posts) {
                let reads = |id: &EventId| self.disks[&thief].has_post(group.topic, *id);
                if !reporters.is_empty() && posts.iter().any(reads) {
                    let lines = self.check_lines(thief, group, &reporters).await?;
                    let warnings = self.check_warnings(thief, group).await?;
                    let has_left = |one: &Device| {
                        let Disk { logs, joined, .. } = &self.disks[one];
                        logs.contains_key(&group.topic) && !joined.contains(&group.topic)
                    };
                    let limit = if reporters.iter().any(has_left) {
                        Limit::LeftTopic
                    } else {
                        Limit::UnknownTopic
                    };
                    let has_moved = reporters
                        .iter()
                        .any(|one| self.has_moved_from(*one, group.topic));
                    ensure!(
                        17,
                        lines + warnings > 0 || !has_moved,
                        "{thief} reads {}, from which its person has moved, and nobody is told",
                        self.title(group.topic)
                    );
                    findings.push((thief, group.topic, (lines + warnings == 0).then_some(limit)));
                }
            }
        }
        for (thief, topic, limit) in findings {
            match limit {
                Some(limit) => self.record_limit(limit, &thief.to_string(), topic),
                None => self.tally.add(Finding::LeakTold),
            }
        }
        Ok(())
    }

    /// The honest devices that know that this one is lost. A copy is known with the devices that it may
    /// come from.
    fn reporters_of(&self, thief: Device) -> Vec<Device> {
        let sources = self.model.devices_of(thief.person).filter(|(one, state)| {
            if thief.is_made_by_thief() {
                state.is_stolen && !one.is_made_by_thief()
            } else {
                *one == thief
            }
        });
        let sources: BTreeSet<Device> = sources.map(|(one, _)| one).collect();
        let mut devices = self.present_devices();
        devices.retain(|one| {
            one.person == thief.person && self.model.devices[one].has_removed.is_superset(&sources)
        });
        devices
    }

    /// Returns how many of the person's devices had to show an open line.
    async fn check_lines(
        &self,
        thief: Device,
        group: &Group,
        knowing: &[Device],
    ) -> Checked<usize> {
        // A device that is out hears nothing of a later `Join`.
        let has_thief_joined = self
            .topic_with(group.topic)
            .is_some_and(|topic| self.model.has_thief_joined(thief.person, topic));
        let mut shown = 0;
        for &device in knowing {
            let is_inside = |one: &Device| group.devices.contains(one);
            let is_elsewhere = self.meetings.group_of(device, group.topic).is_some();
            let disk = &self.disks[&device];
            let has_topic =
                disk.joined.contains(&group.topic) && disk.logs.contains_key(&group.topic);
            let mut paired = knowing.iter().filter(|one| is_inside(one));
            let can_know = if has_topic {
                is_inside(&device) || !(is_elsewhere || has_thief_joined)
            } else {
                paired.any(|one| self.model.sync_together(device, *one))
            };
            if !can_know && !self.has_moved_from(device, group.topic) {
                continue;
            }
            let checklist = self.checklist(device).await;
            let mut lines = checklist.all_lines();
            let is_open = lines.any(|line| line.topic_id == group.topic && line.is_open());
            if !can_know {
                shown += usize::from(is_open);
                continue;
            }
            ensure!(
                17,
                is_open || checklist.unpaired.contains(&self.world.peers[&thief]),
                "{thief} reads {}, and the checklist of {device} does not say so",
                self.title(group.topic)
            );
            shown += 1;
        }
        Ok(shown)
    }

    /// Returns how many devices of other members had to warn.
    async fn check_warnings(&self, thief: Device, group: &Group) -> Checked<usize> {
        let peer = self.world.peers[&thief];
        let mut shown = 0;
        for &device in group
            .devices
            .iter()
            .filter(|one| one.person != thief.person)
        {
            let disk = &self.disks[&device];
            let mut others = disk.joined.iter().filter(|id| **id != group.topic);
            let has_heard = others.any(|id| {
                let roster = disk.roster(*id, &self.statements);
                roster.is_some_and(|roster| !roster.removals_of(peer).is_empty())
            });
            if has_heard {
                let mut warnings = self.checklist(device).await.still_in.into_iter();
                ensure!(
                    17,
                    warnings.any(|one| (one.topic_id, one.peer_id) == (group.topic, peer)),
                    "{thief} reads {}, and {device} does not warn of it",
                    self.title(group.topic)
                );
                shown += 1;
            }
        }
        Ok(shown)
    }
}
