//! The stored state of private topics: their statements, secrets and local records.
//!
//! Defines what one transaction changes. A statement and the secret that it needs are always stored
//! together.

use kukuri_domain::{
    AuthorId, EventId, SignedEvent, TopicName,
    roster::{Act, Statement},
    roster::{InviteKey, MemberKey},
    topic::GroupId,
};

use super::{JoinedTopic, RecordChanges, Records, SecretBytes};

/// The name of a private topic's secret.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum GroupSecretName {
    /// The secret of the epoch that this `Epoch` began.
    Epoch(EventId),
    /// The owner key.
    Owner,
    /// A member key of this profile.
    Member(MemberKey),
    /// The ticket of an invite that this profile made, or with which it wants to join.
    Ticket(InviteKey),
}

impl GroupSecretName {
    /// Returns the statement that must be stored with the secret, if any. Without it, nobody could
    /// tell what the secret is for.
    pub fn statement(&self, group: GroupId) -> Option<EventId> {
        match self {
            Self::Epoch(epoch) => Some(*epoch),
            // The owner key signed the topic's `Found` statement.
            Self::Owner => Some(EventId(group.0)),
            // A person who was only invited knows no statement yet.
            Self::Member(_) | Self::Ticket(_) => None,
        }
    }
}

/// A secret of a private topic.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GroupSecret {
    /// The secret's name.
    pub name: GroupSecretName,
    /// The secret itself.
    pub bytes: SecretBytes,
}

/// A change of the joined topics that is part of a [`GroupChange`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum BookChange {
    /// As [`TopicBook::join`](super::TopicBook::join).
    Join(JoinedTopic),
    /// As [`TopicBook::leave`](super::TopicBook::leave).
    Leave,
}

/// What one transaction changes in a private topic.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GroupChange {
    /// The topic.
    pub group: GroupId,
    /// Statements to add, parents first. They are verified.
    pub statements: Vec<SignedEvent>,
    /// Secrets to add. One that is there already stays.
    pub learned: Vec<GroupSecret>,
    /// Secrets to delete for good, before others are added.
    pub forgotten: Vec<GroupSecretName>,
    /// People who, by the current statements, were never members. Their events are set aside,
    /// including those that arrive later.
    pub shut_out: Vec<AuthorId>,
    /// People who, by the current statements, are or were members after all. Their events that were
    /// set aside come back.
    pub let_in: Vec<AuthorId>,
    /// Records of the topic to set or delete.
    pub records: RecordChanges,
    /// Joins or leaves the topic.
    pub book: Option<BookChange>,
}

impl GroupChange {
    /// Creates an empty change.
    pub fn new(group: GroupId) -> Self {
        Self {
            group,
            statements: Vec::new(),
            learned: Vec::new(),
            forgotten: Vec::new(),
            shut_out: Vec::new(),
            let_in: Vec::new(),
            records: RecordChanges::new(),
            book: None,
        }
    }

    /// Returns the statements that the change's secrets need, and that the change does not include.
    /// The topic must already hold them.
    pub fn needed(&self) -> Vec<EventId> {
        let names = self.learned.iter().map(|secret| secret.name);
        let needed = names.filter_map(|name| name.statement(self.group));
        let is_brought = |id: &EventId| self.statements.iter().any(|brought| brought.id() == *id);
        needed.filter(|id| !is_brought(id)).collect()
    }
}

/// A private topic of this profile.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StoredGroup {
    /// The topic.
    pub group: GroupId,
    /// Its statements, parents first.
    pub statements: Vec<SignedEvent>,
    /// Its secrets; none if the store was not given the profile's key for them.
    pub secrets: Vec<GroupSecret>,
    /// Its records.
    pub records: Records,
}

impl StoredGroup {
    /// A topic of which nothing is stored yet.
    pub fn new(group: GroupId) -> Self {
        Self {
            group,
            statements: Vec::new(),
            secrets: Vec::new(),
            records: Records::new(),
        }
    }
}

/// Returns the name with which the topic was founded, or `None` until its `Found` statement is
/// stored.
pub fn founded_name(group: &StoredGroup) -> Option<TopicName> {
    // A newcomer stores its `Join` before it has the `Found`.
    let mut statements = group.statements.iter();
    let found = statements.find(|statement| statement.id().0 == group.group.0)?;
    let found = found.clone().verify().ok()?;
    match Statement::read(&found, group.group).ok()?.act() {
        Act::Found { name, .. } => Some(name.clone()),
        _ => None,
    }
}
