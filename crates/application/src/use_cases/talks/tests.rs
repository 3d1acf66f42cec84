//! Talks on fake ports: two people get one talk, whatever both do and whichever write fails.

mod clocks;
mod first_messages;

use std::{sync::Arc, time::Duration};

use kukuri_domain::{
    PeerId, SignedEvent, TopicId, TopicKeys, TopicName, TopicRef, UnixMs,
    event::{INVITATION_KIND, Meaning},
    limits::ASKED_PER_DAY_MAX,
    roster::Ticket,
};
use kukuri_protocol::safeguard::Safeguard;
use rstest::rstest;
use tokio::time::sleep;

use crate::{
    Client, Code,
    client::ReadQuery,
    engine::{
        Engine, Ports, Settings,
        local::LocalEntries,
        talks::{Talk, first_messages::list_received, stays_mine},
    },
    ports::{EventLog as _, Identity as _, PeerContact, TopicBook as _},
    testing::{
        book::MemoryBook,
        clock::TokioClock,
        eventually,
        network::{Hub, address_of},
        pairing::FakeLink,
        profile::{FakeNode, FakeProfile},
        store::{MemoryStore, StoreFault},
        vault::FakeIdentity,
    },
    use_cases::{
        account::keys::open_or_create_keys,
        devices::pairing::{accept, parse_ticket},
        maintenance::{backup::Replace, operations::Progress},
    },
    views::{Alert, Loss, NoticeKind, RequestView, Standing, TalkView, TopicView},
};

/// Long enough for all that nodes do by themselves. The clock is paused.
const SETTLE: Duration = Duration::from_secs(3 * 60);

struct Person {
    profile: FakeProfile,
    link: FakeLink,
    client: Client,
    _node: FakeNode,
}

/// Which write fails first.
#[derive(Debug, Clone, Copy)]
enum Fault {
    /// The book fails after so many writes.
    Book(usize),
    /// The store is full after so many events.
    Store(usize),
}

impl Person {
    /// Starts a node in the lobby, which knows the address of `known`.
    async fn new(hub: &Hub, name: &str, known: Option<&Person>) -> Self {
        let person = Self::start(FakeProfile::default(), hub, known).await;
        person.client.set_profile(name, None).await.expect("named");
        person.client.join(lobby()).await.expect("joined");
        person
    }

    async fn start(profile: FakeProfile, hub: &Hub, known: Option<&Person>) -> Self {
        let link = FakeLink::default();
        let node = profile.start(hub, &link).await;
        let client = node.client.clone();
        if let Some(peer) = known.map(|other| other.client.peer_id()) {
            let book = profile.book();
            let id = TopicKeys::public(lobby()).id;
            let contact = PeerContact::Reached(vec![address_of(peer)]);
            let stored = book.record_contact(id, peer, contact, client.now()).await;
            stored.expect("stored");
        }
        Self {
            profile,
            link,
            client,
            _node: node,
        }
    }

    /// Pairs a limited device, which meets `known` in the lobby.
    async fn pair(&self, hub: &Hub, known: &Person) -> Self {
        let client = &self.client;
        let link = &self.link;
        let mut profile = FakeProfile::default();
        profile.clock = self.profile.clock.clone();
        let offer = client.start_pairing(None).await.expect("a ticket");
        let ticket = parse_ticket(&offer.ticket, link, client.now()).expect("a ticket");
        let clock = profile.clock.as_ref();
        let progress = Progress::default();
        let accepted = accept(&profile, Replace::Never, link, &ticket, clock, &progress).await;
        accepted.expect("paired");
        let device = Self::start(profile, hub, Some(known)).await;
        sleep(SETTLE).await;
        device
    }

    /// A device of this person that was stolen and removed. It still reads the lobby.
    async fn lose_device(&self, hub: &Hub, known: &Person) -> Self {
        let stolen = self.pair(hub, known).await;
        let peer = stolen.client.peer_id();
        let removed = self.client.remove_device(peer, Loss::default()).await;
        removed.expect("removed");
        sleep(SETTLE).await;
        stolen
    }

    async fn talk(&self, other: &Person) -> TopicView {
        // Several tests go on in the lobby after a theft.
        let talk = self.client.talk_with(other.client.author(), true).await;
        talk.expect("a talk")
    }

