//! Signing in over HTTP, and the cookie and the token of each later request.

use std::sync::Arc;

use axum::{
    Extension,
    body::Body,
    extract::{FromRequestParts, State},
    http::{HeaderMap, HeaderName, StatusCode, header, request::Parts},
    response::{IntoResponse as _, Response},
};
use kukuri_application::{
    browsers::SignInStep, catalogue::problems::BrowserProblem, views::BrowserId,
};
use kukuri_node::{Client, Code, Failure};
use serde::{Deserialize, Serialize};

use crate::{
    guard::IsSecure,
    reply::{Refusal, header_text, read_json, reply},
    routes::Site,
    tunnel::TunnelPeer,
};

const BODY_BYTES_MAX: usize = 1_024;

/// Carries the token. `Authorization` is left to a proxy that asks for a password.
const TOKEN_HEADER: &str = "kukuri-token";

/// The longest life that browsers give a cookie: 400 days. Each event stream renews it.
const COOKIE_SECONDS: u32 = 400 * 24 * 60 * 60;

/// How far a browser has come with signing in.
#[derive(Serialize)]
#[serde(tag = "state", rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum SignIn {
    /// The user has yet to allow it on the node's side.
    Asking {
        /// The three words that both screens show.
        words: String,
        /// The secret with which the page asks for the answer.
        claim: String,
        /// The name of the node's device.
        node_name: Option<String>,
    },
    /// It is signed in, and has the cookie.
    SignedIn {
        /// The other half of the session, for the page's storage.
        token: String,
    },
}

/// The browser of a request that has both the cookie and the token.
pub(crate) struct Session(pub(crate) BrowserId);

impl FromRequestParts<Arc<Site>> for Session {
    type Rejection = Refusal;

    async fn from_request_parts(parts: &mut Parts, site: &Arc<Site>) -> Result<Self, Refusal> {
        Self::of(site, &parts.headers).await
    }
}

impl Session {
    /// Finds the browser by a request's headers. A request with a body calls it again when that has ended, because
    /// the user may have removed the browser meanwhile.
    pub(crate) async fn of(site: &Site, headers: &HeaderMap) -> Result<Self, Refusal> {
        let token = header_text(headers, TOKEN_HEADER).unwrap_or_default();
        // A token that a browser has stored since an early release does not name its node.
        let (node, secret) = token.split_once('.').unwrap_or(("", token));
        let mut refusal = match by_cookie(site, headers, Some(secret)).await {
            Ok((browser, _)) => return Ok(Self(browser)),
            Err(refusal) => refusal,
        };
        refusal.session_ended = match node {
            "" => {
                !cookies(site, headers).is_empty() && by_cookie(site, headers, None).await.is_err()
            }
            node => node == site.client.peer_id().short(),
        };
        Err(refusal)
    }
}

/// The values of the request's cookies that are meant for this node.
fn cookies<'a>(site: &Site, headers: &'a HeaderMap) -> Vec<&'a str> {
    // A page on another port can set a second cookie of this name.
    const COOKIES_MAX: usize = 4;
    let prefix = format!("{}=", cookie_name(&site.client));
    let all = headers.get_all(header::COOKIE).iter();
    // Another program's cookie may be anything but ASCII.
    let all = all.flat_map(|line| line.as_bytes().split(|byte| *byte == b';'));
    let ours = all.filter_map(|cookie| str::from_utf8(cookie).ok()?.trim().strip_prefix(&prefix));
    ours.take(COOKIES_MAX).collect()
}

/// The browser that has one of the request's cookies, and this token if one is given; and that cookie.
pub(crate) async fn by_cookie<'a>(
    site: &Site,
    headers: &'a HeaderMap,
    token: Option<&str>,
) -> Result<(BrowserId, &'a str), Refusal> {
    for cookie in cookies(site, headers) {
        match site.client.authenticate(cookie, token).await {
            Ok(browser) => return Ok((browser, cookie)),
            Err(failure) if failure.code == Code::Refused => {}
            Err(failure) => return Err(Refusal::new(StatusCode::SERVICE_UNAVAILABLE, failure)),
        }
    }
    Err(Refusal::new(
        StatusCode::UNAUTHORIZED,
        BrowserProblem::SignedOut,
    ))
}

/// Cookies know no port, so the nodes of one machine need different names.
fn cookie_name(client: &Client) -> String {
    format!(
        "kukuri-{}-{}",
        client.profile().name,
        client.peer_id().short()
    )
}

pub(crate) fn set_cookie(
    site: &Site,
    value: &str,
    is_secure: IsSecure,
) -> [(HeaderName, String); 1] {
    let name = cookie_name(&site.client);
    let secure = if is_secure.0 { "; Secure" } else { "" };
    let attributes = format!("Path=/; Max-Age={COOKIE_SECONDS}; HttpOnly; SameSite=Strict{secure}");
    [(header::SET_COOKIE, format!("{name}={value}; {attributes}"))]
}

/// The name that the user knows this node's device by.
pub(crate) async fn node_name(site: &Site) -> Option<String> {
    // The page has a word for a node without a name.
    let own = site.client.own_devices().await.ok();
    let this = own.and_then(|own| own.devices.into_iter().find(|device| device.is_this));
    this.and_then(|device| device.name)
        .or_else(|| site.config.host_name.clone())
}

#[derive(Deserialize)]
struct Redeem {
    code: String,
    #[serde(default)]
    agent: String,
}

#[derive(Deserialize)]
struct Wait {
    claim: String,
}

pub(crate) async fn sign_in(
    State(site): State<Arc<Site>>,
    Extension(is_secure): Extension<IsSecure>,
    caller: Option<Extension<TunnelPeer>>,
    body: Body,
) -> Result<Response, Refusal> {
    let Redeem { code, agent } = read_json(body, BODY_BYTES_MAX).await?;
    let client = site.client.clone();
    let is_tunnel = caller.is_some();
    let step = site.finish(async move { client.redeem_code(&code, &agent, is_tunnel).await });
    Ok(respond(&site, step.await.flatten(), is_secure).await)
}

pub(crate) async fn wait(
    State(site): State<Arc<Site>>,
    Extension(is_secure): Extension<IsSecure>,
    body: Body,
) -> Result<Response, Refusal> {
    let Wait { claim } = read_json(body, BODY_BYTES_MAX).await?;
    let step = site.client.await_sign_in(&claim).await;
    Ok(respond(&site, step, is_secure).await)
}

async fn respond(site: &Site, step: Result<SignInStep, Failure>, is_secure: IsSecure) -> Response {
    let reply = |result| reply(result, &HeaderMap::new());
    match step {
        Ok(SignInStep::Asking { words, claim }) => reply(Ok(SignIn::Asking {
            words,
            claim,
            node_name: node_name(site).await,
        })),
        Ok(SignInStep::SignedIn(credentials)) => {
            let cookie = set_cookie(site, &credentials.cookie, is_secure);
            let token = format!("{}.{}", site.client.peer_id().short(), credentials.token);
            (cookie, reply(Ok(SignIn::SignedIn { token }))).into_response()
        }
        Err(failure) => reply(Err(failure.into())),
    }
}
