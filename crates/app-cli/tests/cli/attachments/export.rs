//! `kukuri export`

use std::fs;

use serde_json::Value;

use super::{check_file, give, in_lobby, json, printed, says};
use crate::{
    program::up,
    samples::{noise, picture},
};

#[test]
fn an_export_has_pages_and_files_and_its_values_can_be_imported() {
    let mika = in_lobby("mika");
    let node = up(&mika);
    give(&mika, "heron.png", picture(false));
    let manual = give(&mika, "manual.pdf", noise(300_000));
    for line in [
        "post lobby <b>river --attach heron.png --attach manual.pdf",
        "kv put lobby milk 2",
        "kv put lobby manual --file manual.pdf",
        "topic join shed",
    ] {
        json(&mika, line);
    }
    let said = says(&mika, "export lobby out");
    said.check(0, &["not encrypted"]);
    assert!(
        said.out.contains("1 message, 3 files and 2 values"),
        "{said:?}"
    );
    let read = |name: &str| fs::read_to_string(mika.beside(name)).expect(name);
    let message: Value = serde_json::from_str(&read("out/messages.jsonl")).expect("one line");
    let path = |field: &Value| format!("out/{}", field.as_str().expect("a path"));
    check_file(&mika, &path(&message["files"][1]["path"]), &manual);
    assert!(
        mika.beside(&path(&message["files"][0]["preview"]))
            .is_file()
    );
    let index = read("out/index.html");
    let month = index.split('"').find(|part| part.ends_with(".html"));
    assert!(read(&format!("out/{}", month.expect("a link"))).contains("&lt;b&gt;river"));

    let imported = says(&mika, "kv import shed out/values.jsonl --files out/values");
    assert_eq!(imported.out.lines().next(), Some("2 written, 0 unchanged"));
    assert!(printed(&mika, "kv get shed manual") == manual);
    json(&mika, "topic leave lobby");
    node.stop();

    says(&mika, "export --all out").check(2, &["overwrites nothing", "new or empty folder"]);
    says(&mika, "export lobby").check(2, &["TOPIC FOLDER"]);
    says(&mika, "export nowhere all").check(8, &[]);
    assert_eq!(json(&mika, "export --all all")["topics"], 2);
    assert_eq!(
        read("all/01-lobby/messages.jsonl"),
        read("out/messages.jsonl")
    );
}
