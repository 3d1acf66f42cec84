//! Tests what an export of topics holds and leaves out, with whole nodes on fake ports.

use kukuri_domain::{EntryValue, UnixMs, event::Draft};
use serde_json::json;

use super::*;
use crate::{
    catalogue::Language,
    client::FileForm,
    ports::{EventLog as _, Origin},
    testing::{export::Exported, files::FakePictures, vault::FakeIdentity},
};

/// A word that no export may have.
const MARK: &str = "xyzzy";

/// The page of the month in which the fake clock starts.
const PAGE: &str = "2026-11.html";

impl Device {
    pub(super) async fn export(&self, topic: &str) -> Exported {
        let export = self
            .profile
            .exports
            .run(&self.client, Some(name(topic).into()));
        export.await.expect("exported")
    }

    async fn post_file(&self, file: &str, bytes: &[u8]) -> PostView {
        self.post_file_in("lobby", file, bytes).await
    }

    async fn post_file_in(&self, topic: &str, file: &str, bytes: &[u8]) -> PostView {
        sleep(Duration::from_secs(1)).await;
        let path = format!("/home/{file}");
        self.profile.files().add_user_file(&path, bytes.to_vec());
        let posted = self
            .client
            .publish(name(topic), "", None, vec![FileForm::new(&path)]);
        posted.await.expect("posted")
    }

    async fn put_value(&self, key: &str, text: &str) {
        let value = EntryValue::Text(text.to_owned().into());
        let write = EntryWrite::new(key.parse().expect("a key"), Some(value));
        self.client
            .write_entries(name("lobby"), vec![write])
            .await
            .expect("written");
    }

    /// Stores a stranger's event in the lobby.
    async fn receive_draft(&self, author: u64, draft: Draft) -> EventId {
        let event = FakeIdentity::from_seed(author)
            .sign_now(draft)
            .expect("signed");
        let id = event.id();
        let events = vec![event.verify().expect("genuine")];
        let lobby = TopicKeys::public(name("lobby")).id;
        self.profile
            .store()
            .commit(lobby, events, Origin::Peer)
            .await
            .expect("stored");
        id
    }
}

#[tokio::test(start_paused = true)]
async fn a_conversation_is_the_same_with_and_without_a_node() {
    let hub = Hub::new();
    let [aya, ken, _] = three(&hub).await;
    aya.found_family(&[&ken]).await;
    let family = name(FAMILY);
    let first = aya.post(FAMILY, MARK).await;
    aya.client
        .edit(&family, first, "at six")
        .await
        .expect("edited");
    aya.client
        .set_nickname(ken.client.author(), Some("Dad"))
        .await
        .expect("named");
    settle().await;
    ken.client
        .reply(&family, first, "fine")
        .await
        .expect("sent");
    ken.client.react(&family, first, "+").await.expect("sent");
    settle().await;

    let export = aya.export(FAMILY).await;
    assert_eq!(export.texts("messages.jsonl"), ["at six", "fine"]);
    let lines = export.lines("messages.jsonl");
    assert_eq!(lines[0]["reactions"][0]["by"][0]["name"], "Dad");
    assert_eq!(lines[1]["reply_to"]["text"], "at six");
    let page = export.text(PAGE);
    for part in [
        FAMILY,
        "Aya",
        "Dad",
        "edited",
        "👍",
        &format!("{PAGE}#{first}"),
    ] {
        assert!(page.contains(part), "{part}: {page}");
    }
    assert!(!export.all_text().contains(MARK));
    let index = export.text("index.html");
    assert!(index.contains("not encrypted") && !index.contains("may be missing"));

    let offline = aya.profile.offline();
    let started = offline.start_export(Some(family.into()), "/out", Some(Language::Japanese));
    let id = started.await.expect("started").id;
    let again = aya
        .profile
        .exports
        .wait_for(&offline, id)
        .await
        .expect("exported");
    assert_eq!(again.lines("messages.jsonl"), lines);
    assert!(again.text(PAGE).contains("編集済み"));
    let progress = offline.operations().await.expect("listed")[0].progress;
    assert_eq!((progress.done, progress.total), (2, 2));
}

