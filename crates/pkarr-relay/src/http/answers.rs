//! What each request gets.
//!
//! Owns the paths, the headers and the status codes of the Pkarr relay protocol
//! (<https://github.com/pubky/pkarr/blob/main/design/relays.md>). It must not look at a body before it has
//! counted the request, or read more of it than a packet has.

use std::{
    net::{IpAddr, SocketAddr},
    str::FromStr as _,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
    time::{Duration, Instant},
};

use axum::response::{IntoResponse as _, Response};
use http_body_util::{BodyExt as _, LengthLimitError, Limited};
use hyper::{
    Method, Request, StatusCode,
    body::{Body as _, Incoming},
    header::{
        ACCESS_CONTROL_ALLOW_HEADERS, ACCESS_CONTROL_ALLOW_METHODS, ACCESS_CONTROL_ALLOW_ORIGIN,
        ACCESS_CONTROL_EXPOSE_HEADERS, ACCESS_CONTROL_MAX_AGE, ALLOW, CACHE_CONTROL, CONTENT_TYPE,
        HeaderMap, HeaderValue, IF_MATCH, IF_MODIFIED_SINCE, LAST_MODIFIED, RETRY_AFTER,
    },
};
use pkarr::{
    PKARR_DHT_STORED_NODES, PKARR_INVALID_SIGNED_PACKET_SEQ, PublicKey, ResolvePolicy,
    SignedPacket, Timestamp,
};
use serde::Serialize;
use serde_json::json;
use tokio::time::timeout;

use crate::{
    config::Config,
    dht::Dht,
    limit::{Client, Limiter},
    packets::{GetError, Packets, PutError},
    stats::Stats,
    store::Store,
};

/// 64 bytes of signature, 8 of time, 1000 of DNS packet.
const BODY_BYTES_MAX: usize = 1_072;

/// How long the body of a packet may take to arrive.
const BODY_TIMEOUT: Duration = Duration::from_secs(10);

const METHODS: &str = "GET, PUT, OPTIONS";
const PAYLOAD: &str = "application/pkarr.org/relays#payload";
const JSON: &str = "application/json";

const INDEX: &str = "\
This is a Pkarr relay: it keeps signed DNS packets and gives them to the Mainline DHT.

GET /<key>   the newest packet of a public key in z-base-32
PUT /<key>   a newer one
GET /health  whether this relay works
GET /stats   what it has done
";

/// All that an answer may need.
pub(crate) struct Answers {
    pub(crate) config: Config,
    pub(crate) store: Arc<Store>,
    pub(crate) packets: Arc<Packets>,
    pub(crate) dht: Dht,
    pub(crate) limiter: Limiter,
    pub(crate) stats: Arc<Stats>,
    /// Whether the log has said that the headers do not fit `behind_proxy`.
    pub(crate) is_warned: AtomicBool,
}

impl Answers {
    pub(crate) fn is_behind_proxy(&self) -> bool {
        self.config.behind_proxy
    }

    pub(crate) async fn answer(&self, request: Request<Incoming>, peer: SocketAddr) -> Response {
        let method = request.method().clone();
        let path = request.uri().path().to_owned();
        let mut answer = self.routed(request, peer).await;
        let headers = answer.headers_mut();
        // Pages on the web are clients too.
        headers.insert(ACCESS_CONTROL_ALLOW_ORIGIN, HeaderValue::from_static("*"));
        let shown = HeaderValue::from_static(
            "Pkarr-Dht-Stored-Nodes, Pkarr-Invalid-Signed-Packet-Seq, Memento-Datetime, Retry-After",
        );
        headers.insert(ACCESS_CONTROL_EXPOSE_HEADERS, shown);
        self.stats.record_answer(answer.status().as_u16());
        tracing::debug!(%peer, %method, path, status = answer.status().as_u16());
        answer
    }

