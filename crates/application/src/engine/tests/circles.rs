//! Tests of a moderated public topic under floods and rogue moderators.
//!
//! Six members follow the founder, and so also run the *circle topic*, which has only the events of approved people.
//! Two more behave as released versions do, without moderation or limits. The limits are small, so that few events
//! reach them.

use kukuri_domain::{
    AuthorId, EventId, SwarmId, TopicId,
    circle::{CircleRole, Page, Subject, Word},
};
use rand::{RngExt as _, SeedableRng as _, rngs::StdRng};
use rstest::rstest;

use super::*;
use crate::ports::{Origin, circles::Founders};

const CEILING: u64 = 20_000;
const LIMIT: u64 = 30_000;

/// About the size of each event of a flood.
const JUNK_BYTES: usize = 3_500;

const SECOND: Duration = Duration::from_secs(1);
const MINUTE: Duration = Duration::from_secs(60);

/// People are numbered from 1, as their keys and endpoints are.
const FOUNDER: u8 = 1;
const MODERATOR: u8 = 2;
const RELEASED: [u8; 2] = [7, 8];
const PEST: u8 = 100;

fn key(who: u8) -> AuthorId {
    FakeIdentity::from_seed(who.into()).author()
}

fn plain() -> TopicKeys {
    TopicKeys::public(lobby())
}

fn circle() -> TopicKeys {
    TopicKeys::of_circle(lobby(), key(FOUNDER))
}

struct Member {
    who: u8,
    ports: Ports,
    store: Arc<MemoryStore>,
    engine: Engine,
    topic: TopicHandle,
}

impl Member {
    async fn start(who: u8, ports: Ports, store: Arc<MemoryStore>) -> Self {
        let settings = Settings {
            seed: Some(who.into()),
            limit_bytes_least: LIMIT,
            ..Settings::default()
        };
        let engine = Engine::start(ports.clone(), settings);
        let topic = engine.join(lobby()).await.expect("joins");
        Self {
            who,
            ports,
            store,
            engine,
            topic,
        }
    }

    async fn follow(&self, founder: Option<u8>) {
        let chosen = self.engine.set_founder(&lobby(), founder.map(key)).await;
        chosen.expect("chosen");
    }

    async fn label(&self, word: Word, people: &[u8]) {
        let subjects = Vec::from_iter(people.iter().map(|who| Subject::Key(key(*who))));
        self.topic.label(word, &subjects).await.expect("labelled");
        sleep(SECOND).await;
    }

    async fn post(&self) -> EventId {
        let posted = self.topic.post("a heron").await.expect("posted");
        sleep(SECOND).await;
        posted.id
    }

    /// The posts that the circle topic shows.
    async fn timeline(&self) -> BTreeSet<EventId> {
        let circle = self.topic.circle_topic().expect("it has a founder");
        let posts = circle.read(1_000, None).await.expect("read");
        posts.iter().map(|post| post.event.id()).collect()
    }
}

struct Community {
    hub: Hub,
    clock: Arc<TokioClock>,
    members: Vec<Member>,
    /// The posts of the circle.
    promised: BTreeSet<EventId>,
}

impl Community {
    /// So many people, who are no neighbours yet.
    async fn apart(people: u8) -> Self {
        let mut community = Self {
            hub: Hub::new(),
            clock: Arc::new(TokioClock::new(BASE)),
            members: Vec::new(),
            promised: BTreeSet::new(),
        };
        for _ in 0..people {
            community.add().await;
        }
        community
    }

    /// Everybody is in the circle, and has written a post a while ago.
    async fn welcomed() -> Self {
        let mut community = Self::apart(8).await;
        community.link();
        let founder = community.member(FOUNDER);
        let moderator = community.member(MODERATOR);
        founder.label(Word::Moderator, &[MODERATOR]).await;
        founder.label(Word::Welcome, &[3, 5, 7]).await;
        moderator.label(Word::Welcome, &[4, 6, 8]).await;
        community.talk(1..=8).await;
        sleep(11 * MINUTE).await;
        community
    }

