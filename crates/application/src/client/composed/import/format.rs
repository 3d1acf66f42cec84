//! Decides which form an import has, and splits it into its entries.
//!
//! The input is a series of JSON values. Several values, or the items of an array, are one entry each. A single object
//! may be an answer of etcd, one entry, or a plain object in which each field is a key. Must never choose between two
//! forms that both fit: the wrong one would write other keys than the user meant, and report success.

use kukuri_domain::{
    encoding::{MARK, with_plain_line_ends},
    words,
};
use serde_json::{Value, value::RawValue};

use super::{
    foreign,
    lines::{Form, Reading, untranslated},
    object::{Fields, to_text},
};
use crate::{Code, Failure, catalogue::Words};

/// The fields that make an object look like an entry.
const ENTRY_FIELDS: [&str; 3] = ["key", "value", "value_base64"];

/// The other fields that are read from an entry.
const OPTIONAL_FIELDS: [&str; 2] = ["expires_at", "file"];

/// Hands each entry of the text to `reading`.
///
/// # Errors
/// If the text fits no form, or two.
pub(super) fn read(text: &str, name: &Words, reading: &mut Reading) -> Result<(), Failure> {
    // Files that were joined have a byte-order mark at the beginning of each.
    let text = with_plain_line_ends(text).replace(&format!("\n{MARK}"), "\n");
    let values = match split_values(&text) {
        Ok(values) => values,
        Err(_) if begins_as_json_lines(&text) => {
            read_lines(&text, reading);
            return Ok(());
        }
        Err(error) => return Err(not_json(name, &text, &error)),
    };
    if let [(_, only)] = values[..] {
        if let Ok(items) = serde_json::from_str::<Vec<&RawValue>>(only.get()) {
            for (item, n) in items.into_iter().zip(1..) {
                reading.take(at_item(n), read_entry(item));
            }
            return Ok(());
        }
        if let Some(fields) = Fields::of(only).filter(|fields| !is_one_entry(only, fields)) {
            return read_object(&fields, name, reading);
        }
    }
    for (line, json) in values {
        reading.take(at_line(line), read_entry(json));
    }
    Ok(())
}

/// The JSON values of the text, each with the line in which it begins.
fn split_values(text: &str) -> serde_json::Result<Vec<(usize, &RawValue)>> {
    let mut stream = serde_json::Deserializer::from_str(text).into_iter::<&RawValue>();
    let mut values = Vec::new();
    let mut line = 1;
    let mut counted = 0;
    while let Some(json) = stream.next().transpose()? {
        let start = stream.byte_offset() - json.get().len();
        line += text[counted..start].matches('\n').count();
        counted = start;
        values.push((line, json));
    }
    Ok(values)
}

/// Whether the first line is an entry by itself.
fn begins_as_json_lines(text: &str) -> bool {
    let first = text.trim_start().lines().next().unwrap_or_default();
    serde_json::from_str::<Fields<'_>>(first).is_ok_and(|it| it.find_name(&ENTRY_FIELDS).is_some())
}

/// Reads JSON lines of which some are not JSON. Parsing each by itself lets the error name all wrong ones.
fn read_lines(text: &str, reading: &mut Reading) {
    let lines = text.lines().zip(1..);
    for (line, n) in lines.filter(|(line, _)| !line.trim().is_empty()) {
        let json = serde_json::from_str::<&RawValue>(line).map_err(|error| {
            let column = error.column();
            words!(
                "not JSON at column {column}",
                "{column} 桁目が JSON として正しくありません"
            )
        });
        reading.take(at_line(n), json.and_then(read_entry));
    }
}

/// Whether an object that stands alone is surely one entry: a program has exported it, or it has no other fields than
/// those of an entry. Any other field might be a key of a plain object, which must not be dropped.
fn is_one_entry(json: &RawValue, fields: &Fields<'_>) -> bool {
    let has = |names: &[&str]| fields.find_name(names).is_some();
    let known = [&ENTRY_FIELDS[..], &OPTIONAL_FIELDS[..]].concat();
    let has_only_known = known.iter().filter(|name| has(&[**name])).count() == fields.0.len();
    let has_value = has(&["value", "value_base64"]);
    has(&["key"])
        && (has_value && (has_only_known || has(&["revision"]))
            || foreign::read_item(&to_value(json)).is_some())
}

