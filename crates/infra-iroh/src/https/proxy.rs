//! The HTTP proxy that the environment names.
//!
//! Owns which variable counts. iroh takes one proxy for all servers, and its `proxy_from_env` prefers
//! `HTTP_PROXY` and ignores `NO_PROXY`. Must never show the proxy's user or password.

use std::fmt;

use hyper_util::client::proxy::matcher::Matcher;
use thiserror::Error;
use url::{Host, Url};

/// The variables for servers of each scheme; the first that is set counts, as in curl.
const FOR_HTTPS: [&str; 4] = ["https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY"];
const FOR_HTTP: [&str; 4] = ["http_proxy", "HTTP_PROXY", "all_proxy", "ALL_PROXY"];
const EXCEPTIONS: [&str; 2] = ["no_proxy", "NO_PROXY"];

/// A proxy that tunnels by `CONNECT`. It prints as `host:port`.
#[derive(derive_more::Debug, Clone, PartialEq, Eq)]
#[debug("Proxy({})", self)]
pub struct Proxy(Url);

/// A variable names no proxy that a node can use. The value may hold a password, and is left out.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[error("{variable} is ignored: expected http://host:port or https://host:port")]
pub struct ProxyError {
    variable: &'static str,
}

impl Proxy {
    /// The proxy of the first of `servers` (URLs) that has one. `variable` reads the environment.
    ///
    /// # Errors
    /// [`ProxyError`], also for a SOCKS proxy.
    pub fn for_servers(
        servers: &[String],
        variable: impl Fn(&str) -> Option<String>,
    ) -> Result<Option<Self>, ProxyError> {
        let first = |names: &[&'static str]| first_set(names, &variable);
        let exceptions = first(&EXCEPTIONS).map(|(_, list)| list).unwrap_or_default();
        // The configuration has refused what is no URL.
        let servers = servers.iter().filter_map(|url| Url::parse(url).ok());
        let mut servers = servers.filter(|server| !is_direct(server, &exceptions));
        let found = servers.find_map(|server| match server.scheme() {
            "http" => first(&FOR_HTTP),
            _ => first(&FOR_HTTPS),
        });
        let parse =
            |(variable, value): (_, String)| Self::parse(&value).ok_or(ProxyError { variable });
        found.map(parse).transpose()
    }

    /// The first variable that names a proxy for any server, and whether a node can use that.
    pub fn find_variable(
        variable: impl Fn(&str) -> Option<String>,
    ) -> Option<(&'static str, bool)> {
        let (name, value) = first_set(&[FOR_HTTPS, FOR_HTTP].concat(), &variable)?;
        let is_off = first_set(&EXCEPTIONS, &variable).is_some_and(|(_, list)| list.trim() == "*");
        (!is_off).then(|| (name, Self::parse(&value).is_some()))
    }

    fn parse(text: &str) -> Option<Self> {
        let text = text.trim();
        let url = if text.contains("://") {
            Url::parse(text)
        } else {
            Url::parse(&format!("http://{text}"))
        };
        // The caller names the variable and the expected form.
        let url = url.ok()?;
        // An unescaped `/`, `?` or `#` in a password would make a host of the user's name.
        let is_bare = url.path() == "/" && url.query().is_none() && url.fragment().is_none();
        (matches!(url.scheme(), "http" | "https") && is_bare).then_some(Self(url))
    }

    /// The URL with user and password.
    pub fn url(&self) -> Url {
        self.0.clone()
    }
}

/// The first of these variables that is not empty, with its value.
fn first_set(
    names: &[&'static str],
    variable: &impl Fn(&str) -> Option<String>,
) -> Option<(&'static str, String)> {
    let mut values = names
        .iter()
        .filter_map(|name| Some((*name, variable(name)?)));
    values.find(|(_, value)| !value.trim().is_empty())
}

/// Whether the server is on this machine, or in the list of `NO_PROXY`.
fn is_direct(server: &Url, exceptions: &str) -> bool {
    let is_loopback = match server.host() {
        Some(Host::Ipv4(ip)) => ip.is_loopback(),
        Some(Host::Ipv6(ip)) => ip.is_loopback(),
        Some(Host::Domain(name)) => name == "localhost",
        None => true,
    };
    // The public relays have a dot at the end of their names.
    let host = server.host_str().unwrap_or_default().trim_end_matches('.');
    // Only the matcher's list of exceptions is used; its proxy is a placeholder.
    let matcher = Matcher::builder()
        .all("http://proxy")
        .no(exceptions)
        .build_lossy();
    let is_listed = format!("https://{host}")
        .parse()
        .is_ok_and(|uri| matcher.intercept(&uri).is_none());
    is_loopback || is_listed || exceptions.trim() == "*"
}

impl fmt::Display for Proxy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let host = self.0.host_str().unwrap_or_default();
        let port = self.0.port_or_known_default().unwrap_or_default();
        write!(f, "{host}:{port}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const RELAY: &str = "https://eu.relay.example./";

    fn proxy(servers: &[&str], variables: &[(&str, &str)]) -> Result<Option<Proxy>, ProxyError> {
        let servers: Vec<String> = servers.iter().map(ToString::to_string).collect();
        Proxy::for_servers(&servers, |name| {
            let found = variables.iter().find(|(known, _)| *known == name);
            found.map(|(_, value)| value.to_string())
        })
    }

    #[test]
    fn the_variable_of_the_servers_scheme_counts() {
        let check = |server, variables: &[(&str, &str)], expected: Option<&str>| {
            let found = proxy(&[server], variables).expect("usable");
            let found = found.map(|proxy| proxy.to_string());
            assert_eq!(found.as_deref(), expected, "{server} {variables:?}");
        };
        let https = ("HTTPS_PROXY", "http://s:1");
        let http = ("HTTP_PROXY", "http://p:2");
        check(RELAY, &[], None);
        check(RELAY, &[http, https], Some("s:1"));
        check(RELAY, &[http], None);
        check("http://relay.example", &[http, https], Some("p:2"));
        check(RELAY, &[https, ("https_proxy", "lower:3")], Some("lower:3"));
        check(RELAY, &[https, ("https_proxy", "")], Some("s:1"));
        check(RELAY, &[("ALL_PROXY", "https://all")], Some("all:443"));
        check(RELAY, &[https, ("NO_PROXY", "a, .relay.example")], None);
        check(RELAY, &[https, ("no_proxy", "other.example")], Some("s:1"));
        check("https://10.1.2.3", &[https, ("NO_PROXY", "*")], None);
        check(
            "https://10.1.2.3",
            &[https, ("NO_PROXY", "10.0.0.0/8")],
            None,
        );
        check("https://127.0.0.1:8443", &[https], None);
    }

    #[test]
    fn one_server_that_needs_the_proxy_is_enough() {
        let variables = [("HTTPS_PROXY", "s:1"), ("NO_PROXY", "inner")];
        let found = proxy(&["https://inner", RELAY], &variables);
        assert!(matches!(found, Ok(Some(_))));
    }

    #[test]
    fn the_password_is_never_shown() {
        let found = proxy(&[RELAY], &[("HTTPS_PROXY", "http://aoi:secret@s:1")]);
        assert_eq!(format!("{found:?}"), "Ok(Some(Proxy(s:1)))");
        for value in ["socks5://aoi:secret@s:1", "http://aoi:12/secret@s:1", "::"] {
            let error = proxy(&[RELAY], &[("HTTPS_PROXY", value)]).expect_err(value);
            let expected = "HTTPS_PROXY is ignored: expected http://host:port or https://host:port";
            assert_eq!(error.to_string(), expected);
        }
    }
}
