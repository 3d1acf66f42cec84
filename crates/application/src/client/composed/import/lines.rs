//! Parses and checks the input of an import into the key-value store.
//!
//! The input may be JSON lines, a JSON array, or one plain object. Each key with its value is called a *line* here. If
//! any line is wrong, none is returned, and the error lists the wrong ones.

use std::collections::{BTreeMap, HashMap};

use data_encoding::BASE64;
use kukuri_domain::{
    EntryKey, EntryValue, FileId, UnixMs,
    encoding::{self, text_of},
    file::{Digest, safe_name},
    limits::ENTRY_VALUE_BYTES_MAX,
    words,
};
use serde::Deserialize;
use serde_json::Value;

use super::{Import, foreign, object, parse_time};
use crate::{
    Code, Failure,
    catalogue::{Language, Words, failure::not_text_in},
    client::text::numbered_lines,
    engine::EntryWrite,
    views::EntryView,
};

/// The maximum number of wrong lines that the error lists.
const NAMED_MAX: usize = 10;

/// The most characters of a key that an error repeats.
const KEY_CHARS_MAX: usize = 80;

/// How much a write's time to live is shortened. The node adds the time to live to the present and rounds up to a full
/// second. With this slack, the write gets the line's own expiry even if the node handles it up to a second later.
const SLACK_MS: u64 = 999;

/// A line of the file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Line {
    pub(super) write: EntryWrite,
    /// When the value expires, rounded up to a full second.
    expires_at: Option<UnixMs>,
    /// The attached file, if the value is the URL of one.
    pub(super) file: Option<NamedFile>,
    /// The path of that file on the disk, once the caller has located it.
    pub(super) path: Option<String>,
    /// The bytes of that file, if the line itself has a value that is too large for an entry.
    pub(super) large_value: Option<Vec<u8>>,
}

/// A file as an exported line names it.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
pub(super) struct NamedFile {
    pub(super) id: FileId,
    url: String,
    pub(super) name: String,
}

impl Line {
    /// Whether an entry already has this line's value, file and expiry.
    pub(super) fn is_held_by(&self, entry: &EntryView) -> bool {
        let value = self.write.value.as_ref().map(EntryValue::as_bytes);
        let is_same_value = match &entry.value {
            // The id of the file is the hash of such a value.
            _ if self.large_value.is_some() => true,
            Some(text) => value == Some(text.as_bytes()),
            None => value.map(|bytes| BASE64.encode(bytes)) == entry.value_base64,
        };
        let is_same_file = self
            .file
            .as_ref()
            .is_none_or(|file| entry.file.as_ref().is_some_and(|held| held.id == file.id));
        is_same_value && is_same_file && self.expires_at == entry.expires_at
    }

    /// The write for this line at the time `now`. `None` if the value has expired.
    pub(super) fn write_at(&self, now: UnixMs) -> Option<EntryWrite> {
        let mut write = self.write.clone();
        if let Some(end) = self.expires_at {
            let ttl_ms = end.0.checked_sub(now.0)?.checked_sub(SLACK_MS)?;
            write.ttl_ms = Some(ttl_ms);
        }
        Some(write)
    }
}

/// The fields that are read from a line. An exported line has more, which are ignored.
#[derive(Debug, Deserialize)]
pub(super) struct Form {
    key: EntryKey,
    #[serde(default)]
    value: Option<String>,
    #[serde(default)]
    value_base64: Option<String>,
    #[serde(default)]
    expires_at: Option<String>,
    /// Any JSON is accepted here, because a user's own lines may have an unrelated field of this name.
    #[serde(default)]
    file: Value,
    /// Whether etcd would have deleted the key at the end of a lease.
    #[serde(skip)]
    pub(super) has_lease: bool,
}

impl Form {
    pub(super) fn new(
        key: String,
        value: Option<String>,
        value_base64: Option<String>,
    ) -> Result<Self, Words> {
        Ok(Self {
            key: EntryKey::new(key.as_str()).map_err(|error| with_key(&explain(error), &key))?,
            value,
            value_base64,
            expires_at: None,
            file: Value::Null,
            has_lease: false,
        })
    }
}

/// Reads and checks all lines, the items of a JSON array, or the fields of a plain object.
pub(super) fn read(bytes: &[u8], name: &Words, language: Language) -> Result<Import, Failure> {
    let mut reading = Reading::default();
    let nothing_written = words!("nothing was written", "何も書き込んでいません");
    let taken = reading.take_file(bytes, name);
    taken.map_err(|failure| failure.detail(nothing_written.get(language)))?;
    reading.done(name, language)
}

