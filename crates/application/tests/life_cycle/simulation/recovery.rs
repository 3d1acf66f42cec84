//! The end of a run: the thieves stop, and each person does what their checklist says (invariant 7).

use kukuri_application::views::{ChecklistLine, Cure, RemadeView, Replacement};

use super::{shifts::Errand, *};
use crate::acts::{NAMES, PEOPLE, TOPICS};

const ROUNDS: usize = 5;

/// A request to somebody who is away, and their answer, each wait for a turn.
const ROUNDS_IN_SHIFTS: usize = 7;

/// What a person's main device showed at the end of their last turn.
struct Ending {
    device: Device,
    /// Each line with the device on which its steps are taken, and the limit that would keep it open.
    lines: Vec<(Device, ChecklistLine, Option<Limit>)>,
    /// The working talks with each person.
    talks: BTreeMap<Person, BTreeSet<TopicId>>,
}

impl Simulation {
    pub(super) async fn recover(&mut self, shifts: Option<[Person; 2]>) -> Checked {
        // Each turn names who comes and who goes.
        let (turns, rounds) = match shifts {
            Some([one, other]) => (
                vec![Some([one, other]), Some([other, one])],
                ROUNDS_IN_SHIFTS,
            ),
            None => (vec![None], ROUNDS),
        };
        let takes_shifts = |person: &Person| shifts.is_some_and(|both| both.contains(person));
        self.model.away.retain(takes_shifts);
        for &turn in &turns {
            if let Some(turn) = turn {
                self.change_shift(turn).await?;
            }
            for person in self.present_people() {
                self.remove_lost_devices(person).await?;
            }
            self.step("settle".to_owned()).await?;
        }
        let mut endings = BTreeMap::new();
        for _ in 0..rounds {
            let mut has_acted = false;
            for &turn in &turns {
                has_acted |= self.take_turn(turn).await?;
                for device in self.main_devices() {
                    endings.insert(device.person, self.read_ending(device).await);
                }
            }
            if !has_acted {
                break;
            }
        }
        let endings = Vec::from_iter(endings.into_values());
        for (at, line, limit) in endings.iter().flat_map(|ending| &ending.lines) {
            match (line.is_open(), limit) {
                (false, _) => self.tally.add(Finding::ShutOut),
                (true, Some(limit)) => self.record_limit(*limit, &at.to_string(), line.topic_id),
                (true, None) => ensure!(7, false, "the checklist of {at} still has {line:?}"),
            }
        }
        check_one_talk(&endings)?;
        for device in self.main_devices() {
            self.follow_backup_line(device).await?;
        }
        for (at, line, _) in endings.iter().flat_map(|ending| &ending.lines) {
            if !line.is_open() {
                self.try_earlier_tickets(*at, line.topic_id).await?;
            }
        }
        Ok(())
    }

    /// The last line of a checklist is ticked only if a backup has the keys, and a backup ticks it.
    async fn follow_backup_line(&mut self, device: Device) -> Checked {
        match self.checklist(device).await.is_backed_up {
            Some(false) => {
                let backup = self.unused_backup_number();
                self.step(format!("{device} backup {backup}")).await?;
                let is_backed_up = self.checklist(device).await.is_backed_up;
                ensure!(
                    7,
                    is_backed_up == Some(true),
                    "{device} still asks for a backup"
                );
            }
            Some(true) => {
                let disk = &self.disks[&device];
                let mut keys = disk.keys.clone();
                keys.retain(|(id, _)| disk.joined.contains(id) && self.topic_with(*id).is_some());
                let mut backups = self.model.backups.iter();
                let has_all = |id: &u32| self.backups[id].keys.is_superset(&keys);
                ensure!(
                    5,
                    backups.any(|(id, (by, _))| *by == device && has_all(id))
                        || self.auto_backups.is_unfinished(device),
                    "{device} says that a backup has its keys, and none has"
                );
            }
            None => {}
        }
        Ok(())
    }

