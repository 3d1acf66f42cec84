//! Requests to Blossom servers over HTTP (BUD-01, 02, 11 and 12), for the files of mailboxes.
//!
//! A server can redirect a download anywhere, so each hop is checked like a relay's URL. Must never send a token after
//! a redirect, nor read more of an answer than the part's length. The path of a URL may be a secret: no error and no
//! line of the log has it.

mod clients;
mod progress;

use std::{
    collections::BTreeMap,
    io,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::{Duration, UNIX_EPOCH},
};

use async_trait::async_trait;
use bytes::Bytes;
use data_encoding::BASE64URL_NOPAD;
use kukuri_domain::{
    UnixMs,
    event::Draft,
    file::Sha256Hash,
    mailbox::{FileServerUrl, TokenVerb},
};
use kukuri_ports::{Clock, FileServers, Identity, RelayError};
use reqwest::{Method, Response, StatusCode, header};
use url::Url;

use crate::{clients::Clients, progress::Progress};

/// The most redirects that a download follows.
const REDIRECTS_MAX: usize = 2;

/// How far a token is dated back, in milliseconds, because servers refuse one from their future.
const TOKEN_AGE_MS: u64 = 5_000;

/// Loads the settings of TLS. It may block.
pub type LoadTls = Arc<dyn Fn() -> io::Result<rustls::ClientConfig> + Send + Sync>;

/// Finds the HTTP proxy for an `https:` URL.
pub type FindProxy = Box<dyn Fn(&Url) -> Result<Option<Url>, UnusableProxy> + Send + Sync>;

/// The user wants a proxy of a kind that this adapter cannot use.
#[derive(Debug, Clone, Copy)]
pub struct UnusableProxy;

/// Which servers [`BlossomServers`] may contact, and how it reaches them.
pub struct BlossomConfig {
    /// Whether it contacts any.
    pub is_enabled: bool,
    /// The servers that may have a private address, lack TLS, or be dialled past an unusable proxy.
    pub allowed: Vec<FileServerUrl>,
    /// Called at the first request.
    pub load_tls: LoadTls,
    /// Called for each host with TLS. A server without TLS is dialled directly.
    pub find_proxy: FindProxy,
    /// How long a request may take.
    pub patience: Patience,
}

/// The times after which a request fails.
#[derive(Debug, Clone, Copy)]
pub struct Patience {
    /// The longest time without progress.
    pub silence: Duration,
    /// The longest time in all.
    pub request: Duration,
}

impl Default for Patience {
    fn default() -> Self {
        Self {
            silence: Duration::from_secs(30),
            request: Duration::from_secs(5 * 60),
        }
    }
}

/// Reaches Blossom servers. Until the first request it reads no file and starts no task.
pub struct BlossomServers {
    clients: Clients,
    patience: Patience,
    clock: Arc<dyn Clock>,
    /// How far each server's clock was ahead at its last answer to a token, in milliseconds.
    offsets_ms: Mutex<BTreeMap<FileServerUrl, i64>>,
}

impl BlossomServers {
    /// Creates the adapter. `clock` dates the tokens.
    pub fn new(config: BlossomConfig, clock: Arc<dyn Clock>) -> Self {
        Self {
            patience: config.patience,
            clients: Clients::new(config),
            clock,
            offsets_ms: Mutex::default(),
        }
    }

    /// Sends `GET` or `HEAD`, and follows redirects. Returns `None` if the server does not have the part.
    async fn read(
        &self,
        method: Method,
        server: &FileServerUrl,
        hash: Sha256Hash,
    ) -> Result<Option<Response>, RelayError> {
        let mut url = join(server, &hash.to_string())?;
        for _ in 0..=REDIRECTS_MAX {
            let client = self.clients.find(&url).await?;
            let request = client.request(method.clone(), url.clone());
            let response = request.send().await.map_err(request_failed)?;
            let status = response.status();
            let location = read_header(&response, header::LOCATION.as_str());
            match location.filter(|_| status.is_redirection()) {
                Some(location) => {
                    url = url
                        .join(&location)
                        .map_err(|it| RelayError::from_cause(&it))?
                }
                None if status.is_success() => return Ok(Some(response)),
                None if is_missing(status) => return Ok(None),
                None => return Err(classify(&response)),
            }
        }
        Err(RelayError::from_refusal("too many redirects"))
    }

    /// Sends `PUT` with a part, or `DELETE` without one. If the server refuses the token and its clock turns out to
    /// differ, it sends the request once more with the server's time.
    async fn write(
        &self,
        server: &FileServerUrl,
        hash: Sha256Hash,
        part: Option<Bytes>,
        owner: &dyn Identity,
        progress: &Progress,
    ) -> Result<Response, RelayError> {
        let (verb, method, url) = match part {
            Some(_) => (TokenVerb::Upload, Method::PUT, join(server, "upload")?),
            None => {
                let url = join(server, &hash.to_string())?;
                (TokenVerb::Delete, Method::DELETE, url)
            }
        };
        let client = self.clients.find(&url).await?;
        let mut may_repeat = true;
        loop {
            let offset_ms = lock(&self.offsets_ms).get(server).copied().unwrap_or(0);
            let now = self.clock.now().unix.0.saturating_add_signed(offset_ms);
            let at = UnixMs(now.saturating_sub(TOKEN_AGE_MS));
            let token = owner.sign(Draft::file_server_token(verb, hash, at)).await;
            let token = token
                .map_err(|error| RelayError::from_cause(&error))?
                .to_json();
            let token = format!("Nostr {}", BASE64URL_NOPAD.encode(token.as_bytes()));
            let mut request = client.request(method.clone(), url.clone());
            request = request.header(header::AUTHORIZATION, token);
            if let Some(part) = part.clone() {
                request = request
                    .header(header::CONTENT_TYPE, "application/octet-stream")
                    .header(header::CONTENT_LENGTH, part.len())
                    .header("x-sha-256", hash.to_string())
                    .body(progress.track_body(part));
            }
            let response = request.send().await.map_err(request_failed)?;
            progress.record();
            let was_misdated = self
                .record_date(server, &response)
                .is_some_and(|new_ms| new_ms.abs_diff(offset_ms) > TOKEN_AGE_MS - 1_000);
            let is_refused = matches!(response.status().as_u16(), 400 | 401 | 403);
            if !(is_refused && was_misdated && may_repeat) {
                return Ok(response);
            }
            may_repeat = false;
        }
    }

