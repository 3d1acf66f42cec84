//! Tests that a flood of a public topic without moderation stays within the limits, and costs no earlier post.
//!
//! Six members have limits, and two have none, as released versions. The limits are small and the flood's events large,
//! so that few of them reach a limit.

use kukuri_domain::{EntryKey, EntryValue, EventId, Hlc};
use rstest::rstest;

use super::*;
use crate::{ports::Origin, views::LimitsView};

const CEILING: u64 = 100_000;
const LIMIT: u64 = 150_000;

/// About the size of each event of a flood.
const JUNK_BYTES: usize = 20_000;

const MINUTE: Duration = Duration::from_secs(60);

/// The members from this index on have no ceiling.
const RELEASED: usize = 6;

/// The seed of the one key of a muted author's flood.
const PEST: u64 = 100;

struct Member {
    ports: Ports,
    store: Arc<MemoryStore>,
    engine: Engine,
    topic: TopicHandle,
}

struct Community {
    hub: Hub,
    clock: Arc<TokioClock>,
    members: Vec<Member>,
    /// The posts that every member with limits must have in the end.
    promised: Vec<EventId>,
    /// Events of the flood so far.
    poured: u64,
    /// Whether some member was flooded, and whether one was full, at any time.
    reached: (bool, bool),
}

impl Member {
    async fn start(ports: Ports, store: Arc<MemoryStore>) -> Self {
        let settings = Settings {
            seed: Some(ports.network.local_peer().0[0].into()),
            limit_bytes_least: LIMIT,
            ..Settings::default()
        };
        let engine = Engine::start(ports.clone(), settings);
        let topic = engine.join(lobby()).await.expect("joins");
        Self {
            ports,
            store,
            engine,
            topic,
        }
    }

    fn peer(&self) -> PeerId {
        self.ports.network.local_peer()
    }
}

impl Community {
    async fn new() -> Self {
        let mut community = Self {
            hub: Hub::new(),
            clock: Arc::new(TokioClock::new(BASE)),
            members: Vec::new(),
            promised: Vec::new(),
            poured: 0,
            reached: (false, false),
        };
        for index in 0..8 {
            community.add((index < RELEASED).then_some(CEILING)).await;
        }
        community.talk(8).await;
        sleep(11 * MINUTE).await;
        community
    }

    async fn add(&mut self, ceiling: Option<u64>) {
        let n = self.members.len() as u8 + 1;
        let store = MemoryStore::new(self.clock.clone());
        let store = Arc::new(match ceiling {
            Some(bytes) => store.with_ceiling(bytes),
            None => store,
        });
        let ports = Ports {
            store: store.clone(),
            book: Arc::new(MemoryBook::beside(store.clone())),
            network: self.hub.network(peer(n)),
            sources: Vec::new(),
            identity: Arc::new(FakeIdentity::from_seed(n.into())),
            device: Arc::new(FakeIdentity::from_seed(1_000 + u64::from(n))),
            clock: self.clock.clone(),
        };
        self.members.push(Member::start(ports, store).await);
        self.link();
    }

    /// Each member has the one with half its index as a neighbour.
    fn link(&self) {
        for (index, member) in self.members.iter().enumerate().skip(1) {
            let swarm = member.topic.keys().swarm;
            let other = &self.members[index / 2];
            self.hub.link(swarm, member.peer(), other.peer());
        }
    }

    /// The first members each write a post.
    async fn talk(&mut self, members: usize) {
        for member in &self.members[..members] {
            let posted = member.topic.post("a heron").await.expect("posted");
            self.promised.push(posted.id);
        }
        sleep(Duration::from_secs(1)).await;
    }

    /// Has the last member announce one event of the flood to all others, and checks the bound.
    async fn pour(&mut self, seed: u64, mut draft: Draft) {
        self.poured += 1;
        draft.tags.push(vec!["x".into(), "x".repeat(JUNK_BYTES)]);
        let event = FakeIdentity::from_seed(seed).sign_now(draft);
        let event = event.expect("signs").verify().expect("genuine");
        let frame = GossipFrame::Have(vec![event.id()]).encode();
        let (source, others) = self.members.split_last().expect("there are members");
        let topic = source.topic.keys().id;
        let swarm = source.topic.keys().swarm;
        let stored = source.store.commit(topic, vec![event], Origin::Peer).await;
        stored.expect("it has no ceiling");
        for member in others {
            self.hub
                .inject(swarm, member.peer(), source.peer(), frame.clone().into());
        }
        sleep(Duration::from_millis(100)).await;
        for member in &self.members[..RELEASED] {
            let view = member.topic.view().await.expect("a view");
            assert!(view.stored_bytes <= LIMIT * 13 / 4, "{}", view.stored_bytes);
            assert_eq!(view.stalled, None);
            if let Some(LimitsView {
                is_flooded,
                is_full,
                ..
            }) = view.limits
            {
                self.reached = (self.reached.0 | is_flooded, self.reached.1 | is_full);
            }
        }
    }

