//! The metrics and health checks of a running node, over HTTP.
//!
//! Prometheus scrapes `/metrics`. A service manager asks `/healthz` whether to restart the node, and
//! `/readyz` whether others can use it. The values come from the node's [`Client`] and from
//! [`Readings`] of the other adapters. A slow reader must never hold up the node.

mod ages;
mod exposition;
mod readings;

use std::{convert::Infallible, io, net::SocketAddr, sync::Arc, time::Duration};

use axum::response::{IntoResponse as _, Response};
use hyper::{
    Method, Request, StatusCode,
    body::Incoming,
    header::{ACCEPT, CONTENT_TYPE, HOST},
    server::conn::http1,
    service::service_fn,
};
use hyper_util::rt::{TokioIo, TokioTimer};
use kukuri_application::{Client, Failure, client::NodeEvents, views::StatusView};
use tokio::{
    net::{TcpListener, TcpStream},
    sync::Semaphore,
    task::JoinSet,
};

use ages::Ages;
use exposition::{Format, Recorder};
pub use readings::{Directions, Readings};

/// Connections that are served at once; a monitoring system has one.
const CONNECTIONS_MAX: usize = 16;

/// How long a request may take to arrive.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);

/// After an error of the system, such as too many open files, the next connection is taken so much later.
const PAUSE: Duration = Duration::from_millis(200);

/// Reads the meters of the other adapters. It is called on each scrape, and must not block.
pub type ReadMeters = Box<dyn Fn() -> Readings + Send + Sync>;

/// The HTTP server. Dropping it stops it.
pub struct MetricsServer {
    addr: SocketAddr,
    _tasks: JoinSet<()>,
}

impl MetricsServer {
    /// Serves the metrics of `client`'s node at `addr`. `events` feeds the histograms.
    ///
    /// # Errors
    /// When `addr` cannot be bound.
    pub async fn start(
        addr: SocketAddr,
        client: Client,
        events: NodeEvents,
        read: ReadMeters,
    ) -> io::Result<Self> {
        let listener = TcpListener::bind(addr).await?;
        let addr = listener.local_addr()?;
        let recorder = Arc::new(Recorder::default());
        let mut tasks = JoinSet::new();
        tasks.spawn(recorder.clone().record(events));
        tasks.spawn(serve(
            listener,
            Arc::new(Served {
                addr,
                client,
                recorder,
                read,
            }),
        ));
        Ok(Self {
            addr,
            _tasks: tasks,
        })
    }

    /// The address that it listens on.
    pub fn addr(&self) -> SocketAddr {
        self.addr
    }
}

struct Served {
    addr: SocketAddr,
    client: Client,
    recorder: Arc<Recorder>,
    read: ReadMeters,
}

async fn serve(listener: TcpListener, served: Arc<Served>) {
    let slots = Arc::new(Semaphore::new(CONNECTIONS_MAX));
    // They end with the server.
    let mut connections = JoinSet::new();
    loop {
        // Nobody closes the semaphore.
        let Ok(slot) = slots.clone().acquire_owned().await else {
            return;
        };
        // Forget the connections that ended. Each has logged its own error.
        while connections.try_join_next().is_some() {}
        match listener.accept().await {
            Ok((stream, _)) => {
                let served = served.clone();
                connections.spawn(async move {
                    serve_connection(stream, served).await;
                    drop(slot);
                });
            }
            Err(error) => {
                tracing::debug!(%error, "a connection for metrics was not taken");
                tokio::time::sleep(PAUSE).await;
            }
        }
    }
}

async fn serve_connection(stream: TcpStream, served: Arc<Served>) {
    let answer = service_fn(move |request: Request<Incoming>| {
        let served = served.clone();
        async move { Ok::<_, Infallible>(served.answer(&request).await) }
    });
    let answered = http1::Builder::new()
        .timer(TokioTimer::new())
        .header_read_timeout(REQUEST_TIMEOUT)
        .serve_connection(TokioIo::new(stream), answer);
    if let Err(error) = answered.await {
        tracing::debug!(%error, "a request for metrics was not answered");
    }
}

