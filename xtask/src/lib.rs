//! The developer commands of kukuri, as a library so that tests can reach their pure parts.
//!
//! `xtask` knows no product crate: it starts `cargo` and reads what cargo says, so that it
//! still builds and answers when the product does not compile.

pub mod built;
pub mod bundle;
pub mod compose;
pub mod coverage;
pub mod cross;
pub mod debian;
pub mod desktop;
pub mod doctor;
pub mod failure;
pub mod front_end;
pub mod groups;
pub mod install;
pub mod launch;
pub mod layers;
pub mod playwright;
pub mod prerequisite;
pub mod progress;
pub mod quick;
pub mod relays;
pub mod release;
pub mod runner;
pub mod site;
pub mod size;
pub mod source;
pub mod suite;
pub mod timings;
pub mod transcript;
pub mod web;
pub mod workspace;
