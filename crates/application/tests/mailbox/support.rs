//! People who never meet after they have joined, and the relays between them.

use std::{sync::Arc, time::Duration};

use kukuri_application::{
    Client,
    backup::{Archives as _, Replace, Restore},
    client::ReadQuery,
    keys::open_or_create_keys,
    mailbox::{MailboxServices, open_parcel},
    operations::Progress,
    pairing::{accept, parse_ticket},
    ports::{Clock as _, Identity as _, RelayError, TopicBook as _},
    testing::{
        clock::TokioClock,
        network::Hub,
        nostr_relays::{Conduct, FakeRelays},
        pairing::FakeLink,
        profile::{FakeArchives, FakeNode, FakeProfile},
        vault::FakeIdentity,
    },
    views::{DeliveryView, DeviceKind, Loss, MailboxView, Standing},
};
use kukuri_domain::{
    AuthorId, DeviceId, EventId, SignedEvent, TopicName, TopicRef, UnixMs,
    mailbox::{Contents, RelayUrl, Tweak},
};
use tokio::time::sleep;

pub const SECOND: Duration = Duration::from_secs(1);
const PASSPHRASE: &str = "correct horse battery";
pub const DAY_MS: i64 = 24 * 60 * 60_000;
pub const ONE: &str = "wss://one.example";
pub const TWO: &str = "wss://two.example";

/// The loss of a device that nobody can get into.
pub const WIPED: Loss = Loss {
    is_wiped: true,
    had_owner_keys: false,
};

/// Lets the nodes do all that they do by themselves within half a minute.
pub async fn settle() {
    sleep(30 * SECOND).await;
}

pub async fn pass_minutes(minutes: u32) {
    sleep(minutes * 60 * SECOND).await;
}

/// Lets days pass. No node should run, because it would be busy all the time.
pub async fn pass_days(days: u32) {
    sleep(days * 24 * 3_600 * SECOND).await;
}

pub fn home() -> TopicName {
    "home".parse().expect("a name")
}

pub fn url(text: &str) -> RelayUrl {
    text.parse().expect("a URL")
}

pub fn typed(urls: &[&str]) -> Vec<String> {
    urls.iter().map(|url| (*url).to_owned()).collect()
}

/// The failure of the first relay.
pub fn error_of(view: &MailboxView) -> Option<RelayError> {
    view.relays[0].failure.clone().map(|failure| failure.error)
}

pub struct World {
    pub clock: Arc<TokioClock>,
    pub hub: Hub,
    pub relays: FakeRelays,
    pub suggested: Vec<RelayUrl>,
}

pub struct Person {
    pub profile: FakeProfile,
    pub clock: Arc<TokioClock>,
    pub author: AuthorId,
    link: FakeLink,
    node: Option<FakeNode>,
}

impl Default for World {
    fn default() -> Self {
        let hub = Hub::new();
        hub.stop_recording();
        let clock = Arc::new(TokioClock::new(UnixMs(1_795_252_400_000)));
        let relays = FakeRelays::new(clock.clone());
        let suggested = vec![url(ONE), url(TWO)];
        for relay in &suggested {
            relays.set(relay, Conduct::Honest);
        }
        Self {
            clock,
            hub,
            relays,
            suggested,
        }
    }
}

impl World {
    /// Somebody with a clock of their own, which shows the true time.
    pub fn new_person(&self) -> Person {
        let clock = Arc::new(TokioClock::new(self.clock.now().unix));
        Person {
            profile: FakeProfile::with_clock(clock.clone()),
            clock,
            author: AuthorId([0; 32]),
            link: FakeLink::default(),
            node: None,
        }
    }

    /// People who are online together in `home`, which the first has founded.
    pub async fn family<const N: usize>(&self) -> [Person; N] {
        let mut all = std::array::from_fn(|_| self.new_person());
        for person in &mut all {
            self.start(person).await;
        }
        all[0]
            .client()
            .create_private(home())
            .await
            .expect("founded");
        for member in &all[1..] {
            admit(&all[0], member).await;
        }
        all
    }

