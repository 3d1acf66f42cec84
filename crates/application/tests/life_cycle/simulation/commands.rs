//! Runs a user's command on a device, and tells the model.

use kukuri_application::{
    Client,
    testing::pairing::LinkFault,
    views::{BrowserView, DeviceKind, MoveOfferView, Replacement, SyncView},
};
use kukuri_domain::{UnixMs, roster};
use tokio::{task::yield_now, time::timeout};

use super::*;
use crate::{
    acts::{Command, FAKE_TOPIC, MailboxChoice, Mode},
    model::Verdict,
    world::topic_name,
};

/// How long a command waits for other members. A node that was started for it then ends.
pub(super) const PATIENCE: Duration = Duration::from_secs(3);

/// A command whose process has crashed may never return.
const HANGS_AFTER: Duration = Duration::from_secs(120);

/// The time that `sync` gets.
const SYNC_MS: u64 = 20_000;

const DAY_MS: u64 = 24 * 60 * 60_000;

/// What the model needs from the answer to a command.
enum Answer {
    Nothing,
    Topic(TopicId),
    /// A new topic, and the people who were sent an invite.
    Founded(TopicId, Vec<Person>),
    /// A post, or a write to an entry.
    Event(EventId),
    Synced(Vec<SyncView>),
    Moved(Box<MoveOfferView>),
    SignedOut(Box<BrowserView>),
}

impl Simulation {
    pub(super) async fn run(
        &mut self,
        device: Device,
        mode: Mode,
        command: Command,
    ) -> Checked<Outcome> {
        if !self.is_possible(device, command) {
            return Ok(Outcome::Skipped);
        }
        let is_brief = self.world.client(device).is_none();
        let client = self.world.start(device).await;
        let outcome = match command {
            Command::RemoveNamed(meant) => self.remove_named(device, &client, mode, meant).await?,
            Command::Pair(guest, kind) => self.pair(device, &client, mode, guest, kind).await?,
            Command::AutoBackup(id) => self.begin_auto_backups(device, &client, id).await?,
            Command::SwitchBackups(switch) => self.switch_backups(device, &client, switch).await?,
            Command::Backup(id) => self.back_up(device, id).await?,
            Command::Unseal => self.use_sealed_tickets(device, &client).await?,
            Command::Attach(destination, ..)
            | Command::Put(destination, ..)
            | Command::Sync(destination)
            | Command::Revoke(destination)
            | Command::AllClear(destination)
            | Command::Read(destination)
            | Command::Mailbox(destination, _)
                if self.id_of(device, destination).await.is_err() =>
            {
                Outcome::Skipped
            }
            _ => self.request(device, &client, mode, command).await?,
        };
        if is_brief || matches!(mode, Mode::Crash(_)) {
            self.world.stop(device).await;
        }
        Ok(outcome)
    }

