//! The codes with which a browser signs in. Each code, with the state of its sign-in, is an *offer*.
//!
//! An offer has a long code for a link and a short one to type. It is kept only in memory, lasts ten minutes, and signs
//! in one browser. `sign_in` has the steps.

use kukuri_domain::UnixMs;

use super::{Credentials, secret};
use crate::{
    catalogue::problems::BrowserProblem,
    views::{BrowserId, WebReach},
};

const OFFER_MS: u64 = 10 * 60 * 1_000;

/// The most unused codes at once.
pub(super) const OFFERS_MAX: usize = 16;

/// The number of wrong tries after which a short code stops working. The link with the long code goes on working.
pub(super) const WRONG_TRIES_MAX: u32 = 5;

#[derive(Default)]
pub(super) struct Offers {
    last_id: u32,
    all: Vec<Offer>,
}

pub(super) struct Offer {
    pub(super) id: u32,
    /// The name that the user has chosen for the browser.
    pub(super) name: Option<String>,
    /// From where the browser may connect.
    pub(super) reach: WebReach,
    /// Whether the user must confirm the browser that presents the code.
    pub(super) asks: bool,
    pub(super) ends_at: UnixMs,
    pub(super) stage: Stage,
    /// The hash of the *claim*, the secret with which the browser that has presented the code asks for the user's
    /// answer.
    pub(super) claim_hash: Option<String>,
    long_hash: String,
    short_hash: String,
    wrong_tries: u32,
}

impl Offer {
    /// Whether the offer is still valid.
    ///
    /// An offer that was made while the system clock was ahead ends when the clock is set back.
    fn lasts(&self, now: UnixMs) -> bool {
        let made_at = UnixMs(self.ends_at.0 - OFFER_MS);
        made_at.is_within(OFFER_MS, now)
    }

    /// Whether the offer can still sign a browser in.
    fn is_open(&self) -> bool {
        matches!(self.stage, Stage::Open | Stage::Asking { .. })
    }
}

/// How far the sign-in with an offer has come.
#[derive(Clone)]
pub(super) enum Stage {
    /// No browser has presented the code yet.
    Open,
    /// A browser has presented the code, and waits for the user to compare `words` and allow it.
    Asking { words: String, agent: String },
    /// The browser is signed in. The credentials stay until the offer ends, in case the browser misses the answer.
    SignedIn(BrowserId, Credentials),
    /// The user has refused the browser, or cancelled the code.
    Refused,
}

impl Offers {
    /// Adds an offer. Returns it with its long and its short code.
    pub(super) fn add(
        &mut self,
        name: Option<String>,
        reach: WebReach,
        asks: bool,
        now: UnixMs,
    ) -> Result<(&Offer, String, String), BrowserProblem> {
        self.remove_ended(now);
        if self.reaches().count() >= OFFERS_MAX {
            return Err(BrowserProblem::TooManyCodes { limit: OFFERS_MAX });
        }
        let long = secret::long();
        let short = secret::short();
        self.last_id += 1;
        let offer = self.all.push_mut(Offer {
            id: self.last_id,
            name,
            reach,
            asks,
            ends_at: UnixMs(now.0 + OFFER_MS),
            stage: Stage::Open,
            claim_hash: None,
            long_hash: secret::hash(&long),
            short_hash: secret::hash(&secret::normalised(&short)),
            wrong_tries: 0,
        });
        Ok((offer, long, short))
    }

    /// Finds the unused offer that has this code.
    ///
    /// A wrong short code counts against every offer. Short codes are not accepted through the tunnel, where anybody in
    /// the world could guess.
    pub(super) fn by_code(
        &mut self,
        code: &str,
        is_tunnel: bool,
        now: UnixMs,
    ) -> Option<&mut Offer> {
        let code = secret::normalised(code);
        let hash = secret::hash(&code);
        let found = self.find(now, |offer| {
            let has_short = offer.wrong_tries < WRONG_TRIES_MAX && offer.short_hash == hash;
            matches!(offer.stage, Stage::Open)
                && (offer.reach == WebReach::Anywhere) == is_tunnel
                && (offer.long_hash == hash || (has_short && !is_tunnel))
        });
        let id = found.map(|offer| offer.id);
        if id.is_none() && !is_tunnel && code.len() == secret::SHORT_CHARS {
            for offer in &mut self.all {
                offer.wrong_tries = offer.wrong_tries.saturating_add(1);
            }
        }
        self.by_id(id?, now)
    }

    pub(super) fn by_claim(&mut self, claim: &str, now: UnixMs) -> Option<&mut Offer> {
        let hash = Some(secret::hash(claim));
        self.find(now, |offer| offer.claim_hash == hash)
    }

    pub(super) fn by_id(&mut self, id: u32, now: UnixMs) -> Option<&mut Offer> {
        self.find(now, |offer| offer.id == id)
    }

    pub(super) fn remove(&mut self, id: u32) {
        self.all.retain(|offer| offer.id != id);
    }

    /// Refuses each offer that may still sign in a browser. Returns how many there were.
    pub(super) fn refuse_all(&mut self) -> usize {
        let open = self.all.iter_mut().filter(|offer| offer.is_open());
        open.map(|offer| offer.stage = Stage::Refused).count()
    }

    pub(super) fn remove_ended(&mut self, now: UnixMs) {
        self.all.retain(|offer| offer.lasts(now));
    }

    /// Returns when the next offer expires.
    pub(super) fn next_end(&self) -> Option<UnixMs> {
        self.all.iter().map(|offer| offer.ends_at).min()
    }

    /// Lists from where a browser may connect, for each offer that can still sign one in.
    pub(super) fn reaches(&self) -> impl Iterator<Item = WebReach> {
        let open = self.all.iter().filter(|offer| offer.is_open());
        open.map(|offer| offer.reach)
    }

    fn find(&mut self, now: UnixMs, is_meant: impl Fn(&Offer) -> bool) -> Option<&mut Offer> {
        let mut offers = self.all.iter_mut();
        offers.find(|offer| offer.lasts(now) && is_meant(offer))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_ends_when_a_clock_that_was_ahead_is_put_right() {
        let now = UnixMs(1_800_000_000_000);
        let ahead = UnixMs(now.0 + 6 * OFFER_MS);
        let mut offers = Offers::default();
        let Ok((_, code, _)) = offers.add(None, WebReach::Network, false, ahead) else {
            panic!("there is room for a code");
        };
        assert!(offers.by_code(&code, false, ahead).is_some());
        assert!(offers.by_code(&code, false, now).is_none());
        offers.remove_ended(now);
        assert_eq!(offers.next_end(), None);
    }
}
