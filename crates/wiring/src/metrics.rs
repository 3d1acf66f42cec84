//! Connects the meters of a node's parts to the metrics server.

use std::{io, net::SocketAddr, sync::Arc};

use kukuri_application::{
    Client, Code, Failure, catalogue::problems::NodeProblem, engine::AttemptMeter,
};
use kukuri_infra_db::Database;
use kukuri_infra_iroh::{Network, dht::DhtClient};
use kukuri_infra_metrics::{Directions, MetricsServer, Readings};

/// The parts of a node that count.
#[derive(Clone)]
pub(crate) struct Meters {
    pub(crate) attempts: Arc<AttemptMeter>,
    pub(crate) database: Arc<Database>,
    pub(crate) network: Network,
    pub(crate) dht: Option<DhtClient>,
}

impl Meters {
    /// Starts the metrics server at `addr`.
    pub(crate) async fn serve(
        self,
        addr: SocketAddr,
        client: Client,
    ) -> Result<MetricsServer, Failure> {
        let events = client.subscribe_all().await?;
        let server = MetricsServer::start(addr, client, events, Box::new(move || self.read()));
        server.await.map_err(|error| {
            let address = addr.to_string();
            let cause = error.to_string();
            let failure = Failure::from(NodeProblem::MetricsNotServed { address, cause });
            match error.kind() {
                io::ErrorKind::AddrInUse => failure.code(Code::PortTaken),
                _ => failure,
            }
        })
    }

    fn read(&self) -> Readings {
        let sync = self.network.sync_meter();
        let iroh = self.network.library_counters().into_iter();
        // A node without the DHT reports zeros.
        let dht = self.dht.as_ref();
        let traffic = dht.map(DhtClient::status).unwrap_or_default();
        Readings {
            attempts: self.attempts.read(),
            commits: self.database.commit_times(),
            dht_lookups: dht.map(DhtClient::lookup_times).unwrap_or_default(),
            dht_puts: dht.map(DhtClient::put_times).unwrap_or_default(),
            dht_datagrams: Directions {
                sent: traffic.sent.datagrams,
                received: traffic.received.datagrams,
            },
            dht_bytes: Directions {
                sent: traffic.sent.bytes,
                received: traffic.received.bytes,
            },
            sync_asked: sync.asked.read(),
            sync_failed: sync.failed.read(),
            sync_served: sync.served.read(),
            sync_bytes: Directions {
                sent: sync.bytes.sent.read(),
                received: sync.bytes.received.read(),
            },
            iroh: iroh.map(|it| (it.name, it.help, it.value)).collect(),
        }
    }
}
