//! Stores the user's decisions after a theft.
//!
//! The *owner key* that founded a private topic cannot be revoked. So when a thief has it, the owner founds a new topic
//! in place of the old one, which then shows a warning. Each member either *moves* to the new topic, or *dismisses* the
//! warning and stays. `recovery` carries both out, and dismisses its other warnings the same way.
//!
//! A dismissal holds on all of the user's devices. A move holds only on the device on which it was made, because the
//! device that tells of one may be the stolen one.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{EventId, TopicId, TopicName};
use kukuri_protocol::{json::record_key, safeguard::Safeguard};
use serde::{Deserialize, Serialize};

use super::{Reader, Writer, json};
use crate::{
    Failure,
    engine::{Stopped, TopicHandle},
    ports::RecordKey,
    use_cases::devices::known_devices::Record,
    views::Changed,
};

/// The moves that were made on this device, by the id of the new topic.
const OWN_MOVES: RecordKey<BTreeMap<TopicId, Move>> = record_key("preferences/moves");

/// The prefix of a shared [`Move`], before the id of the new topic. A device with version 0.5.0 reads it.
pub(super) const MOVE: &str = "move/";

/// The prefix of a dismissal; the id of the event that caused the warning follows.
pub(super) const STAY: &str = "stay/";

/// A move to a new topic.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Move {
    pub(crate) old: TopicId,
    /// The names before the move, which renames both topics. Undoing the move restores them.
    pub(crate) before: TopicNames,
    pub(crate) after: TopicNames,
    pub(crate) is_undone: bool,
}

/// The names of the old and the new topic, before or after a move.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct TopicNames {
    pub(crate) old: TopicName,
    pub(crate) new: TopicName,
}

/// The user's moves, including the undone ones, by the id of the new topic.
#[derive(Debug, Default)]
pub(crate) struct MoveList(pub(crate) BTreeMap<TopicId, Move>);

impl MoveList {
    /// The move into a topic, unless it was undone.
    pub(crate) fn move_into(&self, new: TopicId) -> Option<&Move> {
        self.0.get(&new).filter(|moved| !moved.is_undone)
    }

    /// The topic to which the user has moved from `old`.
    pub(crate) fn moved_to(&self, old: TopicId) -> Option<TopicId> {
        let mut moves = self.0.iter();
        let found = moves.find(|(_, moved)| moved.old == old && !moved.is_undone);
        found.map(|(new, _)| *new)
    }

    /// The topics that `topic` has replaced through a chain of moves, the latest first.
    pub(crate) fn list_earlier(&self, topic: TopicId) -> Vec<TopicId> {
        let mut chain = vec![topic];
        while let Some(moved) = chain.last().and_then(|last| self.move_into(*last))
            && !chain.contains(&moved.old)
        {
            chain.push(moved.old);
        }
        chain.split_off(1)
    }
}

impl Reader<'_> {
    /// The moves that this device has made.
    pub(crate) async fn moves(&self) -> Result<MoveList, Failure> {
        let mut moves = match self.book.record(OWN_MOVES).await? {
            Some(moves) => moves,
            None => self.moves_of_earlier_version().await?,
        };
        // Only a simulation switches the safeguard off.
        if !Safeguard::MoveOnEachDevice.is_on() {
            for (new, moved) in self.moves_of_all_devices().await?.0 {
                moves.entry(new).or_insert(moved);
            }
        }
        Ok(MoveList(moves))
    }

    /// The moves that this device carried out under version 0.4.0, which stored them only as shared entries.
    async fn moves_of_earlier_version(&self) -> Result<BTreeMap<TopicId, Move>, Failure> {
        let shared = self.moves_of_all_devices().await?;
        let mut moves = BTreeMap::new();
        for (new, moved) in &shared.0 {
            let records = self.book.group_records(moved.old).await?;
            let has_stopped = Stopped::of(&records) == Some(Stopped::Moved);
            if has_stopped || self.was_recreated_here(*new, moved).await? {
                // Undoing a move starts the old topic again. So if that is still stopped, and no other move explains
                // it, only another device has undone this one.
                let holds_here = has_stopped && shared.moved_to(moved.old).is_none();
                let own = Move {
                    is_undone: moved.is_undone && !holds_here,
                    ..moved.clone()
                };
                moves.insert(*new, own);
            }
        }
        Ok(moves)
    }

    /// Whether the old topic of a move was recreated on this device as `new`.
    async fn was_recreated_here(&self, new: TopicId, moved: &Move) -> Result<bool, Failure> {
        let recreations = Record::load(self.book).await?.recreations;
        // If `new` was recreated in turn, the first recreation names the newest topic.
        let recreation = recreations.get(&moved.old);
        Ok(recreation.is_some_and(|it| it.new == new || recreations.contains_key(&new)))
    }

    /// The moves of which any device has told. A thief can write one, so it may only keep this device from something.
    pub(crate) async fn moves_of_all_devices(&self) -> Result<MoveList, Failure> {
        let entries = self.current(MOVE).await?.into_iter();
        // Skip an entry that does not parse. A device with a newer version may have written it in another format.
        let parse = |(new, text): (String, String)| {
            Some((new.parse().ok()?, serde_json::from_str(&text).ok()?))
        };
        Ok(MoveList(entries.filter_map(parse).collect()))
    }

    /// The events whose warnings the user has dismissed.
    ///
    /// These are announcements that a topic was recreated, and membership statements by which devices removed each other.
    pub(crate) async fn dismissed(&self) -> Result<BTreeSet<EventId>, Failure> {
        let keys = self.current(STAY).await?.into_keys();
        Ok(keys.filter_map(|key| key.parse().ok()).collect())
    }
}

impl Writer {
    /// Copies the moves of version 0.4.0 into this device's own record, where no other device can change them.
    pub(crate) async fn keep_earlier_moves(&self) -> Result<(), Failure> {
        let book = &self.ports.book;
        if book.record(OWN_MOVES).await?.is_none() {
            let earlier = self.reader().await?.moves_of_earlier_version().await?;
            let copy = |moves: &mut BTreeMap<TopicId, Move>| {
                // A move that was recorded meanwhile has made the copy already.
                if moves.is_empty() {
                    *moves = earlier;
                }
            };
            book.update_record(OWN_MOVES, copy).await?;
        }
        Ok(())
    }

    pub(crate) async fn set_move(
        &self,
        shared: Option<&TopicHandle>,
        new: TopicId,
        moved: &Move,
    ) -> Result<(), Failure> {
        self.keep_earlier_moves().await?;
        let record = |moves: &mut BTreeMap<TopicId, Move>| drop(moves.insert(new, moved.clone()));
        self.ports.book.update_record(OWN_MOVES, record).await?;
        self.notify(Changed::Names);
        self.set(shared, &format!("{MOVE}{new}"), &json(moved)?)
            .await
    }

    pub(crate) async fn dismiss(
        &self,
        shared: Option<&TopicHandle>,
        event: EventId,
    ) -> Result<(), Failure> {
        self.set(shared, &format!("{STAY}{event}"), "yes").await
    }
}
