//! The browsers, such as a phone's, through which the user operates this node: their sessions, and how they reach it.
//!
//! A browser is only a screen of the node, and has no key of the user (ADR 0067). The `web` crate serves its HTTP
//! requests, and asks this module through `Client` who may do what. A browser signs in with a code (`offers`,
//! `sign_in`) and then has a session (`sessions`). A request that it repeats is carried out once (`repeats`), and it
//! gets notifications while its page is not in use (`push`, `queue`). `requests` answers the user's front ends.
//!
//! This file opens and closes the two ways by which browsers connect. The TCP *port* is open while the configuration
//! names it, a browser is signed in, or a sign-in code is unused. Browsers and codes that work from anywhere use the
//! *tunnel* through a relay instead (ADR 0086). Must never keep a cookie or a token on the disk, only their hashes.

mod mailboxes;
mod offers;
mod ports;
mod push;
mod queue;
mod repeats;
mod requests;
mod secret;
mod sessions;
mod sign_in;
#[cfg(test)]
mod tests;
mod views;

use std::{
    collections::HashMap,
    sync::{Arc, OnceLock},
    time::Duration,
};

use tokio::{
    sync::{MappedMutexGuard, Mutex, MutexGuard, watch},
    time::sleep,
};

pub use crate::use_cases::mailbox::record::MailboxChanges;
use crate::{
    Failure,
    catalogue::problems::BrowserProblem,
    ports::Clock,
    views::{BrowserId, WebObservation, WebReach},
};
use offers::Offers;
pub use ports::{
    BrowserRecord, BrowserStore, JournalEntry, PushError, PushService, WebAddress, WebListener,
};
use push::PendingAlerts;
use queue::PushQueue;
pub use repeats::RequestKey;
use sessions::Session;
pub use sessions::{Attendance, Credentials};
pub use sign_in::SignInStep;

/// The adapters for browsers.
#[derive(Clone)]
pub struct BrowserServices {
    /// Stores the sessions.
    pub store: Arc<dyn BrowserStore>,
    /// Opens the TCP port and the tunnel; `None` without a running node.
    pub listener: Option<Arc<dyn WebListener>>,
    /// Sends notifications; `None` without a node.
    pub push: Option<Arc<dyn PushService>>,
}

/// The browsers of a profile.
pub(crate) struct Browsers {
    services: BrowserServices,
    clock: Arc<dyn Clock>,
    /// Set once the node serves browsers. A node that runs only for the length of one command never does.
    is_serving: OnceLock<()>,
    /// Read from the store at the first use.
    state: Mutex<Option<State>>,
    /// Held from the recording of a browser's change to a topic's mailbox relays until that change is committed.
    ///
    /// Signing out takes it too, so that no change is made after a sign-out. It must be taken before `state`.
    changing_mailbox: Mutex<()>,
    /// Signals each change of the browsers' records or of the sign-in codes, and that a page has taken notifications.
    changes: watch::Sender<()>,
}

#[derive(Default)]
struct State {
    records: Vec<BrowserRecord>,
    sessions: HashMap<BrowserId, Arc<Session>>,
    /// The notifications that wait for each browser.
    queues: HashMap<BrowserId, PushQueue>,
    /// The sign-in codes.
    offers: Offers,
}

impl Browsers {
    pub(crate) fn new(services: BrowserServices, clock: Arc<dyn Clock>) -> Self {
        Self {
            services,
            clock,
            is_serving: OnceLock::new(),
            state: Mutex::default(),
            changing_mailbox: Mutex::default(),
            changes: watch::Sender::new(()),
        }
    }

    /// Begins to serve browsers, and opens the port if any needs it.
    ///
    /// # Errors
    /// Those of [`WebListener::listen`] if the configuration names the port. Otherwise a failure is only logged, and
    /// the node goes on without the port.
    pub(crate) async fn serve(&self) -> Result<(), Failure> {
        self.is_serving.get_or_init(|| ());
        let opened = async {
            let state = self.state().await?;
            warn_of(self.adjust_tunnel(&state).await);
            self.adjust_port(&state).await
        };
        let opened = opened.await;
        self.changes.send_replace(());
        match opened {
            Err(failure) if !self.listener()?.is_configured() => {
                tracing::warn!(why = %failure.in_one_line(), "failed to serve the signed-in browsers");
                Ok(())
            }
            opened => opened,
        }
    }

    /// Ends sign-in codes when they expire, and sends push messages for the alerts that `subscribe` returns.
    pub(crate) async fn run(self: Arc<Self>, subscribe: impl Fn() -> PendingAlerts) {
        tokio::join!(self.end_offers(), self.send_notices(subscribe));
    }

