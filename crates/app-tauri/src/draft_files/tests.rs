//! The list on a real node.

use std::fs;

use kukuri_application::{ports::Crop, views::PostView};
use kukuri_bridge::{
    AppError,
    draft_files::{DraftFiles, FILES_MAX, FileChoice},
};
use kukuri_domain::{TopicRef, file::MediaKind, limits::PICTURE_BYTES_MAX};
use kukuri_node::Client;
use serde::Serialize;
use tempfile::TempDir;

use crate::app::{App, tests::app};

/// A PNG.
pub const PICTURE: &[u8] = include_bytes!("../../icons/128x128.png");

/// An open profile that has joined [`lobby`].
pub async fn in_lobby(folder: &TempDir) -> (App, Client) {
    let app = app(folder, &[]);
    app.open().await.expect("it opens");
    let client = app.client().await.expect("it is open");
    client.join(lobby()).await.expect("joined");
    (app, client)
}

pub fn lobby() -> TopicRef {
    "lobby".parse().expect("a name")
}

fn choices(numbers: &[u64]) -> Vec<FileChoice> {
    let choices = numbers.iter().map(|&n| FileChoice {
        n,
        alt: Some(format!("number {n}")),
        original: false,
        with_location: false,
        playback: None,
    });
    choices.collect()
}

/// Posts these files of the list without a text.
pub async fn post(app: &App, client: &Client, numbers: &[u64]) -> Result<PostView, AppError> {
    let files = &app.draft_files;
    let choices = choices(numbers);
    files.post(client, lobby(), "", None, choices, None).await
}

fn pasted_count(app: &App) -> usize {
    fs::read_dir(app.draft_files.folder()).map_or(0, Iterator::count)
}

fn assert_no_path(shown: impl Serialize, folder: &TempDir) {
    let json = serde_json::to_string(&shown).expect("JSON");
    let name = folder.path().file_name().expect("a name").to_string_lossy();
    assert!(!json.contains(&*name), "{json}");
}

