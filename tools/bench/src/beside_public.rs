//! What a private topic costs beside a public one: both are measured in one run, in turns.

use std::{net::Ipv4Addr, time::Duration};

use anyhow::Context as _;
use kukuri_application::views::TopicEvent;
use kukuri_domain::TopicName;
use kukuri_harness::{
    netns::Namespace,
    node::{NodeOptions, TestNode, fresh_topic, next_where, shutdown_all},
    script::{NodeArgs, Process, Request},
    stats::{Check, Report, Trials},
    usage::{cpu_seconds, memory_mb},
};
use kukuri_infra_iroh::testnet::PrivateDht;
use tokio::time::{Instant, sleep, timeout};

use crate::{
    DHT_NODES, LIMIT,
    idle::SETTLE,
    lan::{dht_in, node_in},
    posts::POST_BYTES,
};

/// How many times as much a private topic may cost.
const TIMES_MAX: f64 = 1.1;

/// Pause between two posts: people do not type faster.
const PAUSE: Duration = Duration::from_millis(10);

/// Nodes of each topic that idle.
const IDLE_NODES: usize = 3;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kind {
    Public,
    Private,
}

const KINDS: [Kind; 2] = [Kind::Public, Kind::Private];

/// The same measured in a public topic and in a private one.
#[derive(Debug, Default)]
struct Both {
    public: Trials,
    private: Trials,
}

impl Both {
    fn of(&mut self, kind: Kind) -> &mut Trials {
        match kind {
            Kind::Public => &mut self.public,
            Kind::Private => &mut self.private,
        }
    }

    fn show(&self, report: &mut Report, what: &str) {
        report.trials(&format!("{what}, public"), &self.public);
        report.trials(&format!("{what}, private"), &self.private);
    }

    fn tell(&self, report: &mut Report, what: &str) {
        self.show(report, what);
        report.check(Check::failures(&self.public, 0));
        report.check(Check::failures(&self.private, 0));
        let median = |trials: &Trials| trials.percentile(50).map(|time| time.as_secs_f64());
        let [public, private] = [&self.public, &self.private].map(median);
        report.check(compared(what, public, private));
    }
}

fn compared(what: &str, public: Option<f64>, private: Option<f64>) -> Check {
    let times = private
        .zip(public)
        .map(|(private, public)| private / public);
    let shown = times.map_or("-".to_owned(), |times| format!("{times:.2}"));
    let text = format!("{what}: private {shown} times public (target: at most {TIMES_MAX})");
    Check::new(text, times.is_some_and(|times| times <= TIMES_MAX))
}

pub(crate) async fn measure(posts: usize, trials: usize, seconds: u64) -> anyhow::Result<Report> {
    let mut report = Report::begin("a private topic beside a public one");
    let dht = PrivateDht::start(DHT_NODES, None).await?;
    let member = TestNode::start(NodeOptions::on(&dht)).await?;
    let public = fresh_topic();
    member.join(&public).await?;
    let private: TopicName = format!("{public}-private").parse()?;
    let client = member.client();
    client.create_private(private.clone()).await?;
    let ticket = client.invite(&private, false, None).await?.ticket;
    let topics = Topics {
        public,
        private,
        ticket,
    };
    deliver(&mut report, &dht, &member, &topics, posts).await?;
    fetch(&mut report, &dht, &member, &topics, trials).await?;
    member.shutdown().await?;
    drop(dht);
    idle(&mut report, Duration::from_secs(seconds)).await?;
    Ok(report)
}

struct Topics {
    public: TopicName,
    private: TopicName,
    ticket: String,
}

impl Topics {
    fn name(&self, kind: Kind) -> &TopicName {
        match kind {
            Kind::Public => &self.public,
            Kind::Private => &self.private,
        }
    }

    /// Comes to one of them and waits for the first neighbour.
    async fn enter(&self, node: &TestNode, kind: Kind) -> anyhow::Result<()> {
        match kind {
            Kind::Public => node.join(&self.public).await?,
            Kind::Private => node.client().accept(&self.ticket).await.map(drop)?,
        }
        let neighbours = node.wait_for_neighbours(self.name(kind), 1, LIMIT);
        neighbours.await.map(drop)
    }
}

/// From the call until the receiver has stored a post.
async fn deliver(
    report: &mut Report,
    dht: &PrivateDht,
    member: &TestNode,
    topics: &Topics,
    posts: usize,
) -> anyhow::Result<()> {
    let reader = TestNode::start(NodeOptions::on(dht)).await?;
    let mut events = Vec::new();
    for kind in KINDS {
        topics.enter(&reader, kind).await?;
        let topic = topics.name(kind);
        member.wait_for_neighbours(topic, 1, LIMIT).await?;
        events.push(reader.client().subscribe(topic).await?);
    }
    let text = "x".repeat(POST_BYTES);
    let mut delivered = Both::default();
    for number in 0..posts {
        for (kind, events) in KINDS.into_iter().zip(&mut events) {
            let called = Instant::now();
            let posted = member.post(topics.name(kind), &text).await?.id;
            let arrives = async {
                loop {
                    match events.next().await? {
                        TopicEvent::Post { post, .. } if post.event.id() == posted => {
                            return Some(());
                        }
                        _ => {}
                    }
                }
            };
            // A late post and a closed stream are one result: the post did not arrive.
            let outcome = timeout(LIMIT, arrives).await.ok().flatten();
            let outcome = outcome.map(|()| called.elapsed());
            let lost = || format!("post {number} did not arrive");
            delivered.of(kind).push(outcome.ok_or_else(lost));
            sleep(PAUSE).await;
        }
    }
    delivered.tell(report, "delivery");
    reader.shutdown().await
}