    /// Removes expired sign-in codes, and then closes the port or the tunnel if nothing else needs it.
    ///
    /// It also wakes when the time ends for which the tunnel stays open for a signed-out browser.
    async fn end_offers(&self) {
        let mut changes = self.changes.subscribe();
        let mut adjusted_at = self.clock.now().unix;
        loop {
            let next_end = {
                let state = self.state.lock().await;
                state.as_ref().and_then(|state| {
                    let ends = state.records.iter().filter_map(|it| it.tunnel_until);
                    let ends = ends.filter(|end| adjusted_at < *end);
                    ends.chain(state.offers.next_end()).min()
                })
            };
            let left = next_end.map(|end| end.0.saturating_sub(self.clock.now().unix.0));
            tokio::select! {
                // The sender lives as long as `self`.
                _ = changes.changed() => continue,
                () = sleep(Duration::from_millis(left.unwrap_or(0))), if left.is_some() => {}
            }
            adjusted_at = self.clock.now().unix;
            if let Ok(mut state) = self.state().await {
                state.offers.remove_ended(adjusted_at);
                self.narrow_port(&state).await;
                self.changes.send_replace(());
            }
        }
    }

    /// Checks the port for `doctor`. Returns `None` if nobody needs it.
    ///
    /// # Errors
    /// Fails if the port cannot be opened, or if it is closed and the settings would keep it from opening.
    pub(crate) async fn observe(&self) -> Result<Option<WebObservation>, Failure> {
        let Ok(listener) = self.listener() else {
            return Ok(None);
        };
        self.adjust_port(&*self.state().await?).await?;
        listener.observe().await
    }

    /// Opens the port to this machine or to the network, whichever the browsers and codes need, or closes it.
    async fn adjust_port(&self, state: &State) -> Result<(), Failure> {
        let Ok(listener) = self.listener() else {
            return Ok(());
        };
        let is_of_port = |reach: &WebReach| *reach != WebReach::Anywhere;
        let of_browsers = || signed_in(&state.records).map(|record| record.reach);
        let configured = listener.is_configured().then_some(WebReach::Network);
        let needed = of_browsers().chain(state.offers.reaches());
        match needed.chain(configured).filter(is_of_port).max() {
            Some(reach) => {
                // A signed-in browser relies on the port's number, so another may be chosen only if there is none.
                let may_move = !of_browsers().any(|reach| is_of_port(&reach));
                listener.listen(reach, may_move).await?
            }
            None => listener.close().await,
        }
        Ok(())
    }

    /// Opens the tunnel if a browser or a code needs it, or closes it.
    async fn adjust_tunnel(&self, state: &State) -> Result<(), Failure> {
        let Ok(listener) = self.listener() else {
            return Ok(());
        };
        let now = self.clock.now().unix;
        let is_needed = signed_in(&state.records)
            .map(|record| record.reach)
            .chain(state.offers.reaches())
            .any(|reach| reach == WebReach::Anywhere);
        // A signed-out browser must still be able to connect for a while, to learn that it should erase its cache.
        let is_awaited = state.records.iter().any(|it| it.awaits_removal(now));
        listener.set_tunnel(is_needed || is_awaited).await
    }

    /// Closes or restricts the port and the tunnel after a session or a code has ended, as far as nobody needs them.
    ///
    /// A failure is only logged, because the session or code has ended either way.
    async fn narrow_port(&self, state: &State) {
        warn_of(self.adjust_tunnel(state).await);
        warn_of(self.adjust_port(state).await);
    }

    fn listener(&self) -> Result<&dyn WebListener, Failure> {
        let listener = self.is_serving.get().and(self.services.listener.as_deref());
        Ok(listener.ok_or(BrowserProblem::NoLastingNode)?)
    }

    /// Locks the state, and loads the records at the first call.
    async fn state(&self) -> Result<MappedMutexGuard<'_, State>, Failure> {
        let mut state = self.state.lock().await;
        if state.is_none() {
            let records = self.services.store.load().await?;
            state.get_or_insert_default().records = records;
        }
        Ok(MutexGuard::map(state, Option::get_or_insert_default))
    }

    /// Applies `change` to the records, and drops those that are no longer needed.
    ///
    /// The result is saved to the disk first, so a failure leaves the records in memory unchanged.
    async fn update<T>(
        &self,
        state: &mut State,
        change: impl FnOnce(&mut Vec<BrowserRecord>) -> Result<T, Failure>,
    ) -> Result<T, Failure> {
        let mut records = state.records.clone();
        let result = change(&mut records)?;
        let now = self.clock.now().unix;
        records.retain(|record| {
            record.is_known() || record.awaits_removal(now) || record.is_revertible(now)
        });
        self.services.store.save(&records).await?;
        state.records = records;
        self.changes.send_replace(());
        Ok(result)
    }

    /// Changes the record of one browser. Fails if it is signed out.
    async fn update_record(
        &self,
        browser: &BrowserId,
        change: impl FnOnce(&mut BrowserRecord),
    ) -> Result<(), Failure> {
        let change = |records: &mut Vec<BrowserRecord>| {
            let record = records.iter_mut().find(|record| record.id == *browser);
            let record = record.filter(|record| record.is_signed_in());
            change(record.ok_or(BrowserProblem::SignedOut)?);
            Ok(())
        };
        self.update(&mut *self.state().await?, change).await
    }
}

fn warn_of(adjusted: Result<(), Failure>) {
    if let Err(failure) = adjusted {
        tracing::warn!(why = %failure.in_one_line(), "failed to adjust the ways in for browsers");
    }
}

fn signed_in(records: &[BrowserRecord]) -> impl Iterator<Item = &BrowserRecord> {
    records.iter().filter(|record| record.is_signed_in())
}
