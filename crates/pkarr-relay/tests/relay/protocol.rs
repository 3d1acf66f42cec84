//! Each status code of the protocol, at a relay that has no DHT.

use std::net::SocketAddr;

use kukuri_pkarr_relay::{Config, Relay};
use pkarr::Keypair;
use tempfile::TempDir;

use crate::http::{Answer, ask, get, now, packet, path, put};

/// A relay without a DHT, and without a limit unless the test sets one.
pub fn alone() -> (TempDir, Config) {
    let folder = tempfile::tempdir().expect("a folder");
    let mut config = Config {
        bind: SocketAddr::from(([127, 0, 0, 1], 0)),
        data: Some(folder.path().to_owned()),
        ..Config::default()
    };
    config.dht.enabled = false;
    config.requests.refill_secs = 0;
    (folder, config)
}

/// Runs blocking questions beside a relay.
async fn at<T: Send + 'static>(
    config: Config,
    questions: impl FnOnce(SocketAddr) -> T + Send + 'static,
) -> T {
    let relay = Relay::start(config).await.expect("started");
    let address = relay.address();
    let answers = tokio::task::spawn_blocking(move || questions(address)).await;
    relay.stop().await;
    answers.expect("the questions passed")
}

#[tokio::test]
async fn a_packet_comes_back_as_it_was_put() {
    let (_folder, config) = alone();
    at(config, |relay| {
        let alice = Keypair::random();
        let unknown = get(relay, &alice);
        assert_eq!(unknown.status, 404);
        let first = packet(&alice, "first", now());
        let taken = put(relay, &first);
        assert_eq!(taken.status, 204, "{}", taken.text());
        assert_eq!(taken.header("pkarr-dht-stored-nodes"), Some("0"));
        assert_eq!(taken.header("access-control-allow-origin"), Some("*"));
        let found = get(relay, &alice);
        assert!(found.packet(&alice.public_key()).is_same_as(&first));
        assert_eq!(
            found.header("content-type"),
            Some("application/pkarr.org/relays#payload")
        );
        assert_eq!(found.header("cache-control"), Some("public, max-age=300"));
        let modified = first.timestamp().format_http_date();
        assert_eq!(found.header("last-modified"), Some(modified.as_str()));
        assert!(found.header("memento-datetime").is_some());
        let head = ask(relay, "HEAD", &path(&alice), "", b"");
        assert_eq!((head.status, head.body.len()), (200, 0));
    })
    .await;
}

#[tokio::test]
async fn a_client_learns_that_nothing_is_new() {
    let (_folder, config) = alone();
    at(config, |relay| {
        let alice = Keypair::random();
        // A whole second, which is all that HTTP can say.
        let at = now() / 1_000_000 * 1_000_000;
        let present = packet(&alice, "here", at);
        assert_eq!(put(relay, &present).status, 204);
        let since = |at: u64| {
            let date = pkarr::Timestamp::from(at).format_http_date();
            let header = format!("if-modified-since: {date}\r\n");
            ask(relay, "GET", &path(&alice), &header, b"")
        };
        let same = since(at);
        assert_eq!((same.status, same.body.len()), (304, 0));
        assert_eq!(since(at - 1_000_000).status, 200);
        let nonsense = "if-modified-since: yesterday\r\n";
        assert_eq!(ask(relay, "GET", &path(&alice), nonsense, b"").status, 200);
    })
    .await;
}

#[tokio::test]
async fn a_stale_packet_changes_nothing() {
    let (_folder, config) = alone();
    at(config, |relay| {
        let alice = Keypair::random();
        let at = now();
        let new = packet(&alice, "new", at);
        assert_eq!(put(relay, &new).status, 204);
        assert_eq!(put(relay, &new).status, 204, "again is fine");
        assert_eq!(put(relay, &packet(&alice, "old", at - 1)).status, 409);
        let expecting = |expected: &str, at| {
            let header = format!("if-match: {expected}\r\n");
            let packet = packet(&alice, "newer", at);
            ask(
                relay,
                "PUT",
                &path(&alice),
                &header,
                &packet.to_relay_payload(),
            )
            .status
        };
        assert_eq!(expecting(&(at - 1).to_string(), at + 1), 412);
        assert!(
            get(relay, &alice)
                .packet(&alice.public_key())
                .is_same_as(&new)
        );
        assert_eq!(expecting(&at.to_string(), at + 1), 204);
        assert_eq!(expecting("yesterday", at + 2), 400);
    })
    .await;
}

