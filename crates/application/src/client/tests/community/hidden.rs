//! Tests that nothing by a person whom a moderator has hidden reaches a member's screen.
//!
//! The hidden person puts a marked word into everything that he can write. The test then makes every request that it
//! can, and looks for that word in all answers, events and notifications.

use serde_json::{Value, json};

use super::*;
use crate::client::{FileForm, Request, redact_deleted};

const MARK: &str = "xyzzy";

/// The methods that may show it: the lists of moderators, everybody's posts, and a person whom the user names.
const EXEMPT: [&str; 5] = [
    "read.all",
    "community.hidden",
    "profile",
    "person",
    "find_author",
];

/// The methods that are not called, because they would remove what the test looks at, or copy a post on purpose.
const SKIPPED: [&str; 13] = [
    "file.forget_author",
    "delete",
    "bookmark.remove",
    "request.accept",
    "request.decline",
    "topic.erase",
    "topic.leave",
    "community.set_founder",
    "community.found",
    "mute",
    "talk",
    "quote",
    "forward",
];

/// Writes the word in every way, and returns his post.
async fn write_everything(ken: &Device, members_post: EventId, round: u8) -> EventId {
    let lobby = name("lobby");
    let client = &ken.client;
    let word = format!("{MARK}{round}");
    client.set_profile(&word, Some(&word)).await.expect("named");
    let path = format!("/home/ken/{word}.txt");
    ken.profile
        .files()
        .add_user_file(&path, word.clone().into_bytes());
    let file = FileForm {
        alt: Some(word.clone()),
        ..FileForm::new(&path)
    };
    let text = format!("@Yui a heron {word}");
    let posted = client.publish(&lobby, &text, None, vec![file]).await;
    let id = posted.expect("posted").event.id();
    client
        .edit(&lobby, id, &text.repeat(2))
        .await
        .expect("edited");
    client
        .reply(&lobby, members_post, &text)
        .await
        .expect("sent");
    client
        .react(&lobby, members_post, &word)
        .await
        .expect("sent");
    let quoted = client.quote(&lobby, members_post, &text, None);
    quoted.await.expect("sent");
    let writes = ["heron", &word].map(|key| json!({ "key": key, "value": word }));
    let write = json!({ "kv.write": { "topic": "lobby", "writes": writes } });
    let write = serde_json::from_value(write).expect("a request");
    client.call(write).await.expect("written");
    let invited = client.create_from(name(&word), &lobby, Vec::new(), None, None);
    invited.await.expect("invited");
    let founded = client.found_community(&lobby, Vec::new(), Some(&word), Some(&word), false);
    founded.await.expect("founded");
    client.set_founder(&lobby, None).await.expect("plain");
    settle().await;
    id
}

/// Every request that can be made of these values. A method with another parameter reads no public topic.
fn all_requests(values: &Value) -> Vec<Request> {
    let names = Request::METHODS.iter().map(|method| method.name);
    let names = names.filter(|name| !EXEMPT.contains(name) && !SKIPPED.contains(name));
    let request = |name: &str| {
        let with_values = serde_json::from_value(json!({ name: values }));
        with_values
            .or_else(|_| serde_json::from_value(json!(name)))
            .ok()
    };
    names.filter_map(request).collect()
}

/// The methods whose answer or failure has the word.
async fn methods_with_mark(client: &Client, values: &[Value]) -> Vec<&'static str> {
    let mut methods = Vec::new();
    for request in values.iter().flat_map(all_requests) {
        let method = request.method();
        let answer = client.call(request).await;
        let mut answer = answer.unwrap_or_else(|failure| json!(failure.in_one_line()));
        // This removes the copy that a member has signed with her quote, as for a page.
        redact_deleted(&mut answer);
        if answer.to_string().contains(MARK) {
            methods.push(method);
        }
    }
    methods
}