    /// The only talk: its id, and how it stands.
    async fn only_talk(&self) -> (TopicId, TalkView) {
        let mut talks = self.talks().await;
        assert_eq!(talks.len(), 1, "{talks:?}");
        let topic = talks.remove(0);
        (topic.id, topic.talk.expect("a talk"))
    }

    async fn let_in(&self, topic: &str, other: &Person) {
        let invite = self.client.invite(name(topic), true, None).await;
        let invite = invite.expect("invited");
        other.client.accept(&invite.ticket).await.expect("accepted");
        other.until_in(topic).await;
    }

    async fn until_in(&self, topic: &str) {
        eventually("the device is in", async || {
            let view = self.client.topic(name(topic)).await.ok()?;
            (view.standing == Some(Standing::In)).then_some(())
        })
        .await;
    }

    fn connect(&self, hub: &Hub, others: &[&Person], is_connected: bool) {
        for other in others {
            hub.set_connected(self.client.peer_id(), other.client.peer_id(), is_connected);
        }
    }

    fn fail(&self, fault: Fault) {
        let full = Some(StoreFault::DiskFull);
        match fault {
            Fault::Book(writes) => self.profile.book().set_fault_after(writes, full),
            Fault::Store(events) => self.profile.store().set_room(Some(events)),
        }
    }

    fn heal(&self) {
        self.profile.book().set_fault(None);
        self.profile.store().set_room(None);
    }

    async fn requests(&self) -> Vec<RequestView> {
        self.client.requests().await.expect("read")
    }

    /// Waits for a request, which must be the only one.
    async fn request(&self) -> RequestView {
        let request = eventually("a request", async || self.requests().await.pop()).await;
        assert_eq!(self.requests().await.len(), 1);
        request
    }

    /// The joined topics except the lobby and the family. Each must be a talk.
    async fn talks(&self) -> Vec<TopicView> {
        let mut topics = self.client.topics().await.expect("read");
        topics.retain(|topic| ![lobby(), name("family")].contains(&topic.name));
        let is_talk = |topic: &TopicView| topic.talk.is_some();
        assert!(topics.iter().all(is_talk), "{topics:?}");
        topics
    }

    /// The requests that the lobby holds.
    async fn requests_in_lobby(&self) -> Vec<SignedEvent> {
        let store = self.profile.store();
        let id = TopicKeys::public(lobby()).id;
        let stored = store.newest(id, 100, None).await.expect("read");
        let sent = stored.iter().map(|stored| &stored.event);
        let sent = sent.filter(|event| event.kind() == INVITATION_KIND);
        sent.cloned().collect()
    }

    async fn texts(&self, topic: &str) -> Vec<String> {
        let page = self.client.read(ReadQuery::newest(name(topic), 9)).await;
        let posts = page.map_or_else(|_| Vec::new(), |page| page.posts);
        posts.iter().map(|post| post.text().to_owned()).collect()
    }
}

fn name(text: &str) -> TopicName {
    text.parse().expect("a name")
}

fn lobby() -> TopicName {
    name("lobby")
}

/// Founds the private topic `family` for two.
async fn share_family(founder: &Person, other: &Person) {
    let founded = founder.client.create_private(name("family")).await;
    founded.expect("founded");
    founder.let_in("family", other).await;
}

/// Ann asks and Bob accepts. Returns the id of the talk.
async fn begin_talk(ann: &Person, bob: &Person) -> TopicId {
    let id = ann.talk(bob).await.id;
    assert_eq!(bob.request().await.anew_words, None);
    assert_eq!(bob.talk(ann).await.id, id);
    sleep(SETTLE).await;
    id
}

/// Ann and Bob, who see each other in the lobby.
async fn two(hub: &Hub) -> (Person, Person) {
    with_bob(hub, Person::new(hub, "Ann", None).await).await
}

/// The same, with a clock of Ann's that the test can set.
async fn two_with_clock(hub: &Hub) -> (Person, Person, TokioClock) {
    let clock = TokioClock::new(UnixMs(1_795_252_400_000));
    let ann = Person::start(FakeProfile::with_clock(Arc::new(clock.clone())), hub, None).await;
    ann.client.set_profile("Ann", None).await.expect("named");
    ann.client.join(lobby()).await.expect("joined");
    let (ann, bob) = with_bob(hub, ann).await;
    (ann, bob, clock)
}

