//! Who can still give a file of a private topic again.
//!
//! Reading a log checks every signature in it, and a device at its ceiling asks before each file. So an answer is
//! kept until the log grows.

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

/// The people who had a place in each topic when its log was last read.
#[derive(Default)]
pub(super) struct Authors(Mutex<BTreeMap<TopicId, Known>>);

struct Known {
    /// The length of the log then.
    statements: usize,
    people: BTreeSet<AuthorId>,
}

impl Authors {
    /// The people who have a device in a private topic: nobody if it has stopped here. `None` without a log.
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
