//! What every request must pass: a known `Host`, TLS beyond the loopback, the page's own `Origin`, and the
//! rate of those without a session. Also the headers of every answer.

use std::{net::IpAddr, sync::Arc};

use axum::{
    Extension,
    extract::{Request, State},
    http::{HeaderMap, HeaderName, HeaderValue, StatusCode, header, uri::Authority},
    middleware::Next,
    response::{IntoResponse as _, Redirect, Response},
};
use kukuri_application::catalogue::problems::BrowserProblem;
use url::Url;

use crate::{
    connections::Connection,
    reply::{Refusal, header_text},
    routes::Site,
    session,
};

/// The window's policy, and what installing the page needs.
const POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; \
    img-src 'self' data:; media-src 'self' blob:; \
    font-src 'self'; connect-src 'self'; manifest-src 'self'; \
    worker-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

/// Headers of every answer that has none of that name.
const HEADERS: [(&str, &str); 6] = [
    ("content-security-policy", POLICY),
    ("cache-control", "no-store"),
    ("x-content-type-options", "nosniff"),
    ("referrer-policy", "same-origin"),
    ("cross-origin-opener-policy", "same-origin"),
    // A page on another port of this host has the cookie, and must not embed pictures.
    ("cross-origin-resource-policy", "same-origin"),
];

/// Whether the browser speaks TLS, with this server or with a proxy before it.
#[derive(Debug, Clone, Copy)]
pub(crate) struct IsSecure(pub(crate) bool);

#[derive(Debug, PartialEq, Eq)]
enum Verdict {
    /// The page is at this origin.
    Serve(String),
    /// The browser must come again at this origin, with TLS.
    Redirect(String),
    /// The name is not ours: somebody may have pointed it here (DNS rebinding).
    UnknownHost,
}

pub(crate) async fn guard(
    State(site): State<Arc<Site>>,
    Extension(connection): Extension<Connection>,
    mut request: Request,
    next: Next,
) -> Response {
    // Anybody may fetch these. Behind a proxy that is set up wrongly, the page can then say so.
    let is_public = request.uri().path().starts_with("/assets/");
    let response = match admit(&site, connection, request.headers(), is_public).await {
        Ok(is_secure) => {
            request.extensions_mut().insert(is_secure);
            next.run(request).await
        }
        Err(refusal) => refusal,
    };
    with_headers(response)
}

pub(crate) fn with_headers(mut response: Response) -> Response {
    for (name, value) in HEADERS {
        let entry = response.headers_mut().entry(HeaderName::from_static(name));
        entry.or_insert(HeaderValue::from_static(value));
    }
    response
}

async fn admit(
    site: &Site,
    connection: Connection,
    headers: &HeaderMap,
    is_public: bool,
) -> Result<IsSecure, Response> {
    let refuse = |status, problem| Refusal::new(status, problem).into_response();
    let host = headers
        .get(header::HOST)
        .map_or(&[][..], |it| it.as_bytes());
    let public_url = &site.config.settings.public_url;
    let name = &site.config.host_name;
    let is_direct = is_direct(site.config.settings.certificate.is_some(), headers);
    let origin = match judge(
        host,
        connection,
        is_direct,
        public_url.as_ref(),
        name.as_deref(),
    ) {
        Verdict::Serve(origin) => public_origin(public_url.as_ref(), headers).unwrap_or(origin),
        Verdict::Redirect(origin) => return Err(Redirect::temporary(&origin).into_response()),
        Verdict::UnknownHost => {
            let problem = BrowserProblem::UnknownHost;
            return Err(refuse(StatusCode::MISDIRECTED_REQUEST, problem));
        }
    };
    let mut origins = headers.get_all(header::ORIGIN).iter();
    if !is_public && origins.any(|given| !given.as_bytes().eq_ignore_ascii_case(origin.as_bytes()))
    {
        return Err(refuse(StatusCode::FORBIDDEN, BrowserProblem::ForeignOrigin));
    }
    let is_secure = origin.starts_with("https:");
    let forwarded = forwarded_for(headers).filter(|_| is_secure && !connection.is_tls);
    let remote = forwarded.unwrap_or(connection.remote);
    if session::by_cookie(site, headers, None).await.is_err() && !site.rates.charge(remote) {
        let problem = BrowserProblem::TooManyTries;
        return Err(refuse(StatusCode::TOO_MANY_REQUESTS, problem));
    }
    Ok(IsSecure(is_secure))
}

/// The public origin, if the request says that it comes from the page there. A plain `proxy_pass` replaces
/// `Host` with the node's own address.
fn public_origin(public_url: Option<&Url>, headers: &HeaderMap) -> Option<String> {
    let page = header_text(headers, header::ORIGIN).or(header_text(headers, header::REFERER))?;
    let origin = public_url?.origin();
    (Url::parse(page).ok()?.origin() == origin).then(|| origin.ascii_serialization())
}

/// Whether a request to the public address comes from the browser itself. A node with a certificate of its
/// own expects no proxy, unless one names itself.
fn is_direct(has_certificate: bool, headers: &HeaderMap) -> bool {
    let of_proxies = ["forwarded", "x-forwarded-for", "x-forwarded-proto"];
    has_certificate && !of_proxies.iter().any(|name| headers.contains_key(*name))
}

