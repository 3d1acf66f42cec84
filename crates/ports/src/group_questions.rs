//! The questions that the devices of a private topic ask each other, with or without a common
//! epoch.
//!
//! Defines the questions and answers, and computes the difference between two membership logs. Must
//! never decide who is served; the receiver of a question decides that from the topic's state.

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
    /// Statements that this side has rejected. They count as held, so that no peer sends them
    /// again.
    pub refused: Arc<[EventId]>,
}

impl GroupLog {
    /// Creates a log without rejected statements.
    pub fn new(statements: Vec<SignedEvent>) -> Self {
        Self {
            statements: statements.into(),
            refused: Arc::default(),
        }
    }

    /// Returns the ids of all statements that count as held, including the rejected ones.
    pub fn ids(&self) -> impl Iterator<Item = EventId> {
        let statements = self.statements.iter().map(SignedEvent::id);
        statements.chain(self.refused.iter().copied())
    }

    /// Returns the statements that a peer who holds `theirs` lacks, parents first.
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

/// A question to a device of the topic. All but `Key` end with both sides having the same log.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum GroupQuestion {
    /// Asks to compare logs.
    Log(GroupLog),
    /// Asks the device to read this log before it decides. The log may prove that the asker has
    /// access, which the other device may not know yet.
    Show(GroupLog),
    /// Asks to be admitted with this `Join`, which is the only statement that the asker has.
    Enter(SignedEvent),
    /// Asks for the secret of the epoch that this `Epoch` began.
    Key(EventId),
}

/// The answer to a [`GroupQuestion`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum GroupAnswer {
    /// The answer to every question but `Key`.
    Log {
        /// The statements that the asker lacked, unverified, parents first.
        lacked: Vec<SignedEvent>,
        /// Whether each side now has what the other one had. If not, ask again.
        is_complete: bool,
    },
    /// The answer to `Key`. The caller must still check that it is the secret of that epoch.
    Key(EpochSecret),
}

/// The reason why a question got no answer.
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
    /// The asker. It has proved only that it knows the group id.
    pub peer: PeerId,
    /// The question.
    pub asked: GroupAsked,
    /// The channel for the decision. Dropping it refuses as [`GroupRefusal::Unknown`].
    pub reply: oneshot::Sender<GroupReply>,
}

/// A question as the receiving device sees it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum GroupAsked {
    /// The peer asks to compare logs.
    Log,
    /// The peer asks this device to read these unverified statements before it decides.
    Show(Vec<SignedEvent>),
    /// The peer asks to be admitted with this unverified `Join`.
    Enter(SignedEvent),
    /// The peer asks for the secret of the epoch that this `Epoch` began.
    Key(EventId),
}

/// The decision about a [`IncomingQuestion`].
#[derive(Debug)]
pub enum GroupReply {
    /// Refuses the question. The asker receives [`GroupRefusal::Unknown`] only a second after its
    /// question, as it would from a device that does not know the topic.
    Refuse(GroupRefusal),
    /// Answers with the log. This suits every question but `Key`.
    Log {
        /// The log, including the statements that the asker has just shown.
        log: GroupLog,
        /// Gets the statements that the log lacked, unverified, parents first.
        learned: oneshot::Sender<Vec<SignedEvent>>,
    },
    /// Answers `Key` with the secret.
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