    fn is_possible(&self, device: Device, command: Command) -> bool {
        let state = &self.model.devices[&device];
        let is_possible = match command {
            Command::Create(topic) | Command::CreateFrom(topic, _) => {
                !self.ids.contains_key(topic) && !state.is_stolen
            }
            Command::Recreate(_, new) => {
                !self.ids.contains_key(new) && state.is_stolen == (new == FAKE_TOPIC)
            }
            Command::RecreateAgain(new) => self.has_recreated(device, new),
            Command::Unseal => state.is_stolen,
            // People invite only those whom they know.
            Command::InvitePerson(_, person) => {
                person != device.person && (state.is_stolen || !THIEFS_PROFILES.contains(&person))
            }
            Command::Invite { ticket, .. } => !self.tickets.contains_key(&ticket),
            Command::Accept(ticket) | Command::Force(ticket) => {
                self.tickets.contains_key(&ticket)
                    && !(state.is_stolen && self.is_kept_from_thieves(ticket))
            }
            Command::AcceptFrom(ticket, poser) => {
                self.admissions.is_kept(ticket) && self.world.machines.contains_key(&poser)
            }
            Command::Share(_, ticket) => {
                self.tickets.contains_key(&ticket) && !self.is_kept_from_thieves(ticket)
            }
            Command::Use(ticket) => self.has_read_ticket(device, ticket),
            Command::RemoveBrowser => self.browsers.contains_key(&device),
            Command::Move(new) => self.moves.old_of(new).is_some(),
            Command::Attach(_, file, _) | Command::Put(_, _, file, _) => {
                !self.numbered_files.contains_key(&file)
            }
            Command::Fetch(file)
            | Command::Keep(file)
            | Command::Delete(file)
            | Command::Edit(file)
            | Command::Forget(file) => self.numbered_files.contains_key(&file),
            Command::Talk(person)
            | Command::Remove(_, person)
            | Command::RemoveSince(_, person) => person != device.person,
            Command::Confirm(_, asker) => {
                let has_phoned = self.shifts.words.keys().any(|(one, _)| *one == asker);
                asker.person != device.person && (self.world.client(asker).is_some() || has_phoned)
            }
            Command::ImportOwner(topic) => {
                self.owner_files.contains_key(&(topic, state.is_stolen))
                    && (self.model.topics[topic].founder == device.person
                        || THIEFS_PROFILES.contains(&device.person))
            }
            Command::Pair(guest, _) => {
                let used = self.model.devices.get(&guest);
                let is_stolen = used.map_or(guest.is_made_by_thief(), |used| used.is_stolen);
                guest != device
                    && is_stolen == state.is_stolen
                    && used.is_none_or(|used| !used.is_gone)
            }
            Command::Backup(id) => !self.backups.contains_key(&id),
            Command::AutoBackup(id) => {
                !self.backups.contains_key(&id) && !self.auto_backups.were_on(device)
            }
            Command::SwitchBackups(_) => self.auto_backups.were_on(device),
            Command::RemoveDevice(other) | Command::RemoveNamed(other) => {
                other != device && self.world.peers.contains_key(&other)
            }
            Command::Rename(other, _) => self.world.peers.contains_key(&other),
            _ => true,
        };
        let has_topic = topic_of(command).is_none_or(|topic| self.ids.contains_key(topic));
        let has_person = person_of(command).is_none_or(|it| self.world.authors.contains_key(it));
        is_possible && has_topic && has_person && (state.is_honest() || state.is_stolen)
    }

    /// Removes the device that has the name of the one which the user means, or else that one.
    async fn remove_named(
        &mut self,
        device: Device,
        client: &Client,
        mode: Mode,
        meant: Device,
    ) -> Checked<Outcome> {
        let mut listed = client
            .own_devices()
            .await
            .expect("it answers")
            .devices
            .into_iter();
        let named = listed.find(|it| !it.is_this && it.name.as_deref() == Some(meant.name));
        let named = named.and_then(|it| self.world.device_at(it.peer_id));
        let removal = Command::RemoveDevice(named.unwrap_or(meant));
        let outcome = self.request(device, client, mode, removal).await?;
        if matches!(outcome, Outcome::Done) {
            self.promise.told.insert((device, meant));
        }
        Ok(outcome)
    }

    async fn request(
        &mut self,
        device: Device,
        client: &Client,
        mode: Mode,
        command: Command,
    ) -> Checked<Outcome> {
        let store = self.world.machines[&device].profile.store();
        finish_ready_work().await;
        let disk = self.read_disk(device).await;
        let standings = self.standings(device).await;
        let files = self.files.clone();
        if let Command::InvitePerson(topic, person) = command {
            self.record_personal_invite(device, topic, person);
        }
        let spared = match command {
            Command::Remove(topic, person) => self.find_spared(device, topic, person),
            _ => None,
        };
        if let Mode::Crash(writes) = mode {
            store.crash_after(writes);
        }
        let answer = timeout(
            HANGS_AFTER,
            Box::pin(self.send(device, client, mode, command)),
        )
        .await;
        let has_failed_to_write = store.has_crashed();
        ensure!(
            6,
            answer.is_ok() || has_failed_to_write,
            "the command hangs"
        );
        let answer = answer.unwrap_or_else(|_| Err(Failure::closed()));
        if answer.is_err() && !has_failed_to_write {
            self.check_refusal(device, &disk, &standings).await?;
        }
        if let Ok(Answer::Synced(views)) = &answer {
            self.check_synced(device, &disk, views).await?;
        }
        let after = self.read_disk(device).await;
        self.record_thiefs_writes(device, &disk, &after);
        match (command, &answer) {
            (Command::Stay(topic), Ok(_)) => self.record_stay(device, self.ids[topic], &after),
            (Command::Move(new), Ok(Answer::Moved(offer))) => {
                self.check_move(device, new, offer).await?;
            }
            (_, Ok(Answer::SignedOut(view))) => {
                self.check_signed_out(device, view, (&disk, &after)).await?;
            }
            _ => {}
        }
        if answer.is_ok() {
            self.record_statements(device, command, &disk, &after);
            if let Command::Resend(topic) = command {
                self.check_resent(device, topic, &disk, &after)?;
            }
        }
        if mode == Mode::Twice && answer.is_ok() {
            self.repeat(device, client, command).await?;
        }
        sleep(PATIENCE).await;
        let is_crash = store.has_crashed();
        let outcome = match answer {
            Err(failure) if !is_crash => {
                // What was refused has deleted and overwritten nothing.
                self.files = files;
                return Ok(Outcome::Refused(failure));
            }
            _ if is_crash => Outcome::Crashed,
            _ => Outcome::Done,
        };
        self.tell_model(device, command, answer.ok().filter(|_| !is_crash), &disk)
            .await;
        self.record_report(device, &after);
        if let (Command::Remove(topic, person), Some(before)) = (command, spared) {
            self.check_others_are_spared(topic, person, &before).await?;
        }
        if !is_crash {
            self.check_heard(device).await?;
        }
        Ok(outcome)
    }

