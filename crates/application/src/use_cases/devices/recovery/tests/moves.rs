//! Tests of recreating a private topic after its owner's device was stolen, and of the members moving to the new topic.

use kukuri_domain::{EntryValue, TopicId, timer::Timer};

use super::{losses::WIPED, *};
use crate::{
    client::{EntryQuery, EntryWrite, FileForm, FindQuery},
    engine::reserved_keys::{NOTICE_KEY, OFFER_KEY},
    ports::PreviewSize,
    testing::files::FakePictures,
    use_cases::devices::tests::FULL,
    views::{EntryView, FileState, MoveState, NotifyLevel, RemadeView},
};

/// Mika owns `family`. The thief runs her laptop, and she a device from its backup.
pub(super) struct Family {
    pub(super) mika: Device,
    pub(super) thief: Device,
    pub(super) ken: Device,
    pub(super) jun: Device,
    pub(super) old: TopicId,
}

impl Device {
    pub(super) async fn put(&self, key: &str, value: Option<&'static str>) {
        let value = value.map(|text| EntryValue::Text(text.into()));
        let write = EntryWrite::new(key.parse().expect("a key"), value);
        let written = self
            .client
            .write_any_entries(name("family"), vec![write])
            .await;
        written.expect("written");
    }

    pub(super) async fn entries(&self) -> Vec<String> {
        let query = EntryQuery {
            topic: name("family").into(),
            prefix: String::new(),
            after: None,
            limit: 100,
            containing: String::new(),
        };
        let entries = self.client.entries(query).await.expect("listed").entries;
        let pair = |entry: &EntryView| {
            format!(
                "{}={}",
                entry.key,
                entry.value.as_deref().unwrap_or_default()
            )
        };
        entries.iter().map(pair).collect()
    }

    async fn id_of(&self, topic: &str) -> Option<TopicId> {
        Some(self.client.topic(name(topic)).await.ok()?.id)
    }

    pub(super) async fn remake(&self) -> RemadeView {
        self.client
            .remake(name("family"), None, None)
            .await
            .expect("made anew")
    }

    /// Accepts an invite of `founder` to her `family`, and returns its words and the topic's name here.
    pub(super) async fn follow(&self, founder: &Self) -> (String, TopicName) {
        let ticket = founder
            .client
            .invite(name("family"), true, None)
            .await
            .expect("invited");
        let topic = self.client.accept(&ticket.ticket).await.expect("accepted");
        sleep(OUTAGE).await;
        (ticket.words, topic.name)
    }

    fn add_picture(&self, path: &str) {
        let bytes = [FakePictures::JPEG, path.as_bytes()].concat();
        self.profile.files().add_user_file(path, bytes);
    }

    pub(super) async fn refusal_to_post(&self) -> Option<Code> {
        Some(
            self.client
                .post(name("family"), "a secret")
                .await
                .err()?
                .code,
        )
    }
}

pub(super) async fn after_theft() -> Family {
    let laptop = Device::first().await;
    let ken = laptop.neighbour().await;
    let jun = laptop.neighbour().await;
    for guest in [&ken, &jun] {
        laptop.invite(guest, "family").await;
    }
    laptop.put("wifi", Some("heron")).await;
    laptop.put("door", Some("1234")).await;
    laptop.add_picture("/house.jpg");
    let photo = laptop
        .client
        .set_photo(Some(name("family").into()), "/house.jpg", None);
    photo.await.expect("set");
    ken.add_picture("/weir.jpg");
    let files = vec![FileForm::new("/weir.jpg")];
    let posted = ken
        .client
        .publish(name("family"), "the weir", None, files)
        .await;
    posted.expect("posted");
    sleep(OUTAGE).await;
    let backup = laptop.back_up().await;
    ken.put("bins", Some("monday")).await;
    laptop.put("wifi", Some("evil")).await;
    laptop.put("door", None).await;
    sleep(OUTAGE).await;
    let mika = laptop.replace_after(&backup, Loss::default()).await;
    sleep(OUTAGE).await;
    Family {
        old: mika.id_of("family").await.expect("joined"),
        mika,
        thief: laptop,
        ken,
        jun,
    }
}

