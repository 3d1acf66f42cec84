//! The four members with their topics and servers, and what can be done to them.

pub(super) mod throttling;
mod values;

use std::{
    fs,
    ops::ControlFlow,
    path::Path,
    process::Stdio,
    time::{Duration, Instant},
};

use anyhow::ensure;
use kukuri_application::{client::FileForm, testing::deadline, views::FileState};
use kukuri_domain::{FileId, TopicName, peer::PathKind};
use kukuri_harness::{
    mailbox,
    node::eventually,
    nostr_relay::{NostrRelay, RelayProgram},
    program::Kukuri,
    script::Process,
};
use tokio::{process::Child, time::timeout};

use super::Failure;
use crate::{
    link::Line,
    net::{LateMachine, Machine, Net, Relay},
    scenarios::{find_limit, post_limit, up, versions::private::admit},
};
use values::Sending;

/// The speed of Oma's line in Mbit/s. Even the usual one is slow enough to fail in the middle of some work.
const USUAL_MBIT: f64 = 20.0;
const SLOW_MBIT: f64 = 0.256;

/// The file for Oma, and the one for the healthy members.
const LARGE_FILE_BYTES: usize = 20_000_000;
const SMALL_FILE_BYTES: usize = 500_000;

/// Oma is in the middle of some work once she has received this much of it.
const MIDDLE_BYTES: u64 = 200_000;

/// What Mika sends to Oma.
#[derive(Debug, Clone, Copy)]
pub(super) enum Work {
    /// Many values at once, in a public topic.
    Burst,
    /// Many values that Oma has missed there.
    Sync,
    /// Many values that Mika wrote in a private topic while nobody else was there.
    Backlog,
    /// Values at a steady pace, in a private topic.
    Stream,
    /// The values that several other members write at a steady pace.
    Writers,
    /// A large file.
    File,
}

pub(super) struct Stage {
    mika: Kukuri,
    pub(super) ken: Kukuri,
    pub(super) ren: Kukuri,
    oma: Kukuri,
    /// A public topic of Mika and Oma.
    lobby: TopicName,
    /// A public topic of all but Oma.
    other: TopicName,
    /// A private topic of all four.
    family: TopicName,
    /// A public topic of Mika and Ren alone, in which Ken cannot pass their posts on.
    pair: Option<TopicName>,
    omas_relay: Relay,
    // The servers are dropped before the machines on which they run.
    _relay: Relay,
    _mailbox: Option<NostrRelay>,
    _dht_and_names: [Process; 2],
    omas_machine: LateMachine,
    mailbox_machine: Machine,
    machines: Vec<Machine>,
    net: Net,
}

impl Stage {
    /// Sets up what this failure needs, and waits until all members are connected.
    pub(super) async fn start(failure: Failure, program: Option<&Path>) -> anyhow::Result<Self> {
        let mut net = Net::new()?;
        let dht_and_names = [net.start_dht(0).await?, net.start_captive_dns().await?];
        let throttle = failure.throttle();
        let relay = match throttle {
            Some(throttle) => throttle.start_relay(&mut net).await?,
            None => net.start_named_relay().await?,
        };
        let omas_relay = net.start_relay().await?;
        let machines = net.machines(3)?;
        let is_slow = failure == Failure::ReadsSlowly;
        let line = Line::clean(if is_slow { SLOW_MBIT } else { USUAL_MBIT }, 5.0);
        let omas_machine = net.machine_behind(line).await?;
        let mailbox_machine = net.machine("mailbox")?;
        let all: Vec<&Machine> = machines.iter().chain([&omas_machine.machine]).collect();
        for direct in &all[..2] {
            net.cut(direct, all[2])?;
            if failure.is_oma_relayed() || throttle.is_some() {
                net.cut(direct, all[3])?;
            }
        }
        net.cut(all[2], all[3])?;

        let place = Some((&mailbox_machine.namespace, mailbox_machine.address));
        let mailbox = match failure {
            Failure::MailboxIsSilent => {
                Some(NostrRelay::start(RelayProgram::LocalRelay, place).await?)
            }
            _ => None,
        };
        let profile = |machine: &Machine, relay: &Relay| {
            let mut node = net.profile(&machine.namespace)?;
            relay.help(&mut node);
            node.set_program(program);
            // The large file may also go through a public relay.
            node.set("files.public_relay_bytes_max", "0");
            if let Some(mailbox) = &mailbox {
                node.set("mailbox.allow", mailbox.url());
                node.set("mailbox.suggested", mailbox.url());
            }
            anyhow::Ok(node)
        };
        let mut nodes = [
            profile(all[0], &relay)?,
            profile(all[1], &relay)?,
            profile(all[2], &relay)?,
            profile(all[3], throttle.map_or(&omas_relay, |_| &relay))?,
        ];
        up(&mut nodes).await?;
        let [mika, ken, ren, oma] = nodes;
        let has_mailbox = mailbox.is_some();
        let stage = Self {
            mika,
            ken,
            ren,
            oma,
            lobby: "lobby".parse()?,
            other: "other".parse()?,
            family: "family".parse()?,
            pair: throttle.map(|_| "pair".parse()).transpose()?,
            omas_relay,
            _relay: relay,
            _mailbox: mailbox,
            _dht_and_names: dht_and_names,
            omas_machine,
            mailbox_machine,
            machines,
            net,
        };
        stage.meet().await?;
        stage.join_pair().await?;
        if has_mailbox {
            stage.open_mailbox().await?;
        }
        Ok(stage)
    }

