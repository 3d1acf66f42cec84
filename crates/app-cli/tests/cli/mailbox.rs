//! `kukuri topic mailbox` without a relay that works: wrong input, consent, and what a failing relay is said to do.

use std::{io::ErrorKind, net::TcpListener};

use kukuri_application::client::EntryWrite;
use kukuri_domain::{EntryValue, TopicName, mailbox::PROPOSAL_KEY};
use kukuri_wiring::{Access, Need};
use serde_json::{Value, json};

#[cfg(unix)]
use crate::terminal::Terminal;
use crate::{
    family::{Node, accept, create, named, ok},
    program::{Home, Running, json_of, run, says, until, up},
};

/// A port that takes connections, and never answers.
struct Listener {
    socket: TcpListener,
    host: String,
}

impl Listener {
    fn new() -> Self {
        let socket = TcpListener::bind("127.0.0.1:0").expect("a port");
        socket.set_nonblocking(true).expect("it does not block");
        let host = socket.local_addr().expect("an address").to_string();
        Self { socket, host }
    }

    fn url(&self) -> String {
        format!("ws://{}/hidden", self.host)
    }

    /// The setting that lets a node dial it.
    fn allow(&self) -> String {
        format!("mailbox.allow={}", self.url())
    }

    #[track_caller]
    fn check_not_contacted(&self) {
        let accepted = self.socket.accept().map(drop).map_err(|it| it.kind());
        assert_eq!(accepted, Err(ErrorKind::WouldBlock));
    }
}

fn mailbox(home: &Home) -> Value {
    json_of(home, &["topic", "mailbox", "family"])
}

/// Suggests a relay in #family. The command would first test it, so this runs a node in the test's own process.
fn propose(home: &Home, url: &str) {
    let value = EntryValue::Text(json!([url]).to_string().into());
    let write = EntryWrite::new(PROPOSAL_KEY.parse().expect("a key"), Some(value));
    let family: TopicName = "family".parse().expect("a name");
    let place = home.place();
    let runtime = tokio::runtime::Runtime::new().expect("a runtime");
    runtime.block_on(Box::pin(async {
        let opened = Box::pin(Access::open(&place, Need::Node, &|_, _| Ok(()))).await;
        let access = opened.expect("it opens");
        let written = access.write_any_entries(family, vec![write]).await;
        written.expect("written");
        access.close().await.expect("it closes");
    }));
}

/// Ken, in whose #family Mika has proposed this relay. No node runs.
fn ken_with_proposal(url: &str) -> Home {
    ken_and_mika(url).0
}

/// The same, with Mika.
fn ken_and_mika(url: &str) -> (Home, Home) {
    let mika = named("mika");
    let ken = named("ken");
    create(&mika, "family");
    let mikas_node = up(&mika);
    let _ken = up(&ken);
    accept(&ken, &ok(&mika, &["topic", "invite", "family"]).out, &[]).check(0, &[]);
    ok(&mika, &["sync", "family"]);
    let mut chat = Running::start(&mut ken.kukuri(&["join", "family"]));
    chat.wait_for("looking for members");
    drop(mikas_node);
    propose(&mika, url);
    let _mika = up(&mika);
    chat.wait_for("suggests a mailbox");
    chat.end().check(0, &[]);
    until("ken has mika's name", || {
        mailbox(&ken)["proposal"]["by"]["name"] == "mika"
    });
    (ken, mika)
}

