//! What comes from standard input that is no terminal, and from files: lines of text, or all of it.
//!
//! Owns where a line ends (LF, CRLF, and the CR of old Macs). `kukuri_domain::encoding` decides what counts as text.

use std::{
    io::{self, BufRead, IsTerminal as _},
    path::Path,
};

use kukuri_application::catalogue::Words;
pub use kukuri_application::{catalogue::failure::not_text_in, client::parse_time};
use kukuri_domain::{
    encoding::{Decoder, MARK, NotText},
    words,
};
use kukuri_node::Failure;
use tokio::sync::mpsc;

use crate::{console, language::say, render, screen::Typed};

/// The most lines that are read ahead. A fast writer then has to wait for the disk.
const LINES_CAPACITY: usize = 64;

/// Bytes of a line that are kept. It is more than a post or a value can have, so that a longer line
/// is refused as a whole and never cut.
const LINE_BYTES_MAX: usize = 256 * 1024;

/// Reads standard input on a thread of its own. The thread blocks in the system, and may end only
/// with the process.
pub fn read_lines() -> mpsc::Receiver<Typed> {
    let (sender, receiver) = mpsc::channel(LINES_CAPACITY);
    std::thread::spawn(move || {
        let send = |typed| sender.blocking_send(typed).is_ok();
        // A read error counts as the end of the input.
        let _ = split_lines(io::stdin().lock(), send);
        send(Typed::End);
    });
    receiver
}

/// Hands each line to `take` as soon as it has ended, until `take` returns `false`.
fn split_lines(mut from: impl BufRead, mut take: impl FnMut(Typed) -> bool) -> io::Result<()> {
    let mut decoder = Decoder::default();
    let mut line = String::new();
    let mut number = 1;
    let mut is_after_cr = false;
    loop {
        let bytes = match from.fill_buf() {
            Err(error) if error.kind() == io::ErrorKind::Interrupted => continue,
            filled => filled?,
        };
        let read = bytes.len();
        let mut text = String::new();
        decoder.decode(bytes, &mut text);
        from.consume(read);
        for c in text.chars() {
            match c {
                '\n' if is_after_cr => {}
                '\n' | '\r' => {
                    if !take(typed(&line, number)) {
                        return Ok(());
                    }
                    line.clear();
                    number += 1;
                }
                c if line.len() < LINE_BYTES_MAX => line.push(c),
                _ => {}
            }
            is_after_cr = c == '\r';
        }
        if read == 0 {
            if !line.is_empty() {
                take(typed(&line, number));
            }
            return Ok(());
        }
    }
}

fn typed(line: &str, number: u64) -> Typed {
    if line.contains('\0') {
        return Typed::NotText(NotText { line: number });
    }
    // Files that were joined have a byte-order mark at the beginning of each.
    Typed::Line(line.trim_start_matches(MARK).to_owned())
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

/// The error for standard input that is no text.
pub fn not_text(why: NotText) -> Failure {
    not_text_in(&standard_input(), why)
}

/// Warns that standard input was read although neither `-` nor a file asked for it. In a shell loop
/// over the lines of a file, this has consumed the remaining lines.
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

#[cfg(test)]
mod tests {
    use std::io::Read;

    use super::*;

    fn typed_of(bytes: &[u8]) -> Vec<Typed> {
        let mut lines = Vec::new();
        let take = |line| {
            lines.push(line);
            true
        };
        split_lines(io::BufReader::with_capacity(7, bytes), take).expect("memory can be read");
        lines
    }

    fn line(text: &str) -> Typed {
        Typed::Line(text.to_owned())
    }

    fn not_text(line: u64) -> Typed {
        Typed::NotText(NotText { line })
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
        let mut first = None;
        let take = |line| {
            first = Some(line);
            false
        };
        split_lines(io::BufReader::new(Open(b"a\r")), take).expect("it can be read");
        assert_eq!(first, Some(line("a")));
    }

    #[test]
    fn a_line_that_is_no_text_is_named_and_the_next_one_is_read() {
        assert_eq!(
            typed_of(b"\xe7\x8c\xab\nab\xe9\n\0d\ne\ncaf\xe9"),
            [line("猫"), not_text(2), not_text(3), line("e"), not_text(5)]
        );
    }

    #[test]
    fn utf16_is_read_by_its_mark() {
        for number in [u16::to_le_bytes, u16::to_be_bytes] {
            // Each of these characters has the byte of a line feed in it.
            let bytes = Vec::from_iter("\u{FEFF}《上😊\r\nb".encode_utf16().flat_map(number));
            assert_eq!(typed_of(&bytes), [line("《上😊"), line("b")]);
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
