//! Which devices ran, and which paths were cut, at each moment of a run.

use std::{collections::BTreeSet, time::Duration};

use tokio::time::Instant;

use crate::acts::Device;

/// How long it takes to notice that nobody answers.
pub const UNREACHABLE_AFTER: Duration = Duration::from_secs(5);

/// Each state of the network with its beginning, oldest first.
#[derive(Default)]
pub struct History(Vec<(Instant, Network)>);

pub struct Network {
    pub running: BTreeSet<Device>,
    pub cuts: Vec<(Device, Device)>,
}

impl History {
    pub fn record(&mut self, network: Network) {
        self.0.push((Instant::now(), network));
    }

    /// Whether a device ran at that moment, or so shortly before that nobody had to notice its end.
    pub fn seemed_running(&self, device: Device, at: Instant) -> bool {
        let mut states = self.shortly_before(at);
        states.any(|state| state.running.contains(&device))
    }

    /// The same for two devices and the path between them.
    pub fn seemed_connected(&self, one: Device, other: Device, at: Instant) -> bool {
        self.shortly_before(at).any(|state| {
            let is_cut = state.cuts.contains(&(one, other)) || state.cuts.contains(&(other, one));
            !is_cut && state.running.contains(&one) && state.running.contains(&other)
        })
    }

    fn shortly_before(&self, at: Instant) -> impl Iterator<Item = &Network> {
        let end = self.0.partition_point(|(since, _)| *since <= at);
        let old = self
            .0
            .partition_point(|(since, _)| *since + UNREACHABLE_AFTER < at);
        // The last of the old states lasted into that time.
        let states = &self.0[old.saturating_sub(1)..end];
        states.iter().map(|(_, state)| state)
    }
}
