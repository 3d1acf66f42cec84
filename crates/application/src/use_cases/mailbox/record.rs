//! The stored choice of Nostr relays for each topic's mailbox, and the relays that members propose.
//!
//! A mailbox is the set of relays at which a private topic's posts wait for members who are offline. A *parcel* is an
//! encrypted event that this device has left at such a relay. A direct message (a *talk*) inherits the relays of the
//! private topics that its two people share. `mailbox` reads and changes this record. It is a module of its own because
//! `recovery` and `browsers` need it too.
//!
//! Only the user of this device changes its lists. A full device gets them once, at its `pairing`. They are not synced
//! after that, because a stolen device could then change them.
//! Must never let a proposal take a relay away. Otherwise a thief could use a stolen
//! device to lead the members away from the relays at which they would learn that this device was removed.

mod changes;
pub(crate) mod file_servers;
mod pairing;

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    AuthorId, EntryKey, TopicId, UnixMs,
    limits::{NODE_RELAYS_MAX, TOPIC_RELAYS_MAX},
    mailbox::{PROPOSAL_KEY, RelayUrl, read_proposal},
    topic::GroupId,
};
use kukuri_protocol::{json::record_key, mailbox::Outcome};
use serde::{Deserialize, Serialize};

use crate::{
    Failure,
    catalogue::problems::MailboxProblem,
    ports::{EventStore, RecordKey},
};

pub use changes::MailboxChanges;
pub(crate) use pairing::SharedAnswers;

/// The record of the relays that the user has chosen for each topic.
pub(crate) const CHOICES: RecordKey<Choices> = record_key("mailbox/choices");

/// The record of each relay's latest successes and failures, which is shown when no node is running.
///
/// Nothing depends on it, so a damaged record may be dropped.
pub(crate) const OUTCOMES: RecordKey<BTreeMap<RelayUrl, Outcome>> =
    record_key("mailbox/outcomes").expendable();

/// The choices for all topics.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Choices {
    topics: Vec<TopicChoice>,
    /// The answers that came with this device's pairing, for the topics that it has not joined yet.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    paired: BTreeMap<TopicId, pairing::Answers>,
}

/// The choices for one topic.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct TopicChoice {
    /// The topic's group id. It is kept here because clearing the relays needs it, even after the topic was erased.
    group: [u8; 32],
    /// The relays that the user has added or accepted.
    chosen: BTreeSet<RelayUrl>,
    /// The relays that a direct message has inherited, each with the shared topics from which it came.
    inherited: BTreeMap<RelayUrl, BTreeSet<TopicId>>,
    /// The relays that the user has declined or dropped.
    declined: BTreeSet<RelayUrl>,
    /// Whether the user has switched the mailbox off. A direct message then inherits no relays.
    is_off: bool,
    /// The relays that are no longer used, and from which this device has yet to erase its parcels.
    clearing: BTreeSet<RelayUrl>,
    /// The relays that still hold this device's posts from before it left the topic. They are cleared if the user
    /// erases the topic.
    #[serde(default)]
    left: BTreeSet<RelayUrl>,
    /// The relays that the invite to this topic named. They stand in for a proposal until the members' one is here.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    invited: Option<Proposal>,
}

/// The relays that a member proposes for a topic, by an entry in that topic's key-value store or by an invite.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Proposal {
    pub(crate) by: AuthorId,
    pub(crate) relays: Vec<RelayUrl>,
}

/// Reads a topic's proposal. It does not check that the author is still a member.
pub(crate) async fn find_proposal(
    store: &dyn EventStore,
    topic: TopicId,
    now: UnixMs,
) -> Result<Option<Proposal>, Failure> {
    let key = EntryKey::new(PROPOSAL_KEY).map_err(Failure::unexpected)?;
    let write = store.entries_of(topic, vec![key]).await?.pop();
    Ok(write.and_then(|write| {
        let entry = write.event.entry().filter(|entry| entry.is_live(now))?;
        let relays = read_proposal(entry.value?.as_bytes());
        let by = write.event.author();
        (!relays.is_empty()).then_some(Proposal { by, relays })
    }))
}

impl Choices {
    pub(crate) fn all(&self) -> impl Iterator<Item = &TopicChoice> {
        self.topics.iter()
    }

    pub(crate) fn get(&self, topic: TopicId) -> Option<&TopicChoice> {
        self.all().find(|choice| choice.id() == topic)
    }

    /// The relays that a topic uses.
    pub(crate) fn relays_of(&self, topic: TopicId) -> BTreeSet<RelayUrl> {
        self.get(topic).map(TopicChoice::relays).unwrap_or_default()
    }

    /// Whether the user has accepted or declined a relay for a topic.
    pub(crate) fn has_answered(&self, topic: TopicId, relay: &RelayUrl) -> bool {
        let choice = self.get(topic);
        choice.is_some_and(|it| it.relays().contains(relay) || it.declined.contains(relay))
    }

    /// The relays that the invite to a topic has proposed.
    pub(crate) fn find_invited(&self, topic: TopicId) -> Option<Proposal> {
        self.get(topic)?.invited.clone()
    }