#[tokio::test(start_paused = true)]
async fn the_owner_brings_what_she_had_at_the_report_and_each_member_their_own() {
    let Family {
        mika,
        ken,
        jun,
        old,
        ..
    } = &after_theft().await;
    let remade = mika.remake().await;
    assert_eq!(mika.id_of("family").await, Some(remade.topic_id));
    assert_eq!(mika.id_of("family-old").await, Some(*old));
    let doubtful = Vec::from_iter(remade.doubtful_entries.iter().map(ToString::to_string));
    assert_eq!(doubtful, ["bins", "door", "wifi"]);
    assert_eq!(mika.entries().await, ["door=1234", "wifi=heron"]);
    assert_eq!(mika.remake().await, remade);

    // A member's own values are copied when he moves, unless the new topic has a later write of that key.
    jun.client.stay(name("family")).await.expect("dismissed");
    jun.put("bins", None).await;
    jun.put("door", Some("0000")).await;
    sleep(OUTAGE).await;
    mika.put("door", Some("9876")).await;
    ken.follow(mika).await;
    ken.client.move_topic(name("family")).await.expect("moved");
    assert_eq!(
        ken.entries().await,
        ["bins=monday", "door=9876", "wifi=heron"]
    );
    let photos = ken.client.photos().await.expect("listed").topics;
    assert!(photos.iter().any(|it| it.topic_id == remade.topic_id));

    assert!(mika.line(&name("family-old")).await.is_some());
    jun.follow(mika).await;
    assert_eq!(mika.id_of("family-old").await, None);
    assert_eq!(mika.line(&name("family-old")).await, None);
    assert!(mika.remake().await.is_finished);
    jun.client.move_topic(name("family")).await.expect("moved");
    sleep(OUTAGE).await;
    assert_eq!(mika.entries().await, ["door=9876", "wifi=heron"]);
    assert_eq!(mika.client.unheard().await.expect("listed"), []);
}

#[tokio::test(start_paused = true)]
async fn a_member_moves_on_each_device_with_name_settings_and_earlier_posts() {
    let Family {
        mika, thief, ken, ..
    } = &after_theft().await;
    let phone = ken.paired(DeviceKind::Limited).await;
    let family = || name("family");
    ken.client
        .set_topic_nickname(family(), Some("Home"))
        .await
        .expect("set");
    let chosen = ken
        .client
        .set_topic_preferences(family(), Some(true), Some(NotifyLevel::Mine));
    chosen.await.expect("set");
    let new = mika.remake().await.topic_id;
    let (words, joined_as) = ken.follow(mika).await;
    assert_eq!(joined_as, name("family-2"));
    let offer = ken.client.move_offer(family()).await.expect("offered");
    assert_eq!((offer.topic_id, offer.words), (new, Some(words.clone())));
    assert_eq!(mika.remake().await.joined[0].words, words);

    let moved = ken.client.move_topic(joined_as).await.expect("moved");
    assert_eq!(
        (moved.name, moved.title.as_deref()),
        (family(), Some("Home"))
    );
    assert_eq!(moved.notify, Some(NotifyLevel::Mine));
    let listed = ken.client.topics().await.expect("listed").remove(0);
    assert_eq!((listed.id, listed.posts), (new, 2));
    let last = listed.last_post.expect("the notice");
    assert_eq!(last.earlier_topic_id, Some(offer.old_topic_id));
    let preferences = ken.client.topic_preferences().await.expect("read");
    assert!(
        preferences
            .iter()
            .any(|it| it.topic_id == new && it.is_muted)
    );
    sleep(OUTAGE).await;
    assert_eq!(phone.id_of("family").await, Some(offer.old_topic_id));
    assert_eq!(phone.refusal_to_post().await, Some(Code::NotConfirmed));
    phone.client.move_topic(family()).await.expect("moved");
    for device in [ken, &phone] {
        assert_eq!(device.id_of("family").await, Some(new));
        assert_eq!(device.id_of("family-old").await, None);
    }
    phone.post("family", "only for us").await;
    sleep(OUTAGE).await;
    assert!(
        !thief
            .texts("family")
            .await
            .contains(&"only for us".to_owned())
    );

    let posts = ken
        .client
        .read(ReadQuery::newest(family(), 9))
        .await
        .expect("read")
        .posts;
    let earlier = Vec::from_iter(posts.iter().map(|post| post.earlier_topic_id.is_some()));
    assert_eq!(earlier, [false, true, true]);
    let weir = &posts[2];
    assert_eq!(weir.files[0].availability.state, FileState::Here);
    let gallery = ken.client.posts_with_files(family(), 9, None).await;
    assert_eq!(gallery.expect("listed"), std::slice::from_ref(weir));
    ken.client
        .preview(new, weir.files[0].id, PreviewSize::Small)
        .await
        .expect("shown");
    let query = FindQuery {
        text: "weir".to_owned(),
        topic: None,
        limit: 9,
        before: None,
    };
    let found = ken.client.search(query).await.expect("searched");
    assert_eq!(
        Vec::from_iter(found.iter().map(|it| (it.topic_id, &it.post))),
        [(new, weir)]
    );
    let answer = ken.client.reply(family(), weir.event.id(), "nice").await;
    assert_eq!(answer.expect_err("nobody would get it").code, Code::Refused);
}

