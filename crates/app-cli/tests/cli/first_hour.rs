//! What a new family meets first: an account that is in the way, an invite, and members who are offline.

use std::{fs, process::Command};

use kukuri_infra_iroh::testnet::PrivateDht;
use serde_json::{Value, json};

use crate::{
    family::{member, named, ok, owner, with_backup},
    program::{Home, Running, json_of, run, until, up},
    socket::Script,
    terminal::Terminal,
};

const QUESTION: &str = "Set it aside, and sign its browsers out? [y/N] ";

/// A profile as `kukuri web` leaves it before the first screen is answered.
fn unused() -> Home {
    let home = Home::new();
    up(&home).stop_cleanly();
    home
}

fn account(home: &Home) -> Value {
    json_of(home, &["identity", "show"])["pubkey"].take()
}

/// Answers the question, and returns the exit code.
fn answer(command: &mut Command, keys: &str) -> Option<i32> {
    let mut terminal = Terminal::start(command);
    terminal.wait_for(QUESTION);
    terminal.press(keys);
    terminal.end()
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_restore_sets_an_unused_account_aside_only_after_a_yes() {
    let mika = named("mika");
    ok(&mika, &["topic", "create", "lobby"]);
    with_backup(&mika, &["backup"], &mika);
    let paths = [mika.beside("backup"), mika.passphrase()];
    let [file, passphrase] = paths.map(|path| path.display().to_string());
    let restore = [
        "restore",
        &file,
        "--passphrase-file",
        &passphrase,
        "--lost",
        "none",
    ];
    let new = unused();
    let (before, vault) = (account(&new), fs::read(new.path().join("vault")).ok());
    let sessions = new.path().join("web/browsers.json");
    fs::create_dir_all(new.path().join("web")).expect("made");
    fs::write(&sessions, "{}").expect("written");

    run(&mut new.kukuri(&restore), "y\n").check(9, &["already exists"]);
    assert_eq!(answer(&mut new.kukuri(&restore), "n\r"), Some(9));
    assert_eq!((account(&new), sessions.exists()), (before, true));
    assert_eq!(answer(&mut new.kukuri(&restore), "y\r"), Some(0));
    assert_eq!((account(&new), sessions.exists()), (account(&mika), false));
    assert!(vault.is_some() && vault == fs::read(new.path().join("unused-1/vault")).ok());

    // A used account is not asked about.
    let mut terminal = Terminal::start(&mut new.kukuri(&restore));
    terminal.wait_for("already exists");
    assert_eq!(terminal.end(), Some(9));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_pairing_sets_an_unused_account_aside() {
    let (mika, new) = (named("mika"), unused());
    let mut adding = Running::start(&mut mika.kukuri(&["device", "add"]));
    let code = new.beside("code");
    fs::write(&code, adding.wait_for("kukuridevice1")).expect("written");
    let accept = ["device", "accept", code.to_str().expect("a plain path")];
    assert_eq!(answer(&mut new.kukuri(&accept), "y\r"), Some(0));
    adding.end().check(0, &[]);
    assert_eq!(account(&new), account(&mika));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_the_words_of_an_invite_stay_and_offline_members_lead_to_the_mailbox() {
    let (mika, node) = owner();
    let made = json_of(&mika, &["topic", "invite", "family", "--many"]);
    let words = made["words"].as_str().expect("words");
    let ken = member(&mika, "ken");
    node.stop_cleanly();
    let invites = |home| ok(home, &["topic", "invites", "family"]).out;
    assert!(invites(&mika).contains(words));
    assert!(invites(&ken).contains("everybody") && !invites(&ken).contains(words));

    let runtime = tokio::runtime::Runtime::new().expect("a runtime");
    let dht = runtime.block_on(PrivateDht::start(4, None)).expect("a DHT");
    let mut command = mika.kukuri(&["up"]);
    command.env("KUKURI_DISCOVERY__DHT__ENABLED", "true");
    command.env(
        "KUKURI_DISCOVERY__DHT__BOOTSTRAP",
        dht.bootstrap().join(","),
    );
    let mut node = Running::start(&mut command);
    node.wait_for("Ctrl-C");
    // The command would name first that this node listens only on the loopback.
    let explain = || {
        let mut script = Script::subscribed(&mika, &json!({}));
        let explained = script.call("explain", &json!({ "topic": "family" }));
        explained.expect("explained")
    };
    until("the cause is known", || !explain()["cause_code"].is_null());
    let explained = explain();
    assert_eq!(explained["cause_code"], "members_offline");
    let remedy = explained["remedy"].as_str().expect("a remedy");
    assert!(remedy.contains("kukuri topic mailbox"), "{remedy}");

    // Only the first private topic says it.
    let create = |name| ok(&mika, &["topic", "create", name]).err;
    assert!(!create("club").contains("reviewed"));
    let first = ok(&named("aoi"), &["topic", "create", "club"]);
    first.check(0, &["nobody outside has reviewed"]);
}
