//! Tests of the sync between one person's devices: changes reach the other device, also after an outage.
//!
//! Each `Device` is a whole node on fake ports and a paused clock. The tests of `recovery` use it too.

mod kinds;
mod returning;

use std::{collections::BTreeSet, time::Duration};

use kukuri_domain::{AuthorId, EventId, PeerId, TopicKeys, TopicName};
use rstest::rstest;
use tokio::time::{Instant, sleep};

use crate::{
    Client, Code,
    client::ReadQuery,
    ports::{EntryStore as _, EventLog as _, Origin, PreferenceStore as _, TopicBook as _},
    testing::{
        eventually,
        network::Hub,
        pairing::FakeLink,
        profile::{FakeNode, FakeProfile},
        store::StoreFault,
    },
    use_cases::{
        devices::pairing::{accept, parse_ticket},
        maintenance::{backup::Replace, operations::Progress},
    },
    views::{DeviceKind, Loss, OwnDeviceView, OwnDevicesView, PostView, Standing},
};

/// Covers the longest backoff of the node. The clock is paused.
pub(crate) const CATCH_UP_WITHIN: Duration = Duration::from_secs(20 * 60);

/// Long enough for several failed syncs.
pub(crate) const OUTAGE: Duration = Duration::from_secs(30);

pub(crate) const FULL: Option<StoreFault> = Some(StoreFault::DiskFull);

pub(crate) struct Device {
    pub(crate) hub: Hub,
    pub(crate) link: FakeLink,
    pub(crate) profile: FakeProfile,
    pub(crate) client: Client,
    _node: FakeNode,
}

/// What the devices of a person keep in sync.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct State {
    pub(crate) topics: BTreeSet<TopicName>,
    pub(crate) muted: BTreeSet<AuthorId>,
    pub(crate) read_up_to: BTreeSet<EventId>,
}

