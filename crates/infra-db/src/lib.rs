//! Events, topics and remembered peers in one SQLite file, by rusqlite.
//!
//! Owns the file, its schema, the one writer and the readers; implements the ports `EventStore` and
//! `TopicBook`. Must never decide what is stored (events arrive verified and admitted), never write
//! outside the writer's transactions, and never show a type of rusqlite or SeaORM: what a caller can
//! act on is a variant of `StoreError`.

mod arrivals;
mod backup;
mod book;
mod bookmarks;
mod circles;
mod clocks;
mod connection;
mod convert;
mod copying;
mod database;
mod edits;
mod entities;
mod erasing;
mod error;
mod expiry;
mod files;
mod first_seen;
mod groups;
mod inbox;
mod kinds;
mod limits;
mod migrations;
mod names;
mod posts;
mod quotes;
mod readers;
mod records;
mod room;
mod salvage;
mod sealing;
mod search;
mod sets;
mod spare;
mod sql;
mod store;
mod terms;
mod threads;
mod unread;
mod writer;

pub use backup::BACKUP_KEPT_DAYS;
pub use copying::{CopiedSecrets, DatabaseCopy, bring_up_to_date};
pub use database::{Database, OpenOptions};
pub use names::NamesFile;
pub use room::check_room;
pub use salvage::salvage;
pub use spare::{keep_spare_room, use_spare_room};
