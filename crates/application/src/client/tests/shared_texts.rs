//! Tests of the title and the description that an admin gives a private topic.

use kukuri_domain::{
    EntryValue,
    limits::PAGE_DESCRIPTION_CHARS_MAX,
    shared_text::{DESCRIPTION_KEY, TITLE_KEY},
    timer::Timer,
};

use super::*;

const TITLE: &str = "The Kitamuras";

/// A write such as `kv put` of an older program makes.
fn raw(key: &str, text: &'static str) -> EntryWrite {
    let value = EntryValue::Text(text.into());
    EntryWrite::new(key.parse().expect("a key"), Some(value))
}

impl Device {
    async fn set_title(&self, topic: &str, text: &str) {
        self.client.set_title(name(topic), text).await.expect("set");
        settle().await;
    }

    async fn write_raw(&self, write: EntryWrite) {
        let written = self
            .client
            .write_any_entries(name(FAMILY), vec![write])
            .await;
        written.expect("written");
        settle().await;
    }

    async fn shown_title(&self, topic: &str) -> String {
        self.titles(topic).await.0
    }

    async fn family_description(&self) -> Option<String> {
        self.topic(FAMILY).await.description.map(|it| it.text)
    }
}

#[tokio::test(start_paused = true)]
async fn all_members_see_what_an_admin_sets_unless_they_have_a_nickname() {
    let hub = Hub::new();
    let [aya, ken, _] = three(&hub).await;
    aya.found_family(&[&ken]).await;
    let timed = aya.client.set_timer(name(FAMILY), Timer::DAY.ms()).await;
    timed.expect("set");
    let described = aya
        .client
        .set_description(name(FAMILY), " Sundays\nat six ");
    described.await.expect("set");
    aya.set_title(FAMILY, TITLE).await;
    assert_eq!(aya.client.set_title(name(FAMILY), TITLE).await, Ok(None));

    assert_eq!(ken.titles(FAMILY).await, (TITLE.to_owned(), None));
    let shared = ken.topic(FAMILY).await.shared_title.expect("a title");
    assert_eq!(shared.by.pubkey, aya.client.author());
    let description = ken.family_description().await;
    assert_eq!(description.as_deref(), Some("Sundays\nat six"));
    let query = EntryQuery::first_page(name(FAMILY), "", 10);
    let listed = ken.client.entries(query).await.expect("listed");
    assert!(listed.entries.is_empty(), "{listed:?}");
    let by_title = ken.client.post(name(TITLE), "hi").await;
    assert_eq!(by_title.expect_err("no name").code, Code::NotJoined);

    let named = ken.client.set_topic_nickname(name(FAMILY), Some("Home"));
    named.await.expect("set");
    let expected = ("Home".to_owned(), Some(TITLE.to_owned()));
    assert_eq!(ken.titles(FAMILY).await, expected);
    aya.set_title(FAMILY, "").await;
    assert_eq!(ken.titles(FAMILY).await.1.as_deref(), Some(FAMILY));
}

#[tokio::test(start_paused = true)]
async fn only_a_valid_write_of_an_admin_counts() {
    let hub = Hub::new();
    let [aya, ken, yui] = three(&hub).await;
    aya.found_family(&[&ken, &yui]).await;
    aya.set_title(FAMILY, TITLE).await;
    let refused = ken.client.set_title(name(FAMILY), "Your Bank").await;
    assert_eq!(refused.expect_err("no admin").code, Code::Refused);
    ken.write_raw(raw(TITLE_KEY, "Your Bank")).await;
    yui.write_raw(raw(DESCRIPTION_KEY, "Send money")).await;
    assert_eq!(
        yui.shown_title(FAMILY).await,
        TITLE,
        "Aya has written it again"
    );
    assert_eq!(aya.family_description().await, None);

    let expiring = EntryWrite {
        ttl_ms: Some(Timer::DAY.ms()),
        ..raw(TITLE_KEY, TITLE)
    };
    for write in [raw(TITLE_KEY, "two\nlines"), expiring] {
        aya.write_raw(write).await;
        assert_eq!(yui.shown_title(FAMILY).await, FAMILY);
    }

    let named = aya.client.name_admin(name(FAMILY), ken.client.author());
    named.await.expect("named");
    settle().await;
    ken.set_title(FAMILY, TITLE).await;
    assert_eq!(yui.shown_title(FAMILY).await, TITLE);
    // Removing him for a misuse of the role keeps nothing of his.
    let log = aya.client.topic_log(name(FAMILY)).await.expect("read").log;
    let since = log.last().map(|line| line.id);
    let removed = aya
        .client
        .remove_member(name(FAMILY), ken.client.author(), since);
    removed.await.expect("removed");
    settle().await;
    assert_eq!(yui.shown_title(FAMILY).await, FAMILY);
}