impl Device {
    pub(crate) async fn start(profile: FakeProfile, hub: &Hub, link: &FakeLink) -> Self {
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
    pub(crate) async fn first() -> Self {
        let device = Self::start(FakeProfile::default(), &Hub::new(), &FakeLink::default()).await;
        for (private, public) in [("family", "lobby"), ("club", "news")] {
            let founded = device.client.create_private(name(private)).await;
            founded.expect("founded");
            device.client.join(name(public)).await.expect("joined");
        }
        device
    }

    /// An empty profile on this device's clock.
    pub(crate) fn new_profile(&self) -> FakeProfile {
        let mut profile = FakeProfile::default();
        profile.clock = self.profile.clock.clone();
        profile
    }

    /// A device of another person on the same network.
    pub(crate) async fn neighbour(&self) -> Self {
        Self::start(self.new_profile(), &self.hub, &self.link).await
    }

    /// Pairs a new limited device and starts it. An error is the one that this device reports.
    pub(crate) async fn pair(&self) -> Result<Self, Code> {
        self.pair_profile(FakeProfile::default(), DeviceKind::Limited)
            .await
    }

    pub(crate) async fn pair_profile(
        &self,
        profile: FakeProfile,
        kind: DeviceKind,
    ) -> Result<Self, Code> {
        let client = &self.client;
        let link = &self.link;
        let offer = client.start_pairing(Some(kind)).await.expect("a ticket");
        let ticket = parse_ticket(&offer.ticket, link, client.now()).expect("a ticket");
        let clock = profile.clock.as_ref();
        let progress = Progress::default();
        let accepted = accept(&profile, Replace::Never, link, &ticket, clock, &progress).await;
        let finished = async || client.operation_result(offer.operation).await.transpose();
        let result = eventually("the pairing has finished", finished).await;
        assert_eq!(accepted.is_ok(), result.is_ok(), "{accepted:?} {result:?}");
        result.map_err(|failure| failure.code)?;
        Ok(Self::start(profile, &self.hub, link).await)
    }

    /// Pairs a running device again, as a full one, and gives both the time to sync.
    pub(crate) async fn pair_again(&self, guest: Self) -> Self {
        let profile = guest.profile.clone();
        drop(guest);
        let guest = self.pair_profile(profile, DeviceKind::Full).await;
        sleep(OUTAGE).await;
        guest.expect("paired again")
    }

    /// Pairs a new device, and waits until it has the topics and has stated its kind.
    pub(crate) async fn paired(&self, kind: DeviceKind) -> Self {
        let profile = self.new_profile();
        let guest = self.pair_profile(profile, kind).await.expect("paired");
        guest.wait_for(&self.state().await).await;
        let knows_all = |own: &OwnDevicesView| {
            own.devices[0].kind == Some(kind)
                && own.devices.iter().all(|device| device.kind.is_some())
        };
        guest
            .wait_for_list("the guest knows the kinds", knows_all)
            .await;
        guest
    }

    pub(crate) fn peer(&self) -> PeerId {
        self.client.peer_id()
    }

    pub(crate) async fn list(&self) -> OwnDevicesView {
        self.client.own_devices().await.expect("listed")
    }

    pub(crate) async fn wait_for_list(
        &self,
        what: &str,
        holds: impl Fn(&OwnDevicesView) -> bool,
    ) -> OwnDevicesView {
        eventually(what, async || Some(self.list().await).filter(&holds)).await
    }

    /// How this device lists another one.
    pub(crate) async fn view_of(&self, other: &Self) -> Option<OwnDeviceView> {
        let mut devices = self.list().await.devices.into_iter();
        devices.find(|device| device.peer_id == other.peer())
    }

    pub(crate) async fn standing(&self, topic: &str) -> Option<Standing> {
        self.client.topic(name(topic)).await.ok()?.standing
    }

    pub(crate) async fn wait_for_standing(&self, topic: &str, standing: Standing) {
        let what = format!("the standing in {topic} is {standing:?}");
        eventually(&what, async || {
            (self.standing(topic).await == Some(standing)).then_some(())
        })
        .await;
    }

    /// Lets the person of `guest` into a topic by a ticket.
    pub(crate) async fn invite(&self, guest: &Self, topic: &str) {
        let invited = self.client.invite(name(topic), true, None).await;
        let accepted = guest.client.accept(&invited.expect("invited").ticket).await;
        accepted.expect("accepted");
        guest.wait_for_standing(topic, Standing::In).await;
    }

    pub(crate) async fn remove(&self, other: &Self, loss: Loss) {
        self.client
            .remove_device(other.peer(), loss)
            .await
            .expect("removed");
    }

    pub(crate) fn set_connected(&self, other: &Self, is_connected: bool) {
        self.hub
            .set_connected(self.peer(), other.peer(), is_connected);
    }

    pub(crate) async fn post(&self, topic: &str, text: &str) -> PostView {
        self.client.post(name(topic), text).await.expect("posted")
    }

    /// The texts of a topic's posts, oldest first.
    pub(crate) async fn texts(&self, topic: &str) -> Vec<String> {
        let page = self.client.read(ReadQuery::newest(name(topic), 100)).await;
        let posts = page.expect("read").posts;
        posts
            .iter()
            .rev()
            .map(|post| post.text().to_owned())
            .collect()
    }

    pub(crate) async fn state(&self) -> State {
        let joined = self.profile.book().list_joined().await.expect("read");
        let joined = joined.into_iter().map(|topic| topic.name);
        let store = self.profile.store();
        let marks = store.read_marks().await.expect("read");
        State {
            topics: joined.filter(|name| !name.is_of_devices()).collect(),
            muted: store.muted().await.expect("read").into_iter().collect(),
            read_up_to: marks.iter().map(|(_, mark)| mark.id).collect(),
        }
    }

    pub(crate) async fn wait_for(&self, expected: &State) {
        let end = Instant::now() + CATCH_UP_WITHIN;
        while self.state().await != *expected && Instant::now() < end {
            sleep(Duration::from_secs(1)).await;
        }
        assert_eq!(self.state().await, *expected);
    }

    /// The other devices that are in any private topic, with the names of these topics.
    pub(crate) async fn others(&self) -> Vec<(PeerId, Vec<TopicName>)> {
        let own = self.client.own_devices().await.expect("listed").devices;
        let others = own.into_iter().filter(|device| !device.is_this);
        others.map(|other| (other.peer_id, other.topics)).collect()
    }
}

pub(crate) fn name(text: &str) -> TopicName {
    text.parse().expect("a name")
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Outage {
    None,
    Offline,
    Store,
    Book,
}

#[tokio::test(start_paused = true)]
async fn a_stored_read_mark_without_a_reading_reaches_the_other_device() {
    let laptop = Device::first().await;
    let phone = laptop.pair().await.expect("paired");
    let client = &laptop.client;
    let topic = client.topic(name("family")).await.expect("joined").id;
    let post = client.post(name("family"), "hello").await.expect("posted");
    let bare = crate::ports::Reading::of_mark(post.event.order());
    let store = laptop.profile.store();
    store
        .merge_reading(topic, None, bare)
        .await
        .expect("marked");
    assert_eq!(store.readings().await.expect("read").len(), 0);
    // Any change starts a sync.
    client.mute(AuthorId([1; 32])).await.expect("muted");
    let expected = laptop.state().await;
    assert!(expected.read_up_to.contains(&post.event.id()));
    phone.wait_for(&expected).await;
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
    let mut was_listed = false;
    for writes in 0..30 {
        let laptop = Device::first().await;
        let book = laptop.profile.book();
        let before = laptop.state().await;
        book.set_fault_after(writes, FULL);
        let Err(code) = laptop.pair().await else {
            assert!(was_listed, "no admission failed halfway");
            return;
        };
        assert_eq!(code, Code::DiskFull, "after {writes} writes");

        book.set_fault(None);
        sleep(OUTAGE).await;
        for (peer, topics) in laptop.others().await {
            was_listed = true;
            assert_eq!(topics, [], "after {writes} writes");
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
        let peer = phone.client.peer_id();
        let topics = ["club", "family"].map(name);
        assert_eq!(laptop.others().await, [(peer, topics.into())]);
    }
    panic!("no pairing succeeded");
}

#[rstest]
#[case::a_join("rust", false)]
#[case::a_leave("news", true)]
#[tokio::test(start_paused = true)]
async fn a_failed_write_after_following_a_change_does_not_undo_the_next_one(
    #[case] topic: &str,
    #[case] is_joined_at_first: bool,
) {
    let laptop = Device::first().await;
    let phone = laptop.paired(DeviceKind::Limited).await;
    sleep(OUTAGE).await;
    let at_first = laptop.state().await;
    let set_joined = async |is_joined: bool| {
        if is_joined {
            laptop.client.join(name(topic)).await.expect("joined");
        } else {
            laptop.client.leave(name(topic)).await.expect("left");
        }
    };

    // The phone receives the laptop's change and applies it, but its disk is full, so it cannot record its own sync.
    phone.profile.book().set_fault(FULL);
    set_joined(!is_joined_at_first).await;
    sleep(OUTAGE).await;
    phone.profile.store().set_fault(FULL);
    phone.profile.book().set_fault(None);
    phone.wait_for(&laptop.state().await).await;

    // The laptop's next entry reaches the phone before its retry.
    set_joined(is_joined_at_first).await;
    sleep(OUTAGE).await;
    let shared = laptop.client.topic(TopicName::of_devices()).await;
    let shared = shared.expect("paired").id;
    let id = TopicKeys::public(name(topic)).id;
    let key = format!("topic/{id}").parse().expect("a key");
    let entry = laptop.profile.store().entries_of(shared, vec![key]).await;
    let entry = entry
        .expect("read")
        .remove(0)
        .event
        .verify()
        .expect("genuine");
    let store = phone.profile.store();
    store.set_fault(None);
    store
        .commit(shared, vec![entry], Origin::Peer)
        .await
        .expect("stored");
    sleep(CATCH_UP_WITHIN).await;
    for device in [&phone, &laptop] {
        assert_eq!(device.state().await, at_first);
    }
}
