//! Tests of signing browsers in and out, of their repeated requests and of their notifications, with whole nodes on
//! fake ports.

mod mailboxes;

use std::sync::atomic::{AtomicBool, Ordering};

use futures_util::FutureExt as _;
use kukuri_domain::{TopicName, TopicRef};
use serde_json::{Value, json};

use super::{
    offers::{OFFERS_MAX, WRONG_TRIES_MAX},
    queue::RETRIES_MAX,
    sessions::{BROWSERS_MAX, REMOVAL_MS, STREAMS_MAX},
    *,
};
use crate::{
    Client, Code,
    catalogue::Language,
    client::{ReadQuery, Request},
    testing::{
        browsers::{FakeListener, FakePush, MemoryBrowsers, contract, subscription},
        eventually,
        network::Hub,
        pairing::FakeLink,
        profile::{FakeNode, FakeProfile},
    },
    use_cases::devices::browsers::JournalEntry,
    views::{BrowserOffer, OfferState, Standing},
};

const SECOND: Duration = Duration::from_secs(1);
const MINUTE: Duration = Duration::from_secs(60);

struct Home {
    hub: Hub,
    profile: FakeProfile,
    store: Arc<MemoryBrowsers>,
    listener: Arc<FakeListener>,
    push: Arc<FakePush>,
    client: Client,
    node: FakeNode,
}

impl Home {
    async fn start() -> Self {
        let home = Self::of(Hub::new(), FakeProfile::default(), Arc::default()).await;
        home.client.create_private(family()).await.expect("founded");
        home
    }

    async fn of(hub: Hub, mut profile: FakeProfile, store: Arc<MemoryBrowsers>) -> Self {
        let listener = Arc::<FakeListener>::default();
        let push = Arc::<FakePush>::default();
        profile.browsers = Some(BrowserServices {
            store: store.clone(),
            listener: Some(listener.clone()),
            push: Some(push.clone()),
        });
        let node = profile.start(&hub, &FakeLink::default()).await;
        let client = node.client.clone();
        client.serve_browsers().await.expect("it serves");
        Self {
            hub,
            profile,
            store,
            listener,
            push,
            client,
            node,
        }
    }

    async fn restart(self) -> Self {
        self.node.stop().await;
        Self::of(self.hub, self.profile, self.store).await
    }

    async fn offer(&self, asks: bool) -> BrowserOffer {
        let offer = self.client.add_browser(None, WebReach::Network, asks);
        offer.await.expect("a code")
    }

    async fn redeem(&self, code: &str) -> Result<SignInStep, Code> {
        let step = self.client.redeem_code(code, "Firefox", false).await;
        step.map_err(|failure| failure.code)
    }

    async fn sign_in(&self) -> (BrowserId, Credentials) {
        let code = self.offer(false).await.code;
        let Ok(SignInStep::SignedIn(credentials)) = self.redeem(&code).await else {
            panic!("expected a session");
        };
        let browser = self.client.authenticate(&credentials.cookie, None).await;
        (browser.expect("signed in"), credentials)
    }

    async fn call(&self, browser: &BrowserId, id: &str, request: Request) -> Result<Value, Code> {
        let key = RequestKey::new(browser.clone(), id.to_owned()).expect("an id");
        let answer = self.client.call_for(browser, Some(&key), request).await;
        answer.map_err(|failure| failure.code)
    }

    /// A second member of the topic, and the topic as he names it.
    async fn with_ken(&self) -> (FakeNode, TopicRef) {
        let ken = FakeProfile::default();
        let ken = ken.start(&self.hub, &FakeLink::default()).await;
        ken.client.set_profile("Ken", None).await.expect("named");
        let ticket = self.client.invite(family(), true, None).await;
        let accepted = ken.client.accept(&ticket.expect("invited").ticket).await;
        let topic = TopicRef::IdPrefix(accepted.expect("accepted").id.to_string());
        eventually("Ken is in", async || {
            let view = ken.client.topic(&topic).await.expect("joined");
            (view.standing == Some(Standing::In)).then_some(())
        })
        .await;
        (ken, topic)
    }

