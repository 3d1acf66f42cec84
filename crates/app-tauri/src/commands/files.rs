//! What the window may ask about files beyond the requests: attaching, opening and saving.
//!
//! Must never take a path from the page or give it one, in an error neither.

use std::path::{Path, PathBuf};

use kukuri_application::{catalogue::problems::FrontEndProblem, ports::Crop, views::PostView};
use kukuri_bridge::{
    AppError,
    draft_files::{Attached, ChosenPhoto, FileChoice},
    playing,
};
use kukuri_domain::{EventId, FileId, TopicRef, file::safe_name};
use kukuri_node::Client;
use kukuri_window::forms::FilePurpose;
use kukuri_wiring::user_file;
use tauri::{AppHandle, Manager as _, State, WebviewWindow, ipc::Response};
use tauri_plugin_opener::OpenerExt as _;

use super::Answer;
use crate::{app::App, chooser, clipboard};

/// Adds up to `room` files that the user chooses in the system's dialog.
#[tauri::command]
pub async fn attach_chosen(
    app: State<'_, App>,
    window: WebviewWindow,
    title: String,
    room: usize,
) -> Answer<Attached> {
    let last = app.last_chosen.lock().await.clone();
    let near = last.or_else(|| window.path().home_dir().ok());
    let paths = chooser::choose_several(window, title, near).await?;
    if let Some(first) = paths.first() {
        *app.last_chosen.lock().await = Some(first.clone());
    }
    let client = app.client().await?;
    Ok(app.draft_files.attach(&client, paths, room).await)
}

/// Adds up to `room` files of the last drop, once. It adds none if one of them holds a secret.
#[tauri::command]
pub async fn attach_dropped(app: State<'_, App>, room: usize) -> Answer<Attached> {
    let paths = app.dropped.lock().await.take_paths();
    let client = app.client().await?;
    Ok(app.draft_files.attach(&client, paths, room).await)
}

/// Adds the bytes that were pasted into the page. Without any it adds up to `room` copied files of the
/// clipboard, or else its picture.
#[tauri::command]
pub async fn paste_picture(
    app: State<'_, App>,
    handle: AppHandle,
    room: usize,
    bytes: Option<Vec<u8>>,
) -> Answer<Attached> {
    let client = app.client().await?;
    let files = &app.draft_files;
    if let Some(bytes) = bytes {
        return files.attach_bytes(&client, bytes, room).await;
    }
    let paths = clipboard::files(&handle).await?;
    if paths.is_empty()
        && let Some(bytes) = clipboard::picture(&handle).await?
    {
        return files.attach_bytes(&client, bytes, room).await;
    }
    Ok(files.attach(&client, paths, room).await)
}

/// Removes a file from its draft.
#[tauri::command(async)]
pub fn detach(app: State<'_, App>, n: u64) -> Answer<()> {
    app.draft_files.detach(n);
    Ok(())
}

/// Posts with files of a draft. Success frees their numbers, and a failure keeps them.
#[tauri::command]
pub async fn post_files(
    app: State<'_, App>,
    topic: TopicRef,
    text: String,
    reply_to: Option<EventId>,
    files: Vec<FileChoice>,
    timer_ms: Option<u64>,
) -> Answer<PostView> {
    let client = app.client_for(&topic).await?;
    let posted = app
        .draft_files
        .post(&client, topic, &text, reply_to, files, timer_ms);
    posted.await
}

/// The bytes of a video, of sound or of a GIF in a private topic.
#[tauri::command]
pub async fn play_file(app: State<'_, App>, topic: TopicRef, file: FileId) -> Answer<Response> {
    let client = app.client_for(&topic).await?;
    let file = client.playable_file(topic, file).await?;
    playing::read(Path::new(&file.path))
        .await
        .map(Response::new)
}

/// The bytes of a video or of sound in a draft.
#[tauri::command]
pub async fn play_draft(app: State<'_, App>, n: u64) -> Answer<Response> {
    app.draft_files.read_playable(n).await.map(Response::new)
}

/// Opens a read-only copy of a picture, a video, sound, a PDF or plain text in the user's program for it.
#[tauri::command]
pub async fn open_file(
    app: State<'_, App>,
    handle: AppHandle,
    topic: TopicRef,
    file: FileId,
    name: String,
) -> Answer<()> {
    let client = app.client_for(&topic).await?;
    let path = client
        .copy_for_opening(topic, file, Some(name.as_str()))
        .await?;
    let opened = handle.opener().open_path(path.as_str(), None::<&str>);
    opened.map_err(|error| {
        let cause = error.to_string();
        AppError::of(FrontEndProblem::FileNotOpened { cause }).without_path(Path::new(&path))
    })
}

