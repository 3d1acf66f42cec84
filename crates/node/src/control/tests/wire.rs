//! Compares the messages on the control socket with those in `wire.txt`.
//!
//! A difference means that programs which were written for the socket may not work any more.
//! `KUKURI_TEST_WRITE=1` writes the file anew, and its diff shows the change to those programs.

use std::{
    fs,
    path::PathBuf,
    sync::{Mutex, PoisonError},
};

use kukuri_application::{engine::Condition, testing::clock::ManualClock};
use kukuri_domain::{AuthorId, EntryKey, EntryValue, EventId};
use serde_json::Value;
use tokio::{
    io::{AsyncRead, AsyncWrite},
    task::JoinSet,
};

use super::*;
use crate::client::{Before, BookmarkQuery, EntryQuery, EntryWrite, InboxQuery};

/// Fields whose values differ from run to run.
const RESTLESS: [&str; 5] = ["sig", "pid", "uptime_ms", "memory_bytes", "cpu_ms"];

/// Characters of a text that are written down.
const SHOWN_CHARS: usize = 256;

/// Stands between clients and a node, and writes down what they say to each other.
struct Tap {
    home: Home,
    said: Arc<Mutex<Vec<String>>>,
    _folder: TempDir,
    _tasks: JoinSet<()>,
}

impl Tap {
    fn before(node: &Home) -> Self {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let home = home_in(folder.path());
        let listener = UnixListener::bind(home.control_socket()).expect("bound");
        let place = SocketPath::of_running(node);
        let said = Arc::default();
        let mut tasks = JoinSet::new();
        let recorded = Arc::clone(&said);
        tasks.spawn(async move {
            let mut open = JoinSet::new();
            while let Ok((client, _)) = listener.accept().await {
                let node = UnixStream::connect(place.path()).await.expect("served");
                let (from_client, to_client) = client.into_split();
                let (from_node, to_node) = node.into_split();
                open.spawn(pass_on(from_client, to_node, '>', Arc::clone(&recorded)));
                open.spawn(pass_on(from_node, to_client, '<', Arc::clone(&recorded)));
            }
        });
        Self {
            home,
            said,
            _folder: folder,
            _tasks: tasks,
        }
    }

    fn said(&self) -> String {
        let said = self.said.lock().unwrap_or_else(PoisonError::into_inner);
        said.join("\n") + "\n"
    }
}

async fn pass_on(
    from: impl AsyncRead + Unpin,
    mut to: impl AsyncWrite + Unpin,
    mark: char,
    said: Arc<Mutex<Vec<String>>>,
) {
    let mut lines = BufReader::new(from).lines();
    while let Ok(Some(line)) = lines.next_line().await {
        if let Some(shown) = shown(&line) {
            let mut said = said.lock().unwrap_or_else(PoisonError::into_inner);
            said.push(format!("{mark} {shown}"));
        }
        if to.write_all(format!("{line}\n").as_bytes()).await.is_err() {
            return;
        }
    }
}

/// A message as it is written down; `None` for an event that comes sooner or later.
fn shown(line: &str) -> Option<String> {
    let Ok(message) = serde_json::from_str::<Value>(line) else {
        return Some(line.to_owned());
    };
    let event = &message["params"]["event"]["type"];
    (event.is_null() || event == "topic_joined").then(|| still(&message))
}

/// JSON with its fields in order, without what differs from run to run.
fn still(value: &Value) -> String {
    match value {
        Value::Object(fields) => {
            let mut shown: Vec<String> = fields
                .iter()
                .map(|(name, value)| {
                    if RESTLESS.contains(&name.as_str()) {
                        format!("{name:?}:\"...\"")
                    } else {
                        format!("{name:?}:{}", still(value))
                    }
                })
                .collect();
            shown.sort();
            format!("{{{}}}", shown.join(","))
        }
        Value::Array(items) => {
            let shown: Vec<String> = items.iter().map(still).collect();
            format!("[{}]", shown.join(","))
        }
        Value::String(text) if text.len() > SHOWN_CHARS => {
            format!("\"{} bytes\"", text.len())
        }
        other => other.to_string(),
    }
}

fn key(name: &str) -> EntryKey {
    EntryKey::new(name).expect("a key")
}

/// Makes every request that a client knows.
async fn ask_for_everything(client: &Client) -> Result<(), Failure> {
    client.join(lobby()).await?;
    client.topics().await?;
    client.topic(lobby()).await?;
    client.set_profile("Mika", Some("weaves")).await?;
    client.set_profile("Mika", None).await?;
    client.profile_of(client.author()).await?;
    client.person(client.author()).await?;
    ask_about_posts(client).await?;
    ask_about_entries(client).await?;
    let stranger = AuthorId([3; 32]);
    client.find_author("mika").await?;
    client.find_author("nobody").await?;
    client.mute(stranger).await?;
    client.muted().await?;
    client.unmute(stranger).await?;
    client.peers(lobby()).await?;
    client.all_peers().await?;
    client.explain(lobby()).await?;
    client.status().await?;
    client.look_again().await?;
    client.leave(lobby()).await?;
    Ok(())
}