/// Reads an object that stands alone and is not one entry.
fn read_object(fields: &Fields<'_>, name: &Words, reading: &mut Reading) -> Result<(), Failure> {
    if let Some(field) = fields.find_name(&ENTRY_FIELDS) {
        return Err(two_forms(name, field));
    }
    match foreign::read_etcd_answer(fields) {
        Some(Ok(answer)) => {
            reading.warnings = answer.warnings;
            for (item, n) in answer.items.iter().zip(1..) {
                reading.take(at_item(n), foreign::read_etcd_item(item));
            }
        }
        Some(Err(why)) => reading.take(untranslated("kvs"), Err(why)),
        None => {
            for ((key, json), n) in fields.0.iter().zip(1_usize..) {
                let form = to_text(json).and_then(|text| Form::new(key.clone(), Some(text), None));
                reading.take(words!("field {n}", "{n} 番目の項目"), form);
            }
        }
    }
    Ok(())
}

/// Reads one entry, in the form of Consul, etcd or kukuri.
fn read_entry(json: &RawValue) -> Result<Form, Words> {
    let fields = Fields::of(json)
        .ok_or_else(|| words!("not a JSON object", "JSON のオブジェクトではありません"))?;
    if let Some(form) = foreign::read_item(&to_value(json)) {
        return form;
    }
    let text = |name| fields.get(name)?.map(to_text).transpose();
    let key = fields
        .get("key")?
        .filter(|key| !key.get().starts_with(['{', '[']));
    let key = key.ok_or_else(|| words!("no text in 'key'", "'key' に文字列がありません"))?;
    let mut form = Form::new(to_text(key)?, text("value")?, text("value_base64")?)?;
    form.expires_at = text("expires_at")?;
    form.file = fields.get("file")?.map(to_value).unwrap_or_default();
    Ok(form)
}

/// JSON that the parser cannot hold, such as a huge number, is in no program's export, so it counts as `null`.
pub(super) fn to_value(json: &RawValue) -> Value {
    serde_json::from_str(json.get()).unwrap_or_default()
}

fn at_line(n: usize) -> Words {
    words!("line {n}", "{n} 行目")
}

fn at_item(n: usize) -> Words {
    words!("item {n}", "{n} 番目の要素")
}

fn not_json(Words { en, ja }: &Words, text: &str, error: &serde_json::Error) -> Failure {
    // The parser's reason helps only somebody who has tried to write JSON.
    let reason = if text.trim_start().starts_with(['{', '[']) {
        format!(": {error}")
    } else {
        String::new()
    };
    let message = words!(
        "only JSON can be imported, and {en} is not JSON{reason}",
        "インポートできるのは JSON だけですが、{ja}は JSON ではありません{reason}"
    );
    Failure::new(Code::Usage, message).hint(
        "write the keys and values as JSON, such as {\"port\": 80}",
        "キーと値を {\"port\": 80} のような JSON で書いてください",
    )
}

fn two_forms(Words { en, ja }: &Words, field: &str) -> Failure {
    let field = field.escape_debug();
    let message = words!(
        "{en} has a field '{field}', so it is unclear whether it is one key with its value, or an object in which each field is a key",
        "{ja}には項目 '{field}' があるため、一件のキーと値なのか、各項目がキーのオブジェクトなのか判断できません"
    );
    Failure::new(Code::Usage, message).hint(
        "if each field is a key, import the output of: jq to_entries FILE; if it is one key with its value, put it in [ ]",
        "各項目がキーなら、jq to_entries FILE の出力を読み込んでください。一件のキーと値なら、全体を [ ] で囲んでください",
    )
}
