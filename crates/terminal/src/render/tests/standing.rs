//! How a node and its topics stand.

use kukuri_application::{
    ports::StoreTrouble,
    views::{InStepView, OutOfStepView, StalledView},
};

use super::{
    super::standing::{compared_devices, headline, kept, not_kept, out_of_step, stalled, storage},
    *,
};

#[test]
fn a_topic_says_since_when_it_is_complete_and_how_much_room_it_takes() {
    let mut topic = topic();
    assert_eq!(kept(&topic), "kept here: 1.2 MB of at most 1 GB");
    assert_eq!(not_kept(&topic), None);
    topic.complete_since = Some(UnixMs(1_772_366_400_000));
    assert_eq!(
        kept(&topic),
        "kept here: 1.2 MB of at most 1 GB, nothing from before 2026-03-01"
    );
    assert_eq!(
        not_kept(&topic).expect("something is not kept"),
        "this machine keeps no messages from before 2026-03-01: storage.topic_bytes_max is 1 GB"
    );
    let peer = kukuri_domain::PeerId([7; 32]);
    topic.in_step.push(InStepView {
        author: None,
        peer,
        since: UnixMs(1),
        last: UnixMs(1),
    });
    let head = headline(&topic);
    assert!(
        head.ends_with(", complete since 2026-03-01: the same as 1 member"),
        "{head}"
    );
    topic.ceiling_bytes = None;
    topic.complete_since = None;
    topic.stored_bytes = 640_500;
    assert_eq!(kept(&topic), "kept here: 641 kB");
}

#[test]
fn a_topic_above_its_ceiling_says_why() {
    let mut topic = topic();
    (topic.stored_bytes, topic.ceiling_bytes) = (3_200_000, Some(1_000_000));
    assert_eq!(
        kept(&topic),
        "kept here: 3.2 MB of at most 1 MB; a running node removes old messages, but none of the last ten minutes"
    );
    topic.current_bytes = 2_200_000;
    assert_eq!(
        kept(&topic),
        "kept here: 1 MB of at most 1 MB; values and profiles: 2.2 MB"
    );
}

#[test]
fn only_recent_events_are_shown_against_the_ceiling() {
    let mut topic = topic();
    topic.complete_since = Some(UnixMs(1_772_366_400_000));
    (topic.stored_bytes, topic.spared_bytes, topic.current_bytes) = (9 << 20, 1 << 20, 5 << 20);
    assert_eq!(
        kept(&topic),
        "kept here: 3.1 MB of at most 1 GB, and 1 MB of messages from before 2026-03-01; values and profiles: 5.2 MB"
    );
    let remark = not_kept(&topic).expect("something is not kept");
    assert!(remark.starts_with("this machine keeps only some messages from before 2026-03-01"));
}

#[test]
fn a_topic_says_with_whom_it_is_complete() {
    let mut topic = topic();
    topic.in_step = vec![InStepView {
        author: None,
        peer: PeerId([0x3f; 32]),
        since: UnixMs(NOW.0 - 240_000),
        last: UnixMs(NOW.0 - 12_000),
    }];
    assert!(headline(&topic).ends_with(", complete: the same as 1 member"));
    assert_eq!(
        compared_devices(&topic, &[], NOW),
        ["in sync with 3f3f3f3f for 4 min, seen 12 s ago"]
    );
    assert_eq!(
        crate::language::in_japanese(|| compared_devices(&topic, &[], NOW)),
        ["3f3f3f3f と 4 分前から同じ内容（12 秒前に確認）"]
    );
    let InStepView { peer, last, .. } = topic.in_step.remove(0);
    topic.out_of_step = vec![OutOfStepView {
        peer,
        author: None,
        last,
    }];
    assert!(!headline(&topic).contains("complete"));
    assert_eq!(
        out_of_step(&topic, &[], NOW),
        ["3f3f3f3f was last in sync 12 s ago, and may lack newer messages"]
    );
    let said = crate::language::in_japanese(|| out_of_step(&topic, &[], NOW)).concat();
    assert!(said.contains("だったのは 12 秒前まで"), "{said}");
}

#[test]
fn two_devices_of_one_member_are_told_apart_and_count_once() {
    let device = |id: u8, key: u8, name: &str| InStepView {
        author: Some(AuthorView {
            pubkey: AuthorId([key; 32]),
            name: Some(name.to_owned()),
        }),
        peer: PeerId([id; 32]),
        since: NOW,
        last: NOW,
    };
    let mut topic = topic();
    topic.in_step = vec![
        device(0xaa, 1, "ken"),
        device(0xbb, 1, "ken"),
        device(0xcc, 2, "oma"),
    ];
    assert!(headline(&topic).ends_with("the same as 2 members"));
    let lines = ["ken (aaaaaaaa)", "ken (bbbbbbbb)", "oma"]
        .map(|who| format!("in sync with {who} for 0 s, seen 0 s ago"));
    assert_eq!(compared_devices(&topic, &[], NOW), lines);
}

#[test]
fn a_topic_says_why_nothing_is_fetched() {
    let mut topic = topic();
    assert_eq!(stalled(&topic, NOW), None);
    let full = StalledView {
        reason: StoreTrouble::DiskFull,
        since: UnixMs(NOW.0 - 240_000),
    };
    topic.stalled = Some(full);
    let said = stalled(&topic, NOW).expect("it is so");
    assert!(
        said.starts_with("the disk is full: kukuri has fetched no messages for 4 min"),
        "{said}"
    );
    let said = storage(topic.stalled);
    assert!(said.starts_with("the disk is full: "), "{said}");
    assert!(storage(None).ends_with("goes on fetching them"));
    crate::language::in_japanese(|| {
        let said = stalled(&topic, NOW).expect("it is so");
        assert!(said.starts_with("ディスクに空きがありません。"), "{said}");
    });
    for reason in [StoreTrouble::ReadOnly, StoreTrouble::Database] {
        let other = storage(Some(StalledView { reason, ..full }));
        assert!(other.starts_with("the database "), "{other}");
    }
}

#[test]
fn japanese_headings_keep_the_columns() {
    crate::language::in_japanese(|| {
        let mut view = topic();
        view.last_post_at = Some(UnixMs(NOW.0 - 240_000));
        let table = topics(&[view], NOW);
        let lines: Vec<&str> = table.lines().collect();
        assert!(
            lines[0].starts_with("トピック  状態    オンライン"),
            "{table}"
        );
        assert!(lines[1].starts_with("#lobby    参加中  1 "), "{table}");
        assert!(lines[1].ends_with("4 分前"), "{table}");
        let column = |line: &str, part: &str| {
            let at = line.find(part).expect("it is in the line");
            text::width(&line[..at])
        };
        assert_eq!(
            column(lines[0], "最後のメッセージ"),
            column(lines[1], "4 分前")
        );
        assert_eq!(column(lines[0], "未読"), column(lines[1], "0  "));
    });
}
