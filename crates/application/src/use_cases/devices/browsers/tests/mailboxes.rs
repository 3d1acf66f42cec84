//! Tests that the user can see and revert what a lost phone's browser has changed in the mailboxes of topics.
//!
//! A mailbox is the list of relays at which a topic's posts wait for members who are offline.

use kukuri_domain::{TopicId, mailbox::RelayUrl};

use super::*;
use crate::{
    testing::nostr_relays::{Conduct, FakeRelays},
    use_cases::{
        lookup::topics::by_id,
        mailbox::{MailboxServices, record::find_proposal},
    },
    views::MailboxRelayState,
};

fn urls(hosts: &str) -> Vec<RelayUrl> {
    let hosts = hosts.split_whitespace();
    hosts.map(|host| host.parse().expect("a URL")).collect()
}

fn typed(hosts: &str) -> Vec<String> {
    hosts.split_whitespace().map(str::to_owned).collect()
}

fn add(topic: impl Into<TopicRef>, hosts: &str) -> Request {
    Request::MailboxAdd {
        topic: topic.into(),
        relays: typed(hosts),
    }
}

fn drop_relays(topic: impl Into<TopicRef>, hosts: &str) -> Request {
    Request::MailboxDrop {
        topic: topic.into(),
        relays: typed(hosts),
    }
}

fn with_relays() -> FakeProfile {
    let mut profile = FakeProfile::default();
    let relays = FakeRelays::new(profile.clock.clone());
    for url in urls("one two three evil") {
        relays.set(&url, Conduct::Honest);
    }
    profile.mailbox = Some(MailboxServices {
        relays: Arc::new(relays),
        suggested: Vec::new(),
    });
    profile
}

/// A private topic with the relays `one` and `two`, its member Ken, a direct message with him, and a phone.
async fn start() -> (Home, FakeNode, TopicId, BrowserId) {
    let home = Home::of(Hub::new(), with_relays(), Arc::default()).await;
    home.client.create_private(family()).await.expect("founded");
    let ken = with_relays().start(&home.hub, &FakeLink::default()).await;
    let invite = home
        .client
        .invite(family(), true, None)
        .await
        .expect("invited");
    ken.client.accept(&invite.ticket).await.expect("accepted");
    sleep(MINUTE).await;
    let talk = home.client.talk(ken.client.author()).await.expect("asked");
    home.client
        .call(add(family(), "one two"))
        .await
        .expect("added");
    sleep(MINUTE).await;
    let (phone, _) = home.sign_in().await;
    (home, ken, talk.id, phone)
}

impl Home {
    async fn used(&self, topic: impl Into<TopicRef>) -> Vec<RelayUrl> {
        let relays = self
            .client
            .mailbox(topic.into())
            .await
            .expect("shown")
            .relays;
        let used = relays
            .into_iter()
            .filter(|it| it.state != MailboxRelayState::Clearing);
        used.map(|relay| relay.url).collect()
    }

    async fn proposed(&self) -> Vec<RelayUrl> {
        let id = self.client.topic(family()).await.expect("joined").id;
        let proposal = find_proposal(self.profile.store().as_ref(), id, self.client.now()).await;
        proposal
            .expect("read")
            .map(|it| it.relays)
            .unwrap_or_default()
    }

    async fn revert(&self, topic: impl Into<TopicRef>, phone: &BrowserId) -> Result<(), Code> {
        let reverted = self.client.revert_mailbox(topic.into(), &phone.0).await;
        reverted.map(drop).map_err(|failure| failure.code)
    }
}

#[tokio::test(start_paused = true)]
async fn swapped_relays_are_named_and_reverted_with_the_proposal_and_the_talks() {
    let (home, _ken, talk, phone) = start().await;
    home.call(&phone, "1", drop_relays(family(), ""))
        .await
        .expect("off");
    home.call(&phone, "2", add(family(), "evil"))
        .await
        .expect("added");
    assert_eq!(home.used(by_id(talk)).await, urls("evil"));
    home.client.sign_out(&phone).await.expect("signed out");
    let home = home.restart().await;
    assert_eq!(
        home.client.browsers().await.expect("listed").browsers.len(),
        1
    );

    let removed = home
        .client
        .remove_browser(&phone.0, true)
        .await
        .expect("out");
    let [change] = &removed.mailboxes[..] else {
        panic!("expected one topic: {removed:?}");
    };
    assert_eq!(
        (&change.added, &change.dropped),
        (&urls("evil"), &urls("one two"))
    );
    assert_eq!(change.proposed, Some(urls("evil")));
    assert_eq!(home.client.browsers().await.expect("listed").browsers, []);

    assert_eq!(home.revert(family(), &phone).await, Ok(()));
    assert_eq!(home.used(family()).await, urls("one two"));
    assert_eq!(home.used(by_id(talk)).await, urls("one two"));
    assert_eq!(home.proposed().await, urls("one two"));
    assert_eq!(home.revert(family(), &phone).await, Err(Code::NotFound));
    assert_eq!(home.store.load().await.expect("read"), []);
}

