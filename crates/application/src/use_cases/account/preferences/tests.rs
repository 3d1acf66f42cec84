//! Tests of the user's own settings and marks, such as muted topics and the inbox's read marks, on one device and on
//! two.

use std::{sync::Arc, time::Duration};

use kukuri_domain::{
    DeviceId, EntryValue, Epoch, EventId, PeerId, TopicName, TopicRef, UnixMs,
    limits::ENTRY_VALUE_BYTES_MAX,
    peer::PeerSpec,
    topic::{GroupId, Visibility},
};
use serde_json::{Value, json};
use tokio::task::JoinSet;

use super::INBOX_MARKS_MAX;
use crate::{
    Client, Code, Failure,
    catalogue::problems::FrontEndProblem,
    client::{FrontEnd, InboxQuery, NodeEvents, Params, Profile, Request, Services},
    engine::{ConfiguredPeersSource, Engine, EntryWrite, Ports, Settings},
    ports::{Clock, GroupChange, JoinedTopic, KeyStore},
    testing::{
        book::MemoryBook,
        clock::TokioClock,
        eventually,
        network::{Hub, address_of},
        store::MemoryStore,
        vault::FakeIdentity,
    },
    views::{Alert, Changed, InboxItemView, NotifyLevel, TopicEvent, TopicPreferences},
};

const START: UnixMs = UnixMs(1_795_252_400_000);

const HOUR_MS: u64 = 60 * 60 * 1_000;

const YEAR_MS: i64 = 365 * 24 * 60 * 60 * 1_000;

/// The clock is paused, so a failure costs no time.
const PATIENCE: Duration = Duration::from_secs(600);

struct Device {
    client: Client,
    engine: Engine,
    ports: Ports,
    _tasks: JoinSet<()>,
}

impl Device {
    /// A device of a person, in the lobby. It knows the address of device 1.
    async fn new(hub: &Hub, number: u8, person: u64) -> Self {
        Self::with_clock(hub, number, person, TokioClock::new(START)).await
    }

    async fn with_clock(hub: &Hub, number: u8, person: u64, clock: TokioClock) -> Self {
        let clock: Arc<dyn Clock> = Arc::new(clock);
        let store = Arc::new(MemoryStore::new(clock.clone()));
        let first = PeerSpec {
            peer: PeerId([1; 32]),
            addresses: vec![address_of(PeerId([1; 32]))],
        };
        let known = Vec::from_iter((number != 1).then_some(first));
        let device = Self::start(Ports {
            book: Arc::new(MemoryBook::beside(store.clone())),
            store,
            network: hub.network(PeerId([number; 32])),
            sources: vec![Arc::new(ConfiguredPeersSource::manual(known))],
            identity: Arc::new(FakeIdentity::from_seed(person)),
            device: Arc::new(FakeIdentity::from_seed(1_000 + u64::from(number))),
            clock,
        });
        device.client.join(lobby()).await.expect("joined");
        device
    }

    fn start(ports: Ports) -> Self {
        let engine = Engine::start(ports.clone(), Settings::default());
        let profile = Profile {
            name: "default".to_owned(),
            home: String::new(),
            version: String::new(),
            author: ports.identity.author(),
            peer_id: ports.network.local_peer(),
            key_store: KeyStore::Memory,
        };
        let services = Services::default();
        let mut tasks = JoinSet::new();
        Self {
            client: Client::start(engine.clone(), &ports, profile, services, &mut tasks),
            engine,
            ports,
            _tasks: tasks,
        }
    }

    async fn restart(self) -> Self {
        self.engine.shutdown().await;
        let device = Self::start(self.ports);
        device.engine.join_recorded().await.expect("joined");
        device
    }

    /// Adds device 2 of the same person, as pairing does.
    async fn pair(&self, hub: &Hub) -> Self {
        let second = Self::new(hub, 2, 1).await;
        let device = DeviceId(second.ports.device.author().0);
        let added = self.client.add_device(device, second.client.peer_id());
        let statements = added.await.expect("added").statements;
        let group = GroupId(statements[0].id().0);
        let change = GroupChange {
            statements,
            ..GroupChange::new(group)
        };
        let joined = JoinedTopic {
            id: group.local_id(),
            name: TopicName::of_devices(),
            visibility: Visibility::Private,
            epoch: Epoch(0),
            joined_at: START,
        };
        let book = &second.ports.book;
        book.change_group(change).await.expect("stored");
        book.join(joined).await.expect("stored");
        second.engine.join_recorded().await.expect("joined");
        second
    }

