//! Records what one signed-in browser has changed in one topic's mailbox, so that the user can revert it.
//!
//! A mailbox is the set of Nostr relays at which a topic's posts wait for members who are offline. Whoever holds a lost
//! phone could add a relay of their own, or switch a mailbox off. So each changed value is kept twice: as it was before
//! the browser's first change, and as its last change left it. A change is shown and reverted only while the value is
//! still what the browser left. Must never revert a value that somebody else has changed since.
//!
//! A direct message also *inherits* the relays of the private topics that its two people share, which are its
//! *sources*.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{TopicId, TopicName, mailbox::RelayUrl, topic::GroupId};
use serde::{Deserialize, Serialize};

use super::Choices;
use crate::{catalogue::problems::MailboxProblem, views::MailboxChangeView};

/// The changes of one browser to the mailbox of one topic.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MailboxChanges {
    /// The group id of the topic.
    group: [u8; 32],
    /// The relays that the browser has added, accepted, declined or dropped.
    relays: BTreeMap<RelayUrl, Change<Answer>>,
    /// For a direct message, the shared topics from which it had inherited each of these relays.
    sources: BTreeMap<RelayUrl, BTreeSet<TopicId>>,
    /// The change of whether the mailbox is switched off.
    is_off: Option<Change<bool>>,
    /// The change of the relays that are proposed to other members. An empty list means no proposal.
    proposal: Option<Change<Vec<RelayUrl>>>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Change<T> {
    from: T,
    to: T,
}

/// The user's answer to one relay of a topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Answer {
    /// The user has not answered yet. A direct message may inherit the relay.
    Open,
    Chosen,
    Declined,
}

impl<T: PartialEq> Change<T> {
    /// Merges a new change into the earlier one if it starts where that one ended, and otherwise replaces the earlier
    /// one.
    ///
    /// Returns `None` if the value is back at its start.
    fn join(earlier: Option<Self>, step: Self) -> Option<Self> {
        let earlier = earlier.filter(|earlier| earlier.to == step.from);
        let from = earlier.map_or(step.from, |earlier| earlier.from);
        (from != step.to).then_some(Self { from, to: step.to })
    }
}

impl MailboxChanges {
    /// The changes that lead from one state of the choices to the next.
    pub(crate) fn between(group: GroupId, before: &Choices, after: &Choices) -> Self {
        let id = group.local_id();
        let both = [before.get(id), after.get(id)].into_iter().flatten();
        let mut step = Self {
            group: group.0,
            is_off: Change::join(
                None,
                Change {
                    from: before.is_off(id),
                    to: after.is_off(id),
                },
            ),
            ..Self::default()
        };
        for relay in both.flat_map(|choice| choice.chosen.union(&choice.declined)) {
            let from = before.answer_to(id, relay);
            let to = after.answer_to(id, relay);
            if from != to {
                step.relays.insert(relay.clone(), Change { from, to });
                if let Some(sources) = before.get(id).and_then(|it| it.inherited.get(relay)) {
                    step.sources.insert(relay.clone(), sources.clone());
                }
            }
        }
        step
    }

    /// The change of a topic's proposal.
    pub(crate) fn of_proposal(group: GroupId, from: Vec<RelayUrl>, to: Vec<RelayUrl>) -> Self {
        Self {
            group: group.0,
            proposal: Some(Change { from, to }),
            ..Self::default()
        }
    }

    pub(crate) fn topic(&self) -> TopicId {
        self.group().local_id()
    }

    pub(crate) fn group(&self) -> GroupId {
        GroupId(self.group)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.relays.is_empty() && self.is_off.is_none() && self.proposal.is_none()
    }

    /// Merges a later change by the same browser into these.
    pub(crate) fn append(&mut self, step: Self) {
        for (relay, change) in step.relays {
            let joined = Change::join(self.relays.remove(&relay), change);
            self.relays.extend(joined.map(|joined| (relay, joined)));
        }
        self.sources.extend(step.sources);
        self.sources
            .retain(|relay, _| self.relays.contains_key(relay));
        if let Some(change) = step.is_off {
            self.is_off = Change::join(self.is_off.take(), change);
        }
        if let Some(change) = step.proposal {
            self.proposal = Change::join(self.proposal.take(), change);
        }
    }

    /// Forgets the values that the user has since changed outside a browser, so that they are not reverted.
    pub(crate) fn yield_to(&mut self, step: &Self) {
        self.relays
            .retain(|relay, _| !step.relays.contains_key(relay));
        self.sources
            .retain(|relay, _| self.relays.contains_key(relay));
        self.is_off.take_if(|_| step.is_off.is_some());
        self.proposal.take_if(|_| step.proposal.is_some());
    }

