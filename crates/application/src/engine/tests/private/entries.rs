//! Tests of the key-value store in a private topic: bursts of writes, and values that expire or are deleted.

use kukuri_domain::{EntryKey, EntryValue, Hlc, entry::Erasure};

use super::*;
use crate::engine::comparison::Comparison;

const HOUR_MS: u64 = 3_600_000;

/// Longer than the pause between two searches for expired values.
const SEARCH: Duration = Duration::from_secs(11 * 60);

fn key(name: &str) -> EntryKey {
    EntryKey::new(name).expect("a key")
}

fn write(name: &str, text: &str, ttl_ms: Option<u64>) -> EntryWrite {
    let value = EntryValue::new(text.into()).expect("a value");
    EntryWrite {
        ttl_ms,
        ..EntryWrite::new(key(name), Some(value))
    }
}

async fn put(topic: &TopicHandle, text: &str, ttl_ms: Option<u64>) -> Hlc {
    let written = topic
        .write_entries(vec![write("token", text, ttl_ms)])
        .await;
    let written = written.expect("writes");
    written[0].event.entry().expect("a write").rank.clock
}

/// The values that a node has of the key, the one that counts first. A deletion has none.
async fn history(node: &TestNode, topic: &TopicHandle) -> Vec<String> {
    let writes = node.store.entry_writes(topic.keys().id, key("token"), 9);
    let writes = writes.await.expect("reads");
    Vec::from_iter(writes.iter().map(|it| it.event.content().to_owned()))
}

#[tokio::test(start_paused = true)]
async fn a_burst_arrives_without_waiting_for_the_authors_bucket() {
    let hub = Hub::new();
    let ((a, at_a), (b, at_b)) = two(&hub).await;
    // The comparisons that follow a new neighbour are over.
    sleep(Duration::from_secs(10)).await;
    let writes = (0..700).map(|n| write(&format!("k{n}"), "v", None));
    at_a.write_entries(writes.collect()).await.expect("writes");
    sleep(Duration::from_millis(500)).await;
    let id = at_a.keys().id;
    assert_eq!(b.store.ids(id).len(), a.store.ids(id).len());
    assert_eq!(at_b.view().await.expect("a view").counters.delayed, 0);
}

#[tokio::test(start_paused = true)]
async fn the_writer_of_a_burst_reads_none_of_it_again() {
    let hub = Hub::new();
    let ((a, at_a), (b, _at_b)) = two(&hub).await;
    sleep(Duration::from_secs(10)).await;
    put(&at_a, "this one fills the cache", None).await;
    sleep(Duration::from_millis(7)).await;
    a.store.take_reads();
    let writes = (0..700).map(|n| write(&format!("k{n}"), "v", None));
    at_a.write_entries(writes.collect()).await.expect("writes");
    sleep(Duration::from_millis(7)).await;
    let id = at_a.keys().id;
    assert_eq!(b.store.ids(id), a.store.ids(id));
    assert_eq!(a.store.take_reads(), [""; 0]);
}

#[tokio::test(start_paused = true)]
async fn listeners_hear_only_of_writes_that_win() {
    let hub = Hub::new();
    let a = finding(&hub, 1, &[]);
    let topic = a.engine.found(home()).await.expect("founds");
    let mut events = topic.subscribe();
    let mut heard = async || {
        sleep(Duration::from_secs(1)).await;
        let events = std::iter::from_fn(|| events.try_recv().ok());
        Vec::from_iter(events.filter_map(|event| match event {
            TopicEvent::Entry { entry } => entry.value,
            _ => None,
        }))
    };
    put(&topic, "first", None).await;
    assert_eq!(heard().await, ["first"]);
    let both = ["second", "third"].map(|text| write("token", text, None));
    let written = topic.write_entries(both.into()).await.expect("writes");
    assert_eq!(heard().await, ["third"]);

    // This write is later than the first one, and arrives after the third.
    let clock = written[0].event.entry().expect("a write").rank.clock;
    let value = EntryValue::Text("late".into());
    let late = Draft::entry(topic.keys().tag(), &key("token"), Some(&value), clock, None);
    topic.publish(late).await.expect("writes");
    assert_eq!(heard().await, [""; 0]);
    assert_eq!(history(&a, &topic).await.len(), 4);
}

#[tokio::test(start_paused = true)]
async fn an_expired_value_is_deleted_and_a_later_newcomer_never_gets_it() {
    let hub = Hub::new();
    let ((a, at_a), (b, at_b)) = two(&hub).await;
    let id = at_a.keys().id;
    put(&at_a, "older", None).await;
    let clock = put(&at_a, "s3cret", Some(HOUR_MS / 4)).await;
    sleep(SEARCH).await;
    assert_eq!(history(&b, &at_b).await, ["s3cret", "older"]);
    sleep(3 * SEARCH).await;
    assert_eq!(history(&b, &at_b).await, ["", "s3cret", "older"]);
    let winning = b.store.entries_of(id, vec![key("token")]).await;
    let winning = winning.expect("reads");
    let deletion = winning[0].event.entry().expect("a write");
    let counter = clock.counter + 1;
    assert_eq!(deletion.rank.clock, Hlc { counter, ..clock });
    assert!(deletion.value.is_none() && deletion.expires_at.is_some());

    let c = finding(&hub, 3, &[1]);
    let ticket = invite(&at_a, true).await;
    let at_c = c.engine.accept(ticket).await.expect("is recorded");
    sleep(Duration::from_secs(120)).await;
    assert_eq!(history(&c, &at_c).await, ["", "older"]);
    let compared = at_c.compare_with(a.id).await.expect("compares");
    assert_eq!(compared, Comparison::Equal);
}

