//! The program as its users meet it: exit codes and messages, pipes, a terminal.
//!
//! Every program that is started here has a home of its own and listens on the loopback address
//! only, without LAN discovery and port mapping.

mod backup;
#[cfg(unix)]
mod codes;
mod commands;
mod conversation;
mod demo;
mod devices;
mod entries;
mod errors;
#[cfg(unix)]
mod examples;
#[cfg(unix)]
mod faults;
mod identity;
mod key_file;
#[cfg(target_os = "linux")]
mod keyring;
mod language;
mod metrics;
mod monitoring;
mod outside;
mod pipes;
mod private;
mod program;
mod released;
#[cfg(unix)]
mod report;
mod retention;
#[cfg(target_os = "linux")]
mod secrets;
#[cfg(unix)]
mod shell;
#[cfg(target_os = "linux")]
mod storage;
mod talks;
#[cfg(unix)]
mod terminal;
mod transfer;
#[cfg(unix)]
mod watching;
