//! Lays out long texts: it wraps them into rows, and shows only the first few.
//!
//! Must never cut a text without saying how to see the rest.

use kukuri_domain::TopicName;

use super::grouped;
use crate::{language::say, quoting::argument, text};

/// Rows of a long text that are shown.
const ROWS_SHOWN: usize = 10;

/// The most extra rows that are shown anyway, because a line about them would save no space.
const ROWS_SPARE: usize = 2;

/// The fewest columns that a text needs beside its author. With fewer, it goes below the author.
const TEXT_COLUMNS_MIN: usize = 24;

/// The narrowest terminal for which text is wrapped. On a narrower one, the terminal breaks the
/// rows.
const COLUMNS_MIN: usize = 16;

/// The indentation of a text that goes below its author.
const NARROW_INDENT: usize = 2;

/// The command that shows the rest of a long text.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Rest {
    /// By a command of the chat.
    Chat,
    /// By a command of the program, in this topic.
    Thread(TopicName),
}

/// The layout of posts on this output.
#[derive(Debug, Clone, Default)]
pub struct Layout {
    /// Whether rows end at words within the width of the terminal. Programs want whole lines.
    pub wraps: bool,
    /// The command that shows the rest of a long text, or `None` if texts are shown in full.
    pub rest: Option<Rest>,
}

/// The area that a text may fill.
#[derive(Debug, Clone, Copy)]
pub(super) struct TextArea {
    /// Column at which its further rows begin.
    pub below: usize,
    /// The columns that are already used in its first row.
    pub used: usize,
    /// Columns of the terminal.
    pub columns: usize,
}

/// A text in its rows.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Laid {
    /// The rows. The first one lacks the head that precedes it.
    pub text: String,
    /// The number of rows that were left out.
    pub left_out: usize,
}

impl Layout {
    /// Lays out the lines of a text.
    pub(super) fn laid(&self, lines: &[String], area: TextArea) -> Laid {
        let columns = area.columns;
        let wraps = self.wraps && columns >= COLUMNS_MIN;
        let is_narrow = wraps && columns < area.below + TEXT_COLUMNS_MIN;
        let below = if is_narrow { NARROW_INDENT } else { area.below };
        let mut rows: Vec<String> = Vec::new();
        for (at, line) in lines.iter().enumerate() {
            let room = columns.saturating_sub(below);
            let first = match at {
                0 if is_narrow => 0,
                0 => columns.saturating_sub(area.used),
                _ => room,
            };
            if wraps {
                rows.extend(text::wrapped(line, first, room))
            } else {
                rows.push(line.clone())
            }
        }
        let most = match self.rest {
            Some(_) if rows.len() > ROWS_SHOWN + ROWS_SPARE => ROWS_SHOWN,
            _ => rows.len(),
        };
        let left_out = rows.len() - most;
        rows.truncate(most);
        let gap = format!("\n{}", " ".repeat(below));
        Laid {
            text: rows.join(&gap),
            left_out,
        }
    }

    /// The column in which the details of a post begin. It differs from the column of the text.
    pub(super) fn details_at(&self, beside: usize, columns: usize) -> usize {
        let is_narrow = self.wraps && columns < beside + TEXT_COLUMNS_MIN;
        if is_narrow { 0 } else { beside }
    }

    /// A line of the program in its rows.
    pub(super) fn rows(&self, line: &str, room: usize) -> Vec<String> {
        if self.wraps && room >= COLUMNS_MIN {
            text::wrapped(line, room, room)
        } else {
            vec![line.to_owned()]
        }
    }

    /// Lines of the program, the rows of each indented below its first.
    pub fn remark(&self, lines: &str, columns: usize) -> String {
        if !self.wraps || columns < TEXT_COLUMNS_MIN {
            return lines.to_owned();
        }
        let room = columns.saturating_sub(NARROW_INDENT);
        let gap = format!("\n{}", " ".repeat(NARROW_INDENT));
        let rows = lines
            .lines()
            .map(|line| text::wrapped(line, columns, room).join(&gap));
        rows.collect::<Vec<_>>().join("\n")
    }

    /// The line below a text that was cut: how much is left out, and how to see it.
    pub(super) fn rest_of(&self, id: &str, left_out: usize) -> String {
        let n = grouped(left_out as u64);
        match &self.rest {
            Some(Rest::Thread(topic)) => say!(
                "… {n} more lines: kukuri thread {topic} {id}",
                "… 続き {n} 行: kukuri thread {topic} {id}",
                n = n,
                topic = argument(topic),
                id = id
            ),
            Some(Rest::Chat) | None => say!(
                "… {n} more lines: /show {id}",
                "… 続き {n} 行: /show {id}",
                n = n,
                id = id
            ),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn laid(layout: &Layout, text: &str, columns: usize) -> Laid {
        let lines = text::lines(text);
        let area = TextArea {
            below: 10,
            used: 10,
            columns,
        };
        layout.laid(&lines, area)
    }

    #[test]
    fn a_text_goes_on_below_itself() {
        let wraps = Layout {
            wraps: true,
            rest: None,
        };
        let text = "the weave pattern works with eight strands";
        let beside = "the weave pattern works\n          with eight strands";
        assert_eq!(laid(&wraps, text, 36).text, beside);
        // Without room beside its author it stands below them.
        let below = "\n  the weave pattern works with\n  eight strands";
        assert_eq!(laid(&wraps, text, 32).text, below);
        // Programs get the line as it is.
        assert_eq!(laid(&Layout::default(), text, 20).text, text);
    }

    #[test]
    fn a_long_text_shows_its_begin_and_how_to_see_the_rest() {
        let long: Vec<String> = (1..=700).map(|n| n.to_string()).collect();
        let mut layout = Layout {
            wraps: true,
            rest: Some(Rest::Chat),
        };
        let shown = laid(&layout, &long.join("\n"), 80);
        assert_eq!((shown.text.lines().count(), shown.left_out), (10, 690));
        assert_eq!(layout.rest_of("3fa2", 690), "… 690 more lines: /show 3fa2");
        let lobby: TopicName = "lobby".parse().expect("a name");
        layout.rest = Some(Rest::Thread(lobby));
        let rest = layout.rest_of("3fa2bb01", 1_690);
        assert_eq!(rest, "… 1,690 more lines: kukuri thread lobby 3fa2bb01");
        // Two lines are not worth one about them.
        assert_eq!(laid(&layout, &long[..12].join("\n"), 80).left_out, 0);
        layout.rest = None;
        assert_eq!(laid(&layout, &long.join("\n"), 80).left_out, 0);
    }
}
