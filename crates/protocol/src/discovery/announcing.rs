//! Publishing our own record.
//!
//! Owns the minutes for which it is published, and the next try after a failure. Must never publish
//! before the first look of a topic that somebody joins.

use kukuri_domain::{Now, limits::RECORD_PEERS_MAX};
use kukuri_ports::{Announced, Reason};
use rand::{RngExt as _, seq::IteratorRandom as _};

use super::{Discovery, Effect, HALF_MINUTE_MS, MINUTE_SPREAD_MS, SourceFailure, Timer, explain};
use crate::{discovery::AttemptResult, schedule::Turn};

impl Discovery {
    pub(super) fn announce(&mut self, minute: u64, now: Now, out: &mut Vec<Effect>) {
        if self.announced.contains(&minute) || !self.announcing.insert(minute) {
            return;
        }
        let neighbours = self
            .neighbours
            .keys()
            .copied()
            .sample(&mut self.rng, RECORD_PEERS_MAX);
        self.log.begin_announcement(minute, self.started, now);
        out.push(Effect::Announce {
            minute,
            neighbours,
            timeout_ms: self.settings.timeout_ms,
        });
    }

    /// Publishes for this minute, and for the next when this one is half over.
    pub(super) fn announce_until_next_tick(&mut self, now: Now, out: &mut Vec<Effect>) {
        // The neighbours may have changed since the last record of this minute.
        self.announced.remove(&now.unix.minute());
        self.announce(now.unix.minute(), now, out);
        if now.unix.0 % 60_000 >= HALF_MINUTE_MS {
            self.announce(now.unix.minute() + 1, now, out);
        }
    }

    pub(super) fn on_announce_timer(&mut self, now: Now, out: &mut Vec<Effect>) {
        let is_first_look = std::mem::take(&mut self.is_first_look);
        if self.publishes_seldom(now) {
            self.announce_seldom(now, out);
            return;
        }
        self.attention.has_rhythm = false;
        if self.is_alone() || is_first_look {
            self.forget_minutes(now);
            self.announce(now.unix.minute(), now, out);
            self.schedule_minute_announcement(now, out);
        }
    }

    pub(super) fn schedule_minute_announcement(&mut self, now: Now, out: &mut Vec<Effect>) {
        let left_ms = 60_000 - now.unix.0 % 60_000;
        let after_ms = left_ms + self.rng.random_range(0..=MINUTE_SPREAD_MS);
        out.push(Effect::AwaitTurn {
            timer: Timer::Announce,
            turn: Turn::Announce,
            after_ms,
        });
    }

    pub(super) fn on_announce_ended(
        &mut self,
        minute: u64,
        outcome: Result<Announced, SourceFailure>,
        now: Now,
        out: &mut Vec<Effect>,
    ) {
        self.announcing.remove(&minute);
        let (result, reason, retry_ms) = match outcome {
            Ok(
                shown @ (Announced::Published | Announced::InDirectory | Announced::InMinuteSlot),
            ) => {
                self.announced.insert(minute);
                self.announce_failures = 0;
                let after = now.mono_ms.saturating_sub(self.started.mono_ms);
                self.published_after_ms.get_or_insert(after);
                self.shown = Some(shown);
                let reason = explain::not_shown(shown).unwrap_or(Reason::Published);
                (AttemptResult::Published, reason, None)
            }
            Ok(Announced::NotNeeded) => (AttemptResult::Skipped, Reason::NotNeeded, None),
            Ok(Announced::RateLimited { retry_after_ms }) => (
                AttemptResult::Skipped,
                Reason::RateLimited,
                Some(retry_after_ms),
            ),
            Err(failure) => {
                self.announce_failures += 1;
                let retries_left = self.announce_failures <= self.settings.retries;
                let jitter_ms = self.rng.random_range(0..=self.settings.jitter_ms);
                let pause_ms = if retries_left {
                    jitter_ms
                } else {
                    2_000 + jitter_ms
                };
                let (result, why) = match failure {
                    SourceFailure::TimedOut => (AttemptResult::TimedOut, Reason::TimedOut),
                    SourceFailure::Unreachable(why) | SourceFailure::Failed(why) => {
                        (AttemptResult::Failed, why)
                    }
                };
                let why = Box::new(why);
                (result, Reason::NotPublished { why }, Some(pause_ms))
            }
        };
        self.log.end_announcement(minute, now, result, reason);
        let Some(after_ms) = retry_ms else { return };
        if self.publishes_seldom(now) {
            // Nobody can find a member that was never published.
            let turn = match self.published_after_ms {
                None => Turn::First,
                Some(_) => Turn::Announce,
            };
            self.retry_seldom(Timer::Announce, turn, out);
        } else if self.is_alone() {
            out.push(Effect::StartTimer {
                timer: Timer::Announce,
                after_ms,
            });
        }
    }
}
