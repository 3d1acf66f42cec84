//! Files between whole nodes on fake ports. The clock is paused, so times are those of the rules alone.

mod access;
mod circles;
mod default_room;
mod forwarding;
mod holders;
mod keeping;
mod notes;
mod photos;
mod pins;
mod posting;
mod reserve;
mod room;
mod small_copies;
mod support;
mod syncing;
mod transfer;
mod unasked;
