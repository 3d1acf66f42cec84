//! Begins a new epoch.
//!
//! Holds the new secret until the device has signed the `Epoch`, and then stores both together.
//! Must never begin two epochs at once.

use kukuri_domain::{
    Now, VerifiedEvent,
    roster::{Act, EpochSecret},
};
use kukuri_ports::GroupSecretName;

use super::{CommandToken, Done, Effect, Membership, Refused};

/// An epoch that the device has not signed yet.
#[derive(Debug)]
pub(super) struct Beginning {
    secret: EpochSecret,
    /// The commands that wait for it.
    tokens: Vec<CommandToken>,
    /// The commands that wait for a further epoch, which must build on the statements that have
    /// arrived since. `None` if no further epoch is needed.
    next: Option<Vec<CommandToken>>,
}

impl Membership {
    /// Begins an epoch that builds on the whole log. The commands in `tokens` finish with it.
    pub(super) fn begin_epoch(&mut self, tokens: impl IntoIterator<Item = CommandToken>, now: Now) {
        if let Some(beginning) = &mut self.beginning {
            beginning.next.get_or_insert_default().extend(tokens);
            return;
        }
        let tokens: Vec<CommandToken> = tokens.into_iter().collect();
        let secret = EpochSecret::from_bytes(self.entropy.draw());
        let check = secret.check();
        match self.draft(&Act::Epoch { check }, None, now) {
            Ok(draft) => {
                self.beginning = Some(Beginning {
                    secret,
                    tokens,
                    next: None,
                });
                self.ledger.push_at_once(Effect::SignEpoch(draft));
            }
            Err(refused) => self.all_done(tokens, Err(refused)),
        }
    }

    pub(super) fn epoch_signed(&mut self, event: Option<VerifiedEvent>, now: Now) {
        let Some(Beginning {
            secret,
            tokens,
            next,
        }) = self.beginning.take()
        else {
            return;
        };
        let taken = event.ok_or(Refused::Unsigned);
        let taken = taken.and_then(|event| self.take_own(event));
        if let Ok(id) = taken {
            self.ledger
                .learn(GroupSecretName::Epoch(id), secret.expose());
            self.secrets.insert(id, secret);
            self.look_anew();
        }
        self.all_done(tokens, taken.map(|_| Done::Stored));
        if let Some(tokens) = next {
            self.begin_epoch(tokens, now);
        }
    }

    fn all_done(&mut self, tokens: Vec<CommandToken>, outcome: Result<Done, Refused>) {
        for token in tokens {
            self.done(Some(token), outcome.clone());
        }
    }

    pub(super) fn done(&mut self, token: Option<CommandToken>, outcome: Result<Done, Refused>) {
        if let Some(token) = token {
            self.ledger.push(Effect::Done { token, outcome });
        }
    }
}
