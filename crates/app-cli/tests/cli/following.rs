//! `read --follow` and `kv watch` with a cursor and a program, beside nodes that come and go.

use std::{fs, os::unix::fs::PermissionsExt as _, process::Command};

use rustix::process::Signal;
use serde_json::{Value, json};

use crate::{
    family::{accept, id_of, member, named, ok, owner, up_near, up_with},
    program::{Home, Running, json_of, run, says, through_shell, until, up},
    socket::Script,
};

/// Writes an executable file beside the home.
pub fn write_script(home: &Home, name: &str, text: &str) {
    let path = home.beside(name);
    fs::write(&path, text).expect("written");
    fs::set_permissions(&path, fs::Permissions::from_mode(0o700)).expect("set");
}

pub fn in_lobby() -> Home {
    let home = named("aoi");
    ok(&home, &["topic", "join", "lobby"]);
    home
}

/// A command in the folder beside the home.
fn command(home: &Home, words: &str) -> Command {
    let mut command = home.kukuri(&Vec::from_iter(words.split(' ')));
    command.current_dir(home.beside(""));
    command
}

/// Starts a follower whose remarks are among its output, and waits until it watches.
fn start(home: &Home, words: &str) -> Running {
    let mut command = through_shell(&command(home, words), "exec \"$0\" \"$@\" 2>&1");
    let mut follower = Running::start(command.current_dir(home.beside("")));
    follower.wait_for("watching ");
    follower
}

fn write(home: &Home, words: &str) -> Value {
    let args = words.split(' ').chain(["--wait", "0"]);
    json_of(home, &Vec::from_iter(args))
}

fn next_line(follower: &mut Running, of_type: &str) -> Value {
    let line = follower.wait_for(&format!("\"type\":\"{of_type}\""));
    serde_json::from_str(&line).expect("JSON")
}

