//! The keys that the user presses at a terminal.

#[cfg(windows)]
mod windows;

use std::{io, time::Duration};

#[cfg(unix)]
pub(crate) use crossterm::event::read;
#[cfg(windows)]
pub(crate) use windows::{read, read_within};

/// The key that ends standard input.
pub const END_OF_INPUT: &str = if cfg!(windows) { "Ctrl-Z" } else { "Ctrl-D" };

/// Whether there is input now or after `timeout`. Without a timeout the caller waits by reading.
pub(crate) fn comes_within(
    timeout: Option<Duration>,
    has_input: impl Fn() -> io::Result<bool>,
) -> io::Result<bool> {
    match timeout {
        Some(timeout) if !has_input()? => {
            std::thread::sleep(timeout);
            has_input()
        }
        _ => Ok(true),
    }
}
