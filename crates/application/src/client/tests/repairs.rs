//! Tests of what a removed member still writes into the key-value store.

use kukuri_domain::{EntryValue, Hlc, UnixMs};

use super::*;
use crate::{engine::reserved_keys::NOTICE_KEY, views::EntryView};

impl Device {
    async fn write_text(&self, key: &str, text: &'static str) {
        let value = Some(EntryValue::Text(text.into()));
        let write = EntryWrite::new(key.parse().expect("a key"), value);
        let written = self.client.write_any_entries(name(FAMILY), vec![write]);
        written.await.expect("written");
        sleep(Duration::from_secs(5)).await;
    }

    pub(super) async fn history(&self, key: &str) -> Vec<EntryView> {
        let key = key.parse().expect("a key");
        let history = self.client.entry_history(name(FAMILY), key, 100).await;
        history.expect("read")
    }

    /// The value of a key, and whether its write is a copy.
    async fn holds(&self, key: &str) -> (Option<String>, bool) {
        let winner = self.history(key).await.remove(0);
        (winner.value, winner.is_copy)
    }

    pub(super) async fn remove(&self, other: &Self) {
        let person = other.client.author();
        let removed = self.client.remove_member(name(FAMILY), person, None);
        removed.await.expect("removed");
        settle().await;
    }
}

fn text(value: &str) -> Option<String> {
    Some(value.to_owned())
}

#[tokio::test(start_paused = true)]
async fn the_remover_undoes_what_a_removed_member_writes_through_another() {
    let hub = Hub::new();
    let [aya, ken, yui] = three(&hub).await;
    aya.found_family(&[&ken, &yui]).await;
    aya.write_text("hers", "80").await;
    yui.write_text("yuis", "tea").await;
    ken.write_text("his", "before").await;
    aya.connect(&hub, &[&ken, &yui], false).await;
    aya.remove(&ken).await;
    for key in ["hers", "hers", "yuis", "new", "newer", NOTICE_KEY] {
        ken.write_text(key, "late").await;
    }
    yui.write_text("newer", "after his").await;
    aya.connect(&hub, &[&yui], true).await;

    for device in [&aya, &yui] {
        assert_eq!(device.holds("hers").await, (text("80"), false));
        assert_eq!(device.holds("yuis").await, (text("tea"), true));
        assert_eq!(device.holds("new").await, (None, true));
        assert_eq!(device.holds("his").await, (text("before"), false));
        assert_eq!(device.holds("newer").await, (text("after his"), false));
    }
    let history = aya.history("hers").await;
    let marks = history.iter().map(|it| (it.is_repair, it.is_after_removal));
    let expected = [(true, false), (false, true), (false, true), (false, false)];
    assert_eq!(Vec::from_iter(marks), expected);
    assert_eq!(history[0].clock, Hlc::after(history[1].clock, UnixMs(0)));
    // A write of the owner to this key would say that her key was stolen.
    assert_eq!(aya.history(NOTICE_KEY).await.len(), 1);
}

#[tokio::test(start_paused = true)]
async fn a_device_of_the_remover_that_was_away_only_marks_what_arrives_late() {
    let hub = Hub::new();
    let [aya, ken, yui] = three(&hub).await;
    aya.found_family(&[&ken, &yui]).await;
    let phone = aya.pair(&hub).await;
    phone.connect(&hub, &[&aya, &ken, &yui], false).await;
    ken.write_text("his", "before").await;
    aya.remove(&ken).await;
    phone.connect(&hub, &[&aya, &yui], true).await;

    assert_eq!(aya.holds("his").await, (text("before"), false));
    let entry = phone
        .client
        .entry(name(FAMILY), "his".parse().expect("a key"));
    assert!(
        entry
            .await
            .expect("read")
            .expect("a value")
            .is_after_removal
    );
}

#[tokio::test(start_paused = true)]
async fn a_repair_is_only_a_copy_in_a_recreated_topic() {
    let hub = Hub::new();
    let [aya, ken, yui] = three(&hub).await;
    aya.found_family(&[&ken, &yui]).await;
    // A thief of her phone writes in her name, and makes her laptop sign his value again.
    let phone = aya.pair(&hub).await;
    phone.write_text("port", "666").await;
    aya.connect(&hub, &[&ken, &yui, &phone], false).await;
    aya.remove(&ken).await;
    ken.write_text("port", "late").await;
    aya.connect(&hub, &[&yui], true).await;
    assert_eq!(aya.holds("port").await, (text("666"), false));

    let remade = aya.client.remake(name(FAMILY), None, None).await;
    remade.expect("recreated");
    assert_eq!(aya.holds("port").await, (text("666"), true));
}