    /// Describes the changes that are still in effect, or returns `None` if there are none.
    ///
    /// `proposed` are the relays that the user currently proposes to the other members, or `None` if the topic's
    /// proposal is another member's.
    pub(crate) fn to_view(
        &self,
        topic: TopicName,
        choices: &Choices,
        proposed: Option<&[RelayUrl]>,
    ) -> Option<MailboxChangeView> {
        let topic_id = self.topic();
        let used = choices.relays_of(topic_id);
        let mut added = BTreeSet::new();
        let mut dropped = Vec::new();
        let mut declined = Vec::new();
        for (relay, change) in self.list_lasting(choices) {
            let was_used = change.from == Answer::Chosen || self.sources.contains_key(relay);
            match change.to {
                Answer::Declined if was_used => dropped.push(relay.clone()),
                Answer::Declined => declined.push(relay.clone()),
                // The browser has undone a refusal. That adds the relay only if a direct message then inherited it.
                Answer::Open if !used.contains(relay) => {}
                Answer::Open | Answer::Chosen => added.extend([relay.clone()]),
            }
        }
        let was_off = self.find_earlier_switch(choices);
        // If the browser has switched the mailbox on, the relays that were inherited as a result count as added too.
        if was_off == Some(true) {
            added.extend(choices.list_inherited(topic_id));
        }
        let is_switched_off = was_off == Some(false);
        let proposed = proposed.filter(|own| self.find_earlier_proposal(own).is_some());
        let has_relays = !(added.is_empty() && dropped.is_empty() && declined.is_empty());
        (has_relays || is_switched_off || proposed.is_some()).then(|| MailboxChangeView {
            topic,
            topic_id,
            added: Vec::from_iter(added),
            dropped,
            declined,
            is_switched_off,
            proposed: proposed.map(<[RelayUrl]>::to_vec),
        })
    }

    /// Restores each value that is still as the browser left it.
    ///
    /// Direct messages that inherit relays from this topic lose the relays that it loses.
    pub(crate) fn revert(&self, choices: &mut Choices) -> Result<(), MailboxProblem> {
        let group = self.group();
        let was_off = self.find_earlier_switch(choices);
        // Work on a copy, so that nothing changes if the restored relays exceed a limit. Relays that had been chosen
        // are added back last, after the others have been dropped.
        let mut reverted = choices.clone();
        let mut chosen = Vec::new();
        for (relay, change) in self.list_lasting(choices) {
            if change.from == Answer::Chosen {
                chosen.push(relay.clone());
                continue;
            }
            reverted.drop_relays(group, &BTreeSet::from([relay.clone()]));
            let choice = reverted.entry(group);
            if change.from == Answer::Declined {
                choice.declined.insert(relay.clone());
                continue;
            }
            choice.declined.remove(relay);
            // The user had not answered for this relay, but a direct message may have inherited it. Sources that still
            // have choices pass it on again by themselves. Those that the user has left since cannot, so restore their
            // part here.
            let sources = self.sources.get(relay).into_iter().flatten();
            for left in sources.filter(|source| choices.get(**source).is_none()) {
                choice.clearing.remove(relay);
                choice
                    .inherited
                    .entry(relay.clone())
                    .or_default()
                    .insert(*left);
            }
        }
        // The mailbox was off before, so also drop the relays that were inherited after the browser switched it on.
        if was_off == Some(true) {
            let inherited = reverted.list_inherited(self.topic());
            reverted.drop_relays(group, &inherited);
        }
        reverted.add(group, &chosen)?;
        reverted.entry(group).is_off = was_off.unwrap_or(choices.is_off(self.topic()));
        *choices = reverted;
        Ok(())
    }

    /// Returns the proposal that the browser has replaced, if the current one, `own`, is still the one that it wrote.
    pub(crate) fn find_earlier_proposal(&self, own: &[RelayUrl]) -> Option<&[RelayUrl]> {
        let change = self.proposal.as_ref().filter(|change| change.to == own)?;
        Some(&change.from)
    }

    /// Returns the value of `is_off` from before the browser changed it, or `None` if no such change is in effect.
    fn find_earlier_switch(&self, choices: &Choices) -> Option<bool> {
        let change = self.is_off.as_ref()?;
        (change.to == choices.is_off(self.topic())).then_some(change.from)
    }

    /// Lists the relays whose answer is still the one that the browser gave.
    fn list_lasting(&self, choices: &Choices) -> Vec<(&RelayUrl, &Change<Answer>)> {
        let all = self.relays.iter();
        all.filter(|(relay, change)| change.to == choices.answer_to(self.topic(), relay))
            .collect()
    }
}

impl Choices {
    /// Returns the user's answer to a relay of a topic.
    ///
    /// The choices of a topic are forgotten after the user leaves it. Its relay still counts as chosen as long as a
    /// direct message has inherited it from there, so that the browser's change can still be reverted.
    fn answer_to(&self, topic: TopicId, relay: &RelayUrl) -> Answer {
        let mut sources = self.all().filter_map(|talk| talk.inherited.get(relay));
        match self.get(topic) {
            Some(choice) if choice.declined.contains(relay) => Answer::Declined,
            Some(choice) if choice.chosen.contains(relay) => Answer::Chosen,
            _ if sources.any(|sources| sources.contains(&topic)) => Answer::Chosen,
            _ => Answer::Open,
        }
    }

    /// Whether the user has said no to any mailbox in a topic.
    pub(crate) fn is_off(&self, topic: TopicId) -> bool {
        self.get(topic).is_some_and(|choice| choice.is_off)
    }

    fn list_inherited(&self, talk: TopicId) -> BTreeSet<RelayUrl> {
        let mut relays = self.relays_of(talk);
        relays.retain(|relay| self.get(talk).is_some_and(|it| it.is_inherited(relay)));
        relays
    }
}