fn not_an_object(Words { en, ja }: &Words, error: &serde_json::Error) -> Failure {
    let message = words!(
        "{en} is not a JSON object: {error}",
        "{ja}は JSON のオブジェクトではありません: {error}"
    );
    Failure::new(Code::Usage, message)
}

fn not_an_array(Words { en, ja }: &Words, error: &serde_json::Error) -> Failure {
    let message = words!(
        "{en} is not a JSON array: {error}",
        "{ja}は JSON の配列ではありません: {error}"
    );
    Failure::new(Code::Usage, message)
}

/// Uses a library's English error message for both languages.
fn untranslated(error: impl ToString) -> Words {
    Words::new(error.to_string(), error.to_string())
}

fn explain(error: impl Into<Failure>) -> Words {
    let failure = error.into();
    Words::new(failure.in_one_line(), failure.heading().ja)
}

/// Adds the key to the reason why its line is wrong. In an export of etcd, the user could not find it by eye.
pub(super) fn with_key(Words { en, ja }: &Words, key: &str) -> Words {
    let start = String::from_iter(key.chars().take(KEY_CHARS_MAX));
    let key = start.escape_debug();
    words!("{en} (key '{key}')", "{ja}（キー '{key}'）")
}

/// The state of parsing one input: the valid lines so far, and the errors of the wrong ones.
#[derive(Debug, Default)]
struct Reading {
    lines: BTreeMap<EntryKey, Line>,
    /// Where each key was found, such as "line 3", for the error about a key that comes twice.
    locations: HashMap<EntryKey, Words>,
    wrong: Vec<Words>,
    warnings: Vec<Words>,
    /// The keys that have a lease in etcd.
    leased: Vec<EntryKey>,
}

impl Reading {
    /// Works out the input's format from its first character, and reads it.
    fn take_file(&mut self, bytes: &[u8], name: &Words) -> Result<(), Failure> {
        let first = numbered_lines(bytes).next();
        let opening = first.and_then(|(line, _)| line.trim_ascii_start().first());
        match (opening, text_of(bytes)) {
            // The input is not valid UTF-8. Fail at once, unless it can be read line by line.
            (_, Err(why)) if why.is_whole_input() || opening == Some(&b'[') => {
                return Err(not_text_in(name, why));
            }
            (Some(b'['), Ok(text)) => {
                let items =
                    serde_json::from_str(text).map_err(|error| not_an_array(name, &error))?;
                self.take_items(items, |item| {
                    foreign::read_item(item)
                        .unwrap_or_else(|| Form::deserialize(item).map_err(untranslated))
                });
            }
            // This is an export of etcd, one plain object, or the first of several JSON lines.
            (Some(b'{'), Ok(text)) => {
                match object::read(text).map_err(|error| not_an_object(name, &error))? {
                    Some(fields) => match foreign::read_etcd_answer(&fields) {
                        Some(Ok(answer)) => {
                            self.warnings = answer.warnings;
                            self.take_items(answer.items, foreign::read_etcd_item);
                        }
                        Some(Err(why)) => self.take(untranslated("kvs"), Err(why)),
                        None => self.take_fields(fields),
                    },
                    None => self.take_lines(bytes),
                }
            }
            // Reading line by line also lets the error name the line that is not valid text.
            _ => self.take_lines(bytes),
        }
        Ok(())
    }

    fn take_items(&mut self, items: Vec<Value>, read: fn(&Value) -> Result<Form, Words>) {
        for (item, n) in items.into_iter().zip(1_u64..) {
            self.take(words!("item {n}", "{n} 番目の要素"), read(&item));
        }
    }

    fn take_fields(&mut self, fields: Vec<(String, String)>) {
        for ((key, value), n) in fields.into_iter().zip(1_u64..) {
            self.take(
                words!("field {n}", "{n} 番目の項目"),
                Form::new(key, Some(value), None),
            );
        }
    }

    fn take_lines(&mut self, bytes: &[u8]) {
        for (line, n) in numbered_lines(bytes) {
            match encoding::line_of(line).map_err(untranslated) {
                Ok(text) if text.trim().is_empty() => {}
                text => self.take(words!("line {n}", "{n} 行目"), text.and_then(parsed)),
            }
        }
    }

