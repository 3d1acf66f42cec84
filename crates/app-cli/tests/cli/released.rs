//! Profiles, backups and owner keys that released programs stored: they open whole.
//!
//! Each `fixtures/profile-COMMIT.tar.gz` is as the program of that commit left it, and `expected` in it is
//! what its commands printed. A change of the form on the disk must never change a fixture.

pub mod since_0_2;

use std::{
    fs,
    path::{Path, PathBuf},
    time::Duration,
};

use chrono::{DateTime, Utc};
use flate2::read::GzDecoder;
use kukuri_application::ports::DELETED_SHOWN_MS;
use kukuri_domain::entry::LOST_KEPT_MS;
use serde_json::{Value, json};

use crate::program::{Home, run, up, write_private};

/// What is counted anew, grows older or depends on who is connected now.
const OF_THE_MOMENT: [&str; 9] = [
    "complete_with",
    "counters",
    "in_step",
    "neighbours",
    "out_of_step",
    "state",
    "stored_bytes",
    "ceiling_bytes",
    "unread",
];

const FIRST: &str = "46bb2d7";
const SECOND: &str = "d49ef97";

/// A file or folder of a fixture. The first call unpacks the fixture beside the home.
fn fixture(home: &Home, release: &str, name: &str) -> PathBuf {
    let folder = home.beside(release);
    if !folder.exists() {
        let fixtures = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/fixtures");
        let packed = fs::File::open(fixtures.join(format!("profile-{release}.tar.gz")));
        let mut archive = tar::Archive::new(GzDecoder::new(packed.expect("a fixture")));
        archive.set_preserve_mtime(false);
        archive.unpack(&folder).expect("unpacked");
    }
    folder.join(name)
}

fn expected(home: &Home, release: &str, name: &str) -> String {
    let file = fixture(home, release, "expected").join(name);
    fs::read_to_string(file).expect("a file of the fixture")
}

/// Gives an empty home the passphrase of a fixture.
fn empty(home: Home, release: &str) -> Home {
    let passphrase = fs::read_to_string(fixture(&home, release, "passphrase")).expect("a text");
    write_private(&home.passphrase(), &passphrase);
    home
}

/// A copy of the profile, as private as its own program made it.
fn copied(home: Home, release: &str) -> Home {
    let home = empty(home, release);
    copy_folder(&fixture(&home, release, "home"), &home.path());
    stop_rotation(&home);
    home
}

fn copy_folder(from: &Path, to: &Path) {
    fs::create_dir(to).expect("made");
    for entry in fs::read_dir(from).expect("a folder") {
        let entry = entry.expect("readable");
        let copy = to.join(entry.file_name());
        if entry.path().is_dir() {
            copy_folder(&entry.path(), &copy);
        } else {
            write_private(&copy, "");
            fs::write(&copy, fs::read(entry.path()).expect("readable")).expect("written");
        }
    }
}

/// An empty home into which a backup of a fixture was restored.
fn restored(home: Home, release: &str, backup: &str) -> Home {
    let home = empty(home, release);
    let mut restore = home.kukuri(&["restore"]);
    restore.arg(fixture(&home, release, backup));
    restore.arg("--passphrase-file").arg(home.passphrase());
    run(&mut restore, "").check(0, &[]);
    stop_rotation(&home);
    home
}

/// Keeps the nodes of a profile from adding an epoch to its logs, however old the fixture is by now.
fn stop_rotation(home: &Home) {
    let config = home.path().join("config.toml");
    write_private(&config, "[topics]\nrotate_days = 0\n");
}

#[track_caller]
fn said(home: &Home, args: &[&str]) -> String {
    let said = run(&mut home.kukuri(args), "");
    said.check(0, &[]);
    said.out
}

fn parsed(text: &str) -> Value {
    serde_json::from_str(text).expect("JSON")
}

/// Whether this has had its time, so that the program does not show it any more: a deleted post, a
/// lost write, or an entry with an end.
fn has_had_its_time(item: &Value) -> bool {
    let has_passed = |field: &str, kept_ms: u64| {
        let Some(at) = item[field].as_str() else {
            return false;
        };
        let at = DateTime::parse_from_rfc3339(at).expect("a time");
        at + Duration::from_millis(kept_ms) <= Utc::now()
    };
    has_passed("deleted_at", DELETED_SHOWN_MS)
        || has_passed("expires_at", 0)
        || (item["outcome"] == "lost" && has_passed("received_at", LOST_KEPT_MS))
}

