//! `GET /api/events`: what happens in the node, as Server-Sent Events.
//!
//! All streams read one short log. A browser that comes back gets what it missed from there, or is told to read
//! again. The log exists only while a browser listens, and for a few minutes more.

use std::{
    collections::{BTreeSet, VecDeque},
    convert::Infallible,
    sync::Arc,
    time::Duration,
};

use axum::{
    Extension,
    extract::State,
    http::{HeaderMap, StatusCode},
    response::{
        IntoResponse as _, Response, Sse,
        sse::{Event, KeepAlive},
    },
};
use futures_util::{StreamExt as _, stream};
use kukuri_bridge::news::{Batches, NewsBatch};
use kukuri_domain::EventId;
use kukuri_node::Failure;
use tokio::{
    sync::{Mutex, watch},
    time::sleep,
};

use crate::{
    guard::IsSecure,
    reply::{Refusal, header_text},
    routes::{Site, random_name},
    session::{self, Session},
};

const LOG_BYTES_MAX: usize = 1024 * 1024;

/// How long the log outlives its last stream.
const LINGER: Duration = Duration::from_secs(5 * 60);

const HEARTBEAT: Duration = Duration::from_secs(10);

/// The log, while there is one.
#[derive(Default)]
pub(crate) struct News(Mutex<Option<watch::Sender<Log>>>);

impl News {
    /// Whether a page that has read up to this id has all events.
    pub(crate) async fn ends_at(&self, id: &str) -> bool {
        self.0.lock().await.as_ref().is_some_and(|log| {
            let log = log.borrow();
            log.position(id) == Some(log.end())
        })
    }
}

/// The latest batches as JSON. The id of a position is the log's name and the number of batches before it.
struct Log {
    name: String,
    /// Each with the ids of the posts that it carries.
    batches: VecDeque<(String, Vec<EventId>)>,
    /// The position of the oldest batch.
    start: u64,
    bytes: usize,
}

impl Log {
    fn new() -> Self {
        Self {
            name: random_name(),
            batches: VecDeque::new(),
            start: 0,
            bytes: 0,
        }
    }

    fn end(&self) -> u64 {
        self.start + self.batches.len() as u64
    }

    fn push(&mut self, batch: String, posts: Vec<EventId>) {
        while self.bytes > LOG_BYTES_MAX {
            self.drop_oldest(1);
        }
        self.bytes += batch.len();
        self.batches.push_back((batch, posts));
    }

    /// Drops the batches up to the last one that carries any of these posts.
    fn forget(&mut self, posts: &BTreeSet<EventId>) {
        let mut batches = self.batches.iter();
        let last = batches.rposition(|(_, ids)| ids.iter().any(|id| posts.contains(id)));
        self.drop_oldest(last.map_or(0, |last| last + 1));
    }

    fn drop_oldest(&mut self, count: usize) {
        for (batch, _) in self.batches.drain(..count) {
            self.bytes -= batch.len();
            self.start += 1;
        }
    }

    /// The position that an id names; `None` for one of another log.
    fn position(&self, id: &str) -> Option<u64> {
        id.strip_prefix(&self.name)?.strip_prefix('-')?.parse().ok()
    }

    /// The batch at a position, and the next position. A position that the log lacks is a gap.
    fn read(&self, position: Option<u64>) -> Option<(String, u64)> {
        match position.filter(|position| (self.start..=self.end()).contains(position)) {
            Some(position) => {
                let (batch, _) = self.batches.get((position - self.start) as usize)?;
                Some((batch.clone(), position + 1))
            }
            None => Some((json(&NewsBatch::resync()), self.end())),
        }
    }

    fn event(&self, batch: String, next: u64) -> Event {
        let id = format!("{}-{next}", self.name);
        Event::default().id(id).data(batch)
    }
}

fn json(batch: &NewsBatch) -> String {
    serde_json::to_string(batch).expect("events have a JSON form")
}

async fn subscribe(site: &Arc<Site>) -> Result<watch::Receiver<Log>, Failure> {
    let mut news = site.news.0.lock().await;
    if let Some(log) = &*news {
        return Ok(log.subscribe());
    }
    let client = site.client.in_scope(kukuri_node::client::Scope::Circle);
    let batches = Batches::new(client.subscribe_all().await?);
    let (log, reader) = watch::channel(Log::new());
    *news = Some(log.clone());
    site.spawn(keep_log(site.clone(), batches, log));
    Ok(reader)
}

