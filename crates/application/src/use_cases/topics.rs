//! The requests about whole topics.
//!
//! `join` and `links` join a public topic, `list` lists the joined ones, `rename` names them, and `describe` sets a
//! title or a description. `leave` leaves a topic, `unheard` says whether a member knows of that, and `erase_topic`
//! deletes it. `sync` waits for one exchange with the members, `last_sync` remembers when one succeeded, and `status`
//! reports on the node and its connections. `similar` improves the error for a topic that is not joined. `views` builds
//! a topic's view, and `community` moderates a public topic.
//!
//! Founding a private topic and accepting an invite are in `membership`.

mod clock_dispute;
pub(crate) mod community;
pub(crate) mod describe;
mod erase_topic;
mod join;
pub(crate) mod last_sync;
mod leave;
pub(crate) mod links;
mod list;
mod rename;
mod similar;
mod status;
pub(crate) mod sync;
mod unheard;
pub(crate) mod views;
