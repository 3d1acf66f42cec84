//! Tests of a moderated public topic between whole nodes on fake ports.
//!
//! Screens show only the approved people, the *circle*, and scripts see everybody. The tests check both.

mod hidden;

use futures_util::FutureExt as _;
use kukuri_domain::{
    AuthorId,
    circle::{CircleRole, Word},
};

use super::*;
use crate::{
    client::{FindQuery, NodeEvents, Scope},
    views::{CommunityView, NameMark, TopicEvent},
};

impl Device {
    fn reader(&self) -> Client {
        self.client.in_scope(Scope::Circle)
    }

    async fn follow(&self, founder: &Self) {
        let followed = self
            .client
            .set_founder(name("lobby"), Some(founder.client.author()));
        followed.await.expect("followed");
        settle().await;
    }

    async fn label(&self, word: Word, person: &Self) -> Result<usize, Code> {
        let labelled = self
            .client
            .label(name("lobby"), vec![person.client.author()], word);
        let labelled = labelled.await.map_err(|failure| failure.code);
        settle().await;
        labelled
    }

    async fn community(&self) -> CommunityView {
        let view = self.client.community(name("lobby")).await;
        view.expect("read").expect("a founder")
    }
}

/// Aya has founded the lobby, and Ken and Yui follow her as newcomers.
async fn founded(hub: &Hub) -> [Device; 3] {
    let all = three(hub).await;
    for device in &all {
        device.follow(&all[0]).await;
    }
    all
}

/// The texts of the lobby, newest first.
async fn texts(client: &Client) -> Vec<String> {
    let page = client.read(ReadQuery::newest(name("lobby"), 50)).await;
    let posts = page.expect("read").posts;
    posts.iter().map(|post| post.text().to_owned()).collect()
}

/// The texts of the posts that a subscriber has got so far.
fn streamed(events: &mut NodeEvents) -> Vec<String> {
    let lobby = TopicKeys::public(name("lobby")).id;
    let mut texts = Vec::new();
    while let Some(Some(event)) = events.next().now_or_never() {
        assert!(event.topic_id.is_none_or(|id| id == lobby), "{event:?}");
        if let TopicEvent::Post { post, .. } = event.event {
            texts.push(post.text().to_owned());
        }
    }
    texts
}

#[tokio::test(start_paused = true)]
async fn people_see_the_circle_and_scripts_see_everybody() {
    let hub = Hub::new();
    let [aya, ken, yui] = founded(&hub).await;
    assert_eq!(aya.label(Word::Welcome, &yui).await, Ok(1));
    assert_eq!(aya.label(Word::Welcome, &yui).await, Ok(0));
    let reader = aya.reader();
    let mut people = reader.subscribe_all().await.expect("a node");
    let mut scripts = aya.client.subscribe_all().await.expect("a node");
    let mut alerts = aya.client.alerts().await.expect("a node");
    yui.post("lobby", "a heron").await;
    settle().await;
    ken.post("lobby", "@Aya buy a heron").await;
    settle().await;

    assert_eq!(streamed(&mut people), ["a heron"]);
    assert_eq!(streamed(&mut scripts), ["a heron", "@Aya buy a heron"]);
    assert_eq!(heard(&mut alerts).await, (vec![], Some(0)));
    assert_eq!(texts(&reader).await, ["a heron"]);
    for (client, count) in [(&reader, 1), (&aya.client, 2)] {
        let peers = client.peers(name("lobby")).await.expect("joined");
        let named = peers.iter().filter(|peer| peer.author.is_some());
        assert_eq!((peers.len(), named.count()), (2, count));
    }
    let both = ["@Aya buy a heron", "a heron"];
    assert_eq!(texts(&aya.client).await, both);
    assert_eq!(texts(&ken.reader()).await, both, "his own waits");
    for (client, count) in [(&reader, 1), (&aya.client, 2)] {
        let limit = 9;
        let before = None;
        let query = FindQuery {
            text: "heron".to_owned(),
            topic: None,
            limit,
            before,
        };
        assert_eq!(client.search(query).await.expect("read").len(), count);
        let inbox = client.inbox(InboxQuery { limit, before }).await;
        assert_eq!(inbox.expect("read").len(), count - 1);
        assert_eq!(client.topics().await.expect("read")[0].unread, count as u64);
    }
    let circle = aya.topic("lobby").await.circle_id.expect("a founder");
    let by_id = ReadQuery::newest(TopicRef::IdPrefix(circle.to_string()), 9);
    assert_eq!(aya.client.read(by_id).await.expect("read").posts.len(), 1);
    let offline = aya.profile.offline().in_scope(Scope::Circle);
    assert_eq!(texts(&offline).await, ["a heron"]);
}

