//! Coming, going and coming back in a private topic, while some of its members are offline.

use serde_json::{Value, json};

use crate::{
    family::{
        accept, member, members, named, ok, owner, pair, standing, texts, ticket, topics, up_with,
        with_backup,
    },
    program::{Home, json_of, says, until, up},
};

fn text(value: &Value) -> &str {
    value.as_str().expect("a text")
}

#[test]
fn accepting_a_ticket_twice_without_a_node_loses_nothing() {
    let (mika, node) = owner();
    ok(&mika, &["post", "family", "hello"]);
    let ken = named("ken");
    let ticket = ticket(&mika, &["--once"]);
    accept(&ken, &ticket, &[]).check(0, &[]);
    drop(node);

    let again = accept(&ken, &ticket, &[]);
    again.check(0, &[]);
    assert_eq!(again.out, "you are in #family already");
    assert_eq!(texts(&ken, "family"), ["hello"]);
    ok(&ken, &["post", "family", "still here", "--wait", "0"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_removal_is_heard_only_when_another_member_has_it() {
    let (mika, _mika) = owner();
    let _ken = member(&mika, "ken");
    let aoi = member(&mika, "aoi");
    let removed = ok(&mika, &["topic", "remove", "family", "ken", "--yes"]).out;
    for part in ["ken is removed on this device", "keep your node running"] {
        assert!(removed.contains(part), "{removed}");
    }
    let status = json_of(&mika, &["status"]);
    assert_eq!(status["heard"], false);
    assert_eq!(status["unheard"][0]["topic"], "family");
    assert!(ok(&mika, &["status"]).out.contains("no member has heard"));

    let _aoi = up(&aoi);
    until("aoi has heard", || {
        json_of(&mika, &["status"])["heard"] == true
    });
    assert_eq!(members(&aoi)["members"].as_array().map(Vec::len), Some(2));
    assert!(!ok(&mika, &["status"]).out.contains("no member has heard"));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_leave_with_nobody_online_is_told_later() {
    let (mika, node) = owner();
    let ken = member(&mika, "ken");
    let address = json_of(&mika, &["status"])["listen"][0].take();
    drop(node);
    let node = up(&ken);
    let left = json_of(&ken, &["topic", "leave", "family"]);
    assert_eq!(left, json!({ "left": true, "heard": false }));
    drop(node);
    assert_eq!(json_of(&ken, &["status"])["heard"], false);

    // Ken knows only this address.
    let _mika = up_with(&mika, &format!("network.bind={}", text(&address)));
    let _ken = up(&ken);
    until("mika has heard", || {
        json_of(&ken, &["status"])["heard"] == true
    });
    assert_eq!(members(&mika)["left"][0]["name"], "ken");
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_somebody_who_left_is_listed_and_a_backup_does_not_outlast_their_removal() {
    let (mika, _mika) = owner();
    let bob = member(&mika, "bob");
    with_backup(&bob, &["backup"], &bob);
    assert_eq!(json_of(&bob, &["topic", "leave", "family"])["heard"], true);
    let listed = ok(&mika, &["topic", "members", "family"]).out;
    let is_marked = |line: &str| line.starts_with("bob") && line.contains("has left");
    assert!(listed.lines().any(is_marked), "{listed}");

    ok(&mika, &["topic", "remove", "family", "bob", "--yes"]);
    assert_eq!(members(&mika)["left"], json!([]));
    ok(&mika, &["post", "family", "about bob"]);
    let restored = Home::new();
    with_backup(&restored, &["restore"], &bob);
    let _restored = up(&restored);
    until("he has asked everybody", || {
        let topic = json_of(&restored, &["topic", "show", "family"]);
        topic["standing"] != "in" || topic["state"] == "alone"
    });
    assert_eq!(texts(&restored, "family"), [""; 0]);
}

/// These nodes have neither DHT nor LAN, so nobody reads the call.
#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_return_after_an_early_backup_waits_and_a_new_ticket_brings_the_family_back() {
    let (mika, node) = owner();
    with_backup(&mika, &["backup"], &mika);
    let ken = member(&mika, "ken");
    drop(node);
    let _ken = up(&ken);
    ok(&ken, &["post", "family", "hello", "--wait", "0"]);

    let restored = Home::new();
    with_backup(&restored, &["restore", "--lost", "all", "--wiped"], &mika);
    let _restored = up(&restored);
    let hint = "kukuri topic owner family --return --alone";
    let is_waiting = || ok(&restored, &["status"]).out.contains(hint);
    for _ in 0..2 {
        let returned = ok(&restored, &["topic", "owner", "family", "--return"]).out;
        assert!(returned.contains(hint) && is_waiting(), "{returned}");
    }
    accept(&ken, &ticket(&restored, &["--once"]), &[]).check(0, &[]);
    until("she has the post", || {
        texts(&restored, "family") == ["hello"] && !is_waiting()
    });
    assert_eq!(standing(&ken), "in");
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_an_owner_who_was_alone_ends_the_wait_of_her_return() {
    let (mika, _) = owner();
    with_backup(&mika, &["backup"], &mika);
    let restored = Home::new();
    with_backup(&restored, &["restore", "--lost", "all", "--wiped"], &mika);
    let returned = ok(
        &restored,
        &["topic", "owner", "family", "--return", "--alone"],
    )
    .out;
    assert!(returned.contains("member keys are removed"), "{returned}");
    assert_eq!(members(&restored)["loss_warnings"], Value::Null);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_restored_device_says_that_nobody_has_answered() {
    let (mika, mikas_node) = owner();
    let ken = member(&mika, "ken");
    let node = up(&ken);
    ok(&mika, &["talk", "ken"]);
    until("ken is asked", || {
        ok(&ken, &["inbox", "--requests"])
            .out
            .contains("wants to message you")
    });
    assert!(
        ok(&ken, &["talk", "mika"])
            .out
            .contains("you have a direct message with")
    );
    with_backup(&ken, &["backup"], &ken);
    drop((node, mikas_node));

    let restored = Home::new();
    with_backup(&restored, &["restore", "--lost", "all", "--wiped"], &ken);
    let _restored = up(&restored);
    let talk = ok(&restored, &["talk", "mika"]).out;
    assert!(talk.contains("mika has not answered"), "{talk}");
    let status = ok(&restored, &["status"]).out;
    assert!(
        status.contains("#family: no member has answered"),
        "{status}"
    );
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_refused_ticket_counts_for_nothing_after_a_restart() {
    let (mika, _mika) = owner();
    ok(&mika, &["post", "family", "hello"]);
    let used = ticket(&mika, &["--once", "--label", "for Oma"]);
    accept(&named("oma"), &used, &[]).check(0, &[]);
    let ken = named("ken");
    accept(&ken, &used, &[]).check(9, &["has already been used"]);
    let _ken = up(&ken);
    assert_eq!(topics(&ken), [""; 0]);
    assert_eq!(members(&mika)["members"].as_array().map(Vec::len), Some(2));

    let invites = || json_of(&mika, &["topic", "invites", "family", "--all"])["invites"].take();
    until("mika knows who used it", || {
        invites()[0]["used_by"][0]["name"] == "oma"
    });
    assert_eq!(invites()[0]["used_by"].as_array().map(Vec::len), Some(1));
    assert_eq!(invites()[0]["label"], "for Oma");
    assert_eq!(invites()[0]["is_closed"], true);
    let log = ok(&mika, &["topic", "log", "family"]).out;
    assert_eq!(log.matches("joined by").count(), 1, "{log}");
    assert!(!log.contains("revoked the invite"), "{log}");

    accept(&ken, &ticket(&mika, &["--once"]), &[]).check(0, &[]);
    assert_eq!(texts(&ken, "family"), ["hello"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_somebody_who_was_removed_while_offline_is_told_and_can_come_back() {
    let (mika, _mika) = owner();
    let [ken, aoi] = ["ken", "aoi"].map(|name| member(&mika, name));
    let _ken = up(&ken);
    ok(&mika, &["topic", "remove", "family", "aoi", "--yes"]);
    ok(&mika, &["post", "family", "meanwhile"]);
    let _aoi = up(&aoi);
    until("aoi is told", || standing(&aoi) == "out");
    assert_eq!(
        json_of(&aoi, &["explain", "family"])["cause_code"],
        "removed"
    );
    assert_eq!(texts(&aoi, "family"), [""; 0]);

    accept(&aoi, &ticket(&mika, &[]), &[]).check(0, &[]);
    until("she reads on", || texts(&aoi, "family") == ["meanwhile"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_new_ticket_works_before_its_holder_has_heard_of_their_removal() {
    let (mika, _mika) = owner();
    let ken = member(&mika, "ken");
    ok(&mika, &["topic", "remove", "family", "ken", "--yes"]);
    accept(&ken, &ticket(&mika, &[]), &[]).check(0, &[]);
    assert_eq!(members(&mika)["members"][1]["author"]["name"], "ken");
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_removal_without_a_sync_says_that_late_values_are_undone() {
    let (mika, node) = owner();
    let _ken = member(&mika, "ken");
    drop(node);
    let removed = ok(&mika, &["topic", "remove", "family", "ken", "--yes"]);
    removed.check(0, &["those changes will be undone when they arrive"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_post_fails_if_its_own_node_learns_of_the_removal() {
    let (mika, _mika) = owner();
    let ken = member(&mika, "ken");
    ok(&mika, &["topic", "remove", "family", "ken", "--yes"]);
    says(&ken, &["post", "family", "hello?", "--wait", "15"])
        .check(9, &["not a member of this topic any more"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_all_devices_come_back_with_a_new_ticket() {
    let (mika, _mika) = owner();
    let laptop = member(&mika, "ken");
    let phone = Home::new();
    let _laptop = up(&laptop);
    pair(&laptop, &phone);
    let _phone = up(&phone);
    ok(&mika, &["post", "family", "before"]);
    until("the phone reads", || texts(&phone, "family").len() == 1);
    ok(&mika, &["topic", "remove", "family", "ken", "--yes"]);
    for home in [&laptop, &phone] {
        until("it is out", || standing(home) == "out");
    }

    accept(&laptop, &ticket(&mika, &[]), &[]).check(0, &[]);
    ok(&mika, &["post", "family", "after"]);
    until("the phone reads again", || {
        texts(&phone, "family").len() == 2
    });
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_the_owner_returns_with_a_new_member_key_and_closes_the_invites() {
    let (mika, _mika) = owner();
    let ken = member(&mika, "ken");
    let _ken = up(&ken);
    let returns = ["topic", "owner", "family", "--return"];
    says(&ken, &returns).check(9, &["owner key"]);
    ok(&mika, &["topic", "leave", "family"]);
    until("ken knows", || members(&ken)["left"][0]["name"] == "mika");

    assert!(ok(&mika, &returns).out.contains("with a new member key"));
    until("she is the owner again, and no invite is open", || {
        let invites = json_of(&ken, &["topic", "invites", "family"]);
        members(&ken)["members"][0]["role"] == "owner" && invites == json!({ "invites": [] })
    });
    ok(&mika, &["post", "family", "back"]);
    until("ken reads her", || texts(&ken, "family") == ["back"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_ticket_without_an_end_says_who_can_answer_it() {
    let (mika, _mika) = owner();
    let limit = "Only the devices that the invite names";
    let invite = ["topic", "invite", "family", "--expires", "never"];
    says(&mika, &invite).check(
        0,
        &[limit, "--expires 3650d", "one of your devices must run"],
    );
    assert_eq!(json_of(&mika, &invite)["has_meeting_place"], false);
}
