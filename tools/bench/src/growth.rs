//! How the cost of a node grows: with its topics, with their events and with their members.
//!
//! Owns the sizes and the slopes between them. Must never compare figures of different runs.

mod events;
mod members;
mod simulated;
mod stage;
mod stock;
mod topics;

use std::{fmt, time::Duration};

use kukuri_harness::stats::{Check, Report};

use stage::Stage;

/// The database of a profile.
const DATABASE: &str = "kukuri.db";

/// What grows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum What {
    /// Topics of a node, each with another member
    Topics,
    /// Events of a topic
    Events,
    /// Members of a topic, real nodes
    Members,
    /// Members of a topic in the simulator
    Simulated,
}

/// How much of it is measured.
#[derive(Debug, Clone, clap::Args)]
pub(crate) struct GrowthArgs {
    /// What grows; everything where nothing is said
    #[arg(value_enum)]
    what: Vec<What>,
    /// Up to 1,000 topics, 1,000,000 events, 100 real and 10,000 simulated nodes, which takes about half an hour
    #[arg(long)]
    full: bool,
    /// Only this size, of whatever is measured
    #[arg(long, value_name = "N", conflicts_with = "full")]
    size: Option<usize>,
    /// How long each size is measured, after a pause
    #[arg(long, default_value_t = 40)]
    seconds: u64,
}

impl Default for GrowthArgs {
    fn default() -> Self {
        Self {
            what: Vec::new(),
            full: false,
            size: None,
            seconds: 40,
        }
    }
}

impl GrowthArgs {
    fn has(&self, what: What) -> bool {
        self.what.is_empty() || self.what.contains(&what)
    }

    /// The sizes: the last is measured only where everything is.
    fn sizes(&self, sizes: &[usize]) -> Vec<usize> {
        match (self.size, self.full) {
            (Some(size), _) => vec![size],
            (None, true) => sizes.to_vec(),
            (None, false) => sizes[..sizes.len() - 1].to_vec(),
        }
    }
}

/// Measures what is asked for, and returns whether every target was met.
pub(crate) async fn measure(args: &GrowthArgs) -> anyhow::Result<bool> {
    let stage = Stage {
        period: Duration::from_secs(args.seconds),
    };
    let mut is_met = true;
    if args.has(What::Topics) {
        is_met &= crate::shown(&topics::measure(&stage, &args.sizes(&[1, 100, 1_000])).await?);
    }
    if args.has(What::Events) {
        let sizes = &args.sizes(&[10_000, 100_000, 1_000_000]);
        is_met &= crate::shown(&events::measure(&stage, sizes).await?);
    }
    if args.has(What::Members) {
        is_met &= crate::shown(&members::measure(&stage, &args.sizes(&[2, 20, 100])).await?);
    }
    if args.has(What::Simulated) {
        is_met &= crate::shown(&simulated::measure(&args.sizes(&[100, 1_000, 10_000])).await?);
    }
    Ok(is_met)
}

/// What something costs at one size.
struct Cost {
    size: usize,
    /// Each with its unit.
    figures: Vec<(&'static str, f64)>,
}

impl Cost {
    /// One of the figures.
    fn of(&self, unit: &str) -> f64 {
        let figure = self.figures.iter().find(|(known, _)| *known == unit);
        figure.map_or(f64::NAN, |(_, value)| *value)
    }
}

impl fmt::Display for Cost {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.size, listed(self.figures.iter().copied()))
    }
}

fn listed(figures: impl Iterator<Item = (&'static str, f64)>) -> String {
    let figures = figures.map(|(unit, value)| format!("{} {unit}", short(value)));
    figures.collect::<Vec<_>>().join(", ")
}

/// A number with as many digits as say something.
fn short(value: f64) -> String {
    match value.abs() {
        ..0.000_05 => "0".to_owned(),
        ..0.1 => format!("{value:.4}"),
        ..10.0 => format!("{value:.2}"),
        _ => format!("{value:.0}"),
    }
}

/// Records what was measured, and what one more costs between two sizes.
fn record_slopes(report: &mut Report, costs: &[Cost]) {
    for cost in costs {
        report.remark(cost.to_string());
    }
    for pair in costs.windows(2) {
        let from = &pair[0];
        let to = &pair[1];
        let slope = |(unit, _): &(&'static str, f64)| (*unit, per_one(from, to, unit));
        report.remark(format!(
            "one more, from {} to {}: {}",
            from.size,
            to.size,
            listed(from.figures.iter().map(slope))
        ));
    }
}

/// What one more costs between two sizes.
fn per_one(from: &Cost, to: &Cost, unit: &str) -> f64 {
    (to.of(unit) - from.of(unit)) / (to.size as f64 - from.size as f64)
}

/// Whether a figure of this cost is within its limit.
fn at_most(cost: &Cost, unit: &str, max: f64) -> Check {
    let value = cost.of(unit);
    Check::new(
        format!(
            "{}: {} {unit} (target: at most {max})",
            cost.size,
            short(value)
        ),
        value <= max,
    )
}
