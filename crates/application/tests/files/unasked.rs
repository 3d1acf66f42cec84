//! What comes without being asked for, and what the author learns of it.

use kukuri_application::{
    Code,
    files::{Fetch, FileSettings},
    ports::PreviewSize,
    testing::profile::FakeProfile,
    views::{FileState, Reach},
};
use kukuri_domain::{FileId, TopicName, UnixMs};
use rstest::rstest;
use tokio::time::sleep;

use crate::support::*;

#[tokio::test(start_paused = true)]
async fn in_a_private_topic_small_files_come_at_once_and_the_mark_waits_for_large_ones() {
    let world = World::default();
    let [ann, bob, cat] = world.family(FileSettings::default()).await;
    let (small, large) = (
        ann.post(home(), &picture(1, MIB)).await,
        ann.post(home(), &bytes(2, 11 * MIB)).await,
    );
    let reach = async |id| {
        ann.client
            .receipts(home(), id)
            .await
            .expect("read")
            .delivery
            .expect("own")
            .reach
    };
    settle().await;
    assert!(
        bob.has(small.files[0].id) && cat.has(small.files[0].id) && !bob.has(large.files[0].id)
    );
    assert_eq!(
        (reach(small.event.id()).await, reach(large.event.id()).await),
        (Reach::Everybody, Reach::Waiting)
    );

    bob.fetch(home(), large.files[0].id).await;
    settle().await;
    assert_eq!(reach(large.event.id()).await, Reach::Somebody);
    let details = ann
        .client
        .file(home(), large.files[0].id)
        .await
        .expect("shown");
    assert_eq!(details.file.availability.held_by, 1);
    assert_eq!(
        Vec::from_iter(details.holders.iter().map(|one| one.pubkey)),
        [bob.client.author()]
    );

    let second = world.pair(&ann).await;
    settle().await;
    assert!(second.has(small.files[0].id), "on the other device too");
}

#[tokio::test(start_paused = true)]
async fn the_author_leaves_and_three_members_carry_the_picture() {
    let world = World::default();
    let mut all = world.crowd(6, FileSettings::default()).await;
    let file = all[0].post(lobby(), &picture(1, 400_000)).await.files[0].id;
    sleep(10 * SECOND).await;
    assert_eq!(all[0].availability(lobby(), file).await.held_by, 3);
    all.remove(0).stop().await;
    assert_eq!(all.iter().filter(|one| one.has(file)).count(), 3);

    let lacking = all.iter().find(|one| !one.has(file)).expect("two lack it");
    let late = world.person(FileSettings::default(), &[lacking]).await;
    sleep(120 * SECOND).await;
    late.fetch(lobby(), file).await;
}

#[rstest]
#[case::carried(FileSettings::default(), MIB, true)]
#[case::too_large_for_a_newcomer(FileSettings::default(), MIB + 1, false)]
#[case::switched_off(FileSettings { carry: false, ..FileSettings::default() }, KIB, false)]
#[case::metered(FileSettings { is_metered: Some(true), ..FileSettings::default() }, KIB, false)]
#[case::archive(FileSettings { fetch: Fetch::All, ..FileSettings::default() }, 11 * MIB, true)]
#[tokio::test(start_paused = true)]
async fn a_member_who_comes_later_heeds_their_settings(
    #[case] settings: FileSettings,
    #[case] size: usize,
    #[case] is_fetched: bool,
) {
    let world = World::default();
    let ann = world.person(asked(), &[]).await;
    let file = ann.post(lobby(), &bytes(1, size)).await.files[0].id;
    let ann = world.start(ann.stop().await).await;
    sleep(1_000 * SECOND).await;
    let bob = world.person(settings, &[&ann]).await;
    settle().await;
    assert_eq!(
        bob.state(lobby(), file).await == FileState::Here,
        is_fetched
    );
}

