//! Tests of the checklist that follows the removal of a device.
//!
//! A topic's line is closed only when another member has heard of the removal, and every topic that the device may know
//! gets a line or a warning.

use super::{losses::WIPED, *};
use crate::views::{AuthorView, ChecklistLine, Cure, LineState};

const MONTH: Duration = Duration::from_secs(31 * 24 * 60 * 60);

impl Device {
    async fn line_of_family(&self) -> ChecklistLine {
        let mut lines = self.list().await.checklist.lines.into_iter();
        let line = lines.find(|line| line.topic == name("family"));
        line.expect("a line")
    }
}

fn keys(people: &[AuthorView]) -> Vec<AuthorId> {
    people.iter().map(|person| person.pubkey).collect()
}

#[tokio::test(start_paused = true)]
async fn the_line_of_a_wiped_device_names_who_has_heard_and_stops_naming_after_a_month() {
    let laptop = Device::first().await;
    let hub = laptop.hub.clone();
    let link = laptop.link.clone();
    let ken = laptop.neighbour().await;
    let baba = laptop.neighbour().await;
    laptop.invite(&ken, "family").await;
    laptop.invite(&baba, "family").await;
    let server = laptop.paired(DeviceKind::Limited).await;
    let lost = server.peer();
    let kens = ken.client.author();
    let babas = baba.client.author();
    let ken = ken.stop();
    let _baba = baba.stop();
    let _server = server.stop();
    sleep(OUTAGE).await;

    let removed = laptop.client.remove_device(lost, WIPED).await;
    removed.expect("removed");
    sleep(OUTAGE).await;
    let line = laptop.line_of_family().await;
    assert_eq!((line.cure, line.unheard.len()), (Cure::KeepRunning, 2));
    assert!(laptop.list().await.checklist.warns());

    let ken = Device::start(ken, &hub, &link).await;
    sleep(OUTAGE).await;
    drop(ken);
    let laptop = laptop.stop();
    sleep(OUTAGE).await;
    let laptop = Device::start(laptop, &hub, &link).await;
    let line = laptop.line_of_family().await;
    assert_eq!(line.state(), LineState::Partly);
    assert_eq!(
        (keys(&line.heard), keys(&line.unheard)),
        (vec![kens], vec![babas])
    );

    let laptop = laptop.stop();
    sleep(MONTH).await;
    let laptop = Device::start(laptop, &hub, &link).await;
    let line = laptop.line_of_family().await;
    assert_eq!(
        (line.state(), keys(&line.heard)),
        (LineState::Done, vec![kens])
    );
}

#[tokio::test(start_paused = true)]
async fn a_backup_that_knows_nobody_ticks_nothing_and_warns_for_a_month() {
    let old = Device::first().await;
    let hub = old.hub.clone();
    let link = old.link.clone();
    let restored = old.replace(&old.back_up().await).await;
    restored.remove(&old, WIPED).await;
    drop(old);
    sleep(OUTAGE).await;
    assert_eq!(restored.line_of_family().await.cure, Cure::KeepRunning);
    assert!(restored.list().await.checklist.warns());

    let restored = restored.stop();
    sleep(MONTH).await;
    let restored = Device::start(restored, &hub, &link).await;
    let list = restored.list().await.checklist;
    assert!(list.is_open() && !list.warns(), "{list:?}");
}

#[tokio::test(start_paused = true)]
async fn a_topic_that_is_newer_than_the_backup_is_named_by_the_server_and_by_a_member() {
    let laptop = Device::first().await;
    let ken = laptop.neighbour().await;
    laptop.invite(&ken, "family").await;
    let server = laptop.paired(DeviceKind::Limited).await;
    let backup = laptop.back_up().await;
    let founded = ken.client.create_private(name("school")).await;
    founded.expect("founded");
    ken.invite(&laptop, "school").await;
    server.wait_for_standing("school", Standing::In).await;
    assert_eq!(ken.list().await.checklist.still_in, []);

    let restored = laptop.replace(&backup).await;
    let warns = |own: &OwnDevicesView| !own.checklist.still_in.is_empty();
    let warned = ken.wait_for_list("Ken warns", warns).await.checklist;
    let warned = warned.still_in.iter();
    let warned = Vec::from_iter(warned.map(|one| (one.topic.clone(), one.peer_id)));
    assert_eq!(warned, [(name("school"), laptop.peer())]);

    let server = restored
        .pair_profile(server.stop(), DeviceKind::Limited)
        .await;
    let server = server.expect("paired again");
    let shows = |own: &OwnDevicesView| !own.checklist.elsewhere.is_empty();
    let own = restored.wait_for_list("the line arrives", shows).await;
    let shown = &own.checklist.elsewhere[0];
    let lines = Vec::from_iter(
        shown
            .lines
            .iter()
            .map(|line| (line.topic.clone(), line.cure)),
    );
    assert_eq!(shown.peer_id, server.peer());
    assert_eq!(lines, [(name("school"), Cure::AskAdmin)]);
}

#[tokio::test(start_paused = true)]
async fn a_server_that_missed_the_removal_learns_enough_for_its_lines() {
    let laptop = Device::first().await;
    let backup = laptop.back_up().await;
    for topic in ["family", "club"] {
        laptop.client.leave(name(topic)).await.expect("left");
    }
    let founded = laptop.client.create_private(name("diary")).await;
    founded.expect("founded");
    let server = laptop.paired(DeviceKind::Limited).await.stop();

    let restored = laptop.replace(&backup).await;
    drop(laptop);
    let server = restored.pair_profile(server, DeviceKind::Limited).await;
    let _server = server.expect("paired again");
    let shows = |own: &OwnDevicesView| {
        let mut lines = own.checklist.all_lines();
        lines.any(|line| line.topic == name("diary") && line.cure == Cure::FoundAnew)
    };
    restored.wait_for_list("the diary has a line", shows).await;
}

#[tokio::test(start_paused = true)]
async fn a_leave_is_no_reason_to_warn() {
    let laptop = Device::first().await;
    let ken = laptop.neighbour().await;
    for topic in ["family", "club"] {
        laptop.invite(&ken, topic).await;
    }
    let _phone = ken.paired(DeviceKind::Limited).await;
    ken.client.leave(name("club")).await.expect("left");
    sleep(OUTAGE).await;
    assert_eq!(laptop.list().await.checklist.still_in, []);
}

#[tokio::test(start_paused = true)]
async fn a_limited_device_has_no_owner_keys_until_it_founds_a_topic() {
    let laptop = Device::first().await;
    let server = laptop.paired(DeviceKind::Limited).await;
    sleep(OUTAGE).await;
    let has_none = async || {
        laptop
            .view_of(&server)
            .await
            .expect("listed")
            .has_no_owner_keys
    };
    assert!(has_none().await);
    let founded = server.client.create_private(name("work")).await;
    founded.expect("founded");
    laptop.wait_for_standing("work", Standing::In).await;
    server.client.leave(name("work")).await.expect("left");
    sleep(OUTAGE).await;
    assert!(!has_none().await);
}
