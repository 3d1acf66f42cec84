//! The table of faults: what is broken, and which cause kukuri has to name.
//!
//! Owns the judgement: the command names the cause in its JSON by a word, and says the same in words
//! with what to do. Each fault is injected into real machines and programs. Must never take a cause
//! for named that stands only in the log.

mod keyring;
mod machine;
mod paths;
mod people;

use std::{any::Any, time::Duration};

use anyhow::{Context as _, ensure};
use futures_util::future::LocalBoxFuture;
use kukuri_application::testing::deadline;
use kukuri_domain::TopicName;
use kukuri_harness::{
    node::fresh_topic,
    program::{Kukuri, Said},
    stats::{Check, Report},
};
use serde_json::Value;
use tokio::time::{Instant, sleep};

/// Pause between two questions.
const ASK_AGAIN: Duration = Duration::from_millis(500);

/// One row.
pub(crate) struct Fault {
    /// What it is called on the command line.
    pub(crate) name: &'static str,
    /// What it says about itself.
    pub(crate) about: &'static str,
    /// Whether it runs with the tests. If so, `tests/quick.rs` must name it.
    pub(crate) in_ci: bool,
    /// Who has to name which cause.
    named: &'static [(Teller, &'static str)],
    inject: fn() -> LocalBoxFuture<'static, anyhow::Result<Scene>>,
}

/// A command that names causes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Teller {
    /// `kukuri explain TOPIC`, by `cause_code`.
    Explain,
    /// `kukuri doctor`, by `cause_code`.
    Doctor,
    /// `kukuri up`, which fails, by `code`.
    Up,
}

use Teller::{Doctor, Explain, Up};

/// What a fault was injected into. The node goes first, then what it was connected to.
struct Scene {
    node: Kukuri,
    topic: TopicName,
    _around: Vec<Box<dyn Any>>,
}

impl Scene {
    /// A node for which no topic matters.
    fn new(node: Kukuri) -> Self {
        Self {
            node,
            topic: fresh_topic(),
            _around: Vec::new(),
        }
    }

    fn in_topic(self, topic: TopicName) -> Self {
        Self { topic, ..self }
    }

    /// Keeps something until the end; what is kept first goes first.
    fn with(mut self, part: impl Any) -> Self {
        self._around.push(Box::new(part));
        self
    }
}

