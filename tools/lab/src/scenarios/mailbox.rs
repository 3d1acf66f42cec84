//! Mailboxes at real relays behind a slow link: how soon a post is there, and what a read and an idle day cost.

pub(super) mod first_day;
pub(super) mod proxy;

use std::{
    fs,
    path::PathBuf,
    time::{Duration, Instant},
};

use anyhow::{Context as _, ensure};
use futures_util::future::try_join_all;
use kukuri_application::{
    testing::deadline,
    views::{MailboxRelayState, MailboxView},
};
use kukuri_domain::{EventId, TopicName};
use kukuri_harness::{
    mailbox::{
        accept, count_connections, is_ready, make_profile, switch_on, wait_for_dot,
        wait_until_ready,
    },
    node::eventually,
    nostr_relay::{NostrRelay, RelayProgram},
    program::{self, Kukuri},
    stats::{Check, Report},
    usage::cpu_seconds,
};
use tokio::{process::Command, time::sleep};

use super::{
    coming_back::steps::{run, talk},
    longest, post_limit, up,
    versions::private::admit,
};
use crate::{
    Options,
    net::{LateMachine, Machine, Net},
    seconds,
};

/// The time of a packet to the relays, and again back.
const DELAY: Duration = Duration::from_millis(100);

const KILLED_AFTER: Duration = Duration::from_secs(2);
const DOT_TARGET: Duration = Duration::from_secs(1);
const WEEK_TARGET: Duration = Duration::from_secs(3);
const DAY_MB_TARGET: f64 = 30.0;

const DAY_SECS: f64 = 86_400.0;

/// The first node is measured. It founds these topics, and has a talk with each other member.
const TOPICS: [(&str, std::ops::Range<usize>); 3] =
    [("family", 1..4), ("club", 4..8), ("work", 8..11)];
const PEOPLE: usize = 11;

/// The topics and talks of the first node, and of each other one.
const MAILBOXES_OF_FIRST: usize = TOPICS.len() + PEOPLE - 1;
const MAILBOXES_OF_OTHER: usize = 2;

/// What each of the three others in the family writes in a busy week.
const POSTS_EACH: usize = 200;
const PICTURES_EACH: usize = 7;

/// Screenshots stand in for photos.
const PICTURES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../ui/pictures");

/// Fewer than the parcels that a node sends at once.
const SENDS: usize = 3;

/// The time in which a node that has read its relays sends the parcels that it may send at once.
const BURST: Duration = Duration::from_secs(2);

/// Nodes that may use the relays of one late machine.
struct Stage {
    nodes: Vec<Kukuri>,
    _relays: Vec<NostrRelay>,
    server: LateMachine,
    _machines: Vec<Machine>,
    _net: Net,
}

impl Stage {
    async fn start(people: usize, relays: usize, program: Option<PathBuf>) -> anyhow::Result<Self> {
        let mut stage = Self::set(people, relays, program).await?;
        up(&mut stage.nodes).await?;
        Ok(stage)
    }

    /// Starts the relays, but no node.
    async fn set(people: usize, relays: usize, program: Option<PathBuf>) -> anyhow::Result<Self> {
        let mut net = Net::new()?;
        let server = net.late_machine(DELAY).await?;
        let place = Some((&server.machine.namespace, server.machine.address));
        let relays = (0..relays).map(|_| NostrRelay::start(RelayProgram::LocalRelay, place));
        let relays = try_join_all(relays).await?;
        let urls: Vec<&str> = relays.iter().map(NostrRelay::url).collect();
        let machines = net.machines(people)?;
        let mut nodes = Vec::new();
        for machine in &machines {
            let mut node = make_profile(&machine.namespace, &urls)?;
            node.set("discovery.mdns.enabled", "false");
            node.set_program(program.as_deref());
            node.keep_full_cost();
            nodes.push(node);
        }
        Ok(Self {
            nodes,
            _relays: relays,
            server,
            _machines: machines,
            _net: net,
        })
    }

    /// The bytes to and from the relays so far, with all headers.
    async fn count_bytes(&self) -> anyhow::Result<f64> {
        let mut command = Command::from(self.server.machine.namespace.command("cat"));
        let counter = |way| format!("/sys/class/net/wan0/statistics/{way}_bytes");
        command.args(["rx", "tx"].map(counter));
        let said = program::run(command, &["cat"]).await?;
        ensure!(said.code == Some(0), "{said:?}");
        said.out.lines().map(|line| Ok(line.parse::<f64>()?)).sum()
    }
}

