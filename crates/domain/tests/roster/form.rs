//! A statement has one form, and every other one is refused.

use std::sync::LazyLock;

use data_encoding::BASE64;
use kukuri_domain::{
    DeviceId, EventId,
    event::Draft,
    roster::{Act, InviteKey, MemberKey, Statement, StatementError},
    topic::GroupId,
};
use proptest::{collection::vec, prelude::*};

use crate::topic::{AT, Topic, endpoint, signed};

fn read(topic: &Topic, draft: Draft, by: &str) -> Result<Statement, StatementError> {
    let event = signed(draft, by).verify().expect("genuine");
    Statement::read(&event, topic.group)
}

fn acts(topic: &mut Topic) -> Vec<Act> {
    vec![
        Act::Admin(MemberKey([1; 32])),
        Act::Remove(MemberKey([2; 32])),
        Act::Invite {
            key: InviteKey([3; 32]),
            once: true,
            until: 1_700_600_000,
        },
        Act::Revoke(None),
        Act::Revoke(Some(EventId([4; 32]))),
        topic.join("bob", "link", "b1"),
        Act::Device {
            device: DeviceId([5; 32]),
            endpoint: endpoint("b2"),
        },
        Act::RemoveDevice(DeviceId([6; 32])),
        Act::Epoch { check: [7; 32] },
    ]
}

fn parents_of(topic: &Topic, act: &Act) -> Vec<EventId> {
    match act {
        Act::Join(_) => Vec::new(),
        _ => vec![topic.found.id()],
    }
}

fn draft(topic: &Topic, act: &Act) -> Draft {
    let parents = parents_of(topic, act);
    Statement::draft(topic.group, &parents, act, AT).expect("the right form")
}

fn with_content(draft: Draft, bytes: &[u8]) -> Draft {
    Draft {
        content: BASE64.encode(bytes),
        ..draft
    }
}

#[test]
fn each_statement_reads_back() {
    let mut topic = Topic::new();
    for act in acts(&mut topic) {
        let statement = read(&topic, draft(&topic, &act), "bob").expect("a statement");
        assert_eq!(*statement.act(), act);
        assert_eq!(statement.parents(), parents_of(&topic, &act));
    }
    let name = matches!(topic.found.act(), Act::Found { name, .. } if name.as_str() == "home");
    assert!(name);
}

#[test]
fn every_other_form_is_refused() {
    let mut topic = Topic::new();
    let admin = Act::Admin(MemberKey([1; 32]));
    let good = draft(&topic, &admin);
    let bytes = BASE64.decode(good.content.as_bytes()).expect("base64");
    let check = |draft: Draft, expected: StatementError| {
        assert_eq!(read(&topic, draft, "bob"), Err(expected));
    };

    let mut other = good.clone();
    other.kind = 1;
    check(other, StatementError::Kind(1));
    for tags in [
        vec![],
        vec![vec!["-".to_owned()]],
        [good.tags.clone(), good.tags.clone()].concat(),
    ] {
        let other = Draft {
            tags,
            ..good.clone()
        };
        check(other, StatementError::OtherTopic);
    }
    let malformed: [&[u8]; 5] = [
        &[],
        // A byte too few, and one too many.
        &bytes[..bytes.len() - 1],
        &[&bytes[..], &[0]].concat(),
        // The number of parents in two bytes.
        &[&[1, 0x81, 0], &bytes[2..]].concat(),
        // A second `Found`.
        &[1, 0, 0, 1, 4, b'h', b'o', b'm', b'e'],
    ];
    for bytes in malformed {
        check(with_content(good.clone(), bytes), StatementError::Malformed);
    }
    let mut unpadded = good.clone();
    unpadded.content = good.content.trim_end_matches('=').to_owned();
    assert_ne!(unpadded.content, good.content);
    check(unpadded, StatementError::Malformed);
    let version = [&[2], &bytes[1..]].concat();
    check(
        with_content(good.clone(), &version),
        StatementError::Version(2),
    );

    let two = [&[1, 2], &[9; 32][..], &[8; 32], &bytes[34..]].concat();
    check(with_content(good.clone(), &two), StatementError::Parents);
    let twice = [&[1, 2], &[9; 32][..], &[9; 32], &bytes[34..]].concat();
    check(with_content(good.clone(), &twice), StatementError::Parents);
    let none = [&[1, 0], &bytes[34..]].concat();
    check(with_content(good.clone(), &none), StatementError::Parents);

    let join = topic.join("bob", "link", "b1");
    let join = draft(&topic, &join);
    assert!(read(&topic, join.clone(), "bob").is_ok());
    // Somebody else shows bob's claim as their own.
    assert_eq!(read(&topic, join, "eve"), Err(StatementError::Claim));
}

#[test]
fn a_statement_names_as_many_parents_as_fit() {
    let topic = Topic::new();
    let parents = |count: u16| -> Vec<EventId> {
        let ids = (0..count).map(|n| {
            let mut id = [0; 32];
            id[..2].copy_from_slice(&n.to_be_bytes());
            EventId(id)
        });
        ids.collect()
    };
    let act = Act::Epoch { check: [7; 32] };
    let most = Statement::draft(topic.group, &parents(1_024), &act, AT).expect("they fit");
    assert!(read(&topic, most, "b1").is_ok());
    let more = Statement::draft(topic.group, &parents(1_025), &act, AT);
    assert_eq!(more, Err(StatementError::Parents));
}

#[test]
fn a_topic_of_another_scheme_is_named_as_such() {
    let name = "home".parse().expect("a name");
    let found = Statement::found(&name, AT);
    let event = signed(with_content(found, &[1, 0, 0, 2, 9, 9]), "owner");
    let group = GroupId(event.id().0);
    let event = event.verify().expect("genuine");
    assert_eq!(
        Statement::read(&event, group),
        Err(StatementError::Scheme(2))
    );
}

/// Any bytes, and bytes that begin as those of a statement with one parent.
fn content() -> impl Strategy<Value = Vec<u8>> {
    let begun = (0..9_u8, vec(any::<u8>(), 0..200))
        .prop_map(|(variant, rest)| [&[1, 1], &[5; 32][..], &[variant], &rest].concat());
    prop_oneof![vec(any::<u8>(), 0..200), begun]
}

static TOPIC: LazyLock<Topic> = LazyLock::new(Topic::new);

proptest! {
    #[test]
    fn parser_statement_takes_any_bytes(content in content()) {
        let sent = with_content(draft(&TOPIC, &Act::Revoke(None)), &content);
        if let Ok(statement) = read(&TOPIC, sent.clone(), "bob") {
            // What is taken has only one form.
            let again = Statement::draft(TOPIC.group, statement.parents(), statement.act(), AT);
            prop_assert_eq!(again, Ok(sent));
        }
    }
}