/// All faults.
pub(crate) const FAULTS: &[Fault] = &[
    Fault {
        name: "no-udp",
        about: "the network lets no UDP through",
        in_ci: false,
        named: &[(Doctor, "udp_blocked"), (Explain, "udp_blocked")],
        inject: || Box::pin(paths::no_udp()),
    },
    Fault {
        name: "no-dht",
        about: "UDP gets through, and no node of the DHT answers",
        in_ci: false,
        named: &[(Doctor, "dht"), (Explain, "dht")],
        inject: || Box::pin(paths::no_dht()),
    },
    Fault {
        name: "no-internet",
        about: "there is no route to the internet",
        in_ci: false,
        named: &[(Doctor, "no_internet"), (Explain, "no_internet")],
        inject: || Box::pin(paths::no_internet()),
    },
    Fault {
        name: "no-network",
        about: "the only link goes down while the node runs",
        in_ci: true,
        named: &[(Doctor, "no_network"), (Explain, "no_network")],
        inject: || Box::pin(paths::no_network()),
    },
    Fault {
        name: "no-multicast",
        about: "the machine cannot send multicast",
        in_ci: true,
        named: &[(Doctor, "multicast"), (Explain, "multicast")],
        inject: || Box::pin(paths::no_multicast()),
    },
    Fault {
        name: "interface",
        about: "the node listens on an interface that leads nowhere",
        in_ci: true,
        named: &[(Doctor, "wrong_interface"), (Explain, "wrong_interface")],
        inject: || Box::pin(paths::wrong_interface()),
    },
    Fault {
        name: "captive-dns",
        about: "the name server leads every name to a login page",
        in_ci: false,
        named: &[(Doctor, "false_names"), (Explain, "false_names")],
        inject: || Box::pin(paths::captive_dns()),
    },
    Fault {
        name: "both-nat",
        about: "both members are behind NAT, without relay",
        in_ci: false,
        named: &[(Explain, "no_way_through"), (Doctor, "no_way_through")],
        inject: || Box::pin(paths::both_behind_nat(None)),
    },
    Fault {
        name: "relay-down",
        about: "both members are behind NAT, and their relay is down",
        in_ci: false,
        named: &[(Explain, "relay_down"), (Doctor, "relay_down")],
        inject: || Box::pin(paths::both_behind_nat(Some("192.0.2.1"))),
    },
    Fault {
        name: "slow-dht",
        about: "the DHT answers later than its time limit",
        in_ci: false,
        named: &[(Explain, "time_limit")],
        inject: || Box::pin(paths::slow_dht()),
    },
    Fault {
        name: "no-address",
        about: "a member is listed in the DHT, and publishes no address",
        in_ci: false,
        named: &[(Explain, "no_address"), (Doctor, "no_address")],
        inject: || Box::pin(paths::no_address()),
    },
    Fault {
        name: "slow-address",
        about: "a member is listed in the DHT, and the search for its address times out",
        in_ci: false,
        named: &[(Explain, "search_timed_out"), (Doctor, "search_timed_out")],
        inject: || Box::pin(paths::slow_address()),
    },
    Fault {
        name: "port-taken",
        about: "another program has the configured port",
        in_ci: true,
        named: &[(Up, "port_taken"), (Doctor, "port_taken")],
        inject: || Box::pin(machine::port_taken()),
    },
    Fault {
        name: "disk-full",
        about: "the disk fills up under a running node",
        in_ci: true,
        named: &[(Doctor, "disk_full")],
        inject: || Box::pin(machine::disk_full()),
    },
    Fault {
        name: "read-only",
        about: "the disk cannot be written",
        in_ci: false,
        named: &[(Up, "read_only"), (Doctor, "read_only")],
        inject: || Box::pin(machine::read_only()),
    },
    Fault {
        name: "damaged",
        about: "the database is damaged",
        in_ci: true,
        named: &[(Up, "corrupt"), (Doctor, "database_damaged")],
        inject: || Box::pin(machine::damaged()),
    },
    Fault {
        name: "old-program",
        about: "a newer version made the database",
        in_ci: false,
        named: &[(Up, "newer_schema"), (Doctor, "old_program")],
        inject: || Box::pin(machine::old_program()),
    },
    Fault {
        name: "in-use",
        about: "another program has the profile",
        in_ci: false,
        named: &[(Up, "in_use"), (Doctor, "profile_in_use")],
        inject: || Box::pin(machine::in_use()),
    },
    Fault {
        name: "no-keyring",
        about: "there is no keyring",
        in_ci: true,
        named: &[(Up, "no_keyring"), (Doctor, "no_keyring")],
        inject: || Box::pin(machine::no_keyring()),
    },
    Fault {
        name: "locked-keyring",
        about: "the keyring that has the keys is locked",
        in_ci: false,
        named: &[(Up, "vault_locked"), (Doctor, "keyring_locked")],
        inject: || Box::pin(keyring::locked()),
    },
    Fault {
        name: "slow-keyring",
        about: "the keyring that has the keys does not answer",
        in_ci: false,
        named: &[(Up, "vault_slow"), (Doctor, "keyring_slow")],
        inject: || Box::pin(keyring::slow()),
    },
    Fault {
        name: "clock-here",
        about: "this machine's clock is an hour ahead",
        in_ci: false,
        named: &[(Explain, "clock_ahead"), (Doctor, "clock_ahead")],
        inject: || Box::pin(people::clock_here("+1h")),
    },
    Fault {
        name: "clock-behind",
        about: "this machine's clock is an hour behind",
        in_ci: false,
        named: &[(Explain, "clock_behind"), (Doctor, "clock_behind")],
        inject: || Box::pin(people::clock_here("-1h")),
    },
    Fault {
        name: "clock-there",
        about: "the clock of another member is an hour ahead",
        in_ci: false,
        named: &[(Explain, "clock_of_member")],
        inject: || Box::pin(people::clock_there()),
    },
    Fault {
        name: "secret",
        about: "a member has another secret of the private topic",
        in_ci: false,
        named: &[(Explain, "other_secret")],
        inject: || Box::pin(people::other_secret()),
    },
    Fault {
        name: "removed",
        about: "an admin removed this member from the private topic",
        in_ci: true,
        named: &[(Explain, "removed"), (Doctor, "removed")],
        inject: || Box::pin(people::removed()),
    },
    Fault {
        name: "ticket-alone",
        about: "nobody who could let the newcomer in is there",
        in_ci: false,
        named: &[(Explain, "no_member_online"), (Doctor, "no_member_online")],
        inject: || Box::pin(people::nobody_lets_in()),
    },
    Fault {
        name: "ticket-no-log",
        about: "the node of the ticket answers, and has left the topic",
        in_ci: true,
        named: &[(Explain, "no_log_yet"), (Doctor, "no_log_yet")],
        inject: || Box::pin(people::inviter_left()),
    },
    Fault {
        name: "withdrawn",
        about: "the invite was revoked before the newcomer came",
        in_ci: false,
        named: &[(Explain, "invite_withdrawn"), (Doctor, "invite_withdrawn")],
        inject: || Box::pin(people::invite_withdrawn()),
    },
    Fault {
        name: "elsewhere",
        about: "a peer answers, and is not in the topic",
        in_ci: true,
        named: &[(Explain, "peer_elsewhere")],
        inject: || Box::pin(people::elsewhere()),
    },
    Fault {
        name: "other-name",
        about: "kukuri runs on the LAN, in a topic of another name",
        in_ci: false,
        named: &[(Explain, "name_or_clock")],
        inject: || Box::pin(people::other_name()),
    },
    Fault {
        name: "all-off",
        about: "every way of finding members is switched off",
        in_ci: false,
        named: &[(Explain, "all_off")],
        inject: || Box::pin(people::all_off()),
    },
    Fault {
        name: "nobody",
        about: "everything works, and nobody else is there",
        in_ci: false,
        named: &[(Explain, "nobody_else")],
        inject: || Box::pin(people::nobody()),
    },
];

