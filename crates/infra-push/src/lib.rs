//! Web Push: delivery (RFC 8030), encryption (RFC 8291) and the sender's signature (RFC 8292).
//!
//! A browser names the address, so this must never connect to a private one, and never follow a redirect.

mod destination;

use std::{
    collections::HashMap,
    error::Error,
    net::SocketAddr,
    sync::{Arc, Mutex, PoisonError},
    time::{Duration, SystemTime, UNIX_EPOCH},
};

use async_trait::async_trait;
use data_encoding::BASE64URL_NOPAD;
use kukuri_application::{
    browsers::{PushError, PushService},
    views::PushForm,
};
use p256::ecdsa::{Signature, SigningKey, signature::Signer as _};
use reqwest::{Response, StatusCode, header, redirect};
use serde_json::{Value, json};
use url::Url;
use web_push_native::Auth;

/// How long a push service keeps a message for a phone that is off.
const TTL: Duration = Duration::from_secs(24 * 60 * 60);

/// How long a signature is valid. RFC 8292 allows a day, and clocks differ.
const SIGNATURE_TTL: Duration = Duration::from_secs(12 * 60 * 60);

/// How long a signature is used again. Apple asks for no more than one an hour.
const SIGNATURE_REUSE: Duration = Duration::from_secs(60 * 60);

/// Stands in for a missing contact: some services refuse a signature that has none.
const NO_CONTACT: &str = "https://kukuri.invalid";

/// The longest word that is shown as a service's reason.
const REASON_BYTES_MAX: usize = 40;

/// How long a service may take, once its name is resolved.
const SEND_MAX: Duration = Duration::from_secs(10);

/// The `Topic` of the messages that replace each other (RFC 8030, section 5.4). It must be base64url.
const REPLACEABLE_TOPIC: &str = "overflow";

const ENDPOINT_BYTES_MAX: usize = 2_048;

/// Sends push messages in the name of one node.
pub struct WebPush {
    key: SigningKey,
    config: PushConfig,
    /// The header for each service's origin, and when it was signed.
    signatures: Mutex<HashMap<String, (SystemTime, String)>>,
}

/// How [`WebPush`] reaches push services.
pub struct PushConfig {
    /// Which certificate authorities it trusts.
    pub tls: Arc<rustls::ClientConfig>,
    /// The `https:` or `mailto:` address by which a push service knows the sender.
    pub contact: Option<String>,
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
        Self {
            key,
            config,
            signatures: Mutex::default(),
        }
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
        let auth = decode(&form.auth).and_then(|bytes| Auth::try_from(bytes).ok());
        let (key, auth) = key
            .zip(auth)
            .ok_or_else(|| refused("its keys are malformed"))?;
        Ok((url, key, auth))
    }

    fn authorization(&self, url: &Url, now: SystemTime) -> String {
        let mut signatures = self
            .signatures
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        let is_fresh = |at: SystemTime| {
            now.duration_since(at)
                .is_ok_and(|age| age < SIGNATURE_REUSE)
        };
        signatures.retain(|_, (at, _)| is_fresh(*at));
        let entry = signatures.entry(url.origin().ascii_serialization());
        let (_, header) = entry.or_insert_with_key(|origin| (now, self.sign(origin, now)));
        header.clone()
    }

    /// The `Authorization` header of RFC 8292: a JWT for the service's origin, and the key.
    fn sign(&self, origin: &str, now: SystemTime) -> String {
        let now = now.duration_since(UNIX_EPOCH);
        let claims = json!({
            "aud": origin,
            "exp": (now.unwrap_or_default() + SIGNATURE_TTL).as_secs(),
            "sub": self.config.contact.as_deref().unwrap_or(NO_CONTACT),
        });
        let parts = [json!({ "typ": "JWT", "alg": "ES256" }), claims];
        let parts = parts.map(|part| BASE64URL_NOPAD.encode(part.to_string().as_bytes()));
        let signed = parts.join(".");
        let signature: Signature = self.key.sign(signed.as_bytes());
        let signature = BASE64URL_NOPAD.encode(&signature.to_bytes());
        format!("vapid t={signed}.{signature}, k={}", self.public_key())
    }

    async fn post(
        &self,
        url: Url,
        addresses: &[SocketAddr],
        body: Vec<u8>,
        is_replaceable: bool,
    ) -> Result<(), PushError> {
        // The address is a secret of the browser.
        let failed = |error: reqwest::Error| unavailable(&error.without_url());
        let client = reqwest::Client::builder()
            .tls_backend_preconfigured(rustls::ClientConfig::clone(&self.config.tls))
            // Only the checked addresses: a second look-up, or a proxy's, could find others.
            .resolve_to_addrs(url.host_str().unwrap_or_default(), addresses)
            .no_proxy()
            .redirect(redirect::Policy::none())
            .build()
            .map_err(failed)?;
        let mut request = client
            .post(url.clone())
            .header(
                header::AUTHORIZATION,
                self.authorization(&url, SystemTime::now()),
            )
            .header(header::CONTENT_ENCODING, "aes128gcm")
            .header(header::CONTENT_TYPE, "application/octet-stream")
            .header("ttl", TTL.as_secs())
            .header("urgency", "high");
        if is_replaceable {
            request = request.header("topic", REPLACEABLE_TOPIC);
        }
        judge(request.body(body).send().await.map_err(failed)?).await
    }
}

