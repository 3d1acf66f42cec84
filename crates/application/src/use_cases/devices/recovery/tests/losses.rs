//! Tests of removing a lost device, and of the checklist that follows.
//!
//! Removing a *full* device, which has all member keys, ends the sync between the others until they are paired again.
//! Removing a *limited* one does so only if it was stolen.

use std::sync::Arc;

use super::*;
use crate::{
    testing::profile::FakeArchives,
    use_cases::maintenance::backup::{Archives as _, Restore, make},
    views::Cure,
};

const FILE: &str = "kukuri.backup";
const PASSPHRASE: &str = "correct horse battery";

pub(super) const STOLEN: Loss = Loss {
    is_wiped: false,
    had_owner_keys: false,
};

pub(super) const WIPED: Loss = Loss {
    is_wiped: true,
    had_owner_keys: false,
};

impl Device {
    pub(super) async fn back_up(&self) -> FakeArchives {
        let archives = self.profile.archives();
        let profile = self.profile.clone();
        let archive = archives.create(FILE, PASSPHRASE).expect("created");
        let clock = profile.clock.clone();
        let progress = Progress::default();
        make(
            Arc::new(profile),
            archive,
            Default::default(),
            clock,
            &progress,
        )
        .await
        .expect("made");
        archives
    }

    /// Restores a backup of this device on a new one, and reports this one as lost.
    pub(super) async fn replace(&self, archives: &FakeArchives) -> Self {
        self.replace_after(archives, STOLEN).await
    }

    pub(super) async fn replace_after(&self, archives: &FakeArchives, loss: Loss) -> Self {
        let profile = self.restore_after(archives, Some(self.peer()), loss).await;
        Self::start(profile, &self.hub, &self.link).await
    }

    pub(super) async fn restore(
        &self,
        archives: &FakeArchives,
        lost_peer: Option<PeerId>,
    ) -> FakeProfile {
        self.restore_after(archives, lost_peer, STOLEN).await
    }

    async fn restore_after(
        &self,
        archives: &FakeArchives,
        lost_peer: Option<PeerId>,
        loss: Loss,
    ) -> FakeProfile {
        let profile = self.new_profile();
        let archive = archives
            .on(&profile)
            .open(FILE, PASSPHRASE)
            .expect("opened");
        let files = Arc::new(profile.clone());
        let clock = profile.clock.clone();
        let progress = Progress::default();
        let restore = Restore::open(files, Replace::Never, archive, clock, &progress).await;
        let restore = restore.expect("staged");
        let mut lost = restore.devices().await.expect("read");
        lost.retain(|device| Some(device.peer_id) == lost_peer);
        restore.finish(&lost, loss).await.expect("restored");
        profile
    }

    /// Stops the node, and returns its profile.
    pub(super) fn stop(self) -> FakeProfile {
        self.profile
    }

    async fn wait_for_cures(&self, expected: &[(&str, Cure)]) {
        let matches = |own: &OwnDevicesView| {
            let lines = own.checklist.lines.iter();
            lines
                .map(|line| (line.topic.as_str(), line.cure))
                .eq(expected.iter().copied())
        };
        self.wait_for_list(&format!("the checklist says {expected:?}"), matches)
            .await;
    }
}