async fn ask_about_posts(client: &Client) -> Result<(), Failure> {
    let topic = &lobby();
    let first = client.post(topic, "東京 is\nfar").await?.event.id();
    client.reply(topic, first, "not by train").await?;
    client.edit(topic, first, "東京 is near").await?;
    let reaction = client.react(topic, first, "🎉").await?.id;
    client.read(ReadQuery::newest(topic, 10)).await?;
    client.delete(topic, reaction).await?;
    client.quote(topic, first, "so true", None).await?;
    client.quote(topic, first, "", Some(topic.into())).await?;
    client.thread(topic, first).await?;
    client.posts(topic, vec![first]).await?;
    let begins = first.to_string()[..8].parse().expect("eight digits");
    client.find_post(topic, begins).await?;
    for before in [Before::Event(first), Before::Time(START)] {
        let query = ReadQuery {
            before: Some(before),
            author: Some(client.author()),
            roots: true,
            ..ReadQuery::newest(topic, 10)
        };
        client.read(&query).await?;
    }
    for (topic, before) in [(None, None), (Some(topic.into()), Some(START))] {
        let query = FindQuery {
            text: "東京".to_owned(),
            topic,
            limit: 10,
            before,
        };
        client.search(&query).await?;
    }
    let query = InboxQuery {
        limit: 10,
        before: None,
    };
    client.inbox(query).await?;
    client.add_bookmark(topic, first).await?;
    let query = BookmarkQuery {
        limit: 10,
        before: None,
    };
    client.bookmarks(query).await?;
    client.remove_bookmark(first.into()).await?;
    client.mark_read(topic, first).await
}

async fn ask_about_entries(client: &Client) -> Result<(), Failure> {
    let topic = &lobby();
    let value = |bytes: &[u8]| EntryValue::new(bytes.to_vec()).expect("a short value");
    let mut text = EntryWrite::new(key("tea"), Some(value("緑茶".as_bytes())));
    text.ttl_ms = Some(60_000);
    text.only_if = Some(Condition::Absent);
    let bytes = EntryWrite::new(key("bytes"), Some(value(&[0xff, 0])));
    let written = client.write_entries(topic, vec![text, bytes]).await?;
    let mut change = EntryWrite::new(key("tea"), Some(value(b"")));
    let revision = written[0].revision.to_string();
    change.only_if = Some(Condition::Revision(revision.parse().expect("an id")));
    client.write_entries(topic, vec![change]).await?;
    client.entry(topic, key("tea")).await?;
    client.entry(topic, key("never written")).await?;
    for (prefix, after) in [("", None), ("t", Some(key("bytes")))] {
        let query = EntryQuery {
            topic: topic.into(),
            prefix: prefix.to_owned(),
            after,
            limit: 1,
            containing: String::new(),
        };
        client.entries(&query).await?;
    }
    let deletion = EntryWrite::delete(key("tea"));
    client.write_entries(topic, vec![deletion]).await?;
    client.entry_history(topic, key("tea"), 10).await?;
    Ok(())
}

/// What is refused, and how.
async fn ask_in_vain(client: &Client) {
    let nowhere = kukuri_domain::TopicRef::from(&lobby());
    let nothing = EventId([9; 32]);
    for error in [
        client.post(&nowhere, "x").await.map(drop),
        client.subscribe(&nowhere).await.map(drop),
        client.mark_read(&nowhere, nothing).await,
    ] {
        assert_eq!(error.map_err(|error| error.code), Err(Code::NotJoined));
    }
}

/// A public topic has no members, and each says so.
async fn ask_about_members(client: &Client) {
    client.join(lobby()).await.expect("joined");
    let topic = &lobby();
    let person = AuthorId([3; 32]);
    let line = EventId([9; 32]);
    let in_ten = UnixMs(START.0 + 10_000);
    for error in [
        client.invite(topic, true, Some(in_ten)).await.map(drop),
        client.invites(topic).await.map(drop),
        client.revoke(topic, Some(line), Some(line)).await,
        client.members(topic).await.map(drop),
        client.remove_member(topic, person, Some(line)).await,
        client.name_admin(topic, person).await,
        client.owner_key(topic).await.map(drop),
        client.forget_owner_key(topic).await,
        client.rotate(topic).await,
        client.topic_log(topic).await.map(drop),
    ] {
        assert_eq!(error.map_err(|error| error.code), Err(Code::NotPrivate));
    }
    let taken = client.take_owner_key(topic, "no key").await;
    assert_eq!(taken.map_err(|error| error.code), Err(Code::Ticket));
    let accepted = client.accept("no ticket").await;
    assert_eq!(accepted.map_err(|error| error.code), Err(Code::Ticket));
    ask_about_talks(client).await;
    client.leave(topic).await.expect("left");
    let devices = client.own_devices().await.expect("an answer").devices;
    assert_eq!(devices, []);
    let me = client.peer_id();
    let added = client.add_device(kukuri_domain::DeviceId([3; 32]), me);
    let added = added.await.map(drop);
    assert_eq!(added.map_err(|error| error.code), Err(Code::Refused));
    let removed = client
        .remove_device(kukuri_domain::PeerId([3; 32]), Default::default())
        .await;
    assert_eq!(removed.map_err(|error| error.code), Err(Code::NotFound));
}