async fn judge(mut response: Response) -> Result<(), PushError> {
    let status = response.status();
    let cause = format!("the push service answers {status}");
    if status.is_success() {
        return Ok(());
    }
    if matches!(status, StatusCode::NOT_FOUND | StatusCode::GONE) {
        return Err(PushError::Gone);
    }
    if status == StatusCode::TOO_MANY_REQUESTS || status.is_server_error() {
        // A date instead of seconds leaves the pause to the caller.
        let asked = response.headers().get(header::RETRY_AFTER);
        let secs = asked.and_then(|value| value.to_str().ok()?.parse().ok());
        let retry_after = secs.map(Duration::from_secs);
        return Err(PushError::Unavailable { cause, retry_after });
    }
    // The status is enough where the body is lost.
    let body = response.chunk().await.ok().flatten().unwrap_or_default();
    Err(PushError::Failed(match reason(&body) {
        Some(reason) => format!("{cause} ({reason})"),
        None => cause,
    }))
}

/// The word by which Apple explains a refusal, such as `BadJwtToken`. No other text of a service is shown.
fn reason(body: &[u8]) -> Option<String> {
    let body: Value = serde_json::from_slice(body).ok()?;
    let word = body["reason"].as_str()?;
    let is_word = word.bytes().all(|byte| byte.is_ascii_alphanumeric());
    (is_word && word.len() <= REASON_BYTES_MAX).then(|| word.to_owned())
}

fn unavailable(error: &(dyn Error + 'static)) -> PushError {
    let causes = std::iter::successors(Some(error), |cause| (*cause).source());
    let cause = causes.last().unwrap_or(error);
    PushError::Unavailable {
        cause: format!("the push service cannot be reached: {cause}"),
        retry_after: None,
    }
}

#[async_trait]
impl PushService for WebPush {
    fn public_key(&self) -> String {
        let point = self.key.verifying_key().to_sec1_point(false);
        BASE64URL_NOPAD.encode(point.as_bytes())
    }

    fn has_contact(&self) -> bool {
        self.config.contact.is_some()
    }

    fn check(&self, subscription: &PushForm) -> Result<(), PushError> {
        self.parse(subscription).map(drop)
    }

    async fn send(
        &self,
        subscription: &PushForm,
        message: Vec<u8>,
        is_replaceable: bool,
    ) -> Result<(), PushError> {
        let (url, key, auth) = self.parse(subscription)?;
        let body = web_push_native::encrypt(message, &key, &auth);
        let body = body.map_err(|error| PushError::Failed(error.to_string()))?;
        // The system ends a look-up by itself. Under our limit, a slow name server would fail every attempt.
        let addresses = destination::resolve(&url, self.config.allows_loopback).await?;
        let posting = self.post(url, &addresses, body, is_replaceable);
        let sent = tokio::time::timeout(SEND_MAX, posting).await;
        sent.map_err(|elapsed| unavailable(&elapsed))?
    }
}
