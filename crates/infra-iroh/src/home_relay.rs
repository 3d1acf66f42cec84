//! An endpoint's first connection to a relay, with a name server that is slow or comes late.
//!
//! iroh chooses its home relay by a net report, which waits 3 s for names, and makes the next report
//! only after 20 to 26 s. This module asks for a report as soon as a name resolves. Later iroh needs no
//! help: it keeps its home relay, and dials it again by itself.

use std::{sync::Arc, time::Duration};

use iroh::{Endpoint, RelayConfig};
use tokio::{
    task::JoinSet,
    time::{Instant, sleep, sleep_until, timeout},
};
use tokio_util::sync::CancellationToken;

use crate::{dns::Resolver, endpoint::NetworkConfig};

/// How long callers wait for the relay once its name is known. Where UDP is blocked, iroh chooses it
/// after three seconds.
const RELAY_WAIT: Duration = Duration::from_secs(5);

/// How long they wait for the name before that. Each silent name server costs 5 s, and two may come
/// before the one that answers.
const NAME_WAIT: Duration = Duration::from_secs(12);

/// A name that resolves this soon is in time for iroh's first report.
const NAME_IN_TIME: Duration = Duration::from_secs(1);

/// Bounds of the pause between look-ups that fail, which is a tenth of the time since the start.
const RETRY_MIN: Duration = Duration::from_secs(1);
const RETRY_MAX: Duration = Duration::from_secs(20);

/// Helps an endpoint to its home relay, until it is dropped or the endpoint closes.
#[derive(Debug)]
pub(crate) struct HomeRelay {
    endpoint: Endpoint,
    /// Cancelled when callers have waited long enough.
    overdue: CancellationToken,
    _tasks: JoinSet<()>,
}

impl HomeRelay {
    /// Starts to resolve the names that an endpoint with this configuration needs for its relays.
    pub(crate) fn start(endpoint: &Endpoint, config: &NetworkConfig) -> Self {
        let relays: Vec<Arc<RelayConfig>> = config.relay_map().relays();
        let hosts: Vec<String> = relays
            .iter()
            .filter_map(|relay| config.https.first_hop(&relay.url))
            .collect();
        let overdue = CancellationToken::new();
        let mut tasks = JoinSet::new();
        if let Some(relay) = relays.first() {
            tasks.spawn(cancel_when_overdue(overdue.clone(), hosts.clone()));
            let closed = endpoint.closed();
            let report = report_when_resolved(endpoint.clone(), relay.clone(), hosts);
            tasks.spawn(async move {
                closed.run_until(report).await;
            });
        } else {
            overdue.cancel();
        }
        Self {
            endpoint: endpoint.clone(),
            overdue,
            _tasks: tasks,
        }
    }

    /// Whether the endpoint is connected to a relay. Soon after the start, it waits for that.
    pub(crate) async fn wait_for_connection(&self) -> bool {
        tokio::select! {
            biased;
            () = self.endpoint.online() => true,
            () = self.overdue.cancelled() => false,
        }
    }
}

async fn cancel_when_overdue(overdue: CancellationToken, hosts: Vec<String>) {
    let started = Instant::now();
    match timeout(NAME_WAIT, Resolver::system().resolves_any(&hosts)).await {
        Ok(true) => sleep(RELAY_WAIT).await,
        Ok(false) | Err(_) => sleep_until(started + RELAY_WAIT).await,
    }
    overdue.cancel();
}

async fn report_when_resolved(endpoint: Endpoint, relay: Arc<RelayConfig>, hosts: Vec<String>) {
    let started = Instant::now();
    while !Resolver::system().resolves_any(&hosts).await {
        sleep((started.elapsed() / 10).clamp(RETRY_MIN, RETRY_MAX)).await;
    }
    if started.elapsed() >= NAME_IN_TIME {
        // iroh has no call for a new report, but makes one whenever a relay is inserted.
        endpoint.insert_relay(relay.url.clone(), relay).await;
    }
}
