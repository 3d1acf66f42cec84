//! Device sync on fake ports: changes reach the other device, also after an outage.

use std::{collections::BTreeSet, time::Duration};

use kukuri_domain::{AuthorId, EventId, PeerId, TopicName};
use rstest::rstest;
use tokio::time::{Instant, sleep};

use crate::{
    Client, Code,
    backup::Replace,
    operations::Progress,
    pairing::{accept, parse_ticket},
    ports::{PreferenceStore as _, TopicBook as _},
    testing::{
        eventually,
        network::Hub,
        pairing::FakeLink,
        profile::{FakeNode, FakeProfile},
        store::StoreFault,
    },
};

/// Covers the longest backoff of the node. The clock is paused.
const CATCH_UP_WITHIN: Duration = Duration::from_secs(20 * 60);

/// Long enough for several failed syncs.
const OUTAGE: Duration = Duration::from_secs(30);

const FULL: Option<StoreFault> = Some(StoreFault::DiskFull);

struct Device {
    hub: Hub,
    link: FakeLink,
    profile: FakeProfile,
    client: Client,
    _node: FakeNode,
}

/// What the devices of a person keep in sync.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
struct State {
    topics: BTreeSet<TopicName>,
    muted: BTreeSet<AuthorId>,
    read_up_to: BTreeSet<EventId>,
}

impl Device {
    async fn start(profile: FakeProfile, hub: &Hub, link: &FakeLink) -> Self {
        let node = profile.start(hub, link).await;
        Self {
            hub: hub.clone(),
            link: link.clone(),
            profile,
            client: node.client.clone(),
            _node: node,
        }
    }

    /// A first device in the private topics `family` and `club` and the public `lobby` and `news`.
    async fn first() -> Self {
        let device = Self::start(FakeProfile::default(), &Hub::new(), &FakeLink::default()).await;
        for (private, public) in [("family", "lobby"), ("club", "news")] {
            let founded = device.client.create_private(name(private)).await;
            founded.expect("founded");
            device.client.join(name(public)).await.expect("joined");
        }
        device
    }

    /// Pairs a new device and starts it. An error is the one that this device reports.
    async fn pair(&self) -> Result<Self, Code> {
        let (client, link, profile) = (&self.client, &self.link, FakeProfile::default());
        let offer = client.start_pairing(None).await.expect("a ticket");
        let ticket = parse_ticket(&offer.ticket, link, client.now()).expect("a ticket");
        let (clock, progress) = (profile.clock.as_ref(), Progress::default());
        let accepted = accept(&profile, Replace::Never, link, &ticket, clock, &progress).await;
        let finished = async || client.operation_result(offer.operation).await.transpose();
        let result = eventually("the pairing has finished", finished).await;
        assert_eq!(accepted.is_ok(), result.is_ok(), "{accepted:?} {result:?}");
        result.map_err(|failure| failure.code)?;
        Ok(Self::start(profile, &self.hub, link).await)
    }

    async fn state(&self) -> State {
        let joined = self.profile.book().joined().await.expect("read");
        let joined = joined.into_iter().map(|topic| topic.name);
        let store = self.profile.store();
        let marks = store.read_marks().await.expect("read");
        State {
            topics: joined.filter(|name| !name.is_of_devices()).collect(),
            muted: store.muted().await.expect("read").into_iter().collect(),
            read_up_to: marks.iter().map(|(_, mark)| mark.id).collect(),
        }
    }

    async fn wait_for(&self, expected: &State) {
        let end = Instant::now() + CATCH_UP_WITHIN;
        while self.state().await != *expected && Instant::now() < end {
            sleep(Duration::from_secs(1)).await;
        }
        assert_eq!(self.state().await, *expected);
    }

    /// The other devices that are in any private topic, with the names of these topics.
    async fn others(&self) -> Vec<(PeerId, Vec<TopicName>)> {
        let own = self.client.own_devices().await.expect("listed").devices;
        let others = own.into_iter().filter(|device| !device.is_this);
        others.map(|other| (other.peer_id, other.topics)).collect()
    }
}

