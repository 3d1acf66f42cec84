//! The checks of `doctor` for relays, which forward packets between nodes, and Pkarr relays, which store their
//! addresses.

use std::time::Duration;

use tokio::{
    sync::OnceCell,
    time::{Instant, sleep, sleep_until},
};

use super::{Doctor, Node, Outcome, judge};
use crate::{
    catalogue::{causes::Cause, findings::Finding},
    ports::RelayKind,
    use_cases::maintenance::doctor::{NodeReports, Probe, RelayError},
};

/// How long a relay may take to answer. A node that has just started also gets this long to connect to one.
const RELAY_MAX: Duration = Duration::from_secs(5);

/// The pause between two requests for the node's status, while waiting for it to connect.
const RELAY_RETRY: Duration = Duration::from_millis(100);

/// Checks whether a relay works, so that members behind NATs can be reached. The outcome is cached, because the check
/// of UDP needs it too.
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
        // The node does not say why it has no relay, so probe the relay while waiting for the node to connect.
        let given_up = async {
            let started = Instant::now();
            let probed = probed.await;
            if probed.diagnosis.is_some() {
                sleep_until(started + RELAY_MAX).await;
                return probed;
            }
            // The probe got through. The node may have waited just as long for a slow name server, so give it the full
            // time from now.
            sleep(RELAY_MAX).await;
            no_relay(None, Cause::RelayDown)
        };
        tokio::select! {
            true = connects(&**client) => Outcome::ok(Finding::RelayConnected),
            outcome = given_up => outcome,
        }
    }
}

/// Waits until the running node connects to a relay. Returns `false` if the node ends instead.
async fn connects(client: &dyn NodeReports) -> bool {
    while let Ok(status) = client.status().await {
        if status.discovery.relay.connected {
            return true;
        }
        sleep(RELAY_RETRY).await;
    }
    false
}

/// The warning that a relay limits the node, if one does. It is a check of its own, because such a relay still works.
pub(super) fn limit(node: &Node) -> Option<Outcome> {
    let is_limited = node.status.discovery.relay.limited;
    is_limited.then(|| Outcome::warn(Finding::RelayLimits).with_cause(Cause::RelayLimits))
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
        Err(RelayError::Refused(why)) => {
            return Outcome::warn(Finding::RelayRefuses { why }).with_cause(Cause::RelayRefuses);
        }
        Err(RelayError::Version(why)) => {
            return Outcome::warn(Finding::RelayRefuses { why }).with_cause(Cause::RelayVersion);
        }
        Err(RelayError::Certificate(why)) => (why, cause_of_untrusted_certificate(probe).await),
        Err(RelayError::Proxy(why)) => (why, Cause::Proxy),
        Err(RelayError::Unreachable(why)) => match (probe.proxy(), kind) {
            (Err(ignored), _) => (format!("{why}; {ignored}"), Cause::ProxyIgnored),
            (Ok(_), RelayKind::Iroh) => (why, Cause::RelayDown),
            (Ok(_), RelayKind::Pkarr) => (why, Cause::PkarrRelayDown),
        },
    };
    no_relay(Some(why), cause)
}

/// Tells a wrong certificate from a guest network's login page.
///
/// Such a network resolves every name to that page, and nobody should be advised to trust its CA. Behind a proxy the
/// test does not apply, because the proxy resolves names itself.
async fn cause_of_untrusted_certificate(probe: &dyn Probe) -> Cause {
    let has_proxy = matches!(probe.proxy(), Ok(Some(_)));
    if !has_proxy && probe.has_false_names().await {
        Cause::FalseNames
    } else {
        Cause::RelayCertificate
    }
}

fn no_relay(why: Option<String>, cause: Cause) -> Outcome {
    Outcome::warn(Finding::NoRelay { why }).with_cause(cause)
}