#[tokio::test(start_paused = true)]
async fn no_answer_event_or_notification_has_a_word_of_a_hidden_person() {
    let hub = Hub::new();
    let [aya, ken, yui] = three(&hub).await;
    let lobby = name("lobby");
    for device in [&aya, &yui] {
        device.follow(&aya).await;
    }
    for device in [&ken, &yui] {
        aya.label(Word::Welcome, device).await.expect("welcomed");
    }
    let hers = yui.post("lobby", "a heron").await;
    settle().await;
    let his = write_everything(&ken, hers, 1).await;
    yui.client.reply(&lobby, his, "no").await.expect("sent");
    yui.client
        .quote(&lobby, his, "no", None)
        .await
        .expect("sent");
    aya.client.set_pin(&lobby, his, true).await.expect("pinned");
    for id in [hers, his] {
        yui.client.add_bookmark(&lobby, id).await.expect("kept");
    }
    aya.label(Word::Hide, &ken).await.expect("hidden");

    let reader = yui.reader();
    let mut all_events = reader.subscribe_all().await.expect("a node");
    let mut events = reader.subscribe(&lobby).await.expect("joined");
    // A browser's push is made of these.
    let mut alerts = yui.client.alerts().await.expect("a node");
    write_everything(&ken, hers, 2).await;
    ken.talk(&yui).await;
    for is_connected in [false, true] {
        ken.connect(&hub, &[&yui], is_connected).await;
    }
    let swarm = TopicKeys::public(lobby.clone()).swarm;
    hub.link(swarm, ken.client.peer_id(), yui.client.peer_id());
    settle().await;
    assert_eq!(heard(&mut alerts).await, (vec![], Some(0)));
    let mut seen = Vec::new();
    while let Some(Some(event)) = all_events.next().now_or_never() {
        seen.push(json!(event));
    }
    while let Some(Some(event)) = events.next().now_or_never() {
        seen.push(json!(event));
    }
    assert!(!seen.is_empty());
    seen.retain(|event| event.to_string().contains(MARK));
    assert_eq!(seen, Vec::<Value>::new());

    let mut values = Vec::new();
    for (topic, id) in [(Some(&lobby), hers), (Some(&lobby), his), (None, hers)] {
        values.push(json!({
            "topic": topic, "id": id, "ids": [id], "limit": 50, "text": "heron", "key": "heron",
            "content": "+", "author": ken.client.author(), "person": ken.client.author(),
        }));
    }
    // Scripts see everything, which shows that the word is there to be found.
    let shown_to_scripts = methods_with_mark(&yui.client, &values[1..]).await;
    for method in [
        "read",
        "search",
        "request.list",
        "bookmark.list",
        "peers",
        "explain",
        "kv.get",
    ] {
        assert!(shown_to_scripts.contains(&method), "{method}");
    }
    assert_eq!(methods_with_mark(&reader, &values).await, [""; 0]);
    let export = yui.profile.exports.run(&yui.client, None).await;
    let text = export.expect("exported").all_text();
    assert!(text.contains("heron") && !text.contains(MARK), "{text}");
    let offline = yui.profile.offline().in_scope(Scope::Circle);
    assert_eq!(methods_with_mark(&offline, &values).await, [""; 0]);
}

#[tokio::test(start_paused = true)]
async fn a_key_that_a_hidden_person_wrote_last_is_empty_for_a_writer_too() {
    let hub = Hub::new();
    let [aya, ken, yui] = founded(&hub).await;
    let write = async |client: &Client, key: &str| {
        let writes = [json!({ "key": key, "value": "mine", "only_if": "absent" })];
        let write = json!({ "kv.write": { "topic": "lobby", "writes": writes } });
        let written = client.call(serde_json::from_value(write).expect("a request"));
        written.await.map(drop).map_err(|failure| failure.code)
    };
    assert_eq!(write(&ken.client, "his").await, Ok(()));
    assert_eq!(write(&yui.client, "hers").await, Ok(()));
    aya.label(Word::Hide, &ken).await.expect("hidden");

    // A script sees his value, and every reader sees hers.
    assert_eq!(write(&aya.client, "his").await, Err(Code::Conflict));
    assert_eq!(write(&aya.reader(), "hers").await, Err(Code::Conflict));
    assert_eq!(write(&aya.reader(), "his").await, Ok(()));
    assert_eq!(write(&aya.reader(), "his").await, Err(Code::Conflict));
}