#[tokio::test(start_paused = true)]
async fn a_backup_has_the_earlier_files_of_others_because_nobody_serves_them() {
    let Family { mika, jun, .. } = &after_theft().await;
    mika.remake().await;
    jun.follow(mika).await;
    jun.client.move_topic(name("family")).await.expect("moved");
    let restored = jun.replace_after(&jun.back_up().await, WIPED).await;
    let gallery = restored
        .client
        .posts_with_files(name("family"), 9, None)
        .await;
    let weir = &gallery.expect("listed")[0].files[0];
    assert_eq!(weir.availability.state, FileState::Here);
}

#[tokio::test(start_paused = true)]
async fn whoever_has_not_moved_is_stopped_before_writing_although_the_thief_deletes_the_notice() {
    let Family {
        mika, thief, ken, ..
    } = &after_theft().await;
    // His node caches that the topic has no notice.
    assert_eq!(ken.refusal_to_post().await, None);
    mika.remake().await;
    sleep(OUTAGE).await;
    thief
        .client
        .return_as_owner(name("family"))
        .await
        .expect("he has the owner key");
    sleep(OUTAGE).await;
    thief.client.stay(name("family")).await.expect("dismissed");
    thief.put(NOTICE_KEY, None).await;
    sleep(OUTAGE).await;
    let warning = ken
        .client
        .topic(name("family"))
        .await
        .expect("joined")
        .replaced;
    assert_eq!(warning.expect("a warning").new_topic, None);
    assert_eq!(ken.refusal_to_post().await, Some(Code::NotConfirmed));
    let newest = ken.client.read(ReadQuery::newest(name("family"), 1)).await;
    let post = newest.expect("read").posts[0].event.id();
    let reaction = ken.client.react(name("family"), post, "a secret").await;
    assert_eq!(reaction.expect_err("refused").code, Code::NotConfirmed);

    ken.client.stay(name("family")).await.expect("dismissed");
    assert_eq!(ken.refusal_to_post().await, None);
}

#[tokio::test(start_paused = true)]
async fn a_founder_who_could_leave_no_notice_is_not_told_that_all_is_done() {
    let Family {
        mika,
        thief,
        ken,
        jun,
        old,
    } = &after_theft().await;
    let returned = thief.client.return_as_owner(name("family")).await;
    returned.expect("he has the owner key");
    sleep(CATCH_UP_WITHIN).await;
    mika.remake().await;
    ken.follow(mika).await;
    jun.follow(mika).await;
    let remade = mika.remake().await;
    assert!(remade.missing.is_empty() && !remade.is_finished);
    assert_eq!(mika.id_of("family-old").await, Some(*old));
}

