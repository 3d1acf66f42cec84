//! Healthy members talk while somebody else fails.
//!
//! Mika reaches Ken directly, and Ren only through their relay. Oma has a relay of her own. In each story Oma, her relay
//! or a server fails, and the posts between Mika and the other two are timed.

mod stage;

use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};
use kukuri_application::testing::deadline;
use kukuri_harness::stats::{Check, Report};
use tokio::time::sleep;

use crate::Options;
use stage::{Stage, Work, throttling::Throttle};

/// How long the slowest post may take.
const SLOWEST_TARGET: Duration = Duration::from_secs(2);

/// The pause between two rounds of posts.
const PACE: Duration = Duration::from_millis(500);

/// How long the posts are timed: a connection to a silent member ends after 30 s.
const WATCHED: Duration = Duration::from_secs(35);

/// The same for a dead relay, which iroh gives up on, and tries anew, after 60 to 90 s.
const RELAY_WATCHED: Duration = Duration::from_secs(100);

/// How long Oma may need to get what she has missed, once she and her relay are back.
const RETURN_TARGET: Duration = Duration::from_secs(15);

/// What goes wrong.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Failure {
    /// Oma's process stands still, as on a laptop that was closed.
    Sleeps,
    /// Oma's line carries 256 kbit/s.
    ReadsSlowly,
    /// Oma's machine loses its power.
    Vanishes,
    /// Oma is off, and nothing listens at her relay's port.
    RelayRefuses,
    /// Oma is off, and her relay accepts connections without answering.
    RelayIsSilent,
    /// Her relay stops reading from its open connections.
    RelayStalls,
    /// Nothing listens at her relay's port, while she stays connected directly.
    SpareRelayRefuses,
    /// Oma shares the relay of the others, which has a rate limit.
    RelayThrottles(Throttle),
    /// No packet reaches the server of the family's mailbox.
    MailboxIsSilent,
    /// No packet reaches the name server.
    NamesAreSilent,
    /// No packet reaches the DHT.
    DhtIsSilent,
}

/// A failure, and what Mika is sending to Oma at that moment.
type Story = (&'static str, Failure, Option<Work>);

const STORIES: &[Story] = &[
    ("sleeps-in-burst", Failure::Sleeps, Some(Work::Burst)),
    ("sleeps-in-sync", Failure::Sleeps, Some(Work::Sync)),
    ("sleeps-in-file", Failure::Sleeps, Some(Work::File)),
    ("slow-in-burst", Failure::ReadsSlowly, Some(Work::Burst)),
    ("slow-in-sync", Failure::ReadsSlowly, Some(Work::Sync)),
    ("slow-in-backlog", Failure::ReadsSlowly, Some(Work::Backlog)),
    ("slow-in-stream", Failure::ReadsSlowly, Some(Work::Stream)),
    (
        "slow-among-writers",
        Failure::ReadsSlowly,
        Some(Work::Writers),
    ),
    ("slow-in-file", Failure::ReadsSlowly, Some(Work::File)),
    ("vanishes-in-burst", Failure::Vanishes, Some(Work::Burst)),
    ("vanishes-in-sync", Failure::Vanishes, Some(Work::Sync)),
    ("vanishes-in-file", Failure::Vanishes, Some(Work::File)),
    ("relay-refuses", Failure::RelayRefuses, None),
    ("relay-is-silent", Failure::RelayIsSilent, None),
    ("relay-stalls", Failure::RelayStalls, Some(Work::File)),
    ("spare-relay-refuses", Failure::SpareRelayRefuses, None),
    Throttle::public(1_000_000).story("relay-1m-in-file", Work::File),
    Throttle::public(250_000).story("relay-250k-in-file", Work::File),
    Throttle::public(40_000).story("relay-40k-in-file", Work::File),
    Throttle::public(40_000).story("relay-40k-in-sync", Work::Sync),
    Throttle::own(250_000).story("own-relay-250k-in-file", Work::File),
    ("mailbox-is-silent", Failure::MailboxIsSilent, None),
    ("names-are-silent", Failure::NamesAreSilent, None),
    ("dht-is-silent", Failure::DhtIsSilent, None),
];

impl Failure {
    /// Whether Oma reaches the others only through relays.
    fn is_oma_relayed(self) -> bool {
        matches!(
            self,
            Self::RelayRefuses | Self::RelayIsSilent | Self::RelayStalls
        )
    }

    fn throttle(self) -> Option<Throttle> {
        match self {
            Self::RelayThrottles(throttle) => Some(throttle),
            _ => None,
        }
    }

    fn watched(self) -> Duration {
        if self.is_oma_relayed() || self == Self::SpareRelayRefuses {
            RELAY_WATCHED
        } else {
            WATCHED
        }
    }
}

/// Plays the story that `--story` names, or all.
pub(super) async fn bystanders(options: Options) -> anyhow::Result<Report> {
    let is_chosen = |story: &Story| options.story.as_deref().is_none_or(|it| it == story.0);
    let chosen: Vec<Story> = STORIES.iter().copied().filter(is_chosen).collect();
    let names = Vec::from_iter(STORIES.iter().map(|(name, ..)| *name)).join(", ");
    ensure!(!chosen.is_empty(), "the stories are {names}");
    let mut report = Report::begin("Mika talks with Ken directly, and with Ren through a relay");
    for story in chosen {
        let played = play(story, &options, &mut report).await;
        played.with_context(|| format!("in the story {}", story.0))?;
    }
    Ok(report)
}

/// Plays the story of this name.
pub(super) async fn story(name: &str, options: Options) -> anyhow::Result<Report> {
    let story = Some(name.to_owned());
    bystanders(Options { story, ..options }).await
}

async fn play(
    (name, failure, work): Story,
    options: &Options,
    report: &mut Report,
) -> anyhow::Result<()> {
    let mut stage = Stage::start(failure, options.program.as_deref()).await?;
    // The work goes on while this is kept.
    let mut sending = match work {
        Some(work) => Some(stage.begin(work).await?),
        None => None,
    };
    stage.fail(failure).await?;

    let began = Instant::now();
    let mut direct = Duration::ZERO;
    let mut relayed = Duration::ZERO;
    while began.elapsed() < failure.watched() {
        let (with_ken, with_ren) =
            tokio::try_join!(stage.talk_with(&stage.ken), stage.talk_with(&stage.ren))?;
        direct = direct.max(with_ken);
        relayed = relayed.max(with_ren);
        sleep(PACE).await;
    }
    if let Some(sending) = &mut sending {
        sending.check()?;
    }
    for (way, slowest) in [("direct", direct), ("relayed", relayed)] {
        let what = format!("{name}: the slowest {way} post");
        let target = failure.throttle().map_or(SLOWEST_TARGET, Throttle::target);
        report.check(Check::time(&what, slowest, target));
        // With `--eventually` that time may be as long as the deadline, which is longer than a stall.
        let has_stalled = slowest > deadline() / 6;
        report.check(Check::new(format!("{what} has not stalled"), !has_stalled));
    }
    if let Some(throttle) = failure.throttle() {
        let carried = throttle.carries(began.elapsed());
        return stage.check_throttled(name, work, carried, report).await;
    }
    let shared = stage.share_value_and_file().await;
    let what = format!("{name}: a value and a file arrive");
    report.check(Check::new(what, shared.is_ok()));
    shared?;

    if let Some(took) = stage.bring_oma_back(failure).await? {
        let what = format!("{name}: Oma is back, and has a new post");
        report.check(Check::time(&what, took, RETURN_TARGET));
    }
    Ok(())
}