    async fn subscribed(&self) -> BrowserId {
        let (phone, _) = self.sign_in().await;
        let form = Some(subscription("https://push.test/phone"));
        self.client.set_push(&phone, form).await.expect("set");
        sleep(MINUTE).await;
        phone
    }

    /// Takes a browser's due notifications as its page does, and returns their second lines.
    async fn take_bodies(&self, browser: &BrowserId) -> Vec<String> {
        let taken = self.client.take_notices(browser, Language::English, true);
        let taken = taken.await.expect("signed in");
        taken.into_iter().map(|notice| notice.body).collect()
    }

    async fn post_count(&self) -> usize {
        let read = self.client.read(ReadQuery::newest(family(), 100)).await;
        read.expect("joined").posts.len()
    }
}

fn family() -> TopicName {
    "family".parse().expect("a name")
}

fn long_code(offer: &BrowserOffer) -> &str {
    offer.url.split_once("/#code=").expect("a link").1
}

fn post() -> Request {
    Request::Post {
        topic: family().into(),
        text: "ok".to_owned(),
        reply_to: None,
        timer_ms: None,
        files: Vec::new(),
    }
}

fn invite() -> Request {
    Request::TopicInvite {
        topic: family().into(),
        once: true,
        expires_at: None,
        label: None,
    }
}

#[tokio::test]
async fn the_fake_store_keeps_the_promises() {
    contract(&MemoryBrowsers::default()).await;
}

#[tokio::test(start_paused = true)]
async fn a_browser_is_let_in_only_after_the_user_has_allowed_it() {
    let home = Home::start().await;
    for is_allowed in [false, true] {
        let offer = home.offer(true).await;
        let early = home.client.answer_browser(offer.id, true).await;
        assert_eq!(early.expect_err("nobody asks").code, Code::NotFound);
        let Ok(SignInStep::Asking { words, claim }) = home.redeem(long_code(&offer)).await else {
            panic!("expected the question");
        };
        assert_eq!(words.split(' ').count(), 3);
        let agent = "Firefox".to_owned();
        let state = home.client.browser_offer(offer.id).await;
        assert_eq!(state, Ok(OfferState::Asking { words, agent }));
        assert_eq!(home.redeem(&offer.code).await.err(), Some(Code::Ticket));
        let unanswered = home.client.await_sign_in(&claim).await;
        assert!(matches!(unanswered, Ok(SignInStep::Asking { .. })));
        assert_eq!(home.store.load().await, Ok(Vec::new()));

        let answer = home.client.answer_browser(offer.id, is_allowed);
        let (step, answered) = tokio::join!(home.client.await_sign_in(&claim), answer);
        answered.expect("answered");
        assert_eq!(matches!(step, Ok(SignInStep::SignedIn(_))), is_allowed);
        assert_eq!(home.listener.reach().is_some(), is_allowed);
    }
}

#[tokio::test(start_paused = true)]
async fn a_session_needs_both_secrets_and_the_disk_has_neither() {
    let home = Home::start().await;
    let (phone, ours) = home.sign_in().await;
    let (_, theirs) = home.sign_in().await;
    let home = home.restart().await;
    let client = &home.client;
    let both = client.authenticate(&ours.cookie, Some(&ours.token)).await;
    assert_eq!(both, Ok(phone));
    for (cookie, token) in [(&ours.cookie, &theirs.token), (&ours.token, &ours.token)] {
        let mixed = client.authenticate(cookie, Some(token)).await;
        mixed.expect_err("no session");
    }
    let stored = json!(home.store.load().await.expect("read")).to_string();
    assert!(!stored.contains(&ours.cookie) && !stored.contains(&ours.token));
    let list = client.browsers().await.expect("listed").browsers;
    let names = Vec::from_iter(list.iter().map(|browser| browser.name.as_str()));
    assert_eq!(names, ["Firefox", "Firefox 2"]);
}

