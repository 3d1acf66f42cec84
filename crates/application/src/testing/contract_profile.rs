//! The contracts of the ports for a profile's folder, for backup archives and for the folder of automatic backups.
//!
//! Each function runs the same assertions on the fake and on the real adapter, so that tests on the fakes can be
//! trusted.

use std::{
    io::{Cursor, Read as _, Write as _},
    sync::Arc,
};

use kukuri_domain::{DeviceId, FileId, TopicKeys, UnixMs, file::Digest, topic::GroupId};

use crate::{
    Code, Failure,
    ports::{
        BackupContents, BackupGroup, FileChange, FileKey, GroupSecret, GroupSecretName,
        JoinedTopic, SecretBytes, SecretName,
    },
    use_cases::{
        account::{
            erase_profile,
            keys::{import_identity, load_identity},
            profile::{ProfileFiles, ProfileState, StagedDatabase},
        },
        maintenance::{
            backup::{
                ArchiveReader, ArchiveWriter, Archives, AutoSettings, AutoState, BackupFolders,
                FileLedger, ListedArchive,
            },
            operations::Progress,
        },
    },
    views::Step,
};

const FILE: &[u8] = b"a heron on the weir";

/// Checks the promises of [`ProfileFiles`] on two profiles that do not exist yet.
///
/// # Panics
/// When a promise is broken.
pub async fn check_profiles(first: Arc<dyn ProfileFiles>, second: Arc<dyn ProfileFiles>) {
    assert_eq!(first.state(), Ok(ProfileState::default()));
    assert_eq!(first.is_unused().await, Ok(true));
    assert_eq!(first.exists().await, Ok(false));
    let refused = first.vault().err().map(|failure| failure.code);
    assert_eq!(refused, Some(Code::NoIdentity));

    let identity = SecretBytes::new([7; 32]);
    let vault = first.choose_vault().await.expect("a vault");
    let imported = import_identity(vault.as_ref(), true, identity.clone()).await;
    let (keys, _) = imported.expect("the vault takes it");
    let me = first.record_keys(&keys).expect("recorded");
    assert_eq!(first.public_key(&identity), Ok(me.person.0));
    let found = load_identity(first.vault().expect("it has keys").as_ref()).await;
    assert_eq!(found, Ok(identity));

    let lobby = TopicKeys::public("lobby".parse().expect("a name"));
    let mut staged = first.stage_database();
    let stale = stage_file(staged.as_ref(), b"of an unused profile");
    let (store, _) = staged.open().await.expect("it opens");
    store.close().await.expect("closed");
    drop(store);
    assert!(!first.state().expect("read").has_database);
    staged.publish().expect("published");
    assert!(first.state().expect("read").has_database);

    let key = FileKey {
        topic: lobby.id,
        file: id_of(FILE),
    };
    for is_published in [false, true] {
        let mut staged = first.stage_database();
        stage_file(staged.as_ref(), FILE);
        let removed = stage_file(staged.as_ref(), b"damaged");
        staged.files().remove(removed).expect("removed");
        let (store, book) = staged.open().await.expect("it opens");
        assert_eq!(
            book.list_joined().await.expect("read"),
            [],
            "it begins empty"
        );
        let joined = JoinedTopic::of(&lobby, UnixMs(1));
        book.join(joined).await.expect("written");
        let at = UnixMs(1);
        let is_own = true;
        let changes = vec![(key, FileChange::Complete { at, is_own })];
        store.change_files(changes).await.expect("written");
        store.close().await.expect("closed");
        if is_published {
            staged.publish().expect("published");
        }
        let has = |file| first.open_file(file).is_some();
        assert_eq!(
            [key.file, stale, removed].map(has),
            [is_published, !is_published, false]
        );
        assert_eq!(first.is_unused().await, Ok(!is_published));
    }
    assert_eq!(first.state().expect("read").author, Some(me.person));
    let mut file = first.open_file(key.file).expect("it is there");
    let mut bytes = Vec::new();
    file.read_to_end(&mut bytes).expect("read");
    drop(file);
    assert_eq!(bytes, FILE);

    let garden = TopicKeys::public("garden".parse().expect("a name"));
    let opened = first.open_database(&keys.database_key).await;
    let (store, book) = opened.expect("it opens");
    let joined = JoinedTopic::of(&garden, UnixMs(2));
    book.join(joined).await.expect("written");
    let reader = first.read_book(None).await.expect("it opens");
    assert_eq!(reader.list_joined().await.expect("read").len(), 2);
    drop(reader);
    let records = first.file_records().await.expect("read");
    assert_eq!(Vec::from_iter(records.iter().map(|one| one.key)), [key]);
    assert!(book.leave(garden.id).await.expect("written"));
    store.close().await.expect("closed");

    let mut staged = second.stage_database();
    let source = first.clone();
    let database_key = keys.database_key.clone();
    let copying = tokio::task::spawn_blocking(move || {
        let snapshot = source.snapshot(&database_key, me.person, &Progress::default());
        let mut snapshot = snapshot.expect("copied");
        let records = snapshot.files.iter().map(|one| (one.key, one.is_own));
        assert_eq!(Vec::from_iter(records), [(key, true)]);
        let copied = std::io::copy(&mut snapshot.database, &mut staged);
        assert_eq!(copied.expect("written"), snapshot.bytes);
        staged.finish_snapshot().expect("it is whole");
        staged
    });
    let mut staged = copying.await.expect("nothing panics");
    let (store, book) = staged.open().await.expect("it opens");
    let joined = book.list_joined().await.expect("read");
    assert_eq!(Vec::from_iter(joined.iter().map(|one| one.id)), [lobby.id]);
    store.close().await.expect("closed");

    assert_eq!(first.exists().await, Ok(true));
    let erased = erase_profile::erase(first.as_ref()).await.expect("erased");
    assert!(erased.kept.is_empty(), "{erased:?}");
    assert_eq!(first.exists().await, Ok(false));
    assert_eq!(first.state(), Ok(ProfileState::default()));
    assert!(first.read_book(None).await.is_err());
    assert!(first.open_file(key.file).is_none());
    assert!(matches!(vault.load(SecretName::Root).await, Ok(None)));
}

