//! Members who are not online together: posts that arrive late, and who is in sync.

use serde_json::Value;

use crate::{
    family::{member, ok, owner, up_near},
    program::{Home, Running, json_of, until, up},
};

fn family(home: &Home) -> Value {
    json_of(home, &["topic", "show", "family"])
}

/// Oma posts while nobody is online. Her post reaches Mika's running node after Mika has read a newer one.
fn deliver_late(mika: &Home, node: Running, oma: &Home, text: &str) -> Running {
    node.stop_cleanly();
    ok(oma, &["post", "family", text, "--wait", "0"]);
    let node = up(mika);
    ok(mika, &["post", "family", "a newer post"]);
    ok(mika, &["read", "family"]);
    let omas = up_near(oma, mika);
    until("the post arrives", || family(mika)["unread"] == 1);
    omas.stop_cleanly();
    assert_eq!(family(mika)["late"], 1);
    node
}

#[test]
fn read_and_the_chat_show_a_late_post_and_clear_it() {
    let (mika, node) = owner();
    let oma = member(&mika, "oma");
    let node = deliver_late(&mika, node, &oma, "please call me");
    ok(&mika, &["read", "family", "--author", "mika"]);
    assert_eq!(family(&mika)["unread"], 1, "it was not shown");
    let said = ok(&mika, &["read", "family", "--limit", "1"]);
    said.check(0, &["1 earlier message arrived"]);
    let (late, newer) = said
        .out
        .split_once("please call me")
        .expect("it is printed");
    assert!(
        !late.contains("newer") && newer.contains("newer"),
        "{}",
        said.out
    );
    assert_eq!(family(&mika)["unread"], 0);

    let _node = deliver_late(&mika, node, &oma, "are you there?");
    let mut chat = Running::start(&mut mika.kukuri(&["join", "family"]));
    chat.wait_for("are you there?");
    chat.end().check(0, &[]);
    assert_eq!(family(&mika)["unread"], 0);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_member_who_has_stopped_is_in_step_until_the_next_post() {
    let (mika, _node) = owner();
    let oma = member(&mika, "oma");
    let omas = up_near(&oma, &mika);
    until("they agree", || {
        ok(&mika, &["sync", "family"]);
        family(&mika)["complete_with"] == 1
    });
    omas.stop_cleanly();
    until("she is gone", || family(&mika)["neighbours"] == 0);
    ok(&mika, &["post", "family", "only here"]);
    assert_eq!(family(&mika)["complete_with"], 0);
    let explained = ok(&mika, &["explain", "family"]).out;
    assert!(explained.contains("was last in sync"), "{explained}");
    assert!(!explained.contains("complete"), "{explained}");
    let status = ok(&mika, &["status"]).out;
    assert!(status.contains(": oma was last in sync"), "{status}");
}
