//! Tests of the client's methods for bots and scripts: watching values, following posts and waiting for receipts.

use std::time::Duration;

use futures_util::future::BoxFuture;

use super::*;
use crate::{
    catalogue::{Language, Words},
    client::{Cursor, EntryWatch, Followed, Import, InAnyTopic, PostFeed, Watched},
};

async fn import(client: &Client, json: &str) -> Import {
    let parsed = Import::parse(json.as_bytes(), &Words::new("", ""), Language::English);
    let mut import = parsed.expect("valid");
    client
        .import_entries(name("lobby"), &mut import)
        .await
        .expect("written");
    import
}

#[tokio::test(start_paused = true)]
async fn a_watch_repeats_only_the_change_that_was_not_handled() {
    let hub = Hub::new();
    let [aya, ..] = three(&hub).await;
    let client = &aya.client;
    let mut watch = EntryWatch::default();
    import(client, r#"{"old":1}"#).await;
    client
        .skip_present_entries(name("lobby"), &mut watch)
        .await
        .expect("read");
    let second = import(client, r#"{"old":1,"z":2}"#).await;
    assert_eq!((second.written, second.unchanged), (1, 1));
    settle().await;
    import(client, r#"{"a":3}"#).await;
    for expected in [["z", "a"], ["a", "CaughtUp"]] {
        let mut changes = client
            .watch_entries(name("lobby"), &mut watch)
            .await
            .expect("joined");
        for expected in expected {
            match changes.next_item().await.expect("read").expect("an item") {
                Watched::Change(entry, _) => assert_eq!(entry.key.as_str(), expected),
                other => assert_eq!(format!("{other:?}"), expected),
            }
        }
    }
}

async fn expect_post(mut feed: PostFeed<'_>, text: &str) -> Option<Cursor> {
    loop {
        if let Followed::Post(post, _, cursor) =
            feed.next_item().await.expect("read").expect("an item")
        {
            assert_eq!(post.text(), text);
            return cursor;
        }
    }
}

#[tokio::test(start_paused = true)]
async fn a_feed_begins_now_or_behind_its_cursor() {
    let hub = Hub::new();
    let [aya, ..] = three(&hub).await;
    aya.post("lobby", "history").await;
    let feed = aya.client.follow_posts(name("lobby"), None).await;
    aya.post("lobby", "first").await;
    aya.post("lobby", "second").await;
    let cursor = expect_post(feed.expect("joined"), "first").await;
    let feed = aya.client.follow_posts(name("lobby"), cursor).await;
    expect_post(feed.expect("joined"), "second").await;
}

#[tokio::test(start_paused = true)]
async fn a_bot_that_is_let_in_later_gets_no_old_command() {
    let hub = Hub::new();
    let [aya, bot, _yui] = three(&hub).await;
    aya.found_family(&[]).await;
    aya.post(FAMILY, "reboot").await;
    let invite = aya.client.invite(name(FAMILY), true, None).await;
    bot.connect(&hub, &[&aya], false).await;
    let ticket = invite.expect("invited").ticket;
    bot.client.accept(&ticket).await.expect("accepted");
    settle().await;
    let feed = bot.client.follow_posts(name(FAMILY), None).await;
    aya.post(FAMILY, "status").await;
    bot.connect(&hub, &[&aya], true).await;
    expect_post(feed.expect("joined"), "status").await;
}

#[tokio::test(start_paused = true)]
async fn one_feed_has_all_topics_also_later_ones_and_goes_on_after_a_restart() {
    let hub = Hub::new();
    let [aya, bot, _yui] = three(&hub).await;
    aya.found_family(&[]).await;
    aya.post(FAMILY, "old").await;
    aya.post("lobby", "old").await;
    settle().await;
    let mut cursors = bot.client.all_cursors().await.expect("read");
    let mut take_all = async |story: BoxFuture<'_, ()>| {
        let following = bot.client.follow_all_posts(&cursors, true).await;
        let mut feed = following.expect("subscribed");
        story.await;
        let mut texts = Vec::new();
        while let Ok(item) = timeout(Duration::from_secs(60), feed.next_item()).await {
            let Ok(Some(InAnyTopic::Post(_, post, _, position))) = item else {
                texts.push("held".to_owned());
                continue;
            };
            texts.push(post.text().to_owned());
            cursors.record(position);
        }
        texts.sort();
        texts.dedup();
        texts
    };
    let join = async {
        aya.post("lobby", "a").await;
        let invite = aya.client.invite(name(FAMILY), true, None).await;
        let ticket = invite.expect("invited").ticket;
        bot.client.accept(&ticket).await.expect("accepted");
        settle().await;
        aya.post(FAMILY, "b").await;
        aya.talk(&bot).await;
        aya.post("@ken", "c").await;
        bot.talk(&aya).await;
    };
    assert_eq!(take_all(Box::pin(join)).await, ["a", "b", "c"]);
    aya.post("@ken", "d").await;
    settle().await;
    assert_eq!(take_all(Box::pin(settle())).await, ["d"]);

    aya.post(FAMILY, "of a thief").await;
    let recreated = aya.client.remake(name(FAMILY), None, None).await;
    recreated.expect("recreated");
    aya.post("lobby", "e").await;
    assert_eq!(take_all(Box::pin(settle())).await, ["e", "held"]);
}

#[tokio::test(start_paused = true)]
async fn a_receipt_needs_another_device() {
    let hub = Hub::new();
    let [aya, _ken, _yui] = three(&hub).await;
    let client = &aya.client;
    let within = Duration::from_secs(30);
    client.join(name("alone")).await.expect("joined");
    for (topic, expected) in [("lobby", Ok(())), ("alone", Err(Code::Network))] {
        let mut receipts = client.watch_receipts(name(topic)).await.expect("joined");
        let post = client.post(name(topic), "hello").await.expect("stored");
        let required = receipts.require_post(&post, within).await;
        assert_eq!(required.map_err(|it| it.code), expected);
    }
    let mut receipts = client.watch_receipts(name("lobby")).await.expect("joined");
    let entry = import(client, r#"{"a":1}"#).await.last.expect("written");
    assert_eq!(receipts.require_entry(&entry, within).await, Ok(()));
}
