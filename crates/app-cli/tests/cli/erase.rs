//! `kukuri erase`: what goes, what stays, and when it refuses.

use std::fs;

use serde_json::json;

use crate::program::{Home, json_of, run, says, up, write_private};

fn names(home: &Home) -> Vec<String> {
    let entries = fs::read_dir(home.path()).expect("a folder");
    let name = |entry: fs::DirEntry| entry.file_name().display().to_string();
    let mut names = Vec::from_iter(entries.map(|entry| name(entry.expect("readable"))));
    names.sort();
    names
}

#[test]
fn a_profile_goes_after_a_yes_and_the_files_of_the_user_stay() {
    let home = Home::new();
    says(&home, &["topic", "create", "family"]).check(0, &[]);
    let before = json_of(&home, &["identity", "show"]);
    let mut backup = home.kukuri(&["backup", "--passphrase-file"]);
    backup.arg(home.passphrase());
    run(backup.arg(home.path().join("kukuri.backup")), "").check(0, &[]);
    fs::write(home.path().join("kukuri.db.old"), "mine").expect("written");

    let node = up(&home);
    says(&home, &["erase", "--yes"]).check(4, &["in use"]);
    drop(node);
    says(&home, &["erase"]).check(2, &["owner keys of #family", "--yes"]);
    says(&home, &["topic", "show", "family"]).check(0, &[]);

    let erased = json_of(&home, &["erase", "--yes"]);
    assert_eq!(erased["owner_keys"], json!(["family"]));
    assert_eq!(erased["peer_id"], before["peer_id"]);
    assert_eq!(erased["kept"].as_array().map(Vec::len), Some(2), "{erased}");
    assert_eq!(names(&home), ["kukuri.backup", "kukuri.db.old"]);
    says(&home, &["erase", "--yes"]).check(8, &["there is no profile"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_forgotten_passphrase_or_an_interruption_does_not_keep_a_profile() {
    for is_interrupted in [false, true] {
        let home = Home::new();
        says(&home, &["topic", "create", "family"]).check(0, &[]);
        if is_interrupted {
            fs::remove_file(home.path().join("vault")).expect("removed")
        } else {
            write_private(&home.passphrase(), "wrong\n")
        }
        says(&home, &["erase", "--yes"]).check(0, &["owner keys of #family"]);
        assert_eq!(names(&home), [""; 0]);
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_folder_without_a_profile_is_left_alone() {
    let home = Home::at_full_cost();
    fs::create_dir(home.path()).expect("made");
    for name in ["lock", "vault"] {
        fs::write(home.path().join(name), "mine").expect("written");
    }
    says(&home, &["erase", "--yes"]).check(8, &["deleted nothing"]);
    for name in ["lock", "vault"] {
        let text = fs::read_to_string(home.path().join(name));
        assert_eq!(text.expect("it stays"), "mine");
    }
}
