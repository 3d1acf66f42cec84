//! Tests that a clock which is hours ahead does no lasting harm to a topic's posts, names and values.

use kukuri_domain::{EntryKey, EntryValue, Hlc, VerifiedEvent, limits::EVENT_FUTURE_MS_MAX};

use super::*;
use crate::ports::{EDITS_DELETED_MAX, Page};

const HOUR_MS: i64 = 3_600_000;

fn key() -> EntryKey {
    EntryKey::new("k").expect("a key")
}

fn value(text: &str) -> EntryValue<'static> {
    EntryValue::new(text.as_bytes().to_vec()).expect("a value")
}

async fn put(topic: &TopicHandle, text: &str) -> Posted {
    let write = EntryWrite::new(key(), Some(value(text)));
    let written = topic.write_entries(vec![write]).await.expect("writes");
    written.into_iter().next().expect("one for one")
}

/// What the key holds, and how many writes to it there are.
async fn held(node: &TestNode, topic: &TopicHandle) -> (String, usize) {
    let writes = node.store.entry_writes(topic.keys().id, key(), 9).await;
    let writes = writes.expect("reads");
    let Some(first) = writes.first() else {
        return (String::new(), 0);
    };
    let text = match first.event.entry().expect("a write").value {
        Some(EntryValue::Text(text)) => text.into_owned(),
        other => panic!("{other:?}"),
    };
    (text, writes.len())
}

/// Writes a value that is marked as a copy, with the time of this node.
async fn put_copy(node: &TestNode, topic: &TopicHandle, text: &str) {
    let clock = Hlc::after(Hlc::default(), node.clock.now().unix);
    let draft = Draft::entry(&lobby(), &key(), Some(&value(text)), clock, None);
    topic.publish(draft.copied(true)).await.expect("writes");
}

/// Whether the winning write is marked as a copy.
async fn holds_copy(node: &TestNode, topic: &TopicHandle) -> bool {
    let writes = node.store.entry_writes(topic.keys().id, key(), 1).await;
    let writes = writes.expect("reads");
    writes[0].event.entry().expect("a write").is_copy
}

/// Waits until both hold the same value.
async fn until_both_hold(
    expected: &str,
    (a, at_a): (&TestNode, &TopicHandle),
    (b, at_b): (&TestNode, &TopicHandle),
) {
    for _ in 0..600 {
        if held(a, at_a).await.0 == expected && held(b, at_b).await.0 == expected {
            return;
        }
        sleep(Duration::from_millis(500)).await;
    }
    let found = (held(a, at_a).await, held(b, at_b).await);
    panic!("{expected} is expected, found {found:?}");
}

#[tokio::test(start_paused = true)]
async fn one_post_of_a_wrong_clock_locks_nobody_out() {
    let hub = Hub::new();
    let a = node(&hub, 1, vec![]);
    let at_a = a.engine.join(lobby()).await.expect("joins");
    a.clock.set_ahead_ms(9 * HOUR_MS);
    let early = at_a.post("early").await.expect("posts");
    let name = |name: &str| Profile::new(name, None).expect("a name");
    a.engine.set_profile(name("early")).await.expect("tells");
    a.clock.set_ahead_ms(0);

    let latest = |clock: &TokioClock| UnixMs(clock.now().unix.0 + 1_000);
    let now = at_a.post("now").await.expect("posts");
    assert!(now.event.order().at() < latest(&a.clock));
    // Joined anew, its own latest event is read from the store.
    a.engine.leave(at_a.keys().id).await.expect("leaves");
    let at_a = a.engine.join(lobby()).await.expect("joins");
    let again = at_a.post("again").await.expect("posts");
    assert!(again.event.order().at() < latest(&a.clock));
    assert!(again.event.order() > now.event.order());

    at_a.delete(early.id).await.expect("deletes");
    let store = &a.store;
    let id = at_a.keys().id;
    let author = early.event.author();
    let posts = store.posts(id, Page::newest(9), author).await;
    let mut posts = posts.expect("reads").into_iter();
    let found = posts.find(|post| post.event.id() == early.id);
    assert!(found.is_none_or(|post| post.deleted_at.is_some()));

    // Others learn the new name at once, and it stays when the time of the early one has come.
    a.engine.set_profile(name("right")).await.expect("tells");
    let told = store.newest(id, 99, None).await.expect("reads");
    let told = told.iter().filter(|stored| stored.event.kind() == 0);
    let mut told: Vec<_> = told.map(|stored| &stored.event).collect();
    told.sort_by_key(|event| event.order());
    assert!(told.iter().any(|event| event.order().at() < latest(&a.clock)
        && event.content().contains("right")));
    assert!(told.last().expect("told").content().contains("right"));
}

