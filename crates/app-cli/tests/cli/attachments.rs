//! Pictures and files: what one profile does with them. The files below have the ways between members.

mod export;
mod left;
mod locations;
mod members;
mod patterns;
#[cfg(unix)]
mod resuming;
mod values;

use std::{fs, process::Command};

use serde_json::{Value, json};

#[cfg(unix)]
use crate::terminal::Terminal;
use crate::{
    family::{Node, create, named, ok},
    program::{Home, Running, Said, run, until},
    samples::{LOCATION, located, noise, picture},
};

/// `kukuri` in the folder of the user's files. The arguments are separated by spaces.
fn command(home: &Home, line: &str) -> Command {
    let mut command = home.kukuri(&line.split(' ').collect::<Vec<_>>());
    command.current_dir(home.beside(""));
    command
}

fn says(home: &Home, line: &str) -> Said {
    run(&mut command(home, line), "")
}

#[track_caller]
fn json(home: &Home, line: &str) -> Value {
    let said = says(home, &format!("--json {line}"));
    said.check(0, &[]);
    serde_json::from_str(&said.out).expect("one document")
}

/// What a command that succeeds prints, byte for byte.
#[track_caller]
fn printed(home: &Home, line: &str) -> Vec<u8> {
    let output = command(home, line).output().expect("it runs");
    assert!(
        output.status.success(),
        "{}",
        String::from_utf8_lossy(&output.stderr)
    );
    output.stdout
}

/// Gives the user a file, and returns its bytes.
fn give(home: &Home, name: &str, bytes: Vec<u8>) -> Vec<u8> {
    fs::write(home.beside(name), &bytes).expect("written");
    bytes
}

#[track_caller]
fn check_file(home: &Home, name: &str, expected: &[u8]) {
    let bytes = fs::read(home.beside(name)).expect("it is there");
    assert!(bytes == expected, "{name} differs");
}

/// The first file that `file show` prints; null while the post is not here.
fn shown(home: &Home, which: &str) -> Value {
    let said = says(home, &format!("--json file show {which}"));
    serde_json::from_str::<Value>(&said.out).unwrap_or_default()["files"][0].clone()
}

/// Replaces the configuration.
fn configure(home: &Home, text: &str) {
    fs::write(home.path().join("config.toml"), text).expect("written");
}

/// The configuration of a member who fetches only what they ask for.
const ONLY_ASKED: &str = "[files]\nfetch = 'asked'\ncarry = false\n";

fn in_lobby(name: &str) -> Home {
    let home = named(name);
    ok(&home, &["topic", "join", "lobby"]);
    home
}

fn has_place(bytes: &[u8]) -> bool {
    bytes
        .windows(LOCATION.len())
        .any(|part| part == LOCATION.as_bytes())
}

