//! Mailboxes after a theft.

use kukuri_application::views::{Loss, MailboxPause};
use kukuri_domain::TopicRef;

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
