//! Tests that a paired *full* device gets the person's member keys and a *limited* one none, and that devices can be
//! named.

use kukuri_domain::limits::PROFILE_NAME_CHARS_MAX;

use super::*;
use crate::ports::GroupSecretName;

impl Device {
    /// How many member keys and owner keys the profile holds.
    async fn keys(&self) -> (usize, usize) {
        let groups = self.profile.book().groups().await.expect("read");
        let names = groups
            .iter()
            .flat_map(|group| &group.secrets)
            .map(|secret| secret.name);
        let members = names
            .clone()
            .filter(|name| matches!(name, GroupSecretName::Member(_)));
        (
            members.count(),
            names.filter(|name| *name == GroupSecretName::Owner).count(),
        )
    }
}

#[tokio::test(start_paused = true)]
async fn a_full_device_gets_every_member_key_and_a_limited_one_none() {
    let laptop = Device::first().await;
    let phone = laptop.paired(DeviceKind::Full).await;
    let server = laptop.paired(DeviceKind::Limited).await;
    server
        .client
        .create_private(name("logs"))
        .await
        .expect("founded");

    // The devices' topic, family, club and logs.
    let has_all = async || (phone.keys().await == (4, 0)).then_some(());
    eventually("the phone has all member keys and no owner key", has_all).await;
    for topic in ["family", "logs"] {
        phone
            .client
            .invite(name(topic), true, None)
            .await
            .expect("invited");
    }
    sleep(OUTAGE).await;
    assert_eq!(server.keys().await, (1, 1), "only those of its own topic");
    let refused = server.client.invite(name("family"), true, None).await;
    assert_eq!(
        refused.err().map(|failure| failure.code),
        Some(Code::Refused)
    );
    assert!(phone.list().await.can_add && !server.list().await.can_add);

    let tablet = phone.paired(DeviceKind::Full).await;
    let kinds = [
        (&phone, DeviceKind::Full),
        (&server, DeviceKind::Limited),
        (&tablet, DeviceKind::Full),
    ];
    for (device, kind) in kinds {
        let is_known = async || (laptop.view_of(device).await?.kind == Some(kind)).then_some(());
        eventually("the laptop knows the kind", is_known).await;
    }
}

#[tokio::test(start_paused = true)]
async fn any_device_renames_any_other() {
    let laptop = Device::first().await;
    let named = laptop.client.rename_device(None, " 仕事用 <b> ").await;
    named.expect("it needs no devices' topic");
    let phone = laptop.paired(DeviceKind::Limited).await;
    let named = laptop
        .client
        .rename_device(Some(phone.peer()), "phone")
        .await;
    named.expect("named");

    for device in [&laptop, &phone] {
        for (other, expected) in [(&laptop, "仕事用 <b>"), (&phone, "phone")] {
            let is_named = async || (device.view_of(other).await?.name? == expected).then_some(());
            eventually("the name has arrived", is_named).await;
        }
    }
    let long = "x".repeat(PROFILE_NAME_CHARS_MAX + 1);
    for wrong in [" ", "two\nlines", "\u{1b}[2J", &long] {
        let refused = laptop.client.rename_device(None, wrong).await;
        assert_eq!(
            refused.err().map(|failure| failure.code),
            Some(Code::Profile)
        );
    }
    let unknown = laptop
        .client
        .rename_device(Some(PeerId([7; 32])), "x")
        .await;
    assert_eq!(
        unknown.err().map(|failure| failure.code),
        Some(Code::NotFound)
    );
}

#[tokio::test(start_paused = true)]
async fn the_list_names_the_owner_keys_that_only_one_device_has() {
    let laptop = Device::first().await;
    let desktop = laptop.paired(DeviceKind::Full).await;
    let tablet = laptop.paired(DeviceKind::Full).await;
    let expect = async |on_laptop: &[&str], on_tablet: &[&str]| {
        let has = |own: &OwnDevicesView, device: &Device, topics: &[&str]| {
            let topics = Vec::from_iter(topics.iter().map(|topic| name(topic)));
            let peer_id = device.client.peer_id();
            let mut views = own.devices.iter();
            views.any(|it| it.peer_id == peer_id && it.only_owner_keys == topics)
        };
        let is_so =
            |own: &OwnDevicesView| has(own, &laptop, on_laptop) && has(own, &tablet, on_tablet);
        desktop.wait_for_list("the keys are named", is_so).await;
    };
    let copy = async |topic: &str, to: &Device| {
        let key = laptop
            .client
            .owner_key(name(topic))
            .await
            .expect("it is here");
        let taken = to.client.take_owner_key(name(topic), &key).await;
        taken.expect("taken");
    };
    expect(&["club", "family"], &[]).await;
    copy("club", &desktop).await;
    expect(&["family"], &[]).await;
    copy("family", &tablet).await;
    expect(&[], &[]).await;
    let forgotten = laptop.client.forget_owner_key(name("family")).await;
    forgotten.expect("it was here");
    expect(&[], &["family"]).await;
}
