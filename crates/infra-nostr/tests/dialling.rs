//! The adapter against small servers on the loopback. The group `mailbox` has the real relays.

use std::sync::{
    Arc,
    atomic::{AtomicUsize, Ordering},
};

use futures_util::{FutureExt as _, SinkExt as _, StreamExt as _};
use kukuri_domain::{limits::RELAY_MESSAGE_BYTES_MAX, mailbox::RelayUrl};
use kukuri_infra_nostr::{RelaysConfig, WebSocketRelays};
use kukuri_ports::{
    FromRelay, NostrRelays as _, RelayConnection, RelayError, ToRelay, testing::within,
};
use rustls::{
    ClientConfig, RootCertStore, ServerConfig, crypto::ring, pki_types::PrivatePkcs8KeyDer,
};
use tokio::{
    io::{AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _},
    net::{TcpListener, TcpStream},
};
use tokio_rustls::TlsAcceptor;
use tokio_websockets::{Message, ServerBuilder, WebSocketStream};

const SECRET: &str = "secret-path";

struct Server(TcpListener);

impl Server {
    async fn start() -> Self {
        Self(TcpListener::bind("127.0.0.1:0").await.expect("a port"))
    }

    fn port(&self) -> u16 {
        self.0.local_addr().expect("an address").port()
    }

    fn url(&self, origin: &str) -> RelayUrl {
        let url = format!("{origin}:{}/{SECRET}", self.port());
        url.parse().expect("a URL")
    }

    async fn accept(&self) -> TcpStream {
        within(self.0.accept()).await.expect("a client").0
    }

    fn assert_not_dialled(self) {
        let listener = self.0.into_std().expect("a socket");
        assert!(listener.accept().is_err(), "the server was dialled");
    }
}

#[expect(deprecated, reason = "a test needs no post-quantum key exchange")]
fn config(allowed: &[&RelayUrl], roots: RootCertStore) -> RelaysConfig {
    let tls = ClientConfig::builder_with_provider(Arc::new(ring::default_provider()))
        .with_safe_default_protocol_versions()
        .expect("versions")
        .with_root_certificates(roots)
        .with_no_client_auth();
    RelaysConfig {
        is_enabled: true,
        allowed: allowed.iter().copied().cloned().collect(),
        load_tls: Arc::new(move || Ok(tls.clone())),
        find_proxy: Box::new(|_| Ok(None)),
    }
}

fn with_proxy(config: RelaysConfig, proxy: &Server) -> RelaysConfig {
    let url = format!("http://aoi:word@127.0.0.1:{}", proxy.port());
    RelaysConfig {
        find_proxy: Box::new(move |_| Ok(Some(url.parse().expect("a URL")))),
        ..config
    }
}

/// A server's TLS for this name, and the roots that trust it.
fn certify(name: &str) -> (TlsAcceptor, RootCertStore) {
    let made = rcgen::generate_simple_self_signed([name.to_owned()]).expect("a certificate");
    let key = PrivatePkcs8KeyDer::from(made.signing_key.serialize_der());
    #[expect(deprecated, reason = "a test needs no post-quantum key exchange")]
    let config = ServerConfig::builder_with_provider(Arc::new(ring::default_provider()))
        .with_safe_default_protocol_versions()
        .expect("versions")
        .with_no_client_auth()
        .with_single_cert(vec![made.cert.der().clone()], key.into())
        .expect("a matching key");
    let mut roots = RootCertStore::empty();
    roots.add(made.cert.der().clone()).expect("a root");
    (Arc::new(config).into(), roots)
}

async fn dial(
    config: RelaysConfig,
    url: &RelayUrl,
) -> Result<Box<dyn RelayConnection>, RelayError> {
    within(WebSocketRelays::new(config).connect(url)).await
}

async fn upgrade<S: AsyncRead + AsyncWrite + Unpin>(stream: S) -> WebSocketStream<S> {
    let accepted = within(ServerBuilder::new().accept(stream)).await;
    let (request, socket) = accepted.expect("a handshake");
    assert_eq!(request.uri().path(), format!("/{SECRET}"));
    socket
}

async fn connect() -> (Box<dyn RelayConnection>, WebSocketStream<TcpStream>) {
    let server = Server::start().await;
    let url = server.url("ws://127.0.0.1");
    let (client, relay) =
        tokio::join!(dial(config(&[&url], RootCertStore::empty()), &url), async {
            upgrade(server.accept().await).await
        });
    (client.expect("a connection"), relay)
}

