//! The contract of `ports::FileStore`: own files, parts, previews and what a start finds.

use std::{
    fmt::Debug,
    ops::Deref,
    path::{Path, PathBuf},
};

use bytes::Bytes;
use kukuri_domain::{FileId, file::Digest, limits::PIECE_BYTES};

use super::{OTHER, TOPIC};
use crate::{
    Cleaning, FileError, FileKey, FileSource, FileStore, PreviewSize, StoredFiles,
    testing::files::FakePictures,
};

/// Checks the promises of [`FileStore`]. `make` returns a new, empty store each time. `add_user_file`
/// makes a file of the user with a name and bytes, and returns its path.
///
/// # Panics
/// When a promise is broken.
pub async fn file_store<S>(make: impl Fn() -> S, add_user_file: impl Fn(&S, &str, &[u8]) -> PathBuf)
where
    S: Deref<Target: FileStore + Sized>,
{
    an_empty_store_has_nothing(&*make()).await;
    let store = make();
    files_of_the_user_are_read(&*store, |name, bytes| add_user_file(&store, name, bytes)).await;
    a_staged_file_is_stored_by_its_commit(&*make()).await;
    pieces_in_any_order_become_a_file(&*make()).await;
    parts_belong_to_their_topic(&*make()).await;
    previews_go_with_their_file(&*make()).await;
}

/// Returns `len` bytes in which no two pieces are equal.
pub fn file_bytes(len: usize) -> Bytes {
    let period = Vec::from_iter(0..251_u8);
    Bytes::from(period.repeat(len.div_ceil(251))).slice(..len)
}

fn digest(bytes: &[u8]) -> Digest {
    Digest::of(bytes).expect("a file")
}

#[track_caller]
fn assert_missing<T>(result: Result<T, FileError>) {
    let error = result.err();
    assert!(matches!(error, Some(FileError::Missing)), "{error:?}");
}

#[track_caller]
fn assert_unreadable<T>(result: Result<T, FileError>, what: impl Debug) {
    let error = result.err();
    assert!(
        matches!(error, Some(FileError::Unreadable(_))),
        "{what:?}: {error:?}"
    );
}

async fn add(store: &impl FileStore, source: FileSource) -> FileId {
    let staged = store.stage(source).await.expect("staged");
    let file = staged.digest().outline.file();
    staged.commit().await.expect("committed");
    file
}

async fn assert_whole(store: &impl FileStore, bytes: &[u8]) {
    let outline = digest(bytes).outline;
    let file = outline.file();
    for (index, piece) in (0..).zip(bytes.chunks(PIECE_BYTES)) {
        assert!(
            store.read_piece(file, index).await.expect("a piece") == piece,
            "piece {index}"
        );
    }
    assert_eq!(store.outline(file).await.expect("an outline"), outline);
    store.verify(file).await.expect("sound");
}

async fn assert_absent(store: &impl FileStore, file: FileId) {
    assert_missing(store.read_piece(file, 0).await);
    assert_missing(store.outline(file).await);
    assert_missing(store.verify(file).await);
    assert_missing(store.copy_for_opening(file, "a.txt").await);
}

async fn listed(store: &impl FileStore) -> (Vec<FileId>, Vec<FileKey>) {
    let StoredFiles {
        mut whole,
        mut parts,
    } = store.clean_up().await.expect("clean_up");
    whole.sort();
    parts.sort();
    (whole, parts)
}

async fn an_empty_store_has_nothing(store: &impl FileStore) {
    for len in [1, PIECE_BYTES + 1] {
        let outline = digest(&file_bytes(len)).outline;
        let key = FileKey {
            topic: TOPIC,
            file: outline.file(),
        };
        assert_absent(store, key.file).await;
        assert_missing(store.read_part(key, 0).await);
        assert_missing(store.sync_part(key).await);
        assert_missing(store.complete(key, &outline).await);
        assert_eq!(store.preview(key.file, PreviewSize::Small).await, None);
        store.remove(key.file).await.expect("nothing to remove");
        store.remove_part(key).await.expect("nothing to remove");
    }
    store.clear_previews().await.expect("nothing to remove");
    assert_eq!(store.preview_bytes().await.expect("a number"), 0);
    assert_eq!(listed(store).await, (Vec::new(), Vec::new()));
}

async fn files_of_the_user_are_read(
    store: &impl FileStore,
    add_user_file: impl Fn(&str, &[u8]) -> PathBuf,
) {
    let bytes = file_bytes(PIECE_BYTES + 9);
    let path = add_user_file("notes.bin", &bytes);
    for (head_max, len) in [(0, 0), (5, 5), (u64::MAX, bytes.len())] {
        let seen = store.peek(&path, head_max).await.expect("readable");
        assert_eq!(seen.size, bytes.len() as u64);
        assert!(seen.head == bytes[..len], "{head_max}");
    }
    let located = add_user_file(
        "located.bin",
        &[&bytes[..], FakePictures::LOCATION].concat(),
    );
    for (path, has_location) in [(&path, false), (&located, true)] {
        let found = store.examine(path).await.expect("readable");
        assert_eq!(
            (found.has_location, found.cleaning),
            (has_location, Cleaning::None)
        );
    }
    // The file is not a video, so cleaning leaves it unchanged.
    for source in [
        FileSource::Path(path.clone()),
        FileSource::Cleaned(path.clone()),
    ] {
        let file = add(store, source).await;
        assert_whole(store, &bytes).await;
        store.remove(file).await.expect("removed");
    }

    let absent = path.with_file_name("absent");
    for path in [&absent, Path::new("notes.bin")] {
        assert_unreadable(store.peek(path, 9).await, path);
        assert_unreadable(store.examine(path).await, path);
        assert_unreadable(store.stage(FileSource::Path(path.into())).await, path);
    }
    let empty = add_user_file("empty", &[]);
    assert_eq!(store.peek(&empty, 9).await.expect("readable").size, 0);
    for source in [FileSource::Path(empty), FileSource::Bytes(Bytes::new())] {
        assert_unreadable(store.stage(source.clone()).await, source);
    }
}

