//! Tests of direct messages (*talks*) and the user's notes after the loss of a device, and of their reserved names.

use kukuri_domain::{EntryValue, TopicRef};

use super::{losses::WIPED, *};
use crate::{
    client::EntryWrite,
    views::{TalkView, TopicView},
};

const WEEK_MS: u64 = 7 * 24 * 60 * 60_000;

impl Device {
    async fn talk_with(&self, other: &Self) -> TopicView {
        let talk = self.client.talk(other.client.author()).await;
        sleep(OUTAGE).await;
        talk.expect("opened")
    }

    async fn talk_view(&self, talk: &str) -> TalkView {
        let topic = self.client.topic(name(talk)).await.expect("joined");
        topic.talk.expect("a talk")
    }

    async fn set_value(&self, topic: &TopicName, key: &str, value: &'static str) {
        let write = EntryWrite::new(
            key.parse().expect("a key"),
            Some(EntryValue::Text(value.into())),
        );
        self.client
            .write_entries(topic, vec![write])
            .await
            .expect("written");
    }

    async fn value(&self, topic: &TopicName, key: &str) -> Option<String> {
        let entry = self.client.entry(topic, key.parse().expect("a key")).await;
        entry.expect("read")?.value.as_deref().map(str::to_owned)
    }

    async fn note(&self, text: &str) {
        let notes = self.talk_with(self).await;
        self.post(notes.name.as_str(), text).await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_new_note_is_not_copied_into_the_notes_of_a_stolen_device() {
    let laptop = Device::first().await;
    let desktop = laptop.paired(DeviceKind::Full).await;
    let backup = laptop.back_up().await;
    laptop.note("old").await;
    sleep(OUTAGE).await;
    let stolen = laptop.client.topic(name("@me")).await.expect("joined").id;
    let desktop = desktop.stop();

    let restored = laptop.replace(&backup).await;
    restored.note("new").await;
    let desktop = restored
        .pair_profile(desktop, DeviceKind::Full)
        .await
        .expect("paired again");
    sleep(CATCH_UP_WITHIN).await;
    desktop.post("@me", "newer").await;
    sleep(OUTAGE).await;
    for device in [&restored, &desktop] {
        assert_eq!(device.texts("@me").await, ["old", "new", "newer"]);
        let old = device
            .client
            .read(ReadQuery::newest(TopicRef::IdPrefix(stolen.to_string()), 9))
            .await;
        assert!(old.iter().all(|page| page.posts.len() <= 1));
        assert!(device.line(&name("@me")).await.is_none());
    }
}

#[tokio::test(start_paused = true)]
async fn notes_from_a_backup_move_before_the_first_note_after_a_theft() {
    let laptop = Device::first().await;
    laptop.note("old").await;
    sleep(OUTAGE).await;
    let stolen = laptop.client.topic(name("@me")).await.expect("joined").id;
    let restored = laptop.replace(&laptop.back_up().await).await;
    restored.post("@me", "new").await;
    assert_ne!(
        restored.client.topic(name("@me")).await.expect("joined").id,
        stolen
    );
    assert_eq!(restored.texts("@me").await, ["old", "new"]);
}

#[tokio::test(start_paused = true)]
async fn a_talk_whose_other_device_is_lost_says_so_and_is_quiet_once_it_is_begun_anew() {
    let oma = Device::first().await;
    let laptop = oma.neighbour().await;
    oma.invite(&laptop, "family").await;
    let backup = laptop.back_up().await;
    let dead = oma.talk_with(&laptop).await.named();
    laptop.talk_with(&oma).await;
    let ken = laptop.replace_after(&backup, WIPED).await;
    oma.set_connected(&laptop, false);
    sleep(CATCH_UP_WITHIN).await;
    let talk = oma
        .client
        .topic(&dead)
        .await
        .expect("joined")
        .talk
        .expect("a talk");
    assert!(talk.is_over && talk.has_lost_device);

    // He first finds her old request, whose ticket the laptop has used.
    assert_eq!(ken.talk_with(&oma).await.id, dead.id);
    let new = ken.talk_with(&oma).await;
    assert_eq!(oma.talk_with(&ken).await.id, new.id);
    assert_eq!(oma.client.unheard().await.expect("listed"), []);
}

/// Oma's disk dies, and she restores a backup that has her talk with Mika. Mika hears of that through Ken, and each
/// of the two writes once more. Returns Mika, and Oma's new device, which have not met.
async fn restore_oma() -> (Device, Device) {
    let mika = Device::first().await;
    let laptop = mika.neighbour().await;
    let ken = mika.neighbour().await;
    for (device, name) in [(&mika, "mika"), (&laptop, "oma")] {
        device.client.set_profile(name, None).await.expect("named");
    }
    mika.invite(&laptop, "family").await;
    mika.invite(&ken, "family").await;
    sleep(OUTAGE).await;
    mika.talk_with(&laptop).await;
    laptop.talk_with(&mika).await;
    mika.post("@oma", "hello").await;
    sleep(OUTAGE).await;
    laptop.post("@mika", "hello, dear").await;
    sleep(OUTAGE).await;
    let backup = laptop.back_up().await;
    let mika = mika.stop();

    let oma = laptop.replace_after(&backup, WIPED).await;
    drop(laptop);
    sleep(CATCH_UP_WITHIN).await;
    oma.post("@mika", "my disk died").await;
    let oma_peer = oma.peer();
    let oma = oma.stop();
    let mika = Device::start(mika, &ken.hub, &ken.link).await;
    sleep(CATCH_UP_WITHIN).await;
    mika.post("@oma", "are you there?").await;
    let talk = mika.talk_view("@oma").await;
    assert!(talk.is_over && talk.has_lost_device);

    ken.hub.set_connected(mika.peer(), oma_peer, false);
    let oma = Device::start(oma, &ken.hub, &ken.link).await;
    (mika, oma)
}

#[tokio::test(start_paused = true)]
async fn one_meeting_brings_a_restored_device_back_into_its_talk() {
    let (mika, oma) = restore_oma().await;
    mika.set_connected(&oma, true);
    sleep(CATCH_UP_WITHIN).await;
    let talk = mika.talk_view("@oma").await;
    assert!(!talk.is_over && !talk.has_lost_device);
    let all = ["hello", "hello, dear", "my disk died", "are you there?"];
    assert_eq!(mika.texts("@oma").await, all);
    assert_eq!(oma.texts("@mika").await, all);
}

#[tokio::test(start_paused = true)]
async fn a_talk_that_is_begun_again_shows_the_earlier_one_and_what_was_not_delivered() {
    let (mika, oma) = restore_oma().await;
    let old = mika.client.topic(name("@oma")).await.expect("joined").id;
    let new = mika.talk_with(&oma).await;
    assert_eq!(new.posts, 3);
    mika.set_connected(&oma, true);
    sleep(CATCH_UP_WITHIN).await;
    assert_eq!(oma.talk_with(&mika).await.id, new.id);
    let listed = oma.client.topics().await.expect("listed");
    let listed = listed.into_iter().find(|topic| topic.id == new.id);
    let last = listed.expect("joined").last_post.expect("an earlier post");
    assert_eq!(last.text(), "my disk died");
    mika.post("@oma", "again").await;
    sleep(OUTAGE).await;

    for (device, talk, missed) in [
        (&mika, "@oma", "are you there?"),
        (&oma, "@mika", "my disk died"),
    ] {
        let page = device.client.read(ReadQuery::newest(name(talk), 9)).await;
        let posts = page.expect("read").posts;
        let shown = posts.iter().rev();
        let shown = shown.map(|post| (post.text(), post.earlier_topic_id, post.is_undelivered));
        assert_eq!(
            Vec::from_iter(shown),
            [
                ("hello", Some(old), false),
                ("hello, dear", Some(old), false),
                (missed, Some(old), true),
                ("again", None, false),
            ]
        );
        let deleted = device.client.delete(name(talk), posts[1].event.id()).await;
        assert_eq!(deleted.expect_err("read-only").code, Code::Refused);
    }

    mika.profile.book().erase(old).await.expect("erased");
    assert_eq!(mika.texts("@oma").await, ["again"]);
}

#[tokio::test(start_paused = true)]
async fn an_export_has_an_earlier_talk_in_which_only_a_muted_person_wrote() {
    let mika = Device::first().await;
    let ken = mika.neighbour().await;
    mika.invite(&ken, "family").await;
    let his = ken.talk_with(&mika).await;
    let old = mika.talk_with(&ken).await;
    ken.post(his.name.as_str(), "or else").await;
    sleep(OUTAGE).await;
    mika.client.leave(&old.name).await.expect("left");
    sleep(OUTAGE).await;
    let new = mika.talk_with(&ken).await;
    assert_ne!(new.id, old.id);
    mika.client.mute(ken.client.author()).await.expect("muted");

    let exports = &mika.profile.exports;
    let export = exports.run(&mika.client, Some(new.name.into())).await;
    let texts = export.expect("exported").texts("messages.jsonl");
    assert_eq!(texts, ["or else"]);
}

#[tokio::test(start_paused = true)]
async fn a_stolen_talk_is_begun_anew_once_the_thief_is_shut_out_of_the_shared_topic() {
    let laptop = Device::first().await;
    let ken = laptop.neighbour().await;
    laptop.invite(&ken, "family").await;
    let stolen = laptop.talk_with(&ken).await;
    ken.talk_with(&laptop).await;
    let ken_profile = ken.stop();
    let mika = laptop.replace(&laptop.back_up().await).await;
    sleep(CATCH_UP_WITHIN).await;
    assert_eq!(
        mika.client.topic(&stolen.name).await.expect("joined").id,
        stolen.id
    );

    let ken = Device::start(ken_profile, &mika.hub, &mika.link).await;
    sleep(CATCH_UP_WITHIN).await;
    mika.give_all_clear(&name("family")).await;
    sleep(CATCH_UP_WITHIN).await;
    let new = mika.client.topic(&stolen.name).await.expect("joined");
    assert_ne!(new.id, stolen.id);
    let requests = ken.client.requests().await.expect("listed");
    assert_eq!(requests[0].anew_words, new.talk.expect("a talk").words);
    let renewed = mika.list().await.checklist.renewed_talks.remove(0);
    assert_eq!(renewed.with.pubkey, ken.client.author());
    assert_eq!(Some(renewed.words), requests[0].anew_words);
}

#[tokio::test(start_paused = true)]
async fn new_notes_have_the_timer_and_the_values_of_the_stolen_ones() {
    let laptop = Device::first().await;
    let desktop = laptop.paired(DeviceKind::Full).await;
    let notes = laptop.talk_with(&laptop).await;
    laptop.set_value(&notes.name, "wifi", "hunter2").await;
    laptop
        .client
        .set_timer(&notes.name, WEEK_MS)
        .await
        .expect("set");
    sleep(OUTAGE).await;

    desktop.remove(&laptop, Loss::default()).await;
    let post = desktop.post("@me", "new").await;
    assert!(post.event.expires_at().is_some());
    let new = desktop.client.topic(&notes.name).await.expect("joined");
    assert_ne!(new.id, notes.id);
    assert_eq!(
        desktop.value(&notes.name, "wifi").await.as_deref(),
        Some("hunter2")
    );
}

#[tokio::test(start_paused = true)]
async fn a_talk_that_is_begun_anew_has_the_timer_and_the_values_but_none_of_the_thiefs() {
    let [laptop, ken] = super::ticks::family().await;
    let hers = laptop.talk_with(&ken).await;
    let his = ken.talk_with(&laptop).await.name;
    let talk = &hers.name;
    laptop.set_value(talk, "door", "1234").await;
    ken.client.set_timer(&his, WEEK_MS).await.expect("set");
    sleep(OUTAGE).await;
    let backup = laptop.back_up().await;
    ken.set_value(&his, "bins", "monday").await;
    laptop.set_value(talk, "door", "evil").await;
    sleep(OUTAGE).await;

    let mika = laptop.replace(&backup).await;
    sleep(CATCH_UP_WITHIN).await;
    assert_ne!(mika.client.topic(talk).await.expect("joined").id, hers.id);
    assert_eq!(mika.value(talk, "door").await.as_deref(), Some("1234"));
    let post = mika.post(talk.as_str(), "for a week").await;
    assert!(post.event.expires_at().is_some());
    sleep(OUTAGE).await;
    // No copy of the message travels with the request, where it would not disappear.
    let requests = ken.client.requests().await.expect("listed");
    assert!(
        !serde_json::to_string(&requests)
            .expect("JSON")
            .contains("for a week")
    );

    ken.talk_with(&mika).await;
    sleep(OUTAGE).await;
    assert_eq!(mika.value(talk, "bins").await.as_deref(), Some("monday"));
    assert_eq!(mika.value(talk, "door").await.as_deref(), Some("1234"));
}

#[tokio::test(start_paused = true)]
async fn only_talks_have_names_that_begin_with_an_at_sign() {
    let eve = Device::first().await;
    let founded = eve.client.create_private(name("@me")).await;
    assert_eq!(founded.expect("founded").name, name("me"));
    let ticket = eve
        .client
        .invite(name("me"), false, None)
        .await
        .expect("invited")
        .ticket;
    let mika = eve.neighbour().await;
    let chosen = mika.client.accept_as(&ticket, Some(name("@ken"))).await;
    assert_eq!(chosen.expect_err("refused").code, Code::Refused);
    assert_eq!(
        mika.client.accept(&ticket).await.expect("accepted").name,
        name("me")
    );
    let renamed = mika.client.rename(name("me"), name("@me")).await;
    assert_eq!(renamed.expect_err("refused").code, Code::Refused);

    // An earlier release has taken the name from the invite.
    let topic = mika.client.topic(name("me")).await.expect("joined").id;
    mika.wait_for_standing("me", Standing::In).await;
    let profile = mika.stop();
    profile
        .book()
        .name_private(topic, name("@me"))
        .await
        .expect("stored");
    let mika = Device::start(profile, &eve.hub, &eve.link).await;
    let posted = mika.client.post(name("@me"), "my passport").await;
    assert_eq!(
        posted.expect_err("there are no notes").code,
        Code::NotJoined
    );
}
