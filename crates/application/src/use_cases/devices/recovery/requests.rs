//! The requests with which front ends recover from a lost or stolen device.
//!
//! `checklist` removes the device and shows what is left to do. `new_keys` confirms a member's new key. `recreating`
//! has the requests of an owner who replaces a topic, and `moving` those of its members. `all_clear` dismisses a
//! warning. `refusals` has the checks by which other subjects keep the user from writing where a thief may read.

mod all_clear;
mod checklist;
mod moving;
mod new_keys;
mod recreating;
mod refusals;