#[tokio::test(start_paused = true)]
async fn a_host_hears_of_newcomers_once_a_day_and_they_hear_of_their_role() {
    let hub = Hub::new();
    let [aya, ken, yui] = founded(&hub).await;
    let mut alerts = ken.client.alerts().await.expect("a node");
    let news = async || {
        let items = aya.client.community_news().await.expect("read");
        Vec::from_iter(items.iter().map(|item| (item.newcomers, item.is_new)))
    };
    ken.post("lobby", "hello").await;
    settle().await;
    assert_eq!(news().await, [(1, true)]);
    let marked = aya
        .client
        .mark_inbox_read(Vec::new(), Some(aya.client.now()));
    marked.await.expect("marked");
    yui.post("lobby", "hello too").await;
    settle().await;
    assert_eq!(news().await, [(2, false)]);

    assert_eq!(ken.label(Word::Welcome, &ken).await, Err(Code::Refused));
    for (word, role) in [
        (Word::Welcome, CircleRole::Member),
        (Word::Hide, CircleRole::Hidden),
        (Word::Moderator, CircleRole::Host),
    ] {
        assert_eq!(aya.label(word, &ken).await, Ok(1));
        assert_eq!(kinds(heard(&mut alerts).await).0, [NoticeKind::Role(role)]);
    }
}

#[tokio::test(start_paused = true)]
async fn a_hidden_post_names_its_host_and_leaves_search_and_pins() {
    let hub = Hub::new();
    let [aya, ken, yui] = founded(&hub).await;
    aya.label(Word::Welcome, &ken).await.expect("welcomed");
    let lobby = name("lobby");
    let mut ids = Vec::new();
    for text in ["rude", "one", "two", "three"] {
        ids.push(ken.post("lobby", text).await);
    }
    settle().await;
    for (id, is_pinned) in ids.iter().zip([true, true, true, false]) {
        assert_eq!(
            aya.client.set_pin(&lobby, *id, true).await.is_ok(),
            is_pinned
        );
    }
    aya.label(Word::Welcome, &yui).await.expect("welcomed");
    let quote = yui.client.quote(&lobby, ids[0], "no", None).await;
    let quote = quote.expect("quoted").event.id();
    aya.client
        .hide_post(&lobby, ids[0], true)
        .await
        .expect("hidden");
    settle().await;
    assert_eq!(yui.community().await.pinned.len(), 2);
    for (client, unread) in [
        (yui.reader(), 3),
        (yui.client.clone(), 4),
        (ken.reader(), 1),
    ] {
        assert_eq!(client.topics().await.expect("read")[0].unread, unread);
        assert_eq!(
            client.status().await.expect("read").topics[0].unread,
            unread
        );
    }
    let host = yui.find("lobby", ids[0]).await.hidden_by.expect("hidden");
    assert_eq!(host.name.as_deref(), Some("Aya"));
    let quoting = yui
        .reader()
        .posts(&lobby, vec![quote])
        .await
        .expect("read")
        .remove(0);
    let quote = quoting.quote.expect("a quote");
    assert_eq!((quote.post, quote.hidden_by), (None, Some(host)));
    let query = FindQuery {
        text: "rude".to_owned(),
        topic: None,
        limit: 9,
        before: None,
    };
    assert_eq!(yui.reader().search(query).await.expect("read"), []);
    aya.client
        .set_pin(&lobby, ids[3], true)
        .await
        .expect("there is room again");
}

