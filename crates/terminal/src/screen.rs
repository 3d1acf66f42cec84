//! The terminal in the chat and at the prompt of the shell: messages above, the line that is being typed below.
//!
//! Owns raw mode, the keyboard thread and every byte written to the terminal. The typed line takes
//! exactly one row, and a longer one is shown in part. So a message can overwrite it and redraw it
//! below in one write, at any moment and at any width. A polling line editor would wake ten times a
//! second for that; here a sleeping thread reads the keyboard.

mod line;
mod whole;

use std::{
    io::{self, IsTerminal as _, Write as _},
    sync::Arc,
};

use crossterm::{
    cursor,
    event::{DisableBracketedPaste, EnableBracketedPaste, Event, KeyCode, KeyEvent, KeyModifiers},
    execute, terminal,
};
use kukuri_domain::encoding::NotText;
use parking_lot::{Mutex, MutexGuard};
use tokio::sync::mpsc;
use tracing_subscriber::fmt::MakeWriter;

use crate::{keyboard, language::say, render, text};
use line::Line;

pub use whole::{Key, WholeScreen};

const PROMPT: &str = "> ";

/// The most typed lines that wait to be handled. When the channel is full, the keyboard thread
/// blocks.
const TYPED_CAPACITY: usize = 64;

/// The width that is assumed if the output is not a terminal, or the terminal does not report one.
pub const COLUMNS_DEFAULT: usize = 80;

/// Returns the width of the terminal on standard output, or `None` if that is not a terminal.
pub fn columns() -> Option<usize> {
    // A test's expected output must not depend on the window in which it runs.
    if cfg!(test) || !io::stdout().is_terminal() {
        return None;
    }
    // Treat a terminal that does not report its size like no terminal.
    let columns = terminal::size().ok().map(|(columns, _)| columns.into());
    columns.filter(|columns| *columns > 0)
}

/// An input from the keyboard or from a pipe.
#[derive(Debug, PartialEq, Eq)]
pub enum Typed {
    /// A line.
    Line(String),
    /// A line that is no text.
    NotText(NotText),
    /// Tab, with the text before the cursor. [`Screen::complete`] answers it.
    Tab(String),
    /// Ctrl-C.
    Interrupt,
    /// Ctrl-D on an empty line, or the terminal is gone.
    End,
}

/// The terminal. Dropping the last handle restores it.
#[derive(Debug, Clone)]
pub struct Screen {
    shared: Arc<Shared>,
}

#[derive(Debug)]
struct Shared {
    state: Mutex<State>,
}

#[derive(Debug)]
struct State {
    prompt: String,
    line: Line,
    columns: usize,
    /// Whether the screen still controls the terminal. After it is closed, lines are printed
    /// plainly.
    active: bool,
    /// The key and the text of the last output, if it may be replaced.
    replaceable: Option<(u64, String)>,
}

impl Screen {
    /// Takes over the terminal.
    ///
    /// # Errors
    /// The system's error if standard input is no terminal.
    pub fn open() -> io::Result<Self> {
        let screen = Self::closed(Vec::new());
        screen.take_over(PROMPT)?;
        Ok(screen)
    }

    /// A screen that does not have the terminal yet. The arrow keys will bring back the lines of `history`.
    pub(crate) fn closed(history: Vec<String>) -> Self {
        let state = State {
            prompt: String::new(),
            line: Line::with_history(history),
            columns: COLUMNS_DEFAULT,
            active: false,
            replaceable: None,
        };
        Self {
            shared: Arc::new(Shared {
                state: Mutex::new(state),
            }),
        }
    }

    /// Takes over the terminal until [`Screen::close`], and shows a prompt.
    pub(crate) fn take_over(&self, prompt: &str) -> io::Result<()> {
        terminal::enable_raw_mode()?;
        execute!(io::stdout(), EnableBracketedPaste)?;
        let mut state = self.state();
        state.prompt = prompt.to_owned();
        state.columns = columns().unwrap_or(COLUMNS_DEFAULT);
        state.active = true;
        state.redraw("");
        Ok(())
    }

    /// Reads the keyboard on a thread of its own. It sleeps in the system until a key comes, and
    /// so ends only with the process.
    pub fn read_keyboard(&self) -> mpsc::Receiver<Typed> {
        let (sender, receiver) = mpsc::channel(TYPED_CAPACITY);
        let screen = self.clone();
        std::thread::spawn(move || {
            loop {
                let typed = screen.next_typed();
                let is_last = typed == Typed::End;
                if sender.blocking_send(typed).is_err() || is_last {
                    return;
                }
            }
        });
        receiver
    }

