//! People come back after they lost a device, with only the DHT or only a LAN to find each other.

mod losses;
pub(super) mod steps;
mod thefts;

use anyhow::ensure;
use futures_util::future::LocalBoxFuture;
use kukuri_harness::{
    netns::Lan,
    program::Kukuri,
    script::Process,
    stats::{Check, Report},
};

use crate::net::{Machine, Net};

/// The most devices that a story has.
const MACHINES: u8 = 5;

/// The story that runs with the tests.
pub(super) const SHORT_STORY: &str = "old-backup";

type Story = for<'a> fn(&'a mut Stage) -> LocalBoxFuture<'a, anyhow::Result<()>>;

const STORIES: &[(&str, Story)] = &[
    (SHORT_STORY, |stage| Box::pin(losses::old_backup(stage))),
    ("newer-device", |stage| {
        Box::pin(losses::newer_device(stage))
    }),
    ("everybody", |stage| Box::pin(losses::everybody(stage))),
    ("return", |stage| Box::pin(losses::early_return(stage))),
    ("45-days", |stage| Box::pin(losses::long_absence(stage))),
    ("newer-talk", |stage| Box::pin(thefts::newer_talk(stage))),
    ("left-behind", |stage| Box::pin(thefts::left_behind(stage))),
    ("five-words", |stage| Box::pin(thefts::five_words(stage))),
];

/// How devices find each other.
#[derive(Debug, Clone, Copy)]
pub(super) enum Way {
    Dht,
    Lan,
}

/// The machines of one story, and what it has found.
struct Stage {
    ground: Ground,
    checks: Vec<Check>,
}

enum Ground {
    Dht {
        // Dropped before the namespace in which it runs.
        _dht: Box<Process>,
        machines: Vec<Machine>,
        net: Net,
    },
    Lan {
        lan: Lan,
        used: usize,
    },
}

impl Stage {
    async fn new(way: Way) -> anyhow::Result<Self> {
        let ground = match way {
            Way::Dht => {
                let net = Net::new()?;
                Ground::Dht {
                    _dht: Box::new(net.start_dht(0).await?),
                    machines: Vec::new(),
                    net,
                }
            }
            Way::Lan => Ground::Lan {
                lan: Lan::new(MACHINES)?,
                used: 0,
            },
        };
        let checks = Vec::new();
        Ok(Self { ground, checks })
    }

    /// An empty profile on a machine whose address nobody knows.
    fn device(&mut self) -> anyhow::Result<Kukuri> {
        match &mut self.ground {
            Ground::Dht { machines, net, .. } => {
                let machine = net.machine("host")?;
                let profile = net.profile(&machine.namespace);
                machines.push(machine);
                profile
            }
            Ground::Lan { lan, used } => {
                *used += 1;
                Kukuri::new(&lan.machines[*used - 1], &[("network.mode", "lan")])
            }
        }
    }

    /// The running device of a new person.
    async fn person(&mut self, name: &str) -> anyhow::Result<Kukuri> {
        let mut node = self.device()?;
        node.up().await?;
        node.client()?.set_profile(name, None).await?;
        Ok(node)
    }

    fn check(&mut self, text: &str, is_met: bool) {
        self.checks.push(Check::new(text, is_met));
    }
}

/// Plays one story, or all. One that fails does not stop the others.
pub(super) async fn play(way: Way, only: Option<String>) -> anyhow::Result<Report> {
    let is_chosen = |name: &str| only.as_deref().is_none_or(|only| only == name);
    let names: Vec<&str> = STORIES.iter().map(|(name, _)| *name).collect();
    ensure!(
        names.iter().copied().any(is_chosen),
        "the stories are {}",
        names.join(", ")
    );
    let mut report = Report::begin(match way {
        Way::Dht => "machines with addresses of their own, and a DHT",
        Way::Lan => "machines on a switch",
    });
    for (name, story) in STORIES.iter().filter(|(name, _)| is_chosen(name)) {
        let mut stage = Stage::new(way).await?;
        let ended = story(&mut stage).await;
        let failure = ended
            .err()
            .map(|error| Check::new(format!("{error:#}"), false));
        for check in stage.checks.into_iter().chain(failure) {
            report.check(Check::new(format!("{name}: {}", check.text), check.is_met));
        }
    }
    Ok(report)
}
