//! The Japanese catalogue: pairs of the English text and its Japanese, and functions for data.
//!
//! Each group of commands has one file with its help, by paragraph, and its messages. The Japanese uses
//! plain words in short sentences, as README.ja.md does. Commands, keys, numbers and codes stay as they
//! are. Every named place of the English occurs in the Japanese; a test holds it.

mod backups;
mod bookmarks;
mod chat;
mod demo;
mod entries;
mod failures;
mod files;
mod identity;
mod members;
mod node;
mod peers;
mod people;
mod posts;
mod program;
mod topics;
mod web;
mod words;

pub use failures::FAILURES;
pub use words::WORDS;

/// English texts with their Japanese.
pub type Pairs = &'static [(&'static str, &'static str)];

/// The help and the messages of each group of commands.
pub const COMMANDS: &[(Pairs, Pairs)] = &[
    (backups::HELP, backups::SAID),
    (bookmarks::HELP, bookmarks::SAID),
    (chat::HELP, chat::SAID),
    (demo::HELP, demo::SAID),
    (entries::HELP, entries::SAID),
    (files::HELP, files::SAID),
    (identity::HELP, identity::SAID),
    (members::HELP, members::SAID),
    (node::HELP, node::SAID),
    (peers::HELP, peers::SAID),
    (people::HELP, people::SAID),
    (posts::HELP, posts::SAID),
    (program::HELP, program::SAID),
    (topics::HELP, topics::SAID),
    (web::HELP, web::SAID),
];