async fn with_bob(hub: &Hub, ann: Person) -> (Person, Person) {
    let bob = Person::new(hub, "Bob", Some(&ann)).await;
    for (person, other) in [(&ann, "Bob"), (&bob, "Ann")] {
        let known = async || person.client.find_author(other).await.expect("read");
        eventually("each knows the other", known).await;
    }
    (ann, bob)
}

/// Checks that both have the same single talk, that it carries a post, and that no request is open.
async fn check_one_talk(ann: &Person, bob: &Person) {
    let at_ann = ann.talks().await;
    let at_bob = bob.talks().await;
    let ([at_ann], [at_bob]) = (&at_ann[..], &at_bob[..]) else {
        panic!("not one talk each: {at_ann:?}, {at_bob:?}");
    };
    assert_eq!(at_ann.id, at_bob.id);
    assert_eq!(at_ann.name.as_str(), "@bob");
    let posted = ann.client.post(&at_ann.name, "hello").await;
    posted.expect("posted");
    let has_post = async || (bob.texts("@ann").await.first()? == "hello").then_some(());
    eventually("bob reads it", has_post).await;
    assert_eq!(bob.requests().await, []);
}

#[tokio::test(start_paused = true)]
async fn a_request_names_nobody_and_leads_to_one_talk() {
    let (ann, bob) = two(&Hub::new()).await;
    let ann_id = ann.client.author();
    let bob_id = bob.client.author();
    let talk = ann.client.talk(bob_id).await.expect("asks");
    let with = talk.talk.expect("it is a talk");
    assert_eq!((with.with.pubkey, with.has_come), (bob_id, Some(false)));
    assert_eq!(ann.client.talk(bob_id).await.expect("opens").id, talk.id);

    let request = bob.request().await;
    assert_eq!((request.by.pubkey, &request.topic), (ann_id, &lobby()));
    let sent = ann.requests_in_lobby().await;
    assert_eq!(sent.len(), 1, "it is sent once");
    let sent = sent[0].to_json();
    let names_bob = sent.contains(&bob_id.to_string()) || sent.contains("npub1");
    assert!(!names_bob, "{sent:?}");

    // Declining hides the request from Bob and changes nothing for Ann.
    let declined = bob.client.decline_request(request.id).await;
    declined.expect("declines");
    assert_eq!(bob.requests().await, []);
    let waiting = ann.talks().await.remove(0).talk.expect("a talk");
    assert_eq!(waiting.has_come, Some(false));

    bob.client.talk(ann_id).await.expect("accepts after all");
    check_one_talk(&ann, &bob).await;
}

#[tokio::test(start_paused = true)]
async fn a_declined_person_reaches_no_device_with_an_invite_until_the_two_talk() {
    let hub = Hub::new();
    let (ann, bob) = two(&hub).await;
    share_family(&ann, &bob).await;
    let invite_to = async |words: &str| {
        ann.client
            .create_private(name(words))
            .await
            .expect("founded");
        let invited = ann.client.invite_person(name(words), bob.client.author());
        invited.await.expect("invited");
        sleep(SETTLE).await;
    };
    ann.talk(&bob).await;
    let request = bob.request().await;
    invite_to("before").await;
    assert_eq!(bob.requests().await.len(), 2);
    bob.client
        .decline_request(request.id)
        .await
        .expect("declined");
    invite_to("after").await;
    assert_eq!(bob.requests().await, []);
    let laptop = bob.pair(&hub, &ann).await;
    invite_to("later").await;
    assert_eq!(laptop.requests().await, []);

    bob.talk(&ann).await;
    sleep(SETTLE).await;
    invite_to("welcome").await;
    let requests = bob.requests().await;
    assert!(
        requests
            .iter()
            .any(|it| it.invited_to == Some(name("welcome")))
    );
}

#[rstest]
#[case::it_was_sent_twice(&["family"], 2)]
#[case::it_came_through_two_topics(&["family", "club"], 1)]
#[tokio::test(start_paused = true)]
async fn an_accepted_invite_does_not_return_after_a_restart(
    #[case] shared: &[&str],
    #[case] times: usize,
) {
    let hub = Hub::new();
    let (ann, bob) = two(&hub).await;
    for topic in shared {
        let founded = ann.client.create_private(name(topic)).await;
        founded.expect("founded");
        ann.let_in(topic, &bob).await;
    }
    let founded = ann.client.create_private(name("den")).await;
    founded.expect("founded");
    // An invite to somebody who is away goes through several topics.
    bob.connect(&hub, &[&ann], false);
    for _ in 0..times {
        sleep(SETTLE).await;
        let invited = ann.client.invite_person(name("den"), bob.client.author());
        invited.await.expect("invited");
    }
    bob.connect(&hub, &[&ann], true);
    sleep(SETTLE).await;
    let request = bob.request().await;
    let accepted = bob.client.accept_request(request.id, None).await;
    accepted.expect("accepted");
    bob.until_in("den").await;
    assert_eq!(bob.after(&hub, 0).await.requests().await, []);
}

