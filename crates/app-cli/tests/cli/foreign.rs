//! The program of another system, under Wine or QEMU: alone, and with the program of this machine.

use std::{fs, os::unix::fs::PermissionsExt as _, path::Path, process::Command};

use crate::{
    demo,
    family::{
        accept, create, named, ok, owner, pair, texts, ticket, up_near, up_with, with_backup,
    },
    program::{Home, Running, append, json_of, says, until, up, write_private},
    released,
    samples::{noise, picture},
    terminal::Terminal,
};

#[track_caller]
fn await_text(home: &Home, topic: &str, text: &str) {
    until(text, || {
        texts(home, topic).iter().any(|it| it.starts_with(text))
    });
}

/// Posts a file in #family, and returns the bytes that the other member saves.
fn pass(from: &Home, to: &Home, name: &str, bytes: &[u8]) -> Vec<u8> {
    let [source, copy] = [from.beside(name), to.beside(name)].map(|it| it.display().to_string());
    fs::write(&source, bytes).expect("written");
    ok(
        from,
        &["post", "family", name, "--attach", &source, "--wait", "0"],
    );
    await_text(to, "family", name);
    ok(to, &["file", "get", "family", "last", "-o", &copy]);
    fs::read(copy).expect("it was saved")
}

/// Starts a command on a controlling terminal, from which Wine makes a console.
fn on_console(command: &Command) -> Terminal {
    let mut session = Command::new("setsid");
    append(session.args(["--ctty", "--wait"]), command);
    Terminal::start(&mut session)
}

/// Wine turns an access control list into a mode, in which the user's group has what the user has.
#[track_caller]
fn check_private(path: &Path) {
    let mode = path.metadata().expect("it is there").permissions().mode();
    assert_eq!(mode & 0o007, 0, "{}", path.display());
}

#[test]
#[ignore = "needs Wine or QEMU: cargo xtask windows, cargo xtask arm"]
fn foreign_demo_runs() {
    demo::check(&Home::foreign());
}

#[test]
#[ignore = "needs Wine or QEMU: cargo xtask windows, cargo xtask arm"]
fn foreign_program_opens_what_the_releases_have_stored() {
    released::check_first_profile(Home::foreign());
    released::check_second_profile(Home::foreign());
    released::since_0_2::VERSION_0_2.check_profile(Home::foreign());
    released::since_0_2::VERSION_0_3.check_profile(Home::foreign());
    released::since_0_2::VERSION_0_4.check_profile(Home::foreign());
    released::since_0_2::VERSION_0_5.check_profile(Home::foreign());
    released::check_backup(Home::foreign());
    released::check_owner_key(Home::foreign());
}

#[test]
#[ignore = "needs Wine or QEMU: cargo xtask windows, cargo xtask arm"]
fn foreign_node_meets_chats_and_shares_files_and_its_page() {
    let mika = named("mika");
    let ken = Home::foreign();
    ok(&ken, &["identity", "name", "健"]);
    for home in [&mika, &ken] {
        ok(home, &["topic", "join", "読書会"]);
    }
    let _mika = up(&mika);
    let node = up_near(&ken, &mika);
    says(&ken, &["up"]).check(4, &["is running already"]);
    let mut chat = Running::start(&mut ken.kukuri(&["join", "読書会"]));
    chat.type_text("こんばんは\r\n");
    await_text(&mika, "読書会", "こんばんは");
    ok(&mika, &["post", "読書会", "good evening"]);
    chat.wait_for("good evening");
    chat.end().check(0, &[]);

    create(&mika, "family");
    accept(&ken, &ticket(&mika, &[]), &[]).check(0, &[]);
    let notes = noise(300_000);
    assert!(pass(&mika, &ken, "記録.bin", &notes) == notes);
    let heron = pass(&ken, &mika, "heron.png", &picture(false));
    assert!(heron.starts_with(b"\x89PNG"));

    // The node is killed, and comes back with a port for browsers.
    drop(node);
    until("the profile is free", || {
        json_of(&ken, &["status"])["pid"].is_null()
    });
    let _ken = up_with(&ken, "web.listen=127.0.0.1:0");
    let offer = json_of(&ken, &["web", "add", "--yes"]);
    let mut browser = Command::new("npm");
    browser.args(["run", "web:link"]);
    browser.env("KUKURI_LINK", offer["url"].as_str().expect("a link"));
    browser.current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../ui"));
    assert!(browser.status().expect("npm starts").success());
    await_text(&mika, "family", "from the page");
}

#[test]
#[ignore = "needs Wine or QEMU: cargo xtask windows, cargo xtask arm"]
fn foreign_device_pairs_and_backups_cross_both_ways() {
    let pubkey = |home: &Home| json_of(home, &["identity", "show"])["pubkey"].take();
    let laptop = named("mika");
    let other = Home::foreign();
    create(&laptop, "family");
    ok(&laptop, &["post", "family", "at six", "--wait", "0"]);
    with_backup(&laptop, &["backup"], &laptop);
    {
        let _laptop = up(&laptop);
        pair(&laptop, &other);
        assert_eq!(pubkey(&other), pubkey(&laptop));
        let _other = up(&other);
        await_text(&other, "family", "at six");
    }

    let there = Home::foreign();
    let here = Home::new();
    with_backup(&there, &["restore"], &laptop);
    ok(&there, &["post", "family", "at seven", "--wait", "0"]);
    with_backup(&there, &["backup"], &there);
    with_backup(&here, &["restore"], &there);
    assert_eq!(pubkey(&here), pubkey(&laptop));
    assert_eq!(texts(&here, "family"), ["at seven", "at six"]);

    let invite = there.beside("invite");
    ok(
        &there,
        &[
            "topic",
            "invite",
            "family",
            "--output",
            &invite.display().to_string(),
        ],
    );
    for path in [there.path(), there.beside("backup"), invite] {
        check_private(&path);
    }
}

#[test]
#[ignore = "needs Wine: cargo xtask windows"]
fn foreign_console_takes_a_ticket_a_passphrase_a_post_and_ctrl_c() {
    const TYPED: &str = "猫 @ é 😀";
    let (mika, _mika) = owner();
    let ken = Home::foreign();
    write_private(&ken.passphrase(), TYPED);
    ok(&ken, &["identity", "name", "ken"]);

    let ticket = ticket(&mika, &[]);
    let (start, rest) = ticket.split_at(ticket.len() / 2);
    let mut accepting = on_console(&ken.kukuri(&["topic", "accept", "--yes"]));
    accepting.wait_for("invite:");
    accepting.press(&format!("Dear Ken,\r\r{start}\r{rest}\r"));
    assert_eq!(accepting.exit_code(), Some(0));

    let mut chat = on_console(&ken.bare(&["join", "family"]));
    chat.wait_for("passphrase for the key file:");
    chat.press(&format!("{TYPED}\r"));
    chat.wait_for("private");
    chat.press(&format!("{TYPED}\r"));
    await_text(&mika, "family", TYPED);
    chat.press("\x04");
    assert_eq!(chat.exit_code(), Some(0));

    let mut node = on_console(&ken.kukuri(&["up"]));
    node.wait_for("Ctrl-C");
    node.press("\x03");
    assert_eq!(node.exit_code(), Some(0));
}
