//! What a one-shot command prints: text for people, or one JSON document for programs.
//!
//! Must never print anything else on standard output when JSON was asked for, and never fail
//! because the reader of a pipe has seen enough.

use std::io::{self, IsTerminal as _, Write as _};

use chrono::Local;
use kukuri_domain::{AuthorId, words};
use kukuri_node::{Code, Failure};
use serde::Serialize;
use serde_json::json;

use crate::{
    language::say,
    render::{Layout, Render, Seen},
    screen,
};

/// Where a command prints, and in which form.
#[derive(Debug, Clone, Copy)]
pub struct Console {
    /// Whether programs read it.
    pub is_json: bool,
    /// Whether somebody reads it on a terminal.
    pub is_terminal: bool,
    has_colours: bool,
    columns: usize,
}

impl Console {
    /// Standard output of this process.
    pub fn of_process(is_json: bool) -> Self {
        let is_terminal = io::stdout().is_terminal();
        Self {
            is_json,
            is_terminal,
            has_colours: is_terminal && !is_json && wants_colours(),
            columns: screen::columns().unwrap_or(screen::COLUMNS_DEFAULT),
        }
    }

    /// Columns to fill.
    pub fn columns(&self) -> usize {
        self.columns
    }

    /// Creates a renderer for this reader that shows posts with their ids.
    pub fn render(&self, own: AuthorId) -> Render<Local> {
        Render {
            zone: Local,
            own,
            has_colours: self.has_colours,
            has_ids: true,
            seen: Seen::default(),
            layout: Layout {
                wraps: self.is_terminal,
                rest: None,
            },
        }
    }

    /// Prints the answer: as JSON, or in words.
    pub fn answer<T: Serialize>(
        &self,
        answer: &T,
        words: impl FnOnce(&T) -> String,
    ) -> Result<(), Failure> {
        if self.is_json {
            self.json(answer)
        } else {
            self.text(&words(answer))
        }
    }

    /// Prints one JSON document on one line.
    pub fn json(&self, answer: &impl Serialize) -> Result<(), Failure> {
        let line = serde_json::to_string(answer).map_err(Failure::unexpected)?;
        self.text(&escape_json(&line))
    }

    /// Prints lines.
    pub fn text(&self, lines: &str) -> Result<(), Failure> {
        self.bytes(format!("{lines}\n").as_bytes())
    }

    /// Prints bytes unchanged. Must not be used to print other people's bytes to a terminal.
    pub fn bytes(&self, bytes: &[u8]) -> Result<(), Failure> {
        let mut out = io::stdout().lock();
        match out.write_all(bytes).and_then(|()| out.flush()) {
            Ok(()) => Ok(()),
            Err(error) if error.kind() == io::ErrorKind::BrokenPipe => Err(Failure::output_gone()),
            Err(error) => Err(Failure::new(
                Code::Database,
                words!(
                    "failed to write the output: {error}",
                    "出力を書き込めません: {error}"
                ),
            )),
        }
    }

    /// Prints a remark on standard error, unless the output is JSON.
    pub fn remark(&self, text: &str) {
        if !self.is_json {
            aside(text);
        }
    }

    /// Prints a remark that is only for somebody at a terminal: advice, or what the command waits for. A script would
    /// log it at each run, and cron would mail it.
    pub fn advise(&self, text: &str) {
        if self.is_terminal {
            self.remark(text);
        }
    }

    /// Appends a line of advice to an answer, if somebody reads that on a terminal.
    pub fn with_advice(&self, answer: String, advice: &str) -> String {
        if self.is_terminal {
            return format!("{answer}\n{advice}");
        }
        answer
    }

    /// Prints a warning on standard error, as JSON if the output is JSON.
    pub fn warn(&self, text: &str) {
        aside(&if self.is_json {
            escape_json(&json!({ "warning": text }).to_string())
        } else {
            say!("warning: {text}", "警告: {text}", text = text)
        });
    }

    /// Waits until nobody reads the output any more. For a terminal it waits for ever, because a
    /// signal reports its end.
    pub async fn reader_gone(&self) {
        if self.is_terminal {
            std::future::pending().await
        } else {
            kukuri_node::platform::output_gone().await
        }
    }
}

/// Escapes the control characters and line separators that JSON may leave raw. Some terminals obey U+009B.
pub fn escape_json(line: &str) -> String {
    let mut escaped = String::with_capacity(line.len());
    for c in line.chars() {
        match c {
            '\u{7F}'..='\u{9F}' | '\u{2028}' | '\u{2029}' => {
                escaped.push_str(&format!("\\u{:04x}", u32::from(c)))
            }
            _ => escaped.push(c),
        }
    }
    escaped
}

/// Has the console of Windows act on escape sequences, as other terminals always do.
pub fn enable_escape_sequences() {
    #[cfg(windows)]
    crossterm::ansi_support::supports_ansi();
}

/// Says something on standard error.
pub fn aside(text: &str) {
    // The reader may have gone (`2>&1 | head`), which is no reason to exit or to panic.
    let _ = writeln!(io::stderr(), "{text}");
}

/// Shows a line on standard error that the next one replaces. Only for a terminal.
pub fn in_place(line: &str) {
    // A closed terminal must not stop the work.
    let _ = write!(io::stderr(), "\r\x1b[2K{line}");
}

/// Whether the user wants colours (<https://no-color.org>) and the terminal knows them.
pub fn wants_colours() -> bool {
    let is_wanted = std::env::var_os("NO_COLOR").is_none_or(|value| value.is_empty());
    is_wanted && !is_dumb()
}

/// Whether the terminal says that it can do nothing but print, as some editors' do.
pub fn is_dumb() -> bool {
    std::env::var_os("TERM").is_some_and(|term| term == "dumb")
}