    /// Those who are present follow their checklists. Returns whether anybody had something to do.
    async fn take_turn(&mut self, shift: Option<[Person; 2]>) -> Checked<bool> {
        let mut had_errands = false;
        if let Some(shift) = shift {
            self.change_shift(shift).await?;
            had_errands = self.run_errands().await?;
        }
        let steps = self.trace.len();
        for person in self.present_people() {
            if let Some(device) = self.main_device(person) {
                self.follow_checklist(device).await?;
            }
        }
        for device in self.present_devices() {
            self.follow_offers(device).await?;
        }
        for device in self.main_devices() {
            self.answer_new_talks(device).await?;
        }
        let has_acted = self.trace.len() > steps;
        if has_acted {
            self.step("settle".to_owned()).await?;
        }
        Ok(had_errands || has_acted || self.shifts.has_errands())
    }

    async fn read_ending(&self, device: Device) -> Ending {
        let lines = self.lines(device).await.into_iter().map(|(at, line)| {
            let limit = self.limit_of(at, &line);
            (at, line, limit)
        });
        let lines = lines.collect();
        let mut talks = BTreeMap::new();
        for person in PEOPLE.into_iter().filter(|one| *one != device.person) {
            talks.insert(person, self.working_talks(device, person).await);
        }
        Ending {
            device,
            lines,
            talks,
        }
    }

    /// Why nothing can tick an open line. It follows from the disks, whatever a cure has answered.
    fn limit_of(&self, device: Device, line: &ChecklistLine) -> Option<Limit> {
        let id = line.topic_id;
        let absent = self.absent_members(id);
        let limit_of_hearing = |speaker: Device| {
            let limit = if absent.is_empty() {
                Limit::NobodyToHear
            } else {
                Limit::NobodyToCarry
            };
            self.fellows(speaker, id).is_empty().then_some(limit)
        };
        match line.cure {
            // Nobody can remove his profile, or he has come in under the name of another member.
            Cure::KeepRunning if self.names_thief(device, line) => {
                let mut profiles = self.named_profiles(line).into_iter();
                let is_removable = profiles.any(|one| self.remover_of(one, device, id).is_some());
                (!is_removable).then_some(Limit::NobodyToRemove)
            }
            Cure::KeepRunning if line.open_invites.is_some() => match self.revoker(device, id) {
                Some(_) => None,
                None if absent.iter().any(|one| self.can_revoke(*one, id)) => {
                    Some(Limit::NobodyToCarry)
                }
                None => Some(Limit::NobodyToRemove),
            },
            Cure::KeepRunning | Cure::ReturnAsOwner => limit_of_hearing(device),
            Cure::UseFullDevice | Cure::AskAdmin | Cure::AskOwner => match self.remover(device, id)
            {
                // A device that is out can still return with the owner key.
                None if self.disks[&device].has_owner_key(id) => limit_of_hearing(device),
                None if absent
                    .iter()
                    .any(|one| self.can_remove(*one, device.person, id)) =>
                {
                    Some(Limit::NobodyToCarry)
                }
                None => Some(Limit::NobodyToRemove),
                // The owner's return waits for an answer.
                Some(own) if own.person == device.person => limit_of_hearing(own),
                Some(_) => None,
            },
            Cure::FoundAnew if self.is_nobody_there_to_let_in(device, line) => {
                Some(Limit::NobodyToCarry)
            }
            Cure::TalkAnew { .. } | Cure::FoundAnew | Cure::ShutOut => None,
        }
    }

    /// Whether a topic that was made anew waits only for people who are away, and has no other member to let them in.
    fn is_nobody_there_to_let_in(&self, device: Device, line: &ChecklistLine) -> bool {
        let Some(Replacement::Remake { remade: Some(made) }) = &line.replacement else {
            return false;
        };
        let mut missing = made
            .missing
            .iter()
            .map(|one| self.world.person_of(one.pubkey));
        !made.missing.is_empty()
            && missing.all(|person| self.model.away.contains(person))
            && self.fellows(device, made.topic_id).is_empty()
    }

    /// Performs an act that the script does not contain. Returns whether it succeeded. The command of
    /// somebody who is away waits for their turn.
    pub(super) async fn step(&mut self, line: String) -> Checked<bool> {
        if matches!(Act::parse(&line), Some(Act::Run(device, ..)) if self.model.is_away(device)) {
            self.shifts.postpone(Errand::Step(line));
            return Ok(false);
        }
        let index = self.trace.len();
        let performed = Box::pin(self.perform(&line)).await;
        self.trace[index].insert_str(0, "#   ");
        performed.map(|()| self.is_done)
    }

