//! Checks, one after another, everything that a node needs, and names what has to be mended first.
//!
//! `kukuri doctor`, the app and scripts call it, with or without a running node. This file decides which checks run, in
//! which order and with which time limits. Each check observes through the [`Probe`] port or asks the node. It returns
//! a *finding*, which says what it saw, and for a problem a *cause*, which has the remedy. `judge` has the pure rules
//! that turn observations into findings and causes, and `report` writes a report for sharing.
//!
//! No check may wait without a limit: one that hangs is itself a finding.

mod app;
mod judge;
mod mailboxes;
mod members;
mod network;
mod probe;
mod profile;
mod push;
mod relays;
pub mod report;
#[cfg(test)]
mod tests;
mod web;

use std::{convert::Infallible, net::SocketAddr, sync::Arc, time::Duration};

use tokio::time::{Instant, timeout};

use crate::{
    Code, Failure,
    catalogue::{
        causes::{Cause, Conclusion, Diagnosis},
        findings::Finding,
    },
    views::{CheckName, CheckResult, CheckView, ChecksView, StatusView},
};

pub use probe::{
    DatabaseFile, FileRoom, NodeReports, NodeState, Probe, RelayError, TopicUsage, VaultState,
};
use relays::RelayCheck;

/// How long any check may take. The keyring, which may wait for its password, gives up earlier.
const CHECK_MAX: Duration = Duration::from_secs(45);

/// The checks of one profile.
#[derive(Clone)]
pub struct Doctor {
    /// The ports and servers that a node of the profile would use.
    pub setup: Arc<Setup>,
    /// Observes the profile, the machine and the network.
    pub probe: Arc<dyn Probe>,
}

/// The ports and servers of a node, with the defaults filled in. The checks contact no others.
#[derive(Debug, Clone, Default)]
pub struct Setup {
    /// The configured UDP sockets.
    pub bind: Vec<SocketAddr>,
    /// The TCP socket for metrics.
    pub metrics: Option<SocketAddr>,
    /// The addresses of the configured peers.
    pub peers: Vec<SocketAddr>,
    /// Whether multicast DNS is on.
    pub mdns_enabled: bool,
    /// Whether the DHT is on.
    pub dht_enabled: bool,
    /// The bootstrap nodes of the DHT, as `host:port`.
    pub dht_bootstrap: Vec<String>,
    /// Whether the configuration names the bootstrap nodes. Such a DHT may be a private one, without internet.
    pub is_dht_configured: bool,
    /// Whether relays are on.
    pub relays_enabled: bool,
    /// The URLs of the relays.
    pub relay_urls: Vec<String>,
    /// The relays as `host:port`.
    pub relay_hosts: Vec<String>,
    /// The URLs of the Pkarr relays.
    pub pkarr_urls: Vec<String>,
    /// Whether the configuration names a host that serves the web app for phones.
    pub has_app_url: bool,
    /// Warnings about the machine and the environment that were found without a probe.
    pub warnings: Vec<CheckView>,
}