#[tokio::test(start_paused = true)]
async fn a_no_reaches_a_device_that_never_got_the_request() {
    let hub = Hub::new();
    let (ann, bob, clock) = two_with_clock(&hub).await;
    bob.talk(&ann).await;
    let request = ann.request().await;
    ann.client
        .decline_request(request.id)
        .await
        .expect("declined");
    clock.set_ahead_ms(i64::try_from(kukuri_domain::limits::INVITATION_MS).expect("days") + 60_000);
    let laptop = ann.pair(&hub, &bob).await;
    let received = crate::engine::requests::all_received(laptop.profile.store().as_ref()).await;
    let received = received.expect("read");
    let now = laptop.client.now();
    assert!(
        received
            .iter()
            .any(|it| it.refuses(bob.client.author(), &[], now))
    );
}

#[tokio::test(start_paused = true)]
async fn if_both_ask_at_the_same_time_they_have_one_talk_with_all_posts() {
    let hub = Hub::new();
    let (ann, bob) = two(&hub).await;
    let one = ann.client.peer_id();
    let other = bob.client.peer_id();
    hub.set_connected(one, other, false);
    let mut ids = Vec::new();
    for (from, to, text) in [(&ann, &bob, "from ann"), (&bob, &ann, "from bob")] {
        let talk = from.client.talk(to.client.author()).await.expect("asks");
        from.client.post(&talk.name, text).await.expect("posted");
        ids.push(talk.id);
    }
    assert_ne!(ids[0], ids[1]);
    hub.set_connected(one, other, true);

    let stays = ids[usize::from(!stays_mine(ann.client.author(), bob.client.author()))];
    for (person, name) in [(&ann, "@bob"), (&bob, "@ann")] {
        let has_both = async || (person.texts(name).await.len() == 2).then_some(());
        eventually("both posts are there", has_both).await;
        sleep(SETTLE).await;
        let mut texts = person.texts(name).await;
        texts.sort();
        assert_eq!(texts, ["from ann", "from bob"], "no copy shows twice");
        let talks = person.talks().await.into_iter();
        assert_eq!(Vec::from_iter(talks.map(|talk| talk.id)), [stays]);
        assert_eq!(person.requests().await, []);
    }
}

#[tokio::test(start_paused = true)]
async fn requests_of_muted_people_are_not_shown() {
    let (ann, bob) = two(&Hub::new()).await;
    bob.client.mute(ann.client.author()).await.expect("muted");
    ann.client.talk(bob.client.author()).await.expect("asks");
    let arrived = async || bob.requests_in_lobby().await.pop();
    eventually("bob's node has the request", arrived).await;
    assert_eq!(bob.requests().await, []);
}

/// Fails each write in turn. Founding and the invite take two of the book; recording the talk, sending the request and
/// recording that take three of the store.
#[rstest]
#[case::book(Fault::Book, 2)]
#[case::store(Fault::Store, 3)]
#[tokio::test(start_paused = true)]
async fn a_failed_request_shows_a_talk_only_if_it_was_sent(
    #[case] fault: fn(usize) -> Fault,
    #[case] steps: usize,
) {
    let mut writes = 0;
    while request_fails(fault(writes)).await {
        writes += 1;
    }
    assert!(writes >= steps, "only {writes} writes failed");
}

