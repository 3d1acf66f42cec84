//! Tests of a thief who has a private topic's owner key, and writes there after the owner has recreated it.
//!
//! Whatever he writes, the members keep the *notice* that warns them, and nothing of his reaches the new topic.

use std::{collections::BTreeSet, sync::Arc};

use kukuri_domain::EntryValue;

use super::{
    moves::{Family, after_theft},
    *,
};
use crate::{
    client::EntryWrite,
    engine::reserved_keys::NOTICE_KEY,
    testing::clock::TokioClock,
    views::{FileState, PostView, ReplacedView},
};

impl Device {
    /// The thief comes back by the owner key, and ignores the notice.
    pub(super) async fn break_in(&self) {
        let returned = self.client.return_as_owner(name("family")).await;
        returned.expect("he has the owner key");
        sleep(OUTAGE).await;
        self.client.stay(name("family")).await.expect("dismissed");
    }

    async fn warning(&self) -> Option<Box<ReplacedView>> {
        self.client
            .topic(name("family"))
            .await
            .expect("joined")
            .replaced
    }

    async fn posts(&self) -> Vec<PostView> {
        let page = self.client.read(ReadQuery::newest(name("family"), 9)).await;
        page.expect("read").posts
    }

    async fn move_after(&self, owner: &Self) {
        let (_, new) = self.follow(owner).await;
        self.client.move_topic(new).await.expect("moved");
        sleep(OUTAGE).await;
    }
}

#[tokio::test(start_paused = true)]
async fn no_number_of_writes_ends_the_notice() {
    let Family { mika, ken, jun, .. } = &after_theft().await;
    mika.remake().await;
    sleep(OUTAGE).await;
    jun.client.stay(name("family")).await.expect("dismissed");
    let write = EntryWrite::new(
        NOTICE_KEY.parse().expect("a key"),
        Some(EntryValue::Text("no".into())),
    );
    let written = jun
        .client
        .write_any_entries(name("family"), vec![write; 40])
        .await;
    written.expect("written");
    sleep(OUTAGE).await;
    assert_eq!(ken.refusal_to_post().await, Some(Code::NotConfirmed));
    // They are no notices either.
    assert_eq!(jun.warning().await, None);
}

#[tokio::test(start_paused = true)]
async fn the_true_notice_warns_a_member_who_stayed_after_a_false_one() {
    let laptop = Device::first().await;
    let ken = laptop.neighbour().await;
    laptop.invite(&ken, "family").await;
    let backup = laptop.back_up().await;
    laptop.put(NOTICE_KEY, Some("false")).await;
    sleep(OUTAGE).await;
    ken.client.stay(name("family")).await.expect("dismissed");
    assert_eq!(ken.warning().await, None);

    let mika = laptop.replace_after(&backup, Loss::default()).await;
    sleep(OUTAGE).await;
    mika.remake().await;
    sleep(OUTAGE).await;
    assert_eq!(ken.refusal_to_post().await, Some(Code::NotConfirmed));
}

#[tokio::test(start_paused = true)]
async fn no_write_of_a_profile_that_the_thief_let_in_is_copied_later() {
    let laptop = Device::first().await;
    let ken = laptop.neighbour().await;
    let puppet = laptop.neighbour().await;
    laptop.invite(&ken, "family").await;
    let desktop = laptop.paired(DeviceKind::Full).await;
    // He admits his second identity before the theft is reported, so it cannot be told from an honest member.
    laptop.invite(&puppet, "family").await;
    ken.put("bins", Some("monday")).await;
    sleep(OUTAGE).await;
    desktop.remove(&laptop, Loss::default()).await;
    puppet.put("run", Some("evil")).await;
    puppet.put("bins", None).await;
    sleep(OUTAGE).await;

    let remade = desktop.remake().await;
    assert_eq!(
        Vec::from_iter(remade.doubtful_entries.iter().map(ToString::to_string)),
        ["bins", "run"]
    );
    sleep(OUTAGE).await;
    puppet.client.stay(name("family")).await.expect("dismissed");
    puppet.put("later", Some("evil")).await;
    sleep(OUTAGE).await;
    desktop.remake().await;
    assert_eq!(desktop.entries().await, ["bins=monday"]);
}

