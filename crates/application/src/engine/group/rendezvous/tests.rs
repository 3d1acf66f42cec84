//! Tests that members list themselves for an open invite, and that a newcomer finds them there.
//!
//! A directory in memory stands in for the DHT and the LAN.

use std::{
    future::pending,
    sync::{Mutex, MutexGuard},
};

use async_trait::async_trait;
use futures_util::stream;
use kukuri_domain::{SwarmId, TopicName};
use kukuri_protocol::membership::{Command, Done};

use super::*;
use crate::{
    engine::{Engine, Settings},
    ports::{Candidate, CandidateStream},
    testing::{
        book::MemoryBook, clock::TokioClock, network::Hub, store::MemoryStore, vault::FakeIdentity,
    },
    views::Standing,
};

const BASE: UnixMs = UnixMs(1_800_000_000_000);
const HOUR: Duration = Duration::from_secs(3_600);
const GROUP: GroupId = GroupId([1; 32]);

/// What the sources of all nodes share.
#[derive(Default)]
struct Listings {
    /// Each listing in the DHT, oldest first, and each current advert on the LAN.
    listed: Vec<(SwarmId, PeerId)>,
    /// Peers that every search names without a proof.
    unproved: Vec<PeerId>,
    /// Announcements that are still to fail.
    failures: usize,
    has_foreground_listing: bool,
}

#[derive(Clone, Default)]
struct Shared(Arc<Mutex<Listings>>);

impl Shared {
    fn lock(&self) -> MutexGuard<'_, Listings> {
        self.0.lock().expect("nobody panicked")
    }

    fn count(&self, (key, _): Invite) -> usize {
        let point = TopicKeys::of_invite(GROUP, &key.0).swarm;
        let all = self.lock();
        all.listed.iter().filter(|(at, _)| *at == point).count()
    }
}

struct Source {
    kind: SourceKind,
    peer: PeerId,
    shared: Shared,
}

/// Ends an advert when it is dropped.
struct Advert<'a>(&'a Source, SwarmId);

impl Drop for Advert<'_> {
    fn drop(&mut self) {
        let own = (self.1, self.0.peer);
        self.0.shared.lock().listed.retain(|one| *one != own);
    }
}

#[async_trait]
impl PeerSource for Source {
    fn kind(&self) -> SourceKind {
        self.kind
    }

    fn watches(&self) -> bool {
        self.kind == SourceKind::Mdns
    }

    fn find(&self, query: Query) -> CandidateStream {
        let all = self.shared.lock();
        let listed = all.listed.iter().filter(|(at, _)| *at == query.topic.swarm);
        let unproved = all.unproved.iter().map(|peer| (*peer, false));
        let candidate = |(peer, is_member)| {
            Ok(Candidate {
                peer,
                addresses: Vec::new(),
                listed: Vec::new(),
                minute: None,
                is_member,
            })
        };
        let found = unproved.chain(listed.map(|(_, peer)| (*peer, true)));
        stream::iter(Vec::from_iter(found.map(candidate))).boxed()
    }

    async fn announce(&self, announcement: Announcement) -> Result<Announced, SourceError> {
        let mut all = self.shared.lock();
        if all.failures > 0 {
            all.failures -= 1;
            return Err(SourceError::Timeout(1));
        }
        all.has_foreground_listing |= announcement.priority.is_foreground();
        all.listed.push((announcement.topic.swarm, self.peer));
        Ok(Announced::Published)
    }

    async fn advertise(&self, keys: Arc<TopicKeys>) {
        self.shared.lock().listed.push((keys.swarm, self.peer));
        let _shown = Advert(self, keys.swarm);
        pending::<()>().await;
    }
}

fn peer(n: u8) -> PeerId {
    PeerId([n; 32])
}

fn ports(hub: &Hub, n: u8, kind: SourceKind, shared: &Shared) -> Ports {
    let clock = Arc::new(TokioClock::new(BASE));
    let store = Arc::new(MemoryStore::new(clock.clone()));
    let source = Source {
        kind,
        peer: peer(n),
        shared: shared.clone(),
    };
    Ports {
        book: Arc::new(MemoryBook::beside(store.clone())),
        store,
        network: hub.network(peer(n)),
        sources: vec![Arc::new(source)],
        identity: Arc::new(FakeIdentity::from_seed(n.into())),
        device: Arc::new(FakeIdentity::from_seed(1_000 + u64::from(n))),
        clock,
    }
}

fn device(n: u8, kind: SourceKind, shared: &Shared) -> Rendezvous {
    Rendezvous::new(GROUP, &ports(&Hub::new(), n, kind, shared))
}

/// An invite that ends after so many minutes.
fn invite(n: u8, minutes: u64) -> Invite {
    (InviteKey([n; 32]), UnixMs(BASE.0 + minutes * 60_000))
}