#[tokio::test(start_paused = true)]
async fn the_tunnel_takes_only_its_own_codes_and_outlasts_a_removal_by_thirty_days() {
    let home = Home::of(Hub::new(), FakeProfile::default(), Arc::default()).await;
    let is_open = |home: &Home| home.listener.has_tunnel.load(Ordering::Relaxed);
    let offer = home.client.add_browser(None, WebReach::Anywhere, false);
    let offer = offer.await.expect("a code");
    let link = format!("https://app.test/#node={}&code=", "07".repeat(32));
    let code = offer.url.strip_prefix(&link).expect("a link to the host");
    assert!(offer.is_anywhere && offer.code.is_empty());
    assert!(is_open(&home) && home.listener.reach().is_none());
    assert_eq!(home.redeem(code).await.err(), Some(Code::Ticket));
    let near = home.offer(false).await;
    for _ in 0..WRONG_TRIES_MAX {
        for code in [near.code.as_str(), long_code(&near)] {
            assert!(home.client.redeem_code(code, "Eve", true).await.is_err());
        }
    }
    assert!(home.redeem(&near.code).await.is_ok());
    assert!(home.client.redeem_code(code, "phone", true).await.is_ok());

    let removed = home.client.remove_browser("phone", false).await;
    assert!(removed.expect("removed").is_anywhere);
    let home = home.restart().await;
    let gone = home.client.browser("phone").await;
    assert_eq!(gone.expect_err("it is forgotten").code, Code::NotFound);
    tokio::time::advance(Duration::from_millis(REMOVAL_MS) - MINUTE).await;
    sleep(MINUTE / 2).await;
    assert!(is_open(&home));
    sleep(MINUTE).await;
    assert!(!is_open(&home) && home.listener.reach().is_some());
}

#[tokio::test(start_paused = true)]
async fn without_a_relay_a_code_is_for_the_network_and_says_why() {
    let home = Home::start().await;
    home.listener.is_offline.store(true, Ordering::Relaxed);
    let offer = home.client.add_browser(None, WebReach::Anywhere, false);
    let offer = offer.await.expect("a code");
    assert!(!offer.is_anywhere && !home.listener.has_tunnel.load(Ordering::Relaxed));
    assert!(home.redeem(&offer.code).await.is_ok());
    let why = offer.why_not_anywhere.expect("a reason");
    assert_eq!(why.en, "no relay answers");
}

#[tokio::test(start_paused = true)]
async fn five_wrong_tries_end_the_short_code_and_not_the_link() {
    let home = Home::start().await;
    for (tries, works) in [(WRONG_TRIES_MAX - 1, true), (WRONG_TRIES_MAX, false)] {
        let offer = home.offer(false).await;
        for _ in 0..tries {
            assert_eq!(home.redeem("0000-0000").await.err(), Some(Code::Ticket));
        }
        let typed = offer.code.to_lowercase().replace('-', " ");
        assert_eq!(home.redeem(&typed).await.is_ok(), works);
        assert_eq!(home.redeem(long_code(&offer)).await.is_ok(), !works);
    }
}

#[tokio::test(start_paused = true)]
async fn the_port_is_open_only_as_far_and_as_long_as_somebody_needs_it() {
    let home = Home::start().await;
    assert_eq!(home.listener.reach(), None);
    let unused = home.offer(false).await;
    sleep(9 * MINUTE).await;
    assert_eq!(home.listener.reach(), Some(WebReach::Network));
    sleep(2 * MINUTE).await;
    assert_eq!(home.listener.reach(), None);
    assert_eq!(home.redeem(&unused.code).await.err(), Some(Code::Ticket));

    let here = home
        .client
        .add_browser(Some("here"), WebReach::Machine, false);
    assert!(home.redeem(&here.await.expect("a code").code).await.is_ok());
    let (phone, _) = home.sign_in().await;
    let home = home.restart().await;
    assert_eq!(home.listener.reach(), Some(WebReach::Network));
    for (browser, reach) in [(phone.0.as_str(), Some(WebReach::Machine)), ("HERE", None)] {
        let removed = home.client.remove_browser(browser, false).await;
        removed.expect("signed out");
        assert_eq!(home.listener.reach(), reach);
    }
}