    /// Stores how far the server's clock is ahead, and returns that. `None` if the answer has no date.
    fn record_date(&self, server: &FileServerUrl, response: &Response) -> Option<i64> {
        let date = read_header(response, header::DATE.as_str())?;
        let date = httpdate::parse_http_date(&date).ok()?;
        let date_ms = u64::try_from(date.duration_since(UNIX_EPOCH).ok()?.as_millis()).ok()?;
        let offset_ms = date_ms.checked_signed_diff(self.clock.now().unix.0)?;
        lock(&self.offsets_ms).insert(server.clone(), offset_ms);
        Some(offset_ms)
    }

    /// Runs a request within the time limits.
    async fn run<T>(
        &self,
        server: &FileServerUrl,
        progress: &Progress,
        request: impl Future<Output = Result<T, RelayError>>,
    ) -> Result<T, RelayError> {
        let result = tokio::select! {
            result = request => result,
            () = progress.wait_for_stall(self.patience) => Err(RelayError::Silent),
        };
        if let Err(error) = &result {
            tracing::debug!(host = server.host(), %error, "a request to a file server has failed");
            // The network may have changed, so look the names up again.
            self.clients.forget_all();
        }
        result
    }
}

#[async_trait]
impl FileServers for BlossomServers {
    async fn put(
        &self,
        server: &FileServerUrl,
        hash: Sha256Hash,
        part: Bytes,
        owner: &dyn Identity,
    ) -> Result<(), RelayError> {
        let progress = Progress::start();
        let request = async {
            let response = self.write(server, hash, Some(part), owner, &progress);
            let response = response.await?;
            if response.status().is_success() {
                return Ok(());
            }
            Err(classify(&response))
        };
        self.run(server, &progress, request).await
    }

    async fn get(
        &self,
        server: &FileServerUrl,
        hash: Sha256Hash,
        len_max: usize,
    ) -> Result<Option<Bytes>, RelayError> {
        let progress = Progress::start();
        let request = async {
            let Some(mut response) = self.read(Method::GET, server, hash).await? else {
                return Ok(None);
            };
            let mut part = Vec::with_capacity(len_max);
            while let Some(chunk) = response.chunk().await.map_err(request_failed)? {
                if part.len() + chunk.len() > len_max {
                    return Err(RelayError::Flooding);
                }
                part.extend_from_slice(&chunk);
                progress.record();
            }
            Ok(Some(part.into()))
        };
        self.run(server, &progress, request).await
    }

    async fn has(
        &self,
        server: &FileServerUrl,
        hash: Sha256Hash,
        len: usize,
    ) -> Result<bool, RelayError> {
        let request = async {
            let response = self.read(Method::HEAD, server, hash).await?;
            Ok(response.is_some_and(|response| {
                // Some servers name the length of their empty answer, or none.
                let named = read_header(&response, header::CONTENT_LENGTH.as_str());
                named.is_none_or(|named| named == "0" || named == len.to_string())
            }))
        };
        self.run(server, &Progress::start(), request).await
    }

    async fn delete(
        &self,
        server: &FileServerUrl,
        hash: Sha256Hash,
        owner: &dyn Identity,
    ) -> Result<(), RelayError> {
        let progress = Progress::start();
        let request = async {
            let response = self.write(server, hash, None, owner, &progress).await?;
            let status = response.status();
            if status.is_success() || is_missing(status) || status == StatusCode::FORBIDDEN {
                return Ok(());
            }
            Err(classify(&response))
        };
        self.run(server, &progress, request).await
    }
}

fn join(server: &FileServerUrl, path: &str) -> Result<Url, RelayError> {
    Url::parse(&format!("{server}/{path}")).map_err(|error| RelayError::from_cause(&error))
}

fn read_header(response: &Response, name: &str) -> Option<String> {
    let value = response.headers().get(name)?;
    Some(String::from_utf8_lossy(value.as_bytes()).into_owned())
}

fn is_missing(status: StatusCode) -> bool {
    matches!(status, StatusCode::NOT_FOUND | StatusCode::GONE)
}

/// Turns an answer that is no success into an error. `X-Reason` is only shown, and decides nothing.
fn classify(response: &Response) -> RelayError {
    let status = response.status();
    if status == StatusCode::TOO_MANY_REQUESTS {
        return RelayError::RateLimited;
    }
    if status.is_server_error() || status == StatusCode::REQUEST_TIMEOUT {
        let detail = format!("the server answers {status}");
        return RelayError::Unreachable { detail };
    }
    RelayError::from_refusal(&match read_header(response, "x-reason") {
        Some(reason) => format!("{} {reason}", status.as_u16()),
        None => status.to_string(),
    })
}

fn request_failed(error: reqwest::Error) -> RelayError {
    RelayError::from_cause(&error.without_url())
}

/// No change of the locked maps can be left half done, so a panic elsewhere does not spoil them.
fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
