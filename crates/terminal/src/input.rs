//! What comes from standard input that is no terminal, and from files: lines of text, or all of it.
//!
//! Owns where a line ends (LF, CRLF, and the CR of old Macs) and the errors for input that is no text.
//! `kukuri_domain::encoding` decides what counts as text.

use std::{
    io::{self, BufRead, IsTerminal as _},
    path::Path,
};

use kukuri_application::catalogue::Words;
pub use kukuri_application::{catalogue::failure::not_text_in, client::parse_time};
use kukuri_domain::{
    encoding::{self, NotText},
    words,
};
use kukuri_node::Failure;
use tokio::sync::mpsc;

use crate::{console, language::say, render, screen::Typed};

/// Lines that were read and wait to be taken; a fast writer waits for the disk.
const LINES_CAPACITY: usize = 64;

/// Bytes of a line that are kept. It is more than a post or a value can have, so that a longer line
/// is refused as a whole and never cut.
const LINE_BYTES_MAX: usize = 256 * 1024;

/// Reads on a thread of its own, which sleeps in the system and may end only with the process.
pub fn read_lines() -> mpsc::Receiver<Typed> {
    let (sender, receiver) = mpsc::channel(LINES_CAPACITY);
    std::thread::spawn(move || {
        let mut lines = Lines::new(io::stdin().lock(), LINE_BYTES_MAX);
        loop {
            let typed = match lines.read_next() {
                Ok(Some(line)) => typed(&line),
                Ok(None) | Err(_) => Typed::End,
            };
            let is_last = match &typed {
                Typed::NotText { why, .. } => why.is_whole_input(),
                typed => *typed == Typed::End,
            };
            if sender.blocking_send(typed).is_err() || is_last {
                return;
            }
        }
    });
    receiver
}

fn typed(line: &Line) -> Typed {
    match line.text() {
        Ok(text) => Typed::Line(text.to_owned()),
        Err(why) => Typed::NotText {
            line: line.number,
            why,
        },
    }
}

/// The name of standard input in a message.
pub fn standard_input() -> Words {
    words!("standard input", "標準入力")
}

/// The name of a file in a message that may also speak of standard input.
pub fn file_name(path: &Path) -> Words {
    let path = path.display();
    words!("{path}", "「{path}」")
}

/// The message for an input that could not be read.
pub fn unreadable(name: &Words, error: &io::Error) -> Words {
    let Words { en, ja } = name;
    words!(
        "failed to read {en}: {error}",
        "{ja}を読み込めません: {error}"
    )
}

/// The error for a line of standard input that is no text. It speaks of the whole input where that
/// is in another encoding.
pub fn not_text(line: u64, why: NotText) -> Failure {
    let name = if why.is_whole_input() {
        standard_input()
    } else {
        words!("line {line} of standard input", "標準入力の {line} 行目")
    };
    not_text_in(&name, why)
}

/// Says that something was read from standard input although neither `-` nor a file asked for it: in
/// a loop over the lines of a file these were its other lines.
pub fn tell_of_unasked(bytes: usize, is_json: bool) {
    if io::stdin().is_terminal() {
        return;
    }
    let n = render::grouped(bytes as u64);
    let told = if is_json {
        serde_json::json!({ "read_from_stdin": { "bytes": bytes } }).to_string()
    } else {
        say!(
            "kukuri has read {n} bytes from standard input; if you meant this, add - to the command",
            "標準入力から {n} バイトを読みました。そのつもりなら、コマンドに - を付けてください",
            n = n
        )
    };
    console::aside(&told);
}

/// The lines of an input, whichever system wrote it.
pub struct Lines<R> {
    from: R,
    bytes_max: usize,
    number: u64,
    /// Whether the last line ended with CR, which an LF may follow.
    is_after_cr: bool,
}

/// A line without its end.
#[derive(Debug)]
pub struct Line {
    /// Counts from 1.
    pub number: u64,
    /// What it holds, or the beginning of that.
    pub bytes: Vec<u8>,
    /// Whether it was longer than what is kept.
    pub is_cut: bool,
}

impl Line {
    /// Its text, without a byte-order mark: files that were joined have one at the beginning of each.
    ///
    /// # Errors
    /// [`NotText`]; the first line shows whether the whole input is in another encoding.
    pub fn text(&self) -> Result<&str, NotText> {
        match self.number {
            1 => encoding::text_of(&self.bytes),
            _ => encoding::line_of(&self.bytes),
        }
    }
}

