//! A cache of the names that founders gave their private topics, which may differ from the names on this profile.

use std::{
    collections::HashMap,
    sync::{Mutex, PoisonError},
};

use kukuri_domain::{TopicId, TopicName};

/// The names under which private topics were founded. They never change, and looking one up reads all membership logs.
#[derive(Default)]
pub(crate) struct FoundedNames(Mutex<HashMap<TopicId, TopicName>>);

impl FoundedNames {
    pub(crate) fn get(&self, topic: TopicId) -> Option<TopicName> {
        let names = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        names.get(&topic).cloned()
    }

    pub(crate) fn insert(&self, topic: TopicId, name: TopicName) {
        let mut names = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        names.insert(topic, name);
    }
}
