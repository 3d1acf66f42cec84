//! Three people get from an invite to a conversation, and never run together.
//!
//! Each run ends as soon as kukuri says that it may. A node is then killed, so that its way out cannot make up for
//! a claim that came too early.

use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};
use kukuri_application::{
    testing::deadline,
    views::{Standing, TopicView},
};
use kukuri_domain::TopicName;
use kukuri_harness::{
    node::eventually,
    program::Kukuri,
    stats::{Check, Report},
};

use super::Stage;
use crate::{Options, scenarios::coming_back::steps::run, seconds};

const RUN_TARGET: Duration = Duration::from_secs(3);

const PEOPLE: [&str; 3] = ["Aya", "Ken", "Oma"];
const TOPIC: &str = "family";
const TITLE: &str = "Sato Family";

/// The exit code of `topic accept` while the device waits to be let in.
const WAITING: i32 = 5;

/// How people run kukuri.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Way {
    /// A node runs, as it does in the app.
    Node,
    /// Each command starts a node of its own.
    Commands,
}

/// The runs of one story, with their times.
struct Day {
    way: Way,
    times: Vec<(String, Duration)>,
}

pub(in crate::scenarios) async fn join(options: Options) -> anyhow::Result<Report> {
    let mut report = Report::begin("three relays 100 ms away, each way, without TLS");
    for way in [Way::Node, Way::Commands] {
        let mut stage = Stage::set(PEOPLE.len(), 3, options.program.clone()).await?;
        let times = Vec::new();
        let mut day = Day { way, times };
        let told = day.tell(&mut stage.nodes).await;
        told.with_context(|| format!("{way:?}, after {:?}", day.times))?;
        for (node, reader) in stage.nodes.iter().zip(PEOPLE) {
            let read = run(node, &["read", TOPIC]).await?;
            // Another person's name stands before their message, and in it.
            let has = |name: &&str| read.matches(name).count() == 1 + usize::from(*name != reader);
            let has_all = PEOPLE.iter().all(has);
            report.check(Check::new(
                format!("{way:?}: {reader} reads all three"),
                has_all,
            ));
        }
        for (step, took) in day.times {
            // The target is for an optimised program.
            match options.program {
                Some(_) => report.check(Check::time(&step, took, RUN_TARGET)),
                None => report.remark(format!("{step}: {}", seconds(took))),
            }
        }
    }
    Ok(report)
}

impl Day {
    async fn tell(&mut self, nodes: &mut [Kukuri]) -> anyhow::Result<()> {
        for (node, name) in nodes.iter().zip(PEOPLE) {
            run(node, &["identity", "name", name]).await?;
        }
        let [aya, ken, oma] = nodes else {
            anyhow::bail!("there are three people");
        };
        let create = async |aya: &Kukuri| {
            run(aya, &["topic", "create", TOPIC, "--mailbox"]).await?;
            Ok(())
        };
        self.take("1. Aya makes a topic", aya, create).await?;
        run(aya, &["topic", "title", TOPIC, TITLE]).await?;
        let posted = run(aya, &["post", TOPIC, "from Aya"]).await?;
        ensure!(!posted.contains("looking for a member"), "{posted}");
        self.admit(aya, ken, "Ken").await?;
        self.admit(aya, oma, "Oma").await?;

        // Ken seals his message for Oma once he has read that she has joined.
        for node in [&*ken, oma, aya] {
            run(node, &["sync", "--mailbox"]).await?;
        }
        Ok(())
    }

    /// Takes a newcomer from her invite to her first message.
    async fn admit(
        &mut self,
        aya: &mut Kukuri,
        new: &mut Kukuri,
        name: &str,
    ) -> anyhow::Result<()> {
        let file = aya.file(name);
        let invite = async |aya: &Kukuri| {
            run(aya, &["topic", "invite", TOPIC, "--output", &file]).await?;
            Ok(())
        };
        self.take(&format!("2. Aya invites {name}"), aya, invite)
            .await?;

        let ask = async |new: &Kukuri| {
            let mut accept = vec!["topic", "accept", &file, "--yes", "--mailbox"];
            accept.extend(new.is_up().then_some(["--wait", "0"]).into_iter().flatten());
            let said = new.run(&accept).await?;
            ensure!(said.code == Some(WAITING), "{said:?}");
            if new.is_up() {
                return see(new, |it| {
                    it.joining.as_ref().is_some_and(|it| it.is_in_mailbox)
                })
                .await;
            }
            ensure!(said.err.contains("you can stop kukuri"), "{said:?}");
            Ok(())
        };
        self.take(&format!("3. {name} asks"), new, ask).await?;
        run(new, &["post", TOPIC, &format!("from {name}")]).await?;
        let status = run(new, &["status", "--json"]).await?;
        ensure!(status.contains(r#""standing":"waiting""#), "{status}");

        let let_in = async |aya: &Kukuri| {
            let is_done = |topic: &TopicView| {
                let mut news = topic.invite_news.iter().filter(|it| it.is_in_mailbox);
                news.any(|it| {
                    it.admitted
                        .iter()
                        .any(|it| it.name.as_deref() == Some(name))
                })
            };
            catch_up(aya, is_done).await
        };
        self.take(&format!("4. Aya lets {name} in"), aya, let_in)
            .await?;

        let arrive = async |new: &Kukuri| {
            let is_done = |topic: &TopicView| {
                let delivery = topic.last_post.as_ref().and_then(|it| it.delivery.as_ref());
                topic.standing == Some(Standing::In)
                    && topic.title.as_deref() == Some(TITLE)
                    && delivery.is_some_and(|it| it.is_in_mailbox)
            };
            catch_up(new, is_done).await
        };
        self.take(&format!("5. {name} is in"), new, arrive).await?;
        let read = run(new, &["read", TOPIC]).await?;
        ensure!(read.contains("from Aya"), "{read}");
        Ok(())
    }

    /// Times one run of one person.
    async fn take(
        &mut self,
        step: &str,
        node: &mut Kukuri,
        work: impl AsyncFnOnce(&Kukuri) -> anyhow::Result<()>,
    ) -> anyhow::Result<()> {
        let started = Instant::now();
        if self.way == Way::Node {
            node.up().await?;
        }
        work(node).await.with_context(|| step.to_owned())?;
        let step = format!("{:?}, {step}", self.way);
        self.times.push((step, started.elapsed()));
        node.kill();
        Ok(())
    }
}

/// Lets a running node get as far as `is_done`, or else runs the command that has to get as far.
async fn catch_up(node: &Kukuri, is_done: impl Fn(&TopicView) -> bool) -> anyhow::Result<()> {
    if node.is_up() {
        return see(node, is_done).await;
    }
    run(node, &["sync", "--mailbox"]).await.map(drop)
}

/// Waits until a running node lists the topic as wanted.
async fn see(node: &Kukuri, is_wanted: impl Fn(&TopicView) -> bool) -> anyhow::Result<()> {
    let look = || async { Ok(node.client()?.topics().await?.into_iter().find(&is_wanted)) };
    let seen = eventually(deadline(), look).await;
    let topic: TopicName = TOPIC.parse()?;
    let shown = node.client()?.topic(&topic).await?;
    seen.map(drop).with_context(|| format!("{shown:?}"))
}
