//! One person on several devices: the pairing, what follows from one to the other, and wrong input.

use serde_json::{Value, json};

use crate::program::{Home, Running, Said, json_of, run, says, until, up};

fn topics(home: &Home) -> Vec<String> {
    let topics = json_of(home, &["topic", "list"]);
    let topics = topics["topics"].as_array().expect("a list");
    let name = |topic: &Value| topic["name"].as_str().expect("a name").to_owned();
    topics.iter().map(name).collect()
}

/// Begins a pairing. Returns the command that waits, and the ticket.
fn ticket(home: &Home) -> (Running, String) {
    let mut adding = Running::start(&mut home.kukuri(&["device", "add"]));
    let ticket = adding.wait_for("kukuridevice1");
    (adding, ticket)
}

fn accept(home: &Home, ticket: &str) -> Said {
    run(&mut home.kukuri(&["device", "accept", "-"]), ticket)
}

/// Pairs `guest`, whose node does not run, with `--full` or `--limited`.
fn pair(provider: &Home, guest: &Home, kind: &str) {
    let mut adding = Running::start(&mut provider.kukuri(&["device", "add", kind]));
    accept(guest, &adding.wait_for("kukuridevice1")).check(0, &[]);
    adding.end().check(0, &[]);
}

/// What one reads on a device counts as read on the other.
fn check_read_marks(laptop: &Home, phone: &Home) {
    let ticket = says(laptop, &["topic", "invite", "family"]).out;
    let ken = Home::new();
    let accept = ["topic", "accept", "--yes", "-"];
    run(&mut ken.kukuri(&accept), &ticket).check(0, &[]);
    says(&ken, &["post", "family", "from ken"]).check(0, &[]);
    let unread = |home: &Home| json_of(home, &["topic", "show", "family"])["unread"].clone();
    for home in [laptop, phone] {
        until("the post of another person", || unread(home) == 1);
    }
    says(phone, &["read", "family"]).check(0, &[]);
    until("it is read on both", || unread(laptop) == 0);
    assert_eq!(unread(phone), 0);
}

/// A post that one keeps on a device is kept on the other, until it is removed on either.
fn check_bookmarks(laptop: &Home, phone: &Home) {
    let kept = |home: &Home| {
        let list = json_of(home, &["bookmark"])["bookmarks"].clone();
        let list = list.as_array().expect("a list").clone();
        let text = |one: &Value| one["post"]["event"]["content"].clone();
        list.iter().map(text).collect::<Vec<Value>>()
    };
    says(laptop, &["bookmark", "family", "last"]).check(0, &[]);
    until("the phone keeps it, too", || kept(phone) == ["from ken"]);
    says(phone, &["bookmark", "family", "last", "--undo"]).check(0, &[]);
    until("it is removed on both", || kept(laptop).is_empty());
    says(laptop, &["bookmark", "family", "last"]).check(0, &[]);
    until("it is kept again", || kept(phone) == ["from ken"]);
}