/// The address that the nearest proxy has seen. It only chooses whose rate a request counts against.
fn forwarded_for(headers: &HeaderMap) -> Option<IpAddr> {
    let line = headers.get_all("x-forwarded-for").iter().next_back()?;
    line.to_str().ok()?.rsplit(',').next()?.trim().parse().ok()
}

fn judge(
    host: &[u8],
    connection: Connection,
    is_direct: bool,
    public_url: Option<&Url>,
    host_name: Option<&str>,
) -> Verdict {
    let Ok(host) = Authority::try_from(host) else {
        return Verdict::UnknownHost;
    };
    let is_named = |name: &str| host.host().eq_ignore_ascii_case(name);
    let public_origin = public_url.map(|url| url.origin().ascii_serialization());
    // A proxy may leave the port out.
    let is_public = public_url.is_some_and(|url| {
        let is_port = |port| Some(port) == url.port_or_known_default();
        url.host_str().is_some_and(is_named) && host.port_u16().is_none_or(is_port)
    });
    let is_ours = match host.host().trim_matches(['[', ']']).parse::<IpAddr>() {
        Ok(ip) => ip == connection.local || ip.is_loopback(),
        Err(_) => {
            let is_machine = |name| is_named(name) || is_named(&format!("{name}.local"));
            is_named("localhost") || host_name.is_some_and(is_machine)
        }
    };
    let is_exposed = is_direct && !connection.is_tls && !connection.remote.is_loopback();
    match public_origin {
        Some(origin) if is_public && is_exposed => Verdict::Redirect(origin),
        Some(origin) if is_public => Verdict::Serve(origin),
        _ if !is_ours || host.as_str().contains('@') => Verdict::UnknownHost,
        _ if connection.is_tls => Verdict::Serve(format!("https://{host}")),
        _ if connection.remote.is_loopback() => Verdict::Serve(format!("http://{host}")),
        origin => Verdict::Redirect(origin.unwrap_or_else(|| format!("https://{host}"))),
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// A request of 192.0.2.9, or of the loopback, to the machine `shed` at 192.0.2.1. On the ways `direct`
    /// and `forwarded` it is plain, and the node has a certificate.
    fn verdict(host: &[u8], way: &str, public_url: &str) -> Verdict {
        let ip = |last| match way {
            "loopback" => IpAddr::from([127, 0, 0, 1]),
            _ => IpAddr::from([192, 0, 2, last]),
        };
        let connection = Connection {
            remote: ip(9),
            local: ip(1),
            is_tls: way == "tls",
        };
        let public_url = Url::parse(public_url).ok();
        let mut headers = HeaderMap::new();
        if way == "forwarded" {
            headers.insert("x-forwarded-for", HeaderValue::from_static("192.0.2.7"));
        }
        let is_direct = is_direct(way != "plain", &headers);
        judge(
            host,
            connection,
            is_direct,
            public_url.as_ref(),
            Some("shed"),
        )
    }

    #[test]
    fn only_our_names_are_served_and_beyond_the_loopback_only_with_tls() {
        const PROXY: &str = "https://aya.example:8443";
        let serve = |origin: &str| Verdict::Serve(origin.to_owned());
        let redirect = |origin: &str| Verdict::Redirect(origin.to_owned());
        for (host, way, public_url, expected) in [
            ("localhost:1", "loopback", "", serve("http://localhost:1")),
            ("[::1]:1", "loopback", "", serve("http://[::1]:1")),
            ("192.0.2.1:1", "tls", "", serve("https://192.0.2.1:1")),
            ("Shed.local", "tls", "", serve("https://Shed.local")),
            ("shed:1", "plain", "", redirect("https://shed:1")),
            ("localhost:1", "plain", "", redirect("https://localhost:1")),
            ("192.0.2.1:1", "plain", PROXY, redirect(PROXY)),
            ("aya.example:8443", "plain", PROXY, serve(PROXY)),
            ("aya.example:8443", "direct", PROXY, redirect(PROXY)),
            ("aya.example:8443", "forwarded", PROXY, serve(PROXY)),
            ("aya.example:8443", "tls", PROXY, serve(PROXY)),
            ("aya.example", "loopback", PROXY, serve(PROXY)),
            ("aya.example:1", "plain", PROXY, Verdict::UnknownHost),
            ("aya.example", "loopback", "", Verdict::UnknownHost),
            ("192.0.2.2:1", "tls", "", Verdict::UnknownHost),
            ("shed.example", "tls", "", Verdict::UnknownHost),
            ("a@shed", "tls", "", Verdict::UnknownHost),
            ("", "loopback", "", Verdict::UnknownHost),
        ] {
            assert_eq!(
                verdict(host.as_bytes(), way, public_url),
                expected,
                "{host}"
            );
        }
    }

    proptest! {
        #[test]
        fn parser_serves_no_host_in_plain_to_another_machine(
            host in r"(shed|localhost|192\.0\.2\.1|\[::1\]|\PC{0,8})[:@.\[\]0-9a-z]{0,6}",
        ) {
            let is_served = matches!(verdict(host.as_bytes(), "plain", ""), Verdict::Serve(_));
            prop_assert!(!is_served);
        }
    }
}
