//! Tests that a script which continues from its cursor misses no post, even after a change of founder or a restore.

use std::sync::Arc;

use kukuri_domain::circle::Word;

use super::*;
use crate::{
    client::{Cursor, Scope},
    testing::clock::TokioClock,
};

/// The texts of the lobby's posts after the cursor, which moves past them.
async fn follow(client: &Client, cursor: &mut Option<Cursor>) -> Vec<String> {
    settle().await;
    let mut texts = Vec::new();
    loop {
        let page = client.arrivals(name("lobby"), *cursor, 1).await;
        let page = page.expect("read");
        texts.extend(page.posts.iter().map(|it| it.post.text().to_owned()));
        *cursor = Some(page.cursor);
        if !page.has_more {
            return texts;
        }
    }
}

#[tokio::test(start_paused = true)]
async fn a_cursor_outlasts_a_new_founder_and_gets_the_posts_of_the_welcomed() {
    let hub = Hub::new();
    let [aya, ken, yui] = three(&hub).await;
    let reader = aya.client.in_scope(Scope::Circle);
    let mut cursor = None;
    aya.post("lobby", "history").await;
    assert_eq!(follow(&reader, &mut cursor).await, [""; 0]);
    aya.post("lobby", "handled").await;
    assert_eq!(follow(&reader, &mut cursor).await, ["handled"]);

    aya.post("lobby", "due").await;
    for device in [&aya, &ken, &yui] {
        let founder = Some(aya.client.author());
        let chosen = device.client.set_founder(name("lobby"), founder).await;
        chosen.expect("chosen");
    }
    assert_eq!(follow(&reader, &mut cursor).await, ["due"]);

    ken.post("lobby", "a newcomer").await;
    yui.post("lobby", "muted").await;
    assert_eq!(follow(&reader, &mut cursor).await, [""; 0]);
    aya.client.mute(yui.client.author()).await.expect("muted");
    let people = vec![ken.client.author(), yui.client.author()];
    let welcomed = aya.client.label(name("lobby"), people, Word::Welcome).await;
    welcomed.expect("welcomed");
    assert_eq!(follow(&reader, &mut cursor).await, ["a newcomer"]);
}

#[tokio::test(start_paused = true)]
async fn a_cursor_gets_the_posts_that_only_a_successor_approves() {
    let hub = Hub::new();
    let [aya, ken, yui] = three(&hub).await;
    let choose = async |founder: &Device| {
        for device in [&aya, &ken, &yui] {
            let founder = Some(founder.client.author());
            let chosen = device.client.set_founder(name("lobby"), founder).await;
            chosen.expect("chosen");
        }
    };
    let reader = aya.client.in_scope(Scope::Circle);
    let mut cursor = None;
    choose(&ken).await;
    yui.post("lobby", "waiting").await;
    assert_eq!(follow(&reader, &mut cursor).await, [""; 0]);
    ken.post("lobby", "handled").await;
    assert_eq!(follow(&reader, &mut cursor).await, ["handled"]);

    choose(&aya).await;
    let people = vec![ken.client.author(), yui.client.author()];
    let welcomed = aya.client.label(name("lobby"), people, Word::Welcome).await;
    welcomed.expect("welcomed");
    assert_eq!(follow(&reader, &mut cursor).await, ["waiting"]);
}

#[tokio::test(start_paused = true)]
async fn a_cursor_outlasts_a_restore_after_the_clock_was_ahead() {
    let clock = TokioClock::new(FakeProfile::default().clock.now().unix);
    let profile = FakeProfile::with_clock(Arc::new(clock.clone()));
    let lost = Device::start(profile, &Hub::new(), None).await;
    lost.client.join(name("lobby")).await.expect("joined");
    lost.post("lobby", "history").await;
    let backup = lost.profile.fork();
    clock.set_ahead_ms(2 * 24 * 3_600_000);
    lost.post("lobby", "ahead").await;
    clock.set_ahead_ms(0);
    let mut cursor = None;
    assert_eq!(follow(&lost.client, &mut cursor).await, [""; 0]);

    let restored = Device::start(backup, &Hub::new(), None).await;
    settle().await;
    restored.post("lobby", "meanwhile").await;
    assert_eq!(follow(&restored.client, &mut cursor).await, ["meanwhile"]);
}
