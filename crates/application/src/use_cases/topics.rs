//! Joining, listing, naming, syncing and leaving topics.

mod join;
mod leave;
pub(crate) mod links;
mod list;
pub(crate) mod rename;
pub(crate) mod resolve;
mod status;
mod sync;
mod titles;
