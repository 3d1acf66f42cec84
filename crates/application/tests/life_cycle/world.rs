//! The machines and their network. Each runs the real use cases on fake ports.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use kukuri_application::{
    Client, Failure,
    backup::{self, ArchiveReader, Archives as _, Replace, Restore},
    browsers::BrowserServices,
    erase,
    files::{FileServerServices, FileSettings},
    operations::Progress,
    pairing,
    ports::{Clock as _, TopicNetwork as _},
    profile::ProfileFiles as _,
    testing::{
        browsers::{FakeListener, MemoryBrowsers},
        clock::TokioClock,
        network::{FakeDirectory, Hub},
        pairing::{FakeLink, LinkFault},
        profile::{FakeArchives, FakeNode, FakeProfile, Fault},
    },
    views::{BackupView, Loss, PairingOffer},
};
use kukuri_domain::{AuthorId, PeerId, TopicName, UnixMs};
use tokio::time::sleep;

use crate::{
    acts::{Device, PEOPLE, Person},
    clock::DeviceClock,
    history::{History, Network, UNREACHABLE_AFTER},
    relays::Relays,
};

const START: UnixMs = UnixMs(1_795_252_400_000);
const PASSPHRASE: &str = "a long passphrase";

/// A dial or a question takes this long, so a command returns before anybody has heard of it.
const DIAL_DELAY: Duration = Duration::from_millis(20);

pub struct World {
    pub machines: BTreeMap<Device, Machine>,
    pub authors: BTreeMap<Person, AuthorId>,
    /// Also of the devices that are gone.
    pub peers: BTreeMap<Device, PeerId>,
    pub history: History,
    pub relays: Relays,
    /// The file servers of each node that starts from now on.
    pub file_servers: Option<FileServerServices>,
    hub: Hub,
    link: FakeLink,
    directory: FakeDirectory,
    /// The true time.
    clock: Arc<TokioClock>,
    clocks: BTreeMap<Device, Arc<DeviceClock>>,
    slept_ms: i64,
    /// When the node of each device last stopped, by the true time.
    pub stopped_at: BTreeMap<Device, UnixMs>,
    cuts: Vec<(Device, Device)>,
    /// While devices are apart, the pairs that do not meet. Unlike cuts, these leave the way to the relays.
    apart: Option<Vec<(Device, Device)>>,
    backups: BTreeMap<u32, Backup>,
}

enum Backup {
    Manual(FakeArchives),
    /// A copy of the machine with its disk of automatic backups, and their passphrase.
    Automatic(FakeProfile, &'static str),
}

/// The steps at which a restore can crash.
const RESTORE_FAULTS: [Fault; 4] = [
    Fault::Extract,
    Fault::ChooseVault,
    Fault::RecordKeys,
    Fault::PublishDatabase,
];

pub struct Machine {
    pub profile: FakeProfile,
    node: Option<FakeNode>,
    pub browsers: Arc<MemoryBrowsers>,
}

impl World {
    /// Everybody has a laptop that runs and is in the public topic.
    pub async fn new() -> Self {
        let clock = Arc::new(TokioClock::new(START));
        let mut world = Self {
            machines: BTreeMap::new(),
            authors: BTreeMap::new(),
            peers: BTreeMap::new(),
            history: History::default(),
            relays: Relays::new(clock.clone()),
            file_servers: None,
            hub: Hub::new(),
            link: FakeLink::default(),
            directory: FakeDirectory::default(),
            clock,
            clocks: BTreeMap::new(),
            slept_ms: 0,
            stopped_at: BTreeMap::new(),
            cuts: Vec::new(),
            apart: None,
            backups: BTreeMap::new(),
        };
        world.hub.stop_recording();
        world.hub.set_dial_delay(DIAL_DELAY);
        world.hub.set_unreachable_after(UNREACHABLE_AFTER);
        for person in PEOPLE {
            let name = "laptop";
            world.add_person(Device { person, name }).await;
        }
        sleep(Duration::from_secs(10)).await;
        world
    }

    /// Starts the first device of a new identity, and joins the public topic.
    pub async fn add_person(&mut self, device: Device) {
        let person = device.person;
        let profile = self.new_profile(device);
        let client = self.add(device, profile).await;
        self.authors.insert(person, client.author());
        client.set_profile(person, None).await.expect("named");
        client.join(topic_name("lobby")).await.expect("joined");
    }

