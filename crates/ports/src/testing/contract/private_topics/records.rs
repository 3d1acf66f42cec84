//! Local records, and joining and leaving as part of a change.

use std::borrow::Cow;

use futures_util::future::join_all;
use kukuri_domain::{
    Epoch,
    topic::{GroupId, Visibility},
};

use super::{BASE, change, founding, kept};
use crate::{
    BookChange, GroupChange, JoinedTopic, RecordChanges, RecordKey, Records, StoreError, TopicBook,
};

/// A record of one byte.
const COUNT: RecordKey<u8> = RecordKey::new(
    Cow::Borrowed("test/count"),
    |count| vec![*count],
    |bytes| bytes.try_into().ok().map(u8::from_be_bytes),
);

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
    assert_eq!(
        book.list_records("").await.expect("readable"),
        Records::new()
    );
    for (changes, expected) in [(first, &after_first), (second, &after_second)] {
        book.change_records(changes).await.expect("stored");
        assert_eq!(&book.list_records("").await.expect("readable"), expected);
    }
    for (group, expected) in [(home, after_second), (club, after_first)] {
        assert_eq!(of(group).await, expected);
        let stored = book.group(group.local_id()).await.expect("readable");
        assert_eq!(stored, kept(book, group).await);
        assert_eq!(stored.expect("it is kept").records, expected);
    }
}

pub(super) async fn records_are_read_by_name_and_by_prefix(book: &dyn TopicBook) {
    let names = ["a", "a/", "a/%", "a/円", "a0", "A/x"];
    let all = changes(&names.map(|name| (name, Some(name.as_bytes()))));
    book.change_records(all).await.expect("stored");
    let list = async |prefix| {
        let listed = book.list_records(prefix).await.expect("readable");
        Vec::from_iter(listed.into_keys())
    };
    assert_eq!(list("a/").await, ["a/", "a/%", "a/円"]);
    assert_eq!(list("a/%").await, ["a/%"]);
    let read = async |name| book.record_bytes(name).await.expect("readable");
    assert_eq!(read("a").await, Some(b"a".to_vec()));
    assert_eq!(read("b").await, None);
}

pub(super) async fn no_update_of_a_record_is_lost(book: &dyn TopicBook) {
    book.update_record(COUNT, |_| ()).await.expect("unchanged");
    assert_eq!(book.record(COUNT).await.expect("readable"), None);
    let updates = (0..20).map(|_| book.update_record(COUNT, |count| *count += 1));
    assert!(join_all(updates).await.iter().all(Result::is_ok));
    assert_eq!(book.record(COUNT).await.expect("readable"), Some(20));
    book.set_record(COUNT, None).await.expect("deleted");
    assert_eq!(book.record(COUNT).await.expect("readable"), None);
}

pub(super) async fn a_damaged_record_fails_unless_it_is_expendable(book: &dyn TopicBook) {
    let damage = changes(&[("test/count", Some(b"too long"))]);
    book.change_records(damage).await.expect("stored");
    let Err(StoreError::Corrupt(cause)) = book.record(COUNT).await else {
        panic!("the damage is not reported");
    };
    assert!(cause.to_string().contains("test/count"), "{cause}");
    let updated = book.update_record(COUNT, |count| *count += 1).await;
    assert!(matches!(updated, Err(StoreError::Corrupt(_))));
    let stored = book.record_bytes("test/count").await.expect("readable");
    assert_eq!(stored, Some(b"too long".to_vec()));

    let read = book.record(COUNT.expendable()).await;
    assert_eq!(read.expect("readable"), None);
    let updated = book.update_record(COUNT.expendable(), |count| *count += 1);
    updated.await.expect("replaced");
    assert_eq!(book.record(COUNT).await.expect("readable"), Some(1));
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