    /// Records what a command that succeeded has written.
    fn record_statements(&mut self, by: Device, command: Command, before: &Disk, after: &Disk) {
        for &id in after.logs.keys() {
            let news = after.news(before, id, &self.statements);
            let news = Vec::from_iter(news.into_iter().filter(|id| self.is_written_by(by, *id)));
            let peer = self.world.peers[&by];
            let is_served = |disk: &Disk| {
                let roster = disk.roster(id, &self.statements);
                roster.is_some_and(|roster| roster.serves(peer))
            };
            let must_call = match command {
                Command::RemoveDevice(_) => !news.is_empty(),
                Command::ImportOwner(_) => is_served(after) && !is_served(before),
                _ => false,
            };
            if must_call {
                self.record_call(by, id, (before, after), self.world.now_at(by));
            }
            let topic = topic_of(command).filter(|topic| self.ids[topic] == id);
            if let Some(topic) = topic.filter(|_| is_news(command) && !news.is_empty()) {
                if matches!(command, Command::Invite { .. }) {
                    news.iter().for_each(|id| self.bar(by, topic, *id));
                }
                self.news.insert((by, topic), news);
            }
        }
    }

    /// Whether a statement that has come during a command is the work of that command. While it waits, other
    /// devices may send theirs, and the node may begin an epoch.
    fn is_written_by(&self, device: Device, id: EventId) -> bool {
        let is_epoch = matches!(self.statements.get(id).act(), roster::Act::Epoch { .. });
        let mut logs = self.disks.values().flat_map(|disk| disk.logs.values());
        !is_epoch && self.is_signed_on(device, id) && !logs.any(|log| log.contains(&id))
    }

    /// Whether the device has the key that signed a statement, or may have: the owner key has no name here.
    fn is_signed_on(&self, device: Device, id: EventId) -> bool {
        let signer = self.statements.get(id).by();
        let disk = &self.disks[&device];
        let mut others = self
            .disks
            .iter()
            .filter(|(one, _)| one.person != device.person);
        let has_key = |disk: &Disk| {
            let mut keys = disk.logs.keys().flat_map(|topic| disk.member_keys(*topic));
            keys.any(|key| key.0 == signer.0)
        };
        has_key(disk) || !others.any(|(_, other)| has_key(other))
    }

    /// Invariant 6: a refused command changes a standing only with statements that others have sent.
    async fn check_refusal(
        &mut self,
        device: Device,
        before: &Disk,
        standings: &BTreeMap<TopicId, Option<Standing>>,
    ) -> Checked {
        let now = self.standings(device).await;
        let disk = self.read_disk(device).await;
        for id in standings.keys().chain(now.keys()) {
            let mut new = (&disk.log(*id) - &before.log(*id)).into_iter();
            ensure!(
                6,
                standings.get(id) == now.get(id) || new.any(|id| !self.is_written_by(device, id)),
                "a refusal changed {standings:?} to {now:?}"
            );
        }
        Ok(())
    }

    /// Invariant 6: the same command again writes no statement, makes no key and joins no topic.
    async fn repeat(&mut self, device: Device, client: &Client, command: Command) -> Checked {
        finish_ready_work().await;
        let before = self.read_disk(device).await;
        // It may be refused or do nothing.
        let _ = Box::pin(self.send(device, client, Mode::Once, command)).await;
        let after = self.read_disk(device).await;
        let is_equal = (&before.keys, &before.joined) == (&after.keys, &after.joined);
        let new = after
            .logs
            .keys()
            .flat_map(|id| &after.log(*id) - &before.log(*id));
        let written = Vec::from_iter(new.filter(|id| self.is_written_by(device, *id)));
        ensure!(
            6,
            is_equal && written.is_empty(),
            "the repeated command changed keys, topics or a log"
        );
        Ok(())
    }

