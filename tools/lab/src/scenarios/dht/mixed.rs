//! kukuri, the stock tracker and the older program find each other on the large DHT.
//!
//! The DHT discards the puts of the node that has to find the other, so each direction is proven by
//! itself. The last case has the tracker's own example, which cannot dial kukuri, and discards nothing.

use std::time::Duration;

use futures_util::future::join_all;
use kukuri_application::testing::deadline;
use kukuri_harness::{
    node::fresh_topic,
    stats::{Check, Report},
};
use tokio::time::sleep;

use super::{
    Program, older_program,
    readme::{self, First},
};
use crate::{
    Options,
    default_servers::DefaultServers,
    large_net::{LargeNet, ROUND_TRIP},
    seconds,
};

/// A member that has waited this long still counts as looked at.
const SHORT_WAIT: Duration = Duration::from_secs(15);

/// By then the 45 s of attention have ended, and the minute slots of that time have expired.
const LONG_WAIT: Duration = Duration::from_secs(190);

/// By then the topic is quiet, and publishes for stock programs only every four minutes. The waits differ by a minute, so
/// the newcomers come at each time of that period.
const QUIET_WAITS: [Duration; 4] = [
    Duration::from_secs(540),
    Duration::from_secs(600),
    Duration::from_secs(660),
    Duration::from_secs(720),
];

/// One member waits in a topic, and a newcomer joins it.
struct Case<'a> {
    member: Program<'a>,
    wait: Duration,
    newcomer: Program<'a>,
    finder: Finder,
}

#[derive(Clone, Copy)]
enum Finder {
    Newcomer,
    Member,
}

pub(crate) async fn mixed(options: Options) -> anyhow::Result<Report> {
    let older = older_program(options.older.as_deref())?;
    let mut report = Report::begin("other programs on a simulated DHT");
    let net = LargeNet::start(ROUND_TRIP).await?;
    let others = [Some(Program::Stock), older.as_deref().map(Program::Older)];
    let cases = others.into_iter().flatten().flat_map(|other| {
        [
            (other, SHORT_WAIT, Program::This, Finder::Newcomer),
            (Program::This, SHORT_WAIT, other, Finder::Newcomer),
            (Program::This, LONG_WAIT, other, Finder::Newcomer),
            (Program::This, LONG_WAIT, other, Finder::Member),
        ]
        .into_iter()
        .chain(QUIET_WAITS.map(|wait| (Program::This, wait, other, Finder::Newcomer)))
    });
    let checks = cases.map(async |(member, wait, newcomer, finder)| {
        let case = Case {
            member,
            wait,
            newcomer,
            finder,
        };
        match case.run(&net).await {
            Ok(took) => Check::new(format!("{}: after {}", case.label(), seconds(took)), true),
            Err(error) => Check::new(format!("{}: {error:#}", case.label()), false),
        }
    });
    let servers = DefaultServers::start(&net).await?;
    let ours = net.machine().await?;
    let example = readme::check(&net, &servers, &ours, First::Kukuri(LONG_WAIT));
    let (checks, example) = tokio::join!(join_all(checks), example);
    for check in checks.into_iter().chain([example]) {
        report.check(check);
    }
    Ok(report)
}

impl Case<'_> {
    fn label(&self) -> String {
        let member = format!("{} (alone for {} s)", self.member, self.wait.as_secs());
        let newcomer = format!("{} (new)", self.newcomer);
        match self.finder {
            Finder::Newcomer => format!("{newcomer} finds {member}"),
            Finder::Member => format!("{member} finds {newcomer}"),
        }
    }

    /// Returns the time from the newcomer's join to its first neighbour.
    async fn run(&self, net: &LargeNet) -> anyhow::Result<Duration> {
        let finder = net.hidden_machine().await?;
        let found = net.machine().await?;
        let (first, second) = match self.finder {
            Finder::Newcomer => (&found, &finder),
            Finder::Member => (&finder, &found),
        };
        let topic = fresh_topic();
        let _member = self.member.join(first, &topic).await?;
        sleep(self.wait).await;
        let (mut newcomer, up) = self.newcomer.join(second, &topic).await?;
        // A topic that nobody looks at may search only every five minutes.
        newcomer.meets(&topic, 6 * deadline()).await?;
        Ok(up.elapsed())
    }
}
