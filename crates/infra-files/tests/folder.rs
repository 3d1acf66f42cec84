//! The adapter on a real file system: the contract suite, the layout, damage, and a full disk.

use std::{
    fs,
    ops::Deref,
    path::{Path, PathBuf},
};

use kukuri_domain::{
    FileId, TopicId,
    file::Digest,
    limits::{FILE_BYTES_MAX, PIECE_BYTES},
};
use kukuri_infra_files::{FOLDERS, Folder};
use kukuri_ports::{
    FileError, FileKey, FileSource, FileStore as _, PreviewSize, StoredFiles,
    testing::{
        contract::{self, file_bytes},
        eventually,
    },
};
use tempfile::TempDir;

const TOPIC: TopicId = TopicId([1; 32]);

/// A store whose profile lives as long as it, and a folder for the user's files.
struct Fixture {
    folder: Folder,
    profile: TempDir,
    user: TempDir,
}

impl Deref for Fixture {
    type Target = Folder;

    fn deref(&self) -> &Folder {
        &self.folder
    }
}

impl Fixture {
    fn new() -> Self {
        let [profile, user] = [(); 2].map(|()| tempfile::tempdir().expect("a temporary folder"));
        Self {
            folder: Folder::new(profile.path()),
            profile,
            user,
        }
    }

    fn user_file(&self, name: &str, bytes: &[u8]) -> PathBuf {
        let path = self.user.path().join(name);
        fs::write(&path, bytes).expect("writable");
        path
    }

    async fn add(&self, source: FileSource) -> Result<FileId, FileError> {
        let staged = self.stage(source).await?;
        let file = staged.digest().outline.file();
        staged.commit().await.map(|()| file)
    }

    async fn add_bytes(&self, len: usize) -> FileId {
        self.add(FileSource::Bytes(file_bytes(len)))
            .await
            .expect("stored")
    }

    /// The files in the profile's folder, relative to it and sorted.
    fn files(&self) -> Vec<String> {
        let files = tree(self.profile.path())
            .into_iter()
            .filter(|path| path.is_file());
        let relative = |path: PathBuf| {
            let path = path.strip_prefix(self.profile.path()).expect("below it");
            path.to_string_lossy().replace('\\', "/")
        };
        let mut files = Vec::from_iter(files.map(relative));
        // Wine keeps the mark of a download as a file of its own.
        files.retain(|name| !name.ends_with(":Zone.Identifier"));
        files.sort();
        files
    }
}

/// All files and folders below a folder.
fn tree(folder: &Path) -> Vec<PathBuf> {
    let mut all = Vec::new();
    for entry in fs::read_dir(folder).expect("readable") {
        let path = entry.expect("readable").path();
        if path.is_dir() {
            all.extend(tree(&path));
        }
        all.push(path);
    }
    all
}

macro_rules! assert_fails {
    ($result:expr, $error:pat) => {
        let error = $result.err();
        assert!(matches!(error, Some($error)), "{error:?}");
    };
}

#[tokio::test]
async fn the_folder_keeps_the_contract() {
    contract::file_store(Fixture::new, Fixture::user_file).await;
}

