//! Running a program whose last lines are wanted again: a log of continuous integration is long,
//! and often only its end can be read.

use std::collections::VecDeque;
use std::fmt;
use std::io::{self, BufRead as _, BufReader, PipeReader, Write};
use std::path::Path;
use std::process::{Command, ExitStatus};
use std::sync::mpsc::{self, Sender};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::Context as _;

use crate::progress::Progress;

/// How many lines are kept: enough for all failures of a run of tests.
const KEPT_LINES: usize = 20_000;

/// How long output may still arrive after the program has ended. A program that it left behind may
/// hold the pipe for ever.
const LAST_OUTPUT: Duration = Duration::from_secs(2);

/// A program that ended without success.
#[derive(Debug)]
pub struct Unsuccessful {
    program: String,
    status: ExitStatus,
    lines: Vec<String>,
}

impl Unsuccessful {
    /// The end of what it printed.
    pub fn lines(&self) -> &[String] {
        &self.lines
    }
}

impl fmt::Display for Unsuccessful {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Each system words a status in its own way.
        match self.status.code() {
            Some(code) => write!(f, "{} ended with exit code {code}", self.program),
            None => write!(f, "{} ended with {}", self.program, self.status),
        }
    }
}

impl std::error::Error for Unsuccessful {}

/// Runs a program, writes what it prints to `out` with less of its progress, and returns its last lines.
///
/// # Errors
///
/// When it cannot be started; [`Unsuccessful`] when it ends without success.
pub fn run(mut command: Command, out: impl Write + Send + 'static) -> anyhow::Result<Vec<String>> {
    let (reader, writer) = io::pipe()?;
    command.stdout(writer.try_clone()?).stderr(writer);
    let name = command.get_program().to_owned();
    let mut child = command
        .spawn()
        .with_context(|| format!("failed to start {}", name.display()))?;
    // It holds the pipe open.
    drop(command);
    let lines = Arc::new(Mutex::new(VecDeque::new()));
    let (at_end, end) = mpsc::channel();
    let kept = Arc::clone(&lines);
    thread::spawn(move || pass_on(reader, out, &kept, &at_end));
    let status = child.wait()?;
    // Too late is no failure: the last lines are then fewer.
    let _ = end.recv_timeout(LAST_OUTPUT);
    let lines = std::mem::take(&mut *lines.lock().unwrap_or_else(PoisonError::into_inner)).into();
    if status.success() {
        return Ok(lines);
    }
    let program = Path::new(&name)
        .file_name()
        .unwrap_or(&name)
        .display()
        .to_string();
    Err(Unsuccessful {
        program,
        status,
        lines,
    }
    .into())
}

/// A line without the sequences that colour it.
fn plain(line: &str) -> String {
    let mut parts = line.split('\x1b');
    let first = parts.next().unwrap_or_default();
    let rest = parts.map(|part| {
        part.split_once(|c: char| c.is_ascii_alphabetic())
            .map_or("", |(_, text)| text)
    });
    std::iter::once(first).chain(rest).collect()
}

/// Prints the lines that [`Progress`] lets through, and keeps the last ones of all.
fn pass_on(
    reader: PipeReader,
    mut out: impl Write,
    kept: &Mutex<VecDeque<String>>,
    at_end: &Sender<()>,
) {
    let mut reader = BufReader::new(reader);
    let mut line = Vec::new();
    let mut progress = Progress::default();
    while matches!(reader.read_until(b'\n', &mut line), Ok(1..)) {
        let text = plain(String::from_utf8_lossy(&line).trim_end());
        if progress.should_print(&text, Instant::now()) {
            // An output that is gone has nobody to read this.
            let _ = out.write_all(&line);
        }
        let mut kept = kept.lock().unwrap_or_else(PoisonError::into_inner);
        if kept.len() == KEPT_LINES {
            kept.pop_front();
        }
        kept.push_back(text);
        line.clear();
    }
    // `run` may have stopped waiting.
    let _ = at_end.send(());
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shell(script: &str) -> anyhow::Result<Vec<String>> {
        let mut command = Command::new("sh");
        command.args(["-c", script]);
        run(command, io::sink())
    }

    #[test]
    fn a_failure_has_the_end_of_both_outputs() {
        let script = r"seq 30000; printf '\033[31mthe reason\033[0m' >&2; exit 3";
        let error = shell(script).expect_err("it fails");
        assert_eq!(error.to_string(), "sh ended with exit code 3");
        let failed: &Unsuccessful = error.downcast_ref().expect("it ran");
        let lines = failed.lines();
        assert_eq!(lines.len(), KEPT_LINES);
        assert_eq!(lines[KEPT_LINES - 2..], ["30000", "the reason"]);
    }

    #[test]
    fn a_program_left_behind_does_not_hold_up_the_next() {
        let lines = shell("sleep 600 & echo $!").expect("it succeeds");
        shell(&format!("kill {}", lines[0])).expect("it was still running");
    }
}