#[tokio::test(start_paused = true)]
async fn signing_out_ends_the_session_and_closes_its_invites_and_no_others() {
    let home = Home::start().await;
    let client = &home.client;
    let (phone, credentials) = home.sign_in().await;
    let at_desk = client.invite(family(), true, None).await.expect("invited");
    home.call(&phone, "1", invite()).await.expect("invited");
    let mut signed_out = Box::pin(client.signed_out(&phone));
    assert!((&mut signed_out).now_or_never().is_none());

    home.store.is_full.store(true, Ordering::Relaxed);
    let unsaved = client.remove_browser(&phone.0, true).await;
    assert_eq!(unsaved.expect_err("not on the disk").code, Code::DiskFull);
    home.store.is_full.store(false, Ordering::Relaxed);

    let removed = client.remove_browser(&phone.0, true).await;
    assert_eq!(removed.expect("signed out").open_invites, 1);
    assert!(signed_out.now_or_never().is_some());
    let again = client.authenticate(&credentials.cookie, None).await;
    again.expect_err("no session");
    assert_eq!(home.call(&phone, "2", post()).await, Err(Code::Refused));
    let open = client.invites(family()).await.expect("listed");
    assert_eq!(Vec::from_iter(open.iter().map(|it| it.id)), [at_desk.id]);
}

#[tokio::test(start_paused = true)]
async fn a_signed_out_browser_is_listed_while_it_has_open_invites_and_has_no_other_right() {
    let home = Home::start().await;
    let (phone, credentials) = home.sign_in().await;
    home.call(&phone, "1", invite()).await.expect("invited");
    home.client.sign_out(&phone).await.expect("signed out");
    let home = home.restart().await;
    let client = &home.client;
    for cookie in [credentials.cookie.as_str(), ""] {
        let again = client.authenticate(cookie, None).await;
        again.expect_err("no session");
    }
    assert_eq!(home.call(&phone, "2", post()).await, Err(Code::Refused));
    assert_eq!(home.listener.reach(), None);
    let listed = async || {
        let browsers = client.browsers().await.expect("listed").browsers;
        Vec::from_iter(
            browsers
                .iter()
                .map(|it| (it.is_signed_out, it.open_invites)),
        )
    };
    client.remove_browser("Firefox", false).await.expect("out");
    assert_eq!(listed().await, [(true, 1)]);

    home.sign_in().await;
    assert_eq!(listed().await, [(true, 1), (false, 0)]);
    let same_name = client.browser("Firefox").await.expect("found");
    assert!(!same_name.is_signed_out);
    client.remove_browser(&phone.0, true).await.expect("closed");
    assert_eq!(listed().await, [(false, 0)]);
    assert_eq!(client.invites(family()).await, Ok(Vec::new()));
    assert_eq!(home.store.load().await.expect("read").len(), 1);
}

#[tokio::test(start_paused = true)]
async fn signing_out_names_who_joined_while_the_node_was_off() {
    let home = Home::start().await;
    let (phone, _) = home.sign_in().await;
    let _ken = home.with_ken().await;
    sleep(MINUTE).await;
    let made = home.call(&phone, "1", invite()).await.expect("invited");
    sleep(MINUTE).await;
    home.node.stop().await;
    let eve = FakeProfile::default();
    let eve = eve.start(&home.hub, &FakeLink::default()).await;
    let ticket = made["ticket"].as_str().expect("a ticket");
    eve.client.accept(ticket).await.expect("accepted");
    sleep(MINUTE).await;

    home.hub.set_dial_delay(SECOND);
    let home = Home::of(home.hub, home.profile, home.store).await;
    let client = &home.client;
    assert_eq!(client.browser(&phone.0).await.expect("found").newcomers, []);
    let removed = client.remove_browser(&phone.0, true).await.expect("out");
    let came = Vec::from_iter(removed.newcomers.iter().map(|it| it.author.pubkey));
    assert_eq!(came, [eve.client.author()]);
    let listed = async || client.browsers().await.expect("listed").browsers.len();
    assert_eq!(listed().await, 1, "the window shows it there");
    client.remove_browser(&phone.0, true).await.expect("gone");
    assert_eq!(listed().await, 0);
}