/// A node is killed soon after Send, and its reader starts only then.
pub(super) async fn kill(options: Options) -> anyhow::Result<Report> {
    let mut report = Report::begin("a relay 100 ms away, each way");
    let mut stage = Stage::start(2, 1, options.program).await?;
    let [writer, reader] = stage.nodes.as_mut_slice() else {
        anyhow::bail!("there are two nodes");
    };
    let topic: TopicName = "family".parse()?;
    writer.client()?.create_private(topic.clone()).await?;
    admit(writer, reader, &topic).await?;
    switch_on(writer, &topic).await?;
    accept(reader, &topic).await?;
    wait_until_ready(reader, &topic).await?;
    reader.stop().await?;
    wait_until_ready(writer, &topic).await?;

    let post = writer.post(&topic, "the battery is low").await?;
    sleep(KILLED_AFTER).await;
    writer.kill();
    reader.up().await?;
    let heard = reader.hears(&topic, &[post], deadline()).await;
    let text = "the post of a node that is killed 2 s after Send arrives";
    report.check(Check::new(text, heard.is_ok()));
    heard.map(|_| report)
}

/// The figures of a node in three topics and ten talks, with three relays.
pub(super) async fn measure(options: Options) -> anyhow::Result<Report> {
    let mut report = Report::begin("three relays 100 ms away, each way, without TLS");
    let mut stage = Stage::start(PEOPLE, 3, options.program.clone()).await?;
    let family: TopicName = TOPICS[0].0.parse()?;
    gather(&stage.nodes).await?;

    // Two copies of the profile never get a mailbox. They are in a net of their own, where they meet nobody.
    let mut apart = Net::new()?;
    let _dht = apart.start_dht(0).await?;
    let machines = apart.machines(2)?;
    let mut plain = apart.profile(&machines[0].namespace)?;
    plain.set("discovery.dht.enabled", "false");
    let mut with_dht = apart.profile(&machines[1].namespace)?;
    stage.nodes[0].kill();
    for copy in [&mut plain, &mut with_dht] {
        let mut command = Command::new("cp");
        command.arg("-a").args([stage.nodes[0].home(), copy.home()]);
        let said = program::run(command, &["cp"]).await?;
        ensure!(said.code == Some(0), "{said:?}");
        copy.set_program(options.program.as_deref());
    }
    stage.nodes[0].up().await?;

    let posts = write_week(&mut stage.nodes, &family).await?;
    let before = stage.count_bytes().await?;
    let started = Instant::now();
    let answers_after = stage.nodes[0].up().await?;
    stage.nodes[0].hears(&family, &posts, post_limit()).await?;
    let what = format!("start, until {} posts show", posts.len());
    report.check(Check::time(&what, started.elapsed(), WEEK_TARGET));
    report.remark(format!(
        "of that start, {} pass until the node answers; {:.2} MB have come by its end",
        seconds(answers_after),
        (stage.count_bytes().await? - before) / 1e6
    ));
    deposit_and_kill(&mut stage.nodes[0], MAILBOXES_OF_FIRST).await?;

    let window = Duration::from_secs(options.seconds);
    // A node dials absent members most often just after its start, so all three start together.
    plain.up().await?;
    with_dht.up().await?;
    measure_day(&mut stage, [&plain, &with_dht], window, &mut report).await?;
    let connections = count_connections(&plain)? + count_connections(&with_dht)?;
    let text = format!("nodes without a mailbox open {connections} TCP connections");
    report.check(Check::new(text, connections == 0));

    let node = &stage.nodes[0];
    let mut times = Vec::new();
    for _ in 0..SENDS {
        let started = Instant::now();
        let post = node.post(&family, "is anybody there?").await?;
        wait_for_dot(node, &family, post).await?;
        times.push(started.elapsed());
        wait_until_ready(node, &family).await?;
    }
    report.remark(format!("Send, until the dot: {times:.2?}"));
    report.check(longest("Send, until the dot", &times, DOT_TARGET));
    Ok(report)
}

async fn gather(nodes: &[Kukuri]) -> anyhow::Result<()> {
    let founder = &nodes[0];
    for (name, members) in TOPICS {
        let topic: TopicName = name.parse()?;
        founder.client()?.create_private(topic.clone()).await?;
        for member in &nodes[members] {
            admit(founder, member, &topic).await?;
            talk(founder, member).await?;
        }
    }
    Ok(())
}

/// Switches on all mailboxes, and lets the family write while the first node is away. Kills all nodes,
/// which is quicker than to stop them.
async fn write_week(nodes: &mut [Kukuri], family: &TopicName) -> anyhow::Result<Vec<EventId>> {
    for (name, members) in TOPICS {
        let topic: TopicName = name.parse()?;
        switch_on(&nodes[0], &topic).await?;
        try_join_all(nodes[members].iter().map(|node| accept(node, &topic))).await?;
    }
    let (reader, others) = nodes.split_at_mut(1);
    let (writers, others) = others.split_at_mut(TOPICS[0].1.len());
    reader[0].kill();
    let deposit = |node| deposit_and_kill(node, MAILBOXES_OF_OTHER);
    try_join_all(others.iter_mut().map(deposit)).await?;

    let pictures = fs::read_dir(PICTURES)?.map(|file| Ok(file?.path()));
    let mut pictures = pictures.collect::<anyhow::Result<Vec<PathBuf>>>()?;
    pictures.sort();
    let shares = writers.iter().zip(pictures.chunks(PICTURES_EACH));
    let writing = shares.map(|(writer, pictures)| write_share(writer, family, pictures));
    let posts = try_join_all(writing).await?.concat();
    try_join_all(writers.iter_mut().map(deposit)).await?;
    Ok(posts)
}