/// Aya's family, in which Ken is an admin and has set both texts.
async fn titled_by_ken(hub: &Hub) -> [Device; 3] {
    let [aya, ken, yui] = three(hub).await;
    aya.found_family(&[&ken, &yui]).await;
    let named = aya.client.name_admin(name(FAMILY), ken.client.author());
    named.await.expect("named");
    settle().await;
    let described = ken.client.set_description(name(FAMILY), "Sundays").await;
    described.expect("set");
    ken.set_title(FAMILY, TITLE).await;
    [aya, ken, yui]
}

#[tokio::test(start_paused = true)]
async fn an_admins_texts_outlast_his_leaving_and_his_removal() {
    let hub = Hub::new();
    let [aya, ken, yui] = titled_by_ken(&hub).await;
    let check_set_by = async |by: &Device| {
        settle().await;
        let view = yui.topic(FAMILY).await;
        let texts = [view.shared_title, view.description];
        let texts = texts.map(|it| it.map(|it| (it.text, it.by.pubkey)));
        let expected = [TITLE, "Sundays"].map(|it| Some((it.to_owned(), by.client.author())));
        assert_eq!(texts, expected);
    };
    ken.client.leave(name(FAMILY)).await.expect("left");
    check_set_by(&ken).await;
    let left = ken.client.left_topics().await.expect("listed").remove(0);
    assert_eq!(left.title.as_deref(), Some(TITLE));
    assert_eq!(left.description.expect("it stays").text, "Sundays");

    aya.remove(&ken).await;
    check_set_by(&aya).await;
}

#[tokio::test(start_paused = true)]
async fn the_texts_of_a_robbed_admin_go_with_his_removal() {
    let hub = Hub::new();
    let [aya, ken, yui] = titled_by_ken(&hub).await;
    let phone = ken.pair(&hub).await;
    ken.connect(&hub, &[&aya, &yui, &phone], false).await;
    let reported = phone
        .client
        .remove_device(ken.client.peer_id(), crate::views::Loss::default())
        .await;
    reported.expect("reported");
    settle().await;
    assert_eq!(yui.shown_title(FAMILY).await, TITLE);

    aya.remove(&ken).await;
    assert_eq!(yui.shown_title(FAMILY).await, FAMILY);
}

#[tokio::test(start_paused = true)]
async fn two_admins_and_a_second_device_repair_a_title_once_each() {
    let hub = Hub::new();
    let [aya, ken, yui] = titled_by_ken(&hub).await;
    let phone = aya.pair(&hub).await;
    // Each of the three meets only Yui, and she overwrites the title more often than one read of its history covers.
    aya.connect(&hub, &[&ken, &phone], false).await;
    ken.connect(&hub, &[&phone], false).await;
    let writes = vec![raw(TITLE_KEY, "Your Bank"); 20];
    let written = yui.client.write_any_entries(name(FAMILY), writes).await;
    written.expect("written");
    settle().await;
    aya.connect(&hub, &[&ken, &phone], true).await;
    for device in [&aya, &ken, &yui, &phone] {
        assert_eq!(device.shown_title(FAMILY).await, TITLE);
    }
    let history = yui.history(TITLE_KEY).await;
    let repairs = history.iter().filter(|it| it.is_repair).count();
    assert!((1..=2).contains(&repairs), "{history:#?}");
}

#[tokio::test(start_paused = true)]
async fn an_admin_who_was_away_does_not_undo_the_title_of_a_new_admin() {
    let hub = Hub::new();
    let [aya, ken, yui] = titled_by_ken(&hub).await;
    ken.connect(&hub, &[&aya, &yui], false).await;
    let named = aya.client.name_admin(name(FAMILY), yui.client.author());
    named.await.expect("named");
    settle().await;
    yui.set_title(FAMILY, "Ours").await;
    ken.connect(&hub, &[&aya, &yui], true).await;
    assert_eq!(ken.shown_title(FAMILY).await, "Ours");
}

#[tokio::test(start_paused = true)]
async fn no_request_writes_a_key_of_kukuri_itself() {
    let aya = Device::new(&Hub::new(), "Aya", None).await;
    aya.found_family(&[]).await;
    aya.set_title(FAMILY, TITLE).await;
    let client = &aya.client;
    for key in [TITLE_KEY, ".kukuri/later"] {
        let writes = vec![raw("milk", "1"), raw(key, "x")];
        let key = writes[1].key.clone();
        let failures = [
            client.write_entries(name(FAMILY), writes).await.err(),
            client.delete_entries(name(FAMILY), &key).await.err(),
            client
                .write_file_entry(name(FAMILY), key, "/a", None, None)
                .await
                .err(),
        ];
        let codes = failures.map(|failure| failure.map(|it| it.code));
        assert_eq!(codes, [Some(Code::Refused); 3]);
    }
    assert_eq!(aya.history("milk").await, []);
    assert_eq!(aya.shown_title(FAMILY).await, TITLE);
}

