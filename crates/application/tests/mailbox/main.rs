//! Mailboxes of whole nodes on fake ports. The clock is paused, so times are those of the rules alone.
//!
//! The life cycle simulation shows that each rule is needed; these tests show what users and relays see.

mod calls;
mod choices;
mod clocks;
mod crossings;
mod delivery;
mod erasing;
mod files;
mod first_day;
mod losses;
mod relays;
mod support;
mod talks;
mod told;
