//! Mailboxes after a theft.

use kukuri_application::{
    Code,
    client::EntryWrite,
    ports::Clock as _,
    testing::clock::TokioClock,
    views::{Loss, MailboxPause},
};
use kukuri_domain::{
    TopicName, TopicRef,
    mailbox::{PROPOSAL_KEY, read_proposal},
};

use crate::support::*;

#[tokio::test(start_paused = true)]
async fn a_partner_who_is_warned_seals_no_post_for_the_stolen_device() {
    let world = World::default();
    let mut all = world.family().await;
    switch_on(&all, &[ONE]).await;
    let [oma, jun] = &mut all;
    let backup = world.back_up(oma).await;
    // The talk is newer than the backup, so Oma cannot put the stolen laptop out of it.
    let talk = oma.client().talk(jun.author).await.expect("asked");
    let talk = TopicRef::from(&talk.named());
    settle().await;
    jun.client().talk(oma.author).await.expect("accepted");
    settle().await;
    oma.stop().await;
    let before = jun.say_in(talk.clone(), "before the theft").await;
    settle().await;
    assert!(jun.delivery_in(talk.clone(), before).await.is_in_mailbox);

    jun.stop().await;

    let loss = Loss {
        is_wiped: false,
        had_owner_keys: false,
    };
    let restored = world.restore(backup, loss).await;
    settle().await;
    assert_eq!(restored.mailbox().await.pause, Some(MailboxPause::Restored));
    let checklist = restored
        .client()
        .own_devices()
        .await
        .expect("listed")
        .checklist;
    assert!(checklist.lines[0].has_mailbox);
    world.start(jun).await;
    tokio::time::sleep(120 * SECOND).await;

    let after = jun.say_in(talk.clone(), "after the theft").await;
    settle().await;
    let view = jun.client().mailbox(talk.clone()).await.expect("shown");
    assert_eq!(view.pause, Some(MailboxPause::LostDevice));
    assert!(!jun.delivery_in(talk, after).await.is_in_mailbox);
    assert!(oma.finds("before the theft", world.relays.sent()).await);
    assert!(!oma.finds("after the theft", world.relays.sent()).await);
    assert!(!oma.finds("the theft", world.relays.stored(&url(ONE))).await);
    // The family goes on, without the stolen laptop.
    assert_eq!(jun.mailbox().await.pause, None);
}

#[tokio::test(start_paused = true)]
async fn a_recreated_topic_keeps_the_mailbox() {
    let world = World::default();
    let mut all = world.family().await;
    switch_on(&all, &[ONE]).await;
    let [oma, jun] = &mut all;
    oma.client()
        .remake(home(), None, None)
        .await
        .expect("recreated");
    let invite = oma
        .client()
        .invite(home(), true, None)
        .await
        .expect("invited");
    jun.client().accept(&invite.ticket).await.expect("accepted");
    settle().await;
    jun.client().move_topic(home()).await.expect("moved");
    settle().await;

    oma.stop().await;
    jun.say("after the move").await;
    settle().await;
    jun.stop().await;
    world.start(oma).await;
    settle().await;
    assert!(oma.texts().await.contains(&"after the move".to_owned()));
}

#[tokio::test(start_paused = true)]
async fn an_overwritten_notice_reaches_a_member_who_is_away_for_40_days() {
    let world = World::default();
    let mut all = world.family().await;
    switch_on(&all, &[ONE]).await;
    let [mika, ken, oma] = &mut all;
    oma.stop().await;
    mika.client()
        .remake(home(), None, None)
        .await
        .expect("recreated");
    settle().await;
    ken.client().stay(home()).await.expect("dismissed");
    let overwrite = async || {
        let write = EntryWrite::new(".kukuri/replaced".parse().expect("a key"), None);
        ken.client()
            .write_any_entries(home(), vec![write])
            .await
            .expect("written");
        settle().await;
    };
    overwrite().await;
    let set_day = |day: i64, clocks: &[&TokioClock]| {
        for clock in clocks {
            clock.set_ahead_ms(day * DAY_MS);
        }
    };
    set_day(22, &[&world.clock, &mika.clock, &ken.clock]);
    tokio::time::sleep(3_700 * SECOND).await;
    // The repeated notice has stopped him again.
    assert!(
        ken.client()
            .topic(home())
            .await
            .expect("joined")
            .replaced
            .is_some()
    );
    ken.client().stay(home()).await.expect("dismissed");
    overwrite().await;
    mika.stop().await;
    ken.stop().await;

    set_day(40, &[&world.clock, &oma.clock]);
    world.start(oma).await;
    settle().await;
    let refused = oma.client().post(home(), "a secret").await;
    assert_eq!(refused.expect_err("she is warned").code, Code::NotConfirmed);

    // She has not been in sync since, so her move says from when on she may lack messages.
    let left_at = world.clock.now().unix.0 - 39 * DAY_MS as u64;
    set_day(40, &[&mika.clock]);
    world.start(mika).await;
    mika.client()
        .leave("home-old".parse::<TopicName>().expect("a name"))
        .await
        .expect("left");
    let invite = mika
        .client()
        .invite(home(), true, None)
        .await
        .expect("invited");
    oma.client().accept(&invite.ticket).await.expect("accepted");
    settle().await;
    let moved = oma.client().move_topic(home()).await.expect("moved");
    let missing_since = moved.replaces.and_then(|it| it.missing_since);
    assert!(missing_since.expect("a date").0 < left_at);
    oma.say("back again").await;
    let export = oma.profile.exports.run(oma.client(), Some(home().into()));
    let export = export.await.expect("exported");
    let index = export.text("index.html");
    assert!(index.contains("moved to the recreated topic"), "{index}");
    let among_messages = export
        .all_text()
        .matches("<aside>Earlier messages from")
        .count();
    assert_eq!(among_messages, 1);
}

#[tokio::test(start_paused = true)]
async fn the_owner_proposes_her_own_relays_and_not_those_of_the_old_topic() {
    let world = World::default();
    let mut all = world.family().await;
    switch_on(&all, &[ONE]).await;
    let [mika, ken] = &mut all;
    let added = ken.client().add_mailbox_relays(home(), typed(&[TWO])).await;
    added.expect("proposed");
    settle().await;
    mika.client()
        .remake(home(), None, None)
        .await
        .expect("recreated");
    let key = PROPOSAL_KEY.parse().expect("a key");
    let proposal = mika
        .client()
        .entry(home(), key)
        .await
        .expect("read")
        .expect("written")
        .value;
    assert_eq!(
        read_proposal(proposal.expect("a text").as_bytes()),
        [url(ONE)]
    );
}
