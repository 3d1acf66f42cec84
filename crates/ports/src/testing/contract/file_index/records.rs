//! The records of files, and the files that were forgotten.

use kukuri_domain::{
    FileId, PeerId, UnixMs,
    file::{FileHash, PieceSet},
    limits::PIECE_BYTES,
};

use super::{BASE, OTHER, TOPIC, at, expiring, file, key, post, put, signed};
use crate::{
    EventStore, FileChange, FileKey, FileRecord, ForgottenFile, HOLDERS_MAX, Origin, StoreError,
};

fn keys(records: Result<Vec<FileRecord>, StoreError>) -> Vec<FileKey> {
    let mut keys = Vec::from_iter(records.expect("records").iter().map(|record| record.key));
    keys.sort();
    keys
}

fn with_another_size(file: FileId) -> FileId {
    FileId::new(file.hash(), file.size() + 1).expect("a size")
}

pub(super) async fn changes_apply_in_order(store: &impl EventStore) {
    let file = FileId::new(FileHash([7; 32]), 11 * PIECE_BYTES as u64).expect("a size");
    let holders = (0..=HOLDERS_MAX)
        .rev()
        .map(|n| FileChange::Holder(PeerId([n as u8; 32])));
    let mut changes = vec![
        FileChange::Keep(true),
        FileChange::WantHidden(UnixMs(1)),
        FileChange::Unhide,
        FileChange::Want(UnixMs(1)),
        FileChange::Progress(PieceSet::from_bitmap(file, &[0b101, 0b100])),
        FileChange::Stop,
        FileChange::Holder(PeerId([1; 32])),
        FileChange::Dropped(PeerId([1; 32])),
        FileChange::Own,
        FileChange::Unused(Some(UnixMs(2))),
        FileChange::Complete {
            at: UnixMs(3),
            is_own: false,
        },
        FileChange::Lose,
        FileChange::Complete {
            at: UnixMs(4),
            is_own: true,
        },
        FileChange::Remove,
        FileChange::Complete {
            at: UnixMs(5),
            is_own: true,
        },
        FileChange::Keep(true),
        FileChange::Use(UnixMs(6)),
        FileChange::Lose,
        FileChange::Evict,
    ];
    let [here, there] = [TOPIC, OTHER].map(|topic| FileKey { topic, file });
    let mut expected = None;
    for change in &changes {
        store
            .change_files(vec![(here, change.clone())])
            .await
            .expect("changed");
        expected = FileRecord::changed(expected, here, change);
        let found = store
            .file_records(vec![here, there])
            .await
            .expect("file_records");
        assert_eq!(found, Vec::from_iter(expected.clone()), "after {change:?}");
    }

    changes.extend(holders);
    let apply = |record, change| FileRecord::changed(record, there, change);
    let expected = changes.iter().fold(None, apply).expect("a record");
    let at_once = changes.into_iter().map(|change| (there, change));
    store
        .change_files(at_once.collect())
        .await
        .expect("changed");
    store
        .change_files(Vec::new())
        .await
        .expect("nothing to change");
    assert_eq!(expected.holders.len(), HOLDERS_MAX);
    assert_eq!(
        store.file_records(vec![there]).await.expect("file_records"),
        [expected]
    );
}

pub(super) async fn records_are_found_by_key_hash_and_use(store: &impl EventStore) {
    let longer = FileKey {
        topic: TOPIC,
        file: with_another_size(file(1)),
    };
    let used = key(TOPIC, 1);
    let elsewhere = key(OTHER, 1);
    let expired = key(TOPIC, 2);
    let sorted = |keys: &[FileKey]| {
        let mut keys = keys.to_vec();
        keys.sort();
        keys
    };
    let all = [used, elsewhere, expired, longer];
    let wants = all.map(|key| (key, FileChange::Want(BASE)));
    store.change_files(wants.to_vec()).await.expect("changed");
    let posts = [post(&[1], at(1)), expiring(post(&[2], at(2)), BASE.secs())];
    put(
        store,
        TOPIC,
        &posts.map(|draft| signed(1, draft)),
        Origin::Peer,
    )
    .await;

    assert_eq!(keys(store.file_records(Vec::new()).await), []);
    assert_eq!(
        keys(store.file_records(vec![key(TOPIC, 3), used]).await),
        [used]
    );
    assert_eq!(keys(store.all_file_records(None).await), sorted(&all));
    let of_hash = store.all_file_records(Some(file(1).hash())).await;
    assert_eq!(keys(of_hash), sorted(&[used, elsewhere, longer]));
    let in_topic = Vec::from_iter(all.iter().copied().filter(|key| key.topic == used.topic));
    assert_eq!(
        keys(store.file_records_in(used.topic).await),
        sorted(&in_topic)
    );
    assert_eq!(keys(store.unused_file_records().await), sorted(&all[1..]));
}

pub(super) async fn forgotten_files_are_known_by_their_hash(store: &impl EventStore) {
    let [first, second, third] = [1, 2, 3].map(|n| ForgottenFile {
        file: file(n),
        name: format!("写真 {n}.jpg"),
        at: at(n.into()),
    });
    let again = ForgottenFile {
        file: with_another_size(file(1)),
        name: "other".to_owned(),
        at: at(9),
    };
    for files in [
        vec![first.clone(), second.clone()],
        vec![third.clone(), again],
    ] {
        store.forget_files(files).await.expect("forgotten");
    }
    let among = async |numbers: Option<&[u8]>| {
        let hashes = numbers.map(|numbers| numbers.iter().map(|n| file(*n).hash()).collect());
        store
            .forgotten_files(hashes)
            .await
            .expect("forgotten_files")
    };
    assert_eq!(among(None).await, [third.clone(), second, first.clone()]);
    assert_eq!(among(Some(&[])).await, []);
    let rest = [third, first];
    assert_eq!(among(Some(&[1, 4, 3, 1])).await, rest);
    for was_forgotten in [true, false] {
        assert_eq!(
            store
                .unforget_file(file(2).hash())
                .await
                .expect("unforget_file"),
            was_forgotten
        );
    }
    assert_eq!(among(None).await, rest);
}
