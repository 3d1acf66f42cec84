//! The connections of the HTTP server.
//!
//! Owns their number and their time. `answers` says what each request gets.

mod answers;

use std::{convert::Infallible, net::SocketAddr, pin::pin, sync::Arc, time::Duration};

use hyper::{body::Incoming, server::conn::http1, service::service_fn};
use hyper_util::rt::{TokioIo, TokioTimer};
use tokio::{
    net::{TcpListener, TcpStream},
    sync::Semaphore,
    task::JoinSet,
    time::{sleep, timeout},
};
use tokio_util::sync::CancellationToken;

use crate::limit::{Client, Connections};

pub(crate) use answers::Answers;

/// Connections at once. Each has a buffer of 16 KiB.
const CONNECTIONS_MAX: usize = 1_024;

/// Of them, so many from one client, unless all come through a proxy.
const CONNECTIONS_OF_CLIENT_MAX: usize = 64;

/// hyper's smallest is 8 KiB.
const BUFFER_BYTES: usize = 16 * 1024;

/// How long a client may take for the head of a request, or do nothing between two.
const HEAD_TIMEOUT: Duration = Duration::from_secs(30);

/// After so long a connection ends with its present request, whatever the client does.
const AGE_MAX: Duration = Duration::from_secs(5 * 60);

/// What a connection has for that request.
const LAST_REQUEST: Duration = Duration::from_secs(10);

/// After an error of the system, such as too many open files, the next connection is taken so much later.
const PAUSE: Duration = Duration::from_millis(200);

/// Serves until `stop`, and then until the requests under way have their answers.
pub(crate) async fn serve(listener: TcpListener, answers: Arc<Answers>, stop: CancellationToken) {
    let room = Arc::new(Semaphore::new(CONNECTIONS_MAX));
    let each = if answers.is_behind_proxy() {
        CONNECTIONS_MAX
    } else {
        CONNECTIONS_OF_CLIENT_MAX
    };
    let clients = Connections::new(each);
    let mut connections = JoinSet::new();
    while let Some(accepted) = stop.run_until_cancelled(listener.accept()).await {
        // Forget the connections that ended. Each has logged its own error.
        while connections.try_join_next().is_some() {}
        let (stream, peer) = match accepted {
            Ok(accepted) => accepted,
            Err(error) => {
                tracing::debug!(%error, "a connection was not taken");
                sleep(PAUSE).await;
                continue;
            }
        };
        let permits = (
            room.clone().try_acquire_owned().ok(),
            clients.take(Client::from(peer.ip())),
        );
        let (Some(permit), Some(of_client)) = permits else {
            // Closing says it at once; waiting would take the place of somebody else.
            tracing::debug!(%peer, "too many connections");
            continue;
        };
        let answers = answers.clone();
        let stop = stop.clone();
        connections.spawn(async move {
            serve_one(stream, peer, answers, stop).await;
            drop((permit, of_client));
        });
    }
    drop(listener);
    while connections.join_next().await.is_some() {}
}

async fn serve_one(
    stream: TcpStream,
    peer: SocketAddr,
    answers: Arc<Answers>,
    stop: CancellationToken,
) {
    let answer = service_fn(move |request: hyper::Request<Incoming>| {
        let answers = answers.clone();
        async move { Ok::<_, Infallible>(answers.answer(request, peer).await) }
    });
    let connection = http1::Builder::new()
        .timer(TokioTimer::new())
        .header_read_timeout(HEAD_TIMEOUT)
        .max_buf_size(BUFFER_BYTES)
        .serve_connection(TokioIo::new(stream), answer);
    let mut connection = pin!(connection);
    let ended = tokio::select! {
        ended = connection.as_mut() => ended,
        () = stop.cancelled() => last_request(connection).await,
        () = sleep(AGE_MAX) => last_request(connection).await,
    };
    if let Err(error) = ended {
        tracing::debug!(%peer, %error, "a connection ended early");
    }
}

async fn last_request<S>(
    mut connection: std::pin::Pin<&mut http1::Connection<TokioIo<TcpStream>, S>>,
) -> hyper::Result<()>
where
    S: hyper::service::HttpService<Incoming>,
    S::Error: Into<Box<dyn std::error::Error + Send + Sync>>,
    S::ResBody: 'static,
    <S::ResBody as hyper::body::Body>::Error: Into<Box<dyn std::error::Error + Send + Sync>>,
{
    connection.as_mut().graceful_shutdown();
    // Out of time: the client does not read, and the connection is dropped.
    timeout(LAST_REQUEST, connection).await.unwrap_or(Ok(()))
}