#[tokio::test(start_paused = true)]
async fn signing_out_names_the_invite_and_its_guest_in_a_topic_that_the_browser_has_left() {
    let home = Home::start().await;
    let client = &home.client;
    let (phone, _) = home.sign_in().await;
    let _ken = home.with_ken().await;
    let made = home.call(&phone, "1", invite()).await.expect("invited");
    home.call(&phone, "2", invite()).await.expect("invited");
    let finder = FakeProfile::default();
    let finder = finder.start(&home.hub, &FakeLink::default()).await;
    let ticket = made["ticket"].as_str().expect("a ticket");
    finder.client.accept(ticket).await.expect("accepted");
    eventually("the finder is a member", async || {
        let browser = client.browser(&phone.0).await.expect("found");
        browser.newcomers.first().map(|_| ())
    })
    .await;
    let leave = Request::TopicLeave {
        topic: family().into(),
    };
    home.call(&phone, "3", leave).await.expect("left");

    let removed = client.remove_browser(&phone.0, true).await.expect("out");
    let came = Vec::from_iter(removed.newcomers.iter().map(|it| it.author.pubkey));
    assert_eq!(came, [finder.client.author()]);
    assert_eq!(removed.open_in_left, [family()]);
    assert_eq!(removed.open_invites, 0, "none that it has closed");
    let listed = async || client.browsers().await.expect("listed").browsers.len();
    assert_eq!(listed().await, 1, "the window shows it there");
    client.remove_browser(&phone.0, true).await.expect("gone");
    assert_eq!(listed().await, 0);
}

#[tokio::test(start_paused = true)]
async fn an_invite_that_cannot_be_recorded_is_closed() {
    let home = Home::start().await;
    let (phone, _) = home.sign_in().await;
    home.store.is_full.store(true, Ordering::Relaxed);
    assert_eq!(home.call(&phone, "1", invite()).await, Err(Code::DiskFull));
    assert_eq!(home.client.invites(family()).await, Ok(Vec::new()));
}

#[tokio::test(start_paused = true)]
async fn without_a_node_a_browser_is_signed_out_but_none_is_added() {
    let home = Home::start().await;
    let (phone, credentials) = home.sign_in().await;
    home.node.stop().await;
    let offline = home.profile.offline();
    let added = offline.add_browser(None, WebReach::Network, true).await;
    assert_eq!(added.expect_err("no node").code, Code::NoNode);
    offline.remove_browser(&phone.0, false).await.expect("out");
    let home = Home::of(home.hub, home.profile, home.store).await;
    let again = home.client.authenticate(&credentials.cookie, None).await;
    again.expect_err("no session");
    assert_eq!(home.listener.reach(), None);
}

#[tokio::test(start_paused = true)]
async fn a_repeated_request_gets_its_first_answer() {
    let home = Home::start().await;
    let (phone, _) = home.sign_in().await;
    let (tablet, _) = home.sign_in().await;
    for request in [invite, post] {
        let id = request().method();
        let twice = tokio::join!(
            home.call(&phone, id, request()),
            home.call(&phone, id, request())
        );
        assert!(twice.0.is_ok() && twice.0 == twice.1);
        assert_ne!(home.call(&tablet, id, request()).await, twice.0);
    }
    assert_eq!(
        home.client.invites(family()).await.expect("listed").len(),
        2
    );
    assert_eq!(home.post_count().await, 2);
}