#[tokio::test(start_paused = true)]
async fn a_member_lists_itself_every_ten_minutes_while_the_invite_is_open() {
    let shared = Shared::default();
    let ending = invite(1, 35);
    let revoked = invite(2, 600);
    let ended = invite(3, 0);
    let mut member = device(1, SourceKind::Dht, &shared);
    member.attend([ending, revoked, ended], None);
    sleep(Duration::from_secs(15 * 60)).await;
    member.attend([ending, ended], None);
    sleep(HOUR).await;
    member.network_changed();
    sleep(HOUR).await;
    let counts = [ending, revoked, ended].map(|one| shared.count(one));
    assert_eq!(counts, [4, 2, 0]);
    assert!(!shared.lock().has_foreground_listing);
}

#[tokio::test(start_paused = true)]
async fn a_failed_listing_is_repeated_with_backoff_and_at_once_on_another_network() {
    let shared = Shared::default();
    let open = invite(1, 600);
    shared.lock().failures = 2;
    let mut member = device(1, SourceKind::Dht, &shared);
    member.attend([open], None);
    for (secs, count) in [(89, 0), (2, 1)] {
        sleep(Duration::from_secs(secs)).await;
        assert_eq!(shared.count(open), count);
    }
    member.network_changed();
    sleep(Duration::from_secs(1)).await;
    assert_eq!(shared.count(open), 2);
}

#[tokio::test(start_paused = true)]
async fn an_advert_on_the_lan_ends_with_its_invite() {
    let shared = Shared::default();
    let ending = invite(1, 35);
    let revoked = invite(2, 600);
    let mut member = device(1, SourceKind::Mdns, &shared);
    let counts = || [ending, revoked].map(|one| shared.count(one));
    for (open, expected) in [
        (vec![ending, revoked], [1, 1]),
        (vec![ending], [1, 0]),
        (vec![ending], [0, 0]),
    ] {
        member.attend(open, None);
        sleep(Duration::from_secs(12 * 60)).await;
        assert_eq!(counts(), expected);
    }
}

#[tokio::test(start_paused = true)]
async fn a_newcomer_finds_only_peers_that_are_listed_for_its_invite() {
    let shared = Shared::default();
    shared.lock().unproved.push(peer(9));
    let own = invite(1, 600);
    let other = invite(2, 600);
    let [mut newcomer, mut member, mut elsewhere] =
        [1, 2, 3].map(|n| device(n, SourceKind::Dht, &shared));
    elsewhere.attend([other], None);
    newcomer.attend([], Some(own));
    assert_eq!(timeout(HOUR, newcomer.found()).await.ok(), None);

    member.attend([own], None);
    let found = timeout(Duration::from_secs(91), newcomer.found()).await;
    assert_eq!(found.ok(), Some(peer(2)));
    newcomer.attend([], None);
    assert_eq!(timeout(HOUR, newcomer.found()).await.ok(), None);
}

#[tokio::test(start_paused = true)]
async fn a_flooded_rendezvous_point_yields_a_limited_number_of_peers() {
    let shared = Shared::default();
    let own = invite(1, 5);
    let point = TopicKeys::of_invite(GROUP, &own.0.0).swarm;
    shared.lock().listed = (0..=255).map(|n| (point, peer(n))).collect();
    let mut newcomer = device(1, SourceKind::Dht, &shared);
    newcomer.attend([], Some(own));
    let mut found = BTreeSet::new();
    while let Ok(peer) = timeout(HOUR, newcomer.found()).await {
        found.insert(peer);
    }
    assert_eq!(found.len(), FOUND_PEERS_MAX);
    assert!(!found.contains(&peer(1)), "a device does not ask itself");
}

#[rstest::rstest]
#[case::dht(SourceKind::Dht, true)]
#[case::lan(SourceKind::Mdns, true)]
#[case::without_an_end(SourceKind::Dht, false)]
#[tokio::test(start_paused = true)]
async fn a_member_whom_the_ticket_does_not_name_lets_a_newcomer_in(
    #[case] kind: SourceKind,
    #[case] has_end: bool,
) {
    let hub = Hub::new();
    let shared = Shared::default();
    let [ann, bob, oma] =
        [1, 2, 3].map(|n| Engine::start(ports(&hub, n, kind, &shared), Settings::default()));
    let name: TopicName = "family".parse().expect("a name");
    let topic = ann.found(name).await.expect("founded");
    let invite = async |until| {
        let group = topic.group().expect("private");
        match group.command(Command::Invite { once: true, until }).await {
            Ok(Done::Invited(ticket)) => *ticket,
            other => panic!("no ticket: {other:?}"),
        }
    };
    let enter = async |engine: &Engine, ticket| {
        let topic = engine.accept(ticket).await.expect("accepted");
        let settled = timeout(HOUR / 6, topic.group().expect("private").settled()).await;
        settled.ok().map(|standing| standing.expect("stored"))
    };
    // Bob is not in yet, so this ticket names only Ann.
    let for_oma = invite(if has_end { BASE.secs() + 86_400 } else { 0 }).await;
    assert_eq!(enter(&bob, invite(0).await).await, Some(Standing::In));
    ann.shutdown().await;
    assert_eq!(enter(&oma, for_oma).await, has_end.then_some(Standing::In));
}
