//! Tests of the ways in which a stolen member key is replaced.
//!
//! An admin confirms a request, the owner uses the owner key (after importing it, if need be), or the topic is
//! recreated.

use std::sync::Arc;

use kukuri_protocol::safeguard::Safeguard;

use super::{losses::STOLEN, *};
use crate::{
    catalogue::problems::MemberProblem,
    testing::clock::TokioClock,
    views::{Alert, ChecklistLine, Cure, NoticeKind, Replacement},
};

impl Device {
    pub(super) async fn line(&self, topic: &TopicName) -> Option<ChecklistLine> {
        let mut lines = self.list().await.checklist.lines.into_iter();
        lines.find(|line| line.topic == *topic)
    }

    async fn replacement(&self, topic: &str) -> Option<Replacement> {
        self.line(&name(topic)).await?.replacement
    }

    /// The words that the line of a topic tells the user to say to `admin`.
    async fn words_for(&self, admin: &Self, topic: &TopicName) -> String {
        let line = self.line(topic).await.expect("a line");
        let Some(Replacement::Phone { people, words }) = line.replacement else {
            panic!("{line:?}");
        };
        let people = Vec::from_iter(people.iter().map(|person| person.pubkey));
        assert_eq!(people, [admin.client.author()]);
        words
    }

    async fn askers(&self) -> Vec<AuthorId> {
        let requests = self.client.key_requests().await.expect("listed");
        requests.iter().map(|it| it.person.pubkey).collect()
    }

    async fn wait_until_shut_out(&self, topic: &TopicName) {
        sleep(OUTAGE).await;
        if self
            .line(topic)
            .await
            .is_some_and(|it| it.all_clear.is_some())
        {
            self.give_all_clear(topic).await;
        }
        let is_done = async || self.line(topic).await.filter(|it| it.cure == Cure::ShutOut);
        let line = eventually("the thief is shut out", is_done).await;
        assert_eq!(line.replacement, None);
    }
}

