//! Tests of making a backup by hand and restoring it, on fake ports: which keys and files come back, and what a failure
//! leaves behind.

use std::time::Duration;

use kukuri_domain::{FileId, TopicId, TopicName, file::PieceSet};
use rstest::rstest;

use super::*;
use crate::{
    Code,
    client::{FileForm, ReadQuery},
    ports::{FileChange, FileIndex as _, FileKey, FileStatus, FileStore as _, SecretName},
    testing::{
        contract_profile::{check_archives, check_profiles},
        eventually,
        network::Hub,
        pairing::FakeLink,
        profile::{FakeArchives, FakeNode, FakeProfile, Fault},
        vault::VaultFault,
        within,
    },
    views::{
        BackupFilesView, Cure, FileTotal, KeyKind, Loss, OperationResult, PostView, RestoredView,
        Standing, Step, TopicEvent,
    },
};

const FILE: &str = "kukuri.backup";
const PASSPHRASE: &str = "correct horse battery";

fn family() -> TopicName {
    "family".parse().expect("a name")
}

/// A profile with a post and an open invite in a private topic.
async fn laptop() -> (FakeProfile, FakeNode) {
    let profile = FakeProfile::default();
    let node = profile.start(&Hub::new(), &FakeLink::default()).await;
    let client = &node.client;
    client.create_private(family()).await.expect("founded");
    client.post(family(), "hello").await.expect("posted");
    client.invite(family(), true, None).await.expect("invited");
    (profile, node)
}

async fn back_up(
    profile: &FakeProfile,
    archives: &FakeArchives,
    progress: &Progress,
) -> Result<BackupView, Failure> {
    let archive = archives.create(FILE, PASSPHRASE)?;
    let clock = profile.clock.clone();
    let options = Options::default();
    make(Arc::new(profile.clone()), archive, options, clock, progress).await
}

/// Restores, and reports every earlier device as lost.
async fn restore(
    profile: &FakeProfile,
    archives: &FakeArchives,
    replace: Replace,
) -> Result<RestoredView, Failure> {
    let archive = archives.on(profile).open(FILE, PASSPHRASE)?;
    let clock = profile.clock.clone();
    let progress = Progress::default();
    let profile = Arc::new(profile.clone());
    let restore = Restore::open(profile, replace, archive, clock, &progress).await?;
    let lost = restore.view().await?.devices;
    restore.finish(&lost, Loss::default()).await
}

/// A laptop whose node has stopped.
async fn stopped_laptop() -> FakeProfile {
    let (profile, node) = laptop().await;
    node.stop().await;
    profile
}

const fn complete(is_own: bool) -> FileChange {
    let at = UnixMs(1);
    FileChange::Complete { at, is_own }
}

/// Stores a file of this size, and changes its record in a topic.
async fn add_file(profile: &FakeProfile, topic: u8, size: usize, changes: &[FileChange]) -> FileId {
    let file = profile.files().insert(vec![7; size].into());
    let topic = TopicId([topic; 32]);
    let changes = changes
        .iter()
        .map(|one| (FileKey { topic, file }, one.clone()));
    let changed = profile.store().change_files(changes.collect()).await;
    changed.expect("written");
    file
}

/// The archives with a backup of a laptop that has an own file.
async fn backup() -> FakeArchives {
    let profile = stopped_laptop().await;
    add_file(&profile, 1, 10, &[complete(true)]).await;
    let archives = profile.archives();
    let made = back_up(&profile, &archives, &Progress::default()).await;
    made.expect("made");
    archives
}

fn code<T>(result: Result<T, Failure>) -> Option<Code> {
    result.err().map(|failure| failure.code)
}

#[tokio::test]
async fn the_fakes_keep_the_contract() {
    let [first, second] = [(); 2].map(|()| Arc::new(FakeProfile::default()));
    let archives = first.archives();
    check_archives(&archives, FILE, |passphrase| {
        archives.replace(FILE, passphrase)
    });
    check_profiles(first, second).await;
}