#[rstest::rstest]
#[case(true, CircleRole::Member)]
#[case(false, CircleRole::Newcomer)]
#[tokio::test(start_paused = true)]
async fn the_founder_may_keep_what_a_moderator_decided(
    #[case] keeps: bool,
    #[case] role: CircleRole,
) {
    let hub = Hub::new();
    let [aya, ken, yui] = founded(&hub).await;
    let lobby = name("lobby");
    let moderator = ken.client.author();
    aya.label(Word::Moderator, &ken).await.expect("named");
    assert_eq!(aya.label(Word::Hide, &ken).await, Err(Code::Refused));
    ken.label(Word::Welcome, &yui).await.expect("welcomed");
    yui.post("lobby", "thanks").await;
    settle().await;

    let preview = aya.client.dismissal(&lobby, moderator).await.expect("read");
    let changes = preview.changes.iter().map(|it| (it.author.pubkey, it.to));
    assert_eq!(
        Vec::from_iter(changes),
        [(yui.client.author(), CircleRole::Newcomer)]
    );
    aya.client
        .dismiss(&lobby, moderator, keeps)
        .await
        .expect("dismissed");
    settle().await;
    assert_eq!(ken.community().await.role, CircleRole::Member);
    assert_eq!(yui.community().await.role, role);
    let news = yui.client.community_news().await.expect("read");
    assert_eq!(news[0].role, Some(role));
    for _ in ["before a flood", "after it"] {
        let waiting = aya.client.newcomers(&lobby, 9).await.expect("read");
        let former = waiting.iter().filter(|it| it.was_member);
        assert_eq!(former.count(), usize::from(!keeps));
        aya.profile.push_out(&lobby).await;
    }
}

#[tokio::test(start_paused = true)]
async fn the_choice_follows_to_other_devices_and_a_new_founder_is_offered_the_circle() {
    let hub = Hub::new();
    let [aya, ken, yui] = founded(&hub).await;
    aya.label(Word::Welcome, &yui).await.expect("welcomed");
    let phone = ken.pair(&hub).await;
    let founder = async |device: &Device| device.topic("lobby").await.founder.map(|it| it.pubkey);
    assert_eq!(founder(&phone).await, Some(aya.client.author()));

    let offered = ken.client.candidates(name("lobby")).await.expect("read");
    assert_eq!((offered.people.len(), offered.is_earlier_circle), (2, true));
    phone.follow(&ken).await;
    assert_eq!(founder(&ken).await, Some(ken.client.author()));
    ken.client
        .set_founder(name("lobby"), None)
        .await
        .expect("plain");
    settle().await;
    assert_eq!((founder(&ken).await, founder(&phone).await), (None, None));
}

#[tokio::test(start_paused = true)]
async fn founding_again_without_the_labels_overrules_none_of_them() {
    let hub = Hub::new();
    let [aya, ken, yui] = three(&hub).await;
    let lobby = name("lobby");
    let phone = aya.pair(&hub).await;
    let others = [&aya, &ken, &yui].map(|it| it.client.peer_id());
    let connect = |is_connected| {
        for other in others {
            hub.set_connected(phone.client.peer_id(), other, is_connected);
        }
    };
    connect(false);
    for device in [&aya, &ken, &yui] {
        device.follow(&aya).await;
    }
    aya.label(Word::Moderator, &ken).await.expect("named");
    ken.label(Word::Hide, &yui).await.expect("hidden");

    phone.follow(&aya).await;
    let people = vec![ken.client.author(), yui.client.author(), AuthorId([7; 32])];
    phone
        .client
        .welcome_first(&lobby, people)
        .await
        .expect("welcomed");
    assert_eq!(phone.community().await.members, 4);
    connect(true);
    sleep(Duration::from_secs(3_600)).await;
    assert_eq!(ken.community().await.role, CircleRole::Host);
    assert_eq!(yui.community().await.role, CircleRole::Hidden);
    for device in [&aya, &phone, &yui] {
        assert_eq!(device.community().await.members, 3);
    }
}

