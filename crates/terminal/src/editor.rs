//! The prompt of `kukuri shell`: the chat's line editor, with completion and a history on the disk.
//!
//! It takes over the terminal only while a line is typed. A command runs on the plain terminal, where Ctrl-C is a
//! signal.

mod completion;
mod history;
pub mod news;

use std::{
    io::{self, Write as _},
    path::PathBuf,
};

use tokio::sync::{mpsc, oneshot};

use crate::{
    console,
    language::say,
    screen::{Screen, Typed},
    text,
};

pub use completion::LineCompleter;
use history::HistoryFile;

/// Messages that wait to be printed while a command runs.
const MESSAGES_MAX: usize = 1_024;

/// The keyboard. Dropping it gives the terminal back.
pub struct Editor {
    screen: Screen,
    history: Option<HistoryFile>,
    printer: mpsc::Sender<String>,
    messages: mpsc::Receiver<String>,
}

impl Editor {
    /// Reads the file `history`. The lines for which `is_message` holds stay out of it.
    pub fn new(history: PathBuf, is_message: fn(&str) -> bool) -> Self {
        let (history, lines) = HistoryFile::open(history, is_message)
            .inspect_err(|error| {
                console::aside(&say!(
                    "kukuri cannot keep a history of your lines: {why}",
                    "行の履歴を保存できません: {why}",
                    why = error.to_string()
                ));
            })
            .ok()
            .unzip();
        let (printer, messages) = mpsc::channel(MESSAGES_MAX);
        Self {
            screen: Screen::closed(lines.unwrap_or_default()),
            history,
            printer,
            messages,
        }
    }

    /// Reads a line, with `topic` in its prompt. Returns `None` after Ctrl-D, or if the terminal is gone.
    ///
    /// It is not cancel-safe: its thread keeps the keyboard until the line ends.
    pub async fn line(&mut self, topic: &str, completer: LineCompleter) -> Option<String> {
        let prompt = format!("{topic}> ");
        let screen = self.screen.clone();
        let (sender, mut typed) = oneshot::channel();
        // The runtime would wait for a blocking task when it ends, but not for a thread.
        if console::is_dumb() {
            std::thread::spawn(move || sender.send(read_plainly(&prompt)));
        } else {
            screen.take_over(&prompt).ok()?;
            std::thread::spawn(move || sender.send(read(&screen, &prompt, &completer)));
        }
        let line = loop {
            tokio::select! {
                line = &mut typed => break line.ok()??,
                Some(lines) = self.messages.recv() => tokio::task::block_in_place(|| self.screen.print(&lines)),
            }
        };
        if let Some(history) = &mut self.history {
            // A line that cannot be remembered was still typed.
            let _ = history.add(&line);
        }
        Some(line)
    }

    /// Prints lines above the one that is typed.
    pub fn printer(&self) -> mpsc::Sender<String> {
        self.printer.clone()
    }
}

impl Drop for Editor {
    fn drop(&mut self) {
        self.screen.close();
    }
}

/// Edits a line until it ends, and leaves it on the terminal above the command's output.
fn read(screen: &Screen, prompt: &str, completer: &LineCompleter) -> Option<String> {
    loop {
        match screen.next_typed() {
            Typed::Tab(typed) => {
                if let Some((start, found)) = completer.complete(&typed) {
                    screen.complete(&typed, start, &found);
                }
            }
            Typed::Interrupt | Typed::NotText(_) => screen.clear_line(),
            Typed::Line(line) => {
                screen.close();
                screen.print(&format!("{prompt}{}", text::one_line(&line)));
                return Some(line);
            }
            Typed::End => return None,
        }
    }
}

/// Without an editor: the terminal gives whole lines.
fn read_plainly(prompt: &str) -> Option<String> {
    let mut out = io::stdout();
    // A terminal that takes nothing is gone, which reading notices.
    let _ = write!(out, "{prompt}").and_then(|()| out.flush());
    io::stdin().lines().next()?.ok()
}
