//! Writing, reading and finding posts, and their bookmarks.

pub(crate) mod arrivals;
pub(crate) mod bookmarks;
mod complete;
pub(crate) mod forward;
mod quote;
pub(crate) mod read;
pub(crate) mod search;
mod send;
mod write;
