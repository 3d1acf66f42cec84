//! Writing, reading and finding posts, and what belongs to them: delivery, unread counts, pins and bookmarks.

pub(crate) mod arrivals;
pub(crate) mod bookmarks;
mod complete;
pub(super) mod delivery;
mod forward;
pub(crate) mod inbox;
mod pins;
mod quote;
pub(crate) mod read;
pub(crate) mod search;
mod unread;
mod write;