async fn read_head(stream: &mut TcpStream) -> String {
    let mut head = String::new();
    while !head.ends_with("\r\n\r\n") {
        head.push(within(stream.read_u8()).await.expect("a byte").into());
    }
    head
}

/// The cause that the adapter names when a server gives this answer to the handshake.
async fn fail_with(answer: &str) -> String {
    let server = Server::start().await;
    let url = server.url("ws://127.0.0.1");
    let (client, ()) = tokio::join!(dial(config(&[&url], RootCertStore::empty()), &url), async {
        let mut stream = server.accept().await;
        read_head(&mut stream).await;
        stream.write_all(answer.as_bytes()).await.expect("sent");
    });
    let Some(RelayError::Unreachable { detail }) = client.err() else {
        panic!("{answer:?} was taken");
    };
    assert!(!detail.contains(SECRET), "{detail}");
    detail
}

#[tokio::test]
async fn a_private_or_plain_relay_is_dialled_only_if_it_is_listed() {
    let server = Server::start().await;
    let proxy = Server::start().await;
    let other_path = format!("{}-too", server.url("wss://127.0.0.1"));
    let listed: RelayUrl = other_path.parse().expect("a URL");
    for origin in [
        "ws://127.0.0.1",
        "wss://127.0.0.1",
        "wss://localhost",
        "wss://0x7f.1",
        "wss://2130706433",
        "wss://[::ffff:127.0.0.1]",
    ] {
        let direct = || config(&[&listed], RootCertStore::empty());
        for config in [direct(), with_proxy(direct(), &proxy)] {
            let error = dial(config, &server.url(origin)).await.err();
            assert_eq!(error, Some(RelayError::NotAllowed), "{origin}");
        }
    }
    server.assert_not_dialled();
    proxy.assert_not_dialled();
}

#[tokio::test]
async fn a_node_that_is_switched_off_dials_not_even_a_listed_relay() {
    let server = Server::start().await;
    let url = server.url("ws://127.0.0.1");
    let config = RelaysConfig {
        is_enabled: false,
        ..config(&[&url], RootCertStore::empty())
    };
    let error = dial(config, &url).await.err();
    assert_eq!(error, Some(RelayError::SwitchedOff));
    server.assert_not_dialled();
}

#[tokio::test]
async fn a_redirect_is_not_followed() {
    let other = Server::start().await;
    let location = format!("http://127.0.0.1:{}/", other.port());
    let answer = format!("HTTP/1.1 302 Found\r\nlocation: {location}\r\ncontent-length: 0\r\n\r\n");
    assert_eq!(fail_with(&answer).await, "the server answers 302 Found");
    other.assert_not_dialled();
}

#[tokio::test]
async fn a_server_must_prove_that_it_read_the_handshake() {
    let start = "HTTP/1.1 101 Switching Protocols\r\nconnection: upgrade\r\nupgrade: websocket\r\n";
    for accept in ["", "sec-websocket-accept: AAAAAAAAAAAAAAAAAAAAAAAAAAA=\r\n"] {
        let cause = fail_with(&format!("{start}{accept}\r\n")).await;
        assert_eq!(cause, "the server does not speak WebSocket");
    }
    fail_with("no HTTP\r\n\r\n").await;
    fail_with("").await;
}

#[tokio::test]
async fn the_certificate_must_be_trusted_and_for_the_name() {
    for (name, is_trusted, problem) in [
        ("localhost", true, None),
        ("localhost", false, Some("UnknownIssuer")),
        ("other.example", true, Some("not valid for name")),
    ] {
        let server = Server::start().await;
        let url = server.url("wss://localhost");
        let (acceptor, mut roots) = certify(name);
        if !is_trusted {
            roots = RootCertStore::empty();
        }
        let (client, _relay) = tokio::join!(dial(config(&[&url], roots), &url), async {
            // The client's error is the one that is checked.
            let stream = acceptor.accept(server.accept().await).await.ok()?;
            Some(upgrade(stream).await)
        });
        match (client.err(), problem) {
            (None, None) => {}
            (Some(error), Some(part)) => assert!(error.to_string().contains(part), "{error}"),
            other => panic!("{other:?}"),
        }
    }
}

