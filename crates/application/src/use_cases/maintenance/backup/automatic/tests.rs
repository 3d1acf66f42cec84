//! Tests of the daily automatic backups, on fake ports and a paused clock.
//!
//! They cover when a backup is made, which archives and files stay, and a wrong clock or an absent or full disk.

use std::time::Duration;

use kukuri_domain::{FileId, TopicName};
use rstest::rstest;
use tokio::time::sleep;

use super::*;
use crate::{
    client::{FileForm, ReadQuery},
    ports::{FileChange, FileIndex as _, FileStore as _},
    testing::{
        clock::TokioClock,
        contract_profile::check_backup_folders,
        network::Hub,
        pairing::FakeLink,
        profile::{BACKUP_DISK, BACKUP_PASSPHRASE, FakeNode, FakeProfile, Fault},
    },
    use_cases::{
        account::erase_profile::erase,
        maintenance::backup::{Archives as _, Replace, Restore, daily_archives::ARCHIVES_KEPT},
    },
    views::{Loss, PostView},
};

const MINUTE: Duration = Duration::from_secs(60);
const HOUR: Duration = Duration::from_secs(60 * 60);
const YEAR_MS: i64 = 365 * DAY_MS as i64;

fn name(text: &str) -> TopicName {
    text.parse().expect("a name")
}

async fn start(profile: &FakeProfile) -> FakeNode {
    profile.start(&Hub::new(), &FakeLink::default()).await
}

/// The owner of #family, a minute after she has switched automatic backups on.
async fn laptop() -> (FakeProfile, FakeNode) {
    laptop_with(&new_clock()).await
}

fn new_clock() -> TokioClock {
    TokioClock::new(UnixMs(1_795_252_400_000))
}

async fn laptop_with(clock: &TokioClock) -> (FakeProfile, FakeNode) {
    let profile = FakeProfile::with_clock(Arc::new(clock.clone()));
    let node = start(&profile).await;
    let founded = node.client.create_private(name("family")).await;
    founded.expect("founded");
    profile.switch_on_backups(&node.client).await;
    sleep(MINUTE).await;
    (profile, node)
}

/// Lets a machine sleep for some days, and its node run for a minute.
async fn run_after(profile: &FakeProfile, days: u32) {
    sleep(HOUR * 24 * days - MINUTE).await;
    let node = start(profile).await;
    sleep(MINUTE).await;
    node.stop().await;
}

async fn post_file(profile: &FakeProfile, node: &FakeNode, text: &str) -> (PostView, FileId) {
    let path = format!("/{text}.txt");
    profile.files().add_user_file(&path, text.to_owned());
    let files = vec![FileForm::new(path)];
    let posted = node.client.publish(name("family"), text, None, files).await;
    let post = posted.expect("posted");
    let file = post.files[0].id;
    (post, file)
}

/// Makes today's backup again, as a new key would.
async fn back_up_again(profile: &FakeProfile, node: &FakeNode) {
    profile.switch_on_backups(&node.client).await;
    sleep(MINUTE).await;
}

async fn restored(profile: &FakeProfile) -> (FakeProfile, Vec<TopicName>) {
    let new = FakeProfile::with_clock(profile.clock.clone());
    let archive = profile.newest_auto_backup(&new).expect("there is one");
    let into = Arc::new(new.clone());
    let clock = new.clock.clone();
    let progress = Progress::default();
    let restore = Restore::open(into, Replace::Never, archive, clock, &progress).await;
    let finished = restore.expect("opened").finish(&[], Loss::default()).await;
    (new, finished.expect("restored").topics)
}

async fn evict(profile: &FakeProfile, file: FileId) {
    let records = profile.store().all_file_records(None).await.expect("read");
    let evict = vec![(records[0].key, FileChange::Evict)];
    profile.store().change_files(evict).await.expect("written");
    profile.files().remove(file).await.expect("removed");
}

