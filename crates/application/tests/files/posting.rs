//! From a file of the user to a post or an entry.

use kukuri_application::{
    Code,
    client::{FileForm, Playback, ReadQuery},
    engine::Condition,
    ports::{NoPicture, PreviewSize},
    testing::files::FakePictures,
    views::FileState,
};
use kukuri_domain::{EntryKey, EventId, file::MediaKind};

use crate::support::*;

#[tokio::test(start_paused = true)]
async fn a_picture_loses_its_location_and_a_post_hides_its_urls() {
    let world = World::default();
    let ann = world.person(asked(), &[]).await;
    let located = [&picture(1, KIB), FakePictures::LOCATION].concat();
    let heron = FileForm {
        alt: Some("A heron\non the weir".to_owned()),
        ..ann.form("heron.png", &located)
    };
    let files = vec![heron.clone(), ann.form("notes", b"milk")];
    let posted = ann
        .client
        .publish(lobby(), "look", None, files)
        .await
        .expect("posted");

    let read = ann
        .client
        .read(ReadQuery::newest(lobby(), 9))
        .await
        .expect("read");
    assert_eq!(
        (read.posts[0].text(), &read.posts[0].files),
        ("look", &posted.files)
    );
    let [first, second] = &posted.files[..] else {
        panic!("two files")
    };
    assert_eq!(
        (first.name.as_str(), first.kind, first.id),
        ("heron.jpg", MediaKind::Picture, id_of(&picture(1, KIB)))
    );
    assert_eq!(
        (first.alt.as_deref(), first.availability.state),
        (Some("A heron on the weir"), FileState::Here)
    );
    assert_eq!((second.n, second.kind), (2, MediaKind::Text));

    let preview = async |file| {
        ann.client
            .preview(read.topic.id, file, PreviewSize::Small)
            .await
    };
    assert_eq!(
        preview(first.id).await.expect("made"),
        preview(first.id).await.expect("found")
    );
    assert_eq!(
        preview(second.id).await.expect_err("text").code,
        Code::NoPicture
    );
    assert!(
        ann.client
            .copy_for_opening(lobby(), second.id, None)
            .await
            .expect("copied")
            .ends_with("/notes.txt")
    );
    let name = Some("../shopping");
    let copy = ann.client.copy_for_opening(lobby(), second.id, name).await;
    assert_eq!(
        copy.expect("copied"),
        format!("/opened/{}/shopping.txt", second.id)
    );

    let original = FileForm {
        original: true,
        ..heron
    };
    let refused = ann
        .client
        .publish(lobby(), "", None, vec![original.clone()])
        .await;
    assert_eq!(refused.expect_err("it tells the place").code, Code::Refused);
    let allowed = FileForm {
        with_location: true,
        ..original
    };
    let reply = ann
        .client
        .publish(lobby(), " ", Some(posted.event.id()), vec![allowed])
        .await
        .expect("posted");
    assert_eq!(
        (reply.files[0].id, reply.text(), reply.line().as_str()),
        (id_of(&located), "", "A heron on the weir")
    );
    assert_eq!(reply.kinds_without_text(), [reply.files[0].kind]);
    assert!(posted.kinds_without_text().is_empty());

    let page = async |before| {
        ann.client
            .posts_with_files(lobby(), 1, before)
            .await
            .expect("listed")[0]
            .event
            .id()
    };
    assert_eq!(
        [page(None).await, page(Some(reply.event.id())).await],
        [reply.event.id(), posted.event.id()]
    );
}

