//! What a person does with a profile, above the engine.
//!
//! Each subject has one folder. The rows of the request table name methods of the types in [`context`]. A subject
//! that also runs a service, such as `files`, has these methods in its file `requests`: `context` holds the
//! service, so the service must not know `context`. A port that speaks of one use case stands beside it.
//!
//! Must never know the client, and its modules form no cycle.

pub mod backup;
pub mod browsers;
pub(crate) mod community;
pub(crate) mod confirmations;
pub(crate) mod context;
pub(crate) mod device_record;
pub(crate) mod devices;
pub mod doctor;
pub(crate) mod entries;
pub mod erase;
pub mod files;
pub mod keys;
pub(crate) mod last_copies;
pub mod mailbox;
pub(crate) mod mailbox_record;
pub(crate) mod members;
pub mod notices;
pub mod operations;
pub mod pairing;
pub(crate) mod people;
pub(crate) mod posts;
pub(crate) mod preferences;
pub mod profile;
pub(crate) mod recovery;
pub mod rescue;
pub(crate) mod scope;
pub(crate) mod talks;
pub(crate) mod topics;