fn view(profile: &FakeProfile) -> AutoBackupView {
    let view = profile.auto_backups().view().expect("read");
    view.expect("they are on")
}

#[test]
fn the_fake_keeps_the_contract() {
    let profile = FakeProfile::default();
    let open = |archive: &str, passphrase: &str| {
        let archive = archive.rsplit('/').next().expect("a name");
        profile.disk_archives(&profile).open(archive, passphrase)
    };
    check_backup_folders(&profile, BACKUP_DISK, open);
}

#[tokio::test(start_paused = true)]
async fn a_new_key_is_in_the_backup_within_a_minute_and_a_post_waits_for_the_next_day() {
    let (profile, node) = laptop().await;
    let first = view(&profile).made_at.expect("it was made");
    let posted = node.client.post(name("family"), "hello").await;
    posted.expect("posted");
    let invited = node.client.invite(name("family"), true, None).await;
    invited.expect("invited");
    sleep(MINUTE).await;
    assert_eq!(view(&profile).made_at, Some(first));

    let founded = node.client.create_private(name("club")).await;
    founded.expect("founded");
    sleep(MINUTE).await;
    assert_eq!(profile.auto_backup_names().len(), 1);
    let (new, topics) = restored(&profile).await;
    assert_eq!(topics, [name("club"), name("family")]);
    assert_eq!(new.auto_backups().view(), Ok(None));
    assert_eq!(new.vault.entry(SecretName::Backup), None);

    sleep(HOUR * 24).await;
    assert_eq!(profile.auto_backup_names().len(), 2);
}

#[tokio::test(start_paused = true)]
async fn a_member_who_is_let_in_late_gets_a_backup_with_her_place() {
    let hub = Hub::new();
    let link = FakeLink::default();
    let mika = FakeProfile::default();
    let node = mika.start(&hub, &link).await;
    let founded = node.client.create_private(name("family")).await;
    founded.expect("founded");
    let ticket = node.client.invite(name("family"), true, None).await;
    let ticket = ticket.expect("invited").ticket;
    node.stop().await;

    let ken = FakeProfile::with_clock(mika.clock.clone());
    let node = ken.start(&hub, &link).await;
    ken.switch_on_backups(&node.client).await;
    node.client.accept(&ticket).await.expect("accepted");
    sleep(MINUTE).await;
    assert!(restored(&ken).await.1.is_empty());
    let _mika = mika.start(&hub, &link).await;
    sleep(MINUTE * 10).await;
    assert_eq!(restored(&ken).await.1, [name("family")]);
}

#[tokio::test(start_paused = true)]
async fn a_short_passphrase_is_taken_only_if_it_opens_the_backups_in_the_folder() {
    let (profile, node) = laptop().await;
    let refused = node.client.start_auto_backups(BACKUP_DISK, "short").await;
    assert_eq!(refused.err().map(|it| it.code), Some(Code::Usage));
    node.stop().await;

    // An earlier version has made a backup under the short passphrase.
    let backups = profile.auto_backups();
    let short = || Ok((Zeroizing::new(b"short".to_vec()), None));
    let long = || Ok((Zeroizing::new(b"another long passphrase".to_vec()), None));
    let mut earlier = backups.switch_on(BACKUP_DISK, long).await.expect("on");
    earlier.key = backups.folders.derive_key(b"short", None).expect("derived");
    let made = backups.make(&earlier, &Progress::default()).await;
    made.expect("made");
    let again = backups.switch_on(BACKUP_DISK, short).await.expect("on");
    assert_eq!(again.settings.folder, earlier.settings.folder);

    // The same goes for a refusal of the caller, as of a file that is not text.
    for (text, is_taken) in [("short", true), ("a third long passphrase", false)] {
        let bytes = Zeroizing::new(text.as_bytes().to_vec());
        let unfit = move || Ok((bytes, Some(Failure::closed())));
        let switched = backups.switch_on(BACKUP_DISK, unfit).await;
        assert_eq!(switched.err(), (!is_taken).then(Failure::closed), "{text}");
    }
}