    /// Records a line, or the reason why it is wrong.
    fn take(&mut self, location: Words, form: Result<Form, Words>) {
        let Words {
            en: at_en,
            ja: at_ja,
        } = &location;
        let checked = form.and_then(|form| {
            let key = form.key.clone();
            self.leased.extend(form.has_lease.then(|| key.clone()));
            line_of(form).map_err(|why| with_key(&why, key.as_str()))
        });
        let line = match checked {
            Ok(line) => line,
            Err(Words { en, ja }) => {
                return self.wrong.push(words!("{at_en}: {en}", "{at_ja}: {ja}"));
            }
        };
        let key = line.write.key.clone();
        if let Some(Words { en, ja }) = self.locations.get(&key) {
            let key = key.as_str().escape_debug();
            self.wrong.push(words!(
                "{at_en}: '{key}' is on {en} too",
                "{at_ja}: '{key}' は {ja}にもあります"
            ));
        }
        self.locations.insert(key.clone(), location);
        self.lines.insert(key, line);
    }

    /// Returns the lines if all are valid, and otherwise an error that lists the wrong ones.
    fn done(mut self, name: &Words, language: Language) -> Result<Import, Failure> {
        if let Some(first) = self.leased.first() {
            let n = self.leased.len();
            let key = first.as_str().escape_debug();
            self.warnings.push(words!(
                "keys with a lease in etcd: {n}, such as '{key}'. They do not expire here; delete them, or write them again with --ttl",
                "etcd でリースの付いたキーが {n} 件あります（'{key}' など）。ここでは期限が付かないので、削除するか、--ttl を付けて書き直してください"
            ));
        }
        let count = self.wrong.len();
        let Words { en, ja } = name;
        let message = match count {
            0 => {
                return Ok(Import {
                    lines: self.lines,
                    warnings: self.warnings,
                    ..Import::default()
                });
            }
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
            failure = failure.detail(why.get(language));
        }
        if count > NAMED_MAX {
            let n = count - NAMED_MAX;
            failure = failure.detail(words!("and {n} more", "ほか {n} 件").get(language));
        }
        Err(failure.hint(
            "each line is an object with 'key', and 'value' or 'value_base64'; \
             jq -c . FILE writes each object on a line",
            "一行は key と、value か value_base64 を持つオブジェクトです。\
             jq -c . FILE で一行に一つずつになります",
        ))
    }
}

/// Parses one JSON line, in the format of Consul, etcd or kukuri.
fn parsed(line: &str) -> Result<Form, Words> {
    if let Ok(item) = serde_json::from_str(line)
        && let Some(form) = foreign::read_item(&item)
    {
        return form;
    }
    serde_json::from_str(line).map_err(|error| {
        // Each line is parsed by itself, so the parser always says "line 1". The caller adds the true number.
        untranslated(error.to_string().replace(" at line 1 column", ", column"))
    })
}

