//! Tests of conversations between whole nodes on fake ports: delivery, replies, alerts, titles and contacts.
//!
//! The submodules use the helpers in this file, which start people and pair their devices.

mod arrivals;
mod bots;
mod changes;
mod community;
mod export;
mod in_step;
mod late;
mod mirrors;
mod reads;
mod repairs;
mod resending;
mod shared_secret;
mod shared_texts;
mod timer;
mod trust;

use std::time::Duration;

use kukuri_domain::{EventId, TopicKeys, TopicName, TopicRef};
use tokio::time::{sleep, timeout};

use super::{Alerts, Client, EntryQuery, InboxQuery, ReadQuery};
use crate::{
    Code,
    engine::{EntryWrite, topic_names::SPELLING_KEY},
    ports::{PeerContact, TopicBook as _},
    testing::{
        network::{Hub, Request, address_of},
        pairing::FakeLink,
        profile::{FakeNode, FakeProfile},
    },
    use_cases::{
        devices::pairing::{accept, parse_ticket},
        maintenance::{backup::Replace, operations::Progress},
    },
    views::{
        Alert, DeliveryView, InboxItemView, NameMark, Notice, NoticeKind, NotifyLevel, ParentState,
        PostView, TopicView,
    },
};

const FAMILY: &str = "Kitamura Family";

/// Lets the nodes do all that they do by themselves. The clock is paused.
async fn settle() {
    sleep(Duration::from_secs(120)).await;
}

fn name(text: &str) -> TopicName {
    text.parse().expect("a name")
}

struct Device {
    profile: FakeProfile,
    link: FakeLink,
    client: Client,
    _node: FakeNode,
}

impl Device {
    /// Starts a new person in the lobby, who knows the address of `known`.
    async fn new(hub: &Hub, called: &str, known: Option<&Self>) -> Self {
        let mut profile = FakeProfile::default();
        if let Some(known) = known {
            profile.clock = known.profile.clock.clone();
        }
        let device = Self::start(profile, hub, known).await;
        device
            .client
            .set_profile(called, None)
            .await
            .expect("named");
        device.client.join(name("lobby")).await.expect("joined");
        device
    }