#[tokio::test(start_paused = true)]
async fn a_value_that_replaced_an_expired_one_stays() {
    let hub = Hub::new();
    let ((a, at_a), (b, at_b)) = two(&hub).await;
    put(&at_a, "s3cret", Some(1_000)).await;
    sleep(Duration::from_secs(5)).await;
    put(&at_b, "newer", None).await;
    sleep(SEARCH).await;
    assert_eq!(history(&a, &at_a).await, ["newer", "s3cret"]);
    assert_eq!(history(&b, &at_b).await, ["newer", "s3cret"]);
}

#[tokio::test(start_paused = true)]
async fn a_clock_that_runs_ahead_deletes_nothing_alone_or_beside_a_member() {
    let hub = Hub::new();
    let lonely = finding(&hub, 9, &[]);
    let alone = lonely.engine.found(home()).await.expect("founds");
    put(&alone, "s3cret", Some(1_000)).await;
    let ((a, at_a), (_b, _at_b)) = two(&hub).await;
    put(&at_a, "s3cret", Some(HOUR_MS / 4)).await;
    // The clocks differ by less than members tolerate, so the two stay in sync.
    let ahead_ms: i64 = 8 * 60_000;
    a.clock.set_ahead_ms(ahead_ms);
    hub.set_clock_skew_ms(a.id, ahead_ms);
    sleep(SEARCH).await;
    assert_eq!(history(&lonely, &alone).await, ["s3cret"]);
    assert_eq!(history(&a, &at_a).await, ["s3cret"]);
    sleep(SEARCH).await;
    assert_eq!(history(&a, &at_a).await, ["", "s3cret"]);
}

#[tokio::test(start_paused = true)]
async fn a_sync_deletes_at_once_and_waits_for_the_member_to_have_that() {
    let hub = Hub::new();
    let ((_a, at_a), (b, at_b)) = two(&hub).await;
    put(&at_a, "s3cret", Some(1_000)).await;
    sleep(Duration::from_secs(5)).await;
    let compared = at_a.compare_with(b.id).await.expect("compares");
    assert!(matches!(compared, Comparison::Different { .. }));
    sleep(Duration::from_secs(1)).await;
    let compared = at_a.compare_with(b.id).await.expect("compares");
    assert_eq!(compared, Comparison::Equal);
    assert_eq!(history(&b, &at_b).await, ["", "s3cret"]);
}

#[tokio::test(start_paused = true)]
async fn a_newcomer_gets_another_members_deleted_value_but_not_the_deleters_own() {
    let hub = Hub::new();
    let ((a, at_a), (_b, at_b)) = two(&hub).await;
    put(&at_b, "his", None).await;
    sleep(Duration::from_secs(5)).await;
    put(&at_a, "s3cret", None).await;
    assert_eq!(delete(&at_a).await, Some(Erasure::AtOnce));
    sleep(Duration::from_secs(1)).await;

    let c = finding(&hub, 3, &[1]);
    let ticket = invite(&at_a, true).await;
    let at_c = c.engine.accept(ticket).await.expect("is recorded");
    sleep(Duration::from_secs(120)).await;
    assert_eq!(history(&c, &at_c).await, ["", "his"]);
    let compared = at_c.compare_with(a.id).await.expect("compares");
    assert_eq!(compared, Comparison::Equal);
}

#[tokio::test(start_paused = true)]
async fn a_value_waits_for_its_30_days_while_a_device_has_not_said_that_it_knows_the_rule() {
    let hub = Hub::new();
    let ((a, at_a), (b, _at_b)) = two(&hub).await;
    sleep(Duration::from_secs(5)).await;
    let id = at_a.keys().id;
    let said = vec![key(&format!(".kukuri/erases/{}", b.id))];
    let said = a.store.entries_of(id, said).await.expect("reads");
    let forgotten = a.store.withdraw(id, vec![said[0].event.clone()]).await;
    forgotten.expect("is taken out");
    assert_eq!(delete(&at_a).await, Some(Erasure::Later));

    let lobby = a.engine.join("lobby".parse().expect("a name")).await;
    let lobby = lobby.expect("joins");
    assert_eq!(delete(&lobby).await, Some(Erasure::Later));
}

/// Deletes the key, and returns the erasure that the deletion asks for.
async fn delete(topic: &TopicHandle) -> Option<Erasure> {
    let deletion = EntryWrite::new(key("token"), None);
    let written = topic.write_entries(vec![deletion]).await.expect("writes");
    written[0].event.entry().expect("a write").erasure
}
