//! Checks the relays and the pkarr relays, through the proxy and with the CAs that a node uses.
//!
//! Must never show the proxy's password.

use std::time::Duration;

use kukuri_application::{causes::Cause, findings::Finding, views::StatusView};
use kukuri_infra_iroh::probe::{self, RelayFailure, RelayKind};
use kukuri_node::{Client, Settings, config::NetworkMode};
use tokio::{
    sync::OnceCell,
    time::{Instant, sleep},
};

use super::{Outcome, failed, status_of};
use crate::https;

/// How long a relay may take to answer, and a node that has just started to connect to one.
const RELAY_MAX: Duration = Duration::from_secs(5);

/// Pause between two looks at the node.
const RELAY_RETRY: Duration = Duration::from_millis(100);

/// Whether members behind NATs can be reached. The check of UDP needs the outcome too.
pub(super) struct RelayCheck<'a> {
    settings: &'a Settings,
    client: Option<&'a Client>,
    status: Option<&'a StatusView>,
    outcome: OnceCell<Outcome>,
}

impl<'a> RelayCheck<'a> {
    pub(super) fn new(
        settings: &'a Settings,
        client: Option<&'a Client>,
        status: Option<&'a StatusView>,
    ) -> Self {
        Self {
            settings,
            client,
            status,
            outcome: OnceCell::new(),
        }
    }

    /// Runs the check, once.
    pub(super) async fn outcome(&self) -> Outcome {
        self.outcome.get_or_init(|| self.run()).await.clone()
    }

    async fn run(&self) -> Outcome {
        if self.settings.network.mode != NetworkMode::Internet {
            return Outcome::skipped(Finding::SwitchedOff);
        }
        let urls = https::relay_urls(self.settings);
        let probed = probe_relays(RelayKind::Iroh, &urls, self.settings);
        let Some(relay) = self.status.map(|status| status.discovery.relay) else {
            return probed.await;
        };
        if !relay.enabled {
            return Outcome::skipped(Finding::SwitchedOff);
        }
        if relay.connected {
            return Outcome::ok(Finding::RelayConnected);
        }
        // The node does not say why it has no relay; the probe does.
        match tokio::join!(self.connects(), probed) {
            (true, _) => Outcome::ok(Finding::RelayConnected),
            (false, probed) if probed.diagnosis.is_some() => probed,
            (false, _) => no_relay(None, Cause::RelayDown),
        }
    }

    /// Whether the running node connects to a relay in time.
    async fn connects(&self) -> bool {
        let deadline = Instant::now() + RELAY_MAX;
        while Instant::now() < deadline {
            sleep(RELAY_RETRY).await;
            match status_of(self.client).await {
                Some(status) if status.discovery.relay.connected => return true,
                Some(_) => {}
                None => break,
            }
        }
        false
    }
}

/// Whether one of the configured pkarr relays answers.
pub(super) async fn pkarr_relay(settings: &Settings) -> Outcome {
    probe_relays(RelayKind::Pkarr, &settings.network.pkarr_relays, settings).await
}

async fn probe_relays(kind: RelayKind, urls: &[String], settings: &Settings) -> Outcome {
    let config = match https::config(settings).await {
        Ok(config) => config,
        Err(failure) => return failed(failure, Cause::RelayCertificate),
    };
    let Err(failure) = probe::relay(kind, urls, &config, RELAY_MAX).await else {
        return Outcome::ok(Finding::RelayAnswers);
    };
    let cause = match (&failure, https::proxy(settings), kind) {
        (RelayFailure::Certificate(_), ..) => Cause::RelayCertificate,
        (_, Err(unusable), _) => return no_relay(Some(unusable.to_string()), Cause::ProxyIgnored),
        (RelayFailure::Proxy(_), ..) => Cause::Proxy,
        (RelayFailure::Unreachable(_), _, RelayKind::Iroh) => Cause::RelayDown,
        (RelayFailure::Unreachable(_), _, RelayKind::Pkarr) => Cause::PkarrRelayDown,
    };
    no_relay(Some(failure.to_string()), cause)
}

fn no_relay(why: Option<String>, cause: Cause) -> Outcome {
    Outcome::warn(Finding::NoRelay { why }).with_cause(cause)
}

#[cfg(test)]
mod tests {
    use std::net::TcpListener;

    use kukuri_application::{causes::Diagnosis, views::CheckResult};

    use super::*;

    #[tokio::test]
    async fn a_pkarr_relay_that_does_not_listen_is_named() {
        let relay = TcpListener::bind("127.0.0.1:0").expect("a free port");
        let mut settings = Settings::default();
        settings.network.mode = NetworkMode::Serverless;
        let address = relay.local_addr().expect("it is bound");
        settings.network.pkarr_relays = vec![format!("http://{address}")];
        let answers = pkarr_relay(&settings).await;
        assert_eq!(answers, Outcome::ok(Finding::RelayAnswers));
        drop(relay);
        let silent = pkarr_relay(&settings).await;
        assert_eq!(silent.result, CheckResult::Warn);
        let expected = Diagnosis::from(Cause::PkarrRelayDown);
        assert_eq!(silent.diagnosis, Some(expected));
    }
}
