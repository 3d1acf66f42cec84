//! `kukuri topic join --secret-file`: what it prints, what it refuses, and that the secret stays in its file.

use std::fs;

use crate::{
    commands::Scene,
    program::{Said, run, write_private},
    trust::{invite, key_of},
};

const SECRET: &str = "0123456789abcdef0123456789abcdef";

/// Joins `lab` with a file that holds this text.
fn join(scene: &Scene, text: &str) -> Said {
    let file = scene.home.beside("lab.secret");
    write_private(&file, text);
    let file = file.to_str().expect("a plain path");
    scene.run(&["topic", "join", "lab", "--secret-file", file])
}

#[test]
fn a_shared_secret_joins_with_nobody_online_and_is_kept_nowhere() {
    let label = "#lab (ba6535f7)  private topic: whoever has the secret can join, as an owner";
    for scene in Scene::both() {
        for end in ["\n", "\r\n"] {
            let joined = join(&scene, &format!("{SECRET}{end}"));
            joined.check(0, &[]);
            let first = joined.out.lines().next();
            assert_eq!(first, Some(format!("joined {label}").as_str()));
        }
        assert!(scene.run(&["topic", "show", "lab"]).out.starts_with(label));
        let shown = scene.json(&["topic", "show", "lab"]);
        assert_eq!(shown["has_shared_secret"], true);
        scene.json(&["kv", "put", "lab", "port", "80", "--wait", "0"]);
        for item in fs::read_dir(scene.home.path()).expect("a profile") {
            // Folders and the socket cannot be read.
            let bytes = fs::read(item.expect("listed").path()).unwrap_or_default();
            assert!(!String::from_utf8_lossy(&bytes).contains(SECRET));
        }
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_shared_secret_gives_its_own_topic_or_none_in_every_encoding() {
    let scene = Scene::with_node();
    let file = scene.home.beside("lab.secret");
    let path = file.to_str().expect("a plain path");
    let join = |bytes: &[u8]| {
        write_private(&file, "");
        fs::write(&file, bytes).expect("written");
        scene.run(&["topic", "join", "lab", "--secret-file", path])
    };
    let text = format!("\u{FEFF}{SECRET}\r\n");
    let utf16 = Vec::from_iter(text.encode_utf16().flat_map(u16::to_le_bytes));
    let euc_jp = b"\xA4\xA2".repeat(20);
    for bytes in [&euc_jp[..], &utf16[2..]] {
        join(bytes).check(2, &["lab.secret is not UTF-8 text"]);
    }
    let piped = ["topic", "join", "lab", "--secret-file", "-"];
    for said in [join(&utf16), run(&mut scene.home.kukuri(&piped), SECRET)] {
        assert!(said.out.contains("#lab (ba6535f7)"), "{said:?}");
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_wrong_shared_secret_is_refused_and_never_printed() {
    let scene = Scene::with_node();
    let other = SECRET.replace('f', "e");
    join(&scene, &other).check(0, &[]);
    let passphrase = scene.home.passphrase().display().to_string();
    let copy = ["topic", "owner", "lab", "--copy", "--output", "-"];
    let owner_key = scene.run(&[&copy[..], &["--passphrase-file", &passphrase]].concat());
    let as_argument = ["topic", "join", "lab", "--secret-file", SECRET];
    for (said, code, words) in [
        (join(&scene, SECRET), 9, "kukuri topic leave lab"),
        (join(&scene, &SECRET[..31]), 2, "32 to 1024 printable"),
        (join(&scene, &owner_key.out), 2, "not a shared secret"),
        (scene.run(&as_argument), 8, "not the secret itself"),
    ] {
        said.check(code, &[words]);
        assert!(!said.err.contains(&SECRET[..31]), "{said:?}");
    }
    scene.json(&["topic", "leave", "lab"]);
    assert!(join(&scene, SECRET).out.contains("#lab (ba6535f7)"));
    let log = scene.run(&["topic", "log", "lab"]).out;
    assert!(log.contains("joined") && !log.contains("1970-"), "{log}");
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_removing_a_machine_warns_that_the_shared_secret_lets_it_return() {
    let [desk, pi] = [Scene::with_node(), Scene::with_node()];
    join(&desk, SECRET).check(0, &[]);
    // These nodes have neither the DHT nor the LAN, so an invite brings them together.
    invite(&desk, &pi);
    let members = desk.run(&["topic", "members", "lab"]);
    assert!(!members.err.contains("owner key"), "{members:?}");
    let key = key_of(&pi);
    let removed = desk.run(&["topic", "remove", "lab", &key, "--yes"]);
    removed.check(0, &["can come back at any time with the shared secret"]);
}