/// Writes one person's part of the week. Returns the posts without a picture.
async fn write_share(
    writer: &Kukuri,
    family: &TopicName,
    pictures: &[PathBuf],
) -> anyhow::Result<Vec<EventId>> {
    let mut posts = Vec::new();
    for number in 0..POSTS_EACH {
        let text = format!("{number}: we are on our way, and will be there at about six");
        posts.push(writer.post(family, &text).await?);
    }
    for picture in pictures {
        let picture = picture.to_string_lossy();
        run(
            writer,
            &["post", family.as_str(), "look", "--attach", &picture],
        )
        .await?;
    }
    // This waits for the small copies, which the kill would cut short.
    writer.client()?.flush_mailbox(family, 3_000).await?;
    Ok(posts)
}

/// Waits until all mailboxes of a node are as wanted. A node that starts does not list all `count` at once.
async fn wait_for_all(
    node: &Kukuri,
    count: usize,
    is_wanted: fn(&MailboxView) -> bool,
    limit: Duration,
) -> anyhow::Result<()> {
    let look = || async {
        let topics = node.client()?.topics().await?;
        let mailboxes = topics.iter().filter_map(|topic| topic.mailbox.as_deref());
        let wanted = mailboxes.filter(|mailbox| is_wanted(mailbox));
        Ok((wanted.count() == count).then_some(()))
    };
    eventually(limit, look).await
}

fn is_read(mailbox: &MailboxView) -> bool {
    let mut states = mailbox.relays.iter().map(|relay| relay.state);
    states.all(|state| matches!(state, MailboxRelayState::Sending | MailboxRelayState::Ready))
}

/// Brings all parcels of a node to the relays. Each start allows a new burst, which saves minutes of waiting.
async fn deposit_and_kill(node: &mut Kukuri, mailboxes: usize) -> anyhow::Result<()> {
    let started = Instant::now();
    loop {
        let read = wait_for_all(node, mailboxes, is_read, post_limit()).await;
        read.context("the mailboxes are not read")?;
        let is_done = wait_for_all(node, mailboxes, is_ready, BURST).await.is_ok();
        if !is_done && started.elapsed() > post_limit() {
            anyhow::bail!("parcels still wait:\n{}", run(node, &["status"]).await?);
        }
        node.kill();
        if is_done {
            return Ok(());
        }
        node.up().await?;
    }
}

/// Starts the first node, and reckons its day from one read and a time in which nothing happens.
async fn measure_day(
    stage: &mut Stage,
    [plain, with_dht]: [&Kukuri; 2],
    window: Duration,
    report: &mut Report,
) -> anyhow::Result<()> {
    let before = stage.count_bytes().await?;
    stage.nodes[0].up().await?;
    let node = &stage.nodes[0];
    let read = wait_for_all(node, MAILBOXES_OF_FIRST, is_ready, post_limit()).await;
    read.context("the mailboxes are not read")?;
    // The receipts that follow a read belong to it, and not to each idle minute.
    sleep(BURST).await;
    let after_read = stage.count_bytes().await?;
    let read_mb = (after_read - before) / 1e6;
    report.remark(format!(
        "one read of {MAILBOXES_OF_FIRST} mailboxes: {read_mb:.2} MB; {:.2} s of a core, with the node's start",
        cpu_seconds(node.pid()?)?
    ));

    let nodes = [node, plain, with_dht];
    let sample = || -> anyhow::Result<Vec<f64>> {
        nodes.iter().map(|node| cpu_seconds(node.pid()?)).collect()
    };
    let cpu_before = sample()?;
    sleep(window).await;
    let cpu_after = sample()?;
    let idle_bytes = stage.count_bytes().await? - after_read;
    let windows_a_day = DAY_SECS / window.as_secs_f64();
    let names = ["with the mailbox", "with neither", "with the DHT"];
    for (index, name) in names.into_iter().enumerate() {
        let used = cpu_after[index] - cpu_before[index];
        report.remark(format!(
            "idle, {name}: {used:.2} s of a core in {}, {:.0} s a day",
            seconds(window),
            used * windows_a_day
        ));
    }
    let day_mb = read_mb + idle_bytes * windows_a_day / 1e6;
    let text = format!(
        "idle: {:.0} bytes a minute; with one read, {day_mb:.1} MB a day (at most {DAY_MB_TARGET})",
        idle_bytes * 60.0 / window.as_secs_f64()
    );
    report.check(Check::new(text, day_mb <= DAY_MB_TARGET));
    Ok(())
}