/// Whether all that was said is said again, except for what has had its time. Fields may have been
/// added.
#[track_caller]
fn check_holds(now: &Value, then: &Value, path: &str) {
    match (now, then) {
        (Value::Object(now), Value::Object(then)) => {
            for (name, then) in then {
                if !OF_THE_MOMENT.contains(&name.as_str()) {
                    let now = now.get(name).unwrap_or(&Value::Null);
                    check_holds(now, then, &format!("{path}.{name}"));
                }
            }
        }
        (Value::Array(now), Value::Array(then)) => {
            let [now, then] = [now, then].map(|items| {
                let shown = items.iter().filter(|item| !has_had_its_time(item));
                shown.collect::<Vec<_>>()
            });
            assert_eq!(now.len(), then.len(), "{path}: {now:#?}");
            for (place, (now, then)) in now.into_iter().zip(then).enumerate() {
                check_holds(now, then, &format!("{path}[{place}]"));
            }
        }
        _ => assert_eq!(now, then, "{path}"),
    }
}

#[track_caller]
fn check_all(home: &Home) {
    for (args, file) in [
        (&["topic", "list", "--json"][..], "topics.json"),
        (&["read", "shed", "--json"], "read-shed.json"),
        (&["read", "読書会", "--json"], "read-reading.json"),
        (
            &["kv", "history", "shed", "tools/drill", "--json"],
            "history.json",
        ),
    ] {
        check_holds(
            &parsed(&said(home, args)),
            &parsed(&expected(home, FIRST, file)),
            file,
        );
    }
    let lines = |text: &str| Value::Array(text.lines().map(parsed).collect());
    let entries = lines(&expected(home, FIRST, "kv-shed.jsonl"));
    let exported = lines(&said(home, &["kv", "export", "shed"]));
    check_holds(&exported, &entries, "kv-shed.jsonl");
    assert_eq!(said(home, &["kv", "export", "読書会"]), "");
}

#[test]
fn a_profile_of_an_earlier_program_opens_whole() {
    check_first_profile(Home::new());
}

#[test]
#[cfg(unix)]
#[ignore = "slow: cargo xtask test slow"]
fn slow_an_older_backup_lacks_the_posts_of_an_earlier_program() {
    let home = copied(Home::new(), FIRST);
    let read = |topic| parsed(&said(&home, &["read", topic, "--json"]))["posts"].take();
    let _node = up(&home);
    let shown = ["shed", "読書会"].map(|topic| read(topic).as_array().map_or(0, Vec::len));
    let mut socket = crate::socket::Script::subscribed(&home, &json!({}));
    let lacks = socket.call("backup.lacks", &json!({"since": 0}));
    assert_eq!(
        lacks.expect("counted")["posts"],
        shown.iter().sum::<usize>()
    );
    assert!(shown.iter().all(|count| *count > 0));
}

pub fn check_first_profile(home: Home) {
    let home = copied(home, FIRST);
    check_all(&home);

    // Its secrets open too: a node of its own posts as the same author.
    let identity = stored_identity(&home, FIRST);
    let args = ["post", "読書会", "still here", "--wait", "0", "--json"];
    let posted = parsed(&said(&home, &args));
    assert_eq!(posted["event"]["pubkey"], identity["author"], "{posted:#}");
    let status = parsed(&said(&home, &["status", "--json"]));
    assert_eq!(status["peer_id"], identity["peer_id"], "{status:#}");

    // What that node did took nothing away.
    let read = parsed(&said(&home, &["read", "読書会", "--json"]));
    assert_eq!(read["posts"][0]["event"]["content"], json!("still here"));
    let earlier = parsed(&expected(&home, FIRST, "read-reading.json"));
    let rest = read["posts"].as_array().map(|posts| json!(posts[1..]));
    check_holds(&rest.expect("posts"), &earlier["posts"], "posts");
    let shed = parsed(&said(&home, &["read", "shed", "--json"]));
    check_holds(
        &shed,
        &parsed(&expected(&home, FIRST, "read-shed.json")),
        "read-shed",
    );
}

/// The commands whose output the fixtures since d49ef97 hold, and their files. A restored profile has a
/// device more, which shows in the last three.
const ANSWERS: [(&[&str], &str); 9] = [
    (&["topic", "list", "--json"], "topics.json"),
    (&["read", "shed", "--json"], "read-shed.json"),
    (&["read", "family", "--json"], "read-family.json"),
    (&["bookmark", "--json"], "bookmarks.json"),
    (&["kv", "export", "shed"], "kv-shed.jsonl"),
    (&["kv", "export", "family"], "kv-family.jsonl"),
    (
        &["topic", "members", "family", "--json"],
        "members-family.json",
    ),
    (&["topic", "log", "family", "--json"], "log-family.json"),
    (&["device", "list", "--json"], "devices.json"),
];

/// Parses JSON lines, and drops the fields with these names at every depth.
fn without(text: &str, names: &[&str]) -> Value {
    fn strip(value: &mut Value, names: &[&str]) {
        match value {
            Value::Object(fields) => {
                fields.retain(|name, _| !names.contains(&name.as_str()));
                fields.values_mut().for_each(|field| strip(field, names));
            }
            Value::Array(items) => items.iter_mut().for_each(|item| strip(item, names)),
            _ => {}
        }
    }
    let mut lines = text.lines().map(parsed).collect();
    strip(&mut lines, names);
    lines
}

