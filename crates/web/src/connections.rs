//! Accepts connections, and speaks TLS or plain HTTP on each, as its first byte asks.

use std::{
    io,
    net::{IpAddr, SocketAddr},
    pin::pin,
    sync::Arc,
    time::Duration,
};

use axum::{Extension, Router};
use hyper::server::conn::http1;
use hyper_util::{
    rt::{TokioIo, TokioTimer},
    service::TowerToHyperService,
};
use socket2::{SockRef, TcpKeepalive};
use tokio::{
    io::{AsyncRead, AsyncWrite},
    net::{TcpListener, TcpStream},
    time::{sleep, timeout},
};
use tokio_rustls::TlsAcceptor;
use tokio_util::sync::CancellationToken;

use crate::{certificate::Certificate, routes::Site};

/// The first byte of a TLS handshake.
const TLS_HANDSHAKE: u8 = 0x16;

/// How long a client may take for the handshake, and for the headers of each request.
const HEADERS_MAX: Duration = Duration::from_secs(15);

const HEADER_BYTES_MAX: usize = 64 * 1024;

/// After how long a phone that has vanished counts as gone, and so gets push messages.
const SILENCE_MAX: Duration = Duration::from_secs(30);

/// How long a connection may go on after the port was closed.
const CLOSING_MAX: Duration = Duration::from_millis(500);

/// The pause after a failed accept, which most likely lacks a file descriptor.
const ACCEPT_PAUSE: Duration = Duration::from_millis(100);

/// The two ends of a request's connection.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Connection {
    pub(crate) remote: IpAddr,
    pub(crate) local: IpAddr,
    pub(crate) is_tls: bool,
}

/// Serves each connection in a task of the site, until `stop`.
pub(crate) async fn accept(
    listener: TcpListener,
    certificate: Option<Arc<Certificate>>,
    router: Router,
    site: Arc<Site>,
    stop: CancellationToken,
) {
    let tls = certificate.map(Certificate::acceptor);
    let is_configured = site.config.settings.listen.is_some();
    loop {
        let (stream, remote) = match listener.accept().await {
            Ok(accepted) => accepted,
            Err(error) => {
                tracing::debug!(%error, "failed to accept a browser");
                sleep(ACCEPT_PAUSE).await;
                continue;
            }
        };
        let is_near = |local: SocketAddr| is_of_local_network(remote.ip(), local.ip());
        if !is_configured && !stream.local_addr().is_ok_and(is_near) {
            continue;
        }
        let Some(slot) = site.rates.connect(remote.ip()) else {
            continue;
        };
        let tls = tls.clone();
        let router = router.clone();
        let stop = stop.clone();
        site.tasks.spawn(async move {
            let cut = async {
                stop.cancelled().await;
                sleep(CLOSING_MAX).await;
            };
            tokio::select! {
                served = serve(stream, remote, tls, router, &stop) => if let Err(error) = served {
                    tracing::trace!(%error, "a browser's connection failed");
                },
                () = cut => {}
            }
            drop(slot);
        });
    }
}

/// Whether a connection may come in without `web.listen`. With IPv4 the router's NAT keeps the internet out.
/// IPv6 has none, so the other end must have a private address, or one in the /64 of the address that it dialled.
fn is_of_local_network(remote: IpAddr, local: IpAddr) -> bool {
    match (remote, local) {
        (IpAddr::V6(remote), IpAddr::V6(local)) => {
            let is_on_link = remote.segments()[..4] == local.segments()[..4];
            is_on_link || remote.is_unique_local() || remote.is_unicast_link_local()
        }
        _ => true,
    }
}

async fn serve(
    stream: TcpStream,
    remote: SocketAddr,
    tls: Option<TlsAcceptor>,
    router: Router,
    stop: &CancellationToken,
) -> io::Result<()> {
    stream.set_nodelay(true)?;
    let socket = SockRef::from(&stream);
    socket.set_tcp_keepalive(&TcpKeepalive::new().with_time(SILENCE_MAX))?;
    #[cfg(target_os = "linux")]
    socket.set_tcp_user_timeout(Some(SILENCE_MAX))?;
    let mut first = [0];
    timeout(HEADERS_MAX, stream.peek(&mut first)).await??;
    let is_tls = first == [TLS_HANDSHAKE];
    let router = router.layer(Extension(Connection {
        remote: remote.ip().to_canonical(),
        local: stream.local_addr()?.ip().to_canonical(),
        is_tls,
    }));
    match (is_tls, tls) {
        (false, _) => speak_http(stream, router, stop).await,
        (true, Some(tls)) => {
            let stream = timeout(HEADERS_MAX, tls.accept(stream)).await??;
            speak_http(stream, router, stop).await
        }
        (true, None) => Err(io::Error::other("this port has no certificate")),
    }
}

pub(crate) async fn speak_http(
    stream: impl AsyncRead + AsyncWrite + Unpin,
    router: Router,
    stop: &CancellationToken,
) -> io::Result<()> {
    let connection = http1::Builder::new()
        .timer(TokioTimer::new())
        .header_read_timeout(HEADERS_MAX)
        .max_buf_size(HEADER_BYTES_MAX)
        .serve_connection(TokioIo::new(stream), TowerToHyperService::new(router));
    let mut connection = pin!(connection);
    tokio::select! {
        served = &mut connection => return served.map_err(io::Error::other),
        () = stop.cancelled() => connection.as_mut().graceful_shutdown(),
    }
    connection.await.map_err(io::Error::other)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn over_ipv6_only_the_local_network_comes_in() {
        for (remote, local, expected) in [
            ("2001:db8:0:1::9", "2001:db8:0:1::1", true),
            ("2001:db8:0:2::9", "2001:db8:0:1::1", false),
            ("2001:db8:0:1::9", "fd00::1", false),
            ("fd00:1::9", "fd00::1", true),
            ("fe80::9", "2001:db8:0:1::1", true),
            ("::1", "::1", true),
            ("198.51.100.9", "192.0.2.1", true),
        ] {
            let [from, to] = [remote, local].map(|ip| ip.parse().expect("an address"));
            assert_eq!(is_of_local_network(from, to), expected, "{remote}");
        }
    }
}