    async fn send(
        &mut self,
        device: Device,
        client: &Client,
        mode: Mode,
        command: Command,
    ) -> Result<Answer, Failure> {
        let id = |topic| by_id(self.ids[topic]);
        let is_stolen = self.model.devices[&device].is_stolen;
        match command {
            Command::Create(topic) => {
                return Ok(Answer::Topic(
                    client.create_private(topic_name(topic)).await?.id,
                ));
            }
            Command::CreateFrom(topic, from) => {
                let name = topic_name(topic);
                let nobody = Vec::new();
                let founded = client
                    .create_from(name, id(from), nobody, None, None)
                    .await?;
                let invited = founded.invited.iter();
                let invited = invited.map(|one| self.world.person_of(one.author.pubkey));
                return Ok(Answer::Founded(founded.topic.id, invited.collect()));
            }
            Command::Recreate(old, _) => {
                let remade = client.remake(id(old), None, None).await?;
                return Ok(Answer::Topic(remade.topic_id));
            }
            Command::RecreateAgain(new) => {
                let old = self.moves.old_of(new).expect("it was recreated");
                client.remake(id(old), None, None).await?;
            }
            Command::Timer(topic, days) => drop(client.set_timer(id(topic), days * DAY_MS).await?),
            Command::Stay(topic) => drop(client.stay(id(topic)).await?),
            Command::InvitePerson(topic, person) => {
                let author = self.world.authors[person];
                client.invite_person(id(topic), author).await?;
            }
            Command::Write(topic, key, times) => {
                self.write_values(device, client, topic, key, times).await?;
            }
            Command::Unset(topic, key) => self.delete_value(device, client, topic, key).await?,
            Command::Photo(topic) => self.set_photo(device, client, topic).await?,
            Command::Move(new) => {
                let offer = client.move_offer(id(new)).await?;
                client.move_topic(id(new)).await?;
                return Ok(Answer::Moved(Box::new(offer)));
            }
            Command::Skip(topic, person) => {
                let author = self.world.authors[person];
                client.skip_member(id(topic), author).await?;
            }
            Command::Invite {
                topic,
                ticket,
                once,
                days,
            } => {
                let until = (days > 0).then(|| UnixMs(self.world.now().0 + days * DAY_MS));
                let topic = id(topic);
                let made = if mode == Mode::Browser {
                    self.invite_in_browser(device, client, ticket, (topic, once, until))
                        .await?
                } else {
                    client.invite(topic, once, until).await?
                };
                self.record_ticket(device, ticket, made).await;
            }
            Command::Revoke(destination) => {
                let topic = self.id_of(device, destination).await?;
                client.revoke(by_id(topic), None, None).await?;
            }
            Command::AllClear(destination) => {
                let topic = self.id_of(device, destination).await?;
                let mut lines = self.checklist(device).await.lines.into_iter();
                let line = lines.find(|line| line.topic_id == topic);
                let code = line.and_then(|it| it.all_clear).unwrap_or_default();
                client.give_all_clear(by_id(topic), &code).await?;
            }
            Command::Share(destination, ticket) => {
                self.share_ticket(device, client, destination, ticket)
                    .await?
            }
            Command::Note => {
                let text = format!("note {}", self.trace.len());
                self.write_note(device, client, text).await?;
            }
            Command::RemoveBrowser => {
                let view = self.remove_browser(device, client).await?;
                return Ok(Answer::SignedOut(Box::new(view)));
            }
            Command::Accept(ticket) | Command::Use(ticket) => {
                client.accept(&self.tickets[&ticket].text).await?;
            }
            Command::AcceptFrom(ticket, poser) => {
                self.accept_from_poser(device, client, ticket, poser)
                    .await?;
            }
            Command::Force(ticket) => {
                self.meetings.forgers.insert(device);
                Safeguard::turn_off(self.off.into_iter().chain([Safeguard::HoldBackJoins]));
                let accepted = client.accept(&self.tickets[&ticket].text).await;
                Safeguard::turn_off(self.off);
                accepted?;
                // The node reads its log anew when it starts.
                self.world.stop(device).await;
            }
            Command::AcceptInvite(topic) => {
                let mut inbox = client.requests().await?.into_iter();
                // A thief can send an invite under the same name. The user compares the words.
                let disk = self.read_disk(device).await;
                let invite = inbox.find(|one| {
                    let sealed = disk.sealed.get(&one.id);
                    let ticket = sealed.and_then(|it| self.open_ticket(device, it));
                    ticket.is_some_and(|(to, _)| to == self.ids[topic])
                });
                let invite = invite.ok_or_else(|| Failure::unexpected("no invite has come"))?;
                client.accept_request(invite.id, None).await?;
            }
            Command::Confirm(destination, asker) => {
                let topic = self.id_of(device, destination).await?;
                let mut lines = self.checklist(asker).await.lines.into_iter();
                let line = lines.find(|line| line.topic_id == topic);
                let words = match line.and_then(|it| it.replacement) {
                    Some(Replacement::Phone { words, .. }) => Some(words),
                    _ => self.shifts.words.remove(&(asker, topic)),
                };
                let words =
                    words.ok_or_else(|| Failure::unexpected("the checklist shows no words"))?;
                let author = self.world.authors[asker.person];
                client.confirm_key(by_id(topic), author, &words).await?;
            }
            Command::Mailbox(destination, choice) => {
                self.choose_mailbox(device, client, destination, choice)
                    .await?;
            }
            Command::Post(topic) | Command::PostLong(topic, _) => {
                if self.standing(device, self.ids[topic]).await == Some(Standing::Waiting) {
                    let post = self.post_while_waiting(device, client, topic).await?;
                    return Ok(post.map_or(Answer::Nothing, Answer::Event));
                }
                // The terminal joins what it is told to post to. That must never be a public topic.
                let is_named = self.named.contains(&(device, self.ids[topic]));
                let topic = if is_named && !self.moves.may_rename(topic) {
                    client.join(topic_name(topic)).await?.id
                } else {
                    self.ids[topic]
                };
                let text = match command {
                    Command::PostLong(_, bytes) => &"x".repeat(bytes),
                    _ => USUAL_TEXT,
                };
                let post = client.post(by_id(topic), text).await?;
                return Ok(Answer::Event(post.event.id()));
            }
            Command::Resend(topic) => {
                client.resend(id(topic)).await?;
            }
            Command::Read(destination) => {
                let topic = self.id_of(device, destination).await?;
                self.read_topic(device, client, topic).await?;
            }
            Command::Attach(destination, number, size)
            | Command::Put(destination, _, number, size) => {
                let key = match command {
                    Command::Put(_, key, ..) => Some(key),
                    _ => None,
                };
                let topic = self.id_of(device, destination).await?;
                let event = self.post_file(device, client, topic, key, size).await?;
                self.numbered_files.insert(number, self.files.len() - 1);
                return Ok(Answer::Event(event));
            }
            Command::Delete(number) => self.delete_file(device, client, number).await?,
            Command::Edit(number) => {
                let file = self.file(number);
                client.edit(by_id(file.topic), file.event, "edited").await?;
            }
            Command::Forget(number) => {
                let file = self.file(number);
                self.give_up_files(device, |one| one.id == file.id);
                client.forget_file(by_id(file.topic), file.id).await?;
            }
            Command::Sync(destination) => {
                let topic = by_id(self.id_of(device, destination).await?);
                return Ok(Answer::Synced(client.sync(Some(topic), SYNC_MS).await?));
            }
            Command::Fetch(number) => {
                let file = self.file(number);
                client.fetch_file(by_id(file.topic), file.id).await?;
            }
            Command::Keep(number) => {
                let file = self.file(number);
                client.keep_file(by_id(file.topic), file.id, true).await?;
            }
            Command::Talk(person) => {
                return Ok(Answer::Topic(
                    client.talk(self.world.authors[person]).await?.id,
                ));
            }
            Command::LeaveTalk(person) => {
                for talk in self.live_talks(device, person).await {
                    client.leave(by_id(talk)).await?;
                }
            }
            Command::Admin(topic, person) => {
                client
                    .name_admin(id(topic), self.world.authors[person])
                    .await?
            }
            Command::Remove(topic, person) => {
                client
                    .remove_member(id(topic), self.world.authors[person], None)
                    .await?;
            }
            Command::RemoveSince(topic, person) => {
                let log = self.disks[&device].logs.get(&self.ids[topic]);
                let first = log.and_then(|log| log.first()).copied();
                let author = self.world.authors[person];
                client.remove_member(id(topic), author, first).await?;
            }
            Command::Leave(topic) if mode == Mode::Browser => {
                let topic = id(topic);
                self.leave_in_browser(device, client, topic).await?;
            }
            Command::Leave(topic) => drop(client.leave(id(topic)).await?),
            Command::Erase(topic) => client.erase_topic(id(topic)).await?,
            Command::ExportOwner(topic) => {
                let key = client.owner_key(id(topic)).await?;
                client.forget_owner_key(id(topic)).await?;
                self.owner_files.insert((topic, is_stolen), key);
            }
            Command::ImportOwner(topic) => {
                let key = &self.owner_files[&(topic, is_stolen)];
                client.take_owner_key(id(topic), key).await?;
            }
            Command::Return(topic) => drop(client.return_as_owner(id(topic)).await?),
            Command::ReturnAlone(topic) => {
                self.returns.alone.insert((device, topic));
                client.return_alone(id(topic)).await?;
            }
            Command::RemoveDevice(other) => {
                client
                    .remove_device(self.world.peers[&other], self.loss(&[other]))
                    .await?;
            }
            Command::Rename(other, name) => {
                client
                    .rename_device(Some(self.world.peers[&other]), name)
                    .await?
            }
            Command::SignIn => self.sign_in(device, client).await.map(drop)?,
            Command::Pair(..)
            | Command::RemoveNamed(_)
            | Command::Unseal
            | Command::Backup(_)
            | Command::AutoBackup(_)
            | Command::SwitchBackups(_) => {
                unreachable!("these are operations")
            }
        }
        Ok(Answer::Nothing)
    }