/// Asks under a fault, and again without it. Returns whether the first try failed.
async fn request_fails(fault: Fault) -> bool {
    let (ann, bob) = two(&Hub::new()).await;
    ann.fail(fault);
    let Err(failure) = ann.client.talk(bob.client.author()).await else {
        return false;
    };
    assert_eq!(failure.code, Code::DiskFull, "{fault:?}");
    let sent = ann.requests_in_lobby().await.len();
    let mut talks = ann.talks().await;
    if matches!(fault, Fault::Book(_)) {
        // A full book cannot store a leave either. The talk then stays, without a request.
        talks.retain(|topic| topic.talk.iter().any(|talk| talk.words.is_some()));
    }
    assert_eq!(talks.len(), sent, "{fault:?}");

    ann.heal();
    ann.client.talk(bob.client.author()).await.expect("asks");
    let all = ann.requests_in_lobby().await.len();
    let has_all = async || (bob.requests_in_lobby().await.len() == all).then_some(());
    eventually("bob's node has each request", has_all).await;
    let accepted = bob.client.accept_request(bob.request().await.id, None);
    accepted.await.expect("accepts");
    check_one_talk(&ann, &bob).await;
    true
}

#[rstest]
#[case::recording_the_talk(Fault::Store(0), 0)]
#[case::joining(Fault::Book(0), 0)]
#[case::recording_the_answer(Fault::Store(1), 1)]
#[tokio::test(start_paused = true)]
async fn a_request_stays_open_if_accepting_fails(#[case] fault: Fault, #[case] talks: usize) {
    let (ann, bob) = two(&Hub::new()).await;
    ann.client.talk(bob.client.author()).await.expect("asks");
    let request = bob.request().await;
    bob.fail(fault);
    let failed = bob.client.accept_request(request.id, None).await.err();
    assert_eq!(failed.map(|failure| failure.code), Some(Code::DiskFull));
    // Ann's node admits Bob meanwhile, if he got as far as asking it.
    sleep(Duration::from_secs(10)).await;
    assert_eq!(bob.talks().await.len(), talks);
    assert_eq!(bob.request().await, request);

    bob.heal();
    let accepted = bob.client.accept_request(request.id, None).await;
    accepted.expect("accepts");
    check_one_talk(&ann, &bob).await;
}

#[tokio::test(start_paused = true)]
async fn a_request_stays_open_if_declining_fails() {
    let (ann, bob) = two(&Hub::new()).await;
    ann.client.talk(bob.client.author()).await.expect("asks");
    let request = bob.request().await;
    bob.fail(Fault::Store(0));
    let failed = bob.client.decline_request(request.id).await.err();
    assert_eq!(failed.map(|failure| failure.code), Some(Code::DiskFull));
    assert_eq!(bob.request().await, request);

    bob.heal();
    let declined = bob.client.decline_request(request.id).await;
    declined.expect("declines");
    assert_eq!(bob.requests().await, []);
    assert!(bob.talks().await.is_empty());
}

#[tokio::test(start_paused = true)]
async fn a_talk_that_one_has_left_is_over_and_either_can_begin_anew() {
    for leaver_asks in [true, false] {
        let (ann, bob) = two(&Hub::new()).await;
        let old = begin_talk(&ann, &bob).await;
        assert!(!ann.only_talk().await.1.is_over);
        ann.client.post(name("@bob"), "old").await.expect("posted");
        bob.client.leave(name("@ann")).await.expect("left");
        let is_over = async || ann.only_talk().await.1.is_over.then_some(());
        eventually("ann sees that it is over", is_over).await;
        let refused = ann.client.post(name("@bob"), "to nobody").await.err();
        assert_eq!(refused.map(|failure| failure.code), Some(Code::Refused));

        let (asker, asked) = if leaver_asks {
            (&bob, &ann)
        } else {
            (&ann, &bob)
        };
        let new = asker.talk(asked).await;
        assert_ne!(new.id, old);
        let words = new.talk.expect("a talk").words;
        let request = asked.request().await;
        assert!(
            words.is_some() && request.anew_words == words,
            "{request:?}"
        );
        let refused = asked.client.accept_request(request.id, None).await.err();
        assert_eq!(refused.map(|failure| failure.code), Some(Code::Refused));
        sleep(SETTLE).await;
        assert_eq!(asked.request().await, request, "nothing accepts it unasked");

        for _twice in 0..2 {
            assert_eq!(asked.talk(asker).await.id, new.id);
        }
        check_one_talk(&ann, &bob).await;
        let old = TopicRef::IdPrefix(old.to_string());
        let page = ann.client.read(ReadQuery::newest(old, 9)).await;
        assert_eq!(page.expect("still readable").posts[0].text(), "old");
    }
}