#[test]
fn a_mailbox_is_off_at_first_and_wrong_input_leaves_it_so() {
    let home = named("mika");
    let _node = up(&home);
    create(&home, "family");
    ok(&home, &["topic", "join", "lobby", "--public"]);
    ok(&home, &["note", "milk"]);
    for (line, code, part) in [
        ("family https://one.example", 2, "wss://server.example"),
        ("family --drop a?b", 2, "wss://server.example"),
        ("family --on --undo", 2, "cannot be used with"),
        ("family one.example --accept", 2, "cannot be used with"),
        ("nowhere", 8, "not joined"),
        ("lobby", 9, "is public"),
        ("lobby --on", 9, "is public"),
        ("@me --on", 9, "cannot have a mailbox"),
        ("family --accept", 8, "topic mailbox family --on"),
        ("family --decline", 8, "no member has suggested"),
        ("family --revert 0badf00d", 8, "no change left"),
        ("family --drop one.example", 8, "does not use"),
    ] {
        let args = Vec::from_iter(["topic", "mailbox"].into_iter().chain(line.split(' ')));
        says(&home, &args).check(code, &[part]);
    }
    let off = ok(&home, &["topic", "mailbox", "family", "--undo"]).out;
    assert!(off.starts_with("#family: the mailbox is off\n"), "{off}");
    assert!(off.contains("kukuri topic mailbox family --on"), "{off}");
    assert_eq!(mailbox(&home)["relays"], json!([]));
    assert!(!ok(&home, &["status"]).out.contains("mailbox"));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_mailbox_server_that_is_not_allowed_or_not_reached_changes_nothing() {
    let home = named("mika");
    create(&home, "family");
    let server = Listener::new();
    let url = server.url();
    let allow = server.allow();
    let add = ["topic", "mailbox", "family", &url];
    says(&home, &add).check(9, &["mailbox.allow", "nothing was changed"]);
    server.check_not_contacted();

    drop(server);
    let allowed = says(&home, &[&add[..], &["--set", &allow]].concat());
    allowed.check(9, &["see your internet address", "cannot be reached"]);
    assert_eq!(mailbox(&home)["is_on"], false);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_topic_whose_mailbox_fails_is_made_and_the_command_says_so() {
    let home = named("mika");
    let server = Listener::new();
    let allow = server.allow();
    let suggested = format!("mailbox.suggested={}", server.url());
    drop(server);
    let create = ["topic", "create", "family", "--mailbox"];
    let settings = ["--set", &allow, "--set", &suggested];
    let said = says(&home, &[create, settings].concat());
    said.check(9, &["the topic is made", "no server was added"]);
    assert!(!said.err.contains("nothing was changed"), "{said:?}");
    assert_eq!(mailbox(&home)["is_on"], false);

    let create = ["topic", "create", "work", "--mailbox"];
    let settings = ["--set", "network.mode=lan"];
    let said = says(&home, &[&create[..], &settings].concat());
    assert!(said.err.contains("the topic is made"), "{said:?}");
    assert!(!said.err.contains("tries these servers"), "{said:?}");
}

#[cfg(unix)]
#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_switching_a_mailbox_on_asks_before_it_contacts_a_server_and_can_be_stopped() {
    let home = named("mika");
    create(&home, "family");
    let server = Listener::new();
    let allow = server.allow();
    let suggested = format!("mailbox.suggested={}", server.url());
    let on = ["topic", "mailbox", "family", "--on"];
    let args = [&on[..], &["--set", &allow, "--set", &suggested]].concat();

    let mut terminal = Terminal::start(&mut home.kukuri(&args));
    terminal.wait_for(&server.host);
    terminal.wait_for("untried on public servers");
    terminal.wait_for("[y/N]");
    terminal.press("n\n");
    assert_eq!(terminal.end(), Some(9));
    server.check_not_contacted();

    let mut terminal = Terminal::start(&mut home.kukuri(&args));
    terminal.wait_for("[y/N]");
    terminal.press("y\n");
    terminal.wait_for("testing the servers");
    terminal.signal(rustix::process::Signal::INT);
    assert_eq!(terminal.end(), Some(130));
    assert_eq!(mailbox(&home)["is_on"], false);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_whoever_declines_a_mailbox_contacts_no_server_and_is_not_asked_again() {
    let server = Listener::new();
    let ken = ken_with_proposal(&server.url());
    let allow = server.allow();
    let allowed = |args: &[&str]| ok(&ken, &[args, &["--set", &allow]].concat());
    let question = format!("mika suggests a mailbox on the server {}.", server.host);
    assert!(allowed(&["status"]).out.contains(&question));
    assert!(allowed(&["read", "family"]).err.contains(&question));
    let chat = run(&mut ken.kukuri(&["join", "family", "--set", &allow]), "");
    let chat = chat.out + &chat.err;
    assert_eq!(chat.matches(&question).count(), 1, "{chat}");

    for _ in 0..2 {
        let declined = allowed(&["topic", "mailbox", "family", "--decline"]).out;
        assert!(declined.contains("you have said no to"), "{declined}");
    }
    allowed(&["post", "family", "hello", "--wait", "0"]);
    assert!(!allowed(&["status"]).out.contains("mailbox"));
    server.check_not_contacted();
}

#[test]
#[ignore = "slow: cargo xtask test slow"]
fn slow_a_failing_mailbox_server_is_named_wherever_it_matters_and_never_in_a_report() {
    // Without `mailbox.allow` it fails at once.
    let ken = ken_with_proposal("ws://relay.local/hidden");
    let accepted = ok(&ken, &["topic", "mailbox", "family", "--accept"]).out;
    assert!(accepted.contains("the mailbox is on"), "{accepted}");
    assert!(
        accepted.contains("accepted: ws://relay.local/hidden"),
        "{accepted}"
    );
    let again = json_of(&ken, &["topic", "mailbox", "family", "--accept"]);
    assert_eq!(again["accepted"], json!(["ws://relay.local/hidden"]));
    assert!(
        accepted.contains("--drop ws://relay.local/hidden"),
        "{accepted}"
    );
    let failure = &mailbox(&ken)["relays"][0]["failure"];
    assert_eq!(failure["error"]["kind"], "not_allowed");

    let why = "mailbox server relay.local: it is private";
    for line in ["post family hello", "kv put family door 1"] {
        let args = Vec::from_iter(line.split(' ').chain(["--wait", "2"]));
        let said = says(&ken, &args);
        said.check(0, &["not in the mailbox", why]);
        assert!(!said.out.contains("in the mailbox"), "{said:?}");
    }
    let synced = says(&ken, &["sync", "--wait", "2"]);
    synced.check(5, &[]);
    assert!(synced.out.contains(why), "{synced:?}");
    let fresh = ["kv", "get", "family", "door", "--fresh", "--wait", "2"];
    says(&ken, &fresh).check(5, &[why]);

    for node in [Node::PerCommand, Node::Running] {
        let _node = node.start(&ken);
        let status = ok(&ken, &["status"]).out;
        assert!(
            status.contains("warning: mailbox server relay.local: failed"),
            "{status}"
        );
        let checks = says(&ken, &["doctor"]).out;
        let is_warning =
            |line: &str| line.starts_with("warn") && line.contains("relay.local failed");
        assert!(checks.lines().any(is_warning), "{checks}");
        let report = says(&ken, &["doctor", "--bundle", "-"]).out;
        assert!(report.contains("mailbox_server_failed"), "{report}");
        assert!(!report.contains("relay.local"), "{report}");
        for shown in [status, checks, report] {
            assert!(!shown.contains("/hidden"), "{shown}");
        }
    }

    let file = ken.beside("backup").display().to_string();
    let passphrase = ken.passphrase().display().to_string();
    ok(&ken, &["backup", &file, "--passphrase-file", &passphrase]);
    let restore = ["restore", &file, "--passphrase-file", &passphrase];
    says(&Home::new(), &restore).check(0, &["#family keeps its mailbox on relay.local;"]);

    let off = ok(&ken, &["topic", "mailbox", "family", "--undo"]).out;
    assert!(off.starts_with("#family: the mailbox is off"), "{off}");
    assert!(!ok(&ken, &["status"]).out.contains("mailbox"));
}

#[cfg(unix)]
#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_accepting_a_mailbox_asks_and_takes_only_the_servers_that_it_has_shown() {
    let (ken, mika) = ken_and_mika("ws://one.local/hidden");
    let _node = up(&ken);
    let ask = |url: &str| {
        let mut terminal =
            Terminal::start(&mut ken.kukuri(&["topic", "mailbox", "family", "--accept"]));
        terminal.wait_for(url);
        terminal.wait_for("[y/N]");
        terminal
    };
    let mut terminal = ask("ws://one.local/hidden");
    terminal.press("n\n");
    assert_eq!(terminal.end(), Some(9));

    let mut terminal = ask("ws://one.local/hidden");
    propose(&mika, "ws://two.local");
    ok(
        &mika,
        &["sync", "family", "--set", &crate::family::near(&ken)],
    );
    terminal.press("y\n");
    terminal.wait_for("other servers are suggested");
    assert_eq!(terminal.end(), Some(9));
    assert_eq!(mailbox(&ken)["relays"], json!([]));

    let mut terminal = ask("ws://two.local");
    terminal.press("y\n");
    assert_eq!(terminal.end(), Some(0));
    assert_eq!(mailbox(&ken)["relays"][0]["url"], "ws://two.local");
}
