//! Composes what serves browsers: the file of their sessions, the web server, and Web Push.

use std::{path::PathBuf, sync::Arc};

use async_trait::async_trait;
use kukuri_application::{
    browsers::{BrowserRecord, BrowserServices, BrowserStore},
    keys::ProfileKeys,
    ports::Tunnel,
};
use kukuri_infra_iroh::{
    Copies, NetworkConfig, NetworkMode, RelayTunnel, https::HttpsConfig, local_addresses,
};
use kukuri_infra_push::{PushConfig, WebPush};
use kukuri_node::{
    Failure, Home,
    failure::not_written,
    home::{read_if_present, replace_private},
};
use kukuri_web::{Server, ServerConfig};
use tokio::task::spawn_blocking;

use crate::{place::Place, start::network_config};

/// The file of the sessions, in the profile's folder for the web.
pub(crate) const SESSIONS_FILE: &str = "browsers.json";

/// The sessions of a profile whose node does not run.
pub(crate) fn without_node(home: &Home) -> BrowserServices {
    BrowserServices {
        store: Arc::new(SessionsFile(home.web_folder().join(SESSIONS_FILE))),
        listener: None,
        push: None,
    }
}

/// The services of a node, and its server. Nothing listens yet, and nothing is written.
pub(crate) fn with_node(
    place: &Place,
    keys: &ProfileKeys,
    https: &HttpsConfig,
    host_name: Option<String>,
) -> Result<(BrowserServices, Arc<Server>), Failure> {
    let web = &place.settings.web;
    let tls = Arc::new(https.client_tls().map_err(Failure::unexpected)?);
    let network = NetworkConfig {
        https: https.clone(),
        ..network_config(&place.settings, &Copies::default())
    };
    let has_relays = network.mode == NetworkMode::Internet;
    let relay_bytes_max = if place.settings.network.relays.is_empty() {
        place.settings.files.public_relay_bytes_max
    } else {
        place.settings.files.relay_bytes_max
    };
    let tunnel: Arc<dyn Tunnel> = Arc::new(RelayTunnel::new(&keys.web_endpoint_key, network));
    let server = Arc::new(Server::new(ServerConfig {
        settings: web.clone(),
        folder: place.home.web_folder(),
        host_name,
        suggested_topics: place.settings.topics.default.clone(),
        local_addresses: || Box::pin(local_addresses()),
        tunnel: has_relays.then_some(tunnel),
        relay_bytes_max,
        client_tls: tls.clone(),
    }));
    let push = PushConfig {
        tls,
        contact: web.contact().map(ToString::to_string),
        allows_loopback: web.push_to_loopback,
    };
    let services = BrowserServices {
        listener: Some(server.clone()),
        push: Some(Arc::new(WebPush::new(keys.endpoint_key.expose(), push))),
        ..without_node(&place.home)
    };
    Ok((services, server))
}

/// The sessions as one JSON file.
struct SessionsFile(PathBuf);

#[async_trait]
impl BrowserStore for SessionsFile {
    async fn load(&self) -> Result<Vec<BrowserRecord>, Failure> {
        let path = self.0.clone();
        let read = spawn_blocking(move || read_if_present(&path)).await;
        let bytes = match read.map_err(Failure::unexpected)? {
            Ok(Some(bytes)) => bytes,
            Ok(None) => return Ok(Vec::new()),
            Err(error) => return Err(not_written(&self.0, &error)),
        };
        Ok(serde_json::from_slice(&bytes).unwrap_or_else(|error| {
            tracing::warn!(%error, "{SESSIONS_FILE} is damaged; all browsers must sign in again");
            Vec::new()
        }))
    }

    async fn save(&self, records: &[BrowserRecord]) -> Result<(), Failure> {
        let bytes = serde_json::to_vec(records).map_err(Failure::unexpected)?;
        let path = self.0.clone();
        let written = spawn_blocking(move || replace_private(&path, &bytes)).await;
        let written = written.map_err(Failure::unexpected)?;
        written.map_err(|error| not_written(&self.0, &error))
    }
}

#[cfg(test)]
mod tests {
    use kukuri_application::testing::browsers::contract;

    use super::*;

    #[tokio::test]
    async fn the_file_keeps_the_promises_and_a_damaged_one_signs_all_out() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let file = SessionsFile(folder.path().join("web").join(SESSIONS_FILE));
        contract(&file).await;
        std::fs::write(&file.0, "[{").expect("written");
        assert_eq!(file.load().await, Ok(Vec::new()));
    }
}