    /// The same people after all have accepted these relays, and stopped.
    pub async fn family_using<const N: usize>(&self, relays: &[&str]) -> [Person; N] {
        let mut all = self.family().await;
        switch_on(&all, relays).await;
        for person in &mut all {
            person.stop().await;
        }
        all
    }

    pub async fn start(&self, person: &mut Person) {
        person.profile.mailbox = Some(MailboxServices {
            relays: Arc::new(self.relays.clone()),
            suggested: self.suggested.clone(),
        });
        self.start_node(person).await;
    }

    /// Runs a node that neither reads nor writes any mailbox.
    pub async fn start_without_relays(&self, person: &mut Person) {
        person.profile.mailbox = None;
        self.start_node(person).await;
    }

    /// Pairs a full device with `host`, and starts it with relays if that has them.
    pub async fn pair(&self, host: &Person) -> Person {
        self.pair_as(host, true).await
    }

    /// The same for a full or a limited device.
    pub async fn pair_as(&self, host: &Person, is_full: bool) -> Person {
        let kind = if is_full {
            DeviceKind::Full
        } else {
            DeviceKind::Limited
        };
        let mut guest = self.new_person();
        let offer = host.client().start_pairing(Some(kind)).await;
        let ticket = parse_ticket(
            &offer.expect("offered").ticket,
            &host.link,
            host.client().now(),
        );
        let ticket = ticket.expect("a ticket");
        let clock = guest.clock.as_ref();
        let progress = Progress::default();
        let accepted = accept(
            &guest.profile,
            Replace::Never,
            &host.link,
            &ticket,
            clock,
            &progress,
        );
        accepted.await.expect("paired");
        guest.profile.mailbox.clone_from(&host.profile.mailbox);
        self.start_node(&mut guest).await;
        sleep(120 * SECOND).await;
        guest
    }

    async fn start_node(&self, person: &mut Person) {
        let node = person.profile.start(&self.hub, &person.link).await;
        self.hub.reopen(node.client.peer_id());
        person.author = node.client.author();
        person.node = Some(node);
    }

    /// A copy of a person's folder on another machine.
    pub fn copy(&self, person: &Person) -> Person {
        Person {
            profile: person.profile.fork(),
            clock: person.clock.clone(),
            ..self.new_person()
        }
    }

    pub async fn back_up(&self, person: &Person) -> FakeArchives {
        let started = person.client().start_backup("backup", PASSPHRASE, false);
        started.await.expect("started");
        settle().await;
        person
            .node
            .as_ref()
            .expect("the node runs")
            .archives
            .clone()
    }

    /// Starts a new device from a backup, whose own device is lost.
    pub async fn restore(&self, backup: FakeArchives, loss: Loss) -> Person {
        let mut person = self.new_person();
        let profile = &person.profile;
        let archive = backup
            .on(profile)
            .open("backup", PASSPHRASE)
            .expect("a backup");
        let files = Arc::new(profile.clone());
        let progress = Progress::default();
        let restore = Restore::open(
            files,
            Replace::Never,
            archive,
            profile.clock.clone(),
            &progress,
        );
        let restore = restore.await.expect("opened");
        let lost = restore.devices().await.expect("listed");
        restore.finish(&lost, loss).await.expect("restored");
        self.start(&mut person).await;
        person
    }

    /// Runs a person's node for half a minute before `act`, and again after it.
    pub async fn sit<T>(&self, person: &mut Person, act: impl AsyncFnOnce(&Person) -> T) -> T {
        self.start(person).await;
        settle().await;
        let outcome = act(person).await;
        settle().await;
        person.stop().await;
        outcome
    }
}

