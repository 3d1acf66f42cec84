//! Files between the processes of several members.

use kukuri_domain::{FileId, TopicRef};
use kukuri_node::Code;

use super::{
    ONLY_ASKED, ask_node, check_file, command, configure, give, in_lobby, json, printed, says,
    shown,
};
use crate::{
    family::{create, member, named, owner, standing, up_near},
    program::{Running, until, up},
    samples::{noise, picture},
};

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_who_comes_after_the_author_has_gone_gets_the_files_from_another_member() {
    let mika = in_lobby("mika");
    let ken = in_lobby("ken");
    let aoi = in_lobby("aoi");
    let mut kens_node = Running::start(&mut command(&ken, "--json up"));
    kens_node.wait_for("\"type\"");
    let mut followed = Running::start(&mut command(&ken, "--json read lobby --follow"));
    let mikas_node = up_near(&mika, &ken);
    give(&mika, "heron.png", picture(false));
    let data = give(&mika, "data.bin", noise(700_000));
    json(
        &mika,
        "post lobby look --attach heron.png --alt Heron --attach data.bin",
    );
    let heron = printed(&mika, "file get lobby last/1 -o -");
    followed.wait_for("look");

    says(&ken, "file get lobby last").check(0, &[]);
    check_file(&ken, "heron.png", &heron);
    check_file(&ken, "data.bin", &data);
    until("mika knows who has it", || {
        says(&mika, "file show lobby last/2")
            .out
            .contains("1 other device has it: ken")
    });
    json(&mika, "post lobby goodbye");
    followed.wait_for("goodbye");
    drop(mikas_node);

    let _aois_node = up_near(&aoi, &ken);
    until("aoi has the post", || {
        shown(&aoi, "lobby last")["alt"] == "Heron"
    });
    says(&aoi, "file get lobby last").check(0, &[]);
    check_file(&aoi, "heron.png", &heron);
    check_file(&aoi, "data.bin", &data);

    // Only a terminal gets advice.
    #[cfg(unix)]
    {
        let mut terminal = crate::terminal::Terminal::start(&mut command(&aoi, "mute mika"));
        terminal.wait_for("--forget-files");
        assert_eq!(terminal.end(), Some(0));
    }
    assert_eq!(json(&aoi, "mute mika --forget-files")["forgotten_files"], 2);
    assert!(says(&aoi, "file forgotten").out.contains("data.bin"));

    // Scripts that read these streams know no such lines.
    for stream in [followed, kens_node] {
        let lines = stream.stop().out;
        assert!(
            lines.contains("goodbye") && !lines.contains("{\"type\":\"file\""),
            "{lines}"
        );
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_post_without_a_node_waits_until_a_member_has_its_file() {
    let (mika, _node) = owner();
    let ken = member(&mika, "ken");
    let data = give(&ken, "data.bin", noise(600_000));
    let posted = says(&ken, "--json post family --attach data.bin");
    posted.check(0, &[]);
    assert!(
        posted
            .out
            .contains("\"held_by\":1,\"unconfirmed_since\":null"),
        "{posted:#?}"
    );
    assert_eq!(shown(&mika, "family last")["state"], "here");
    assert!(printed(&mika, "file get family last -o -") == data);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_removed_member_gets_no_byte() {
    let (mika, _node) = owner();
    let ken = member(&mika, "ken");
    configure(&ken, ONLY_ASKED);
    let _kens_node = up(&ken);
    let first = give(&mika, "first.bin", noise(300_000));
    give(&mika, "second.bin", noise(300_001));
    json(&mika, "post family --attach first.bin --attach second.bin");
    until("ken has the post", || {
        shown(&ken, "family last/2")["state"] == "absent"
    });
    assert!(printed(&ken, "file get family last/1 -o -") == first);

    json(&mika, "topic remove family ken --yes");
    until("ken knows", || standing(&ken) == "out");
    let refused = says(&ken, "file get family last/2 --wait 2");
    assert!(matches!(refused.code, Some(5 | 9)), "{refused:#?}");
    let second = shown(&ken, "family last/2");
    assert_eq!(second["have"], 0, "{second}");
    assert!(!ken.beside("second.bin").exists());
    let id: FileId = serde_json::from_value(second["id"].clone()).expect("an id");
    let topic: TopicRef = "family".parse().expect("a name");
    let located = ask_node(&ken, async |client| client.locate_file(&topic, id).await);
    assert_eq!(
        located.map_err(|failure| failure.code),
        Err(Code::FileNotHere)
    );
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_file_without_room_is_refused_and_comes_once_there_is_room() {
    let (mika, _node) = owner();
    let ken = member(&mika, "ken");
    configure(&ken, ONLY_ASKED);
    let data = give(&mika, "data.bin", noise(300_000));
    json(&mika, "post family --attach data.bin");
    json(&ken, "sync family");
    let full = format!(
        "--set storage.disk_free_min={} file get family last",
        1_u64 << 50
    );
    says(&ken, &full).check(7, &["there is no room for data.bin"]);
    says(&ken, "file get family last").check(0, &[]);
    check_file(&ken, "data.bin", &data);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_at_a_common_ceiling_the_author_keeps_each_file_and_learns_who_has_dropped_it() {
    let ceiling = "[storage]\nfiles_bytes_max = 3145728\n";
    let mika = named("mika");
    create(&mika, "family");
    configure(&mika, ceiling);
    let _node = up(&mika);
    let ken = member(&mika, "ken");
    configure(&ken, ceiling);
    let _kens_node = up(&ken);
    for n in 0..4 {
        give(&mika, "video.bin", noise(900_000 + n));
        json(&mika, "post family --attach video.bin");
        // The last sync fails if it already knows that Ken has dropped the first file.
        says(&mika, "sync family");
        assert_eq!(shown(&ken, "family last")["size"], 900_000 + n);
        assert_eq!(shown(&ken, "family last")["state"], "here");
    }
    until("mika knows that ken has made room", || {
        json(&mika, "status")["files"]["only_here"] == 1
    });
    assert_eq!(json(&mika, "status")["files"]["files"], 4);
    let synced = says(&mika, "sync family");
    synced.check(5, &["only on this device"]);
    assert!(synced.out.contains("no other device has: 1"), "{synced:#?}");
    for command in ["status", "doctor"] {
        let said = says(&ken, command).out;
        assert!(said.contains("Raise storage.files_bytes_max"), "{said}");
    }
}
