//! The sessions of signed-in browsers: recognising a browser by its secrets, listing, renaming and signing it out.
//!
//! The web server calls `authenticate` for a browser's requests. A signed-out browser keeps its record for as long as
//! the user may need to undo what it did: the invites that it made, and its changes to the relays of topics' mailboxes.

use std::sync::Arc;

use kukuri_domain::{EventId, TopicId, UnixMs};
use tokio::{
    sync::{OwnedSemaphorePermit, Semaphore, watch},
    time::Instant,
};
use tokio_util::sync::CancellationToken;

use super::{Browsers, State, repeats::Answers, secret, signed_in};
use crate::{
    Failure,
    catalogue::problems::BrowserProblem,
    use_cases::devices::browsers::BrowserRecord,
    views::{BrowserId, BrowserView, BrowsersView, WebReach, one_line},
};

pub(super) const BROWSERS_MAX: usize = 32;

/// The most event streams that one browser may have open. Each visible window needs one, and one hidden tab.
pub(super) const STREAMS_MAX: usize = 8;

const NAME_CHARS_MAX: usize = 64;

/// The most invites of one browser that are remembered.
const INVITES_MAX: usize = 256;

/// The precision of the stored time of the last use. A finer one would cost a disk write for each request.
const LAST_USE_MS: u64 = 5 * 60 * 1_000;

/// How long the tunnel stays open for a signed-out browser, and its changes to mailboxes stay revertible.
///
/// The browser erases the posts that it has cached only when it reaches the node and learns that it is signed out.
pub(super) const REMOVAL_MS: u64 = 30 * 24 * 60 * 60 * 1_000;

/// The two secrets of a session.
#[derive(Clone)]
pub struct Credentials {
    /// The secret in the cookie. It is not enough alone, because browsers send cookies to every port of a host.
    pub cookie: String,
    /// The secret in the page's storage, which only this origin can read.
    pub token: String,
}

/// The part of a session that is kept only in memory.
pub(super) struct Session {
    /// The answers to its latest requests, for when it repeats one.
    pub(super) answers: Answers,
    signed_out: CancellationToken,
    /// One permit is taken for each open event stream.
    streams: Arc<Semaphore>,
}

impl Default for Session {
    fn default() -> Self {
        Self {
            answers: Answers::default(),
            signed_out: CancellationToken::new(),
            streams: Arc::new(Semaphore::new(STREAMS_MAX)),
        }
    }
}

/// A guard that is held while a browser has an event stream open.
///
/// The browser counts as online while it has a stream and its page keeps sending heartbeats.
#[derive(Debug)]
pub struct Attendance {
    _stream: OwnedSemaphorePermit,
    announcements: watch::Receiver<()>,
}

impl Attendance {
    /// Waits until a notification is due that the page should take. Cancel-safe.
    pub async fn notice_due(&mut self) {
        if self.announcements.changed().await.is_err() {
            // The browser is signed out, and gets no more notifications.
            std::future::pending::<()>().await;
        }
    }
}

impl State {
    /// Returns the records of the browsers that the user's list may show, including signed-out ones.
    fn known(&self) -> impl Iterator<Item = &BrowserRecord> {
        self.records.iter().filter(|record| record.is_known())
    }

    /// Returns the record of a browser, or fails if it is not signed in.
    pub(super) fn record(&self, browser: &BrowserId) -> Result<&BrowserRecord, BrowserProblem> {
        let record = signed_in(&self.records).find(|record| record.id == *browser);
        record.ok_or(BrowserProblem::SignedOut)
    }

    pub(super) fn is_online(&self, browser: &BrowserId) -> bool {
        let queue = self.queues.get(browser);
        let until = queue.and_then(|queue| queue.confirmed_until());
        self.has_stream(browser) && until.is_some_and(|until| until > Instant::now())
    }

    pub(super) fn has_stream(&self, browser: &BrowserId) -> bool {
        let session = self.sessions.get(browser);
        session.is_some_and(|session| session.streams.available_permits() < STREAMS_MAX)
    }

    /// Builds a browser's view from its record. The caller fills in what became of its invites and mailbox changes.
    pub(super) fn view(&self, record: &BrowserRecord) -> BrowserView {
        BrowserView {
            id: record.id.clone(),
            name: record.name.clone(),
            agent: record.agent.clone(),
            signed_in_at: record.signed_in_at,
            last_used_at: record.last_used_at,
            is_online: self.is_online(&record.id),
            has_push: record.push.is_some(),
            last_push: record.last_push.clone(),
            open_invites: record.invites.len(),
            open_in_left: Vec::new(),
            newcomers: Vec::new(),
            mailboxes: Vec::new(),
            is_signed_out: !record.is_signed_in(),
            is_anywhere: record.reach == WebReach::Anywhere,
        }
    }
}

