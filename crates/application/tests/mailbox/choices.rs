//! Who decides which relays a device contacts.

use kukuri_application::{
    Code, client::EntryWrite, ports::RelayError, testing::nostr_relays::Conduct, views::MailboxView,
};
use kukuri_domain::{
    EntryValue, TopicName,
    mailbox::{PROPOSAL_KEY, RelayUrl},
};

use crate::support::*;

fn urls(view: &MailboxView) -> Vec<RelayUrl> {
    view.relays.iter().map(|relay| relay.url.clone()).collect()
}

async fn propose(by: &Person, relays: &[&str]) {
    let value = EntryValue::new(serde_json::to_vec(relays).expect("JSON")).expect("a value");
    let write = EntryWrite::new(PROPOSAL_KEY.parse().expect("a key"), Some(value));
    by.client()
        .write_any_entries(home(), vec![write])
        .await
        .expect("written");
    settle().await;
}

#[tokio::test(start_paused = true)]
async fn no_relay_is_contacted_before_the_users_yes_or_after_a_no() {
    let world = World::default();
    let [mika, mut jun] = world.family().await;
    assert_eq!(
        jun.client().topic(home()).await.expect("joined").mailbox,
        None
    );
    propose(&mika, &[ONE, TWO]).await;
    let view = jun.client().topic(home()).await.expect("joined").mailbox;
    let proposal = view.expect("a mailbox").proposal.expect("a question");
    assert_eq!(
        (proposal.by.pubkey, proposal.relays),
        (mika.author, vec![url(ONE), url(TWO)])
    );

    for _ in 0..2 {
        let view = jun
            .client()
            .answer_mailbox(home(), false, Vec::new())
            .await
            .expect("declined");
        assert!(view.proposal.is_none() && view.declined.is_some() && !view.is_on());
    }
    jun.stop().await;
    world.start(&mut jun).await;
    jun.say("hello").await;
    jun.client().sync(None, 1_000).await.expect("synced");
    settle().await;
    assert_eq!(world.relays.dials(), 0);

    let view = jun
        .client()
        .answer_mailbox(home(), true, Vec::new())
        .await
        .expect("accepted");
    assert_eq!(urls(&view), [url(ONE), url(TWO)]);
    settle().await;
    assert_eq!(world.relays.connections(), 2);
}

#[tokio::test(start_paused = true)]
async fn a_new_proposal_only_adds_and_a_yes_counts_for_what_was_shown() {
    let world = World::default();
    let all @ [mika, jun] = &world.family().await;
    switch_on(all, &[ONE]).await;
    propose(mika, &[TWO]).await;
    assert_eq!(urls(&jun.mailbox().await), [url(ONE)]);
    let stale = jun
        .client()
        .answer_mailbox(home(), true, typed(&["wss://three.example"]));
    assert_eq!(stale.await.expect_err("not proposed").code, Code::Refused);
    let view = jun
        .client()
        .answer_mailbox(home(), true, typed(&[TWO]))
        .await;
    assert_eq!(urls(&view.expect("accepted")), [url(ONE), url(TWO)]);
}

#[tokio::test(start_paused = true)]
async fn the_proposal_of_a_removed_member_asks_nobody() {
    let world = World::default();
    let [mika, taro] = world.family().await;
    propose(&taro, &[ONE]).await;
    assert!(mika.mailbox().await.proposal.is_some());
    mika.client()
        .remove_member(home(), taro.author, None)
        .await
        .expect("removed");
    assert_eq!(mika.mailbox().await, MailboxView::default());
    let answer = mika.client().answer_mailbox(home(), true, Vec::new()).await;
    assert_eq!(answer.expect_err("no proposal").code, Code::NotFound);
}