#[tokio::test(start_paused = true)]
async fn removing_a_wiped_limited_device_keeps_the_sync_and_is_shut_out_once_heard() {
    let laptop = Device::first().await;
    let bob = laptop.neighbour().await;
    laptop.invite(&bob, "family").await;
    let phone = laptop.paired(DeviceKind::Full).await;
    let server = laptop.paired(DeviceKind::Limited).await;
    let device = laptop.view_of(&server).await.expect("listed").device;
    for own in [&laptop, &phone, &server] {
        own.set_connected(&bob, false);
    }

    let removed = laptop
        .client
        .remove_device(server.peer(), WIPED)
        .await
        .expect("removed");
    assert_eq!(removed.topics, ["club", "family"].map(name));
    assert!(removed.kept.is_empty() && removed.has_key_of.is_empty() && !removed.is_closed);
    laptop
        .wait_for_cures(&[("family", Cure::KeepRunning)])
        .await;
    laptop.set_connected(&bob, true);
    sleep(CATCH_UP_WITHIN).await;
    laptop.wait_for_cures(&[("family", Cure::ShutOut)]).await;
    assert!(!laptop.list().await.checklist.is_open());

    phone
        .client
        .create_private(name("work"))
        .await
        .expect("founded");
    laptop.wait_for_standing("work", Standing::In).await;
    assert_eq!(phone.view_of(&server).await, None);
    for host in [&laptop, &phone] {
        let again = host.client.add_device(device, server.peer()).await;
        assert_eq!(again.err().map(|failure| failure.code), Some(Code::Refused));
    }
    server
        .wait_for_list("the server knows", |own| own.is_removed)
        .await;
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn removing_a_full_device_closes_the_sync_until_the_others_pair_again(
    #[values(STOLEN, WIPED)] loss: Loss,
) {
    let laptop = Device::first().await;
    let phone = laptop.paired(DeviceKind::Full).await;
    let server = laptop.paired(DeviceKind::Limited).await;
    // The phone shares a draft, as releases up to 0.4.0 do.
    let family = phone.client.topic(name("family")).await.expect("joined").id;
    let key = format!("topic-draft/{family}").parse().expect("a key");
    let value = kukuri_domain::EntryValue::new("a draft".into()).expect("a value");
    let writes = vec![crate::engine::EntryWrite::new(key, Some(value))];
    let devices = kukuri_domain::TopicName::of_devices();
    let written = phone.client.write_entries(devices, writes).await;
    written.expect("written");
    let muted = phone
        .client
        .set_topic_preferences(name("family"), Some(true), None);
    muted.await.expect("muted");
    let is_muted = async |device: &Device| {
        let all = device.client.topic_preferences().await.expect("read");
        all.iter().any(|it| it.is_muted).then_some(())
    };
    eventually("the mute has arrived", async || is_muted(&laptop).await).await;
    let draft = async |device: &Device| {
        device
            .client
            .draft(name("family"), None)
            .await
            .expect("read")
    };
    eventually("the draft has arrived", async || draft(&laptop).await).await;

    laptop.remove(&phone, loss).await;
    server
        .wait_for_list("the server closes too", |own| own.is_closed)
        .await;
    laptop
        .client
        .create_private(name("work"))
        .await
        .expect("founded");
    server.client.join(name("music")).await.expect("joined");
    sleep(OUTAGE).await;
    let own = laptop.list().await;
    assert!(own.is_closed && own.can_add);
    assert_eq!(own.checklist.unpaired, [server.peer()]);
    assert_eq!(
        laptop.others().await,
        [(server.peer(), ["club", "family"].map(name).into())]
    );
    assert!(!laptop.state().await.topics.contains(&name("music")));
    assert_eq!(draft(&laptop).await.as_deref(), Some("a draft"));
    let cure = if loss.is_wiped {
        Cure::KeepRunning
    } else {
        Cure::ReturnAsOwner
    };
    laptop
        .wait_for_cures(&[("club", cure), ("family", cure)])
        .await;

    let server = laptop
        .pair_profile(server.stop(), DeviceKind::Limited)
        .await;
    let server = server.expect("paired again");
    server.wait_for_standing("work", Standing::In).await;
    laptop.wait_for(&server.state().await).await;
    let own = laptop.list().await;
    assert!(!own.is_closed && own.checklist.unpaired.is_empty());
    assert!(!server.list().await.is_closed);
    assert_eq!(phone.standing("work").await, None);
    let tablet = laptop.paired(DeviceKind::Limited).await;
    eventually("the new topic has the mute", async || {
        is_muted(&tablet).await
    })
    .await;
    assert_eq!(draft(&tablet).await, None);
    assert_eq!(draft(&laptop).await.as_deref(), Some("a draft"));
}

#[tokio::test(start_paused = true)]
async fn a_limited_device_that_removes_another_stops_following_it() {
    let laptop = Device::first().await;
    let phone = laptop.paired(DeviceKind::Limited).await;

    let removed = phone
        .client
        .remove_device(laptop.peer(), WIPED)
        .await
        .expect("removed");
    assert!(removed.is_closed && removed.topics.is_empty());
    assert_eq!(removed.kept, ["club", "family"].map(name));
    phone
        .wait_for_cures(&[
            ("club", Cure::UseFullDevice),
            ("family", Cure::UseFullDevice),
        ])
        .await;

    laptop.client.leave(name("news")).await.expect("left");
    phone
        .client
        .create_private(name("work"))
        .await
        .expect("founded");
    sleep(OUTAGE).await;
    assert!(phone.state().await.topics.contains(&name("news")));
    assert_eq!(
        phone.others().await,
        [(laptop.peer(), ["club", "family"].map(name).into())]
    );
}

#[tokio::test(start_paused = true)]
async fn a_phone_hears_of_a_loss_through_another_topic_if_the_backup_is_older_than_its_pairing() {
    let laptop = Device::first().await;
    let bob = laptop.neighbour().await;
    laptop.invite(&bob, "family").await;
    let backup = laptop.back_up().await;
    let phone = laptop.paired(DeviceKind::Limited).await;
    phone
        .client
        .create_private(name("work"))
        .await
        .expect("founded");
    laptop.wait_for_standing("work", Standing::In).await;

    let restored = laptop.replace(&backup).await;
    let has_heard = |own: &OwnDevicesView| own.is_closed && !own.checklist.removed.is_empty();
    let own = phone.wait_for_list("the phone closes", has_heard).await;
    assert_eq!(own.checklist.removed[0].peer_id, laptop.peer());
    assert_eq!(own.checklist.unpaired, [restored.peer()]);

    phone
        .client
        .create_private(name("secret"))
        .await
        .expect("founded");
    sleep(OUTAGE).await;
    let topics = phone
        .view_of(&laptop)
        .await
        .map(|view| view.topics)
        .unwrap_or_default();
    assert!(
        !topics.contains(&name("work")) && !topics.contains(&name("secret")),
        "{topics:?}"
    );
}

#[tokio::test(start_paused = true)]
async fn a_removed_device_is_put_out_of_a_topic_whose_key_comes_later() {
    let laptop = Device::first().await;
    let backup = laptop.back_up().await;
    let phone = laptop.paired(DeviceKind::Limited).await;
    phone
        .client
        .create_private(name("work"))
        .await
        .expect("founded");
    laptop.wait_for_standing("work", Standing::In).await;

    // The phone shares no other topic with anybody who could tell it.
    let restored = laptop.replace(&backup).await;
    restored.set_connected(&laptop, false);
    let phone = restored
        .pair_profile(phone.stop(), DeviceKind::Limited)
        .await;
    let phone = phone.expect("paired again");
    restored.wait_for_standing("work", Standing::In).await;
    let is_out = async || {
        let view = phone.view_of(&laptop).await;
        (!view.is_some_and(|view| view.topics.contains(&name("work")))).then_some(())
    };
    eventually("the lost laptop is out of the phone's topic", is_out).await;
}

#[tokio::test(start_paused = true)]
async fn a_leave_closes_nothing() {
    let laptop = Device::first().await;
    let bob = laptop.neighbour().await;
    laptop.invite(&bob, "family").await;
    let phone = laptop.paired(DeviceKind::Full).await;
    let tablet = laptop.paired(DeviceKind::Full).await;

    phone.client.leave(name("family")).await.expect("left");
    sleep(OUTAGE).await;
    for device in [&laptop, &phone, &tablet] {
        let own = device.list().await;
        assert!(!own.is_closed && !own.is_removed && own.checklist.removed.is_empty());
        assert!(!device.state().await.topics.contains(&name("family")));
    }
}

#[tokio::test(start_paused = true)]
async fn removing_a_restored_copy_closes_the_sync_before_the_copy_has_reached_it() {
    let laptop = Device::first().await;
    let bob = laptop.neighbour().await;
    laptop.invite(&bob, "family").await;
    let server = laptop.paired(DeviceKind::Limited).await;
    let copy = laptop.restore(&laptop.back_up().await, None).await;
    let copy = Device::start(copy, &laptop.hub, &laptop.link).await;
    for own in [&laptop, &server] {
        own.set_connected(&copy, false);
    }

    let seen = eventually("Bob passes the copy on", async || {
        laptop.view_of(&copy).await
    })
    .await;
    assert_eq!((seen.topics, seen.kind), (vec![name("family")], None));
    let removed = laptop.client.remove_device(copy.peer(), STOLEN).await;
    assert!(removed.expect("removed").is_closed);
}
