//! The program as its users meet it: exit codes and messages, pipes, a terminal.
//!
//! Every program that is started here has a home of its own and listens on the loopback address
//! only, without LAN discovery and port mapping.

mod attachments;
mod auto_backups;
mod backup;
#[cfg(unix)]
mod codes;
mod commands;
mod community;
mod config;
mod conversation;
mod demo;
mod devices;
mod entries;
mod erase;
#[cfg(target_os = "linux")]
mod erasing;
mod errors;
#[cfg(unix)]
mod examples;
mod family;
#[cfg(unix)]
mod faults;
#[cfg(unix)]
mod files;
#[cfg(unix)]
mod first_hour;
#[cfg(target_os = "linux")]
mod fleet;
#[cfg(unix)]
mod following;
#[cfg(target_os = "linux")]
mod foreign;
#[cfg(unix)]
mod hints;
mod identity;
mod key_file;
#[cfg(target_os = "linux")]
mod keyring;
mod language;
mod late;
mod leaving;
mod life_cycle;
mod links;
mod losses;
#[cfg(unix)]
mod machines;
mod mailbox;
mod messages;
mod metrics;
mod monitoring;
mod names;
mod outside;
mod own_devices;
mod pipes;
mod private;
mod program;
mod released;
#[cfg(unix)]
mod report;
mod rescue;
mod retention;
#[cfg(unix)]
mod rewriting;
#[cfg(unix)]
mod rust_programs;
mod samples;
#[cfg(unix)]
mod scripts;
#[cfg(target_os = "linux")]
mod secrets;
mod shared_secret;
#[cfg(unix)]
mod shell;
#[cfg(unix)]
mod socket;
#[cfg(target_os = "linux")]
mod storage;
mod sync;
mod talks;
#[cfg(unix)]
mod terminal;
mod tickets;
mod timer;
mod titles;
mod transfer;
mod trust;
mod twice;
mod watching;
mod web;
