//! The server on loopback, in front of a node on fake ports.

use std::{io, net::SocketAddr, sync::Arc, time::Duration};

use kukuri_application::{
    Client,
    client::{Profile, Services},
    engine::{Engine, Ports, Settings},
    ports::{KeyStore, meters::TimeMeter},
    testing::{
        book::MemoryBook, clock::TokioClock, network::Hub, store::MemoryStore, vault::FakeIdentity,
    },
};
use kukuri_domain::{PeerId, TopicName, UnixMs};
use kukuri_infra_metrics::{Directions, MetricsServer, Readings};
use tokio::{
    io::{AsyncReadExt as _, AsyncWriteExt as _},
    net::TcpStream,
    task::JoinSet,
};

const LOOPBACK: &str = "127.0.0.1:0";

fn node(tasks: &mut JoinSet<()>) -> Client {
    let clock = Arc::new(TokioClock::new(UnixMs(1_800_000_000_000)));
    let store = Arc::new(MemoryStore::new(clock.clone()));
    let peer_id = PeerId([1; 32]);
    let ports = Ports {
        store: store.clone(),
        book: Arc::new(MemoryBook::beside(store)),
        network: Hub::new().network(peer_id),
        sources: Vec::new(),
        identity: Arc::new(FakeIdentity::from_seed(1)),
        device: Arc::new(FakeIdentity::from_seed(2)),
        clock,
    };
    let profile = Profile {
        name: "default".to_owned(),
        home: "~".to_owned(),
        version: "1.2.3".to_owned(),
        author: ports.identity.author(),
        peer_id,
        key_store: KeyStore::Memory,
    };
    let engine = Engine::start(ports.clone(), Settings::default());
    Client::start(engine, &ports, profile, Services::default(), tasks)
}

/// Readings in which no two values are equal.
fn readings() -> Readings {
    let took = |secs| {
        let meter = TimeMeter::default();
        meter.record(Duration::from_secs(secs));
        meter.read()
    };
    let both = |sent, received| Directions { sent, received };
    Readings {
        commits: took(1),
        dht_lookups: took(2),
        dht_puts: took(3),
        dht_datagrams: both(4, 5),
        dht_bytes: both(6, 7),
        sync_asked: 8,
        sync_failed: 9,
        sync_served: 10,
        sync_bytes: both(11, 12),
        iroh: vec![("gossip_neighbor_up", "Neighbours that came", 13)],
        ..Readings::default()
    }
}

async fn serve(addr: &str, client: &Client) -> io::Result<MetricsServer> {
    let events = client.subscribe_all().await.expect("the node runs");
    let addr = addr.parse().expect("an address");
    MetricsServer::start(addr, client.clone(), events, Box::new(readings)).await
}

async fn ask(addr: SocketAddr, request: &str, host: &str) -> String {
    let mut stream = TcpStream::connect(addr).await.expect("it listens");
    let request = format!("{request} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n");
    stream.write_all(request.as_bytes()).await.expect("sent");
    let mut response = String::new();
    stream.read_to_string(&mut response).await.expect("text");
    response
}

#[tokio::test]
async fn a_scrape_has_each_value_under_its_name() {
    let mut tasks = JoinSet::new();
    let client = node(&mut tasks);
    let server = serve(LOOPBACK, &client).await.expect("a free port");
    let lobby: TopicName = "lobby".parse().expect("a name");
    client.join(&lobby).await.expect("joined");
    client.post(&lobby, "hello").await.expect("stored");

    let response = ask(server.addr(), "GET /metrics", "localhost").await;
    for line in [
        r#"kukuri_node_info{version="1.2.3"} 1"#,
        r#"kukuri_topic_posts{topic="lobby",visibility="public"} 1"#,
        "kukuri_commit_seconds_sum 1.0",
        "kukuri_dht_lookup_seconds_sum 2.0",
        "kukuri_dht_publish_seconds_sum 3.0",
        r#"kukuri_dht_datagrams_total{direction="sent"} 4"#,
        r#"kukuri_dht_datagrams_total{direction="received"} 5"#,
        r#"kukuri_dht_traffic_bytes_total{direction="sent"} 6"#,
        r#"kukuri_sync_sessions_total{role="asked"} 8"#,
        "kukuri_sync_failures_total 9",
        r#"kukuri_sync_sessions_total{role="served"} 10"#,
        r#"kukuri_sync_bytes_total{direction="received"} 12"#,
        "iroh_gossip_neighbor_up_total 13",
    ] {
        assert!(response.lines().any(|it| it == line), "{line}\n{response}");
    }
}

#[tokio::test]
async fn the_age_of_a_write_that_nobody_confirms_grows() {
    let mut tasks = JoinSet::new();
    let client = node(&mut tasks);
    let lobby: TopicName = "lobby".parse().expect("a name");
    client.join(&lobby).await.expect("joined");
    assert_eq!(client.unconfirmed_age_ms(&lobby).await.expect("read"), None);
    client.post(&lobby, "hello").await.expect("stored");
    tokio::time::pause();
    tokio::time::advance(Duration::from_secs(7_200)).await;
    tokio::time::resume();

    let server = serve(LOOPBACK, &client).await.expect("a free port");
    let response = ask(server.addr(), "GET /metrics", "localhost").await;
    let series = r#"kukuri_topic_unconfirmed_age_seconds{topic="lobby",visibility="public"} "#;
    let age = response.lines().find_map(|line| line.strip_prefix(series));
    let age: u64 = age.expect(&response).parse().expect("a number");
    assert!((7_200..8_000).contains(&age), "{age}");
    assert!(
        !response.contains("kukuri_backup_age_seconds"),
        "{response}"
    );
}

#[tokio::test]
async fn each_request_gets_its_status() {
    let mut tasks = JoinSet::new();
    let client = node(&mut tasks);
    let server = serve(LOOPBACK, &client).await.expect("a free port");
    for (request, host, status) in [
        ("GET /healthz", "localhost", "200"),
        ("GET /readyz", "localhost", "200"),
        ("GET /", "localhost", "404"),
        ("POST /metrics", "localhost", "405"),
        ("GET /metrics", "example.org", "403"),
    ] {
        let response = ask(server.addr(), request, host).await;
        assert_eq!(response.split(' ').nth(1), Some(status), "{request}");
    }
    let second = serve(&server.addr().to_string(), &client).await;
    let refused = second.err().map(|error| error.kind());
    assert_eq!(refused, Some(io::ErrorKind::AddrInUse));
}
