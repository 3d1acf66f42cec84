//! Which writes change the revision of a book.

use kukuri_domain::{
    EntryKey, Epoch, Hlc, PeerId, UnixMs, VerifiedEvent,
    event::{Draft, TopicTag},
    timer::TIMER_KEY,
    topic::{GroupId, Visibility},
};

use super::{BASE, founded, put};
use crate::{
    EventStore, GroupChange, JoinedTopic, Origin, TopicBook, testing::vault::FakeIdentity,
};

fn write(group: GroupId, key: &str) -> VerifiedEvent {
    let key = EntryKey::new(key).expect("a key");
    let clock = Hlc::after(Hlc::default(), BASE);
    let draft = Draft::entry(TopicTag::Private(group), &key, None, clock, None);
    let signed = FakeIdentity::from_seed(1).sign_now(draft);
    signed.expect("fine").verify().expect("genuine")
}

pub(super) async fn the_revision_changes_with_all_that_is_cached(
    store: &impl EventStore,
    book: &impl TopicBook,
) {
    let (group, _) = founded(1, BASE);
    let topic = group.local_id();
    let mut last = book.revision().expect("nothing is under way");
    let mut has_changed = || {
        let revision = book.revision().expect("nothing is under way");
        std::mem::replace(&mut last, revision) != revision
    };
    let joined = JoinedTopic {
        id: topic,
        name: "home".parse().expect("a name"),
        visibility: Visibility::Private,
        epoch: Epoch(0),
        joined_at: BASE,
    };
    book.join(joined).await.expect("joined");
    assert!(has_changed(), "joining");
    let name = "den".parse().expect("a name");
    book.name_private(topic, name).await.expect("renamed");
    assert!(has_changed(), "renaming");
    let change = GroupChange::new(group);
    book.change_group(change).await.expect("changed");
    assert!(has_changed(), "a change of the group");

    let ordinary = write(group, "colour");
    let ids = vec![ordinary.id()];
    put(store, topic, &[ordinary], Origin::Local).await;
    let sent = store.record_sent(topic, ids.clone(), 1).await;
    sent.expect("recorded");
    let held = store.record_held(topic, PeerId([1; 32]), ids).await;
    held.expect("recorded");
    assert!(!has_changed(), "an ordinary write and its receipt");

    put(store, topic, &[write(group, TIMER_KEY)], Origin::Peer).await;
    assert!(has_changed(), "a member's timer");
    let withdrawn = store.withdraw_entries(topic, UnixMs(0)).await;
    withdrawn.expect("withdrawn");
    assert!(has_changed(), "a withdrawal");
    book.leave(topic).await.expect("left");
    assert!(has_changed(), "leaving");
    book.erase(topic).await.expect("erased");
    assert!(has_changed(), "erasing");
    store.close().await.expect("closed");
    assert_eq!(book.revision(), None);
}
