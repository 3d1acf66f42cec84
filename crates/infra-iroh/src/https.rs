//! How a node reaches relays and pkarr relays: the proxy and the trusted CAs.
//!
//! Owns both, for the endpoint and for the probes of `doctor` alike.

mod authorities;
mod proxy;

use iroh::{RelayUrl, tls::CaTlsConfig};

pub use authorities::{CaFileError, CertificateAuthorities};
pub use proxy::{Proxy, ProxyError};

/// The way to HTTP and HTTPS servers.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct HttpsConfig {
    /// The proxy for all of them.
    pub proxy: Option<Proxy>,
    /// Trusted in addition to Mozilla's list, which is built in.
    pub authorities: CertificateAuthorities,
}

impl HttpsConfig {
    /// The TLS settings for another HTTP client that is to trust the same authorities.
    ///
    /// # Errors
    /// When an authority's certificate is unusable.
    pub fn client_tls(&self) -> std::io::Result<rustls::ClientConfig> {
        self.tls()
            .client_config(iroh_relay::tls::default_provider())
    }

    pub(crate) fn tls(&self) -> CaTlsConfig {
        CaTlsConfig::embedded().with_extra_roots(self.authorities.certificates())
    }

    /// `host:port` to which a node connects for this server: the proxy, or else the server itself.
    pub(crate) fn first_hop(&self, server: &RelayUrl) -> Option<String> {
        let proxy = self.proxy.as_ref().map(ToString::to_string);
        proxy.or_else(|| target_of(server))
    }
}

/// `host:port` of a server.
pub(crate) fn target_of(url: &RelayUrl) -> Option<String> {
    let host = url.host_str()?.trim_end_matches('.');
    Some(format!("{host}:{}", url.port_or_known_default()?))
}
