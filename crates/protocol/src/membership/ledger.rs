//! Queues changes for the disk, and holds back the effects that depend on them.
//!
//! No effect that depends on a change is released before the change is on the disk. One change is
//! stored at a time, and everything that arrives meanwhile is merged into the next. Must never drop
//! a change: while the disk is full, it retries.

use std::collections::{BTreeSet, VecDeque};

use kukuri_domain::{AuthorId, VerifiedEvent, topic::GroupId};
use kukuri_ports::{GroupChange, GroupSecret, GroupSecretName, RecordKey, SecretBytes};

use super::Effect;

/// The pause between two tries to store a change, in milliseconds.
const RETRY_MS: u64 = 1_000;

/// Changes on their way to the disk, and the effects behind them.
#[derive(Debug)]
pub(super) struct Ledger {
    staged: GroupChange,
    storing: Option<GroupChange>,
    retry_at_ms: Option<u64>,
    /// The authors whose events the topic keeps, once all changes so far are stored.
    authors: BTreeSet<AuthorId>,
    /// The number of the change that is being stored.
    round: u64,
    /// The held effects, each with the number of the change that must be stored first.
    held: VecDeque<(u64, Effect)>,
    out: Vec<Effect>,
}

impl Ledger {
    pub(super) fn new(group: GroupId) -> Self {
        Self {
            staged: GroupChange::new(group),
            storing: None,
            retry_at_ms: None,
            authors: BTreeSet::new(),
            round: 0,
            held: VecDeque::new(),
            out: Vec::new(),
        }
    }

    /// Sets the authors whose events the stored topic currently keeps.
    pub(super) fn begin_with(&mut self, authors: &BTreeSet<AuthorId>) {
        self.authors.clone_from(authors);
    }

    pub(super) fn add(&mut self, event: &VerifiedEvent) {
        let event = event.clone().into_signed();
        self.staged.statements.push(event);
    }

    pub(super) fn learn(&mut self, name: GroupSecretName, bytes: &[u8; 32]) {
        let bytes = SecretBytes::new(*bytes);
        self.staged.learned.push(GroupSecret { name, bytes });
    }

    pub(super) fn forget(&mut self, name: GroupSecretName) {
        // Drop it from the staged secrets too, or the store would add it after deleting it.
        self.staged.learned.retain(|secret| secret.name != name);
        self.staged.forgotten.push(name);
    }

    /// Sets a local record of the topic.
    pub(super) fn set_record<T>(&mut self, key: &RecordKey<T>, value: &T) {
        self.staged.records.extend([key.change_to(Some(value))]);
    }

    pub(super) fn delete_record<T>(&mut self, key: &RecordKey<T>) {
        self.staged.records.extend([key.change_to(None)]);
    }

    /// Queues an effect that peers or the user can observe. It is released once all earlier changes
    /// are stored.
    pub(super) fn push(&mut self, effect: Effect) {
        if !is_empty(&self.staged) {
            self.held.push_back((self.round + 1, effect));
        } else if self.storing.is_some() {
            self.held.push_back((self.round, effect));
        } else {
            self.out.push(effect);
        }
    }

    /// Releases an effect at once. It must reveal nothing to peers or the user.
    pub(super) fn push_at_once(&mut self, effect: Effect) {
        self.out.push(effect);
    }

    /// Handles the outcome of [`Effect::Store`].
    pub(super) fn stored(&mut self, is_done: bool, now_ms: u64) {
        if !is_done {
            self.retry_at_ms = Some(now_ms + RETRY_MS);
            return;
        }
        self.storing = None;
        while let Some((_, effect)) = self.held.pop_front_if(|(round, _)| *round <= self.round) {
            self.out.push(effect);
        }
    }

    /// Begins to store what is staged, if nothing else is being stored.
    /// `authors` are those whose events the topic keeps by now.
    pub(super) fn flush(&mut self, authors: &BTreeSet<AuthorId>, now_ms: u64) {
        if let Some(change) = &self.storing {
            if self.retry_at_ms.is_some_and(|at| at <= now_ms) {
                self.retry_at_ms = None;
                self.out.push(Effect::Store(change.clone()));
            }
        } else if !is_empty(&self.staged) {
            let group = self.staged.group;
            let mut change = std::mem::replace(&mut self.staged, GroupChange::new(group));
            let gone = self.authors.difference(authors);
            change.shut_out = gone.copied().collect();
            change.let_in = authors.difference(&self.authors).copied().collect();
            self.authors.clone_from(authors);
            self.storing = Some(change.clone());
            self.round += 1;
            self.out.push(Effect::Store(change));
        }
    }

    /// Returns whether the last write failed and is waiting for a retry.
    pub(super) fn is_stalled(&self) -> bool {
        self.retry_at_ms.is_some()
    }

    pub(super) fn wakes_at_ms(&self) -> Option<u64> {
        self.retry_at_ms
    }

    pub(super) fn take(&mut self) -> Vec<Effect> {
        std::mem::take(&mut self.out)
    }
}

fn is_empty(change: &GroupChange) -> bool {
    change.statements.is_empty()
        && change.learned.is_empty()
        && change.forgotten.is_empty()
        && change.records.is_empty()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn wake(at_ms: u64) -> Effect {
        Effect::Wake { at_ms }
    }

    #[test]
    fn what_depends_on_a_change_waits_for_it() {
        let nobody = BTreeSet::new();
        let mut ledger = Ledger::new(GroupId([1; 32]));
        ledger.push(wake(1));
        ledger.forget(GroupSecretName::Owner);
        ledger.push(wake(2));
        ledger.flush(&nobody, 0);
        let effects = ledger.take();
        assert!(matches!(&effects[..], [first, Effect::Store(_)] if *first == wake(1)));
        ledger.push(wake(3));
        ledger.forget(GroupSecretName::Owner);
        ledger.push(wake(4));
        ledger.flush(&nobody, 0);
        assert_eq!(ledger.take(), []);
        ledger.stored(false, 10);
        ledger.flush(&nobody, 11);
        assert_eq!(ledger.take(), []);
        ledger.flush(&nobody, 10 + RETRY_MS);
        assert!(matches!(&ledger.take()[..], [Effect::Store(_)]));
        ledger.stored(true, 20);
        assert_eq!(ledger.take(), [wake(2), wake(3)]);
        ledger.flush(&nobody, 20);
        assert!(matches!(&ledger.take()[..], [Effect::Store(_)]));
        ledger.stored(true, 30);
        assert_eq!(ledger.take(), [wake(4)]);
    }

    #[test]
    fn a_change_says_whose_events_the_topic_keeps() {
        let authors = |all: &[u8]| all.iter().map(|n| AuthorId([*n; 32])).collect();
        let mut ledger = Ledger::new(GroupId([1; 32]));
        ledger.begin_with(&authors(&[1, 2]));
        let mut stored = |now: &[u8]| {
            ledger.forget(GroupSecretName::Owner);
            ledger.flush(&authors(now), 0);
            let effects = ledger.take();
            ledger.stored(true, 0);
            match &effects[..] {
                [Effect::Store(change)] => (change.shut_out.clone(), change.let_in.clone()),
                other => panic!("{other:?}"),
            }
        };
        let [two, three] = [2, 3].map(|n| vec![AuthorId([n; 32])]);
        assert_eq!(stored(&[1, 2]), (vec![], vec![]));
        assert_eq!(stored(&[1, 3]), (two.clone(), three.clone()));
        assert_eq!(stored(&[1, 2]), (three, two));
    }
}
