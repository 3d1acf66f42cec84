//! The API on the streams of a tunnel, and the host of its app.

use std::{
    net::SocketAddr,
    sync::{Arc, Mutex},
};

use async_trait::async_trait;
use axum::{Router, http::Uri};
use futures_util::{StreamExt as _, stream};
use kukuri_application::{
    catalogue::problems::BrowserProblem,
    ports::{ByteStream, NetworkError, Tunnel, TunnelAddress, TunnelConnection, TunnelListener},
    views::WebReach,
};
use kukuri_domain::PeerId;
use kukuri_node::config::WebSettings;
use kukuri_web::{INTERFACE, OLDEST_INTERFACE, check_site};
use rustls::RootCertStore;
use serde_json::{Value, json};
use tokio::{
    io::{AsyncReadExt as _, AsyncWriteExt as _},
    net::TcpListener,
    sync::Notify,
};
use tokio_util::task::AbortOnDropHandle;

use crate::site::{Site, trusting};

const RELAY: &str = "https://relay.test/";

/// SHA-256 of "abc".
const HASH: &str = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

/// A tunnel in memory.
#[derive(Default)]
pub struct FakeTunnel(Arc<Dials>);

#[derive(Default)]
struct Dials {
    waiting: Mutex<Option<TunnelConnection>>,
    dialled: Notify,
}

#[async_trait]
impl Tunnel for FakeTunnel {
    fn address(&self) -> TunnelAddress {
        TunnelAddress {
            peer: PeerId([7; 32]),
            relays: vec![RELAY.to_owned()],
            are_relays_public: false,
        }
    }

    async fn open(&self) -> Result<Arc<dyn TunnelListener>, NetworkError> {
        Ok(self.0.clone())
    }
}

#[async_trait]
impl TunnelListener for Dials {
    async fn online(&self) {}

    async fn accept(&self) -> Option<TunnelConnection> {
        self.dialled.notified().await;
        self.waiting.lock().expect("nobody panics").take()
    }

    async fn close(&self) {}
}

impl FakeTunnel {
    /// Makes one request on a new connection. Returns the head and the body of the answer.
    async fn ask(&self, line: &str, headers: &str, body: &str) -> (String, String) {
        let (mut ours, theirs) = tokio::io::duplex(1 << 16);
        let theirs: Box<dyn ByteStream> = Box::new(theirs);
        let connection = stream::iter([theirs]).chain(stream::pending()).boxed();
        *self.0.waiting.lock().expect("nobody panics") = Some(connection);
        self.0.dialled.notify_one();
        let length = body.len();
        let mut answer = String::new();
        let request = format!(
            "{line} HTTP/1.1\r\n{headers}Connection: close\r\nContent-Length: {length}\r\n\r\n{body}"
        );
        ours.write_all(request.as_bytes()).await.expect("it reads");
        ours.read_to_string(&mut answer).await.expect("it answers");
        let (head, body) = answer.split_once("\r\n\r\n").expect("a head");
        (head.to_owned(), body.to_owned())
    }
}

/// A static host whose one file has this text.
async fn host(interface: u32, page: &'static str) -> (WebSettings, AbortOnDropHandle<()>) {
    let list = json!({ "interface": interface, "files": { "index.html": HASH } }).to_string();
    let router: Router = Router::new().fallback(move |uri: Uri| async move {
        match uri.path() {
            "/site.json" => list,
            _ => page.to_owned(),
        }
    });
    let listener = TcpListener::bind(SocketAddr::from(([127, 0, 0, 1], 0))).await;
    let listener = listener.expect("a free port");
    let url = format!("http://{}", listener.local_addr().expect("it is bound"));
    let serving = tokio::spawn(async move {
        while let Ok((stream, _)) = listener.accept().await {
            let service = hyper_util::service::TowerToHyperService::new(router.clone());
            let connection = hyper::server::conn::http1::Builder::new()
                .keep_alive(false)
                .serve_connection(hyper_util::rt::TokioIo::new(stream), service);
            connection.await.expect("it is answered");
        }
    });
    let settings = WebSettings {
        app_url: Some(url.parse().expect("a URL")),
        ..WebSettings::default()
    };
    (settings, AbortOnDropHandle::new(serving))
}

#[tokio::test]
async fn a_phone_signs_in_through_the_tunnel_and_strangers_share_one_allowance() {
    let (settings, _host) = host(INTERFACE, "abc").await;
    let site = Site::with(RootCertStore::empty(), |it| it.app_url = settings.app_url).await;
    let offer = site.client.add_browser(None, WebReach::Anywhere, false);
    let link = offer.await.expect("a code").url;
    let (_, code) = link.split_once("&code=").expect("a code");
    let (code, relay) = code.split_once("&relay=").expect("a relay");
    assert_eq!(relay, "https%3A%2F%2Frelay.test%2F");
    let parsed = |body: &str| serde_json::from_str::<Value>(body).expect("JSON");

    let tunnel = &site.tunnel;
    let hello = json!({ "interface": INTERFACE, "oldest": OLDEST_INTERFACE, "relays": [RELAY] });
    assert_eq!(parsed(&tunnel.ask("GET /api/hello", "", "").await.1), hello);
    let at_port = site.http.get(format!("{}/api/hello", site.url)).send();
    assert_eq!(at_port.await.expect("an answer").status(), 404);
    for line in ["GET /", "GET /assets/app-1.js", "GET /api/instance"] {
        let (head, _) = tunnel.ask(line, "Host: localhost\r\n", "").await;
        assert!(head.starts_with("HTTP/1.1 404"), "{head}");
    }
    let status = json!({ "method": "status" }).to_string();
    let (head, _) = tunnel.ask("POST /api", "", &status).await;
    assert!(head.starts_with("HTTP/1.1 401"), "{head}");

    let code = json!({ "code": code }).to_string();
    let (head, body) = tunnel.ask("POST /api/sign-in", "", &code).await;
    let (_, cookie) = head.split_once("set-cookie: ").expect("a cookie");
    let cookie = cookie.split(';').next().expect("a pair");
    let token = parsed(&body)["result"]["token"].take();
    let token = token.as_str().expect("a token");
    let session = format!("Cookie: {cookie}\r\nKukuri-Token: {token}\r\n");
    let mut tries = 0..1_000;
    while !tunnel
        .ask("GET /", "", "")
        .await
        .0
        .starts_with("HTTP/1.1 429")
    {
        assert!(tries.next().is_some(), "the allowance never ends");
    }
    let (_, body) = tunnel.ask("POST /api", &session, &status).await;
    assert!(parsed(&body)["result"].is_object(), "{body}");
}

#[tokio::test]
async fn a_host_must_have_a_page_that_fits_and_the_files_of_its_list() {
    let tls = trusting(RootCertStore::empty());
    for (interface, page, expected) in [
        (INTERFACE, "abc", None),
        (INTERFACE, "abc<script>", Some("is not the file")),
        (INTERFACE + 1, "abc", Some("needs a newer version")),
        (OLDEST_INTERFACE - 1, "abc", Some("is too old")),
    ] {
        let (settings, _host) = host(interface, page).await;
        let checked = check_site(&settings, true, &tls).await;
        let said = checked
            .err()
            .map(|it| kukuri_node::Failure::from(it).message);
        let is_said = |part: &str| said.as_ref().is_some_and(|said| said.contains(part));
        assert!(expected.map_or(said.is_none(), is_said), "{said:?}");
        let unused = check_site(&settings, false, &tls).await;
        assert_eq!(unused, Err(BrowserProblem::ModeWithoutRelays));
    }
}
