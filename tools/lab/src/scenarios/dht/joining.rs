//! How long joining takes on the large DHT, beside the older program and the stock tracker.

use std::time::Duration;

use futures_util::future::try_join_all;
use kukuri_harness::{
    node::fresh_topic,
    stats::{Check, Report, Trials},
};
use tokio::{
    time::{Instant, sleep},
    try_join,
};

use super::{Member, Program, older_program};
use crate::{
    Options,
    large_net::{LargeNet, ROUND_TRIP},
    net::Machine,
    scenarios::find_limit,
};

/// How long the member has been in the topic when the newcomer starts.
pub(super) const HEAD_START: Duration = Duration::from_secs(12);

/// The stock tracker's trials take long and mostly wait, so several run side by side.
const STOCK_LANES: usize = 3;

/// With `--older`, another aim is that program's median times this allowance for noise.
const NOISE: f64 = 1.1;

/// What is timed.
#[derive(Clone, Copy)]
enum Case {
    Newcomer,
    Together,
}

impl Case {
    fn label(self) -> &'static str {
        match self {
            Self::Newcomer => "a newcomer reads a waiting member's post",
            Self::Together => "two start together and meet",
        }
    }

    /// The longest median from the start of the process, at [`ROUND_TRIP`].
    fn aim(self) -> Duration {
        match self {
            Self::Newcomer => Duration::from_millis(2_100),
            Self::Together => Duration::from_secs(4),
        }
    }
}

/// Time from the start of the process, and from when the node is up and joins the topic.
#[derive(Default)]
struct Times<T> {
    from_start: T,
    from_join: T,
}

impl Times<Trials> {
    fn add_to(&self, report: &mut Report, program: &str) {
        report.trials(&format!("  {program}, from the start"), &self.from_start);
        report.trials(&format!("  {program}, from the join"), &self.from_join);
    }
}

/// Times are judged only at the usual [`ROUND_TRIP`]; at any other they are remarks.
pub(crate) async fn join(options: Options, round_trip: Duration) -> anyhow::Result<Report> {
    let older = older_program(options.older.as_deref())?;
    let mut report = Report::begin(format!(
        "joining on a simulated DHT with round trips around {} ms",
        round_trip.as_millis()
    ));
    report.remark("the stock tracker has no history, so its times end at the first neighbour");
    let net = LargeNet::start(round_trip).await?;
    for case in [Case::Newcomer, Case::Together] {
        let measure =
            async |program, lanes| repeat(&net, case, program, options.joins, lanes).await;
        let measure_older = async {
            match &older {
                Some(path) => measure(Program::Older(path), 1).await.map(Some),
                None => Ok(None),
            }
        };
        let (ours, older, stock) = try_join!(
            measure(Program::This, 1),
            measure_older,
            measure(Program::Stock, STOCK_LANES)
        )?;
        let label = case.label();
        report.remark(format!("{label}:"));
        ours.add_to(&mut report, "kukuri");
        if let Some(older) = &older {
            older.add_to(&mut report, "older kukuri");
        }
        stock.add_to(&mut report, "stock tracker");
        report.check(Check::failures(&ours.from_start, 0));
        if round_trip != ROUND_TRIP {
            continue;
        }
        if let Some(median) = ours.from_start.percentile(50) {
            let what = format!("{label}, median from the start");
            report.check(Check::time(&what, median, case.aim()));
        }
        // How long a program takes to start depends mostly on how it was built.
        let older = older.and_then(|older| older.from_join.percentile(50));
        if let Some((median, older)) = ours.from_join.percentile(50).zip(older) {
            let what = format!("{label}, median from the join, against the older kukuri");
            report.check(Check::time(&what, median, older.mul_f64(NOISE)));
        }
    }
    Ok(report)
}

/// Runs the trials in lanes side by side. Each lane has two machines.
async fn repeat(
    net: &LargeNet,
    case: Case,
    program: Program<'_>,
    trials: usize,
    lanes: usize,
) -> anyhow::Result<Times<Trials>> {
    let lanes = (0..lanes).map(async |lane| {
        let machines = [net.machine().await?, net.machine().await?];
        let mut outcomes = Vec::new();
        for _ in (lane..trials).step_by(lanes) {
            outcomes.push(match case {
                Case::Newcomer => newcomer(program, &machines).await,
                Case::Together => together(program, &machines).await,
            });
        }
        anyhow::Ok(outcomes)
    });
    let mut times = Times::<Trials>::default();
    for outcome in try_join_all(lanes).await?.into_iter().flatten() {
        match outcome {
            Ok(time) => {
                times.from_start.push(Ok(time.from_start));
                times.from_join.push(Ok(time.from_join));
            }
            Err(error) => times.from_start.push(Err(format!("{error:#}"))),
        }
    }
    Ok(times)
}

async fn newcomer(
    program: Program<'_>,
    machines: &[Machine; 2],
) -> anyhow::Result<Times<Duration>> {
    let topic = fresh_topic();
    let (member, _) = program.join(&machines[0], &topic).await?;
    let mut posts = Vec::new();
    if let Member::Kukuri(member) = &member {
        posts.push(member.post(&topic, "is anybody there?").await?);
    }
    sleep(HEAD_START).await;
    let started = Instant::now();
    let (mut newcomer, up) = program.join(&machines[1], &topic).await?;
    match &newcomer {
        Member::Kukuri(node) => node.hears(&topic, &posts, find_limit()).await.map(drop)?,
        Member::Stock(_) => newcomer.meets(&topic, find_limit()).await?,
    }
    Ok(Times {
        from_start: started.elapsed(),
        from_join: up.elapsed(),
    })
}

async fn together(
    program: Program<'_>,
    machines: &[Machine; 2],
) -> anyhow::Result<Times<Duration>> {
    let topic = fresh_topic();
    let started = Instant::now();
    let meeting = machines.iter().map(async |machine| {
        let (mut member, up) = program.join(machine, &topic).await?;
        member.meets(&topic, find_limit()).await?;
        anyhow::Ok((member, up))
    });
    let members = try_join_all(meeting).await?;
    let up = members
        .iter()
        .map(|(_, up)| *up)
        .fold(started, Instant::max);
    Ok(Times {
        from_start: started.elapsed(),
        from_join: up.elapsed(),
    })
}
