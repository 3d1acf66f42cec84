//! A full-screen view that is redrawn each time.
//!
//! It uses the terminal's alternate screen, so that the earlier contents come back afterwards. Must
//! never leave the alternate screen active, even after an error, a signal or a panic.

use std::{
    io::{self, Stdout},
    sync::atomic::{AtomicBool, Ordering},
};

use crossterm::{
    cursor,
    event::{Event, KeyCode, KeyEvent, KeyModifiers},
    execute,
    terminal::{self, EnterAlternateScreen, LeaveAlternateScreen},
};
use ratatui::{Frame, Terminal, backend::CrosstermBackend};
use tokio::sync::mpsc;

use crate::keyboard;

/// The most keys that wait to be handled. When the channel is full, the keyboard thread blocks.
const KEYS_CAPACITY: usize = 16;

/// Whether the alternate screen is shown.
static IS_OPEN: AtomicBool = AtomicBool::new(false);

/// A key press.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Key {
    /// A letter.
    Letter(char),
    /// Scrolls up by this many rows, or down if the number is negative.
    Up(isize),
    /// To the first row.
    First,
    /// To the last row.
    Last,
    /// The terminal has another size.
    Resize,
    /// `q`, Escape, Ctrl-C, or the terminal is gone.
    End,
}

/// The terminal. Dropping it brings back what was there before.
pub struct WholeScreen {
    terminal: Terminal<CrosstermBackend<Stdout>>,
}

impl WholeScreen {
    /// Takes over the terminal.
    ///
    /// # Errors
    /// The system's error if standard output is no terminal.
    pub fn open() -> io::Result<Self> {
        terminal::enable_raw_mode()?;
        IS_OPEN.store(true, Ordering::Release);
        let opened = execute!(io::stdout(), EnterAlternateScreen, cursor::Hide)
            .and_then(|()| Terminal::new(CrosstermBackend::new(io::stdout())));
        match opened {
            Ok(terminal) => Ok(Self { terminal }),
            Err(error) => {
                super::restore();
                Err(error)
            }
        }
    }

    /// Draws everything anew; only what has changed goes to the terminal.
    ///
    /// # Errors
    /// The system's error if the terminal takes nothing.
    pub fn draw(&mut self, draw: impl FnOnce(&mut Frame<'_>)) -> io::Result<()> {
        self.terminal.draw(draw).map(drop)
    }

    /// Reads the keyboard on a thread of its own. It sleeps in the system until a key comes, and
    /// so ends only with the process.
    pub fn read_keyboard(&self) -> mpsc::Receiver<Key> {
        let (sender, receiver) = mpsc::channel(KEYS_CAPACITY);
        std::thread::spawn(move || {
            loop {
                let key = match keyboard::read() {
                    Ok(event) => key_of(&event),
                    Err(_terminal_is_gone) => Some(Key::End),
                };
                let is_taken = key.is_none_or(|key| sender.blocking_send(key).is_ok());
                if key == Some(Key::End) || !is_taken {
                    return;
                }
            }
        });
        receiver
    }
}

impl Drop for WholeScreen {
    fn drop(&mut self) {
        super::restore();
    }
}

/// Leaves the alternate screen, if it is shown.
pub(super) fn leave() {
    if IS_OPEN.swap(false, Ordering::AcqRel) {
        // The terminal may be gone already; there is nobody left to tell.
        let _ = execute!(io::stdout(), LeaveAlternateScreen, cursor::Show);
    }
}

fn key_of(event: &Event) -> Option<Key> {
    const PAGE: isize = 10;
    if event.is_resize() {
        return Some(Key::Resize);
    }
    let KeyEvent {
        code, modifiers, ..
    } = event.as_key_event()?;
    let is_control = modifiers.contains(KeyModifiers::CONTROL);
    match code {
        KeyCode::Char('c' | 'd') if is_control => Some(Key::End),
        KeyCode::Char('q') | KeyCode::Esc => Some(Key::End),
        KeyCode::Char('k') | KeyCode::Up => Some(Key::Up(1)),
        KeyCode::Char('j') | KeyCode::Down => Some(Key::Up(-1)),
        KeyCode::PageUp => Some(Key::Up(PAGE)),
        KeyCode::PageDown => Some(Key::Up(-PAGE)),
        KeyCode::Home => Some(Key::First),
        KeyCode::End => Some(Key::Last),
        KeyCode::Char(letter) if !is_control => Some(Key::Letter(letter)),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_have_one_meaning() {
        let check = |code, modifiers, expected| {
            let event = Event::Key(KeyEvent::new(code, modifiers));
            assert_eq!(key_of(&event), expected, "{code:?}");
        };
        let none = KeyModifiers::NONE;
        check(KeyCode::Char('q'), none, Some(Key::End));
        check(KeyCode::Char('c'), KeyModifiers::CONTROL, Some(Key::End));
        check(KeyCode::Char('c'), none, Some(Key::Letter('c')));
        check(KeyCode::Char('s'), KeyModifiers::CONTROL, None);
        check(KeyCode::Down, none, Some(Key::Up(-1)));
        assert_eq!(key_of(&Event::Resize(1, 1)), Some(Key::Resize));
    }
}