#[tokio::test]
async fn a_request_makes_a_backup_from_which_a_new_device_replaces_the_lost_one() {
    let (profile, node) = laptop().await;
    let client = &node.client;
    let mut events = client.subscribe_all().await.expect("subscribed");
    assert_eq!(
        code(client.start_backup(FILE, "short", false).await),
        Some(Code::Usage)
    );
    let id = client
        .start_backup(FILE, PASSPHRASE, false)
        .await
        .expect("it starts")
        .id;
    let second = client.start_backup("another", PASSPHRASE, false).await;
    assert_eq!(code(second), Some(Code::Busy));
    assert_eq!(client.operation_result(id).await, Ok(None));
    let finished = loop {
        match within(events.next()).await.expect("the node runs").event {
            TopicEvent::Operation { operation } if operation.is_finished => break operation,
            _ => {}
        }
    };
    assert_eq!((finished.id, finished.progress.step), (id, Step::Checking));
    assert_eq!(client.operations().await, Ok(vec![finished]));
    let backup = client.last_backup().await.expect("a node runs");
    let backup = backup.expect("it is recorded");
    let result = Some(OperationResult::Backup { backup });
    assert_eq!(client.operation_result(id).await, Ok(result));
    assert_eq!(
        code(client.operation_result(id + 1).await),
        Some(Code::NotFound)
    );
    assert_eq!(
        code(client.start_backup(FILE, PASSPHRASE, false).await),
        Some(Code::Usage)
    );

    let groups = node.archives.contents(FILE).expect("it exists").groups;
    let is_ticket = |name| matches!(name, GroupSecretName::Ticket(_));
    assert!(!groups[0].secrets.iter().any(|one| is_ticket(one.name)));

    let new = FakeProfile::default();
    let restored = restore(&new, &node.archives, Replace::Never).await;
    let restored = restored.expect("restored");
    assert_eq!(restored.topics, [family()]);
    assert_eq!(restored.lost, [client.peer_id()]);
    assert_eq!(new.last_backup(), profile.last_backup());
    let new = new.start(&Hub::new(), &FakeLink::default()).await;
    assert_eq!(new.client.author(), client.author());
    assert_ne!(new.client.peer_id(), client.peer_id());
    let read = new.client.read(ReadQuery::newest(family(), 9)).await;
    let read = read.expect("read");
    assert_eq!(read.topic.standing, Some(Standing::In));
    assert_eq!(read.posts[0].text(), "hello");
    let own = new.client.own_devices().await.expect("listed");
    assert!(own.devices.iter().all(|device| device.is_this), "{own:?}");
    // The lost laptop had the owner key.
    assert_eq!(own.checklist.removed[0].peer_id, client.peer_id());
    assert_eq!(own.checklist.lines[0].cure, Cure::FoundAnew);
}

