//! What a user is told about the copies of their files is true, or marked as unconfirmed.

use kukuri_application::{
    files::FileSettings,
    views::{Loss, Reach},
};
use tokio::time::sleep;

use crate::support::*;

const MINUTE: std::time::Duration = SECOND.saturating_mul(60);

#[tokio::test(start_paused = true)]
async fn a_member_who_drops_a_file_says_so_at_once() {
    let world = World::default();
    let [ann, bob, _cat] = world.family(FileSettings::default()).await;
    let post = ann.post(home(), &bytes(1, MIB)).await;
    sleep(60 * MINUTE).await;
    let delivery = ann.delivery(&post).await;
    assert_eq!(
        (delivery.reach, delivery.files_unconfirmed_since),
        (Reach::Everybody, None)
    );
    let forgotten = bob.client.forget_file(home(), post.files[0].id).await;
    forgotten.expect("forgotten");
    sleep(SECOND).await;
    assert_eq!(ann.delivery(&post).await.confirmed, Some(1));
}

#[tokio::test(start_paused = true)]
async fn a_member_who_has_the_file_from_an_earlier_post_lacks_the_later_one() {
    let world = World::default();
    let [ann, bob] = world.family(FileSettings::default()).await;
    let first = ann.post(home(), &bytes(1, KIB)).await;
    sleep(MINUTE).await;
    let bob = bob.stop().await;
    let second = ann.post(home(), &bytes(1, KIB)).await;
    assert_eq!(second.files[0].id, first.files[0].id);
    sleep(MINUTE).await;
    assert_eq!(ann.delivery(&first).await.reach, Reach::Everybody);
    assert_eq!(ann.delivery(&second).await.reach, Reach::Waiting);

    let _bob = world.start(bob).await;
    sleep(2 * MINUTE).await;
    assert_eq!(ann.delivery(&second).await.reach, Reach::Everybody);
}

#[tokio::test(start_paused = true)]
async fn the_claim_of_an_absent_member_becomes_unconfirmed_and_is_checked_when_they_meet() {
    let world = World::default();
    let [ann, bob] = world.family(FileSettings::default()).await;
    let kept = ann.post(home(), &bytes(1, KIB)).await;
    let dropped = ann.post(home(), &bytes(2, KIB)).await;
    sleep(60 * MINUTE).await;
    let bob = bob.stop().await;
    let left_at = ann.client.now();
    let offline = bob.offline();
    let forgotten = offline.forget_file(home(), dropped.files[0].id).await;
    forgotten.expect("forgotten");
    sleep(11 * MINUTE).await;

    let ann = world.start(ann.stop().await).await;
    let since = ann.delivery(&dropped).await.files_unconfirmed_since;
    let before_leaving = left_at.0 - since.expect("it is marked").0;
    assert!(before_leaving <= 5 * 60_000, "{before_leaving}");
    let file = ann.availability(home(), dropped.files[0].id).await;
    assert_eq!((file.held_by, file.unconfirmed_since), (1, since));

    let _bob = world.start(bob).await;
    sleep(2 * MINUTE).await;
    assert_eq!(ann.delivery(&dropped).await.reach, Reach::Waiting);
    let delivery = ann.delivery(&kept).await;
    assert_eq!(
        (delivery.reach, delivery.files_unconfirmed_since),
        (Reach::Everybody, None)
    );
}

#[tokio::test(start_paused = true)]
async fn a_member_whose_reports_are_lost_is_asked_again() {
    let world = World::default();
    let small = FileSettings {
        bytes_max: Some(2 * MIB as u64),
        ..FileSettings::default()
    };
    let [ann, bob] = world.family(small).await;
    world.hub.set_silent_about_drops(bob.peer());
    let mut posts = Vec::new();
    for seed in 0..3 {
        posts.push(ann.post(home(), &bytes(seed, 900_000)).await);
        sleep(5 * SECOND).await;
    }
    sleep(MINUTE).await;
    let reach = async |n: usize| ann.delivery(&posts[n]).await.reach;
    assert_eq!(reach(0).await, Reach::Waiting, "it has made room");

    let forget = async |n: usize| {
        let forgotten = bob.client.forget_file(home(), posts[n].files[0].id).await;
        forgotten.expect("forgotten");
    };
    forget(1).await;
    assert_eq!(reach(1).await, Reach::Everybody);
    sleep(MINUTE).await;
    assert_eq!(reach(1).await, Reach::Waiting);

    forget(2).await;
    let shown = ann.availability(home(), posts[2].files[0].id).await;
    assert_eq!(shown.held_by, 0, "showing a file asks at once");
}

#[tokio::test(start_paused = true)]
async fn a_removed_device_or_member_counts_as_no_copy() {
    let world = World::default();
    let [ann, bob] = world.family(FileSettings::default()).await;
    let laptop = world.pair(&ann).await;
    let post = ann.post(home(), &bytes(1, KIB)).await;
    sleep(10 * MINUTE).await;
    let held_by = async || ann.availability(home(), post.files[0].id).await.held_by;
    assert_eq!(held_by().await, 2);

    let removal = ann.client.remove_member(home(), bob.client.author(), None);
    removal.await.expect("removed");
    sleep(SECOND).await;
    assert_eq!(held_by().await, 1);
    assert!(ann.delivery(&post).await.is_on_own_device);

    let peer = laptop.peer();
    laptop.stop().await;
    let loss = Loss {
        is_wiped: true,
        had_owner_keys: true,
    };
    let removal = ann.client.remove_device(peer, loss);
    removal.await.expect("removed");
    assert_eq!(held_by().await, 0);
    assert!(!ann.delivery(&post).await.is_on_own_device);
}