    /// Fails if the device is in no talk with that person.
    pub(super) async fn id_of(
        &self,
        device: Device,
        destination: Destination,
    ) -> Result<TopicId, Failure> {
        match destination {
            Destination::Topic(topic) => Ok(self.ids[topic]),
            Destination::Talk(person) => {
                let mut talks = self.live_talks(device, person).await;
                talks.pop_first().ok_or_else(Failure::closed)
            }
        }
    }

    /// Without an answer, the command has crashed.
    async fn tell_model(
        &mut self,
        by: Device,
        command: Command,
        answer: Option<Answer>,
        before: &Disk,
    ) {
        let is_complete = answer.is_some();
        let now = self.world.minutes();
        // A thief whose clock is behind lets people in by invites that have ended.
        let earliest = self.world.earliest_minutes();
        self.record_wrong_words(by, command);
        self.follow_promise(by, command).await;
        match (command, answer) {
            (Command::Create(topic), Some(Answer::Topic(id))) => {
                self.record_topic(by, topic, id).await;
            }
            (Command::Recreate(old, new), Some(Answer::Topic(id))) => {
                self.record_topic(by, new, id).await;
                self.record_replacement(by, old, new);
            }
            (Command::Move(new), _) => self.record_move(by, new),
            (Command::Revoke(Destination::Topic(topic)), _) => {
                self.model.revoke(by, topic, None, is_complete);
            }
            (Command::CreateFrom(topic, _), Some(Answer::Founded(id, invited))) => {
                self.record_topic(by, topic, id).await;
                for person in invited {
                    self.record_request(by, person, id);
                }
            }
            (Command::InvitePerson(topic, person), Some(_)) => {
                self.record_request(by, person, self.ids[topic]);
            }
            (Command::AcceptInvite(topic), _) => self.model.accept_invite(by, topic, now),
            (Command::Confirm(Destination::Topic(topic), asker), _) => {
                self.model.confirm(by, topic, asker, is_complete);
            }
            (
                Command::Invite {
                    topic,
                    ticket,
                    once,
                    days,
                },
                _,
            ) if self.tickets.contains_key(&ticket) => {
                let ends_at = (days > 0).then(|| now + days * 24 * 60 - 1);
                self.model.invite(by, topic, ticket, once, ends_at);
                if self.admissions.is_kept(ticket) {
                    self.model.keep_invite(ticket);
                }
            }
            (Command::Mailbox(_, MailboxChoice::Drop(_)), _) => self.model.doubt_kept_invites(by),
            (
                Command::Accept(ticket)
                | Command::Use(ticket)
                | Command::Force(ticket)
                | Command::AcceptFrom(ticket, _),
                _,
            ) => {
                let id = self.ids[self.model.tickets[&ticket].topic];
                self.admissions
                    .record_acceptance(by, id, is_complete.then_some(ticket));
                let said = self.standing(by, id).await.filter(|_| is_complete);
                self.model.accept(by, ticket, earliest, said);
            }
            (
                Command::Post(topic)
                | Command::PostLong(topic, _)
                | Command::Attach(Destination::Topic(topic), ..),
                Some(Answer::Event(id)),
            ) => self.record_post(by, topic, id),
            (Command::Put(Destination::Topic(topic), ..), Some(Answer::Event(id))) => {
                self.bar(by, topic, id)
            }
            (Command::Forget(number), _) => {
                let file = self.file(number).id;
                let disk = self.disks.entry(by).or_default();
                disk.own_and_kept_files.remove(&file);
            }
            (Command::Talk(person), Some(Answer::Topic(id))) => {
                self.record_talk(by, person, id, before).await
            }
            (Command::Admin(topic, person), _) => self.model.name_admin(by, topic, person),
            (Command::Remove(topic, person), _) => {
                self.model.remove(by, topic, person, is_complete)
            }
            (Command::RemoveSince(topic, person), _) => self.model.remove_since(by, topic, person),
            (Command::Leave(topic), _) => {
                self.moves.left.insert((by.person, self.ids[topic]));
                self.model.leave(by, topic, is_complete);
            }
            (Command::Erase(topic), _) => {
                self.model.erase_topic(by, topic);
                self.news.remove(&(by, topic));
                let id = self.ids[topic];
                let disk = self.disks.entry(by).or_default();
                disk.keys.retain(|(of, _)| *of != id);
                disk.posts.remove(&id);
                self.reading.forget_topic(by, id);
                let written = &mut self.mailboxes.written;
                written.retain(|_, it| (it.by, it.topic) != (by, id));
                self.give_up_files(by, |file| file.topic == id);
            }
            (Command::ExportOwner(topic), _) => {
                self.model.export_owner_key(by, topic);
                let key = (
                    self.ids[topic],
                    kukuri_application::ports::GroupSecretName::Owner,
                );
                self.disks.entry(by).or_default().keys.remove(&key);
            }
            (Command::ImportOwner(topic), _) => self.model.import_owner_key(by, topic),
            (Command::RemoveDevice(other), _) => self.record_removal(by, other, is_complete),
            _ => {}
        }
    }

