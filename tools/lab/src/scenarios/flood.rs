//! A community with a founder, while one machine floods its topic until both limits are reached.

use std::{fs, time::Duration};

use anyhow::{Context as _, ensure};
use futures_util::future::try_join_all;
use kukuri_application::{
    client::{ReadQuery, Scope},
    views::{Alert, TopicView},
};
use kukuri_domain::{
    EventId, TopicName, circle::Word, limits::TOPIC_LIMIT_BYTES_LEAST, topic::TopicLink,
};
use kukuri_harness::{
    netns::{Lan, Namespace},
    node::{eventually, fresh_topic},
    program::Kukuri,
    stats::{Check, Report, Trials},
};
use tokio::time::{Instant, sleep, sleep_until, timeout};

use super::{POST_TARGET, meet, post_limit, up};
use crate::{
    Options,
    flooder::{Flood, JUNK},
    large_net::start_role,
    seconds,
};

const CEILING: u64 = 1 << 20;

/// What a public topic may take: 3¼ times its limit.
const BOUND: u64 = TOPIC_LIMIT_BYTES_LEAST * 13 / 4;

/// After this time the horizon follows the flood, so a slower one would never pause the topic.
const FLOOD_MAX: Duration = Duration::from_secs(10 * 60);

/// How long the pause may go on after the flood.
const PAUSE_MAX: Duration = Duration::from_secs(20 * 60);

/// Time for three summaries and a look at a member who is no neighbour.
const IDLE: Duration = Duration::from_secs(90);

/// How many of the newest posts a latecomer reads, and within what time.
const NEWEST: usize = 50;
const LATECOMER_TARGET: Duration = Duration::from_secs(10);

struct Community {
    members: Vec<Kukuri>,
    topic: TopicName,
    /// The posts of the circle, oldest first.
    posts: Vec<EventId>,
    /// The most that the plain topic took at any member.
    most_bytes: u64,
}

pub(super) async fn flood(options: Options) -> anyhow::Result<Report> {
    let lan = Lan::new(options.members + 2)?;
    let count = usize::from(options.members);
    let mut report = Report::begin(format!(
        "{count} members with a ceiling of 1 MiB, and a flood under {} new keys a second",
        options.keys
    ));
    let mut community = Community::found(&lan.machines[..count]).await?;
    let mut quiet = Trials::default();
    while community.posts.len() < NEWEST {
        quiet.push(Ok(community.post().await?));
    }
    report.trials("a post to another member, before the flood", &quiet);

    let founder = community.members[0].client()?.clone();
    let topic = community.topic.clone();
    let mut alerts = founder.alerts().await?;
    let flood = Flood {
        address: lan.address(count),
        topic: topic.clone(),
        members: try_join_all(community.members.iter().map(Kukuri::spec)).await?,
        addressee: founder.author(),
        keys_per_second: options.keys,
    };
    let role = format!("--serve-flood={}", serde_json::to_string(&flood)?);
    let flooder = start_role(&lan.machines[count], role).await?;
    community.talk_through_flood(&mut report).await?;
    drop(flooder);
    let flood_ended = Instant::now();

    let page = ReadQuery::newest(topic, 1_000);
    let shown = founder.in_scope(Scope::Circle).read(page).await?.posts;
    let mut junk = shown.iter().filter(|post| post.text() == JUNK).count();
    while let Ok(Some(alert)) = timeout(Duration::from_secs(3), alerts.next()).await {
        let is_junk = matches!(alert, Alert::Notice(it) if it.text.as_deref() == Some(JUNK));
        junk += usize::from(is_junk);
    }
    report.check(Check::new(
        format!("the flood addresses the founder, and shows or notifies {junk} times (never)"),
        junk == 0,
    ));
    let took = community.latecomer(&lan.machines[count + 1]).await?;
    let what = format!("a latecomer with the link has the newest {NEWEST} posts");
    report.check(Check::time(&what, took, LATECOMER_TARGET));
    let largest = community.members.iter().map(database_bytes).max();
    report.check(Check::new(
        format!(
            "the plain topic takes at most {} MiB, a database with its log {} MiB (at most {} MiB)",
            community.most_bytes >> 20,
            largest.unwrap_or(0) >> 20,
            BOUND >> 20
        ),
        community.most_bytes <= BOUND,
    ));

    community.wait_for_horizons(flood_ended + PAUSE_MAX).await?;
    let took = seconds(flood_ended.elapsed());
    report.remark(format!(
        "all are back at their ceiling {took} after the flood"
    ));
    let before = arrived(community.views().await?);
    community
        .check_idle("afterwards", before, &mut report)
        .await?;
    for member in &mut community.members {
        member.stop().await?;
    }
    up(&mut community.members).await?;
    community
        .check_idle("after a restart", 0, &mut report)
        .await?;
    Ok(report)
}

impl Community {
    /// The first member founds it, and welcomes the others.
    async fn found(machines: &[Namespace]) -> anyhow::Result<Self> {
        let members = machines.iter().map(profile);
        let mut members = members.collect::<anyhow::Result<Vec<_>>>()?;
        let topic = fresh_topic();
        up(&mut members).await?;
        meet(&members, &topic, 1).await?;
        let founder = members[0].client()?;
        let mut people = Vec::new();
        for member in &members {
            let client = member.client()?;
            client.set_founder(&topic, Some(founder.author())).await?;
            people.push(client.author());
        }
        let welcomed = people.split_off(1);
        founder.label(&topic, welcomed, Word::Welcome).await?;
        Ok(Self {
            members,
            topic,
            posts: Vec::new(),
            most_bytes: 0,
        })
    }