    fn present_people(&self) -> Vec<Person> {
        let people = PEOPLE.into_iter();
        people
            .filter(|one| !self.model.away.contains(one))
            .collect()
    }

    /// The device at which a person works through the checklist.
    fn main_device(&self, person: Person) -> Option<Device> {
        let honest = self
            .model
            .devices_of(person)
            .filter(|(_, one)| one.is_honest());
        let rank = |(device, state): &(Device, &crate::model::DeviceState)| {
            (
                !self.model.absent.contains(device),
                state.is_reliable(),
                state.may_pair(),
                state.has_removed.len(),
            )
        };
        honest.max_by_key(rank).map(|(device, _)| device)
    }

    /// Those of the people who are present.
    fn main_devices(&self) -> Vec<Device> {
        let people = self.present_people().into_iter();
        people.filter_map(|one| self.main_device(one)).collect()
    }

    /// The lines that a device shows, each with the device on which its steps are taken.
    async fn lines(&self, device: Device) -> Vec<(Device, ChecklistLine)> {
        let checklist = self.checklist(device).await;
        let mut lines = Vec::from_iter(checklist.lines.into_iter().map(|line| (device, line)));
        for paired in checklist.elsewhere {
            let at = self
                .world
                .device_at(paired.peer_id)
                .expect("it has written");
            let mut theirs = self.checklist(at).await.lines;
            theirs.retain(|line| paired.lines.iter().any(|it| it.topic_id == line.topic_id));
            lines.extend(theirs.into_iter().map(|line| (at, line)));
        }
        lines
    }

    async fn remove_lost_devices(&mut self, person: Person) -> Checked {
        if self.main_device(person).is_none() {
            let mut backups = self.model.backups.iter().rev();
            let backup = backups.find(|(_, (by, state))| by.person == person && !state.is_stolen);
            let mut free = NAMES.iter().map(|name| Device { person, name });
            let free = free.find(|device| !self.model.devices.contains_key(device));
            if let (Some((backup, _)), Some(free)) = (backup, free) {
                self.step(format!("{free} restore {backup}")).await?;
            }
        }
        let Some(device) = self.main_device(person) else {
            return Ok(());
        };
        let lost = self.model.devices_of(person).filter(|(one, state)| {
            let is_known = self.model.devices[&device].has_removed.contains(one);
            !state.is_honest() && !one.is_made_by_thief() && !is_known
        });
        for lost in lost.map(|(one, _)| one).collect::<Vec<_>>() {
            self.step(format!("{device} remove-device {}", lost.name))
                .await?;
        }
        Ok(())
    }

    /// The first step of a checklist: each device that is not paired is paired again or removed.
    async fn pair_again(&mut self, device: Device) -> Checked {
        for peer in self.checklist(device).await.unpaired {
            // Otherwise it is the guest of a pairing that broke off.
            let Some(other) = self.world.device_at(peer) else {
                continue;
            };
            let is_honest = self.model.devices[&other].is_honest();
            if is_honest && self.model.is_away(other) {
                continue;
            }
            let line = if is_honest {
                format!("{device} pair {} full", other.name)
            } else {
                format!("{device} remove-device {}", other.name)
            };
            self.step(line).await?;
        }
        Ok(())
    }

    async fn follow_checklist(&mut self, device: Device) -> Checked {
        self.pair_again(device).await?;
        // Another device of the person may have reported the theft.
        for at in self.present_devices() {
            if at.person == device.person {
                for line in self.checklist(at).await.lines {
                    self.phone_newcomers(at, &line).await?;
                }
            }
        }
        let mut lines = self.lines(device).await;
        lines.retain(|(_, line)| line.is_open());
        // A new request must not go through a topic that the thief can still read.
        lines.sort_by_key(|(_, line)| matches!(line.cure, Cure::TalkAnew { .. }));
        for (at, line) in lines {
            self.cure(at, line).await?;
        }
        Ok(())
    }

