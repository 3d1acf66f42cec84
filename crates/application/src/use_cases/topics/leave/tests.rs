//! Tests of leaving and erasing a topic and of returning to it, through the client, with and without a node.

use kukuri_domain::{TopicName, TopicRef};

use crate::{
    Client, Code,
    catalogue::problems::TopicRemedy,
    client::{Profile, ReadQuery},
    ports::{KeyStore, TopicBook as _},
    testing::{
        eventually,
        network::{Hub, Reach},
        pairing::FakeLink,
        profile::{FakeNode, FakeProfile},
    },
    views::Standing,
};

struct Person {
    profile: FakeProfile,
    node: FakeNode,
}

impl Person {
    async fn new(hub: &Hub) -> Self {
        let profile = FakeProfile::default();
        let node = profile.start(hub, &FakeLink::default()).await;
        Self { profile, node }
    }

    /// Stops the node, and returns a client of its database.
    fn offline(self) -> (FakeProfile, Client) {
        let profile = Profile {
            name: "default".to_owned(),
            home: "~/kukuri".to_owned(),
            version: "1.2.3".to_owned(),
            author: self.node.client.author(),
            peer_id: self.node.client.peer_id(),
            key_store: KeyStore::Memory,
        };
        let store = self.profile.store();
        let book = self.profile.book();
        let client = Client::offline(store, book, self.profile.clock.clone(), profile, None, None);
        (self.profile, client)
    }
}

fn family() -> TopicName {
    "family".parse().expect("a name")
}

/// The owner and a member of #family, who has a post there.
async fn two(hub: &Hub) -> (Person, Person) {
    let mika = Person::new(hub).await;
    let ken = Person::new(hub).await;
    let owner = &mika.node.client;
    let member = &ken.node.client;
    owner.create_private(family()).await.expect("founded");
    let ticket = owner.invite(family(), true, None).await.expect("a ticket");
    member.accept(&ticket.ticket).await.expect("accepted");
    eventually("Ken is in", async || {
        let view = member.topic(family()).await.expect("joined");
        (view.standing == Some(Standing::In)).then_some(())
    })
    .await;
    member.post(family(), "hello").await.expect("posted");
    (mika, ken)
}

async fn until_heard(client: &Client) {
    eventually("a member has heard", async || {
        let view = client.heard(family()).await.expect("stored");
        view.heard.then_some(())
    })
    .await;
    assert_eq!(client.unheard().await.expect("readable"), []);
}

async fn posts(client: &Client) -> Result<usize, Code> {
    let read = client.read(ReadQuery::newest(family(), 9)).await;
    read.map(|read| read.posts.len())
        .map_err(|error| error.code)
}

#[tokio::test(start_paused = true)]
async fn only_erasing_deletes_a_topic_and_its_name_stays_private() {
    let hub = Hub::new();
    let (_mika, ken) = two(&hub).await;
    let client = &ken.node.client;
    let refused = client.erase_topic(family()).await.expect_err("Ken is in");
    assert_eq!(refused.code, Code::Refused);

    assert!(client.leave(family()).await.expect("left"));
    until_heard(client).await;
    assert_eq!(posts(client).await, Ok(1));
    assert_eq!(client.left_topics().await.expect("readable").len(), 1);

    client.erase_topic(family()).await.expect("erased");
    assert_eq!(posts(client).await, Err(Code::NotJoined));
    assert_eq!(ken.profile.book().groups().await.expect("readable"), []);
    let again = client.erase_topic(family()).await.expect_err("it is gone");
    assert_eq!(again.code, Code::NotJoined);
    let public = client.join(family()).await.expect_err("it was private");
    assert_eq!(public.code, Code::Refused);
}

#[tokio::test(start_paused = true)]
async fn a_public_topic_is_erased_after_leaving() {
    let mika = Person::new(&Hub::new()).await;
    let client = &mika.node.client;
    client.join(family()).await.expect("joined");
    client.post(family(), "hello").await.expect("posted");
    let refused = client.erase_topic(family()).await.expect_err("joined");
    assert_eq!(refused.code, Code::Refused);
    let public = client.heard(family()).await.expect_err("it is public");
    assert_eq!(public.code, Code::NotPrivate);
    client.leave(family()).await.expect("left");
    client.erase_topic(family()).await.expect("erased");
    assert_eq!(posts(client).await, Err(Code::NotJoined));
}

#[tokio::test(start_paused = true)]
async fn the_id_of_a_left_public_topic_spares_its_private_namesake() {
    let mika = Person::new(&Hub::new()).await;
    let client = &mika.node.client;
    let public = client.join(family()).await.expect("joined").id;
    client.post(family(), "hello").await.expect("posted");
    client.leave(family()).await.expect("left");
    client.create_private(family()).await.expect("founded");
    client.leave(family()).await.expect("left");

    let public = TopicRef::IdPrefix(public.to_string());
    client.erase_topic(&public).await.expect("erased");
    let again = client.erase_topic(&public).await.expect_err("it is gone");
    assert_eq!(again.code, Code::NotJoined);
    assert_eq!(client.left_topics().await.expect("a list").len(), 1);
}

#[tokio::test(start_paused = true)]
async fn erasing_does_not_guess_between_two_left_topics() {
    let mika = Person::new(&Hub::new()).await;
    let client = &mika.node.client;
    for _ in 0..2 {
        client.create_private(family()).await.expect("founded");
        client.leave(family()).await.expect("left");
    }
    let refused = client.erase_topic(family()).await.expect_err("two fit");
    assert_eq!((refused.code, refused.details.len()), (Code::Ambiguous, 2));
}

#[tokio::test(start_paused = true)]
async fn a_leave_without_a_node_is_unheard_until_the_next_one_has_told_it() {
    let hub = Hub::new();
    let (_mika, ken) = two(&hub).await;
    let (profile, offline) = ken.offline();
    let refused = offline.erase_topic(family()).await.expect_err("Ken is in");
    assert_eq!(refused.code, Code::Refused);
    assert!(offline.leave(family()).await.expect("left"));
    let unheard = offline.unheard().await.expect("readable");
    assert!(matches!(&unheard[..], [view] if view.topic == family() && !view.heard));

    let node = profile.start(&hub, &FakeLink::default()).await;
    assert_eq!(node.client.topics().await.expect("readable"), []);
    until_heard(&node.client).await;
}

#[tokio::test(start_paused = true)]
async fn an_owner_who_left_returns_and_a_member_cannot() {
    let hub = Hub::new();
    let (mika, ken) = two(&hub).await;
    let owner = &mika.node.client;
    let member = &ken.node.client;
    let refused = member.return_as_owner(family()).await.expect_err("no key");
    assert_eq!(refused.code, Code::Refused);
    owner.leave(family()).await.expect("left");
    until_heard(owner).await;
    let way_back = TopicRemedy::ReturnAsOwner { topic: family() };
    let again = owner.leave(family()).await.expect_err("left already");
    assert_eq!(again.remedy, Some(Box::new(way_back.into())));

    hub.set_reach(member.peer_id(), Reach::Dead);
    let view = owner.return_as_owner(family()).await.expect("returned");
    assert_eq!((view.name, view.standing), (family(), Some(Standing::In)));
    assert_eq!(owner.unheard().await.expect("readable").len(), 1);
    hub.set_reach(member.peer_id(), Reach::Open);
    until_heard(owner).await;
    let seen = member.members(family()).await.expect("joined");
    assert_eq!((seen.members.len(), seen.left.len()), (2, 0));
}