impl Browsers {
    /// Finds the browser that has this cookie, and this token if one is given, and updates its time of last use.
    pub(crate) async fn authenticate(
        &self,
        cookie: &str,
        token: Option<&str>,
    ) -> Result<BrowserId, Failure> {
        let cookie_hash = secret::hash(cookie);
        let token_hash = token.map(secret::hash);
        let is_meant = |record: &&BrowserRecord| {
            let has_token = |hash: &String| *hash == record.token_hash;
            record.cookie_hash == cookie_hash && token_hash.as_ref().is_none_or(has_token)
        };
        let mut state = self.state().await?;
        let index = state.records.iter().position(|record| is_meant(&record));
        let record = &mut state.records[index.ok_or(BrowserProblem::SignedOut)?];
        let id = record.id.clone();
        let now = self.clock.now().unix;
        let before = std::mem::replace(&mut record.last_used_at, now);
        if before.0 / LAST_USE_MS != now.0 / LAST_USE_MS {
            // A full disk must not keep a browser from reading.
            if let Err(failure) = self.services.store.save(&state.records).await {
                tracing::warn!(why = %failure.in_one_line(), "failed to record a browser's last use");
            }
        }
        Ok(id)
    }

    pub(super) async fn session(&self, browser: &BrowserId) -> Result<Arc<Session>, Failure> {
        let mut state = self.state().await?;
        state.record(browser)?;
        Ok(state.sessions.entry(browser.clone()).or_default().clone())
    }

    /// Registers a new event stream of a browser. Fails if it has too many.
    pub(crate) async fn attend(&self, browser: &BrowserId) -> Result<Attendance, Failure> {
        let stream = self.session(browser).await?.streams.clone();
        let full = |_| BrowserProblem::TooManyStreams { limit: STREAMS_MAX };
        let _stream = stream.try_acquire_owned().map_err(full)?;
        self.confirm(browser, false).await?;
        let announcements = self.state().await?.queue(browser).announcements();
        Ok(Attendance {
            _stream,
            announcements,
        })
    }

    /// Waits until the browser is signed out. Returns at once if it is not signed in.
    pub(crate) async fn signed_out(&self, browser: &BrowserId) {
        if let Ok(session) = self.session(browser).await {
            session.signed_out.cancelled().await;
        }
    }

    pub(crate) async fn list(&self) -> Result<BrowsersView, Failure> {
        let state = self.state().await?;
        // Without a running node there is no listener, and so no address.
        let listener = self.listener().ok();
        let address = match listener {
            Some(listener) => listener.address(WebReach::Network).await,
            None => None,
        };
        Ok(BrowsersView {
            address: address.map(|address| address.url),
            browsers: state.known().map(|it| state.view(it)).collect(),
            app_url: listener.and_then(|it| it.app_url().ok()),
            is_self_signed: listener.is_some_and(|it| it.is_self_signed()),
        })
    }

    /// The browser with this id or name.
    pub(crate) async fn find(&self, typed: &str) -> Result<BrowserView, Failure> {
        let state = self.state().await?;
        let by_id = state.known().find(|record| record.id.0 == typed);
        // Prefer a signed-in browser, because a signed-out one may have the same name.
        let mut records = signed_in(&state.records).chain(state.known());
        let by_name = || records.find(|it| is_named(it, typed.trim()));
        let browser = one_line(typed);
        let record = by_id.or_else(by_name);
        Ok(state.view(record.ok_or(BrowserProblem::NoBrowser { browser })?))
    }

    pub(crate) async fn rename(&self, browser: &BrowserId, name: &str) -> Result<(), Failure> {
        let rename = |records: &mut Vec<BrowserRecord>| {
            let index = records.iter().position(|record| record.id == *browser);
            let index = index.ok_or(BrowserProblem::SignedOut)?;
            // Clear the old name first, so that a change of only its case is not refused as taken.
            records[index].name.clear();
            records[index].name = checked_name(name, records)?;
            Ok(())
        };
        self.update(&mut *self.state().await?, rename).await
    }