fn id_of(bytes: &[u8]) -> FileId {
    Digest::of(bytes).expect("not empty").outline.file()
}

fn stage_file(staged: &dyn StagedDatabase, bytes: &[u8]) -> FileId {
    let mut file = staged.files().create(id_of(bytes)).expect("created");
    file.write_all(bytes).expect("written");
    file.flush().expect("written");
    id_of(bytes)
}

/// Checks the promises of [`Archives`] with a file that does not exist yet. `replacing` makes a writer
/// with this passphrase that may replace the file. Blocks.
///
/// # Panics
/// When a promise is broken.
pub fn check_archives(
    archives: &dyn Archives,
    file: &str,
    replacing: impl Fn(&str) -> Box<dyn ArchiveWriter>,
) {
    const PASSPHRASE: &str = "correct horse battery";
    let code = |failure: Failure| failure.code;
    let secrets = vec![GroupSecret {
        name: GroupSecretName::Owner,
        bytes: SecretBytes::new([4; 32]),
    }];
    let contents = BackupContents {
        made_at: UnixMs(1),
        device: DeviceId([2; 32]),
        identity: SecretBytes::new([3; 32]),
        groups: vec![BackupGroup {
            group: GroupId([5; 32]),
            secrets,
        }],
    };
    let database = vec![9; 100_000];
    let files = vec![8; 70_000];
    let write = |progress: &Progress| {
        let mut archive = archives.create(file, PASSPHRASE)?;
        archive.check()?;
        archive.begin()?;
        let from = &mut Cursor::new(&database);
        let bytes = archive.write(
            &contents,
            (from, database.len() as u64),
            (&mut files.as_slice(), files.len() as u64),
            progress,
        )?;
        Ok((archive, bytes))
    };
    let missing = || archives.open(file, PASSPHRASE).err().map(code);
    let replaced = |passphrase| {
        let mut archive = replacing(passphrase);
        let mut files = Vec::new();
        archive.begin()?;
        let has_files = archive.read_replaced(&mut files, &Progress::default())?;
        Ok(has_files.then_some(files))
    };
    assert_eq!(replaced(PASSPHRASE), Ok(None));

    let progress = Progress::default();
    progress.cancel();
    assert!(write(&progress).is_err(), "a cancelled write fails");
    assert_eq!(missing(), Some(Code::NotFound));

    let progress = Progress::default();
    let (mut late, _) = write(&progress).expect("written");
    let (mut archive, bytes) = write(&progress).expect("written");
    assert_eq!(progress.get().step, Step::Writing);
    let mut read_files = Vec::new();
    let read = archive.read_back(&mut read_files, &progress);
    assert_eq!(read, Ok(Some(contents.clone())));
    assert!(read_files == files, "the files are read back");
    assert_eq!(missing(), Some(Code::NotFound), "it has no name yet");
    archive.publish().expect("published");
    assert_eq!(late.publish().map_err(code), Err(Code::Usage));
    assert_eq!(write(&progress).err().map(code), Some(Code::Usage));

    let mut read = Vec::new();
    let mut read_files = Vec::new();
    let wrong = archives.open(file, "another").expect("it is there");
    let refused = wrong.extract(&mut read, &mut read_files, &progress);
    assert_eq!(refused.err().map(code), Some(Code::WrongPassphrase));
    assert!(read.is_empty() && read_files.is_empty());
    let archive = archives.open(file, PASSPHRASE).expect("it is there");
    let extracted = archive.extract(&mut read, &mut read_files, &progress);
    let extracted = extracted.map(|it| (it.contents, it.file_bytes));
    assert_eq!(extracted, Ok((contents.clone(), bytes)));
    assert!(read_files == files, "the files come back as they were");
    assert!(read == database, "the database comes back as it was");

    assert!(replaced(PASSPHRASE) == Ok(Some(files.clone())));
    let unseen = replaced("another long passphrase");
    assert_eq!(unseen.map_err(code), Err(Code::Usage));

    let mut archive = replacing(PASSPHRASE);
    let mut read = Vec::new();
    archive.begin().expect("begun");
    let copied = archive.read_replaced_database(&mut read, &progress);
    assert!(copied.is_ok() && read == database);
    // After a restart, only the second attempt counts.
    for files in [&files[..], &files[..9]] {
        assert_eq!(archive.restart(), Ok(true));
        let from = (&mut database.as_slice() as _, database.len() as u64);
        let packed = (&mut &*files as _, files.len() as u64);
        let written = archive.write(&contents, from, packed, &progress);
        written.expect("written");
    }
    archive.publish().expect("published");
    assert_eq!(replaced(PASSPHRASE), Ok(Some(vec![8; 9])));
}