    /// Edits the line until a key needs an answer. Blocks.
    pub(crate) fn next_typed(&self) -> Typed {
        while let Ok(event) = keyboard::read() {
            if let Some(typed) = self.state().apply(event) {
                return typed;
            }
        }
        Typed::End
    }

    /// Discards what was typed.
    pub(crate) fn clear_line(&self) {
        let mut state = self.state();
        state.line.clear();
        state.redraw("");
    }

    /// Prints lines above the typed one.
    pub fn print(&self, lines: &str) {
        let mut state = self.state();
        state.replaceable = None;
        state.redraw(lines);
    }

    /// Prints lines that may be replaced as long as nothing follows them.
    pub fn print_replaceable(&self, name: u64, lines: &str) {
        let mut state = self.state();
        state.redraw(lines);
        state.replaceable = Some((name, lines.to_owned()));
    }

    /// Replaces lines in place; `false` when something was printed since.
    pub fn replace(&self, name: u64, lines: &str) -> bool {
        self.state().replace(name, lines)
    }

    /// Completes the typed text from the byte `start` on, by the common prefix of `found`. If that
    /// adds nothing, it lists the candidates.
    pub fn complete(&self, typed: &str, start: usize, found: &[String]) {
        let mut state = self.state();
        let listed = if state.line.complete(typed, start, found) {
            String::new()
        } else {
            text::wrapped(&found.join("  "), state.columns, state.columns).join("\n")
        };
        if !listed.is_empty() {
            state.replaceable = None;
        }
        state.redraw(&listed);
    }

    /// Shows a label before the prompt, or none.
    pub(crate) fn label_prompt(&self, label: Option<&str>) {
        let mut state = self.state();
        state.prompt =
            label.map_or_else(|| PROMPT.to_owned(), |label| format!("[{label}] {PROMPT}"));
        state.redraw("");
    }

    /// Puts a line that was not sent back into the input, in front of anything typed since.
    pub(crate) fn restore_line(&self, text: &str) {
        let mut state = self.state();
        state.line.home();
        state.line.insert(text);
        state.redraw("");
    }

    /// Clears the screen, its scrollback, and the lines that the arrow keys bring back.
    pub(crate) fn forget_all(&self) {
        let mut state = self.state();
        state.line.clear_history();
        state.clear();
        write_out(b"\x1b[3J");
        state.redraw("");
    }

    /// Columns of the terminal.
    pub fn columns(&self) -> usize {
        self.state().columns
    }

    /// Restores the terminal and removes the typed line. A second call does nothing.
    pub fn close(&self) {
        self.state().close();
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.shared.state.lock()
    }
}

impl Drop for Shared {
    fn drop(&mut self) {
        self.state.get_mut().close();
    }
}

impl State {
    fn apply(&mut self, event: Event) -> Option<Typed> {
        let typed = match event {
            Event::Key(key) => self.apply_key(key),
            Event::Paste(text) => {
                let text = text.trim_end_matches(['\r', '\n']);
                if !self.line.insert(text) {
                    self.redraw(&say!(
                        "kukuri did not paste {n} bytes: a line has room for {most}",
                        "貼り付けませんでした。{n} バイトあり、一行に入るのは {most} バイトまでです",
                        n = render::grouped(text.len() as u64),
                        most = render::grouped(line::LINE_BYTES_MAX as u64)
                    ));
                }
                None
            }
            Event::Resize(columns, _) => {
                self.columns = usize::from(columns);
                self.replaceable = None;
                None
            }
            _ => return None,
        };
        self.redraw("");
        typed
    }

