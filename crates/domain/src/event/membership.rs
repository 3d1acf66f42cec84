//! Which events belong to the set that members compare, the sync set.
//!
//! Owns the rules. The set at a cut time T is a function of signed events and of T alone: an event
//! belongs to it if it was written before T and has not ended by T. What ends an event is its own
//! expiration (NIP-40), a deletion by its author (NIP-09), or a greater event in its slot: at once
//! a later profile, page or label, 30 days after it was written a greater write to the same key. A
//! write that has lost ends sooner if its author has it [erased](crate::entry::Entry::erases_at). A
//! statement about the members of a private topic never ends. Must never ask when something arrived,
//! nor what one node can hold.
//!
//! Two members that gave each other what the set lacks have the same set, because whatever ends
//! an event stays itself: a deletion never ends, and the greatest event of a slot never does. So
//! nobody who comes late can bring back what was deleted or overwritten.

use nostr::event::Kind;

use super::{
    EventId, EventOrder, Meaning, STATEMENT_KIND, entry_tags, expiration, label,
    topic_tag::has_group_tags_only,
};
use crate::{
    entry::{ENTRY_KIND, EntryRank, lost_until},
    time::UnixMs,
};

const DELETION_KIND: u16 = 5;

/// The slot of an author's profile. Pages and labels have the others.
pub const PROFILE_SLOT: &str = "0";

/// Whether only the greatest event of some slot counts, and whether this one does.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Standing {
    /// It stands by itself.
    Free,
    /// It is the greatest in its slot.
    Greatest,
    /// It stands in a slot in which a greater one was written at this time.
    Surpassed(UnixMs),
}

/// An event as the set sees it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Member {
    /// Its position in the topic.
    pub order: EventOrder,
    /// Its slot among those of which only one counts.
    pub standing: Standing,
    /// From when on it no longer belongs to the set.
    pub until: Option<UnixMs>,
}

impl Member {
    /// The event by itself, before others end it.
    pub(super) fn of(event: &nostr::event::Event, order: EventOrder) -> Self {
        let is_entry =
            || event.kind.as_u16() == ENTRY_KIND && entry_tags::read(event, order).is_some();
        // Nothing else stands in the slot of a statement, so no horizon removes it.
        let standing = if slot(event).is_some() || is_entry() || is_statement(event) {
            Standing::Greatest
        } else {
            Standing::Free
        };
        let stays = standing != Standing::Free || event.kind.as_u16() == DELETION_KIND;
        Self {
            order,
            standing,
            until: if stays { None } else { expiration(event) },
        }
    }

    /// Whether it stands in a slot of which only the greatest counts.
    pub fn is_keyed(&self) -> bool {
        self.standing != Standing::Free
    }

    /// Records that it ends at `at`, unless it ends before that.
    pub fn end(&mut self, at: UnixMs) {
        self.until = Some(self.until.map_or(at, |until| until.min(at)));
    }

    /// Records that a greater one in its slot was written at `at`.
    pub fn surpass(&mut self, at: UnixMs) {
        self.standing = match self.standing {
            Standing::Surpassed(before) => Standing::Surpassed(before.min(at)),
            Standing::Free | Standing::Greatest => Standing::Surpassed(at),
        };
    }

    /// Records that `greater` is written to the same key as it, which is `this`.
    pub fn lose(&mut self, this: EntryRank, greater: EntryRank) {
        self.surpass(greater.clock.at());
        self.end(lost_until(this, greater));
    }

    /// Records that a write erases this one, which has lost. `at` is that write's
    /// [`erases_at`](crate::entry::Entry::erases_at). It stays until the next greater write belongs to the set.
    pub fn erase(&mut self, at: Option<UnixMs>) {
        if let (Some(at), Standing::Surpassed(by)) = (at, self.standing) {
            self.end(at.max(UnixMs(by.0.saturating_add(1))));
        }
    }

    /// By when a member may do without it: what was written before its horizon, and what was
    /// surpassed before. The greatest in a slot it keeps however old that is.
    pub fn needed_until(&self) -> Option<UnixMs> {
        match self.standing {
            Standing::Free => Some(self.order.at()),
            Standing::Greatest => None,
            Standing::Surpassed(at) => Some(at),
        }
    }

    /// Whether a member that keeps what was written from `horizon` on may do without it.
    pub fn is_behind(&self, horizon: UnixMs) -> bool {
        self.needed_until().is_some_and(|until| until < horizon)
    }

    /// Whether it belongs to the set at the cut `cut`.
    pub fn belongs_at(&self, cut: UnixMs) -> bool {
        self.order.at() < cut && self.until.is_none_or(|until| until > cut)
    }
}

/// Whether events of this kind take others back (NIP-09).
pub fn is_deletion(kind: u16) -> bool {
    kind == DELETION_KIND
}

/// Whether a deletion ends this event at all: deletions stay, and what is keyed is replaced.
pub fn is_deletable(kind: u16, is_keyed: bool) -> bool {
    kind != DELETION_KIND && !is_keyed
}

/// From when on a deletion written at `deletion` ends an event written at `event` by the same
/// author. One that claims to be older than what it deletes ends nothing: once both had passed a
/// member's horizon at different times, the members would disagree for ever.
pub fn deleted_at(event: EventOrder, deletion: UnixMs) -> Option<UnixMs> {
    (deletion >= event.at()).then_some(deletion)
}

/// Whether of two events in the same slot of an author `first` counts: the later one, and of two
/// at the same moment that with the lower id (NIP-01).
pub fn replaces(first: (UnixMs, EventId), second: (UnixMs, EventId)) -> bool {
    (first.0, std::cmp::Reverse(first.1)) > (second.0, std::cmp::Reverse(second.1))
}

/// Whether it is a statement about who belongs to a private topic. One that has tags of a public
/// topic is like any event. Otherwise everybody could fill that topic with events that never end.
pub(super) fn is_statement(event: &nostr::event::Event) -> bool {
    event.kind.as_u16() == STATEMENT_KIND && has_group_tags_only(event)
}

/// In which slot of its author's the event stands, if only the latest there counts.
pub(super) fn slot(event: &nostr::event::Event) -> Option<String> {
    // The kind first: what every other event means would be read for nothing. A profile without a
    // name stands by itself: members agreed on that before such a profile counted for readers, and
    // their sets must stay equal.
    let has_name = |meaning| matches!(meaning, Meaning::Profile(told) if told.name().is_some());
    let is_profile = event.kind == Kind::Metadata && has_name(Meaning::of(event));
    is_profile
        .then(|| PROFILE_SLOT.to_owned())
        .or_else(|| label::slot(event))
}