#[tokio::test(start_paused = true)]
async fn a_post_leaves_once_wherever_the_node_has_crashed() {
    let home = Home::start().await;
    let (phone, _) = home.sign_in().await;
    home.store.is_full.store(true, Ordering::Relaxed);
    assert_eq!(home.call(&phone, "1", post()).await, Err(Code::DiskFull));
    assert_eq!(home.post_count().await, 0, "the journal comes first");
    home.store.is_full.store(false, Ordering::Relaxed);
    let first = home.call(&phone, "1", post()).await.expect("posted");

    // The crash came between the journal and the commit of a second post.
    let mut records = home.store.load().await.expect("read");
    let never_stored = JournalEntry {
        request: "2".to_owned(),
        event: kukuri_domain::EventId([7; 32]),
        ..records[0].journal[0].clone()
    };
    records[0].journal.push(never_stored);
    home.store.save(&records).await.expect("saved");
    let mut home = home;
    for _ in 0..2 {
        home = home.restart().await;
        let again = home.call(&phone, "1", post()).await.expect("answered");
        let id = &first["event"]["id"];
        assert!(id.is_string() && again["event"]["id"] == *id);
        home.call(&phone, "2", post()).await.expect("posted");
        assert_eq!(home.post_count().await, 2);
    }
}

#[tokio::test(start_paused = true)]
async fn codes_browsers_streams_and_names_have_limits() {
    let home = Home::start().await;
    let client = &home.client;
    let (phone, _) = home.sign_in().await;
    let add = async |name| {
        let added = client.add_browser(name, WebReach::Network, false).await;
        added.map(drop).map_err(|failure| failure.code)
    };
    assert_eq!(add(Some("firefox")).await, Err(Code::Refused));
    assert_eq!(add(Some("a\nb")).await, Err(Code::Usage));
    for _ in 0..OFFERS_MAX {
        add(None).await.expect("a code");
    }
    assert_eq!(add(None).await, Err(Code::Busy));
    sleep(11 * MINUTE).await;
    for _ in 1..BROWSERS_MAX {
        home.sign_in().await;
    }
    assert_eq!(add(None).await, Err(Code::Refused));
    let taken = client.rename_browser(&phone.0, "firefox 2").await;
    assert_eq!(taken.expect_err("taken").code, Code::Refused);
    let renamed = client.rename_browser("Firefox", " FIREFOX ").await;
    assert_eq!(renamed.expect("renamed").name, "FIREFOX");

    let mut streams = Vec::new();
    while let Ok(stream) = client.attend(&phone).await {
        streams.push(stream);
    }
    assert_eq!(streams.len(), STREAMS_MAX);
}

#[tokio::test(start_paused = true)]
async fn only_a_browser_that_asked_and_is_away_is_notified() {
    let home = Home::start().await;
    let (ken, topic) = home.with_ken().await;
    let mut browsers = Vec::new();
    for name in ["away", "looking", "gone"] {
        let (browser, _) = home.sign_in().await;
        let form = subscription(&format!("https://push.test/{name}"));
        home.client
            .set_push(&browser, Some(form))
            .await
            .expect("set");
        browsers.push(browser);
    }
    let (unasked, _) = home.sign_in().await;
    let plain = Some(subscription("http://push.test/1"));
    home.client
        .set_push(&unasked, plain)
        .await
        .expect_err("no https");
    sleep(MINUTE).await;
    let _looking = home.client.attend(&browsers[1]).await.expect("a stream");

    let posted = ken.client.post(&topic, "the code is 1234").await;
    sleep(10 * SECOND).await;
    let seen = home.client.confirm_page(&browsers[1], true).await;
    seen.expect("signed in");
    sleep(MINUTE).await;
    let [(address, message)] = &home.push.sent()[..] else {
        panic!("expected one message: {:?}", home.push.sent());
    };
    assert_eq!(address, "https://push.test/away");
    assert_eq!(
        [&message["title"], &message["body"]],
        ["Ken", "wrote in family"]
    );
    assert_eq!(
        message["post"],
        posted.expect("posted").event.id().to_string()
    );
    let list = home.client.browsers().await.expect("listed").browsers;
    let has_push = Vec::from_iter(list.iter().map(|browser| browser.has_push));
    assert_eq!(has_push, [true, true, false, false]);
}

