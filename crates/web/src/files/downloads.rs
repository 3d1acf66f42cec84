//! Downloads, also those that the page plays. A link sends no token, so the page first asks for an address that only it knows.

use std::{
    collections::VecDeque,
    io::{self, SeekFrom},
    ops::Range,
    sync::Arc,
    time::Duration,
};

use axum::{
    body::Body,
    extract::{Path, State},
    http::{HeaderMap, StatusCode, header},
    response::{IntoResponse as _, Response},
};
use futures_util::StreamExt as _;
use kukuri_application::views::{BrowserId, PlayableFile};
use kukuri_domain::{
    FileId, TopicRef,
    file::{MediaType, safe_name},
};
use kukuri_node::{Client, Failure};
use parking_lot::Mutex;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use tokio::{
    fs::File,
    io::{AsyncReadExt as _, AsyncSeekExt as _},
    time::Instant,
};
use tokio_util::io::ReaderStream;

use super::SANDBOX;
use crate::{
    reply::Refusal,
    routes::{Site, random_name},
    session,
};

const TICKET_TTL: Duration = Duration::from_secs(10 * 60);
/// A player asks for each part when it needs it, also after a pause.
const PLAYING_TTL: Duration = Duration::from_secs(6 * 60 * 60);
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
    download: Download,
}

#[derive(Clone)]
struct Download {
    file: FileId,
    path: String,
    name: String,
    mime: String,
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
        let download = Download {
            file,
            path: client.locate_file(topic, file).await?,
            name: safe_name(&name),
            mime: MediaType::UNKNOWN.mime.to_owned(),
        };
        Ok(self.add(browser, download, TICKET_TTL))
    }

    /// Like [`offer`](Self::offer), for a file that the page plays.
    pub(crate) async fn offer_to_play(
        &self,
        client: &Client,
        browser: &BrowserId,
        topic: TopicRef,
        file: FileId,
    ) -> Result<String, Failure> {
        let name = client.file(&topic, file).await?.file.name;
        let PlayableFile { path, mime } = client.playable_file(topic, file).await?;
        let download = Download {
            file,
            path,
            name,
            mime,
        };
        Ok(self.add(browser, download, PLAYING_TTL))
    }

    fn add(&self, browser: &BrowserId, download: Download, ttl: Duration) -> String {
        let secret = random_name();
        let mut tickets = self.0.lock();
        if tickets.len() == TICKETS_MAX {
            tickets.pop_front();
        }
        tickets.push_back(Ticket {
            secret: blake3::hash(secret.as_bytes()),
            browser: browser.clone(),
            ends_at: Instant::now() + ttl,
            download,
        });
        format!("/download/{secret}")
    }

    fn find(&self, secret: &str, browser: &BrowserId) -> Option<Ticket> {
        let secret = blake3::hash(secret.as_bytes());
        let tickets = self.0.lock();
        let ticket = tickets.iter().find(|ticket| ticket.secret == secret)?;
        (ticket.browser == *browser && Instant::now() < ticket.ends_at).then(|| ticket.clone())
    }
}

/// `GET /download/TICKET`
pub(crate) async fn download(
    State(site): State<Arc<Site>>,
    Path(secret): Path<String>,
    headers: HeaderMap,
) -> Result<Response, Refusal> {
    let (browser, _) = session::by_cookie(&site, &headers, None).await?;
    let Some(Ticket { download, .. }) = site.downloads.find(&secret, &browser) else {
        return Ok(StatusCode::NOT_FOUND.into_response());
    };
    let size = download.file.size();
    // `If-Range` needs no look: the bytes at an address never change.
    let range = headers.get(header::RANGE).and_then(|it| it.to_str().ok());
    let range = range.and_then(|range| parse_range(range, size));
    let (status, Range { start, end }) = match range {
        None => (StatusCode::OK, 0..size),
        Some(range) if range.is_empty() => {
            let whole = [(header::CONTENT_RANGE, format!("bytes */{size}"))];
            return Ok((StatusCode::RANGE_NOT_SATISFIABLE, whole).into_response());
        }
        Some(range) => (StatusCode::PARTIAL_CONTENT, range),
    };
    // It was forgotten or evicted meanwhile.
    let Ok(file) = open_at(&download.path, start).await else {
        return Ok(StatusCode::NOT_FOUND.into_response());
    };
    let name = utf8_percent_encode(&download.name, NON_ALPHANUMERIC).to_string();
    let headers = [
        (header::CONTENT_TYPE, download.mime),
        (header::CONTENT_LENGTH, (end - start).to_string()),
        (header::ACCEPT_RANGES, "bytes".to_owned()),
        // A browser resumes only a download that has one.
        (header::ETAG, format!("\"{}\"", download.file.hash())),
        (
            header::CONTENT_DISPOSITION,
            format!("attachment; filename*=UTF-8''{name}"),
        ),
    ];
    let part = (status == StatusCode::PARTIAL_CONTENT).then(|| {
        [(
            header::CONTENT_RANGE,
            format!("bytes {start}-{}/{size}", end - 1),
        )]
    });
    let signed_out = async move { site.client.signed_out(&browser).await };
    let bytes = ReaderStream::with_capacity(file.take(end - start), CHUNK_BYTES);
    let body = Body::from_stream(bytes.take_until(signed_out));
    Ok((status, SANDBOX, headers, part, body).into_response())
}

async fn open_at(path: &str, offset: u64) -> io::Result<File> {
    let mut file = File::open(path).await?;
    file.seek(SeekFrom::Start(offset)).await?;
    Ok(file)
}

/// The bytes that a `Range` header asks for (RFC 9110, 14.1.2): empty if they lie beyond the end. Returns `None`
/// for a header that is wrong or has several ranges, which a server may ignore.
fn parse_range(header: &str, size: u64) -> Option<Range<u64>> {
    let number = |text: &str| text.parse::<u64>().ok();
    match header.strip_prefix("bytes=")?.split_once('-')? {
        ("", count) => Some(size.saturating_sub(number(count)?)..size),
        (first, "") => Some(number(first)?..size),
        (first, last) => {
            let first = number(first)?;
            let last = number(last)?;
            (first <= last).then_some(first..last.saturating_add(1).min(size))
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_range_ends_with_the_file() {
        for (header, range) in [
            ("bytes=0-1", Some(0..2)),
            ("bytes=4-", Some(4..10)),
            ("bytes=4-18446744073709551615", Some(4..10)),
            ("bytes=-3", Some(7..10)),
            ("bytes=-30", Some(0..10)),
            ("bytes=10-", Some(10..10)),
            ("bytes=5-4", None),
            ("bytes=0-1,4-5", None),
            ("lines=0-1", None),
        ] {
            assert_eq!(parse_range(header, 10), range, "{header}");
        }
    }

    proptest! {
        #[test]
        fn parser_a_range_never_leaves_the_file(header in "bytes=[0-9,+-]{0,24}", size in 1..999_u64) {
            prop_assert!(parse_range(&header, size).is_none_or(|range| range.end <= size));
        }
    }
}