    /// The user has an admin remove the thief's profiles, and gives the all-clear if nobody else is a thief.
    async fn phone_newcomers(&mut self, device: Device, line: &ChecklistLine) -> Checked {
        let id = line.topic_id;
        for profile in self.named_profiles(line) {
            if let Some((admin, topic)) = self
                .remover_of(profile, device, id)
                .zip(self.topic_with(id))
            {
                self.step(format!("{admin} remove {topic} {profile}"))
                    .await?;
            }
        }
        if let Some(code) = line
            .all_clear
            .as_ref()
            .filter(|_| !self.names_thief(device, line))
        {
            // The act `all-clear` cannot name a talk that is no longer the live one.
            let client = self.world.start(device).await;
            let cleared = client.give_all_clear(by_id(id), code).await;
            let title = self.title(id);
            self.trace
                .push(format!("#   {device} all-clear {title}  # {cleared:?}"));
        }
        Ok(())
    }

    /// The thief's own profiles among the people whom a line names.
    fn named_profiles(&self, line: &ChecklistLine) -> Vec<Person> {
        let people = line
            .newcomers
            .iter()
            .map(|one| self.world.person_of(one.pubkey));
        people.filter(|one| THIEFS_PROFILES.contains(one)).collect()
    }

    async fn cure(&mut self, device: Device, line: ChecklistLine) -> Checked {
        let id = line.topic_id;
        let person = device.person;
        let topic = self.topic_with(id);
        if line.is_left {
            return self.end_line_of_left_topic(device, id).await;
        }
        if let Some(Replacement::Phone { words, .. }) = &line.replacement
            && let Some(admin) = self.remover(device, id)
            && self.meetings.group_of(device, id).is_some()
            && admin.person != person
        {
            if self.model.is_away(admin) {
                self.shifts.words.insert((device, id), words.clone());
            }
            let place = topic.unwrap_or(person);
            return self
                .step(format!("{admin} confirm {place} {device}"))
                .await
                .map(drop);
        }
        if line.open_invites.is_some() {
            return self.ask_for_revocation(device, id).await;
        }
        match (topic, line.replacement, line.cure) {
            (None, _, Cure::TalkAnew { with }) => {
                self.talk_anew(device, self.world.person_of(with)).await
            }
            (None, _, Cure::UseFullDevice) => {
                let roster = self.disks[&device].roster(id, &self.statements);
                let mut people = roster
                    .iter()
                    .flat_map(|roster| &roster.state.authors)
                    .copied();
                match people.find(|one| *one != self.world.authors[person]) {
                    Some(with) => self.talk_anew(device, self.world.person_of(with)).await,
                    None => Ok(()),
                }
            }
            // A crash has left a talk without its other person.
            (None, _, Cure::FoundAnew) => {
                let client = self.world.start(device).await;
                let left = client.leave(by_id(id)).await;
                ensure!(7, left.is_ok(), "{device} cannot leave: {left:?}");
                Ok(())
            }
            (None, ..) | (_, _, Cure::KeepRunning | Cure::ShutOut) => Ok(()),
            (Some(topic), Some(Replacement::Remake { remade }), _) => {
                self.recreate(device, topic, remade).await
            }
            (Some(topic), _, Cure::FoundAnew) => self.recreate(device, topic, None).await,
            (Some(topic), _, Cure::ReturnAsOwner) => self.return_as_owner(device, topic).await,
            (Some(topic), ..) => self.ask_for_removal(device, topic).await,
        }
    }

    /// The user asks an admin to remove her, if there is one, and ends the line.
    async fn end_line_of_left_topic(&mut self, device: Device, id: TopicId) -> Checked {
        let admin = self
            .remover(device, id)
            .filter(|it| it.person != device.person);
        if let Some((admin, topic)) = admin.zip(self.topic_with(id)) {
            self.step(format!("{admin} remove {topic} {}", device.person))
                .await?;
        }
        let ended = self.world.start(device).await.end_line(by_id(id)).await;
        ensure!(7, ended.is_ok(), "{device} cannot end a line: {ended:?}");
        self.trace
            .push(format!("#   {device} ends the line of {}", self.title(id)));
        Ok(())
    }