/// How long a newcomer needs to find a member, who has to let it into the private topic, and from then
/// on until it has stored all posts.
async fn fetch(
    report: &mut Report,
    dht: &PrivateDht,
    member: &TestNode,
    topics: &Topics,
    trials: usize,
) -> anyhow::Result<()> {
    let mut entered = Both::default();
    let mut fetched = Both::default();
    for _ in 0..trials {
        for kind in KINDS {
            let topic = topics.name(kind);
            let posts = member.client().topic(topic).await?.posts;
            let newcomer = TestNode::start(NodeOptions::on(dht)).await?;
            let began = Instant::now();
            topics.enter(&newcomer, kind).await?;
            entered.of(kind).push(Ok(began.elapsed()));
            let began = Instant::now();
            let mut events = newcomer.client().subscribe(topic).await?;
            let has_all = async {
                while newcomer.client().topic(topic).await?.posts < posts {
                    next_where(&mut events, |_| true).await?;
                }
                anyhow::Ok(began.elapsed())
            };
            let outcome = timeout(LIMIT, has_all).await;
            let outcome = outcome.context("it does not get them").flatten();
            fetched
                .of(kind)
                .push(outcome.map_err(|error| format!("{error:#}")));
            shutdown_all([newcomer]).await?;
        }
    }
    // Only into the private topic somebody has to let it, so these two are not compared.
    entered.show(report, "a newcomer meets a member");
    fetched.tell(report, "a newcomer gets all posts");
    Ok(())
}

/// Nodes of both kinds at the same time.
async fn idle(report: &mut Report, period: Duration) -> anyhow::Result<()> {
    let host = Ipv4Addr::new(10, 81, 0, 1);
    let namespace = Namespace::new("beside")?;
    namespace.add_lan_of_one(host)?;
    let _dht = dht_in(&namespace, host).await?;
    let args = NodeArgs {
        dht: vec![format!("{host}:6881")],
        everywhere: true,
        ..NodeArgs::default()
    };
    let mut nodes = Vec::new();
    for kind in KINDS {
        nodes.push(connected(&namespace, &args, kind).await?);
    }
    sleep(SETTLE).await;
    let spent = || -> anyhow::Result<Vec<f64>> {
        let of_one = |node: &Process| cpu_seconds(node.id().context("it runs")?);
        let of_all = nodes.iter().map(|nodes| nodes.iter().map(of_one).sum());
        of_all.collect()
    };
    let before = spent()?;
    sleep(period).await;
    let after = spent()?;
    let shares: Vec<f64> = before
        .iter()
        .zip(&after)
        .map(|(before, after)| (after - before) / period.as_secs_f64() / IDLE_NODES as f64 * 100.0)
        .collect();
    report.note(format!(
        "idle for {} s: public {:.3} % of a core each, private {:.3} %",
        period.as_secs(),
        shares[0],
        shares[1]
    ));
    report.check(compared("idle", Some(shares[0]), Some(shares[1])));
    let mut resident = Vec::new();
    for nodes in &nodes {
        let of_one = |node: &Process| memory_mb(node.id().context("it runs")?, "VmRSS");
        resident.push(nodes.iter().map(of_one).sum::<anyhow::Result<f64>>()?);
    }
    report.check(compared("memory", Some(resident[0]), Some(resident[1])));
    for node in nodes.into_iter().flatten() {
        node.stop().await?;
    }
    Ok(())
}

/// Nodes of one topic, each of which has a neighbour.
async fn connected(
    namespace: &Namespace,
    args: &NodeArgs,
    kind: Kind,
) -> anyhow::Result<Vec<Process>> {
    let topic = fresh_topic().as_str().to_owned();
    let mut nodes = Vec::new();
    for _ in 0..IDLE_NODES {
        nodes.push(node_in(namespace, args).await?);
    }
    let topic = || topic.clone();
    if kind == Kind::Public {
        for node in &mut nodes {
            node.ask(&Request::Join { topic: topic() }).await?;
        }
    } else {
        nodes[0].ask(&Request::Found { topic: topic() }).await?;
        let invite = Request::Invite {
            topic: topic(),
            with_addresses: true,
        };
        let ticket = nodes[0].ask(&invite).await?;
        let ticket = ticket.as_str().context("an invite is text")?.to_owned();
        for node in &mut nodes[1..] {
            let ticket = ticket.clone();
            node.ask(&Request::Accept { ticket }).await?;
        }
    }
    for node in &mut nodes {
        let end = Instant::now() + LIMIT;
        loop {
            let peers = node.ask(&Request::Peers { topic: topic() }).await?;
            if peers.as_array().is_some_and(|peers| !peers.is_empty()) {
                break;
            }
            anyhow::ensure!(Instant::now() < end, "a node has no neighbour");
            sleep(Duration::from_millis(200)).await;
        }
    }
    Ok(nodes)
}
