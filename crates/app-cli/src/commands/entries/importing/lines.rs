//! The lines of a file that is imported.
//!
//! Owns their form. Must never give any of them on if one is wrong.

use std::{
    collections::{BTreeMap, HashMap},
    io::{BufRead, Read as _},
    path::Path,
};

use data_encoding::BASE64;
use kukuri_application::{catalogue::Words, views::EntryView};
use kukuri_domain::{EntryKey, EntryValue, FileId, UnixMs, encoding::text_of, words};
use kukuri_node::{Code, Failure, client::EntryWrite};
use kukuri_terminal::{failure::in_one_line, files, input, language::say, render::bytes_of};
use serde::Deserialize;
use serde_json::Value;

use super::object;
use crate::commands::entries::{exporting, value::not_read};

/// Longest line: a value in which every character is escaped, with room for other fields.
const LINE_BYTES_MAX: usize = 1024 * 1024;

/// Wrong lines that are named.
const NAMED_MAX: usize = 10;

/// Times to live end at a full second; a write may be made this much after it was asked for and
/// still end at the same one.
const SLACK_MS: u64 = 999;

/// A line of the file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Line {
    pub(super) write: EntryWrite,
    /// In full seconds.
    expires_at: Option<UnixMs>,
    /// The file whose URL the value is.
    file: Option<NamedFile>,
    /// Where that file lies, once it is found.
    pub(super) path: Option<String>,
}

/// A file as an exported line names it.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
struct NamedFile {
    id: FileId,
    url: String,
    name: String,
}

impl Line {
    /// Looks for the line's file in the folder of an export. Its URL alone would lead nowhere.
    pub(super) fn find_file(&mut self, folder: Option<&Path>) -> Result<(), Failure> {
        let Some(file) = &self.file else {
            return Ok(());
        };
        let key = self.write.key.as_str().escape_debug();
        let failure = match folder.map(|folder| exporting::path_in(folder, file.id, &file.name)) {
            Some(path) if path.is_file() => {
                self.path = Some(files::path_for_node(&path)?);
                return Ok(());
            }
            Some(path) => {
                let path = path.display();
                Failure::new(
                    Code::NotFound,
                    words!(
                        "the file of '{key}' is not at {path}",
                        "'{key}' のファイルが {path} にありません"
                    ),
                )
            }
            None => Failure::new(
                Code::Usage,
                words!(
                    "'{key}' holds a file, and its line only names it",
                    "'{key}' の値はファイルですが、この行にはその名前しかありません"
                ),
            ),
        };
        Err(failure.detail(nothing_written()).hint(
            "give --files DIR to both kv export and kv import",
            "kv export と kv import の両方に --files DIR を付けてください",
        ))
    }

    /// Whether an entry holds the same, as long.
    pub(super) fn is_held_by(&self, entry: &EntryView) -> bool {
        let value = self.write.value.as_ref().map(EntryValue::as_bytes);
        let is_same_file = self
            .file
            .as_ref()
            .is_none_or(|file| entry.file.as_ref().is_some_and(|held| held.id == file.id));
        value == bytes_of(entry).as_deref() && is_same_file && self.expires_at == entry.expires_at
    }

    /// The write, made now; `None` if its time is over.
    pub(super) fn write_at(&self, now: UnixMs) -> Option<EntryWrite> {
        let mut write = self.write.clone();
        if let Some(end) = self.expires_at {
            let ttl_ms = end.0.checked_sub(now.0)?.checked_sub(SLACK_MS)?;
            write.ttl_ms = Some(ttl_ms);
        }
        Some(write)
    }
}

/// What is looked at of a line. Exported lines hold more, which does not matter here.
#[derive(Debug, Deserialize)]
struct Form {
    key: EntryKey,
    #[serde(default)]
    value: Option<String>,
    #[serde(default)]
    value_base64: Option<String>,
    #[serde(default)]
    expires_at: Option<String>,
    /// Anything: a user's own lines may have a field of this name.
    #[serde(default)]
    file: Value,
}

