//! A device that was restored from a backup, and meets nobody.

use kukuri_application::{protocol::membership::SideParcel, views::MailboxPause};

use crate::support::*;

/// Restores a backup of `person`, who does not run, on a device that runs once and stops.
async fn replace_laptop(world: &World, person: &mut Person) -> Person {
    let backup = world.sit(person, async |it| world.back_up(it).await).await;
    let mut restored = world.restore(backup, WIPED).await;
    settle().await;
    restored.stop().await;
    restored
}

async fn remove(admin: &Person, member: &Person) {
    let removed = admin.client().remove_member(home(), member.author, None);
    removed.await.expect("removed");
}

#[tokio::test(start_paused = true)]
async fn a_restored_device_reads_and_writes_once_a_member_has_run() {
    let world = World::default();
    let [mut mika, mut ken, mut oma] = world.family_using(&[ONE]).await;
    let mut spare = replace_laptop(&world, &mut ken).await;
    let early = world.sit(&mut spare, async |it| {
        assert_eq!(it.mailbox().await.pause, Some(MailboxPause::Restored));
        it.say("a new laptop").await
    });
    let early = early.await;
    assert!(!mika.finds("a new laptop", world.relays.sent()).await);

    world
        .sit(&mut mika, async |it| it.say("welcome back").await)
        .await;
    world.start(&mut spare).await;
    pass_minutes(2).await;
    assert_eq!(spare.mailbox().await.pause, None);
    assert_eq!(spare.texts().await, ["a new laptop", "welcome back"]);
    assert!(spare.delivery(early).await.is_in_mailbox);
    spare.stop().await;

    let texts = world.sit(&mut oma, async |it| it.texts().await).await;
    assert_eq!(texts, ["a new laptop", "welcome back"]);
    assert!(!ken.finds("welcome back", world.relays.sent()).await);
}

#[tokio::test(start_paused = true)]
async fn a_call_is_renewed_for_a_member_who_stays_away() {
    let world = World::default();
    let [mut oma, mut ken] = world.family_using(&[ONE]).await;
    let mut spare = replace_laptop(&world, &mut ken).await;
    pass_days(20).await;
    world.sit(&mut spare, async |_| ()).await;
    pass_days(20).await;
    world
        .sit(&mut oma, async |it| it.say("back from the trip").await)
        .await;
    let texts = world.sit(&mut spare, async |it| it.texts().await).await;
    assert_eq!(texts, ["back from the trip"]);
}

#[tokio::test(start_paused = true)]
async fn somebody_who_was_removed_after_the_backup_gets_no_post() {
    let world = World::default();
    let [mut mika, mut ken, mut bob] = world.family_using(&[ONE]).await;
    let backup = world
        .sit(&mut ken, async |it| world.back_up(it).await)
        .await;
    world
        .sit(&mut mika, async |it| remove(it, &bob).await)
        .await;
    let mut spare = world.restore(backup, WIPED).await;
    spare.say("not for Bob").await;
    settle().await;
    spare.stop().await;

    world.sit(&mut bob, async |_| ()).await;
    let pause = world.sit(&mut spare, async |it| it.mailbox().await.pause);
    assert_eq!(pause.await, Some(MailboxPause::Restored));
    world.sit(&mut mika, async |_| pass_minutes(2).await).await;
    world.sit(&mut spare, async |_| pass_minutes(2).await).await;
    let texts = world.sit(&mut mika, async |it| it.texts().await).await;
    assert_eq!(texts, ["not for Bob"]);
    assert!(!bob.finds("not for Bob", world.relays.sent()).await);
}

#[tokio::test(start_paused = true)]
async fn the_call_of_a_removed_member_brings_nobody_in() {
    let world = World::default();
    let [mut mika, mut ken, mut bob] = world.family_using(&[ONE]).await;
    let backup = world
        .sit(&mut bob, async |it| world.back_up(it).await)
        .await;
    world
        .sit(&mut mika, async |it| remove(it, &bob).await)
        .await;
    let mut spare = world.restore(backup, WIPED).await;
    settle().await;
    spare.stop().await;

    // Ken finds the removal and the call in one read.
    world
        .sit(&mut ken, async |it| it.say("without Bob").await)
        .await;
    let opened = spare.open(world.relays.sent()).await;
    assert!(!opened.is_empty(), "it has called");
    assert!(
        opened
            .iter()
            .all(|it| SideParcel::is_marked(&it.sealed_for))
    );
}

#[tokio::test(start_paused = true)]
async fn two_devices_that_call_by_one_key_come_to_rest() {
    let world = World::default();
    let [_, mut ken] = world.family_using(&[ONE]).await;
    let backup = world
        .sit(&mut ken, async |it| world.back_up(it).await)
        .await;
    let first = world.restore(backup.clone(), WIPED).await;
    let second = world.restore(backup, WIPED).await;
    let [first, second] = [&first, &second].map(|it| it.client().peer_id());
    world.hub.set_connected(first, second, false);
    pass_minutes(3).await;
    let sent = world.relays.sent().len();
    pass_minutes(10).await;
    assert_eq!(world.relays.sent().len(), sent);
}
