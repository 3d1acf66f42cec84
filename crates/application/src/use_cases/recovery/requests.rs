//! The requests of a recovery, step by step.

mod checklist;
mod disputes;
mod moving;
mod new_keys;
mod recreating;
mod unconfirmed;
