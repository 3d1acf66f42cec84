//! Tries the public address as a phone would, for `doctor`.

use std::{error::Error as _, time::Duration};

use reqwest::header;
use tokio::net::lookup_host;
use url::Url;

/// Answers with a number that tells this server from every other.
pub(crate) const PATH: &str = "/api/instance";

/// How long the server may take, once its name is resolved.
const PROBE_MAX: Duration = Duration::from_secs(5);

/// What answers at the public address.
#[derive(PartialEq, Eq)]
pub(crate) enum Found {
    ThisServer,
    /// A proxy that asks for a password.
    Password,
}

/// Checks that the server at `url` is this instance. The error says what happened instead.
pub(crate) async fn leads_to(
    url: &Url,
    instance: &str,
    tls: &rustls::ClientConfig,
) -> Result<Found, String> {
    let mut builder = reqwest::Client::builder();
    if let Some(name) = url.domain() {
        // A silent name server alone would use up the limit. Port 0 stands for that of the URL.
        let found = lookup_host((name, 0)).await;
        let addresses = Vec::from_iter(found.map_err(|error| error.to_string())?);
        builder = builder.resolve_to_addrs(name, &addresses);
    }
    let client = builder
        .tls_backend_preconfigured(tls.clone())
        .no_proxy()
        .redirect(reqwest::redirect::Policy::none())
        .timeout(PROBE_MAX)
        .build();
    let origin = url.origin().ascii_serialization();
    let url = url.join(PATH).map_err(|error| error.to_string())?;
    let request = client.map_err(root_cause)?.get(url);
    let sent = request.header(header::ORIGIN, origin).send().await;
    let mut response = sent.map_err(root_cause)?;
    if response.headers().contains_key(header::WWW_AUTHENTICATE) {
        return Ok(Found::Password);
    }
    if !response.status().is_success() {
        return Err(format!("it answers {}", response.status()));
    }
    let mut body = Vec::new();
    while body.len() <= instance.len()
        && let Some(chunk) = response.chunk().await.map_err(root_cause)?
    {
        body.extend(chunk);
    }
    if body == instance.as_bytes() {
        Ok(Found::ThisServer)
    } else {
        Err("another server answers there".to_owned())
    }
}

pub(crate) fn root_cause(error: reqwest::Error) -> String {
    let causes = std::iter::successors(error.source(), |cause| (*cause).source());
    causes
        .last()
        .map_or_else(|| error.to_string(), ToString::to_string)
}