/// Reads and checks all lines, the items of a JSON array, or the fields of a plain object.
pub(super) fn read(
    mut from: impl BufRead,
    name: &Words,
) -> Result<BTreeMap<EntryKey, Line>, Failure> {
    let unread = |error| not_read(name, &error);
    let mut reading = Reading::default();
    let opening = opening_of(from.fill_buf().map_err(unread)?);
    let mut bytes = Vec::new();
    if matches!(opening, Some(b'[' | b'{')) {
        from.read_to_end(&mut bytes).map_err(unread)?;
    }
    // The lines below name the place of a byte that is no text.
    if opening == Some(b'{')
        && let Ok(text) = text_of(&bytes)
        && let Some(fields) = object::read(text).map_err(|error| not_an_object(name, &error))?
    {
        for ((key, value), number) in fields.into_iter().zip(1_u64..) {
            let location = say!("field {n}", "{n} 番目の項目", n = number);
            reading.take(location, line_of_field(key, value));
        }
        return reading.done(name);
    }
    if opening == Some(b'[') {
        let items: Vec<Value> = serde_json::from_str(text_in(&bytes, name)?).map_err(|error| {
            let Words { en, ja } = name;
            let message = words!(
                "{en} is not a JSON array: {error}",
                "{ja}は JSON の配列ではありません: {error}"
            );
            Failure::new(Code::Usage, message).detail(nothing_written())
        })?;
        for (item, number) in items.into_iter().zip(1_u64..) {
            let form = Form::deserialize(item).map_err(|error| error.to_string());
            let location = say!("item {n}", "{n} 番目の要素", n = number);
            reading.take(location, form.and_then(line_of));
        }
        return reading.done(name);
    }
    // After its end, a terminal would wait for another one.
    let rest = from.take(if bytes.is_empty() { u64::MAX } else { 0 });
    let mut lines = input::Lines::new(bytes.as_slice().chain(rest), LINE_BYTES_MAX);
    while let Some(line) = lines.read_next().map_err(unread)? {
        let location = say!("line {n}", "{n} 行目", n = line.number);
        if line.is_cut {
            let why = say!(
                "longer than {n} bytes",
                "{n} バイトを超えています",
                n = LINE_BYTES_MAX
            );
            reading.take(location, Err(why));
            continue;
        }
        match line.text() {
            Ok(text) if text.trim().is_empty() => {}
            Ok(text) => reading.take(location, parsed(text).and_then(line_of)),
            Err(why) if why.is_whole_input() => {
                return Err(input::not_text_in(name, why).detail(nothing_written()));
            }
            Err(why) => reading.take(location, Err(why.to_string())),
        }
    }
    reading.done(name)
}

fn nothing_written() -> String {
    say!("nothing was written", "何も書き込んでいません")
}

fn not_an_object(Words { en, ja }: &Words, error: &serde_json::Error) -> Failure {
    let message = words!(
        "{en} is not a JSON object: {error}",
        "{ja}は JSON のオブジェクトではありません: {error}"
    );
    Failure::new(Code::Usage, message).detail(nothing_written())
}

/// The first byte that is not blank.
fn opening_of(start: &[u8]) -> Option<u8> {
    let start = start.strip_prefix(b"\xEF\xBB\xBF").unwrap_or(start);
    start.trim_ascii_start().first().copied()
}

fn text_in<'a>(bytes: &'a [u8], name: &Words) -> Result<&'a str, Failure> {
    text_of(bytes).map_err(|why| input::not_text_in(name, why).detail(nothing_written()))
}

/// What was read so far.
#[derive(Debug, Default)]
struct Reading {
    lines: BTreeMap<EntryKey, Line>,
    locations: HashMap<EntryKey, String>,
    wrong: Vec<String>,
}

impl Reading {
    /// Takes a line, or why it is none.
    fn take(&mut self, location: String, line: Result<Line, String>) {
        let line = match line {
            Ok(line) => line,
            Err(why) => return self.wrong.push(format!("{location}: {why}")),
        };
        let key = line.write.key.clone();
        if let Some(first) = self.locations.get(&key) {
            let key = key.as_str().escape_debug();
            self.wrong.push(say!(
                "{location}: '{key}' is on {first} too",
                "{location}: '{key}' は {first}にもあります",
                location = location,
                key = key,
                first = first
            ));
        }
        self.locations.insert(key.clone(), location);
        self.lines.insert(key, line);
    }

    fn done(self, name: &Words) -> Result<BTreeMap<EntryKey, Line>, Failure> {
        let count = self.wrong.len();
        let Words { en, ja } = name;
        let message = match count {
            0 => return Ok(self.lines),
            1 => words!(
                "a line of {en} is wrong, nothing was written",
                "{ja}に誤った行があるため、何も書き込んでいません"
            ),
            n => words!(
                "{n} lines of {en} are wrong, nothing was written",
                "{ja}に誤った行が {n} 行あるため、何も書き込んでいません"
            ),
        };
        let mut failure = Failure::new(Code::Usage, message);
        for why in self.wrong.into_iter().take(NAMED_MAX) {
            failure = failure.detail(why);
        }
        if count > NAMED_MAX {
            failure = failure.detail(say!("and {n} more", "ほか {n} 件", n = count - NAMED_MAX));
        }
        Err(failure.hint(
            "each line is an object with 'key', and 'value' or 'value_base64'; \
             jq -c . FILE writes each object on a line",
            "一行は key と、value か value_base64 を持つオブジェクトです。\
             jq -c . FILE で一行に一つずつになります",
        ))
    }
}