    /// Ends a session and its streams. The record stays if the browser has made invites or changed mailboxes.
    pub(crate) async fn sign_out(&self, browser: &BrowserId) -> Result<(), Failure> {
        let _no_change_under_way = self.changing_mailbox.lock().await;
        let mut state = self.state().await?;
        let end = UnixMs(self.clock.now().unix.0 + REMOVAL_MS);
        let sign_out = |records: &mut Vec<BrowserRecord>| {
            if let Some(record) = records.iter_mut().find(|record| record.id == *browser) {
                if record.reach == WebReach::Anywhere {
                    record.tunnel_until.get_or_insert(end);
                }
                record.cookie_hash.clear();
                record.token_hash.clear();
                record.journal.clear();
                record.push = None;
                record.last_push = None;
            }
            Ok(())
        };
        self.update(&mut state, sign_out).await?;
        state.queues.remove(browser);
        if let Some(session) = state.sessions.remove(browser) {
            session.signed_out.cancel();
        }
        self.narrow_port(&state).await;
        Ok(())
    }

    /// Cancels every sign-in code, and then ends every session. Returns the number of sessions.
    pub(crate) async fn sign_out_all(&self) -> Result<usize, Failure> {
        self.end_codes().await?;
        let state = self.state().await?;
        let browsers = Vec::from_iter(signed_in(&state.records).map(|it| it.id.clone()));
        drop(state);
        for browser in &browsers {
            self.sign_out(browser).await?;
        }
        Ok(browsers.len())
    }

    /// Removes a signed-out browser from the user's list. Its changes to mailboxes stay revertible for a while.
    pub(crate) async fn forget(&self, browser: &BrowserId) -> Result<(), Failure> {
        let end = UnixMs(self.clock.now().unix.0 + REMOVAL_MS);
        let forget = |records: &mut Vec<BrowserRecord>| {
            let record = records.iter_mut().find(|record| record.id == *browser);
            if let Some(record) = record.filter(|record| !record.is_signed_in()) {
                record.invites.clear();
                record.revertible_until = Some(end);
            }
            Ok(())
        };
        self.update(&mut *self.state().await?, forget).await
    }

    /// Lists the invites that a browser has made, whether or not they are still valid.
    pub(crate) async fn invites(
        &self,
        browser: &BrowserId,
    ) -> Result<Vec<(TopicId, EventId)>, Failure> {
        let state = self.state().await?;
        let record = state.records.iter().find(|record| record.id == *browser);
        Ok(record.map(|it| it.invites.clone()).unwrap_or_default())
    }

    pub(crate) async fn record_invite(
        &self,
        browser: &BrowserId,
        topic: TopicId,
        invite: EventId,
    ) -> Result<(), Failure> {
        self.update_record(browser, |record| {
            let excess = record.invites.len().saturating_sub(INVITES_MAX - 1);
            record.invites.drain(..excess);
            record.invites.push((topic, invite));
        })
        .await
    }
}

fn is_named(record: &BrowserRecord, name: &str) -> bool {
    record.name.to_lowercase() == name.to_lowercase()
}

/// Trims and validates a name that the user typed. Fails if another signed-in browser has it.
pub(super) fn checked_name(name: &str, others: &[BrowserRecord]) -> Result<String, Failure> {
    let name = name.trim().to_owned();
    let limit = NAME_CHARS_MAX;
    if !(1..=limit).contains(&name.chars().count()) || name.contains(char::is_control) {
        return Err(BrowserProblem::BrowserNameInvalid { limit }.into());
    }
    if signed_in(others).any(|other| is_named(other, &name)) {
        Err(BrowserProblem::BrowserNameTaken { name }.into())
    } else {
        Ok(name)
    }
}

/// The name, with a number if another browser has it.
pub(super) fn unused_name(name: &str, others: &[BrowserRecord]) -> String {
    let numbered = (2..).map(|number| format!("{name} {number}"));
    let mut names = std::iter::once(name.to_owned()).chain(numbered);
    let unused = names.find(|name| !signed_in(others).any(|other| is_named(other, name)));
    unused.expect("the numbers outlast the browsers")
}

/// Cuts a browser's description of itself down to one short line.
pub(super) fn shown_agent(agent: &str) -> String {
    let agent: String = one_line(agent).chars().take(NAME_CHARS_MAX).collect();
    if agent.is_empty() {
        "Browser".to_owned()
    } else {
        agent
    }
}