    fn apply_key(&mut self, key: KeyEvent) -> Option<Typed> {
        let control = key.modifiers.contains(KeyModifiers::CONTROL);
        let word = control || key.modifiers.contains(KeyModifiers::ALT);
        match key.code {
            KeyCode::Enter => return Some(Typed::Line(self.line.take())),
            // A line that was typed before raw mode began ends with a line feed, which is Ctrl-J.
            KeyCode::Char('j') if control => return Some(Typed::Line(self.line.take())),
            KeyCode::Tab => return Some(Typed::Tab(self.line.before_cursor().to_owned())),
            KeyCode::Char('c') if control => return Some(Typed::Interrupt),
            KeyCode::Char('d') if control && self.line.is_empty() => return Some(Typed::End),
            KeyCode::Char('d') if control => self.line.delete(),
            KeyCode::Char('a') if control => self.line.home(),
            KeyCode::Char('e') if control => self.line.end(),
            KeyCode::Char('b') if control => self.line.left(),
            KeyCode::Char('f') if control => self.line.right(),
            KeyCode::Char('u') if control => self.line.kill_to_start(),
            KeyCode::Char('k') if control => self.line.kill_to_end(),
            KeyCode::Char('w') if control => self.line.kill_word(),
            KeyCode::Char('h') if control => self.line.backspace(),
            KeyCode::Char('p') if control => self.line.previous(),
            KeyCode::Char('n') if control => self.line.next(),
            KeyCode::Char('l') if control => self.clear(),
            // A full line takes no further letter.
            KeyCode::Char(c) if !control => _ = self.line.insert(c.encode_utf8(&mut [0; 4])),
            KeyCode::Backspace if word => self.line.kill_word(),
            KeyCode::Backspace => self.line.backspace(),
            KeyCode::Delete => self.line.delete(),
            KeyCode::Left if word => self.line.word_left(),
            KeyCode::Right if word => self.line.word_right(),
            KeyCode::Left => self.line.left(),
            KeyCode::Right => self.line.right(),
            KeyCode::Home => self.line.home(),
            KeyCode::End => self.line.end(),
            KeyCode::Up => self.line.previous(),
            KeyCode::Down => self.line.next(),
            _ => {}
        }
        None
    }

    /// Writes `lines` over the typed line, and the typed line below them.
    fn redraw(&mut self, lines: &str) {
        if !self.active {
            if !lines.is_empty() {
                write_out(format!("{lines}\n").as_bytes());
            }
            return;
        }
        let bytes = self.drawn(lines);
        write_out(bytes.as_bytes());
    }

    fn drawn(&self, lines: &str) -> String {
        let mut bytes = String::from("\r\x1b[2K");
        for line in lines.lines() {
            bytes.push_str(line);
            bytes.push_str("\r\n");
        }
        let prompt = text::width(&self.prompt);
        let view = self.line.view(self.columns.saturating_sub(prompt));
        bytes.push_str(&self.prompt);
        bytes.push_str(&view.shown);
        bytes.push_str(&format!("\r\x1b[{}C", prompt + view.cursor));
        bytes
    }

    fn replace(&mut self, name: u64, lines: &str) -> bool {
        let Some((_, old)) = self.replaceable.take_if(|(printed, _)| *printed == name) else {
            return false;
        };
        if !self.active {
            return false;
        }
        let rows: usize = old.lines().map(|line| rows(line, self.columns)).sum();
        let bytes = format!("\r\x1b[{rows}A\x1b[J{}", self.drawn(lines));
        write_out(bytes.as_bytes());
        self.replaceable = Some((name, lines.to_owned()));
        true
    }

    fn clear(&mut self) {
        self.replaceable = None;
        write_out(b"\x1b[2J\x1b[H");
    }

    fn close(&mut self) {
        if !self.active {
            return;
        }
        self.active = false;
        write_out(b"\r\x1b[2K");
        // The terminal may be gone already; there is nobody left to tell.
        let _ = execute!(io::stdout(), DisableBracketedPaste, cursor::Show);
        // For the same reason.
        let _ = terminal::disable_raw_mode();
    }
}

/// Rows that a printed line takes; colours take none.
fn rows(line: &str, columns: usize) -> usize {
    text::width(&without_colours(line))
        .div_ceil(columns.max(1))
        .max(1)
}

/// The line without the colours that we put into it (text of others holds no escapes).
pub fn without_colours(line: &str) -> String {
    let mut parts = line.split('\x1b');
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        plain.push_str(part.split_once('m').map_or("", |(_, rest)| rest));
    }
    plain
}

fn write_out(bytes: &[u8]) {
    let mut out = io::stdout().lock();
    // A terminal that takes nothing is gone: the keyboard thread notices and ends the chat.
    let _ = out.write_all(bytes).and_then(|()| out.flush());
}

/// Whether a screen has the terminal.
pub fn is_open() -> bool {
    terminal::is_raw_mode_enabled().unwrap_or(false)
}

/// Restores the terminal from any screen, for an abrupt exit. It writes to standard error, because
/// standard output may be what hangs.
pub fn restore() {
    if is_open() {
        // Where there is no terminal any more there is nothing to give back.
        let _ = terminal::disable_raw_mode();
        // For the same reason, or because standard error is closed.
        let _ = execute!(io::stderr(), DisableBracketedPaste);
    }
    whole::leave();
}

