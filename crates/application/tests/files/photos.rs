//! The photos of people and of private topics.

use std::sync::Arc;

use kukuri_application::{
    Code,
    files::FileSettings,
    ports::{FileIndex as _, PreviewSize},
    testing::{clock::TokioClock, profile::FakeProfile},
};
use kukuri_domain::{FileId, TopicKeys, UnixMs};

use crate::support::*;

async fn photo_of(viewer: &Device, person: &Device) -> Option<FileId> {
    let people = viewer.client.photos().await.expect("listed").people;
    let photo = people
        .into_iter()
        .find(|one| one.author == person.client.author())?
        .photo;
    viewer
        .client
        .preview(photo.topic_id, photo.file, PreviewSize::Small)
        .await
        .expect("it can be shown");
    Some(photo.file)
}

#[tokio::test(start_paused = true)]
async fn a_photo_reaches_private_topics_to_come_and_other_devices_but_no_stranger() {
    let world = World::default();
    let all = world.crowd(3, FileSettings::default()).await;
    let ann = &all[0];
    let bob = &all[1];
    let stranger = &all[2];
    let first = picture(1, KIB);
    let second = picture(2, KIB);
    ann.client
        .set_photo(None, &ann.form("me.jpg", &first).path, None)
        .await
        .expect("set");
    assert_eq!(photo_of(ann, ann).await, Some(id_of(&first)));

    ann.client.create_private(home()).await.expect("founded");
    ann.invite(bob).await;
    let laptop = world.pair(ann).await;
    settle().await;
    assert_eq!(
        [photo_of(bob, ann).await, photo_of(&laptop, ann).await],
        [Some(id_of(&first)); 2]
    );
    assert_eq!(photo_of(stranger, ann).await, None);
    let events = ann.profile.store().photo_events().await.expect("read");
    assert!(
        events
            .iter()
            .all(|(topic, _)| *topic != TopicKeys::public(lobby()).id)
    );

    laptop
        .client
        .set_photo(None, &laptop.form("new.jpg", &second).path, None)
        .await
        .expect("set");
    settle().await;
    assert_eq!(
        [photo_of(bob, ann).await, photo_of(ann, ann).await],
        [Some(id_of(&second)); 2]
    );
    assert!(!bob.has(id_of(&first)), "the old one is deleted");

    ann.client.remove_photo(None).await.expect("removed");
    settle().await;
    for device in [ann, bob, &laptop] {
        assert_eq!(
            (photo_of(device, ann).await, device.files().stored_bytes()),
            (None, 0)
        );
    }
}

#[tokio::test(start_paused = true)]
async fn only_an_admin_chooses_the_picture_of_a_private_topic() {
    let world = World::default();
    let [ann, bob] = world.family(FileSettings::default()).await;
    let set = async |device: &Device, topic: kukuri_domain::TopicName, bytes: &[u8]| {
        let path = device.form("house.jpg", bytes).path;
        device
            .client
            .set_photo(Some(topic.into()), &path, None)
            .await
            .map_err(|failure| failure.code)
    };
    let shown = async || {
        Vec::from_iter(
            bob.client
                .photos()
                .await
                .expect("listed")
                .topics
                .iter()
                .map(|it| it.photo.file),
        )
    };
    let house = picture(1, KIB);
    assert_eq!(set(&bob, home(), &house).await, Err(Code::Refused));
    assert_eq!(set(&ann, lobby(), &house).await, Err(Code::NotPrivate));
    assert_eq!(set(&ann, home(), b"words").await, Err(Code::NoPicture));
    assert_eq!(set(&ann, home(), &house).await, Ok(()));
    settle().await;
    assert_eq!(shown().await, [id_of(&house)]);

    ann.client
        .name_admin(home(), bob.client.author())
        .await
        .expect("named");
    settle().await;
    bob.client
        .remove_photo(Some(home().into()))
        .await
        .expect("removed");
    assert_eq!(shown().await, []);
}

#[tokio::test(start_paused = true)]
async fn a_topics_photo_outlasts_the_leaving_and_the_removal_of_its_admin() {
    let world = World::default();
    let [ann, bob, eve] = world.family(FileSettings::default()).await;
    let admin = bob.client.author();
    ann.client.name_admin(home(), admin).await.expect("named");
    settle().await;
    let house = picture(1, KIB);
    let path = bob.form("house.jpg", &house).path;
    let set = bob.client.set_photo(Some(home().into()), &path, None);
    set.await.expect("set");
    let check = async || {
        settle().await;
        for device in [&ann, &bob, &eve] {
            let topics = device.client.photos().await.expect("listed").topics;
            let files = Vec::from_iter(topics.iter().map(|it| it.photo.file));
            assert_eq!(files, [id_of(&house)]);
        }
    };
    check().await;
    bob.client.leave(home()).await.expect("left");
    check().await;
    let removed = ann.client.remove_member(home(), admin, None).await;
    removed.expect("removed");
    check().await;
}

#[tokio::test(start_paused = true)]
async fn photos_that_were_set_under_a_clock_that_was_ahead_can_be_replaced() {
    const DAY_MS: i64 = 24 * 60 * 60 * 1_000;
    let world = World::default();
    let clock = TokioClock::new(UnixMs(1_795_252_400_000));
    let ann = world
        .start(FakeProfile::with_clock(Arc::new(clock.clone())))
        .await;
    ann.client.create_private(home()).await.expect("founded");
    for (seed, ahead_ms) in [(1, DAY_MS), (2, 0)] {
        clock.set_ahead_ms(ahead_ms);
        let bytes = picture(seed, KIB);
        let path = ann.form("photo.jpg", &bytes).path;
        for topic in [None, Some(home().into())] {
            ann.client.set_photo(topic, &path, None).await.expect("set");
        }
        settle().await;
        assert_eq!(photo_of(&ann, &ann).await, Some(id_of(&bytes)));
        let topics = ann.client.photos().await.expect("listed").topics;
        assert_eq!(topics[0].photo.file, id_of(&bytes));
    }
}

#[tokio::test(start_paused = true)]
async fn photos_that_were_set_under_a_clock_that_was_ahead_reach_the_others() {
    const DAY_MS: i64 = 24 * 60 * 60 * 1_000;
    let world = World::default();
    let bob = world.person(FileSettings::default(), &[]).await;
    let clock = TokioClock::new(bob.client.now());
    let ann = world
        .start(FakeProfile::with_clock(Arc::new(clock.clone())))
        .await;
    ann.client.create_private(home()).await.expect("founded");
    clock.set_ahead_ms(DAY_MS);
    let bytes = picture(1, KIB);
    let path = ann.form("photo.jpg", &bytes).path;
    for topic in [None, Some(home().into())] {
        ann.client.set_photo(topic, &path, None).await.expect("set");
    }
    clock.set_ahead_ms(0);
    ann.invite(&bob).await;
    settle().await;
    assert_eq!(photo_of(&bob, &ann).await, Some(id_of(&bytes)));
    let topics = bob.client.photos().await.expect("listed").topics;
    assert_eq!(topics[0].photo.file, id_of(&bytes));
}
