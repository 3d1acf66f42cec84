//! A follower that goes on from its cursor.

use kukuri_domain::circle::Word;

use super::*;
use crate::client::{Cursor, Scope};

/// The texts of the lobby behind the cursor, which moves past them.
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
