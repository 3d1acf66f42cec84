//! The proxy and the certificate authorities of a node, from its settings and the environment.
//!
//! Owns that a node, a pairing and `doctor` use the same ones. Must never keep a node from starting
//! because of a variable that was set for other programs.

use kukuri_application::{catalogue::findings::Finding, views::CheckResult};
use kukuri_infra_iroh::{
    https::{CertificateAuthorities, HttpsConfig, Proxy, ProxyError},
    probe,
};
use kukuri_node::{
    Failure, Settings,
    config::{ConfigError, NetworkMode},
};

/// Reads the certificates and the proxy's variables. An unusable proxy is logged and left out.
///
/// # Errors
/// [`Code::Config`](kukuri_node::Code::Config) if `network.ca_file` cannot be used.
pub(crate) async fn config(settings: &Settings) -> Result<HttpsConfig, Failure> {
    let proxy = proxy(settings).unwrap_or_else(|error| {
        tracing::warn!("{error}");
        None
    });
    let file = settings.network.ca_file.clone();
    let uses_tls = uses_tls(settings, proxy.as_ref());
    let read = tokio::task::spawn_blocking(move || {
        let mut authorities = match file {
            Some(path) => {
                CertificateAuthorities::from_file(&path).map_err(|error| ConfigError::Value {
                    key: "network.ca_file".to_owned(),
                    origin: path.display().to_string(),
                    problem: error.to_string(),
                })?
            }
            None => CertificateAuthorities::default(),
        };
        if uses_tls {
            authorities.add_system();
        }
        Ok::<_, ConfigError>(authorities)
    });
    let read = read.await;
    let authorities = read.map_err(Failure::unexpected)??;
    Ok(HttpsConfig { proxy, authorities })
}

/// Whether the settings name a server with TLS. Only then does [`config`] read the system's certificates.
pub(crate) fn uses_tls(settings: &Settings, proxy: Option<&Proxy>) -> bool {
    !servers(settings).iter().all(|url| url.starts_with("http:"))
        || proxy.is_some()
        || settings.web.public_url.is_some()
        || settings.web.app_url.is_some()
}

/// The proxy that the environment names for the node's servers.
pub(crate) fn proxy(settings: &Settings) -> Result<Option<Proxy>, ProxyError> {
    Proxy::for_servers(&servers(settings), read_variable)
}

/// A value that is no Unicode still says that the user wants a proxy.
pub(crate) fn read_variable(name: &str) -> Option<String> {
    Some(std::env::var_os(name)?.to_string_lossy().into_owned())
}

/// What goes past the proxy, if the environment names one. Only one that cannot be used is a fault.
pub(crate) fn find_bypass(
    settings: &Settings,
    variable: impl Fn(&str) -> Option<String>,
) -> Option<(CheckResult, Finding)> {
    let (name, is_usable) = Proxy::find_variable(&variable)?;
    let servers = servers(settings);
    let is_proxied = matches!(Proxy::for_servers(&servers, &variable), Ok(Some(_)));
    let finding = Finding::ProxyBypassed {
        variable: name.to_owned(),
        is_usable,
        by_dht: settings.dht_enabled(),
        by_relays: !servers.is_empty() && !is_proxied,
        by_mailboxes: settings.network.mode != NetworkMode::Lan
            && name.eq_ignore_ascii_case("http_proxy"),
    };
    let result = if is_usable {
        CheckResult::Ok
    } else {
        CheckResult::Warn
    };
    Some((result, finding))
}

/// URLs of the configured relays, or of the public ones.
pub(crate) fn relay_urls(settings: &Settings) -> Vec<String> {
    match settings.network.relays.as_slice() {
        [] => probe::default_relay_urls(),
        configured => configured.to_vec(),
    }
}

/// URLs of the relays and pkarr relays that the node uses.
fn servers(settings: &Settings) -> Vec<String> {
    let mut urls = match settings.network.mode {
        NetworkMode::Internet => relay_urls(settings),
        NetworkMode::Serverless | NetworkMode::Lan => Vec::new(),
    };
    urls.extend_from_slice(&settings.network.pkarr_relays);
    urls
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_bad_ca_file_is_an_error_of_the_configuration() {
        let file = tempfile::NamedTempFile::new().expect("a temporary file");
        let sources = kukuri_node::config::ConfigSources {
            flags: vec![format!("network.ca_file={}", file.path().display())],
            ..Default::default()
        };
        let settings = kukuri_node::config::load(&sources).expect("valid");
        let failure = config(&settings).await.expect_err("the file is empty");
        assert_eq!(failure.code, kukuri_node::Code::Config);
        let message = failure.in_one_line();
        let path = file.path().display();
        let expected = format!("`network.ca_file` ({path}): the file has no certificate");
        assert!(message.starts_with(&expected), "{message}");
    }

    #[test]
    fn what_goes_past_a_proxy_is_named_in_every_mode() {
        for (mode, variable, value, expected) in [
            (
                "internet",
                "ALL_PROXY",
                "socks5h://p:1",
                "members, the DHT, relays. kukuri can use only",
            ),
            (
                "serverless",
                "ALL_PROXY",
                "socks5h://p:1",
                "members, the DHT. kukuri can use only",
            ),
            ("internet", "HTTPS_PROXY", "p:1", "members, the DHT$"),
            (
                "internet",
                "http_proxy",
                "p:1",
                "members, the DHT, relays, mailbox servers$",
            ),
            ("lan", "http_proxy", "p:1", "members$"),
        ] {
            let sources = kukuri_node::config::ConfigSources {
                flags: vec![format!("network.mode={mode}")],
                ..Default::default()
            };
            let settings = kukuri_node::config::load(&sources).expect("valid");
            assert_eq!(find_bypass(&settings, |_| None), None);
            let found = find_bypass(&settings, |name| {
                (name == variable).then(|| value.to_owned())
            });
            let (_, finding) = found.expect("a proxy is set");
            assert!(format!("{finding}$").contains(expected), "{finding}");
        }
    }
}
