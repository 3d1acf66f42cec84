//! Checks the relays and the Pkarr relays.

use std::time::Duration;

use tokio::{
    sync::OnceCell,
    time::{Instant, sleep},
};

use super::{Doctor, Node, Outcome, judge};
use crate::{
    catalogue::{causes::Cause, findings::Finding},
    ports::RelayKind,
    use_cases::doctor::{NodeReports, Probe, RelayError},
};

/// How long a relay may take to answer, and a node that has just started to connect to one.
const RELAY_MAX: Duration = Duration::from_secs(5);

/// The pause between two questions to the node.
const RELAY_RETRY: Duration = Duration::from_millis(100);

/// Whether members behind NATs can be reached. The check of UDP needs the outcome too.
pub(super) struct RelayCheck<'a> {
    doctor: &'a Doctor,
    node: Option<&'a Node>,
    outcome: OnceCell<Outcome>,
}

impl<'a> RelayCheck<'a> {
    pub(super) fn new(doctor: &'a Doctor, node: Option<&'a Node>) -> Self {
        Self {
            doctor,
            node,
            outcome: OnceCell::new(),
        }
    }

    /// Runs the check, once.
    pub(super) async fn outcome(&self) -> Outcome {
        self.outcome.get_or_init(|| self.run()).await.clone()
    }

    async fn run(&self) -> Outcome {
        let Doctor { setup, probe } = self.doctor;
        if !setup.relays_enabled {
            return Outcome::skipped(Finding::SwitchedOff);
        }
        let probed = probe_relays(&**probe, RelayKind::Iroh, &setup.relay_urls);
        let Some(Node { client, status }) = self.node else {
            return probed.await;
        };
        if !status.discovery.relay.enabled {
            return Outcome::skipped(Finding::SwitchedOff);
        }
        if status.discovery.relay.connected {
            return Outcome::ok(Finding::RelayConnected);
        }
        // The node does not say why it has no relay; the probe does.
        match tokio::join!(connects(&**client), probed) {
            (true, _) => Outcome::ok(Finding::RelayConnected),
            (false, probed) if probed.diagnosis.is_some() => probed,
            (false, _) => no_relay(None, Cause::RelayDown),
        }
    }
}

/// Whether the running node connects to a relay in time.
async fn connects(client: &dyn NodeReports) -> bool {
    let deadline = Instant::now() + RELAY_MAX;
    while Instant::now() < deadline {
        sleep(RELAY_RETRY).await;
        match client.status().await {
            Ok(status) if status.discovery.relay.connected => return true,
            Ok(_) => {}
            // The node has ended.
            Err(_) => break,
        }
    }
    false
}

/// Whether one of the configured Pkarr relays answers.
pub(super) async fn pkarr_relay(Doctor { setup, probe }: &Doctor) -> Outcome {
    probe_relays(&**probe, RelayKind::Pkarr, &setup.pkarr_urls).await
}

async fn probe_relays(probe: &dyn Probe, kind: RelayKind, urls: &[String]) -> Outcome {
    let (why, cause) = match probe.relay(kind, urls, RELAY_MAX).await {
        Ok(()) => return Outcome::ok(Finding::RelayAnswers),
        Err(RelayError::Authorities(failure)) => {
            return judge::failed(failure, Cause::RelayCertificate);
        }
        Err(RelayError::Certificate(why)) => (why, Cause::RelayCertificate),
        Err(RelayError::Proxy(why)) => (why, Cause::Proxy),
        Err(RelayError::Unreachable(why)) => match (probe.proxy(), kind) {
            (Err(ignored), _) => (format!("{why}; {ignored}"), Cause::ProxyIgnored),
            (Ok(_), RelayKind::Iroh) => (why, Cause::RelayDown),
            (Ok(_), RelayKind::Pkarr) => (why, Cause::PkarrRelayDown),
        },
    };
    no_relay(Some(why), cause)
}

fn no_relay(why: Option<String>, cause: Cause) -> Outcome {
    Outcome::warn(Finding::NoRelay { why }).with_cause(cause)
}
