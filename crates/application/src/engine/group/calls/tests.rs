//! Tests how often a private topic writes and reads *calls*, by which members find a restored device.
//!
//! They run on a paused clock, with a source that records the time of each request.

use async_trait::async_trait;
use futures_util::stream;
use kukuri_domain::{PeerId, TopicId, UnixMs, roster::OwnerSecret, topic::GroupId};

use super::*;
use crate::{
    ports::{Announced, Announcement, CallStream, CandidateStream},
    testing::{clock::TokioClock, network::Hub},
};

const BASE: UnixMs = UnixMs(1_800_000_000_000);
const MINUTE: Duration = Duration::from_secs(60);

/// Records the second of each request.
#[derive(Default)]
struct Recorder {
    reads: Mutex<Vec<(TopicId, u64)>>,
    writes: Mutex<Vec<u64>>,
    /// So many of the first writes fail.
    failures: usize,
}

#[async_trait]
impl PeerSource for Recorder {
    fn kind(&self) -> SourceKind {
        SourceKind::Dht
    }

    fn watches(&self) -> bool {
        false
    }

    fn find(&self, _query: Query) -> CandidateStream {
        stream::empty().boxed()
    }

    async fn announce(&self, _announcement: Announcement) -> Result<Announced, SourceError> {
        Ok(Announced::NotNeeded)
    }

    fn calls(&self, query: Query) -> CallStream {
        let read = (query.topic.id, query.now.secs() - BASE.secs());
        self.reads.lock().expect("nobody panicked").push(read);
        stream::empty().boxed()
    }

    async fn write_call(&self, query: Query, _call: Call) -> Result<(), SourceError> {
        let mut writes = self.writes.lock().expect("nobody panicked");
        writes.push(query.now.secs() - BASE.secs());
        if writes.len() <= self.failures {
            Err(SourceError::Timeout(1))
        } else {
            Ok(())
        }
    }
}

fn keys(n: u8) -> TopicKeys {
    TopicKeys::of_calls(GroupId([n; 32]), &[0; 32])
}

fn own_call() -> OwnCall {
    let owner = OwnerSecret::new([1; 32]).expect("a key");
    let call = owner.call(GroupId([0; 32]), PeerId([1; 32]));
    OwnCall { call, since: BASE }
}

/// A node that is in so many topics.
fn start(source: Arc<dyn PeerSource>, topics: u8) -> Vec<Calls> {
    let clock: Arc<dyn Clock> = Arc::new(TokioClock::new(BASE));
    let sources = [source];
    let schedule = Arc::<Mutex<Schedule>>::default();
    let open = |n| {
        let mut calls = Calls::new(&sources, clock.clone(), schedule.clone());
        calls.open(keys(n));
        calls
    };
    (0..topics).map(open).collect()
}

#[tokio::test(start_paused = true)]
async fn a_member_reads_five_times_at_first_and_then_every_twenty_minutes() {
    let source = Arc::new(Recorder::default());
    let _topics = start(source.clone(), 1);
    sleep(50 * MINUTE).await;
    let reads = source.reads.lock().expect("nobody panicked");
    let seconds = Vec::from_iter(reads.iter().map(|(_, second)| *second));
    assert_eq!(seconds, [0, 10, 30, 60, 90, 180, 1_380, 2_580]);
}

/// Ten topics and the devices' topic.
#[tokio::test(start_paused = true)]
async fn eleven_topics_take_turns_and_each_reads_within_25_minutes() {
    let source = Arc::new(Recorder::default());
    let _topics = start(source.clone(), 11);
    sleep(300 * MINUTE).await;
    let mut reads = source.reads.lock().expect("nobody panicked");
    // The readings at the start take no turns.
    reads.retain(|(_, second)| *second > 90);
    assert!(reads.windows(2).all(|two| two[1].1 - two[0].1 >= 120));
    for topic in (0..11).map(|n| keys(n).id) {
        let own = reads.iter().filter(|(id, _)| *id == topic);
        let mut last = 0;
        for second in own.map(|(_, second)| *second).chain([300 * 60]) {
            assert!(second - last < 25 * 60, "{last} to {second}");
            last = second;
        }
    }
}

#[tokio::test(start_paused = true)]
async fn a_caller_writes_every_ten_minutes_for_a_day_and_then_hourly() {
    let source = Arc::new(Recorder {
        failures: 2,
        ..Recorder::default()
    });
    let mut topics = start(source.clone(), 1);
    topics[0].publish(Some(own_call()));
    sleep(48 * 60 * MINUTE).await;
    topics[0].publish(None);
    sleep(120 * MINUTE).await;
    let writes = source.writes.lock().expect("nobody panicked");
    assert_eq!(writes[..4], [0, 10, 30, 630]);
    assert_eq!(writes.len(), 2 + 144 + 24);
}

#[tokio::test(start_paused = true)]
async fn a_call_on_the_lan_comes_at_once_and_again_with_each_reading() {
    let hub = Hub::new();
    let own = own_call();
    let caller = own.call.endpoint;
    let reader = PeerId([2; 32]);
    let _networks = [caller, reader].map(|peer| hub.network(peer));
    let mut calling = start(hub.lan(caller), 1);
    let mut reading = start(hub.lan(reader), 1);
    sleep(2 * MINUTE).await;
    let began = tokio::time::Instant::now();
    calling[0].publish(Some(own));
    for minutes in [0, 1] {
        assert_eq!(reading[0].found().await, own.call);
        assert_eq!(began.elapsed().as_secs(), minutes * 60);
    }
}
