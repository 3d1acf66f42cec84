//! What devices of a private topic ask each other, with or without a common epoch.
//!
//! Owns the questions and the answers, and what one log lacks of another. Must never say who is
//! served: the taker of the questions decides that by the state of the topic.

use std::{collections::HashSet, sync::Arc};

use kukuri_domain::{EventId, PeerId, SignedEvent, roster::EpochSecret, wire::GroupRefusal};
use thiserror::Error;
use tokio::sync::oneshot;

use super::NetworkError;

/// The statements of one side, for a comparison with those of the other. Cheap to clone.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct GroupLog {
    /// The log, parents first.
    pub statements: Arc<[SignedEvent]>,
    /// Statements that are not in the log and count as held, so that nobody gives them again.
    pub refused: Arc<[EventId]>,
}

impl GroupLog {
    /// A log that refused nothing.
    pub fn new(statements: Vec<SignedEvent>) -> Self {
        Self {
            statements: statements.into(),
            refused: Arc::default(),
        }
    }

    /// Everything that counts as held.
    pub fn ids(&self) -> impl Iterator<Item = EventId> {
        let statements = self.statements.iter().map(SignedEvent::id);
        statements.chain(self.refused.iter().copied())
    }

    /// The statements that somebody who holds `theirs` lacks, parents first.
    pub fn beyond(&self, theirs: &HashSet<EventId>) -> impl Iterator<Item = &SignedEvent> {
        let statements = self.statements.iter();
        statements.filter(|statement| !theirs.contains(&statement.id()))
    }

    /// Which of `theirs` this side lacks, in their order.
    pub fn lacks(&self, theirs: &[EventId]) -> Vec<EventId> {
        let ours: HashSet<EventId> = self.ids().collect();
        let theirs = theirs.iter().copied();
        theirs.filter(|id| !ours.contains(id)).collect()
    }
}

/// What is asked of a device of the topic. All but `Key` end with equal logs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum GroupQuestion {
    /// To compare this log.
    Log(GroupLog),
    /// To look at this log first: it may say that the asker has a place, and the other device may
    /// not have heard of that.
    Show(GroupLog),
    /// To let the asker in by this `Join`, the only statement that it has.
    Enter(SignedEvent),
    /// The secret of the epoch that this `Epoch` began.
    Key(EventId),
}

/// The answer to a [`GroupQuestion`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum GroupAnswer {
    /// To all but `Key`.
    Log {
        /// The statements that the asker lacked, unverified, parents first.
        lacked: Vec<SignedEvent>,
        /// Whether each side now has what the other one had. If not, ask again.
        is_complete: bool,
    },
    /// To `Key`. Whether it is the secret of that epoch is not checked yet.
    Key(EpochSecret),
}

/// Why there is no answer.
#[derive(Debug, Error)]
pub enum GroupError {
    /// The device does not serve the question.
    #[error("the device refused: {0}")]
    Refused(#[source] GroupRefusal),
    /// The device was not reached, or broke the protocol.
    #[error(transparent)]
    Network(#[from] NetworkError),
}

/// A question of another device, to be decided.
#[derive(Debug)]
pub struct IncomingQuestion {
    /// Who asks. It has proved that it knows the group id, and no more than that.
    pub peer: PeerId,
    /// For what.
    pub asked: GroupAsked,
    /// Where the decision goes. Dropping it refuses as [`GroupRefusal::Unknown`].
    pub reply: oneshot::Sender<GroupReply>,
}

/// What another device asks for.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum GroupAsked {
    /// To compare logs.
    Log,
    /// To look at its log first: these statements, unverified.
    Show(Vec<SignedEvent>),
    /// To be let in by this `Join`, unverified.
    Enter(SignedEvent),
    /// The secret of the epoch that this `Epoch` began.
    Key(EventId),
}

/// The decision about a [`IncomingQuestion`].
#[derive(Debug)]
pub enum GroupReply {
    /// It is not served. The asker hears [`GroupRefusal::Unknown`] a second after its question, as
    /// it would from a device that does not know the topic.
    Refuse(GroupRefusal),
    /// It is served with the log, for all but `Key`.
    Log {
        /// The log, with what the asker has just shown.
        log: GroupLog,
        /// Gets the statements that the log lacked, unverified, parents first.
        learned: oneshot::Sender<Vec<SignedEvent>>,
    },
    /// It is served with the secret, for `Key`.
    Key(EpochSecret),
}

#[cfg(test)]
mod tests {
    use kukuri_domain::UnixMs;

    use super::*;
    use crate::testing::contract::event;

    #[test]
    fn what_was_refused_counts_as_held_and_is_not_given() {
        let [a, b, c] = [1, 2, 3].map(|n| event(1, "hi", UnixMs(n)).into_signed());
        let log = GroupLog {
            refused: [c.id()].into(),
            ..GroupLog::new(vec![a.clone(), b.clone()])
        };
        let theirs = [c.id(), b.id(), EventId([7; 32])];
        assert_eq!(log.lacks(&theirs), [EventId([7; 32])]);
        let given: Vec<_> = log.beyond(&HashSet::from(theirs)).collect();
        assert_eq!(given, [&a]);
        assert!(log.ids().eq([a.id(), b.id(), c.id()]));
    }
}
