//! Dialling candidates.
//!
//! Owns which dials begin now, and the outcome of each. Must never exceed the budget for unknown
//! peers.

use kukuri_domain::{Now, PeerId};
use kukuri_ports::{DialReport, PeerContact, Reason};

use super::{Discovery, Effect, Timer, peers::Dial};
use crate::discovery::AttemptResult;

impl Discovery {
    pub(super) fn dial_what_is_due(&mut self, now: Now, out: &mut Vec<Effect>) {
        let neighbours = self.neighbour_count(now);
        let overdue = self.peers.give_up_on_silent(now.mono_ms);
        for (peer, source) in overdue {
            self.log.end(
                source,
                Some(peer),
                now,
                AttemptResult::TimedOut,
                Reason::DidNotJoin,
            );
        }
        while self.peers.room_after_ms(now.mono_ms) == Some(0) {
            let Some(peer) = self.peers.next_due(now.mono_ms, neighbours) else {
                break;
            };
            let Dial {
                source, is_free, ..
            } = self.peers.dial_of(&peer);
            if !is_free && !self.budget.take(now.mono_ms) {
                break;
            }
            let dial = self.peers.begin(&peer, now.mono_ms);
            self.log.begin(source, Some(peer), self.started, now);
            out.push(Effect::Dial {
                peer,
                addresses: dial.addresses,
                is_member: dial.is_member,
            });
        }
        let budget_ms = self.budget.free_after_ms(now.mono_ms);
        if let Some(after_ms) = self
            .peers
            .next_change_after_ms(now.mono_ms, neighbours, budget_ms)
        {
            out.push(Effect::StartTimer {
                timer: Timer::Dials,
                after_ms,
            });
        }
    }

    pub(super) fn on_dial_ended(
        &mut self,
        peer: PeerId,
        outcome: Result<DialReport, Reason>,
        now: Now,
        out: &mut Vec<Effect>,
    ) {
        let Some(source) = self.peers.source_of(&peer) else {
            return;
        };
        match outcome {
            Ok(DialReport::Asked { addresses }) => {
                // It may have become a neighbour before the dial reported.
                if !self.neighbours.contains_key(&peer) {
                    self.peers.asked(&peer, addresses, now.mono_ms);
                } else {
                    self.peers.reached(&peer, addresses.clone());
                    if !addresses.is_empty() {
                        out.push(Effect::Remember {
                            peer,
                            contact: PeerContact::Reached(addresses),
                        });
                    }
                }
            }
            Ok(DialReport::NotAMember) => {
                self.peers.not_a_member(&peer, now.mono_ms);
                let reason = Reason::NotInTopic;
                self.log
                    .end(source, Some(peer), now, AttemptResult::Nothing, reason);
            }
            Err(why) => {
                self.peers.failed(&peer, now.mono_ms);
                self.log
                    .end(source, Some(peer), now, AttemptResult::Failed, why);
                out.push(Effect::Remember {
                    peer,
                    contact: PeerContact::Failed,
                });
            }
        }
        self.dial_what_is_due(now, out);
        self.bring_bootstrap_forward(now, out);
    }
}