#[tokio::test(start_paused = true)]
async fn a_members_value_arrives_under_her_name_although_the_thief_overwrote_it() {
    let Family {
        mika, thief, ken, ..
    } = &after_theft().await;
    mika.remake().await;
    sleep(OUTAGE).await;
    thief.break_in().await;
    thief.put("bins", Some("evil")).await;
    sleep(OUTAGE).await;
    assert!(ken.entries().await.contains(&"bins=evil".to_owned()));

    ken.move_after(mika).await;
    let bins = mika
        .client
        .entry(name("family"), "bins".parse().expect("a key"))
        .await;
    let bins = bins.expect("read").expect("it is there");
    assert_eq!(
        (bins.value.as_deref(), bins.author.pubkey),
        (Some("monday"), ken.client.author())
    );
}

#[tokio::test(start_paused = true)]
async fn a_post_in_the_owners_name_after_her_report_is_doubtful() {
    let laptop = Device::first().await;
    let ken = laptop.neighbour().await;
    laptop.invite(&ken, "family").await;
    laptop.post("family", "before").await;
    sleep(OUTAGE).await;
    let mika = laptop
        .replace_after(&laptop.back_up().await, Loss::default())
        .await;
    sleep(OUTAGE).await;
    mika.remake().await;
    sleep(OUTAGE).await;
    laptop.break_in().await;
    laptop.post("family", "send money").await;
    sleep(OUTAGE).await;

    let doubtful = async |reader: &Device| {
        let posts = reader.posts().await;
        assert!(posts.len() >= 2);
        Vec::from_iter(
            posts
                .iter()
                .filter(|post| post.is_doubtful)
                .map(|post| post.text().to_owned()),
        )
    };
    assert_eq!(doubtful(&ken).await, ["send money"]);
    let newest = ken.posts().await[0].event.id();
    let notifications = ken.client.notifications(name("family"), vec![newest]).await;
    assert!(notifications.expect("listed")[0].post.is_doubtful);
    ken.move_after(&mika).await;
    mika.post("family", "in the new topic").await;
    sleep(OUTAGE).await;
    assert_eq!(doubtful(&ken).await, ["send money"]);
}

#[tokio::test(start_paused = true)]
async fn a_move_names_who_lacks_a_message_and_keeps_the_unread_ones() {
    let Family { mika, ken, jun, .. } = &after_theft().await;
    for other in [mika, ken] {
        jun.set_connected(other, false);
    }
    let post = ken.post("family", "dinner at six").await.event.id();
    mika.post("family", "unread").await;
    sleep(OUTAGE).await;
    mika.remake().await;
    let (_, new) = ken.follow(mika).await;
    let offer = ken.client.move_offer(&new).await.expect("offered");
    let lacking = Vec::from_iter(offer.messages[0].lacking.iter().map(|it| it.pubkey));
    assert_eq!(
        (offer.messages[0].id, lacking),
        (post, vec![jun.client.author()])
    );

    sleep(4 * OUTAGE).await;
    let moved = ken.client.move_topic(new).await.expect("moved");
    assert_eq!(moved.replaces.expect("it has moved").missing_since, None);
    // The second unread post is the owner's announcement that the topic was recreated.
    assert_eq!(moved.unread, 2);
    assert_eq!(ken.client.unread().await.expect("counted").posts, 2);
    let newest = ken.posts().await[0].event.id();
    ken.client
        .mark_read(name("family"), newest)
        .await
        .expect("marked");
    assert_eq!(
        ken.client
            .topic(name("family"))
            .await
            .expect("joined")
            .unread,
        0
    );
}

#[tokio::test(start_paused = true)]
async fn whoever_has_accepted_the_new_invite_is_told_to_wait() {
    let Family { mika, ken, .. } = &after_theft().await;
    mika.remake().await;
    sleep(OUTAGE).await;
    assert_eq!(ken.warning().await.expect("a warning").waits_for, None);
    ken.set_connected(mika, false);
    let (_, new) = ken.follow(mika).await;
    assert_eq!(ken.warning().await.expect("a warning").waits_for, Some(new));
}

#[tokio::test(start_paused = true)]
async fn an_export_of_a_recreated_topic_says_when_it_lacks_the_old_one() {
    let Family { mika, ken, old, .. } = &after_theft().await;
    let is_warned = async |topic: &TopicName| {
        let export = ken.profile.exports.run(&ken.client, Some(topic.into()));
        let index = export.await.expect("exported").text("index.html");
        index.contains("This topic was recreated")
    };
    mika.remake().await;
    let (_, new) = ken.follow(mika).await;
    assert!(is_warned(&new).await, "before the move");
    ken.client.move_topic(new).await.expect("moved");
    sleep(OUTAGE).await;
    assert!(!is_warned(&name("family")).await);
    ken.profile.book().erase(*old).await.expect("erased");
    assert!(is_warned(&name("family")).await, "after erasing");
}

