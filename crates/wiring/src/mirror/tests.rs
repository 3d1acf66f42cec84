//! Tests of archives and of the link, on a real disk and with the real shell.

use std::{
    collections::BTreeMap,
    os::unix::fs::{MetadataExt as _, symlink},
    time::{Duration, SystemTime},
};

use kukuri_application::Code;
use proptest::prelude::*;
use tar::{EntryType, Header};
use tempfile::TempDir;
use walkdir::WalkDir;

use super::{system::set_mode, *};

fn folder_of(files: &[(&str, &str, u32)]) -> TempDir {
    let folder = TempDir::new().expect("made");
    for (name, text, mode) in files {
        let path = folder.path().join(name);
        fs::create_dir_all(path.parent().expect("a folder")).expect("made");
        fs::write(&path, text).expect("written");
        set_mode(&path, *mode).expect("set");
    }
    folder
}

fn pack(folder: &Path) -> Result<Vec<u8>, Failure> {
    let to = tempfile::NamedTempFile::new().expect("made");
    pack_folder(folder, to.path())?;
    Ok(fs::read(to).expect("read"))
}

/// The files below a folder, each with its text and its mode.
fn list(folder: &Path) -> BTreeMap<String, (String, u32)> {
    let files = WalkDir::new(folder).into_iter().flatten();
    let files = files.filter(|it| it.file_type().is_file()).map(|it| {
        let name = it.path().strip_prefix(folder).expect("inside").display();
        let text = fs::read_to_string(it.path()).expect("read");
        let mode = it.metadata().expect("there").mode() & 0o7777;
        (name.to_string(), (text, mode))
    });
    files.collect()
}

/// An archive with one entry, whose path no library has checked.
fn archive_of(path: &str, kind: EntryType) -> Vec<u8> {
    let mut header = Header::new_gnu();
    header.as_old_mut().name[..path.len()].copy_from_slice(path.as_bytes());
    header.set_entry_type(kind);
    header.set_mode(0o644);
    header.set_size(0);
    header.set_cksum();
    [header.as_bytes().as_slice(), &[0; 1024]].concat()
}

fn unpack(bytes: Vec<u8>, into: &TempDir, host: &str) -> Result<PathBuf, Failure> {
    let to = into.path().join("new");
    archive::unpack(&FolderArchive::Bytes(bytes), &to, Some(host)).map(|()| to)
}

#[test]
fn only_names_bytes_and_modes_change_an_archive() {
    let files = [("b/c.conf", "c", 0o644), ("a.key", "a", 0o600)];
    let first = pack(folder_of(&files).path()).expect("packed");
    let again = folder_of(&[files[1], (".git/HEAD", "old secret", 0o644), files[0]]);
    let key = File::open(again.path().join("a.key")).expect("opened");
    key.set_modified(SystemTime::UNIX_EPOCH).expect("set");
    assert!(pack(again.path()).expect("packed") == first);
    set_mode(&again.path().join("a.key"), 0o640).expect("set");
    assert!(pack(again.path()).expect("packed") != first);
}

#[test]
fn a_machine_gets_its_own_files_over_the_rest_and_none_of_another() {
    let long = format!("{}/設定 1.conf", "deep/".repeat(40).trim_end_matches('/'));
    let folder = folder_of(&[
        ("site.conf", "all", 0o444),
        ("run.sh", "run", 0o4777),
        (&long, "\u{FEFF}a\r\n", 0o644),
        ("hosts/web-1/site.conf", "one", 0o644),
        ("hosts/web-1/tls/key", "key", 0o600),
        ("hosts/web-10/other", "ten", 0o644),
    ]);
    let into = TempDir::new().expect("made");
    let to = unpack(pack(folder.path()).expect("packed"), &into, "web-1").expect("unpacked");
    let expected = [
        ("site.conf", "one", 0o644),
        ("run.sh", "run", 0o755),
        (&long, "\u{FEFF}a\r\n", 0o644),
        ("tls/key", "key", 0o600),
    ];
    assert_eq!(list(&to), list(folder_of(&expected).path()));
    assert!(!to.join("hosts").exists());
}

#[test]
fn a_folder_with_a_link_or_beyond_the_limit_is_refused() {
    let folder = folder_of(&[("a", "a", 0o644)]);
    symlink("/etc/passwd", folder.path().join("b")).expect("linked");
    let refused = pack(folder.path()).expect_err("a link");
    assert!(refused.message.starts_with("./b is a link"), "{refused}");
    fs::remove_file(folder.path().join("b")).expect("removed");
    let huge = File::create(folder.path().join("huge")).expect("made");
    huge.set_len(1 << 30).expect("a sparse file");
    let refused = pack(folder.path()).expect_err("too large");
    assert!(refused.message.contains("1 GiB"), "{refused}");
}