#[tokio::test]
async fn own_and_kept_files_come_back_and_the_others_are_counted() {
    let profile = stopped_laptop().await;
    let own = add_file(&profile, 1, 1, &[complete(true)]).await;
    add_file(&profile, 2, 1, &[complete(false)]).await;
    let kept = add_file(&profile, 1, 2, &[complete(false), FileChange::Keep(true)]).await;
    let other = add_file(&profile, 1, 4, &[complete(false)]).await;
    let gone = add_file(&profile, 1, 8, &[complete(true)]).await;
    profile.files().remove(gone).await.expect("removed");
    let damaged = add_file(&profile, 1, 64, &[complete(true)]).await;
    profile.files().damage(damaged);
    let begun = profile.files().insert(vec![7; 16].into());
    let pieces = FileChange::Progress(PieceSet::full(begun));
    add_file(&profile, 1, 16, &[FileChange::Want(UnixMs(1)), pieces]).await;

    let total = |count, bytes| FileTotal { count, bytes };
    let expected = Some(BackupFilesView {
        included: total(2, 3),
        others: None,
        left_out: total(1, 4),
        missing: total(2, 72),
    });
    let archives = profile.archives();
    let made = back_up(&profile, &archives, &Progress::default()).await;
    assert_eq!(made.expect("made").files, expected);

    let new = FakeProfile::default();
    let stale = new.files().insert(vec![7; 32].into());
    let restored = restore(&new, &archives, Replace::Never).await;
    assert_eq!(restored.expect("restored").files, expected);
    let has_bytes = |file| new.files().bytes_of(file).is_some();
    assert!([own, kept].into_iter().all(has_bytes));
    assert!(
        ![other, gone, damaged, begun, stale]
            .into_iter()
            .any(has_bytes)
    );
    let mut records = new.store().all_file_records(None).await.expect("read");
    records.sort_by_key(|one| one.key.file.size());
    let found = records.iter().map(|one| (one.key.file, one.status));
    let whole = FileStatus::Whole;
    let wanted = FileStatus::Wanted;
    assert_eq!(
        Vec::from_iter(found),
        [
            (own, whole),
            (own, whole),
            (kept, whole),
            (gone, wanted),
            (begun, wanted),
            (damaged, wanted)
        ]
    );
    assert_eq!(records[4].pieces, PieceSet::empty(begun));
}

#[tokio::test]
async fn a_backup_with_fewer_files_replaces_another_only_if_that_is_allowed() {
    let (profile, node) = laptop().await;
    let own = post_file(&profile, &node, "heron").await.files[0].id;
    node.stop().await;
    let other = add_file(&profile, 1, 2, &[complete(false)]).await;
    let archives = profile.archives();
    let replace = async |all_files, allow_fewer_files| {
        let options = Options {
            all_files,
            allow_fewer_files,
        };
        let archive = archives.replace(FILE, PASSPHRASE);
        let clock = profile.clock.clone();
        let profile = Arc::new(profile.clone());
        let progress = Progress::default();
        let made = make(profile, archive, options, clock, &progress).await;
        made.map(|made| made.files.expect("it has files"))
    };
    let lacks = |count| {
        let file = FILE.to_owned();
        let size = "1 kB".to_owned();
        Err(BackupProblem::BackupHasMoreFiles { file, count, size }.into())
    };
    assert_eq!(replace(false, false).await.expect("made").others, None);
    let all = replace(true, false).await.expect("it has more");
    assert_eq!(all.others, Some(FileTotal::of([&other])));
    assert_eq!(all.left_out, FileTotal::default());

    // The new backup has as many files as the old one, but not the same: the damage shows only when the file is read.
    add_file(&profile, 1, 4, &[complete(true)]).await;
    profile.files().damage(own);
    assert_eq!(replace(true, false).await, lacks(1));
    let new = FakeProfile::default();
    let restored = restore(&new, &archives, Replace::Never).await;
    assert_eq!(restored.expect("restored").files, Some(all));
    assert!(new.files().bytes_of(own).is_some() && new.files().bytes_of(other).is_some());

    let fewer = replace(true, true).await.expect("it is allowed");
    assert_eq!(fewer.missing, FileTotal::of([&own]));
}

/// Makes a backup with the default options, in place of the one before.
async fn replace(profile: &FakeProfile, archives: &FakeArchives) -> Result<BackupView, Failure> {
    let archive = archives.replace(FILE, PASSPHRASE);
    let clock = profile.clock.clone();
    let profile = Arc::new(profile.clone());
    make(
        profile,
        archive,
        Options::default(),
        clock,
        &Progress::default(),
    )
    .await
}

/// Posts a file with this text.
async fn post_file(profile: &FakeProfile, node: &FakeNode, text: &str) -> PostView {
    let path = format!("/{text}.txt");
    profile.files().add_user_file(&path, text.to_owned());
    let files = vec![FileForm::new(path)];
    let posted = node.client.publish(family(), text, None, files).await;
    posted.expect("posted")
}