#[test]
fn a_program_gets_each_new_post_as_it_is_now_until_it_has_handled_it() {
    let home = in_lobby();
    let _node = up(&home);
    write_script(&home, "bot", "#!/bin/sh\ncat\ntest ! -e broken\n");
    let words = "read lobby --follow --cursor cursor --exec ./bot";
    write(&home, "post lobby history");
    let mut bot = start(&home, words);
    let first = write(&home, "post lobby $(first)");
    let line = next_line(&mut bot, "post");
    assert_eq!(line["text"], "$(first)");
    assert_eq!(line["id"], first["event"]["id"]);
    assert_eq!(line["is_own"], true);
    run(&mut command(&home, words), "").check(4, &["another process uses the cursor"]);
    bot.stop().check(130, &[]);

    for words in [
        "post lobby 4711",
        "delete lobby last",
        "post lobby Saterday",
        "edit lobby last Saturday",
        "post lobby last",
    ] {
        write(&home, words);
    }
    fs::write(home.beside("broken"), "").expect("written");
    let failed = run(&mut command(&home, words), "");
    failed.check(9, &["./bot failed on"]);
    assert_eq!(failed.out.lines().count(), 1, "{failed:#?}");
    fs::remove_file(home.beside("broken")).expect("removed");
    let mut bot = start(&home, words);
    for text in ["Saturday", "last"] {
        assert_eq!(next_line(&mut bot, "post")["text"], text);
    }
    let page = json_of(&home, &["read", "lobby", "--limit", "3"]);
    let texts = [0, 1, 2].map(|n| page["posts"][n].get("text"));
    assert_eq!(
        texts,
        [Some(&json!("last")), Some(&json!("Saturday")), None]
    );
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_bot_of_all_topics_skips_a_failing_post_and_gets_what_the_socket_gives() {
    let home = in_lobby();
    let _node = up(&home);
    write_script(&home, "bot", "#!/bin/sh\ntee -a got | grep -v poison\n");
    let words = "read --follow --cursor cursor --exec ./bot --retries 1";
    let mut socket = Script::subscribed(&home, &json!({ "topic": "lobby" }));
    let mut bot = start(&home, words);
    let poison = write(&home, "post lobby poison");
    let id = poison["event"]["id"].as_str().expect("an id");
    assert!(bot.wait_for("kukuri skips it").contains(id));
    ok(&home, &["topic", "create", "later"]);
    ok(&home, &["post", "--", "later", "-3 °C"]);
    assert_eq!(next_line(&mut bot, "post")["text"], "-3 °C");
    bot.stop().check(130, &[]);
    write(&home, "post lobby missed");
    assert_eq!(
        next_line(&mut start(&home, words), "post")["text"],
        "missed"
    );

    let got = fs::read_to_string(home.beside("got")).expect("written");
    assert_eq!(
        got.matches(id).count(),
        2 * 2,
        "two runs, and the id is twice in a line"
    );
    let line: Value = serde_json::from_str(got.lines().next().expect("a line")).expect("JSON");
    let mut events = std::iter::repeat_with(|| socket.event());
    let event = events.find(|it| it["type"] == "post").expect("an event");
    for field in ["id", "text", "is_own", "topic_id"] {
        assert!(
            event[field] == line[field] && !line[field].is_null(),
            "{field}"
        );
    }
    let other = "read lobby --follow --cursor cursor";
    run(&mut command(&home, other), "").check(2, &["not a cursor of this command"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_bot_that_fails_first_delivers_its_answer() {
    let (mika, _node) = owner();
    let home = member(&mika, "bot");
    let kukuri = env!("CARGO_BIN_EXE_kukuri");
    write_script(
        &home,
        "bot",
        &format!("#!/bin/sh\n'{kukuri}' post family answer\nexit 1\n"),
    );
    let near = crate::family::near(&mika);
    let mut bot = start(
        &home,
        &format!("--set {near} read family --follow --exec ./bot"),
    );
    ok(&mika, &["post", "family", "question"]);
    assert_eq!(bot.wait().code(), Some(9));
    assert!(crate::family::texts(&mika, "family").contains(&"answer".to_owned()));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_script_gets_no_advice() {
    let home = named("aoi");
    for words in [
        "topic join lobby",
        "post lobby hi --wait 2",
        "kv put lobby a b --wait 2",
        "topic create lab",
    ] {
        let said = run(&mut command(&home, words), "");
        said.check(0, &[]);
        let all = said.out + &said.err;
        assert!(
            !all.contains("kukuri ") && !all.contains("Ctrl-C"),
            "{words}: {all}"
        );
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_watcher_goes_on_with_what_changed_meanwhile_in_the_order_of_arrival() {
    let home = in_lobby();
    let _node = up(&home);
    let words = "--json kv watch lobby --current --cursor cursor";
    for key in ["deleted", "same"] {
        write(&home, &format!("kv put lobby {key} 1"));
    }
    let mut watch = Running::start(&mut command(&home, words));
    watch.wait_for("\"same\"");
    write(&home, "kv put lobby expired 1 --ttl 3s");
    watch.wait_for("\"expired\"");
    let before = watch.stop().out;
    write(&home, "kv put lobby z 2");
    write(&home, "kv delete lobby deleted");
    write(&home, "kv put lobby a 2");
    until("the value has expired", || {
        says(&home, &["kv", "get", "lobby", "expired"]).code == Some(8)
    });

    let mut watch = Running::start(&mut command(&home, words));
    watch.wait_for("\"key\":\"a\"");
    write(&home, "kv put lobby end 3");
    watch.wait_for("\"end\"");
    let after = watch.stop().out;
    let changes = before.lines().chain(after.lines()).map(|line| {
        let line: Value = serde_json::from_str(line).expect("JSON");
        let fields = ["key", "outcome"].map(|field| line[field].as_str().expect("a text"));
        fields.join(" ")
    });
    let (expiry, others): (Vec<_>, Vec<_>) = changes.partition(|it| it.starts_with("expired"));
    assert_eq!(expiry, ["expired won", "expired deleted"]);
    let expected = "deleted won, same won, z won, deleted deleted, a won, end won";
    assert_eq!(others.join(", "), expected);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_up_takes_over_from_a_follower_which_then_waits_for_it() {
    let home = in_lobby();
    let mut watch = start(&home, "kv watch lobby");
    let mut follow = start(&home, "read lobby --follow --limit 0");
    let status = json_of(&home, &["status"]);
    let address = status["listen"][0].as_str().expect("an address");
    let node = up_with(&home, &format!("network.bind={address}"));
    watch.wait_for("takes over");
    says(&home, &["up"]).check(4, &["running already"]);
    let mut check = |text: &str| {
        write(&home, &format!("post lobby {text}"));
        write(&home, &format!("kv put lobby key {text}"));
        follow.wait_for(text);
        watch.wait_for(text);
    };
    check("first");
    node.stop_cleanly();
    watch.wait_for("waiting until it runs again");
    follow.wait_for("waiting until it runs again");
    assert_eq!(json_of(&home, &["status"])["pid"], Value::Null);

    write(&home, "post lobby meanwhile");
    write(&home, "kv put lobby key meanwhile");
    let node = up(&home);
    for follower in [&mut watch, &mut follow] {
        follower.wait_for("meanwhile");
    }
    drop(node);
    for mut follower in [watch, follow] {
        follower.wait_for("waiting until it runs again");
        let said = follower.stop();
        said.check(130, &[]);
        assert_eq!(said.out.matches("first").count(), 1, "{said:#?}");
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_program_outlasts_the_hand_over_and_a_follower_replaces_another() {
    let home = in_lobby();
    // It is busy until the test opens the pipe.
    write_script(&home, "bot", "#!/bin/sh\ncat\n[ ! -p gate ] || cat gate\n");
    let mut mkfifo = Command::new("mkfifo");
    assert!(
        mkfifo
            .arg(home.beside("gate"))
            .status()
            .expect("it runs")
            .success()
    );
    let first = start(&home, "kv watch lobby");
    let mut bot = start(&home, "read lobby --follow --exec ./bot");
    first.signal(Signal::TERM);
    first.end().check(130, &[]);
    until("the bot runs a node", || {
        json_of(&home, &["status"])["pid"].is_u64()
    });
    write(&home, "post lobby slow");
    assert_eq!(next_line(&mut bot, "post")["text"], "slow");
    let _node = up(&home);
    fs::write(home.beside("gate"), "").expect("the program still reads it");
    fs::remove_file(home.beside("gate")).expect("removed");
    write(&home, "post lobby next");
    assert_eq!(next_line(&mut bot, "post")["text"], "next");
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_followers_go_on_in_a_recreated_topic() {
    let (mika, _node) = owner();
    // The old topic runs on while Ken has not come.
    let _ken = member(&mika, "ken");
    write(&mika, "kv put family door 1234");
    let words = "kv watch family --cursor cursor --exec cat";
    start(&mika, words).stop();
    write(&mika, "kv delete family door");
    let mut watch = start(&mika, "kv watch family");
    let mut follow = start(&mika, "read family --follow --limit 0");

    ok(&mika, &["topic", "recreate", "family"]);
    write(&mika, "post family afterwards");
    write(&mika, "kv put family wifi afterwards");
    follow.wait_for("afterwards");
    watch.wait_for("afterwards");
    let mut resumed = Running::start(&mut command(&mika, words));
    let line = next_line(&mut resumed, "entry");
    assert_eq!([&line["key"], &line["outcome"]], ["door", "deleted"]);
}

const BOTS: [&str; 2] = [
    "kv watch family --cursor values --exec cat",
    "read family --follow --cursor posts --exec cat",
];

/// Ken's two bots have run once. Then the owner recreates the topic and stays in the old one, as a thief would, and
/// writes there while Ken is away. Returns Ken, the invite, and what has to keep running.
fn after_a_notice() -> (Home, String, (Home, Running)) {
    let (mika, node) = owner();
    let ken = member(&mika, "ken");
    // The old topic runs on while Baba has not come.
    let _baba = member(&mika, "baba");
    let old = id_of(&json_of(&mika, &["status"])["topics"][0]);
    let kens_node = up(&ken);
    let [mut values, posts] = BOTS.map(|words| start(&ken, words));
    write(&mika, "kv put family door copied");
    values.wait_for("copied");
    // The next run shows that the first one is recorded.
    write(&mika, "kv put family last 1");
    values.wait_for("\"last\"");
    for running in [values, posts, kens_node] {
        running.stop();
    }
    let remade = ok(&mika, &["topic", "recreate", "family"]).out;
    let (_, for_ken) = remade.split_once("for ken").expect("his invite");
    let invite = for_ken.lines().find(|line| line.starts_with("kukuri1"));
    ok(&mika, &["topic", "move", &old, "--stay"]);
    write(&mika, &format!("kv put {old} order held-back"));
    write(&mika, &format!("post {old} held-back"));
    ok(&ken, &["sync"]);
    (ken, invite.expect("an invite").to_owned(), (mika, node))
}

/// Starts a bot, and waits until it says that it holds.
fn start_held(home: &Home, words: &str) -> Running {
    let mut command = through_shell(&command(home, words), "exec \"$0\" \"$@\" 2>&1");
    let mut bot = Running::start(command.current_dir(home.beside("")));
    bot.wait_for("topic move family --stay");
    bot
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_bots_run_what_they_held_only_when_the_user_stays() {
    let (ken, _, _mika) = after_a_notice();
    let _ken = up(&ken);
    let plain = start_held(&ken, "kv watch family");
    for words in BOTS {
        assert!(!start_held(&ken, words).stop().out.contains("held-back"));
    }
    let mut bots = BOTS.map(|words| start_held(&ken, words));
    ok(&ken, &["topic", "move", "family", "--stay"]);
    // The second one warns at its start, and may not have come to anything that it holds back.
    bots[0].wait_for("you stay in the old topic");
    for mut bot in bots {
        bot.wait_for("held-back");
        assert_eq!(bot.stop().out.matches("has recreated it").count(), 1);
    }
    assert!(!plain.stop().out.contains("The program"));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_after_a_move_bots_run_neither_what_they_held_nor_a_copy() {
    let (ken, invite, (mika, _mika)) = after_a_notice();
    let _ken = up(&ken);
    let bots = BOTS.map(|words| start_held(&ken, words));
    accept(&ken, &invite, &[]).check(0, &[]);
    ok(&ken, &["topic", "move", "family", "--yes"]);
    write(&mika, "kv put family wifi afterwards");
    write(&mika, "post family afterwards");
    for mut bot in bots {
        bot.wait_for("afterwards");
        let out = bot.stop().out;
        assert!(
            !out.contains("held-back") && !out.contains("copied"),
            "{out}"
        );
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_wrong_cursors_and_programs_are_refused() {
    let home = in_lobby();
    ok(&home, &["topic", "join", "other"]);
    let _node = up(&home);
    start(&home, "kv watch lobby --cursor kv").stop();
    let notes = home.beside("notes");
    fs::write(&notes, "mine").expect("written");
    for (words, code, part) in [
        ("read lobby --follow --cursor kv", 2, "not a cursor"),
        ("kv watch other --cursor kv", 2, "not a cursor"),
        ("kv watch lobby --cursor notes", 2, "not a cursor"),
        ("kv watch lobby --cursor home", 2, "not a cursor"),
        ("kv watch lobby --cursor no/folder", 7, "failed to use"),
        ("kv watch lobby --exec no-such-program", 8, "failed to run"),
        ("kv watch lobby --exec ./notes", 9, "permission denied"),
        ("read lobby --cursor new", 2, "need --follow"),
        ("read lobby --follow --cursor new --limit 1", 2, "--limit"),
    ] {
        run(&mut command(&home, words), "").check(code, &[part]);
    }
    assert_eq!(fs::read_to_string(notes).expect("readable"), "mine");
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_receipt_can_be_required_and_a_post_be_read_without_marking_it() {
    let (mika, mikas_node) = owner();
    let ken = member(&mika, "ken");
    let _kens_node = up_near(&ken, &mika);
    let require = |words: &str, wait: &str| {
        let words = format!("{words} --json --require-receipt --wait {wait}");
        run(&mut command(&ken, &words), "")
    };
    let writes = ["post family hello", "kv put family key value"];
    for words in writes {
        require(words, "60").check(0, &[]);
    }
    let unread = || json_of(&mika, &["topic", "show", "family"])["unread"].take();
    assert!(
        ok(&mika, &["read", "family", "--keep-unread"])
            .out
            .contains("hello")
    );
    assert_eq!(ok(&mika, &["read", "family", "--limit", "0"]).out, "");
    assert_eq!(unread(), 1);
    ok(&mika, &["read", "family"]);
    assert_eq!(unread(), 0);

    mikas_node.stop();
    for words in writes {
        let said = require(words, "1");
        said.check(5, &["it is stored, and will still be sent"]);
        let answer: Value = serde_json::from_str(&said.out).expect("one document");
        assert_eq!(answer["state"]["held_by"], 0);
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_cursor_without_a_position_is_refused() {
    let home = in_lobby();
    let _node = up(&home);
    let words = "read lobby --follow --cursor cursor --exec cat";
    start(&home, words).stop();
    let cursor = home.beside("cursor");
    let text = fs::read_to_string(&cursor).expect("written");
    fs::write(&cursor, text.lines().next().expect("a header")).expect("written");
    run(&mut command(&home, words), "").check(2, &["line 2 has no position"]);
    fs::remove_file(&cursor).expect("removed");
    std::os::unix::fs::symlink("unmounted", &cursor).expect("linked");
    run(&mut command(&home, words), "").check(7, &["which is not there"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_stopped_bot_runs_its_trap_and_leaves_no_job() {
    let home = in_lobby();
    let _node = up(&home);
    let script = "#!/bin/sh\ntrap 'echo cleaned; exit 0' TERM\n\
                  (trap '' TERM; echo working; sleep 60; echo survived) &\nwait\n";
    write_script(&home, "bot", script);
    let mut bot = start(&home, "read lobby --follow --cursor cursor --exec ./bot");
    write(&home, "post lobby order");
    bot.wait_for("working");
    // The output ends with the last process that has it.
    let said = bot.stop();
    assert!(said.out.ends_with("cleaned"), "{said:#?}");
    let mut again = start(&home, "read lobby --follow --cursor cursor --exec cat");
    assert_eq!(next_line(&mut again, "post")["text"], "order");
}

#[cfg(target_os = "linux")]
#[test]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
fn netns_a_bot_that_is_process_1_leaves_no_zombie() {
    let home = in_lobby();
    write(&home, "kv put lobby key value");
    // The orphan ends after the script, and names itself as the outer namespace knows it.
    let script = "#!/bin/sh\n(while kill -0 $$; do sleep 0.1; done\n\
                  read -r pid rest < /proc/self/stat; echo /proc/$pid) &\n";
    write_script(&home, "bot", script);
    let watch = command(&home, "kv watch lobby --current --exec ./bot");
    let mut init = through_shell(&watch, r#"exec unshare --pid --kill-child "$0" "$@""#);
    let mut bot = Running::start(init.current_dir(home.beside("")));
    let orphan = bot.wait_for("/proc/");
    until("it is collected", || fs::metadata(&orphan).is_err());
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_script_that_cannot_run_is_refused_at_the_start() {
    let home = Home::new();
    for (script, why) in [
        ("#!/bin/sh -e\r\n", "CRLF"),
        ("#!/usr/bin/env python3\r\n", "CRLF"),
        ("\u{FEFF}#!/bin/sh\n", "byte-order mark"),
        ("#! /no/python -u\n", "needs '/no/python'"),
    ] {
        write_script(&home, "bot", script);
        run(&mut command(&home, "kv watch lobby --exec ./bot"), "").check(8, &[why]);
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_json_has_no_raw_control_character() {
    let home = in_lobby();
    let _node = up(&home);
    let mut bot = start(&home, "kv watch lobby --exec cat");
    write(&home, "kv put lobby key \u{9B}2J\u{2028}é");
    let escaped = r#""\u009b2J\u2028é""#;
    bot.wait_for(escaped);
    assert!(
        ok(&home, &["kv", "get", "lobby", "key", "--json"])
            .out
            .contains(escaped)
    );
}
