//! Composes the [`Doctor`] of a profile: its settings, and a probe on the real adapters.

mod mounts;
mod probe;

use std::sync::Arc;

use kukuri_application::{
    catalogue::{
        causes::{Cause, Conclusion},
        findings::Finding,
    },
    doctor::{Doctor, Setup},
    views::{CheckName, CheckResult, CheckView, ChecksView},
};
use kukuri_domain::PeerAddress;
use kukuri_infra_iroh::{dht::PUBLIC_BOOTSTRAP, probe::relay_targets};
use kukuri_node::{Client, Failure, Settings, config::NetworkMode};

use crate::{https, place::Place, secret_file};

/// [`Doctor::run`] for this profile, whether it can be opened or not.
///
/// # Errors
/// That of `on_check`.
pub async fn run(
    place: &Place,
    on_check: impl FnMut(&CheckView) -> Result<(), Failure>,
) -> Result<ChecksView, Failure> {
    doctor(place).run(None, on_check).await
}

/// [`Doctor::root_cause`] for this profile.
pub async fn behind(place: &Place, client: &Client, shown: Option<Cause>) -> Conclusion {
    doctor(place)
        .root_cause(Arc::new(client.clone()), shown)
        .await
}

/// [`Doctor::run_network`] with the settings of this profile.
pub async fn network(place: &Place) -> ChecksView {
    doctor(place).run_network().await
}

/// What the user should know before this process runs a node of the profile. Contacts nobody.
pub fn warnings(place: &Place) -> Vec<CheckView> {
    let mut warnings = Vec::new();
    let mut add = |name, result, finding| warnings.push(CheckView::new(name, result, finding, 0));
    if let Some(finding) = mounts::find_unfit(&place.home.database()) {
        add(CheckName::Database, CheckResult::Warn, finding);
    }
    if place.home.is_borrowed_by_root() {
        add(CheckName::Files, CheckResult::Warn, Finding::RootInProfile);
    }
    let passphrase_file = place.settings.keyring.passphrase_file.as_deref();
    if let Some(finding) = passphrase_file.and_then(secret_file::find_exposure) {
        add(CheckName::Keyring, CheckResult::Warn, finding);
    }
    if let Some((result, finding)) = https::find_bypass(&place.settings, https::read_variable) {
        add(CheckName::Relay, result, finding);
    }
    warnings
}

pub(crate) fn doctor(place: &Place) -> Doctor {
    Doctor {
        setup: Arc::new(Setup {
            warnings: warnings(place),
            ..setup(&place.settings)
        }),
        probe: Arc::new(probe::SystemProbe(place.clone())),
    }
}

/// The ports and servers that a node with these settings uses.
pub fn setup(settings: &Settings) -> Setup {
    let network = &settings.network;
    let bootstrap = &settings.discovery.dht.bootstrap;
    let peers = network.peers.iter().chain(&network.bootstrap);
    let peers = peers.flat_map(|peer| &peer.addresses);
    let peers = peers.filter_map(|address| match address {
        PeerAddress::Ip(address) => Some(*address),
        PeerAddress::Relay(_) => None,
    });
    let relay_urls = https::relay_urls(settings);
    Setup {
        bind: network.bind.clone(),
        metrics: settings.metrics.addr,
        peers: peers.collect(),
        mdns_enabled: settings.discovery.mdns_enabled,
        dht_enabled: settings.dht_enabled(),
        dht_bootstrap: if bootstrap.is_empty() {
            PUBLIC_BOOTSTRAP.map(str::to_owned).into()
        } else {
            bootstrap.clone()
        },
        is_dht_configured: !bootstrap.is_empty(),
        relays_enabled: network.mode == NetworkMode::Internet,
        relay_hosts: relay_targets(&relay_urls),
        relay_urls,
        pkarr_urls: network.pkarr_relays.clone(),
        has_app_url: settings.web.app_url.is_some(),
        warnings: Vec::new(),
    }
}
