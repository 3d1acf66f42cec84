//! Tests that a node in many topics does shared work once, and not again for each topic.

use super::*;
use crate::ports::JoinedTopic;

const TOPICS: usize = 50;

fn names() -> impl Iterator<Item = TopicName> {
    (0..TOPICS).map(|n| format!("topic {n}").parse().expect("a valid name"))
}

#[tokio::test(start_paused = true)]
async fn a_start_reads_the_list_of_topics_a_fixed_number_of_times_and_writes_nothing() {
    let hub = Hub::new();
    let a = node(&hub, 1, vec![]);
    for name in names() {
        let keys = TopicKeys::public(name);
        let topic = JoinedTopic {
            id: keys.id,
            name: keys.name.clone(),
            visibility: keys.visibility,
            epoch: keys.epoch,
            joined_at: BASE,
        };
        a.book.join(topic).await.expect("notes it");
    }
    a.book.set_fault(Some(StoreFault::DiskFull));
    a.engine.join_recorded().await.expect("nothing is written");
    assert_eq!(a.engine.topics().len(), TOPICS);
    assert_eq!(a.book.listed(), 1);
}

#[tokio::test(start_paused = true)]
async fn a_neighbour_in_many_topics_is_asked_once_whose_it_is() {
    let hub = Hub::new();
    // All become neighbours at the same time.
    hub.set_dial_delay(Duration::from_secs(1));
    let a = node(&hub, 1, vec![]);
    let found = Script::Finds(vec![peer(1)]);
    // The DHT would be asked for one topic after the other.
    let b = node(&hub, 2, vec![(SourceKind::Manual, found)]);
    let mut all = Vec::new();
    for name in names() {
        a.engine.join(name.clone()).await.expect("joins");
        let at_b = b.engine.join(name).await.expect("joins");
        all.push(at_b.subscribe());
    }
    for events in &mut all {
        let told = wait_for(events, |event| match event {
            TopicEvent::PeerAuthor { author, .. } => Some(author.pubkey),
            _ => None,
        });
        assert_eq!(told.await, FakeIdentity::from_seed(1).author());
    }
    let asked = hub.requests(b.id).into_iter().filter(|request| {
        let Request::Call { request, .. } = request else {
            return false;
        };
        *request == SyncRequest::Author
    });
    assert_eq!(asked.count(), 1);
}