#[tokio::test(start_paused = true)]
async fn other_kinds_of_topic_and_long_texts_are_refused() {
    let hub = Hub::new();
    let [aya, ken, _] = three(&hub).await;
    aya.found_family(&[]).await;
    aya.talk(&ken).await;
    let long = "a".repeat(PAGE_DESCRIPTION_CHARS_MAX + 1);
    for (topic, text, code) in [
        ("lobby", "Hall", Code::NotPrivate),
        ("@ken", "Us", Code::Refused),
        (FAMILY, long.as_str(), Code::TooLong),
    ] {
        let refused = aya.client.set_description(name(topic), text).await;
        assert_eq!(refused.expect_err("refused").code, code, "{topic}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_title_that_another_topic_has_is_shown_with_the_name() {
    let aya = Device::new(&Hub::new(), "Aya", None).await;
    aya.found_family(&[]).await;
    let founded = aya.client.create_private(name("club")).await;
    founded.expect("founded");
    aya.set_title("club", "Kitamura FAMILY").await;
    assert_eq!(aya.shown_title("club").await, "Kitamura FAMILY (club)");
    assert_eq!(aya.shown_title(FAMILY).await, FAMILY);

    aya.set_title("club", TITLE).await;
    assert_eq!(aya.shown_title("club").await, TITLE);
    aya.set_title(FAMILY, TITLE).await;
    let alone = aya.client.topic(name("club")).await.expect("joined");
    assert_eq!(alone.title.as_deref(), Some("The Kitamuras (club)"));
}

#[tokio::test(start_paused = true)]
async fn a_title_that_a_direct_message_has_is_shown_with_the_name() {
    let hub = Hub::new();
    let [aya, ken, _] = three(&hub).await;
    aya.found_family(&[]).await;
    aya.talk(&ken).await;
    let named = aya.client.set_nickname(ken.client.author(), Some("Papa"));
    named.await.expect("set");
    for title in ["@ken", "Papa"] {
        aya.set_title(FAMILY, title).await;
        let expected = format!("{title} (kitamura family)");
        assert_eq!(aya.shown_title(FAMILY).await, expected);
    }
}

#[tokio::test(start_paused = true)]
async fn a_recreated_topic_keeps_the_owners_own_text_but_not_one_that_she_only_copied() {
    let hub = Hub::new();
    let [aya, ken, _] = three(&hub).await;
    aya.found_family(&[&ken]).await;
    let described = aya.client.set_description(name(FAMILY), "Sundays").await;
    described.expect("set");
    ken.write_raw(raw(TITLE_KEY, "Your Bank")).await;
    let remade = aya.client.remake(name(FAMILY), None, None).await;
    let new = remade.expect("recreated").topic_id;

    let view = aya.topic(FAMILY).await;
    assert_eq!((view.id, view.shared_title), (new, None));
    assert_eq!(aya.family_description().await.as_deref(), Some("Sundays"));
    aya.set_title(FAMILY, TITLE).await;
    let shared = aya.topic(FAMILY).await.shared_title.expect("a title");
    assert_eq!(shared.text, TITLE);
}

#[tokio::test(start_paused = true)]
async fn the_view_of_a_titled_topic_reads_nothing_for_the_description_of_another() {
    let aya = Device::new(&Hub::new(), "Aya", None).await;
    aya.found_family(&[]).await;
    aya.set_title(FAMILY, TITLE).await;
    let founded = aya.client.create_private(name("club")).await;
    founded.expect("founded");
    let count_reads = async || {
        settle().await;
        // The first view fills the caches.
        aya.client.topic(name(FAMILY)).await.expect("joined");
        aya.profile.store().take_reads();
        aya.client.topic(name(FAMILY)).await.expect("joined");
        aya.profile.store().take_reads().len()
    };
    let before = count_reads().await;
    let described = aya.client.set_description(name("club"), "Sundays").await;
    described.expect("set");
    assert_eq!(count_reads().await, before);
}

#[tokio::test(start_paused = true)]
async fn an_invite_names_the_title_and_the_list_says_to_whom_it_was_sent() {
    let hub = Hub::new();
    let [aya, ken, _yui] = three(&hub).await;
    aya.found_family(&[]).await;
    aya.set_title(FAMILY, TITLE).await;
    let invite = aya.client.invite(name(FAMILY), true, None).await;
    let ticket = invite.expect("invited").ticket;
    let preview = ken.client.preview_ticket(&ticket).await.expect("read");
    assert_eq!(preview.title.as_deref(), Some(TITLE));

    let mut alerts = ken.client.alerts().await.expect("a node");
    let invited = aya.client.invite_person(name(FAMILY), ken.client.author());
    invited.await.expect("invited");
    settle().await;
    let request = ken.client.requests().await.expect("read").remove(0);
    assert_eq!(request.invited_to_title.as_deref(), Some(TITLE));
    assert_eq!(heard(&mut alerts).await.0[0].topic, TITLE);
    let invites = aya.client.invites(name(FAMILY)).await.expect("read");
    let to = Vec::from_iter(invites.into_iter().map(|it| it.to.and_then(|to| to.name)));
    assert_eq!(to, [None, Some("Ken".to_owned())]);

    let accepted = ken.client.accept_request(request.id, None).await;
    accepted.expect("accepted");
    settle().await;
    assert_eq!(ken.shown_title(FAMILY).await, TITLE);
}