#[tokio::test(start_paused = true)]
async fn a_value_of_a_wrong_clock_is_written_anew_and_does_not_win_later() {
    let hub = Hub::new();
    let a = node(&hub, 1, vec![]);
    let b = node(&hub, 2, vec![]);
    let at_a = a.engine.join(lobby()).await.expect("joins");
    a.clock.set_ahead_ms(9 * HOUR_MS);
    let early = put(&at_a, "early").await;
    a.clock.set_ahead_ms(0);
    // Alone there is nobody to say which time is right, and the next write counts all the same.
    put(&at_a, "alone").await;
    assert_eq!(held(&a, &at_a).await.0, "alone");

    let at_b = b.engine.join(lobby()).await.expect("joins");
    hub.link(at_a.keys().swarm, a.id, b.id);
    until_both_hold("alone", (&a, &at_a), (&b, &at_b)).await;
    put(&at_b, "since").await;
    until_both_hold("since", (&a, &at_a), (&b, &at_b)).await;
    sleep(Duration::from_millis(10 * HOUR_MS as u64)).await;
    until_both_hold("since", (&a, &at_a), (&b, &at_b)).await;
    assert!(!a.store.ids(at_a.keys().id).contains(&early.id));
    assert_eq!(
        a.store.ids(at_a.keys().id),
        b.store.ids(at_b.keys().id),
        "the sets are equal"
    );
}

#[tokio::test(start_paused = true)]
async fn a_node_whose_clock_is_ahead_writes_what_members_take() {
    let hub = Hub::new();
    let a = node(&hub, 1, vec![]);
    let b = node(&hub, 2, vec![]);
    a.clock.set_ahead_ms(HOUR_MS);
    hub.set_clock_skew_ms(a.id, HOUR_MS);
    let at_a = a.engine.join(lobby()).await.expect("joins");
    let at_b = b.engine.join(lobby()).await.expect("joins");
    hub.link(at_a.keys().swarm, a.id, b.id);
    sleep(Duration::from_secs(1)).await;
    let view = at_a.view().await.expect("a view").clock;
    let dispute = view.dispute.expect("b says so");
    assert_eq!((dispute.members, dispute.ahead_ms), (1, HOUR_MS));
    assert_eq!(at_a.post("refused").await.expect("posts").state.sent_to, 0);

    put(&at_a, "ahead").await;
    until_both_hold("ahead", (&a, &at_a), (&b, &at_b)).await;
    put(&at_b, "since").await;
    until_both_hold("since", (&a, &at_a), (&b, &at_b)).await;
    let clock = b.store.entry_clock(at_b.keys().id).await.expect("a clock");
    assert!(clock.ms < b.clock.now().unix.0 + EVENT_FUTURE_MS_MAX);
}

#[tokio::test(start_paused = true)]
async fn a_copy_from_a_clock_that_was_ahead_is_written_again_as_a_copy() {
    let hub = Hub::new();
    let a = node(&hub, 1, vec![]);
    let b = node(&hub, 2, vec![]);
    a.clock.set_ahead_ms(HOUR_MS);
    hub.set_clock_skew_ms(a.id, HOUR_MS);
    let at_a = a.engine.join(lobby()).await.expect("joins");
    let at_b = b.engine.join(lobby()).await.expect("joins");
    put_copy(&a, &at_a, "ahead").await;
    hub.link(at_a.keys().swarm, a.id, b.id);
    until_both_hold("ahead", (&a, &at_a), (&b, &at_b)).await;
    assert!(holds_copy(&b, &at_b).await);
}

#[rstest::rstest]
#[tokio::test(start_paused = true)]
async fn what_was_written_since_is_upheld_against_an_earlier_program(
    #[values(false, true)] is_copy: bool,
) {
    let hub = Hub::new();
    let b = node(&hub, 2, vec![]);
    let at_b = b.engine.join(lobby()).await.expect("joins");
    let swarm = at_b.keys().swarm;
    let clock = Hlc::after(Hlc::default(), UnixMs(BASE.0 + HOUR_MS as u64));
    let draft = Draft::entry(&lobby(), &key(), Some(&value("early")), clock, None);
    let early = FakeIdentity::from_seed(9).sign(draft).await.expect("signs");
    let early: VerifiedEvent = early.verify().expect("signed just now");
    let send = || {
        let frame = GossipFrame::Event(early.to_wire()).encode().into();
        hub.inject(swarm, b.id, peer(9), frame);
    };
    send();
    sleep(Duration::from_secs(1)).await;
    assert_eq!(held(&b, &at_b).await.1, 0, "its time has not come");
    if is_copy {
        put_copy(&b, &at_b, "since").await;
    } else {
        put(&at_b, "since").await;
    }
    sleep(Duration::from_millis(HOUR_MS as u64)).await;
    send();
    sleep(Duration::from_secs(1)).await;
    assert_eq!(held(&b, &at_b).await, ("since".to_owned(), 3));
    assert_eq!(holds_copy(&b, &at_b).await, is_copy);
}

#[tokio::test(start_paused = true)]
async fn deleting_a_post_ends_all_its_edits_also_one_of_a_wrong_clock() {
    let a = node(&Hub::new(), 1, vec![]);
    let topic = a.engine.join(lobby()).await.expect("joins");
    let post = topic.post("door code").await.expect("posts").id;
    let mut ids = vec![post];
    for n in 0..=EDITS_DELETED_MAX {
        if n == EDITS_DELETED_MAX {
            a.clock.set_ahead_ms(9 * HOUR_MS);
        }
        let edit = topic.edit(post, &format!("door code {n}")).await;
        ids.push(edit.expect("edits").id);
    }
    a.clock.set_ahead_ms(0);

    topic.delete(post).await.expect("deletes");
    let live = a.store.get_live(topic.keys().id, ids).await;
    assert_eq!(live.expect("reads").len(), 0);
}