#[test]
fn a_second_device_is_the_same_person_from_then_on() {
    let laptop = Home::new();
    let phone = Home::new();
    says(&laptop, &["identity", "name", "mika"]).check(0, &[]);
    says(&laptop, &["topic", "create", "family"]).check(0, &[]);
    says(&laptop, &["topic", "join", "lobby", "--public"]).check(0, &[]);
    let stranger = "1b84c5567b126440995d3ed5aaba0565d71e1834604819ff9c17f5e9d5dd078f";
    says(&laptop, &["mute", stranger]).check(0, &[]);
    says(&laptop, &["post", "family", "hello", "--wait", "0"]).check(0, &[]);

    let _laptop = up(&laptop);
    let (adding, text) = ticket(&laptop);
    let accepted = accept(&phone, &text);
    accepted.check(0, &[]);
    assert!(accepted.out.contains("you are mika"), "{accepted:?}");
    let added = adding.end();
    added.check(0, &["so keep it secret"]);
    assert!(added.out.contains("as a limited device"), "{added:?}");

    let pubkey = |home: &Home| json_of(home, &["identity", "show"])["pubkey"].clone();
    assert_eq!(pubkey(&phone), pubkey(&laptop));
    assert_eq!(topics(&phone), ["family", "lobby"]);
    assert_eq!(topics(&laptop), ["family", "lobby"]);
    let muted = |home: &Home| json_of(home, &["mute"])["authors"].clone();
    assert_eq!(muted(&phone), muted(&laptop));
    let _phone = up(&phone);
    let posts = |home: &Home| json_of(home, &["topic", "show", "family"])["posts"].clone();
    until("the phone has the post", || posts(&phone) == 1);

    // Later changes go both ways.
    says(&phone, &["topic", "join", "cats", "--public"]).check(0, &[]);
    says(&laptop, &["topic", "leave", "lobby"]).check(0, &[]);
    says(&laptop, &["mute", stranger, "--undo"]).check(0, &[]);
    says(&laptop, &["topic", "create", "team"]).check(0, &[]);
    says(&phone, &["topic", "create", "club"]).check(0, &[]);
    says(&phone, &["identity", "name", "mika k"]).check(0, &[]);
    for home in [&laptop, &phone] {
        until("they have the same topics", || {
            topics(home) == ["cats", "club", "family", "team"]
        });
        until("nobody is muted", || muted(home) == json!([]));
        until("the name", || {
            json_of(home, &["identity", "show"])["name"] == "mika k"
        });
    }
    check_read_marks(&laptop, &phone);
    check_bookmarks(&laptop, &phone);
    says(&phone, &["post", "team", "from the phone"]).check(0, &[]);
    let posts = |home: &Home| json_of(home, &["topic", "show", "team"])["posts"].clone();
    until("the laptop has it", || posts(&laptop) == 1);

    let devices = |home: &Home| json_of(home, &["device", "list"])["devices"].clone();
    assert_eq!(devices(&phone).as_array().map(Vec::len), Some(2));
    let lost = devices(&laptop)[1].clone();
    assert_eq!(lost["lacks"], 0, "{lost}");
    assert_eq!(lost["kind"], "limited", "{lost}");
    says(&phone, &["device", "add"]).check(9, &["only a full one"]);

    until(
        "the laptop has the key of the topic that the phone founded",
        || {
            says(&laptop, &["topic", "invite", "club"])
                .out
                .starts_with("kukuri1")
        },
    );
    says(&phone, &["topic", "invite", "team"]).check(9, &[]);

    let lost = lost["peer_id"].as_str().expect("a text");
    let removed = json_of(&laptop, &["device", "remove", &lost[..8], "--yes"]);
    assert_eq!(removed["topics"], json!(["club", "family", "team"]));
    assert_eq!(removed["has_key_of"], json!(["club"]));
    assert_eq!(removed["kept"], json!([]));
    // The phone founded #club, so a thief has its owner key.
    let line = &removed["checklist"]["lines"][0];
    assert_eq!(line["topic"], "club", "{removed}");
    assert_eq!(line["cure"]["what"], "found_anew", "{removed}");
    assert_eq!(devices(&laptop).as_array().map(Vec::len), Some(1));
    for topic in ["club", "family", "team"] {
        until("the phone is out", || {
            json_of(&phone, &["topic", "show", topic])["standing"] == "out"
        });
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_device_is_not_added_by_wrong_input() {
    let laptop = Home::new();
    let phone = Home::new();
    says(&laptop, &["topic", "join", "lobby"]).check(0, &[]);
    let argument = ["device", "accept", "kukuridevice1abcdef"];
    says(&phone, &argument).check(
        2,
        &["a pairing code on the command line", "kukuri device accept"],
    );
    accept(&phone, "").check(2, &["there is no invite"]);
    accept(&phone, "four words of mine").check(9, &["kukuridevice1"]);

    // Nobody comes, and Ctrl-C ends the ticket.
    #[cfg(unix)]
    {
        let (adding, ended) = ticket(&laptop);
        adding.signal(rustix::process::Signal::INT);
        adding.end().check(130, &[]);
        accept(&phone, &ended).check(5, &["used or expired", "make a new pairing code"]);
        let devices = json_of(&laptop, &["device", "list"])["devices"].clone();
        assert_eq!(devices, json!([]));
    }

    let (adding, text) = ticket(&laptop);
    let cut = &text[..text.len() - 3];
    accept(&phone, cut).check(9, &["damaged or incomplete"]);
    // It has another identity, which stays.
    let stranger = Home::new();
    says(&stranger, &["topic", "join", "lobby"]).check(0, &[]);
    accept(&stranger, &text).check(9, &["has an account already", "--profile NAME"]);
    // Its node runs.
    accept(&laptop, &text).check(4, &["in use"]);
    says(&laptop, &["device", "add", "--full", "--limited"]).check(2, &["--limited"]);
    // After all this the phone is still new.
    accept(&phone, &text).check(0, &[]);
    adding.end().check(0, &[]);
    accept(&Home::new(), &text).check(5, &["used or expired"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_limited_device_becomes_full_and_its_loss_needs_the_checklist() {
    let laptop = Home::new();
    let phone = Home::new();
    says(&laptop, &["topic", "create", "family"]).check(0, &[]);
    let _laptop = up(&laptop);
    pair(&laptop, &phone, "--limited");
    let passphrase = phone.passphrase();
    let mut backup = phone.kukuri(&["backup", "--passphrase-file"]);
    let made = run(backup.arg(passphrase).arg(phone.beside("backup")), "");
    made.check(0, &["member key of #family", "owner key of #family"]);
    says(&phone, &["topic", "join", "cats", "--public"]).check(0, &[]);

    pair(&laptop, &phone, "--full");
    assert_eq!(topics(&phone), ["cats", "family"]);
    let node = up(&phone);
    until("the phone can invite", || {
        says(&phone, &["topic", "invite", "family"]).code == Some(0)
    });
    says(&phone, &["device", "rename", "my phone"]).check(0, &[]);
    let list = || says(&laptop, &["device", "list"]).out;
    until("the laptop knows its name", || list().contains("my phone"));
    assert!(!list().contains("limited"), "{}", list());
    drop(node);

    let removed = says(&laptop, &["device", "remove", "My Phone", "--yes"]);
    removed.check(0, &[]);
    for part in ["removed from #family", "stopped syncing", "[ ] #family"] {
        assert!(removed.out.contains(part), "{removed:?}");
    }
    assert!(!removed.out.contains("shut out"), "{removed:?}");
    assert!(list().contains("[ ] #family"), "{}", list());

    let (adding, text) = ticket(&laptop);
    accept(&phone, &text).check(9, &["refused to pair"]);
    adding.end().check(9, &["cannot be paired again"]);

    // It turns up, and its user erases it.
    says(&phone, &["erase", "--yes"]).check(0, &[]);
    let wiped = ["device", "remove", "my phone", "--wiped", "--yes"];
    says(&laptop, &wiped).check(0, &[]);
    assert!(
        list().contains("[ ] #family: no member has answered yet"),
        "{}",
        list()
    );
    pair(&laptop, &phone, "--limited");
}

#[cfg(unix)]
#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_terminal_proposes_a_full_device_and_asks_about_its_loss() {
    use crate::terminal::Terminal;

    let laptop = Home::new();
    let phone = Home::new();
    says(&laptop, &["topic", "create", "family"]).check(0, &[]);
    let _laptop = up(&laptop);
    let file = laptop.beside("ticket");
    let mut terminal = Terminal::start(laptop.kukuri(&["device", "add", "--output"]).arg(&file));
    terminal.wait_for("Add a full device? [Y/n] ");
    terminal.press("\r");
    terminal.wait_for("waiting for the other device");
    run(phone.kukuri(&["device", "accept"]).arg(&file), "").check(0, &[]);
    terminal.wait_for("as a full device");
    terminal.wait_for("make a new backup");
    assert_eq!(terminal.end(), Some(0));

    let lost = json_of(&phone, &["identity", "show"]);
    let lost = lost["peer_id"].as_str().expect("a text");
    let mut terminal = Terminal::start(&mut laptop.kukuri(&["device", "remove", lost]));
    for (question, answer) in [
        ("It keeps what it has read. [y/N] ", "y\r"),
        ("erased or destroyed. [Y/n] ", "\r"),
        ("unless you moved them. [Y/n] ", "n\r"),
    ] {
        terminal.wait_for(question);
        terminal.press(answer);
    }
    terminal.wait_for("kukuri topic owner family --return");
    assert_eq!(terminal.end(), Some(0));
}

#[cfg(unix)]
#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_code_on_a_screen_gives_the_account_only_after_a_yes() {
    use crate::terminal::Terminal;

    let laptop = Home::new();
    says(&laptop, &["topic", "create", "family"]).check(0, &[]);
    let _laptop = up(&laptop);
    for (answer, code) in [("\r", 9), ("y\r", 0)] {
        let mut terminal = Terminal::start(&mut laptop.kukuri(&["device", "add", "--full"]));
        let screen = terminal.wait_for("waiting for the other device");
        let guest = Home::new();
        let file = guest.beside("code");
        std::fs::write(&file, screen).expect("written");
        let accepting = Running::start(guest.kukuri(&["device", "accept"]).arg(&file));
        let question = terminal.wait_for("Allow it? [y/N] ");
        terminal.press(answer);
        let said = accepting.end();
        let words = question.lines().find_map(|line| line.strip_prefix("    "));
        let words = words.expect("the question has words").trim();
        assert_eq!(words.split(' ').count(), 3, "{question}");
        said.check(code, &[&format!("Its three words are: {words}")]);
        assert_eq!(terminal.end(), Some(code));
        let listed = says(&guest, &["topic", "list"]);
        assert_eq!(listed.out.contains("family"), code == 0, "{listed:?}");
    }
}