#[tokio::test]
async fn files_lie_where_the_layout_says_and_only_their_user_reads_them() {
    let store = Fixture::new();
    assert_eq!(
        store.clean_up().await.expect("clean_up"),
        StoredFiles::default()
    );
    assert!(
        tree(store.profile.path()).is_empty(),
        "reading makes no folder"
    );
    let file = store.add_bytes(600_000).await;
    let key = FileKey { topic: TOPIC, file };
    store
        .write_piece(key, 0, file_bytes(PIECE_BYTES))
        .await
        .expect("written");
    let preview = store
        .put_preview(file, PreviewSize::Small, file_bytes(9))
        .await
        .expect("stored");
    let copy = store
        .copy_for_opening(file, "../../.run me?.sh")
        .await
        .expect("a copy");
    let expected = [
        format!("files/5a/{file}"),
        format!("files/5a/{file}.outline"),
        format!("files/part/{TOPIC}-{file}"),
        format!("opened/{file}/run me_.sh"),
        format!("previews/{file}.640"),
    ];
    assert_eq!(store.files(), expected);
    assert!(
        FOLDERS
            .iter()
            .all(|name| store.profile.path().join(name).is_dir())
    );
    assert_eq!(
        store.verify(file).await.expect("sound"),
        store.path_of(file)
    );
    for (path, len) in [
        (&store.path_of(file), 600_000),
        (&copy, 600_000),
        (&preview, 9),
    ] {
        assert!(
            fs::read(path).expect("readable") == file_bytes(len),
            "{path:?}"
        );
    }

    #[cfg(unix)]
    for path in tree(store.profile.path()) {
        let mode = std::os::unix::fs::MetadataExt::mode(&path.metadata().expect("there"));
        let expected = if path.is_dir() {
            0o700
        } else if path == copy {
            0o400
        } else {
            0o600
        };
        assert_eq!(mode & 0o777, expected, "{path:?}");
    }
    #[cfg(unix)]
    assert!(store.free_bytes().await.is_some_and(|free| free > 0));

    let staged = store
        .stage(FileSource::Bytes(file_bytes(9)))
        .await
        .expect("staged");
    #[cfg(target_os = "linux")]
    for descriptor in fs::read_dir("/proc/self/fd").expect("readable") {
        // A descriptor of another test may be closed meanwhile.
        let open = fs::read_link(descriptor.expect("readable").path()).unwrap_or_default();
        assert!(!open.starts_with(store.profile.path()), "{open:?} is open");
    }
    drop(staged);
    store.remove(file).await.expect("removed");
    store.remove_part(key).await.expect("removed");
    assert_eq!(store.files(), [""; 0]);
}

#[tokio::test]
async fn a_start_removes_what_a_crash_left_and_nothing_else() {
    let store = Fixture::new();
    let kept = store.add_bytes(600_000).await;
    let lost = store.add_bytes(600_001).await;
    store
        .put_preview(kept, PreviewSize::Large, file_bytes(9))
        .await
        .expect("stored");
    fs::remove_file(store.path_of(lost)).expect("removed");
    let write = |name: &str| fs::write(store.profile.path().join(name), "x").expect("writable");
    fs::create_dir(store.profile.path().join("opened")).expect("a folder");
    [
        "files/5a/notes",
        "files/zz",
        "previews/mine.jpg",
        "opened/mine",
    ]
    .into_iter()
    .for_each(write);
    let mut expected = store.files();
    expected.retain(|name| !name.contains(&lost.to_string()));

    ["files/5a/.tmp1", "previews/.tmp2"]
        .into_iter()
        .for_each(write);
    store.copy_for_opening(kept, "a.txt").await.expect("a copy");
    std::mem::forget(
        store
            .stage(FileSource::Bytes(file_bytes(9)))
            .await
            .expect("staged"),
    );
    assert_eq!(store.clean_up().await.expect("clean_up").whole, [kept]);
    assert_eq!(store.files(), expected);
    assert_eq!(store.preview_bytes().await.expect("a number"), 9);
    store.clear_previews().await.expect("removed");
    expected.retain(|name| !name.ends_with(".2048"));
    assert_eq!(store.files(), expected);
}

#[tokio::test]
async fn an_outline_that_was_lost_or_damaged_is_computed_anew() {
    let store = Fixture::new();
    let file = store.add_bytes(600_000).await;
    let path = store.path_of(file).with_extension("outline");
    let saved = fs::read(&path).expect("readable");
    let outline = store.outline(file).await.expect("an outline");
    for damaged in [None, Some(&saved[..40]), Some(&[7; 96][..])] {
        match damaged {
            Some(bytes) => fs::write(&path, bytes).expect("writable"),
            None => fs::remove_file(&path).expect("removed"),
        }
        assert_eq!(store.outline(file).await.expect("an outline"), outline);
        assert_eq!(fs::read(&path).expect("saved again"), saved);
    }
}

#[tokio::test]
async fn a_damaged_file_is_missing_until_it_is_stored_again() {
    let store = Fixture::new();
    for len in [100, 600_000] {
        let mut flipped = file_bytes(len).to_vec();
        flipped[len - 1] ^= 1;
        for damaged in [&flipped[..], &file_bytes(len - 1), &file_bytes(len + 1)] {
            let file = store.add_bytes(len).await;
            store.verify(file).await.expect("sound");
            fs::write(store.path_of(file), damaged).expect("writable");
            assert_fails!(store.verify(file).await, FileError::Missing);
            assert_fails!(
                store.copy_for_opening(file, "a.txt").await,
                FileError::Missing
            );
            assert!(store.files().iter().all(|name| name.starts_with("files/")));
            if file.pieces() > 1 {
                fs::remove_file(store.path_of(file).with_extension("outline")).expect("removed");
                assert_fails!(store.outline(file).await, FileError::Missing);
            }
        }
    }
}

