//! Leaving and erasing a private topic: who is asked first, and what stays.

use serde_json::json;

#[cfg(unix)]
use crate::terminal::Terminal;
use crate::{
    family::{Node, accept, create, named, ok, pair, texts, topics},
    program::{Home, json_of, says, says_sealing, until, up},
};

/// Moves the owner key of `topic` into a new file, and returns its path.
#[track_caller]
fn move_key(home: &Home, topic: &str, file: &str) -> String {
    let file = home.beside(file).display().to_string();
    says_sealing(home, &["topic", "owner", topic, "--output", &file]).check(0, &[]);
    file
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_the_owner_key_outlasts_leaving_and_brings_its_holder_back() {
    for node in [Node::PerCommand, Node::Running] {
        let mika = named("mika");
        let ken = named("ken");
        create(&mika, "family");
        let running = up(&mika);
        let _ken = up(&ken);
        accept(&ken, &ok(&mika, &["topic", "invite", "family"]).out, &[]).check(0, &[]);
        let _mika = (node == Node::Running).then_some(running);
        ok(&mika, &["topic", "rename", "family", "home"]);

        let left = says(&mika, &["topic", "leave", "home"]);
        left.check(
            0,
            &["none of the others can invite", "stays on this device"],
        );
        let list = || json_of(&mika, &["topic", "list", "--left"])["topics"][0].clone();
        assert_eq!(list()["name"], "home");
        assert_eq!(list()["has_owner_key"], true);

        let file = move_key(&mika, "home", "owner.key");
        assert_eq!(list()["has_owner_key"], false);
        says_sealing(&mika, &["topic", "owner", "home", "--from", &file]).check(0, &[]);
        assert_eq!(topics(&mika), ["home private"]);
        ok(&mika, &["topic", "invite", "home"]);
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_leaving_on_a_second_device_leaves_the_owner_key_on_the_first() {
    let laptop = named("mika");
    let desktop = Home::new();
    create(&laptop, "family");
    let _laptop = up(&laptop);
    ok(&laptop, &["post", "family", "hello"]);
    pair(&laptop, &desktop);
    let _desktop = up(&desktop);
    says(&desktop, &["topic", "leave", "family"]).check(0, &["is not on this device"]);
    until("the laptop leaves too", || topics(&laptop).is_empty());
    assert_eq!(texts(&laptop, "family"), ["hello"]);
    move_key(&laptop, "family", "owner.key");
}

#[test]
fn a_topic_that_was_left_can_be_read_until_it_is_erased() {
    for node in [Node::PerCommand, Node::Running] {
        let home = named("mika");
        let _node = node.start(&home);
        create(&home, "family");
        ok(&home, &["post", "family", "door code", "--wait", "0"]);
        let erase = ["topic", "erase", "family", "--yes"];
        says(&home, &erase).check(9, &["family"]);
        ok(&home, &["topic", "leave", "family"]);

        let all = || json_of(&home, &["topic", "list", "--all"]);
        assert_eq!(all()["left"][0]["name"], "family");
        assert!(
            ok(&home, &["topic", "list", "--all"])
                .out
                .contains("#family")
        );
        let found = json_of(&home, &["search", "door", "--topic", "family"]);
        assert_eq!(found["posts"][0]["event"]["content"], "door code");
        says(&home, &erase[..3]).check(2, &["The owner key of #family goes too", "add --yes"]);
        assert_eq!(texts(&home, "family"), ["door code"]);

        assert_eq!(json_of(&home, &erase)["had_owner_key"], true);
        assert_eq!(all(), json!({ "topics": [], "left": [] }));
        says(&home, &["read", "family"]).check(8, &[]);
        says(&home, &["topic", "owner", "family", "--return"]).check(8, &[]);
        says(&home, &erase).check(8, &[]);
    }
}

#[test]
#[cfg(unix)]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_terminal_erases_only_after_a_yes() {
    let home = named("mika");
    ok(&home, &["topic", "join", "lobby"]);
    ok(&home, &["post", "lobby", "hello", "--wait", "0"]);
    ok(&home, &["topic", "leave", "lobby"]);
    let answer = |keys: &str| {
        let mut terminal = Terminal::start(&mut home.kukuri(&["topic", "erase", "lobby"]));
        terminal.wait_for("with 1 message");
        terminal.wait_for("Erase #lobby? [y/N] ");
        terminal.press(keys);
        terminal.end()
    };
    assert_eq!(answer("\r"), Some(9));
    assert_eq!(texts(&home, "lobby"), ["hello"]);
    assert_eq!(answer("y\r"), Some(0));
    says(&home, &["read", "lobby"]).check(8, &[]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_backup_has_the_owner_key_of_a_topic_that_was_left() {
    let old = named("mika");
    let new = Home::new();
    create(&old, "family");
    ok(&old, &["topic", "leave", "family"]);
    let backup = old.beside("backup");
    let passphrase = old.passphrase();
    let paths = [&backup, &passphrase].map(|path| path.to_str().expect("a plain path"));
    ok(&old, &["backup", paths[0], "--passphrase-file", paths[1]]);
    ok(&new, &["restore", paths[0], "--passphrase-file", paths[1]]);
    says(&new, &["topic", "join", "family"]).check(9, &["had a private topic"]);
    move_key(&new, "family", "owner.key");
}

#[test]
#[cfg(unix)]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_terminal_asks_first_and_warns_the_owner_and_the_last_admin() {
    let mika = named("mika");
    let ken = named("ken");
    let aoi = named("aoi");
    create(&mika, "family");
    let _nodes = [&mika, &ken, &aoi].map(up);
    let ticket = ok(&mika, &["topic", "invite", "family", "--many"]).out;
    for home in [&ken, &aoi] {
        accept(home, &ticket, &[]).check(0, &[]);
    }
    let leave = |home: &Home| Terminal::start(&mut home.kukuri(&["topic", "leave", "family"]));
    let decline = |home: &Home, warning: &str| {
        let mut terminal = leave(home);
        terminal.wait_for(warning);
        terminal.wait_for("Leave #family? [y/N] ");
        terminal.press("\r");
        assert_eq!(terminal.end(), Some(9));
        assert_eq!(topics(home), ["family private"]);
    };
    decline(&mika, "none of the others can invite or remove anybody");

    until("ken is an admin", || {
        says(&mika, &["topic", "admin", "add", "family", "ken"]).code == Some(0)
    });
    let mut chat = Terminal::start(&mut mika.kukuri(&["join", "family"]));
    chat.wait_for("private topic");
    chat.press("/leave\r");
    chat.wait_for("can name or remove an admin");
    assert_eq!(topics(&mika), ["family private"]);
    chat.press("/leave yes\r");
    assert_eq!(chat.end(), Some(0));

    until("ken knows that mika has left", || {
        json_of(&ken, &["topic", "members", "family"])["left"][0]["name"] == "mika"
    });
    decline(&ken, "You are the last admin of #family");
    decline(&aoi, "To come back, you need a new invite.");
    let mut terminal = leave(&aoi);
    terminal.wait_for("Leave #family? [y/N] ");
    terminal.press("y\r");
    terminal.wait_for("you can still read its messages");
    assert_eq!(terminal.end(), Some(0));
    assert_eq!(topics(&aoi), [""; 0]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_refused_ticket_takes_nothing_from_somebody_who_was_removed() {
    let mika = named("mika");
    let ken = named("ken");
    create(&mika, "family");
    let _nodes = [&mika, &ken].map(up);
    ok(&mika, &["post", "family", "hello"]);
    let ticket = ok(&mika, &["topic", "invite", "family", "--many"]).out;
    accept(&ken, &ticket, &[]).check(0, &[]);
    until("ken is removed", || {
        says(&mika, &["topic", "remove", "family", "ken", "--yes"]).code == Some(0)
    });
    until("ken knows it", || {
        json_of(&ken, &["topic", "show", "family"])["standing"] == "out"
    });

    assert_ne!(accept(&ken, &ticket, &[]).code, Some(0));
    assert_eq!(texts(&ken, "family"), ["hello"]);
}
