//! Every command twice in a row, with and without a running node: the second run destroys nothing.

use std::{collections::BTreeSet, fs, path::Path, sync::Arc};

use kukuri_application::{
    keys::open_or_create_keys,
    ports::{EventLog as _, EventStore as _, GroupSecretName, TopicBook as _},
};
use kukuri_infra_db::{Database, OpenOptions};
use kukuri_infra_keyring::{FileVault, PassphraseSource};
use kukuri_node::platform::SystemClock;

use crate::{
    family::{Node, accept, create, named, ok, pair},
    program::{Home, Running, json_of, run, until, up, write_private},
    samples::picture,
};

/// How the first run of a command must end.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum First {
    /// It succeeds, and the profile loses nothing.
    Keeps,
    /// It succeeds only with or only without a running node, and the profile loses nothing.
    Needs(Node),
    /// It fails, and the profile loses nothing.
    Fails,
    /// It succeeds, and takes away what the user asked it to.
    Removes,
}
use First::{Fails, Keeps, Needs, Removes};

/// The commands in the order in which they run. `POST` and `DEVICE` stand for ids; files lie beside the
/// profile.
const COMMANDS: &[(First, &str)] = &[
    (Keeps, "topic accept family.ticket --yes"),
    (Keeps, "topic accept club.ticket --yes"),
    (Keeps, "topic accept club.ticket --yes --as club"),
    (Keeps, "topic accept team.ticket --yes"),
    (Fails, "topic create family"),
    (Keeps, "topic create shed --as hut"),
    (Keeps, "topic create band --from club"),
    (Keeps, "topic rename band trio"),
    (Keeps, "topic join lobby --public"),
    (Keeps, "topic join family"),
    (Keeps, "topic link lobby"),
    (Keeps, "topic list"),
    (Keeps, "topic list --left"),
    (Keeps, "topic list --all"),
    (Fails, "topic erase family --yes"),
    (Keeps, "topic show family"),
    (Keeps, "topic invite family --output new.ticket"),
    (Keeps, "topic invite family --label oma"),
    (Keeps, "topic invites family"),
    (Keeps, "topic invites family --all"),
    (Keeps, "topic invites revoke family all"),
    (Keeps, "topic members family"),
    (Keeps, "topic admin add family ken"),
    (Keeps, "topic mailbox family"),
    (Fails, "topic mailbox family ws://127.0.0.1:1"),
    (Fails, "topic mailbox family --accept"),
    (Fails, "topic mailbox family --decline"),
    (Fails, "topic mailbox family --drop ws://127.0.0.1:1"),
    (Keeps, "topic mailbox family --undo"),
    (Keeps, "topic timer family 1w"),
    (Keeps, "topic timer family --dismiss"),
    (Keeps, "topic timer family off"),
    (Keeps, "topic title family Sato --wait 0"),
    (Keeps, "topic title family --undo --wait 0"),
    (Keeps, "topic description family Sundays --wait 0"),
    (Keeps, "topic mute family --for 1h"),
    (Keeps, "topic mute"),
    (Keeps, "topic mute family --undo"),
    (Keeps, "topic mark-unread family"),
    (Keeps, "topic rotate family"),
    (Fails, "topic confirm family ken able"),
    (Removes, "topic recreate hut barn"),
    (Keeps, "topic move barn --undo"),
    (Removes, "topic move barn --yes"),
    (Keeps, "topic log family"),
    (
        Keeps,
        "topic owner family --copy --output copy.key --passphrase-file passphrase",
    ),
    (
        Removes,
        "topic owner family --output owner.key --passphrase-file passphrase",
    ),
    (
        Keeps,
        "topic owner family --from owner.key --passphrase-file passphrase",
    ),
    (Keeps, "join family"),
    (Keeps, "shell family"),
    (Keeps, "post family again --wait 0"),
    (Keeps, "read family"),
    (Keeps, "thread family POST"),
    (Keeps, "edit family POST better --wait 0"),
    (Keeps, "react family POST --wait 0"),
    (Keeps, "quote family POST look --wait 0"),
    (Keeps, "repost family POST --wait 0"),
    (Keeps, "forward family POST club --wait 0"),
    (Keeps, "pin family POST --wait 0"),
    (Keeps, "pin family"),
    (Keeps, "pin family POST --undo --wait 0"),
    (Keeps, "note kept --wait 0"),
    (Keeps, "note"),
    (Keeps, "bookmark family POST"),
    (Keeps, "bookmark"),
    (Keeps, "bookmark family POST --undo"),
    (Keeps, "delete family POST --wait 0"),
    (Keeps, "post family --attach heron.png --wait 0"),
    (Keeps, "file list family"),
    (Keeps, "file show family last"),
    (Keeps, "file get family last -o saved.png"),
    (Keeps, "file keep family last"),
    (Keeps, "file keep family"),
    (Keeps, "file keep family --undo"),
    (Keeps, "file forget family last --yes"),
    (Keeps, "file forgotten --undo all"),
    (Keeps, "identity photo heron.png"),
    (Keeps, "topic photo family heron.png"),
    (Keeps, "kv put family door 1234 --wait 0"),
    (Keeps, "kv get family door"),
    (Keeps, "kv get family door --fresh"),
    (Keeps, "kv put family lock 1 --if-revision none"),
    (Keeps, "sync family"),
    (Keeps, "kv list family"),
    (Keeps, "kv history family door"),
    (Keeps, "kv why family door"),
    (Keeps, "kv import family entries.jsonl --wait 0"),
    (Keeps, "kv export family"),
    (Keeps, "export family pages"),
    (Keeps, "kv put family site --dir pages --wait 0"),
    (Keeps, "kv mirror family site live --trust admins --once"),
    (Keeps, "kv mirrors family site"),
    (Keeps, "kv revert family door 2099-01-01T00:00:00Z --wait 0"),
    (Keeps, "kv delete family door --wait 0"),
    (Keeps, "topic founder lobby --me --yes --wait 0"),
    (Keeps, "topic page lobby --about kind --wait 0"),
    (Keeps, "hide lobby ken --wait 0"),
    (Keeps, "approve lobby ken --wait 0"),
    (Keeps, "topic moderator add lobby ken --wait 0"),
    (Keeps, "topic moderator remove lobby ken --wait 0"),
    (Keeps, "newcomers lobby"),
    (Keeps, "talk ken"),
    (Keeps, "inbox"),
    (Keeps, "search hello"),
    (Keeps, "profile ken"),
    (Keeps, "mute ken"),
    (Keeps, "mute ken --undo"),
    (Keeps, "status"),
    (Keeps, "peers family"),
    (Keeps, "explain family"),
    (Needs(Node::Running), "top --once"),
    (Keeps, "doctor"),
    (Keeps, "config show"),
    (Keeps, "config path"),
    (Keeps, "config set files.fetch all"),
    (Keeps, "config get files.fetch"),
    (Keeps, "config unset files.fetch"),
    (Keeps, "identity show"),
    (Keeps, "identity name mika"),
    (
        Needs(Node::PerCommand),
        "identity export --passphrase-file passphrase",
    ),
    (Fails, "identity import other.nsec"),
    (Fails, "identity move --to keyring"),
    (Keeps, "backup backup --passphrase-file passphrase"),
    (Fails, "restore backup --passphrase-file passphrase"),
    (Fails, "device accept device.ticket"),
    (Keeps, "device list"),
    (Keeps, "device rename laptop"),
    (Keeps, "web list"),
    (Fails, "web rename phone tablet"),
    (Keeps, "web remove --all"),
    (Needs(Node::PerCommand), "rescue"),
    (Fails, "erase"),
    (Keeps, "device remove DEVICE --yes"),
    (Keeps, "topic remove family ken --yes"),
    (Removes, "topic leave family"),
    (
        Removes,
        "topic owner family --output left.key --passphrase-file passphrase",
    ),
    (
        Keeps,
        "topic owner family --from left.key --passphrase-file passphrase",
    ),
    (Keeps, "topic owner family --return"),
    (Removes, "topic leave lobby"),
    (Removes, "topic leave club"),
    (Fails, "topic erase club"),
    (Removes, "topic erase club --yes"),
];

