//! `kukuri topic title` and `kukuri topic description`.

use crate::{
    family::{create, named, ok, topics},
    program::{json_of, run},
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
fn slow_a_write_to_a_reserved_key_is_made_with_a_warning() {
    let mika = named("mika");
    create(&mika, "family");
    for (line, input, is_reserved) in [
        ("kv put family .kukuri/title x", "", true),
        ("kv delete family .kukuri/title", "", true),
        (
            "kv import family",
            r#"{"key":".kukuri/description","value":"x"}"#,
            true,
        ),
        ("kv put family .kukuri/other x", "", false),
    ] {
        let args = Vec::from_iter(line.split(' ').chain(["--wait", "0"]));
        let said = run(&mut mika.kukuri(&args), input);
        said.check(0, &[]);
        let has_warning = said.err.contains("remove that setting for all members");
        assert_eq!(has_warning, is_reserved, "{said:#?}");
    }
}
