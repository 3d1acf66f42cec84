//! Runs a user's command on a device, and tells the model.

use kukuri_application::{
    Client,
    views::{DeviceKind, SyncView},
};
use kukuri_domain::UnixMs;
use tokio::{
    task::yield_now,
    time::{Instant, timeout},
};

use super::*;
use crate::{
    acts::{Command, Mode, Place},
    model::Verdict,
    world::topic_name,
};

/// How long a command waits for other members. A node that was started for it then ends.
const PATIENCE: Duration = Duration::from_secs(3);

/// A command whose process has crashed may never return.
const HANGS_AFTER: Duration = Duration::from_secs(120);

/// The time that `sync` gets.
const SYNC_MS: u64 = 20_000;

const DAY_MS: u64 = 24 * 60 * 60_000;

/// What the model needs from the answer to a command.
enum Answer {
    Nothing,
    Topic(TopicId),
    /// A post, or a write to an entry.
    Event(EventId),
    Synced(Vec<SyncView>),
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
            Command::Pair(guest, kind) => self.pair(device, &client, guest, kind).await,
            Command::Backup(id) => self.back_up(device, id).await?,
            Command::Attach(place, ..) | Command::Put(place, ..) | Command::Sync(place)
                if self.id_of(device, place).await.is_err() =>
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
            Command::Create(topic) => !self.ids.contains_key(topic) && !state.is_stolen,
            Command::Invite { ticket, .. } => !self.tickets.contains_key(&ticket),
            Command::Accept(ticket) => self.tickets.contains_key(&ticket),
            Command::Attach(_, file, _) | Command::Put(_, _, file, _) => {
                !self.numbered_files.contains_key(&file)
            }
            Command::Fetch(file)
            | Command::Keep(file)
            | Command::Delete(file)
            | Command::Forget(file) => self.numbered_files.contains_key(&file),
            Command::Talk(person) | Command::Remove(_, person) => person != device.person,
            Command::ImportOwner(topic) => {
                self.owner_files.contains_key(&(topic, state.is_stolen))
                    && self.model.topics[topic].founder == device.person
            }
            Command::Pair(guest, _) => {
                let used = self.model.devices.get(&guest);
                let is_stolen = used.map_or(guest.name == COPY, |used| used.is_stolen);
                guest != device
                    && is_stolen == state.is_stolen
                    && used.is_none_or(|used| !used.is_gone)
            }
            Command::Backup(id) => !self.backups.contains_key(&id),
            Command::RemoveDevice(other) => {
                other != device && self.world.peers.contains_key(&other)
            }
            _ => true,
        };
        let has_topic = topic_of(command).is_none_or(|topic| self.ids.contains_key(topic));
        is_possible && has_topic && (state.is_honest() || state.is_stolen)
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
        let (disk, standings) = (self.read_disk(device).await, self.standings(device).await);
        let (began, files) = (Instant::now(), self.files.clone());
        if let Mode::Crash(writes) = mode {
            store.crash_after(writes);
        }
        let answer = timeout(HANGS_AFTER, Box::pin(self.send(device, client, command))).await;
        let has_failed_to_write = store.has_crashed();
        ensure!(
            6,
            answer.is_ok() || has_failed_to_write,
            "the command hangs"
        );
        let answer = answer.unwrap_or_else(|_| Err(Failure::closed()));
        // While a command waits, others may change its topics.
        if answer.is_err() && !has_failed_to_write && began.elapsed().is_zero() {
            let now = self.standings(device).await;
            ensure!(
                6,
                now == standings,
                "a refusal changed {standings:?} to {now:?}"
            );
        }
        if let Ok(Answer::Synced(views)) = &answer {
            self.check_synced(device, &disk, views).await?;
        }
        let after = self.read_disk(device).await;
        if let Some(topic) = topic_of(command) {
            let news = after.news(&disk, self.ids[topic], &self.statements);
            if is_news(command) && answer.is_ok() && !news.is_empty() {
                self.news.insert((device, topic), news);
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
        if !is_crash {
            self.check_heard(device).await?;
        }
        Ok(outcome)
    }

    /// Invariant 6: the same command again writes no statement, makes no key and joins no topic.
    async fn repeat(&mut self, device: Device, client: &Client, command: Command) -> Checked {
        finish_ready_work().await;
        let (before, began) = (self.read_disk(device).await, Instant::now());
        // It may be refused or do nothing.
        let _ = Box::pin(self.send(device, client, command)).await;
        let after = self.read_disk(device).await;
        let is_equal = (&before.keys, &before.joined) == (&after.keys, &after.joined);
        let is_written = began.elapsed().is_zero() && before.logs != after.logs;
        ensure!(
            6,
            is_equal && !is_written,
            "the repeated command changed keys, topics or a log"
        );
        Ok(())
    }

    async fn send(
        &mut self,
        device: Device,
        client: &Client,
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
            Command::Invite {
                topic,
                ticket,
                once,
                days,
            } => {
                let until = (days > 0).then(|| UnixMs(self.world.now().0 + days * DAY_MS));
                let made = client.invite(id(topic), once, until).await?;
                self.tickets.insert(ticket, made.ticket);
            }
            Command::Accept(ticket) => drop(client.accept(&self.tickets[&ticket]).await?),
            Command::Post(topic) => {
                // The terminal joins what it is told to post to. That must never be a public topic.
                let topic = match self.named.contains(&(device, self.ids[topic])) {
                    true => client.join(topic_name(topic)).await?.id,
                    false => self.ids[topic],
                };
                let post = client.post(by_id(topic), "a private post").await?;
                return Ok(Answer::Event(post.event.id()));
            }
            Command::Attach(place, number, size) | Command::Put(place, _, number, size) => {
                let key = match command {
                    Command::Put(_, key, ..) => Some(key),
                    _ => None,
                };
                let topic = self.id_of(device, place).await?;
                let event = self.post_file(device, client, topic, key, size).await?;
                self.numbered_files.insert(number, self.files.len() - 1);
                return Ok(Answer::Event(event));
            }
            Command::Delete(number) => self.delete_file(client, number).await?,
            Command::Forget(number) => {
                let file = self.file(number);
                self.give_up_files(device, |one| one.id == file.id);
                client.forget_file(by_id(file.topic), file.id).await?;
            }
            Command::Sync(place) => {
                let topic = by_id(self.id_of(device, place).await?);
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
            Command::RemoveDevice(other) => {
                client
                    .remove_device(self.world.peers[&other], self.loss(other))
                    .await?;
            }
            Command::Pair(..) | Command::Backup(_) => unreachable!("these are operations"),
        }
        Ok(Answer::Nothing)
    }

    /// Fails if the device is in no talk with that person.
    async fn id_of(&self, device: Device, place: Place) -> Result<TopicId, Failure> {
        match place {
            Place::Topic(topic) => Ok(self.ids[topic]),
            Place::Talk(person) => {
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
        let (is_complete, now) = (answer.is_some(), self.world.minutes());
        match (command, answer) {
            (Command::Create(topic), Some(Answer::Topic(id))) => {
                self.ids.insert(topic, id);
                self.model.create(by, topic);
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
            }
            (Command::Accept(ticket), _) => {
                let id = self.ids[self.model.tickets[&ticket].topic];
                let said = self.standing(by, id).await.filter(|_| is_complete);
                self.model.accept(by, ticket, now, said);
            }
            (
                Command::Post(topic) | Command::Attach(Place::Topic(topic), ..),
                Some(Answer::Event(id)),
            ) => self.record_post(by, topic, id),
            (Command::Put(Place::Topic(topic), ..), Some(Answer::Event(id))) => {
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
            (Command::Talk(person) | Command::LeaveTalk(person), _) => {
                self.doubt_talks(by.person, person)
            }
            (Command::Admin(topic, person), _) => self.model.name_admin(by, topic, person),
            (Command::Remove(topic, person), _) => {
                self.model.remove(by, topic, person, is_complete)
            }
            (Command::Leave(topic), _) => self.model.leave(by, topic, is_complete),
            (Command::Erase(topic), _) => {
                self.model.erase_topic(by, topic);
                self.news.remove(&(by, topic));
                let (id, disk) = (self.ids[topic], self.disks.entry(by).or_default());
                disk.keys.retain(|(of, _)| *of != id);
                disk.posts.remove(&id);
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
            (Command::Return(topic), _) => self.model.return_as_owner(by, topic),
            (Command::RemoveDevice(other), _) => self.model.remove_device(by, other, is_complete),
            _ => {}
        }
    }

    pub(super) fn record_post(&mut self, by: Device, topic: Topic, id: EventId) {
        self.latest_posts.insert(topic, id);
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
        guest: Device,
        kind: Option<DeviceKind>,
    ) -> Outcome {
        let offered = kind.unwrap_or(DeviceKind::Full);
        let offer = match client.start_pairing(Some(offered)).await {
            Ok(offer) => offer,
            Err(failure) => return Outcome::Refused(failure),
        };
        let paired = self.world.pair(client, &offer, guest, kind).await;
        sleep(PATIENCE).await;
        match paired {
            Ok(()) => {
                self.model.pair(host, guest, offered);
                Outcome::Done
            }
            Err(failure) => {
                self.model.break_off_pairing(host, guest);
                Outcome::Refused(failure)
            }
        }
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
        | Command::Post(topic)
        | Command::Attach(Place::Topic(topic), ..)
        | Command::Put(Place::Topic(topic), ..)
        | Command::Sync(Place::Topic(topic))
        | Command::Admin(topic, _)
        | Command::Remove(topic, _)
        | Command::Leave(topic)
        | Command::Erase(topic)
        | Command::ExportOwner(topic)
        | Command::ImportOwner(topic)
        | Command::Return(topic) => Some(topic),
        _ => None,
    }
}

fn is_news(command: Command) -> bool {
    matches!(
        command,
        Command::Invite { .. } | Command::Remove(..) | Command::Leave(_)
    )
}
