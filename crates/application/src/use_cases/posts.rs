//! Writes, reads and finds posts, and keeps their bookmarks. The request table of `client` calls these modules.
//!
//! - Writing: `write`, `quote` and `forward` each build a draft, and `send` signs and stores it. Edits, reactions and
//!   deletions change a message that exists, so `write` gives them to the topic directly.
//! - Reading: `read` returns pages and threads, `search` finds words, `bookmarks` lists the kept posts, and `arrivals`
//!   serves bots in the order of arrival. Each passes its posts through `complete`, which adds what is not in the post
//!   itself.
//!
//! One topic of the user may be several topics in the store. A community has a second one with the posts that its
//! moderators have approved, and a recreated topic or a renewed direct message has *earlier* ones. A
//! [`Source`](super::scope::Source) lists them for one request, and the one that has a post is called its *holder*.

pub(crate) mod arrivals;
pub(crate) mod bookmarks;
mod complete;
pub(crate) mod forward;
mod quote;
pub(crate) mod read;
pub(crate) mod search;
mod send;
mod write;
