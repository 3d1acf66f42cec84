//! The names of private topics: none leads into a public topic, and no two topics share one.

use std::sync::Arc;

use kukuri_application::ports::{EventStore as _, TopicBook as _};
use kukuri_infra_db::{Database, OpenOptions};
use kukuri_node::platform::SystemClock;

use crate::{
    family::{Node, accept, create, id_of, named, ok, pair, texts, topics},
    program::{Home, run, says, until, up},
};

const REFUSED: i32 = 9;
const NOT_FOUND: i32 = 8;

fn post(home: &Home, topic: &str, text: &str) {
    ok(home, &["post", topic, text, "--wait", "0"]);
}

fn check_reserved_names_join_nothing(node: Node) {
    let home = named("mika");
    let _node = node.start(&home);
    let family = create(&home, "family");
    ok(&home, &["topic", "create", "club", "--as", "choir"]);
    ok(&home, &["topic", "rename", "choir", "band"]);
    for topic in ["family", "band"] {
        ok(&home, &["topic", "leave", topic]);
    }
    let names = ["family", "＃FAMILY", &family[..11], "club", "choir", "band"];
    for name in names.into_iter().chain(["@ken", "ken@home"]) {
        let why = if name.contains('@') {
            "nothing was joined"
        } else {
            "did not join the public topic"
        };
        let chat = run(&mut home.kukuri(&["join", name]), "door code\n");
        chat.check(REFUSED, &[why, "--public"]);
        let joined = says(&home, &["topic", "join", name]);
        joined.check(REFUSED, &[why]);
        let posted = says(&home, &["post", name, "door code"]);
        posted.check(NOT_FOUND, &["you have not joined"]);
        for said in [chat, joined, posted] {
            assert!(!said.err.contains("topic join"), "{said:?}");
        }
    }
    assert_eq!(topics(&home), [""; 0]);

    for name in ["family", "@ken"] {
        ok(&home, &["topic", "join", name, "--public"]);
        ok(&home, &["topic", "join", name]);
        post(&home, name, "hello world");
    }
    assert_eq!(topics(&home), ["@ken public", "family public"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_reserved_name_joins_no_public_topic_with_a_node() {
    check_reserved_names_join_nothing(Node::Running);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_reserved_name_joins_no_public_topic_without_a_node() {
    check_reserved_names_join_nothing(Node::PerCommand);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_mistyped_name_joins_a_public_topic_only_after_a_yes() {
    for node in [Node::PerCommand, Node::Running] {
        let home = named("mika");
        let _node = node.start(&home);
        create(&home, "family");
        for args in [&["join", "famly"][..], &["topic", "join", "famly"]] {
            let said = run(&mut home.kukuri(args), "y\ndoor code 4711\n");
            said.check(REFUSED, &["did you mean #family?", "--public"]);
        }
        assert_eq!(topics(&home), ["family private"]);
        #[cfg(unix)]
        for (answer, code, count) in [("\r", REFUSED, 1), ("y\r", 0, 2)] {
            let mut join = home.kukuri(&["topic", "join", "famly"]);
            let mut terminal = crate::terminal::Terminal::start(&mut join);
            terminal.wait_for("which anybody can read. Join it? [y/N] ");
            terminal.press(answer);
            assert_eq!(terminal.end(), Some(code));
            assert_eq!(topics(&home).len(), count);
        }
        ok(&home, &["topic", "join", "lobby", "--yes"]);
        run(&mut home.kukuri(&["join", "lobby"]), "hello\n").check(0, &[]);
        assert_eq!(texts(&home, "lobby"), ["hello"]);
    }
}

#[test]
#[cfg(unix)]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_mistyped_name_joins_nothing_beside_a_node_that_cannot_check_it() {
    let home = named("mika");
    let _node = up(&home);
    crate::rewriting::rewrite_requests(&home, "topic.check_join", "topic.unknown");
    create(&home, "family");
    let said = run(&mut home.kukuri(&["join", "famly"]), "door code 4711\n");
    said.check(1, &["restart the node"]);
    assert_eq!(topics(&home), ["family private"]);
}

#[test]
#[ignore = "slow: cargo xtask test slow"]
fn slow_a_public_and_a_private_topic_of_one_name_never_mix() {
    for node in [Node::PerCommand, Node::Running] {
        let home = named("mika");
        let _node = node.start(&home);
        create(&home, "family");
        let joined = says(&home, &["topic", "join", "family", "--public", "--json"]);
        let public = id_of(&serde_json::from_str(&joined.out).expect("JSON"));

        run(&mut home.kukuri(&["join", "family"]), "door code\n").check(0, &[]);
        run(&mut home.kukuri(&["join", "family", "--public"]), "hello\n").check(0, &[]);
        let shell = ["shell", &public, "--wait", "0"];
        run(&mut home.kukuri(&shell), "post world\n").check(0, &[]);
        ok(&home, &["kv", "put", &public, "key", "open", "--wait", "0"]);

        assert_eq!(texts(&home, "family"), ["door code"]);
        assert_eq!(texts(&home, &public), ["world", "hello"]);
        says(&home, &["kv", "get", "family", "key"]).check(NOT_FOUND, &[]);
        assert_eq!(ok(&home, &["kv", "get", &public, "key"]).out, "open");
        says(&home, &["topic", "leave", "family"]).check(0, &["now means the public topic"]);
    }
}

#[test]
fn a_second_topic_of_one_name_gets_a_name_of_its_own() {
    let in_laws = named("oma");
    let _in_laws = up(&in_laws);
    create(&in_laws, "family");
    post(&in_laws, "family", "from oma");
    let ticket = ok(&in_laws, &["topic", "invite", "family", "--many"]).out;

    let mika = named("mika");
    create(&mika, "family");
    accept(&mika, &ticket, &["--as", "family"]).check(REFUSED, &["another private topic"]);
    accept(&mika, &ticket, &[]).check(0, &["this one is #family-2"]);
    let third = ["topic", "create", "family", "--as", "family-3"];
    says(&mika, &third[..3]).check(REFUSED, &["another private topic #family"]);
    ok(&mika, &third);
    says(&mika, &["topic", "rename", "family-2", "family"]).check(REFUSED, &[]);
    ok(&mika, &["topic", "rename", "family-2", "In-Laws"]);
    let expected = ["family private", "family-3 private", "in-laws private"];
    assert_eq!(topics(&mika), expected);
    assert_eq!(texts(&mika, "in-laws"), ["from oma"]);
    assert_eq!(texts(&mika, "family"), [""; 0]);
    assert_eq!(topics(&in_laws), ["family private"]);

    let ken = named("ken");
    accept(&ken, &ticket, &["--as", "oma"]).check(0, &[]);
    assert_eq!(topics(&ken), ["oma private"]);
    ok(&ken, &["topic", "join", "lobby", "--public"]);
    says(&ken, &["topic", "rename", "lobby", "hall"]).check(REFUSED, &["is a public topic"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_twins_of_an_earlier_version_heal() {
    let home = named("mika");
    create(&home, "family");
    let second = create(&home, "second");
    post(&home, "second", "for the in-laws");
    let runtime = tokio::runtime::Runtime::new().expect("a runtime");
    runtime.block_on(async {
        let path = home.path().join("kukuri.db");
        let clock = SystemClock::start();
        let database = Database::open(&path, OpenOptions::default(), Arc::new(clock)).await;
        let database = database.expect("it opens");
        let id = second[3..].parse().expect("an id");
        let name = "family".parse();
        let named = database.name_private(id, name.expect("a name"));
        named.await.expect("it is written");
        database.close().await.expect("it closes");
    });

    for node in [Node::PerCommand, Node::Running] {
        let _node = node.start(&home);
        assert_eq!(topics(&home), ["family private", "family-2 private"]);
        assert_eq!(texts(&home, "family-2"), ["for the in-laws"]);
    }
    ok(&home, &["topic", "leave", "family"]);
    assert_eq!(topics(&home), ["family-2 private"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_new_name_follows_to_the_other_devices() {
    let laptop = named("mika");
    let desktop = Home::new();
    create(&laptop, "family");
    let _laptop = up(&laptop);
    pair(&laptop, &desktop);
    ok(&laptop, &["topic", "rename", "family", "home"]);
    let _desktop = up(&desktop);
    until("it follows", || topics(&desktop) == ["home private"]);
    ok(&desktop, &["topic", "rename", "home", "nest"]);
    until("it follows back", || topics(&laptop) == ["nest private"]);
    assert_eq!(topics(&desktop), ["nest private"]);
}

#[cfg(unix)]
#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_the_chat_posts_a_ticket_only_when_it_is_sent_twice() {
    let home = named("mika");
    create(&home, "family");
    let line = format!("here: {}", ok(&home, &["topic", "invite", "family"]).out);
    let mut chat =
        crate::terminal::Terminal::start(&mut home.kukuri(&["join", "lobby", "--public"]));
    chat.wait_for("#lobby  public topic");
    chat.press(&format!("{line}\r"));
    chat.wait_for("kukuri topic accept");
    assert_eq!(texts(&home, "lobby"), [""; 0]);
    chat.press(&format!("{line}\r"));
    until("it is posted", || texts(&home, "lobby") == [line.as_str()]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_playbook_creates_its_topic_only_once() {
    for node in [Node::Running, Node::PerCommand] {
        let home = named("mika");
        let _node = node.start(&home);
        ok(&home, &["topic", "join", "lab"]);
        let create = || crate::program::json_of(&home, &["topic", "create", "Lab", "--if-missing"]);
        let first = create();
        let second = create();
        assert_eq!([&first["created"], &second["created"]], [true, false]);
        assert_eq!(first["id"], second["id"]);
        let mut all = topics(&home);
        all.sort();
        assert_eq!(all, ["lab private", "lab public"]);
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_members_of_one_name_are_told_apart_by_the_digits_that_remove_one() {
    let mika = named("mika");
    let _node = up(&mika);
    create(&mika, "lab");
    let [old, new] = ["pi", "pi"].map(|name| {
        let home = named(name);
        let ticket = ok(&mika, &["topic", "invite", "lab"]).out;
        accept(&home, &ticket, &[]).check(0, &[]);
        let node = up(&home);
        let key = crate::program::json_of(&home, &["identity", "show"])["pubkey"].take();
        (
            format!("pi {}", &key.as_str().expect("a key")[..8]),
            node,
            home,
        )
    });
    let names = [old.0.as_str(), new.0.as_str()];
    let has_both = |list| {
        let shown = ok(&mika, &["topic", list, "lab"]).out;
        names.iter().all(|name| shown.contains(name))
    };
    until("both names have come", || has_both("members"));
    assert!(has_both("log"));
    says(&mika, &["topic", "remove", "lab", "pi", "--yes"]).check(2, &names);
    let digits = &names[0]["pi ".len()..];
    let removed = ok(&mika, &["topic", "remove", "lab", digits, "--yes"]).out;
    assert!(
        removed.contains(&format!("{} is removed", names[0])),
        "{removed}"
    );
}
