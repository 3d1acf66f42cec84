//! Tests what an export of topics holds and leaves out, with whole nodes on fake ports.

use data_encoding::BASE64;
use kukuri_domain::{EntryValue, UnixMs, event::Draft};
use serde_json::json;

use super::*;
use crate::{
    catalogue::Language,
    client::{FileForm, Playback},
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
            .write_any_entries(name("lobby"), vec![write])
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
    let progress = offline
        .operations()
        .await
        .expect("listed")
        .remove(0)
        .progress;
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
async fn a_long_month_continues_on_another_page_and_replies_link_to_the_right_one() {
    const SECOND: &str = "2026-11-page-2.html";
    let aya = Device::new(&Hub::new(), "Aya", None).await;
    let lobby = name("lobby");
    let start = aya.client.now().0 - 2_000;
    let mut ids = Vec::new();
    for at in start..start + 1_001 {
        ids.push(
            aya.receive_draft(1, Draft::post(&lobby, "hi", UnixMs(at)))
                .await,
        );
    }
    for parent in [ids[999], ids[1_000]] {
        aya.client.reply(&lobby, parent, "yes").await.expect("sent");
    }
    let export = aya.export("lobby").await;
    for (page, count, other) in [(PAGE, 1_000, SECOND), (SECOND, 3, PAGE)] {
        let page = export.text(page);
        assert_eq!(page.matches("<article").count(), count);
        assert_eq!(page.matches("<h2>").count(), 1);
        assert_eq!(page.matches("</html>").count(), 1);
        assert!(page.contains(other) && export.text("index.html").contains(other));
    }
    for (page, id) in [(PAGE, ids[999]), (SECOND, ids[1_000])] {
        assert!(
            export
                .text(SECOND)
                .contains(&format!("href=\"{page}#{id}\""))
        );
        assert!(export.text(page).contains(&format!("id=\"{id}\"")));
    }
}

#[tokio::test(start_paused = true)]
async fn the_first_page_has_the_members_with_their_photos_and_the_pins() {
    let hub = Hub::new();
    let [aya, ken, yui] = three(&hub).await;
    aya.found_family(&[&ken, &yui]).await;
    let family = name(FAMILY);
    let photo = [FakePictures::JPEG, b"Ken"].concat();
    ken.profile.files().add_user_file("/me.jpg", photo.clone());
    ken.client
        .set_photo(None, "/me.jpg", None)
        .await
        .expect("set");
    let pinned = ken.post(FAMILY, "the door code").await;
    let deleted = ken.post(FAMILY, MARK).await;
    ken.post(FAMILY, "small talk").await;
    for id in [pinned, deleted] {
        ken.client.set_pin(&family, id, true).await.expect("pinned");
    }
    ken.client.delete(&family, deleted).await.expect("deleted");
    settle().await;

    for client in [aya.client.clone(), aya.profile.offline()] {
        let export = aya
            .profile
            .exports
            .run(&client, Some(family.clone().into()));
        let export = export.await.expect("exported");
        let index = export.text("index.html");
        for part in [
            "<bdi>Aya</bdi><small>owner",
            "<img src=\"members/02.jpg\" alt=\"\"><bdi>Ken</bdi>",
            ">Y</span><bdi>Yui</bdi>",
            "the door code",
            &format!("{PAGE}#{pinned}"),
        ] {
            assert!(index.contains(part), "{part}: {index}");
        }
        assert_eq!(export.files["members/02.jpg"], photo);
        assert!(!index.contains("small talk") && !export.all_text().contains(MARK));
        let lines = export.lines("messages.jsonl");
        let pins = lines.iter().filter(|line| line["is_pinned"] == true);
        assert_eq!(pins.count(), 1);
    }
    let public = aya.export("lobby").await;
    assert!(!public.all_text().contains("members/"));
}

#[tokio::test(start_paused = true)]
async fn sound_and_video_get_a_player_by_their_bytes() {
    let aya = Device::new(&Hub::new(), "Aya", None).await;
    aya.post_file("voice", b"\0\0\0\x10ftypM4A \0\0\0\0").await;
    aya.post_file("fake.mp4", b"#EXTM3U").await;
    let video = b"\0\0\0\x10ftypmp42\0\0\0\0".to_vec();
    aya.profile.files().add_user_file("/weir.mp4", video);
    let form = FileForm {
        playback: Some(Playback {
            poster: Some(BASE64.encode(FakePictures::JPEG)),
            ..Playback::default()
        }),
        ..FileForm::new("/weir.mp4")
    };
    sleep(Duration::from_secs(1)).await;
    let posted = aya.client.publish(name("lobby"), "", None, vec![form]);
    posted.await.expect("posted");

    let page = aya.export("lobby").await.text(PAGE);
    for (part, count) in [
        (
            "<audio controls preload=\"none\" src=\"files/2026-11/0001-voice.m4a\"",
            1,
        ),
        (
            "<video controls preload=\"none\" src=\"files/2026-11/0003-weir.mp4\"",
            1,
        ),
        (" poster=\"previews/2026-11/0004.jpg\"", 1),
        (" src=", 2),
        ("media-src 'self' file:", 1),
    ] {
        assert_eq!(page.matches(part).count(), count, "{part}: {page}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_repost_keeps_its_photo_also_in_another_topic() {
    let aya = Device::new(&Hub::new(), "Aya", None).await;
    let lobby = name("lobby");
    aya.client.join(name("birds")).await.expect("joined");
    let id = aya
        .post_file("heron.jpg", FakePictures::JPEG)
        .await
        .event
        .id();
    sleep(Duration::from_secs(1)).await;
    for (topic, pictures) in [("lobby", 2), ("birds", 1)] {
        let reposted = aya.client.quote(&lobby, id, "", Some(name(topic).into()));
        reposted.await.expect("sent");
        let export = aya.export(topic).await;
        let repost = export.lines("messages.jsonl").pop().expect("a line");
        let path = repost["quote"]["files"][0]["path"]
            .as_str()
            .expect("a path");
        assert_eq!(export.files[path], FakePictures::JPEG);
        assert_eq!(export.text(PAGE).matches("<img").count(), pictures);
        assert_eq!((export.view.files, export.view.missing_files), (1, 0));
    }
}

#[tokio::test(start_paused = true)]
async fn a_message_loses_only_its_invite_or_key() {
    const REDACTED: &str = "Join with […] by Friday. […] is mine.";
    let aya = Device::new(&Hub::new(), "Aya", None).await;
    let lobby = name("lobby");
    aya.found_family(&[]).await;
    let invite = aya.client.invite(name(FAMILY), true, None).await;
    let ticket = invite.expect("invited").ticket;
    let text = format!(
        "Join with {ticket} by Friday. nsec1{} is mine.",
        MARK.repeat(12)
    );
    let id = aya
        .receive_draft(1, Draft::post(&lobby, &text, aya.client.now()))
        .await;
    sleep(Duration::from_secs(1)).await;
    aya.client.reply(&lobby, id, "ok").await.expect("sent");
    sleep(Duration::from_secs(1)).await;
    aya.client
        .quote(&lobby, id, "see", None)
        .await
        .expect("sent");

    let export = aya.export("lobby").await;
    let lines = export.lines("messages.jsonl");
    assert_eq!(lines[0]["text"], REDACTED);
    assert_eq!(lines[0]["has_secret"], true);
    assert_eq!(lines[1]["reply_to"]["text"], REDACTED);
    assert_eq!(lines[2]["quote"]["text"], REDACTED);
    assert_eq!(export.view.secrets, 1);
    let all = export.all_text();
    assert!(!all.contains(MARK) && !all.contains("kukuri1"), "{all}");
    assert!(export.text(PAGE).contains("was left out of this text"));
}

#[tokio::test(start_paused = true)]
async fn common_harmless_files_keep_their_endings() {
    let aya = Device::new(&Hub::new(), "Aya", None).await;
    let script = b"<?xml version='1.0'?><script xmlns='http://www.w3.org/1999/xhtml'/>";
    let files: [(&str, &[u8], &str); 7] = [
        ("hike.gpx", b"<?xml version='1.0'?><gpx/>", ""),
        ("bills.numbers", b"one", ""),
        ("memo.amr", b"#!AMR\n\0", ""),
        ("00001.MTS", b"two", ""),
        ("heron.CR3", b"three", ""),
        ("trap.gpx", script, ".bin"),
        ("setup.exe", b"four", ".bin"),
    ];
    for (file, bytes, _) in files {
        aya.post_file(file, bytes).await;
    }
    let export = aya.export("lobby").await;
    for (number, (file, bytes, added)) in (1..).zip(files) {
        let path = format!("files/2026-11/{number:04}-{file}{added}");
        assert_eq!(export.text(&path), String::from_utf8_lossy(bytes));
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
    for page in ["index.html", PAGE] {
        assert!(export.text(page).contains("has dropped old ones"), "{page}");
    }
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
    for id in [deleted, file] {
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
    assert_eq!(text.matches(&missing).count(), 7);
    let view = export.view;
    assert_eq!(
        (
            view.messages,
            view.values,
            view.expiring_messages,
            view.secrets
        ),
        (8, 1, 1, 2)
    );
}

#[tokio::test(start_paused = true)]
async fn a_key_in_utf16_is_left_out() {
    let aya = Device::new(&Hub::new(), "Aya", None).await;
    let text = format!("\u{FEFF}nsec1{}\r\n", MARK.repeat(12));
    let bytes = Vec::from_iter(text.encode_utf16().flat_map(u16::to_le_bytes));
    aya.post_file("key.txt", &bytes).await;
    let write = EntryWrite::new(
        "key".parse().expect("a key"),
        Some(EntryValue::Bytes(bytes)),
    );
    aya.client
        .write_any_entries(name("lobby"), vec![write])
        .await
        .expect("written");

    let view = aya.export("lobby").await.view;
    assert_eq!((view.files, view.values, view.secrets), (0, 0, 2));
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