    async fn start(profile: FakeProfile, hub: &Hub, known: Option<&Self>) -> Self {
        let link = FakeLink::default();
        let node = profile.start(hub, &link).await;
        let client = node.client.clone();
        if let Some(peer) = known.map(|other| other.client.peer_id()) {
            let book = profile.book();
            let id = TopicKeys::public(name("lobby")).id;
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

    /// Adds a device of the same person.
    async fn pair(&self, hub: &Hub) -> Self {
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
        let device = Self::start(profile, hub, Some(self)).await;
        settle().await;
        device
    }

    async fn connect(&self, hub: &Hub, others: &[&Self], is_connected: bool) {
        for other in others {
            hub.set_connected(self.client.peer_id(), other.client.peer_id(), is_connected);
        }
        if is_connected {
            self.client.look_again().await.expect("a node");
            settle().await;
        }
    }

    async fn found_family(&self, members: &[&Self]) {
        let founded = self
            .client
            .create_as(name(FAMILY), None, Some(FAMILY))
            .await;
        assert_eq!(founded.expect("founded").title.as_deref(), Some(FAMILY));
        for member in members {
            let invite = self.client.invite(name(FAMILY), true, None).await;
            let ticket = invite.expect("invited").ticket;
            member.client.accept(&ticket).await.expect("accepted");
            settle().await;
        }
    }

    async fn talk(&self, other: &Self) {
        self.client
            .talk(other.client.author())
            .await
            .expect("a talk");
        settle().await;
    }

    async fn post(&self, topic: &str, text: &str) -> EventId {
        let posted = self.client.post(name(topic), text).await;
        posted.expect("posted").event.id()
    }

    async fn find(&self, topic: &str, id: EventId) -> PostView {
        let found = self.client.find_post(name(topic), id.into()).await;
        found.expect("found")
    }

    async fn topic(&self, topic: &str) -> TopicView {
        let mut topics = self.client.topics().await.expect("read").into_iter();
        topics
            .find(|view| view.name == name(topic))
            .expect("joined")
    }

    async fn titles(&self, topic: &str) -> (String, Option<String>) {
        let view = self.topic(topic).await;
        (view.title.expect("a title"), view.original_title)
    }

    async fn inbox(&self) -> Vec<InboxItemView> {
        let query = InboxQuery {
            limit: 10,
            before: None,
        };
        self.client.inbox(query).await.expect("read")
    }
}

/// Aya, Ken and Yui, who have met in the lobby.
async fn three(hub: &Hub) -> [Device; 3] {
    let aya = Device::new(hub, "Aya", None).await;
    let ken = Device::new(hub, "Ken", Some(&aya)).await;
    let yui = Device::new(hub, "Yui", Some(&aya)).await;
    settle().await;
    [aya, ken, yui]
}

/// The notices until nothing happens any more, and the last count if it changed.
async fn heard(alerts: &mut Alerts) -> (Vec<Notice>, Option<u64>) {
    let mut notices = Vec::new();
    let mut count = None;
    while let Ok(alert) = timeout(Duration::from_secs(30), alerts.next()).await {
        match alert.expect("the node runs") {
            Alert::Notice(notice) => notices.push(notice),
            Alert::Count(total) => count = Some(total),
            Alert::Withdrawal(_) => {}
        }
    }
    (notices, count)
}

fn kinds((notices, count): (Vec<Notice>, Option<u64>)) -> (Vec<NoticeKind>, Option<u64>) {
    (notices.iter().map(|notice| notice.kind).collect(), count)
}

#[tokio::test(start_paused = true)]
async fn delivery_counts_people_who_confirmed_and_no_own_device() {
    let hub = Hub::new();
    let [aya, ken, yui] = three(&hub).await;
    aya.found_family(&[&ken, &yui]).await;
    let phone = aya.pair(&hub).await;
    let kens_phone = ken.pair(&hub).await;
    let ayas = [&aya, &phone];
    let kens = [&ken, &kens_phone];
    for device in kens {
        device.connect(&hub, &ayas, false).await;
    }
    yui.connect(&hub, &[&aya, &phone, &ken, &kens_phone], false)
        .await;
    let posted = aya
        .client
        .post(name(FAMILY), "dinner at six")
        .await
        .expect("posted");
    assert_eq!(posted.delivery, Some(DeliveryView::private(0, 2)));
    let id = posted.event.id();
    let public = aya.post("lobby", "hello").await;
    settle().await;
    for (topic, id, expected) in [
        (FAMILY, id, DeliveryView::private(0, 2)),
        ("lobby", public, DeliveryView::public(false)),
    ] {
        let post = aya.find(topic, id).await;
        let expected = DeliveryView {
            is_on_own_device: true,
            ..expected
        };
        assert_eq!(
            (post.state.held_by, post.delivery),
            (1, Some(expected)),
            "{topic}"
        );
        assert_eq!(phone.find(topic, id).await.delivery, None);
    }

    let before = aya.client.now();
    for device in kens {
        device.connect(&hub, &ayas, true).await;
    }
    let receipts = aya.client.receipts(name(FAMILY), id).await.expect("read");
    assert_eq!(receipts.delivery, Some(DeliveryView::private(1, 2)));
    let listed = receipts.recipients.iter();
    let listed = listed.map(|one| {
        (
            one.author.name.as_deref(),
            one.has_it,
            one.at >= Some(before),
        )
    });
    assert_eq!(
        Vec::from_iter(listed),
        [(Some("Ken"), true, true), (Some("Yui"), false, false)]
    );
    assert_eq!(
        aya.find("lobby", public).await.delivery,
        Some(DeliveryView::public(true))
    );

    yui.connect(&hub, &ayas, true).await;
    let last = aya.topic(FAMILY).await.last_post.expect("a post");
    assert_eq!(
        (last.event.id(), last.delivery),
        (id, Some(DeliveryView::private(2, 2)))
    );
    assert_eq!(aya.topic("lobby").await.last_post, None);

    let store = aya.profile.store();
    let book = aya.profile.book();
    let offline = Client::offline(
        store,
        book,
        aya.profile.clock.clone(),
        aya.client.profile().clone(),
        None,
        None,
    );
    let post = offline
        .find_post(name(FAMILY), id.into())
        .await
        .expect("found");
    assert_eq!(post.delivery, last.delivery);
}

#[tokio::test(start_paused = true)]
async fn answers_count_for_people_who_meet_only_through_a_server() {
    let hub = Hub::new();
    let [aya, ken, _yui] = three(&hub).await;
    aya.found_family(&[]).await;
    let server = aya.pair(&hub).await;
    ken.connect(&hub, &[&aya], false).await;
    let invite = aya.client.invite(name(FAMILY), true, None).await;
    let ticket = invite.expect("invited").ticket;
    settle().await;
    ken.client.accept(&ticket).await.expect("accepted");
    ken.connect(&hub, &[&server], true).await;
    let id = aya.post(FAMILY, "dinner at six").await;
    settle().await;
    assert_eq!(aya.client.unheard().await.expect("read"), []);
    let delivery = async || aya.find(FAMILY, id).await.delivery.expect("her post");
    assert!(delivery().await.is_on_own_device);

    let answer = ken.client.reply(name(FAMILY), id, "fine").await;
    answer.expect("posted");
    settle().await;
    assert_eq!(delivery().await, DeliveryView::private(1, 1));
}

#[tokio::test(start_paused = true)]
async fn a_member_who_is_no_neighbour_is_asked_for_a_receipt() {
    let hub = Hub::new();
    let [aya, ken, yui] = three(&hub).await;
    aya.found_family(&[&ken, &yui]).await;
    let [ayas, kens, yuis] = [&aya, &ken, &yui].map(|device| device.client.peer_id());
    let lobby = TopicKeys::public(name("lobby")).swarm;
    let family = hub
        .requests(yuis)
        .into_iter()
        .rev()
        .find_map(|request| match request {
            Request::Call { topic, .. } if topic != lobby => Some(topic),
            _ => None,
        });
    let family = family.expect("Yui has compared sets in the family");
    hub.link(family, kens, yuis);
    hub.set_connected(ayas, yuis, false);
    settle().await;
    let id = aya.post(FAMILY, "dinner at six").await;
    // The path returns just before the question is due, or discovery would make the two neighbours.
    sleep(Duration::from_millis(1_990)).await;
    let delivery = async || aya.find(FAMILY, id).await.delivery;
    assert_eq!(delivery().await, Some(DeliveryView::private(1, 2)));
    hub.set_connected(ayas, yuis, true);
    sleep(Duration::from_millis(50)).await;
    assert_eq!(hub.neighbours(family, ayas), [kens]);
    assert_eq!(delivery().await, Some(DeliveryView::private(2, 2)));
}

#[tokio::test(start_paused = true)]
async fn a_talk_waits_for_its_person_before_they_have_come() {
    let hub = Hub::new();
    let [aya, ken, _yui] = three(&hub).await;
    aya.talk(&ken).await;
    let id = aya.post("@ken", "tea on Monday?").await;
    let receipts = aya.client.receipts(name("@ken"), id).await.expect("read");
    assert_eq!(receipts.delivery, Some(DeliveryView::private(0, 1)));
    assert_eq!(receipts.recipients[0].author.pubkey, ken.client.author());
    ken.talk(&aya).await;
    assert_eq!(
        aya.find("@ken", id).await.delivery,
        Some(DeliveryView::private(1, 1))
    );
}

#[tokio::test(start_paused = true)]
async fn a_reply_is_unread_in_the_flow_and_shows_what_it_replies_to() {
    let hub = Hub::new();
    let [aya, ken, yui] = three(&hub).await;
    aya.found_family(&[&ken, &yui]).await;
    let question = aya
        .post(FAMILY, &format!(" Who comes\n\twhen?{}", "あ".repeat(300)))
        .await;
    let later = aya.post(FAMILY, "a later post").await;
    settle().await;
    yui.client
        .mark_read(name(FAMILY), later)
        .await
        .expect("marked");
    let reply = ken
        .client
        .reply(name(FAMILY), question, "Sunday")
        .await
        .expect("posted");
    settle().await;
    let page = yui
        .client
        .read(ReadQuery::newest(name(FAMILY), 1))
        .await
        .expect("read");
    assert_eq!(
        (page.topic.unread, &page.posts[0].parent),
        (1, &reply.parent)
    );
    let parent = async || {
        let parent = yui
            .find(FAMILY, reply.event.id())
            .await
            .parent
            .expect("a reply");
        (
            parent.state,
            parent.author.and_then(|author| author.name),
            parent.line,
        )
    };
    let by_aya = Some("Aya".to_owned());
    let line = format!("Who comes when?{}", "あ".repeat(185));
    assert_eq!(parent().await, (ParentState::Here, by_aya.clone(), line));

    aya.client
        .edit(name(FAMILY), question, "Who comes?")
        .await
        .expect("edited");
    settle().await;
    assert_eq!(parent().await.2, "Who comes?");
    yui.client.mute(aya.client.author()).await.expect("muted");
    assert_eq!(parent().await, (ParentState::Muted, None, String::new()));
    yui.client
        .unmute(aya.client.author())
        .await
        .expect("unmuted");
    aya.client
        .delete(name(FAMILY), question)
        .await
        .expect("deleted");
    settle().await;
    assert_eq!(
        parent().await,
        (ParentState::Deleted, by_aya, String::new())
    );

    ken.client
        .delete(name(FAMILY), reply.event.id())
        .await
        .expect("deleted");
    let last = ken.topic(FAMILY).await.last_post.expect("a post");
    assert_eq!(last.event.id(), later);
}

#[tokio::test(start_paused = true)]
async fn a_reply_without_its_parent_says_so() {
    use crate::ports::{EventLog as _, Origin};
    let hub = Hub::new();
    let [aya, yui] = [
        Device::new(&hub, "Aya", None).await,
        Device::new(&hub, "Yui", None).await,
    ];
    let question = aya.post("lobby", "anybody?").await;
    let reply = aya
        .client
        .reply(name("lobby"), question, "nobody")
        .await
        .expect("posted");
    let id = reply.event.id();
    let event = reply.event.verify().expect("genuine");
    let store = yui.profile.store();
    let lobby = TopicKeys::public(name("lobby")).id;
    store
        .commit(lobby, vec![event], Origin::Peer)
        .await
        .expect("stored");
    let parent = yui.find("lobby", id).await.parent.expect("a reply");
    assert_eq!((parent.state, parent.author), (ParentState::Missing, None));
}

#[tokio::test(start_paused = true)]
async fn private_posts_requests_and_mentions_notify_and_count() {
    let hub = Hub::new();
    let [aya, ken, _yui] = three(&hub).await;
    ken.found_family(&[&aya]).await;
    let mut alerts = aya.client.alerts().await.expect("a node");
    assert_eq!(heard(&mut alerts).await, (vec![], Some(0)));
    aya.post(FAMILY, "my own").await;
    ken.post("lobby", "for everybody").await;
    assert_eq!(heard(&mut alerts).await, (vec![], None));

    let named = aya.client.set_nickname(ken.client.author(), Some("Papa"));
    named.await.expect("named");
    ken.post(FAMILY, "first").await;
    let id = ken.post(FAMILY, "<b>come</b>\nhome").await;
    let notice = Notice {
        kind: NoticeKind::Post,
        author: "Papa".to_owned(),
        mark: NameMark::Plain,
        pubkey: ken.client.author(),
        topic_id: aya.topic(FAMILY).await.id,
        topic: FAMILY.to_owned(),
        post: Some(id),
        text: Some("<b>come</b> home".to_owned()),
        files: Vec::new(),
        more: 1,
    };
    assert_eq!(heard(&mut alerts).await, (vec![notice], Some(2)));
    let mention = ken.post("lobby", "@Aya hello").await;
    assert_eq!(
        kinds(heard(&mut alerts).await),
        (vec![NoticeKind::ForMe], Some(3))
    );
    ken.talk(&aya).await;
    assert_eq!(
        kinds(heard(&mut alerts).await),
        (vec![NoticeKind::TalkRequest], Some(4))
    );
    aya.talk(&ken).await;
    assert_eq!(heard(&mut alerts).await, (vec![], Some(3)));
    ken.post("@aya", "there you are").await;
    assert_eq!(
        kinds(heard(&mut alerts).await),
        (vec![NoticeKind::Talk], Some(4))
    );

    aya.client
        .mark_read(name("lobby"), mention)
        .await
        .expect("marked");
    assert_eq!(heard(&mut alerts).await, (vec![], Some(3)));
    let muted = aya
        .client
        .set_topic_preferences(name(FAMILY), Some(true), None);
    muted.await.expect("muted");
    ken.post(FAMILY, "@Aya not now").await;
    assert_eq!(heard(&mut alerts).await, (vec![], Some(1)));
    let chosen = aya.client.topic_preferences().await.expect("read");
    assert_eq!(chosen[0].notify, NotifyLevel::All);
}

#[tokio::test(start_paused = true)]
async fn a_post_that_was_written_offline_notifies_although_a_later_one_was_read() {
    let hub = Hub::new();
    let [aya, ken, _yui] = three(&hub).await;
    aya.found_family(&[&ken]).await;
    ken.connect(&hub, &[&aya], false).await;
    let early = ken.post(FAMILY, "from the train").await;
    settle().await;
    let own = aya.post(FAMILY, "where are you?").await;
    aya.client
        .mark_read(name(FAMILY), own)
        .await
        .expect("marked");
    settle().await;
    let mut alerts = aya.client.alerts().await.expect("a node");
    ken.connect(&hub, &[&aya], true).await;
    let (notices, _) = heard(&mut alerts).await;
    assert_eq!(
        Vec::from_iter(notices.iter().map(|notice| notice.post)),
        [Some(early)]
    );
}

#[tokio::test(start_paused = true)]
async fn a_newly_paired_device_counts_nothing_that_was_read() {
    let hub = Hub::new();
    let [aya, ken, _yui] = three(&hub).await;
    let read = ken.post("lobby", "@Aya read in the topic").await;
    let marked = ken.post("lobby", "@Aya read in the inbox").await;
    let unread = ken.post("lobby", "@Aya not read").await;
    settle().await;
    aya.client
        .mark_read(name("lobby"), read)
        .await
        .expect("marked");
    let item = aya
        .inbox()
        .await
        .into_iter()
        .find(|item| item.post.event.id() == marked);
    let ids = vec![item.expect("a mention").id];
    aya.client.mark_inbox_read(ids, None).await.expect("marked");

    let phone = aya.pair(&hub).await;
    let items = phone.inbox().await;
    let new = items.iter().filter(|item| item.is_new);
    let new = Vec::from_iter(new.map(|item| item.post.event.id()));
    assert_eq!((items.len(), new), (3, vec![unread]));
    assert_eq!(phone.client.unread().await.expect("read").total, 1);
    let history = phone
        .client
        .notifications(name("lobby"), vec![unread])
        .await;
    assert!(history.expect("read")[0].is_old);
}

#[tokio::test(start_paused = true)]
async fn any_emoji_is_a_reaction_and_names_who_gave_it() {
    let hub = Hub::new();
    let [aya, ken, _yui] = three(&hub).await;
    let id = aya.post("lobby", "we are engaged").await;
    settle().await;
    let longest = "👩🏽‍❤️‍💋‍👨🏿";
    for content in ["+", "❤", longest] {
        ken.client
            .react(name("lobby"), id, content)
            .await
            .expect("sent");
    }
    for same in ["👍", "❤\u{FE0F}"] {
        ken.client
            .toggle_reaction(name("lobby"), id, same)
            .await
            .expect("taken back");
    }
    settle().await;
    let item = aya.inbox().await.remove(0);
    assert_eq!(item.reaction.as_deref(), Some(longest));
    let [reaction] = &item.post.reactions[..] else {
        panic!("one is left: {item:?}");
    };
    assert_eq!(reaction.by[0].name.as_deref(), Some("Ken"));
}

#[tokio::test(start_paused = true)]
async fn a_topic_keeps_its_spelling_and_a_nickname_stays_with_its_person() {
    let hub = Hub::new();
    let [aya, ken, _yui] = three(&hub).await;
    aya.found_family(&[&ken]).await;
    let spelled = (FAMILY.to_owned(), None);
    let original = Some(FAMILY.to_owned());
    assert_eq!(ken.titles(FAMILY).await, spelled);
    let put = |key: &str, text: &str| {
        let value = kukuri_domain::EntryValue::new(text.into()).expect("a value");
        vec![EntryWrite::new(key.parse().expect("a key"), Some(value))]
    };
    ken.client
        .write_entries(name(FAMILY), put("wifi", "x"))
        .await
        .expect("written");
    let query = EntryQuery {
        topic: TopicRef::from(&name(FAMILY)),
        prefix: String::new(),
        after: None,
        limit: 1,
        containing: String::new(),
    };
    let entries = ken.client.entries(query).await.expect("read").entries;
    assert_eq!(entries[0].key.as_str(), "wifi");

    ken.client
        .set_topic_nickname(name(FAMILY), Some(" わが家 "))
        .await
        .expect("named");
    let film = "Film Photography";
    for typed in [film, "FILM photography"] {
        ken.client
            .join_topic(name(typed), false, Some(typed))
            .await
            .expect("joined");
    }
    let phone = ken.pair(&hub).await;
    assert_eq!(
        phone.titles(FAMILY).await,
        ("わが家".to_owned(), original.clone())
    );
    assert_eq!(phone.titles(film).await, (film.to_owned(), None));
    assert_eq!(aya.titles(FAMILY).await, spelled);
    phone
        .client
        .set_topic_nickname(name(FAMILY), None)
        .await
        .expect("cleared");
    settle().await;
    assert_eq!(ken.titles(FAMILY).await, spelled);
    for wrong in ["two\nlines", &"あ".repeat(65)] {
        let refused = ken
            .client
            .set_topic_nickname(name(FAMILY), Some(wrong))
            .await;
        assert_eq!(refused.map_err(|failure| failure.code), Err(Code::Usage));
    }

    let again = aya.client.create_private(name(FAMILY)).await;
    assert_eq!(again.expect_err("the name is taken").code, Code::Refused);
    let copy = aya
        .client
        .create_from(name(FAMILY), name(FAMILY), Vec::new(), None, None);
    assert_eq!(copy.await.expect_err("it is taken").code, Code::Refused);
    let second = aya
        .client
        .create_as(name(FAMILY), Some(name("in-laws")), Some(FAMILY))
        .await
        .expect("founded");
    assert_eq!(
        (second.title.as_deref(), second.original_title),
        (Some("in-laws"), original)
    );
    ken.client
        .write_any_entries(name(FAMILY), put(SPELLING_KEY, "Your Bank"))
        .await
        .expect("written");
    assert_eq!(
        ken.titles(FAMILY).await,
        ("kitamura family".to_owned(), None)
    );
}

#[tokio::test(start_paused = true)]
async fn the_error_for_an_unknown_name_offers_own_topics_before_the_public_one() {
    let hub = Hub::new();
    let aya = Device::new(&hub, "Aya", None).await;
    aya.found_family(&[]).await;
    aya.client.join(name("a family")).await.expect("joined");
    let named = aya.client.set_topic_nickname(name(FAMILY), Some("わが家"));
    named.await.expect("named");
    let public = "you mean the public topic, which anybody can read, join it first";
    for (typed, start) in [
        ("family", "did you mean #kitamura family or #a family? If"),
        ("わが", "did you mean #kitamura family? If"),
        ("weaving", "if"),
    ] {
        let posted = aya.client.post(name(typed), "the door code").await;
        let failure = posted.expect_err("no such topic");
        assert_eq!(failure.code, Code::NotJoined);
        assert_eq!(failure.hint, Some(format!("{start} {public}")));
        // A command that writes subscribes first, to see its receipts.
        let subscribed = aya.client.subscribe(name(typed)).await;
        assert_eq!(subscribed.expect_err("no such topic").hint, failure.hint);
    }
}

#[tokio::test(start_paused = true)]
async fn a_new_public_name_needs_a_yes_beside_a_private_topic_and_a_title_is_refused() {
    let hub = Hub::new();
    let aya = Device::new(&hub, "Aya", None).await;
    let client = &aya.client;
    let check = async |typed: &str| client.check_join(name(typed)).await.map_err(|it| it.code);
    assert_eq!(check("lobby").await, Ok(()));
    client.join(name("lobby")).await.expect("joined");
    aya.found_family(&[]).await;
    let named = client.set_topic_nickname(name(FAMILY), Some("Our Home"));
    named.await.expect("named");
    for (typed, expected) in [
        ("lobby", Ok(())),
        (FAMILY, Ok(())),
        ("weaving", Err(Code::NotConfirmed)),
        ("our home", Err(Code::Refused)),
    ] {
        assert_eq!(check(typed).await, expected, "{typed}");
    }
    for failure in [
        client.check_join(name("famly")).await.err(),
        client.join(name("OUR home")).await.err(),
        client.post(name("our home"), "the door code").await.err(),
    ] {
        let hint = failure.expect("it fails").hint;
        assert_eq!(hint.as_deref(), Some("did you mean #kitamura family?"));
    }

    // A program's request is a yes, and a joined public topic keeps its name.
    client.join(name("weaving")).await.expect("joined");
    client.join_public(name("our home")).await.expect("joined");
    client.join(name("our home")).await.expect("joined");
    assert_eq!(check("our home").await, Err(Code::NotConfirmed));
}

#[tokio::test(start_paused = true)]
async fn a_list_of_entries_finds_a_part_of_a_key_behind_many_others() {
    let aya = Device::new(&Hub::new(), "Aya", None).await;
    let keys = (0..100).map(|n| format!("other/{n}"));
    let keys = keys.chain(["Milk", "shopping/milk/oat"].map(str::to_owned));
    let write = |key: String| {
        let value = kukuri_domain::EntryValue::Text("1".into());
        EntryWrite::new(key.parse().expect("a key"), Some(value))
    };
    let written = aya
        .client
        .write_entries(name("lobby"), keys.map(write).collect());
    written.await.expect("written");
    let mut query = EntryQuery {
        containing: "mILK".to_owned(),
        ..EntryQuery::first_page(name("lobby"), "", 1)
    };
    for expected in [&["Milk"][..], &["shopping/milk/oat"], &[]] {
        let page = aya.client.entries(&query).await.expect("read");
        let keys = Vec::from_iter(page.entries.iter().map(|entry| entry.key.as_str()));
        assert_eq!(keys, expected);
        query.after = page.next;
    }
}

#[tokio::test(start_paused = true)]
async fn an_invite_has_the_spelling_of_its_topic_and_not_the_nickname() {
    let hub = Hub::new();
    let aya = Device::new(&hub, "Aya", None).await;
    aya.found_family(&[]).await;
    let named = aya.client.set_topic_nickname(name(FAMILY), Some("Home"));
    named.await.expect("named");
    let invite = aya.client.invite(name(FAMILY), true, None).await;
    let ticket = invite.expect("invited").ticket;
    let ken = Device::new(&hub, "Ken", None).await;
    let preview = ken.client.preview_ticket(&ticket).await.expect("read");
    assert_eq!(preview.topic, name(FAMILY));
    assert_eq!(preview.spelling.as_deref(), Some(FAMILY));
}

#[tokio::test(start_paused = true)]
async fn one_request_invites_a_known_person_who_then_is_a_contact() {
    let hub = Hub::new();
    let [aya, ken, yui] = three(&hub).await;
    aya.found_family(&[]).await;
    assert_eq!(aya.client.contacts().await, Ok(Vec::new()));
    aya.talk(&ken).await;
    ken.talk(&aya).await;
    let invite = async |topic: &str, person: &Device| {
        let invited = aya
            .client
            .invite_person(name(topic), person.client.author())
            .await;
        invited
            .map(|invited| invited.is_here)
            .map_err(|failure| failure.code)
    };
    for (person, through) in [(&ken, "@aya"), (&yui, "lobby")] {
        assert_eq!(invite(FAMILY, person).await, Ok(true));
        settle().await;
        let request = person.client.requests().await.expect("read").remove(0);
        assert_eq!(
            (request.topic, request.invited_to),
            (name(through), Some(name(FAMILY)))
        );
        person
            .client
            .accept_request(request.id, None)
            .await
            .expect("accepted");
        settle().await;
        assert_eq!(invite(FAMILY, person).await, Err(Code::Refused));
    }
    let stranger = Device::new(&hub, "Mika", None).await;
    assert_eq!(invite(FAMILY, &stranger).await, Err(Code::NotFound));
    assert_eq!(invite("@ken", &yui).await, Err(Code::Refused));
    assert_eq!(invite("lobby", &yui).await, Err(Code::NotPrivate));

    aya.client
        .set_topic_nickname(name("@ken"), Some("yui"))
        .await
        .expect("named");
    assert_eq!(
        aya.titles("@ken").await,
        ("yui".to_owned(), Some("Ken".to_owned()))
    );
    let contacts = aya.client.contacts().await.expect("read").into_iter();
    let contacts = contacts.map(|one| {
        (
            one.author.name,
            one.nickname,
            one.is_known,
            one.has_namesake,
        )
    });
    let mut contacts = Vec::from_iter(contacts);
    contacts.sort();
    let text = |text: &str| Some(text.to_owned());
    assert_eq!(
        contacts,
        [
            (text("Ken"), text("yui"), true, true),
            (text("Yui"), None, true, true)
        ]
    );
}

#[tokio::test(start_paused = true)]
async fn the_request_of_a_stranger_is_marked_by_whom_the_user_knows() {
    let hub = Hub::new();
    let [aya, ken, yui] = three(&hub).await;
    aya.found_family(&[&ken]).await;
    let other = Device::new(&hub, "ken", Some(&aya)).await;
    settle().await;
    for (by, to, mark) in [
        (&other, &aya, NameMark::Lookalike),
        (&other, &yui, NameMark::StrangerWithNamesake),
        (&yui, &ken, NameMark::Stranger),
    ] {
        let mut alerts = to.client.alerts().await.expect("a node");
        by.talk(to).await;
        let notices = heard(&mut alerts).await.0;
        let marks = Vec::from_iter(notices.iter().map(|it| (it.kind, it.mark)));
        assert_eq!(marks, [(NoticeKind::TalkRequest, mark)]);
    }
}