#[tokio::test]
async fn what_is_no_packet_is_refused() {
    let (_folder, config) = alone();
    at(config, |relay| {
        let alice = Keypair::random();
        let bob = Keypair::random();
        let path = path(&alice);
        let body = packet(&alice, "hello", now()).to_relay_payload().to_vec();
        let status = |answer: Answer| answer.status;
        let put = |path: &str, body: &[u8]| status(ask(relay, "PUT", path, "", body));
        let mut changed = body.clone();
        changed[80] ^= 1;
        assert_eq!(put(&path, &changed), 400, "another content than was signed");
        assert_eq!(
            put(&path, &body[..71]),
            400,
            "shorter than a signature and a time"
        );
        assert_eq!(put(&path, b""), 400);
        assert_eq!(put(&path, &[7; 1072]), 400, "as large as a packet can be");
        assert_eq!(put(&path, &[7; 1073]), 413);
        assert_eq!(
            put(&crate::http::path(&bob), &body),
            400,
            "signed by another key"
        );
        let endless = "transfer-encoding: chunked\r\n";
        let chunk = [b"800\r\n", &[7; 0x800][..], b"\r\n"].concat();
        assert_eq!(status(ask(relay, "PUT", &path, endless, &chunk)), 413);
        let after_9999 = packet(&alice, "late", 253_402_300_800_000_000);
        assert_eq!(put(&path, &after_9999.to_relay_payload()), 400);
        for wrong in ["/hello", "/yyyy", "/a/b", "/%00", "//"] {
            assert_eq!(status(ask(relay, "GET", wrong, "", b"")), 400, "{wrong}");
        }
        let nonsense = format!("{path}?policy=Whatever");
        assert_eq!(status(ask(relay, "GET", &nonsense, "", b"")), 400);
        assert_eq!(status(ask(relay, "DELETE", &path, "", b"")), 405);
        assert_eq!(status(ask(relay, "PUT", "/stats", "", b"")), 405);
        assert_eq!(get(relay, &alice).status, 404, "nothing of this was kept");
    })
    .await;
}

#[tokio::test]
async fn one_address_has_a_burst_of_ten_and_the_health_check_always_works() {
    let (_folder, mut config) = alone();
    config.requests = kukuri_pkarr_relay::RequestsConfig::default();
    at(config, |relay| {
        let alice = Keypair::random();
        for _ in 0..10 {
            assert_eq!(get(relay, &alice).status, 404);
        }
        let refused = get(relay, &alice);
        assert_eq!(refused.status, 429);
        let wait = refused.header("retry-after").expect("a time");
        assert!(
            (1..=2).contains(&wait.parse::<u64>().expect("seconds")),
            "{wait}"
        );
        let pretended = "x-forwarded-for: 192.0.2.7\r\n";
        assert_eq!(ask(relay, "GET", &path(&alice), pretended, b"").status, 429);
        let preflight = ask(relay, "OPTIONS", &path(&alice), "", b"");
        assert_eq!(preflight.status, 204);
        let methods = preflight.header("access-control-allow-methods");
        assert_eq!(methods, Some("GET, PUT, OPTIONS"));
        assert_eq!(ask(relay, "GET", "/health", "", b"").status, 200);
    })
    .await;
}

#[tokio::test]
async fn behind_a_proxy_each_client_has_its_own_limit() {
    let (_folder, mut config) = alone();
    config.requests.burst = 1;
    config.requests.refill_secs = 60;
    config.behind_proxy = true;
    at(config, |relay| {
        let alice = Keypair::random();
        let from = |addresses: &str| {
            let header = format!("x-forwarded-for: {addresses}\r\n");
            ask(relay, "GET", &path(&alice), &header, b"").status
        };
        assert_eq!(from("192.0.2.1"), 404);
        assert_eq!(from("192.0.2.1"), 429);
        assert_eq!(
            from("192.0.2.9, 192.0.2.1"),
            429,
            "the client wrote the first"
        );
        assert_eq!(from("192.0.2.2"), 404);
        assert_eq!(from("2001:db8::1"), 404);
        assert_eq!(from("2001:db8::2"), 429);
    })
    .await;
}

#[tokio::test]
async fn the_figures_add_up() {
    let (_folder, config) = alone();
    at(config, |relay| {
        let alice = Keypair::random();
        assert_eq!(put(relay, &packet(&alice, "hello", now())).status, 204);
        assert_eq!(get(relay, &alice).status, 200);
        let stats = ask(relay, "GET", "/stats", "", b"");
        assert_eq!(stats.header("content-type"), Some("application/json"));
        let stats: serde_json::Value = serde_json::from_slice(&stats.body).expect("JSON");
        assert_eq!(stats["packets"]["kept"], 1);
        assert_eq!(stats["packets"]["max"], 100_000);
        assert_eq!(
            (&stats["answers"]["204"], &stats["answers"]["200"]),
            (&1.into(), &1.into())
        );
        assert_eq!(stats["dht"]["enabled"], false);
    })
    .await;
}

#[tokio::test]
async fn a_packet_that_nobody_saw_for_long_is_forgotten() {
    let (_folder, mut config) = alone();
    config.packets.ttl_min_secs = 0;
    config.packets.ttl_max_secs = 0;
    at(config, |relay| {
        let alice = Keypair::random();
        assert_eq!(put(relay, &packet(&alice, "hello", now())).status, 204);
        let end = std::time::Instant::now() + crate::deadline();
        while get(relay, &alice).status != 404 {
            assert!(std::time::Instant::now() < end, "it is still given");
            std::thread::sleep(std::time::Duration::from_millis(50));
        }
    })
    .await;
}
