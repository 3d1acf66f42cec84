//! Downloads. A link sends no token, so the page first asks for an address that only it knows.

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::Duration,
};

use axum::{
    body::Body,
    extract::{Path, State},
    http::{HeaderMap, StatusCode, header},
    response::{IntoResponse as _, Response},
};
use futures_util::StreamExt as _;
use kukuri_application::views::BrowserId;
use kukuri_domain::{FileId, TopicRef, file::safe_name};
use kukuri_node::{Client, Failure};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use tokio::{fs::File, time::Instant};
use tokio_util::io::ReaderStream;

use super::SANDBOX;
use crate::{
    reply::Refusal,
    routes::{Site, random_name},
    session,
};

const TICKET_TTL: Duration = Duration::from_secs(10 * 60);
const TICKETS_MAX: usize = 256;
const CHUNK_BYTES: usize = 256 * 1024;

/// The addresses that were given out, oldest first.
#[derive(Default)]
pub(crate) struct Downloads(Mutex<VecDeque<Ticket>>);

#[derive(Clone)]
struct Ticket {
    secret: blake3::Hash,
    browser: BrowserId,
    ends_at: Instant,
    path: String,
    name: String,
    size: u64,
}

impl Downloads {
    /// Checks a file, and returns the address at which this browser gets it. Posts may give the same bytes
    /// different names; without `name`, that of the first counts.
    pub(crate) async fn offer(
        &self,
        client: &Client,
        browser: &BrowserId,
        topic: TopicRef,
        file: FileId,
        name: Option<String>,
    ) -> Result<String, Failure> {
        let name = match name {
            Some(name) => name,
            None => client.file(&topic, file).await?.file.name,
        };
        let (path, secret) = (client.locate_file(topic, file).await?, random_name());
        let mut tickets = self.tickets();
        if tickets.len() == TICKETS_MAX {
            tickets.pop_front();
        }
        tickets.push_back(Ticket {
            secret: blake3::hash(secret.as_bytes()),
            browser: browser.clone(),
            ends_at: Instant::now() + TICKET_TTL,
            path,
            name: safe_name(&name),
            size: file.size(),
        });
        Ok(format!("/download/{secret}"))
    }

    fn find(&self, secret: &str, browser: &BrowserId) -> Option<Ticket> {
        let (secret, tickets) = (blake3::hash(secret.as_bytes()), self.tickets());
        let ticket = tickets.iter().find(|ticket| ticket.secret == secret)?;
        (ticket.browser == *browser && Instant::now() < ticket.ends_at).then(|| ticket.clone())
    }

    fn tickets(&self) -> MutexGuard<'_, VecDeque<Ticket>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// `GET /download/TICKET`
pub(crate) async fn download(
    State(site): State<Arc<Site>>,
    Path(secret): Path<String>,
    headers: HeaderMap,
) -> Result<Response, Refusal> {
    let (browser, _) = session::by_cookie(&site, &headers, None).await?;
    let Some(ticket) = site.downloads.find(&secret, &browser) else {
        return Ok(StatusCode::NOT_FOUND.into_response());
    };
    // It was forgotten or evicted meanwhile.
    let Ok(file) = File::open(&ticket.path).await else {
        return Ok(StatusCode::NOT_FOUND.into_response());
    };
    let name = utf8_percent_encode(&ticket.name, NON_ALPHANUMERIC);
    let headers = [
        (header::CONTENT_TYPE, "application/octet-stream".to_owned()),
        (header::CONTENT_LENGTH, ticket.size.to_string()),
        (
            header::CONTENT_DISPOSITION,
            format!("attachment; filename*=UTF-8''{name}"),
        ),
    ];
    let signed_out = async move { site.client.signed_out(&browser).await };
    let bytes = ReaderStream::with_capacity(file, CHUNK_BYTES).take_until(signed_out);
    Ok((SANDBOX, headers, Body::from_stream(bytes)).into_response())
}