/// Reads a line that is not shown, for passphrases. `None` when it was interrupted.
///
/// # Errors
/// The system's error if the terminal cannot be read.
pub fn read_hidden(prompt: &str) -> io::Result<Option<zeroize::Zeroizing<String>>> {
    // Turn off the echo before the prompt, so that an immediate answer is not shown.
    terminal::enable_raw_mode()?;
    // Standard error is not kept locked: the log may need it while somebody types.
    eprint!("{}", prompt.replace('\n', "\r\n"));
    let read = hidden_keys();
    terminal::disable_raw_mode()?;
    eprintln!();
    read
}

fn hidden_keys() -> io::Result<Option<zeroize::Zeroizing<String>>> {
    let mut secret = zeroize::Zeroizing::new(String::new());
    loop {
        let Event::Key(key) = keyboard::read()? else {
            continue;
        };
        let control = key.modifiers.contains(KeyModifiers::CONTROL);
        match key.code {
            KeyCode::Enter => return Ok(Some(secret)),
            // A line that was typed before raw mode began ends with a line feed, which is Ctrl-J.
            KeyCode::Char('j') if control => return Ok(Some(secret)),
            KeyCode::Char('c' | 'd') if control => return Ok(None),
            KeyCode::Char('u') if control => secret.clear(),
            KeyCode::Backspace => {
                secret.pop();
            }
            KeyCode::Char(c) if !control => secret.push(c),
            _ => {}
        }
    }
}

/// The destination of the log lines that `--log` asks for: standard error, or during a chat the
/// screen above the typed line.
#[derive(Debug, Clone, Default)]
pub struct LogScreen(Arc<Mutex<Option<Screen>>>);

impl LogScreen {
    /// From now on log lines go above the typed line of this screen, or to standard error again.
    pub fn show_on(&self, screen: Option<Screen>) {
        *self.0.lock() = screen;
    }
}

impl<'a> MakeWriter<'a> for LogScreen {
    type Writer = Self;

    fn make_writer(&'a self) -> Self {
        self.clone()
    }
}

impl io::Write for LogScreen {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let screen = self.0.lock().clone();
        match screen {
            Some(screen) => {
                for line in String::from_utf8_lossy(bytes).lines() {
                    screen.print(&text::one_line(line));
                }
            }
            None => io::stderr().lock().write_all(bytes)?,
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        io::stderr().lock().flush()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn state(typed: &str, columns: usize) -> State {
        let mut line = Line::default();
        line.insert(typed);
        State {
            prompt: PROMPT.to_owned(),
            line,
            columns,
            active: true,
            replaceable: None,
        }
    }

    #[test]
    fn a_message_is_drawn_above_and_the_typed_line_below() {
        let drawn = state("明日 hal", 40).drawn("09:12  aoi  morning\nsecond");
        assert_eq!(
            drawn,
            "\r\x1b[2K09:12  aoi  morning\r\nsecond\r\n> 明日 hal\r\x1b[10C"
        );
    }

    #[test]
    fn a_line_longer_than_the_row_is_shown_in_part_and_never_wraps() {
        let drawn = state(&"漢字".repeat(100), 20).drawn("");
        let row = drawn
            .split("\r\x1b[")
            .nth(1)
            .expect("the row")
            .trim_start_matches("2K");
        assert!(text::width(row) < 20, "{row:?}");
    }

    #[test]
    fn what_was_printed_last_can_be_replaced_until_something_follows_it() {
        let mut state = state("", 80);
        state.replaceable = Some((2, "the last post".to_owned()));
        assert!(!state.replace(1, "a post above it"));
        assert!(state.replaceable.is_some());
    }

    #[test]
    fn rows_count_columns_without_colours() {
        assert_eq!(rows("\x1b[2m09:12\x1b[0m hi", 80), 1);
        assert_eq!(rows(&"明".repeat(41), 80), 2);
        assert_eq!(rows("", 80), 1);
    }

    #[test]
    fn ctrl_c_and_ctrl_d_are_told_apart() {
        let key = |c| KeyEvent::new(KeyCode::Char(c), KeyModifiers::CONTROL);
        assert_eq!(state("x", 80).apply_key(key('c')), Some(Typed::Interrupt));
        assert_eq!(state("x", 80).apply_key(key('d')), None);
        assert_eq!(state("", 80).apply_key(key('d')), Some(Typed::End));
        let enter = KeyEvent::new(KeyCode::Enter, KeyModifiers::NONE);
        assert_eq!(
            state("hi", 80).apply_key(enter),
            Some(Typed::Line("hi".to_owned()))
        );
    }
}
