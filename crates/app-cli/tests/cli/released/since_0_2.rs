//! What 0.2.0 and later releases stored. Their fixtures also have files, pins, a note, a forward, a community and
//! automatic backups.

use std::fs;

use serde_json::{Value, json};

use super::{
    ANSWERS, check_answers, check_holds, check_owner_key_of, check_restored_people, check_secrets,
    copied, expected, fixture, parsed, restored, said,
};
use crate::program::{Home, Running, run, up};

/// What sets the fixture of one release apart.
pub struct Release {
    commit: &'static str,
    automatic_backup: &'static str,
    /// The files in `family`, named by post and number.
    files: [&'static str; 3],
    /// The commands whose output it holds beside [`ANSWERS`] and [`FURTHER_ANSWERS`].
    answers: &'static [(&'static [&'static str], &'static str)],
    /// Further fields that may differ.
    of_the_moment: &'static [&'static str],
}

pub const VERSION_0_2: Release = Release {
    commit: "4ab66e26",
    automatic_backup: "automatic/kukuri-d49b5845/2026-12-31.backup",
    files: ["0f8eb75ff20b-1", "8b5250f04a06-1", "8b5250f04a06-2"],
    answers: &[],
    of_the_moment: &[],
};

/// It adds a mailbox, a recreated topic, a direct message that has not opened, and a cursor.
pub const VERSION_0_3: Release = Release {
    commit: "a6fccada",
    automatic_backup: "automatic/kukuri-3dad978a/2027-01-02.backup",
    files: ["37a252ce642f-1", "5eef25f96e1f-1", "5eef25f96e1f-2"],
    answers: &[
        (&["read", "club", "--json"], "read-club.json"),
        (&["kv", "export", "club"], "kv-club.jsonl"),
        (&["read", "@oma", "--json"], "talk-Oma.json"),
        (
            &["topic", "mailbox", "family", "--json"],
            "mailbox-family.json",
        ),
    ],
    of_the_moment: &[
        // The request for the direct message ends after 14 days.
        "hold", "words",
        // These come from the mailbox's relay. `mailbox.allow` does not list it here, so no node dials it.
        "failure", "has_log", "missing", "waiting",
    ],
};

/// It adds the topic `diary`, which has a timer and deleted messages.
pub const VERSION_0_4: Release = Release {
    commit: "acf6b1b7",
    automatic_backup: "automatic/kukuri-8a29765a/2027-01-04.backup",
    files: ["4d90a6facdaa-1", "1a8b870c855a-1", "1a8b870c855a-2"],
    answers: VERSION_0_3.answers,
    of_the_moment: &[
        // As in 0.3.0.
        "hold",
        "words",
        "failure",
        "has_log",
        "missing",
        "waiting",
        // The sample's node was connected to the mailbox's relay, and stored a parcel there between the answers.
        "is_read",
        "stored_at",
    ],
};

/// It adds a title and a description for `family`, and the topic `lab`, which was joined with a shared secret.
pub const VERSION_0_5: Release = Release {
    commit: "14f95187",
    automatic_backup: "automatic/kukuri-3fc2c785/2027-01-05.backup",
    files: ["573b06bdcdd9-1", "77e3888ef8cd-1", "77e3888ef8cd-2"],
    ..VERSION_0_4
};

/// The commands whose output each of them holds beside [`ANSWERS`].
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

impl Release {
    /// Checks these answers, the further ones, and the bytes of each file. `changed` are the fields that may differ.
    #[track_caller]
    fn check_contents(&self, home: &Home, answers: &[(&[&str], &str)], changed: &[&str]) {
        let changed = [changed, &OF_DELIVERY, self.of_the_moment].concat();
        check_answers(home, self.commit, answers, &changed);
        check_answers(home, self.commit, &FURTHER_ANSWERS, &changed);
        check_answers(home, self.commit, self.answers, &changed);
        for name in self.files {
            let saved = home.beside(name);
            let file = name.replace('-', "/");
            let mut get = home.kukuri(&["file", "get", "family", &file, "--overwrite", "--output"]);
            run(get.arg(&saved), "").check(0, &[]);
            let original = fixture(home, self.commit, "expected/files").join(name);
            let original = fs::read(original).expect("a file of the fixture");
            assert!(fs::read(saved).expect("it was saved") == original, "{name}");
        }
        let pins = parsed(&said(home, &["pin", "birds", "--json"]));
        assert_eq!(pins["posts"][0]["event"]["content"], "A heron");
    }

    pub fn check_profile(&self, home: Home) {
        let home = copied(home, self.commit);
        // Only a running node reports these.
        self.check_contents(&home, &ANSWERS, &["epoch", "standing", "has_come"]);
        let _node = up(&home);
        self.check_contents(&home, &ANSWERS, &[]);
        check_secrets(&home, self.commit);
    }

    fn check_restoring(&self, backup: &str) {
        let home = restored(Home::new(), self.commit, backup);
        let _node = up(&home);
        // The new device adds a statement to each private topic, and pauses its mailboxes until it meets a member.
        self.check_contents(&home, &ANSWERS[..6], &["epoch", "current_bytes", "pause"]);
        check_restored_people(&home, self.commit);
    }
}

