//! The file of typed lines, which the arrow keys bring back in the next shell.
//!
//! Must never hold the text of a message, which would outlast its deletion or its timer there. The editor has a history
//! of its own in memory, which also brings such lines back until the shell ends.

use std::path::PathBuf;

use reedline::{FileBackedHistory, History as _, HistoryItem, SearchDirection, SearchQuery};

/// The number of lines that the file keeps.
const LINES_MAX: usize = 1_000;

/// The history on the disk.
pub(super) struct HistoryFile {
    file: FileBackedHistory,
    is_message: fn(&str) -> bool,
}

impl HistoryFile {
    /// Opens the file, and removes the messages that earlier versions have left in it. Also returns its lines as a
    /// history in memory.
    pub(super) fn open(
        path: PathBuf,
        is_message: fn(&str) -> bool,
    ) -> reedline::Result<(Self, FileBackedHistory)> {
        let mut file = FileBackedHistory::with_file(LINES_MAX, path)?;
        let items = file.search(SearchQuery::everything(SearchDirection::Forward, None))?;
        let (messages, kept): (Vec<_>, Vec<_>) = items
            .into_iter()
            .partition(|item| is_message(&item.command_line));
        if !messages.is_empty() {
            file.clear()?;
            for item in &kept {
                file.save(item.clone())?;
            }
            file.sync()?;
        }
        let mut memory = FileBackedHistory::new(LINES_MAX)?;
        for item in kept {
            memory.save(item)?;
        }
        Ok((Self { file, is_message }, memory))
    }

    /// Appends a line, unless it is a message or begins with a space.
    pub(super) fn add(&mut self, line: &str) -> reedline::Result<()> {
        if !line.starts_with(' ') && !(self.is_message)(line) {
            self.file.save(HistoryItem::from_command_line(line))?;
            self.file.sync()?;
        }
        Ok(())
    }
}
