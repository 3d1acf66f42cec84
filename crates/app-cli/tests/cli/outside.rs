//! Text from outside as people have it: empty and marked files, other line ends, other encodings, and
//! readers that leave.

use std::{
    io::Write as _,
    process::{Command, Output},
};

use serde_json::{Value, json};

#[cfg(unix)]
use crate::program::{Running, through_shell};
use crate::{
    commands::Scene,
    entries::{joined, put},
    program::{Home, json_of, piped, run, write_private},
};

fn given(command: &mut Command, input: &[u8]) -> Output {
    let mut child = piped(command);
    let mut stdin = child.stdin.take().expect("piped");
    // A command that does not read is judged by what it said.
    let _ = stdin.write_all(input);
    drop(stdin);
    child.wait_with_output().expect("it ends")
}

fn utf16(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}

#[test]
fn an_empty_input_is_no_value_unless_it_was_asked_for() {
    let [scene, _] = joined();
    put(&scene, "a", "before");
    let missing = scene.run(&["kv", "put", "lobby", "a", "--wait", "0"]);
    missing.check(2, &["a value is missing", "  do: ", "''"]);
    assert_eq!(scene.json(&["kv", "get", "lobby", "a"])["value"], "before");
    for way in [&["-"][..], &["--file", "-"], &[""]] {
        put(&scene, "a", "before");
        let args = [&["kv", "put", "lobby", "a", "--wait", "0"], way].concat();
        let said = scene.run(&args);
        said.check(0, &[]);
        assert_eq!(said.err, "", "{way:?}");
        assert_eq!(scene.json(&["kv", "get", "lobby", "a"])["value"], "");
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_what_is_read_without_being_asked_for_is_told() {
    let [scene, _] = joined();
    let told = "read 6 bytes from standard input";
    for args in [
        &["kv", "put", "lobby", "a", "--wait", "0"][..],
        &["post", "lobby", "--wait", "0"],
    ] {
        run(&mut scene.home.kukuri(args), "b\nc\nd\n").check(0, &[]);
        let said = run(&mut scene.home.kukuri(args), "indigo");
        said.check(0, &[told]);
        let asked = run(&mut scene.home.kukuri(&[args, &["-"]].concat()), "indigo");
        asked.check(0, &[]);
        assert!(!asked.err.contains("standard input"), "{asked:#?}");
        let said = run(
            &mut scene.home.kukuri(&[&["--json"], args].concat()),
            "indigo",
        );
        said.check(0, &[]);
        let line: Value = serde_json::from_str(&said.err).expect("JSON");
        assert_eq!(line, json!({ "read_from_stdin": { "bytes": 6 } }));
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_utf16_is_read_by_its_mark_and_refused_without_one() {
    let home = Home::new();
    let json = |args: &[&str]| json_of(&home, args);
    for (args, text) in [
        (&["join", "lobby"][..], "一"),
        (&["post", "lobby", "-", "--wait", "0"], "二"),
        (&["shell", "lobby", "--wait", "0"], "post 三"),
        (
            &["kv", "import", "lobby", "-", "--wait", "0"],
            "{\"a\":\"猫\"}",
        ),
    ] {
        let input = utf16(&format!("\u{FEFF}{text}\r\n"));
        let said = given(&mut home.kukuri(args), &input);
        assert!(said.status.success(), "{args:?}: {said:?}");
        let said = given(&mut home.kukuri(args), &input[2..]);
        let err = String::from_utf8_lossy(&said.stderr);
        let refusal = "standard input is not UTF-8 text at line ";
        assert!(
            !said.status.success() && err.contains(refusal),
            "{args:?}: {err}"
        );
    }
    assert_eq!(json(&["kv", "get", "lobby", "a"])["value"], "猫");
    let read = json(&["read", "lobby"]);
    let posts = read["posts"].as_array().expect("a list").iter();
    let texts = Vec::from_iter(posts.filter_map(|post| post["event"]["content"].as_str()));
    assert_eq!(texts, ["三", "二", "一"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_dash_is_standard_input_for_a_text_and_for_a_file() {
    let home = Home::new();
    let say =
        |line: &str, input: &str| run(&mut home.kukuri(&Vec::from_iter(line.split(' '))), input);
    say("topic create lab", "").check(0, &[]);
    let families = "👨\u{200d}👩\u{200d}👧\u{200d}👦".repeat(10);
    for (which, text) in [("description", "two\nlines"), ("title", families.as_str())] {
        say(
            &format!("topic {which} lab - --wait 0"),
            &format!("{text}\r\n"),
        )
        .check(0, &[]);
        assert_eq!(json_of(&home, &["topic", which, "lab"])["text"], text);
    }
    say("identity name -", "Aoi\n").check(0, &[]);
    assert!(say("identity name", "").out.contains("Aoi"));

    say("post lab --attach - --wait 0", "\u{FEFF}a\r\n\0").check(0, &[]);
    let saved = given(
        &mut home.kukuri(&["file", "get", "lab", "last", "-o", "-"]),
        b"",
    );
    assert_eq!(saved.stdout, "\u{FEFF}a\r\n\0".as_bytes(), "{saved:?}");

    let passphrase = "correct horse battery\n";
    let key = say("identity export --passphrase-file -", passphrase);
    key.check(0, &[]);
    let file = home.beside("exported.passphrase");
    write_private(&file, passphrase);
    let other = Home::new();
    let mut import = other.kukuri(&["identity", "import", "-", "--yes", "--passphrase-file"]);
    run(import.arg(&file), &key.out).check(0, &[]);

    for line in ["post lab - --attach -", "restore - --passphrase-file -"] {
        say(line, passphrase).check(2, &["only one argument"]);
    }
}

#[test]
#[ignore = "slow: cargo xtask test slow"]
fn slow_posts_from_a_pipe_are_the_same_from_every_system() {
    let home = Home::new();
    for text in ["\u{FEFF}a1\r\na2\r\n", "b1\rb2\r", "c1\nc2"] {
        run(&mut home.kukuri(&["join", "lobby"]), text).check(0, &[]);
    }
    let whole = ["post", "lobby", "-", "--wait", "0"];
    run(&mut home.kukuri(&whole), "\u{FEFF}d1\r\nd2\r\n").check(0, &[]);
    let read = run(&mut home.kukuri(&["--json", "read", "lobby"]), "");
    let read: Value = serde_json::from_str(&read.out).expect("JSON");
    let posts = read["posts"].as_array().expect("a list").iter();
    let mut texts: Vec<&str> = posts
        .filter_map(|post| post["event"]["content"].as_str())
        .collect();
    texts.sort_unstable();
    assert_eq!(texts, ["a1", "a2", "b1", "b2", "c1", "c2", "d1\nd2"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_marked_passphrase_file_opens_what_the_plain_one_sealed() {
    let home = Home::at_full_cost();
    write_private(&home.passphrase(), "caf\u{e9}\n");
    run(&mut home.kukuri(&["join", "lobby"]), "").check(0, &[]);
    for form in ["\u{FEFF}caf\u{e9}\r\n", "cafe\u{301}", "caf\u{e9}\rmore\r"] {
        write_private(&home.passphrase(), form);
        run(&mut home.kukuri(&["post", "lobby", "x", "--wait", "0"]), "").check(0, &[]);
    }
    write_private(&home.passphrase(), "cafe\n");
    let wrong = run(&mut home.kukuri(&["post", "lobby", "x", "--wait", "0"]), "");
    wrong.check(6, &["passphrase"]);
}

#[cfg(target_os = "linux")]
#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_mounted_passphrase_file_is_taken_with_a_warning_if_others_can_read_it() {
    use std::{fs, os::unix::fs::PermissionsExt as _, path::Path};
    let set_mode = |path: &Path, mode| {
        fs::set_permissions(path, fs::Permissions::from_mode(mode)).expect("it is ours");
    };
    let home = Home::new();
    let folder = tempfile::tempdir_in("/tmp").expect("a temporary folder");
    let file = folder.path().join("passphrase");
    fs::copy(home.passphrase(), &file).expect("copied");
    let join = || {
        let mut command = home.kukuri(&["join", "lobby"]);
        run(command.env("KUKURI_KEYRING__PASSPHRASE_FILE", &file), "")
    };
    let warning = "other users of this machine can read";

    set_mode(&file, 0o444);
    set_mode(folder.path(), 0o700);
    let closed = join();
    closed.check(0, &[]);
    assert!(!closed.err.contains(warning), "{closed:#?}");

    set_mode(folder.path(), 0o755);
    join().check(0, &[warning]);
    let mut backup = home.kukuri(&["backup", "--passphrase-file"]);
    run(backup.arg(&file).arg(home.beside("backup")), "").check(0, &[warning]);

    set_mode(&file, 0o666);
    join().check(6, &["others can write", "chmod 600"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_names_that_look_the_same_are_one_topic_and_one_may_begin_like_an_id() {
    for scene in Scene::both() {
        for (typed, name, other) in [
            ("＃Tea", "tea", "#tea"),
            ("☕\u{FE0F}", "☕", "☕"),
            ("id:tea", "id:tea", "#id:tea"),
            ("id:12345678", "id:12345678", "id:12345678"),
        ] {
            assert_eq!(scene.json(&["topic", "join", typed])["name"], name);
            scene.json(&["post", other, "hello", "--wait", "0"]);
            assert_eq!(scene.json(&["topic", "show", typed])["name"], name);
            assert_eq!(scene.json(&["topic", "leave", other])["left"], true);
        }
        assert_eq!(scene.json(&["topic", "list"])["topics"], json!([]));
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_pipe_gets_all_keys_and_a_limit_holds() {
    let [scene, _] = joined();
    let lines: String = (0..1_203)
        .map(|n| format!("{{\"key\":\"k/{n:04}\",\"value\":\"x\"}}\n"))
        .collect();
    let import = ["kv", "import", "lobby", "-", "--wait", "0"];
    run(&mut scene.home.kukuri(&import), &lines).check(0, &[]);
    let count = |args: &[&str]| {
        let listed = scene.json(&[&["kv", "list", "lobby"], args].concat());
        let count = listed["entries"].as_array().expect("a list").len();
        (count, listed["next"].clone())
    };
    assert_eq!(count(&[]), (1_203, Value::Null));
    assert_eq!(count(&["k/", "--after", "k/0202"]), (1_000, Value::Null));
    assert_eq!(count(&["--limit", "7"]), (7, json!("k/0006")));
    let words = scene.run(&["kv", "list", "lobby"]);
    words.check(0, &[]);
    assert_eq!(words.out.lines().count(), 1_204);
    assert!(!words.err.contains("there are more"), "{}", words.err);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_keys_that_look_the_same_are_told_apart() {
    let [scene, _] = joined();
    put(&scene, "menu/caf\u{e9}", "1");
    let args = ["kv", "put", "lobby", "menu/cafe\u{301}", "2", "--wait", "0"];
    let said = scene.run(&args);
    said.check(
        0,
        &[
            "look the same",
            r#""menu/caf\u{e9}""#,
            r#""menu/cafe\u{301}""#,
        ],
    );
    scene
        .run(&["kv", "list", "lobby"])
        .check(0, &["look the same"]);
    let other = scene.run(&["kv", "put", "lobby", "menu/cafe", "3", "--wait", "0"]);
    other.check(0, &[]);
    assert!(!other.err.contains("look the same"), "{other:#?}");
}

#[test]
#[cfg(unix)]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_who_follows_ends_when_nobody_reads_it_any_more() {
    let scene = Scene::with_node();
    scene.json(&["topic", "join", "lobby"]);
    scene.json(&["post", "lobby", "hello", "--wait", "0"]);
    put(&scene, "a", "1");
    for args in [
        &["kv", "watch", "lobby", "--current"][..],
        &["read", "lobby", "--follow"],
    ] {
        // Nothing more happens in the topic: the end cannot come from a failed write.
        let line = "\"$0\" \"$@\" | head -n 1";
        let head = Running::start(&mut through_shell(&scene.home.kukuri(args), line));
        head.end().check(0, &[]);
    }
}

#[test]
#[cfg(unix)]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_reader_that_leaves_early_is_no_panic() {
    let home = Home::new();
    for args in [
        &["completions", "bash"][..],
        &["--help"],
        &["nonsense"],
        &["join", "lobby"],
    ] {
        for errors in ["", "2>&1"] {
            // Where nobody reads the errors either, the exit code tells of a panic.
            let line =
                format!("{{ (\"$0\" \"$@\" {errors}; echo \"code $?.\" >&3) | true; }} 3>&1 2>&1");
            let mut command = through_shell(&home.kukuri(args), &line);
            let said = run(command.env("LANG", "ja_JP.UTF-8"), "");
            assert!(!said.out.contains("panicked"), "{said:#?}");
            assert!(said.out.contains("code "), "{said:#?}");
            assert!(!said.out.contains("code 101."), "{said:#?}");
        }
    }
}