#[tokio::test(flavor = "multi_thread")]
async fn files_are_posted_by_number_and_the_page_sees_no_path() {
    let folder = tempfile::tempdir().expect("a temporary folder");
    let (app, client) = in_lobby(&folder).await;
    let names = ["heron.png", "notes.txt", "empty", "missing", "home", "late"];
    let paths = names.map(|name| folder.path().join(name));
    for (path, bytes) in paths.iter().zip([PICTURE, b"at six", b""]) {
        fs::write(path, bytes).expect("written");
    }
    let attached = app.draft_files.attach(&client, paths.to_vec(), 5).await;
    assert_no_path(&attached, &folder);
    let refused = attached.refused.iter().map(|file| &file.name);
    assert_eq!(Vec::from_iter(refused), ["empty", "missing", "home"]);
    assert_eq!(attached.left_out, 1);
    let [picture, notes] = &attached.added[..] else {
        panic!("expected two files: {attached:?}");
    };
    assert!(picture.file.preview.is_some() && notes.file.preview.is_none());

    // A failure keeps the numbers, and a post frees them.
    let numbers = [notes.n, picture.n];
    fs::remove_file(&paths[1]).expect("removed");
    let error = post(&app, &client, &numbers).await.expect_err("it is gone");
    assert!(error.message.contains("notes.txt"), "{error:?}");
    assert_no_path(&error, &folder);
    fs::write(&paths[1], "at seven").expect("written");
    let posted = post(&app, &client, &numbers).await.expect("posted");
    let kinds = posted.files.iter().map(|file| file.kind);
    assert_eq!(Vec::from_iter(kinds), [MediaKind::Text, MediaKind::Picture]);
    assert_eq!(posted.files[1].alt, Some(format!("number {}", picture.n)));
    let again = post(&app, &client, &numbers).await.expect_err("freed");
    assert_eq!(again.problem.kind, "draft_file_gone");
    app.close().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_pasted_picture_is_deleted_with_its_number() {
    let folder = tempfile::tempdir().expect("a temporary folder");
    let (app, client) = in_lobby(&folder).await;
    let files = &app.draft_files;
    let paste = async |room| {
        let pasted = files.attach_bytes(&client, PICTURE.to_vec(), room).await;
        pasted.expect("pasted")
    };
    let first = paste(2).await;
    let second = paste(1).await;
    assert_eq!(first.added[0].file.name, "picture.png");
    assert_eq!(paste(0).await.left_out, 1);
    assert_eq!(pasted_count(&app), 2);
    files.detach(first.added[0].n);
    assert_eq!(pasted_count(&app), 1);
    let posted = post(&app, &client, &[second.added[0].n]).await;
    assert_eq!(posted.expect("posted").files[0].width, Some(128));

    let large = vec![0; PICTURE_BYTES_MAX as usize + 1];
    let refused = files.attach_bytes(&client, large, 1).await;
    assert_eq!(refused.expect_err("too large").code, "refused");
    assert_eq!(pasted_count(&app), 0);
    app.close().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn the_next_start_has_the_files_and_posts_them_once() {
    let folder = tempfile::tempdir().expect("a temporary folder");
    let (app, client) = in_lobby(&folder).await;
    let notes = folder.path().join("notes.txt");
    fs::write(&notes, "at six").expect("written");
    let start = || DraftFiles::saved(app.draft_files.folder().to_owned());
    let files = start();
    let chosen = files.attach(&client, vec![notes.clone()], 1).await;
    let pasted = files.attach_bytes(&client, PICTURE.to_vec(), 1).await;
    let numbers = [chosen.added[0].n, pasted.expect("pasted").added[0].n];
    fs::create_dir(files.folder().join("of a killed process")).expect("made");
    drop(files);

    let files = start();
    assert_eq!(pasted_count(&app), 1);
    let post = || files.post(&client, lobby(), "", None, choices(&numbers), None);
    let (first, second) = tokio::join!(post(), post());
    let posts = Vec::from_iter([first, second].into_iter().flatten());
    assert_eq!(Vec::from_iter(posts.iter().map(|it| it.files.len())), [2]);
    assert_eq!(pasted_count(&app), 0);
    assert!(notes.exists());
    assert!(!start().contains(numbers[0]));
    app.close().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn the_list_is_bounded() {
    let folder = tempfile::tempdir().expect("a temporary folder");
    let (app, client) = in_lobby(&folder).await;
    let path = folder.path().join("notes.txt");
    fs::write(&path, "at six").expect("written");
    let attach = |count| {
        app.draft_files
            .attach(&client, vec![path.clone(); count], usize::MAX)
    };
    let attached = attach(FILES_MAX + 3).await;
    assert_eq!((attached.added.len(), attached.left_out), (FILES_MAX, 3));
    let full = attach(1).await;
    assert_eq!(full.refused[0].error.problem.kind, "drafts_full");
    app.draft_files.detach(attached.added[0].n);
    assert!(attach(1).await.added[0].n > attached.added[FILES_MAX - 1].n);
    app.draft_files.make_room();
    assert_eq!(attach(1).await.added.len(), 1);
    app.close().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_photo_is_cropped_by_number_and_the_page_sees_no_path() {
    let folder = tempfile::tempdir().expect("a temporary folder");
    let (app, client) = in_lobby(&folder).await;
    let files = &app.draft_files;
    let [me, notes, missing] =
        ["me.png", "notes.txt", "missing"].map(|name| folder.path().join(name));
    fs::write(&me, PICTURE).expect("written");
    fs::write(&notes, "at six").expect("written");
    for path in [notes, missing] {
        let error = files.add_photo(&client, path.into()).await;
        assert_no_path(error.expect_err("no picture"), &folder);
    }
    let list = fs::read_to_string(files.folder().with_extension("json"));
    assert_eq!(list.expect("saved"), "{}", "neither is kept");

    let mut photos = Vec::new();
    for side in [1.0, 0.5] {
        let chosen = files
            .add_photo(&client, me.clone().into())
            .await
            .expect("added");
        assert!(chosen.preview.starts_with("data:image/"));
        assert_no_path(&chosen, &folder);
        let crop = Crop {
            side,
            ..Crop::MIDDLE
        };
        let set = |topic| files.set_photo(&client, topic, chosen.n, crop);
        set(Some(lobby())).await.expect_err("a public topic");
        set(None).await.expect("set");
        set(None).await.expect_err("its number is free");
        photos.push(client.photos().await.expect("listed").people[0].photo.file);
    }
    assert_ne!(photos[0], photos[1]);
    app.close().await;
}
