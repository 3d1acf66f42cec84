//! Forwarding posts and their files.

use data_encoding::BASE64;
use kukuri_application::{
    Code,
    client::{FileForm, Playback},
    files::FileSettings,
    testing::files::FakePictures,
    views::PostView,
};
use kukuri_domain::FileId;

use crate::support::*;

/// Forwards from `home` to the lobby.
async fn forward(
    by: &Device,
    post: &PostView,
    file: Option<FileId>,
    [to_public, with_location]: [bool; 2],
) -> Result<PostView, Code> {
    let client = &by.client;
    let id = post.event.id();
    let sent = client.forward(home(), id, lobby(), file, to_public, with_location);
    sent.await.map_err(|failure| failure.code)
}

#[tokio::test(start_paused = true)]
async fn a_copy_is_the_forwarders_own_and_leaves_a_private_topic_only_by_consent() {
    let world = World::default();
    let [ann, ben] = world.family(asked()).await;
    let stranger = world.person(asked(), &[&ben]).await;
    let first = picture(1, KIB);
    let second = picture(2, KIB);
    let described = FileForm {
        alt: Some("a heron".to_owned()),
        ..ann.form("a.jpg", &first)
    };
    let forms = vec![described, ann.form("b.jpg", &second)];
    let post = ann.client.publish(home(), "typo", None, forms).await;
    let post = post.expect("posted");
    let edit = ann.client.edit(home(), post.event.id(), "at the lake");
    edit.await.expect("edited");
    settle().await;

    let unasked = forward(&ben, &post, None, [false; 2]).await;
    assert_eq!(unasked, Err(Code::NotConfirmed));
    let unfetched = forward(&ben, &post, None, [true, false]).await;
    assert_eq!(unfetched, Err(Code::FileNotHere));
    assert_eq!(ben.client.topic(lobby()).await.expect("joined").posts, 0);

    let ids = Vec::from_iter(post.files.iter().map(|file| file.id));
    for id in &ids {
        ben.fetch(home(), *id).await;
    }
    let one = forward(&ben, &post, Some(ids[1]), [true, false]).await;
    let one = one.expect("forwarded");
    assert_eq!((one.text(), one.files.len()), ("", 1));
    assert_eq!(one.files[0].id, ids[1]);
    let copy = forward(&ben, &post, None, [true, false]).await;
    let copy = copy.expect("forwarded");
    assert_eq!(copy.text(), "at the lake");
    assert_eq!(copy.author.pubkey, ben.client.author());
    assert_eq!(copy.event.files(), post.event.files());
    let event = serde_json::to_string(&copy.event).expect("JSON");
    for origin in [ann.client.author().to_string(), post.event.id().to_string()] {
        assert!(!event.contains(&origin), "{event}");
    }

    let deletion = ann.client.delete(home(), post.event.id());
    deletion.await.expect("deleted");
    settle().await;
    let deleted = forward(&ben, &post, None, [true; 2]).await;
    assert_eq!(deleted, Err(Code::NoEvent));
    stranger.fetch(lobby(), ids[0]).await;
}

#[tokio::test(start_paused = true)]
async fn a_video_is_forwarded_with_its_poster_and_length() {
    let world = World::default();
    let [ann] = world.family(asked()).await;
    let video = [&b"\0\0\0\x18ftypmp42\0\0\0\0mp42isom"[..], &bytes(1, KIB)].concat();
    let playback = Playback {
        duration_ms: Some(8_000),
        waveform: None,
        poster: Some(BASE64.encode(&picture(2, KIB))),
    };
    let form = FileForm {
        playback: Some(playback),
        ..ann.form("a.mp4", &video)
    };
    let forms = vec![ann.form("b.jpg", &picture(3, KIB)), form];
    let post = ann.client.publish(home(), "both", None, forms).await;
    let post = post.expect("posted");
    let copy = forward(&ann, &post, Some(id_of(&video)), [true, false]).await;
    let files = copy.expect("forwarded").files;
    let ids = Vec::from_iter(files.iter().map(|file| file.id));
    assert_eq!(ids, [id_of(&video), post.files[2].id]);
    assert_eq!(
        (files[0].poster, files[0].duration_ms),
        (Some(2), Some(8_000))
    );
}

#[tokio::test(start_paused = true)]
async fn a_location_is_forwarded_only_by_consent() {
    let world = World::default();
    let [ann, ben] = world.family(FileSettings::default()).await;
    let located = [&picture(1, KIB)[..], FakePictures::LOCATION].concat();
    let form = FileForm {
        original: true,
        with_location: true,
        ..ann.form("a.jpg", &located)
    };
    let post = ann.client.publish(home(), "", None, vec![form]).await;
    let post = post.expect("posted");
    settle().await;
    let unasked = forward(&ben, &post, None, [true, false]).await;
    assert_eq!(unasked, Err(Code::Refused));
    let copy = forward(&ben, &post, None, [true; 2]).await;
    assert_eq!(copy.expect("forwarded").files[0].id, id_of(&located));
}
