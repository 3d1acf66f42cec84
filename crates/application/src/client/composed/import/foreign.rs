//! Recognises the exports of Consul and etcd in a file that is imported.
//!
//! They look much like kukuri's own, but their `value` is base64. Guessing wrong would store garbage, so an object that
//! matches their form only in part is refused.

use data_encoding::BASE64;
use kukuri_domain::words;
use serde_json::Value;

use super::{
    format::to_value,
    lines::{Form, with_key},
    object::Fields,
};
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
        // Many programs write `Key` and `Value`, but only Consul's API has a text in base64 there.
        let is_encoded_text =
            decode(&item["Value"]).is_some_and(|it| !it.is_empty() && str::from_utf8(&it).is_ok());
        (is_unclear || has("Key") && is_encoded_text).then(|| Err(ambiguous()))
    }
}

fn read_consul(key: &Value, value: &Value) -> Option<Result<Form, Words>> {
    let key = key.as_str()?;
    let is_folder = key.ends_with('/') && (value.is_null() || value == "");
    Some(to_form(key.to_owned(), value).map(|mut form| {
        form.is_folder = is_folder;
        form
    }))
}

/// An object that `etcdctl get` has printed.
pub(super) struct EtcdAnswer {
    pub(super) items: Vec<Value>,
    /// The reasons why the import may not be what the user expects.
    pub(super) warnings: Vec<Words>,
}

/// Reads an object that `etcdctl get` has printed. Returns `None` if it is a plain object of keys and values.
pub(super) fn read_etcd_answer(fields: &Fields<'_>) -> Option<Result<EtcdAnswer, Words>> {
    let field = |name: &str| {
        let found = fields.0.iter().find(|(key, _)| key == name);
        found.map_or(Value::Null, |(_, json)| to_value(json))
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
        .0
        .iter()
        .any(|(key, _)| !ETCD_FIELDS.contains(&key.as_str()));
    if has_others || !(has_header || any_has("mod_revision")) {
        return Some(Err(ambiguous()));
    }
    let mut warnings = Vec::new();
    // etcd leaves an empty value out, so empty values look like an export of only the keys. One value may well be
    // empty. With several, the mistake is more likely, and importing would erase their values in the topic.
    match items.len() {
        _ if any_has("value") => {}
        0 => {}
        1 => warnings.push(words!(
            "the only key of this export has an empty value. If that is wrong, export from etcd without --keys-only",
            "書き出されたキーは一つで、その値は空です。空のはずがなければ、--keys-only を付けずに etcd から書き出してください"
        )),
        _ => {
            return Some(Err(words!(
                "it has only keys; export from etcd without --keys-only. If all values really are empty, import the output of: jq .kvs FILE",
                "キーしかありません。--keys-only を付けずに etcd から書き出してください。本当にすべての値が空なら、jq .kvs FILE の出力を読み込んでください"
            )));
        }
    }
    if field("more") == true {
        warnings.push(words!(
            "etcd has more keys than this export holds. To import them all, export without --limit",
            "etcd には、この書き出しに含まれていないキーがあります。すべて読み込むには、--limit を付けずに書き出してください"
        ));
    }
    Some(Ok(EtcdAnswer { items, warnings }))
}

pub(super) fn read_etcd_item(item: &Value) -> Result<Form, Words> {
    let key = decode(&item["key"]).ok_or_else(ambiguous)?;
    let key = String::from_utf8(key).map_err(|_| {
        words!(
            "etcd's 'key' is not the base64 of a text",
            "etcd の 'key' がテキストの Base64 ではありません"
        )
    })?;
    let mut form = to_form(key, &item["value"])?;
    // etcd's HTTP gateway writes numbers as strings.
    let lease = &item["lease"];
    form.has_lease = !(lease.is_null() || lease == 0 || lease == "0");
    Ok(form)
}

fn to_form(key: String, value: &Value) -> Result<Form, Words> {
    // etcd leaves an empty value out, and Consul writes `null`.
    if !value.is_null() && decode(value).is_none() {
        return Err(with_key(&ambiguous(), &key));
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
