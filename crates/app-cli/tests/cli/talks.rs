//! Requests that travel through a shared topic, between processes over QUIC: who is asked, and what a
//! third person in the same topic sees.

use std::fs;

use serde_json::{Value, json};

#[cfg(unix)]
use crate::terminal::Terminal;
use crate::{
    family::{accept, id_of, member, ok, owner},
    program::{Home, Running, json_of, run, says, until, up},
};

/// Somebody with a name and a node that stays up, who knows these peers.
fn person(name: &str, peers: &[String]) -> (Home, Running) {
    let home = Home::new();
    says(&home, &["identity", "name", name]).check(0, &[]);
    says(&home, &["topic", "join", "lobby"]).check(0, &[]);
    let mut node = home.kukuri(&["up"]);
    let mut node = Running::start(node.env("KUKURI_NETWORK__PEERS", peers.join(",")));
    node.wait_for("Ctrl-C");
    (home, node)
}

fn peer_of(home: &Home) -> String {
    let status = json_of(home, &["status"]);
    let addresses = status["addresses"].as_array().expect("a list").iter();
    let addresses: Vec<&str> = addresses.filter_map(Value::as_str).collect();
    let id = status["peer_id"].as_str().expect("an id");
    format!("{id}@{}", addresses.join("+"))
}

fn list(value: &Value) -> &[Value] {
    value.as_array().expect("a list")
}

fn requests(home: &Home) -> Value {
    json_of(home, &["inbox"])["requests"].clone()
}

fn names(home: &Home) -> Vec<String> {
    let topics = json_of(home, &["topic", "list"]);
    let topics = list(&topics["topics"]).iter();
    let name = |topic: &Value| topic["name"].as_str().expect("a name").to_owned();
    topics.map(name).collect()
}

fn texts(home: &Home, topic: &str) -> Vec<String> {
    let read = json_of(home, &["read", topic]);
    let posts = list(&read["posts"]).iter();
    let text = |post: &Value| post["event"]["content"].as_str().map(str::to_owned);
    posts.filter_map(text).collect()
}

/// Whether the database of a profile has these bytes anywhere.
fn holds(home: &Home, text: &str) -> bool {
    ["kukuri.db", "kukuri.db-wal"].iter().any(|file| {
        let bytes = fs::read(home.path().join(file)).unwrap_or_default();
        bytes
            .windows(text.len())
            .any(|part| part == text.as_bytes())
    })
}

