//! A page gets nothing of what a deleted post said.

use kukuri_application::{
    client::{FileForm, FrontEnd, ReadQuery, Request},
    testing::within,
};
use kukuri_bridge::news::{Batches, NewsBatch};
use serde_json::{Value, json};

use crate::site::{Site, family};

#[track_caller]
fn check_clean(what: &str, json: &Value) {
    let text = json.to_string();
    assert!(!text.contains("secret"), "{what}: {text}");
}

#[tokio::test]
async fn no_answer_and_no_event_has_its_text_or_the_name_of_its_file() {
    let site = Site::start().await;
    let browser = site.sign_in().await;
    let client = &site.client;
    let mut batches = Batches::new(client.subscribe_all().await.expect("it listens"));
    let path = "/home/secret-name.txt";
    site.profile.files().add_user_file(path, b"bytes".to_vec());
    let files = vec![FileForm::new(path.to_owned())];
    let post = client.publish(family(), "secret words", None, files).await;
    let id = post.expect("posted").event.id();
    client
        .edit(family(), id, "secret edit")
        .await
        .expect("edited");
    client.add_bookmark(family(), id).await.expect("kept");
    let quote = client
        .quote(family(), id, "look", None)
        .await
        .expect("quoted");
    client
        .reply(family(), id, "an answer")
        .await
        .expect("answered");
    client.delete(family(), id).await.expect("deleted");
    client.post(family(), "the last").await.expect("posted");

    let topic = family();
    let ids = [id, quote.event.id()];
    for (method, params, part) in [
        ("read", json!({ "topic": topic, "limit": 9 }), "look"),
        (
            "read.from",
            json!({ "topic": topic, "id": id, "limit": 9 }),
            "look",
        ),
        ("thread", json!({ "topic": topic, "id": id }), "an answer"),
        ("posts", json!({ "topic": topic, "ids": ids }), "look"),
        ("search", json!({ "text": "look", "limit": 9 }), "look"),
        ("bookmark.list", json!({ "limit": 9 }), "deleted_at"),
    ] {
        let answer = site.call(&browser, method, params).await;
        assert!(answer.to_string().contains(part), "{method}: {answer}");
        check_clean(method, &answer);
    }
    let read = || Request::Read(ReadQuery::newest(family(), 9));
    let for_window = client.call_as(FrontEnd::Window, read()).await;
    check_clean("the window", &for_window.expect("read"));
    let for_scripts = client.call(read()).await.expect("read");
    assert!(for_scripts.to_string().contains("secret words"));

    // These events were made before the deletion, as is that of a post which arrives after its deletion.
    let mut told = NewsBatch::default();
    while !json!(told).to_string().contains("the last") {
        let batch = within(batches.next()).await.expect("a batch");
        told.events
            .extend(batch.without_deleted(client).await.events);
    }
    assert_eq!(told.posts().count(), 3);
    check_clean("events", &json!(told));
}