#[tokio::test(start_paused = true)]
async fn reverting_keeps_what_the_user_has_changed_since() {
    let (home, _ken, _, phone) = start().await;
    home.call(&phone, "1", drop_relays(family(), "one two"))
        .await
        .expect("dropped");
    home.call(&phone, "2", add(family(), "evil"))
        .await
        .expect("added");
    for request in [add(family(), "two three"), drop_relays(family(), "two")] {
        home.client.call(request).await.expect("changed");
    }
    assert_eq!(home.proposed().await, urls("three evil"));
    assert_eq!(home.revert(family(), &phone).await, Ok(()));
    assert_eq!(home.used(family()).await, urls("one three"));
    assert_eq!(home.proposed().await, urls("three"));
}

#[tokio::test(start_paused = true)]
async fn a_reverted_answer_is_asked_again_and_a_talk_inherits_again() {
    let (home, ken, talk, phone) = start().await;
    ken.client
        .call(add(family(), "three"))
        .await
        .expect("added");
    sleep(MINUTE).await;
    for accept in [true, false] {
        let answer = Request::MailboxAnswer {
            topic: family().into(),
            accept,
            relays: typed("three"),
        };
        home.call(&phone, &accept.to_string(), answer)
            .await
            .expect("answered");
        let change = home
            .client
            .browser(&phone.0)
            .await
            .expect("found")
            .mailboxes
            .remove(0);
        assert_eq!(
            if accept {
                change.added
            } else {
                change.declined
            },
            urls("three")
        );
        assert_eq!(home.revert(family(), &phone).await, Ok(()));
        let asked = home.client.mailbox(family()).await.expect("shown").proposal;
        assert_eq!(asked.expect("a question").relays, urls("three"));
    }

    home.call(&phone, "1", drop_relays(by_id(talk), ""))
        .await
        .expect("off");
    let removed = home
        .client
        .remove_browser(&phone.0, true)
        .await
        .expect("out");
    assert_eq!(removed.mailboxes[0].dropped, urls("one two"));
    assert_eq!(
        home.client.browsers().await.expect("listed").browsers.len(),
        1
    );
    assert_eq!(home.revert(by_id(talk), &phone).await, Ok(()));
    assert_eq!(home.used(by_id(talk)).await, urls("one two"));
}

#[tokio::test(start_paused = true)]
async fn a_relay_that_a_talk_keeps_from_a_left_topic_is_reverted() {
    let (home, _ken, talk, phone) = start().await;
    home.call(&phone, "1", add(family(), "evil"))
        .await
        .expect("added");
    let leave = Request::TopicLeave {
        topic: family().into(),
    };
    home.call(&phone, "2", leave).await.expect("left");
    sleep(5 * MINUTE).await;
    let removed = home
        .client
        .remove_browser(&phone.0, true)
        .await
        .expect("out");
    let change = &removed.mailboxes[0];
    assert_eq!(change.added, urls("evil"));
    assert_eq!(home.revert(by_id(change.topic_id), &phone).await, Ok(()));
    assert_eq!(home.used(by_id(talk)).await, urls("one two"));
}

#[tokio::test(start_paused = true)]
async fn a_change_that_cannot_be_recorded_is_not_made() {
    let (home, _ken, _, phone) = start().await;
    let writes = json!([{ "key": ".kukuri/mailbox", "value": r#"["wss://evil"]"# }]);
    let write = Request::KvWrite {
        topic: family().into(),
        writes: serde_json::from_value(writes).expect("forms"),
    };
    assert_eq!(home.call(&phone, "0", write).await, Err(Code::Refused));
    home.store.is_full.store(true, Ordering::Relaxed);
    assert_eq!(
        home.call(&phone, "1", add(family(), "evil")).await,
        Err(Code::DiskFull)
    );
    assert_eq!(home.used(family()).await, urls("one two"));
}