#[tokio::test]
async fn other_peoples_private_files_are_backed_up_unless_they_do_not_fit() {
    let (profile, node) = laptop().await;
    let topic = node.client.topic(family()).await.expect("joined").id;
    node.stop().await;
    let own = add_file(&profile, 1, 10, &[complete(true)]).await;
    let public = add_file(&profile, 1, 20, &[complete(false)]).await;
    let file = profile.files().insert(vec![7; 5_000].into());
    let changes = vec![(FileKey { topic, file }, complete(false))];
    profile
        .store()
        .change_files(changes)
        .await
        .expect("written");
    let archives = profile.archives();
    let restored_files = async || {
        let new = FakeProfile::default();
        let restored = restore(&new, &archives, Replace::Never).await;
        assert_eq!(restored.expect("restored").topics, [family()]);
        [own, file, public].map(|file| new.files().bytes_of(file).is_some())
    };
    replace(&profile, &archives).await.expect("made");
    assert_eq!(restored_files().await, [true, true, false]);

    profile.fill_backup_disk(Some(1_000));
    let problem = BackupProblem::BackupWithoutOthersFiles {
        file: FILE.to_owned(),
    };
    assert_eq!(replace(&profile, &archives).await, Err(problem.into()));
    assert_eq!(restored_files().await, [true, false, false]);
    let recorded = profile.last_backup().and_then(|it| it.files);
    assert_eq!(recorded.expect("it has files").left_out.count, 2);
}

#[tokio::test]
async fn any_failure_after_the_smaller_backup_says_that_it_was_written() {
    let file = || FILE.to_owned();
    let has_smaller = std::cell::Cell::new(false);
    let attempt = |_: &mut dyn ArchiveWriter, plan: &Plan| -> Result<BackupView, Failure> {
        if has_smaller.get() {
            return Err(Failure::interrupted());
        }
        if !matches!(plan.packed, Packed::OwnAndKept) {
            let cause = "it is full".to_owned();
            return Err(UserFileProblem::NoRoomForFile {
                file: file(),
                cause,
            }
            .into());
        }
        has_smaller.set(true);
        Ok(BackupView {
            file: file(),
            file_bytes: 1,
            made_at: plan.made_at,
            missing_keys: Vec::new(),
            files: None,
        })
    };
    let plan = Plan {
        made_at: UnixMs(0),
        packed: Packed::All,
        required: BTreeSet::new(),
    };
    let mut archive = FakeProfile::default().archives().replace(FILE, PASSPHRASE);
    let partial = Failure::from(BackupProblem::BackupWithoutOthersFiles { file: file() });
    assert_eq!(
        write_what_fits(archive.as_mut(), &plan, attempt),
        Err(partial.detail(Failure::interrupted().in_one_line()))
    );
}

#[tokio::test]
async fn a_deleted_file_never_keeps_a_backup_from_being_replaced_but_an_erased_topic_does() {
    let (profile, node) = laptop().await;
    let client = &node.client;
    let archives = profile.archives();
    let deleted = post_file(&profile, &node, "weir").await;
    post_file(&profile, &node, "heron").await;
    replace(&profile, &archives).await.expect("made");

    let gone = client.delete(family(), deleted.event.id()).await;
    gone.expect("deleted");
    let topic = client.topic(family()).await.expect("joined").id;
    let file = deleted.files[0].id;
    let removal = vec![(FileKey { topic, file }, FileChange::Remove)];
    profile
        .store()
        .change_files(removal)
        .await
        .expect("written");
    let made = replace(&profile, &archives).await.expect("it has ended");
    assert_eq!(made.files.expect("it has files").included.count, 1);

    client.leave(family()).await.expect("left");
    client.erase_topic(family()).await.expect("erased");
    assert_eq!(code(replace(&profile, &archives).await), Some(Code::Usage));
}