#[tokio::test(start_paused = true)]
async fn the_seven_newest_stay() {
    let (profile, node) = laptop().await;
    node.stop().await;
    let mut made = Vec::from_iter(profile.auto_backup_names());
    for _ in 0..8 {
        run_after(&profile, 1).await;
        made.push(archive_name(profile.clock.now().unix));
    }
    assert_eq!(Vec::from_iter(profile.auto_backup_names()), made[2..]);
}

#[tokio::test(start_paused = true)]
async fn a_deleted_file_is_not_restored_and_goes_after_30_days() {
    let (profile, node) = laptop().await;
    let (_, stays) = post_file(&profile, &node, "heron").await;
    let (post, deleted) = post_file(&profile, &node, "weir").await;
    back_up_again(&profile, &node).await;
    let gone = node.client.delete(name("family"), post.event.id()).await;
    gone.expect("deleted");
    back_up_again(&profile, &node).await;
    node.stop().await;
    assert_eq!(profile.sealed_file_counts(), (2, 2));
    let (new, _) = restored(&profile).await;
    assert!(new.open_file(stays).is_some() && new.open_file(deleted).is_none());

    run_after(&profile, 29).await;
    assert_eq!(profile.sealed_file_counts(), (2, 2));
    run_after(&profile, 2).await;
    assert_eq!(profile.sealed_file_counts(), (1, 2));
}

#[tokio::test(start_paused = true)]
async fn a_backup_under_a_clock_that_is_ahead_silences_no_warning_and_displaces_no_later_one() {
    let clock = new_clock();
    let (profile, node) = laptop_with(&clock).await;
    node.stop().await;
    clock.set_ahead_ms(YEAR_MS);
    run_after(&profile, 1).await;
    let ahead = archive_name(profile.clock.now().unix);
    clock.set_ahead_ms(0);
    assert_eq!(view(&profile).overdue_days, None);
    sleep(HOUR * 24 * 7).await;
    assert_eq!(view(&profile).overdue_days, Some(8));

    let mut expected = BTreeSet::from([ahead]);
    for _ in 0..ARCHIVES_KEPT {
        run_after(&profile, 1).await;
        expected.insert(archive_name(profile.clock.now().unix));
    }
    assert_eq!(profile.auto_backup_names(), expected);
    assert_eq!(view(&profile).warning(), None);
}

#[tokio::test(start_paused = true)]
async fn a_clock_that_is_ahead_removes_no_sealed_file() {
    let clock = new_clock();
    let (profile, node) = laptop_with(&clock).await;
    let (post, _) = post_file(&profile, &node, "weir").await;
    back_up_again(&profile, &node).await;
    let gone = node.client.delete(name("family"), post.event.id()).await;
    gone.expect("deleted");
    back_up_again(&profile, &node).await;
    node.stop().await;

    clock.set_ahead_ms(YEAR_MS);
    run_after(&profile, 1).await;
    assert_eq!(profile.sealed_file_counts(), (1, 1));
    // A jump of the clock is believed only at the next day's backup, which then removes the file.
    run_after(&profile, 1).await;
    assert_eq!(profile.sealed_file_counts(), (0, 1));
}

#[tokio::test(start_paused = true)]
async fn an_evicted_file_stays_and_comes_back() {
    let (profile, node) = laptop().await;
    let (_, file) = post_file(&profile, &node, "heron").await;
    back_up_again(&profile, &node).await;
    node.stop().await;
    evict(&profile, file).await;
    run_after(&profile, 1).await;
    run_after(&profile, 31).await;

    let (new, _) = restored(&profile).await;
    assert!(new.open_file(file).is_some());
    let records = new.file_records().await.expect("read");
    assert!(records[0].is_whole());
    let node = start(&new).await;
    let read = node.client.read(ReadQuery::newest(name("family"), 9)).await;
    assert_eq!(read.expect("read").posts.len(), 1);
}

