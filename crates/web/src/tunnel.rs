//! Serves the API on the streams of the tunnel, one request on each.
//!
//! Owns the limits of its connections. Anybody can dial with a new endpoint id, so no limit counts by id. Must
//! never serve the page's files, and never let a request count as one of the loopback.

use std::{
    net::Ipv4Addr,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
    time::Duration,
};

use axum::{
    Extension, Json, Router,
    extract::{Request, State},
    http::StatusCode,
    middleware::{self, Next},
    response::{IntoResponse as _, Response},
    routing::get,
};
use futures_util::StreamExt as _;
use kukuri_application::{
    catalogue::problems::BrowserProblem,
    ports::{TunnelConnection, TunnelListener},
};
use serde_json::json;
use tokio::{task::JoinSet, time::sleep};
use tokio_util::sync::CancellationToken;

use crate::{
    INTERFACE, OLDEST_INTERFACE,
    connections::speak_http,
    guard::{IsSecure, with_headers},
    rate::Rates,
    reply::Refusal,
    routes::{self, Site},
    session,
};

const CONNECTIONS_MAX: usize = 32;

/// Connections that have shown no session. The oldest yields to a new one.
const STRANGERS_MAX: usize = 8;

/// How long the last answers have to leave after the tunnel was closed, such as the refusal of a sign-in.
const CLOSING_MAX: Duration = Duration::from_millis(300);

/// One connection of the tunnel. Each of its requests has this extension.
#[derive(Clone, Default)]
pub(crate) struct TunnelPeer {
    has_session: Arc<AtomicBool>,
    /// Cancelled to end the connection, and when it has ended.
    end: CancellationToken,
}

/// Serves each connection in a task of the site until `stop`, and then closes the listener.
pub(crate) async fn accept(
    listener: Arc<dyn TunnelListener>,
    relays: Vec<String>,
    site: Arc<Site>,
    stop: CancellationToken,
) {
    let router = router(&site, &relays);
    let mut callers = Vec::new();
    while let Some(Some(connection)) = stop.run_until_cancelled(listener.accept()).await {
        if !make_room(&mut callers) {
            continue;
        }
        let caller = TunnelPeer::default();
        callers.push(caller.clone());
        let end = caller.end.clone();
        let stop = stop.clone();
        let router = router.clone().layer(Extension(caller));
        site.tasks.spawn(async move {
            let served = serve(connection, router, stop);
            end.run_until_cancelled(served).await;
            end.cancel();
        });
    }
    if callers.iter().any(|caller| !caller.end.is_cancelled()) {
        sleep(CLOSING_MAX).await;
    }
    listener.close().await;
}

/// Ends the oldest connections without a session until one more fits. Returns whether it does.
fn make_room(callers: &mut Vec<TunnelPeer>) -> bool {
    let is_stranger = |caller: &TunnelPeer| !caller.has_session.load(Ordering::Relaxed);
    callers.retain(|caller| !caller.end.is_cancelled());
    while callers.len() >= CONNECTIONS_MAX
        || callers.iter().filter(|it| is_stranger(it)).count() >= STRANGERS_MAX
    {
        let Some(oldest) = callers.iter().position(is_stranger) else {
            return false;
        };
        callers.remove(oldest).end.cancel();
    }
    true
}

async fn serve(mut connection: TunnelConnection, router: Router, stop: CancellationToken) {
    let mut requests = JoinSet::new();
    while let Some(stream) = connection.next().await {
        while requests.try_join_next().is_some() {}
        let router = router.clone();
        let stop = stop.clone();
        requests.spawn(async move {
            if let Err(error) = speak_http(stream, router, &stop).await {
                tracing::trace!(%error, "a stream of the tunnel failed");
            }
        });
    }
}

fn router(site: &Arc<Site>, relays: &[String]) -> Router {
    let hello = json!({ "interface": INTERFACE, "oldest": OLDEST_INTERFACE, "relays": relays });
    let state = (site.clone(), Arc::new(Rates::default()));
    routes::api()
        .route("/api/hello", get(move || async move { Json(hello) }))
        .layer(middleware::from_fn_with_state(state, guard))
        .with_state(site.clone())
}

/// `Host` and `Origin` mean nothing here: a script writes them.
async fn guard(
    State((site, rates)): State<(Arc<Site>, Arc<Rates>)>,
    Extension(caller): Extension<TunnelPeer>,
    mut request: Request,
    next: Next,
) -> Response {
    let session = session::by_cookie(&site, request.headers(), None).await;
    if let Ok((browser, _)) = session {
        if !caller.has_session.swap(true, Ordering::Relaxed) {
            let client = site.client.clone();
            site.spawn(async move {
                let signed_out = client.signed_out(&browser);
                caller.end.run_until_cancelled(signed_out).await;
                caller.has_session.store(false, Ordering::Relaxed);
            });
        }
    } else if !rates.charge(Ipv4Addr::UNSPECIFIED.into()) {
        let refusal = Refusal::new(StatusCode::TOO_MANY_REQUESTS, BrowserProblem::TooManyTries);
        return with_headers(refusal.into_response());
    }
    request.extensions_mut().insert(IsSecure(true));
    with_headers(next.run(request).await)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_oldest_stranger_yields_and_a_session_never_does() {
        let mut callers = Vec::new();
        let mut dial = |has_session: bool| {
            let caller = make_room(&mut callers).then(TunnelPeer::default)?;
            caller.has_session.store(has_session, Ordering::Relaxed);
            callers.push(caller.clone());
            Some(caller.end)
        };
        let phone = dial(true).expect("there is room");
        let strangers = Vec::from_iter((0..=STRANGERS_MAX).filter_map(|_| dial(false)));
        assert!(strangers[0].is_cancelled() && !strangers[1].is_cancelled());
        assert!((1..CONNECTIONS_MAX).all(|_| dial(true).is_some()));
        assert!(strangers.iter().all(CancellationToken::is_cancelled));
        assert!(dial(false).is_none() && !phone.is_cancelled());
        phone.cancel();
        assert!(dial(false).is_some());
    }
}
