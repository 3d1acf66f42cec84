//! What a person does with a profile, above the engine.
//!
//! The rows of the request table name methods of the types in [`context`]. Each layer knows only those below it:
//!
//! | layer | modules |
//! |---|---|
//! | subjects | [`posts`], [`topics`], [`members`] and others, and the `requests` of each service |
//! | shared reads | [`topic_views`] and [`delivery`], over [`scope`], over the `views` of each service, over [`lookup`] |
//! | context | [`context`], which holds the services |
//! | services | [`files`], [`talks`], [`recovery`] and others, without their `requests` and `views` |
//!
//! A service must not know `context`, so its folder has these methods in two modules of their own: `requests` does
//! what the user asks, and `views` adds what the service knows to the answers of others. A port that speaks of one
//! use case stands beside it.
//!
//! Must never know the client. Its modules form no cycle, by imports or by calls of the context's methods.

pub mod backup;
pub mod browsers;
pub(crate) mod community;
pub(crate) mod confirmations;
pub(crate) mod context;
pub(crate) mod delivery;
pub(crate) mod device_record;
pub(crate) mod devices;
pub mod doctor;
pub(crate) mod entries;
pub mod erase;
pub(crate) mod erasing;
pub(crate) mod export;
pub mod export_disk;
pub mod files;
pub mod keys;
pub(crate) mod last_copies;
pub(crate) mod lookup;
pub mod mailbox;
pub(crate) mod mailbox_record;
pub(crate) mod members;
pub mod notices;
pub mod operations;
pub mod pairing;
pub(crate) mod people;
pub(crate) mod pins;
pub(crate) mod posts;
pub(crate) mod preferences;
pub mod profile;
pub(crate) mod recovery;
pub mod rescue;
pub(crate) mod scope;
pub(crate) mod talks;
pub(crate) mod timer;
pub(crate) mod topic_views;
pub(crate) mod topics;
pub(crate) mod unconfirmed;
pub(crate) mod unread;
