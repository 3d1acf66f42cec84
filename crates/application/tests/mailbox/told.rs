//! What had its dot arrives, or somebody is told: after a leave, a long absence, an overflow, and with a copied profile.

use std::sync::Arc;

use kukuri_application::{client::EntryWrite, testing::nostr_relays::Conduct};
use kukuri_domain::{EntryKey, EntryValue, SignedEvent, mailbox::ParcelLabel};
use tokio::time::sleep;

use crate::support::*;

async fn leave(person: &Person) {
    person.client().leave(home()).await.expect("left");
}

#[tokio::test(start_paused = true)]
async fn a_farewell_reaches_members_who_read_on_different_days() {
    let world = World::default();
    let [mut mika, mut oma, mut lena] = world.family_using(&[ONE]).await;
    let say_goodbye = async |lena: &Person| {
        let id = lena.say("goodbye").await;
        settle().await;
        assert!(lena.delivery(id).await.is_in_mailbox);
        let unconfirmed = lena
            .client()
            .unconfirmed_messages(home())
            .await
            .expect("listed");
        assert_eq!((unconfirmed[0].id, unconfirmed[0].lacking.len()), (id, 2));
        leave(lena).await;
    };
    world.sit(&mut lena, say_goodbye).await;
    let dials = world.relays.dials();
    world.sit(&mut lena, async |_| {}).await;
    assert_eq!(world.relays.dials(), dials);

    for reader in [&mut mika, &mut oma] {
        pass_days(3).await;
        let read = async |reader: &Person| {
            assert_eq!(reader.texts().await, ["goodbye"]);
            let left = reader.client().members(home()).await.expect("listed").left;
            assert_eq!(
                Vec::from_iter(left.iter().map(|it| it.pubkey)),
                [lena.author]
            );
        };
        world.sit(reader, read).await;
    }
}

#[tokio::test(start_paused = true)]
async fn erasing_a_topic_that_was_left_takes_its_posts_from_the_relay() {
    let world = World::default();
    let [mika, mut lena] = world.family_using(&[ONE]).await;
    world
        .sit(&mut lena, async |lena| lena.say("goodbye").await)
        .await;
    world.sit(&mut lena, leave).await;
    assert!(mika.finds("goodbye", world.relays.stored(&url(ONE))).await);
    world
        .sit(&mut lena, async |lena| {
            lena.client().erase_topic(home()).await.expect("erased")
        })
        .await;
    assert!(!mika.finds("goodbye", world.relays.stored(&url(ONE))).await);
}

#[tokio::test(start_paused = true)]
async fn a_removed_member_cannot_post_by_leaving() {
    let world = World::default();
    let [mut mika, mut jun, mut taro] = world.family_using(&[ONE]).await;
    let remove = async |mika: &Person| {
        mika.client()
            .remove_member(home(), taro.author, None)
            .await
            .expect("removed")
    };
    world.sit(&mut mika, remove).await;
    let post_and_leave = async |taro: &Person| {
        taro.say("let me back in").await;
        settle().await;
        leave(taro).await;
    };
    // The relay hides the last parcel, which would tell him of his removal.
    let is_last = |parcel: &SignedEvent| ParcelLabel::of(parcel).is_some_and(|it| it.number == 15);
    world
        .relays
        .set(&url(ONE), Conduct::Withholds(Arc::new(is_last)));
    world.sit(&mut taro, post_and_leave).await;
    world.relays.set(&url(ONE), Conduct::Honest);
    assert!(
        jun.finds("let me back in", world.relays.stored(&url(ONE)))
            .await
    );
    for reader in [&mut jun, &mut mika] {
        assert_eq!(
            world.sit(reader, async |reader| reader.texts().await).await,
            [""; 0]
        );
    }
}

