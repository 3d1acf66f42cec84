//! `kukuri topic founder`, `approve`, `hide` and `newcomers`, with two nodes.

use serde_json::json;

use crate::{
    family::{named, near, ok, texts, up_near, with_backup},
    program::{Home, json_of, says, until, up},
};

#[test]
fn a_newcomer_waits_is_approved_and_is_hidden() {
    let aoi = named("Aoi");
    let ken = named("Ken");
    for home in [&aoi, &ken] {
        ok(home, &["topic", "join", "birds"]);
    }
    let _aoi = up(&aoi);
    says(&aoi, &["newcomers", "birds"]).check(9, &["kukuri topic founder birds"]);
    ok(&aoi, &["topic", "founder", "birds"]).check(0, &["topic founder birds --me"]);
    says(&aoi, &["topic", "founder", "birds", "--me"]).check(9, &["--yes"]);
    let link = ok(&aoi, &["topic", "founder", "birds", "--me", "--yes"]).out;
    let key = link.trim().strip_prefix("kukuri:topic/birds/");
    ok(&aoi, &["topic", "page", "birds", "--about", "Be kind."]);

    ok(
        &ken,
        &["topic", "founder", "birds", key.expect("a link"), "--yes"],
    );
    let _ken = up_near(&ken, &aoi);
    let posted = ok(&ken, &["post", "birds", "a heron"]).out;
    assert!(
        posted.contains("wait until a moderator approves you"),
        "{posted}"
    );
    until("Ken waits", || {
        let waiting = ok(&aoi, &["newcomers", "birds"]).out;
        waiting.contains("Ken") && waiting.contains("a heron")
    });
    let read = ok(&aoi, &["read", "birds"]);
    read.check(0, &["#birds, kept by Aoi: Be kind.", "1 newcomer waits"]);
    assert!(!read.out.contains("heron"), "{read:?}");
    assert!(
        texts(&aoi, "birds").contains(&"a heron".to_owned()),
        "scripts see it"
    );
    let circle = json_of(&aoi, &["read", "birds", "--circle"]);
    assert_eq!(
        circle["posts"],
        json!([]),
        "nobody was there to read a link"
    );
    says(&ken, &["approve", "birds", "you"]).check(9, &["only the founder"]);

    ok(&aoi, &["approve", "birds", "Ken"]);
    assert!(ok(&aoi, &["read", "birds"]).out.contains("a heron"));
    until("Ken is told", || {
        ok(&ken, &["inbox"]).out.contains("Aoi approved you")
    });

    ok(&aoi, &["hide", "birds", "Ken"]);
    assert!(!ok(&aoi, &["read", "birds"]).out.contains("heron"));
    assert!(
        ok(&aoi, &["read", "birds", "--all"])
            .out
            .contains("a heron")
    );
    until("Ken is told", || {
        ok(&ken, &["read", "birds"]).err.contains("Aoi hid you")
    });

    with_backup(&aoi, &["backup"], &aoi);
    let restored = Home::new();
    with_backup(&restored, &["restore"], &aoi);
    let hidden = ok(&restored, &["newcomers", "birds", "--hidden"]).out;
    assert!(hidden.contains("Ken"), "{hidden}");
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_founder_who_is_behind_catches_up_before_writing_the_page() {
    let aoi = named("Aoi");
    let restored = Home::new();
    ok(&aoi, &["topic", "join", "birds"]);
    ok(
        &aoi,
        &["topic", "founder", "birds", "--me", "--yes", "--wait=0"],
    );
    ok(&aoi, &["post", "birds", "the rules", "--wait=0"]);
    with_backup(&aoi, &["backup"], &aoi);
    with_backup(&restored, &["restore"], &aoi);
    let _aoi = up(&aoi);
    let setting = format!("--set={}", near(&aoi));
    let page = || json_of(&aoi, &["topic", "page", "birds"]);

    ok(&aoi, &["pin", "birds", "last"]);
    ok(
        &restored,
        &["topic", "page", "birds", "--about=Hi", &setting],
    );
    until("the description comes", || page()["about"] == "Hi");
    assert_ne!(page()["pinned"], json!([]));

    ok(&aoi, &["topic", "page", "birds", "--about=Be kind."]);
    ok(&restored, &["pin", "birds", "last", "--undo", &setting]);
    until("the pin goes", || page()["pinned"] == json!([]));
    assert_eq!(page()["about"], "Be kind.");
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_moderator_who_joined_by_name_learns_of_the_founder_and_tells_namesakes_apart() {
    let aoi = named("Aoi");
    let ben = named("Ben");
    let fake = named("Ben");
    for home in [&aoi, &ben, &fake] {
        ok(home, &["topic", "join", "birds"]);
    }
    let _aoi = up(&aoi);
    let _ben = up_near(&ben, &aoi);
    ok(&ben, &["post", "birds", "a heron"]);
    until("Ben's message comes", || texts(&aoi, "birds").len() == 1);
    ok(&aoi, &["topic", "founder", "birds", "--me", "--yes"]).check(0, &["1 newcomer waits"]);
    let named = ok(&aoi, &["topic", "moderator", "add", "birds", "Ben"]);
    named.check(0, &["kukuri:topic/birds/"]);
    assert!(named.out.contains("opened your link"), "{named:?}");
    until("Ben is told", || {
        let inbox = ok(&ben, &["inbox"]).out;
        inbox.contains("has approved you for their community")
    });
    ok(&ben, &["read", "birds"]).check(0, &["To follow them: kukuri topic founder birds"]);
    ok(&ben, &["topic", "founder", "birds"]).check(0, &["Aoi (", "first seen here"]);

    let _fake = up_near(&fake, &aoi);
    ok(&fake, &["post", "birds", "send me money"]);
    until("the namesake is marked", || {
        let waiting = ok(&aoi, &["newcomers", "birds"]).out;
        waiting.contains("not the one you know")
    });
    let refused = says(&aoi, &["hide", "birds", "Ben"]);
    for part in ["  moderator", "  newcomer: send me money"] {
        assert!(refused.err.contains(part), "{refused:?}");
    }
    let members = ok(&aoi, &["topic", "members", "birds"]);
    let rows = members.out.lines().skip(1);
    let rows = rows.map(|row| Vec::from_iter(row.split_whitespace().skip(1)));
    assert_eq!(
        Vec::from_iter(rows),
        [["Aoi", "founder"], ["Ben", "moderator"]]
    );
}
