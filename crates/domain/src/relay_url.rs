//! The URL of a Nostr relay, and the entry by which a member proposes some.
//!
//! A URL is another person's input. It has one spelling, in ASCII and without a user name, query or fragment,
//! so that a screen shows the host that is dialled.

use std::{fmt, net::Ipv6Addr, str::FromStr};

use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::limits::{PROPOSED_RELAYS_MAX, RELAY_URL_BYTES_MAX};

/// The key of the entry that proposes relays. Its value is a JSON list of URLs.
pub const PROPOSAL_KEY: &str = ".kukuri/mailbox";

const SECURE: &str = "wss://";
const PLAIN: &str = "ws://";

/// The URL of a Nostr relay. Its path may be a secret, so `Debug` shows only the host.
#[derive(
    derive_more::Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[debug("RelayUrl({})", self.host())]
#[serde(try_from = "String", into = "String")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(type = "string"))]
pub struct RelayUrl(String);

/// Why a text is not the URL of a relay.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[error("this is not the address of a relay, such as wss://relay.example")]
pub struct RelayUrlError;

/// Reads the value of [`PROPOSAL_KEY`]. Anything but a short list of URLs proposes nothing.
pub fn read_proposal(value: &[u8]) -> Vec<RelayUrl> {
    let relays: Vec<RelayUrl> = serde_json::from_slice(value).unwrap_or_default();
    if relays.len() <= PROPOSED_RELAYS_MAX {
        relays
    } else {
        Vec::new()
    }
}

impl RelayUrl {
    /// The whole URL.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Whether it uses TLS.
    pub fn is_secure(&self) -> bool {
        self.0.starts_with(SECURE)
    }

    /// The host, with the port unless that is the usual one.
    pub fn host(&self) -> &str {
        self.0.split('/').nth(2).unwrap_or_default()
    }
}

impl FromStr for RelayUrl {
    type Err = RelayUrlError;

    /// Reads a URL with the scheme `wss` or `ws`. Without a scheme it is `wss`.
    fn from_str(text: &str) -> Result<Self, RelayUrlError> {
        let text = text.trim();
        let (scheme, rest) = text.split_once("://").unwrap_or(("wss", text));
        let (scheme, usual_port) = match scheme.to_ascii_lowercase().as_str() {
            "wss" => (SECURE, 443),
            "ws" => (PLAIN, 80),
            _ => return Err(RelayUrlError),
        };
        let (authority, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
        let (host, port) = match authority.rsplit_once(':') {
            Some((host, port)) if !port.ends_with(']') => {
                (host, port.parse::<u16>().map_err(|_| RelayUrlError)?)
            }
            _ => (authority, usual_port),
        };
        let is_path = |c: char| c.is_ascii_alphanumeric() || "/-._~".contains(c);
        if !is_host(host) || !path.chars().all(is_path) {
            return Err(RelayUrlError);
        }
        let mut url = format!("{scheme}{}", host.to_ascii_lowercase());
        if port != usual_port {
            url = format!("{url}:{port}");
        }
        if path != "/" {
            url.push_str(path);
        }
        if url.len() > RELAY_URL_BYTES_MAX {
            return Err(RelayUrlError);
        }
        Ok(Self(url))
    }
}

/// Whether it is an IP address, or a name of letters, digits and hyphens.
fn is_host(host: &str) -> bool {
    if let Some(ip) = host.strip_prefix('[').and_then(|ip| ip.strip_suffix(']')) {
        return ip.parse::<Ipv6Addr>().is_ok();
    }
    host.split('.').all(|label| {
        label.starts_with(|c: char| c.is_ascii_alphanumeric())
            && label.chars().all(|c| c.is_ascii_alphanumeric() || c == '-')
    })
}

impl TryFrom<String> for RelayUrl {
    type Error = RelayUrlError;

    fn try_from(text: String) -> Result<Self, RelayUrlError> {
        text.parse()
    }
}

impl From<RelayUrl> for String {
    fn from(url: RelayUrl) -> Self {
        url.0
    }
}

impl fmt::Display for RelayUrl {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::patterns::matching;

    #[test]
    fn a_url_has_one_spelling() {
        for (typed, url, host) in [
            ("one.example", "wss://one.example", "one.example"),
            (
                " WSS://One.Example:443/ ",
                "wss://one.example",
                "one.example",
            ),
            (
                "wss://a.example:8443/Key_1",
                "wss://a.example:8443/Key_1",
                "a.example:8443",
            ),
            ("ws://127.0.0.1:80", "ws://127.0.0.1", "127.0.0.1"),
            ("ws://[::1]:7", "ws://[::1]:7", "[::1]:7"),
            ("wss://[::1]", "wss://[::1]", "[::1]"),
        ] {
            let parsed: RelayUrl = typed.parse().expect(typed);
            assert_eq!((parsed.as_str(), parsed.host()), (url, host));
        }
    }

    #[test]
    fn a_url_that_could_mislead_is_refused() {
        let long = format!("wss://a.example/{}", "x".repeat(RELAY_URL_BYTES_MAX));
        for typed in [
            "",
            "https://one.example",
            "wss://good.example@evil.example",
            "wss://good.example\\.evil.example",
            "wss://оne.example",
            "wss://one.example/?x",
            "wss://one.example/\u{1b}[2J",
            "wss://one.example:70000",
            "wss://-o",
            &long,
        ] {
            assert_eq!(typed.parse::<RelayUrl>(), Err(RelayUrlError), "{typed}");
        }
    }

    #[test]
    fn only_a_short_list_of_urls_is_a_proposal() {
        let count = |value: &str| read_proposal(value.as_bytes()).len();
        assert_eq!(count(r#"["wss://a.example","b.example"]"#), 2);
        assert_eq!(count(r#"["a","b","c","d"]"#), 0);
        assert_eq!(count(r#"["wss://a.example","no url"]"#), 0);
        assert_eq!(count("wss://a.example"), 0);
    }

    proptest! {
        #[test]
        fn parser_reads_its_own_urls(text in matching(r"(wss?://)?[a-cA0-9.:/\[\]@-]{0,20}")) {
            if let Ok(url) = text.parse::<RelayUrl>() {
                prop_assert_eq!(url.as_str().parse(), Ok(url.clone()));
                prop_assert!(!url.host().is_empty());
            }
        }
    }
}
