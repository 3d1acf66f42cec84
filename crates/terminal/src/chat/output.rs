//! Where the chat's lines go: the screen above the typed line, or plainly to standard output.

use std::{
    io::{self, IsTerminal as _, Write as _},
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
};

use kukuri_domain::words;
use kukuri_node::{Code, Failure};
use tokio::sync::mpsc;

use crate::{
    console, input,
    screen::{self, LogScreen, Screen, Typed},
};

/// Where lines go. Cheap to clone.
#[derive(Debug, Clone)]
pub enum Output {
    /// A terminal.
    Screen(Screen),
    /// A file or pipe; the flag says that nobody reads it any more.
    Plain(Arc<AtomicBool>),
}

impl Output {
    pub(super) fn plain() -> Self {
        Output::Plain(Arc::default())
    }

    /// Prints lines. A slow terminal or pipe holds up this task and no other.
    pub fn print(&self, lines: &str) {
        tokio::task::block_in_place(|| match self {
            Output::Screen(screen) => screen.print(lines),
            Output::Plain(is_gone) => print_plain(lines, is_gone),
        });
    }

    /// Prints lines that may be replaced while nothing follows them.
    pub(super) fn print_replaceable(&self, name: u64, lines: &str) {
        match self {
            Output::Screen(screen) => {
                tokio::task::block_in_place(|| screen.print_replaceable(name, lines));
            }
            Output::Plain(_) => self.print(lines),
        }
    }

    /// Shows progress in one line that is updated in place. It prints nothing to a file or a pipe.
    pub(super) fn show_progress(&self, line: &str) {
        /// The key of the progress line. No post has this key.
        const PROGRESS: u64 = 0;
        if matches!(self, Output::Screen(_)) && !self.replace(PROGRESS, line) {
            self.print_replaceable(PROGRESS, line);
        }
    }

    /// Replaces lines in place; `false` when it is too late or not possible here.
    pub(super) fn replace(&self, name: u64, lines: &str) -> bool {
        match self {
            Output::Screen(screen) => tokio::task::block_in_place(|| screen.replace(name, lines)),
            Output::Plain(_) => false,
        }
    }

    /// Completes what is typed, as [`Screen::complete`] does.
    pub(super) fn complete(&self, typed: &str, start: usize, found: &[String]) {
        if let Output::Screen(screen) = self {
            tokio::task::block_in_place(|| screen.complete(typed, start, found));
        }
    }

    /// Does something that only a terminal can do.
    pub(super) fn on_screen(&self, act: impl FnOnce(&Screen)) {
        if let Output::Screen(screen) = self {
            tokio::task::block_in_place(|| act(screen));
        }
    }

    /// Prints an error or a warning. On a terminal it appears above the typed line. Otherwise it
    /// goes to standard error, so that standard output holds only posts and remarks.
    pub(super) fn complain(&self, lines: &str) {
        match self {
            Output::Screen(_) => self.print(lines),
            Output::Plain(_) => console::aside(lines),
        }
    }

    pub(super) fn columns(&self) -> usize {
        match self {
            Output::Screen(screen) => screen.columns(),
            Output::Plain(_) => screen::columns().unwrap_or(screen::COLUMNS_DEFAULT),
        }
    }

    /// Whether nobody reads the output any more.
    pub(super) fn is_gone(&self) -> bool {
        match self {
            Output::Screen(_) => false,
            Output::Plain(is_gone) => is_gone.load(Ordering::Relaxed),
        }
    }

    /// Whether somebody reads it on a terminal.
    pub(super) fn is_terminal(&self) -> bool {
        matches!(self, Output::Screen(_)) || io::stdout().is_terminal()
    }

    /// Whether it understands colours, and the user wants them.
    pub(super) fn has_colours(&self) -> bool {
        matches!(self, Output::Screen(_)) && console::wants_colours()
    }

    /// Restores the terminal's normal mode.
    pub fn close(&self) {
        if let Output::Screen(screen) = self {
            screen.close();
        }
    }
}

/// Opens the chat's input and output. It uses the full screen only if both are a capable terminal,
/// and otherwise reads and prints plain lines. The returned flag says whether a person is typing,
/// in which case commands are understood.
///
/// # Errors
/// [`Code::Unexpected`] if the terminal cannot be taken over.
pub fn open_terminal(log: &LogScreen) -> Result<(Output, mpsc::Receiver<Typed>, bool), Failure> {
    let is_typed = io::stdin().is_terminal();
    if is_typed && io::stdout().is_terminal() && !console::is_dumb() {
        let screen = Screen::open().map_err(|error| {
            let message = words!(
                "failed to take over the terminal: {error}",
                "ターミナルを操作できません: {error}"
            );
            Failure::new(Code::Unexpected, message)
        })?;
        log.show_on(Some(screen.clone()));
        let typed = screen.read_keyboard();
        return Ok((Output::Screen(screen), typed, true));
    }
    Ok((Output::plain(), input::read_lines(), is_typed))
}

fn print_plain(lines: &str, is_gone: &AtomicBool) {
    let mut out = io::stdout().lock();
    if writeln!(out, "{lines}").and_then(|()| out.flush()).is_err() {
        is_gone.store(true, Ordering::Relaxed);
    }
}