#[tokio::test]
async fn a_proxy_learns_the_host_and_not_the_path() {
    let server = Server::start().await;
    let proxy = Server::start().await;
    let url = server.url("wss://localhost");
    let (acceptor, roots) = certify("localhost");
    let config = with_proxy(config(&[&url], roots), &proxy);
    let (client, (head, mut relay)) = tokio::join!(dial(config, &url), async {
        let mut stream = proxy.accept().await;
        let head = read_head(&mut stream).await;
        let open = stream.write_all(b"HTTP/1.1 200 OK\r\n\r\n").await;
        open.expect("sent");
        let stream = acceptor.accept(stream).await.expect("TLS");
        (head, upgrade(stream).await)
    });
    let tunnel = format!("CONNECT localhost:{} ", server.port());
    assert!(head.starts_with(&tunnel), "{head}");
    assert!(head.contains("Basic YW9pOndvcmQ="), "{head}");
    assert!(!head.contains(SECRET), "{head}");
    let mut client = client.expect("a connection");
    client.send(ToRelay::Close(3)).await.expect("sent");
    let frame = within(relay.next()).await.expect("open").expect("a frame");
    assert_eq!(frame.as_text(), Some(r#"["CLOSE","3"]"#));
    server.assert_not_dialled();
}

#[tokio::test]
async fn certificates_are_loaded_at_the_first_dial_only() {
    let server = Server::start().await;
    let url = server.url("ws://127.0.0.1");
    let loads = Arc::new(AtomicUsize::new(0));
    let mut config = config(&[&url], RootCertStore::empty());
    let load = config.load_tls;
    let counter = loads.clone();
    config.load_tls = Arc::new(move || {
        counter.fetch_add(1, Ordering::SeqCst);
        load()
    });
    let relays = WebSocketRelays::new(config);
    for expected in [0, 1, 1] {
        assert_eq!(loads.load(Ordering::SeqCst), expected);
        let (client, _relay) = tokio::join!(within(relays.connect(&url)), async {
            upgrade(server.accept().await).await
        });
        assert!(client.is_ok());
    }
}

#[tokio::test]
async fn what_is_no_answer_is_counted_and_never_answered() {
    let (mut client, mut relay) = connect().await;
    for frame in [
        Message::text(r#"["AUTH","challenge"]"#),
        Message::text(r#"["AUTH","hello"]"#),
        Message::text("[[["),
        Message::text(""),
        Message::binary(vec![0xff]),
    ] {
        let bytes = frame.as_payload().len() + 2;
        relay.send(frame).await.expect("sent");
        assert_eq!(within(client.receive()).await, Ok(FromRelay::Other(bytes)));
    }
    client.send(ToRelay::Ping).await.expect("sent");
    let first = within(relay.next()).await.expect("open").expect("a frame");
    assert!(first.is_ping());
    relay.flush().await.expect("the pong is sent");
    assert_eq!(within(client.receive()).await, Ok(FromRelay::Pong));
    relay.send(Message::close(None, "")).await.expect("sent");
    assert_eq!(within(client.receive()).await, Err(RelayError::Closed));
}

#[tokio::test]
async fn a_ping_of_the_relay_is_answered_while_the_node_waits() {
    let (mut client, mut relay) = connect().await;
    relay.send(Message::ping("")).await.expect("sent");
    assert_eq!(within(client.receive()).await, Ok(FromRelay::Other(2)));
    tokio::select! {
        message = client.receive() => panic!("{message:?}"),
        frame = within(relay.next()) => assert!(frame.expect("open").expect("a frame").is_pong()),
    }
}

#[tokio::test]
async fn a_message_above_the_limit_is_a_flood() {
    let (mut client, mut relay) = connect().await;
    let largest = RELAY_MESSAGE_BYTES_MAX;
    for (bytes, expected) in [
        (largest, Ok(FromRelay::Other(largest + 2))),
        (largest + 1, Err(RelayError::Flooding)),
    ] {
        tokio::select! {
            message = within(client.receive()) => assert_eq!(message, expected),
            () = async {
                relay.send(Message::text("x".repeat(bytes))).await.expect("sent");
                std::future::pending().await
            } => {}
        }
    }
}

#[tokio::test]
async fn a_cancelled_receive_loses_no_part_of_a_message() {
    let (mut client, relay) = connect().await;
    let mut stream = relay.into_inner();
    // The first part of a text, a ping that shows when it was read, and half of the last part.
    let start = b"\x01\x08[\"EOSE\",\x89\x00\x80\x04\"7";
    stream.write_all(start).await.expect("sent");
    assert_eq!(within(client.receive()).await, Ok(FromRelay::Other(2)));
    assert_eq!(client.receive().now_or_never(), None);
    stream.write_all(b"\"]").await.expect("sent");
    assert_eq!(within(client.receive()).await, Ok(FromRelay::End(7)));
    drop(stream);
    assert_eq!(within(client.receive()).await, Err(RelayError::Closed));
}