#[tokio::test(start_paused = true)]
async fn switching_on_takes_the_first_three_suggested_relays_that_pass() {
    let conducts = [
        Conduct::Down,
        Conduct::Honest,
        Conduct::Swallows,
        Conduct::Replays,
        Conduct::Refuses("blocked: pay first"),
        Conduct::Hangs,
        Conduct::Honest,
        Conduct::Honest,
        Conduct::Honest,
    ];
    let world = World {
        suggested: (0..conducts.len())
            .map(|n| url(&format!("r{n}.example")))
            .collect(),
        ..World::default()
    };
    for (relay, conduct) in world.suggested.iter().zip(conducts) {
        world.relays.set(relay, conduct);
    }
    let [mika, jun] = world.family().await;
    let on = mika
        .client()
        .add_mailbox_relays(home(), Vec::new())
        .await
        .expect("on");
    let fit = [1, 6, 7].map(|n| world.suggested[n].clone());
    assert_eq!(urls(&on.mailbox), fit);
    let errors = Vec::from_iter(on.unfit.into_iter().map(|unfit| unfit.error));
    let refused = RelayError::from_refusal("blocked: pay first");
    assert_eq!(
        errors[1..],
        [
            RelayError::NotKept,
            RelayError::NotKept,
            refused,
            RelayError::Silent
        ]
    );
    assert_eq!(world.relays.stored(&world.suggested[8]), []);
    settle().await;
    assert_eq!(
        jun.mailbox().await.proposal.expect("a question").relays,
        fit
    );
    let missing = mika.mailbox().await.missing.expect("it was read");
    assert_eq!(
        Vec::from_iter(missing.iter().map(|it| it.pubkey)),
        [jun.author]
    );
    // Nobody else looks there yet.
    let id = mika.say("hello").await;
    settle().await;
    assert!(!mika.delivery(id).await.is_in_mailbox);

    let dials = world.relays.dials();
    let again = mika
        .client()
        .add_mailbox_relays(home(), Vec::new())
        .await
        .expect("on");
    assert_eq!(
        (urls(&again.mailbox), world.relays.dials()),
        (fit.to_vec(), dials)
    );
}

#[tokio::test(start_paused = true)]
async fn wrong_input_changes_nothing() {
    let world = World::default();
    world.relays.set(&url(TWO), Conduct::Swallows);
    let [mika] = world.family().await;
    let client = mika.client();
    let lobby: TopicName = "lobby".parse().expect("a name");
    client.join(lobby.clone()).await.expect("joined");
    let notes = client.talk(mika.author).await.expect("the notes").name;
    let many = ["a", "b", "c", "d", "e", "f", "g"];
    for (topic, relays, code) in [
        (home(), &[ONE, TWO][..], Code::Refused),
        (home(), &["https://one.example"], Code::Usage),
        (home(), &many, Code::Refused),
        (lobby, &[ONE], Code::NotPrivate),
        (notes, &[ONE], Code::Refused),
    ] {
        let added = client.add_mailbox_relays(topic, typed(relays)).await;
        assert_eq!(added.expect_err("refused").code, code, "{relays:?}");
    }
    let dropped = client.drop_mailbox_relays(home(), typed(&[ONE])).await;
    assert_eq!(dropped.expect_err("not used").code, Code::NotFound);
    assert_eq!(mika.mailbox().await, MailboxView::default());
    assert_eq!(world.relays.connections(), 0);
}

#[tokio::test(start_paused = true)]
async fn switching_off_erases_the_parcels_ends_the_dots_of_others_and_contacts_nobody_again() {
    let world = World::default();
    let [mut mika, mut jun] = world.family_using(&[ONE, TWO]).await;
    world
        .sit(&mut mika, async |mika| mika.say("secret").await)
        .await;
    world
        .sit(&mut mika, async |mika| {
            let view = mika
                .client()
                .drop_mailbox_relays(home(), typed(&[TWO]))
                .await;
            assert!(view.expect("dropped").is_on());
        })
        .await;
    assert!(!jun.finds("secret", world.relays.stored(&url(TWO))).await);
    assert!(jun.finds("secret", world.relays.stored(&url(ONE))).await);

    world
        .sit(&mut mika, async |mika| {
            for _ in 0..2 {
                mika.client()
                    .drop_mailbox_relays(home(), Vec::new())
                    .await
                    .expect("off");
                let view = mika
                    .client()
                    .flush_mailbox(home(), 5_000)
                    .await
                    .expect("flushed");
                let off = MailboxView {
                    is_off: true,
                    ..MailboxView::default()
                };
                assert_eq!(view, off);
            }
        })
        .await;
    assert!(!jun.finds("secret", world.relays.stored(&url(ONE))).await);
    let dials = world.relays.dials();
    world.sit(&mut mika, async |_| {}).await;
    assert_eq!(world.relays.dials(), dials);

    world
        .sit(&mut jun, async |jun| {
            let id = jun.say("hello?").await;
            settle().await;
            assert!(!jun.delivery(id).await.is_in_mailbox);
            assert_eq!(jun.mailbox().await.missing.map(|it| it.len()), Some(1));
        })
        .await;
}

#[tokio::test(start_paused = true)]
async fn a_relay_that_is_down_gets_one_try_to_be_cleared() {
    let world = World::default();
    let [mut mika] = world.family_using(&[ONE]).await;
    world.relays.set(&url(ONE), Conduct::Down);
    world.start(&mut mika).await;
    settle().await;
    let dials = world.relays.dials();
    mika.client()
        .drop_mailbox_relays(home(), Vec::new())
        .await
        .expect("off");
    tokio::time::sleep(600 * SECOND).await;
    assert_eq!(world.relays.dials(), dials + 1);
    assert_eq!(mika.mailbox().await.relays, []);
}
