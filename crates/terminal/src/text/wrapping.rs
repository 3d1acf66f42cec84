//! Safe text in rows of a given width.
//!
//! Owns where a line may break: between words, and between wide characters unless one of them is a
//! mark that belongs to its neighbour. Must never lose a character other than the blanks at a break.

use unicode_segmentation::UnicodeSegmentation as _;

use super::grapheme_width;

/// Marks that must not begin a row, because they belong to the character before them.
const ENDING: &str = "、。，．・：；？！」』）】〉》〕］｝〟’”ーゝゞ々〻…‥～〜%％°!?,.:;)]}\
    ぁぃぅぇぉっゃゅょゎゕゖァィゥェォッャュョヮヵヶㇰㇱㇲㇳㇴㇵㇶㇷㇸㇹㇺㇻㇼㇽㇾㇿ";

/// Marks that do not end a row: they belong to what follows them.
const BEGINNING: &str = "「『（【〈《〔［｛〝‘“([{";

/// The line in rows: the first has room for `first` columns, the others for `room`. A word without
/// enough room in a row of its own is split. The first row is empty if not even a word fits there.
pub fn wrapped(line: &str, first: usize, room: usize) -> Vec<String> {
    let mut rows = Rows {
        done: Vec::new(),
        row: String::new(),
        used: 0,
        left: first,
        room: room.max(1),
    };
    for (blanks, word) in pieces(line) {
        rows.add(blanks, word);
    }
    rows.done.push(rows.row);
    rows.done
}

struct Rows {
    done: Vec<String>,
    row: String,
    used: usize,
    /// Columns of this row.
    left: usize,
    /// Columns of the next ones.
    room: usize,
}

impl Rows {
    fn add(&mut self, blanks: &str, word: &str) {
        let gap = columns(blanks);
        let width = columns(word);
        if self.used + gap + width <= self.left {
            self.row.push_str(blanks);
            self.row.push_str(word);
            self.used += gap + width;
            return;
        }
        let is_new = self.row.is_empty() && self.left >= self.room;
        if !is_new {
            self.next();
        }
        if width <= self.room {
            self.row.push_str(word);
            self.used += width;
            return;
        }
        for grapheme in word.graphemes(true) {
            let width = columns(grapheme);
            if self.used > 0 && self.used + width > self.left {
                self.next();
            }
            self.row.push_str(grapheme);
            self.used += width;
        }
    }

    fn next(&mut self) {
        self.done.push(std::mem::take(&mut self.row));
        self.used = 0;
        self.left = self.room;
    }
}

/// Splits a line into unbreakable pieces, each with the white space before it.
fn pieces(line: &str) -> Vec<(&str, &str)> {
    let mut pieces = Vec::new();
    // Where the blanks, the word and the last grapheme begin.
    let mut blanks = 0;
    let mut word = 0;
    let mut last = "";
    for (at, grapheme) in line.grapheme_indices(true) {
        let is_blank = grapheme.chars().all(char::is_whitespace);
        let was_blank = last.chars().all(char::is_whitespace);
        if !was_blank && (is_blank || may_break(last, grapheme)) {
            pieces.push((&line[blanks..word], &line[word..at]));
            (blanks, word) = (at, at);
        }
        if !is_blank && was_blank {
            word = at;
        }
        last = grapheme;
    }
    if last.chars().all(char::is_whitespace) {
        // Blanks at the end need no row.
        return pieces;
    }
    pieces.push((&line[blanks..word], &line[word..]));
    pieces
}

/// Whether a row may end between two graphemes without a blank between them.
fn may_break(before: &str, after: &str) -> bool {
    let is_wide = |grapheme| columns(grapheme) > 1;
    let is_one_of = |grapheme: &str, marks: &str| {
        let mut chars = grapheme.chars();
        chars.next().is_some_and(|c| marks.contains(c))
    };
    (is_wide(before) || is_wide(after))
        && !is_one_of(after, ENDING)
        && !is_one_of(before, BEGINNING)
}

/// Columns of a piece of text; noncharacters, which stand for emphasis, take none.
fn columns(text: &str) -> usize {
    let graphemes = text.graphemes(true);
    let seen = graphemes.filter(|grapheme| !grapheme.starts_with(['\u{fdd0}', '\u{fdd1}']));
    seen.map(grapheme_width).sum()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn check(line: &str, first: usize, room: usize, rows: &[&str]) {
        assert_eq!(wrapped(line, first, room), rows, "{line:?}");
    }

    #[test]
    fn a_row_ends_between_words() {
        check(
            "the weave pattern works",
            12,
            12,
            &["the weave", "pattern", "works"],
        );
        check("the weave", 9, 9, &["the weave"]);
        check("", 9, 9, &[""]);
        check("a  b   c  ", 4, 4, &["a  b", "c"]);
        // As code is written.
        check("    if x then", 8, 8, &["    if x", "then"]);
    }

    #[test]
    fn the_first_row_may_have_less_room() {
        check("the weave pattern", 5, 13, &["the", "weave pattern"]);
        check("weave pattern", 3, 13, &["", "weave pattern"]);
        check("weave", 0, 13, &["", "weave"]);
    }

    #[test]
    fn a_word_without_room_is_split() {
        check(
            "see 0123456789abc now",
            5,
            5,
            &["see", "01234", "56789", "abc", "now"],
        );
        check("👩‍👩‍👧👩‍👩‍👧x", 1, 1, &["👩‍👩‍👧", "👩‍👩‍👧", "x"]);
    }

    #[test]
    fn japanese_breaks_between_characters_but_not_before_a_mark() {
        check(
            "明日もう一度試します",
            8,
            8,
            &["明日もう", "一度試し", "ます"],
        );
        check("明日です。次", 8, 8, &["明日で", "す。次"]);
        check("彼は「はい」と", 6, 6, &["彼は", "「は", "い」と"]);
        check("今日は lobby で", 8, 8, &["今日は", "lobby で"]);
    }

    proptest! {
        #[test]
        fn no_row_is_too_wide_and_no_letter_is_lost(
            line in "[a-z 明。「é👍]{0,60}",
            first in 0_usize..30,
            room in 2_usize..30,
        ) {
            let rows = wrapped(&line, first, room);
            for (at, row) in rows.iter().enumerate() {
                let most = if at == 0 { first.max(2) } else { room };
                prop_assert!(columns(row) <= most, "{rows:?}");
            }
            let letters = |text: &str| text.split_whitespace().collect::<String>();
            prop_assert_eq!(letters(&rows.concat()), letters(&line));
        }
    }
}