#[tokio::test(start_paused = true)]
async fn what_is_no_picture_goes_as_a_file_and_is_not_opened() {
    let world = World::default();
    let ann = world.person(asked(), &[]).await;
    let form = ann.form("cat.PNG", b"<svg onload='steal()'/>");
    let inspected = ann
        .client
        .inspect_file(&form.path, true)
        .await
        .expect("inspected");
    assert_eq!(
        (inspected.no_picture, inspected.preview),
        (Some(NoPicture::Format), None)
    );
    let file = ann
        .client
        .publish(lobby(), "", None, vec![form])
        .await
        .expect("posted")
        .files
        .remove(0);
    assert_eq!(file.kind, MediaKind::Other);
    assert_eq!(
        ann.client
            .copy_for_opening(lobby(), file.id, None)
            .await
            .expect_err("markup")
            .code,
        Code::Refused
    );

    let inspected = ann
        .client
        .inspect_file(&ann.form("a.jpg", &picture(1, 9)).path, true)
        .await
        .expect("inspected");
    assert!(
        inspected
            .preview
            .expect("a picture")
            .starts_with("data:image/jpeg;base64,")
    );
}

#[tokio::test(start_paused = true)]
async fn the_node_guards_the_location_in_a_file_of_any_type() {
    let world = World::default();
    let ann = world.person(asked(), &[]).await;
    let located = [&[0, 1, 2][..], FakePictures::LOCATION].concat();
    let form = ann.form("clip", &located);
    let refused = ann
        .client
        .publish(lobby(), "", None, vec![form.clone()])
        .await;
    assert_eq!(refused.expect_err("it tells the place").code, Code::Refused);
    let allowed = FileForm {
        with_location: true,
        ..form
    };
    let posted = ann.client.publish(lobby(), "", None, vec![allowed]).await;
    assert_eq!(posted.expect("posted").files[0].id, id_of(&located));
}

#[tokio::test(start_paused = true)]
async fn a_refused_post_leaves_no_file() {
    let world = World::default();
    let ann = world.person(asked(), &[]).await;
    let good = ann.form("good", b"fine");
    for (files, reply_to, code) in [
        (vec![good.clone(); 11], None, Code::TooLong),
        (
            vec![FileForm {
                alt: Some("x".repeat(1_001)),
                ..good.clone()
            }],
            None,
            Code::TooLong,
        ),
        (
            vec![good.clone(), FileForm::new("/missing")],
            None,
            Code::NotFound,
        ),
        (
            vec![good.clone(), ann.form("empty", b"")],
            None,
            Code::Empty,
        ),
        (vec![good.clone()], Some(EventId([1; 32])), Code::NoEvent),
    ] {
        let refused = ann.client.publish(lobby(), "hi", reply_to, files).await;
        assert_eq!(
            (
                refused.expect_err("refused").code,
                ann.files().stored_bytes()
            ),
            (code, 0)
        );
    }
}

#[tokio::test(start_paused = true)]
async fn a_file_that_changes_while_it_is_attached_is_refused() {
    let world = World::default();
    let ann = world.person(asked(), &[]).await;
    for (name, before, after) in [
        ("grows.log", b"one".to_vec(), b"one two".to_vec()),
        ("shrinks.log", b"one two".to_vec(), b"one".to_vec()),
        ("heron.jpg", picture(1, KIB), picture(1, 9)),
    ] {
        let form = ann.form(name, &before);
        ann.files().rewrite_after_peek(&form.path, after);
        let posted = ann.client.publish(lobby(), "", None, vec![form]).await;
        let refused = posted.expect_err("it changed");
        assert_eq!(
            (refused.code, refused.message),
            (
                Code::Refused,
                format!("{name} changed while it was being read")
            )
        );
        assert_eq!(ann.files().stored_bytes(), 0);
    }
}

