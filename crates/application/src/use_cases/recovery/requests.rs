//! The requests of a recovery, step by step.

mod all_clear;
mod checklist;
mod moving;
mod new_keys;
mod recreating;