/// Brings somebody into `home` by an invite.
pub async fn admit(admin: &Person, member: &Person) {
    let invite = admin.client().invite(home(), true, None).await;
    let accepted = member
        .client()
        .accept(&invite.expect("invited").ticket)
        .await;
    accepted.expect("accepted");
    settle().await;
    let topic = member.client().topic(home()).await.expect("joined");
    assert_eq!(topic.standing, Some(Standing::In));
}

/// The first adds the relays, and the others accept.
pub async fn switch_on(all: &[Person], relays: &[&str]) {
    let added = all[0].client().add_mailbox_relays(home(), typed(relays));
    added.await.expect("added");
    settle().await;
    for member in &all[1..] {
        let accepted = member.client().answer_mailbox(home(), true, Vec::new());
        accepted.await.expect("accepted");
    }
    sleep(120 * SECOND).await;
}

impl Person {
    /// Whether any stored event has this text, shown or not.
    pub fn stores(&self, text: &str) -> bool {
        let events = self.profile.store().all_events();
        events.iter().any(|event| event.to_json().contains(text))
    }

    pub fn client(&self) -> &Client {
        &self.node.as_ref().expect("the node runs").client
    }

    /// Stops the node at once, without waiting for its parcels.
    pub async fn stop(&mut self) {
        self.node.take().expect("the node runs").stop().await;
    }

    pub async fn say(&self, text: &str) -> EventId {
        self.say_in(home(), text).await
    }

    pub async fn say_in(&self, topic: impl Into<TopicRef>, text: &str) -> EventId {
        let post = self.client().post(topic, text).await;
        post.expect("posted").event.id()
    }

    pub async fn texts(&self) -> Vec<String> {
        self.texts_in(home()).await
    }

    /// The posts that are not deleted, oldest first.
    pub async fn texts_in(&self, topic: impl Into<TopicRef>) -> Vec<String> {
        let read = self.client().read(ReadQuery::newest(topic, 1_000)).await;
        let mut posts = read.expect("read").posts;
        posts.retain(|post| post.deleted_at.is_none());
        posts.sort_by_key(|post| post.event.order());
        posts.iter().map(|post| post.text().to_owned()).collect()
    }

    pub async fn delivery(&self, id: EventId) -> DeliveryView {
        self.delivery_in(home(), id).await
    }

    pub async fn delivery_in(&self, topic: impl Into<TopicRef>, id: EventId) -> DeliveryView {
        let receipts = self.client().receipts(topic, id).await;
        receipts.expect("read").delivery.expect("an own post")
    }

    pub async fn mailbox(&self) -> MailboxView {
        self.client().mailbox(home()).await.expect("shown")
    }

    pub async fn device(&self) -> DeviceId {
        DeviceId(self.device_key().await.author().0)
    }

    async fn device_key(&self) -> FakeIdentity {
        let keys = open_or_create_keys(self.profile.vault.as_ref(), true).await;
        FakeIdentity::from_secret(&keys.expect("the keys").device_key)
    }

    /// What this person's device key opens of these parcels, in any of their topics.
    pub async fn open(&self, parcels: Vec<SignedEvent>) -> Vec<Contents> {
        let device = self.device_key().await;
        let mut opened = Vec::new();
        for stored in self.profile.book().groups().await.expect("the topics") {
            let tweak = Tweak::for_address(stored.group, DeviceId(device.author().0));
            let key = device.tweaked(&tweak).expect("a key");
            for parcel in &parcels {
                let parcel = open_parcel(key.as_ref(), parcel.clone()).await;
                opened.extend(parcel.and_then(|parcel| parcel.contents));
            }
        }
        opened
    }

    /// Whether this person's device key finds the text in one of these parcels.
    pub async fn finds(&self, text: &str, parcels: Vec<SignedEvent>) -> bool {
        let opened = self.open(parcels).await;
        let mut events = opened.iter().flat_map(|contents| &contents.events);
        events.any(|event| event.content().contains(text))
    }
}