    async fn draft(&self) -> Option<String> {
        self.client.draft(lobby(), None).await.expect("read")
    }

    async fn set_draft(&self, text: &str) {
        let saved = self.client.set_draft(lobby(), None, text).await;
        saved.expect("saved");
    }

    async fn choose(&self, is_muted: Option<bool>, notify: Option<NotifyLevel>) {
        let chosen = self.client.set_topic_preferences(lobby(), is_muted, notify);
        chosen.await.expect("stored");
    }

    async fn chosen(&self) -> Vec<(bool, NotifyLevel)> {
        let all = self.client.topic_preferences().await.expect("read");
        let pair = |one: &TopicPreferences| (one.is_muted, one.notify);
        all.iter().map(pair).collect()
    }

    async fn mute_for(&self, duration_ms: u64) {
        let muted = self.client.mute_topic_for(lobby(), duration_ms).await;
        muted.expect("muted");
    }

    /// Whether the lobby is muted, and until when.
    async fn mute(&self) -> (bool, Option<UnixMs>) {
        let all = self.client.topic_preferences().await.expect("read");
        all.first()
            .map_or((false, None), |one| (one.is_muted, one.muted_until))
    }

    async fn mark_unread(&self, is_marked: bool) {
        let marked = self.client.mark_topic_unread(lobby(), is_marked).await;
        marked.expect("stored");
    }

    async fn is_marked_unread(&self) -> bool {
        let topic = self.client.topic(lobby()).await;
        topic.expect("joined").is_marked_unread
    }

    async fn badge(&self) -> u64 {
        self.client.unread().await.expect("counted").total
    }

    async fn inbox(&self) -> Vec<InboxItemView> {
        let query = InboxQuery {
            limit: 10,
            before: None,
        };
        self.client.inbox(query).await.expect("read")
    }

    async fn new_texts(&self) -> Vec<String> {
        let new = self.inbox().await.into_iter().filter(|item| item.is_new);
        new.map(|item| item.post.text().to_owned()).collect()
    }

    /// The value of an entry of the devices' topic, as a released window reads it.
    async fn raw(&self, key: &str) -> Value {
        let key = key.parse().expect("a key");
        let entry = self.client.entry(TopicName::of_devices(), key).await;
        json!(entry.expect("read"))["value"].take()
    }

    /// Writes an entry of the devices' topic, as a released window does.
    async fn write_raw(&self, key: &str, text: &str) {
        let value = EntryValue::new(text.into()).expect("a value");
        let writes = vec![EntryWrite::new(key.parse().expect("a key"), Some(value))];
        let written = self.client.write_entries(TopicName::of_devices(), writes);
        written.await.expect("written");
    }
}

fn lobby() -> TopicName {
    "lobby".parse().expect("a name")
}

