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

/// The people who had access to each topic when its log was last read.
#[derive(Default)]
pub(super) struct Authors(Mutex<BTreeMap<TopicId, Known>>);

struct Known {
    /// The length of the log then.
    statements: usize,
    people: BTreeSet<AuthorId>,
}

impl Authors {
    /// Lists the people whom this device can still reach in a private topic. Returns `None` if there is no log.
    ///
    /// The list is empty if the topic has stopped here for another reason than the user leaving it.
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
