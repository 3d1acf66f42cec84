//! The adapter against a stand-in on the loopback, which checks tokens strictly and can misbehave.

use std::{
    collections::BTreeMap,
    convert::Infallible,
    sync::{Arc, Mutex},
    time::{Duration, UNIX_EPOCH},
};

use axum::{
    Router,
    body::{Body, to_bytes},
    extract::{Request, State},
    http::{HeaderMap, Method, StatusCode},
    response::{IntoResponse as _, Response},
};
use bytes::Bytes;
use data_encoding::{BASE64, BASE64URL_NOPAD};
use futures_util::{StreamExt as _, stream};
use kukuri_domain::{AuthorId, SignedEvent, UnixMs, file::Sha256Hash, mailbox::FileServerUrl};
use kukuri_infra_blossom::{BlossomConfig, BlossomServers, Patience};
use kukuri_ports::{
    FileServers as _, RelayError,
    testing::{
        clock::TokioClock,
        file_servers::{FakeFileServers, check_contract},
        lock,
        vault::FakeIdentity,
        within,
    },
};
use rustls::{ClientConfig, RootCertStore, crypto::ring};
use tokio::{net::TcpListener, task::JoinSet, time::sleep};

/// The time on the stand-in's clock, which stands still.
const NOW: UnixMs = UnixMs(1_795_252_400_000);
const PART: &[u8] = b"a sealed part";

/// An answer that the stand-in gives to every request instead of the right one.
type Misconduct = Box<dyn Fn() -> Response + Send>;

#[derive(Default)]
struct Shelf {
    parts: BTreeMap<String, (AuthorId, Bytes)>,
    misconduct: Option<Misconduct>,
    requests: usize,
}

struct StandIn {
    url: FileServerUrl,
    shelf: Arc<Mutex<Shelf>>,
    _task: JoinSet<std::io::Result<()>>,
}

impl StandIn {
    async fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let address = listener.local_addr().expect("an address");
        let shelf = Arc::<Mutex<Shelf>>::default();
        let router = Router::new().fallback(serve).with_state(shelf.clone());
        let mut task = JoinSet::new();
        task.spawn(axum::serve(listener, router).into_future());
        Self {
            url: format!("http://{address}/secret").parse().expect("a URL"),
            shelf,
            _task: task,
        }
    }

    fn answer_with(&self, misconduct: impl Fn() -> Response + Send + 'static) {
        lock(&self.shelf).misconduct = Some(Box::new(misconduct));
    }

    fn redirect_to(&self, url: String) {
        self.answer_with(move || {
            (StatusCode::TEMPORARY_REDIRECT, [("location", url.clone())]).into_response()
        });
    }

    fn count_requests(&self) -> usize {
        lock(&self.shelf).requests
    }
}

async fn serve(State(shelf): State<Arc<Mutex<Shelf>>>, request: Request) -> Response {
    let (head, body) = request.into_parts();
    let body = to_bytes(body, usize::MAX).await.expect("a body");
    let name = head.uri.path().strip_prefix("/secret/").unwrap_or_default();
    let mut shelf = lock(&shelf);
    shelf.requests += 1;
    let mut response = match &shelf.misconduct {
        Some(misconduct) => misconduct(),
        None => answer(&mut shelf, &head.method, name, &head.headers, body).into_response(),
    };
    let date = httpdate::fmt_http_date(UNIX_EPOCH + Duration::from_millis(NOW.0));
    let date = date.parse().expect("a header");
    response.headers_mut().insert("date", date);
    response
}