    async fn record_topic(&mut self, by: Device, topic: Topic, id: TopicId) {
        self.ids.insert(topic, id);
        self.model.create(by, topic);
        // The founder's `Join` is no return.
        let log = self.read_disk(by).await.log(id);
        self.returns.seen.extend(log);
    }

    pub(super) fn record_post(&mut self, by: Device, topic: Topic, id: EventId) {
        self.latest_posts.insert(topic, id);
        self.record_written(by, self.ids[topic], id, None);
        self.bar(by, topic, id);
    }

    /// An event by a device that has every removal must never reach who must not read now.
    fn bar(&mut self, by: Device, topic: Topic, id: EventId) {
        if self.model.is_current(by, topic) {
            for device in self.world.devices() {
                if self.model.verdict(device, topic) == Verdict::MustNot {
                    self.barred.entry((device, topic)).or_default().insert(id);
                }
            }
        }
    }

    async fn pair(
        &mut self,
        host: Device,
        client: &Client,
        mode: Mode,
        guest: Device,
        kind: Option<DeviceKind>,
    ) -> Checked<Outcome> {
        let offered = kind.unwrap_or(DeviceKind::Full);
        let offer = match client.start_pairing(Some(offered)).await {
            Ok(offer) => offer,
            Err(failure) => return Ok(Outcome::Refused(failure)),
        };
        let store = self.world.machines[&host].profile.store();
        if let Mode::Crash(writes) = mode {
            store.crash_after(writes);
        }
        let faults = [LinkFault::Confirm, LinkFault::Reply, LinkFault::EmptyReply];
        let fault = kind
            .is_none()
            .then(|| faults[self.trace.len() % faults.len()]);
        if offered == DeviceKind::Full {
            self.inherit_consents(guest, host);
        }
        let before = self.read_disk(host).await;
        let [paired, hosted] = self.world.pair(client, &offer, guest, fault).await;
        sleep(PATIENCE).await;
        if let Err(failure) = paired {
            self.check_guest_stays(host, guest, &before).await?;
            self.model.break_off_pairing(host, guest);
            return Ok(Outcome::Refused(failure));
        }
        self.model.pair(host, guest, offered);
        self.record_pairing(guest);
        self.tell_of_reports(host, guest);
        if store.has_crashed() {
            self.model.doubt_pairing(guest);
            return Ok(Outcome::Crashed);
        }
        ensure!(
            5,
            hosted.is_ok(),
            "{guest} is paired, and {host} says {hosted:?}"
        );
        Ok(Outcome::Done)
    }