#[tokio::test(start_paused = true)]
async fn a_picture_in_view_comes_only_once_its_author_is_known_for_a_day() {
    let world = World::default();
    let all = world
        .crowd(
            2,
            FileSettings {
                carry: false,
                ..FileSettings::default()
            },
        )
        .await;
    let file = all[0].post(lobby(), &picture(1, MIB)).await.files[0].id;
    settle().await;
    let is_wanted = async |device: &Device| {
        let seen = device
            .client
            .look_at_files(lobby(), vec![file, id_of(b"unnamed")])
            .await
            .expect("looked");
        assert_eq!(seen.len(), 1);
        seen[0].availability.is_wanted
    };
    assert!(!is_wanted(&all[1]).await);

    let mut stopped: Vec<FakeProfile> = Vec::new();
    let tomorrow = UnixMs(all[0].client.now().0 + 24 * 3_600_000);
    for device in all {
        stopped.push(device.stop().await);
    }
    sleep(24 * 3_600 * SECOND).await;
    let (_ann, bob) = (
        world.start(stopped.remove(0)).await,
        world.start(stopped.remove(0)).await,
    );
    settle().await;
    assert!(bob.client.now() >= tomorrow && !bob.has(file));
    assert!(is_wanted(&bob).await);
    settle().await;
    assert!(bob.has(file));
}

/// Whether the file is hidden, by its state in view and by its preview alike.
async fn is_hidden(device: &Device, topic: TopicName, file: FileId) -> bool {
    let client = &device.client;
    let seen = client.look_at_files(topic.clone(), vec![file]).await;
    let seen = seen.expect("looked")[0].availability;
    assert_eq!(seen.state, FileState::Here);
    let id = client.topic(topic).await.expect("joined").id;
    let preview = client.preview(id, file, PreviewSize::Small).await;
    let refusal = preview.err().map(|failure| failure.code);
    assert_eq!(refusal, seen.is_hidden.then_some(Code::Refused));
    seen.is_hidden
}

#[tokio::test(start_paused = true)]
async fn a_newcomers_carried_picture_is_hidden_until_the_user_asks_or_posts_it() {
    let world = World::default();
    let [ann, bob] = world.family(FileSettings::default()).await;
    let pictures = [1, 2, 3].map(|seed| picture(seed, KIB));
    for bytes in &pictures {
        ann.post(lobby(), bytes).await;
    }
    let [clicked, posted, left] = pictures.each_ref().map(|bytes| id_of(bytes));
    ann.post(home(), &pictures[2]).await;
    settle().await;
    for file in [clicked, posted, left] {
        assert!(is_hidden(&bob, lobby(), file).await);
        assert!(!is_hidden(&ann, lobby(), file).await, "her own");
    }
    assert!(!is_hidden(&bob, home(), left).await, "in a private topic");

    bob.fetch(lobby(), clicked).await;
    bob.post(lobby(), &pictures[1]).await;
    let bob = world.start(bob.stop().await).await;
    settle().await;
    for (file, expected) in [(clicked, false), (posted, false), (left, true)] {
        assert_eq!(is_hidden(&bob, lobby(), file).await, expected);
    }
}

#[tokio::test(start_paused = true)]
async fn carried_pictures_show_once_their_author_is_known_for_a_day() {
    let world = World::default();
    let mut all = world.crowd(2, FileSettings::default()).await;
    let early = all[0].post(lobby(), &picture(1, KIB)).await.files[0].id;
    settle().await;
    assert!(is_hidden(&all[1], lobby(), early).await);

    let (ann, bob) = (all.remove(0).stop().await, all.remove(0).stop().await);
    sleep(24 * 3_600 * SECOND).await;
    let (ann, bob) = (world.start(ann).await, world.start(bob).await);
    settle().await;
    let late = ann.post(lobby(), &picture(2, KIB)).await.files[0].id;
    settle().await;
    assert!(bob.has(late) && !bob.availability(lobby(), late).await.is_hidden);
    assert!(!is_hidden(&bob, lobby(), early).await);
}
