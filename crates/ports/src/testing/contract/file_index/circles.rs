//! A plain topic and its circle topic: labels, transfers, and the receipts and files that they share.

use std::slice;

use kukuri_domain::{
    PeerId, TopicKeys, UnixMs,
    circle::{Subject, Word},
    event::Draft,
};

use super::{BASE, at, author, key, lobby, post, put, signed};
use crate::{
    EventStore, FileChange, FileUseQuery, Origin, TopicBook,
    circles::{Founders, erase_with_circles, record_founder},
};

fn circle() -> TopicKeys {
    TopicKeys::of_circle(lobby(), author(1))
}

pub(super) async fn the_latest_labels_are_read_and_move_aside(store: &impl EventStore) {
    let id = circle().id;
    let aside = circle().id.aside();
    let label = |who, word, about, second| {
        let subject = Subject::Key(author(about));
        signed(who, Draft::label(id, word, subject, at(second)))
    };
    let events = [
        label(2, Word::Welcome, 3, 1),
        label(2, Word::Hide, 3, 2),
        label(1, Word::Welcome, 3, 3),
        signed(2, post(&[], at(4))),
    ];
    put(store, id, &events, Origin::Peer).await;
    let labels = async |topic| {
        let mut labels = store.labels(topic).await.expect("read");
        labels.sort_by_key(|label| label.order());
        Vec::from_iter(labels.iter().map(|label| label.id()))
    };
    assert_eq!(labels(id).await, [events[1].id(), events[2].id()]);
    let after = Some(events[0].order());
    let by = store.events_by(id, [author(2)].into(), after, 9).await;
    let by = Vec::from_iter(by.expect("read").iter().map(|event| event.id()));
    assert_eq!(by, [events[1].id(), events[3].id()]);

    let set = async || store.sync_summary(id, BASE, UnixMs(0)).await.expect("read");
    let whole = set().await;
    let moved = [0, 1, 3].map(|n| events[n].clone());
    // The second move finds nothing to remove.
    for _ in 0..2 {
        let transfer = store.transfer(id, aside, moved.to_vec(), true);
        transfer.await.expect("moved");
        assert_eq!(store.count(id).await.expect("counted"), 1);
    }
    assert_eq!(labels(id).await, [events[2].id()]);
    assert_eq!((whole.count, set().await.count), (3, 1));
    let transfer = store.transfer(aside, id, moved.to_vec(), true);
    transfer.await.expect("moved");
    assert_eq!(set().await, whole);
    assert_eq!(store.count(aside).await.expect("counted"), 0);
}

pub(super) async fn both_topics_share_receipts_and_files(
    store: &impl EventStore,
    book: &impl TopicBook,
) {
    let plain = TopicKeys::public(lobby()).id;
    let circle = circle().id;
    let choose = async |founder| {
        record_founder(book, &lobby(), founder)
            .await
            .expect("recorded");
        Founders::read(book, plain).await.expect("read")
    };
    choose(Some(author(2))).await;
    let founders = choose(Some(author(1))).await;
    assert_eq!(founders.chosen, Some(author(1)));
    assert_eq!(founders.earlier, [author(2)]);
    let all = Founders::all(book).await.expect("read");
    assert_eq!(all, [(plain, founders)].into());
    let earlier = TopicKeys::of_circle(lobby(), author(2)).id;
    let released_form = [
        (format!("circles/circle/{plain}"), circle.0.to_vec()),
        (format!("circles/plain/{circle}"), plain.0.to_vec()),
        (
            format!("circles/founders/{plain}"),
            [author(2).0, earlier.0, author(1).0, circle.0].concat(),
        ),
    ];
    let stored = book.list_records("circles/").await.expect("read");
    assert_eq!(stored, released_form.into());

    let own = signed(1, post(&[1], at(1)));
    put(store, plain, slice::from_ref(&own), Origin::Local).await;
    let held = store.record_held(plain, PeerId([1; 32]), vec![own.id()]);
    held.await.expect("recorded");
    let copied = store.transfer(plain, circle, vec![own.clone()], false);
    copied.await.expect("copied");
    let held = store.record_held(plain, PeerId([2; 32]), vec![own.id()]);
    held.await.expect("recorded");
    let synced = store.record_synced(circle, PeerId([3; 32]), UnixMs(0)..BASE, BASE);
    synced.await.expect("recorded");
    for topic in [plain, circle] {
        let stored = store.get(topic, vec![own.id()]).await.expect("read");
        assert_eq!(stored[0].state.held_by, 3);
    }

    let old = signed(3, post(&[2], at(2)));
    put(store, circle, slice::from_ref(&old), Origin::Peer).await;
    let wanted = vec![(key(plain, 2), FileChange::Want(BASE))];
    store.change_files(wanted).await.expect("recorded");
    let keys = async |query| {
        let uses = store.file_uses(query).await.expect("read");
        Vec::from_iter(uses.iter().map(|named| named.key))
    };
    let unused = async || store.unused_file_records().await.expect("read").len();
    let both = [key(plain, 1), key(plain, 2)];
    assert_eq!(keys(FileUseQuery::ALL).await, both);
    assert_eq!(keys(FileUseQuery::In(plain)).await, both);
    assert_eq!(keys(FileUseQuery::In(circle)).await, []);
    for key in both {
        assert_eq!(keys(FileUseQuery::Of(key)).await, [key]);
    }
    assert_eq!(unused().await, 0);
    let moved = store.transfer(circle, circle.aside(), vec![old.clone()], true);
    moved.await.expect("moved");
    assert_eq!(keys(FileUseQuery::Of(both[1])).await, []);
    assert_eq!(unused().await, 0, "its author may be welcomed again");
    assert_eq!(choose(None).await.earlier, [author(2), author(1)]);
    assert_eq!(unused().await, 0, "its founder may be chosen again");
    for (who, count) in [(2, 0), (3, 1)] {
        let deletion = signed(
            who,
            Draft::deletion(&lobby(), &[(old.id(), old.kind())], at(3)),
        );
        put(store, plain, &[deletion], Origin::Peer).await;
        assert_eq!(unused().await, count);
    }

    erase_with_circles(book, plain).await.expect("erased");
    assert_eq!(store.count(circle).await.expect("counted"), 0);
    assert!(book.list_records("").await.expect("read").is_empty());
}
