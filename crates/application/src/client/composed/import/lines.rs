//! Parses and checks the input of an import into the key-value store.
//!
//! Each key with its value is called a *line* here, whichever form the input has. If any line is wrong, none is
//! returned, and the error lists the wrong ones.

use std::collections::{BTreeMap, HashMap};

use data_encoding::BASE64;
use kukuri_domain::{
    EntryKey, EntryValue, FileId, UnixMs,
    encoding::text_of,
    file::{Digest, safe_name},
    limits::ENTRY_VALUE_BYTES_MAX,
    words,
};
use serde::Deserialize;
use serde_json::Value;

use super::{Import, format, parse_time};
use crate::{
    Code, Failure,
    catalogue::{Language, Words, failure::not_text_in},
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
#[derive(Debug)]
pub(super) struct Form {
    key: EntryKey,
    value: Option<String>,
    value_base64: Option<String>,
    pub(super) expires_at: Option<String>,
    /// Any JSON is accepted here, because a user's own lines may have an unrelated field of this name.
    pub(super) file: Value,
    /// Whether etcd would have deleted the key at the end of a lease.
    pub(super) has_lease: bool,
    /// Whether it is the empty key by which Consul marks a folder. It is skipped.
    pub(super) is_folder: bool,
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
            is_folder: false,
        })
    }
}

/// Reads and checks all lines, the items of a JSON array, or the fields of a plain object.
pub(super) fn read(bytes: &[u8], name: &Words, language: Language) -> Result<Import, Failure> {
    let mut reading = Reading::default();
    let nothing_written = words!("nothing was written", "何も書き込んでいません");
    let text = text_of(bytes).map_err(|why| not_text_in(name, why));
    let taken = text.and_then(|text| format::read(&text, name, &mut reading));
    taken.map_err(|failure| failure.detail(nothing_written.get(language)))?;
    reading.done(name, language)
}