#[tokio::test(start_paused = true)]
async fn a_talk_that_is_over_stays_joined_if_no_request_can_be_sent() {
    let (ann, bob) = two(&Hub::new()).await;
    let old = begin_talk(&ann, &bob).await;
    bob.client.leave(name("@ann")).await.expect("left");
    sleep(SETTLE).await;
    let is_unreachable = async || {
        let person = ann.client.person(bob.client.author()).await;
        person.expect("read").is_unreachable
    };
    assert!(!is_unreachable().await);
    ann.client.leave(lobby()).await.expect("left");
    assert!(is_unreachable().await);
    let refused = ann.client.talk(bob.client.author()).await.err();
    assert_eq!(refused.map(|failure| failure.code), Some(Code::NotFound));
    assert_eq!(ann.only_talk().await.0, old);
}

#[tokio::test(start_paused = true)]
async fn a_talk_whose_ticket_somebody_else_used_is_over() {
    let hub = Hub::new();
    let (ann, bob) = two(&hub).await;
    let old = ann.talk(&bob).await.id;
    let sent = ann.requests_in_lobby().await.remove(0);
    let Meaning::Invitation(request) = sent.meaning() else {
        panic!("no request: {sent:?}");
    };
    let keys = open_or_create_keys(bob.profile.vault.as_ref(), true).await;
    let identity = FakeIdentity::from_secret(&keys.expect("read").identity_secret);
    let ticket = identity.open(request.sealed, ann.client.author()).await;
    let ticket = Ticket::parse(&ticket.expect("it is for bob"), true).expect("a ticket");
    // A client refuses the ticket of another person's talk, so Eve uses a bare engine.
    let store = Arc::new(MemoryStore::new(bob.profile.clock.clone()));
    let ports = Ports {
        book: Arc::new(MemoryBook::beside(store.clone())),
        store,
        network: hub.network(PeerId([7; 32])),
        sources: Vec::new(),
        identity: Arc::new(FakeIdentity::from_seed(1)),
        device: Arc::new(FakeIdentity::from_seed(2)),
        clock: bob.profile.clock.clone(),
    };
    let eve = Engine::start(ports, Settings::default());
    eve.accept(ticket).await.expect("accepted");
    let is_over = async || ann.only_talk().await.1.is_over.then_some(());
    eventually("ann sees that it is over", is_over).await;

    sleep(SETTLE).await;
    let new = ann.talk(&bob).await.id;
    assert_ne!(new, old);
    sleep(SETTLE).await;
    assert_eq!(bob.request().await.anew_words, None, "he had no talk");
    assert_eq!(bob.talk(&ann).await.id, new, "the newer request counts");
    check_one_talk(&ann, &bob).await;
}

#[tokio::test(start_paused = true)]
async fn a_thiefs_request_replaces_no_talk_and_blocks_no_later_one() {
    let hub = Hub::new();
    let (ann, bob) = two(&hub).await;
    let thief = bob.lose_device(&hub, &ann).await;
    let first = begin_talk(&ann, &bob).await;
    // The thief first tries Ann's request, whose ticket Bob has used.
    thief.talk(&ann).await;
    sleep(SETTLE).await;
    let stolen = thief.talk(&ann).await;
    sleep(SETTLE).await;
    let request = ann.request().await;
    assert_eq!(request.anew_words, stolen.talk.expect("a talk").words);
    assert_eq!(ann.only_talk().await.0, first);

    let declined = ann.client.decline_request(request.id).await;
    declined.expect("declined");
    assert_eq!(ann.talk(&bob).await.id, first);
    bob.client.leave(name("@ann")).await.expect("left");
    let second = bob.talk(&ann).await.id;
    assert!(ann.request().await.anew_words.is_some());
    assert_eq!(ann.talk(&bob).await.id, second);
    check_one_talk(&ann, &bob).await;
}

#[rstest]
#[case::with_the_safeguard(None, 0)]
#[case::without_it(Some(Safeguard::PrivateRequests), 1)]
#[tokio::test(start_paused = true)]
async fn a_removed_device_gets_no_request_if_the_two_share_a_private_topic(
    #[case] off: Option<Safeguard>,
    #[case] leaked: usize,
) {
    Safeguard::turn_off(off);
    let hub = Hub::new();
    let (ann, bob) = two(&hub).await;
    share_family(&ann, &bob).await;
    let thief = bob.lose_device(&hub, &ann).await;
    // Only the thief is connected under Bob's name.
    bob.connect(&hub, &[&ann, &thief], false);
    sleep(SETTLE).await;
    ann.talk(&bob).await;
    sleep(SETTLE).await;
    assert_eq!(thief.requests().await.len(), leaked);
    if off.is_none() {
        bob.connect(&hub, &[&ann], true);
        sleep(SETTLE).await;
        assert_eq!(bob.request().await.topic, name("family"));
    }
}

