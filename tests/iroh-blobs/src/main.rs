//! A peer that stores and fetches files with iroh-blobs, for `cargo xtask bench files`.
//!
//! Obeys the lines of `tests/src/bin/bench/files/peer.rs`; its arguments are its providers, as
//! `<endpoint id>@ip:port`. Uses the crate as its documentation shows, on loopback. Must never answer
//! before the store has committed.

use std::net::{Ipv4Addr, SocketAddr};

use anyhow::{Context as _, bail, ensure};
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use iroh::{
    Endpoint, EndpointAddr, EndpointId,
    address_lookup::memory::MemoryLookup,
    endpoint::{PortmapperConfig, RelayMode, presets},
    protocol::Router,
};
use iroh_blobs::{
    BlobsProtocol, Hash,
    api::downloader::{Downloader, Shuffled},
    store::fs::FsStore,
};
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt as _, BufReader};

/// Files that are asked for at once, as on kukuri's side.
const AT_ONCE: usize = 32;

struct Peer {
    store: FsStore,
    downloader: Downloader,
    providers: Vec<EndpointId>,
}

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    let (addresses, mut providers) = (MemoryLookup::new(), Vec::new());
    for spec in std::env::args().skip(1) {
        let (id, address) = spec
            .split_once('@')
            .context("expected <endpoint id>@ip:port")?;
        let id: EndpointId = id.parse()?;
        addresses.add_endpoint_info(EndpointAddr::new(id).with_ip_addr(address.parse()?));
        providers.push(id);
    }
    let endpoint = Endpoint::builder(presets::Minimal)
        .relay_mode(RelayMode::Disabled)
        .portmapper_config(PortmapperConfig::Disabled)
        .address_lookup(addresses)
        .clear_ip_transports()
        .bind_addr(SocketAddr::from((Ipv4Addr::LOCALHOST, 0)))?
        .bind()
        .await?;
    // The bench gives each process a temporary folder of its own, and removes it.
    let store = FsStore::load(std::env::temp_dir().join("blobs")).await?;
    let router = Router::builder(endpoint.clone())
        .accept(iroh_blobs::ALPN, BlobsProtocol::new(&store, None))
        .spawn();
    let peer = Peer {
        downloader: store.downloader(&endpoint),
        store,
        providers,
    };
    let spec = format!("{}@{}", endpoint.id(), endpoint.bound_sockets()[0]);
    println!("{}", json!({ "type": "ready", "spec": spec }));
    let mut lines = BufReader::new(tokio::io::stdin()).lines();
    while let Some(line) = lines.next_line().await? {
        let answer = match peer.obey(&serde_json::from_str(&line)?).await {
            Ok(value) => json!({ "type": "reply", "value": value }),
            Err(error) => json!({ "type": "error", "message": format!("{error:#}") }),
        };
        println!("{answer}");
    }
    Ok(router.shutdown().await?)
}

impl Peer {
    async fn obey(&self, request: &Value) -> anyhow::Result<Value> {
        let items = request["items"].as_array().context("a request has items")?;
        let items = items.iter().filter_map(Value::as_str);
        let mut hashes = Vec::new();
        match request["do"].as_str() {
            Some("add") => {
                let add =
                    async |path| anyhow::Ok(self.store.add_path(path).await?.hash.to_string());
                hashes = stream::iter(items)
                    .map(add)
                    .buffered(AT_ONCE)
                    .try_collect()
                    .await?;
            }
            Some("prepare") => {}
            Some("fetch") => {
                let fetches = stream::iter(items).map(|hash| self.fetch(hash));
                fetches
                    .buffer_unordered(AT_ONCE)
                    .try_collect::<()>()
                    .await?;
            }
            Some("verify") => {
                for hash in items {
                    ensure!(
                        self.store.has(hash.parse::<Hash>()?).await?,
                        "{hash} is missing"
                    );
                }
            }
            other => bail!("unknown request {other:?}"),
        }
        self.store.sync_db().await?;
        Ok(json!(hashes))
    }

    async fn fetch(&self, hash: &str) -> anyhow::Result<()> {
        let providers = Shuffled::new(self.providers.clone());
        Ok(self
            .downloader
            .download(hash.parse::<Hash>()?, providers)
            .await?)
    }
}
