//! A database that is damaged or gone: what `kukuri rescue` saves, and which names stay private.

use std::{fs, path::PathBuf};

use serde_json::{Value, json};

use crate::{
    family::{member, ok, owner, texts, topics, with_backup},
    program::{Home, json_of, run, says, until, up},
};

const PAGE_BYTES: usize = 4_096;
const PHOTO: &[u8] = b"the only copy";

fn database(home: &Home) -> PathBuf {
    home.path().join("kukuri.db")
}

/// The owner of #family with a post and its file, whose node does not run.
fn owner_with_a_photo() -> Home {
    let home = Home::new();
    ok(&home, &["topic", "create", "family"]);
    let photo = home.beside("photo.bin");
    fs::write(&photo, PHOTO).expect("written");
    let mut post = home.kukuri(&["post", "family", "look", "--wait", "0", "--attach"]);
    run(post.arg(photo), "").check(0, &[]);
    home
}

/// Overwrites the pages that `is_hit` picks by their index and their bytes. Returns the file.
fn damage(home: &Home, is_hit: impl Fn(usize, &[u8]) -> bool) -> Vec<u8> {
    let mut bytes = fs::read(database(home)).expect("read");
    for (index, page) in bytes.chunks_mut(PAGE_BYTES).enumerate() {
        if is_hit(index, page) {
            page.fill(0xaa);
        }
    }
    fs::write(database(home), &bytes).expect("written");
    bytes
}

fn rescue(home: &Home) -> Value {
    json_of(home, &["rescue"])["rescued"].clone()
}

fn saved_files(home: &Home) -> Vec<Vec<u8>> {
    let files = fs::read_dir(home.path().join("files.saved")).expect("a folder");
    let read = |entry: fs::DirEntry| fs::read(entry.path()).expect("read");
    files.flatten().map(read).collect()
}

#[track_caller]
fn check_stays_private(home: &Home, name: &str, why: &str) {
    run(&mut home.kukuri(&["join", name]), "hello\n").check(9, &[why, "--public"]);
    let public = format!("{name} public");
    assert!(!topics(home).contains(&public));
}

