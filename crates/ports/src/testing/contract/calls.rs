//! What every source that carries calls must do.

use std::{future::pending, sync::Arc};

use futures_util::{FutureExt as _, StreamExt as _, future::join_all};
use kukuri_domain::{
    PeerId, TopicKeys, UnixMs,
    roster::{Call, OwnerSecret},
    topic::GroupId,
};

use crate::{
    PeerSource, Priority, Query,
    testing::{deadline, within},
};

/// Topics in which the first node calls: more than one answer on the LAN holds.
const TOPICS: u8 = 7;

/// Checks the promises of [`PeerSource`] about calls, with three nodes that reach each other.
///
/// # Panics
/// When a promise is broken.
pub async fn calls(nodes: [(PeerId, &dyn PeerSource); 3], now: UnixMs) {
    let [(a, at_a), (b, at_b), (_, reader)] = nodes;
    let owner = OwnerSecret::new([1; 32]).expect("a key");
    let call = |topic: u8, endpoint: PeerId| owner.call(GroupId([topic; 32]), endpoint);
    let query = |topic: u8| Query {
        topic: Arc::new(TopicKeys::of_calls(GroupId([topic; 32]), &owner.key().0)),
        now,
        timeout_ms: deadline().as_millis().try_into().expect("it fits"),
        priority: Priority::foreground(),
    };
    // Both call in the first topic, and write at the same time.
    let by_a = (0..TOPICS).map(|topic| (at_a, topic, call(topic, a)));
    let made: Vec<_> = by_a.chain([(at_b, 0, call(0, b))]).collect();
    for _twice in 0..2 {
        let writes = made.iter();
        let writes = writes.map(|(source, topic, call)| source.write_call(query(*topic), *call));
        for written in within(join_all(writes)).await {
            written.expect("it is written");
        }
    }
    let offering = async {
        let offers = made.iter();
        join_all(offers.map(|(source, topic, call)| source.offer_call(query(*topic).topic, *call)))
            .await;
        pending::<()>().await;
    };
    let reading = async {
        assert_found(reader, query(0), &[call(0, a), call(0, b)]).await;
        for topic in 1..TOPICS {
            assert_found(reader, query(topic), &[call(topic, a)]).await;
        }
        assert_found(reader, query(TOPICS), &[]).await;
        assert_found(at_a, query(0), &[call(0, b)]).await;
    };
    tokio::select! {
        biased;
        () = reading => {}
        () = offering => {}
    }
}

/// The source yields these calls, each once, and no others.
async fn assert_found(source: &dyn PeerSource, query: Query, expected: &[Call]) {
    let mut stream = source.calls(query).map(|call| call.expect("it is read"));
    let found: Vec<Call> = within(stream.by_ref().take(expected.len()).collect()).await;
    assert!(expected.iter().all(|one| found.contains(one)), "{found:?}");
    if source.watches() {
        assert_eq!(stream.next().now_or_never(), None, "it goes on watching")
    } else {
        assert_eq!(within(stream.next()).await, None)
    }
}
