//! A hidden prompt for a pasted text of several lines, such as a mail with a ticket.
//!
//! Must never echo the text, and never leave a line of it for the next question or the shell.

use std::{io, time::Duration};

use crossterm::terminal;
use kukuri_domain::roster::SECRET_TEXT_BYTES_MAX;
use zeroize::Zeroizing;

use crate::{keyboard, language::say};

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
    let text_of = |bytes: &[u8]| Zeroizing::new(String::from_utf8_lossy(bytes).into_owned());
    let mut has_new_text = false;
    let mut timeout = None;
    loop {
        let Some(count) = read_keys(&mut *buffer, timeout.take())? else {
            let text = text_of(&bytes);
            if !std::mem::take(&mut has_new_text) || !is_incomplete(&text) {
                return Ok(text);
            }
            eprint!(
                "\r\n{}",
                say!(
                    "paste the rest, or press Enter: ",
                    "続きを貼り付けるか、Enter を押してください: "
                )
            );
            continue;
        };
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
        match keys.last() {
            None | Some(&CTRL_D) => return Ok(text_of(&bytes)),
            Some(b'\r' | b'\n') => timeout = Some(QUIET),
            Some(_) => {}
        }
    }
}

/// Reads the next keys, and returns the number of their bytes; `None` if none came within `timeout`.
#[cfg(unix)]
fn read_keys(buffer: &mut [u8], timeout: Option<Duration>) -> io::Result<Option<usize>> {
    let has_input = || Ok(rustix::io::ioctl_fionread(io::stdin())? > 0);
    let read = || io::Read::read(&mut io::stdin(), buffer);
    keyboard::comes_within(timeout, has_input)?
        .then(read)
        .transpose()
}

/// Reads the next key from the console's events, since on Windows [`io::stdin`] cannot tell whether
/// a read would block.
#[cfg(windows)]
fn read_keys(buffer: &mut [u8], timeout: Option<Duration>) -> io::Result<Option<usize>> {
    use crossterm::event::{KeyCode, KeyModifiers};

    while let Some(event) = keyboard::read_within(timeout)? {
        let Some(key) = event.as_key_event() else {
            continue;
        };
        let typed = match key.code {
            KeyCode::Enter => '\r',
            KeyCode::Tab => '\t',
            KeyCode::Backspace => BACKSPACE.into(),
            KeyCode::Char(c) if !key.modifiers.contains(KeyModifiers::CONTROL) => c,
            // The control code of a letter is its place in the alphabet.
            KeyCode::Char(c) => (c as u8 & 0x1F).into(),
            _ => continue,
        };
        return Ok(Some(typed.encode_utf8(buffer).len()));
    }
    Ok(None)
}