#[tokio::test(start_paused = true)]
async fn founding_welcomes_describes_and_posts_the_link_last() {
    let [aya, ken, yui] = three(&Hub::new()).await;
    let lobby = name("lobby");
    ken.post("lobby", "hello").await;
    settle().await;
    let found = |about| {
        let people = vec![ken.client.author()];
        aya.client
            .found_community(&lobby, people, Some(about), Some("Join us:"), false)
    };
    let too_long = "x".repeat(2_001);
    found(&too_long)
        .await
        .expect_err("the description is too long");
    found(" Birds ").await.expect("founded at the second try");
    settle().await;

    let page = ken.client.read(ReadQuery::newest(&lobby, 10)).await;
    let posts = page.expect("read").posts;
    assert_eq!(posts.len(), 2);
    let link = posts[0]
        .text()
        .strip_prefix("Join us: ")
        .expect("the announcement");
    let link = ken.client.preview_link(link).await.expect("a link");
    assert_eq!(
        link.founder.map(|founder| founder.pubkey),
        Some(aya.client.author())
    );
    ken.follow(&aya).await;
    yui.follow(&aya).await;
    assert_eq!(ken.community().await.about, "Birds");
    assert_eq!(ken.community().await.role, CircleRole::Member);
    assert_eq!(yui.community().await.role, CircleRole::Newcomer);
}

#[tokio::test(start_paused = true)]
async fn a_private_topic_that_is_made_from_a_community_invites_only_its_circle() {
    let hub = Hub::new();
    let [aya, ken, yui] = founded(&hub).await;
    aya.label(Word::Welcome, &yui).await.expect("welcomed");
    for device in [&ken, &yui] {
        device.post("lobby", "hello").await;
    }
    settle().await;
    let founded = aya
        .client
        .create_from(name("club"), name("lobby"), Vec::new(), None, None);
    assert_eq!(founded.await.expect("founded").invited.len(), 1);
}

#[tokio::test(start_paused = true)]
async fn whoever_joined_by_name_is_offered_the_founders_who_have_welcomed_them() {
    let [aya, ken, yui] = three(&Hub::new()).await;
    let lobby = name("lobby");
    let mut alerts = ken.client.alerts().await.expect("a node");
    let found = async |device: &Device| {
        let founded = device
            .client
            .found_community(&lobby, Vec::new(), None, Some(""), false);
        founded.await.expect("founded");
        settle().await;
    };
    let founders = async || {
        let all = ken.reader().founders(&lobby).await.expect("read");
        let all = all.into_iter().map(|it| (it.author.pubkey, it.is_offered));
        std::collections::BTreeMap::from_iter(all)
    };
    let offers = async || {
        let news = ken.client.community_news().await.expect("read");
        news.iter().filter(|item| item.is_offer).count()
    };
    found(&aya).await;
    assert!(texts(&ken.client).await.is_empty(), "nobody has written");
    assert!(founders().await.is_empty());

    aya.label(Word::Moderator, &ken).await.expect("named");
    aya.post("lobby", "a heron").await;
    settle().await;
    let offered = yui.client.candidates(&lobby).await.expect("read");
    assert_eq!(offered.writers[0].last_post.text(), "a heron");
    found(&yui).await;
    let both = [(aya.client.author(), true), (yui.client.author(), false)];
    assert_eq!(founders().await, both.into());
    assert_eq!(offers().await, 1);
    assert_eq!(heard(&mut alerts).await.0, []);
    assert_eq!(ken.topic("lobby").await.founder, None);

    ken.follow(&aya).await;
    assert_eq!(ken.community().await.role, CircleRole::Host);
    assert_eq!(offers().await, 0);
    ken.client.set_founder(&lobby, None).await.expect("plain");
    assert_eq!(offers().await, 0, "he has decided");
}