#[test]
#[cfg(unix)]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_the_guides_lines_go_back_after_a_crash() {
    use crate::{examples::page, program::check_integrity};

    let home = copied(Home::new(), VERSION_0_3.commit);
    let mut node = up(&home);
    said(
        &home,
        &["post", "family", "after the upgrade", "--wait", "0"],
    );
    node.signal(rustix::process::Signal::KILL);
    node.wait();
    let read = |name: &str| fs::read(home.path().join(name)).expect(name);
    assert!(!read("kukuri.db-wal").is_empty(), "the crash leaves a log");
    let copy = read("kukuri.db.schema-19.bak");

    let guide = page("docs/guide/upgrading.md");
    let (_, block) = guide
        .split_once("```sh\n")
        .expect("the guide has the lines");
    let (lines, _) = block.split_once("```").expect("the block ends");
    let mut shell = std::process::Command::new("sh");
    run(shell.args(["-c", lines]).current_dir(home.path()), "").check(0, &[]);

    // A command that only reads takes the older schema as it is.
    VERSION_0_3.check_contents(&home, &ANSWERS, &["epoch", "standing", "has_come"]);
    check_integrity(&home.path());
    assert!(read("newer/kukuri.db.schema-19.bak") == copy);

    // The newer database has lost nothing either.
    check_integrity(&home.path().join("newer"));
    let newer = home.path().join("newer/kukuri.db");
    fs::rename(newer, home.path().join("kukuri.db")).expect("moved");
    assert!(said(&home, &["read", "family"]).contains("after the upgrade"));
}

/// Declares the tests of one release, in a module of that name.
macro_rules! tests_of {
    ($module:ident, $release:ident) => {
        mod $module {
            use super::*;

            #[test]
            fn the_profile_opens_whole_with_and_without_a_node() {
                $release.check_profile(Home::new());
            }

            #[test]
            fn the_backup_is_restored_whole() {
                $release.check_restoring("backup.bin");
            }

            #[test]
            fn the_automatic_backup_is_restored_whole() {
                $release.check_restoring($release.automatic_backup);
            }

            #[test]
            #[ignore = "slow: cargo xtask test slow"]
            fn slow_the_owner_key_gives_its_powers_back() {
                check_owner_key_of(Home::new(), $release.commit);
            }
        }
    };
}

tests_of!(version_0_2, VERSION_0_2);
tests_of!(version_0_3, VERSION_0_3);
tests_of!(version_0_4, VERSION_0_4);
tests_of!(version_0_5, VERSION_0_5);

#[test]
fn a_follower_goes_on_from_the_cursor_of_0_3() {
    check_cursor(VERSION_0_3.commit);
}

#[test]
fn a_follower_goes_on_from_the_cursor_of_0_4() {
    check_cursor(VERSION_0_4.commit);
}

#[test]
fn a_follower_goes_on_from_the_cursor_of_0_5() {
    check_cursor(VERSION_0_5.commit);
}

#[test]
fn the_profile_of_0_5_keeps_the_values_of_its_shared_secret() {
    let home = copied(Home::new(), VERSION_0_5.commit);
    let answers: [(&[&str], &str); 1] = [(&["kv", "export", "lab"], "kv-lab.jsonl")];
    check_answers(&home, VERSION_0_5.commit, &answers, &OF_DELIVERY);
}

fn check_cursor(release: &str) {
    let home = copied(Home::new(), release);
    let _node = up(&home);
    let mut follow = home.kukuri(&["read", "shed", "--follow", "--json", "--cursor"]);
    follow.arg(fixture(&home, release, "shed.cursor"));
    let mut follower = Running::start(&mut follow);
    let mut next_post = || parsed(&follower.wait_for("\"type\":\"post\""));
    assert_eq!(next_post()["text"], "After the cursor");
    // Nothing else came after the cursor.
    said(&home, &["post", "shed", "still here", "--wait", "0"]);
    assert_eq!(next_post()["text"], "still here");
}

#[test]
fn the_profile_of_0_4_keeps_its_timer_and_shows_no_deleted_text() {
    let home = copied(Home::new(), VERSION_0_4.commit);
    check_diary(&home, |_| true);
    let _node = up(&home);
    check_diary(&home, |_| true);
}

#[test]
fn the_backups_of_0_4_keep_the_timer_and_lack_the_message_that_ends() {
    for backup in ["backup.bin", VERSION_0_4.automatic_backup] {
        let home = restored(Home::new(), VERSION_0_4.commit, backup);
        check_diary(&home, |post| post["expires_at"].is_null());
    }
}

/// Checks that `diary` has its timer, and that its readable messages are those of the fixture that `is_kept` accepts.
#[track_caller]
fn check_diary(home: &Home, is_kept: impl Fn(&Value) -> bool) {
    let now = parsed(&said(home, &["read", "diary", "--json"]));
    let then = parsed(&expected(home, VERSION_0_4.commit, "timer-diary.json"));
    check_holds(&now["topic"]["timer"], &then["topic"]["timer"], "timer");
    let readable = |answer: &Value| -> Vec<Value> {
        let posts = answer["posts"].as_array().expect("a list").iter();
        let posts = posts.filter(|post| post["text"].is_string());
        let fields =
            |post: &Value| json!({"event": post["event"], "expires_at": post["expires_at"]});
        posts.map(fields).collect()
    };
    let kept = readable(&then).into_iter().filter(is_kept).collect();
    check_holds(&Value::Array(readable(&now)), &kept, "diary");
}