#[track_caller]
fn check_answers(home: &Home, release: &str, answers: &[(&[&str], &str)], changed: &[&str]) {
    // These come from the connections of the node that gave the answers.
    let names = [changed, &["flow", "last_seen", "secret_since"]].concat();
    for (args, file) in answers {
        let mut then = without(&expected(home, release, file), &names);
        let listed = then[0]["topics"].as_array().map_or(0, Vec::len);
        let listed = (0..listed).map(|place| format!("/0/topics/{place}"));
        for path in listed.chain(["/0/topic".to_owned()]) {
            if let Some(Value::Object(topic)) = then.pointer_mut(&path) {
                topic.remove("clock");
                topic.remove("fingerprint");
                // Its newest message ends, and no backup holds it. `check_diary` compares the messages.
                if topic.contains_key("timer") {
                    for field in ["posts", "last_post", "last_post_at"] {
                        topic.remove(field);
                    }
                }
            }
        }
        // d49ef97 guessed a device for statements that do not prove one.
        let log = then.pointer_mut("/0/log").and_then(Value::as_array_mut);
        for entry in log.filter(|_| release == SECOND).into_iter().flatten() {
            if entry["what"] != "joined" && entry["what"] != "new_secret" {
                entry["device"] = Value::Null;
            }
        }
        check_holds(&without(&said(home, args), &names), &then, file);
    }
}

fn stored_identity(home: &Home, release: &str) -> Value {
    parsed(&fs::read_to_string(fixture(home, release, "home/identity")).expect("a text"))
}

/// Checks that the secrets of a copied profile open: its node posts as the same author, from the same endpoint.
fn check_secrets(home: &Home, release: &str) {
    let identity = stored_identity(home, release);
    let args = ["post", "family", "still here", "--wait", "0", "--json"];
    let posted = parsed(&said(home, &args));
    assert_eq!(posted["event"]["pubkey"], identity["author"]);
    let status = parsed(&said(home, &["status", "--json"]));
    assert_eq!(status["peer_id"], identity["peer_id"]);
}

/// Checks that a restored profile is the same person, with all members, statements and devices of the backup.
fn check_restored_people(home: &Home, release: &str) {
    check_answers(home, release, &ANSWERS[6..7], &["devices"]);
    for ((args, file), list, id) in [(ANSWERS[7], "log", "id"), (ANSWERS[8], "devices", "device")] {
        let ids = |text: &str| -> Vec<Value> {
            let answer = parsed(text);
            let items = answer[list].as_array().expect("a list");
            items.iter().map(|item| item[id].clone()).collect()
        };
        let now = ids(&said(home, args));
        for id in ids(&expected(home, release, file)) {
            assert!(now.contains(&id), "{file} lacks {id}");
        }
    }
    let identity = parsed(&said(home, &["identity", "show", "--json"]));
    assert_eq!(identity["pubkey"], stored_identity(home, release)["author"]);
}

#[test]
fn the_profile_of_d49ef97_opens_whole_with_and_without_a_node() {
    check_second_profile(Home::new());
}

pub fn check_second_profile(home: Home) {
    let home = copied(home, SECOND);
    // Only a running node reports these.
    check_answers(&home, SECOND, &ANSWERS, &["epoch", "standing", "has_come"]);
    let _node = up(&home);
    check_answers(&home, SECOND, &ANSWERS, &[]);
    check_secrets(&home, SECOND);
}

#[test]
fn the_backup_of_d49ef97_is_restored_whole() {
    check_backup(Home::new());
}

pub fn check_backup(home: Home) {
    let home = restored(home, SECOND, "backup.bin");
    let _node = up(&home);
    check_answers(&home, SECOND, &ANSWERS[..6], &["epoch"]);
    check_restored_people(&home, SECOND);
}

#[test]
#[ignore = "slow: cargo xtask test slow"]
fn slow_the_owner_key_of_d49ef97_gives_its_powers_back() {
    check_owner_key(Home::new());
}

pub fn check_owner_key(home: Home) {
    check_owner_key_of(home, SECOND);
}

fn check_owner_key_of(home: Home, release: &str) {
    let home = copied(home, release);
    let key = fixture(&home, release, "owner.key");
    said(
        &home,
        &["topic", "owner", "family", "--from", &key.to_string_lossy()],
    );
    // Only the owner can remove an admin.
    said(&home, &["topic", "remove", "family", "太郎", "--yes"]);
    let members = parsed(&said(&home, &["topic", "members", "family", "--json"]));
    assert_eq!(members["members"].as_array().map(Vec::len), Some(1));
}