#[tokio::test(start_paused = true)]
async fn an_unmounted_disk_is_a_warning_until_it_is_back() {
    let (profile, node) = laptop().await;
    node.stop().await;
    profile.mount_backup_disk(false);
    run_after(&profile, 6).await;
    let warned = view(&profile);
    assert!(warned.failure.is_some() && warned.overdue_days.is_none());
    run_after(&profile, 1).await;
    assert_eq!(view(&profile).overdue_days, Some(7));

    let _node = start(&profile).await;
    sleep(MINUTE).await;
    profile.mount_backup_disk(true);
    sleep(MINUTE * 6).await;
    assert_eq!(view(&profile).warning(), None);
}

#[tokio::test(start_paused = true)]
async fn files_that_do_not_fit_leave_a_backup_of_the_keys_and_are_tried_again() {
    let (profile, node) = laptop().await;
    let (_, file) = post_file(&profile, &node, "heron").await;
    profile.set_fault(Some(Fault::WriteFile));
    back_up_again(&profile, &node).await;
    let failed = view(&profile);
    assert!(failed.made_at.is_some() && !failed.is_complete && failed.failure.is_some());
    let (new, topics) = restored(&profile).await;
    assert!(topics == [name("family")] && new.open_file(file).is_none());

    profile.set_fault(None);
    sleep(HOUR + MINUTE).await;
    assert_eq!(view(&profile).warning(), None);
    assert!(restored(&profile).await.0.open_file(file).is_some());
}

#[tokio::test(start_paused = true)]
async fn no_backup_is_sealed_with_a_key_that_the_passphrase_does_not_give() {
    let (profile, node) = laptop().await;
    node.stop().await;
    let vault = &profile.vault;
    let name = SecretName::Backup;
    let key = vault.entry(name).expect("it is there");
    let replaced = vault.replace(name, key, SecretBytes::new([1; 32])).await;
    replaced.expect("replaced");
    run_after(&profile, 1).await;
    assert_eq!(profile.auto_backup_names().len(), 1);
    assert!(view(&profile).failure.is_some());
}

#[tokio::test(start_paused = true)]
async fn switching_off_or_erasing_removes_the_key_and_keeps_the_backups() {
    let (profile, node) = laptop().await;
    let short = node.client.start_auto_backups(BACKUP_DISK, "short").await;
    assert_eq!(short.expect_err("refused").code, Code::Usage);
    let elsewhere = node.client.start_auto_backups("/mnt", BACKUP_PASSPHRASE);
    assert_eq!(elsewhere.await.expect_err("refused").code, Code::NotFound);
    assert!(view(&profile).is_complete);

    node.client.stop_auto_backups().await.expect("off");
    assert_eq!(node.client.auto_backups().await, Ok(None));
    assert_eq!(profile.vault.entry(SecretName::Backup), None);
    let founded = node.client.create_private(name("club")).await;
    founded.expect("founded");
    sleep(MINUTE).await;
    assert_eq!(restored(&profile).await.1, [name("family")]);

    back_up_again(&profile, &node).await;
    node.stop().await;
    erase(&profile).await.expect("erased");
    assert!(profile.vault.is_empty());
    assert_eq!(restored(&profile).await.1.len(), 2);
}

#[rstest]
#[case::the_same_passphrase(BACKUP_PASSPHRASE, None)]
#[case::another_passphrase("a new passphrase", Some("/media/usb/kukuri-1"))]
#[tokio::test(start_paused = true)]
async fn switching_off_and_on_loses_no_evicted_file(
    #[case] passphrase: &str,
    #[case] earlier_folder: Option<&str>,
) {
    let (profile, node) = laptop().await;
    let (_, file) = post_file(&profile, &node, "heron").await;
    back_up_again(&profile, &node).await;
    evict(&profile, file).await;
    node.client.stop_auto_backups().await.expect("off");
    let on = node
        .client
        .start_auto_backups(BACKUP_DISK, passphrase)
        .await;
    assert_eq!(on.expect("on").earlier_folder.as_deref(), earlier_folder);
    node.stop().await;
    for days in [1, 1, 1, 1, 1, 1, 1, 1, 25, 1] {
        run_after(&profile, days).await;
    }
    assert_eq!(view(&profile).warning(), None);
    assert!(restored(&profile).await.0.open_file(file).is_some());
    assert_eq!(profile.sealed_file_counts(), (1, 1));
}