/// Nobody else is there, and nobody has asked.
async fn ask_about_talks(client: &Client) {
    assert_eq!(client.requests().await, Ok(Vec::new()));
    let stranger = AuthorId([3; 32]);
    let nothing = EventId([9; 32]);
    let name = "den".parse().expect("a name");
    for error in [
        client.talk(stranger).await.map(drop),
        client.accept_request(nothing, None).await.map(drop),
        client.decline_request(nothing).await,
        client
            .create_from(name, lobby(), vec![stranger], None, None)
            .await
            .map(drop),
    ] {
        assert_eq!(error.map_err(|error| error.code), Err(Code::NotFound));
    }
}

/// Messages of other people's programs. They leave out optional fields, add unknown ones, give
/// parameters by their place, and make mistakes.
const OF_OTHERS: &[&str] = &[
    r#"{"jsonrpc":"2.0","id":"a","method":"topic.list"}"#,
    r#"{"jsonrpc":"2.0","id":[1],"method":"topic.list","params":null}"#,
    r#"{"jsonrpc":"2.0","id":2,"method":"topic.list","params":[],"more":1}"#,
    r#"{"jsonrpc":"2.0","id":3,"method":"muted","params":[7]}"#,
    r#"{"jsonrpc":"2.0","id":4,"method":"muted","params":{"more":1}}"#,
    r#"{"jsonrpc":"2.0","id":5,"method":"look_again","params":"more"}"#,
    r##"{"jsonrpc":"2.0","id":6,"method":"topic.join","params":{"topic":"#Tea","more":1}}"##,
    r#"{"jsonrpc":"2.0","id":7,"method":"topic.leave","params":["tea"]}"#,
    r#"{"jsonrpc":"2.0","id":8,"method":"topic.join","params":["tea"]}"#,
    r#"{"jsonrpc":"2.0","id":9,"method":"post","params":{"topic":"tea","text":"by name"}}"#,
    r#"{"jsonrpc":"2.0","id":10,"method":"post","params":["tea","by place"]}"#,
    r#"{"jsonrpc":"2.0","id":12,"method":"post","params":{"topic":"tea"}}"#,
    r#"{"jsonrpc":"2.0","id":13,"method":"post","params":{"topic":7,"text":"x"}}"#,
    r#"{"jsonrpc":"2.0","id":14,"method":"post","params":{"topic":"tea","text":"x","reply_to":"y"}}"#,
    r#"{"jsonrpc":"2.0","id":15,"method":"peers","params":{}}"#,
    r#"{"jsonrpc":"2.0","id":16,"method":"peers","params":[null]}"#,
    r#"{"jsonrpc":"2.0","id":17,"method":"read","params":{"topic":"tea","limit":0}}"#,
    r#"{"jsonrpc":"2.0","id":18,"method":"read","params":["tea",0]}"#,
    r#"{"jsonrpc":"2.0","id":19,"method":"read","params":{"topic":"tea","limit":-1}}"#,
    r#"{"jsonrpc":"2.0","id":20,"method":"read","params":{"topic":"tea","limit":1,"before":{"read":1}}}"#,
    r#"{"jsonrpc":"2.0","id":21,"method":"search","params":{"text":"","limit":1}}"#,
    r#"{"jsonrpc":"2.0","id":22,"method":"set_profile","params":{"name":""}}"#,
    r#"{"jsonrpc":"2.0","id":23,"method":"kv.list","params":{"topic":"tea","limit":1}}"#,
    r#"{"jsonrpc":"2.0","id":24,"method":"kv.write","params":{"topic":"tea","writes":[{"key":"a","value":null,"more":1}]}}"#,
    r#"{"jsonrpc":"2.0","id":25,"method":"kv.write","params":{"topic":"tea","writes":[{"key":"a","value":"1","value_base64":"MQ=="}]}}"#,
    r#"{"jsonrpc":"2.0","id":26,"method":"kv.write","params":{"topic":"tea","writes":[{"key":"a","value_base64":"?"}]}}"#,
    r#"{"jsonrpc":"2.0","id":27,"method":"kv.write","params":{"topic":"tea","writes":[{"key":""}]}}"#,
    r#"{"jsonrpc":"2.0","id":60,"method":"draft.set","params":{"topic":"tea","text":"unsent"}}"#,
    r#"{"jsonrpc":"2.0","id":61,"method":"draft.get","params":{"topic":"tea"}}"#,
    r#"{"jsonrpc":"2.0","id":62,"method":"topic.set_preferences","params":{"topic":"tea","is_muted":true,"notify":"all"}}"#,
    r#"{"jsonrpc":"2.0","id":63,"method":"topic.preferences","params":{}}"#,
    r#"{"jsonrpc":"2.0","id":64,"method":"inbox.mark_read","params":{"ids":["0a0a0a0a0a0a0a0a"],"until":1}}"#,
    r#"{"jsonrpc":"2.0","id":65,"method":"notifications","params":{"topic":"tea","ids":[]}}"#,
    r#"{"jsonrpc":"2.0","id":66,"method":"topic.owned","params":{}}"#,
    r#"{"jsonrpc":"2.0","id":67,"method":"unread"}"#,
    r#"{"jsonrpc":"2.0","id":68,"method":"topic.set_nickname","params":{"topic":"tea","nickname":"Tea room"}}"#,
    r#"{"jsonrpc":"2.0","id":69,"method":"contact.set_nickname","params":["0303030303030303030303030303030303030303030303030303030303030303","Oma"]}"#,
    r#"{"jsonrpc":"2.0","id":70,"method":"contact.list"}"#,
    r#"{"jsonrpc":"2.0","id":28,"method":"no.such","params":{"topic":"tea"}}"#,
    r#"{"jsonrpc":"2.0","id":29,"method":"event","params":{}}"#,
    r#"{"jsonrpc":"2.0","id":30,"method":"Post","params":{}}"#,
    r#"{"jsonrpc":"2.0","id":31,"method":"unsubscribe","params":{"subscription":9}}"#,
    r#"{"jsonrpc":"2.0","id":32,"method":"hello","params":{"protocol":9,"program":"again","more":1}}"#,
    r#"{"jsonrpc":"2.0","id":33,"method":"hello","params":{"protocol":1}}"#,
    r#"{"jsonrpc":"2.0","id":34,"method":7}"#,
    r#"{"id":35,"method":"status"}"#,
    "status",
];

