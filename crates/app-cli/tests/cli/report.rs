//! `kukuri doctor --bundle`: the report has nothing in it that tells who wrote it, with whom, or what.
//!
//! Marks stand wherever somebody can write something. The report is searched for each, in every form in
//! which kukuri prints bytes and texts.

use std::{fs, path::Path, time::Instant};

use kukuri_application::testing::deadline;
use serde_json::Value;

use crate::{
    identity::{NSEC, NSEC_HEX},
    program::{Home, Running, run, write_private},
};

const NAME: &str = "Zwirnhilde Quastel";
const ABOUT: &str = "sammelt Mondkalender";
const FRIEND: &str = "Brummkreisel";
const TOPIC: &str = "quittengelee";
const LEFT_TOPIC: &str = "moorbirke im nebel";
const PRIVATE_TOPIC: &str = "kiebitzrunde";
const POST: &str = "Der Schluessel liegt unterm Blumentopf";
const KEY: &str = "tresorfach";
const VALUE: &str = "sesamkringel";
const ADDRESS: &str = "198.51.100.77";
const SERVER: &str = "wollgras.example";
const LOG_FILE: &str = "elfriedes-logbuch.txt";
const USER: &str = "elfriede";
const SMUGGLED: &str = "holunderbeere";

/// The bits of a text in groups of five, each as a letter of this alphabet.
fn base32(bytes: &[u8], alphabet: &[u8; 32]) -> String {
    let bits: String = bytes.iter().map(|byte| format!("{byte:08b}")).collect();
    let groups = bits.as_bytes().chunks(5).map(|group| {
        let group = std::str::from_utf8(group).expect("digits");
        let index = usize::from_str_radix(&format!("{group:0<5}"), 2).expect("bits");
        char::from(alphabet[index])
    });
    groups.collect()
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

/// The forms in which bytes are printed, in small letters.
fn forms(bytes: &[u8]) -> Vec<String> {
    let of_url = |byte: &u8| match byte {
        b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'-' | b'.' | b'_' | b'~' => {
            char::from(*byte).to_string()
        }
        other => format!("%{other:02x}"),
    };
    let mut forms = vec![
        hex(bytes),
        base32(bytes, b"abcdefghijklmnopqrstuvwxyz234567"),
        base32(bytes, b"ybndrfg8ejkmcpqxot1uwisza345h769"),
        format!("{bytes:?}"),
        bytes.iter().map(of_url).collect::<String>().to_lowercase(),
    ];
    if let Ok(text) = std::str::from_utf8(bytes) {
        forms.push(text.to_lowercase());
    }
    forms
}

fn bytes_of(hex: &str) -> Vec<u8> {
    let digits = (0..hex.len()).step_by(2);
    let byte = |at: usize| u8::from_str_radix(&hex[at..at + 2], 16).expect("hex");
    digits.map(byte).collect()
}

#[track_caller]
fn check_safe(report: &str, marks: &[(&str, Vec<u8>)]) {
    let report = report.to_lowercase();
    for (what, bytes) in marks {
        for form in forms(bytes) {
            assert!(
                !report.contains(&form),
                "{what} is there as {form}:\n{report}"
            );
        }
    }
}

fn json(home: &Home, args: &[&str]) -> Value {
    let args: Vec<&str> = args.iter().copied().chain(["--json"]).collect();
    let said = run(&mut home.kukuri(&args), "");
    said.check(0, &[]);
    serde_json::from_str(&said.out).expect("one document")
}

/// The same profile, with what its user has set.
fn marked(home: &Home, args: &[&str]) -> std::process::Command {
    let mut command = home.kukuri(args);
    command
        .env("KUKURI_LOG", "trace,kukuri=trace")
        .env("KUKURI_LOG__FILE", LOG_FILE)
        .env("KUKURI_TOPICS__DEFAULT", LEFT_TOPIC)
        .env("USER", USER)
        .env("LOGNAME", USER);
    command
}

fn ids(home: &Home, topic: &str) -> Vec<(&'static str, Vec<u8>)> {
    let own = json(home, &["identity", "show"]);
    let topic = json(home, &["topic", "show", topic]);
    let text = |value: &Value| value.as_str().expect("a text").to_owned();
    let author = text(&own["pubkey"]);
    let peer = text(&own["peer_id"]);
    let topic = text(&topic["id"]);
    vec![
        ("the author's npub", text(&own["npub"]).into_bytes()),
        ("the begin of the author's key", author[..8].into()),
        ("the author's key", bytes_of(&author)),
        ("the begin of the endpoint", peer[..8].into()),
        ("the endpoint", bytes_of(&peer)),
        ("the begin of the topic's id", topic[..8].into()),
        ("the topic's id", bytes_of(&topic)),
    ]
}

fn marks(home: &Home) -> Vec<(&'static str, Vec<u8>)> {
    let texts = [
        ("the name", NAME),
        ("the first name", "zwirnhilde"),
        ("what they say about themselves", ABOUT),
        ("the friend", FRIEND),
        ("the topic", TOPIC),
        ("the topic that was left", LEFT_TOPIC),
        ("a part of its name", "moorbirke"),
        ("the private topic", PRIVATE_TOPIC),
        ("the post", POST),
        ("a part of the post", "blumentopf"),
        ("the key", KEY),
        ("the value", VALUE),
        ("the address", ADDRESS),
        ("the server", SERVER),
        ("the log file", LOG_FILE),
        ("the user", USER),
        ("the smuggled text", SMUGGLED),
        ("the secret key", &NSEC[5..]),
        ("the passphrase", "correct horse"),
    ];
    let mut marks: Vec<(&str, Vec<u8>)> = texts
        .iter()
        .map(|(what, text)| (*what, text.as_bytes().to_vec()))
        .collect();
    marks.push(("the secret key in bytes", bytes_of(NSEC_HEX)));
    let folder = home.path().parent().expect("a folder").to_owned();
    let folder = folder.file_name().expect("a name").to_string_lossy();
    marks.push(("the folder", folder.as_bytes().to_vec()));
    marks
}

fn write_report(home: &Home, path: &Path, more: &[&str]) -> String {
    let path_text = path.to_string_lossy();
    let args = [&["doctor", "--bundle", &path_text], more].concat();
    let mut command = marked(home, &args);
    // Only here: a node would tell others to reach it there.
    command.env("KUKURI_NETWORK__EXTERNAL_ADDRS", format!("{ADDRESS}:4001"));
    let said = run(&mut command, "");
    said.check(0, &[]);
    assert!(
        said.out.contains("Read it before you share it"),
        "{said:#?}"
    );
    fs::read_to_string(path).expect("written")
}

#[test]
fn a_report_names_nobody_and_nothing() {
    let home = Home::new();
    let import = ["identity", "import", "-", "--yes"];
    run(&mut marked(&home, &import), NSEC).check(0, &[]);
    for args in [
        &["identity", "name", NAME, "--about", ABOUT][..],
        &["topic", "join", TOPIC],
        &["topic", "join", LEFT_TOPIC],
        &["topic", "leave", LEFT_TOPIC],
    ] {
        run(&mut marked(&home, args), "").check(0, &[]);
    }
    let mut node = Running::start(&mut marked(&home, &["up"]));
    node.wait_for("Ctrl-C stops the node");
    for args in [
        &["topic", "create", PRIVATE_TOPIC][..],
        &["post", TOPIC, POST, "--wait", "0"],
        &["kv", "put", TOPIC, KEY, VALUE],
    ] {
        run(&mut marked(&home, args), "").check(0, &[]);
    }

    // Somebody else is there, and has a name too.
    let status = json(&home, &["status"]);
    let peer = &status["peer_id"];
    let listen = &status["listen"][0];
    let known = format!(
        "{}@{}",
        peer.as_str().expect("an id"),
        listen.as_str().expect("one")
    );
    let friend = Home::new();
    let of_friend = |args: &[&str]| {
        let mut command = friend.kukuri(args);
        command.env("KUKURI_NETWORK__PEERS", &known);
        command
    };
    run(&mut of_friend(&["identity", "name", FRIEND]), "").check(0, &[]);
    run(&mut of_friend(&["topic", "join", TOPIC]), "").check(0, &[]);
    let mut other = Running::start(&mut of_friend(&["up"]));
    other.wait_for("Ctrl-C stops the node");
    let end = Instant::now() + deadline();
    while json(&home, &["peers"])["peers"][0]["name"] != FRIEND {
        assert!(Instant::now() < end, "the friend was not found");
    }

    let log = home.path().join(LOG_FILE);
    let mut written = fs::read_to_string(&log).expect("a log");
    assert!(written.contains("TRACE"), "the log says everything");
    written.push_str(&format!(
        "2026-12-23T16:50:29Z  WARN {SMUGGLED}::x: {SMUGGLED} of {SERVER}:443 at {ADDRESS}:4001 topic={LEFT_TOPIC} \
         error=failed to open /home/{USER}/{SMUGGLED}\n"
    ));
    write_private(&log, &written);

    let mut marks = marks(&home);
    marks.extend(ids(&home, TOPIC));
    marks.extend(ids(&friend, TOPIC));
    let file = home.beside("report.md");
    let report = write_report(&home, &file, &[]);
    check_safe(&report, &marks);
    // It says something all the same.
    for part in [
        "topic-1: private",
        "topic-2: public",
        ": lan, ",
        "peer-1",
        "node_runs",
        "WARN of another library",
        "log.file = set (environment)",
        "network.mode = \"serverless\"",
    ] {
        assert!(report.contains(part), "{part} is missing:\n{report}");
    }

    let args = ["doctor", "--bundle", &file.to_string_lossy()];
    run(&mut marked(&home, &args), "").check(9, &["already exists", "--overwrite"]);
    assert_eq!(fs::read_to_string(&file).expect("there"), report);

    node.signal(rustix::process::Signal::INT);
    node.end().check(0, &[]);
    let report = write_report(&home, &file, &["--overwrite"]);
    check_safe(&report, &marks);
    assert!(report.contains("no node is running"), "{report}");
    other.signal(rustix::process::Signal::INT);
    other.end().check(0, &[]);
}
