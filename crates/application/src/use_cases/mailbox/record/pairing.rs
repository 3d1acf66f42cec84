//! Passes the user's answers about mailboxes on to a device that is paired as a full one, so that she decides once.
//!
//! They travel sealed beside the key that makes the device full, and only then. Later changes are never synced,
//! because a stolen device could make them.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{TopicId, mailbox::RelayUrl, topic::GroupId};
use serde::{Deserialize, Serialize};

use super::{CHOICES, Choices, TopicChoice, file_servers};
use crate::ports::{StoreError, TopicBook};

/// The most topics whose answers are passed on, so that they fit into one entry. In the others, the new device asks.
const TOPICS_MAX: usize = 400;

/// What a new full device is told.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct SharedAnswers {
    topics: TopicAnswers,
    /// The answer about file servers, if the user has given one.
    files: Option<bool>,
}

/// The answers for some topics. Most topics have the same ones.
type TopicAnswers = Vec<(Answers, Vec<TopicId>)>;

impl SharedAnswers {
    pub(crate) async fn read(book: &dyn TopicBook) -> Result<Self, StoreError> {
        let choices = book.record(CHOICES).await?.unwrap_or_default();
        Ok(Self {
            topics: choices.list_answers(),
            files: file_servers::read_answer(book).await?,
        })
    }

    /// Stores them. They replace no answer that the user has given on this device.
    pub(crate) async fn keep(&self, book: &dyn TopicBook) -> Result<(), StoreError> {
        if let Some(is_yes) = self.files {
            file_servers::record_first_answer(book, is_yes).await?;
        }
        if self.topics.is_empty() {
            return Ok(());
        }
        let keep = |choices: &mut Choices| choices.keep_answers(&self.topics);
        book.update_record(CHOICES, keep).await
    }
}

/// What the user has said about the relays of one topic.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Answers {
    chosen: BTreeSet<RelayUrl>,
    declined: BTreeSet<RelayUrl>,
    is_off: bool,
}

impl TopicChoice {
    pub(super) fn answers(&self) -> Option<Answers> {
        let answers = Answers {
            chosen: self.chosen.clone(),
            declined: self.declined.clone(),
            is_off: self.is_off,
        };
        (answers != Answers::default()).then_some(answers)
    }
}

impl Choices {
    /// Lists the user's answers, for a new device.
    fn list_answers(&self) -> TopicAnswers {
        let own = self.all().filter_map(|it| Some((it.id(), it.answers()?)));
        let mut topics = BTreeMap::<Answers, Vec<TopicId>>::new();
        for (topic, answers) in own.chain(self.paired.clone()).take(TOPICS_MAX) {
            topics.entry(answers).or_default().push(topic);
        }
        Vec::from_iter(topics)
    }

    /// Keeps the answers that came with a pairing, until this device has joined their topics.
    fn keep_answers(&mut self, all: &TopicAnswers) {
        for (answers, topics) in all {
            let topics = topics.iter().map(|topic| (*topic, answers.clone()));
            self.paired.extend(topics);
        }
    }

    /// Applies the kept answers of each topic that `find_group` knows, unless the user has answered on this device.
    pub(crate) fn adopt_answers(&mut self, find_group: impl Fn(TopicId) -> Option<GroupId>) {
        for topic in Vec::from_iter(self.paired.keys().copied()) {
            if let Some(group) = find_group(topic)
                && let Some(answers) = self.paired.remove(&topic)
                && self.get(topic).is_none_or(|own| own.answers().is_none())
                // If this device has no room for the relays, the topic's proposal asks the user.
                && self.add(group, &Vec::from_iter(answers.chosen)).is_ok()
            {
                self.decline(group, &Vec::from_iter(answers.declined));
                self.entry(group).is_off = answers.is_off;
            }
        }
    }
}