/// Uses a library's English error message for both languages.
pub(super) fn untranslated(error: impl ToString) -> Words {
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
pub(super) struct Reading {
    lines: BTreeMap<EntryKey, Line>,
    /// Where each key was found, such as "line 3", for the error about a key that comes twice.
    locations: HashMap<EntryKey, Words>,
    wrong: Vec<Words>,
    pub(super) warnings: Vec<Words>,
    /// The keys that have a lease in etcd.
    leased: Vec<EntryKey>,
}

impl Reading {
    /// Records a line, or the reason why it is wrong.
    pub(super) fn take(&mut self, location: Words, form: Result<Form, Words>) {
        if form.as_ref().is_ok_and(|form| form.is_folder) {
            return;
        }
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
            "each line is an object with 'key', and 'value' or 'value_base64'",
            "一行は key と、value か value_base64 を持つオブジェクトです",
        ))
    }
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
            let read = lines(&line).map_err(|failure| failure.code);
            read.map(|lines| lines.values().find_map(|line| line.expires_at))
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
        let marked = format!("\u{FEFF}{text}");
        let utf16 = Vec::from_iter(marked.encode_utf16().flat_map(u16::to_le_bytes));
        let name = words!("a file", "ファイル");
        let same = read(&utf16, &name, Language::English).expect("the same");
        assert_eq!(same.lines, expected);
        let failure = read(&utf16[2..], &name, Language::English).expect_err("it has no mark");
        assert_eq!(failure.message, "a file is not UTF-8 text at line 1");
    }

    #[test]
    fn each_form_gives_the_keys_that_were_meant() {
        let port = [("port", "80")];
        for (text, expected) in [
            (r#"{"Key":"port","Value":"80"}"#, &port[..]),
            (r#"{"key":"port","value":80}"#, &port),
            (
                r#"{"key":"port","value":"80","revision":"3f","author":{}}"#,
                &port,
            ),
            (r#"[{"Key":"port","Value":80,"Name":"port"}]"#, &port),
            (r#"{"Key":"port","Value":"8080"}"#, &[("port", "8080")]),
            ("{\n \"key\": \"port\",\n \"value\": 80\n}\n", &port),
            (
                "{\n\"key\":\"a\",\"value\":1.10}\n\u{FEFF}{\"key\":7,\n\"value\":[true]}",
                &[("7", "[true]"), ("a", "1.10")],
            ),
            (
                "{\r\n\"db\": {\r\n\"on\": true\r\n}}",
                &[("db", "{\n\"on\": true\n}")],
            ),
            (
                r#"[{"key":"config/","flags":0,"value":""},{"key":"port","flags":0,"value":"ODA="}]"#,
                &port,
            ),
            (r#"{"Key":"config/","Value":null,"ModifyIndex":8}"#, &[]),
            (
                r#"{"key":"config/","flags":0,"value":"ODA="}"#,
                &[("config/", "80")],
            ),
        ] {
            let read = lines(text).expect(text);
            let found = read.iter().map(|(key, line)| {
                let value = line.write.value.as_ref().expect("a value");
                (
                    key.as_str(),
                    str::from_utf8(value.as_bytes()).expect("a text"),
                )
            });
            assert_eq!(Vec::from_iter(found), expected, "{text}");
        }
    }

    #[test]
    fn a_file_that_fits_two_forms_or_none_gets_one_error() {
        let only_json = "only JSON can be imported, and a file is not JSON";
        for (text, part) in [
            ("{\n\"host\": \"pi\",\n\"key\": \"abc\"\n}", "a field 'key'"),
            (r#"{"host":"pi","key":"abc","value":"1"}"#, "a field 'key'"),
            (r#"{"Name":"port","Value":"80"}"#, "a field 'Value'"),
            ("PORT=80\nHOST=pi\n", only_json),
            ("---\nport: 80\n", only_json),
            ("\"key\",\"value\"\n\"port\",80\n", only_json),
            ("[db]\nport = 80\n", only_json),
            ("{\n\"a\": 1\n\"b\": 2\n}", "at line 3"),
        ] {
            let failure = lines(text).expect_err(text);
            assert!(failure.message.contains(part), "{failure:?}");
            assert_eq!(failure.details, ["nothing was written"]);
        }
        let failure = lines("{\"key\":\"a\",\n\"value\":1}\n\n{\n\"key\":\"b\"}");
        assert!(failure.expect_err("no value").details[0].starts_with("line 4: neither"));
    }

    #[test]
    fn what_is_wrong_in_an_array_is_named() {
        let failure = lines(r#"[{"key":"a","value":"1"},{"key":"b"},{"key":"a","value":"1"}]"#);
        let named = failure.expect_err("two are wrong").details.join("\n");
        for part in ["item 2: neither", "item 3: 'a' is on item 1 too"] {
            assert!(named.contains(part), "{part}: {named}");
        }
        let failure = lines("[{\"key\":\"a\",\"value\":\"1\"},]").expect_err("a comma too many");
        assert!(failure.message.contains("is not JSON: "), "{failure:?}");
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
            "line 8: not JSON at column 1",
            "line 9: no text in 'key'",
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
        {"key":"ZGI=","create_revision":"3","mod_revision":"3"}]"#;

    #[test]
    fn consul_and_etcd_are_known_by_their_form() {
        let expected = lines(r#"{"db/port":5432,"db":""}"#).expect("plain");
        let consul = r#"{"key":"db/port","flags":0,"value":"NTQzMg=="}
            {"key":"db","flags":42,"value":""}"#;
        for text in [
            consul,
            &format!("[{}]", consul.replace('\n', ",")),
            r#"[{"Key":"db/port","Value":"NTQzMg==","ModifyIndex":7},{"Key":"db","Value":null,"ModifyIndex":8}]"#,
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
            r#"{"Key":"db/port","Value":"NTQzMg=="}"#,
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