    async fn meet(&self) -> anyhow::Result<()> {
        self.mika.join(&self.lobby).await?;
        self.mika.join(&self.other).await?;
        let mika = self.mika.client()?;
        mika.create_private(self.family.clone()).await?;
        let members = [
            (&self.ken, &self.other),
            (&self.ren, &self.other),
            (&self.oma, &self.lobby),
        ];
        for (node, public) in members {
            admit(&self.mika, node, &self.family).await?;
            node.join(public).await?;
        }
        for (node, public) in members {
            node.meets(public, 1, find_limit()).await?;
            node.meets(&self.family, 1, find_limit()).await?;
        }
        for (node, expected) in [(&self.ken, PathKind::Direct), (&self.ren, PathKind::Relay)] {
            let id = node.client()?.status().await?.peer_id;
            let look = || async {
                let peers = mika.peers(&self.family).await?;
                let peer = peers.into_iter().find(|peer| peer.id == id);
                Ok(peer.filter(|peer| peer.path == expected))
            };
            eventually(find_limit(), look).await?;
        }
        Ok(())
    }

    async fn open_mailbox(&self) -> anyhow::Result<()> {
        mailbox::switch_on(&self.mika, &self.family).await?;
        for node in [&self.ken, &self.ren] {
            mailbox::accept(node, &self.family).await?;
            mailbox::wait_until_ready(node, &self.family).await?;
        }
        Ok(())
    }

    /// Begins the work, and waits until Oma is in the middle of it.
    pub(super) async fn begin(&mut self, work: Work) -> anyhow::Result<Sending> {
        let mut before = self.received_by_oma().await?;
        let mut sending = Sending::default();
        match work {
            Work::Burst => sending.command = Some(self.import(&self.lobby)?),
            Work::Sync => {
                self.import_without_oma(&self.lobby.clone()).await?;
                before = 0;
            }
            Work::Backlog => {
                let diary = self.open_diary().await?;
                self.import_without_oma(&diary).await?;
                before = 0;
            }
            Work::Stream => sending = self.stream(self.open_diary().await?)?,
            Work::Writers => sending = self.start_writers().await?,
            Work::File => {
                let file = self.post_file(&self.lobby, LARGE_FILE_BYTES).await?;
                self.wait_for_post_of(file, &self.oma, &self.lobby).await?;
                let saved = self.oma.file("saved");
                let get = ["file", "get", "lobby", "last", "--output", &saved];
                sending.command = Some(spawn(&self.oma, &get)?);
            }
        }
        let is_in_the_middle = || async {
            let received = self.received_by_oma().await?;
            Ok((received >= before + MIDDLE_BYTES).then_some(()))
        };
        eventually(deadline(), is_in_the_middle).await?;
        Ok(sending)
    }

    async fn received_by_oma(&self) -> anyhow::Result<u64> {
        Ok(self.oma.client()?.status().await?.traffic.received_bytes)
    }

