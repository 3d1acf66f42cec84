//! Tests of mirrors on a fake disk and shell, of their reports, and of going back to an earlier value.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex},
};

use async_trait::async_trait;
use kukuri_domain::{EntryKey, EntryValue, UnixMs};

use super::*;
use crate::{
    Failure,
    client::{Attempt, Earlier, FolderArchive, Mirror, MirrorPlan, MirrorSite, Trusted},
    engine::lock,
    use_cases::values::mirror_reports::report_key,
    views::{EntryView, MirrorReport, MirrorState},
};

const PATIENCE: Duration = Duration::from_secs(30);

/// An archive is a text here. A command fails or hangs if that text names it.
#[derive(Clone, Default)]
struct FakeSite(Arc<Mutex<Disk>>);

#[derive(Default)]
struct Disk {
    folders: BTreeMap<EventId, String>,
    link: Option<EventId>,
    good: Option<EventId>,
    /// Each command that has run, with the text behind the link.
    log: Vec<String>,
}

impl FakeSite {
    fn text(&self) -> String {
        let disk = lock(&self.0);
        disk.link
            .map(|it| disk.folders[&it].clone())
            .unwrap_or_default()
    }

    fn take_log(&self) -> Vec<String> {
        std::mem::take(&mut lock(&self.0).log)
    }

    async fn start(&self) -> Mirror<Self> {
        let plan = MirrorPlan {
            key: key(),
            trusted: vec![Trusted::Admins],
            check: Some("check".to_owned()),
            reload: Some("reload".to_owned()),
        };
        Mirror::start(self.clone(), plan).await.expect("started")
    }
}

#[async_trait]
impl MirrorSite for FakeSite {
    async fn find_live(&self) -> Option<EventId> {
        lock(&self.0).good
    }

    async fn unpack(
        &self,
        revision: EventId,
        archive: FolderArchive,
        host: Option<String>,
    ) -> Result<(), Failure> {
        assert_eq!(host.as_deref(), Some("pi"));
        let text = match archive {
            FolderArchive::Bytes(bytes) => String::from_utf8(bytes).expect("a text"),
            FolderArchive::File(_) => "a file".to_owned(),
        };
        lock(&self.0).folders.insert(revision, text);
        Ok(())
    }

    async fn switch_to(&self, revision: EventId) -> Result<(), Failure> {
        lock(&self.0).link = Some(revision);
        Ok(())
    }

    async fn mark_good(&self, revision: EventId) -> Result<(), Failure> {
        lock(&self.0).good = Some(revision);
        Ok(())
    }

    async fn switch_back(&self) -> Result<bool, Failure> {
        let mut disk = lock(&self.0);
        let good = disk.good;
        Ok(std::mem::replace(&mut disk.link, good) != good)
    }

    async fn run(&self, command: &str) -> Result<(), String> {
        let text = self.text();
        lock(&self.0).log.push(format!("{command}: {text}"));
        if text == format!("{command} hangs") {
            std::future::pending::<()>().await;
        }
        if text == format!("{command} fails") {
            return Err("first line\nsecond line".to_owned());
        }
        Ok(())
    }
}

fn key() -> EntryKey {
    "site".parse().expect("a key")
}

fn family() -> TopicRef {
    name(FAMILY).into()
}

async fn push(writer: &Device, text: Option<&'static str>) -> EntryView {
    let write = EntryWrite::new(key(), text.map(|it| EntryValue::Text(it.into())));
    let written = writer.client.write_entries(family(), vec![write]).await;
    settle().await;
    written.expect("written").remove(0)
}

async fn push_file(writer: &Device) -> EntryView {
    writer
        .profile
        .files()
        .add_user_file("/site.tar", vec![7; 100_000]);
    let writing = writer
        .client
        .write_file_entry(family(), key(), "/site.tar", None, None);
    writing.await.expect("written")
}

async fn states(reader: &Device) -> Vec<(MirrorState, Option<String>)> {
    let view = reader.client.mirrors(family(), key()).await.expect("read");
    Vec::from_iter(
        view.mirrors
            .into_iter()
            .map(|it| (it.state, it.report.error)),
    )
}

/// The owner, and two other members.
async fn fleet(hub: &Hub) -> [Device; 3] {
    let desk = Device::new(hub, "desk", None).await;
    let pi = Device::new(hub, "pi", Some(&desk)).await;
    let other = Device::new(hub, "other", Some(&desk)).await;
    desk.found_family(&[&pi, &other]).await;
    [desk, pi, other]
}

/// Lets a mirror follow while `story` runs.
async fn following(mirror: &mut Mirror<FakeSite>, pi: &Device, story: impl Future<Output = ()>) {
    let topic = family();
    tokio::select! {
        biased;
        ended = Box::pin(mirror.follow(&pi.client, &topic, |_| {})) => panic!("it has ended: {ended:?}"),
        () = Box::pin(story) => {}
    }
}

