//! Local records, and joining and leaving as part of a change.

use kukuri_domain::{
    Epoch,
    topic::{GroupId, Visibility},
};

use super::{BASE, change, founding, kept};
use crate::{BookChange, GroupChange, JoinedTopic, RecordChanges, Records, TopicBook};

pub(super) fn changes(changes: &[(&str, Option<&[u8]>)]) -> RecordChanges {
    let changes = changes.iter();
    changes
        .map(|(name, value)| ((*name).to_owned(), value.map(<[u8]>::to_vec)))
        .collect()
}

fn records(records: &[(&str, &[u8])]) -> Records {
    let records = records.iter();
    records
        .map(|(name, value)| ((*name).to_owned(), value.to_vec()))
        .collect()
}

pub(super) fn joined(group: GroupId) -> JoinedTopic {
    JoinedTopic {
        id: group.local_id(),
        name: "home".parse().expect("a name"),
        visibility: Visibility::Private,
        epoch: Epoch(0),
        joined_at: BASE,
    }
}

pub(super) async fn records_belong_to_their_topic_or_the_profile(book: &impl TopicBook) {
    let home = founding(1).group;
    let club = founding(2).group;
    let of = async |group: GroupId| {
        let records = book.group_records(group.local_id()).await;
        records.expect("readable")
    };
    assert_eq!(of(home).await, Records::new());
    assert_eq!(book.group(home.local_id()).await.expect("readable"), None);

    let first = changes(&[("a", Some(b"1")), ("b'; --", Some(&[0, 255])), ("c", None)]);
    let second = changes(&[("a", None), ("b'; --", Some(b"2")), ("c", Some(b""))]);
    let after_first = records(&[("a", b"1"), ("b'; --", &[0, 255])]);
    let after_second = records(&[("b'; --", b"2"), ("c", b"")]);
    for (group, records) in [(home, &first), (club, &first), (home, &second)] {
        let recording = GroupChange {
            records: records.clone(),
            ..GroupChange::new(group)
        };
        change(book, &recording).await;
    }
    assert_eq!(book.records().await.expect("readable"), Records::new());
    for (changes, expected) in [(first, &after_first), (second, &after_second)] {
        book.change_records(changes).await.expect("stored");
        assert_eq!(&book.records().await.expect("readable"), expected);
    }
    for (group, expected) in [(home, after_second), (club, after_first)] {
        assert_eq!(of(group).await, expected);
        let stored = book.group(group.local_id()).await.expect("readable");
        assert_eq!(stored, kept(book, group).await);
        assert_eq!(stored.expect("it is kept").records, expected);
    }
}

pub(super) async fn a_change_joins_and_leaves_or_does_nothing(book: &impl TopicBook) {
    let group = founding(1).group;
    let topic = joined(group);
    let joining = GroupChange {
        records: changes(&[("a", Some(b"1"))]),
        book: Some(BookChange::Join(topic.clone())),
        ..founding(1)
    };
    let without_statements = GroupChange {
        statements: Vec::new(),
        ..joining.clone()
    };
    let refused = book.change_group(without_statements).await;
    refused.expect_err("the secrets lack their statements");
    assert_eq!(book.list_joined().await.expect("readable"), []);
    assert_eq!(kept(book, group).await, None);

    change(book, &joining).await;
    let listed = book.joined_topic(topic.id).await.expect("readable");
    assert_eq!(listed.as_ref(), Some(&topic));
    let before = kept(book, group).await;
    let leaving = GroupChange {
        book: Some(BookChange::Leave),
        ..GroupChange::new(group)
    };
    change(book, &leaving).await;
    assert_eq!(book.list_joined().await.expect("readable"), []);
    assert_eq!(kept(book, group).await, before);
    let names = book.private_names().await.expect("readable");
    assert_eq!(names, [(topic.id, topic.name)]);
}