#[tokio::test(start_paused = true)]
async fn muting_somebody_changes_nothing_in_an_export() {
    let hub = Hub::new();
    let [aya, ken, _] = three(&hub).await;
    aya.found_family(&[&ken]).await;
    let family = name(FAMILY);
    let hers = aya.post(FAMILY, "stop it").await;
    let his = ken.post_file_in(FAMILY, "threat.txt", b"or else").await;
    let his = his.event.id();
    settle().await;
    let client = &aya.client;
    ken.client.react(&family, hers, "ha").await.expect("sent");
    ken.client.reply(&family, hers, "no").await.expect("sent");
    client.reply(&family, his, "why?").await.expect("sent");
    client.quote(&family, his, "see", None).await.expect("sent");
    client.set_pin(&family, his, true).await.expect("pinned");
    settle().await;
    let before = aya.export(FAMILY).await;
    assert_eq!((before.view.messages, before.view.files), (5, 1));

    client.mute(ken.client.author()).await.expect("muted");
    let after = aya.export(FAMILY).await;
    assert_eq!(after.text("messages.jsonl"), before.text("messages.jsonl"));
    assert_eq!(after.view, before.view);
}

#[tokio::test(start_paused = true)]
async fn batches_lose_nothing_and_months_follow_the_local_time() {
    /// Midnight before 1 November 2026 in Japan.
    const MIDNIGHT: u64 = 1_793_458_800_000;
    let aya = Device::new(&Hub::new(), "Aya", None).await;
    let texts = Vec::from_iter((0..401).map(|n| n.to_string()));
    for (at, text) in (MIDNIGHT - 250..).zip(&texts) {
        aya.receive_draft(1, Draft::post(&name("lobby"), text, UnixMs(at)))
            .await;
    }
    let export = aya.export("lobby").await;
    assert_eq!(export.texts("messages.jsonl"), texts);
    for (page, count, other) in [("2026-10.html", 250, PAGE), (PAGE, 151, "2026-10.html")] {
        let page = export.text(page);
        assert_eq!(page.matches("<article").count(), count);
        assert_eq!(page.matches("</html>").count(), 1);
        assert!(page.contains(other) && export.text("index.html").contains(other));
    }
}

#[tokio::test(start_paused = true)]
async fn an_export_warns_once_the_ceiling_has_dropped_messages() {
    let mut profile = FakeProfile::default();
    profile.topic_bytes_max = Some(10_000);
    let aya = Device::start(profile, &Hub::new(), None).await;
    let lobby = name("lobby");
    aya.client.join(lobby.clone()).await.expect("joined");
    let long_ago = aya.client.now().0 - 86_400_000;
    let draft = |n: u64| Draft::post(&lobby, &"x".repeat(1_000), UnixMs(long_ago + n * 1_000));
    aya.receive_draft(1, draft(0)).await;
    assert_eq!(aya.export("lobby").await.view.incomplete_topics, 0);

    for n in 1..20 {
        aya.receive_draft(1, draft(n)).await;
    }
    settle().await;
    let export = aya.export("lobby").await;
    assert!(export.view.messages < 20);
    assert_eq!(export.view.incomplete_topics, 1);
    assert!(export.text("index.html").contains("may be missing"));
}

#[tokio::test(start_paused = true)]
async fn nothing_that_is_left_out_shows_in_a_reply_or_a_quote() {
    let aya = Device::new(&Hub::new(), "Aya", None).await;
    let client = &aya.client;
    let lobby = name("lobby");
    aya.found_family(&[]).await;
    let ticket = client
        .invite(name(FAMILY), true, None)
        .await
        .expect("invited")
        .ticket;
    let draft = |text: &str| Draft::post(&lobby, text, client.now());
    let deleted = aya.post("lobby", MARK).await;
    let file = aya.post_file("xyzzy.txt", MARK.as_bytes()).await.event.id();
    let invite = aya
        .receive_draft(1, draft(&format!("{MARK} {ticket}")))
        .await;
    for id in [deleted, file, invite] {
        client.reply(&lobby, id, "a reply").await.expect("sent");
        client
            .quote(&lobby, id, "a quote", None)
            .await
            .expect("sent");
        client.quote(&lobby, id, "", None).await.expect("sent");
    }
    let mut expiring = draft(MARK);
    let end = client.now().secs() + 86_400;
    expiring
        .tags
        .push(vec!["expiration".to_owned(), end.to_string()]);
    let expiring = aya.receive_draft(1, expiring).await;
    client
        .reply(&lobby, expiring, "a reply")
        .await
        .expect("sent");
    for id in [deleted, file] {
        client.delete(&lobby, id).await.expect("deleted");
    }
    aya.put_value(".kukuri/later", MARK).await;
    aya.put_value("key", &format!("nsec1{}", MARK.repeat(12)))
        .await;
    aya.put_value("milk", "2 litres").await;
    aya.post_file("family.invite", ticket.as_bytes()).await;

    let export = aya.export("lobby").await;
    let text = export.all_text();
    assert!(!text.contains(MARK) && !text.contains("kukuri1"), "{text}");
    let missing = json!({ "state": "missing" }).to_string();
    assert_eq!(text.matches(&missing).count(), 10);
    let view = export.view;
    assert_eq!(
        (
            view.messages,
            view.values,
            view.expiring_messages,
            view.secrets
        ),
        (12, 1, 1, 3)
    );
}