#[tokio::test(start_paused = true)]
async fn ones_own_server_lets_the_other_in_and_holds_the_talk() {
    let hub = Hub::new();
    let (ann, bob) = two(&hub).await;
    let server = ann.pair(&hub, &bob).await;
    let talk = ann.talk(&bob).await;
    ann.client.post(&talk.name, "hi").await.expect("posted");
    let synced = ann.client.sync(Some((&talk.name).into()), 60_000).await;
    assert!(synced.expect("synced")[0].complete);
    assert_eq!(server.talk(&bob).await.id, talk.id, "it need not invite");
    ann.connect(&hub, &[&bob, &server], false);

    bob.request().await;
    bob.talk(&ann).await;
    let has_post = async || (bob.texts("@ann").await == ["hi"]).then_some(());
    eventually("bob reads it", has_post).await;
}

#[tokio::test(start_paused = true)]
async fn a_device_that_was_off_while_both_asked_keeps_the_talk_that_stayed() {
    let hub = Hub::new();
    let (mut ann, mut bob) = two(&hub).await;
    if !stays_mine(ann.client.author(), bob.client.author()) {
        (ann, bob) = (bob, ann);
    }
    let phone = ann.pair(&hub, &bob).await;
    phone.connect(&hub, &[&ann, &bob], false);
    ann.connect(&hub, &[&bob], false);
    let stays = ann.talk(&bob).await.id;
    assert_ne!(bob.talk(&ann).await.id, stays);
    sleep(SETTLE).await;
    ann.connect(&hub, &[&bob], true);
    sleep(SETTLE).await;
    phone.connect(&hub, &[&ann, &bob], true);
    sleep(2 * SETTLE).await;

    assert_eq!(phone.requests_in_lobby().await.len(), 2);
    assert_eq!(phone.requests().await, []);
    assert_eq!(phone.talk(&bob).await.id, stays);
}

#[tokio::test(start_paused = true)]
async fn each_person_of_another_topic_gets_a_ticket_of_their_own() {
    let hub = Hub::new();
    let (ann, bob) = two(&hub).await;
    let cleo = Person::new(&hub, "Cleo", Some(&ann)).await;
    share_family(&ann, &bob).await;
    sleep(SETTLE).await;
    let founded = ann
        .client
        .create_from(name("club"), lobby(), Vec::new(), None, None);
    assert_eq!(founded.await.expect("founded").invited.len(), 2);
    let invites = ann.client.invites(name("club")).await.expect("listed");
    assert_eq!(
        Vec::from_iter(invites.iter().map(|one| one.once)),
        [true; 2]
    );

    for (person, through) in [(&bob, "family"), (&cleo, "lobby")] {
        let request = person.request().await;
        assert_eq!(request.topic, name(through));
        let accepted = person.client.accept_request(request.id, None).await;
        accepted.expect("accepted");
        person.until_in("club").await;
    }
}

const DAY: Duration = Duration::from_secs(24 * 60 * 60);

impl Person {
    /// Stops the node, and returns its profile.
    fn stop(self) -> FakeProfile {
        self.profile
    }

    /// Starts the node again after so many days.
    async fn after(self, hub: &Hub, days: u32) -> Self {
        let profile = self.stop();
        sleep(DAY * days).await;
        let person = Self::start(profile, hub, None).await;
        sleep(SETTLE).await;
        person
    }

    /// For each request without a receipt, whether it counts as not delivered.
    async fn undelivered(&self) -> Vec<bool> {
        let sent = self.client.sent_requests().await.expect("read");
        sent.iter().map(|sent| sent.is_undelivered).collect()
    }
}