impl Doctor {
    /// Runs every check, and passes each to `on_check` as it ends. Without a `client`, it looks for the profile's
    /// running node itself.
    ///
    /// # Errors
    /// An error of `on_check`, which ends the run. A failed check is not an error.
    pub async fn run<E>(
        &self,
        client: Option<Arc<dyn NodeReports>>,
        on_check: impl FnMut(&CheckView) -> Result<(), E>,
    ) -> Result<ChecksView, E> {
        let mut run = Run::new(on_check);
        let mut node = None;
        // Whether some process has the profile open, even if it does not answer as a node.
        let mut is_held = false;
        let attach = async {
            let outcome;
            (outcome, node) = profile::node(&*self.probe, client).await;
            is_held = !matches!(outcome.finding, Finding::NoNode | Finding::NodeKilled);
            outcome
        };
        run.check(CheckName::Node, attach).await?;
        let node = node.as_ref();
        // The check of the database also finds posts that are dated in the future. That warning is reported below, with
        // the clock.
        let mut dated_ahead = None;
        let database = async {
            let outcome;
            (outcome, dated_ahead) = profile::database(&*self.probe).await;
            outcome
        };
        let database = run.check(CheckName::Database, database).await?;
        let files = match timeout(CHECK_MAX, self.probe.files()).await {
            Ok(Ok(Some(room))) => judge::files(&room),
            Ok(Err(failure)) if failure.code == Code::ReadOnly && database == CheckResult::Ok => {
                Some(judge::failed(failure, Cause::ReadOnly))
            }
            // If the database fails or hangs, its own check has reported that.
            _ => None,
        };
        if let Some(outcome) = files {
            run.check(CheckName::Files, async { outcome }).await?;
        }
        if let Some(outcome) = profile::backups(&*self.probe).await {
            run.check(CheckName::Backups, async { outcome }).await?;
        }
        run.check(CheckName::Keyring, profile::vault(&*self.probe))
            .await?;
        if let Some(warning) = dated_ahead {
            run.check(CheckName::Clock, async { warning }).await?;
        }
        self.check_network(&mut run, node).await?;
        if let Some(warning) = node.and_then(relays::limit) {
            run.check(CheckName::Relay, async { warning }).await?;
        }
        let web = async {
            match node {
                Some(node) => web::check(&*node.client).await,
                // A process holds the profile but does not answer. If the port is taken, that process may have it.
                None if is_held => None,
                None => web::check_settings(&*self.probe).await,
            }
        };
        if let Ok(Some(outcome)) = timeout(CHECK_MAX, web).await {
            run.check(CheckName::Web, async { outcome }).await?;
        }
        if self.setup.has_app_url {
            let relay = run.checks.iter().find(|it| it.name == CheckName::Relay);
            let has_relay = relay.is_some_and(|it| it.result == CheckResult::Ok);
            let app = async { app::judge(self.probe.app_host().await, has_relay) };
            run.check(CheckName::App, app).await?;
        }
        // The remaining checks need a running node.
        if let Some(Node { client, status }) = node {
            if let Ok(Some(outcome)) = timeout(CHECK_MAX, push::check(&**client)).await {
                run.check(CheckName::Web, async { outcome }).await?;
            }
            if let Some(outcome) = members::standing(&status.topics) {
                let private = members::private(&**client, outcome);
                run.check(CheckName::PrivateTopics, private).await?;
            }
            if !status.topics.is_empty() {
                let members = members::connected(&**client, &status.topics);
                run.check(CheckName::Members, members).await?;
            }
        }
        // The mailboxes are reported under `PrivateTopics`, because a client of 0.5.0 cannot read a check with a new
        // name.
        for outcome in self.judge_mailboxes(node).await {
            run.check(CheckName::PrivateTopics, async { outcome })
                .await?;
        }
        // Prefer the node's warnings. It was started with its own environment, which may differ from ours.
        for warning in node.map_or(&self.setup.warnings, |it| &it.status.warnings) {
            (run.on_check)(warning)?;
            run.checks.push(warning.clone());
        }
        Ok(run.finish())
    }

    /// Looks for the root cause of a topic's problem. `shown` is the cause that the topic itself reports, if any.
    ///
    /// The disk is always checked, because an idle topic does not notice that it is full. The network is checked if
    /// `shown` could be a result of it. The problems of other topics are ignored.
    pub async fn root_cause(
        &self,
        client: Arc<dyn NodeReports>,
        shown: Option<Cause>,
    ) -> Conclusion {
        let mut found: Vec<Diagnosis> = shown.into_iter().map(Diagnosis::from).collect();
        // Only a failure with a clear cause counts here. A test write that hangs, or fails for an unknown reason, is
        // reported only by `run`.
        if let Ok(Err(failure)) = timeout(CHECK_MAX, self.probe.room()).await
            && let Some(cause) = judge::cause_of(failure.code)
        {
            found.push(cause.into());
        } else if let Some(shown) = shown
            && (shown.is_effect() || shown == Cause::NoMemberOnline)
        {
            // If the node does not answer, the checks use the probe alone.
            let node = timeout(CHECK_MAX, Node::of(client)).await;
            let node = node.ok().and_then(Result::ok);
            let relay = node.as_ref().map(|node| node.status.discovery.relay);
            // `is_effect` says that a fault of the network could explain the cause. That no member is online points to
            // the network only if this node has lost its relay too.
            if shown.is_effect() || relay.is_some_and(|relay| relay.enabled && !relay.connected) {
                let mut run = Run::new(ignore);
                let Ok(()) = self.check_network(&mut run, node.as_ref()).await;
                found.extend(run.finish().conclusion.diagnosis);
            }
        }
        Conclusion::of(found)
    }

    /// Runs every check, for a caller that shows no progress.
    pub async fn run_quietly(&self, client: Option<Arc<dyn NodeReports>>) -> ChecksView {
        let Ok(checks) = self.run(client, ignore).await;
        checks
    }

    /// Runs only the checks of the network, for a profile without a node.
    pub async fn run_network(&self) -> ChecksView {
        let mut run = Run::new(ignore);
        let Ok(()) = self.check_network(&mut run, None).await;
        run.finish()
    }