    /// The true time.
    pub fn now(&self) -> UnixMs {
        self.clock.now().unix
    }

    /// The time by the clock of a device.
    pub fn now_at(&self, device: Device) -> UnixMs {
        self.clocks[&device].now().unix
    }

    pub fn has_wrong_clock(&self, device: Device) -> bool {
        self.clocks[&device].is_wrong()
    }

    pub fn set_clock(&self, device: Device, ahead_minutes: i64) {
        self.clocks[&device].set_ahead_minutes(ahead_minutes);
        let skew_ms = ahead_minutes * 60_000;
        self.hub.set_clock_skew_ms(self.peers[&device], skew_ms);
    }

    /// The wall time in minutes since the start.
    pub fn minutes(&self) -> u64 {
        Self::minutes_at(self.now())
    }

    /// The same by the clock that is furthest behind.
    pub fn earliest_minutes(&self) -> u64 {
        let times = self.machines.keys().map(|device| self.now_at(*device));
        Self::minutes_at(times.fold(self.now(), UnixMs::min))
    }

    pub fn minutes_at(time: UnixMs) -> u64 {
        time.0.saturating_sub(START.0) / 60_000
    }

    /// `None` unless its node runs.
    pub fn client(&self, device: Device) -> Option<Client> {
        let node = self.machines.get(&device)?.node.as_ref();
        node.map(|node| node.client.clone())
    }

    pub fn devices(&self) -> Vec<Device> {
        self.machines.keys().copied().collect()
    }

    /// Starts the node of a device, unless it runs.
    pub async fn start(&mut self, device: Device) -> Client {
        if let Some(client) = self.client(device) {
            return client;
        }
        let peer = self.peers[&device];
        self.hub.reopen(peer);
        let machine = self.machines.get_mut(&device).expect("it exists");
        machine.profile.browsers = Some(BrowserServices {
            store: machine.browsers.clone(),
            listener: Some(Arc::new(FakeListener::default())),
            push: None,
        });
        machine.profile.file_servers.clone_from(&self.file_servers);
        self.relays
            .connect_relays(device, &mut machine.profile)
            .await;
        let sources = vec![self.directory.source(peer)];
        let node = machine.profile.start_with(&self.hub, &self.link, sources);
        let node = node.await;
        let client = machine.node.insert(node).client.clone();
        self.record_network();
        client
    }

    /// Ends a node. The network goes first, so the node says no last word.
    pub async fn stop(&mut self, device: Device) {
        let machine = self.machines.get_mut(&device).expect("it exists");
        if let Some(node) = machine.node.take() {
            self.relays.set_line(device, false);
            self.hub.network(self.peers[&device]).shutdown().await;
            node.stop().await;
            // Nothing that is left of the process reaches the disk.
            machine.profile = machine.profile.fork();
            self.stopped_at.insert(device, self.now());
            self.record_network();
        }
    }

    /// Starts a device, and a copy of its folder that reaches only the relays.
    pub async fn start_with_copy(&mut self, device: Device) -> FakeNode {
        self.stop(device).await;
        let mut copy = self.machines[&device].profile.fork();
        self.start(device).await;
        self.relays.share_line(device, &mut copy);
        copy.start(&Hub::new(), &FakeLink::default()).await
    }

    pub fn ignore_calls(&self, device: Device) {
        self.directory.set_reads_calls(self.peers[&device], false);
    }

    pub async fn configure_files(
        &mut self,
        device: Device,
        change: impl FnOnce(&mut FileSettings),
    ) {
        let was_running = self.client(device).is_some();
        self.stop(device).await;
        let machine = self.machines.get_mut(&device).expect("it exists");
        change(&mut machine.profile.file_settings);
        if was_running {
            self.start(device).await;
        }
    }

    pub async fn destroy(&mut self, device: Device) -> FakeProfile {
        self.stop(device).await;
        self.machines.remove(&device).expect("it exists").profile
    }

    pub async fn wipe(&mut self, device: Device) -> Result<(), Failure> {
        erase::erase(&self.destroy(device).await).await.map(drop)
    }

    pub fn cut(&mut self, one: Device, other: Device) {
        self.hub
            .set_connected(self.peers[&one], self.peers[&other], false);
        self.cuts.push((one, other));
        self.record_network();
    }