async fn a_staged_file_is_stored_by_its_commit(store: &impl FileStore) {
    for len in [1, PIECE_BYTES, 5 * PIECE_BYTES + 3] {
        let bytes = file_bytes(len);
        let file = digest(&bytes).outline.file();
        let staged = store
            .stage(FileSource::Bytes(bytes.clone()))
            .await
            .expect("staged");
        assert_eq!(*staged.digest(), digest(&bytes));
        assert_absent(store, file).await;
        drop(staged);
        assert_eq!(listed(store).await.0, []);

        for _ in 0..2 {
            assert_eq!(add(store, FileSource::Bytes(bytes.clone())).await, file);
            assert_whole(store, &bytes).await;
            let copy = store
                .copy_for_opening(file, "heron.jpg")
                .await
                .expect("a copy");
            assert!(copy.ends_with("heron.jpg"), "{copy:?}");
        }
        assert_eq!(listed(store).await.0, [file]);
        store.remove(file).await.expect("removed");
        assert_absent(store, file).await;
    }
}

async fn pieces_in_any_order_become_a_file(store: &impl FileStore) {
    let bytes = file_bytes(2 * PIECE_BYTES + 7);
    let outline = digest(&bytes).outline;
    let key = FileKey {
        topic: TOPIC,
        file: outline.file(),
    };
    let pieces = Vec::from_iter(bytes.chunks(PIECE_BYTES));
    let write = async |index: u32| {
        let piece = pieces[index as usize];
        store
            .write_piece(key, index, Bytes::copy_from_slice(piece))
            .await
            .expect("written");
        assert!(
            store.read_part(key, index).await.expect("a piece") == piece,
            "piece {index}"
        );
    };
    write(1).await;
    store.sync_part(key).await.expect("synced");
    assert_missing(store.read_part(key, 2).await);
    assert_missing(store.complete(key, &outline).await);
    assert_absent(store, key.file).await;
    assert_eq!(listed(store).await, (Vec::new(), vec![key]));

    for index in [2, 0, 1] {
        write(index).await;
    }
    store.complete(key, &outline).await.expect("completed");
    assert_whole(store, &bytes).await;
    assert_missing(store.read_part(key, 0).await);
    assert_eq!(listed(store).await, (vec![key.file], Vec::new()));
}

async fn parts_belong_to_their_topic(store: &impl FileStore) {
    let bytes = file_bytes(100);
    let outline = digest(&bytes).outline;
    let [here, there] = [TOPIC, OTHER].map(|topic| FileKey {
        topic,
        file: outline.file(),
    });
    let write = async |key| {
        store
            .write_piece(key, 0, bytes.clone())
            .await
            .expect("written")
    };
    write(here).await;
    assert_missing(store.read_part(there, 0).await);
    write(there).await;
    assert_eq!(listed(store).await.1, [here, there]);
    store.remove_part(here).await.expect("removed");
    assert_eq!(listed(store).await.1, [there]);

    write(here).await;
    store.complete(here, &outline).await.expect("completed");
    assert_eq!(listed(store).await, (vec![here.file], vec![there]));
    store.complete(there, &outline).await.expect("completed");
    assert_eq!(listed(store).await, (vec![here.file], Vec::new()));
    assert_whole(store, &bytes).await;
}

async fn previews_go_with_their_file(store: &impl FileStore) {
    use PreviewSize::{Large, Small};

    let one = add(store, FileSource::Bytes(file_bytes(1))).await;
    let two = add(store, FileSource::Bytes(file_bytes(2))).await;
    for (file, size, len) in [
        (one, Small, 7),
        (one, Small, 10),
        (one, Large, 200),
        (two, Small, 3_000),
    ] {
        let path = store
            .put_preview(file, size, file_bytes(len))
            .await
            .expect("stored");
        assert_eq!(store.preview(file, size).await, Some(path));
    }
    assert_eq!(store.preview(two, Large).await, None);
    store.clean_up().await.expect("clean_up");
    assert_eq!(store.preview_bytes().await.expect("a number"), 3_210);

    store.remove(one).await.expect("removed");
    assert_eq!(store.preview(one, Large).await, None);
    assert_eq!(store.preview_bytes().await.expect("a number"), 3_000);
    store.clear_previews().await.expect("removed");
    assert_eq!(store.preview(two, Small).await, None);
    assert_eq!(store.preview_bytes().await.expect("a number"), 0);
    assert_whole(store, &file_bytes(2)).await;
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::files::MemoryFiles;

    #[tokio::test]
    async fn the_fake_keeps_the_contract_of_the_file_store() {
        file_store(Box::<MemoryFiles>::default, |store, name, bytes| {
            let path = Path::new("/home/aya").join(name);
            store.add_user_file(&path, bytes.to_vec());
            path
        })
        .await;
    }
}