    fn assert_promised(&self, member: &Member) {
        let held = member.store.ids(member.topic.keys().id);
        let lost = self.promised.iter().filter(|id| !held.contains(id));
        assert_eq!(lost.count(), 0, "posts lost at {}", member.peer().short());
    }

    /// Restarts all, and checks that those with limits fetch nothing and keep the promised posts.
    async fn assert_idle_after_a_restart(&mut self) {
        for member in &self.members {
            member.engine.shutdown().await;
        }
        let mut asked = Vec::new();
        for Member { ports, store, .. } in std::mem::take(&mut self.members) {
            let peer = ports.network.local_peer();
            self.hub.reopen(peer);
            asked.push(self.hub.requests(peer).len());
            self.members.push(Member::start(ports, store).await);
        }
        self.link();
        sleep(11 * MINUTE).await;
        for (member, asked) in self.members[..RELEASED].iter().zip(asked) {
            self.assert_promised(member);
            let requests = self.hub.requests(member.peer()).split_off(asked);
            let calls = requests.into_iter().filter_map(|request| match request {
                Request::Call { request, .. } => Some(request),
                _ => None,
            });
            let calls = Vec::from_iter(calls);
            assert!(!calls.is_empty(), "it has neighbours");
            let fetches =
                |call: &_| matches!(call, SyncRequest::Get(_) | SyncRequest::Newest { .. });
            assert!(!calls.iter().any(fetches), "{calls:?}");
        }
    }
}

#[rstest]
#[case::a_muted_author_slowly(true, 2 * MINUTE, false)]
#[case::new_keys_slowly_with_profiles(false, 2 * MINUTE, true)]
#[case::new_keys_at_once(false, Duration::ZERO, false)]
#[case::new_keys_at_once_with_profiles(false, Duration::ZERO, true)]
#[tokio::test(start_paused = true)]
async fn members_keep_the_earlier_posts_and_get_the_later_ones(
    #[case] is_muted: bool,
    #[case] pause: Duration,
    #[case] with_profiles: bool,
) {
    let mut community = Community::new().await;
    for member in community.members.iter().filter(|_| is_muted) {
        let pest = FakeIdentity::from_seed(PEST).author();
        member.store.mute(pest).await.expect("muted");
    }
    for round in 0..26 {
        let seed = if is_muted { PEST } else { PEST + round };
        let now = community.clock.now().unix;
        community
            .pour(seed, Draft::post(&lobby(), "buy", now))
            .await;
        if with_profiles {
            let profile = Profile {
                name: "Pest".to_owned(),
                about: None,
            };
            let draft = Draft::profile(&lobby(), &profile, now);
            community.pour(seed, draft).await;
        }
        sleep(pause).await;
    }
    assert_eq!(community.reached, (pause.is_zero(), with_profiles));

    // The pause ends by itself, and brings what was written during it.
    community.talk(RELEASED).await;
    sleep(21 * MINUTE).await;
    community.talk(8).await;
    for member in &community.members[..RELEASED] {
        let view = member.topic.view().await.expect("a view");
        assert_eq!(view.limits, LimitsView::reached(false, with_profiles));
        assert!(view.complete_since.is_some());
        community.assert_promised(member);
    }
    community.assert_idle_after_a_restart().await;
}

#[tokio::test(start_paused = true)]
async fn entries_between_the_ceiling_and_the_limit_cost_no_post() {
    let mut community = Community::new().await;
    let value = EntryValue::new(b"20".to_vec()).expect("a value");
    while community.poured * (JUNK_BYTES as u64) <= CEILING {
        let key = EntryKey::new(format!("sensor/{}", community.poured)).expect("a key");
        let clock = Hlc {
            ms: community.clock.now().unix.0,
            counter: 0,
        };
        let draft = Draft::entry(&lobby(), &key, Some(&value), clock, None);
        community.pour(PEST, draft).await;
    }
    community.talk(8).await;
    sleep(11 * MINUTE).await;
    community.add(Some(CEILING)).await;
    sleep(MINUTE).await;
    for member in &community.members {
        let view = member.topic.view().await.expect("a view");
        assert!(view.current_bytes > CEILING && view.limits.is_none());
        community.assert_promised(member);
    }
    community.assert_idle_after_a_restart().await;
}