#[tokio::test(start_paused = true)]
async fn an_entry_holds_a_file_byte_for_byte() {
    let world = World::default();
    let all = world.crowd(2, asked()).await;
    let ann = &all[0];
    let bob = &all[1];
    let key = EntryKey::new("scan.jpg").expect("a key");
    let content = [&picture(1, MIB), FakePictures::LOCATION].concat();
    let path = ann.form("scan.jpg", &content).path;
    let write = async || {
        ann.client
            .write_file_entry(lobby(), key.clone(), &path, None, Some(Condition::Absent))
            .await
    };
    let written = write().await.expect("written");
    assert_eq!(write().await.expect_err("it is there").code, Code::Conflict);
    let file = written.file.expect("a file");
    assert_eq!((file.id, written.value), (id_of(&content), Some(file.url)));
    settle().await;

    let state = async || {
        let entry = bob
            .client
            .entry(lobby(), key.clone())
            .await
            .expect("read")
            .expect("written");
        entry.file.expect("a file").availability.state
    };
    assert_eq!(state().await, FileState::Absent);
    bob.fetch(lobby(), file.id).await;
    assert_eq!(state().await, FileState::Here);
}

const VIDEO: &[u8] = b"\0\0\0\x18ftypmp42\0\0\0\0mp42isom";

#[tokio::test(start_paused = true)]
async fn a_video_takes_its_length_and_its_poster_along() {
    let world = World::default();
    let ann = world.person(asked(), &[]).await;
    let played = |name: &str, bytes: &[u8]| FileForm {
        playback: Some(Playback {
            duration_ms: Some(61_005),
            waveform: None,
            poster: Some(data_encoding::BASE64.encode(&picture(1, KIB))),
        }),
        ..ann.form(name, bytes)
    };
    let forms = vec![played("dog.mp4", VIDEO), played("notes.mp4", b"milk")];
    let posted = ann.client.publish(lobby(), "", None, forms).await;
    let files = posted.expect("posted").files;
    let facts = files.iter().map(|it| (it.kind, it.duration_ms, it.poster));
    let expected = [
        (MediaKind::Video, Some(61_005), Some(3)),
        (MediaKind::Text, None, None),
        (MediaKind::Picture, None, None),
    ];
    assert_eq!(Vec::from_iter(facts), expected);

    let forms = vec![played("dog.mp4", VIDEO); 9];
    let posted = ann.client.publish(lobby(), "", None, forms).await;
    let files = posted.expect("posted").files;
    let posters = (files[0].poster, files[1].poster);
    assert_eq!((files.len(), posters), (10, (Some(10), None)));
}

#[tokio::test(start_paused = true)]
async fn only_a_video_or_sound_of_a_private_topic_plays() {
    let world = World::default();
    let [ann, _ken] = world.family(asked()).await;
    let cases: [(_, &[u8], _); 5] = [
        (home(), VIDEO, Ok("video/mp4")),
        (home(), b"RIFF\0\0\0\0WAVEfmt ", Ok("audio/wav")),
        (home(), b"RIFF\0\0\0\0AVI LIST", Err(Code::Refused)),
        (home(), b"<svg onload='x'>", Err(Code::Refused)),
        (lobby(), VIDEO, Err(Code::Refused)),
    ];
    for (topic, bytes, expected) in cases {
        let file = ann.post(topic.clone(), bytes).await.files[0].id;
        let found = ann.client.playable_file(topic, file).await;
        let found = found.map(|it| it.mime).map_err(|failure| failure.code);
        assert_eq!(found, expected.map(str::to_owned), "{bytes:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn an_empty_edit_removes_a_caption_but_no_text_without_files() {
    let world = World::default();
    let ann = world.person(asked(), &[]).await;
    let files = vec![ann.form("heron.png", &picture(1, KIB))];
    let photo = ann.client.publish(lobby(), "look", None, files).await;
    let photo = photo.expect("posted").event.id();
    ann.client.edit(lobby(), photo, " ").await.expect("edited");
    let read = ann.client.posts(lobby(), vec![photo]).await.expect("read");
    assert_eq!((read[0].text(), read[0].files.len()), ("", 1));

    let words = ann.client.post(lobby(), "words").await.expect("posted");
    assert!(
        ann.client
            .edit(lobby(), words.event.id(), "")
            .await
            .is_err()
    );
}
