//! The relay beside the reference, in one DHT on the loopback address.

use std::{
    io::{Read as _, Write as _},
    net::{Ipv4Addr, SocketAddr, SocketAddrV4, TcpStream},
};

use kukuri_pkarr_relay::{Config, Relay};
use pkarr::{
    Client, Keypair, ResolvePolicy, SignedPacket, Timestamp,
    dht::{DhtClient, DhtConfig},
    errors::PublishError,
};
use tempfile::TempDir;

/// Five nodes that answer each other, and the address to begin at.
async fn dht() -> (Vec<DhtClient>, SocketAddrV4) {
    let node = |bootstrap| {
        let mut config = DhtConfig::default();
        config.port = Some(0);
        config.bind_address = Some(Ipv4Addr::LOCALHOST);
        config.server_mode = true;
        config.bootstrap = Some(bootstrap);
        DhtClient::build(config).expect("a free port")
    };
    let first = node(Vec::new());
    let address = first.info().await.local_addr();
    let others = (0..4).map(|_| node(vec![address]));
    (others.chain([first]).collect(), address)
}

async fn relay(dht: SocketAddrV4) -> (TempDir, Relay) {
    let folder = tempfile::tempdir().expect("a folder");
    let mut config = Config {
        bind: SocketAddr::from(([127, 0, 0, 1], 0)),
        data: Some(folder.path().to_owned()),
        ..Config::default()
    };
    config.dht.bind = SocketAddrV4::new(Ipv4Addr::LOCALHOST, 0);
    config.dht.bootstrap = vec![dht.to_string()];
    config.requests.refill_secs = 0;
    let relay = Relay::start(config).await.expect("started");
    (folder, relay)
}

fn packet(owner: &Keypair, text: &str, at: u64) -> SignedPacket {
    let name = "text".try_into().expect("a name");
    let text = text.try_into().expect("a text");
    let builder = SignedPacket::builder().txt(name, text, 30);
    builder.timestamp(at.into()).sign(owner).expect("small")
}

fn client(relay: SocketAddr) -> Client {
    let url = format!("http://{relay}");
    let mut builder = Client::builder();
    builder.no_default_network().relays(&[url]).expect("a URL");
    builder.build().expect("a client")
}

#[tokio::test(flavor = "multi_thread")]
async fn the_client_of_pkarr_publishes_and_finds() {
    let (_nodes, address) = dht().await;
    let (_folder, relay) = relay(address).await;
    let alice = Keypair::random();
    let now = Timestamp::now().as_u64();
    let writer = client(relay.address());
    let reader = client(relay.address());
    let new = packet(&alice, "new", now);
    let nodes = writer.publish(&new).await.expect("published");
    assert!(nodes > 0, "nodes of the DHT have it");
    let found = reader
        .resolve(&alice.public_key(), ResolvePolicy::CacheFirst)
        .await
        .expect("found");
    assert!(found.is_same_as(&new));
    let old = packet(&alice, "old", now - 1);
    let refused = client(relay.address()).publish(&old).await;
    assert_eq!(refused, Err(PublishError::NotMostRecent));
    let stranger = Keypair::random().public_key();
    reader
        .resolve(&stranger, ResolvePolicy::CacheFirst)
        .await
        .expect_err("nobody has one");
    relay.stop().await;
}

/// The status of one answer, and the headers that the protocol names.
fn ask(
    relay: SocketAddr,
    method: &str,
    path: &str,
    headers: &str,
    body: &[u8],
) -> (u16, Vec<String>) {
    let mut stream = TcpStream::connect(relay).expect("the relay listens");
    let length = body.len();
    let head = format!(
        "{method} {path} HTTP/1.1\r\nhost: relay\r\nconnection: close\r\ncontent-length: {length}\r\n{headers}\r\n"
    );
    stream.write_all(head.as_bytes()).expect("sent");
    // A relay that refuses by the head alone may have closed already.
    let _ = stream.write_all(body);
    let mut answer = Vec::new();
    stream.read_to_end(&mut answer).expect("an answer");
    let answer = String::from_utf8_lossy(&answer);
    let (head, _) = answer.split_once("\r\n\r\n").expect("a head");
    let status = head.split(' ').nth(1).expect("a status");
    let compared = [
        "content-type: application",
        "cache-control",
        "last-modified",
    ];
    let headers = head.lines().map(str::to_ascii_lowercase);
    let mut headers: Vec<String> = headers
        .filter(|line| compared.iter().any(|name| line.starts_with(name)))
        .collect();
    headers.sort();
    (status.parse().expect("a number"), headers)
}

#[tokio::test(flavor = "multi_thread")]
async fn both_relays_answer_the_same() {
    let (_nodes, address) = dht().await;
    let (_folder, ours) = relay(address).await;
    let theirs = pkarr_relay::Relay::run_test(&[address])
        .await
        .expect("started");
    let relays = [
        ours.address(),
        SocketAddr::from(([127, 0, 0, 1], theirs.relay_address().port())),
    ];
    let questions = tokio::task::spawn_blocking(move || {
        let alice = Keypair::random();
        let bob = Keypair::random();
        let now = Timestamp::now().as_u64() / 1_000_000 * 1_000_000;
        let path = format!("/{}", alice.public_key().to_z32());
        let of = |text, at| packet(&alice, text, at).to_relay_payload().to_vec();
        let present = of("present", now);
        let older = of("older", now - 1);
        let mut changed = of("changed", now + 1);
        changed[90] ^= 1;
        let strange = packet(&bob, "strange", now).to_relay_payload().to_vec();
        let date = Timestamp::from(now).format_http_date();
        let since = format!("if-modified-since: {date}\r\n");
        let cached = format!("{path}?policy=CacheOnly");
        let fresh = format!("{path}?policy=NetworkOnly");
        let nonsense = format!("{path}?policy=Whatever");
        let table: [(&str, &str, &str, &[u8], u16); 15] = [
            ("GET", &path, "", b"", 404),
            ("PUT", &path, "", &changed, 400),
            ("PUT", &path, "", &strange, 400),
            ("PUT", &path, "", b"short", 400),
            ("PUT", &path, "", &[7; 2000], 413),
            ("PUT", "/hello", "", &present, 400),
            ("PUT", &path, "", &present, 204),
            ("PUT", &path, "", &present, 204),
            ("PUT", &path, "", &older, 409),
            ("GET", &path, "", b"", 200),
            ("GET", &path, &since, b"", 304),
            ("GET", &cached, "", b"", 200),
            ("GET", &fresh, "", b"", 200),
            ("GET", &nonsense, "", b"", 400),
            ("GET", "/hello", "", b"", 400),
        ];
        for (method, path, headers, body, status) in table {
            let [ours, theirs] = relays.map(|relay| ask(relay, method, path, headers, body));
            let question = format!("{method} {path} {headers} with {} bytes", body.len());
            assert_eq!(ours, theirs, "{question}");
            assert_eq!(ours.0, status, "{question}");
        }
    });
    questions.await.expect("the same answers");
    theirs.shutdown();
    ours.stop().await;
}
