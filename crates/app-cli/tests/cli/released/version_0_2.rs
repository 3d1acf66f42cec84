//! What 0.2.0 stored. Its fixture also has files, pins, a note, a forward, a community and automatic backups.

use std::fs;

use super::{
    ANSWERS, check_answers, check_owner_key_of, check_restored_people, check_secrets, copied,
    fixture, parsed, restored, said,
};
use crate::program::{Home, run, up};

const RELEASE: &str = "4ab66e26";

/// The commands whose output it holds beside [`ANSWERS`].
const FURTHER_ANSWERS: [(&[&str], &str); 4] = [
    (&["file", "list", "family", "--json"], "files-family.json"),
    (&["pin", "family", "--json"], "pins-family.json"),
    (&["read", "@me", "--json"], "notes.json"),
    (
        &["read", "birds", "--circle", "--json"],
        "circle-birds.json",
    ),
];

/// The fields that depend on when members last confirmed a post or a file.
const OF_DELIVERY: [&str; 3] = ["delivery", "held_by", "unconfirmed_since"];

/// Checks these answers, the further ones, and the bytes of each file. `changed` are the fields that may differ.
#[track_caller]
fn check_contents(home: &Home, answers: &[(&[&str], &str)], changed: &[&str]) {
    let changed = [changed, &OF_DELIVERY].concat();
    check_answers(home, RELEASE, answers, &changed);
    check_answers(home, RELEASE, &FURTHER_ANSWERS, &changed);
    for name in ["0f8eb75ff20b-1", "8b5250f04a06-1", "8b5250f04a06-2"] {
        let saved = home.beside(name);
        let file = name.replace('-', "/");
        let mut get = home.kukuri(&["file", "get", "family", &file, "--overwrite", "--output"]);
        run(get.arg(&saved), "").check(0, &[]);
        let original = fixture(RELEASE, "expected/files").join(name);
        let original = fs::read(original).expect("a file of the fixture");
        assert!(fs::read(saved).expect("it was saved") == original, "{name}");
    }
    let pins = parsed(&said(home, &["pin", "birds", "--json"]));
    assert_eq!(pins["posts"][0]["event"]["content"], "A heron");
}

#[test]
fn the_profile_opens_whole_with_and_without_a_node() {
    check_profile(Home::new());
}

pub fn check_profile(home: Home) {
    let home = copied(home, RELEASE);
    // Only a running node reports these.
    check_contents(&home, &ANSWERS, &["epoch", "standing", "has_come"]);
    let _node = up(&home);
    check_contents(&home, &ANSWERS, &[]);
    check_secrets(&home, RELEASE);
}

#[test]
fn the_backup_is_restored_whole() {
    check_restoring("backup.bin");
}

#[test]
fn the_automatic_backup_is_restored_whole() {
    check_restoring("automatic/kukuri-d49b5845/2026-12-31.backup");
}

fn check_restoring(backup: &str) {
    let home = restored(Home::new(), RELEASE, backup);
    let _node = up(&home);
    // The new device adds a statement to each private topic.
    check_contents(&home, &ANSWERS[..6], &["epoch", "current_bytes"]);
    check_restored_people(&home, RELEASE);
}

#[test]
fn the_owner_key_gives_its_powers_back() {
    check_owner_key_of(Home::new(), RELEASE);
}