async fn ask_as_others_do(home: &Home) {
    let mut raw = Raw::open(home).await;
    for line in [
        r#"{"jsonrpc":"2.0","id":1,"method":"no.such"}"#,
        r#"{"jsonrpc":"2.0","id":2,"method":"hello","params":{}}"#,
        r#"{"jsonrpc":"2.0","id":3,"method":"topic.list"}"#,
        r#"{"jsonrpc":"2.0","id":4,"method":"hello","params":[1,"by place"]}"#,
    ] {
        raw.say(line).await;
        raw.hear().await;
    }
    for line in OF_OTHERS {
        raw.say(line).await;
        raw.hear().await;
    }
    let long = "x".repeat(65_537);
    raw.say(&format!(
        r#"{{"jsonrpc":"2.0","id":36,"method":"kv.write","params":{{"topic":"tea","writes":[{{"key":"a","value":"{long}"}}]}}}}"#
    ))
    .await;
    raw.hear().await;
}

#[tokio::test]
async fn what_goes_over_the_socket_holds_still() {
    let served = served_at(Arc::new(ManualClock::new(START)));
    let tap = Tap::before(&served.home);
    let client = attached(&tap.home).await;
    within(ask_in_vain(&client)).await;
    within(ask_for_everything(&client)).await.expect("answers");
    let mut events = client.subscribe_all().await.expect("up");
    let here = served.node.client();
    here.join(lobby()).await.expect("joined");
    within(events.next()).await.expect("told");
    drop(events);
    drop(client.subscribe(lobby()).await.expect("joined"));
    assert_eq!(client.leave(lobby()).await, Ok(true));
    within(ask_about_members(&client)).await;
    ask_as_others_do(&tap.home).await;

    let said = tap.said();
    let file = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("src/control/tests/wire.txt");
    if std::env::var_os("KUKURI_TEST_WRITE").is_some() {
        fs::write(&file, &said).expect("the source tree is writable");
    }
    // A file that is not there says nothing, which is shown as the difference.
    let kept = fs::read_to_string(&file).unwrap_or_default();
    for (kept, said) in kept.lines().zip(said.lines()) {
        assert_eq!(kept, said);
    }
    assert_eq!(kept.lines().count(), said.lines().count());
}