    async fn add(&mut self) {
        let who = self.members.len() as u8 + 1;
        let store = MemoryStore::new(self.clock.clone());
        let store = Arc::new(if RELEASED.contains(&who) {
            store
        } else {
            store.with_ceiling(CEILING)
        });
        let ports = Ports {
            store: store.clone(),
            book: Arc::new(MemoryBook::beside(store.clone())),
            network: self.hub.network(peer(who)),
            sources: Vec::new(),
            identity: Arc::new(FakeIdentity::from_seed(who.into())),
            device: Arc::new(FakeIdentity::from_seed(1_000 + u64::from(who))),
            clock: self.clock.clone(),
        };
        let member = Member::start(who, ports, store).await;
        if !RELEASED.contains(&who) {
            member.follow(Some(FOUNDER)).await;
        }
        self.members.push(member);
    }

    fn member(&self, who: u8) -> &Member {
        &self.members[usize::from(who) - 1]
    }

    fn followers(&self) -> Vec<&Member> {
        let members = self.members.iter();
        members.filter(|it| !RELEASED.contains(&it.who)).collect()
    }

    /// Each member has the one with half its number as a neighbour.
    fn link(&self) {
        for Member { who, .. } in &self.members[1..] {
            self.hub.link(plain().swarm, peer(*who), peer(who / 2));
            if !RELEASED.contains(who) {
                self.hub.link(circle().swarm, peer(*who), peer(who / 2));
            }
        }
    }

    async fn talk(&mut self, people: std::ops::RangeInclusive<u8>) {
        for who in people {
            let id = self.member(who).post().await;
            self.promised.insert(id);
        }
    }

    /// Hands an event to a member by gossip.
    fn inject(&self, swarm: SwarmId, to: u8, author: u8, draft: Draft) {
        let event = FakeIdentity::from_seed(author.into()).sign_now(draft);
        let frame = GossipFrame::Event(event.expect("signs").to_wire()).encode();
        self.hub.inject(swarm, peer(to), peer(99), frame.into());
    }

    /// Hands a large event to everybody, in both topics.
    async fn pour(&self, author: u8, mut draft: Draft) {
        draft.tags.push(vec!["x".into(), "x".repeat(JUNK_BYTES)]);
        for member in &self.members {
            for swarm in [plain().swarm, circle().swarm] {
                self.inject(swarm, member.who, author, draft.clone());
            }
        }
        sleep(Duration::from_millis(10)).await;
    }

    async fn flood(&self, author: u8, pause: Duration) {
        for _ in 0..18 {
            self.pour(author, Draft::post(&lobby(), "buy", self.now()))
                .await;
            sleep(pause).await;
        }
    }

    fn now(&self) -> UnixMs {
        self.clock.now().unix
    }

    async fn restart(&mut self) {
        for member in &self.members {
            member.engine.shutdown().await;
        }
        for member in std::mem::take(&mut self.members) {
            self.hub.reopen(peer(member.who));
            member.store.reopen();
            let started = Member::start(member.who, member.ports, member.store).await;
            self.members.push(started);
        }
        self.link();
        sleep(MINUTE).await;
    }

    async fn assert_timelines(&self) {
        for member in self.followers() {
            assert_eq!(member.timeline().await, self.promised, "at {}", member.who);
        }
    }

    /// A latecomer gets the circle's posts too, and after a restart nobody fetches anything.
    async fn assert_complete_and_idle(&mut self) {
        self.add().await;
        self.link();
        sleep(2 * SECOND).await;
        self.assert_timelines().await;
        sleep(11 * MINUTE).await;
        let asked = Vec::from_iter((0..=9).map(|who| self.hub.requests(peer(who)).len()));
        self.restart().await;
        self.assert_timelines().await;
        for member in self.followers() {
            let mut requests = self.hub.requests(peer(member.who));
            for request in requests.split_off(asked[usize::from(member.who)]) {
                if let Request::Call { request, .. } = request {
                    let fetches =
                        matches!(request, SyncRequest::Get(_) | SyncRequest::Newest { .. });
                    assert!(!fetches, "{} asks {request:?}", member.who);
                }
            }
        }
    }
}