#[test]
fn two_people_talk_and_a_third_sees_nothing_of_it() {
    let (aoi, _aoi) = person("aoi", &[]);
    let known = [peer_of(&aoi)];
    let (ken, _ken) = person("ken", &known);
    let (mika, _mika) = person("mika", &known);
    says(&ken, &["post", "lobby", "hello"]).check(0, &[]);
    let has_hello = |home: &Home| texts(home, "lobby") == ["hello"];
    until("all have the post", || {
        [&aoi, &ken, &mika].into_iter().all(has_hello)
    });
    until("aoi knows ken by name", || {
        says(&aoi, &["mute", "ken"]).code == Some(0)
    });
    says(&aoi, &["mute", "ken", "--undo"]).check(0, &[]);

    let asked = says(&aoi, &["talk", "ken"]);
    asked.check(0, &[]);
    assert!(asked.out.contains("ken has been asked"), "{asked:?}");
    says(&aoi, &["post", "@ken", "are you there?"]).check(0, &[]);
    // Asking again opens the same talk, and sends nothing.
    says(&aoi, &["talk", "ken"]).check(0, &[]);
    assert_eq!(names(&aoi), ["@ken", "lobby"]);
    let listed = says(&aoi, &["topic", "list"]).out;
    assert!(
        listed.contains("@ken (direct message)") && listed.contains("waits for ken"),
        "{listed}"
    );
    says(&aoi, &["topic", "invite", "@ken"]).check(9, &["for two people"]);
    for line in [
        "status",
        "top --once",
        "search there",
        "kv list @ken",
        "thread @ken 3f3f3f3f",
    ] {
        let said = says(&aoi, &Vec::from_iter(line.split(' ')));
        let said = said.out + &said.err;
        assert!(
            said.contains("@ken") && !said.contains("#@"),
            "{line}: {said}"
        );
    }

    until("ken is asked", || list(&requests(&ken)).len() == 1);
    let request = &requests(&ken)[0];
    assert_eq!(
        (&request["by"]["name"], &request["topic"]),
        (&json!("aoi"), &json!("lobby"))
    );
    // He never wrote with her, so she is counted and not shown.
    let inbox = says(&ken, &["inbox"]).out;
    assert!(
        inbox.contains("do not know: 1") && !inbox.contains("aoi"),
        "{inbox}"
    );
    let inbox = says(&ken, &["inbox", "--requests"]).out;
    assert!(inbox.contains("aoi wants to message you"), "{inbox}");

    let id = request["id"].as_str().expect("an id");
    says(&ken, &["inbox", "--not-now", &id[..8]]).check(0, &[]);
    assert_eq!(requests(&ken), json!([]));
    says(&ken, &["inbox", "--not-now", &id[..8]]).check(8, &["no request"]);
    // He thinks better of it.
    let joined = says(&ken, &["talk", "aoi"]);
    joined.check(0, &[]);
    assert!(
        joined.out.contains("you have a direct message with aoi"),
        "{joined:?}"
    );
    assert_eq!(names(&ken), ["@aoi", "lobby"]);
    says(&ken, &["post", "@aoi", "now I am"]).check(0, &[]);
    for (home, topic) in [(&aoi, "@ken"), (&ken, "@aoi")] {
        until("both have both posts", || texts(home, topic).len() == 2);
    }

    // A post that comes later shows that mika is in sync.
    says(&ken, &["post", "lobby", "bye"]).check(0, &[]);
    until("mika is in sync", || texts(&mika, "lobby").len() == 2);
    assert_eq!(names(&mika), ["lobby"]);
    assert_eq!(
        json_of(&mika, &["inbox", "--requests"]),
        json!({ "items": [], "requests": [] })
    );
    for text in ["are you there?", "now I am", "kukuri1", "@npub1"] {
        assert!(!holds(&mika, text), "{text}");
    }
    assert!(holds(&ken, "now I am"), "the search finds what is there");

    let left = says(&ken, &["topic", "leave", "@aoi"]);
    assert!(left.out.starts_with("left @aoi;"), "{left:?}");
    says(&ken, &["topic", "erase", "@aoi"]).check(2, &["whether to erase @aoi"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_stranger_with_a_taken_name_has_a_key_also_alone_on_the_page_and_without_a_node() {
    let (mika, node) = person("mika", &[]);
    let known = [peer_of(&mika)];
    let others = ["Aoi", "Aoi", "Taro", "Aya Kitamura"].map(|name| person(name, &known));
    for (n, (home, _)) in others.iter().enumerate() {
        says(home, &["post", "lobby", &format!("word{n}")]).check(0, &[]);
    }
    until("all posts have their names", || {
        let read = json_of(&mika, &["read", "lobby"]);
        let named = list(&read["posts"]).iter();
        named.filter(|it| it["author"]["name"].is_string()).count() == others.len()
    });
    let check = || {
        for (n, name) in [(1, "Aoi KEY"), (2, "Taro"), (3, "Aya Kit… KEY")] {
            let status = json_of(&others[n].0, &["status"]);
            let key = status["author"]["pubkey"].as_str().expect("a key");
            let line = format!("{:8}  word{n}", name.replace("KEY", &key[..8]));
            let read = says(&mika, &["read", "lobby", "--author", key]).out;
            assert!(read.contains(&line), "{read}");
        }
    };
    check();
    drop(node);
    check();
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_who_cannot_be_asked_is_named() {
    let home = Home::new();
    says(&home, &["topic", "join", "lobby"]).check(0, &[]);
    let _node = up(&home);
    let stranger = "1b84c5567b126440995d3ed5aaba0565d71e1834604819ff9c17f5e9d5dd078f";
    says(&home, &["talk", stranger]).check(8, &["share no topic", "send them an invite"]);
    says(&home, &["talk", "nobody"]).check(2, &["nobody"]);
    assert_eq!(names(&home), ["lobby"]);
    let run = |args: &[&str]| run(&mut home.kukuri(args), "");
    run(&["inbox", "--not-now", "xyz"]).check(2, &["first 8 digits"]);
}

#[cfg(unix)]
#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_command_says_that_it_waits_for_a_member() {
    let home = Home::new();
    // Without a topic, nobody can come.
    let refused = says(&home, &["talk", "nobody"]);
    refused.check(2, &["nobody"]);
    assert!(!refused.err.contains("looking"), "{refused:?}");

    says(&home, &["topic", "join", "lobby"]).check(0, &[]);
    let talk: &[&str] = &["talk", "nobody"];
    let create: &[&str] = &["topic", "create", "den", "--from", "lobby"];
    for (args, language, line) in [
        (talk, "C.UTF-8", "looking for another member"),
        (create, "ja_JP.UTF-8", "ほかのメンバーを探しています"),
    ] {
        let mut terminal = Terminal::start(home.kukuri(args).env("LANG", language));
        terminal.wait_for(line);
        terminal.signal(rustix::process::Signal::INT);
        assert_eq!(terminal.end(), Some(130), "{args:?}");
    }
    assert_eq!(names(&home), ["lobby"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_topic_that_is_founded_anew_invites_everybody_who_was_there() {
    let (mika, _mika) = person("mika", &[]);
    let known = [peer_of(&mika)];
    let (ken, _ken) = person("ken", &known);
    let (aoi, _aoi) = person("aoi", &known);
    for home in [&ken, &aoi] {
        says(home, &["post", "lobby", "hello"]).check(0, &[]);
    }
    until("mika has both posts", || texts(&mika, "lobby").len() == 2);
    until("mika knows aoi by name", || {
        says(&mika, &["mute", "aoi"]).code == Some(0)
    });
    says(&mika, &["mute", "aoi", "--undo"]).check(0, &[]);

    let create = [
        "topic",
        "create",
        "den",
        "--from",
        "lobby",
        "--without",
        "aoi",
    ];
    let founded = json_of(&mika, &create);
    let invited = list(&founded["invited"]);
    assert_eq!(invited.len(), 1, "{founded}");
    assert_eq!(invited[0]["is_here"], true);
    until("ken is invited", || list(&requests(&ken)).len() == 1);
    let request = &requests(&ken)[0];
    assert_eq!(request["invited_to"], "den");
    let id = request["id"].as_str().expect("an id");
    let accepted = says(&ken, &["topic", "accept", "--request", id]);
    accepted.check(0, &[]);
    assert!(accepted.out.contains("you are in #den"), "{accepted:?}");
    assert_eq!(requests(&aoi), json!([]));

    // Every member of a private topic is invited, also a muted one.
    says(&ken, &["mute", "mika"]).check(0, &[]);
    let founded = json_of(&ken, &["topic", "create", "den2", "--from", "den"]);
    assert_eq!(list(&founded["invited"]).len(), 1, "{founded}");
    until("mika is invited", || {
        list(&requests(&mika))
            .iter()
            .any(|request| request["invited_to"] == "den2")
    });
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_after_one_has_left_the_other_accepts_a_new_talk_and_keeps_the_old_one() {
    let (aoi, _aoi) = person("aoi", &[]);
    let (ken, _ken) = person("ken", &[peer_of(&aoi)]);
    says(&ken, &["post", "lobby", "hello"]).check(0, &[]);
    until("aoi asks ken", || {
        says(&aoi, &["talk", "ken"]).code == Some(0)
    });
    until("ken is asked", || list(&requests(&ken)).len() == 1);
    let old = json_of(&ken, &["talk", "aoi"]);
    says(&ken, &["post", "@aoi", "old words"]).check(0, &[]);
    says(&aoi, &["topic", "leave", "@ken"]).check(0, &[]);
    until("ken sees that it is over", || {
        says(&ken, &["topic", "list"])
            .out
            .contains("direct message is over")
    });

    let asked = json_of(&aoi, &["talk", "ken"]);
    let words = asked["talk"]["words"].as_str().expect("safety words");
    until("ken is asked anew", || list(&requests(&ken)).len() == 1);
    let inbox = says(&ken, &["inbox", "--requests"]).out;
    assert!(
        inbox.contains("aoi wants to restart your direct message") && inbox.contains(words),
        "{inbox}"
    );
    says(&ken, &["post", "@aoi", "unheard"]).check(9, &["aoi wants to restart", "is over"]);
    assert_eq!(json_of(&ken, &["talk", "aoi"])["id"], asked["id"]);
    assert_eq!(texts(&ken, &id_of(&old)), ["old words"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_topic_keeps_its_spelling_and_a_post_says_which_people_have_it() {
    let (aoi, _aoi) = person("aoi", &[]);
    let (ken, _ken) = person("ken", &[peer_of(&aoi)]);
    let family = "Kitamura Family";
    let made = says(&aoi, &["topic", "create", family]).out;
    assert!(made.starts_with("#kitamura family is"), "{made}");
    let alone = json_of(&aoi, &["post", family, "dinner at six"]);
    let delivery = |reach, n| json!({ "reach": reach, "confirmed": n, "people": n, "files_unconfirmed_since": null });
    assert_eq!(alone["delivery"], delivery("waiting", 0));

    let invite = json_of(&aoi, &["topic", "invite", family]);
    let ticket = invite["ticket"].as_str().expect("a ticket");
    let entered = accept(&ken, ticket, &[]).out;
    assert!(entered.contains(r#"join "kitamura family""#), "{entered}");
    until("Ken has confirmed the post", || {
        json_of(&aoi, &["read", family])["posts"][0]["delivery"] == delivery("everybody", 1)
    });
    let shown = says(&aoi, &["read", family]).out;
    assert!(shown.contains("stored here · everybody has it"), "{shown}");
    until("Ken has the spelling", || {
        json_of(&ken, &["read", family])["topic"]["title"] == family
    });
    assert_eq!(names(&ken), ["kitamura family", "lobby"]);
    assert!(!says(&ken, &["kv", "list", family]).out.contains("spelling"));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_first_messages_are_answered_while_their_sender_is_away() {
    // Only Mika's node stays up. Each command of the two others runs a node of its own.
    let (mika, _mika) = owner();
    let aya = member(&mika, "aya");
    let grandma = member(&mika, "grandma");
    let sync = |home: &Home| ok(home, &["sync", "family"]);
    sync(&aya);
    ok(&aya, &["talk", "grandma"]);
    for text in ["are you well?", "dinner on sunday?"] {
        ok(&aya, &["post", "@grandma", text, "--wait", "0"]);
    }
    sync(&aya);

    until("grandma has both lines", || {
        sync(&grandma);
        let inbox = ok(&grandma, &["inbox"]).out;
        inbox.contains("are you well?") && inbox.contains("dinner on sunday?")
    });
    assert_eq!(names(&grandma), ["family"], "nothing is accepted yet");
    let answered = ok(&grandma, &["post", "@aya", "yes, at six", "--wait", "0"]);
    assert!(answered.out.starts_with("stored here;"), "{answered:?}");
    says(&grandma, &["post", "@aya", &"a".repeat(501)])
        .check(9, &["until this direct message opens"]);
    sync(&grandma);

    let conversation = |home: &Home, talk: &str| {
        let read = ok(home, &["read", talk]).out;
        let texts = ["are you well?", "dinner on sunday?", "yes, at six"];
        let text_of = |row: &str| texts.into_iter().find(|text| row.contains(text));
        read.lines().filter_map(text_of).eq(texts)
    };
    assert!(conversation(&grandma, "@aya"));
    until("aya has the answer", || {
        sync(&aya);
        conversation(&aya, "@grandma")
    });
    assert_eq!(texts(&aya, "@grandma").len(), 2, "the talk has not opened");

    let _nodes = (up(&aya), up(&grandma));
    for (home, talk) in [(&aya, "@grandma"), (&grandma, "@aya")] {
        until("the lines are posts", || texts(home, talk).len() == 3);
        assert!(conversation(home, talk));
    }
}