#[tokio::test(start_paused = true)]
async fn who_returns_on_day_45_is_told_and_gets_the_post_of_day_10_after_its_authors_next_sitting()
{
    let world = World::default();
    let [mut mika, mut oma] = world.family_using(&[ONE]).await;
    pass_days(10).await;
    world
        .sit(&mut mika, async |mika| mika.say("day 10").await)
        .await;
    pass_days(35).await;
    let offline = oma.profile.offline().mailbox(home()).await.expect("shown");
    assert!(offline.gap.is_some());
    let export = oma.profile.exports.run(&oma.profile.offline(), None).await;
    assert_eq!(export.expect("exported").view.incomplete_topics, 1);
    let gap = world
        .sit(&mut oma, async |oma| {
            assert_eq!(oma.texts().await, [""; 0]);
            oma.mailbox().await.gap.expect("a gap")
        })
        .await;
    assert_eq!((gap.to.0 - gap.from.0) / DAY_MS as u64, 45 - 21);

    world.sit(&mut mika, async |_| {}).await;
    world
        .sit(&mut oma, async |oma| {
            assert_eq!(oma.texts().await, ["day 10"]);
            assert_eq!(oma.mailbox().await.gap, Some(gap));
            let dismissed = oma.client().dismiss_mailbox_warnings(home()).await;
            assert_eq!(dismissed.expect("dismissed").gap, None);
        })
        .await;

    // A sync ends the warning too.
    world.start(&mut mika).await;
    assert!(mika.mailbox().await.gap.is_some());
    world
        .sit(&mut oma, async |_| {
            mika.client().sync(None, 10_000).await.expect("synced")
        })
        .await;
    mika.stop().await;
    assert_eq!(
        mika.profile
            .offline()
            .mailbox(home())
            .await
            .expect("shown")
            .gap,
        None
    );
}

#[tokio::test(start_paused = true)]
async fn a_confirmed_post_leaves_the_mailbox_after_28_days_and_another_after_90_with_a_word() {
    let world = World::default();
    let [mut mika, mut oma] = world.family_using(&[ONE]).await;
    world
        .sit(&mut mika, async |mika| mika.say("confirmed").await)
        .await;
    world.sit(&mut oma, async |_| {}).await;
    world
        .sit(&mut mika, async |mika| mika.say("still open").await)
        .await;
    for (days, is_there, left_out) in [(60, true, 0), (31, false, 1)] {
        pass_days(days).await;
        assert_eq!(
            world
                .sit(&mut mika, async |mika| mika.mailbox().await.left_out)
                .await,
            left_out
        );
        assert_eq!(
            oma.finds("still open", world.relays.stored(&url(ONE)))
                .await,
            is_there
        );
        assert!(!oma.finds("confirmed", world.relays.stored(&url(ONE))).await);
    }
}

#[tokio::test(start_paused = true)]
async fn the_writer_is_told_of_values_without_room_and_they_follow_the_confirmed_ones() {
    let world = World::default();
    let [mut mika, mut oma] = world.family_using(&[ONE]).await;
    let key = |number: usize| format!("big/{number}").parse::<EntryKey>().expect("a key");
    let flush = async |person: &Person| {
        person
            .client()
            .flush_mailbox(home(), 600_000)
            .await
            .expect("flushed")
    };
    let write = async |mika: &Person| {
        for number in 0..17 {
            let value = EntryValue::new(vec![b'x'; 28_000]).expect("a value");
            let write = EntryWrite::new(key(number), Some(value));
            mika.client()
                .write_entries(home(), vec![write])
                .await
                .expect("written");
        }
        flush(mika).await.left_out
    };
    let count = async |oma: &Person| {
        let mut count = 0;
        for number in 0..17 {
            count += usize::from(
                oma.client()
                    .entry(home(), key(number))
                    .await
                    .expect("read")
                    .is_some(),
            );
        }
        count
    };
    assert_eq!(world.sit(&mut mika, write).await, 3);
    assert_eq!(world.sit(&mut oma, count).await, 14);
    assert_eq!(world.sit(&mut mika, flush).await.left_out, 0);
    assert_eq!(world.sit(&mut oma, count).await, 17);
}

#[tokio::test(start_paused = true)]
async fn two_running_copies_of_a_profile_are_told_and_the_posts_of_both_arrive() {
    let world = World::default();
    let [mut old, mut oma] = world.family_using(&[ONE]).await;
    let mut new = world.copy(&old);
    world.start(&mut old).await;
    world.start(&mut new).await;
    settle().await;
    assert!(!old.mailbox().await.runs_twice);
    old.say("from the old laptop").await;
    sleep(SECOND / 10).await;
    new.say("from the new laptop").await;
    sleep(600 * SECOND).await;
    assert!(old.mailbox().await.runs_twice && new.mailbox().await.runs_twice);
    let sent = world.relays.sent().len();
    sleep(3_600 * SECOND).await;
    assert_eq!(world.relays.sent().len(), sent);
    old.stop().await;
    new.stop().await;
    let texts = world.sit(&mut oma, async |oma| oma.texts().await).await;
    assert_eq!(texts, ["from the old laptop", "from the new laptop"]);
}