    /// Invariant 47: a failed pairing removes no device that the account had before.
    async fn check_guest_stays(&mut self, host: Device, guest: Device, before: &Disk) -> Checked {
        // A device that somebody may have removed can be taken out at any moment.
        if !self
            .model
            .devices
            .get(&guest)
            .is_some_and(|it| it.is_reliable())
        {
            return Ok(());
        }
        let after = self.read_disk(host).await;
        let count_removals = |disk: &Disk| {
            let rosters = disk
                .logs
                .keys()
                .filter_map(|id| disk.roster(*id, &self.statements));
            rosters
                .map(|it| it.removals_of(self.world.peers[&guest]).len())
                .sum::<usize>()
        };
        ensure!(
            47,
            count_removals(&after) <= count_removals(before),
            "{host} has removed {guest}, because their pairing failed"
        );
        Ok(())
    }

    async fn back_up(&mut self, device: Device, id: u32) -> Checked<Outcome> {
        finish_ready_work().await;
        let disk = self.read_disk(device).await;
        let made = match self.world.back_up(device, id).await {
            Ok(made) => made,
            Err(failure) => return Ok(Outcome::Refused(failure)),
        };
        self.check_backup(device, &disk, &made).await?;
        self.backups.insert(id, disk);
        self.model.back_up(device, id);
        Ok(Outcome::Done)
    }

