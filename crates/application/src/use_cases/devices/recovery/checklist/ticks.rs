//! Stores how far each topic's line has come after a theft: whom the user has cleared, and the tick.
//!
//! A tick is stored because the membership log cannot show it again later: people join afterwards, who must not be
//! named. Must never be synced, since the device that sends an all-clear or a tick may be the stolen one.

use std::collections::BTreeSet;

use kukuri_domain::{AuthorId, EventId, TopicId, UnixMs};
use kukuri_protocol::json::record_key;
use serde::{Deserialize, Serialize};

use crate::{
    Failure,
    ports::{RecordKey, TopicBook},
    use_cases::devices::known_devices::{Record, Removal},
    views::{AuthorView, ChecklistLine, Cure, Loss},
};

/// The prefix of a line's record; the topic's id follows. Expendable: without it the line opens again.
const KEY: RecordKey<LineRecord> = record_key("recovery/line/").expendable();

#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct LineRecord {
    /// Whether `upgrade` has looked for a tick of an earlier version.
    pub(super) is_upgraded: bool,
    /// The `Join`s for which the user has given the all-clear.
    pub(super) cleared: BTreeSet<EventId>,
    pub(super) tick: Option<Tick>,
}

/// A line that was ticked, or that the user has ended.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct Tick {
    /// The removals that it settles, each by its time and the user's answers. So other answers open the line again,
    /// while a thief's copy, whose removal is dated like the theft, does not.
    pub(super) removals: Vec<(UnixMs, Option<Loss>)>,
    heard: Vec<AuthorId>,
    /// The people for whom the user has stopped waiting. Empty unless she has ended the line.
    unheard: Vec<AuthorId>,
}

impl LineRecord {
    pub(super) async fn load(book: &dyn TopicBook, topic: TopicId) -> Result<Self, Failure> {
        Ok(book.record(KEY.join(topic)).await?.unwrap_or_default())
    }

    /// Applies `change` to the stored record, and returns the result.
    pub(super) async fn update(
        book: &dyn TopicBook,
        topic: TopicId,
        change: impl FnOnce(&mut Self),
    ) -> Result<Self, Failure> {
        let updated = book.update_record(KEY.join(topic), |record| {
            change(record);
            record.clone()
        });
        Ok(updated.await?)
    }

    /// Whether the tick settles this removal.
    pub(super) fn settles(&self, removal: &Removal) -> bool {
        let mut settled = self.tick.iter().flat_map(|tick| &tick.removals);
        settled.any(|it| *it == (removal.at, removal.loss))
    }
}

impl Tick {
    /// The tick of a line as it is now, for all of the record's removals.
    pub(super) fn of(line: &ChecklistLine, record: &Record) -> Self {
        let mut unheard = Vec::from_iter(line.unheard.iter().map(|it| it.pubkey));
        for admin in line.awaited_admins() {
            if !unheard.contains(&admin.pubkey) {
                unheard.push(admin.pubkey);
            }
        }
        let heard = line.heard.iter().map(|it| it.pubkey);
        Self {
            removals: record.removed.values().map(|it| (it.at, it.loss)).collect(),
            heard: heard.filter(|it| !unheard.contains(it)).collect(),
            unheard,
        }
    }

    /// Makes a line show this tick.
    pub(super) fn show(&self, line: &mut ChecklistLine) {
        line.cure = Cure::ShutOut;
        line.heard = self.heard.iter().copied().map(AuthorView::from).collect();
        line.unheard = self.unheard.iter().copied().map(AuthorView::from).collect();
        line.is_ended = !self.unheard.is_empty();
    }
}
