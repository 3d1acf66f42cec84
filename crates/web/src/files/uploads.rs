//! Uploads: a file goes to the disk as it comes, and joins the browser's drafts.

use std::{
    collections::HashMap,
    fs, io,
    path::{Path, PathBuf},
    sync::Arc,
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
use parking_lot::Mutex;
use serde::Deserialize;
use serde_json::{Value, json};
use tokio::{io::AsyncWriteExt as _, time::timeout};

use super::slices::{self, Slice};
use crate::{
    reply::{BODY_MAX, Refusal, reply},
    routes::Site,
    session::Session,
};

/// How long a file waits for its post. The page uploads it again if it comes later.
pub(super) const DRAFT_TTL: Duration = Duration::from_secs(6 * 60 * 60);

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
        let mut drafts = self.drafts.lock();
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
    /// These three make the body a [`Slice`].
    id: Option<String>,
    offset: Option<u64>,
    size: Option<u64>,
}

#[derive(Deserialize)]
pub(crate) struct UploadId {
    id: String,
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Purpose {
    Post,
    Photo,
}

/// `PUT /api/files?name=NAME&purpose=PURPOSE`, and for a slice `&id=ID&offset=OFFSET&size=SIZE`
pub(crate) async fn upload(
    State(site): State<Arc<Site>>,
    Session(browser): Session,
    query: Result<Query<Upload>, QueryRejection>,
    headers: HeaderMap,
    body: Body,
) -> Result<Response, Refusal> {
    let Query(query) = query.map_err(Refusal::malformed)?;
    let name = safe_name(&query.name);
    let purpose = query.purpose;
    let answer = match (query.id, query.offset, query.size) {
        (Some(id), Some(offset), Some(size)) => {
            let slice = Slice { id, offset, size };
            slices::receive(site, browser, name, purpose, slice, body).await?
        }
        (None, None, None) => {
            let drafts = site.uploads.of(&browser);
            let source = receive(&site.client, drafts.folder(), &name, body).await?;
            Session::of(&site, &headers).await?;
            let added = complete(&site, &browser, purpose, source).await;
            added.map(|(_, file)| file)
        }
        _ => return Err(Refusal::malformed("a slice needs id, offset and size")),
    };
    Ok(reply(answer, &headers))
}

/// `DELETE /api/files?id=ID`
pub(crate) async fn cancel_upload(
    State(site): State<Arc<Site>>,
    Session(browser): Session,
    query: Result<Query<UploadId>, QueryRejection>,
) -> Result<Response, Refusal> {
    let Query(UploadId { id }) = query.map_err(Refusal::malformed)?;
    site.sliced_uploads.remove(&browser, &id);
    Ok(reply(Ok(Value::Null), &HeaderMap::new()))
}

/// Adds a whole file to the browser's drafts. Returns its number, and the answer for the page.
pub(super) async fn complete(
    site: &Site,
    browser: &BrowserId,
    purpose: Purpose,
    source: Source,
) -> Result<(u64, Value), AppError> {
    let client = site.client.clone();
    let drafts = site.uploads.of(browser);
    drafts.make_room();
    let (n, answer) = match purpose {
        Purpose::Post => {
            let file = drafts.add(&client, source).await?;
            (file.n, json!(file))
        }
        Purpose::Photo => {
            let photo = drafts.add_photo(&client, source).await?;
            (photo.n, json!(photo))
        }
    };
    let browser = browser.clone();
    site.spawn(async move {
        // Either end frees the file.
        let _ = timeout(DRAFT_TTL, client.signed_out(&browser)).await;
        drafts.detach(n);
    });
    Ok((n, answer))
}

pub(super) fn check_size(name: &str, bytes: u64) -> Result<(), Refusal> {
    if bytes <= FILE_BYTES_MAX {
        return Ok(());
    }
    let name = name.to_owned();
    let limit = size_text(FILE_BYTES_MAX);
    let problem = AttachmentProblem::FileTooLarge { name, limit };
    Err(Refusal::new(StatusCode::PAYLOAD_TOO_LARGE, problem))
}

pub(super) fn unwritten(name: &str, error: &io::Error) -> Refusal {
    // The system's error may name the folder, and its kind does not.
    let failure = not_written(Path::new(name), &error.kind().into());
    Refusal::new(StatusCode::INSUFFICIENT_STORAGE, failure)
}

async fn receive(
    client: &Client,
    folder: &Path,
    name: &str,
    body: Body,
) -> Result<Source, Refusal> {
    let unwritten = |error: io::Error| unwritten(name, &error);
    let announced = hyper::body::Body::size_hint(&body).lower();
    check_size(name, announced)?;
    check_disk(client, announced).await?;
    let mut checked_until = announced.min(CHECKED_BYTES);
    let (source, file) = Source::create(folder, name).map_err(unwritten)?;
    let mut file = tokio::fs::File::from(file);
    let mut chunks = body.into_data_stream();
    let mut received = 0;
    while let Some(chunk) = timeout(BODY_MAX, chunks.next())
        .await
        .map_err(Refusal::malformed)?
    {
        let chunk = chunk.map_err(Refusal::malformed)?;
        received += chunk.len() as u64;
        check_size(name, received)?;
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

pub(super) async fn check_disk(client: &Client, bytes: u64) -> Result<(), Refusal> {
    let checked = client.check_disk(bytes).await;
    checked.map_err(|failure| Refusal::new(StatusCode::INSUFFICIENT_STORAGE, failure))
}