/// Commands that the table lacks, and why.
const NOT_HERE: [(&str, &str); 8] = [
    ("up", "it does not end"),
    ("kv watch", "it does not end"),
    ("web add", "it listens on all interfaces; web.rs runs it"),
    ("device add", "it waits for a device; the set-up runs it"),
    ("web site", "it opens no profile"),
    ("demo", "it opens no profile"),
    ("completions", "it opens no profile"),
    ("man", "it opens no profile"),
];

/// The files that commands write.
const WRITTEN: [&str; 7] = [
    "pages/index.html",
    "saved.png",
    "new.ticket",
    "copy.key",
    "owner.key",
    "left.key",
    "backup",
];

/// One line for each key, topic, post, statement and written file of a profile.
fn inventory(home: &Home) -> BTreeSet<String> {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build();
    let mut lines = runtime.expect("a runtime").block_on(stored(home));
    for name in WRITTEN {
        let bytes = fs::read(home.beside(name)).ok();
        lines.extend(bytes.map(|bytes| format!("file {name} {bytes:x?}")));
    }
    lines
}

async fn stored(home: &Home) -> BTreeSet<String> {
    let passphrase = PassphraseSource::File(home.passphrase());
    let vault = FileVault::new(home.path().join("vault"), passphrase);
    let keys = open_or_create_keys(&vault, false).await.expect("the keys");
    let options = OpenOptions {
        read_only: true,
        ..OpenOptions::default()
    };
    let path = home.path().join("kukuri.db");
    let clock = SystemClock::start();
    let database = Database::open(&path, options, Arc::new(clock)).await;
    let database = database.expect("it opens");
    database.unlock(&keys.database_key);

    let mut lines = BTreeSet::from([format!("identity {:x?}", keys.identity_secret.expose())]);
    for topic in database.list_joined().await.expect("the topics") {
        lines.insert(format!("topic {}", topic.id));
        let events = database.newest(topic.id, 1_000, None).await;
        let events = events.expect("the events").into_iter();
        let posts = events.filter(|stored| stored.event.content() == "kept");
        lines.extend(posts.map(|stored| format!("post {}", stored.event.id())));
    }
    for group in database.groups().await.expect("the private topics") {
        let id = group.group.local_id();
        let statements = group.statements.iter();
        lines.extend(statements.map(|statement| format!("statement {}", statement.id())));
        for secret in group.secrets {
            // Nodes replace the secrets of epochs, and drop those of closed invites.
            lines.insert(match secret.name {
                GroupSecretName::Epoch(_) => format!("an epoch of {id}"),
                GroupSecretName::Ticket(_) => continue,
                name => format!("{name:?} of {id}"),
            });
        }
    }
    database.close().await.expect("it closes");
    lines
}

