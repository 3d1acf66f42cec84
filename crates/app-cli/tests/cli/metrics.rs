//! What a monitoring system reads of `kukuri up`.

use std::{
    io::{Read as _, Write as _},
    net::{SocketAddr, TcpListener, TcpStream},
    process::Command,
    time::Instant,
};

use kukuri_application::testing::deadline;
use kukuri_infra_iroh::testnet::PrivateDht;

use crate::{
    commands::Scene,
    program::{Home, Running, until},
};

/// The arguments of a node that serves metrics.
pub const UP: &[&str] = &["up", "--metrics", "127.0.0.1:0"];

/// A node that serves metrics, and where. It dials this peer.
pub fn node(peer: Option<String>) -> (Scene, SocketAddr) {
    let home = Home::new();
    let mut up = home.kukuri(UP);
    up.envs(peer.map(|peer| ("KUKURI_NETWORK__PEERS", peer)));
    let (node, addr) = serving(&mut up);
    let node = Some(node);
    (Scene { home, node }, addr)
}

/// Starts a command with the arguments [`UP`], and waits until it says where it serves.
pub fn serving(up: &mut Command) -> (Running, SocketAddr) {
    let mut node = Running::start(up);
    let line = node.wait_for("metrics at http://");
    let addr = line.split("http://").nth(1).expect("an address");
    let addr = addr.trim().trim_end_matches("/metrics").parse();
    (node, addr.expect("an address"))
}

/// The whole answer to a request that accepts this type.
pub fn ask(addr: SocketAddr, method: &str, path: &str, host: &str, accept: &str) -> String {
    let mut stream = TcpStream::connect(addr).expect("it listens");
    let request = format!(
        "{method} {path} HTTP/1.1\r\nHost: {host}\r\nAccept: {accept}\r\nConnection: close\r\n\r\n"
    );
    stream.write_all(request.as_bytes()).expect("it reads");
    let mut answer = String::new();
    stream.read_to_string(&mut answer).expect("it answers");
    answer
}

/// The figures as a program gets them that asks for no format.
pub fn figures_of(addr: SocketAddr) -> String {
    let answer = ask(addr, "GET", "/metrics", &addr.to_string(), "*/*");
    let (_, figures) = answer.split_once("\r\n\r\n").expect("a body");
    figures.to_owned()
}