    /// From now on no two devices meet, also those that are added later.
    pub fn keep_apart(&mut self) {
        self.apart = Some(Vec::new());
        for device in self.devices() {
            self.part_from_all(device);
        }
        self.record_network();
    }

    fn part_from_all(&mut self, device: Device) {
        let Some(apart) = &mut self.apart else {
            return;
        };
        for &other in self.machines.keys().filter(|other| **other != device) {
            self.hub
                .set_connected(self.peers[&device], self.peers[&other], false);
            apart.push((device, other));
        }
    }

    /// Lets two devices that are apart meet, unless their path is cut.
    pub fn meet(&mut self, one: Device, other: Device) {
        if let Some(apart) = &mut self.apart {
            apart.retain(|pair| ![(one, other), (other, one)].contains(pair));
        }
        if !has_pair(&self.cuts, one, other) {
            self.hub
                .set_connected(self.peers[&one], self.peers[&other], true);
        }
        self.record_network();
    }

    /// Whether all paths of a device are cut, as when it has no network.
    pub fn is_cut_off(&self, device: Device) -> bool {
        let mut others = self.machines.keys().filter(|other| **other != device);
        !self.cuts.is_empty() && others.all(|other| has_pair(&self.cuts, device, *other))
    }

    /// Whether a device has a path to no other one that runs.
    pub fn is_alone(&self, device: Device) -> bool {
        let Network { running, cuts } = self.network();
        let mut others = running.into_iter().filter(|other| *other != device);
        others.all(|other| has_pair(&cuts, device, other))
    }

    pub fn heal(&mut self) {
        let apart = self.apart.take().unwrap_or_default();
        for (one, other) in self.cuts.drain(..).chain(apart) {
            self.hub
                .set_connected(self.peers[&one], self.peers[&other], true);
        }
        self.record_network();
    }

    fn network(&self) -> Network {
        let running = self.machines.iter().filter(|(_, one)| one.node.is_some());
        let cuts = self.cuts.iter().chain(self.apart.iter().flatten());
        Network {
            running: running.map(|(device, _)| *device).collect(),
            cuts: cuts.copied().collect(),
        }
    }

    fn record_network(&mut self) {
        let network = self.network();
        for &device in &network.running {
            self.relays.set_line(device, !self.is_cut_off(device));
        }
        self.history.record(network);
    }

    /// All machines sleep: the wall clock moves and no timer runs. Each node then notices it.
    pub async fn sleep(&mut self, hours: u64) {
        self.slept_ms += hours.cast_signed() * 60 * 60_000;
        self.clock.set_ahead_ms(self.slept_ms);
        for device in self.devices() {
            if let Some(client) = self.client(device) {
                client.look_again().await.expect("the node runs");
            }
        }
    }

    /// Lets a new or a used device accept the offer of `provider`. Returns how it ended for guest and provider.
    pub async fn pair(
        &mut self,
        provider: &Client,
        offer: &PairingOffer,
        guest: Device,
        fault: Option<LinkFault>,
    ) -> [Result<(), Failure>; 2] {
        let is_used = self.machines.contains_key(&guest);
        if is_used {
            self.stop(guest).await;
        }
        let used = self.machines.get(&guest).map(|used| used.profile.clone());
        let profile = used.unwrap_or_else(|| self.new_profile(guest));
        let link = match fault {
            Some(fault) => self.link.failing(fault),
            None => self.link.clone(),
        };
        let ticket = pairing::parse_ticket(&offer.ticket, &link, self.now_at(guest));
        let ticket = ticket.expect("the offer is fresh");
        let clock = profile.clock.as_ref();
        let progress = Progress::default();
        let accepted = pairing::accept(&profile, Replace::Never, &link, &ticket, clock, &progress);
        let accepted = accepted.await;
        if accepted.is_err() {
            let cancelled = provider.cancel_operation(offer.operation).await;
            cancelled.expect("the provider runs");
        }
        let hosted = loop {
            match provider.operation_result(offer.operation).await {
                Ok(None) => sleep(Duration::from_millis(200)).await,
                ended => break ended.map(drop),
            }
        };
        match (is_used, &accepted) {
            (true, _) => drop(self.start(guest).await),
            (false, Ok(())) => drop(self.add(guest, profile).await),
            (false, Err(_)) => {}
        }
        [accepted, hosted]
    }