/// Checks a line's fields, and decodes its value and its expiry.
fn line_of(form: Form) -> Result<Line, Words> {
    let file = NamedFile::deserialize(form.file).ok();
    let file = file.filter(|file| form.value.as_ref() == Some(&file.url));
    let bytes = match (form.value, form.value_base64) {
        (Some(_), Some(_)) => {
            return Err(words!(
                "both 'value' and 'value_base64'",
                "'value' と 'value_base64' の両方があります"
            ));
        }
        (None, None) => {
            return Err(words!(
                "neither 'value' nor 'value_base64'",
                "'value' も 'value_base64' もありません"
            ));
        }
        (Some(text), None) => text.into_bytes(),
        (None, Some(base64)) => {
            let bytes = BASE64.decode(base64.as_bytes());
            bytes.map_err(|error| {
                words!(
                    "'value_base64' is not base64: {error}",
                    "'value_base64' が Base64 ではありません: {error}"
                )
            })?
        }
    };
    let expires_at = match form.expires_at {
        None => None,
        Some(text) => {
            let at = parse_time(&text).ok_or_else(|| {
                words!(
                    "'expires_at' is not a time with its offset, such as 2026-11-21T09:20:00Z",
                    "'expires_at' が 2026-11-21T09:20:00Z のような時差付きの時刻ではありません"
                )
            })?;
            let ms = u64::try_from(at.timestamp_millis()).unwrap_or(0);
            Some(UnixMs(ms.div_ceil(1_000).saturating_mul(1_000)))
        }
    };
    let mut line = Line {
        write: EntryWrite::new(form.key, None),
        expires_at,
        file,
        path: None,
        large_value: None,
    };
    if bytes.len() <= ENTRY_VALUE_BYTES_MAX {
        line.write.value = Some(EntryValue::new(bytes).map_err(explain)?);
    } else {
        // As with `kv put`, the value becomes a file.
        let digest = Digest::of(&bytes).ok_or_else(|| {
            words!(
                "the value is larger than a file may be",
                "値がファイルの上限を超えています"
            )
        })?;
        line.file = Some(NamedFile {
            id: digest.outline.file(),
            url: String::new(),
            name: safe_name(line.write.key.as_str()),
        });
        line.large_value = Some(bytes);
    }
    Ok(line)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lines(text: &str) -> Result<BTreeMap<EntryKey, Line>, Failure> {
        import(text).map(|import| import.lines)
    }

    fn import(text: &str) -> Result<Import, Failure> {
        read(
            text.as_bytes(),
            &words!("a file", "ファイル"),
            Language::English,
        )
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
        let failure = read(&utf16[..], &words!("a file", "ファイル"), Language::English)
            .expect_err("it is refused");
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
        ]
        .join("\n");
        let failure = lines(&text).expect_err("most are wrong");
        assert_eq!(failure.code, Code::Usage);
        assert!(failure.message.starts_with("8 lines of a file are wrong"));
        let named = failure.details.join("\n");
        for part in [
            "line 2: a key has at least one character",
            "line 3: neither 'value' nor 'value_base64' (key 'b')",
            "line 4: both",
            "line 5: 'value_base64' is not base64",
            "line 6: 'a' is on line 1 too",
            "line 7: 'expires_at' is not a time",
            "line 8: expected value, column 1",
            "line 9: missing field `key`",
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
            large_value: None,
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

    const ETCD_ITEMS: &str = r#"[{"key":"ZGIvcG9ydA==","create_revision":2,"mod_revision":2,"version":1,"value":"NTQzMg=="},
        {"key":"ZGIv","create_revision":"3","mod_revision":"3"}]"#;

    #[test]
    fn consul_and_etcd_are_known_by_their_form() {
        let expected = lines(r#"{"db/port":5432,"db/":""}"#).expect("plain");
        let consul = r#"{"key":"db/port","flags":0,"value":"NTQzMg=="}
            {"key":"db/","flags":42,"value":""}"#;
        for text in [
            consul,
            &format!("[{}]", consul.replace('\n', ",")),
            r#"[{"Key":"db/port","Value":"NTQzMg==","ModifyIndex":7},{"Key":"db/","Value":null,"ModifyIndex":8}]"#,
            &format!(r#"{{"header":{{"cluster_id":1}},"kvs":{ETCD_ITEMS},"count":2}}"#),
            ETCD_ITEMS,
        ] {
            assert_eq!(lines(text).expect(text), expected, "{text}");
        }
        assert!(
            lines(r#"{"header":{"cluster_id":1}}"#)
                .expect("no keys")
                .is_empty()
        );
        assert_eq!(
            lines(r#"{"header":"a","kvs":[1]}"#).expect("plain").len(),
            2
        );
    }

    #[test]
    fn what_an_export_of_etcd_loses_is_warned_of() {
        let answer = |item: &str, rest: &str| {
            let item = format!(r#"{{"key":"YQ==","create_revision":2,"mod_revision":2{item}}}"#);
            format!(r#"{{"header":{{"cluster_id":1}},"kvs":[{item}]{rest}}}"#)
        };
        for (item, rest, expected) in [
            (r#","value":"MQ==","lease":0"#, r#","more":false"#, None),
            (r#","value":"MQ==""#, r#","more":true"#, Some("--limit")),
            (r#","value":"MQ==","lease":7587"#, "", Some("such as 'a'")),
            (r#","value":"MQ==","lease":"7587""#, "", Some("such as 'a'")),
            ("", "", Some("empty value")),
        ] {
            let text = answer(item, rest);
            let Import {
                lines, warnings, ..
            } = import(&text).expect(&text);
            assert_eq!(lines.len(), 1, "{text}");
            assert_eq!(warnings.len(), usize::from(expected.is_some()), "{text}");
            assert!(
                expected.is_none_or(|part| warnings[0].en.contains(part)),
                "{text}"
            );
        }
    }

    #[test]
    fn a_part_of_their_form_is_refused() {
        for text in [
            r#"{"key":"a","flags":0,"value":"no base64"}"#,
            r#"{"key":"a","flags":0,"value":"1234","note":"mine"}"#,
            r#"{"key":"YQ==","mod_revision":2,"value":"MQ=="}"#,
            r#"{"kvs":[{"key":"YQ==","value":"MQ=="}]}"#,
            r#"{"kvs":[{"key":"YQ==","mod_revision":2},{"key":"Yg==","mod_revision":3}]}"#,
            &format!(r#"{{"kvs":{ETCD_ITEMS},"mine":1}}"#),
        ] {
            assert!(
                lines(text).expect_err(text).details[0].contains("etcd"),
                "{text}"
            );
        }
    }
}
