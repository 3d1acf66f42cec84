//! All that only reads works in a topic that was left.

use super::{check_file, give, in_lobby, json, printed, says};
use crate::{
    family::{named, ok},
    program::{Home, up},
    samples::noise,
};

fn check_reading(mika: &Home, topic: &str) {
    let notes = give(mika, "notes.bin", noise(1_000));
    let scan = give(mika, "scan.pdf", noise(100_000));
    let post = json(mika, &format!("post {topic} --attach notes.bin --wait 0"));
    let post = post["event"]["id"].as_str().expect("an id");
    json(mika, &format!("kv put {topic} door 1234 --wait 0"));
    json(
        mika,
        &format!("kv put {topic} scan --file scan.pdf --wait 0"),
    );
    ok(mika, &["topic", "leave", topic, "--yes"]);

    for (line, part) in [
        (format!("file list {topic}"), "notes.bin"),
        (format!("file show {topic} last"), "notes.bin"),
        (format!("--json thread {topic} {post}"), "notes.bin"),
        (format!("kv get {topic} door"), "1234"),
        (format!("kv list {topic}"), "door"),
        (format!("kv history {topic} door"), "1234"),
        (format!("kv why {topic} door"), "1234"),
        (format!("kv export {topic} --files out"), "door"),
        (format!("file keep {topic}"), "keeping 2 files"),
        (format!("file keep {topic} --undo"), "no longer keeping 2"),
    ] {
        let said = says(mika, &line);
        said.check(0, &[]);
        assert!(said.out.contains(part), "{line}: {}", said.out);
    }
    json(mika, &format!("file get {topic} last -o copy.bin"));
    check_file(mika, "copy.bin", &notes);
    assert!(printed(mika, &format!("kv get {topic} scan")) == scan);

    for line in [
        "kv put TOPIC door 1",
        "kv get TOPIC door --fresh",
        "post TOPIC hi",
    ] {
        says(mika, &line.replace("TOPIC", topic)).check(8, &["not joined"]);
    }
    json(mika, &format!("file forget {topic} last --yes"));
    json(mika, "file forgotten --undo all");
    let missing = says(mika, &format!("file get {topic} last -o other.bin"));
    missing.check(8, &["notes.bin is not here, and you have left"]);
    ok(mika, &["topic", "erase", topic, "--yes"]);
    says(mika, &format!("file list {topic}")).check(8, &["not joined"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_public_topic_is_read_without_a_node() {
    check_reading(&in_lobby("mika"), "lobby");
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_private_topic_is_read_through_the_node() {
    let mika = named("mika");
    let _node = up(&mika);
    ok(&mika, &["topic", "create", "family"]);
    check_reading(&mika, "family");

    ok(&mika, &["topic", "create", "choir"]);
    ok(&mika, &["topic", "invite", "choir"]);
    ok(&mika, &["topic", "leave", "choir", "--yes"]);
    let lines = |line, field: &str| json(&mika, line)[field].as_array().map_or(0, Vec::len);
    assert!(lines("topic log choir", "log") > 1);
    assert_eq!(lines("topic invites choir --all", "invites"), 1);
    says(&mika, "topic members choir").check(0, &[]);
}
