//! Erasing on whole nodes: with wrong clocks, several devices, backups and parcels.

use kukuri_application::{
    client::{EntryWrite, FileForm, ReadQuery},
    views::Loss,
};
use kukuri_domain::{EntryValue, EventId, FileId, TopicName};

use crate::support::*;

const YEAR_MS: i64 = 365 * DAY_MS;

impl Person {
    async fn set_draft(&self, text: &str) {
        let saved = self.client().set_draft(home(), None, text).await;
        saved.expect("saved");
    }

    fn has(&self, file: FileId) -> bool {
        self.profile.files().bytes_of(file).is_some()
    }

    async fn set_timer_to_a_day(&self) {
        let set = self.client().set_timer(home(), DAY_MS.unsigned_abs()).await;
        set.expect("set");
    }

    async fn say_with_file(&self, text: &str) -> (EventId, FileId) {
        let path = format!("/{text}.txt");
        self.profile.files().add_user_file(&path, text.to_owned());
        let post = self
            .client()
            .publish(home(), text, None, vec![FileForm::new(path)])
            .await;
        let post = post.expect("posted");
        settle().await;
        (post.event.id(), post.files[0].id)
    }
}

#[tokio::test(start_paused = true)]
async fn a_late_edit_of_a_paired_device_is_deleted_and_erased_too() {
    let world = World::default();
    let [mut mika, mut jun] = world.family().await;
    let mut phone = world.pair(&mika).await;
    let (id, file) = mika.say_with_file("the code").await;
    phone.stop().await;
    mika.client().delete(home(), id).await.expect("deleted");
    settle().await;
    assert!(!mika.has(file) && jun.has(file));
    mika.stop().await;
    jun.stop().await;
    world.start(&mut phone).await;
    phone
        .client()
        .edit(home(), id, "the code again")
        .await
        .expect("edited");
    world.start(&mut mika).await;
    world.start(&mut jun).await;
    pass_minutes(25).await;
    for device in [&mika, &phone, &jun] {
        assert!(!device.stores("the code") && !device.has(file));
        assert!(device.client().posts(home(), vec![id]).await.expect("read")[0].is_erased);
    }
}

#[tokio::test(start_paused = true)]
async fn a_restored_device_erases_what_was_deleted_since_its_backup() {
    let world = World::default();
    let [mika, mut jun] = world.family().await;
    let id = mika.say("the code").await;
    settle().await;
    let backup = world.back_up(&jun).await;
    jun.stop().await;
    mika.client().delete(home(), id).await.expect("deleted");
    let jun = world.restore(backup, Loss::default()).await;
    assert!(jun.stores("the code"));
    pass_minutes(22).await;
    assert!(!jun.stores("the code"));
}

#[tokio::test(start_paused = true)]
async fn a_draft_stays_on_its_node_and_is_erased_when_it_is_cleared() {
    let world = World::default();
    let [mika] = world.family().await;
    mika.set_draft("before pairing").await;
    let phone = world.pair(&mika).await;
    settle().await;
    assert!(mika.stores("before pairing") && !phone.stores("before pairing"));
    mika.set_draft("after pairing").await;
    settle().await;
    assert!(mika.stores("after pairing") && !phone.stores("after pairing"));
    assert_eq!(phone.client().draft(home(), None).await, Ok(None));
    mika.set_draft("").await;
    assert!(!mika.stores("before pairing") && !mika.stores("after pairing"));
}

#[tokio::test(start_paused = true)]
async fn a_draft_that_an_earlier_release_shared_goes_when_it_has_left_the_sync_set() {
    let world = World::default();
    let [mut mika] = world.family().await;
    let mut phone = world.pair(&mika).await;
    let id = mika.client().topic(home()).await.expect("joined").id;
    let key = format!("topic-draft/{id}").parse().expect("a key");
    let value = EntryValue::new("was shared".into()).expect("a value");
    let writes = vec![EntryWrite::new(key, Some(value))];
    let written = mika
        .client()
        .write_entries(TopicName::of_devices(), writes)
        .await;
    written.expect("written");
    mika.set_draft("still wanted").await;
    settle().await;
    for (days, is_stored) in [(29, true), (2, false)] {
        mika.stop().await;
        phone.stop().await;
        pass_days(days).await;
        world.start(&mut mika).await;
        world.start(&mut phone).await;
        pass_minutes(2).await;
        for device in [&mika, &phone] {
            assert_eq!(device.stores("was shared"), is_stored);
        }
        let draft = mika.client().draft(home(), None).await.expect("read");
        assert_eq!(draft.as_deref(), Some("still wanted"));
    }
}

