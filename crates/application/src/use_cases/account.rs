//! The user's account on this device.
//!
//! `keys` has its secrets, and `profile` is the port to its folder, which `erase_profile` deletes. `people` has the
//! names of the user and of their contacts, and `preferences` the settings and marks that nobody else sees.

pub mod erase_profile;
pub mod keys;
pub(crate) mod people;
pub(crate) mod preferences;
pub mod profile;
