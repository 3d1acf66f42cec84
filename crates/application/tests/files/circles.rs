//! Files in a public topic with a founder.

use kukuri_application::{
    client::Scope,
    files::{Fetch, FileSettings},
    ports::circles::record_founder,
};
use tokio::time::sleep;

use crate::support::*;

#[tokio::test(start_paused = true)]
async fn the_circles_files_are_carried_and_others_come_only_after_a_click() {
    let world = World::default();
    let ann = world.person(asked(), &[]).await;
    let pest = world.person(asked(), &[&ann]).await;
    let mut readers = Vec::new();
    for fetch in [Fetch::Auto, Fetch::All] {
        let settings = FileSettings {
            fetch,
            ..FileSettings::default()
        };
        let profile = world.person(settings, &[&ann, &pest]).await.stop().await;
        let book = profile.book();
        let founder = Some(ann.client.author());
        let chosen = record_founder(book.as_ref(), &lobby(), founder).await;
        chosen.expect("recorded");
        readers.push(world.start(profile).await);
    }
    settle().await;
    let heron = ann.post(lobby(), &picture(1, KIB)).await.files[0].id;
    let junk = pest.post(lobby(), &picture(2, KIB)).await.files[0].id;
    settle().await;
    for reader in &readers {
        assert!(reader.has(heron) && !reader.has(junk));
    }
    readers[0].fetch(lobby(), junk).await;
}

/// Ann, who has founded the lobby.
async fn founder(world: &World) -> Device {
    let ann = world.person(asked(), &[]).await;
    let founded = ann.client.set_founder(lobby(), Some(ann.client.author()));
    founded.await.expect("founded");
    ann
}

#[tokio::test(start_paused = true)]
async fn a_file_whose_post_is_only_in_the_circle_opens_and_outlasts_the_founder() {
    let world = World::default();
    let ann = founder(&world).await;
    let heron = ann.post(lobby(), &picture(1, KIB)).await.files[0].id;
    settle().await;
    ann.profile.push_out(&lobby()).await;
    ann.client.locate_file(lobby(), heron).await.expect("here");
    let keep = async |is_kept| {
        let kept = ann.client.keep_topic_files(lobby(), is_kept).await;
        kept.expect("done").count
    };
    assert_eq!(keep(true).await, 1);

    let plain = ann.client.set_founder(lobby(), None).await;
    plain.expect("no founder");
    sleep(24 * 60 * 60 * SECOND).await;
    assert!(ann.has(heron));
    assert_eq!(keep(false).await, 1);
}

#[tokio::test(start_paused = true)]
async fn keeping_a_topic_keeps_only_what_it_shows() {
    let world = World::default();
    let ann = founder(&world).await;
    let pest = world.person(asked(), &[&ann]).await;
    settle().await;
    ann.post(lobby(), &picture(1, KIB)).await;
    pest.post(lobby(), &picture(2, KIB)).await;
    settle().await;
    for (scope, count) in [(Scope::Circle, 1), (Scope::Plain, 2)] {
        let client = ann.client.in_scope(scope);
        let kept = client.keep_topic_files(lobby(), true).await;
        assert_eq!(kept.expect("kept").count, count);
    }
}