    /// Checks the mailboxes, the Nostr relays at which messages wait for offline members. It uses what the node knows,
    /// or without a node what the database has.
    async fn judge_mailboxes(&self, node: Option<&Node>) -> Vec<Outcome> {
        if let Some(Node { client, status }) = node {
            return mailboxes::judge(&status.topics, client.now());
        }
        match timeout(CHECK_MAX, self.probe.stored_topics()).await {
            Ok(Ok((topics, now))) => mailboxes::judge(&topics, now),
            // If the database is missing, fails or hangs, its own check has reported that.
            Ok(Err(_)) | Err(_) => Vec::new(),
        }
    }

    /// Checks what can keep a node from its peers.
    async fn check_network<E>(
        &self,
        run: &mut Run<impl FnMut(&CheckView) -> Result<(), E>>,
        node: Option<&Node>,
    ) -> Result<(), E> {
        run.check(CheckName::Clock, async { network::clock(self, node) })
            .await?;
        run.check(CheckName::Port, network::port(self, node))
            .await?;
        let dht = run.check(CheckName::Dht, network::dht(self, node)).await?;
        run.check(CheckName::Lan, network::lan(self)).await?;
        let relay = RelayCheck::new(self, node);
        run.check(CheckName::Udp, network::udp(self, dht, node, &relay))
            .await?;
        run.check(CheckName::Relay, relay.outcome()).await?;
        if !self.setup.pkarr_urls.is_empty() {
            run.check(CheckName::PkarrRelay, relays::pkarr_relay(self))
                .await?;
        }
        Ok(())
    }
}

fn ignore(_: &CheckView) -> Result<(), Infallible> {
    Ok(())
}

/// A running node, with its status at the start of the checks.
struct Node {
    client: Arc<dyn NodeReports>,
    status: StatusView,
}

impl Node {
    async fn of(client: Arc<dyn NodeReports>) -> Result<Self, Failure> {
        let status = client.status().await?;
        Ok(Self { client, status })
    }
}

/// The checks of one run so far.
struct Run<F> {
    checks: Vec<CheckView>,
    diagnoses: Vec<Diagnosis>,
    on_check: F,
}

impl<F> Run<F> {
    fn new(on_check: F) -> Self {
        Self {
            checks: Vec::new(),
            diagnoses: Vec::new(),
            on_check,
        }
    }

    /// Runs one check within `CHECK_MAX`, records its outcome, and passes it to `on_check`.
    async fn check<E>(
        &mut self,
        name: CheckName,
        check: impl Future<Output = Outcome>,
    ) -> Result<CheckResult, E>
    where
        F: FnMut(&CheckView) -> Result<(), E>,
    {
        let started = Instant::now();
        let outcome = timeout(CHECK_MAX, check).await;
        let outcome = outcome.unwrap_or_else(|_elapsed| judge::unfinished(name, CHECK_MAX));
        self.diagnoses.extend(outcome.diagnosis);
        let took_ms = millis(started.elapsed());
        let view = CheckView::new(name, outcome.result, outcome.finding, took_ms);
        (self.on_check)(&view)?;
        self.checks.push(view);
        Ok(outcome.result)
    }

    fn finish(self) -> ChecksView {
        ChecksView {
            checks: self.checks,
            conclusion: Conclusion::of(self.diagnoses),
        }
    }
}

fn millis(time: Duration) -> u64 {
    u64::try_from(time.as_millis()).unwrap_or(u64::MAX)
}

/// How a check ended.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Outcome {
    result: CheckResult,
    finding: Finding,
    /// What has to be mended, and how.
    diagnosis: Option<Diagnosis>,
}

impl Outcome {
    /// The check passed.
    fn ok(finding: Finding) -> Self {
        Self::new(CheckResult::Ok, finding)
    }

    /// The check found a problem that does not stop the node.
    fn warn(finding: Finding) -> Self {
        Self::new(CheckResult::Warn, finding)
    }

    /// The check found something that does not work.
    fn fails(finding: Finding) -> Self {
        Self::new(CheckResult::Fails, finding)
    }

    /// The check did not run, for the reason `why`.
    fn skipped(why: Finding) -> Self {
        Self::new(CheckResult::Skipped, why)
    }

    fn new(result: CheckResult, finding: Finding) -> Self {
        let diagnosis = None;
        Self {
            result,
            finding,
            diagnosis,
        }
    }

    /// Names what has to be mended.
    fn with_cause(self, diagnosis: impl Into<Diagnosis>) -> Self {
        let diagnosis = Some(diagnosis.into());
        Self { diagnosis, ..self }
    }
}
