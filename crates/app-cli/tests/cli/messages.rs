//! `kukuri forward`, `kukuri pin` and `kukuri note`.

use std::fs;

use crate::{
    family::{create, named, ok, texts, with_backup},
    program::{Home, json_of, says, up},
    samples::picture,
};

/// Runs a command that must succeed and print this.
#[track_caller]
fn prints(home: &Home, args: &[&str], part: &str) {
    let said = ok(home, args);
    assert!(said.out.contains(part), "{said:?}");
}

#[test]
fn a_post_is_pinned_and_forwarded() {
    let mika = named("mika");
    create(&mika, "family");
    ok(&mika, &["topic", "join", "lobby", "--public"]);
    let _node = up(&mika);
    let path = mika.beside("heron.png");
    fs::write(&path, picture(false)).expect("written");
    let path = path.display().to_string();
    ok(&mika, &["post", "family", "at the lake", "--attach", &path]);

    ok(&mika, &["pin", "family", "last"]);
    prints(&mika, &["pin", "family", "last"], "already pinned");
    prints(&mika, &["pin", "family"], "at the lake");
    assert!(!ok(&mika, &["kv", "list", "family"]).out.contains("pin"));
    prints(&mika, &["pin", "family", "last", "--undo"], "unpinned");
    let none = ok(&mika, &["pin", "family"]);
    assert_eq!(none.out + &none.err, "", "a pipe gets no advice");

    says(&mika, &["forward", "family", "last", "lobby"]).check(9, &["--yes"]);
    says(&mika, &["forward", "family", "last/2", "lobby"]).check(8, &["no file 2"]);
    assert!(texts(&mika, "lobby").is_empty());
    let copy = json_of(&mika, &["forward", "family", "last/1", "lobby", "--yes"]);
    assert_eq!(copy["files"][0]["kind"], "picture", "{copy}");
    assert!(!texts(&mika, "lobby")[0].contains("lake"));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_notes_come_back_from_a_backup() {
    let mika = named("mika");
    assert_eq!(ok(&mika, &["note"]).out, "");
    prints(&mika, &["note", "milk"], "saved in @me");
    with_backup(&mika, &["backup"], &mika);
    let restored = Home::new();
    with_backup(&restored, &["restore"], &mika);
    ok(&restored, &["note", "tea", "--wait", "0"]);
    assert_eq!(texts(&restored, "@me"), ["tea", "milk"]);
    prints(&restored, &["note"], "milk");
    ok(&restored, &["topic", "leave", "@me"]);
    assert_eq!(ok(&restored, &["note"]).out, "");
    ok(&restored, &["note", "eggs", "--wait", "0"]);
    prints(&restored, &["note"], "milk");
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_no_command_looks_for_a_member_of_the_notes() {
    let mika = named("mika");
    ok(&mika, &["topic", "join", "lobby"]);
    ok(&mika, &["post", "lobby", "milk", "--wait", "0"]);
    for command in [
        &["forward", "lobby", "last", "@me"][..],
        &["post", "@me", "tea"],
    ] {
        let ran = ok(&mika, command);
        assert_eq!((ran.out.as_str(), ran.err.as_str()), ("saved in @me", ""));
    }
}