#[tokio::test(start_paused = true)]
async fn a_damaged_sealed_file_is_written_again() {
    let (profile, node) = laptop().await;
    let (_, file) = post_file(&profile, &node, "heron").await;
    back_up_again(&profile, &node).await;
    profile.damage_sealed_files(Vec::clear);
    sleep(HOUR * 24).await;
    assert!(restored(&profile).await.0.open_file(file).is_some());

    // Damage that keeps a file's length is found only by the first backup after switching on, which reads all files.
    profile.damage_sealed_files(|packed| packed[41] ^= 1);
    back_up_again(&profile, &node).await;
    assert!(restored(&profile).await.0.open_file(file).is_some());
    assert_eq!(profile.sealed_file_counts(), (1, 3));
}

#[tokio::test(start_paused = true)]
async fn a_full_disk_gives_up_its_oldest_archive_and_never_its_last() {
    let (profile, node) = laptop().await;
    node.stop().await;
    profile.fill_backup_disk(Some(0));
    let first = profile.auto_backup_names();
    run_after(&profile, 1).await;
    assert_eq!(profile.auto_backup_names(), first);
    assert!(view(&profile).failure.is_some());

    profile.fill_backup_disk(None);
    run_after(&profile, 1).await;
    run_after(&profile, 1).await;
    profile.fill_backup_disk(Some(0));
    let mut expected = profile.auto_backup_names();
    run_after(&profile, 1).await;
    expected.pop_first();
    expected.insert(archive_name(profile.clock.now().unix));
    assert_eq!(profile.auto_backup_names(), expected);
    assert_eq!(view(&profile).warning(), None);
}

#[tokio::test(start_paused = true)]
async fn a_file_that_cannot_fit_costs_no_archive_and_holds_up_no_other_file() {
    let (profile, node) = laptop().await;
    sleep(HOUR * 48).await;
    let (_, large) = post_file(&profile, &node, &"a".repeat(200)).await;
    let (_, small) = post_file(&profile, &node, "heron").await;
    profile.fill_backup_disk(Some(100));
    back_up_again(&profile, &node).await;
    assert!(profile.has_sealed_file(small) && !profile.has_sealed_file(large));
    assert_eq!(profile.auto_backup_names().len(), 3);
    let failure = view(&profile).failure.expect("a file is missing");
    assert!(failure.en.contains("lack files: 1"), "{}", failure.en);
}

#[tokio::test(start_paused = true)]
async fn keys_that_no_backup_has_are_warned_of_until_the_user_declines() {
    let (profile, node) = laptop().await;
    let client = &node.client;
    client.stop_auto_backups().await.expect("off");
    assert_eq!(client.unsaved_topics().await, Ok(Vec::new()));
    client.create_private(name("club")).await.expect("founded");
    assert_eq!(client.unsaved_topics().await, Ok(vec![name("club")]));

    // A restored device has made no backup.
    let (new, _) = restored(&profile).await;
    assert_eq!(
        new.auto_backups().list_unsaved().await,
        Ok(vec![name("family")])
    );
    assert_eq!(new.auto_backups().has_all_keys().await, Ok(Some(false)));

    client.decline_backups().await.expect("recorded");
    assert_eq!(client.unsaved_topics().await, Ok(Vec::new()));
    assert_eq!(profile.auto_backups().has_all_keys().await, Ok(None));
    back_up_again(&profile, &node).await;
    assert_eq!(profile.auto_backups().has_all_keys().await, Ok(Some(true)));
}