/// Mika owns #family, which Ken is in, and has a second device. Ken owns #club, which she is in, and #team.
fn set_up(mika: &Home, ken: &Home) -> [(&'static str, String); 2] {
    let _mika = up(mika);
    let invite = |home: &Home, topic: &str| {
        create(home, topic);
        let ticket = ok(home, &["topic", "invite", topic]).out;
        write_private(&mika.beside(&format!("{topic}.ticket")), &ticket);
        ticket
    };
    accept(ken, &invite(mika, "family"), &[]).check(0, &[]);
    accept(mika, &invite(ken, "club"), &[]).check(0, &[]);
    invite(ken, "team");
    until("mika knows ken's name", || {
        ok(mika, &["topic", "members", "family"])
            .out
            .contains("ken")
    });
    for topic in ["family", "club"] {
        ok(mika, &["post", topic, "kept"]);
    }
    let second = Home::new();
    pair(mika, &second);

    let mut adding = Running::start(&mut ken.kukuri(&["device", "add"]));
    write_private(
        &mika.beside("device.ticket"),
        &adding.wait_for("kukuridevice1"),
    );
    let nsec = ok(&named("aoi"), &["identity", "export", "--nsec", "--yes"]).out;
    write_private(&mika.beside("other.nsec"), &nsec);
    write_private(&mika.beside("entries.jsonl"), r#"{"key":"a","value":"b"}"#);
    fs::write(mika.beside("heron.png"), picture(false)).expect("written");
    let text = |value: &serde_json::Value| value.as_str().expect("an id").to_owned();
    ok(mika, &["post", "family", "hello"]);
    let post = &json_of(mika, &["read", "family"])["posts"][0]["event"];
    [
        ("POST", text(&post["id"])),
        ("DEVICE", text(&json_of(&second, &["status"])["peer_id"])),
    ]
}

fn check_twice(node: Node) {
    let mika = named("mika");
    let ken = named("ken");
    let _ken = up(&ken);
    let ids = set_up(&mika, &ken);
    let _mika = node.start(&mika);
    let mut before = inventory(&mika);
    for (first, line) in COMMANDS {
        let filled = |word| ids.iter().find(|(name, _)| *name == word);
        let args = line
            .split(' ')
            .map(|word| filled(word).map_or(word, |(_, id)| id));
        let args: Vec<&str> = args.collect();
        for is_first in [true, false] {
            let said = run(mika.kukuri(&args).current_dir(mika.beside("")), "");
            if is_first {
                let fails = *first == Fails || matches!(first, Needs(needed) if *needed != node);
                assert_eq!(said.code != Some(0), fails, "{line}: {said:#?}");
            }
            let after = inventory(&mika);
            let lost: Vec<&String> = before.difference(&after).collect();
            let is_to_remove = is_first && *first == Removes;
            assert_eq!(
                !lost.is_empty(),
                is_to_remove,
                "{line} (first run: {is_first}) lost {lost:#?}: {said:#?}"
            );
            before = after;
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test slow"]
fn slow_the_second_run_destroys_nothing_with_a_node() {
    check_twice(Node::Running);
}

#[test]
#[ignore = "takes minutes: cargo xtask release-check heavy"]
fn heavy_the_second_run_destroys_nothing_without_a_node() {
    check_twice(Node::PerCommand);
}

#[test]
fn the_table_has_every_command() {
    let reference = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/reference/cli.md");
    let reference = fs::read_to_string(reference).expect("the reference");
    let headings = reference.lines().filter(|line| line.starts_with("##"));
    let commands: Vec<&str> = headings
        .filter_map(|line| line.trim_start_matches('#').strip_prefix(" kukuri "))
        .collect();
    assert!(commands.len() > 60, "{commands:?}");
    let lines = COMMANDS.iter().map(|(_, line)| *line);
    let lines: Vec<&str> = lines.chain(NOT_HERE.map(|(line, _)| line)).collect();
    for command in commands {
        let is_it = |line: &&str| format!("{line} ").starts_with(&format!("{command} "));
        assert!(lines.iter().any(is_it), "no row for {command}");
    }
}