#[tokio::test(start_paused = true)]
async fn a_move_to_the_thiefs_topic_is_undone_without_an_invite() {
    let Family {
        mika,
        thief,
        ken,
        old,
        ..
    } = &after_theft().await;
    thief.remake().await;
    let (his_words, his) = ken.follow(thief).await;
    ken.client.move_topic(his.clone()).await.expect("moved");
    sleep(OUTAGE).await;

    let back = ken.client.undo_move(name("family")).await.expect("undone");
    assert_eq!((back.id, back.name), (*old, name("family")));
    sleep(OUTAGE).await;
    assert_eq!(ken.standing("family").await, Some(Standing::In));
    let declined = ken.client.topic(&his).await.expect("joined").replaces;
    assert_eq!(declined.expect("an offer").state, MoveState::Declined);

    let new = mika.remake().await.topic_id;
    let (her_words, hers) = ken.follow(mika).await;
    assert_ne!(her_words, his_words);
    let unclear = ken.client.move_topic(name("family")).await;
    assert_eq!(unclear.expect_err("there are two").code, Code::Ambiguous);
    ken.client.move_topic(hers).await.expect("moved");
    sleep(OUTAGE).await;
    assert_eq!(ken.id_of("family").await, Some(new));
    assert_eq!(ken.id_of("family-old").await, None);
}

#[tokio::test(start_paused = true)]
async fn a_device_only_offers_the_move_that_a_paired_one_has_made() {
    let laptop = Device::first().await;
    let ken = laptop.neighbour().await;
    laptop.invite(&ken, "family").await;
    let desktop = laptop.paired(DeviceKind::Full).await;
    let old = desktop.id_of("family").await;
    let his = laptop.remake().await.topic_id;
    sleep(OUTAGE).await;
    assert_eq!(desktop.id_of("family").await, old);
    let offer = desktop.client.move_offer(name("family")).await;
    assert_eq!(offer.expect("offered").topic_id, his);

    desktop.remove(&laptop, Loss::default()).await;
    sleep(OUTAGE).await;
    let members = ken.client.members(name("family")).await.expect("listed");
    let devices = members.members[0].devices.iter().map(|it| it.peer_id);
    assert_eq!(Vec::from_iter(devices), [desktop.peer()]);
    let hers = desktop.remake().await.topic_id;
    assert_ne!(hers, his);
    assert_eq!(desktop.id_of("family").await, Some(hers));
}

/// Starts a device again with only the shared entries of its moves, as version 0.4.0 stored them.
async fn upgrade(device: Device) -> Device {
    let hub = device.hub.clone();
    let link = device.link.clone();
    let profile = device.stop();
    let forgotten = [("preferences/moves".to_owned(), None)];
    let book = profile.book();
    book.change_records(forgotten.into())
        .await
        .expect("deleted");
    let device = Device::start(profile, &hub, &link).await;
    sleep(OUTAGE).await;
    device
}