    /// Accepts the talks that others' nodes have begun anew, if an honest device shows the same words.
    async fn answer_new_talks(&mut self, device: Device) -> Checked {
        let client = self.world.start(device).await;
        for request in client.requests().await.expect("the node answers") {
            let Some(words) = request.anew_words else {
                continue;
            };
            let person = self.world.person_of(request.by.pubkey);
            let mut is_genuine = false;
            for asker in self
                .present_devices()
                .into_iter()
                .filter(|one| one.person == person)
            {
                let mut talks = self
                    .topics(asker)
                    .await
                    .into_iter()
                    .filter_map(|view| view.talk);
                is_genuine |= talks.any(|talk| talk.words.as_ref() == Some(&words));
            }
            if is_genuine {
                self.step(format!("{device} talk {person}")).await?;
            }
        }
        Ok(())
    }

    async fn ask_for_revocation(&mut self, device: Device, id: TopicId) -> Checked {
        let Some(admin) = self.revoker(device, id) else {
            return Ok(());
        };
        let mut views = self.topics(device).await.into_iter();
        let talk = views.find(|view| view.id == id).and_then(|view| view.talk);
        let with = talk.map(|talk| self.world.person_of(talk.with.pubkey));
        let partner = with.map(|with| {
            if admin.person == with {
                device.person
            } else {
                with
            }
        });
        if let Some(place) = self.topic_with(id).or(partner) {
            self.step(format!("{admin} revoke {place}")).await?;
        }
        Ok(())
    }

    async fn talk_anew(&mut self, device: Device, with: Person) -> Checked {
        if with == device.person {
            return self.step(format!("{device} note")).await.map(drop);
        }
        self.step(format!("{device} leave-talk {with}")).await?;
        self.step(format!("{device} talk {with}")).await?;
        if let Some(other) = self.main_device(with) {
            self.step(format!("{other} talk {}", device.person)).await?;
        }
        Ok(())
    }

    /// Makes the topic anew, or invites the people who are still missing there.
    async fn recreate(&mut self, device: Device, old: Topic, made: Option<RemadeView>) -> Checked {
        let new = TOPICS
            .into_iter()
            .find(|new| new.strip_prefix("new-") == Some(old));
        let Some(made) = made else {
            // If another device has made it anew, this one only leaves.
            let is_made = match new {
                Some(new) => self.step(format!("{device} recreate {old} {new}")).await?,
                None => false,
            };
            if !is_made {
                self.step(format!("{device} leave {old}")).await?;
            }
            return Ok(());
        };
        // A device that is out, or that no member has answered, cannot know that everybody has come. Its user has to leave.
        if made.missing.is_empty() {
            return self.step(format!("{device} leave {old}")).await.map(drop);
        }
        let new = new.expect("it was made under that name");
        for missing in made.missing {
            let person = self.world.person_of(missing.pubkey);
            match self.main_device(person) {
                Some(guest) => self.hand_ticket(device, guest, new).await?,
                None => drop(self.step(format!("{device} skip {old} {person}")).await?),
            }
        }
        Ok(())
    }

    async fn ask_for_removal(&mut self, device: Device, topic: Topic) -> Checked {
        let Some(remover) = self.remover(device, self.ids[topic]) else {
            return Ok(());
        };
        let person = device.person;
        let roster = self.disks[&remover].roster(self.ids[topic], &self.statements);
        let author = self.world.authors[person];
        if roster.is_some_and(|roster| roster.keys_of(author).next().is_none()) {
            // A device that has left learns nothing later, not even of the removal.
            self.step(format!("{device} leave {topic}")).await?;
        } else if remover.person == person {
            // The user goes to that device, and begins with its own checklist.
            self.pair_again(remover).await?;
            self.return_as_owner(remover, topic).await?;
        } else if self.model.is_away(remover) {
            self.shifts.postpone(Errand::Removal {
                remover,
                device,
                topic,
            });
        } else {
            self.remove_and_invite(remover, device, topic).await?;
        }
        Ok(())
    }

    pub(super) async fn remove_and_invite(
        &mut self,
        remover: Device,
        device: Device,
        topic: Topic,
    ) -> Checked {
        let removal = format!("{remover} remove {topic} {}", device.person);
        if self.step(removal).await? {
            self.hand_ticket(remover, device, topic).await?;
        }
        Ok(())
    }

    /// An owner knows whether she has ever had a guest.
    async fn return_as_owner(&mut self, device: Device, topic: Topic) -> Checked {
        self.step(format!("{device} return {topic}")).await?;
        if !self.has_guests(topic) {
            self.step(format!("{device} return-alone {topic}")).await?;
        }
        Ok(())
    }

