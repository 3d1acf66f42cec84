//! A relay that throttles Mika, while she sends much to Oma through it.

use std::time::Duration;

use kukuri_harness::stats::{Check, Report};
use serde_json::Value;

use super::{
    LARGE_FILE_BYTES, Stage, Work,
    values::{VALUE_BYTES, VALUES},
};
use crate::{
    link::Line,
    net::{Net, Relay},
    scenarios::{
        bystanders::{Failure, SLOWEST_TARGET, Story},
        find_limit,
    },
};

/// What the relay lets a client send at full speed, before its rate applies.
const BURST_BYTES: u64 = 2_000_000;

/// The relay's line. Without a delay, little would be in flight.
const RELAY_MBIT: f64 = 100.0;
const RELAY_DELAY_MS: f64 = 25.0;

/// At this rate and below, the slowest post may take longer than usual.
const CRAWLING_RATE: u64 = 40_000;
const CRAWLING_TARGET: Duration = Duration::from_secs(5);

/// The share of the relay's rate that Oma must get, in percent. Posts must not be quick only because little is sent.
const USE_MIN_PERCENT: u64 = 70;

/// A relay with a rate limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::scenarios::bystanders) struct Throttle {
    name: &'static str,
    /// The bytes that it reads from each client in a second.
    rate: u64,
}

impl Throttle {
    /// A relay that nodes take for a public one, by its name.
    pub(crate) const fn public(rate: u64) -> Self {
        let name = "lab.relay.iroh.link";
        Self { name, rate }
    }

    /// A relay of whose limit a node learns only when it is reached.
    pub(crate) const fn own(rate: u64) -> Self {
        let name = "relay.example";
        Self { name, rate }
    }

    pub(in crate::scenarios::bystanders) const fn story(
        self,
        name: &'static str,
        work: Work,
    ) -> Story {
        (name, Failure::RelayThrottles(self), Some(work))
    }

    /// How long the slowest post may take.
    pub(crate) fn target(self) -> Duration {
        if self.rate <= CRAWLING_RATE {
            CRAWLING_TARGET
        } else {
            SLOWEST_TARGET
        }
    }

    /// The most bytes that the relay takes from one client in this time.
    pub(crate) fn carries(self, time: Duration) -> u64 {
        BURST_BYTES + self.rate * time.as_secs()
    }

    pub(super) async fn start_relay(self, net: &mut Net) -> anyhow::Result<Relay> {
        let Self { name, rate } = self;
        let limits = format!(
            "[limits.client.rx]\nbytes_per_second = {rate}\nmax_burst_bytes = {BURST_BYTES}\n"
        );
        let line = Line::clean(RELAY_MBIT, RELAY_DELAY_MS);
        net.start_far_relay(name, line, limits).await
    }
}

impl Stage {
    /// Brings Mika and Ren together in their own topic, if the story has one.
    pub(super) async fn join_pair(&self) -> anyhow::Result<()> {
        if let Some(pair) = &self.pair {
            self.mika.join(pair).await?;
            self.ren.join(pair).await?;
            self.ren.meets(pair, 1, find_limit()).await?;
        }
        Ok(())
    }

    /// Checks that Oma got most of the bytes that the relay could have `carried`, and that Mika is told of the limit.
    pub(in crate::scenarios::bystanders) async fn check_throttled(
        &self,
        name: &str,
        work: Option<Work>,
        carried: u64,
        report: &mut Report,
    ) -> anyhow::Result<()> {
        let work_bytes = match work {
            Some(Work::File) => LARGE_FILE_BYTES,
            _ => VALUES * VALUE_BYTES,
        };
        let expected = carried.min(work_bytes as u64) * USE_MIN_PERCENT / 100;
        let received = self.received_by_oma().await?;
        let what = format!("{name}: Oma has received {received} bytes (at least {expected})");
        report.check(Check::new(what, received >= expected));

        let status = self.mika.run(&["status", "--json"]).await?.out;
        let status: Value = serde_json::from_str(&status)?;
        let mut is_told = status["discovery"]["relay"]["limited"] == true;
        for command in ["status", "doctor"] {
            let said = self.mika.run(&[command]).await?;
            is_told &= said.out.contains("a relay has limited");
        }
        let what = format!("{name}: Mika's status and doctor name the limit");
        report.check(Check::new(what, is_told));

        let at_ken = self.ken.client()?.status().await?.discovery.relay;
        let what = format!("{name}: Ken's status names none");
        report.check(Check::new(what, !at_ken.limited));
        Ok(())
    }
}