fn check_own_files(node: Node) {
    let mika = in_lobby("mika");
    let _node = node.start(&mika);
    give(&mika, "heron.png", picture(false));
    let notes = give(&mika, "記録.bin", noise(300_000));

    // Standard input stays open.
    let line = "post lobby --attach heron.png --alt Heron --attach 記録.bin --wait 0";
    let mut posting = Running::start(&mut command(&mika, line));
    posting.wait();
    let posted = posting.end();
    posted.check(0, &[]);
    let is_warned = posted.err.contains("Nobody has 2 of the files yet");
    assert_eq!(is_warned, node == Node::PerCommand, "{posted:#?}");
    let reply = json(
        &mika,
        "post lobby too --reply-to last --attach heron.png --wait 0",
    );
    assert!(reply["reply"]["parent"].is_string(), "{reply}");
    let first = &reply["reply"]["parent"].as_str().expect("an id")[..8];

    let read = says(&mika, "read lobby").out;
    for part in [
        "[1: picture, 48x32, ",
        ", here] Heron\n",
        "[2: file, 300 kB, here] 記録.bin",
    ] {
        assert!(read.contains(part), "{part}: {read}");
    }
    assert!(!read.contains("blossom:"), "{read}");
    let listed = says(&mika, "file list lobby").out;
    assert!(listed.contains(&format!("{first}/2  記録.bin")), "{listed}");
    says(&mika, "file list lobby --limit 1").check(0, &["there are older ones"]);

    // A file that is here needs no node, and so no passphrase.
    let get = format!("file get lobby {first}/2 -o copy");
    let mut without_keys = command(&mika, &get);
    run(
        without_keys.env_remove("KUKURI_KEYRING__PASSPHRASE_FILE"),
        "",
    )
    .check(0, &[]);
    check_file(&mika, "copy", &notes);
    give(&mika, "copy", b"mine".to_vec());
    says(&mika, &get).check(9, &["copy already exists", "--overwrite"]);
    says(&mika, &format!("file get lobby {first}")).check(9, &["heron.png already exists"]);
    check_file(&mika, "copy", b"mine");
    assert_eq!(
        json(&mika, &format!("{get} --overwrite"))["files"][0]["path"],
        "copy"
    );
    check_file(&mika, "copy", &notes);
    assert!(printed(&mika, &format!("file get lobby {first}/2 -o -")) == notes);
    fs::create_dir(mika.beside("saved")).expect("made");
    says(&mika, &format!("file get lobby {first} -o saved")).check(0, &[]);
    check_file(&mika, "saved/記録.bin", &notes);
    assert!(mika.beside("saved/heron.png").exists());

    let which = format!("lobby {first}/2");
    for (option, is_kept) in [("", true), (" --undo", false)] {
        json(&mika, &format!("file keep {which}{option}"));
        assert_eq!(shown(&mika, &which)["is_kept"], is_kept);
    }
    says(&mika, &format!("file forget {which}")).check(9, &["nobody else has", "--yes"]);
    assert_eq!(shown(&mika, &which)["state"], "here");
    json(&mika, &format!("file forget {which} --yes"));
    says(&mika, &format!("{get}2")).check(9, &["this file is blocked", "記録.bin", "--undo"]);
    let forgotten = json(&mika, "file forgotten");
    let id = forgotten["files"][0]["id"].as_str().expect("an id");
    json(&mika, &format!("file forgotten --undo {}", &id[..8]));
    assert_eq!(json(&mika, "file forgotten"), json!({ "files": [] }));
    says(&mika, &format!("{get}2 --wait 1")).check(5, &["nobody who is online has 記録.bin"]);
    assert!(!mika.beside("copy2").exists());
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_own_files_are_posted_saved_kept_and_forgotten_with_a_node() {
    check_own_files(Node::Running);
}

#[test]
fn own_files_are_posted_saved_kept_and_forgotten_without_a_node() {
    check_own_files(Node::PerCommand);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_wrong_input_is_refused_and_posts_nothing() {
    let mika = in_lobby("mika");
    let _node = Node::Running.start(&mika);
    give(&mika, "a", noise(10));
    give(&mika, "empty", Vec::new());
    let huge = fs::File::create(mika.beside("huge")).expect("made");
    huge.set_len((4 << 30) + 1).expect("a sparse file");
    let eleven = format!("post lobby{}", " --attach a".repeat(11));
    let long = format!("post lobby --attach a --alt {}", "x".repeat(1_001));
    for (line, code, part) in [
        (
            "post lobby --alt x --attach a",
            2,
            "before the first --attach",
        ),
        ("post lobby hi --original", 2, "before the first --attach"),
        ("post lobby --attach a --alt x --alt y", 2, "--alt twice"),
        ("post lobby --attach a --attach missing", 8, "missing"),
        ("post lobby --attach home", 8, "home"),
        #[cfg(unix)]
        ("post lobby --attach /dev/stdin", 8, "/dev/stdin"),
        ("post lobby --attach empty", 9, "empty"),
        ("post lobby --attach huge", 9, "4 GB"),
        (&eleven, 9, "10"),
        (&long, 9, "000"),
        ("post nowhere --attach a", 8, "#nowhere"),
        ("kv put lobby key --file huge", 9, "4 GB"),
        ("file get lobby last", 8, "no message in"),
        ("file get lobby", 2, "ID[/N]"),
        ("file get lobby --key none", 8, "none"),
        ("file forgotten --undo 3fa2", 2, "not the id of a file"),
        ("file forgotten --undo 3fa2bb01", 8, "no forgotten file"),
    ] {
        says(&mika, line).check(code, &[part]);
    }
    assert_eq!(json(&mika, "read lobby")["posts"], json!([]));

    let plain = json(&mika, "post lobby words");
    let plain = format!(
        "file keep lobby {}",
        plain["event"]["id"].as_str().expect("an id")
    );
    give(&mika, "b", noise(11));
    json(&mika, "post lobby --attach a --attach b");
    json(&mika, "kv put lobby small 1");
    for (line, code, part) in [
        (&*plain, 8, "has no files"),
        ("file show lobby --key small", 8, "holds no file"),
        ("file get lobby last/3", 8, "has no file 3"),
        ("file get lobby last/x", 2, "not the number of a file"),
        ("file get lobby last -o one", 2, "the message has 2 files"),
        (
            "file get lobby last/1 -o no/folder",
            7,
            "failed to write no/folder",
        ),
    ] {
        says(&mika, line).check(code, &[part]);
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_place_leaves_only_with_consent() {
    let mika = in_lobby("mika");
    let _node = Node::Running.start(&mika);
    let original = give(&mika, "here.png", picture(true));
    json(&mika, "post lobby --attach here.png");
    assert!(has_place(&original) && !has_place(&printed(&mika, "file get lobby last -o -")));

    let unchanged = "post lobby --attach here.png --original";
    says(&mika, unchanged).check(9, &["records where it was taken", "--with-location"]);
    #[cfg(windows)]
    json(&mika, &format!("{unchanged} --with-location"));
    #[cfg(unix)]
    for (answer, code) in [("n\r", 9), ("y\r", 0)] {
        assert_eq!(json(&mika, "read lobby")["posts"][1], Value::Null);
        let mut terminal = Terminal::start(&mut command(&mika, unchanged));
        terminal.wait_for("Send it with the location? [y/N] ");
        terminal.press(answer);
        assert_eq!(terminal.end(), Some(code));
    }
    assert!(printed(&mika, "file get lobby last -o -") == original);
}

#[test]
#[cfg(unix)]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_the_chat_attaches_and_saves() {
    let mika = in_lobby("mika");
    let notes = give(&mika, "my notes.bin", noise(1_000));
    give(&mika, "film.mkv", located("film.mkv"));
    let mut chat = Terminal::start(&mut command(&mika, "join lobby"));
    chat.wait_for("looking for members");
    chat.press("/attach ~/my notes.bin Aoi's list\r");
    chat.wait_for("] my notes.bin: Aoi's list");
    chat.press("/save last/1 'the copy'\r");
    chat.wait_for("saved the copy");
    check_file(&mika, "the copy", &notes);
    chat.press("/save last\r");
    chat.wait_for("my notes.bin already exists");
    chat.press("/attach missing\r");
    chat.wait_for("error: ");
    chat.press("/attach film.mkv\r");
    chat.wait_for("records where it was taken");
    assert_eq!(json(&mika, "read lobby")["posts"][1], Value::Null);
    chat.press("/attach film.mkv\r/quit\r");
    chat.wait_for("] film.mkv");
    chat.wait_for("Nobody has 2 of the files yet");
    assert_eq!(chat.end(), Some(0));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_photos_are_set_and_removed() {
    let mika = in_lobby("mika");
    create(&mika, "family");
    let _node = Node::Running.start(&mika);
    give(&mika, "me.png", picture(false));
    give(&mika, "notes", noise(100));
    let counted = || {
        let photos = ask_node(&mika, async |client| client.photos().await).expect("listed");
        (photos.people.len(), photos.topics.len())
    };
    says(&mika, "identity photo notes").check(9, &[]);
    says(&mika, "topic photo lobby me.png").check(9, &[]);
    for (line, has_photo, expected) in [
        ("identity photo me.png", true, (1, 0)),
        ("topic photo family me.png", true, (1, 1)),
        ("identity photo --undo", false, (0, 1)),
        ("topic photo family --undo", false, (0, 0)),
    ] {
        assert_eq!(json(&mika, line)["has_photo"], has_photo);
        until(line, || counted() == expected);
    }
}

/// Asks the running node of a profile over its control socket.
fn ask_node<T>(home: &Home, request: impl AsyncFnOnce(&kukuri_node::Client) -> T) -> T {
    let profile = kukuri_node::Home::locate(Some(&home.path()), "default").expect("a profile");
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build();
    runtime.expect("a runtime").block_on(async {
        let client = kukuri_node::control::attach(&profile)
            .await
            .expect("it answers");
        request(&client.expect("a node runs")).await
    })
}
