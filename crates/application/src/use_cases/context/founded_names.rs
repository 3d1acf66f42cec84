//! A cache of the names that founders gave their private topics, which may differ from the names on this profile.
//!
//! It also remembers which topics follow from a shared secret, because the same statement tells that.

use std::{
    collections::HashMap,
    sync::{Mutex, PoisonError},
};

use kukuri_domain::{TopicId, TopicName, roster::SHARED_SECRET_FOUNDED_AT};

use crate::ports::{StoredGroup, founded_name};

/// What the first statement of a private topic says.
#[derive(Clone)]
pub(crate) struct Founding {
    pub(crate) name: TopicName,
    pub(crate) has_shared_secret: bool,
}

/// The foundings of private topics. They never change, and looking one up reads its membership log.
#[derive(Default)]
pub(crate) struct FoundedNames(Mutex<HashMap<TopicId, Founding>>);

impl FoundedNames {
    pub(crate) fn get(&self, topic: TopicId) -> Option<Founding> {
        let names = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        names.get(&topic).cloned()
    }

    /// Remembers the founding of a topic. Does nothing while its log lacks the first statement.
    pub(crate) fn insert(&self, group: &StoredGroup) {
        let Some(name) = founded_name(group) else {
            return;
        };
        let has_shared_secret = group.statements.iter().any(|statement| {
            statement.id().0 == group.group.0 && statement.order().at() == SHARED_SECRET_FOUNDED_AT
        });
        let founding = Founding {
            name,
            has_shared_secret,
        };
        let mut names = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        names.insert(group.group.local_id(), founding);
    }
}