fn answer(
    shelf: &mut Shelf,
    method: &Method,
    name: &str,
    headers: &HeaderMap,
    body: Bytes,
) -> Result<Bytes, StatusCode> {
    if (method, name) == (&Method::PUT, "upload") {
        let hash = Sha256Hash::of(&body).to_string();
        let owner = check_token(headers, "upload", &hash).ok_or(StatusCode::UNAUTHORIZED)?;
        let expected = [
            ("x-sha-256", hash.clone()),
            ("content-length", body.len().to_string()),
            ("content-type", "application/octet-stream".to_owned()),
        ];
        if !(expected.iter()).all(|(name, value)| headers.get(*name).is_some_and(|it| it == value))
        {
            return Err(StatusCode::BAD_REQUEST);
        }
        shelf.parts.insert(hash, (owner, body));
        return Ok(Bytes::new());
    }
    let (owner, part) = shelf.parts.get(name).ok_or(StatusCode::NOT_FOUND)?.clone();
    if method != Method::DELETE {
        let is_anonymous = !headers.contains_key("authorization");
        return is_anonymous.then_some(part).ok_or(StatusCode::BAD_REQUEST);
    }
    if check_token(headers, "delete", name).ok_or(StatusCode::UNAUTHORIZED)? != owner {
        return Err(StatusCode::FORBIDDEN);
    }
    shelf.parts.remove(name);
    Ok(Bytes::new())
}

/// Returns the key of a valid token. It must be both unpadded base64url and padded base64, and at most a minute old.
fn check_token(headers: &HeaderMap, verb: &str, hash: &str) -> Option<AuthorId> {
    let text = headers.get("authorization")?.as_bytes();
    let text = text.strip_prefix(b"Nostr ")?;
    let json = BASE64URL_NOPAD.decode(text).ok()?;
    let event: SignedEvent = serde_json::from_slice(&json).ok()?;
    let event = event.verify().ok()?;
    let tag = |name: &str| event.tags().find(|tag| tag[0] == name)?.get(1);
    let is_valid = BASE64.decode(text).ok()? == json
        && event.kind() == 24_242
        && (NOW.secs() - 60..=NOW.secs()).contains(&event.order().created_at)
        && tag("expiration")?.parse::<u64>().ok()? > NOW.secs()
        && tag("t")? == verb
        && tag("x")? == hash
        && tag("server").is_none();
    is_valid.then(|| event.author())
}

#[expect(deprecated, reason = "a test needs no post-quantum key exchange")]
fn config(allowed: &[&StandIn]) -> BlossomConfig {
    let tls = ClientConfig::builder_with_provider(Arc::new(ring::default_provider()))
        .with_safe_default_protocol_versions()
        .expect("versions")
        .with_root_certificates(RootCertStore::empty())
        .with_no_client_auth();
    BlossomConfig {
        is_enabled: true,
        allowed: allowed.iter().map(|it| it.url.clone()).collect(),
        load_tls: Arc::new(move || Ok(tls.clone())),
        find_proxy: Box::new(|_| Ok(None)),
        patience: Patience::default(),
    }
}

fn adapter(config: BlossomConfig) -> BlossomServers {
    BlossomServers::new(config, Arc::new(TokioClock::new(NOW)))
}

async fn put(servers: &BlossomServers, url: &FileServerUrl) -> Result<(), RelayError> {
    let owner = FakeIdentity::from_seed(1);
    within(servers.put(url, Sha256Hash::of(PART), PART.into(), &owner)).await
}

async fn get(servers: &BlossomServers, url: &FileServerUrl) -> Result<Option<Bytes>, RelayError> {
    within(servers.get(url, Sha256Hash::of(PART), 1_000)).await
}

/// An answer whose body has one byte after each `pause`, without end.
fn drip(pause: Duration) -> Response {
    let bytes = stream::repeat(()).then(move |()| async move {
        sleep(pause).await;
        Ok::<_, Infallible>(Bytes::from_static(b"x"))
    });
    Body::from_stream(bytes).into_response()
}

#[tokio::test]
async fn the_adapter_and_the_fake_keep_the_contract() {
    let server = StandIn::start().await;
    check_contract(&adapter(config(&[&server])), &server.url).await;
    check_contract(&FakeFileServers::default(), &server.url).await;
}

#[tokio::test]
async fn a_token_takes_the_time_of_the_server() {
    for ahead_ms in [-3_600_000, 180_000] {
        let server = StandIn::start().await;
        let clock = TokioClock::new(NOW);
        clock.set_ahead_ms(ahead_ms);
        let servers = BlossomServers::new(config(&[&server]), Arc::new(clock));
        for requests in [2, 3] {
            assert_eq!(put(&servers, &server.url).await, Ok(()));
            assert_eq!(server.count_requests(), requests);
        }
    }
}

