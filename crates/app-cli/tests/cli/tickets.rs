//! Tickets and owner keys as they arrive: in a mail, wrapped, pasted, or in the wrong place.

use std::fs;

use crate::program::{Home, Said, json_of, run, says, says_sealing, up};

/// A home with the private topic `family`, and everything that `topic invite` prints for it.
fn inviter() -> (Home, Said) {
    let home = Home::new();
    says(&home, &["topic", "create", "family"]).check(0, &[]);
    let invite = says(&home, &["topic", "invite", "family", "--qr"]);
    invite.check(0, &[]);
    (home, invite)
}

/// A reply that quotes a secret, wrapped at 60 columns, with a signature.
fn mail(secret: &str, line_end: &str) -> String {
    let lines = secret.trim().as_bytes().chunks(60);
    let quoted: String = lines
        .map(|line| format!("> {}\n", String::from_utf8_lossy(line)))
        .collect();
    let signature = "Sent from my phone, which has a long signature\n".repeat(200);
    format!("こんにちは。\n\nAoi wrote:\n{quoted}\nsee you at six\n-- \n{signature}")
        .replace('\n', line_end)
}

fn accept(home: &Home, input: &str) -> Said {
    run(&mut home.kukuri(&["topic", "accept", "--yes", "-"]), input)
}

#[test]
fn a_ticket_lets_people_in_from_a_mail_or_from_the_whole_output() {
    let (aoi, _) = inviter();
    let _node = up(&aoi);
    let invite = says(&aoi, &["topic", "invite", "family", "--many", "--qr"]);
    let [ken, mika] = [Home::new(), Home::new()];
    accept(&ken, &format!("{}{}", invite.err, invite.out)).check(0, &[]);
    // As Notepad saves it under "Unicode".
    let text = format!("\u{FEFF}{}", mail(&invite.out, "\r\n"));
    let bytes: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let file = mika.beside("mail.txt");
    fs::write(&file, bytes).expect("written");
    says(
        &mika,
        &["topic", "accept", "--yes", &file.to_string_lossy()],
    )
    .check(0, &[]);
    for home in [ken, mika] {
        assert_eq!(
            json_of(&home, &["topic", "show", "family"])["visibility"],
            "private"
        );
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_secret_in_the_wrong_place_is_named_and_never_repeated() {
    let (aoi, invite) = inviter();
    let ticket = invite.out.trim();
    let file = aoi.beside("key");
    let path = file.to_string_lossy();
    says_sealing(
        &aoi,
        &["topic", "owner", "family", "--copy", "--output", &path],
    )
    .check(0, &[]);
    let key = fs::read_to_string(&file).expect("a key");
    let other = says(&aoi, &["topic", "invite", "family"]).out;
    let sentence = format!("Here: <{ticket}>.");
    let both = format!("{ticket}\n{other}");
    let new = Home::new();
    let cases: [(&[&str], &str, i32, &str); 10] = [
        (
            &["topic", "accept", "-"],
            &key,
            9,
            "kukuri topic owner NAME --from FILE",
        ),
        (&["device", "accept", "-"], ticket, 9, "kukuri topic accept"),
        (
            &["topic", "owner", "family", "--from", "-"],
            ticket,
            9,
            "kukuri topic accept",
        ),
        (&["topic", "accept", "-"], &both, 9, "more than one invite"),
        (
            &["topic", "accept", &sentence],
            "",
            2,
            "a pairing code on the command line",
        ),
        (
            &["topic", "owner", "family", "--from", key.trim()],
            "",
            2,
            "an owner key on the command line",
        ),
        (&["join", ticket], "", 2, "kukuri topic accept"),
        (
            &["topic", "join", &ticket[..64]],
            "",
            2,
            "kukuri topic accept",
        ),
        (&["read", &ticket[..64]], "", 2, "kukuri topic accept"),
        (
            &["topic", "create", &key[..64]],
            "",
            2,
            "kukuri topic owner",
        ),
    ];
    for (args, input, code, part) in cases {
        // `device accept` needs a new profile, and `read` one that exists.
        let home = if args[0] == "device" { &new } else { &aoi };
        let said = run(&mut home.kukuri(args), input);
        said.check(code, &[part]);
        for secret in [&ticket[..30], &key[..30]] {
            assert!(!said.err.contains(secret), "{}", said.err);
        }
    }
    let topics = json_of(&aoi, &["topic", "list"]);
    assert_eq!(topics["topics"].as_array().map(Vec::len), Some(1));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_an_owner_key_comes_back_from_a_mail() {
    let (aoi, _) = inviter();
    let file = aoi.beside("key");
    let to = [
        "topic",
        "owner",
        "family",
        "--output",
        &file.to_string_lossy(),
    ];
    says(&aoi, &to).check(6, &["--passphrase-file"]);
    says_sealing(&aoi, &to).check(0, &[]);
    let key = fs::read_to_string(&file).expect("a key");
    fs::remove_file(&file).expect("removed");
    assert_ne!(says_sealing(&aoi, &to).code, Some(0), "the key has moved");
    let from = ["topic", "owner", "family", "--from", "-"];
    run(&mut aoi.kukuri(&from), &key).check(6, &["--passphrase-file"]);
    let mut from = aoi.kukuri(&from);
    from.arg("--passphrase-file").arg(aoi.passphrase());
    run(&mut from, &mail(&key, "\n")).check(0, &[]);
    says_sealing(&aoi, &to).check(0, &[]);
}

#[cfg(unix)]
#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_pasted_mail_is_hidden_and_leaves_no_line_for_the_next_question() {
    use crate::terminal::Terminal;

    let (aoi, _) = inviter();
    let _node = up(&aoi);
    let ticket = says(&aoi, &["topic", "invite", "family"]).out;
    let ken = Home::new();
    let mut terminal = Terminal::start(&mut ken.kukuri(&["topic", "accept"]));
    terminal.wait_for("paste the invite: ");
    // First a part alone, as over a slow connection.
    let text = mail(&ticket, "\r");
    let (first, rest) = text.split_at(text.rfind("> ").expect("a quoted line"));
    terminal.press(first);
    let mut shown = terminal.wait_for("paste the rest");
    terminal.press(rest);
    shown += &terminal.wait_for("Join? [y/N] ");
    assert!(
        !shown.contains("kukuri1") && !shown.contains("phone"),
        "{shown}"
    );
    terminal.press("y\r");
    assert_eq!(terminal.end(), Some(0));
    assert_eq!(
        json_of(&ken, &["topic", "show", "family"])["visibility"],
        "private"
    );
}