fn parsed(line: &str) -> Result<Form, String> {
    serde_json::from_str(line).map_err(|error| {
        // Each line is read by itself: to the reader all are the first.
        error.to_string().replace(" at line 1 column", ", column")
    })
}

fn line_of_field(key: String, value: String) -> Result<Line, String> {
    line_of(Form {
        key: EntryKey::new(key).map_err(|error| in_one_line(&error.into()))?,
        value: Some(value),
        value_base64: None,
        expires_at: None,
        file: Value::Null,
    })
}

fn line_of(form: Form) -> Result<Line, String> {
    let file = NamedFile::deserialize(form.file).ok();
    let file = file.filter(|file| form.value.as_ref() == Some(&file.url));
    let bytes = match (form.value, form.value_base64) {
        (Some(_), Some(_)) => {
            return Err(say!(
                "both 'value' and 'value_base64'",
                "'value' と 'value_base64' の両方があります"
            ));
        }
        (None, None) => {
            return Err(say!(
                "neither 'value' nor 'value_base64'",
                "'value' も 'value_base64' もありません"
            ));
        }
        (Some(text), None) => text.into_bytes(),
        (None, Some(base64)) => {
            let bytes = BASE64.decode(base64.as_bytes());
            bytes.map_err(|error| {
                say!(
                    "'value_base64' is not base64: {error}",
                    "'value_base64' が Base64 ではありません: {error}",
                    error = error
                )
            })?
        }
    };
    let value = EntryValue::new(bytes).map_err(|error| in_one_line(&error.into()))?;
    let expires_at = match form.expires_at {
        None => None,
        Some(text) => {
            let at = input::parse_time(&text).ok_or_else(|| {
                say!(
                    "'expires_at' is not a time with its offset, such as 2026-11-21T09:20:00Z",
                    "'expires_at' が 2026-11-21T09:20:00Z のような時差付きの時刻ではありません"
                )
            })?;
            let ms = u64::try_from(at.timestamp_millis()).unwrap_or(0);
            Some(UnixMs(ms.div_ceil(1_000).saturating_mul(1_000)))
        }
    };
    Ok(Line {
        write: EntryWrite::new(form.key, Some(value)),
        expires_at,
        file,
        path: None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lines(text: &str) -> Result<BTreeMap<EntryKey, Line>, Failure> {
        read(text.as_bytes(), &words!("a file", "ファイル"))
    }

    #[test]
    fn lines_are_read_whatever_else_they_hold() {
        let read = lines(
            "{\"key\":\"a\",\"value\":\"1\",\"revision\":7,\"author\":{}}\n\n\
             {\"key\":\"b\",\"value_base64\":\"/wA=\",\"value\":null}\r\n\
             {\"key\":\"c\",\"value_base64\":\"aGk=\",\"expires_at\":\"2026-11-21T09:20:00.001Z\"}",
        );
        let read = read.expect("all are right");
        let shown: Vec<_> = read
            .values()
            .map(|line| (line.write.value.clone(), line.expires_at))
            .collect();
        let end = Some(UnixMs(1_795_252_801_000));
        assert_eq!(
            shown,
            [
                (Some(EntryValue::Text("1".into())), None),
                (Some(EntryValue::Bytes(vec![0xff, 0])), None),
                (Some(EntryValue::Text("hi".into())), end)
            ]
        );
    }

    #[test]
    fn the_usual_spellings_of_a_time_mean_the_same() {
        let end = |time: &str| {
            let line = format!(r#"{{"key":"a","value":"1","expires_at":"{time}"}}"#);
            let line = parsed(&line).and_then(line_of);
            line.map(|line| line.expires_at)
        };
        for time in [
            "2026-11-21T09:20:00+0000",
            "2026-11-21T09:20:00.000+0000",
            "2026-11-21t09:20:00z",
            "2026-11-21T18:20:00+09:00",
            "2026-11-21T03:50:00-0530",
            "2026-11-21 18:20:00+09",
            "2026-11-21 18:20:00 +0900 JST",
            "2026-11-21 09:20:00 +0000 UTC",
            "2026-11-21 18:20:00 GMT+0900",
            "2026-11-21 09:20:00 UTC",
            "2026-11-21T09:20:00,000000000+00:00",
            "2026-11-21T09:20Z",
            "20261121T092000Z",
            "Sat, 21 Nov 2026 09:20:00 GMT",
        ] {
            assert_eq!(end(time), Ok(Some(UnixMs(1_795_252_800_000))), "{time}");
        }
        for time in [
            "2026-11-21T09:20:00",
            "2026-11-21 09:20:00 CST",
            "2026-11-21",
        ] {
            assert!(end(time).is_err(), "{time}");
        }
    }

    #[test]
    fn a_file_counts_the_same_from_every_editor_and_as_an_array() {
        let text = "{\"key\":\"a\",\"value\":\"é\"}\n\n{\"key\":\"b\",\"value\":\"2\"}\n";
        let expected = lines(text).expect("all are right");
        assert_eq!(expected.len(), 2);
        for other in [
            format!("\u{FEFF}{text}"),
            text.replace('\n', "\r\n"),
            text.replace('\n', "\r"),
            text.trim_end().to_owned(),
            format!("[{}]", text.trim_end().replace("\n\n", ",\n  ")),
            format!(
                "\u{FEFF} \n[\r\n{}]\r\n",
                text.trim_end().replace("\n\n", ",")
            ),
        ] {
            assert_eq!(lines(&other).expect("the same"), expected, "{other:?}");
        }
        assert!(lines("[]").expect("an empty array").is_empty());
        let utf16: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
        let failure = read(&utf16[..], &words!("a file", "ファイル")).expect_err("it is refused");
        assert!(
            failure.message.contains("a file is UTF-16 text"),
            "{failure:?}"
        );
    }

    #[test]
    fn what_is_wrong_in_an_array_is_named() {
        let failure = lines(r#"[{"key":"a","value":"1"},{"key":"b"},{"key":"a","value":"1"}]"#);
        let named = failure.expect_err("two are wrong").details.join("\n");
        for part in ["item 2: neither", "item 3: 'a' is on item 1 too"] {
            assert!(named.contains(part), "{part}: {named}");
        }
        let failure = lines("[{\"key\":\"a\",\"value\":\"1\"},]").expect_err("a comma too many");
        assert!(failure.message.contains("not a JSON array"), "{failure:?}");
    }

    #[test]
    fn every_wrong_line_is_named() {
        let text = [
            r#"{"key":"a","value":"1"}"#,
            r#"{"key":"","value":"1"}"#,
            r#"{"key":"b"}"#,
            r#"{"key":"c","value":"1","value_base64":"MQ=="}"#,
            r#"{"key":"d","value_base64":"?"}"#,
            r#"{"key":"a","value":"2"}"#,
            r#"{"key":"e","value":"1","expires_at":"soon"}"#,
            "key = f",
            r#"{"value":"1"}"#,
            &format!(r#"{{"key":"g","value":"{}"}}"#, "x".repeat(65_537)),
        ]
        .join("\n");
        let failure = lines(&text).expect_err("most are wrong");
        assert_eq!(failure.code, Code::Usage);
        assert!(failure.message.starts_with("9 lines of a file are wrong"));
        let named = failure.details.join("\n");
        for part in [
            "line 2: a key has at least one character",
            "line 3: neither",
            "line 4: both",
            "line 5: 'value_base64' is not base64",
            "line 6: 'a' is on line 1 too",
            "line 7: 'expires_at' is not a time",
            "line 8: expected value, column 1",
            "line 9: missing field `key`",
            "line 10: a value has at most 65536 bytes",
        ] {
            assert!(named.contains(part), "{part}: {named}");
        }
    }

    #[test]
    fn a_time_to_live_ends_at_the_same_second_again() {
        let line = Line {
            write: EntryWrite::new(EntryKey::new("a").expect("a key"), None),
            expires_at: Some(UnixMs(10_000)),
            file: None,
            path: None,
        };
        let ttl = |now| line.write_at(UnixMs(now)).map(|write| write.ttl_ms);
        assert_eq!(ttl(1_000), Some(Some(8_001)));
        // Made up to a second later it ends at the tenth second still.
        let ttl_ms = ttl(1_000).flatten().expect("time is left");
        for late in [0, 500, 998] {
            let end = 1_000 + late + ttl_ms;
            assert_eq!(end.div_ceil(1_000), 10);
        }
        assert_eq!(ttl(9_500), None);
        assert_eq!(ttl(20_000), None);
    }
}