#[tokio::test(start_paused = true)]
async fn a_flood_of_new_keys_costs_the_circle_nothing() {
    let mut community = Community::welcomed().await;
    let profile = |name: &str| Profile::new(name, None).expect("a name");
    for pest in PEST..PEST + 18 {
        let now = community.now();
        let post = Draft::post(&lobby(), "buy", now);
        let name = Draft::profile(&lobby(), &profile("Pest"), now);
        community.pour(pest, name).await;
        community.pour(pest, post).await;
    }
    let view = community.member(3).topic.view().await.expect("a view");
    let limits = view.limits.expect("the plain topic has reached them");
    assert!(limits.is_flooded && limits.is_full);

    // The posts of released members reach the circle topic through the plain one, even while that stores nothing.
    community.talk(1..=8).await;
    let renamed = community.member(7).engine.set_profile(profile("Rin"));
    renamed.await.expect("told");
    sleep(SECOND).await;
    community.assert_timelines().await;
    let told = community.member(3).store.profile_in(circle().id, key(7));
    assert!(told.await.expect("read").is_some());

    sleep(21 * MINUTE).await;
    community.assert_complete_and_idle().await;
}

#[rstest]
#[case::slowly(2 * MINUTE)]
#[case::at_once(Duration::ZERO)]
#[tokio::test(start_paused = true)]
async fn a_member_floods_and_is_hidden(#[case] pause: Duration) {
    let mut community = Community::welcomed().await;
    let moderator = community.member(MODERATOR);
    moderator.label(Word::Welcome, &[PEST]).await;
    community.flood(PEST, pause).await;
    let flooded = community.member(3).topic.circle_topic().expect("a founder");
    let view = flooded.view().await.expect("a view");
    assert_eq!(view.limits.is_some(), pause.is_zero());
    assert!(view.complete_since.is_some());
    let plain = flooded.plain_topic().view().await.expect("a view").limits;
    assert_eq!(
        plain.is_some_and(|it| it.is_circle_flooded),
        pause.is_zero()
    );

    // A moderator's label is accepted even while the flooded circle topic accepts nothing else.
    moderator.label(Word::Hide, &[PEST]).await;
    community.assert_timelines().await;
    community.talk(1..=6).await;
    community.assert_timelines().await;
    sleep(21 * MINUTE).await;
    community.restart().await;
    community.assert_complete_and_idle().await;
}

#[tokio::test(start_paused = true)]
async fn a_thief_with_a_moderators_key_hides_everybody_and_floods() {
    let mut community = Community::welcomed().await;
    // More posts than a topic keeps from before its horizon when it drops history.
    community.talk(3..=8).await;
    for who in 3..=8 {
        let subject = Subject::Key(key(who));
        let label = Draft::label(circle().id, Word::Hide, subject, community.now());
        for member in community.followers() {
            community.inject(circle().swarm, member.who, MODERATOR, label.clone());
        }
    }
    sleep(SECOND).await;
    assert_eq!(community.member(3).timeline().await.len(), 2);
    community.flood(MODERATOR, 2 * MINUTE).await;

    let founder = community.member(FOUNDER);
    founder.label(Word::Hide, &[MODERATOR]).await;
    founder.label(Word::Welcome, &[4, 6, 8]).await;
    // Only the moderator's own post is missing.
    let shown = founder.timeline().await;
    assert!(shown.is_subset(&community.promised));
    assert_eq!(shown.len(), community.promised.len() - 1);
    community.promised = shown;
    // The moderator's node has kept the flood, because its own user signed it. It fetches the rest again after a
    // restart.
    sleep(11 * MINUTE).await;
    community.restart().await;
    community.assert_complete_and_idle().await;
}

