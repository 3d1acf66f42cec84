//! Passes the user's answers about mailboxes on to a device that is paired as a full one, so that she decides once.
//!
//! They travel sealed beside the key that makes the device full, and only then. Later changes are never synced,
//! because a stolen device could make them.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{TopicId, mailbox::RelayUrl, topic::GroupId};
use serde::{Deserialize, Serialize};

use super::{Choices, TopicChoice};

/// The most topics whose answers are passed on, so that they fit into one entry. In the others, the new device asks.
const TOPICS_MAX: usize = 400;

/// The answers for some topics. Most topics have the same ones.
pub(crate) type SharedAnswers = Vec<(Answers, Vec<TopicId>)>;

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
    pub(crate) fn list_answers(&self) -> SharedAnswers {
        let own = self.all().filter_map(|it| Some((it.id(), it.answers()?)));
        let mut topics = BTreeMap::<Answers, Vec<TopicId>>::new();
        for (topic, answers) in own.chain(self.paired.clone()).take(TOPICS_MAX) {
            topics.entry(answers).or_default().push(topic);
        }
        Vec::from_iter(topics)
    }

    /// Keeps the answers that came with a pairing, until this device has joined their topics.
    pub(crate) fn keep_answers(&mut self, all: &SharedAnswers) {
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