/// The sum of the series that begin with this text.
fn sum(figures: &str, series: &str) -> f64 {
    let lines = figures.lines().filter(|line| line.starts_with(series));
    let values = lines.filter_map(|line| line.rsplit(' ').next());
    values
        .map(|value| value.parse::<f64>().expect("a number"))
        .sum()
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_the_figures_follow_two_nodes_that_meet_on_the_dht_and_sync() {
    let runtime = tokio::runtime::Runtime::new().expect("a runtime");
    let dht = runtime.block_on(PrivateDht::start(5, None)).expect("a DHT");
    let on_dht = || {
        let home = Home::new();
        let mut up = home.kukuri(UP);
        up.env("KUKURI_DISCOVERY__DHT__ENABLED", "true")
            .env("KUKURI_DISCOVERY__DHT__BOOTSTRAP", &dht.bootstrap()[0]);
        let (node, addr) = serving(&mut up);
        let node = Some(node);
        (Scene { home, node }, addr)
    };
    let exceeds = |addr, series: &str, least: f64| {
        until(series, || sum(&figures_of(addr), series) > least);
    };
    let attempts = |step: &str, result: &str| {
        format!(r#"kukuri_discovery_attempts_total{{source="dht",step="{step}",result="{result}""#)
    };
    let (aoi, at_aoi) = on_dht();
    let (taro, at_taro) = on_dht();
    aoi.json(&["topic", "join", "lobby"]);
    let commits = sum(&figures_of(at_aoi), "kukuri_commit_seconds_count");
    aoi.json(&["post", "lobby", &"x".repeat(20_000)]);
    exceeds(at_aoi, "kukuri_commit_seconds_count", commits);
    exceeds(at_aoi, &attempts("publish", "published"), 0.0);
    assert_eq!(sum(&figures_of(at_aoi), "kukuri_sync_"), 0.0);

    // The post is too long for gossip, so the sync protocol carries it.
    taro.json(&["topic", "join", "lobby"]);
    let bytes = |direction: &str| format!(r#"kukuri_sync_bytes_total{{direction="{direction}""#);
    exceeds(at_taro, &bytes("received"), 20_000.0);
    exceeds(at_aoi, &bytes("sent"), 20_000.0);
    assert!(sum(&figures_of(at_taro), &bytes("sent")) < 20_000.0);
    exceeds(at_taro, r#"kukuri_sync_sessions_total{role="asked""#, 0.0);
    exceeds(at_aoi, r#"kukuri_sync_sessions_total{role="served""#, 0.0);
    exceeds(at_taro, "iroh_gossip_neighbor_up_total", 0.0);
    exceeds(at_aoi, "iroh_socket_send_ipv4_total", 20_000.0);
    // Either may have found the other first.
    let of_both = |series: &str| sum(&(figures_of(at_aoi) + &figures_of(at_taro)), series);
    for step in ["search", "dial"] {
        until(step, || of_both(&attempts(step, "found")) > 0.0);
    }
    let figures = figures_of(at_aoi);
    for name in ["commit", "dht_lookup", "dht_publish"] {
        let part = |part: &str| sum(&figures, &format!("kukuri_{name}_seconds_{part}"));
        assert!(part("sum") > 0.0 && part("count") > 0.0, "{figures}");
        assert_eq!(part(r#"bucket{le="+Inf""#), part("count"), "{figures}");
    }

    // A counter does not fall when its topic goes.
    aoi.json(&["topic", "leave", "lobby"]);
    assert!(sum(&figures_of(at_aoi), &attempts("publish", "published")) > 0.0);

    let page = include_str!("../../../../docs/reference/metrics.md");
    for line in figures.lines().filter(|line| line.starts_with("# TYPE ")) {
        let name = line.split(' ').nth(2).expect("a name");
        assert!(page.contains(&format!("`{name}`")), "no word of {name}");
    }
}

#[test]
fn a_node_tells_a_monitoring_system_what_it_does() {
    let (scene, addr) = node(None);
    let host = addr.to_string();
    let get = |path: &str| ask(addr, "GET", path, &host, "*/*");
    scene.json(&["topic", "join", "a\"b"]);
    scene.json(&["post", "a\"b", "hello"]);
    let posts = "kukuri_topic_posts{topic=\"a\\\"b\",visibility=\"public\"} 1";
    let end = Instant::now() + deadline();
    let figures = loop {
        let figures = get("/metrics");
        if figures.contains(posts) {
            break figures;
        }
        assert!(Instant::now() < end, "{figures}");
    };
    assert!(figures.starts_with("HTTP/1.1 200"), "{figures}");
    let stored = "kukuri_events_total{topic=\"a\\\"b\",visibility=\"public\",outcome=\"stored\"}";
    for part in [
        "content-type: text/plain; version=0.0.4",
        "# TYPE kukuri_node_info gauge",
        "kukuri_uptime_seconds ",
        "kukuri_dht_nodes 0",
        stored,
        "# TYPE kukuri_post_delivery_seconds histogram",
        "# TYPE kukuri_events_fetched_total counter",
        "kukuri_events_fetched_total 0",
    ] {
        assert!(figures.contains(part), "{part} is missing: {figures}");
    }
    // As Prometheus asks.
    let accepted =
        "application/openmetrics-text;version=1.0.0;q=0.5,text/plain;version=0.0.4;q=0.3";
    let open_metrics = ask(addr, "GET", "/metrics", &host, accepted);
    for part in [
        "content-type: application/openmetrics-text; version=1.0.0",
        "# TYPE kukuri_node info",
        stored,
        "# EOF",
    ] {
        assert!(
            open_metrics.contains(part),
            "{part} is missing: {open_metrics}"
        );
    }
    // Nothing tells who posts, or what.
    let author = scene.json(&["status"])["author"]["pubkey"].clone();
    assert!(!figures.contains(author.as_str().expect("a key")) && !figures.contains("hello"));

    assert!(get("/healthz").ends_with("\r\n\r\nok\n"));
    assert!(get("/readyz").ends_with("\r\n\r\nready\n"));
    assert!(get("/").starts_with("HTTP/1.1 404"));
    assert!(ask(addr, "POST", "/metrics", &host, "*/*").starts_with("HTTP/1.1 405"));
    let foreign = ask(addr, "GET", "/metrics", "example.org", "*/*");
    assert!(
        foreign.starts_with("HTTP/1.1 403") && !foreign.contains("kukuri_"),
        "{foreign}"
    );
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_an_address_that_is_taken_or_none_is_refused() {
    let taken = TcpListener::bind("127.0.0.1:0").expect("a port");
    let addr = taken.local_addr().expect("bound").to_string();
    let scene = Scene::alone();
    let said = scene.run(&["up", "--metrics", &addr]);
    said.check(5, &["metrics cannot be served", "choose another address"]);
    let said = scene.run(&["--set", "metrics.addr=here", "up"]);
    said.check(3, &["metrics.addr", "127.0.0.1:9464"]);
    // The profile is free again.
    scene.json(&["topic", "join", "lobby"]);
}
