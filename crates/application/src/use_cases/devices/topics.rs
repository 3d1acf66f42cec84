//! Joins the topics that another device of this person has joined, so that all devices are in the same ones.
//!
//! To enter a private topic, this device fetches its membership log from a paired device. The same exchange lets the
//! sync compare logs with a member when it is unsure whether a device was removed (see `closing`). In this file,
//! `shared` is the private topic through which the person's devices sync.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    EventId, PeerId, SignedEvent, TopicId, TopicKeys,
    roster::MemberKey,
    topic::{GroupId, Visibility},
};
use kukuri_protocol::membership::Command;

use super::{
    Devices, PrivateTopic,
    closing::Doubts,
    entries::Entries,
    merge::{Item, TopicEntry},
    own_keys::{OwnKey, OwnKeys},
    places::try_command,
};
use crate::{
    Failure,
    catalogue::problems::DeviceProblem,
    engine::talks::Talk,
    ports::{GroupAnswer, GroupLog, GroupQuestion, JoinedTopic},
    views::Standing,
};

/// The most round trips that one comparison of membership logs may take.
const EXCHANGES_MAX: usize = 8;

/// The most members that one sync asks about a `RemoveDevice` that is in doubt. Each offline one costs a timeout.
const WITNESSES_MAX: usize = 4;

impl Devices {
    /// Joins a topic that another device has joined.
    pub(super) async fn join(
        &self,
        topic: TopicEntry,
        shared: &PrivateTopic,
    ) -> Result<(), Failure> {
        // Only a private topic has a founding statement. A public one is joined by its name alone.
        let Some(found) = topic.found else {
            let keys = TopicKeys::public(topic.name);
            let joined = JoinedTopic {
                id: keys.id,
                name: keys.name,
                visibility: Visibility::Public,
                epoch: keys.epoch,
                joined_at: self.ports.clock.now().unix,
            };
            self.ports.book.join(joined).await?;
            self.engine.resume(keys.id).await?;
            return Ok(());
        };
        let group = GroupId(found.0);
        // Do not join a topic that was recreated after a theft, if the user has moved to its replacement on any device.
        let moves = self
            .preferences
            .reader()
            .await?
            .moves_of_all_devices()
            .await?;
        if moves.moved_to(group.local_id()).is_some() {
            return Ok(());
        }
        // Reserve the name, so that the user cannot join a public topic of that name while this device waits for the
        // log.
        let reserved = self
            .ports
            .book
            .name_private(group.local_id(), topic.name.clone());
        reserved.await?;
        let log = self.fetch_log(group, shared).await?;
        if let Some(person) = topic.with {
            let talk = Talk::new(group.local_id(), person);
            self.engine.local().store_talk(&talk).await?;
        }
        let entered = self
            .engine
            .enter_with_keys(group, topic.name, log, Vec::new());
        entered.await?;
        // The topic does not run if the log gives this device no access yet. The sync then tries again.
        match self.engine.topic(&group.local_id()) {
            Some(_) => Ok(()),
            None => Err(DeviceProblem::DevicesSilent.into()),
        }
    }

    /// Re-enters the topics to which this device has lost access, if its person has returned with a new member key.
    ///
    /// `out` are the topics that this device has not left but has no access to. Returns `false` if a retry is needed.
    pub(super) async fn return_to_topics(
        &self,
        out: &BTreeSet<TopicId>,
        entries: &Entries,
        shared: &PrivateTopic,
    ) -> Result<bool, Failure> {
        let me = self.me();
        let mut is_done = true;
        for id in out {
            let entry = entries.items.get(&Item::Topic(*id));
            // A later version may have written another form.
            let Some(entry) =
                entry.and_then(|entry| serde_json::from_str::<TopicEntry>(entry).ok())
            else {
                continue;
            };
            // Look at the member keys that the other devices have published for this topic.
            let sent = entries.member_keys.iter();
            let sent = sent.filter(|(_, sealed)| sealed.topic == Some(*id));
            let sent: Vec<MemberKey> = sent.map(|(key, _)| *key).collect();
            if sent.is_empty() {
                continue;
            }
            let roster = self.engine.roster(*id).await?;
            let own = roster.map(|roster| OwnKeys::of(&roster, self.ports.identity.author()));
            let own = own.unwrap_or_default();
            // A key cannot bring this device back if it is no longer valid, or has already added it once. Any other
            // key, also one that the log here does not have yet, is a reason to try.
            let is_spent = |key: &OwnKey| !key.is_usable() || key.added.contains_key(&me);
            if sent
                .iter()
                .any(|key| !own.keys.get(key).is_some_and(is_spent))
                && let Err(failure) = self.join(entry, shared).await
            {
                tracing::info!(why = %failure.in_one_line(), "failed to return to a private topic");
                is_done = false;
            }
        }
        Ok(is_done)
    }