#[tokio::test]
async fn a_small_file_that_a_power_cut_has_zeroed_or_emptied_is_not_read() {
    let store = Fixture::new();
    for damaged in [&[0; 100][..], &[]] {
        let file = store.add_bytes(100).await;
        store.read_piece(file, 0).await.expect("sound");
        fs::write(store.path_of(file), damaged).expect("writable");
        assert_fails!(store.read_piece(file, 0).await, FileError::Missing);
    }
}

#[tokio::test]
async fn nothing_is_written_outside_a_file_or_into_an_erased_profile() {
    let store = Fixture::new();
    let outline = |len| Digest::of(&file_bytes(len)).expect("a file").outline;
    let key = FileKey {
        topic: TOPIC,
        file: outline(9).file(),
    };
    for (index, len) in [(0, 10), (1, 9), (u32::MAX, 0)] {
        assert_fails!(
            store.write_piece(key, index, vec![0; len].into()).await,
            FileError::Other(_)
        );
    }
    store
        .write_piece(key, 0, file_bytes(9))
        .await
        .expect("written");
    assert_fails!(store.read_part(key, 1).await, FileError::Missing);
    assert_fails!(store.complete(key, &outline(8)).await, FileError::Other(_));

    fs::remove_dir_all(store.profile.path()).expect("erased");
    assert_fails!(
        store.write_piece(key, 0, vec![0; 9].into()).await,
        FileError::Other(_)
    );
    assert!(!store.profile.path().exists());
}

#[tokio::test]
async fn only_regular_files_up_to_the_limit_are_read() {
    let store = Fixture::new();
    let mut paths = vec![store.user.path().to_owned()];
    #[cfg(target_os = "linux")]
    {
        use rustix::fs::{CWD, Mode, mkfifoat};

        paths.push(store.user.path().join("pipe"));
        mkfifoat(CWD, &paths[1], Mode::RWXU).expect("a pipe");
    }
    paths.extend(["open.db", "open.db-shm"].map(|name| store.user_file(name, b"locked")));
    for path in paths {
        assert_fails!(store.peek(&path, 9).await, FileError::Unreadable(_));
        assert_fails!(
            store.stage(FileSource::Cleaned(path)).await,
            FileError::Unreadable(_)
        );
    }
    let huge = store.user.path().join("huge");
    fs::File::create(&huge)
        .and_then(|file| file.set_len(FILE_BYTES_MAX + 1))
        .expect("a sparse file");
    assert_eq!(
        store.peek(&huge, 9).await.expect("readable").size,
        FILE_BYTES_MAX + 1
    );
    assert_fails!(
        store.stage(FileSource::Path(huge)).await,
        FileError::Unreadable(_)
    );
    assert_eq!(store.files(), [""; 0]);
}

#[tokio::test]
async fn no_stored_byte_of_a_video_tells_its_place() {
    let store = Fixture::new();
    let video =
        |metadata: &[u8]| [b"\0\0\0\x0cftypmp42\0\0\0\x19moov\0\0\0\x11", metadata].concat();
    let original = video(b"udta+35+139/ ");
    let path = store.user_file("a.mp4", &original);
    let blanked = store
        .add(FileSource::Cleaned(path.clone()))
        .await
        .expect("stored");
    let stored = store
        .verify(blanked)
        .await
        .expect("the hash is that of the stored bytes");
    assert_eq!(
        fs::read(stored).expect("readable"),
        video(b"free\0\0\0\0\0\0\0\0\0")
    );
    assert_eq!(store.files().len(), 1);

    let unchanged = store.add(FileSource::Path(path)).await.expect("stored");
    assert_eq!(
        store.read_piece(unchanged, 0).await.expect("a piece"),
        original
    );
}

#[tokio::test]
async fn a_dropped_future_leaves_no_copy() {
    let store = Fixture::new();
    let mut staging = store.stage(FileSource::Bytes(file_bytes(64 * PIECE_BYTES)));
    // The first poll starts the copy. Its result, if it is that quick, is dropped too.
    let early = std::future::poll_fn(|cx| std::task::Poll::Ready(staging.as_mut().poll(cx))).await;
    eventually("the copy begins", async || {
        (!store.files().is_empty()).then_some(())
    })
    .await;
    drop((staging, early));
    eventually("the copy goes", async || {
        store.files().is_empty().then_some(())
    })
    .await;
}