#[test]
fn keys_posts_and_files_outlive_the_first_page() {
    let home = owner_with_a_photo();
    ok(&home, &["topic", "join", "lobby", "--public"]);
    assert_eq!(rescue(&home), Value::Null, "nothing is damaged yet");
    let damaged = damage(&home, |index, _| index == 0);
    let advice = ["owner keys", "kukuri rescue", "restore FILE"];
    says(&home, &["join", "family"]).check(7, &advice);

    let rescued = rescue(&home);
    for (field, expected) in [
        ("topics", json!(["family"])),
        ("owner_keys", json!(["family"])),
        ("closed", json!([])),
        ("posts", json!(1)),
        ("files", json!(1)),
        ("saved_files", json!(0)),
    ] {
        assert_eq!(rescued[field], expected, "{rescued}");
    }
    let kept = rescued["damaged_database"].as_str().expect("a path");
    assert!(fs::read(kept).expect("it is kept") == damaged);
    assert_eq!(rescue(&home), Value::Null, "the new one is sound");
    assert_eq!(topics(&home), ["family private", "lobby public"]);
    let mut get = home.kukuri(&["file", "get", "family", "last/1", "-o"]);
    run(get.arg(home.beside("got")), "").check(0, &[]);
    assert_eq!(fs::read(home.beside("got")).expect("read"), PHOTO);

    let _node = up(&home);
    let ken = member(&home, "ken");
    let _ken = up(&ken);
    until("a newcomer reads it", || {
        texts(&ken, "family").concat().starts_with("look")
    });
    ok(&home, &["topic", "admin", "add", "family", "ken"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_an_owner_key_outlives_its_log_and_works_on_the_device_of_a_member() {
    let (mika, node) = owner();
    let ken = member(&mika, "ken");
    drop(node);
    ok(&mika, &["topic", "join", "family", "--public"]);
    // The leaves of `events`, whose tags are JSON.
    let has_tags = |page: &[u8]| page.windows(3).any(|bytes| bytes == br#"[[""#);
    damage(&mika, |_, page| {
        has_tags(page) && !page.windows(6).any(|it| it == b"CREATE")
    });

    let rescued = rescue(&mika);
    assert_eq!(rescued["closed"], json!(["family"]), "{rescued}");
    check_stays_private(&mika, "family", "a private topic");
    let key = rescued["owner_key_files"][0].as_str().expect("a path");
    ok(&ken, &["topic", "owner", "family", "--from", key]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_nothing_readable_leads_to_the_backup_and_keeps_the_files() {
    let home = owner_with_a_photo();
    with_backup(&home, &["backup"], &home);
    damage(&home, |_, _| true);
    let said = ok(&home, &["rescue"]);
    for part in ["not rescued: #family", "your last backup is", "files.saved"] {
        assert!(said.out.contains(part), "{said:?}");
    }
    check_stays_private(&home, "family", "no longer has");
    assert_eq!(saved_files(&home), [PHOTO]);
    assert_eq!(json_of(&home, &["erase", "--yes"])["kept"], json!([]));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_names_and_files_outlive_a_database_that_was_moved_away() {
    let home = owner_with_a_photo();
    ok(&home, &["topic", "rename", "family", "home"]);
    damage(&home, |index, _| index == 0);
    fs::rename(database(&home), home.beside("away")).expect("moved");
    for name in ["family", "home"] {
        check_stays_private(&home, name, "kukuri rescue");
    }
    ok(&home, &["topic", "join", "lobby"]);
    assert_eq!(saved_files(&home), [PHOTO]);

    fs::rename(home.beside("away"), database(&home)).expect("moved");
    let rescued = rescue(&home);
    assert_eq!(rescued["topics"], json!(["home"]), "{rescued}");
    assert!(!home.path().join("files.saved").exists());
}

/// The steps of the guide, after the node on the empty database has crashed.
#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_sound_database_that_was_moved_away_comes_back_with_its_files() {
    let home = owner_with_a_photo();
    fs::rename(database(&home), home.beside("away")).expect("moved");
    let node = up(&home);
    ok(&home, &["topic", "join", "lobby"]);
    // This kills it.
    drop(node);
    assert_eq!(saved_files(&home), [PHOTO]);

    for name in ["kukuri.db", "kukuri.db-wal"] {
        fs::rename(home.path().join(name), home.beside(name)).expect("moved");
    }
    fs::rename(home.beside("away"), database(&home)).expect("moved");
    assert_eq!(rescue(&home), Value::Null);
    assert_eq!(topics(&home), ["family private"]);
    let mut get = home.kukuri(&["file", "get", "family", "last/1", "-o"]);
    run(get.arg(home.beside("got")), "").check(0, &[]);
    assert_eq!(fs::read(home.beside("got")).expect("read"), PHOTO);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_restored_profile_remembers_its_names_before_its_first_start() {
    let old = owner_with_a_photo();
    let new = Home::new();
    with_backup(&old, &["backup"], &old);
    with_backup(&new, &["restore"], &old);
    fs::remove_file(database(&new)).expect("removed");
    check_stays_private(&new, "family", "no longer has");
}

/// As with a profile that only earlier versions have used.
#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_without_remembered_names_every_name_needs_the_flag() {
    let home = owner_with_a_photo();
    for file in [database(&home), home.path().join("kukuri.names")] {
        fs::remove_file(file).expect("removed");
    }
    for name in ["family", "lobby"] {
        check_stays_private(&home, name, "may have been a private topic");
    }
    ok(&home, &["topic", "join", "lobby", "--public"]);
    ok(&home, &["post", "lobby", "hello", "--wait", "0"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_restore_in_the_place_of_a_lost_database_does_not_take_this_device_for_lost() {
    let home = owner_with_a_photo();
    with_backup(&home, &["backup"], &home);
    fs::remove_file(database(&home)).expect("removed");
    let restored = with_backup(&home, &["restore", "--lost", "all", "--json"], &home);
    let restored: Value = serde_json::from_str(&restored.out).expect("one document");
    assert_eq!(restored["lost"], json!([]));
    assert_eq!(restored["topics"], json!(["family"]));
}
