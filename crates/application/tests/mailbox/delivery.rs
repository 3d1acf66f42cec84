//! What arrives between people who are never online together.

use kukuri_application::{
    client::{EntryQuery, EntryWrite, mailbox::Needs},
    testing::nostr_relays::Conduct,
    views::{Reach, Standing, TopicEvent},
};
use kukuri_domain::{EntryKey, EntryValue, limits::PARCEL_EVENTS_BYTES_MAX};
use tokio::time::{Instant, timeout};

use crate::support::*;

#[tokio::test(start_paused = true)]
async fn a_post_gets_its_dot_arrives_unread_and_is_confirmed() {
    let world = World::default();
    let [mut oma, mut jun, mut mika] = world.family_using(&[ONE, TWO]).await;
    world.start(&mut oma).await;
    settle().await;
    let mut events = oma.client().subscribe(home()).await.expect("subscribed");
    let id = oma.say("good morning").await;
    let announced = async {
        while !matches!(events.next().await, Some(TopicEvent::PostState { id: it, .. }) if it == id)
        {
        }
    };
    timeout(SECOND, announced)
        .await
        .expect("the screen is told");
    let delivery = oma.delivery(id).await;
    assert_eq!(
        (delivery.reach, delivery.is_in_mailbox),
        (Reach::Waiting, true)
    );
    oma.stop().await;

    world
        .sit(&mut jun, async |jun| {
            assert_eq!(jun.texts().await, ["good morning"]);
            let topic = jun.client().topic(home()).await.expect("joined");
            assert_eq!((topic.unread, topic.complete_with), (1, Some(0)));
        })
        .await;
    let confirmed = async |oma: &Person| oma.delivery(id).await.confirmed;
    assert_eq!(world.sit(&mut oma, confirmed).await, Some(1));
    world.sit(&mut mika, async |_| {}).await;
    assert_eq!(world.sit(&mut oma, confirmed).await, Some(2));
}

#[tokio::test(start_paused = true)]
async fn a_mailbox_is_enough_if_it_has_the_post_and_nothing_needs_a_member() {
    let world = World::default();
    let [mut oma, _jun] = world.family_using(&[ONE]).await;
    world.start(&mut oma).await;
    settle().await;
    let view = oma.client().topic(home()).await.expect("joined");
    let deposit = async |text: &str, has_files, requires_receipt| {
        let id = oma.say(text).await;
        let needs = Needs {
            has_files,
            requires_receipt,
        };
        let client = oma.client();
        let found = client
            .wait_for_deposit(&view, || id, needs, 20 * SECOND)
            .await;
        (found.is_in_mailbox, found.is_enough, found.failed.is_some())
    };
    assert_eq!(deposit("text", false, false).await, (true, true, false));
    assert_eq!(deposit("photo", true, false).await, (true, false, false));
    assert_eq!(deposit("urgent", false, true).await, (true, false, false));
    world.relays.set(&url(ONE), Conduct::Refuses("blocked: no"));
    assert_eq!(deposit("refused", false, false).await, (false, false, true));
}

#[tokio::test(start_paused = true)]
async fn entries_edits_and_deletions_arrive_and_a_deleted_post_leaves_the_relay() {
    let world = World::default();
    let [mut oma, mut jun] = world.family_using(&[ONE]).await;
    let key: EntryKey = "wifi".parse().expect("a key");
    let (dinner, code) = world
        .sit(&mut oma, async |oma| {
            let value = EntryValue::new(b"heron".to_vec()).expect("a value");
            let write = EntryWrite::new(key.clone(), Some(value));
            oma.client()
                .write_entries(home(), vec![write])
                .await
                .expect("written");
            (oma.say("dinner").await, oma.say("door code 4711").await)
        })
        .await;
    assert!(jun.finds("4711", world.relays.stored(&url(ONE))).await);
    world.sit(&mut jun, async |_| {}).await;

    world
        .sit(&mut oma, async |oma| {
            oma.client()
                .edit(home(), dinner, "dinner at 7")
                .await
                .expect("edited");
            oma.client().delete(home(), code).await.expect("deleted");
        })
        .await;
    assert!(!jun.finds("4711", world.relays.stored(&url(ONE))).await);
    world
        .sit(&mut jun, async |jun| {
            assert_eq!(jun.texts().await, ["dinner at 7"]);
            let query = EntryQuery {
                topic: home().into(),
                prefix: String::new(),
                after: None,
                limit: 10,
                containing: String::new(),
            };
            let entries = jun.client().entries(query).await.expect("listed").entries;
            // The proposal is not among them.
            assert_eq!(
                Vec::from_iter(entries.iter().map(|entry| &entry.key)),
                [&key]
            );
        })
        .await;
}