#[tokio::test]
async fn a_check_reads_a_backup_changes_nothing_and_fails_if_a_file_is_lacking() {
    let (profile, node) = laptop().await;
    let client = &node.client;
    let file = post_file(&profile, &node, "heron").await.files[0].id;
    let check = async |passphrase: &str| {
        let id = client.start_backup_check(FILE, passphrase).await?.id;
        let finished = async || client.operation_result(id).await.transpose();
        eventually("the check has finished", finished).await
    };
    let made = replace(&profile, &node.archives).await.expect("made");
    let Ok(OperationResult::BackupCheck { backup }) = check(PASSPHRASE).await else {
        panic!("the backup does not open");
    };
    assert_eq!((backup.posts, backup.files), (2, made.files));
    assert_eq!(profile.last_backup(), Some(made));
    assert_eq!(code(check("wrong").await), Some(Code::WrongPassphrase));

    let another = FakeProfile::default();
    profile.files().damage(file);
    let archives = profile.archives();
    replace(&profile, &archives).await.expect("made");
    let archive = archives
        .on(&another)
        .open(FILE, PASSPHRASE)
        .expect("it is there");
    let clock = another.clock.clone();
    let checked = super::check(
        Arc::new(another.clone()),
        archive,
        clock,
        &Progress::default(),
    )
    .await;
    assert_eq!(code(checked), Some(Code::Corrupt));
    assert_eq!(another.exists().await, Ok(false));
}

#[tokio::test]
async fn a_file_without_its_hash_fails_a_backup_and_a_restore() {
    let profile = stopped_laptop().await;
    add_file(&profile, 1, 10, &[complete(true)]).await;
    profile.set_fault(Some(Fault::GarbleFiles));
    let archives = profile.archives();
    let made = back_up(&profile, &archives, &Progress::default()).await;
    assert_eq!(code(made), Some(Code::Database));
    assert_eq!(archives.contents(FILE), None);

    let new = FakeProfile::default();
    new.set_fault(Some(Fault::GarbleFiles));
    let restored = restore(&new, &backup().await, Replace::Never).await;
    assert_eq!(code(restored), Some(Code::Corrupt));
    assert_eq!(new.exists().await, Ok(false));
}

#[tokio::test]
async fn a_backup_names_an_owner_key_that_is_elsewhere() {
    let (profile, node) = laptop().await;
    let missing = async || {
        let made = back_up(&profile, &profile.archives(), &Progress::default()).await;
        made.expect("made").missing_keys
    };
    assert_eq!(missing().await, []);
    let forgotten = node.client.forget_owner_key(family()).await;
    forgotten.expect("it is here");
    let topic = family();
    let key = KeyKind::Owner;
    assert_eq!(missing().await, [MissingKeyView { topic, key }]);
}

#[tokio::test]
async fn a_restore_does_not_return_to_a_topic_that_was_left() {
    let (profile, node) = laptop().await;
    node.client.leave(family()).await.expect("left");
    let made = back_up(&profile, &node.archives, &Progress::default()).await;
    made.expect("made");
    let new = FakeProfile::default();
    let restored = restore(&new, &node.archives, Replace::Never).await;
    assert!(restored.expect("restored").topics.is_empty());
    let new = new.start(&Hub::new(), &FakeLink::default()).await;
    let left = new.client.left_topics().await.expect("listed");
    assert!(left[0].has_owner_key, "{left:?}");
}

#[rstest]
#[case(Fault::Begin, Code::DiskFull)]
#[case(Fault::Snapshot, Code::DiskFull)]
#[case(Fault::Write, Code::DiskFull)]
#[case(Fault::ReadBack, Code::DiskFull)]
#[case(Fault::Garble, Code::Database)]
#[case(Fault::PublishArchive, Code::DiskFull)]
#[tokio::test]
async fn a_backup_that_fails_leaves_no_file(#[case] fault: Fault, #[case] expected: Code) {
    let (profile, node) = laptop().await;
    profile.set_fault(Some(fault));
    let made = back_up(&profile, &node.archives, &Progress::default()).await;
    assert_eq!(code(made), Some(expected));
    assert_eq!(node.archives.contents(FILE), None);
    assert_eq!(profile.last_backup(), None);
}

