//! Web Push: delivery (RFC 8030), encryption (RFC 8291) and the sender's signature (RFC 8292).
//!
//! A browser names the address, so this must never connect to a private one, and never follow a redirect.

mod destination;

use std::{
    sync::Arc,
    time::{Duration, SystemTime, UNIX_EPOCH},
};

use async_trait::async_trait;
use data_encoding::BASE64URL_NOPAD;
use kukuri_application::{
    browsers::{PushError, PushService},
    views::PushForm,
};
use p256::ecdsa::{Signature, SigningKey, signature::Signer as _};
use reqwest::{StatusCode, header, redirect};
use serde_json::json;
use url::Url;
use web_push_native::Auth;

/// How long a push service keeps a message for a phone that is off.
const TTL: Duration = Duration::from_secs(24 * 60 * 60);

/// How long a signature is valid. RFC 8292 allows a day, and clocks differ.
const SIGNATURE_TTL: Duration = Duration::from_secs(12 * 60 * 60);

const SEND_MAX: Duration = Duration::from_secs(10);

const ENDPOINT_BYTES_MAX: usize = 2_048;

/// Sends push messages in the name of one node.
pub struct WebPush {
    key: SigningKey,
    config: PushConfig,
}

/// How [`WebPush`] reaches push services.
pub struct PushConfig {
    /// Which certificate authorities it trusts.
    pub tls: Arc<rustls::ClientConfig>,
    /// The `https:` address by which a push service knows the sender.
    pub contact: String,
    /// Whether a service on this machine is allowed, also without TLS. For tests.
    pub allows_loopback: bool,
}

impl WebPush {
    /// Derives the signing key from a secret of the device, so that subscriptions outlive a restart.
    pub fn new(secret: &[u8; 32], config: PushConfig) -> Self {
        let mut hasher = blake3::Hasher::new_derive_key("kukuri 2026-12 web push key");
        let mut candidates = hasher.update(secret).finalize_xof();
        let key = loop {
            let mut bytes = [0; 32];
            candidates.fill(&mut bytes);
            // One in 2^32 is no key of the curve.
            if let Ok(key) = SigningKey::from_slice(&bytes) {
                break key;
            }
        };
        Self { key, config }
    }

    fn parse(&self, form: &PushForm) -> Result<(Url, p256::PublicKey, Auth), PushError> {
        let refused = |why: &str| PushError::Refused(why.to_owned());
        if form.endpoint.len() > ENDPOINT_BYTES_MAX {
            return Err(refused("its address is too long"));
        }
        let url = Url::parse(&form.endpoint).map_err(|_| refused("its address is no URL"))?;
        destination::check(&url, self.config.allows_loopback)?;
        // The decoder's reasons add nothing to the refusal below.
        let decode = |text: &str| {
            BASE64URL_NOPAD
                .decode(text.trim_end_matches('=').as_bytes())
                .ok()
        };
        let key = decode(&form.p256dh).and_then(|key| p256::PublicKey::from_sec1_bytes(&key).ok());
        let auth = decode(&form.auth).and_then(Auth::from_exact_iter);
        let (key, auth) = key
            .zip(auth)
            .ok_or_else(|| refused("its keys are malformed"))?;
        Ok((url, key, auth))
    }

    /// The `Authorization` header of RFC 8292: a JWT for the service's origin, and the key.
    fn authorization(&self, url: &Url) -> String {
        let now = SystemTime::now().duration_since(UNIX_EPOCH);
        let claims = json!({
            "aud": url.origin().ascii_serialization(),
            "exp": (now.unwrap_or_default() + SIGNATURE_TTL).as_secs(),
            "sub": self.config.contact,
        });
        let parts = [json!({ "typ": "JWT", "alg": "ES256" }), claims];
        let parts = parts.map(|part| BASE64URL_NOPAD.encode(part.to_string().as_bytes()));
        let signed = parts.join(".");
        let signature: Signature = self.key.sign(signed.as_bytes());
        let signature = BASE64URL_NOPAD.encode(&signature.to_bytes());
        format!("vapid t={signed}.{signature}, k={}", self.public_key())
    }

    async fn post(&self, url: Url, body: Vec<u8>) -> Result<StatusCode, PushError> {
        // The address is a secret of the browser.
        let failed =
            |error: reqwest::Error| PushError::Failed(format!("{:?}", error.without_url()));
        let addresses = destination::resolve(&url, self.config.allows_loopback).await?;
        let client = reqwest::Client::builder()
            .tls_backend_preconfigured(rustls::ClientConfig::clone(&self.config.tls))
            // Only the checked addresses: a second look-up, or a proxy's, could find others.
            .resolve_to_addrs(url.host_str().unwrap_or_default(), &addresses)
            .no_proxy()
            .redirect(redirect::Policy::none())
            .build()
            .map_err(failed)?;
        let request = client
            .post(url.clone())
            .header(header::AUTHORIZATION, self.authorization(&url))
            .header(header::CONTENT_ENCODING, "aes128gcm")
            .header(header::CONTENT_TYPE, "application/octet-stream")
            .header("ttl", TTL.as_secs())
            .header("urgency", "high");
        Ok(request.body(body).send().await.map_err(failed)?.status())
    }
}

#[async_trait]
impl PushService for WebPush {
    fn public_key(&self) -> String {
        let point = self.key.verifying_key().to_encoded_point(false);
        BASE64URL_NOPAD.encode(point.as_bytes())
    }

    fn check(&self, subscription: &PushForm) -> Result<(), PushError> {
        self.parse(subscription).map(drop)
    }

    async fn send(&self, subscription: &PushForm, message: Vec<u8>) -> Result<(), PushError> {
        let (url, key, auth) = self.parse(subscription)?;
        let body = web_push_native::encrypt(message, &key, &auth);
        let body = body.map_err(|error| PushError::Failed(error.to_string()))?;
        let status = tokio::time::timeout(SEND_MAX, self.post(url, body)).await;
        match status
            .map_err(|_| PushError::Failed("the push service does not answer".to_owned()))??
        {
            status if status.is_success() => Ok(()),
            StatusCode::NOT_FOUND | StatusCode::GONE => Err(PushError::Gone),
            status => Err(PushError::Failed(format!(
                "the push service answers {status}"
            ))),
        }
    }
}