    async fn standings(&self, device: Device) -> BTreeMap<TopicId, Option<Standing>> {
        let topics = self.topics(device).await.into_iter();
        topics.map(|view| (view.id, view.standing)).collect()
    }
}

/// Returns when no task can go on unless time passes.
async fn finish_ready_work() {
    // The paused clock moves only then. Other timers may have ended with this one.
    sleep(Duration::from_millis(1)).await;
    for _ in 0..20 {
        yield_now().await;
    }
}

/// The topic that a command needs.
fn topic_of(command: Command) -> Option<Topic> {
    match command {
        Command::Invite { topic, .. }
        | Command::CreateFrom(_, topic)
        | Command::Recreate(topic, _)
        | Command::RecreateAgain(topic)
        | Command::Stay(topic)
        | Command::InvitePerson(topic, _)
        | Command::Write(topic, ..)
        | Command::Unset(topic, _)
        | Command::Photo(topic)
        | Command::Move(topic)
        | Command::Revoke(Destination::Topic(topic))
        | Command::AllClear(Destination::Topic(topic))
        | Command::Share(Destination::Topic(topic), _)
        | Command::Skip(topic, _)
        | Command::AcceptInvite(topic)
        | Command::Confirm(Destination::Topic(topic), _)
        | Command::ReturnAlone(topic)
        | Command::Post(topic)
        | Command::PostLong(topic, _)
        | Command::Timer(topic, _)
        | Command::Mailbox(Destination::Topic(topic), _)
        | Command::Resend(topic)
        | Command::Attach(Destination::Topic(topic), ..)
        | Command::Put(Destination::Topic(topic), ..)
        | Command::Sync(Destination::Topic(topic))
        | Command::Read(Destination::Topic(topic))
        | Command::Admin(topic, _)
        | Command::Remove(topic, _)
        | Command::RemoveSince(topic, _)
        | Command::Leave(topic)
        | Command::Erase(topic)
        | Command::ExportOwner(topic)
        | Command::ImportOwner(topic)
        | Command::Return(topic) => Some(topic),
        _ => None,
    }
}

/// The person whom a command needs.
fn person_of(command: Command) -> Option<Person> {
    match command {
        Command::Talk(person)
        | Command::LeaveTalk(person)
        | Command::Admin(_, person)
        | Command::Remove(_, person)
        | Command::RemoveSince(_, person)
        | Command::Skip(_, person)
        | Command::InvitePerson(_, person) => Some(person),
        _ => None,
    }
}

fn is_news(command: Command) -> bool {
    matches!(
        command,
        Command::Invite { .. } | Command::Remove(..) | Command::Leave(_)
    )
}
