//! Recognises the exports of Consul and etcd in a file that is imported.
//!
//! They look much like kukuri's own, but their `value` is base64. Guessing wrong would store garbage, so an object that
//! matches their form only in part is refused.

use data_encoding::BASE64;
use kukuri_domain::words;
use serde_json::Value;

use super::lines::Form;
use crate::catalogue::Words;

/// The fields of an item of `consul kv export`.
const CONSUL_FIELDS: [&str; 5] = ["key", "flags", "value", "namespace", "partition"];

/// The fields of `etcdctl get -w json`.
const ETCD_FIELDS: [&str; 4] = ["header", "kvs", "count", "more"];

/// Reads one item of an export from Consul or etcd. Returns `None` if the item has another form.
pub(super) fn read_item(item: &Value) -> Option<Result<Form, Words>> {
    let fields = item.as_object()?;
    let has = |name: &str| fields.contains_key(name);
    let is_consuls = item["flags"].is_u64()
        && has("value")
        && fields.keys().all(|it| CONSUL_FIELDS.contains(&it.as_str()));
    let read_consul = |key: &Value, value| Some(to_form(key.as_str()?.to_owned(), value));
    // Only kukuri's own format has `value_base64`.
    if has("value_base64") {
        None
    } else if has("create_revision") && has("mod_revision") {
        Some(read_etcd_item(item))
    } else if is_consuls {
        read_consul(&item["key"], &item["value"])
    } else if has("ModifyIndex") && has("Value") {
        // This is the form in which Consul's HTTP API answers.
        read_consul(&item["Key"], &item["Value"])
    } else {
        // The item has a field that is typical of Consul or etcd, and a value that could be base64. It is unclear
        // whether to decode that value, so refuse the item.
        let is_marked = ["flags", "create_revision", "mod_revision"]
            .into_iter()
            .any(has);
        let is_unclear = is_marked && decode(&item["value"]).is_some_and(|it| !it.is_empty());
        is_unclear.then(|| Err(ambiguous()))
    }
}

/// Returns the items of an object that `etcdctl get` has printed, or `None` if it is a plain object of keys and values.
pub(super) fn find_etcd_items(fields: &[(String, String)]) -> Option<Result<Vec<Value>, Words>> {
    let field = |name: &str| {
        let found = fields.iter().find(|(key, _)| key == name);
        // A field that does not parse as JSON cannot be etcd's, so it counts as missing.
        found
            .and_then(|(_, json)| serde_json::from_str(json).ok())
            .unwrap_or(Value::Null)
    };
    let has_header = field("header").get("cluster_id").is_some();
    let items = match field("kvs") {
        Value::Array(items) => items,
        _ => Vec::new(),
    };
    let any_has = |name| items.iter().any(|item| item.get(name).is_some());
    if !has_header && !any_has("key") {
        return None;
    }
    let has_others = fields
        .iter()
        .any(|(key, _)| !ETCD_FIELDS.contains(&key.as_str()));
    Some(if has_others || !(has_header || any_has("mod_revision")) {
        Err(ambiguous())
    } else if !items.is_empty() && !any_has("value") {
        Err(words!(
            "it has only keys; export from etcd without --keys-only",
            "キーしかありません。--keys-only を付けずに etcd から書き出してください"
        ))
    } else {
        Ok(items)
    })
}

pub(super) fn read_etcd_item(item: &Value) -> Result<Form, Words> {
    let key = decode(&item["key"]).ok_or_else(ambiguous)?;
    let key = String::from_utf8(key).map_err(|_| {
        words!(
            "etcd's 'key' is not the base64 of a text",
            "etcd の 'key' がテキストの Base64 ではありません"
        )
    })?;
    to_form(key, &item["value"])
}

fn to_form(key: String, value: &Value) -> Result<Form, Words> {
    // etcd leaves an empty value out, and Consul writes `null`.
    if !value.is_null() && decode(value).is_none() {
        return Err(ambiguous());
    }
    Form::new(
        key,
        None,
        Some(value.as_str().unwrap_or_default().to_owned()),
    )
}

/// Decodes a JSON string from base64. Returns `None` for anything else.
fn decode(value: &Value) -> Option<Vec<u8>> {
    BASE64.decode(value.as_str()?.as_bytes()).ok()
}

fn ambiguous() -> Words {
    words!(
        "it is partly like an export of Consul or etcd, whose values are base64; import that unchanged, or keep only 'key', and 'value' or 'value_base64'",
        "Consul や etcd の書き出し（値は Base64）と一部だけ一致します。書き出したまま読み込むか、'key' と、'value' か 'value_base64' だけを残してください"
    )
}