#[tokio::test(start_paused = true)]
async fn a_request_is_sent_again_for_90_days_also_after_its_receipt() {
    let hub = Hub::new();
    let (ann, bob) = two(&hub).await;
    let bobs = bob.client.author();
    let bob = bob.stop();
    sleep(SETTLE).await;
    ann.client.talk(bobs).await.expect("a talk");
    let ann = ann.after(&hub, 45).await;
    assert_eq!(ann.undelivered().await, [false]);

    let bob = Person::start(bob, &hub, Some(&ann)).await;
    bob.request().await;
    sleep(SETTLE).await;
    assert!(ann.undelivered().await.is_empty());
    drop(bob);
    let is_open = async |ann: &Person| {
        let sent = ann.requests_in_lobby().await;
        sent.iter().any(|it| !it.has_expired(ann.client.now()))
    };
    let ann = ann.after(&hub, 15).await;
    assert!(is_open(&ann).await);
    assert!(!is_open(&ann.after(&hub, 45).await).await);
}

#[derive(Debug, Clone, Copy)]
enum Meanwhile {
    NinetyDaysPass,
    TheCarrierIsLeft,
    TheInviteIsWithdrawn,
}

#[rstest]
#[case(Meanwhile::NinetyDaysPass, &[true])]
#[case(Meanwhile::TheCarrierIsLeft, &[true])]
#[case(Meanwhile::TheInviteIsWithdrawn, &[])]
#[tokio::test(start_paused = true)]
async fn an_invite_is_not_sent_for_ever_nor_in_public(
    #[case] meanwhile: Meanwhile,
    #[case] expected: &[bool],
) {
    let hub = Hub::new();
    let (mut ann, bob) = two(&hub).await;
    share_family(&ann, &bob).await;
    let bobs = bob.client.author();
    drop(bob);
    sleep(SETTLE).await;
    let client = &ann.client;
    client.create_private(name("den")).await.expect("founded");
    let invited = client.invite_person(name("den"), bobs).await;
    invited.expect("invited");
    match meanwhile {
        Meanwhile::NinetyDaysPass => {
            ann = ann.after(&hub, 80).await;
            assert_eq!(ann.undelivered().await, [false]);
        }
        Meanwhile::TheCarrierIsLeft => {
            client.leave(name("family")).await.expect("left");
        }
        Meanwhile::TheInviteIsWithdrawn => {
            client
                .revoke(name("den"), None, None)
                .await
                .expect("revoked");
        }
    }
    let ann = ann.after(&hub, 15).await;
    assert_eq!(ann.undelivered().await, expected);
    assert!(ann.requests_in_lobby().await.is_empty());
    let ann = ann.after(&hub, 365).await;
    assert_eq!(ann.undelivered().await, expected);
}

#[tokio::test(start_paused = true)]
async fn a_first_message_of_a_fellow_member_shows_and_notifies_but_joins_nothing() {
    let (ann, bob) = two(&Hub::new()).await;
    share_family(&ann, &bob).await;
    let talk = ann.talk(&bob).await;
    assert_eq!(bob.request().await.message, None);
    let mut alerts = bob.client.alerts().await.expect("it runs");
    let posted = ann.client.post(&talk.name, "dinner\nat six?").await;
    posted.expect("posted");
    let notice = tokio::time::timeout(SETTLE, async {
        loop {
            if let Alert::Notice(notice) = alerts.next().await.expect("it runs") {
                return notice;
            }
        }
    });
    let notice = notice.await.expect("it notifies");
    assert_eq!(notice.kind, NoticeKind::Talk);
    assert_eq!(notice.text.as_deref(), Some("dinner at six?"));

    let posted = ann.client.post(&talk.name, "or seven").await;
    posted.expect("posted");
    sleep(SETTLE).await;
    let message = bob.request().await.message.expect("a message");
    assert_eq!((message.text.as_str(), message.posts), ("or seven", 2));
    assert!(bob.talks().await.is_empty());
    assert_eq!(ann.requests_in_lobby().await, []);

    bob.talk(&ann).await;
    sleep(SETTLE).await;
    assert_eq!(bob.texts("@ann").await.len(), 2);
    let received = list_received(bob.profile.store().as_ref()).await;
    assert_eq!(
        received.expect("read")[0].summary(),
        None,
        "the text is deleted"
    );
}

#[tokio::test(start_paused = true)]
async fn a_strangers_first_message_waits_for_the_answer() {
    let (ann, bob) = two(&Hub::new()).await;
    let talk = ann.talk(&bob).await;
    ann.client.post(&talk.name, "hello").await.expect("posted");
    sleep(SETTLE).await;
    assert_eq!(ann.requests_in_lobby().await.len(), 1);
    assert_eq!(bob.request().await.message, None);
}