async fn keep_log(site: Arc<Site>, mut batches: Batches, log: watch::Sender<Log>) {
    let write = async {
        while let Some(batch) = batches.next().await {
            let batch = batch.without_deleted(&site.client).await;
            let changed = BTreeSet::from_iter(batch.changed_posts());
            log.send_modify(|log| {
                // The change may be a deletion, and then no browser may get the post again.
                log.forget(&changed);
                log.push(json(&batch), batch.posts().collect());
            });
        }
        site.news.0.lock().await
    };
    let unread = async {
        loop {
            log.closed().await;
            sleep(LINGER).await;
            let news = site.news.0.lock().await;
            if log.is_closed() {
                return news;
            }
        }
    };
    let mut news = tokio::select! {
        news = write => news,
        news = unread => news,
    };
    *news = None;
}

pub(crate) async fn stream(
    State(site): State<Arc<Site>>,
    Session(browser): Session,
    Extension(is_secure): Extension<IsSecure>,
    headers: HeaderMap,
) -> Result<Response, Refusal> {
    let (_, cookie) = session::by_cookie(&site, &headers, None).await?;
    let cookie = session::set_cookie(&site, cookie, is_secure);
    let attendance = site.client.attend(&browser).await;
    let attendance = attendance.map_err(|why| Refusal::new(StatusCode::TOO_MANY_REQUESTS, why))?;
    let reader = subscribe(&site).await;
    let reader = reader.map_err(|why| Refusal::new(StatusCode::SERVICE_UNAVAILABLE, why))?;
    let (first, position) = {
        let log = reader.borrow();
        let last_id = header_text(&headers, "last-event-id");
        let position = last_id.map_or(Some(log.end()), |id| log.position(id));
        // Without anything to tell, an empty batch gives the page its first id.
        let empty = || (json(&NewsBatch::default()), log.end());
        let (batch, next) = log.read(position).unwrap_or_else(empty);
        (log.event(batch, next), next)
    };
    let rest = stream::unfold(Some((reader, position, attendance)), move |state| {
        let site = site.clone();
        let browser = browser.clone();
        async move {
            let (mut reader, position, mut attendance) = state?;
            tokio::select! {
                biased;
                () = site.client.signed_out(&browser) => {
                    Some((Event::default().event("signed_out").data("{}"), None))
                }
                () = site.stop.cancelled() => None,
                () = attendance.notice_due() => {
                    // A page that does not know this event reads it as an empty batch.
                    let event = Event::default().event("notice").data(json(&NewsBatch::default()));
                    Some((event, Some((reader, position, attendance))))
                }
                next = next_event(&mut reader, position) => {
                    next.map(|(event, position)| (event, Some((reader, position, attendance))))
                }
            }
        }
    });
    let events = stream::iter([first]).chain(rest).map(Ok::<_, Infallible>);
    let events = Sse::new(events).keep_alive(KeepAlive::new().interval(HEARTBEAT));
    // nginx would hold the events back.
    let unbuffered = [("x-accel-buffering", "no"), ("cache-control", "no-store")];
    Ok((cookie, unbuffered, events).into_response())
}

/// Waits for the batch at a position; `None` when the node is gone.
async fn next_event(reader: &mut watch::Receiver<Log>, position: u64) -> Option<(Event, u64)> {
    let log = reader.wait_for(|log| log.end() != position).await.ok()?;
    let (batch, next) = log.read(Some(position))?;
    Some((log.event(batch, next), next))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_post_that_has_changed_is_not_replayed() {
        let mut log = Log::new();
        let [first, second] = [1, 2].map(|n| EventId([n; 32]));
        log.push("first".to_owned(), vec![first]);
        log.push("second".to_owned(), vec![second]);
        log.forget(&BTreeSet::from([first]));
        assert_eq!(log.read(Some(0)), Some((json(&NewsBatch::resync()), 2)));
        assert_eq!(log.read(Some(1)), Some(("second".to_owned(), 2)));
    }

    #[test]
    fn the_log_is_bounded_and_a_gap_is_a_resync() {
        let mut log = Log::new();
        for digit in ["0", "1", "2", "3"] {
            log.push(digit.repeat(LOG_BYTES_MAX / 2), Vec::new());
        }
        let read = |position| {
            log.read(position)
                .map(|(batch, next)| (batch[..1].to_owned(), next))
        };
        assert_eq!(read(Some(1)), Some(("1".to_owned(), 2)));
        assert_eq!(read(Some(4)), None);
        for gap in [Some(0), Some(5), None] {
            assert_eq!(log.read(gap), Some((json(&NewsBatch::resync()), 4)));
        }
        assert_eq!(log.position(&format!("{}-3", log.name)), Some(3));
        assert_eq!(log.position(&format!("{}-3", Log::new().name)), None);
    }
}
