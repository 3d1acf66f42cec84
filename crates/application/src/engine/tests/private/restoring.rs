//! Tests how soon a restored device gets a private topic's membership log, and then its posts.
//!
//! Its backup is from before anybody else had joined, so it knows no member. It publishes a *call* in the DHT, which
//! the member has to find.

use kukuri_domain::{DeviceId, EventId, peer::PeerSpec, roster::Call};
use kukuri_protocol::membership::{Me, Membership};

use super::*;
use crate::{
    engine::stopped::join_with,
    ports::{CallStream, GroupChange, SecretBytes},
    testing::network::FakeDirectory,
};

/// Limit of the time from the log to the posts. A change of the epoch takes two seconds of it.
const POSTS_WITHIN: Duration = Duration::from_secs(3);

/// Time until the DHT shows a call.
const WRITE_TAKES: Duration = Duration::from_secs(2);

/// A DHT that carries calls and lists no members, so that only the log can lead to them.
struct CallsOnly(Arc<dyn PeerSource>);

#[async_trait]
impl PeerSource for CallsOnly {
    fn kind(&self) -> SourceKind {
        SourceKind::Dht
    }

    fn watches(&self) -> bool {
        false
    }

    fn find(&self, _: Query) -> CandidateStream {
        stream::empty().boxed()
    }

    async fn announce(&self, _: Announcement) -> Result<Announced, SourceError> {
        Ok(Announced::Published)
    }

    fn calls(&self, query: Query) -> CallStream {
        self.0.calls(query)
    }

    async fn write_call(&self, query: Query, call: Call) -> Result<(), SourceError> {
        sleep(WRITE_TAKES).await;
        self.0.write_call(query, call).await
    }
}

/// Starts `spare` with a backup of person 1.
async fn restore(
    spare: &TestNode,
    backup: StoredGroup,
    joined: JoinedTopic,
    lost: &BTreeSet<DeviceId>,
) -> Engine {
    let ports = Ports {
        identity: Arc::new(FakeIdentity::from_seed(1)),
        ..spare.engine.inner.ports.clone()
    };
    let mut copy = GroupChange {
        statements: backup.statements.clone(),
        learned: backup.secrets.clone(),
        ..GroupChange::new(backup.group)
    };
    join_with(&mut copy, joined);
    spare.book.change_group(copy).await.expect("stored");
    let me = Me {
        person: person(1),
        device: DeviceId(ports.device.author().0),
        endpoint: spare.id,
    };
    let membership = Membership::stored(me, backup, &SecretBytes::new([3; 32]));
    let mut membership = membership.expect("a whole log");
    let change = membership.restore(lost, ports.clock.now());
    let change = change.expect("the member key is good");
    spare.book.change_group(change).await.expect("stored");
    let engine = Engine::start(ports, Settings::default());
    engine.join_recorded().await.expect("starts");
    engine
}

async fn until_stored(node: &TestNode, topic: TopicId, post: EventId) {
    let polling = async {
        while !node.store.ids(topic).contains(&post) {
            sleep(Duration::from_millis(100)).await;
        }
    };
    let waited = timeout(Duration::from_secs(600), polling).await;
    waited.expect("the post comes");
}

/// Restores the founder's early backup, whose call the only other member answers. Returns the time until
/// the log came.
async fn check_posts_follow_the_log(names_member: bool, removes_lost: bool) -> Duration {
    let hub = Hub::new();
    let directory = FakeDirectory::default();
    let calls = |n| Arc::new(CallsOnly(directory.source(peer(n)))) as Arc<dyn PeerSource>;
    let founder = node_with(&hub, 1, vec![calls(1)]);
    let member = node_with(&hub, 2, vec![calls(2)]);
    let mut sources = vec![calls(3)];
    if names_member {
        let spec = PeerSpec {
            peer: member.id,
            addresses: vec![address_of(member.id)],
        };
        sources.push(Arc::new(ConfiguredPeersSource::manual(vec![spec])));
    }
    let spare = node_with(&hub, 3, sources);

    let at_founder = founder.engine.found(home()).await.expect("founds");
    let id = at_founder.keys().id;
    let backup = founder.book.group(id).await.expect("readable");
    let backup = backup.expect("the topic is stored");
    let joined = founder
        .book
        .list_joined()
        .await
        .expect("readable")
        .remove(0);
    let ticket = invite(&at_founder, false).await;
    let at_member = member.engine.accept(ticket).await.expect("is recorded");
    stands(&at_member, Standing::In).await;
    let post = at_member.post("hello").await.expect("posts").id;
    until_stored(&founder, id, post).await;
    founder.engine.shutdown().await;
    // The member reads calls now, in vain, and again after ten seconds.
    sleep(Duration::from_secs(1)).await;

    let old_device = DeviceId(founder.engine.inner.ports.device.author().0);
    let lost = BTreeSet::from_iter(removes_lost.then_some(old_device));
    let restored = restore(&spare, backup, joined, &lost).await;
    let started = Instant::now();
    until(&restored, id, |roster| roster.state.has_place(peer(2))).await;
    let has_log = Instant::now();
    until_stored(&spare, id, post).await;
    let took = has_log.elapsed();
    assert!(took <= POSTS_WITHIN, "{took:?}");
    has_log - started
}

#[tokio::test(start_paused = true)]
async fn a_member_looks_for_the_call_of_a_neighbour_that_it_does_not_know() {
    let took = check_posts_follow_the_log(true, false).await;
    // The member's third reading follows the write by a second, and the test looks once a second.
    assert!(took <= WRITE_TAKES + Duration::from_secs(2), "{took:?}");
}

#[tokio::test(start_paused = true)]
async fn a_restored_device_asks_again_a_neighbour_that_did_not_know_it() {
    check_posts_follow_the_log(true, false).await;
}

#[tokio::test(start_paused = true)]
async fn a_restored_device_dials_a_member_as_soon_as_the_log_names_it() {
    check_posts_follow_the_log(false, false).await;
}

#[tokio::test(start_paused = true)]
async fn a_restored_device_meets_the_member_in_a_new_epoch() {
    for names_member in [true, false] {
        check_posts_follow_the_log(names_member, true).await;
    }
}