#[tokio::test(start_paused = true)]
async fn a_merged_note_is_erased_in_the_notes_that_it_came_from_too() {
    let world = World::default();
    let notes: TopicName = "@me".parse().expect("a name");
    let [mut mika] = world.family().await;
    let mut phone = world.pair(&mika).await;
    mika.stop().await;
    phone.stop().await;
    for (device, text) in [(&mut mika, "buy milk"), (&mut phone, "the code")] {
        let write = async |device: &Person| {
            device.client().talk(device.author).await.expect("opened");
            device.say_in(&notes, text).await;
        };
        world.sit(device, write).await;
    }
    world.start(&mut mika).await;
    world.start(&mut phone).await;
    pass_minutes(5).await;
    assert_eq!(mika.texts_in(&notes).await, ["buy milk", "the code"]);
    let newest = mika.client().read(ReadQuery::newest(&notes, 1)).await;
    let id = newest.expect("read").posts[0].event.id();
    mika.client().delete(&notes, id).await.expect("deleted");
    pass_minutes(25).await;
    for device in [&mika, &phone] {
        assert_eq!(device.texts_in(&notes).await, ["buy milk"]);
        assert!(!device.stores("the code"));
    }
}

#[tokio::test(start_paused = true)]
async fn a_wrong_clock_erases_nothing_and_a_right_one_waits_for_a_second() {
    let world = World::default();
    let [mut mika, mut jun] = world.family().await;
    mika.set_timer_to_a_day().await;
    let (_, file) = mika.say_with_file("the code").await;
    for ahead_ms in [YEAR_MS, -YEAR_MS, 0] {
        mika.clock.set_ahead_ms(ahead_ms);
        world
            .hub
            .set_clock_skew_ms(mika.client().peer_id(), ahead_ms);
        pass_minutes(2).await;
        mika.stop().await;
        world.start(&mut mika).await;
        pass_minutes(2).await;
        assert!(
            [&mika, &jun]
                .iter()
                .all(|it| it.stores("the code") && it.has(file))
        );
    }
    assert_eq!(mika.texts().await, ["the code"]);

    mika.stop().await;
    jun.stop().await;
    pass_days(2).await;
    world.start(&mut mika).await;
    pass_minutes(2).await;
    assert!(mika.texts().await.is_empty() && mika.stores("the code") && mika.has(file));
    world.start(&mut jun).await;
    pass_minutes(2).await;
    assert!(
        [&mika, &jun]
            .iter()
            .all(|it| !it.stores("the code") && !it.has(file))
    );
}

#[tokio::test(start_paused = true)]
async fn a_parcel_loses_a_message_that_its_author_has_erased_meanwhile() {
    let world = World::default();
    let [mut mika, mut jun] = world.family_using(&[ONE]).await;
    let write = async |mika: &Person| {
        mika.set_timer_to_a_day().await;
        mika.say("the code").await;
    };
    world.sit(&mut mika, write).await;
    world
        .sit(&mut jun, async |jun| assert!(jun.stores("the code")))
        .await;
    world.sit(&mut mika, async |_| {}).await;
    pass_days(2).await;
    // The relay's date is the second clock, and the parcel does not bring the message back.
    world
        .sit(&mut jun, async |jun| assert!(!jun.stores("the code")))
        .await;

    world.start_without_relays(&mut mika).await;
    world.sit(&mut jun, async |_| pass_minutes(2).await).await;
    mika.stop().await;
    assert!(!mika.stores("the code"));
    assert!(jun.finds("the code", world.relays.stored(&url(ONE))).await);
    world.sit(&mut mika, async |_| {}).await;
    assert!(!jun.finds("the code", world.relays.stored(&url(ONE))).await);
}

#[tokio::test(start_paused = true)]
async fn no_backup_has_a_message_with_an_end_or_its_file() {
    let world = World::default();
    let [mut mika] = world.family().await;
    let (_, lasting) = mika.say_with_file("buy milk").await;
    mika.set_timer_to_a_day().await;
    let (_, file) = mika.say_with_file("the code").await;
    mika.profile.switch_on_backups(mika.client()).await;
    pass_minutes(2).await;
    assert_eq!(mika.profile.sealed_file_counts(), (1, 1));
    let backup = world.back_up(&mika).await;
    mika.stop().await;
    let restored = world.restore(backup, Loss::default()).await;
    assert!(restored.stores("buy milk") && restored.has(lasting));
    assert!(!restored.stores("the code") && !restored.has(file));
}