/// Jun owns `family`. Hana is in it with a laptop and a full phone.
async fn family() -> [Device; 3] {
    let jun = Device::first().await;
    let laptop = jun.neighbour().await;
    jun.invite(&laptop, "family").await;
    let phone = laptop.paired(DeviceKind::Full).await;
    phone.wait_for_standing("family", Standing::In).await;
    sleep(OUTAGE).await;
    [jun, laptop, phone]
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn her_words_confirm_only_her_request(
    #[values(None, Some(Safeguard::ConfirmByWords))] off: Option<Safeguard>,
) {
    let [jun, laptop, phone] = family().await;
    let topic = name("family");
    let hana = laptop.client.author();
    let mut alerts = jun.client.alerts().await.expect("subscribed");
    let early = jun.client.confirm_key(&topic, hana, "able").await;
    assert_eq!(early.err().map(|it| it.code), Some(Code::NotFound));

    // The thief has her member key, so he can restore a copy of the phone and report a loss as well.
    let backup = phone.back_up().await;
    laptop.remove(&phone, STOLEN).await;
    let words = laptop.words_for(&jun, &topic).await;
    sleep(OUTAGE).await;
    let thief = phone.replace(&backup).await;
    sleep(OUTAGE).await;
    assert_ne!(thief.words_for(&jun, &topic).await, words);
    sleep(OUTAGE).await;
    assert_eq!(jun.askers().await, [hana]);
    let notified = async {
        while !matches!(alerts.next().await, Some(Alert::Notice(it)) if it.kind == NoticeKind::KeyRequest)
        {
        }
    };
    let notified = tokio::time::timeout(OUTAGE, notified).await;
    notified.expect("Jun is notified");

    let hub = laptop.hub.clone();
    let link = laptop.link.clone();
    let laptop = Device::start(laptop.stop(), &hub, &link).await;
    assert_eq!(laptop.words_for(&jun, &topic).await, words);

    for (wrong, problem) in [
        (
            "able acorn actor adobe agent",
            MemberProblem::WrongSafetyWords,
        ),
        ("able acorn", MemberProblem::NotFiveWords),
        (
            "able akorn",
            MemberProblem::UnknownSafetyWord { position: 2 },
        ),
    ] {
        let failure = jun.client.confirm_key(&topic, hana, wrong).await.err();
        let found = failure.and_then(|failure| failure.problem);
        assert_eq!(found, Some(Box::new(problem.into())));
    }
    Safeguard::turn_off(off);
    let typed = format!(" {} ", words.to_uppercase().replace(' ', ",  "));
    let confirmed = jun.client.confirm_key(&topic, hana, &typed).await;
    Safeguard::turn_off(None);
    confirmed.expect("confirmed");

    let members = jun.client.members(&topic).await.expect("listed").members;
    let devices = Vec::from_iter(members[1].devices.iter().map(|device| device.peer_id));
    assert_eq!(devices, [off.map_or(laptop.peer(), |_| thief.peer())]);
    assert_eq!(jun.askers().await, []);
    if off.is_none() {
        laptop.wait_until_shut_out(&topic).await;
    }
}

#[tokio::test(start_paused = true)]
async fn only_the_reporting_device_asks_and_the_others_return_when_they_are_paired() {
    let [jun, laptop, phone] = family().await;
    let server = laptop.paired(DeviceKind::Limited).await;
    let topic = name("family");
    laptop.remove(&phone, STOLEN).await;
    let words = laptop.words_for(&jun, &topic).await;
    sleep(OUTAGE).await;
    let line = server.line(&topic).await.expect("it has heard");
    assert_eq!((line.cure, line.replacement), (Cure::AskAdmin, None));

    let confirmed = jun
        .client
        .confirm_key(&topic, laptop.client.author(), &words);
    confirmed.await.expect("confirmed");
    laptop.wait_until_shut_out(&topic).await;
    server.wait_for_standing("family", Standing::Out).await;
    let server = laptop.pair_profile(server.stop(), DeviceKind::Full).await;
    sleep(OUTAGE).await;
    let server = server.expect("paired again");
    server.wait_for_standing("family", Standing::In).await;
    assert_eq!(phone.standing("family").await, Some(Standing::Out));
}

#[tokio::test(start_paused = true)]
async fn a_restored_device_asks_and_keeps_a_talk_that_the_other_began() {
    let [jun, laptop, _phone] = family().await;
    let hana = laptop.client.author();
    let his = jun.client.talk(hana).await.expect("asked").name;
    sleep(OUTAGE).await;
    let hers = laptop.client.talk(jun.client.author()).await;
    let hers = hers.expect("accepted").name;
    sleep(OUTAGE).await;
    let post = jun.client.post(&his, "before").await.expect("posted");
    sleep(OUTAGE).await;

    let restored = laptop.replace(&laptop.back_up().await).await;
    let words = restored.words_for(&jun, &hers).await;
    assert_ne!(restored.words_for(&jun, &name("family")).await, words);
    sleep(OUTAGE).await;
    assert_eq!(jun.askers().await, [hana; 2]);
    let confirmed = jun.client.confirm_key(&his, hana, &words).await;
    confirmed.expect("confirmed");
    restored.wait_until_shut_out(&hers).await;

    let after = jun.client.post(&his, "after").await.expect("posted");
    sleep(OUTAGE).await;
    let ids = vec![post.event.id(), after.event.id()];
    for (device, count) in [(&restored, 2), (&laptop, 1)] {
        let posts = device.client.posts(&hers, ids.clone()).await;
        assert_eq!(posts.expect("read").len(), count);
    }
}

#[tokio::test(start_paused = true)]
async fn the_owner_returns_by_herself_once_the_owner_key_is_here() {
    let laptop = Device::first().await;
    let bob = laptop.neighbour().await;
    laptop.invite(&bob, "family").await;
    let phone = laptop.paired(DeviceKind::Full).await;
    let client = &laptop.client;
    let topic = name("family");
    let key = client.owner_key(&topic).await.expect("it is here");
    client.forget_owner_key(&topic).await.expect("moved");

    laptop.remove(&phone, STOLEN).await;
    let fetch = Some(Replacement::FetchOwnerKey);
    assert_eq!(laptop.replacement("family").await, fetch);
    let waits = Some(Replacement::Returning { is_alone: true });
    assert_eq!(laptop.replacement("club").await, waits);
    client.take_owner_key(&topic, &key).await.expect("taken");
    laptop.wait_until_shut_out(&topic).await;
    assert_eq!(bob.askers().await, []);
}

#[tokio::test(start_paused = true)]
async fn a_topic_that_is_made_anew_keeps_its_line_until_each_has_come_or_is_skipped() {
    let laptop = Device::first().await;
    let bob = laptop.neighbour().await;
    let oma = laptop.neighbour().await;
    for guest in [&bob, &oma] {
        laptop.invite(guest, "family").await;
    }
    let phone = laptop.paired(DeviceKind::Full).await;
    let loss = Loss {
        had_owner_keys: true,
        ..STOLEN
    };
    laptop.remove(&phone, loss).await;
    let client = &laptop.client;
    let topic = name("family");
    let unmade = Some(Replacement::Remake { remade: None });
    assert_eq!(laptop.replacement("family").await, unmade);
    let early = client.skip_member(&topic, oma.client.author()).await;
    assert_eq!(early.err().map(|it| it.code), Some(Code::NotFound));

    let remade = client.remake(&topic, Some(name("home")), None).await;
    let remade = remade.expect("made");
    assert_eq!(remade.missing.len(), 2);
    assert_eq!(
        client.remake(&topic, None, None).await.expect("made"),
        remade
    );
    laptop.invite(&bob, "home").await;
    client.leave(&topic).await.expect("left");
    let Some(Replacement::Remake { remade: Some(view) }) = laptop.replacement("family").await
    else {
        panic!("the line has gone");
    };
    let missing = Vec::from_iter(view.missing.iter().map(|person| person.pubkey));
    assert_eq!(missing, [oma.client.author()]);

    let skipped = client.skip_member(&topic, missing[0]).await;
    assert_eq!(skipped.expect("skipped").missing, []);
    assert_eq!(laptop.replacement("family").await, None);
    sleep(OUTAGE).await;
    assert_eq!(phone.standing("home").await, None);
}

const YEAR_MS: i64 = 365 * 24 * 60 * 60 * 1_000;

/// As [`family`], with the clock of the laptop, which is wrong for it alone.
async fn family_with_clock() -> ([Device; 3], TokioClock) {
    let jun = Device::first().await;
    let clock = TokioClock::new(jun.client.now());
    let profile = FakeProfile::with_clock(Arc::new(clock.clone()));
    let laptop = Device::start(profile, &jun.hub, &jun.link).await;
    jun.invite(&laptop, "family").await;
    let phone = laptop.pair_profile(jun.new_profile(), DeviceKind::Full);
    let phone = phone.await.expect("paired");
    phone.wait_for_standing("family", Standing::In).await;
    sleep(OUTAGE).await;
    ([jun, laptop, phone], clock)
}

#[rstest]
#[case::reported_under_a_clock_that_was_ahead(YEAR_MS, 0)]
#[case::the_clock_is_behind_afterwards(0, -YEAR_MS)]
#[tokio::test(start_paused = true)]
async fn keys_are_replaced_after_the_clock_went_back(#[case] then_ms: i64, #[case] now_ms: i64) {
    let ([jun, laptop, phone], clock) = family_with_clock().await;
    let topic = name("family");
    clock.set_ahead_ms(then_ms);
    laptop.remove(&phone, STOLEN).await;
    let words = laptop.words_for(&jun, &topic).await;
    sleep(OUTAGE).await;

    clock.set_ahead_ms(now_ms);
    assert_eq!(laptop.words_for(&jun, &topic).await, words);
    let founded = laptop.client.create_private(name("work")).await;
    founded.expect("founded");
    assert_eq!(laptop.line(&name("work")).await, None);
    sleep(OUTAGE).await;
    let hana = laptop.client.author();
    assert_eq!(jun.askers().await, [hana]);
    clock.set_ahead_ms(0);
    let confirmed = jun.client.confirm_key(&topic, hana, &words).await;
    confirmed.expect("confirmed");
    laptop.wait_until_shut_out(&topic).await;
}

#[tokio::test(start_paused = true)]
async fn a_key_from_a_clock_that_was_ahead_counts_as_stolen() {
    let ([_jun, laptop, phone], clock) = family_with_clock().await;
    // The sync stops, so the new key does not add the phone.
    laptop
        .remove(
            &laptop.paired(DeviceKind::Full).await,
            Loss {
                is_wiped: true,
                ..STOLEN
            },
        )
        .await;
    clock.set_ahead_ms(YEAR_MS);
    let founded = laptop.client.create_private(name("work")).await;
    founded.expect("founded");
    clock.set_ahead_ms(0);
    let loss = Loss {
        had_owner_keys: true,
        ..STOLEN
    };
    laptop.remove(&phone, loss).await;
    let line = laptop.line(&name("work")).await.expect("a line");
    assert_eq!(line.cure, Cure::FoundAnew);
}