/// A file system in memory over a folder, until dropped. Only root can have one.
#[cfg(target_os = "linux")]
struct Tmpfs<'a>(&'a Path);

#[cfg(target_os = "linux")]
impl<'a> Tmpfs<'a> {
    fn over(folder: &'a Path, size: &str) -> Self {
        let mut mount = std::process::Command::new("mount");
        mount
            .args(["-t", "tmpfs", "-o", &format!("size={size}"), "tmpfs"])
            .arg(folder);
        assert!(
            mount.status().is_ok_and(|status| status.success()),
            "only root can mount a file system"
        );
        Self(folder)
    }
}

#[cfg(target_os = "linux")]
impl Drop for Tmpfs<'_> {
    fn drop(&mut self) {
        // A test that has failed must not fail again here.
        let _ = std::process::Command::new("umount")
            .arg("-l")
            .arg(self.0)
            .status();
    }
}

#[cfg(target_os = "linux")]
#[tokio::test]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
async fn netns_a_full_disk_refuses_every_write_and_heals() {
    let store = Fixture::new();
    let _disk = Tmpfs::over(store.profile.path(), "4m");
    let whole = store.add_bytes(100).await;
    let bytes = file_bytes(PIECE_BYTES + 1);
    let outline = Digest::of(&bytes).expect("a file").outline;
    let [fetched, begun] = [TOPIC, TopicId([2; 32])].map(|topic| FileKey {
        topic,
        file: outline.file(),
    });
    for (index, piece) in (0..).zip(bytes.chunks(PIECE_BYTES)) {
        store
            .write_piece(fetched, index, bytes.slice_ref(piece))
            .await
            .expect("room");
    }
    let before = store.files();
    assert_fails!(
        store.stage(FileSource::Bytes(file_bytes(9 << 20))).await,
        FileError::DiskFull(_)
    );
    assert_eq!(store.files(), before);
    let staged = store
        .stage(FileSource::Bytes(bytes.clone()))
        .await
        .expect("room");

    let ballast = store.profile.path().join("ballast");
    fs::write(&ballast, vec![0; 4 << 20]).expect_err("it takes all room");
    assert_eq!(store.free_bytes().await, Some(0));
    let write_all = async || {
        [
            store
                .write_piece(begun, 1, bytes.slice(PIECE_BYTES..))
                .await,
            store.complete(fetched, &outline).await,
            store.add(FileSource::Bytes(file_bytes(9))).await.map(drop),
            store
                .put_preview(whole, PreviewSize::Small, file_bytes(9))
                .await
                .map(drop),
            store.copy_for_opening(whole, "a.txt").await.map(drop),
        ]
    };
    for written in write_all().await {
        assert_fails!(written, FileError::DiskFull(_));
    }
    assert_fails!(staged.commit().await, FileError::DiskFull(_));
    assert!(
        store.files().iter().all(|name| !name.contains(".tmp")),
        "{:?}",
        store.files()
    );
    assert_eq!(store.preview(whole, PreviewSize::Small).await, None);
    assert_fails!(store.verify(fetched.file).await, FileError::Missing);
    store.verify(whole).await.expect("reading needs no room");

    fs::remove_file(ballast).expect("room again");
    for written in write_all().await {
        written.expect("there is room");
    }
    store.verify(fetched.file).await.expect("sound");
}

#[tokio::test]
async fn the_type_of_a_real_file_comes_from_its_tracks() {
    let fixture = Fixture::new();
    let samples = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/fixtures");
    // Built on Linux for Windows, the path lacks its drive.
    let samples = std::path::absolute(samples).expect("a path");
    for (name, playable) in [
        // Its tracks stand behind the first 8 KiB.
        ("android.m4a", Some("audio/mp4")),
        ("tone.m4a", Some("audio/mp4")),
        ("xavc.mp4", Some("video/mp4")),
        ("film.3gp", Some("video/mp4")),
        ("film.mov", Some("video/quicktime")),
        ("gstreamer.webm", Some("audio/webm")),
        ("film.webm", Some("video/webm")),
        ("film.mkv", Some("video/x-matroska")),
        ("film.ogv", Some("video/ogg")),
        ("film.wmv", None),
        ("card.avif", None),
    ] {
        let file = fixture
            .peek(&samples.join(name), 0)
            .await
            .expect("a sample");
        assert_eq!(file.media.playable(), playable, "{name}");
    }
}