#[tokio::test]
async fn a_refusal_has_the_servers_reason_as_short_plain_text() {
    let server = StandIn::start().await;
    let servers = adapter(config(&[&server]));
    let reason = format!("no\u{202e}\tciphertext{}", "!".repeat(300));
    let detail = format!("415 nociphertext{}", "!".repeat(184));
    for (status, expected) in [
        (415, RelayError::Refused { detail }),
        (429, RelayError::RateLimited),
        (
            503,
            RelayError::Unreachable {
                detail: "the server answers 503 Service Unavailable".to_owned(),
            },
        ),
    ] {
        let status = StatusCode::from_u16(status).expect("a status");
        let reason = axum::http::HeaderValue::from_bytes(reason.as_bytes()).expect("a value");
        server.answer_with(move || (status, [("x-reason", reason.clone())]).into_response());
        assert_eq!(put(&servers, &server.url).await, Err(expected.clone()));
        assert_eq!(get(&servers, &server.url).await, Err(expected));
    }
}

#[tokio::test]
async fn an_endless_a_dripping_and_a_silent_body_end_the_request() {
    let server = StandIn::start().await;
    let (short, long) = (Duration::from_millis(300), Duration::from_secs(3_600));
    for (pause, silence, request, expected) in [
        (Duration::ZERO, long, long, RelayError::Flooding),
        (short / 10, long, short, RelayError::Silent),
        (long, short, long, RelayError::Silent),
    ] {
        let servers = adapter(BlossomConfig {
            patience: Patience { silence, request },
            ..config(&[&server])
        });
        server.answer_with(move || drip(pause));
        assert_eq!(get(&servers, &server.url).await, Err(expected));
    }
    // The body of the answer to an upload is not read.
    assert_eq!(put(&adapter(config(&[&server])), &server.url).await, Ok(()));
}

#[tokio::test]
async fn only_a_download_follows_redirects_and_only_to_allowed_places() {
    let server = StandIn::start().await;
    let other = StandIn::start().await;
    let target = format!("{}/{}", other.url, Sha256Hash::of(PART));
    let wary = adapter(config(&[&server]));
    for target in [
        target.replace("http://127.0.0.1", "https://localhost"),
        target.replace("http:", "https:"),
        target.clone(),
    ] {
        server.redirect_to(target);
        assert_eq!(get(&wary, &server.url).await, Err(RelayError::NotAllowed));
    }
    let trusting = adapter(config(&[&server, &other]));
    let refused = put(&trusting, &server.url).await;
    assert!(matches!(refused, Err(RelayError::Refused { .. })));
    assert_eq!(other.count_requests(), 0);

    put(&trusting, &other.url).await.expect("stored");
    assert_eq!(get(&trusting, &server.url).await, Ok(Some(PART.into())));
    other.redirect_to(target);
    let before = other.count_requests();
    assert!(get(&trusting, &server.url).await.is_err());
    assert_eq!(other.count_requests() - before, 2);
}

#[tokio::test]
async fn nothing_is_dialled_unless_it_is_listed_and_the_network_mode_allows_it() {
    let server = StandIn::start().await;
    let unlisted = put(&adapter(config(&[])), &server.url).await;
    assert_eq!(unlisted, Err(RelayError::NotAllowed));
    let off = adapter(BlossomConfig {
        is_enabled: false,
        ..config(&[&server])
    });
    assert_eq!(put(&off, &server.url).await, Err(RelayError::SwitchedOff));
    assert_eq!(server.count_requests(), 0);
}

#[tokio::test]
async fn an_error_does_not_repeat_the_path() {
    let server = StandIn::start().await;
    let url = server.url.as_str().replace("http:", "https:");
    let url: FileServerUrl = url.parse().expect("a URL");
    let servers = adapter(BlossomConfig {
        allowed: vec![url.clone()],
        ..config(&[])
    });
    let error = get(&servers, &url).await.expect_err("it speaks no TLS");
    assert!(error.is_outage() && !error.to_string().contains("secret"));
}