#[tokio::test(start_paused = true)]
async fn a_silent_page_is_sent_what_it_has_not_seen() {
    let home = Home::start().await;
    let (ken, topic) = home.with_ken().await;
    let phone = home.subscribed().await;
    let _dead = home.client.attend(&phone).await.expect("a stream");
    let is_online = async || {
        home.client
            .browser(&phone.0)
            .await
            .expect("there")
            .is_online
    };
    ken.client.post(&topic, "at six").await.expect("posted");
    sleep(10 * SECOND).await;
    let behind = home.client.confirm_page(&phone, false).await;
    behind.expect("signed in");
    sleep(29 * SECOND).await;
    assert_eq!((home.push.sent().len(), is_online().await), (0, true));
    sleep(2 * SECOND).await;
    assert_eq!((home.push.sent().len(), is_online().await), (1, false));
    sleep(MINUTE).await;
    ken.client.post(&topic, "at seven").await.expect("posted");
    sleep(5 * SECOND).await;
    assert_eq!(home.push.sent().len(), 2);
}

#[tokio::test(start_paused = true)]
async fn a_page_in_the_background_takes_its_notifications_without_a_subscription() {
    let home = Home::start().await;
    let (ken, topic) = home.with_ken().await;
    let (tab, _) = home.sign_in().await;
    let mut stream = home.client.attend(&tab).await.expect("a stream");
    assert!(home.take_bodies(&tab).await.is_empty());
    sleep(MINUTE).await;
    // The second one waits for the pace of its topic, and is announced when it is due.
    for text in ["at six", "at seven"] {
        ken.client.post(&topic, text).await.expect("posted");
        let announced = tokio::time::timeout(10 * SECOND, stream.notice_due());
        announced.await.expect("announced");
        assert_eq!(home.take_bodies(&tab).await, [text]);
        assert!(home.take_bodies(&tab).await.is_empty());
    }

    let posted = ken.client.post(&topic, "oops").await.expect("posted");
    sleep(MINUTE).await;
    let deleted = ken.client.delete(&topic, posted.event.id()).await;
    deleted.expect("deleted");
    sleep(MINUTE).await;
    assert!(home.take_bodies(&tab).await.is_empty());
}

/// After each start of the node, a hidden tab needs some time to connect again.
#[tokio::test(start_paused = true)]
async fn a_notification_waits_for_a_page_that_has_not_come_yet() {
    let home = Home::start().await;
    let (ken, topic) = home.with_ken().await;
    let (tab, _) = home.sign_in().await;
    sleep(MINUTE).await;
    ken.client.post(&topic, "at six").await.expect("posted");
    sleep(MINUTE).await;
    let _stream = home.client.attend(&tab).await.expect("a stream");
    assert_eq!(home.take_bodies(&tab).await, ["at six"]);
}

#[tokio::test(start_paused = true)]
async fn a_notification_is_pushed_only_if_the_page_does_not_take_it() {
    let home = Home::start().await;
    let (ken, topic) = home.with_ken().await;
    let phone = home.subscribed().await;
    let mut stream = home.client.attend(&phone).await.expect("a stream");
    assert!(home.take_bodies(&phone).await.is_empty());
    ken.client.post(&topic, "awake").await.expect("posted");
    let announced = tokio::time::timeout(10 * SECOND, stream.notice_due());
    announced.await.expect("announced");
    sleep(SECOND).await;
    assert_eq!(home.take_bodies(&phone).await, ["awake"]);
    sleep(10 * SECOND).await;
    assert_eq!(home.push.sent().len(), 0);

    // The page is frozen. Further posts must not put the push off.
    for _ in 0..4 {
        ken.client.post(&topic, "frozen").await.expect("posted");
        sleep(2 * SECOND).await;
    }
    assert_eq!(home.push.sent().len(), 1);
    sleep(MINUTE).await;
    assert!(home.take_bodies(&phone).await.is_empty());
}

