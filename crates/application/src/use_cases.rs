//! What a person does with a profile, above the engine.
//!
//! A port that speaks of one use case stands beside it. Must never know the client, and its modules form no cycle.

pub mod backup;
pub mod browsers;
pub(crate) mod confirmations;
pub(crate) mod device_record;
pub(crate) mod devices;
pub mod doctor;
pub mod erase;
pub mod files;
pub mod keys;
pub(crate) mod last_copies;
pub(crate) mod moves;
pub mod notices;
pub mod operations;
pub mod pairing;
pub(crate) mod preferences;
pub mod profile;
pub mod rescue;
pub(crate) mod talks;
