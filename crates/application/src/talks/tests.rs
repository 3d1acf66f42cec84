//! Talks on fake ports: two people get one talk, whatever both do and whichever write fails.

use std::time::Duration;

use kukuri_domain::{TopicKeys, TopicName, event::INVITATION_KIND};
use rstest::rstest;
use tokio::time::sleep;

use crate::{
    Client, Code,
    client::ReadQuery,
    invitations::stays_mine,
    ports::{EventLog as _, PeerContact, TopicBook as _},
    testing::{
        eventually,
        network::{Hub, address_of},
        pairing::FakeLink,
        profile::{FakeNode, FakeProfile},
        store::StoreFault,
    },
    views::{RequestView, TopicView},
};

struct Person {
    profile: FakeProfile,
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
        let profile = FakeProfile::default();
        let node = profile.start(hub, &FakeLink::default()).await;
        let client = node.client.clone();
        if let Some(peer) = known.map(|other| other.client.peer_id()) {
            let (book, id) = (profile.book(), TopicKeys::public(lobby()).id);
            let contact = PeerContact::Reached(vec![address_of(peer)]);
            let stored = book.note_contact(id, peer, contact, client.now()).await;
            stored.expect("stored");
        }
        client.set_profile(name, None).await.expect("named");
        client.join(lobby()).await.expect("joined");
        Self {
            profile,
            client,
            _node: node,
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

    /// The joined topics except the lobby. Each must be a talk.
    async fn talks(&self) -> Vec<TopicView> {
        let mut topics = self.client.topics().await.expect("read");
        topics.retain(|topic| topic.name != lobby());
        let is_talk = |topic: &TopicView| topic.talk.is_some();
        assert!(topics.iter().all(is_talk), "{topics:?}");
        topics
    }

    /// The requests that the lobby holds, as JSON.
    async fn requests_in_lobby(&self) -> Vec<String> {
        let (store, id) = (self.profile.store(), TopicKeys::public(lobby()).id);
        let stored = store.newest(id, 100, None).await.expect("read");
        let sent = stored.iter().map(|stored| &stored.event);
        let sent = sent.filter(|event| event.kind() == INVITATION_KIND);
        sent.map(|event| event.to_json()).collect()
    }

    async fn texts(&self, topic: &str) -> Vec<String> {
        let topic: TopicName = topic.parse().expect("a name");
        let page = self.client.read(ReadQuery::newest(topic, 9)).await;
        let posts = page.map_or_else(|_| Vec::new(), |page| page.posts);
        posts.iter().map(|post| post.text().to_owned()).collect()
    }
}

fn lobby() -> TopicName {
    "lobby".parse().expect("a name")
}

/// Ann and Bob, who see each other in the lobby.
async fn two(hub: &Hub) -> (Person, Person) {
    let ann = Person::new(hub, "Ann", None).await;
    let bob = Person::new(hub, "Bob", Some(&ann)).await;
    for (person, other) in [(&ann, "Bob"), (&bob, "Ann")] {
        let known = async || person.client.find_author(other).await.expect("read");
        eventually("each knows the other", known).await;
    }
    (ann, bob)
}

/// Checks that both have the same single talk, that it carries a post, and that no request is open.
async fn check_one_talk(ann: &Person, bob: &Person) {
    let (at_ann, at_bob) = (ann.talks().await, bob.talks().await);
    let ([at_ann], [at_bob]) = (&at_ann[..], &at_bob[..]) else {
        panic!("not one talk each: {at_ann:?}, {at_bob:?}");
    };
    assert_eq!(at_ann.id, at_bob.id);
    assert_eq!(at_ann.name.as_str(), "@bob");
    let posted = ann.client.post(&at_ann.name, "hello").await;
    posted.expect("posted");
    let has_post = async || (bob.texts("@ann").await == ["hello"]).then_some(());
    eventually("bob reads it", has_post).await;
    assert_eq!(bob.requests().await, []);
}

#[tokio::test(start_paused = true)]
async fn a_request_names_nobody_and_leads_to_one_talk() {
    let (ann, bob) = two(&Hub::new()).await;
    let (ann_id, bob_id) = (ann.client.author(), bob.client.author());
    let talk = ann.client.talk(bob_id).await.expect("asks");
    let with = talk.talk.expect("it is a talk");
    assert_eq!((with.with.pubkey, with.has_come), (bob_id, Some(false)));
    assert_eq!(ann.client.talk(bob_id).await.expect("opens").id, talk.id);

    let request = bob.request().await;
    assert_eq!((request.by.pubkey, &request.topic), (ann_id, &lobby()));
    let sent = ann.requests_in_lobby().await;
    assert_eq!(sent.len(), 1, "it is sent once");
    let names_bob = sent[0].contains(&bob_id.to_string()) || sent[0].contains("npub1");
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
async fn if_both_ask_at_the_same_time_they_have_one_talk_with_all_posts() {
    let hub = Hub::new();
    let (ann, bob) = two(&hub).await;
    let (one, other) = (ann.client.peer_id(), bob.client.peer_id());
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

/// Fails each write in turn. Founding takes two of the book; recording the talk, sending the request and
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
    assert_eq!(ann.talks().await.len(), sent, "{fault:?}");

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