#[tokio::test(start_paused = true)]
async fn notifications_go_on_after_a_failure_to_follow_the_alerts() {
    let home = Home::start().await;
    let (ken, topic) = home.with_ken().await;
    home.subscribed().await;
    // A second service for the same browsers, whose first subscription to the alerts fails.
    let push = Arc::<FakePush>::default();
    let services = BrowserServices {
        store: home.store.clone(),
        listener: Some(Arc::<FakeListener>::default()),
        push: Some(push.clone()),
    };
    let browsers = Browsers::new(services, home.profile.clock.clone());
    browsers.serve().await.expect("it serves");
    let has_failed = AtomicBool::new(false);
    let subscribe = || -> PendingAlerts {
        let client = home.client.clone();
        if has_failed.swap(true, Ordering::Relaxed) {
            Box::pin(async move { Ok(client.alerts().await?.0) })
        } else {
            Box::pin(async { Err(BrowserProblem::NoLastingNode.into()) })
        }
    };
    let post_later = async {
        sleep(MINUTE).await;
        ken.client.post(&topic, "at six").await.expect("posted");
        sleep(MINUTE).await;
    };
    tokio::select! {
        () = browsers.send_notices(subscribe) => {}
        () = post_later => {}
    }
    assert_eq!(push.sent().len(), 1);
}

#[tokio::test(start_paused = true)]
async fn a_busy_service_is_tried_again_and_a_refusal_is_kept() {
    let home = Home::start().await;
    let (ken, topic) = home.with_ken().await;
    let phone = home.subscribed().await;
    let busy = |retry_after| PushError::Unavailable {
        cause: "503".to_owned(),
        retry_after,
    };
    let error = async |home: &Home| {
        let view = home.client.browser(&phone.0).await.expect("there");
        view.last_push.expect("one was sent").error
    };
    home.push.fail([busy(None), busy(Some(5 * MINUTE))]);
    ken.client.post(&topic, "one").await.expect("posted");
    sleep(5 * MINUTE).await;
    assert_eq!(error(&home).await.as_deref(), Some("503"));
    sleep(MINUTE).await;
    assert_eq!((home.push.sent().len(), error(&home).await), (1, None));

    home.push.fail((0..=RETRIES_MAX).map(|_| busy(None)));
    ken.client.post(&topic, "two").await.expect("posted");
    sleep(150 * MINUTE).await;
    home.push.fail([PushError::Failed("403".to_owned())]);
    ken.client.post(&topic, "three").await.expect("posted");
    sleep(20 * MINUTE).await;
    assert_eq!(home.push.sent().len(), 1, "both are given up");
    let home = home.restart().await;
    assert_eq!(error(&home).await.as_deref(), Some("403"));
    home.client.test_push(&phone).await.expect("subscribed");
    assert_eq!((home.push.sent().len(), error(&home).await), (1, None));
}

#[tokio::test(start_paused = true)]
async fn deleting_a_post_withdraws_its_notification_and_reading_sends_nothing() {
    let home = Home::start().await;
    let (ken, topic) = home.with_ken().await;
    home.subscribed().await;
    let mut posts = Vec::new();
    for text in ["first", "second"] {
        posts.push(ken.client.post(&topic, text).await.expect("posted").event);
        sleep(MINUTE).await;
    }
    let last = async || {
        sleep(10 * SECOND).await;
        let (_, message) = home.push.sent().pop().expect("a message");
        json!([message["withdraws"], message["post"], message["unread"]])
    };
    let first = posts[0].id();
    let second = posts[1].id();
    ken.client.delete(&topic, second).await.expect("deleted");
    assert_eq!(last().await, json!([second, first, 1]));
    home.client.mark_read(family(), second).await.expect("read");
    sleep(MINUTE).await;
    assert_eq!(home.push.sent().len(), 3);
}

#[tokio::test(start_paused = true)]
async fn messages_replace_each_other_once_many_are_unconfirmed() {
    let home = Home::start().await;
    let phone = home.subscribed().await;
    for _ in 0..super::queue::STORED_MAX + 2 {
        home.client.test_push(&phone).await.expect("subscribed");
    }
    assert_eq!(home.push.replaceable(), 2);
    home.client
        .confirm_page(&phone, false)
        .await
        .expect("signed in");
    home.client.test_push(&phone).await.expect("subscribed");
    assert_eq!(home.push.replaceable(), 2);
}
