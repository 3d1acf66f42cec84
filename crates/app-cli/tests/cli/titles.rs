//! `kukuri topic title` and `kukuri topic description`, and the writes that a node repairs.

use crate::{
    family::{accept, create, named, near, ok, topics},
    program::{json_of, run, up},
};

#[test]
fn a_title_and_a_description_are_shown_and_commands_keep_the_name() {
    let mika = named("mika");
    create(&mika, "family");
    let set = ["topic", "title", "family", "Sato Family", "--wait", "0"];
    let answer = json_of(&mika, &set);
    assert_eq!(answer["text"], "Sato Family");
    assert_eq!(answer["by"]["name"], "mika");
    assert_eq!(answer["changed"], true);
    let text = "Sundays\nat six\u{1b}[2J";
    ok(
        &mika,
        &["topic", "description", "family", text, "--wait", "0"],
    );

    let shown = ok(&mika, &["topic", "show", "family"]).out;
    for part in [
        "#family \"Sato Family\"",
        "title, set by mika",
        "\n  Sundays\n  at six\\x1b[2J",
    ] {
        assert!(shown.contains(part), "{shown}");
    }
    let two_lines = ["topic", "title", "family", "two\nlines", "--wait", "0"];
    run(&mut mika.kukuri(&two_lines), "").check(2, &["one line of at most 64"]);
    let removed = ok(
        &mika,
        &["topic", "title", "family", "--undo", "--wait", "0"],
    )
    .out;
    assert!(removed.contains("the topic has no title"), "{removed}");
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_title_leads_to_no_public_topic() {
    let mika = named("mika");
    create(&mika, "family");
    let set = ["topic", "title", "family", "Sato Family", "--wait", "0"];
    ok(&mika, &set);
    for (args, code) in [
        (&["join", "Sato Family"][..], 9),
        (&["topic", "join", "sato family", "--yes"], 9),
        (&["post", "Sato Family", "door code"], 8),
    ] {
        let said = run(&mut mika.kukuri(args), "door code\n");
        said.check(code, &["did you mean #family?"]);
        assert!(!said.err.contains("public"), "{said:#?}");
    }
    assert_eq!(topics(&mika), ["family private"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_notes_and_direct_messages_that_do_not_exist_yet_get_the_right_refusal() {
    let mika = named("mika");
    let refusal = "direct messages and notes cannot have a title or a description";
    for (line, expected) in [
        ("topic title @me x", refusal),
        ("topic title @me", refusal),
        ("topic description @ken x", refusal),
        ("topic mute @me", "write your first note: kukuri"),
        ("topic mute @ken", "talk PERSON"),
    ] {
        let said = run(&mut mika.kukuri(&Vec::from_iter(line.split(' '))), "");
        assert!(said.err.contains(expected), "{said:#?}");
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_no_command_writes_a_key_of_kukuri_itself() {
    let mika = named("mika");
    create(&mika, "family");
    for (line, input) in [
        ("kv put family .kukuri/title x", ""),
        ("kv put family .kukuri/other x", ""),
        ("kv delete family .kukuri/title", ""),
        ("kv delete family --prefix .kukuri/", ""),
        ("kv import family", r#"{"!first":"1",".kukuri/timer":"x"}"#),
        ("shell family", "put .kukuri/title x\n"),
    ] {
        let said = run(&mut mika.kukuri(&Vec::from_iter(line.split(' '))), input);
        said.check(9, &["hold the topic's own settings"]);
    }
    let listed = json_of(&mika, &["kv", "list", "family"]);
    assert_eq!(listed["entries"], serde_json::json!([]));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_sync_undoes_the_write_of_a_removed_member() {
    let [aya, ken, pi] = ["aya", "ken", "pi"].map(named);
    create(&aya, "lab");
    let ayas_node = up(&aya);
    let pis_node = up(&pi);
    let ticket = ok(&aya, &["topic", "invite", "lab", "--many"]).out;
    for member in [&pi, &ken] {
        accept(member, &ticket, &[]).check(0, &[]);
    }
    ok(&aya, &["kv", "put", "lab", "port", "80"]);
    ok(&ken, &["sync", "lab"]);
    drop(pis_node);
    let key = json_of(&ken, &["identity", "show"])["pubkey"].clone();
    let key = key.as_str().expect("a key");
    ok(&aya, &["topic", "remove", "lab", key, "--yes"]);
    drop(ayas_node);

    let _pis_node = up(&pi);
    let peer = near(&pi);
    let beside_pi = |home, line: &str| {
        ok(
            home,
            &Vec::from_iter(line.split(' ').chain(["--set", &peer])),
        );
    };
    beside_pi(&ken, "kv put lab port 666 --require-receipt");
    assert_eq!(ok(&pi, &["kv", "get", "lab", "port"]).out, "666");
    beside_pi(&aya, "sync lab");
    assert_eq!(ok(&pi, &["kv", "get", "lab", "port"]).out, "80");
    let why = ok(&aya, &["kv", "why", "lab", "port"]).out;
    for mark in ["restored automatically", "arrived after the removal"] {
        assert!(why.contains(mark), "{why}");
    }
}