    /// Records the relays that an invite names. That accepts none of them.
    pub(crate) fn record_invited(&mut self, group: GroupId, proposal: Proposal) {
        self.entry(group).invited = Some(proposal);
    }

    /// Adds relays that the user has chosen or accepted.
    ///
    /// # Errors
    /// Fails without changing anything if the topic or the node would have too many relays.
    pub(crate) fn add(
        &mut self,
        group: GroupId,
        relays: &[RelayUrl],
    ) -> Result<(), MailboxProblem> {
        let mut in_topic = self.relays_of(group.local_id());
        let mut in_all = BTreeSet::from_iter(self.all().flat_map(TopicChoice::relays));
        in_topic.extend(relays.iter().cloned());
        in_all.extend(relays.iter().cloned());
        if in_topic.len() > TOPIC_RELAYS_MAX || in_all.len() > NODE_RELAYS_MAX {
            return Err(MailboxProblem::TooManyRelays {
                in_topic: TOPIC_RELAYS_MAX,
                in_all: NODE_RELAYS_MAX,
            });
        }
        let choice = self.entry(group);
        choice.is_off = false;
        for relay in relays {
            choice.chosen.insert(relay.clone());
            choice.declined.remove(relay);
            choice.left.remove(relay);
            choice.clearing.remove(relay);
        }
        Ok(())
    }

    /// Declines the given relays, except those that the topic already uses.
    pub(crate) fn decline(&mut self, group: GroupId, relays: &[RelayUrl]) {
        let choice = self.entry(group);
        let used = choice.relays();
        choice
            .declined
            .extend(relays.iter().filter(|it| !used.contains(it)).cloned());
    }

    /// Drops relays from a topic, and from the direct messages that have inherited them only from that topic.
    pub(crate) fn drop_relays(&mut self, group: GroupId, relays: &BTreeSet<RelayUrl>) {
        let id = group.local_id();
        let choice = self.entry(group);
        for relay in relays & &choice.relays() {
            choice.chosen.remove(&relay);
            choice.inherited.remove(&relay);
            choice.declined.insert(relay.clone());
            choice.clearing.insert(relay);
        }
        // Remove this topic as a source of the inherited relays. A relay whose last source it was is dropped, unless
        // the user has also chosen it for that direct message.
        for talk in &mut self.topics {
            let orphans = talk.inherited.extract_if(.., |relay, sources| {
                relays.contains(relay) && sources.remove(&id) && sources.is_empty()
            });
            let unused = orphans
                .map(|(relay, _)| relay)
                .filter(|it| !talk.chosen.contains(it));
            talk.clearing.extend(unused);
        }
    }

    /// Drops all relays from a topic. If it is a direct message, it also stops inheriting relays.
    pub(crate) fn switch_off(&mut self, group: GroupId) {
        self.drop_relays(group, &self.relays_of(group.local_id()));
        self.entry(group).is_off = true;
    }

    /// Lets a direct message inherit relays again, including those that the user had declined.
    pub(crate) fn allow_inheriting(&mut self, talk: GroupId) {
        let choice = self.entry(talk);
        choice.is_off = false;
        choice.declined.clear();
    }

    /// Gives a direct message the relays of a topic that its two people share, up to the limit for one topic.
    pub(crate) fn inherit(&mut self, talk: GroupId, from: TopicId) {
        for relay in self
            .get(from)
            .map(|it| it.chosen.clone())
            .unwrap_or_default()
        {
            let choice = self.entry(talk);
            let used = choice.relays();
            let has_room = used.contains(&relay) || used.len() < TOPIC_RELAYS_MAX;
            if has_room && !choice.is_off && !choice.declined.contains(&relay) {
                choice.clearing.remove(&relay);
                choice.inherited.entry(relay).or_default().insert(from);
            }
        }
    }

    /// Copies the choices for `old` to `new`, the topic that replaces it after a theft, unless the user has
    /// answered for `new` already.
    pub(crate) fn carry_over(&mut self, old: TopicId, new: GroupId) {
        let own = self.get(new.local_id());
        if own.is_none_or(|own| own.answers().is_none())
            && let Some(old) = self.get(old).cloned()
        {
            let new = self.entry(new);
            new.chosen = old.chosen;
            new.inherited = old.inherited;
            new.declined = old.declined;
            new.is_off = old.is_off;
        }
    }

    /// Stops using a relay after this device has deposited there that it has left the topic.
    ///
    /// The device's posts stay at the relay, so the relay is remembered in `left`.
    pub(crate) fn keep_after_leave(&mut self, topic: TopicId, relay: &RelayUrl) {
        for choice in self.topics.iter_mut().filter(|choice| choice.id() == topic) {
            if choice.relays().contains(relay) {
                choice.left.insert(relay.clone());
            }
            choice.chosen.remove(relay);
            choice.inherited.remove(relay);
            choice.clearing.remove(relay);
        }
    }