#[test]
fn an_archive_with_more_than_plain_files_is_refused() {
    let good = pack(folder_of(&[("a", &"a".repeat(9_000), 0o644)]).path()).expect("packed");
    let header = archive_of("hosts/other/a", EntryType::Regular)[..512].to_vec();
    let many = [header.repeat(100_002), vec![0; 1024]].concat();
    for (bytes, why) in [
        (archive_of("a", EntryType::Symlink), "is a link"),
        (archive_of("a", EntryType::Link), "is a link"),
        (archive_of("hosts/other/a", EntryType::Char), "is a link"),
        (archive_of("a/../../b", EntryType::Regular), "leaves"),
        (archive_of("/tmp/b", EntryType::Regular), "leaves"),
        (Vec::new(), "not a tar archive"),
        (vec![b'x'; 2048], "not a tar archive"),
        (good[..4096].to_vec(), "not a tar archive"),
        (many, "100,000 files"),
    ] {
        let into = TempDir::new().expect("made");
        let refused = unpack(bytes, &into, "web-1").expect_err(why);
        assert!(refused.message.contains(why), "{why}: {refused}");
        assert_eq!(refused.code, Code::Refused);
    }
}

proptest! {
    #[test]
    fn parser_no_archive_writes_outside_its_folder(
        path in r"(\.\./|\./|/|a/|hosts/|h/){0,5}[ab.]{1,2}",
        kind: u8,
        is_plain: bool,
    ) {
        let kind = if is_plain { EntryType::Regular } else { EntryType::new(kind) };
        let into = TempDir::new()?;
        let nested = TempDir::new_in(&into)?;
        let to = nested.path().join("new");
        let _refused_or_not = unpack(archive_of(&path, kind), &nested, "h");
        for entry in WalkDir::new(&into) {
            let entry = entry?;
            prop_assert!(entry.path().starts_with(&to) || to.starts_with(entry.path()));
            prop_assert!(entry.file_type().is_dir() || entry.file_type().is_file());
        }
    }
}

#[tokio::test]
async fn the_link_goes_back_to_the_last_good_folder_and_two_folders_stay() {
    let parent = folder_of(&[("mine/a", "mine", 0o644), ("conf.old/a", "old", 0o644)]);
    let link = parent.path().join("conf");
    symlink("mine", &link).expect("linked");
    let read = || fs::read_to_string(link.join("a")).expect("read");
    let switch = async |site: &LinkedFolder, n: u8| {
        let bytes = pack(folder_of(&[("a", &n.to_string(), 0o644)]).path()).expect("packed");
        let unpacking = site.unpack(EventId([n; 32]), FolderArchive::Bytes(bytes), None);
        unpacking.await.expect("unpacked");
        site.switch_to(EventId([n; 32])).await.expect("switched");
    };
    let site = LinkedFolder::open(&parent.path().join("conf/")).expect("opened");
    switch(&site, 1).await;
    assert_eq!((read(), site.find_live().await), ("1".into(), None));
    assert_eq!(
        (site.switch_back().await, read()),
        (Ok(true), "mine".into())
    );
    for n in 2..=5 {
        switch(&site, n).await;
        if n < 5 {
            site.mark_good(EventId([n; 32])).await.expect("marked");
        }
    }
    let second = LinkedFolder::open(&link).expect_err("it is locked");
    assert_eq!(second.code, Code::InUse);
    drop(site);

    let site = LinkedFolder::open(&link).expect("opened");
    assert_eq!((site.switch_back().await, read()), (Ok(true), "4".into()));
    assert_eq!(site.switch_back().await, Ok(false));
    assert_eq!(site.find_live().await, Some(EventId([4; 32])));
    let texts = Vec::from_iter(list(parent.path()).into_values().map(|it| it.0));
    assert_eq!(texts, ["3", "4", "", "old", "mine"]);
    let folder = LinkedFolder::open(&parent.path().join("mine")).expect_err("no link");
    assert_eq!(folder.code, Code::Refused);
}

#[tokio::test]
async fn a_command_that_fails_says_why() {
    assert_eq!(system::run("echo fine; sleep 5 &").await, Ok(()));
    let loud = system::run("echo first >&2; echo second; exit 1").await;
    assert_eq!(loud, Err("first\nsecond".to_owned()));
    assert_eq!(
        system::run("exit 3").await,
        Err("exit status: 3".to_owned())
    );
}

#[tokio::test(start_paused = true)]
async fn a_command_that_hangs_fails_after_a_minute() {
    let began = tokio::time::Instant::now();
    let hung = system::run("sleep 1000").await;
    assert_eq!(hung, Err("it did not end within 60s".to_owned()));
    assert_eq!(began.elapsed(), Duration::from_secs(60));
}
