//! `--trust` and `--except` of `kukuri kv`, between the owner of the topic `lab` and a plain member.

use std::fs;

use serde_json::Value;

use crate::{
    commands::Scene,
    program::{Running, Said, run, until, write_private},
};

/// Lets `guest` into the topic `lab` of `admin`.
pub fn invite(admin: &Scene, guest: &Scene) {
    let ticket = admin.run(&["topic", "invite", "lab"]).out;
    let accept = ["topic", "accept", "--yes", "-"];
    run(&mut guest.home.kukuri(&accept), &ticket).check(0, &[]);
}

/// The public key of a profile.
pub fn key_of(scene: &Scene) -> String {
    let shown = scene.json(&["identity", "show"]);
    shown["npub"].as_str().expect("a key").to_owned()
}

/// Runs a command in the folder beside the home.
fn say(scene: &Scene, words: &str) -> Said {
    run(&mut command(scene, words), "")
}

fn command(scene: &Scene, words: &str) -> std::process::Command {
    let mut command = scene.home.kukuri(&Vec::from_iter(words.split(' ')));
    command.current_dir(scene.home.beside(""));
    command
}

#[track_caller]
fn json(scene: &Scene, words: &str) -> Value {
    let said = say(scene, &format!("--json {words}"));
    said.check(0, &[]);
    serde_json::from_str(&said.out).expect("JSON")
}

/// Makes `writer` write, and waits until `reader` has that.
fn write(writer: &Scene, reader: &Scene, verb: &str, key: &str, rest: &str) {
    let written = json(writer, format!("kv {verb} lab {key} {rest}").trim_end());
    let revision = written["revision"].as_str().expect("a revision");
    until("the write has arrived", || {
        let history = say(reader, &format!("--json kv history lab {key}"));
        history.out.contains(revision)
    });
}

fn desk_and_pi() -> [Scene; 2] {
    let [desk, pi] = [Scene::with_node(), Scene::with_node()];
    json(&pi, "identity name pi");
    json(&desk, "topic create lab");
    invite(&desk, &pi);
    write(&desk, &pi, "put", "config/db", "good");
    [desk, pi]
}

#[track_caller]
fn check_refused(scene: &Scene, words: &str) {
    for reader in [
        "kv get lab config/db",
        "--json kv get lab config/db",
        "kv list lab config/ --limit 1 --after config/z",
        "kv export lab config/",
        "kv watch lab config/ --current --cursor unused",
    ] {
        let said = say(scene, &format!("{reader} --trust admins"));
        said.check(9, &[words]);
        assert_eq!(said.out, "", "{reader}");
    }
    let cursor = fs::read(scene.home.beside("unused")).unwrap_or_default();
    assert!(cursor.is_empty(), "the cursor has moved");
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_readers_refuse_what_no_admin_wrote_and_an_admin_repairs_it() {
    let [desk, pi] = &desk_and_pi();
    write(desk, pi, "put", "config/a", "first");
    let good = say(desk, "kv export lab config/ --trust admins");
    write_private(&desk.home.beside("good.jsonl"), &good.out);
    for reader in [
        "kv export lab config/",
        "--json kv list lab config/",
        "--json kv list lab config/ --limit 1",
        "--json kv list lab config/ --after config/a",
    ] {
        // A receipt that arrives between the two commands changes an entry's `state`.
        until("the check changes no output", || {
            let checked = say(desk, &format!("{reader} --trust admins"));
            checked.check(0, &[]);
            checked.out == say(desk, reader).out
        });
    }
    let revision = say(desk, "kv get lab config/db --revision").out;

    write(pi, desk, "put", "config/db", "evil --ttl 1s");
    until("the value has expired", || {
        say(desk, "kv get lab config/db").code == Some(8)
    });
    check_refused(desk, "config/db was last written by pi (");
    write(pi, desk, "put", "config/db", "good");
    write(pi, desk, "delete", "config/db", "");
    check_refused(desk, "kv why lab config/db");
    write(pi, desk, "put", "config/db", "good");
    check_refused(desk, "whom you do not trust");
    let earlier = format!("--revision {}", revision.trim());
    let by_key = format!("--trust {}", key_of(pi));
    for flag in [earlier, by_key] {
        let got = say(desk, &format!("kv get lab config/db --trust admins {flag}"));
        assert_eq!(got.out, "good", "{got:?}");
    }

    write(pi, desk, "put", "config/extra", "evil");
    assert_eq!(json(desk, "kv import lab good.jsonl")["written"], 0);
    let imported = json(desk, "kv import lab good.jsonl --trust admins");
    assert_eq!(imported["written"], 1);
    let deleted = json(desk, "kv delete lab --prefix config/ --except admins");
    assert_eq!(deleted["deleted"], 1);
    let listed = json(desk, "kv list lab config/ --trust admins");
    assert_eq!(listed["entries"].as_array().map(Vec::len), Some(2));
    say(desk, "kv delete lab config/db --except admins").check(2, &["--prefix"]);
    say(desk, "kv get lab config/db --trust pi").check(2, &["a whole public key"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_readers_refuse_a_removed_admins_value_and_its_copy_also_without_a_node() {
    let [mut desk, pi] = desk_and_pi();
    let key = key_of(&pi);
    json(&desk, &format!("topic admin add lab {key}"));
    write(&pi, &desk, "put", "config/db", "evil");
    assert_eq!(
        say(&desk, "kv get lab config/db --trust admins").out,
        "evil"
    );
    json(&desk, &format!("topic remove lab {key} --yes"));
    check_refused(&desk, "whom you do not trust");
    json(&desk, "topic recreate lab");
    assert_eq!(json(&desk, "kv get lab config/db")["is_copy"], true);
    desk.node.take().expect("a node").stop_cleanly();
    check_refused(&desk, "config/db was copied");
    json(&desk, "kv put lab config/db good --wait 0");
    assert_eq!(
        say(&desk, "kv get lab config/db --trust admins").out,
        "good"
    );
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_watcher_ends_at_an_untrusted_write_and_goes_on_after_the_repair() {
    let [desk, pi] = &desk_and_pi();
    let words = "--json kv watch lab config/ --current --cursor cursor --trust admins";
    let mut watcher = Running::start(&mut command(desk, words));
    watcher.wait_for(r#""value":"good""#);
    write(pi, desk, "put", "config/db", "evil");
    let ended = watcher.end();
    ended.check(9, &[r#""code":"untrusted""#]);
    assert!(!ended.out.contains("evil"), "{ended:?}");

    write(desk, pi, "put", "config/db", "repaired");
    let mut watcher = Running::start(&mut command(desk, words));
    assert!(watcher.wait_for("config/db").contains("repaired"));
}
