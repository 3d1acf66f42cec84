//! The line that is typed: a thread that reads the keyboard with completion, history and hints.
//!
//! Owns the terminal while a line is typed, and gives it back with each line. It wakes ten times a
//! second to print what others posted; the chat, which stays open for days, does without.

mod completion;
mod history;
pub mod news;

use std::{
    borrow::Cow,
    io::{self, Write as _},
    path::PathBuf,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
        mpsc::{self as sync_mpsc, SyncSender},
    },
};

use reedline::{
    ColumnarMenu, DefaultHinter, Emacs, ExternalPrinter, KeyCode, KeyModifiers, MenuBuilder as _,
    Prompt, PromptEditMode, PromptHistorySearch, Reedline, ReedlineEvent, ReedlineMenu, Signal,
    default_emacs_keybindings,
};
use tokio::sync::mpsc;

use crate::{console, language::say, screen::Typed};

pub use completion::{LineCompleter, TopicInUse};
use history::HistoryFile;

/// Messages that wait to be printed above the line.
const MESSAGES_MAX: usize = 1_024;

const MENU: &str = "completion";

/// The keyboard.
pub struct Editor {
    ask: sync_mpsc::Sender<TopicPrompt>,
    typed: mpsc::Receiver<Typed>,
    /// Ends the line that is typed; `None` where the terminal keeps it to itself.
    stop: Option<Arc<AtomicBool>>,
    printer: SyncSender<String>,
}

impl Editor {
    /// Starts the thread; it ends with this, or with the line that is being typed. The lines for which `is_message`
    /// holds stay out of the file `history`.
    pub fn start(
        completer: LineCompleter,
        history: PathBuf,
        is_message: fn(&str) -> bool,
        has_colours: bool,
    ) -> Self {
        let (ask, asked) = sync_mpsc::channel();
        let (sender, typed) = mpsc::channel(1);
        if console::is_dumb() {
            let (printer, messages) = sync_mpsc::sync_channel(MESSAGES_MAX);
            std::thread::spawn(move || print_plainly(&messages));
            std::thread::spawn(move || read_plainly(&asked, &sender));
            return Self {
                ask,
                typed,
                stop: None,
                printer,
            };
        }
        let stop = Arc::new(AtomicBool::new(false));
        let messages = ExternalPrinter::new(MESSAGES_MAX);
        let printer = messages.sender();
        let editor = reedline(completer, has_colours)
            .with_external_printer(messages)
            .with_break_signal(stop.clone());
        let (editor, file) = match HistoryFile::open(history, is_message) {
            Ok((file, lines)) => (editor.with_history(Box::new(lines)), Some(file)),
            Err(error) => {
                console::aside(&say!(
                    "kukuri cannot keep a history of your lines: {why}",
                    "行の履歴を保存できません: {why}",
                    why = error.to_string()
                ));
                (editor, None)
            }
        };
        std::thread::spawn(move || read(editor, file, &asked, &sender));
        Self {
            ask,
            typed,
            stop: Some(stop),
            printer,
        }
    }

    /// The next line, with `topic` in its prompt. Cancel-safe once it was asked for.
    pub async fn line(&mut self, topic: String) -> Typed {
        let prompt = TopicPrompt(topic);
        if self.ask.send(prompt).is_err() {
            return Typed::End;
        }
        self.typed.recv().await.unwrap_or(Typed::End)
    }

    /// Gives the terminal back while a line is being typed.
    pub async fn stop(&mut self) {
        if let Some(stop) = &self.stop {
            stop.store(true, Ordering::Relaxed);
            self.typed.recv().await;
        }
    }

    /// Prints lines above the one that is typed.
    pub fn printer(&self) -> SyncSender<String> {
        self.printer.clone()
    }
}

fn reedline(completer: LineCompleter, has_colours: bool) -> Reedline {
    let mut keys = default_emacs_keybindings();
    let tab = vec![
        ReedlineEvent::Menu(MENU.to_owned()),
        ReedlineEvent::MenuNext,
    ];
    keys.add_binding(
        KeyModifiers::NONE,
        KeyCode::Tab,
        ReedlineEvent::UntilFound(tab),
    );
    let menu = ReedlineMenu::EngineCompleter(Box::new(ColumnarMenu::default().with_name(MENU)));
    let editor = Reedline::create()
        .with_completer(Box::new(completer))
        .with_menu(menu)
        .with_quick_completions(true)
        .with_partial_completions(true)
        .with_edit_mode(Box::new(Emacs::new(keys)))
        .with_history_exclusion_prefix(Some(" ".to_owned()))
        .with_ansi_colors(has_colours)
        .use_bracketed_paste(true);
    // Without colours a hint would look like what was typed.
    if has_colours {
        editor.with_hinter(Box::new(DefaultHinter::default()))
    } else {
        editor
    }
}

fn read(
    mut editor: Reedline,
    mut file: Option<HistoryFile>,
    asked: &sync_mpsc::Receiver<TopicPrompt>,
    typed: &mpsc::Sender<Typed>,
) {
    while let Ok(prompt) = asked.recv() {
        let line = line_of(editor.read_line(&prompt));
        if let (Some(file), Typed::Line(line)) = (&mut file, &line) {
            // A line that cannot be remembered was still typed.
            let _ = file.add(line);
        }
        let is_last = line == Typed::End;
        if typed.blocking_send(line).is_err() || is_last {
            return;
        }
    }
}

/// Without an editor: the terminal gives whole lines.
fn read_plainly(asked: &sync_mpsc::Receiver<TopicPrompt>, typed: &mpsc::Sender<Typed>) {
    while let Ok(prompt) = asked.recv() {
        let mut out = io::stdout();
        // A terminal that takes nothing is gone, which reading notices.
        let _ = write!(out, "{}> ", prompt.render_prompt_left()).and_then(|()| out.flush());
        let mut line = String::new();
        let line = match io::stdin().read_line(&mut line) {
            Ok(1..) => Typed::Line(line.trim_end_matches(['\r', '\n']).to_owned()),
            Ok(0) | Err(_) => Typed::End,
        };
        let is_last = line == Typed::End;
        if typed.blocking_send(line).is_err() || is_last {
            return;
        }
    }
}

fn print_plainly(messages: &sync_mpsc::Receiver<String>) {
    while let Ok(message) = messages.recv() {
        // A terminal that takes nothing is gone: reading notices that.
        let _ = writeln!(io::stdout(), "{message}");
    }
}

fn line_of(signal: io::Result<Signal>) -> Typed {
    match signal {
        Ok(Signal::Success(line)) => Typed::Line(line),
        Ok(Signal::CtrlC(_)) => Typed::Interrupt,
        // Ctrl-D, an end that was asked for, or the terminal is gone.
        Ok(_) | Err(_) => Typed::End,
    }
}

/// `#lobby> `
struct TopicPrompt(String);

impl Prompt for TopicPrompt {
    fn render_prompt_left(&self) -> Cow<'_, str> {
        Cow::Borrowed(&self.0)
    }

    fn render_prompt_right(&self) -> Cow<'_, str> {
        Cow::Borrowed("")
    }

    fn render_prompt_indicator(&self, _mode: PromptEditMode) -> Cow<'_, str> {
        Cow::Borrowed("> ")
    }

    fn render_prompt_multiline_indicator(&self) -> Cow<'_, str> {
        Cow::Borrowed("  ")
    }

    fn render_prompt_history_search_indicator(&self, search: PromptHistorySearch) -> Cow<'_, str> {
        Cow::Owned(say!(
            "(search: {term}) ",
            "（検索: {term}）",
            term = search.term
        ))
    }
}