#[tokio::test(start_paused = true)]
async fn a_removal_arrives_and_the_removed_member_opens_nothing_more() {
    let world = World::default();
    let [mut mika, mut jun, mut taro] = world.family_using(&[ONE]).await;
    world
        .sit(&mut jun, async |jun| jun.say("before").await)
        .await;
    world
        .sit(&mut mika, async |mika| {
            mika.client()
                .remove_member(home(), taro.author, None)
                .await
                .expect("removed");
            let flushed = mika
                .client()
                .flush_mailbox(home(), 5_000)
                .await
                .expect("flushed");
            assert!(flushed.has_log);
            mika.say("after").await
        })
        .await;
    world
        .sit(&mut jun, async |jun| {
            assert_eq!(
                jun.client()
                    .members(home())
                    .await
                    .expect("listed")
                    .members
                    .len(),
                2
            );
            jun.say("afterwards").await;
            assert_eq!(jun.texts().await, ["before", "after", "afterwards"]);
        })
        .await;

    assert!(taro.finds("before", world.relays.sent()).await);
    assert!(!taro.finds("after", world.relays.sent()).await);
    assert!(!taro.finds("before", world.relays.stored(&url(ONE))).await);
    world
        .sit(&mut taro, async |taro| {
            let topic = taro.client().topic(home()).await.expect("joined");
            assert_eq!(topic.standing, Some(Standing::Out));
            assert!(taro.client().post(home(), "anybody there?").await.is_err());
        })
        .await;
    world
        .sit(&mut mika, async |mika| {
            assert_eq!(mika.texts().await, ["before", "after", "afterwards"]);
            assert!(mika.client().heard(home()).await.expect("read").heard);
            assert_eq!(mika.client().unheard().await, Ok(Vec::new()));
        })
        .await;
}

#[tokio::test(start_paused = true)]
async fn each_removed_person_learns_of_their_own_removal_and_of_no_later_one() {
    let world = World::default();
    let [mut mika, _jun, mut taro, mut lena] = world.family_using(&[ONE]).await;
    world
        .sit(&mut mika, async |mika| {
            for person in [taro.author, lena.author] {
                let removed = mika.client().remove_member(home(), person, None);
                removed.await.expect("removed");
            }
            pass_minutes(2).await;
            // Its own parcels, and those of the removed people, confirm nothing.
            let view = mika.client().heard(home()).await.expect("read");
            assert_eq!((view.heard, view.is_in_mailbox), (false, true));
            let sent = world.relays.sent().len();
            pass_minutes(5).await;
            assert_eq!(world.relays.sent().len(), sent, "nothing is written twice");
        })
        .await;
    for (person, members) in [(&mut taro, 3), (&mut lena, 2)] {
        world
            .sit(person, async |person| {
                let topic = person.client().topic(home()).await.expect("joined");
                assert_eq!(topic.standing, Some(Standing::Out));
                let known = person.client().members(home()).await.expect("listed");
                assert_eq!(known.members.len(), members);
            })
            .await;
    }
}

#[tokio::test(start_paused = true)]
async fn the_dot_of_an_edited_post_is_that_of_its_edit() {
    let world = World::default();
    let [mut oma, mut jun] = world.family_using(&[ONE]).await;
    let id = world.sit(&mut oma, async |oma| oma.say("five").await).await;
    world.sit(&mut jun, async |_| {}).await;
    world
        .sit(&mut oma, async |oma| {
            let marks = async || {
                let delivery = oma.delivery(id).await;
                (delivery.confirmed, delivery.is_in_mailbox)
            };
            assert_eq!(marks().await, (Some(1), true));
            world.relays.set(&url(ONE), Conduct::Down);
            oma.client().edit(home(), id, "three").await.expect("sent");
            settle().await;
            assert_eq!(marks().await, (Some(0), false));
            world.relays.set(&url(ONE), Conduct::Honest);
            pass_minutes(5).await;
            assert_eq!(marks().await, (Some(0), true));
        })
        .await;
}

#[tokio::test(start_paused = true)]
async fn a_full_mailbox_keeps_the_newest_posts_and_only_those_have_a_dot() {
    let world = World::default();
    let [mut oma, mut jun] = world.family_using(&[ONE]).await;
    let with_dot = world
        .sit(&mut oma, async |oma| {
            let mut ids = Vec::new();
            for number in 0..50 {
                ids.push(oma.say(&format!("{number:>10000}")).await);
            }
            ids.push(oma.say(&"x".repeat(PARCEL_EVENTS_BYTES_MAX)).await);
            oma.client()
                .flush_mailbox(home(), 600_000)
                .await
                .expect("flushed");
            let mut with_dot = Vec::new();
            for (number, id) in ids.into_iter().enumerate() {
                if oma.delivery(id).await.is_in_mailbox {
                    with_dot.push(number.to_string());
                }
            }
            with_dot
        })
        .await;
    assert!((28..40).contains(&with_dot.len()), "{with_dot:?}");
    assert_eq!(with_dot.last().map(String::as_str), Some("49"));
    let texts = world.sit(&mut jun, async |jun| jun.texts().await).await;
    assert!(
        with_dot
            .iter()
            .all(|number| texts.iter().any(|text| text.trim() == number))
    );
}