    /// The next member posts. Returns how long it took until another one showed it in the circle.
    async fn post(&mut self) -> anyhow::Result<Duration> {
        let number = self.posts.len();
        let count = self.members.len();
        let started = Instant::now();
        let id = self.members[number % count]
            .post(&self.topic, "a heron")
            .await?;
        self.posts.push(id);
        let reader = &self.members[(number + count / 2) % count];
        shows(reader, &self.topic, &[id]).await?;
        Ok(started.elapsed())
    }

    /// Posts once a second until every member has reached both limits.
    async fn talk_through_flood(&mut self, report: &mut Report) -> anyhow::Result<()> {
        let started = Instant::now();
        let mut delays = Trials::default();
        let mut reached = 0;
        while reached < self.members.len() && started.elapsed() < FLOOD_MAX {
            let next = Instant::now() + Duration::from_secs(1);
            delays.push(Ok(self.post().await?));
            let limits = self
                .views()
                .await?
                .into_iter()
                .filter_map(|view| view.limits);
            reached = limits.filter(|it| it.is_flooded && it.is_full).count();
            sleep_until(next).await;
        }
        report.check(Check::new(
            format!(
                "{reached} members are flooded and full after {} (all)",
                seconds(started.elapsed())
            ),
            reached == self.members.len(),
        ));
        report.trials("a post to another member, during the flood", &delays);
        let median = delays.percentile(50).context("somebody has posted")?;
        report.check(Check::time("its median", median, POST_TARGET));
        Ok(())
    }

    async fn latecomer(&self, machine: &Namespace) -> anyhow::Result<Duration> {
        let link = TopicLink {
            name: self.topic.clone(),
            founder: Some(self.members[0].client()?.author()),
            post: None,
        };
        let mut node = profile(machine)?;
        node.up().await?;
        let link = link.to_string();
        let started = Instant::now();
        let said = node.run(&["topic", "join", "--yes", &link]).await?;
        ensure!(said.code == Some(0), "{said:?}");
        shows(&node, &self.topic, &self.posts[self.posts.len() - NEWEST..]).await?;
        Ok(started.elapsed())
    }

    /// The plain topic at each member.
    async fn views(&mut self) -> anyhow::Result<Vec<TopicView>> {
        let topic = &self.topic;
        let members = self.members.iter();
        let views = members.map(async |member| anyhow::Ok(member.client()?.topic(topic).await?));
        let views = try_join_all(views).await?;
        let sizes = views.iter().map(|view| view.stored_bytes);
        self.most_bytes = sizes.fold(self.most_bytes, u64::max);
        Ok(views)
    }

    async fn wait_for_horizons(&mut self, until: Instant) -> anyhow::Result<()> {
        let is_calm = |view: &TopicView| {
            view.limits.is_none_or(|limits| !limits.is_flooded)
                && view.stored_bytes <= view.current_bytes + view.spared_bytes + CEILING
        };
        while !self.views().await?.iter().all(is_calm) {
            ensure!(Instant::now() < until, "the flood does not go");
            sleep(Duration::from_secs(5)).await;
        }
        Ok(())
    }

    /// Checks that no event comes to any member, and that each has every post of the circle.
    async fn check_idle(
        &mut self,
        when: &str,
        before: u64,
        report: &mut Report,
    ) -> anyhow::Result<()> {
        sleep(IDLE).await;
        let views = self.views().await?;
        let alone = views.iter().filter(|view| view.neighbours == 0).count();
        let fetched = arrived(views) - before;
        report.check(Check::new(
            format!(
                "{when}, {fetched} events come in {}, and {alone} members are alone (none)",
                seconds(IDLE)
            ),
            fetched == 0 && alone == 0,
        ));
        let all = self.members.iter();
        try_join_all(all.map(|member| shows(member, &self.topic, &self.posts))).await?;
        report.remark(format!(
            "{when}, each member has all {} posts of the circle",
            self.posts.len()
        ));
        Ok(())
    }
}

/// How many events have come to the members' plain topics since their start.
fn arrived(views: Vec<TopicView>) -> u64 {
    let counters = views.into_iter().map(|view| view.counters);
    counters
        .map(|it| it.stored + it.duplicates + it.refused + it.outdated + it.not_stored)
        .sum()
}

fn profile(machine: &Namespace) -> anyhow::Result<Kukuri> {
    let ceiling = CEILING.to_string();
    let settings = [
        ("network.mode", "lan"),
        ("storage.topic_bytes_max", ceiling.as_str()),
    ];
    Kukuri::new(machine, &settings)
}

/// Waits until a node shows these posts in the circle.
async fn shows(node: &Kukuri, topic: &TopicName, ids: &[EventId]) -> anyhow::Result<()> {
    let client = node.client()?.in_scope(Scope::Circle);
    let look = || async {
        let posts = client.posts(topic, ids.to_vec()).await?;
        Ok((posts.len() == ids.len()).then_some(()))
    };
    let shown = eventually(post_limit(), look).await;
    shown.context("a post of the circle is lost")
}

fn database_bytes(node: &Kukuri) -> u64 {
    let files = ["kukuri.db", "kukuri.db-wal"].map(|name| fs::metadata(node.home().join(name)));
    files.into_iter().flatten().map(|file| file.len()).sum()
}
