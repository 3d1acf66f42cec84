//! Sends questions to other devices, and handles their answers.
//!
//! Tracks the open questions. Must never trust an answer as such: statements are signed, and a
//! secret is checked against its `Epoch`.

use std::collections::BTreeSet;

use kukuri_domain::{EventId, Now, PeerId, roster::InviteKey, wire::GroupRefusal};

use super::{Answer, AskToken, Effect, Membership, Question, Way};

/// The subject of an open question.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum About {
    Log,
    Show,
    Enter(InviteKey),
    Key(EventId),
}

impl Membership {
    pub(super) fn ask(&mut self, peer: PeerId, about: About, question: Question) {
        self.next_ask += 1;
        let ask = self.next_ask;
        self.asked.insert(ask, (peer, about));
        self.ledger.push(Effect::Ask {
            ask,
            peer,
            question,
        });
    }

    pub(super) fn is_asking(&self, peer: PeerId, about: About) -> bool {
        self.asked.values().any(|asked| *asked == (peer, about))
    }

    /// Returns the peers with an open question whose subject `is_meant` accepts.
    pub(super) fn peers_asked(&self, is_meant: impl Fn(About) -> bool) -> BTreeSet<PeerId> {
        let asked = self.asked.values().filter(|(_, about)| is_meant(*about));
        asked.map(|(peer, _)| *peer).collect()
    }

    pub(super) fn show_log(&mut self, peer: PeerId) {
        self.ask(peer, About::Show, Question::Show(self.events_without(&[])));
    }

    pub(super) fn answered(&mut self, ask: AskToken, answer: Option<Answer>, now: Now) {
        let Some((peer, about)) = self.asked.remove(&ask) else {
            return;
        };
        if answer.is_some() {
            self.presence.see(peer, now);
        }
        if about == About::Show {
            self.entering.shown(peer, answer.as_ref());
        }
        match (about, answer) {
            (About::Enter(invite), answer) => self.entry_answered(peer, invite, answer, now),
            (About::Log | About::Show, Some(Answer::Log { give, held })) => {
                self.hear(Some(peer), Way::Stream, give);
                self.give_what_lacks(peer, &held);
                self.hear_witness(peer, (about == About::Log).then_some(ask), &held, now);
                // An answer to `Show` confirms nothing: a member who only tells this device of its
                // removal answers too, but accepts no statements.
                match about {
                    About::Log => self.told(peer, ask),
                    _ => self.outbox.hurry(peer, now),
                }
                self.compared(peer, now);
                if about == About::Show && !self.is_in() {
                    // This device has lost its access, so an invite that waited for this answer is
                    // needed after all.
                    self.entering.try_anew(now, &mut self.rng);
                }
            }
            (About::Key(epoch), Some(Answer::Key(secret))) => {
                if !self.told_secret(epoch, secret) {
                    self.not_told_secret(epoch, true, now);
                }
            }
            (About::Key(epoch), answer) => {
                let refused = Answer::Refuse(GroupRefusal::NoSecret);
                self.not_told_secret(epoch, answer.as_ref() == Some(&refused), now);
                self.show_if_unknown(peer, answer);
            }
            (About::Log, answer) => {
                if answer == Some(Answer::Refuse(GroupRefusal::Unknown)) {
                    self.refused_by(peer, now);
                }
                self.show_if_unknown(peer, answer);
            }
            (About::Show, Some(Answer::Refuse(GroupRefusal::Unknown))) => {
                self.show_refused(peer, now);
            }
            (About::Show, _) => {}
        }
    }

    /// Sends the whole log to a member who refused this device as unknown, because that member may
    /// not have heard of it yet.
    fn show_if_unknown(&mut self, peer: PeerId, answer: Option<Answer>) {
        let is_unknown = answer == Some(Answer::Refuse(GroupRefusal::Unknown));
        let may = self.is_in() && self.state.has_place(peer) && !self.is_asking(peer, About::Show);
        if is_unknown && may {
            self.show_log(peer);
        }
    }
}
