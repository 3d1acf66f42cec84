//! Addresses, URLs and sizes in the forms that people type.

use std::net::{AddrParseError, SocketAddr};

use bytesize::ByteSize;
use kukuri_domain::{
    mailbox::{FileServerUrl, RelayUrl},
    peer::PeerSpec,
};
use url::Url;

/// A server that may have a private address, or lack TLS.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum AllowedServer {
    /// A Nostr relay.
    Relay(RelayUrl),
    /// A file server.
    Files(FileServerUrl),
}

/// Parses `ip:port`. `4880`, `:4880` and `localhost:4880` mean that port of the loopback.
///
/// # Errors
/// For any other text; no name is resolved.
pub fn parse_address(text: &str) -> Result<SocketAddr, AddrParseError> {
    with_loopback(text).parse()
}

/// Rewrites the short forms of a loopback address as `127.0.0.1:port`, and leaves other text alone.
fn with_loopback(text: &str) -> String {
    let text = text.trim();
    let (host, port) = text.rsplit_once(':').unwrap_or(("", text));
    let is_loopback = host.is_empty() || host.eq_ignore_ascii_case("localhost");
    match port.parse::<u16>() {
        Ok(port) if is_loopback => format!("127.0.0.1:{port}"),
        _ => text.to_owned(),
    }
}

/// Parses a whole number of bytes, or a number with a unit: `5 GiB`, `1.5GB`.
pub(super) fn parse_size(text: &str) -> Option<u64> {
    let text = text.trim();
    // The caller's message shows the text and the forms.
    let bytes = text.parse::<ByteSize>().ok()?.as_u64();
    // A fraction without a unit is a slip. Rounded to zero, it would lift the ceiling.
    let has_unit = text.ends_with(char::is_alphabetic);
    (!text.contains('.') || has_unit && bytes > 0).then_some(bytes)
}

pub(super) fn parse_socket(text: &str) -> Result<SocketAddr, String> {
    parse_address(text)
        .map_err(|error| format!("'{text}': {error} (expected ip:port, for example 0.0.0.0:4433)"))
}

pub(super) fn is_https(url: &Url) -> bool {
    url.scheme() == "https"
}

/// Browsers run a service worker without TLS only from their own machine.
pub(super) fn allows_service_worker(url: &Url) -> bool {
    is_https(url)
        || url.scheme() == "http" && matches!(url.host_str(), Some("localhost" | "127.0.0.1"))
}

pub(super) fn parse_url(text: &str) -> Result<String, String> {
    let is_web = |url: &Url| matches!(url.scheme(), "http" | "https") && url.has_host();
    // What else is wrong with it does not matter: it is shown whole.
    match Url::parse(text).ok().filter(is_web) {
        Some(_) => Ok(text.to_owned()),
        None => Err(format!(
            "'{text}' is not a URL: expected https://host or http://host"
        )),
    }
}

/// Drops a folder from a relay's URL. kukuri has always ignored it, but iroh would look for the relay in there.
pub(super) fn parse_url_without_folder(text: &str) -> Result<String, String> {
    match Url::parse(&parse_url(text)?) {
        Ok(mut url) if url.path().matches('/').count() > 1 => {
            url.set_path("/");
            Ok(url.into())
        }
        _ => Ok(text.to_owned()),
    }
}

/// The message shows only the start of the text: a path may be a secret, and reports quote such messages.
pub(super) fn parse_relay(text: &str) -> Result<RelayUrl, String> {
    text.parse().map_err(|error| name_host(text, error))
}

pub(super) fn parse_file_server(text: &str) -> Result<FileServerUrl, String> {
    text.parse().map_err(|error| name_host(text, error))
}

/// Reads a URL with `http:` or `https:` as a file server, and any other as a relay.
pub(super) fn parse_allowed(text: &str) -> Result<AllowedServer, String> {
    let scheme = text.trim().split_once("://").map(|(scheme, _)| scheme);
    match scheme.map(str::to_ascii_lowercase).as_deref() {
        Some("http" | "https") => parse_file_server(text).map(AllowedServer::Files),
        _ => parse_relay(text).map(AllowedServer::Relay),
    }
}

/// Says which URL is wrong, without its path.
fn name_host(text: &str, error: impl std::fmt::Display) -> String {
    let rest = text.split_once("://").map_or(text, |(_, rest)| rest);
    let host = rest.split(['/', '?', '#']).next().unwrap_or_default();
    format!("the item with '{host}': {error}")
}

pub(super) fn parse_peer(text: &str) -> Result<PeerSpec, String> {
    let whole = text.split_once('@').map(|(id, addresses)| {
        let addresses: Vec<String> = addresses.split('+').map(with_loopback).collect();
        format!("{id}@{}", addresses.join("+"))
    });
    let peer = whole.as_deref().unwrap_or(text).parse::<PeerSpec>();
    peer.map_err(|error| format!("'{text}': {error} (expected <endpoint id>@ip:port)"))
}

pub(super) fn parse_host_port(text: &str) -> Result<String, String> {
    let text = with_loopback(text);
    let port = text.rsplit_once(':').filter(|(host, _)| !host.is_empty());
    // What is no port is refused below, with the whole text.
    match port.and_then(|(_, port)| port.parse::<u16>().ok()) {
        Some(port) if port > 0 => Ok(text),
        _ => Err(format!("'{text}' is not an address: expected host:port")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    proptest::proptest! {
        #[test]
        fn parser_any_text_is_a_value_or_refused(text in ".*|[0-9.: ]{0,30}[KMGi]{0,2}B?", port: u16) {
            let _read = (parse_size(&text), parse_address(&text));
            let loopback = SocketAddr::from(([127, 0, 0, 1], port));
            proptest::prop_assert_eq!(parse_address(&port.to_string()), Ok(loopback));
        }
    }
}
