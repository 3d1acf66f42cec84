//! Uploads: a file goes to the disk as it comes, and joins the browser's drafts.

use std::{
    collections::HashMap,
    fs, io,
    path::{Path, PathBuf},
    sync::{Arc, Mutex, PoisonError},
    time::Duration,
};

use axum::{
    body::Body,
    extract::{Query, State, rejection::QueryRejection},
    http::{HeaderMap, StatusCode},
    response::Response,
};
use futures_util::StreamExt as _;
use kukuri_application::{catalogue::problems::AttachmentProblem, views::BrowserId};
use kukuri_bridge::{
    AppError,
    draft_files::{DraftFiles, Source},
};
use kukuri_domain::{file::safe_name, limits::FILE_BYTES_MAX};
use kukuri_node::{Client, failure::not_written, size::size_text};
use serde::Deserialize;
use serde_json::json;
use tokio::{io::AsyncWriteExt as _, time::timeout};

use crate::{
    reply::{BODY_MAX, Refusal, reply},
    routes::Site,
    session::Session,
};

/// How long a file waits for its post. The page uploads it again if it comes later.
const DRAFT_TTL: Duration = Duration::from_secs(6 * 60 * 60);

/// An upload looks at the disk's reserve again after so many bytes: others write too.
const CHECKED_BYTES: u64 = 1 << 20;

/// The files of each browser's drafts.
pub(crate) struct Uploads {
    folder: PathBuf,
    drafts: Mutex<HashMap<BrowserId, Arc<DraftFiles>>>,
}

impl Uploads {
    /// Deletes what a killed process has left in the folder.
    pub(crate) fn new(folder: PathBuf) -> Self {
        if let Err(error) = fs::remove_dir_all(&folder)
            && error.kind() != io::ErrorKind::NotFound
        {
            tracing::warn!(%error, "failed to delete earlier uploads");
        }
        let drafts = Mutex::default();
        Self { folder, drafts }
    }

    pub(crate) fn of(&self, browser: &BrowserId) -> Arc<DraftFiles> {
        let mut drafts = self.drafts.lock().unwrap_or_else(PoisonError::into_inner);
        // JavaScript counts exactly up to 2^53.
        let first = rand::random_range(0..1 << 52);
        let new = || Arc::new(DraftFiles::new(self.folder.clone()).numbered_after(first));
        drafts.entry(browser.clone()).or_insert_with(new).clone()
    }
}

#[derive(Deserialize)]
pub(crate) struct Upload {
    name: String,
    purpose: Purpose,
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Purpose {
    Post,
    Photo,
}

/// `PUT /api/files?name=NAME&purpose=PURPOSE`
pub(crate) async fn upload(
    State(site): State<Arc<Site>>,
    Session(browser): Session,
    query: Result<Query<Upload>, QueryRejection>,
    headers: HeaderMap,
    body: Body,
) -> Result<Response, Refusal> {
    let Query(Upload { name, purpose }) = query.map_err(Refusal::malformed)?;
    let (client, drafts, name) = (
        site.client.clone(),
        site.uploads.of(&browser),
        safe_name(&name),
    );
    let source = receive(&client, drafts.folder(), &name, body).await?;
    drafts.make_room();
    let added = match purpose {
        Purpose::Post => drafts
            .add(&client, source)
            .await
            .map(|it| (it.n, json!(it))),
        Purpose::Photo => drafts
            .add_photo(&client, source)
            .await
            .map(|it| (it.n, json!(it))),
    };
    let added: Result<_, AppError> = added.map(|(n, file)| {
        site.spawn(async move {
            // Either end frees the file.
            let _ = timeout(DRAFT_TTL, client.signed_out(&browser)).await;
            drafts.detach(n);
        });
        file
    });
    Ok(reply(added, &headers))
}

async fn receive(
    client: &Client,
    folder: &Path,
    name: &str,
    body: Body,
) -> Result<Source, Refusal> {
    let check_size = |bytes: u64| {
        let (name, limit) = (name.to_owned(), size_text(FILE_BYTES_MAX));
        let problem = AttachmentProblem::FileTooLarge { name, limit };
        match bytes <= FILE_BYTES_MAX {
            true => Ok(()),
            false => Err(Refusal::new(StatusCode::PAYLOAD_TOO_LARGE, problem)),
        }
    };
    // The system's error may name the folder, and its kind does not.
    let unwritten = |error: io::Error| {
        let failure = not_written(Path::new(name), &error.kind().into());
        Refusal::new(StatusCode::INSUFFICIENT_STORAGE, failure)
    };
    let announced = hyper::body::Body::size_hint(&body).lower();
    check_size(announced)?;
    check_disk(client, announced).await?;
    let mut checked_until = announced.min(CHECKED_BYTES);
    let (source, file) = Source::create(folder, name).map_err(unwritten)?;
    let (mut file, mut chunks, mut received) =
        (tokio::fs::File::from(file), body.into_data_stream(), 0);
    while let Some(chunk) = timeout(BODY_MAX, chunks.next())
        .await
        .map_err(Refusal::malformed)?
    {
        let chunk = chunk.map_err(Refusal::malformed)?;
        received += chunk.len() as u64;
        check_size(received)?;
        if received > checked_until {
            let to_come = announced.saturating_sub(received);
            check_disk(client, chunk.len() as u64 + to_come).await?;
            checked_until = received + CHECKED_BYTES;
        }
        file.write_all(&chunk).await.map_err(unwritten)?;
    }
    file.flush().await.map_err(unwritten)?;
    Ok(source)
}

async fn check_disk(client: &Client, bytes: u64) -> Result<(), Refusal> {
    let checked = client.check_disk(bytes).await;
    checked.map_err(|failure| Refusal::new(StatusCode::INSUFFICIENT_STORAGE, failure))
}