impl Served {
    async fn answer(&self, request: &Request<Incoming>) -> Response {
        let host = request.headers().get(HOST);
        // A page on the web can make a browser ask under a name of its own.
        if self.addr.ip().is_loopback() && !host.is_none_or(|host| is_local(host.as_bytes())) {
            return text(
                StatusCode::FORBIDDEN,
                "ask by the address of this machine\n",
            );
        }
        if !matches!(*request.method(), Method::GET | Method::HEAD) {
            return text(StatusCode::METHOD_NOT_ALLOWED, "only GET and HEAD\n");
        }
        match request.uri().path() {
            "/metrics" => self.metrics(format_for(request)).await,
            "/healthz" => text(StatusCode::OK, "ok\n"),
            "/readyz" => match self.client.status().await {
                Ok(status) => readiness(&status),
                Err(error) => unavailable(&error),
            },
            _ => text(
                StatusCode::NOT_FOUND,
                "/metrics, /healthz and /readyz are here\n",
            ),
        }
    }

    async fn metrics(&self, format: Format) -> Response {
        let status = match self.client.status().await {
            Ok(status) => status,
            Err(error) => return unavailable(&error),
        };
        let ages = match Ages::read(&self.client, &status.topics).await {
            Ok(ages) => ages,
            Err(error) => return unavailable(&error),
        };
        match self.recorder.text(&status, &ages, &(self.read)(), format) {
            Ok(body) => ([(CONTENT_TYPE, format.content_type())], body).into_response(),
            Err(error) => text(StatusCode::INTERNAL_SERVER_ERROR, &format!("{error}\n")),
        }
    }
}

/// Prometheus names OpenMetrics among what it reads. `promtool`, `curl` and most other readers do not, and
/// many of them understand only the older format.
fn format_for(request: &Request<Incoming>) -> Format {
    let accepted = request.headers().get_all(ACCEPT);
    let reads_open_metrics = accepted.iter().any(|value| {
        // What is no text names no format.
        let value = value.to_str().unwrap_or_default();
        value.contains("application/openmetrics-text")
    });
    if reads_open_metrics {
        Format::OpenMetrics
    } else {
        Format::Prometheus
    }
}

/// A node is ready when it stores what members send it.
fn readiness(status: &StatusView) -> Response {
    let is_stalled = status.topics.iter().any(|topic| topic.stalled.is_some());
    if is_stalled {
        let why = "the database does not take what members send: kukuri status\n";
        text(StatusCode::SERVICE_UNAVAILABLE, why)
    } else {
        text(StatusCode::OK, "ready\n")
    }
}

fn unavailable(error: &Failure) -> Response {
    text(
        StatusCode::SERVICE_UNAVAILABLE,
        &format!("{}\n", error.message),
    )
}

fn text(status: StatusCode, text: &str) -> Response {
    (status, text.to_owned()).into_response()
}

/// Whether a `Host` header names this machine and no name of the DNS.
fn is_local(host: &[u8]) -> bool {
    let Ok(host) = str::from_utf8(host) else {
        return false;
    };
    let is_address = host.parse::<SocketAddr>().is_ok() || host.parse::<std::net::IpAddr>().is_ok();
    let name = host.rsplit_once(':').map_or(host, |(name, _)| name);
    is_address || name.eq_ignore_ascii_case("localhost")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_of_the_dns_is_not_this_machine() {
        for host in [
            "127.0.0.1:9464",
            "[::1]:9464",
            "localhost:9464",
            "LOCALHOST",
            "127.0.0.1",
        ] {
            assert!(is_local(host.as_bytes()), "{host}");
        }
        for host in [
            "example.org:9464",
            "127.0.0.1.example.org",
            "localhost.example.org",
            "",
            "\u{ff}",
        ] {
            assert!(!is_local(host.as_bytes()), "{host}");
        }
    }
}