    async fn routed(&self, request: Request<Incoming>, peer: SocketAddr) -> Response {
        if *request.method() == Method::OPTIONS {
            return preflight();
        }
        let path = request.uri().path().to_owned();
        // A monitor must not find the relay busy because of others behind one address.
        if path != "/health" {
            let client = self.client(request.headers(), peer);
            if let Err(wait) = self.limiter.take(client, Instant::now()) {
                return too_many(wait);
            }
        }
        let is_read = matches!(*request.method(), Method::GET | Method::HEAD);
        match path.as_str() {
            "/" | "/health" | "/stats" if !is_read => not_allowed("GET"),
            "/" => text(StatusCode::OK, INDEX),
            "/health" => self.health(),
            "/stats" => self.stats().await,
            _ => {
                let key = match PublicKey::try_from(path.trim_start_matches('/')) {
                    Ok(key) => key,
                    Err(error) => {
                        let why = format!("the path is no public key in z-base-32: {error}");
                        return text(StatusCode::BAD_REQUEST, why);
                    }
                };
                match *request.method() {
                    Method::GET | Method::HEAD => self.get(&key, &request).await,
                    Method::PUT => self.put(&key, request).await,
                    _ => not_allowed(METHODS),
                }
            }
        }
    }

    /// Whose burst a request uses. Only a proxy is believed: a client writes what it likes.
    fn client(&self, headers: &HeaderMap, peer: SocketAddr) -> Client {
        let forwarded = forwarded_for(headers);
        let is_behind_proxy = self.config.behind_proxy;
        if forwarded.is_some() != is_behind_proxy && !self.is_warned.swap(true, Ordering::Relaxed) {
            if is_behind_proxy {
                tracing::warn!(
                    "behind_proxy is set, but a request came without X-Forwarded-For: all such \
                     requests share the limit of {}",
                    peer.ip()
                )
            } else {
                tracing::warn!(
                    "a request came with X-Forwarded-For: if {} is your proxy, set behind_proxy, or \
                     all its clients share one limit",
                    peer.ip()
                )
            }
        }
        let address = forwarded.filter(|_| is_behind_proxy);
        address.unwrap_or(peer.ip()).into()
    }

    fn health(&self) -> Response {
        if self.stats.is_disk_failing() {
            // The cause may name folders of this machine, and anyone may ask.
            let problem = "packets cannot be written to the disk; the log has the cause";
            let failing = json!({ "status": "failing", "problem": problem });
            json(StatusCode::SERVICE_UNAVAILABLE, &failing)
        } else {
            json(StatusCode::OK, &json!({ "status": "ok" }))
        }
    }

    async fn stats(&self) -> Response {
        let dht = self.dht.info().await;
        let view = self.stats.view(self.store.count(), &self.config, dht);
        json(StatusCode::OK, &view)
    }

    async fn get(&self, key: &PublicKey, request: &Request<Incoming>) -> Response {
        let policy = match policy(request.uri().query()) {
            Ok(policy) => policy,
            Err(why) => return text(StatusCode::BAD_REQUEST, why),
        };
        match self.packets.get(key, policy).await {
            Ok(packet) => {
                let since = request.headers().get(IF_MODIFIED_SINCE);
                let since =
                    since.and_then(|since| Timestamp::parse_http_date(since.to_str().ok()?).ok());
                let is_known = since.is_some_and(|since| packet.timestamp() <= since);
                payload(&packet, self.packets.ttl(&packet), is_known)
            }
            Err(GetError::NotFound(why)) => text(
                StatusCode::NOT_FOUND,
                format!("no packet of this key: {why}"),
            ),
            Err(GetError::NoPacket(seq)) => {
                let why = "the latest item of this key in the DHT is no packet";
                (
                    [(PKARR_INVALID_SIGNED_PACKET_SEQ, seq)],
                    text(StatusCode::NOT_FOUND, why),
                )
                    .into_response()
            }
            Err(GetError::Unreachable(why)) => text(StatusCode::SERVICE_UNAVAILABLE, why),
            Err(GetError::Store(error)) => failed(&error),
        }
    }