impl Fault {
    /// Injects it and asks those who have to name it.
    pub(crate) async fn run(&self) -> anyhow::Result<Report> {
        let mut report = Report::begin(self.about);
        let scene = (self.inject)().await.context("failed to inject it")?;
        for (teller, code) in self.named {
            let named = teller.names(&scene, code).await;
            let text = match &named {
                Ok(words) => format!("{teller:?} says {code}: {words}"),
                Err(error) => format!("{teller:?} should say {code}: {error:#}"),
            };
            report.check(Check::new(text, named.is_ok()));
        }
        Ok(report)
    }
}

impl Teller {
    /// The command.
    fn args(self, topic: &TopicName) -> Vec<&str> {
        match self {
            Self::Explain => vec!["explain", topic.as_str()],
            Self::Doctor => vec!["doctor"],
            Self::Up => vec!["up"],
        }
    }

    /// What the command names as the cause: its word, itself in words, and what to do.
    fn cause(self, said: &Said) -> anyhow::Result<[String; 3]> {
        let (text, names) = match self {
            Self::Explain | Self::Doctor => (&said.out, ["cause_code", "cause", "remedy"]),
            Self::Up => (&said.err, ["code", "message", "hint"]),
        };
        let line = text.lines().last().unwrap_or_default();
        let json: Value = serde_json::from_str(line).with_context(|| format!("{said:?}"))?;
        let object = match self {
            Self::Explain | Self::Doctor => &json,
            Self::Up => &json["error"],
        };
        let value = |name: &str| object[name].as_str().unwrap_or_default().to_owned();
        Ok(names.map(value))
    }

    /// Asks until it names the cause; returns that in words.
    async fn names(self, scene: &Scene, code: &str) -> anyhow::Result<String> {
        let args = self.args(&scene.topic);
        let in_json = [&["--json"][..], args.as_slice()].concat();
        let started = Instant::now();
        let [_, cause, remedy] = loop {
            let found = self.cause(&scene.node.run(&in_json).await?)?;
            if found[0] == code {
                break found;
            }
            ensure!(
                started.elapsed() < deadline(),
                "at the deadline it says {found:?}\n{}",
                scene.node.run(&args).await?.out
            );
            sleep(ASK_AGAIN).await;
        };
        ensure!(!remedy.is_empty(), "{cause:?} has no remedy");
        // A terminal shows the same.
        let said = scene.node.run(&args).await?;
        let shown = format!("{}{}", said.out, said.err);
        // An error has a line for each part there.
        for words in cause.split("; ").chain([remedy.as_str()]) {
            ensure!(
                shown.contains(words),
                "{words:?} is not in:
{shown}"
            );
        }
        Ok(format!("{cause}; {remedy}"))
    }
}

/// A node that works: neither `explain` nor `doctor` may find anything, again and again.
pub(crate) async fn healthy(runs: usize) -> anyhow::Result<Report> {
    let mut report = Report::begin(format!("two members of a topic, {runs} times asked"));
    let scene = people::healthy().await?;
    let mut found = Vec::new();
    for number in 0..runs {
        for teller in [Explain, Doctor] {
            let args = [&["--json"][..], teller.args(&scene.topic).as_slice()].concat();
            let [code, cause, _] = teller.cause(&scene.node.run(&args).await?)?;
            if !code.is_empty() || !cause.is_empty() {
                found.push(format!("run {number}: {teller:?} says {code}: {cause}"));
            }
        }
    }
    found.iter().for_each(|found| report.remark(found));
    report.check(Check::new(
        format!(
            "{} of {} answers name a cause (at most 0)",
            found.len(),
            2 * runs
        ),
        found.is_empty() && runs > 0,
    ));
    Ok(report)
}