impl<R: BufRead> Lines<R> {
    /// Of each line `bytes_max` bytes are kept.
    pub fn new(from: R, bytes_max: usize) -> Self {
        Self {
            from,
            bytes_max,
            number: 0,
            is_after_cr: false,
        }
    }

    /// The next line; `None` after the last.
    ///
    /// # Errors
    /// That of the input.
    pub fn read_next(&mut self) -> io::Result<Option<Line>> {
        let mut line = Line {
            number: self.number + 1,
            bytes: Vec::new(),
            is_cut: false,
        };
        loop {
            let bytes = match self.from.fill_buf() {
                Err(error) if error.kind() == io::ErrorKind::Interrupted => continue,
                filled => filled?,
            };
            if bytes.is_empty() {
                return Ok((self.number == line.number).then_some(line));
            }
            if std::mem::take(&mut self.is_after_cr) && bytes[0] == b'\n' {
                self.from.consume(1);
                continue;
            }
            self.number = line.number;
            let end = bytes.iter().position(|byte| matches!(byte, b'\n' | b'\r'));
            self.is_after_cr = end.is_some_and(|at| bytes[at] == b'\r');
            let piece = &bytes[..end.unwrap_or(bytes.len())];
            let kept = piece.len().min(self.bytes_max - line.bytes.len());
            line.is_cut |= kept < piece.len();
            line.bytes.extend_from_slice(&piece[..kept]);
            let used = piece.len() + usize::from(end.is_some());
            self.from.consume(used);
            if end.is_some() {
                return Ok(Some(line));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::io::Read;

    use super::*;

    fn typed_of(bytes: &[u8]) -> Vec<Typed> {
        let from = io::BufReader::with_capacity(7, bytes);
        let mut lines = Lines::new(from, LINE_BYTES_MAX);
        let lines = std::iter::from_fn(|| lines.read_next().expect("memory can be read"));
        lines.map(|line| typed(&line)).collect()
    }

    fn line(text: &str) -> Typed {
        Typed::Line(text.to_owned())
    }

    fn not_text(line: u64, why: NotText) -> Typed {
        Typed::NotText { line, why }
    }

    #[test]
    fn each_line_is_one_whether_or_not_the_last_one_ends() {
        let lines = ["one", "", "two", "three"].map(line);
        for text in [
            "one\r\n\ntwo\nthree",
            "one\n\ntwo\nthree\n",
            "one\r\rtwo\rthree\r",
            "one\r\n\r\ntwo\r\nthree\r\n",
            "\u{FEFF}one\n\n\u{FEFF}two\nthree",
        ] {
            assert_eq!(typed_of(text.as_bytes()), lines, "{text:?}");
        }
        assert!(typed_of(b"").is_empty());
        assert_eq!(typed_of(b"\n"), [line("")]);
    }

    #[test]
    fn a_line_is_there_before_the_next_one_begins() {
        /// Whose end is never reached.
        struct Open(&'static [u8]);
        impl Read for Open {
            fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
                assert!(!self.0.is_empty(), "more was read than the line");
                self.0.read(into)
            }
        }
        let mut lines = Lines::new(io::BufReader::new(Open(b"one\r")), LINE_BYTES_MAX);
        let one = lines.read_next().expect("it can be read").expect("a line");
        assert_eq!(one.text(), Ok("one"));
    }

    #[test]
    fn a_line_that_is_no_text_is_named_and_the_next_one_is_read() {
        assert_eq!(
            typed_of(b"\xe7\x8c\xab\nab\xffc\n\0d\ne"),
            [
                line("猫"),
                not_text(2, NotText::NotUtf8 { byte: 2 }),
                not_text(3, NotText::Zero { byte: 0 }),
                line("e")
            ]
        );
    }

    #[test]
    fn utf16_is_known_by_its_first_line() {
        for text in ["\u{FEFF}hello\r\n", "hello\r\n"] {
            for number in [u16::to_le_bytes, u16::to_be_bytes] {
                let bytes: Vec<u8> = text.encode_utf16().flat_map(number).collect();
                let first = typed_of(&bytes).swap_remove(0);
                assert_eq!(first, not_text(1, NotText::Encoding("UTF-16")));
            }
        }
    }

    #[test]
    fn an_endless_line_is_not_kept_and_the_next_one_is_read() {
        let mut bytes = vec![b'x'; 2 * LINE_BYTES_MAX];
        bytes.extend_from_slice(b"\nnext\n");
        let kept = "x".repeat(LINE_BYTES_MAX);
        assert_eq!(typed_of(&bytes), [line(&kept), line("next")]);
    }
}