#[tokio::test(start_paused = true)]
async fn a_successor_inherits_the_page_and_what_was_hidden() {
    let hub = Hub::new();
    let [aya, ken, yui] = three(&hub).await;
    let lobby = name("lobby");
    aya.client.leave(&lobby).await.expect("left");
    let joined = aya.client.join_topic(&lobby, false, Some("LOBBY"));
    joined.await.expect("joined");
    let people = vec![ken.client.author()];
    let founded = aya
        .client
        .found_community(&lobby, people, Some("Be kind."), None, false);
    founded.await.expect("founded");
    let rules = aya.post("lobby", "the rules").await;
    let slip = aya.post("lobby", "a slip").await;
    aya.client
        .set_pin(&lobby, rules, true)
        .await
        .expect("pinned");
    aya.client
        .hide_post(&lobby, slip, true)
        .await
        .expect("hidden");
    yui.post("lobby", "pills").await;
    aya.label(Word::Hide, &yui).await.expect("hidden");
    ken.follow(&aya).await;
    assert_eq!(ken.titles("lobby").await.0, "LOBBY");

    let people = vec![aya.client.author()];
    let founded = ken.client.found_community(&lobby, people, None, None, true);
    founded.await.expect("founded");
    let view = ken.community().await;
    assert_eq!(view.founder.pubkey, ken.client.author());
    assert_eq!((view.about.as_str(), view.newcomers), ("Be kind.", 0));
    assert_eq!(view.pinned[0].event.id(), rules);
    let hidden = ken.client.hidden(&lobby).await.expect("read");
    assert_eq!(hidden.len(), 2);
    assert!(hidden[0].at.is_within(60_000, ken.client.now()));
    assert_eq!(ken.titles("lobby").await.0, "LOBBY");
    let members = ken.client.circle_members(&lobby).await.expect("read");
    let members = members
        .iter()
        .map(|it| (it.author.name.as_deref(), it.role));
    assert_eq!(
        Vec::from_iter(members),
        [
            (Some("Ken"), CircleRole::Host),
            (Some("Aya"), CircleRole::Member)
        ]
    );
}

#[tokio::test(start_paused = true)]
async fn a_newcomers_request_waits_without_a_notification() {
    let hub = Hub::new();
    let [aya, ken, _yui] = founded(&hub).await;
    let mut alerts = aya.client.alerts().await.expect("a node");
    ken.talk(&aya).await;
    assert_eq!(heard(&mut alerts).await, (vec![], Some(0)));
    assert_eq!(aya.reader().requests().await.expect("read").len(), 1);
    aya.label(Word::Welcome, &ken).await.expect("welcomed");
    let notified = (vec![NoticeKind::TalkRequest], Some(1));
    assert_eq!(kinds(heard(&mut alerts).await), notified);
}

#[tokio::test(start_paused = true)]
async fn an_export_has_no_hidden_post_and_of_newcomers_only_the_reader() {
    let hub = Hub::new();
    let [aya, ken, yui] = founded(&hub).await;
    let lobby = name("lobby");
    let hidden = aya.post("lobby", "xyzzy").await;
    aya.client
        .reply(&lobby, hidden, "sorry")
        .await
        .expect("sent");
    aya.client
        .hide_post(&lobby, hidden, true)
        .await
        .expect("hidden");
    settle().await;
    let his = ken.post("lobby", "may I").await;
    yui.post("lobby", "xyzzy").await;
    settle().await;
    yui.client.react(&lobby, his, "xyzzy").await.expect("sent");
    settle().await;
    let export = ken.export("lobby").await;
    assert_eq!(export.texts("messages.jsonl"), ["sorry", "may I"]);
    assert!(export.text("index.html").contains("a moderator has hidden"));
    assert!(!export.all_text().contains("xyzzy"));
}

#[tokio::test(start_paused = true)]
async fn a_notification_calls_no_moderator_or_approved_person_a_stranger() {
    let hub = Hub::new();
    let [aya, ken, yui] = founded(&hub).await;
    for device in [&ken, &yui] {
        aya.label(Word::Welcome, device).await.expect("welcomed");
    }
    let mut alerts = yui.client.alerts().await.expect("a node");
    heard(&mut alerts).await;
    for (author, mark) in [(&aya, NameMark::Plain), (&ken, NameMark::Namesake)] {
        author.post("lobby", "@Yui a heron").await;
        settle().await;
        let (notices, _) = heard(&mut alerts).await;
        assert_eq!(Vec::from_iter(notices.iter().map(|it| it.mark)), [mark]);
    }
}
