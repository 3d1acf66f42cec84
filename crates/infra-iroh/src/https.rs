//! How a node reaches relays and pkarr relays: the name servers, the proxy and the trusted CAs.
//!
//! Owns all three, for the endpoint and for the probes of `doctor` alike. Must never ask a name
//! server that the system does not name.

mod authorities;
mod proxy;

use iroh::{dns::DnsResolver, tls::CaTlsConfig};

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
}

/// The system's name servers only. iroh's default falls back to public ones when they fail.
pub(crate) fn dns_resolver() -> DnsResolver {
    let builder = DnsResolver::builder().with_system_defaults();
    builder.disable_fallback().build()
}
