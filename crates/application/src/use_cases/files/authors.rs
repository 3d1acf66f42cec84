//! Finds out which people are still members of a private topic, and so could send their files again.
//!
//! `inventory` evicts the files of everybody else last, because this device may have the last copy. Reading a
//! membership log checks every signature in it, and a device whose quota is full asks before each new file. So the
//! answer is cached until the log grows.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Mutex,
};

use kukuri_domain::{AuthorId, TopicId, UnixMs};

use super::lock;
use crate::{
    Failure,
    engine::{Roster, Stopped},
    ports::{StoredGroup, TopicBook},
};

/// A cache of the people who were members of each private topic when its membership log was last read.
#[derive(Default)]
pub(super) struct Authors(Mutex<BTreeMap<TopicId, Known>>);

struct Known {
    /// The number of statements that the membership log had when `people` was computed.
    statements: usize,
    people: BTreeSet<AuthorId>,
}

impl Authors {
    /// Lists the people whom this device can still ask for files in a private topic; `None` without a membership log.
    ///
    /// The list is empty if this device has lost its access, or the user has moved to a topic that replaces this one. A
    /// topic that the user has merely left keeps its list.
    pub(super) async fn list_within_reach(
        &self,
        book: &dyn TopicBook,
        topic: TopicId,
    ) -> Result<Option<BTreeSet<AuthorId>>, Failure> {
        let Some(group) = book.group(topic).await? else {
            return Ok(None);
        };
        if Stopped::of(&group.records).is_some_and(|why| why != Stopped::Left) {
            return Ok(Some(BTreeSet::new()));
        }
        Ok(self.read_people(topic, group))
    }

    fn read_people(&self, topic: TopicId, group: StoredGroup) -> Option<BTreeSet<AuthorId>> {
        let statements = group.statements.len();
        if let Some(known) = lock(&self.0).get(&topic)
            && known.statements == statements
        {
            return Some(known.people.clone());
        }
        let people = Roster::stored(group, UnixMs::default())?.people();
        let known = Known {
            statements,
            people: people.clone(),
        };
        lock(&self.0).insert(topic, known);
        Some(people)
    }
}