    pub(super) async fn fail(&mut self, failure: Failure) -> anyhow::Result<()> {
        match failure {
            Failure::Sleeps => self.oma.pause(),
            // Her line is slow from the start.
            Failure::ReadsSlowly => Ok(()),
            Failure::Vanishes => {
                self.omas_machine.machine.lose(1.0)?;
                self.oma.kill();
                Ok(())
            }
            Failure::RelayRefuses => {
                self.oma.kill();
                self.omas_relay.kill();
                Ok(())
            }
            Failure::RelayIsSilent => {
                self.oma.kill();
                self.omas_relay.kill();
                self.omas_relay.start().await?;
                self.omas_relay.pause()
            }
            Failure::RelayStalls => self.omas_relay.pause(),
            Failure::SpareRelayRefuses => {
                self.omas_relay.kill();
                Ok(())
            }
            // The relay has its limit from the start.
            Failure::RelayThrottles(_) => Ok(()),
            Failure::MailboxIsSilent => self.mailbox_machine.lose(1.0),
            Failure::NamesAreSilent => self.net.silence_name_server(),
            Failure::DhtIsSilent => self.net.silence_dht(),
        }
    }

    /// Mika and a member post in turns, in each of their topics. Returns how long the slowest post took.
    pub(super) async fn talk_with(&self, member: &Kukuri) -> anyhow::Result<Duration> {
        let mut slowest = Duration::ZERO;
        let pair = self.pair.iter().filter(|_| std::ptr::eq(member, &self.ren));
        for topic in [&self.other, &self.family].into_iter().chain(pair) {
            slowest = slowest.max(deliver(&self.mika, member, topic).await?);
            slowest = slowest.max(deliver(member, &self.mika, topic).await?);
        }
        Ok(slowest)
    }

    /// Checks that Ken and Ren get a value and a file of Mika's.
    pub(super) async fn share_value_and_file(&self) -> anyhow::Result<()> {
        let put = ["kv", "put", "family", "door", "open", "--wait", "0"];
        let said = self.mika.run(&put).await?;
        ensure!(said.code == Some(0), "{said:?}");
        let file = self.post_file(&self.family, SMALL_FILE_BYTES).await?;
        for node in [&self.ken, &self.ren] {
            let client = node.client()?;
            let value = || async { Ok(client.entry(&self.family, "door".parse()?).await?) };
            eventually(deadline(), value).await?;
            self.wait_for_post_of(file, node, &self.family).await?;
            let fetched = client.wait_for_file(&self.family, file, |_| ControlFlow::Continue(()));
            let state = timeout(deadline(), fetched).await??.state;
            ensure!(state == FileState::Here, "the file is {state:?}");
        }
        Ok(())
    }

    /// Ends a failure that has cut Oma off. Returns how long it took from then until she had a new post.
    pub(super) async fn bring_oma_back(
        &mut self,
        failure: Failure,
    ) -> anyhow::Result<Option<Duration>> {
        if failure == Failure::Sleeps {
            self.oma.resume()?;
        } else if failure.is_oma_relayed() {
            self.omas_relay.kill();
            self.omas_relay.start().await?;
            if !self.oma.is_up() {
                self.oma.up().await?;
            }
        } else {
            return Ok(None);
        }
        deliver(&self.mika, &self.oma, &self.family).await.map(Some)
    }

    async fn post_file(&self, topic: &TopicName, bytes: usize) -> anyhow::Result<FileId> {
        let path = self.mika.file("file.bin");
        fs::write(&path, vec![0_u8; bytes])?;
        let forms = vec![FileForm::new(path)];
        let post = self.mika.client()?.publish(topic, "", None, forms).await?;
        Ok(post.files[0].id)
    }

    async fn wait_for_post_of(
        &self,
        file: FileId,
        node: &Kukuri,
        topic: &TopicName,
    ) -> anyhow::Result<()> {
        // It fails until the post is there.
        let look = || async { Ok(node.client()?.file(topic, file).await.ok().map(drop)) };
        eventually(deadline(), look).await
    }
}

/// Posts, and returns how long it took until the reader had the post.
async fn deliver(writer: &Kukuri, reader: &Kukuri, topic: &TopicName) -> anyhow::Result<Duration> {
    let began = Instant::now();
    let text = format!("still here {}", rand::random::<u32>());
    let id = writer.post(topic, &text).await?;
    reader.hears(topic, &[id], post_limit()).await?;
    Ok(began.elapsed())
}

fn spawn(node: &Kukuri, args: &[&str]) -> anyhow::Result<Child> {
    let mut command = node.command(args)?;
    Ok(command
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .spawn()?)
}
