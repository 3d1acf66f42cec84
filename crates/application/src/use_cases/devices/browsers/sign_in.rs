//! The steps by which a browser signs in.
//!
//! 1. The user makes a code (`offer`), and opens its link or types it in the browser.
//! 2. The browser presents the code (`redeem`). Unless the code requires confirmation (`asks`), the browser gets its
//!    session at once. Otherwise it and the node show the same three words, and it waits (`await_answer`).
//! 3. The user compares the words and allows the browser (`answer`), which then gets its session.

use std::time::Duration;

use kukuri_domain::{UnixMs, roster::safety_word};
use tokio::time::{Instant, timeout_at};

use super::{
    Browsers, Credentials, State, WebAddress,
    offers::Stage,
    secret,
    sessions::{BROWSERS_MAX, checked_name, shown_agent, unused_name},
};
use crate::{
    Failure,
    catalogue::problems::{BrowserProblem, Problem},
    use_cases::devices::browsers::BrowserRecord,
    views::{BrowserId, BrowserOffer, OfferState, WebReach},
};

/// The longest time that a browser's request waits for the user's answer. Proxies give up after a minute.
const WAIT_MAX: Duration = Duration::from_secs(25);

/// The state of a browser's sign-in.
#[derive(Clone)]
pub enum SignInStep {
    /// The user has yet to allow it.
    Asking {
        /// The three words that the node shows too.
        words: String,
        /// The secret with which the browser asks for the answer.
        claim: String,
    },
    /// It has a session.
    SignedIn(Credentials),
}

/// A new code, before the address at which it works is known.
struct OpenCode {
    id: u32,
    expires_at: UnixMs,
    long: String,
    short: String,
}

impl OpenCode {
    /// Builds the link for this code at an address.
    ///
    /// `address.node` is set for the tunnel, which accepts no short code, so none is shown then.
    fn at(self, address: WebAddress) -> BrowserOffer {
        let mut fields = Vec::from_iter(address.node.map(|node| format!("node={node}")));
        fields.push(format!("code={}", self.long));
        fields.extend(address.relays.iter().map(|url| format!("relay={url}")));
        BrowserOffer {
            id: self.id,
            url: format!("{}/#{}", address.url, fields.join("&")),
            code: match address.node {
                Some(_) => String::new(),
                None => self.short,
            },
            expires_at: self.expires_at,
            address: address.url,
            fingerprint: address.fingerprint,
            is_local: address.is_local,
            other_addresses: address.others,
            is_anywhere: address.node.is_some(),
            why_not_anywhere: None,
        }
    }
}

impl Browsers {
    /// Makes a code, and opens the port or the tunnel for it.
    ///
    /// If a code that works from anywhere is asked for but not possible, it makes one for the local network instead.
    pub(crate) async fn offer(
        &self,
        name: Option<&str>,
        mut reach: WebReach,
        asks: bool,
    ) -> Result<BrowserOffer, Failure> {
        let listener = self.listener()?;
        let mut why_not = None;
        if reach == WebReach::Anywhere {
            // Both checks take seconds, so they run without the lock on the state, which each request of a browser
            // needs.
            let problem = match listener.check_site().await {
                Ok(()) => {
                    let code = self.open_code(name, reach, asks).await?;
                    match listener.tunnel_address().await {
                        Ok(address) => return Ok(code.at(address)),
                        Err(problem) => {
                            self.answer(code.id, false).await?;
                            problem
                        }
                    }
                }
                Err(problem) => problem,
            };
            // Tell the user why the tunnel cannot be used, unless simply no host for its page is configured.
            why_not = (problem != BrowserProblem::NoAppUrl).then_some(problem);
            reach = WebReach::Network;
        }
        let code = self.open_code(name, reach, asks).await?;
        let address = listener.address(reach).await.ok_or_else(Failure::closed)?;
        Ok(BrowserOffer {
            why_not_anywhere: why_not.map(|problem| Problem::from(problem).words()),
            ..code.at(address)
        })
    }

    /// Makes a code, and opens the port or the tunnel that it needs. If that fails, the code is removed again.
    async fn open_code(
        &self,
        name: Option<&str>,
        reach: WebReach,
        asks: bool,
    ) -> Result<OpenCode, Failure> {
        let mut state = self.state().await?;
        check_room(&state.records)?;
        let name = name.map(|name| checked_name(name, &state.records));
        let now = self.clock.now().unix;
        let (offer, long, short) = state.offers.add(name.transpose()?, reach, asks, now)?;
        let id = offer.id;
        let expires_at = offer.ends_at;
        let opened = match reach {
            WebReach::Anywhere => self.adjust_tunnel(&state).await,
            WebReach::Machine | WebReach::Network => self.adjust_port(&state).await,
        };
        if let Err(failure) = opened {
            state.offers.remove(id);
            self.narrow_port(&state).await;
            return Err(failure);
        }
        self.changes.send_replace(());
        Ok(OpenCode {
            id,
            expires_at,
            long,
            short,
        })
    }

