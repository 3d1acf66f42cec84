//! Backpressure for a topic's incoming events, which are fetched, then verified, then committed.
//!
//! The actor queues fetches and signature checks here, and asks which of them may begin. Fetched events must never pile
//! up in memory: a member on the same network sends a history faster than this node checks and stores it.

use std::collections::VecDeque;

use kukuri_domain::{EventId, PeerId, SignedEvent, limits::IDS_PER_REQUEST_MAX};
use kukuri_protocol::session::VerifyToken;

/// The most signature checks that run at once. It is one more than a small machine has cores, so that no core idles
/// until the next batch is handed over. The events that arrive meanwhile form the next batch.
const VERIFICATIONS_MAX: usize = 3;

/// A batch is closed once it has this many events, which are about 15 ms of work.
const BATCH_EVENTS: usize = 256;

/// When this many verified events wait for their commit, one check fewer runs at once. The database is behind, and
/// would otherwise still have most of its work to do when the checks are done.
const UNCOMMITTED_MANY: usize = 2_048;

/// No check begins while this many verified events wait for their commit.
const UNCOMMITTED_MAX: usize = 8_192;

/// No fetch begins while this many events wait for their check. It is the size of two full answers to a fetch, which
/// keep the cores busy until the next answers arrive.
const UNVERIFIED_ENOUGH: usize = 2 * IDS_PER_REQUEST_MAX;

/// Events that wait for their signatures to be checked.
pub(super) struct Unverified {
    pub(super) verify: VerifyToken,
    pub(super) events: Vec<SignedEvent>,
}

/// The fetches and events of a topic that wait for their next step.
#[derive(Default)]
pub(super) struct Intake {
    /// The fetches that have not begun. The session keeps at most four outstanding for each member.
    fetches: VecDeque<(PeerId, Vec<EventId>)>,
    unverified: VecDeque<Unverified>,
    unverified_events: usize,
    /// The number of running signature checks.
    verifications: usize,
    /// The number of events whose commit has begun and not ended.
    uncommitted: usize,
}

impl Intake {
    pub(super) fn queue_fetch(&mut self, peer: PeerId, ids: Vec<EventId>) {
        self.fetches.push_back((peer, ids));
    }

    /// A fetch that may begin now.
    pub(super) fn next_fetch(&mut self) -> Option<(PeerId, Vec<EventId>)> {
        let has_room = self.unverified_events < UNVERIFIED_ENOUGH;
        self.fetches.pop_front_if(|_| has_room)
    }

    pub(super) fn queue_check(&mut self, verify: VerifyToken, events: Vec<SignedEvent>) {
        self.unverified_events += events.len();
        self.unverified.push_back(Unverified { verify, events });
    }

    /// A batch whose check may begin now.
    pub(super) fn next_check(&mut self) -> Option<Vec<Unverified>> {
        let at_once = match self.uncommitted {
            ..UNCOMMITTED_MANY => VERIFICATIONS_MAX,
            UNCOMMITTED_MANY..UNCOMMITTED_MAX => VERIFICATIONS_MAX - 1,
            UNCOMMITTED_MAX.. => 0,
        };
        if self.verifications >= at_once || self.unverified.is_empty() {
            return None;
        }
        let mut batch = Vec::new();
        let mut events = 0;
        while let Some(next) = self.unverified.pop_front_if(|_| events < BATCH_EVENTS) {
            events += next.events.len();
            batch.push(next);
        }
        self.unverified_events -= events;
        self.verifications += 1;
        Some(batch)
    }

    pub(super) fn end_check(&mut self) {
        self.verifications -= 1;
    }

    pub(super) fn begin_commit(&mut self, events: usize) {
        self.uncommitted += events;
    }

    pub(super) fn end_commit(&mut self, events: usize) {
        self.uncommitted -= events;
    }
}

#[cfg(test)]
mod tests {
    use kukuri_domain::{UnixMs, event::Draft};

    use super::*;
    use crate::testing::vault::FakeIdentity;

    #[test]
    fn a_slow_disk_holds_fetches_back_until_it_has_caught_up() {
        let draft = Draft::post(&"lobby".parse().expect("a name"), "old", UnixMs(1_000));
        let event = FakeIdentity::from_seed(1).sign_now(draft).expect("signs");
        let mut intake = Intake::default();
        // A member answers each fetch at once and in full, and no commit ends.
        let mut answers = 0;
        intake.queue_fetch(PeerId([1; 32]), Vec::new());
        while let Some((peer, ids)) = intake.next_fetch() {
            answers += 1;
            assert!(answers < 100, "the fetches never stop");
            intake.queue_check(answers, vec![event.clone(); 1_024]);
            intake.queue_fetch(peer, ids);
            while let Some(batch) = intake.next_check() {
                intake.end_check();
                intake.begin_commit(batch[0].events.len());
            }
        }
        assert_eq!(answers, 10);

        intake.end_commit(1_024);
        assert_eq!(intake.next_check().expect("there is room")[0].verify, 9);
        assert!(intake.next_fetch().is_some());
    }
}