/// Saves a file where the user says in the system's dialog. Returns false if they close it.
#[tauri::command]
pub async fn save_file(
    app: State<'_, App>,
    window: WebviewWindow,
    topic: TopicRef,
    file: FileId,
    name: String,
    title: String,
) -> Answer<bool> {
    let client = app.client_for(&topic).await?;
    let suggested = super::download_folder(window.app_handle())?.join(safe_name(&name));
    let Some(path) = chooser::choose(window, title, FilePurpose::Make, suggested).await? else {
        return Ok(false);
    };
    save(&client, topic, file, path).await?;
    Ok(true)
}

/// Saves files in a folder that the user chooses in the system's dialog, and replaces none. Returns false if
/// they close it.
#[tauri::command]
pub async fn save_files(
    app: State<'_, App>,
    window: WebviewWindow,
    topic: TopicRef,
    files: Vec<FileId>,
    title: String,
) -> Answer<bool> {
    let client = app.client_for(&topic).await?;
    let suggested = super::download_folder(window.app_handle())?;
    let Some(folder) = chooser::choose(window, title, FilePurpose::Folder, suggested).await? else {
        return Ok(false);
    };
    for file in files {
        let name = client.file(&topic, file).await?.file.name;
        save(&client, topic.clone(), file, free_path(&folder, &name)).await?;
    }
    Ok(true)
}

/// The first of `a.jpg`, `a (2).jpg`, `a (3).jpg` and so on that is not in the folder.
fn free_path(folder: &Path, name: &str) -> PathBuf {
    let name = safe_name(name);
    let (stem, ending) = name.split_at(name.rfind('.').unwrap_or(name.len()));
    let mut path = folder.join(&name);
    let mut number = 1_u32;
    while path.symlink_metadata().is_ok() {
        number += 1;
        path = folder.join(format!("{stem} ({number}){ending}"));
    }
    path
}

/// Replaces a file at `path`: the dialog has asked, or the path is free.
async fn save(client: &Client, topic: TopicRef, file: FileId, path: PathBuf) -> Answer<()> {
    let stored = PathBuf::from(client.locate_file(topic, file).await?);
    let copied = user_file::copy(&stored, &path, true, drop).await;
    copied
        .map_err(|error| AppError::from(user_file::not_written(&path, &error)).without_path(&path))
}

/// Lets the user choose a picture in the system's dialog, for `set_photo` or else `detach`. Returns null if
/// they close it.
#[tauri::command]
pub async fn choose_photo(
    app: State<'_, App>,
    window: WebviewWindow,
    title: String,
) -> Answer<Option<ChosenPhoto>> {
    let client = app.client().await?;
    let last = app.last_chosen.lock().await.clone();
    let folders = window.path();
    let near = last.or_else(|| folders.picture_dir().or_else(|_| folders.home_dir()).ok());
    let folder = near.unwrap_or_default();
    let Some(path) = chooser::choose(window, title, FilePurpose::Read, folder).await? else {
        return Ok(None);
    };
    app.draft_files
        .add_photo(&client, path.into())
        .await
        .map(Some)
}

/// Sets the photo of a private topic, or the user's own, to a square of a chosen picture. Success frees its
/// number, and a failure keeps it.
#[tauri::command]
pub async fn set_photo(
    app: State<'_, App>,
    topic: Option<TopicRef>,
    n: u64,
    crop: Crop,
) -> Answer<()> {
    let client = match &topic {
        Some(topic) => app.client_for(topic).await?,
        None => app.client().await?,
    };
    app.draft_files.set_photo(&client, topic, n, crop).await
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draft_files::tests::{in_lobby, lobby, post};

    #[test]
    fn a_free_path_stays_in_its_folder_and_names_no_file() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        for expected in ["fuji.jpg", "fuji (2).jpg", "fuji (3).jpg"] {
            let path = free_path(folder.path(), "../fuji.jpg");
            assert_eq!(path, folder.path().join(expected));
            std::fs::write(path, "").expect("written");
        }
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn saving_replaces_a_file_and_its_error_names_no_folder() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let (app, client) = in_lobby(&folder).await;
        let path = folder.path().join("notes.txt");
        std::fs::write(&path, "at six").expect("written");
        let attached = app.draft_files.attach(&client, vec![path.clone()], 1).await;
        let posted = post(&app, &client, &[attached.added[0].n]).await;
        let file = posted.expect("posted").files[0].id;

        std::fs::write(&path, "changed since then").expect("written");
        let saved = save(&client, lobby(), file, path.clone()).await;
        saved.expect("saved");
        assert_eq!(std::fs::read(&path).expect("read"), b"at six");

        let nowhere = folder.path().join("no such folder").join("copy.txt");
        let error = save(&client, lobby(), file, nowhere).await;
        let error = format!("{:?}", error.expect_err("no folder"));
        assert!(error.contains("copy.txt"), "{error}");
        assert!(!error.contains("no such folder"), "{error}");
        app.close().await;
    }
}
