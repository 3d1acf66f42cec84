//! Uploads in slices. Each slice is an ordinary request with an offset, so that an upload goes on where a lost
//! connection or a reload has left it.
//!
//! Must never write a slice anywhere but at the end of what has come.

use std::{
    collections::{HashMap, VecDeque},
    sync::Arc,
};

use axum::body::Body;
use bytes::Bytes;
use kukuri_application::views::BrowserId;
use kukuri_bridge::{
    AppError,
    draft_files::{FILES_MAX, Source},
};
use parking_lot::Mutex;
use serde_json::{Value, json};
use tokio::{fs::File, io::AsyncWriteExt as _, time::timeout};

use super::uploads::{DRAFT_TTL, Purpose, check_disk, check_size, complete, unwritten};
use crate::{
    reply::{Refusal, read_bytes},
    routes::Site,
};

const SLICE_BYTES_MAX: usize = 1 << 20;
const ID_BYTES_MAX: usize = 64;

/// Where a slice belongs.
pub(super) struct Slice {
    /// The page's name for the upload.
    pub(super) id: String,
    pub(super) offset: u64,
    /// The size of the whole file.
    pub(super) size: u64,
}

#[derive(Default)]
enum Progress {
    #[default]
    New,
    Partial {
        /// Before the source: Windows deletes no open file.
        file: File,
        source: Source,
        received: u64,
    },
    /// The answer stays for a page that has missed it.
    Complete { n: u64, answer: Value },
}

type Shared = Arc<tokio::sync::Mutex<Progress>>;
type ByBrowser = HashMap<BrowserId, VecDeque<(String, Shared)>>;

/// The uploads of each browser. The one that had a slice last is at the back.
#[derive(Default)]
pub(crate) struct SlicedUploads(Mutex<ByBrowser>);

impl SlicedUploads {
    /// Forgets an upload, and deletes its bytes unless they are a file of a draft.
    pub(super) fn remove(&self, browser: &BrowserId, id: &str) {
        if let Some(uploads) = self.0.lock().get_mut(browser) {
            uploads.retain(|(other, _)| other != id);
        }
    }

    /// An upload, and whether it is new.
    fn open(&self, browser: &BrowserId, id: &str) -> (Shared, bool) {
        let mut all = self.0.lock();
        let uploads = all.entry(browser.clone()).or_default();
        let at = uploads.iter().position(|(other, _)| other == id);
        let known = at.and_then(|at| uploads.remove(at));
        if uploads.len() >= FILES_MAX {
            uploads.pop_front();
        }
        let progress = known.map(|(_, progress)| progress).unwrap_or_default();
        uploads.push_back((id.to_owned(), Arc::clone(&progress)));
        (progress, at.is_none())
    }
}

/// Takes a slice. Answers with the file of the draft once it is whole, and until then with the offset of the
/// next slice.
pub(super) async fn receive(
    site: Arc<Site>,
    browser: BrowserId,
    name: String,
    purpose: Purpose,
    slice: Slice,
    body: Body,
) -> Result<Result<Value, AppError>, Refusal> {
    let bytes = read_bytes(body, SLICE_BYTES_MAX).await?;
    check_size(&name, slice.size)?;
    if slice.id.len() > ID_BYTES_MAX {
        return Err(Refusal::malformed("the id of the upload is too long"));
    }
    if slice.offset.saturating_add(bytes.len() as u64) > slice.size {
        return Err(Refusal::malformed("the slice ends behind the file"));
    }
    let shared = site.clone();
    let work = async move { append(&shared, &browser, &name, purpose, slice, bytes).await };
    match site.finish(work).await {
        Ok(answer) => answer,
        Err(failure) => Ok(Err(failure.into())),
    }
}

async fn append(
    site: &Arc<Site>,
    browser: &BrowserId,
    name: &str,
    purpose: Purpose,
    slice: Slice,
    bytes: Bytes,
) -> Result<Result<Value, AppError>, Refusal> {
    let drafts = site.uploads.of(browser);
    let (shared, is_new) = site.sliced_uploads.open(browser, &slice.id);
    if is_new {
        site.spawn(expire(
            site.clone(),
            browser.clone(),
            slice.id.clone(),
            &shared,
        ));
    }
    let mut progress = shared.lock().await;
    if let Progress::Complete { n, answer } = &*progress
        && drafts.contains(*n)
    {
        return Ok(Ok(answer.clone()));
    }
    // After a failure, the upload begins anew.
    let (source, mut file, mut received) = match std::mem::take(&mut *progress) {
        Progress::Partial {
            file,
            source,
            received,
        } => (source, file, received),
        Progress::New | Progress::Complete { .. } => {
            let created = Source::create(drafts.folder(), name);
            let (source, file) = created.map_err(|error| unwritten(name, &error))?;
            (source, File::from(file), 0)
        }
    };
    if slice.offset == received {
        check_disk(&site.client, slice.size - received).await?;
        let written = file.write_all(&bytes).await;
        let written = written.and(file.flush().await);
        written.map_err(|error| unwritten(name, &error))?;
        received += bytes.len() as u64;
    }
    if received != slice.size {
        *progress = Progress::Partial {
            file,
            source,
            received,
        };
        return Ok(Ok(json!({ "offset": received })));
    }
    drop(file);
    let (n, answer) = match complete(site, browser, purpose, source).await {
        Ok(added) => added,
        Err(error) => return Ok(Err(error)),
    };
    *progress = Progress::Complete {
        n,
        answer: answer.clone(),
    };
    Ok(Ok(answer))
}

/// Forgets an upload that has made no progress for a while, or whose browser has signed out.
fn expire(
    site: Arc<Site>,
    browser: BrowserId,
    id: String,
    progress: &Shared,
) -> impl Future<Output = ()> + Send + use<> {
    let progress = Arc::downgrade(progress);
    async move {
        let mut before = 0;
        loop {
            let signed_out = timeout(DRAFT_TTL, site.client.signed_out(&browser)).await;
            let Some(shared) = progress.upgrade() else {
                return;
            };
            let now = match &*shared.lock().await {
                Progress::Partial { received, .. } => *received,
                Progress::New | Progress::Complete { .. } => before,
            };
            if signed_out.is_ok() || now == before {
                site.sliced_uploads.remove(&browser, &id);
                return;
            }
            before = now;
        }
    }
}