    pub async fn back_up(&mut self, device: Device, id: u32) -> Result<BackupView, Failure> {
        let profile = self.machines[&device].profile.clone();
        let archives = profile.archives();
        let archive = archives.create("backup", PASSPHRASE)?;
        let clock = profile.clock.clone();
        let progress = Progress::default();
        let made = backup::make(
            Arc::new(profile),
            archive,
            Default::default(),
            clock,
            &progress,
        )
        .await?;
        self.backups.insert(id, Backup::Manual(archives));
        Ok(made)
    }

    /// Lets `id` stand for the newest automatic backup that the device has now.
    pub fn keep_auto_backup(&mut self, device: Device, id: u32, passphrase: &'static str) {
        let copy = self.machines[&device].profile.fork();
        self.backups.insert(id, Backup::Automatic(copy, passphrase));
    }

    /// Restores a backup on a new machine, after an attempt that crashes at the step `crash`. Returns when
    /// the backup was made, and those of the `lost` devices that it knew.
    pub async fn restore(
        &mut self,
        device: Device,
        id: u32,
        crash: Option<usize>,
        (lost, loss): (&[PeerId], Loss),
    ) -> Result<(UnixMs, Vec<PeerId>), Failure> {
        let profile = self.new_profile(device);
        let attempt = async || {
            let files = Arc::new(profile.clone());
            let clock = profile.clock.clone();
            let archive = self.open_backup(id, &profile)?;
            let progress = Progress::default();
            let restore = Restore::open(files, Replace::Never, archive, clock, &progress).await?;
            let mut earlier = restore.devices().await?;
            earlier.retain(|earlier| lost.contains(&earlier.peer_id));
            let restored = restore.finish(&earlier, loss).await?;
            Ok::<_, Failure>((restored.made_at, restored.lost))
        };
        if let Some(step) = crash {
            profile.set_fault(Some(RESTORE_FAULTS[step % RESTORE_FAULTS.len()]));
            attempt().await.expect_err("a step fails");
            profile.set_fault(None);
        }
        let restored = attempt().await?;
        self.add(device, profile).await;
        Ok(restored)
    }

    fn open_backup(&self, id: u32, on: &FakeProfile) -> Result<Box<dyn ArchiveReader>, Failure> {
        match &self.backups[&id] {
            Backup::Manual(archives) => archives.on(on).open("backup", PASSPHRASE),
            Backup::Automatic(machine, passphrase) => {
                let newest = machine.newest_auto_backup_under(passphrase, on);
                newest.ok_or_else(|| Failure::unexpected("no automatic backup was made"))
            }
        }
    }

    /// The device that has, or had, this endpoint.
    pub fn device_at(&self, peer: PeerId) -> Option<Device> {
        let mut peers = self.peers.iter();
        peers.find_map(|(device, known)| (*known == peer).then_some(*device))
    }

    pub fn person_of(&self, author: AuthorId) -> Person {
        let mut authors = self.authors.iter();
        let person = authors.find_map(|(person, one)| (*one == author).then_some(*person));
        person.expect("one of the people")
    }

    /// A new machine has the true time.
    fn new_profile(&mut self, device: Device) -> FakeProfile {
        let clock = Arc::new(DeviceClock::new(self.clock.clone()));
        self.clocks.insert(device, clock.clone());
        FakeProfile::with_clock(clock)
    }

    async fn add(&mut self, device: Device, profile: FakeProfile) -> Client {
        let peer = if profile.state().is_ok_and(|state| state.has_database) {
            profile.offline().peer_id()
        } else {
            // The first start makes the keys.
            let node = profile.start(&Hub::new(), &self.link).await;
            let peer = node.client.peer_id();
            node.stop().await;
            peer
        };
        self.peers.insert(device, peer);
        let machine = Machine {
            profile,
            node: None,
            browsers: Arc::default(),
        };
        self.machines.insert(device, machine);
        self.part_from_all(device);
        self.start(device).await
    }
}

pub fn topic_name(name: &str) -> TopicName {
    name.parse().expect("a valid name")
}

fn has_pair(pairs: &[(Device, Device)], one: Device, other: Device) -> bool {
    pairs.contains(&(one, other)) || pairs.contains(&(other, one))
}
