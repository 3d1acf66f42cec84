//! Writes, reads and finds posts, and keeps their bookmarks. The request table of `client` calls these modules.
//!
//! - Writing: `write`, `quote` and `forward` each build a draft, and `send` signs and stores it. Edits, reactions and
//!   deletions change a message that exists, so `write` gives them to the topic directly.
//! - Reading: `read` returns pages and threads, `search` finds words, `bookmarks` lists the kept posts, and `arrivals`
//!   serves bots in the order of arrival. Each passes its posts through `complete`, which adds what is not in the post
//!   itself.
//!
//! What the user sees as one topic may be several topics in the store. A community has a second topic, the *circle
//! topic*, with only the posts of approved people. A recreated topic, or a direct message that was begun anew, also
//! shows the posts of the *earlier* topics that it has replaced. These modules use three words for that:
//!
//! - A [`Source`](crate::use_cases::lookup::scope::Source) lists the stored topics from which one request reads.
//! - The request's `Scope` says whether a community shows everybody's posts, or only those of approved people.
//! - The *holder* of a post is the stored topic that has it.

pub(crate) mod arrivals;
pub(crate) mod bookmarks;
mod complete;
pub(crate) mod forward;
mod quote;
pub(crate) mod read;
pub(crate) mod search;
mod send;
mod write;