#[tokio::test(start_paused = true)]
async fn an_export_has_the_earlier_posts_once_and_warns_of_the_thief() {
    let Family {
        mika, ken, thief, ..
    } = &after_theft().await;
    mika.remake().await;
    sleep(OUTAGE).await;
    thief.break_in().await;
    thief.post("family", "send money").await;
    sleep(OUTAGE).await;
    ken.move_after(mika).await;
    ken.post("family", "moved").await;

    let export = ken
        .profile
        .exports
        .run(&ken.client, None)
        .await
        .expect("exported");
    assert_eq!((export.view.files, export.view.missing_files), (1, 0));
    assert!(!export.all_text().contains("family-old"));
    let messages = export.lines("01-family/messages.jsonl");
    for (text, is_doubtful) in [("the weir", false), ("send money", true), ("moved", false)] {
        let message = messages.iter().find(|it| it["text"] == text).expect(text);
        assert_eq!(message["is_doubtful"], is_doubtful, "{text}");
    }
}

#[tokio::test(start_paused = true)]
async fn undoing_every_invite_destroys_nothing_and_recreate_names_who_is_out() {
    let Family {
        mika,
        thief,
        ken,
        jun,
        ..
    } = &after_theft().await;
    let eve = thief.neighbour().await;
    let key = thief
        .client
        .owner_key(name("family"))
        .await
        .expect("he has it");
    let taken = eve.client.take_owner_key(name("family"), &key).await;
    taken.expect("taken");
    sleep(OUTAGE).await;
    let first = eve
        .client
        .topic_log(name("family"))
        .await
        .expect("read")
        .log[0]
        .id;
    let removed = eve
        .client
        .remove_member(name("family"), mika.client.author(), Some(first));
    removed.await.expect("removed");
    sleep(CATCH_UP_WITHIN).await;
    assert!(!jun.texts("family").await.contains(&"the weir".to_owned()));

    let remade = mika.remake().await;
    let removed = BTreeSet::from_iter(remade.removed.iter().map(|it| it.pubkey));
    assert_eq!(removed, [ken, jun].map(|it| it.client.author()).into());
    jun.move_after(mika).await;
    assert!(!jun.texts("family").await.contains(&"the weir".to_owned()));
    ken.move_after(mika).await;
    for reader in [mika, ken, jun] {
        let posts = reader.posts().await;
        let weir = posts.iter().find(|it| it.text() == "the weir");
        let file = &weir.expect("it is shown").files[0];
        assert_eq!(file.availability.state, FileState::Here);
    }
}

#[tokio::test(start_paused = true)]
async fn an_edit_is_doubtful_whatever_time_it_states() {
    let ken = Device::first().await;
    let clock = TokioClock::new(ken.client.now());
    let profile = FakeProfile::with_clock(Arc::new(clock.clone()));
    let laptop = Device::start(profile, &ken.hub, &ken.link).await;
    ken.client.leave(name("family")).await.expect("left");
    ken.client
        .erase_topic(name("family"))
        .await
        .expect("erased");
    laptop
        .client
        .create_private(name("family"))
        .await
        .expect("founded");
    laptop.invite(&ken, "family").await;
    let post = laptop.post("family", "pay ken").await.event.id();
    let desktop = laptop
        .pair_profile(ken.new_profile(), DeviceKind::Full)
        .await;
    let desktop = desktop.expect("paired");
    sleep(CATCH_UP_WITHIN).await;
    desktop.remove(&laptop, Loss::default()).await;
    desktop.remake().await;
    sleep(OUTAGE).await;
    laptop.break_in().await;
    clock.set_ahead_ms(-10 * 60_000);
    let edited = laptop.client.edit(name("family"), post, "pay eve").await;
    edited.expect("edited");
    sleep(OUTAGE).await;
    let posts = ken
        .client
        .posts(name("family"), vec![post])
        .await
        .expect("read");
    assert_eq!((posts[0].text(), posts[0].is_doubtful), ("pay eve", true));
}

#[tokio::test(start_paused = true)]
async fn removing_a_thiefs_copy_leaves_the_new_topic_alone() {
    let Family {
        mika, thief, ken, ..
    } = &after_theft().await;
    let copy = thief.restore(&thief.back_up().await, None).await;
    let copy = Device::start(copy, &thief.hub, &thief.link).await;
    sleep(OUTAGE).await;
    copy.break_in().await;
    mika.remake().await;
    ken.move_after(mika).await;
    assert!(mika.view_of(&copy).await.is_some());
    assert_eq!(mika.list().await.checklist.unpaired, [copy.peer()]);
    mika.remove(&copy, Loss::default()).await;
    assert_eq!(mika.line(&name("family")).await, None);
}