    /// Compares membership logs with a member of each topic that has a `RemoveDevice` statement of unclear meaning.
    ///
    /// Leaving a topic writes one such statement for each device, so a leave that has only partly arrived looks like
    /// the removal of a device. Returns the statements for which a member answered. Those are no longer in doubt.
    pub(super) async fn resolve(
        &self,
        doubts: &Doubts,
        topics: &[PrivateTopic],
    ) -> Result<BTreeSet<EventId>, Failure> {
        let mut compared = BTreeSet::new();
        for topic in topics {
            if let Some(device_removals) = doubts.get(&topic.id())
                && self.compare_logs(topic).await?
            {
                compared.extend(device_removals);
            }
        }
        Ok(compared)
    }

    /// Fetches the statements that this device lacks from one member's device, trying the most recently seen first.
    ///
    /// Returns whether one answered, and this device still has access afterwards.
    async fn compare_logs(&self, topic: &PrivateTopic) -> Result<bool, Failure> {
        let Some(stored) = self.ports.book.group(topic.id()).await? else {
            return Ok(false);
        };
        let places = topic.roster.state.places.iter();
        let seen_at =
            places.map(|place| (place.endpoint, topic.roster.seen_at.get(&place.endpoint)));
        let mut seen_at: BTreeMap<PeerId, _> = seen_at.collect();
        seen_at.remove(&self.ports.network.local_peer());
        let mut peers: Vec<PeerId> = seen_at.keys().copied().collect();
        peers.sort_by_key(|peer| std::cmp::Reverse(seen_at[peer]));
        for peer in peers.into_iter().take(WITNESSES_MAX) {
            let Some(lacked) = self
                .ask_log(stored.group, peer, stored.statements.clone())
                .await
            else {
                continue;
            };
            // A forged statement counts for nothing.
            let genuine = lacked.into_iter().filter_map(|event| event.verify().ok());
            try_command(topic, Command::TakeLog(genuine.collect())).await?;
            return Ok(topic.group.standing() == Standing::In);
        }
        Ok(false)
    }

    /// Fetches the membership log of a private topic from a device that has admitted this one to it.
    async fn fetch_log(
        &self,
        group: GroupId,
        shared: &PrivateTopic,
    ) -> Result<Vec<SignedEvent>, Failure> {
        let mut others = shared.own.places();
        others.remove(&self.me());
        for peer in others.into_values() {
            match self.ask_log(group, peer, Vec::new()).await {
                Some(log) if !log.is_empty() => return Ok(log),
                _ => {}
            }
        }
        Err(DeviceProblem::DevicesSilent.into())
    }

    /// Asks a peer for all statements of a membership log that are not in `known`. Returns `None` if it refuses or
    /// fails.
    async fn ask_log(
        &self,
        group: GroupId,
        peer: PeerId,
        mut known: Vec<SignedEvent>,
    ) -> Option<Vec<SignedEvent>> {
        let before = known.len();
        for _ in 0..EXCHANGES_MAX {
            let question = GroupQuestion::Log(GroupLog::new(known.clone()));
            match self
                .ports
                .network
                .ask_group(group, peer, Vec::new(), question)
                .await
            {
                Ok(GroupAnswer::Log {
                    lacked,
                    is_complete,
                }) => {
                    known.extend(lacked);
                    if is_complete {
                        return Some(known.split_off(before));
                    }
                }
                Ok(GroupAnswer::Key(_)) => break,
                Err(error) => {
                    tracing::debug!(%error, peer = %peer.short(), "no log of a topic");
                    break;
                }
            }
        }
        None
    }
}