/// Checks the promises of [`BackupFolders`] on a profile with keys. `parent` is an empty folder, and `open`
/// opens an archive by its whole name.
///
/// # Panics
/// When a promise is broken.
pub fn check_backup_folders(
    folders: &dyn BackupFolders,
    parent: &str,
    open: impl Fn(&str, &str) -> Result<Box<dyn ArchiveReader>, Failure>,
) {
    const NAME: &str = "2026-11-21.backup";
    const PASSPHRASE: &str = "correct horse battery";
    let code = |failure: Failure| failure.code;
    let derive = |params| folders.derive_key(PASSPHRASE.as_bytes(), params);
    let key = derive(None).expect("derived");
    assert_eq!(derive(Some(key.params)).as_ref(), Ok(&key));
    assert_ne!(derive(None).expect("derived").secret, key.secret);

    let absent = format!("{parent}/absent");
    let refused = folders.open(&absent, &key).err();
    assert_eq!(refused.map(code), Some(Code::NotFound));
    assert_eq!(
        folders.create(&absent, 1).map_err(code),
        Err(Code::NotFound)
    );
    let settings = AutoSettings {
        folder: folders.create(parent, 1).expect("made"),
        since: UnixMs(1),
        params: key.params,
        key_hash: "00".to_owned(),
        is_on_profile_disk: false,
        earlier_folder: None,
    };
    assert_eq!(folders.create(parent, 1).as_ref(), Ok(&settings.folder));
    let state = AutoState {
        made_at: Some(UnixMs(2)),
        ..AutoState::default()
    };
    let ledger = FileLedger::from([(id_of(FILE), Some(UnixMs(3)))]);
    folders.record_ledger(&ledger);
    for settings in [Some(&settings), None] {
        folders.record_state(&state);
        assert_eq!(folders.recorded_state(), state);
        folders.set_settings(settings).expect("written");
        assert_eq!(folders.settings(), Ok(settings.cloned()));
        assert_eq!(folders.recorded_state(), AutoState::default());
    }

    assert_eq!(folders.recorded_ledger(), ledger);
    assert_eq!(folders.list_key_params(&settings.folder), Ok(Vec::new()));

    let mut folder = folders.open(&settings.folder, &key).expect("it opens");
    folder.lock().expect("nobody has it");
    let mut second = folders.open(&settings.folder, &key).expect("it opens");
    assert_eq!(second.lock().map_err(code), Err(Code::Busy));
    let file = id_of(FILE);
    let other = id_of(b"another");
    let bytes = FILE.len() as u64;
    let write = |file, bytes| {
        let mut packed = Cursor::new(FILE);
        folder.write_file(file, (&mut packed, bytes), &mut |_| Ok(()))
    };
    write(file, bytes).expect("written");
    write(other, bytes + 1).expect_err("it ends too early");
    assert!(folder.has_file(file, bytes) && !folder.has_file(file, bytes + 1));
    assert!(!folder.has_file(other, bytes + 1));
    let contents = BackupContents {
        made_at: UnixMs(2),
        device: DeviceId([3; 32]),
        identity: SecretBytes::new([4; 32]),
        groups: Vec::new(),
    };
    let mut archive = folder.archive(NAME);
    let progress = Progress::default();
    archive.begin().expect("begun");
    let mut database = Cursor::new(FILE);
    let mut none = std::io::empty();
    let written = archive.write(&contents, (&mut database, bytes), (&mut none, 0), &progress);
    let listed = ListedArchive {
        name: NAME.to_owned(),
        made_at: contents.made_at,
        bytes: written.expect("written"),
    };
    archive.publish().expect("published");
    assert_eq!(folder.archives(), Ok(vec![listed.clone()]));
    assert_eq!(
        folders.list_key_params(&settings.folder),
        Ok(vec![key.params])
    );
    let wrong = folders.derive_key(b"another", Some(key.params));
    let wrong = folders.open(&settings.folder, &wrong.expect("derived"));
    assert_eq!(wrong.expect("it opens").archives(), Ok(Vec::new()));
    assert_ne!(folders.create(parent, 2).expect("made"), settings.folder);

    let archive = open(&format!("{}/{NAME}", settings.folder), PASSPHRASE).expect("it is there");
    let extracted = archive.extract(&mut Vec::<u8>::new(), &mut Vec::<u8>::new(), &progress);
    let extracted = extracted.expect("the passphrase opens it");
    assert_eq!(extracted.file_bytes, listed.bytes);
    let beside = extracted.beside;
    let beside = beside.expect("it has files");
    let mut read = Vec::<u8>::new();
    for (file, is_there) in [(file, true), (other, false)] {
        assert_eq!(beside.read(file, &mut read, &mut |_| Ok(())), Ok(is_there));
    }
    assert_eq!(read, FILE);

    for file in [file, other] {
        folder.remove_file(file).expect("it is gone");
    }
    folder.remove_archive(NAME).expect("removed");
    assert!(!folder.has_file(file, bytes));
    assert_eq!(folder.archives(), Ok(Vec::new()));
}