#[tokio::test(start_paused = true)]
async fn a_mirror_keeps_the_last_good_revision_and_goes_on() {
    let [desk, pi, other] = fleet(&Hub::new()).await;
    let site = FakeSite::default();
    let story = async {
        push(&desk, Some("one")).await;
        assert_eq!(site.take_log(), ["check: one", "reload: one"]);
        assert_eq!(states(&desk).await, [(MirrorState::Current, None)]);
        let reloads = ["check: reload fails", "reload: reload fails", "reload: one"];
        for (writer, text, log, error) in [
            (
                &desk,
                Some("check fails"),
                &["check: check fails"][..],
                "the check failed: first line",
            ),
            (
                &desk,
                Some("reload fails"),
                &reloads,
                "the reload failed: first line",
            ),
            (&other, Some("evil"), &[], "whom you do not trust"),
            (&desk, None, &[], "site was deleted or has expired"),
        ] {
            push(writer, text).await;
            sleep(Duration::from_secs(200)).await;
            assert_eq!(site.take_log(), log);
            assert_eq!(site.text(), "one");
            let (state, said) = states(&desk).await.remove(0);
            assert_eq!(state, MirrorState::Refused);
            assert!(
                said.as_ref().is_some_and(|it| it.ends_with(error)),
                "{said:?}"
            );
        }
        push_file(&desk).await;
        let view = desk
            .client
            .wait_for_mirrors(&family(), &key(), PATIENCE)
            .await;
        assert_eq!(view.expect("read").count(MirrorState::Current), 1);
        assert_eq!(site.text(), "a file");
    };
    following(&mut site.start().await, &pi, story).await;
}

#[tokio::test(start_paused = true)]
async fn a_start_switches_back_at_once_and_retries_a_refusal_only_after_a_minute() {
    let [desk, pi, _other] = fleet(&Hub::new()).await;
    let site = FakeSite::default();
    let story = async {
        push(&desk, Some("one")).await;
        push(&desk, Some("check hangs")).await;
    };
    following(&mut site.start().await, &pi, story).await;
    assert_eq!(site.text(), "check hangs");
    site.take_log();
    let mut mirror = site.start().await;
    assert_eq!((site.text(), site.take_log()), ("one".into(), vec![]));
    for _ in 0..2 {
        mirror.recover().await.expect("reloaded");
    }
    assert_eq!(site.take_log(), ["reload: one"]);

    push(&desk, Some("check fails")).await;
    let attempt = mirror.apply(&pi.client, &family(), PATIENCE).await;
    assert!(matches!(attempt, Ok(Attempt::Refused(..))), "{attempt:?}");
    site.take_log();
    let story = async {
        sleep(Duration::from_secs(59)).await;
        assert_eq!(site.take_log(), [""; 0]);
        sleep(Duration::from_secs(200)).await;
        assert_eq!(site.take_log(), ["check: check fails"]);
    };
    following(&mut site.start().await, &pi, story).await;
}

#[tokio::test(start_paused = true)]
async fn a_machine_that_lacks_the_archive_is_behind_until_it_comes() {
    let hub = Hub::new();
    let [desk, pi, other] = fleet(&hub).await;
    // The write reaches the machine through a member who has no room for its file.
    other.profile.files().set_room(Some(0));
    pi.connect(&hub, &[&desk], false).await;
    let site = FakeSite::default();
    let story = async {
        push_file(&desk).await;
        settle().await;
        assert_eq!(states(&other).await, [(MirrorState::Behind, None)]);
        pi.connect(&hub, &[&desk], true).await;
        sleep(Duration::from_secs(120)).await;
        assert_eq!(states(&desk).await, [(MirrorState::Current, None)]);
    };
    following(&mut site.start().await, &pi, story).await;
}

#[tokio::test(start_paused = true)]
async fn only_a_members_own_report_counts() {
    let [desk, pi, other] = fleet(&Hub::new()).await;
    push(&desk, Some("one")).await;
    let mut mirror = FakeSite::default().start().await;
    mirror
        .apply(&pi.client, &family(), PATIENCE)
        .await
        .expect("applied");
    let revision = Some(push(&desk, Some("two")).await.revision);
    let forged = MirrorReport {
        live: revision,
        tried: revision,
        error: None,
    };
    let value = EntryValue::new(serde_json::to_vec(&forged).expect("JSON")).expect("small");
    let writes = [&pi, &desk].map(|it| {
        let key = report_key(&key(), it.client.author()).expect("short");
        EntryWrite::new(key, Some(value.clone()))
    });
    let node = other.client.downgrade().0.upgrade().expect("it runs");
    node.write_any_entries(&family(), writes.into())
        .await
        .expect("written");
    settle().await;
    assert_eq!(states(&desk).await, [(MirrorState::Silent, None)]);
    let removed = desk
        .client
        .remove_member(family(), pi.client.author(), None);
    removed.await.expect("removed");
    assert_eq!(states(&desk).await, []);
}

#[tokio::test(start_paused = true)]
async fn a_revert_by_time_takes_only_an_own_value_and_says_what_was_erased() {
    let [desk, _pi, other] = fleet(&Hub::new()).await;
    let revert = async |to| {
        let reverted = desk
            .client
            .revert_entry(&family(), &key(), to, PATIENCE)
            .await;
        reverted
            .map(|(_, new)| new.value)
            .map_err(|failure| failure.code)
    };
    let one = push(&desk, Some("one")).await;
    let evil = push(&other, Some("evil")).await;
    push(&other, None).await;
    let two = push(&other, Some("two")).await;
    let just_after = |write: &EntryView| Earlier::At(UnixMs(write.written_at.0 + 1));
    assert_eq!(revert(just_after(&one)).await, Ok(Some("one".into())));
    assert_eq!(revert(just_after(&two)).await, Err(Code::Refused));
    assert_eq!(
        revert(Earlier::Revision(two.revision.into())).await,
        Ok(Some("two".into()))
    );
    for gone in [
        Earlier::Revision(evil.revision.into()),
        Earlier::At(UnixMs(1)),
    ] {
        assert_eq!(revert(gone).await, Err(Code::NoEntry));
    }
}