    /// Forgets a relay from which this device has erased its parcels.
    ///
    /// A topic that is no longer joined is forgotten together with its last relay.
    pub(crate) fn forget_cleared(&mut self, topic: TopicId, relay: &RelayUrl, is_joined: bool) {
        self.topics.retain_mut(|choice| {
            if choice.id() != topic {
                return true;
            }
            choice.clearing.remove(relay);
            if !is_joined {
                choice.chosen.remove(relay);
                choice.inherited.remove(relay);
                choice.left.remove(relay);
            }
            is_joined || choice.has_relays()
        });
    }

    /// Forgets a topic that is gone and has no relay to clear.
    pub(crate) fn forget(&mut self, topic: TopicId) {
        self.topics
            .retain(|choice| choice.id() != topic || choice.has_relays());
    }

    /// Returns the choices for a topic, and adds empty ones if there are none.
    fn entry(&mut self, group: GroupId) -> &mut TopicChoice {
        let at = self.all().position(|choice| choice.group() == group);
        let at = at.unwrap_or_else(|| {
            self.topics.push(TopicChoice {
                group: group.0,
                ..TopicChoice::default()
            });
            self.topics.len() - 1
        });
        &mut self.topics[at]
    }
}

impl TopicChoice {
    pub(crate) fn group(&self) -> GroupId {
        GroupId(self.group)
    }

    pub(crate) fn id(&self) -> TopicId {
        self.group().local_id()
    }

    /// The relays in use.
    pub(crate) fn relays(&self) -> BTreeSet<RelayUrl> {
        self.chosen
            .iter()
            .chain(self.inherited.keys())
            .cloned()
            .collect()
    }

    pub(crate) fn clearing(&self) -> &BTreeSet<RelayUrl> {
        &self.clearing
    }

    pub(crate) fn left(&self) -> &BTreeSet<RelayUrl> {
        &self.left
    }

    /// Whether any relay may hold this device's parcels of the topic.
    pub(crate) fn has_relays(&self) -> bool {
        !(self.chosen.is_empty()
            && self.inherited.is_empty()
            && self.clearing.is_empty()
            && self.left.is_empty())
    }

    /// Whether a direct message uses a relay only because it has inherited it.
    pub(crate) fn is_inherited(&self, relay: &RelayUrl) -> bool {
        self.inherited.contains_key(relay) && !self.chosen.contains(relay)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FAMILY: GroupId = GroupId([1; 32]);
    const CLUB: GroupId = GroupId([2; 32]);
    const TALK: GroupId = GroupId([3; 32]);

    fn urls(hosts: &str) -> Vec<RelayUrl> {
        let hosts = hosts.split_whitespace();
        hosts.map(|host| host.parse().expect("a URL")).collect()
    }

    fn used(choices: &Choices, group: GroupId) -> Vec<RelayUrl> {
        Vec::from_iter(choices.relays_of(group.local_id()))
    }

    fn with_talk() -> Choices {
        let mut choices = Choices::default();
        choices.add(FAMILY, &urls("a b")).expect("room");
        choices.add(CLUB, &urls("b c")).expect("room");
        choices.inherit(TALK, FAMILY.local_id());
        choices.inherit(TALK, CLUB.local_id());
        choices
    }

    #[test]
    fn a_talk_loses_a_relay_with_the_last_topic_that_drops_it() {
        let mut choices = with_talk();
        assert_eq!(used(&choices, TALK), urls("a b c"));
        choices.switch_off(FAMILY);
        assert_eq!(used(&choices, TALK), urls("b c"));
        let talk = choices.get(TALK.local_id()).expect("a choice");
        assert_eq!(Vec::from_iter(talk.clearing().clone()), urls("a"));
    }

    #[test]
    fn a_talk_keeps_the_relays_of_a_topic_that_was_left() {
        let mut choices = with_talk();
        for relay in urls("a b") {
            choices.forget_cleared(FAMILY.local_id(), &relay, false);
        }
        assert_eq!(choices.get(FAMILY.local_id()), None);
        assert_eq!(used(&choices, TALK), urls("a b c"));
    }

    #[test]
    fn a_talk_that_was_switched_off_inherits_nothing() {
        let mut choices = with_talk();
        choices.switch_off(TALK);
        choices.add(FAMILY, &urls("d")).expect("room");
        choices.inherit(TALK, FAMILY.local_id());
        assert_eq!(used(&choices, TALK), []);
        choices.allow_inheriting(TALK);
        choices.inherit(TALK, FAMILY.local_id());
        assert_eq!(used(&choices, TALK), urls("a b d"));
    }

    #[test]
    fn a_topic_has_six_relays_and_a_node_eight() {
        let mut choices = with_talk();
        let before = choices.clone();
        assert!(choices.add(FAMILY, &urls("c d e f g")).is_err());
        assert_eq!(choices, before);
        choices.add(FAMILY, &urls("d e f g")).expect("room");
        choices.add(CLUB, &urls("h")).expect("room");
        assert!(choices.add(CLUB, &urls("i")).is_err());
        choices.inherit(TALK, FAMILY.local_id());
        assert_eq!(used(&choices, TALK).len(), TOPIC_RELAYS_MAX);
    }
}