#[tokio::test(start_paused = true)]
async fn nodes_that_hear_different_parts_of_random_labels_end_equal() {
    for seed in 0..8 {
        let mut rng = StdRng::seed_from_u64(seed);
        let community = Community::apart(3).await;
        for _ in 0..30 {
            let author = rng.random_range(0..=4_u8).max(FOUNDER);
            let now = community.now();
            let subject = Subject::Key(key(rng.random_range(1..=4)));
            let words = [Word::Moderator, Word::Welcome, Word::Hide];
            let (topic, draft) = match words.get(rng.random_range(0..5_usize)) {
                Some(word) => (circle(), Draft::label(circle().id, *word, subject, now)),
                None if rng.random() => (circle(), Draft::post(&lobby(), "hello", now)),
                None => (plain(), Draft::post(&lobby(), "hello", now)),
            };
            let hearers = rng.random_range(1..8_u8);
            for who in (1..=3_u8).filter(|who| hearers & (1 << (who - 1)) != 0) {
                community.inject(topic.swarm, who, author, draft.clone());
            }
            sleep(Duration::from_millis(10)).await;
        }
        community.link();
        sleep(2 * MINUTE).await;
        let mut sets = Vec::new();
        for member in &community.members {
            let set = member
                .store
                .sync_summary(circle().id, community.now(), UnixMs(0));
            sets.push(set.await.expect("a summary"));
        }
        assert!(sets[0].count > 0);
        assert!(sets.iter().all(|set| *set == sets[0]), "{seed}: {sets:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_newcomers_post_waits_for_the_welcome_and_a_receipt_counts_in_both_topics() {
    let community = Community::apart(2).await;
    community.link();
    let founder = community.member(FOUNDER);
    let newcomer = community.member(2);
    let first = newcomer.post().await;
    assert!(founder.timeline().await.is_empty() && newcomer.timeline().await.is_empty());
    let own = newcomer
        .topic
        .label(Word::Welcome, &[Subject::Key(key(2))])
        .await;
    assert!(matches!(own, Err(PostError::NotAMember)), "{own:?}");

    founder.label(Word::Welcome, &[2]).await;
    let roles = newcomer.topic.circle().expect("a founder");
    assert_eq!(roles.role(key(2)), CircleRole::Member);
    let page = newcomer.topic.set_page(&Page::default()).await;
    assert!(matches!(page, Err(PostError::NotAMember)), "{page:?}");

    // Without the circle's gossip, the plain topic brings the next post and its receipt.
    community.hub.unlink(circle().swarm, peer(1), peer(2));
    sleep(SECOND).await;
    let mut events = founder.topic.circle_topic().expect("a founder").subscribe();
    let second = newcomer.post().await;
    assert_eq!(wait_for(&mut events, content).await.1, Arrival::Live);
    assert_eq!(founder.timeline().await, [first, second].into());
    let own = newcomer.store.get(circle().id, vec![first, second]).await;
    let holders = Vec::from_iter(own.expect("read").iter().map(|it| it.state.held_by));
    assert_eq!(holders, [1, 1]);
}

#[tokio::test(start_paused = true)]
async fn the_labels_of_a_former_moderator_count_again_with_the_role() {
    let community = Community::apart(3).await;
    community.link();
    let founder = community.member(FOUNDER);
    let moderator = community.member(MODERATOR);
    founder.label(Word::Moderator, &[MODERATOR]).await;
    moderator.label(Word::Welcome, &[3]).await;
    let post = community.member(3).post().await;
    for (word, is_shown) in [(Word::Welcome, false), (Word::Moderator, true)] {
        founder.label(word, &[MODERATOR]).await;
        for member in &community.members {
            assert_eq!(member.timeline().await.contains(&post), is_shown);
            assert!(member.store.ids(plain().id).contains(&post));
        }
    }
}

#[tokio::test(start_paused = true)]
async fn a_new_founder_takes_over_posts_and_read_mark_and_erasing_leaves_nothing() {
    let community = Community::apart(2).await;
    let heir = community.member(2);
    // Only the circle topic still has it.
    let draft = Draft::post(&lobby(), "an old heron", BASE);
    let old = FakeIdentity::from_seed(FOUNDER.into()).sign_now(draft);
    let old = old.expect("signs").verify().expect("genuine");
    let stored = heir
        .store
        .commit(circle().id, vec![old.clone()], Origin::Peer);
    stored.await.expect("stored");
    let reply = heir.topic.sign_post("where?", Some(old.id()), &[], None);
    let reply = reply.await.expect("found");
    let reply = heir.topic.submit(reply).await.expect("posted");
    heir.topic
        .mark_read(reply.event.order(), None)
        .await
        .expect("read");

    heir.follow(Some(2)).await;
    heir.label(Word::Welcome, &[FOUNDER]).await;
    assert_eq!(heir.timeline().await, [old.id(), reply.id].into());
    let second = heir.topic.circle_topic().expect("a founder").keys().clone();
    let marks = heir.store.read_marks().await.expect("read");
    assert!(marks.contains(&(second.id, reply.event.order())));
    assert_eq!(heir.engine.topics().len(), 1);
    let is_joined = |topic: &TopicKeys| community.hub.is_joined(topic.swarm, peer(2));
    assert!(is_joined(&second) && !is_joined(&circle()));

    heir.engine.leave(plain().id).await.expect("left");
    assert!(!is_joined(&second) && !is_joined(&plain()));
    heir.engine.erase(plain().id).await.expect("erased");
    let is_empty = |topic: TopicId| heir.store.ids(topic).is_empty();
    assert_eq!(
        [plain().id, circle().id, second.id].map(is_empty),
        [true; 3]
    );
    let founders = Founders::read(heir.ports.book.as_ref(), plain().id).await;
    assert_eq!(founders.expect("read"), Founders::default());
}

#[tokio::test(start_paused = true)]
async fn what_a_host_wrote_under_a_clock_that_was_ahead_reaches_the_members_and_can_be_changed() {
    const DAY_MS: i64 = 24 * 60 * 60 * 1_000;
    let page = |text: &str| Page {
        description: text.to_owned(),
        ..Page::default()
    };
    let seen = async |community: &Community, role: CircleRole, text: &str| {
        community.link();
        let has_both = async || {
            let circle = community.member(3).topic.circle()?;
            (circle.role(key(PEST)) == role && *circle.page() == page(text)).then_some(())
        };
        crate::testing::eventually("the member has the label and the page", has_both).await;
    };
    let mut community = Community::apart(3).await;
    let founder = community.member(FOUNDER);
    founder.label(Word::Moderator, &[MODERATOR]).await;
    community.clock.set_ahead_ms(DAY_MS);
    founder.label(Word::Hide, &[PEST]).await;
    founder.topic.set_page(&page("early")).await.expect("set");
    community.clock.set_ahead_ms(0);
    community.restart().await;
    seen(&community, CircleRole::Hidden, "early").await;

    // A restart does not overrule the moderator.
    sleep(SECOND).await;
    let moderator = community.member(MODERATOR);
    moderator.label(Word::Welcome, &[PEST]).await;
    community.restart().await;
    let founder = community.member(FOUNDER);
    founder.topic.set_page(&page("right")).await.expect("set");
    sleep(MINUTE).await;
    seen(&community, CircleRole::Member, "right").await;

    founder.label(Word::Hide, &[PEST]).await;
    seen(&community, CircleRole::Hidden, "right").await;
    let own = founder.topic.circle().expect("it has a founder");
    assert_eq!(*own.page(), page("right"));
}
