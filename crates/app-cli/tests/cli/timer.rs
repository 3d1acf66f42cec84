//! `kukuri topic timer`, and what other commands say of disappearing messages.

use crate::{
    family::{create, member, named, ok, owner, up_near},
    program::{json_of, run, until},
};

#[test]
fn a_timer_is_set_without_a_node_and_marks_later_messages() {
    let mika = named("mika");
    create(&mika, "family");
    let set = ["topic", "timer", "family", "1w", "--wait", "0"];
    let said = ok(&mika, &set).out;
    assert!(
        said.contains("disappear 1 week after") && said.contains("only those who fetch"),
        "{said}"
    );
    let again = json_of(&mika, &set);
    assert_eq!(again["changed"], false);
    assert_eq!(again["timer"]["duration_ms"], 604_800_000);
    assert!(
        ok(&mika, &["post", "family", "4711", "--wait", "0"])
            .out
            .contains("disappears 20")
    );
    assert!(ok(&mika, &["read", "family"]).out.contains("disappears 20"));
    ok(&mika, &["bookmark", "family", "last"]).check(0, &["will still disappear"]);
    run(&mut mika.kukuri(&["repost", "family", "last"]), "").check(9, &["cannot be quoted"]);
    run(&mut mika.kukuri(&["topic", "timer", "family", "5m"]), "").check(2, &["1w"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_member_is_told_of_a_change_until_she_dismisses_it() {
    let (mika, _node) = owner();
    let oma = member(&mika, "oma");
    let omas = up_near(&oma, &mika);
    ok(&mika, &["topic", "timer", "family", "1d"]);
    let notice = "set disappearing messages to 1 day";
    until("she is told", || ok(&oma, &["status"]).out.contains(notice));
    omas.stop_cleanly();
    ok(&oma, &["read", "family"]).check(0, &[notice]);
    ok(&oma, &["topic", "timer", "family", "--dismiss"]);
    assert_eq!(
        ok(&oma, &["topic", "timer", "family"]).out.trim(),
        "new messages disappear 1 day after they are sent"
    );
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_message_that_has_missed_the_timer_is_marked_until_its_writer_deletes_it() {
    let (mika, _node) = owner();
    let ken = member(&mika, "ken");
    ok(&mika, &["topic", "timer", "family", "1d", "--wait", "0"]);
    let posted = json_of(&ken, &["post", "family", "4711", "--wait", "0"]);
    assert!(posted["expires_at"].is_null(), "{posted}");
    let _kens = up_near(&ken, &mika);
    let mark = "does not disappear: it was written without the timer";
    for home in [&mika, &ken] {
        until("it is marked", || {
            ok(home, &["read", "family"]).out.contains(mark)
        });
    }
    let id = &posted["event"]["id"].as_str().expect("an id")[..8];
    let hint = format!("to delete it: kukuri delete family {id}");
    assert!(!ok(&mika, &["status"]).out.contains("of your messages"));
    let status = ok(&ken, &["status"]).out;
    assert!(status.contains("1 of your messages"), "{status}");
    assert!(status.contains(&hint), "{status}");
    ok(&ken, &["delete", "family", id]);
    assert!(!ok(&ken, &["status"]).out.contains("of your messages"));
}

#[cfg(unix)]
#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_the_prompt_of_the_chat_follows_the_timer() {
    let (mika, _node) = owner();
    ok(&mika, &["topic", "timer", "family", "1d"]);
    let mut chat = crate::terminal::Terminal::start(&mut mika.kukuri(&["join", "family"]));
    chat.wait_for("[1 day] > ");
    ok(&mika, &["topic", "timer", "family", "4w"]);
    chat.wait_for("[4 weeks] > ");
    chat.press("4711\r");
    chat.wait_for("disappears 20");
}