    pub(crate) async fn offer_state(&self, id: u32) -> Result<OfferState, Failure> {
        let mut state = self.state().await?;
        let offer = state.offers.by_id(id, self.clock.now().unix);
        Ok(match offer.map(|offer| offer.stage.clone()) {
            Some(Stage::Open) => OfferState::Waiting,
            Some(Stage::Asking { words, agent }) => OfferState::Asking { words, agent },
            Some(Stage::SignedIn(browser, _)) => match state.record(&browser) {
                Ok(record) => OfferState::SignedIn {
                    browser: state.view(record),
                },
                Err(_) => OfferState::Ended,
            },
            Some(Stage::Refused) | None => OfferState::Ended,
        })
    }

    /// Handles the user's answer for a code: signs in the browser that waits with it, or cancels the code.
    pub(crate) async fn answer(&self, id: u32, is_allowed: bool) -> Result<(), Failure> {
        let mut state = self.state().await?;
        let offer = state.offers.by_id(id, self.clock.now().unix);
        match (offer.as_ref().map(|offer| offer.stage.clone()), is_allowed) {
            (Some(Stage::SignedIn(..)), _) => {}
            (Some(Stage::Asking { agent, .. }), true) => {
                self.create_session(&mut state, id, agent).await?;
            }
            (_, true) => return Err(BrowserProblem::NobodyAsks.into()),
            (_, false) => {
                offer.into_iter().for_each(|it| it.stage = Stage::Refused);
                self.changes.send_replace(());
                self.narrow_port(&state).await;
            }
        }
        Ok(())
    }

    /// Cancels all codes that could still sign a browser in, and returns their number.
    pub(crate) async fn end_codes(&self) -> Result<usize, Failure> {
        let mut state = self.state().await?;
        let ended = state.offers.refuse_all();
        self.changes.send_replace(());
        self.narrow_port(&state).await;
        Ok(ended)
    }

    /// Handles a code that a browser presents: signs the browser in, or returns the words that the user must confirm.
    pub(crate) async fn redeem(
        &self,
        code: &str,
        agent: &str,
        is_tunnel: bool,
    ) -> Result<SignInStep, Failure> {
        let mut state = self.state().await?;
        let offer = state.offers.by_code(code, is_tunnel, self.clock.now().unix);
        let offer = offer.ok_or(BrowserProblem::WrongCode)?;
        let agent = shown_agent(agent);
        if !offer.asks {
            let id = offer.id;
            let credentials = self.create_session(&mut state, id, agent).await?;
            return Ok(SignInStep::SignedIn(credentials));
        }
        let words = rand::random::<[u64; 3]>().map(safety_word).join(" ");
        let claim = secret::long();
        offer.claim_hash = Some(secret::hash(&claim));
        offer.stage = Stage::Asking {
            words: words.clone(),
            agent,
        };
        Ok(SignInStep::Asking { words, claim })
    }

    /// Waits up to `WAIT_MAX` for the user's answer. Without one it returns `Asking` again, and the browser repeats the
    /// call.
    pub(crate) async fn await_answer(&self, claim: &str) -> Result<SignInStep, Failure> {
        let mut changes = self.changes.subscribe();
        let until = Instant::now() + WAIT_MAX;
        loop {
            let stage = {
                let mut state = self.state().await?;
                let offer = state.offers.by_claim(claim, self.clock.now().unix);
                offer.ok_or(BrowserProblem::WrongCode)?.stage.clone()
            };
            match stage {
                Stage::SignedIn(_, credentials) => return Ok(SignInStep::SignedIn(credentials)),
                Stage::Open | Stage::Refused => return Err(BrowserProblem::SignInRefused.into()),
                Stage::Asking { words, .. } => {
                    if timeout_at(until, changes.changed()).await.is_err() {
                        let claim = claim.to_owned();
                        return Ok(SignInStep::Asking { words, claim });
                    }
                }
            }
        }
    }

    async fn create_session(
        &self,
        state: &mut State,
        offer_id: u32,
        agent: String,
    ) -> Result<Credentials, Failure> {
        let now = self.clock.now().unix;
        let offer = state.offers.by_id(offer_id, now);
        let offer = offer.ok_or(BrowserProblem::WrongCode)?;
        let credentials = Credentials {
            cookie: secret::long(),
            token: secret::long(),
        };
        let id = BrowserId(format!("{:08x}", rand::random::<u32>()));
        let record = BrowserRecord {
            id: id.clone(),
            name: unused_name(offer.name.as_ref().unwrap_or(&agent), &state.records),
            agent,
            reach: offer.reach,
            cookie_hash: secret::hash(&credentials.cookie),
            token_hash: secret::hash(&credentials.token),
            signed_in_at: now,
            last_used_at: now,
            tunnel_until: None,
            invites: Vec::new(),
            mailboxes: Vec::new(),
            revertible_until: None,
            journal: Vec::new(),
            push: None,
            last_push: None,
        };
        let add = |records: &mut Vec<BrowserRecord>| {
            check_room(records)?;
            records.push(record);
            Ok(())
        };
        self.update(state, add).await?;
        if let Some(offer) = state.offers.by_id(offer_id, now) {
            offer.stage = Stage::SignedIn(id, credentials.clone());
        }
        Ok(credentials)
    }
}

fn check_room(records: &[BrowserRecord]) -> Result<(), BrowserProblem> {
    let limit = BROWSERS_MAX;
    if super::signed_in(records).count() < limit {
        Ok(())
    } else {
        Err(BrowserProblem::TooManyBrowsers { limit })
    }
}
