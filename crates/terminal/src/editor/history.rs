//! The file of typed lines, which the arrow keys bring back in the next shell.
//!
//! Must never hold the text of a message, which would outlast its deletion or its timer there. The editor has a history
//! of its own in memory, which also brings such lines back until the shell ends.

use std::{
    fs::File,
    io::{self, Write as _},
    path::PathBuf,
};

use kukuri_node::home::{read_if_present, replace_private};

/// The number of lines that the file keeps when a shell begins.
const LINES_MAX: usize = 1_000;

/// Stands in the file for a line end within a pasted command.
const LINE_END: &str = "<\\n>";

/// The history on the disk.
pub(super) struct HistoryFile {
    path: PathBuf,
    is_message: fn(&str) -> bool,
    last: Option<String>,
}

impl HistoryFile {
    /// Opens the file, and also returns its lines. It removes the oldest ones, and any message in it.
    pub(super) fn open(
        path: PathBuf,
        is_message: fn(&str) -> bool,
    ) -> io::Result<(Self, Vec<String>)> {
        let stored = read_if_present(&path)?.unwrap_or_default();
        let text = String::from_utf8_lossy(&stored);
        let mut lines = Vec::from_iter(text.lines().map(|line| line.replace(LINE_END, "\n")));
        lines.retain(|line| !is_message(line));
        lines.drain(..lines.len().saturating_sub(LINES_MAX));
        let kept = String::from_iter(lines.iter().map(|line| encode(line)));
        if stored.is_empty() || kept != text {
            replace_private(&path, kept.as_bytes())?;
        }
        let last = lines.last().cloned();
        Ok((
            Self {
                path,
                is_message,
                last,
            },
            lines,
        ))
    }

    /// Appends a line, unless it is empty, a repetition or a message, or begins with a space.
    pub(super) fn add(&mut self, line: &str) -> io::Result<()> {
        let is_repeated = self.last.as_deref() == Some(line);
        if line.is_empty() || is_repeated || line.starts_with(' ') || (self.is_message)(line) {
            return Ok(());
        }
        self.last = Some(line.to_owned());
        // Another shell may have replaced the file meanwhile.
        let mut file = File::options().append(true).open(&self.path)?;
        file.write_all(encode(line).as_bytes())
    }
}

fn encode(line: &str) -> String {
    line.replace('\n', LINE_END) + "\n"
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_next_shell_gets_the_newest_commands_whole_and_once() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let open = || HistoryFile::open(folder.path().join("history"), |_| false).expect("opened");
        let (mut file, lines) = open();
        assert!(lines.is_empty());
        for n in 0..LINES_MAX {
            file.add(&format!("get {n}")).expect("added");
        }
        for line in ["add a 'b\nc'", "add a 'b\nc'", "", " get hidden"] {
            file.add(line).expect("added");
        }
        let (_, lines) = open();
        assert_eq!(lines.len(), LINES_MAX);
        assert_eq!(lines[0], "get 1");
        assert_eq!(lines[LINES_MAX - 1], "add a 'b\nc'");
    }
}