fn name(text: &str) -> TopicName {
    text.parse().expect("a name")
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Outage {
    None,
    Offline,
    Store,
    Book,
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn joins_leaves_mutes_and_read_marks_reach_the_other_device(
    #[values(Outage::None, Outage::Offline, Outage::Store, Outage::Book)] outage: Outage,
) {
    let laptop = Device::first().await;
    let [unmuted, by_laptop, by_phone] = [1, 2, 3].map(|n| AuthorId([n; 32]));
    laptop.client.mute(unmuted).await.expect("muted");
    let phone = laptop.pair().await.expect("paired");
    let mut expected = laptop.state().await;
    phone.wait_for(&expected).await;
    let set_outage = |is_on: bool| match outage {
        Outage::None => {}
        Outage::Offline => {
            let peers = (laptop.client.peer_id(), phone.client.peer_id());
            laptop.hub.set_connected(peers.0, peers.1, !is_on);
        }
        Outage::Store => phone.profile.store().set_fault(FULL.filter(|_| is_on)),
        Outage::Book => phone.profile.book().set_fault(FULL.filter(|_| is_on)),
    };

    // The outage begins before the phone has published these changes. They must survive it.
    phone.client.join(name("music")).await.expect("joined");
    phone.client.mute(by_phone).await.expect("muted");
    set_outage(true);

    let client = &laptop.client;
    client.join(name("rust")).await.expect("joined");
    client.create_private(name("work")).await.expect("founded");
    for topic in ["news", "club"] {
        client.leave(name(topic)).await.expect("left");
    }
    client.mute(by_laptop).await.expect("muted");
    client.unmute(unmuted).await.expect("unmuted");
    let post = client.post(name("family"), "hello").await.expect("posted");
    let marked = client.mark_read(name("family"), post.event.id()).await;
    marked.expect("marked");
    expected.topics = ["family", "lobby", "music", "rust", "work"]
        .map(name)
        .into();
    expected.muted = [by_laptop, by_phone].into();
    expected.read_up_to.insert(post.event.id());

    sleep(OUTAGE).await;
    assert_eq!(phone.state().await == expected, outage == Outage::None);
    set_outage(false);
    for device in [&phone, &laptop] {
        device.wait_for(&expected).await;
    }
    // No retry undoes a change later.
    sleep(OUTAGE).await;
    for device in [&phone, &laptop] {
        assert_eq!(device.state().await, expected);
    }
    let read = async || {
        let posts = phone.client.posts(name("family"), vec![post.event.id()]);
        posts.await.expect("read").pop()
    };
    eventually("the phone has the post", read).await;
}

#[tokio::test(start_paused = true)]
async fn a_device_whose_admission_fails_at_any_write_can_be_removed() {
    let mut was_in_a_topic = false;
    for writes in 0..30 {
        let laptop = Device::first().await;
        let (book, before) = (laptop.profile.book(), laptop.state().await);
        book.set_fault_after(writes, FULL);
        let Err(code) = laptop.pair().await else {
            assert!(was_in_a_topic, "no admission failed halfway");
            return;
        };
        assert_eq!(code, Code::DiskFull, "after {writes} writes");

        book.set_fault(None);
        sleep(OUTAGE).await;
        for (peer, topics) in laptop.others().await {
            was_in_a_topic |= !topics.is_empty();
            laptop
                .client
                .remove_device(peer, Default::default())
                .await
                .expect("removed");
        }
        sleep(OUTAGE).await;
        assert_eq!(laptop.others().await, [], "after {writes} writes");

        let phone = laptop.pair().await.expect("the second try works");
        phone.wait_for(&before).await;
        let (peer, topics) = (phone.client.peer_id(), ["club", "family"].map(name));
        assert_eq!(laptop.others().await, [(peer, topics.into())]);
    }
    panic!("no pairing succeeded");
}
