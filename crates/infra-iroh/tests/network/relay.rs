//! Relays of one's own. A relay server would bring many crates, so this looks at whom a node turns
//! to, and at no more.

use kukuri_infra_iroh::{NetworkConfig, NetworkMode};
use kukuri_ports::testing::deadline;
use tokio::{
    io::{AsyncBufReadExt as _, BufReader},
    net::TcpListener,
    time::timeout,
};

use crate::support::start;

#[tokio::test]
async fn a_node_turns_to_the_relay_that_is_named() {
    let relay = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let url = format!("http://{}", relay.local_addr().expect("bound"));
    let _node = start(NetworkConfig {
        mode: NetworkMode::Internet,
        relays: vec![url],
        ..NetworkConfig::loopback()
    })
    .await;
    let asked = timeout(deadline(), relay.accept()).await.expect("in time");
    let (stream, _) = asked.expect("a connection");
    let mut request = String::new();
    let mut stream = BufReader::new(stream);
    let read = timeout(deadline(), stream.read_line(&mut request)).await;
    read.expect("in time").expect("text");
    assert!(request.starts_with("GET /"), "{request}");
}