#[tokio::test(start_paused = true)]
async fn text_stays_text_and_no_file_is_a_page() {
    const MARKUP: &str = "\"><script>";
    let aya = Device::new(&Hub::new(), MARKUP, None).await;
    let lobby = name("lobby");
    let id = aya.post("lobby", MARKUP).await;
    aya.client.reply(&lobby, id, "&lt;").await.expect("sent");
    aya.client.react(&lobby, id, MARKUP).await.expect("sent");
    aya.client
        .set_topic_nickname(&lobby, Some(MARKUP))
        .await
        .expect("named");
    let files: [(&str, &[u8], &str); 7] = [
        ("a #1%.txt", b"one", "0001-a #1%.txt"),
        ("A #1%.TXT", b"two", "0002-A #1%.TXT"),
        ("..\\nul.txt", b"three", "0003-_nul.txt"),
        ("page.html", b"four", "0004-page.html.bin"),
        ("logo.svg", b"<svg/>", "0005-logo.svg.bin"),
        ("plan.odt", b"<html>five", "0006-plan.odt.bin"),
        ("heron.jpg", FakePictures::JPEG, "0007-heron.jpg"),
    ];
    for (file, bytes, _) in files {
        aya.post_file(file, bytes).await;
    }
    aya.post_file("again.txt", b"one").await;
    let damaged = aya.post_file("damaged.txt", b"six").await;
    aya.profile.files().damage(damaged.files[0].id);

    let export = aya.export("lobby").await;
    for (_, bytes, saved) in files {
        assert_eq!(
            export.text(&format!("files/2026-11/{saved}")),
            String::from_utf8_lossy(bytes)
        );
    }
    assert_eq!((export.view.files, export.view.missing_files), (7, 1));
    let html = export.text(PAGE) + &export.text("index.html");
    assert!(!html.contains("<script"), "{html}");
    for (part, count) in [
        ("&amp;lt;", 1),
        ("0001-a%20%231%25.txt\" download", 2),
        (" src=", 1),
        ("src=\"previews/2026-11/0007.jpg\"", 1),
        ("not on this device: 1", 1),
    ] {
        assert_eq!(html.matches(part).count(), count, "{part}: {html}");
    }
}

#[tokio::test(start_paused = true)]
async fn all_topics_include_left_ones_and_never_that_of_the_devices() {
    let hub = Hub::new();
    let aya = Device::new(&hub, "Aya", None).await;
    let _second = aya.pair(&hub).await;
    aya.client
        .create_private(name("den"))
        .await
        .expect("founded");
    aya.client.join(name("quiet")).await.expect("joined");
    for topic in ["den", "lobby"] {
        aya.post(topic, topic).await;
        aya.client.leave(name(topic)).await.expect("left");
    }
    settle().await;
    let disk = &aya.profile.exports;
    let export = disk.run(&aya.client, None).await.expect("exported");
    assert_eq!(export.view.topics, 3, "{:?}", export.files.keys());
    assert_eq!(export.texts("01-den/messages.jsonl"), ["den"]);
    assert_eq!(export.texts("02-lobby/messages.jsonl"), ["lobby"]);
    assert!(export.text("index.html").contains("03-quiet/index.html"));
    let devices = disk.run(&aya.client, Some(TopicName::of_devices().into()));
    assert_eq!(devices.await.expect_err("refused").code, Code::Refused);
}

#[tokio::test(start_paused = true)]
async fn a_cancelled_export_and_a_full_disk_leave_nothing() {
    let aya = Device::new(&Hub::new(), "Aya", None).await;
    let client = &aya.client;
    let disk = &aya.profile.exports;
    aya.post_file("heron.jpg", FakePictures::JPEG).await;
    let id = client
        .start_export(None, "/out", None)
        .await
        .expect("started")
        .id;
    client.cancel_operation(id).await.expect("cancelled");
    let failure = disk.wait_for(client, id).await.expect_err("cancelled");
    assert_eq!((failure.code, disk.is_empty()), (Code::Interrupted, true));
    for writes in 0.. {
        disk.fill_after(writes);
        match disk.run(client, None).await {
            Ok(export) => return assert_eq!(export.files.len(), 7),
            Err(failure) => assert_eq!((failure.code, disk.is_empty()), (Code::DiskFull, true)),
        }
    }
}