#[tokio::test(start_paused = true)]
async fn a_newcomer_is_warned_of_a_head_that_does_not_open_only_after_a_day() {
    let world = World::default();
    let [mut mika, _oma] = world.family_using(&[ONE]).await;
    let mut ken = world.new_person();
    world.start(&mut mika).await;
    world.start(&mut ken).await;
    admit(&mika, &ken).await;
    ken.client()
        .answer_mailbox(home(), true, Vec::new())
        .await
        .expect("accepted");
    settle().await;
    assert_eq!(ken.mailbox().await.unaware, []);
    mika.stop().await;
    ken.stop().await;
    pass_days(2).await;
    assert_eq!(
        world
            .sit(&mut ken, async |ken| ken.mailbox().await.unaware.len())
            .await,
        1
    );
}

#[tokio::test(start_paused = true)]
async fn posts_that_a_timer_ends_unconfirmed_are_counted_once_after_the_receipts_were_read() {
    let world = World::default();
    let [mut mika, mut oma] = world.family_using(&[ONE]).await;
    let count = async |mika: &Person| {
        mika.client()
            .topic(home())
            .await
            .expect("joined")
            .expired_unconfirmed
    };
    let begin = async |mika: &Person| {
        mika.client()
            .set_timer(home(), DAY_MS.cast_unsigned())
            .await
            .expect("set");
        mika.say("in time").await;
    };
    world.sit(&mut mika, begin).await;
    world
        .sit(&mut oma, async |oma| oma.client().flush_mailboxes().await)
        .await;
    // Her receipt waits at the relay until after the end.
    pass_days(2).await;
    let write = async |mika: &Person| {
        mika.say("too late").await;
        mika.say("this too").await;
        let regretted = mika.say("regretted").await;
        mika.client()
            .delete(home(), regretted)
            .await
            .expect("deleted");
    };
    world.sit(&mut mika, write).await;
    mika.clock.set_ahead_ms(365 * DAY_MS);
    world.sit(&mut mika, async |_| {}).await;
    mika.clock.set_ahead_ms(0);
    assert_eq!(world.sit(&mut mika, count).await, 0);

    pass_days(2).await;
    world.sit(&mut mika, async |_| {}).await;
    let dismiss = async |mika: &Person| {
        assert_eq!(count(mika).await, 2);
        mika.client()
            .dismiss_timer_notices(home(), None, 2)
            .await
            .expect("dismissed");
    };
    world.sit(&mut mika, dismiss).await;
    assert_eq!(world.sit(&mut mika, count).await, 0);
}

#[tokio::test(start_paused = true)]
async fn the_writer_is_told_of_a_post_and_a_value_that_fit_no_parcel() {
    let world = World::default();
    let [mut mika, mut oma] = world.family_using(&[ONE]).await;
    let write = async |mika: &Person| {
        let client = mika.client();
        mika.say("small").await;
        mika.say(&"x".repeat(31_000)).await;
        let value = EntryValue::new(vec![b'x'; 60_000]).expect("a value");
        let write = EntryWrite::new("large".parse().expect("a key"), Some(value));
        let written = client.write_entries(home(), vec![write]).await;
        written.expect("written");
        let topic = client.topic(home()).await.expect("joined");
        let mailbox = kukuri_application::client::mailbox::recount(client, &topic).await;
        let unconfirmed = client.unconfirmed_messages(home()).await.expect("listed");
        client
            .flush_mailbox(home(), 600_000)
            .await
            .expect("flushed");
        (mailbox.expect("in use").left_out, unconfirmed.len())
    };
    assert_eq!(world.sit(&mut mika, write).await, (2, 2));
    let texts = world.sit(&mut oma, async |oma| oma.texts().await).await;
    assert_eq!(texts, ["small"]);
}