#[tokio::test]
async fn a_backup_needs_keys_an_open_vault_and_consent() {
    let empty = FakeProfile::default();
    let progress = Progress::default();
    let made = back_up(&empty, &empty.archives(), &progress).await;
    assert_eq!(code(made), Some(Code::NoIdentity));

    let (profile, node) = laptop().await;
    profile.vault.fail_loads(VaultFault::Locked);
    let made = back_up(&profile, &node.archives, &progress).await;
    assert_eq!(code(made), Some(Code::VaultLocked));

    profile.vault.heal();
    progress.cancel();
    let made = back_up(&profile, &node.archives, &progress).await;
    assert_eq!(code(made), Some(Code::Interrupted));
    assert_eq!(node.archives.contents(FILE), None);
}

#[rstest]
#[tokio::test]
async fn a_restore_that_fails_leaves_no_database_and_can_be_repeated(
    #[values(
        Fault::Extract,
        Fault::FinishSnapshot,
        Fault::OpenDatabase,
        Fault::ChooseVault,
        Fault::RecordKeys,
        Fault::PublishDatabase
    )]
    fault: Fault,
) {
    let archives = backup().await;
    let new = FakeProfile::default();
    new.set_fault(Some(fault));
    let failed = restore(&new, &archives, Replace::Never).await;
    assert_eq!(code(failed), Some(Code::DiskFull));
    assert!(!new.state().expect("read").has_database);

    new.set_fault(None);
    let restored = restore(&new, &archives, Replace::Never).await;
    assert_eq!(restored.expect("restored").topics, [family()]);
}

#[tokio::test]
async fn a_restore_replaces_only_what_it_may() {
    let archives = backup().await;
    let refused = async |profile: &FakeProfile, replace| {
        let identity = profile.vault.entry(SecretName::Identity);
        let result = restore(profile, &archives, replace).await;
        assert_eq!(code(result), Some(Code::ProfileExists));
        assert_eq!(profile.vault.entry(SecretName::Identity), identity);
    };
    let (used, _node) = laptop().await;
    refused(&used, Replace::Never).await;
    refused(&used, Replace::Unused).await;

    // The restore of another person's backup was interrupted here.
    let begun = FakeProfile::default();
    begun.set_fault(Some(Fault::PublishDatabase));
    let failed = restore(&begun, &backup().await, Replace::Never).await;
    assert_eq!(code(failed), Some(Code::DiskFull));
    begun.set_fault(None);
    refused(&begun, Replace::Never).await;

    let unused = FakeProfile::default();
    drop(unused.start(&Hub::new(), &FakeLink::default()).await);
    refused(&unused, Replace::Never).await;
    let restored = restore(&unused, &archives, Replace::Unused).await;
    let author = restored.expect("restored").author.pubkey;
    assert_eq!(unused.state().expect("read").author, Some(author));
}

#[tokio::test(start_paused = true)]
async fn a_backup_right_after_a_join_by_a_secret_has_the_keys_of_that_topic() {
    let profile = FakeProfile::default();
    let node = profile.start(&Hub::new(), &FakeLink::default()).await;
    let secret = "a".repeat(32);
    let joined = node.client.join_with_secret(&family(), &secret).await;
    joined.expect("joined");
    node.stop().await;
    let archives = profile.archives();
    let made = back_up(&profile, &archives, &Progress::default()).await;
    made.expect("backed up");

    let node = profile.start(&Hub::new(), &FakeLink::default()).await;
    node.client.post(family(), "hello").await.expect("posted");
    tokio::time::sleep(Duration::from_secs(600)).await;
    assert_eq!(node.client.unsaved_topics().await, Ok(Vec::new()));
}
