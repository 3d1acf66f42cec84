//! Questions to others, and what their answers lead to.
//!
//! Owns which questions are open. Must never believe an answer by itself: statements are signed, and a
//! secret is compared with its `Epoch`.

use kukuri_domain::{EventId, Now, PeerId, wire::GroupRefusal};

use super::{Answer, AskToken, Effect, Membership, Question, Way};

/// What a peer was asked.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum About {
    Log,
    Show,
    Enter,
    Key(EventId),
}

impl Membership {
    pub(super) fn ask(&mut self, peer: PeerId, question: Question) {
        let about = match &question {
            Question::Log(_) => About::Log,
            Question::Show(_) => About::Show,
            Question::Enter(_) => About::Enter,
            Question::Key(epoch) => About::Key(*epoch),
        };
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

    pub(super) fn answered(&mut self, ask: AskToken, answer: Option<Answer>, now: Now) {
        let Some((peer, about)) = self.asked.remove(&ask) else {
            return;
        };
        if answer.is_some() {
            self.presence.see(peer, now);
        }
        if let (About::Enter, Some(entering)) = (about, &mut self.entering) {
            entering.note_answer(peer, answer.is_some());
        }
        match (about, answer) {
            (About::Enter, Some(Answer::Log { give, .. })) => {
                self.let_in(peer, give);
                self.returning.is_new_here();
                self.compared(peer, now);
            }
            (About::Enter, Some(Answer::Refuse(reason))) => self.not_let_in(reason),
            (About::Log | About::Show, Some(Answer::Log { give, held })) => {
                self.hear(Some(peer), Way::Stream, give);
                self.give_what_lacks(peer, &held);
                self.compared(peer, now);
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
            (About::Log, answer) => self.show_if_unknown(peer, answer),
            (About::Show | About::Enter, _) => {}
        }
    }

    /// A member who does not know this device may not have heard of it yet. So it is shown the log.
    fn show_if_unknown(&mut self, peer: PeerId, answer: Option<Answer>) {
        let is_unknown = answer == Some(Answer::Refuse(GroupRefusal::Unknown));
        let may = self.is_in() && self.state.has_place(peer) && !self.is_asking(peer, About::Show);
        if is_unknown && may {
            self.ask(peer, Question::Show(self.events_without(&[])));
        }
    }
}
