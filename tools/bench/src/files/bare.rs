//! The upper bound: the provider reads its files into one QUIC stream, and the fetcher counts the bytes.

use std::{
    fs::File,
    io::Read as _,
    net::{Ipv4Addr, SocketAddr},
    path::PathBuf,
};

use anyhow::{Context as _, bail, ensure};
use iroh::{
    Endpoint, EndpointAddr, EndpointId, TransportAddr,
    endpoint::{PortmapperConfig, RelayMode, presets},
};
use kukuri_domain::{PeerAddress, PeerId, limits::PIECE_BYTES, peer::PeerSpec};
use serde_json::{Value, json};
use tokio::{sync::mpsc, task::JoinSet};

use super::peer::Request;

const ALPN: &[u8] = b"/kukuri/bench/bare";

/// Chunks that are read ahead of the stream.
const READ_AHEAD: usize = 8;

pub(super) struct Bare {
    endpoint: Endpoint,
    providers: Vec<PeerSpec>,
    tasks: JoinSet<()>,
}

impl Bare {
    pub(super) async fn start(providers: Vec<PeerSpec>) -> anyhow::Result<Self> {
        let endpoint = Endpoint::builder(presets::Minimal)
            .relay_mode(RelayMode::Disabled)
            .portmapper_config(PortmapperConfig::Disabled)
            .alpns(vec![ALPN.to_vec()])
            .clear_ip_transports()
            .bind_addr(SocketAddr::from((Ipv4Addr::LOCALHOST, 0)))?
            .bind()
            .await?;
        Ok(Self {
            endpoint,
            providers,
            tasks: JoinSet::new(),
        })
    }

    pub(super) fn spec(&self) -> PeerSpec {
        PeerSpec {
            peer: PeerId(*self.endpoint.id().as_bytes()),
            addresses: self
                .endpoint
                .bound_sockets()
                .into_iter()
                .map(PeerAddress::Ip)
                .collect(),
        }
    }

    /// The id of a file is its size.
    pub(super) async fn obey(&mut self, request: Request) -> anyhow::Result<Value> {
        match request {
            Request::Add(paths) => {
                let sizes = paths
                    .iter()
                    .map(|path| Ok(path.metadata()?.len().to_string()));
                let sizes = sizes.collect::<anyhow::Result<Vec<_>>>()?;
                let endpoint = self.endpoint.clone();
                self.tasks.spawn(async move {
                    if let Err(error) = provide(&endpoint, paths).await {
                        eprintln!("the bare provider failed: {error:#}");
                    }
                });
                return Ok(json!(sizes));
            }
            Request::Fetch(sizes) => {
                let expected = sizes
                    .iter()
                    .map(|size| size.parse::<usize>())
                    .sum::<Result<usize, _>>()?;
                let received = self.fetch().await?;
                ensure!(received == expected, "{received} of {expected} bytes came");
            }
            Request::Prepare(_) | Request::Verify(_) => {}
            Request::Listen | Request::Post | Request::Delays(_) => {
                bail!("a bare stream has no posts")
            }
        }
        Ok(Value::Null)
    }

    async fn fetch(&self) -> anyhow::Result<usize> {
        let provider = self.providers.first().context("there is no provider")?;
        let addresses = provider
            .addresses
            .iter()
            .filter_map(|address| match address {
                PeerAddress::Ip(address) => Some(TransportAddr::Ip(*address)),
                PeerAddress::Relay(_) => None,
            });
        let addr = EndpointAddr::from_parts(EndpointId::from_bytes(&provider.peer.0)?, addresses);
        let connection = self.endpoint.connect(addr, ALPN).await?;
        let mut stream = connection.accept_uni().await?;
        let mut received = 0;
        while let Some(chunk) = stream.read_chunk(usize::MAX).await? {
            received += chunk.len();
        }
        Ok(received)
    }
}

/// Sends all files to the first peer that connects.
async fn provide(endpoint: &Endpoint, paths: Vec<PathBuf>) -> anyhow::Result<()> {
    let connection = endpoint
        .accept()
        .await
        .context("the endpoint is closed")?
        .await?;
    let mut stream = connection.open_uni().await?;
    let (sender, mut chunks) = mpsc::channel(READ_AHEAD);
    let reader = tokio::task::spawn_blocking(move || read(&paths, &sender));
    while let Some(chunk) = chunks.recv().await {
        stream.write_chunk(chunk.into()).await?;
    }
    reader.await??;
    stream.finish()?;
    connection.closed().await;
    Ok(())
}

fn read(paths: &[PathBuf], chunks: &mpsc::Sender<Vec<u8>>) -> anyhow::Result<()> {
    for path in paths {
        let mut file = File::open(path)?;
        let mut left = usize::try_from(file.metadata()?.len())?;
        while left > 0 {
            let mut chunk = vec![0; left.min(PIECE_BYTES)];
            file.read_exact(&mut chunk)?;
            left -= chunk.len();
            chunks.blocking_send(chunk)?;
        }
    }
    Ok(())
}