async fn until(what: &str, mut is_so: impl AsyncFnMut() -> bool) {
    let polled = async {
        while !is_so().await {
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    };
    let ended = tokio::time::timeout(PATIENCE, polled).await;
    ended.unwrap_or_else(|_| panic!("not in time: {what}"));
}

/// Waits for a change, which must come as the event that released clients know.
async fn changed(events: &mut NodeEvents, what: Changed) {
    loop {
        let next = tokio::time::timeout(PATIENCE, events.next()).await;
        let event = next.expect("in time").expect("the node runs");
        if event.changed == Some(what) {
            assert_eq!((event.topic, event.event), (None, TopicEvent::Read));
            return;
        }
    }
}

/// Has another person post these texts, and waits until Ann's device has them.
async fn posts_of_bob(hub: &Hub, ann: &Device, texts: &[&str]) -> (Device, Vec<EventId>) {
    ann.client.set_profile("Ann", None).await.expect("named");
    let bob = Device::new(hub, 3, 3).await;
    let mut ids = Vec::new();
    for text in texts {
        let post = bob.client.post(lobby(), text).await.expect("posted");
        ids.push(post.event.id());
    }
    let has_all = async || {
        let posts = ann.client.posts(lobby(), ids.clone()).await;
        posts.expect("read").len() == ids.len()
    };
    until("the posts arrive", has_all).await;
    (bob, ids)
}

#[tokio::test(start_paused = true)]
async fn a_single_device_keeps_everything_over_a_restart() {
    let hub = Hub::new();
    let ann = Device::new(&hub, 1, 1).await;
    let _bob = posts_of_bob(&hub, &ann, &["@Ann one", "@Ann two"]).await;
    let mut events = ann.client.subscribe_all().await.expect("a node");
    assert_eq!((ann.draft().await, ann.chosen().await), (None, vec![]));
    let thread = Some(EventId([7; 32]));
    ann.set_draft("土曜の件").await;
    let reply = ann.client.set_draft(lobby(), thread, "a reply").await;
    reply.expect("saved");
    changed(&mut events, Changed::Drafts).await;
    ann.choose(Some(true), Some(NotifyLevel::All)).await;
    changed(&mut events, Changed::Preferences).await;
    let mut items = ann.inbox().await;
    items.retain(|item| item.post.text() == "@Ann one");
    let marked = ann.client.mark_inbox_read(vec![items[0].id.clone()], None);
    marked.await.expect("marked");
    changed(&mut events, Changed::Inbox).await;

    let ann = ann.restart().await;
    assert_eq!(ann.draft().await.as_deref(), Some("土曜の件"));
    let reply = ann.client.draft(lobby(), thread).await.expect("read");
    assert_eq!(reply.as_deref(), Some("a reply"));
    assert_eq!(ann.chosen().await, [(true, NotifyLevel::All)]);
    assert_eq!(ann.new_texts().await, ["@Ann two"]);
    ann.set_draft("").await;
    assert_eq!(ann.draft().await.as_deref(), Some(""));
}

#[tokio::test(start_paused = true)]
async fn a_later_device_gets_mutes_and_its_changes_come_back() {
    let hub = Hub::new();
    let first = Device::new(&hub, 1, 1).await;
    first.choose(Some(true), Some(NotifyLevel::All)).await;
    let second = first.pair(&hub).await;
    until("it arrives", async || !second.chosen().await.is_empty()).await;
    assert_eq!(second.chosen().await, [(true, NotifyLevel::Mine)]);

    let mut events = first.client.subscribe_all().await.expect("a node");
    second.choose(Some(false), None).await;
    changed(&mut events, Changed::Preferences).await;
    assert_eq!(first.chosen().await, [(false, NotifyLevel::All)]);
}

#[tokio::test(start_paused = true)]
async fn a_timed_mute_outlasts_a_restart_and_ends_by_itself() {
    let hub = Hub::new();
    let ann = Device::new(&hub, 1, 1).await;
    let (_bob, posts) = posts_of_bob(&hub, &ann, &["hello"]).await;
    ann.choose(Some(true), Some(NotifyLevel::All)).await;
    let end = UnixMs(ann.client.now().0 + HOUR_MS);
    ann.mute_for(HOUR_MS).await;

    let ann = ann.restart().await;
    let notifying = async || {
        let found = ann.client.notifications(lobby(), posts.clone()).await;
        found.expect("read").len()
    };
    tokio::time::sleep(Duration::from_millis(end.0 - ann.client.now().0 - 1_000)).await;
    assert_eq!(ann.mute().await, (true, Some(end)));
    assert_eq!((notifying().await, ann.badge().await), (0, 0));
    tokio::time::sleep(Duration::from_secs(1)).await;
    assert_eq!(ann.mute().await, (false, None));
    assert_eq!((notifying().await, ann.badge().await), (1, 1));
}

#[tokio::test(start_paused = true)]
async fn a_timed_mute_lasts_at_most_a_week() {
    let hub = Hub::new();
    let ann = Device::new(&hub, 1, 1).await;
    let week_ms = 7 * 24 * HOUR_MS;
    for duration_ms in [0, week_ms + 1, u64::MAX] {
        let refused = ann.client.mute_topic_for(lobby(), duration_ms).await;
        assert_eq!(refused.expect_err("refused").code, Code::Usage);
    }
    assert_eq!(ann.mute().await, (false, None));
    ann.mute_for(week_ms).await;
    assert!(ann.mute().await.0);
}

#[tokio::test(start_paused = true)]
async fn a_mute_survives_a_corrected_clock_and_keeps_its_length() {
    let minutes = |count: u64| tokio::time::sleep(Duration::from_secs(count * 60));
    let clock = TokioClock::new(START);
    let hub = Hub::new();
    let ann = Device::with_clock(&hub, 1, 1, clock.clone()).await;
    clock.set_ahead_ms(9 * HOUR_MS.cast_signed());
    minutes(1).await;
    ann.mute_for(HOUR_MS).await;
    minutes(20).await;
    clock.set_ahead_ms(0);
    assert!(ann.mute().await.0);
    minutes(39).await;
    assert!(ann.mute().await.0);
    minutes(2).await;
    assert_eq!(ann.mute().await, (false, None));
    // It does not begin again when its wrong start has come.
    clock.set_ahead_ms(8 * HOUR_MS.cast_signed() + 1_800_000);
    assert_eq!(ann.mute().await, (false, None));
}

#[tokio::test(start_paused = true)]
async fn a_timed_mute_reaches_other_devices_and_is_no_mute_for_a_released_one() {
    let hub = Hub::new();
    let first = Device::new(&hub, 1, 1).await;
    let second = first.pair(&hub).await;
    let id = first.client.topic(lobby()).await.expect("joined").id;
    let key = format!("muted-topic/{id}");
    // A released version mutes only for `true`, and writes that or `false`.
    for (text, is_muted) in [("true", true), ("false", false)] {
        let since = first.client.now().0;
        first.mute_for(HOUR_MS).await;
        let timed = (true, Some(UnixMs(since + HOUR_MS)));
        until("it arrives", async || second.mute().await == timed).await;
        let shared = format!(r#"{{"since":{since},"duration_ms":{HOUR_MS}}}"#);
        assert_eq!(second.raw(&key).await, shared);

        second.write_raw(&key, text).await;
        until("it is replaced", async || {
            first.mute().await == (is_muted, None)
        })
        .await;
    }
}

#[tokio::test(start_paused = true)]
async fn an_empty_topic_is_marked_as_unread_over_a_restart_and_on_all_devices() {
    let hub = Hub::new();
    let first = Device::new(&hub, 1, 1).await;
    first.mark_unread(true).await;
    assert!(first.is_marked_unread().await);
    let second = first.pair(&hub).await;
    until("it arrives", async || second.is_marked_unread().await).await;

    let mut events = first.client.subscribe_all().await.expect("a node");
    second.mark_unread(false).await;
    changed(&mut events, Changed::Preferences).await;
    until("it is gone", async || !first.is_marked_unread().await).await;
    first.mark_unread(true).await;
    assert!(first.restart().await.is_marked_unread().await);
}

#[tokio::test(start_paused = true)]
async fn a_marked_topic_counts_once_and_does_not_notify_again() {
    let hub = Hub::new();
    let ann = Device::new(&hub, 1, 1).await;
    let (_bob, posts) = posts_of_bob(&hub, &ann, &["hello"]).await;
    ann.choose(None, Some(NotifyLevel::All)).await;
    ann.mark_unread(true).await;
    assert_eq!(ann.badge().await, 1);
    ann.mark_unread(false).await;
    ann.client.mark_read(lobby(), posts[0]).await.expect("read");

    let mut alerts = ann.client.alerts().await.expect("a node");
    assert!(matches!(alerts.next().await, Some(Alert::Count(0))));
    ann.mark_unread(true).await;
    let next = tokio::time::timeout(PATIENCE, alerts.next()).await;
    assert!(matches!(next, Ok(Some(Alert::Count(1)))));
    assert!(tokio::time::timeout(PATIENCE, alerts.next()).await.is_err());
    assert_eq!(ann.client.topic(lobby()).await.expect("joined").unread, 0);
    ann.mute_for(HOUR_MS).await;
    assert_eq!(ann.badge().await, 0);
}

#[tokio::test(start_paused = true)]
async fn a_draft_that_an_earlier_release_shared_opens_until_it_is_changed_here() {
    let hub = Hub::new();
    let first = Device::new(&hub, 1, 1).await;
    let second = first.pair(&hub).await;
    let id = first.client.topic(lobby()).await.expect("joined").id;
    for key in [format!("topic-draft/{id}"), "draft/lobby".to_owned()] {
        first.write_raw(&key, "begun there").await;
        let opens = async || second.draft().await.as_deref() == Some("begun there");
        until("the second device opens it", opens).await;
        assert_eq!(first.draft().await.as_deref(), Some("begun there"));

        second.set_draft("went on here").await;
        let has_moved = async || first.draft().await.as_deref() == Some("");
        until("the shared draft is deleted", has_moved).await;
        assert_eq!(first.raw(&key).await, Value::Null);
        assert_eq!(second.draft().await.as_deref(), Some("went on here"));
        second.set_draft("").await;
        assert_eq!(second.draft().await.as_deref(), Some(""));
    }
}

#[tokio::test(start_paused = true)]
async fn a_draft_and_that_of_a_device_on_an_earlier_release_do_not_replace_each_other() {
    let hub = Hub::new();
    let ann = Device::new(&hub, 1, 1).await;
    let _second = ann.pair(&hub).await;
    let id = ann.client.topic(lobby()).await.expect("joined").id;
    let key = format!("topic-draft/{id}");
    ann.set_draft("typed here").await;
    ann.write_raw(&key, "typed there").await;
    assert_eq!(ann.draft().await.as_deref(), Some("typed here"));
    for text in ["typed here, and more", ""] {
        ann.set_draft(text).await;
        assert_eq!(ann.raw(&key).await, "typed there");
    }
}

#[tokio::test(start_paused = true)]
async fn the_entries_have_the_forms_of_released_windows() {
    let hub = Hub::new();
    let ann = Device::new(&hub, 1, 1).await;
    let (bob, posts) = posts_of_bob(&hub, &ann, &["@Ann hello"]).await;
    let _second = ann.pair(&hub).await;
    let id = ann.client.topic(lobby()).await.expect("joined").id;
    ann.choose(Some(true), None).await;
    assert_eq!(ann.raw(&format!("muted-topic/{id}")).await, "true");

    let mention = ann.inbox().await.remove(0);
    assert_eq!(mention.id, posts[0].to_string()[48..]);
    let list = format!(r#"{{"{}":{}}}"#, mention.id, mention.at.0);
    ann.write_raw("inbox", &list).await;
    assert_eq!(ann.new_texts().await, [""; 0]);

    let own = ann.client.post(lobby(), "mine").await.expect("posted");
    let react = async || bob.client.react(lobby(), own.event.id(), "+").await.is_ok();
    until("bob reacts", react).await;
    until("it arrives", async || ann.new_texts().await == ["mine"]).await;
    let reaction = ann.inbox().await.remove(0);
    let (post, at) = reaction.id.split_once('+').expect("it has a time");
    assert_eq!(post, &own.event.id().to_string()[48..]);
    assert_eq!(u64::from_str_radix(at, 36), Ok(reaction.at.0));
    let marked = ann.client.mark_inbox_read(vec![reaction.id.clone()], None);
    marked.await.expect("marked");
    let list = json!({ mention.id: mention.at, reaction.id: reaction.at });
    let text = ann.raw("inbox").await;
    let shared: Value = serde_json::from_str(text.as_str().expect("a text")).expect("JSON");
    assert_eq!(shared, list);
}

#[tokio::test(start_paused = true)]
async fn a_draft_does_not_pass_to_the_next_topic_of_its_name() {
    let hub = Hub::new();
    let ann = Device::new(&hub, 1, 1).await;
    let _second = ann.pair(&hub).await;
    let [family, home] = ["family", "home"].map(|name| name.parse::<TopicName>().expect("a name"));
    let client = &ann.client;
    client
        .create_private(family.clone())
        .await
        .expect("founded");
    let saved = client.set_draft(&family, None, "door code").await;
    saved.expect("saved");
    // 0.4.0 has also written an expiring copy under the name.
    let value = EntryValue::new("door code".into()).expect("a value");
    let copy = EntryWrite {
        ttl_ms: Some(60_000),
        ..EntryWrite::new("draft/family".parse().expect("a key"), Some(value))
    };
    let written = client.write_entries(TopicName::of_devices(), vec![copy]);
    written.await.expect("written");
    client.rename(&family, home.clone()).await.expect("renamed");
    client.join_public(&family).await.expect("joined");
    assert_eq!(client.draft(&family, None).await, Ok(None));
    let kept = client.draft(&home, None).await.expect("read");
    assert_eq!(kept.as_deref(), Some("door code"));
}

#[tokio::test(start_paused = true)]
async fn what_two_devices_read_while_apart_is_read_on_both() {
    let hub = Hub::new();
    let first = Device::new(&hub, 1, 1).await;
    let _bob = posts_of_bob(&hub, &first, &["@Ann one", "@Ann two", "@Ann three"]).await;
    first.choose(Some(true), None).await;
    let second = first.pair(&hub).await;
    let is_ready = async || second.inbox().await.len() == 3 && !second.chosen().await.is_empty();
    until("the second device has everything", is_ready).await;
    let peers = (first.client.peer_id(), second.client.peer_id());
    hub.set_connected(peers.0, peers.1, false);
    let items = first.inbox().await;
    for (device, item) in [&first, &second].into_iter().zip(&items) {
        let marked = device.client.mark_inbox_read(vec![item.id.clone()], None);
        marked.await.expect("marked");
    }
    hub.set_connected(peers.0, peers.1, true);
    for device in [&first, &second] {
        let agrees = async || device.new_texts().await == [items[2].post.text()];
        until("only the third is new", agrees).await;
    }
}

#[tokio::test(start_paused = true)]
async fn marking_everything_does_not_reach_into_the_future() {
    let hub = Hub::new();
    let ann = Device::new(&hub, 1, 1).await;
    let (bob, _) = posts_of_bob(&hub, &ann, &["@Ann before"]).await;
    let marked = ann.client.mark_inbox_read(vec![], Some(UnixMs(u64::MAX)));
    marked.await.expect("marked");
    tokio::time::advance(Duration::from_secs(1)).await;
    bob.client
        .post(lobby(), "@Ann after")
        .await
        .expect("posted");
    let is_new = async || ann.new_texts().await == ["@Ann after"];
    until("only the later post is new", is_new).await;
}

#[tokio::test(start_paused = true)]
async fn marking_everything_under_a_clock_that_is_ahead_hides_no_later_item() {
    let hub = Hub::new();
    let clock = TokioClock::new(START);
    let ann = Device::with_clock(&hub, 1, 1, clock.clone()).await;
    let (bob, _) = posts_of_bob(&hub, &ann, &["@Ann before"]).await;
    clock.set_ahead_ms(YEAR_MS);
    let marked = ann.client.mark_inbox_read(vec![], Some(ann.client.now()));
    marked.await.expect("marked");
    clock.set_ahead_ms(0);

    let posted = bob.client.post(lobby(), "@Ann after").await;
    posted.expect("posted");
    let is_new = async || ann.new_texts().await == ["@Ann after"];
    until("only the later post is new", is_new).await;
}

#[tokio::test(start_paused = true)]
async fn marking_everything_covers_what_arrived_under_a_clock_that_was_ahead() {
    let hub = Hub::new();
    let clock = TokioClock::new(START);
    let ann = Device::with_clock(&hub, 1, 1, clock.clone()).await;
    let (bob, _) = posts_of_bob(&hub, &ann, &["@Ann before"]).await;
    clock.set_ahead_ms(YEAR_MS);
    let posted = bob.client.post(lobby(), "@Ann meanwhile").await;
    posted.expect("posted");
    until("it arrives", async || ann.new_texts().await.len() == 2).await;
    clock.set_ahead_ms(0);

    tokio::time::advance(Duration::from_secs(1)).await;
    let marked = ann.client.mark_inbox_read(vec![], Some(ann.client.now()));
    marked.await.expect("marked");
    assert!(ann.new_texts().await.is_empty());
}

#[tokio::test(start_paused = true)]
async fn the_level_and_the_mute_decide_which_posts_notify() {
    let hub = Hub::new();
    let ann = Device::new(&hub, 1, 1).await;
    let (bob, mut ids) = posts_of_bob(&hub, &ann, &["@Ann hello", "hello all"]).await;
    let own = ann.client.post(lobby(), "@Ann myself").await;
    ids.push(own.expect("posted").event.id());
    let notified = async || {
        let views = ann.client.notifications(lobby(), ids.clone()).await;
        let views = views.expect("read").into_iter();
        let mut views = Vec::from_iter(views.map(|view| (view.is_for_me, view.post.event.id())));
        views.sort();
        views
    };
    assert_eq!(notified().await, [(true, ids[0])]);
    ann.choose(None, Some(NotifyLevel::None)).await;
    assert_eq!(notified().await, []);
    ann.choose(Some(true), Some(NotifyLevel::All)).await;
    assert_eq!(notified().await, []);
    ann.choose(Some(false), None).await;
    assert_eq!(notified().await, [(false, ids[1]), (true, ids[0])]);
    ann.client.mute(bob.client.author()).await.expect("muted");
    assert_eq!(notified().await, []);
}

#[tokio::test(start_paused = true)]
async fn input_over_a_limit_is_refused() {
    let ann = Device::new(&Hub::new(), 1, 1).await;
    let longest = "x".repeat(ENTRY_VALUE_BYTES_MAX);
    ann.set_draft(&longest).await;
    let too_long = format!("{longest}x");
    let refused = ann.client.set_draft(lobby(), None, &too_long).await;
    assert_eq!(refused.map_err(|error| error.code), Err(Code::TooLong));
    assert_eq!(ann.draft().await, Some(longest));
    for ids in [
        vec!["a".to_owned(); INBOX_MARKS_MAX + 1],
        vec!["a".repeat(33)],
    ] {
        let refused = ann.client.mark_inbox_read(ids, None).await;
        assert_eq!(refused.map_err(|error| error.code), Err(Code::Request));
    }
}

#[tokio::test(start_paused = true)]
async fn no_request_of_the_window_reaches_the_topic_of_the_devices() {
    let hub = Hub::new();
    let ann = Device::new(&hub, 1, 1).await;
    let _second = ann.pair(&hub).await;
    let shared = ann.client.topic(TopicName::of_devices()).await;
    let id = shared.expect("joined").id.to_string();
    let other = "ab".repeat(32);
    let spellings = [
        "kukuri/devices".to_owned(),
        " #Kukuri/Devices".to_owned(),
        "＃kukuri/devices".to_owned(),
        format!("id:{id}"),
        format!("id:{}", id[..8].to_uppercase()),
    ];
    let refusal = Failure::from(FrontEndProblem::DevicesTopic);
    let mut refused = Vec::new();
    for method in Request::METHODS {
        let fields: Vec<&str> = match method.params {
            Params::Fields(fields) => {
                let topics = fields.iter().filter(|(_, ty)| ty.contains("TopicRef"));
                topics.map(|(name, _)| *name).collect()
            }
            Params::Query("ReadQuery" | "FindQuery" | "EntryQuery") => vec!["topic"],
            Params::Query(_) => Vec::new(),
        };
        if !method.front_ends.contains(&FrontEnd::Window) {
            continue;
        }
        for (field, spelling) in fields
            .iter()
            .flat_map(|f| spellings.iter().map(move |s| (f, s)))
        {
            let mut params = json!({
                "topic": "lobby", "key": "inbox", "text": "x", "content": "+", "name": "x", "limit": 1,
                "is_typing": true, "words": "x", "code": "x", "until": 1, "accept": true,
                "id": other, "up_to": other, "person": other, "ids": [], "writes": [{ "key": "inbox" }],
                "file": format!("{other}-1"), "files": [], "is_kept": true,
                "into": "lobby", "is_pinned": true, "browser": "x", "folder": "x", "duration_ms": 0,
                "about": "x", "people": [], "word": "hide", "is_hidden": true, "keeps_labels": true,
                "old": "lobby", "is_marked": true,
            });
            params[field] = json!(spelling);
            let request = serde_json::from_value(json!({ method.name: params }));
            let answer = ann
                .client
                .call_as(FrontEnd::Window, request.expect(method.name));
            let failure = answer.await.expect_err(method.name);
            assert_eq!(failure, refusal, "{}", method.name);
            refused.push(method.name);
        }
    }
    for method in [
        "kv.get",
        "kv.list",
        "kv.history",
        "kv.write",
        "post",
        "quote",
        "read",
    ] {
        assert!(refused.contains(&method), "{method}");
    }

    let get = |topic: TopicRef| Request::KvGet {
        topic,
        key: "inbox".parse().expect("a key"),
    };
    let of_window = ann.client.call_as(FrontEnd::Window, get(lobby().into()));
    assert_eq!(of_window.await, Ok(Value::Null));
    let of_script = ann.client.call(get(TopicName::of_devices().into()));
    assert_eq!(of_script.await, Ok(Value::Null));
}

#[tokio::test(start_paused = true)]
async fn a_toggle_adds_the_own_reaction_and_removes_only_that() {
    let hub = Hub::new();
    let ann = Device::new(&hub, 1, 1).await;
    let (bob, ids) = posts_of_bob(&hub, &ann, &["hello"]).await;
    bob.client.react(lobby(), ids[0], "+").await.expect("sent");
    let has_reaction = async || {
        let post = ann.client.find_post(lobby(), ids[0].into()).await;
        !post.expect("found").reactions.is_empty()
    };
    until("the reaction arrives", has_reaction).await;
    for (count, own) in [(2, 1), (1, 0)] {
        let post = ann.client.toggle_reaction(lobby(), ids[0], "+").await;
        let post = post.expect("toggled");
        assert_eq!(
            (post.reactions[0].count, post.own_reactions().len()),
            (count, own)
        );
    }
}

#[tokio::test(start_paused = true)]
async fn the_preview_of_a_ticket_has_the_words_of_its_inviter_and_joins_nothing() {
    let hub = Hub::new();
    let ann = Device::new(&hub, 1, 1).await;
    let bob = Device::new(&hub, 3, 3).await;
    let family: TopicName = "family".parse().expect("a name");
    let founded = ann.client.create_private(family.clone()).await;
    founded.expect("founded");
    let end = Some(UnixMs(START.0 + 60_000));
    let made = ann.client.invite(&family, true, end).await.expect("made");
    let preview = bob.client.preview_ticket(&made.ticket).await.expect("read");
    assert_eq!(preview.inviter.pubkey, ann.client.author());
    assert_eq!(
        (
            preview.topic,
            preview.once,
            preview.expires_at,
            preview.words
        ),
        (family, true, end, made.words)
    );
    assert_eq!(bob.client.topics().await.expect("read").len(), 1);
    let damaged = bob.client.preview_ticket(&made.ticket[..40]).await;
    assert_eq!(damaged.map_err(|error| error.code), Err(Code::Ticket));
}

#[tokio::test(start_paused = true)]
async fn a_script_writes_nothing_but_preferences_into_the_devices_topic() {
    let hub = Hub::new();
    let ann = Device::new(&hub, 1, 1).await;
    let _phone = ann.pair(&hub).await;
    let writes =
        ["inbox", "topic/00"].map(|key| EntryWrite::new(key.parse().expect("a key"), None));
    let written = ann
        .client
        .write_entries(TopicName::of_devices(), writes.into());
    assert_eq!(written.await, Err(FrontEndProblem::DevicesTopic.into()));
}

#[tokio::test(start_paused = true)]
async fn the_label_of_an_invite_reaches_a_device_that_is_paired_later() {
    let hub = Hub::new();
    let ann = Device::new(&hub, 1, 1).await;
    let family: TopicName = "family".parse().expect("a name");
    ann.client
        .create_private(family.clone())
        .await
        .expect("founded");
    let invite = |label| ann.client.invite_labelled(&family, true, None, Some(label));
    let long = "あ".repeat(81);
    for wrong in [" ", "two\nlines", &long] {
        assert_eq!(invite(wrong).await.map_err(|it| it.code), Err(Code::Usage));
    }
    invite(" for Oma ").await.expect("invited");

    let phone = ann.pair(&hub).await;
    let labels = async || {
        let invites = phone.client.list_invites(&family, true).await.ok()?;
        let labels = invites.into_iter().map(|invite| invite.label);
        labels
            .collect::<Option<Vec<_>>>()
            .filter(|all| !all.is_empty())
    };
    assert_eq!(eventually("the label", labels).await, ["for Oma"]);
}
