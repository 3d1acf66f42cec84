//! A hidden prompt for a pasted text of several lines, such as a mail with a ticket.
//!
//! Must never echo the text, and never leave a line of it for the next question or the shell.

use std::{
    io::{self, Read as _},
    time::Duration,
};

use crossterm::terminal;
use kukuri_domain::roster::SECRET_TEXT_BYTES_MAX;
use zeroize::Zeroizing;

use crate::language::say;

/// A paste has ended when nothing follows a line end for this long.
const QUIET: Duration = Duration::from_millis(300);

/// Larger than the buffer of [`io::stdin`], so that reads bypass it and leave nothing there.
const READ_BYTES: usize = 16 * 1024;

const CTRL_C: u8 = 0x03;
const CTRL_D: u8 = 0x04;
const CTRL_H: u8 = 0x08;
const CTRL_U: u8 = 0x15;
const BACKSPACE: u8 = 0x7F;

/// Reads lines without echo until they stop arriving. If the text `is_incomplete` then, asks for
/// the rest; an empty line ends it anyway. Keeps one byte more than [`SECRET_TEXT_BYTES_MAX`], so
/// that a parser refuses a longer text.
///
/// # Errors
/// [`io::ErrorKind::Interrupted`] for Ctrl-C, or the system's error.
pub fn read_pasted(
    prompt: &str,
    is_incomplete: impl Fn(&str) -> bool,
) -> io::Result<Zeroizing<String>> {
    // Turn off the echo first: the paste may follow the prompt at once.
    terminal::enable_raw_mode()?;
    eprint!("{prompt}");
    let pasted = read_lines(is_incomplete);
    terminal::disable_raw_mode()?;
    eprintln!();
    pasted
}

fn read_lines(is_incomplete: impl Fn(&str) -> bool) -> io::Result<Zeroizing<String>> {
    // Allocate once: a growing buffer would leave copies of the secret behind.
    let mut bytes = Zeroizing::new(Vec::with_capacity(SECRET_TEXT_BYTES_MAX + 1));
    let mut buffer = Zeroizing::new([0; READ_BYTES]);
    let mut has_new_text = false;
    loop {
        let count = io::stdin().read(&mut *buffer)?;
        let keys = &buffer[..count];
        for &key in keys {
            match key {
                CTRL_D if !bytes.is_empty() => {}
                CTRL_C | CTRL_D => return Err(io::ErrorKind::Interrupted.into()),
                CTRL_U => bytes.clear(),
                CTRL_H | BACKSPACE => _ = bytes.pop(),
                _ if bytes.len() > SECRET_TEXT_BYTES_MAX => {}
                _ => bytes.push(key),
            }
        }
        has_new_text |= keys.iter().any(u8::is_ascii_graphic);
        let is_closed = matches!(keys.last(), None | Some(&CTRL_D));
        let is_line_end = matches!(keys.last(), Some(b'\r' | b'\n'));
        if is_closed || (is_line_end && !is_more_coming()?) {
            let text = Zeroizing::new(String::from_utf8_lossy(&bytes).into_owned());
            if is_closed || !std::mem::take(&mut has_new_text) || !is_incomplete(&text) {
                return Ok(text);
            }
            eprint!("\r\n{}", say!("paste the rest, or press Enter: "));
        }
    }
}

#[cfg(unix)]
fn is_more_coming() -> io::Result<bool> {
    let has_input = || rustix::io::ioctl_fionread(io::stdin()).map(|bytes| bytes > 0);
    if !has_input()? {
        std::thread::sleep(QUIET);
    }
    Ok(has_input()?)
}

#[cfg(not(unix))]
fn is_more_coming() -> io::Result<bool> {
    crossterm::event::poll(QUIET)
}