    async fn put(&self, key: &PublicKey, request: Request<Incoming>) -> Response {
        let expected = request.headers().get(IF_MATCH).map(|expected| {
            let expected = expected.to_str().ok()?;
            expected.trim_matches('"').parse::<u64>().ok()
        });
        if expected == Some(None) {
            let why = "If-Match is not the time of a packet in microseconds";
            return text(StatusCode::BAD_REQUEST, why);
        }
        let too_large = || {
            let why = format!("a packet has at most {BODY_BYTES_MAX} bytes");
            text(StatusCode::PAYLOAD_TOO_LARGE, why)
        };
        let body = request.into_body();
        if body.size_hint().lower() > BODY_BYTES_MAX as u64 {
            return too_large();
        }
        let body = match timeout(BODY_TIMEOUT, Limited::new(body, BODY_BYTES_MAX).collect()).await {
            Ok(Ok(body)) => body.to_bytes(),
            Ok(Err(error)) if error.is::<LengthLimitError>() => return too_large(),
            Ok(Err(error)) => return text(StatusCode::BAD_REQUEST, error.to_string()),
            Err(_) => return text(StatusCode::REQUEST_TIMEOUT, "the packet took too long"),
        };
        let packet = match SignedPacket::from_relay_payload(key, &body) {
            Ok(packet) => packet,
            Err(error) => {
                let why = format!("no signed packet of this key: {error}");
                return text(StatusCode::BAD_REQUEST, why);
            }
        };
        match self.packets.put(packet, expected.flatten()).await {
            Ok(nodes) => {
                (StatusCode::NO_CONTENT, [(PKARR_DHT_STORED_NODES, nodes)]).into_response()
            }
            Err(PutError::Time) => text(StatusCode::BAD_REQUEST, "its time is after the year 9999"),
            Err(PutError::Older) => {
                text(StatusCode::CONFLICT, "a newer packet of this key is known")
            }
            Err(PutError::Unexpected) => text(
                StatusCode::PRECONDITION_FAILED,
                "the present packet of this key is not from the time of If-Match",
            ),
            Err(PutError::Store(error)) => failed(&error),
        }
    }
}

/// The last address in `X-Forwarded-For`: the proxy adds it, and those before it come from the client.
fn forwarded_for(headers: &HeaderMap) -> Option<IpAddr> {
    let last = headers.get_all("x-forwarded-for").iter().next_back()?;
    let last = last.to_str().ok()?.rsplit(',').next()?.trim();
    let address = last.parse::<IpAddr>();
    // Some proxies add the port.
    let address = address.or_else(|_| last.parse::<SocketAddr>().map(|address| address.ip()));
    address.ok()
}

fn policy(query: Option<&str>) -> Result<ResolvePolicy, String> {
    let mut pairs = query.unwrap_or_default().split('&');
    match pairs.find_map(|pair| pair.strip_prefix("policy=")) {
        Some(name) => ResolvePolicy::from_str(name),
        None => Ok(ResolvePolicy::CacheFirst),
    }
}

fn payload(packet: &SignedPacket, ttl: u32, is_known: bool) -> Response {
    let headers = [
        (CONTENT_TYPE, PAYLOAD.to_owned()),
        (CACHE_CONTROL, format!("public, max-age={ttl}")),
        (LAST_MODIFIED, packet.timestamp().format_http_date()),
    ];
    let last_seen = [("memento-datetime", packet.last_seen().format_http_date())];
    if is_known {
        (StatusCode::NOT_MODIFIED, headers, last_seen).into_response()
    } else {
        (headers, last_seen, packet.to_relay_payload()).into_response()
    }
}

/// What a browser asks before a page of another site may send a request.
fn preflight() -> Response {
    let headers = [
        (ALLOW, METHODS),
        (ACCESS_CONTROL_ALLOW_METHODS, METHODS),
        (ACCESS_CONTROL_ALLOW_HEADERS, "*"),
        (ACCESS_CONTROL_MAX_AGE, "86400"),
    ];
    (StatusCode::NO_CONTENT, headers).into_response()
}

fn too_many(wait: Duration) -> Response {
    let secs = wait.as_secs() + u64::from(wait.subsec_nanos() > 0);
    let why = format!("too many requests from your address: ask again in {secs} s");
    (
        [(RETRY_AFTER, secs)],
        text(StatusCode::TOO_MANY_REQUESTS, why),
    )
        .into_response()
}

fn not_allowed(methods: &'static str) -> Response {
    let answer = text(StatusCode::METHOD_NOT_ALLOWED, format!("only {methods}"));
    ([(ALLOW, methods)], answer).into_response()
}

/// The log has the cause: it may name folders of this machine.
fn failed(error: &crate::store::StoreError) -> Response {
    tracing::debug!(%error, "a request failed");
    text(
        StatusCode::INTERNAL_SERVER_ERROR,
        "the disk of this relay fails",
    )
}

fn json(status: StatusCode, value: &impl Serialize) -> Response {
    match serde_json::to_string_pretty(value) {
        Ok(text) => (status, [(CONTENT_TYPE, JSON)], text + "\n").into_response(),
        Err(error) => text(StatusCode::INTERNAL_SERVER_ERROR, error.to_string()),
    }
}

fn text(status: StatusCode, text: impl Into<String>) -> Response {
    let mut text = text.into();
    if !text.ends_with('\n') {
        text.push('\n');
    }
    (status, text).into_response()
}
