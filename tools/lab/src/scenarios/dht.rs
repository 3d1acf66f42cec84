//! What kukuri costs a DHT of real size or with real limits, and how fast it finds members there.

pub(super) mod alone;
mod calling;
pub(super) mod joining;
pub(super) mod liars;
pub(super) mod limits;
pub(super) mod mixed;
pub(super) mod readme;

use std::{
    fmt,
    path::{Path, PathBuf},
    time::Duration,
};

use anyhow::Context as _;
use futures_util::future::try_join_all;
use kukuri_application::{
    ports::Reason,
    views::{AttemptResult, AttemptView},
};
use kukuri_domain::{TopicKeys, TopicName, peer::SourceKind};
use kukuri_harness::{program::Kukuri, script::Process, stats::Check, stock};
use tokio::time::Instant;

use crate::{large_net, net::Machine};

/// Topics that are joined at the same time. Each waits for the disk.
const JOINED_AT_ONCE: usize = 20;

/// Whose node runs on a machine.
#[derive(Debug, Clone, Copy)]
enum Program<'a> {
    This,
    Older(&'a Path),
    /// The stock tracker with the DHT's address lookup added. `readme` has the one without.
    Stock,
}

/// A running node in one topic.
enum Member {
    Kukuri(Box<Kukuri>),
    Stock(Box<Process>),
}

impl Program<'_> {
    /// Starts a node with a fresh identity, and joins the topic. Also returns when the node was up.
    async fn join(self, machine: &Machine, topic: &TopicName) -> anyhow::Result<(Member, Instant)> {
        let older = match self {
            Self::This => None,
            Self::Older(path) => Some(path),
            Self::Stock => {
                let mut node = large_net::start_stock(machine).await?;
                let up = Instant::now();
                let keys = TopicKeys::public(topic.clone());
                let join = stock::Request::Join {
                    topic: hex::encode(keys.swarm.0),
                    secret: hex::encode(keys.tracker_secret.expose()),
                };
                node.ask(&join).await?;
                return Ok((Member::Stock(Box::new(node)), up));
            }
        };
        let mut node = large_net::profile(machine, older)?;
        node.up().await?;
        let up = Instant::now();
        node.join(topic).await?;
        Ok((Member::Kukuri(Box::new(node)), up))
    }
}

impl fmt::Display for Program<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::This => "kukuri",
            Self::Older(_) => "older kukuri",
            Self::Stock => "stock tracker",
        })
    }
}

impl Member {
    /// Waits for the first neighbour. For kukuri, this counts as looking at the topic.
    async fn meets(&mut self, topic: &TopicName, limit: Duration) -> anyhow::Result<()> {
        match self {
            Self::Kukuri(node) => node.meets(topic, 1, limit).await.map(drop),
            Self::Stock(node) => {
                let up = node.wait_for(limit, |line| line["type"] == "neighbour_up");
                up.await.map(drop)
            }
        }
    }
}

/// The absolute path of `--older`, if it was given.
fn older_program(path: Option<&Path>) -> anyhow::Result<Option<PathBuf>> {
    let absolute = |path: &Path| {
        let found = path.canonicalize();
        found.with_context(|| format!("there is no {}", path.display()))
    };
    path.map(absolute).transpose()
}

async fn join_topics(node: &Kukuri, topics: &[TopicName]) -> anyhow::Result<()> {
    for topics in topics.chunks(JOINED_AT_ONCE) {
        try_join_all(topics.iter().map(|topic| node.join(topic))).await?;
    }
    Ok(())
}

/// The finished DHT searches of a node, as `explain` lists them.
#[derive(Debug, Default)]
struct Searches {
    total: usize,
    /// Those that failed or timed out.
    failed: usize,
    /// The reason of one of them.
    example: Option<String>,
}

impl Searches {
    /// Counts those that began before `until_ms`. Asking counts as looking at the topics.
    async fn of(node: &Kukuri, topics: &[TopicName], until_ms: u64) -> anyhow::Result<Self> {
        let mut searches = Self::default();
        for topic in topics {
            let attempts = node.client()?.explain(topic).await?.attempts;
            for attempt in attempts.into_iter().filter(is_search) {
                if attempt.started_at.0 >= until_ms {
                    continue;
                }
                searches.total += 1;
                if matches!(
                    attempt.result,
                    AttemptResult::Failed | AttemptResult::TimedOut
                ) {
                    searches.failed += 1;
                    searches.example = Some(attempt.detail);
                }
            }
        }
        Ok(searches)
    }

    fn check(&self) -> Check {
        Check::new(
            format!("{self} (at most 1 in 100)"),
            self.total > 0 && self.failed * 100 <= self.total,
        )
    }
}

impl fmt::Display for Searches {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} of {} searches failed", self.failed, self.total)?;
        match &self.example {
            Some(example) => write!(f, ", such as \"{example}\""),
            None => Ok(()),
        }
    }
}

/// Whether the attempt is a finished search on the DHT, rather than a dial or a publication.
fn is_search(attempt: &AttemptView) -> bool {
    use AttemptResult::{Failed, Found, Nothing, TimedOut};
    attempt.source == SourceKind::Dht
        && attempt.peer.is_none()
        && matches!(attempt.result, Found | Nothing | Failed | TimedOut)
        && !matches!(attempt.reason, Some(Reason::NotPublished { .. }))
}
