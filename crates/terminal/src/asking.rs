//! Questions to the person at the terminal.
//!
//! Must never ask where nobody can answer, and never show a secret that is typed.

mod paste;

use std::{
    fs::File,
    io::{self, IsTerminal as _, Write as _},
};

use kukuri_domain::words;
use kukuri_node::{Code, Failure};
use zeroize::Zeroizing;

use crate::screen;

pub use paste::read_pasted;

/// Returns whether a person is at the terminal, so that questions can be asked.
pub fn has_terminal() -> bool {
    io::stdin().is_terminal() && io::stderr().is_terminal()
}

/// Takes standard input as a stream of data. If the user is at a terminal, that becomes the new
/// standard input, so that questions still work.
///
/// # Errors
/// The system's error.
#[cfg(unix)]
pub fn take_standard_input() -> io::Result<File> {
    let data = rustix::stdio::stdin().try_clone_to_owned()?;
    // Without a controlling terminal nobody is asked.
    if let (true, Ok(terminal)) = (io::stderr().is_terminal(), File::open("/dev/tty")) {
        rustix::stdio::dup2_stdin(terminal)?;
    }
    Ok(data.into())
}

/// Takes standard input as a stream of data.
///
/// # Errors
/// The system's error.
#[cfg(windows)]
pub fn take_standard_input() -> io::Result<File> {
    let data = std::os::windows::io::AsHandle::as_handle(&io::stdin()).try_clone_to_owned()?;
    if io::stderr().is_terminal() {
        kukuri_node::platform::read_from_console()?;
    }
    Ok(data.into())
}

/// Asks a question on the terminal. The end of input counts as an empty answer.
pub async fn ask(question: String) -> Result<String, Failure> {
    Ok(read_answer(question).await?.trim().to_owned())
}

/// Asks a question to which Enter alone says yes. The end of input says no.
pub async fn ask_with_yes(question: String) -> Result<bool, Failure> {
    let line = read_answer(question).await?;
    Ok(is_yes(line.trim()) || line.trim().is_empty() && line.ends_with('\n'))
}

async fn read_answer(question: String) -> Result<String, Failure> {
    let asked = tokio::task::spawn_blocking(move || {
        eprint!("{question}");
        io::stderr().flush()?;
        let mut line = String::new();
        io::stdin().read_line(&mut line)?;
        Ok::<_, io::Error>(line)
    });
    let failed = |error: String| {
        Failure::new(
            Code::Unexpected,
            words!("failed to ask: {error}", "入力を受け取れません: {error}"),
        )
    };
    match asked.await {
        Ok(answer) => answer.map_err(|error| failed(error.to_string())),
        Err(panic) => Err(failed(panic.to_string())),
    }
}

/// Whether an answer agrees.
pub fn is_yes(answer: &str) -> bool {
    matches!(answer.to_lowercase().as_str(), "y" | "yes")
}

/// Asks for something secret; Ctrl-C is [`io::ErrorKind::Interrupted`].
pub fn read_hidden(prompt: &str) -> io::Result<Zeroizing<String>> {
    screen::read_hidden(prompt)?.ok_or_else(|| io::Error::from(io::ErrorKind::Interrupted))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_clear_yes_is_a_yes() {
        for yes in ["y", "Y", "yes", "YES"] {
            assert!(is_yes(yes), "{yes}");
        }
        for no in ["", "n", "no", "ye", "j", "maybe", "yes please"] {
            assert!(!is_yes(no), "{no}");
        }
    }
}