    async fn hand_ticket(&mut self, from: Device, to: Device, topic: Topic) -> Checked {
        let ticket = self.tickets.keys().max().map_or(1, |last| last + 1);
        let invite = format!("{from} invite {topic} {ticket} once 7");
        if self.step(invite).await? {
            self.step(format!("{to} accept {ticket}")).await?;
        }
        Ok(())
    }

    /// The members whom a device can reach: its group, or if it is out, those that its log names.
    fn reachable(&self, device: Device, id: TopicId) -> Vec<Device> {
        if let Some(group) = self.meetings.group_of(device, id) {
            return group.devices.clone();
        }
        let roster = self.disks[&device].roster(id, &self.statements);
        let groups = self
            .meetings
            .groups
            .iter()
            .filter(|group| group.topic == id);
        let members = groups.flat_map(|group| group.devices.iter().copied());
        let is_named = |one: &Device| {
            roster
                .as_ref()
                .is_some_and(|it| it.serves(self.world.peers[one]))
        };
        members.filter(is_named).collect()
    }

    /// Those of other people.
    fn fellows(&self, device: Device, id: TopicId) -> Vec<Device> {
        let mut fellows = self.reachable(device, id);
        fellows.retain(|other| other.person != device.person);
        fellows
    }

    /// A member who can remove the keys of the device's person: one in reach, or else one whom those meet in
    /// the other turn.
    fn remover(&self, device: Device, id: TopicId) -> Option<Device> {
        self.remover_of(device.person, device, id)
    }

    /// A member whom the user of a device can ask to remove a person.
    fn remover_of(&self, person: Person, device: Device, id: TopicId) -> Option<Device> {
        let mut members = self.list_askable(device, id).into_iter();
        members.find(|member| self.can_remove(*member, person, id))
    }

    /// The members whom the user of a device can ask. A limited device sends its user to a full one, even if it has
    /// the owner key, so those with a member key come first.
    fn list_askable(&self, device: Device, id: TopicId) -> Vec<Device> {
        let mut members = self.reachable(device, id);
        members.extend(self.carried_to(&members, id));
        members.sort_by_cached_key(|member| {
            let disk = &self.disks[member];
            let roster = disk.roster(id, &self.statements).expect("it is a member");
            !disk.member_keys(id).any(|key| roster.counts(key))
        });
        members
    }

    /// A member who can revoke the invites.
    fn revoker(&self, device: Device, id: TopicId) -> Option<Device> {
        let mut members = self.list_askable(device, id).into_iter();
        members.find(|member| self.can_revoke(*member, id))
    }

    fn can_revoke(&self, member: Device, id: TopicId) -> bool {
        let disk = &self.disks[&member];
        let roster = disk.roster(id, &self.statements).expect("it is a member");
        disk.has_owner_key(id) || disk.member_keys(id).any(|key| roster.is_admin(key))
    }

    /// Whether a member can remove the keys of a person: with the owner key, or as an admin if that person is none.
    fn can_remove(&self, member: Device, person: Person, id: TopicId) -> bool {
        let disk = &self.disks[&member];
        let roster = disk.roster(id, &self.statements).expect("it is a member");
        let mut keys = roster.keys_of(self.world.authors[person]);
        let is_admin = keys.any(|key| roster.state.members[&key].is_admin);
        let has_admin_key = disk.member_keys(id).any(|key| roster.is_admin(key));
        disk.has_owner_key(id) || (has_admin_key && !is_admin)
    }

    /// Whether anybody but its founder has ever asked to join a topic.
    fn has_guests(&self, topic: Topic) -> bool {
        let founder = self.model.topics[topic].founder;
        let mut others = PEOPLE.into_iter().filter(|one| *one != founder);
        others.any(|one| self.model.has_come(one, topic))
    }
}

/// Two people have at most one talk between them that either takes for live.
fn check_one_talk(endings: &[Ending]) -> Checked {
    for (index, one) in endings.iter().enumerate() {
        for other in &endings[..index] {
            let theirs = &other.talks[one.device.person];
            let count = one.talks[other.device.person].union(theirs).count();
            ensure!(
                7,
                count <= 1,
                "{} and {} have {count} live talks",
                one.device,
                other.device
            );
        }
    }
    Ok(())
}