#[tokio::test(start_paused = true)]
async fn sync_uses_the_mailbox_and_has_met_nobody() {
    let world = World::default();
    let [mut oma, mut jun] = world.family_using(&[ONE]).await;
    world.relays.set_round_trip(SECOND / 10);
    world.start(&mut oma).await;
    oma.say("by cron").await;
    let synced = oma
        .client()
        .sync(None, 3_000)
        .await
        .expect("synced")
        .remove(0);
    assert!(!synced.met && !synced.complete);
    assert!(
        synced.mailbox.expect("a mailbox").relays[0]
            .stored_at
            .is_some()
    );
    oma.stop().await;
    let shown = oma.profile.offline().mailbox(home()).await.expect("shown");
    assert!(shown.relays[0].stored_at.is_some());

    world.start(&mut jun).await;
    jun.client().sync(None, 3_000).await.expect("synced");
    assert_eq!(jun.texts().await, ["by cron"]);
}

#[tokio::test(start_paused = true)]
async fn a_sync_of_mailboxes_waits_for_a_member_only_if_none_was_read() {
    let world = World::default();
    let [mut oma, mut jun] = world.family_using(&[ONE]).await;
    world
        .sit(&mut oma, async |oma| oma.say("by cron").await)
        .await;
    for (conduct, is_read, secs) in [
        (Conduct::Down, false, 30..32),
        (Conduct::Honest, true, 2..4),
    ] {
        world.relays.set(&url(ONE), conduct);
        world.start(&mut jun).await;
        let began = Instant::now();
        let synced = jun
            .client()
            .sync_mailboxes(None, 30_000)
            .await
            .expect("synced")
            .remove(0);
        assert!(
            secs.contains(&began.elapsed().as_secs()),
            "{:?}",
            began.elapsed()
        );
        assert_eq!(synced.mailbox.expect("a mailbox").is_read(), is_read);
        assert_eq!(jun.texts().await.len(), usize::from(is_read));
        jun.stop().await;
    }
}

#[tokio::test(start_paused = true)]
async fn each_of_1_100_posts_gets_its_check() {
    let world = World::default();
    let [mut jun, mut oma] = world.family_using(&[ONE]).await;
    let write = async |jun: &Person| {
        for number in 0..1_100 {
            jun.say(&number.to_string()).await;
        }
        jun.client()
            .flush_mailbox(home(), 600_000)
            .await
            .expect("flushed");
    };
    world.sit(&mut jun, write).await;
    world.sit(&mut oma, async |_| {}).await;
    let unconfirmed = world
        .sit(&mut jun, async |jun| {
            jun.client().unconfirmed_messages(home()).await
        })
        .await;
    assert_eq!(unconfirmed.expect("listed").len(), 0);
}

#[tokio::test(start_paused = true)]
async fn a_member_was_last_seen_when_they_last_used_the_mailbox() {
    let world = World::default();
    let [mut oma, mut jun] = world.family_using(&[ONE]).await;
    pass_days(10).await;
    let post = world
        .sit(&mut oma, async |oma| {
            (oma.client().now(), oma.say("hello").await)
        })
        .await;
    pass_days(1).await;
    let presence = world
        .sit(&mut jun, async |jun| jun.client().presence().await)
        .await;
    let seen_at = presence.expect("read").people[0].last_seen.expect("seen");
    assert_eq!(seen_at.secs(), post.0.secs());
}

#[tokio::test(start_paused = true)]
async fn posts_that_a_full_disk_refused_are_taken_when_it_has_room() {
    let world = World::default();
    let [mut oma, mut jun] = world.family_using(&[ONE]).await;
    world
        .sit(&mut oma, async |oma| {
            for number in 0..40 {
                oma.say(&number.to_string()).await;
            }
        })
        .await;
    jun.profile.store().set_room(Some(0));
    world.start(&mut jun).await;
    settle().await;
    assert_eq!(jun.texts().await.len(), 0);
    jun.profile.store().set_room(None);
    settle().await;
    assert_eq!(jun.texts().await.len(), 40);
}