#[tokio::test(start_paused = true)]
async fn a_move_of_an_earlier_version_still_counts_even_after_the_old_topic_is_erased() {
    let Family { mika, ken, old, .. } = after_theft().await;
    mika.remake().await;
    ken.follow(&mika).await;
    ken.client.move_topic(name("family")).await.expect("moved");
    let ken = upgrade(ken).await;
    assert!(ken.texts("family").await.contains(&"the weir".to_owned()));

    let erased = ken.client.erase_topic(name("family-old")).await;
    erased.expect("erased");
    let new = ken.client.topic(name("family")).await.expect("joined");
    let replaces = new.replaces.expect("it names the old topic");
    assert_eq!((replaces.topic_id, replaces.state), (old, MoveState::Moved));
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn a_move_of_an_earlier_version_is_not_undone_by_another_device(
    #[values(true, false)] is_upgraded_first: bool,
) {
    let Family { mika, ken, old, .. } = &after_theft().await;
    let mut phone = ken.paired(DeviceKind::Limited).await;
    mika.remake().await;
    ken.follow(mika).await;
    for device in [ken, &phone] {
        let moved = device.client.move_topic(name("family")).await;
        moved.expect("moved");
        sleep(OUTAGE).await;
    }
    if is_upgraded_first {
        phone = upgrade(phone).await;
    }
    ken.client.undo_move(name("family")).await.expect("undone");
    sleep(OUTAGE).await;
    if !is_upgraded_first {
        phone = upgrade(phone).await;
    }
    assert!(phone.texts("family").await.contains(&"the weir".to_owned()));
    let back = phone.client.undo_move(name("family")).await;
    assert_eq!(back.expect("undone").id, *old);
}

#[tokio::test(start_paused = true)]
async fn a_member_who_has_agreed_moves_when_the_offer_arrives() {
    let Family { mika, ken, old, .. } = &after_theft().await;
    let new = mika.remake().await.topic_id;
    sleep(OUTAGE).await;
    let ticket = mika.client.invite(name("family"), true, None).await;
    let ticket = ticket.expect("invited").ticket;
    let preview = ken.client.preview_ticket(&ticket).await.expect("read");
    assert_eq!(preview.replaces.map(|it| it.topic_id), Some(*old));

    ken.set_connected(mika, false);
    let joined = ken.client.accept(&ticket).await.expect("accepted");
    let agreed = ken.client.agree_to_move(joined.name, name("family")).await;
    agreed.expect("recorded");
    sleep(OUTAGE).await;
    assert_eq!(ken.id_of("family").await, Some(*old));
    ken.set_connected(mika, true);
    sleep(CATCH_UP_WITHIN).await;
    assert_eq!(ken.id_of("family").await, Some(new));
}

/// Ken is in Mika's `family` and `club`, and both have been quiet for a while.
///
/// Mika writes the offer by hand, so that nothing else reaches Ken with it.
struct LoneOffer {
    mika: Device,
    ken: Device,
    old: TopicId,
    new: TopicId,
}

impl LoneOffer {
    async fn prepare() -> Self {
        let mika = Device::first().await;
        let ken = mika.neighbour().await;
        for topic in ["family", "club"] {
            mika.invite(&ken, topic).await;
        }
        sleep(OUTAGE).await;
        Self {
            old: ken.id_of("family").await.expect("joined"),
            new: ken.id_of("club").await.expect("joined"),
            mika,
            ken,
        }
    }

    async fn offer(&self) {
        let old = EntryValue::Text(self.old.to_string().into());
        let write = EntryWrite::new(OFFER_KEY.parse().expect("a key"), Some(old));
        let written = self
            .mika
            .client
            .write_any_entries(name("club"), vec![write]);
        written.await.expect("written");
        sleep(OUTAGE).await;
    }

    async fn agree(&self) {
        let agreed = self.ken.client.agree_to_move(name("club"), name("family"));
        agreed.await.expect("recorded");
    }
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn an_agreed_move_is_made_whether_the_offer_comes_first_or_last(
    #[values(true, false)] is_offer_first: bool,
) {
    let lone = LoneOffer::prepare().await;
    if is_offer_first {
        lone.offer().await;
    }
    lone.agree().await;
    sleep(OUTAGE).await;
    if !is_offer_first {
        assert_eq!(lone.ken.id_of("family").await, Some(lone.old));
        lone.offer().await;
    }
    assert_eq!(lone.ken.id_of("family").await, Some(lone.new));
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn an_agreed_move_is_finished_after_a_failure_at_any_write(
    #[values(0, 1, 2, 3, 4, 5)] writes: usize,
) {
    let lone = LoneOffer::prepare().await;
    let ken = &lone.ken;
    let named = ken.client.set_topic_nickname(name("family"), Some("Home"));
    named.await.expect("set");
    lone.agree().await;
    ken.profile.book().set_fault_after(writes, FULL);
    lone.offer().await;
    ken.profile.book().set_fault(None);
    sleep(OUTAGE).await;
    let moved = ken.client.topic(name("family")).await.expect("joined");
    assert_eq!((moved.id, moved.title.as_deref()), (lone.new, Some("Home")));
    assert_eq!(ken.id_of("family-old").await, None);
}

#[tokio::test(start_paused = true)]
async fn an_agreement_does_not_repeat_a_move_that_was_undone() {
    let lone = LoneOffer::prepare().await;
    let ken = &lone.ken;
    lone.offer().await;
    // This write starts a pass of `follow_moves`. The next three requests fall into the pause after it.
    let write = EntryWrite::new(
        "bins".parse().expect("a key"),
        Some(EntryValue::Text("monday".into())),
    );
    let written = ken.client.write_any_entries(name("club"), vec![write]);
    written.await.expect("written");
    sleep(Duration::from_millis(100)).await;
    lone.agree().await;
    ken.client.move_topic(name("family")).await.expect("moved");
    ken.client.undo_move(name("family")).await.expect("undone");
    sleep(OUTAGE).await;
    assert_eq!(ken.id_of("family").await, Some(lone.old));
}

#[tokio::test(start_paused = true)]
async fn only_the_founder_of_the_old_topic_can_offer_a_move() {
    let Family { ken, jun, old, .. } = &after_theft().await;
    let remade = jun.remake().await;
    let offer = EntryValue::Text(old.to_string().into());
    let key = OFFER_KEY.parse().expect("a key");
    let written = jun
        .client
        .write_any_entries(&remade.topic, vec![EntryWrite::new(key, Some(offer))]);
    written.await.expect("written");
    jun.put(NOTICE_KEY, Some("go")).await;
    jun.invite(ken, remade.topic.as_str()).await;
    sleep(OUTAGE).await;
    let refused = ken.client.move_topic(name("family")).await;
    assert_eq!(refused.expect_err("there is no offer").code, Code::NotFound);
    assert_eq!(ken.refusal_to_post().await, None);
}

#[tokio::test(start_paused = true)]
async fn an_offer_names_what_the_move_would_leave_behind() {
    let mika = Device::first().await;
    let jun = mika.neighbour().await;
    mika.invite(&jun, "family").await;
    jun.post("family", "delivered").await;
    sleep(OUTAGE).await;
    mika.remake().await;
    jun.follow(&mika).await;
    // The last member has moved, so the owner has stopped running the old topic.
    jun.client.stay(name("family")).await.expect("dismissed");
    jun.post("family", "stranded").await;
    sleep(OUTAGE).await;
    jun.put("bins", Some("friday")).await;
    let offer = jun
        .client
        .move_offer(name("family"))
        .await
        .expect("offered");
    assert_eq!(offer.unconfirmed, ["stranded"]);
}

#[tokio::test(start_paused = true)]
async fn the_timer_moves_along_but_not_its_posts_and_the_announcement_has_no_end() {
    let Family {
        mika,
        thief,
        ken,
        jun,
        ..
    } = &after_theft().await;
    let week = Timer::WEEK.ms();
    mika.client
        .set_timer(name("family"), week)
        .await
        .expect("set");
    sleep(OUTAGE).await;
    for other in [mika, thief, ken] {
        jun.set_connected(other, false);
    }
    let timed = ken.post("family", "4711").await.event.id();
    mika.remake().await;
    assert_eq!(
        mika.client
            .topic(name("family"))
            .await
            .expect("joined")
            .timer_ms(),
        week
    );
    let old = mika
        .client
        .read(crate::client::ReadQuery::newest(name("family-old"), 9))
        .await
        .expect("read");
    let announcement = old
        .posts
        .iter()
        .find(|post| post.author.pubkey == mika.client.author());
    assert_eq!(announcement.expect("posted").expires_at, None);

    ken.follow(mika).await;
    let unconfirmed = ken
        .client
        .unconfirmed_messages(name("family"))
        .await
        .expect("listed");
    assert_eq!(unconfirmed[0].id, timed);
    let offer = ken
        .client
        .move_offer(name("family"))
        .await
        .expect("offered");
    assert!(offer.messages.iter().all(|message| message.id != timed));
}
