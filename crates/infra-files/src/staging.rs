//! Copying and hashing own files.
//!
//! One thread copies, a second hashes the same buffers, and a third syncs, so a large file takes as long
//! as the slowest of them. Must never hash anything but the bytes that it wrote.

use std::{
    fs::File,
    io::{Cursor, Read, Write as _},
    panic::resume_unwind,
    sync::mpsc::{self, Receiver, Sender, SyncSender},
    thread::{self, ScopedJoinHandle},
};

use async_trait::async_trait;
use kukuri_domain::{
    file::{Digest, FileHasher},
    limits::FILE_BYTES_MAX,
};
use kukuri_ports::{FileError, FileSource, StagedFile};
use tempfile::TempPath;

use crate::{
    access::name_folder,
    blocking::{self, Waiter},
    disk::{self, write_error},
    layout::Layout,
    metadata,
    user_file::{self, unreadable},
    whole,
};

/// Bytes that are copied at a time.
const CHUNK_BYTES: u64 = 1 << 20;

/// Chunks that may wait for the hasher: enough to even out the pauses of both threads.
const CHUNKS_WAITING_MAX: usize = 4;

/// Chunks between two syncs. Gigabytes of unwritten pages would hold up the commits of the database.
const CHUNKS_PER_SYNC: u64 = 64;

/// A synced copy that is closed. Dropping it removes it.
pub(crate) struct Staged {
    layout: Layout,
    copy: TempPath,
    digest: Digest,
}

#[async_trait]
impl StagedFile for Staged {
    fn digest(&self) -> &Digest {
        &self.digest
    }

    async fn commit(self: Box<Self>) -> Result<(), FileError> {
        let Self {
            layout,
            mut copy,
            digest,
        } = *self;
        blocking::run(move |_| {
            whole::install(&layout, &copy, &digest.outline)
                .map_err(|error| name_folder(&layout, error))?;
            copy.disable_cleanup(true);
            Ok(())
        })
        .await
    }
}

/// See `FileStore::stage`.
pub(crate) fn stage(
    layout: &Layout,
    source: FileSource,
    caller: &Waiter,
) -> Result<Staged, FileError> {
    let (source, size) = open(source)?;
    if size > FILE_BYTES_MAX {
        return Err(unreadable(format!(
            "it is larger than {FILE_BYTES_MAX} bytes"
        )));
    }
    let copy = disk::temporary(&layout.root, &layout.staged()).map_err(write_error)?;
    let digest = copy_and_hash(source.take(size), copy.as_file(), caller)?;
    Ok(Staged {
        layout: layout.clone(),
        digest: digest.ok_or_else(|| unreadable("it is empty"))?,
        copy: copy.into_temp_path(),
    })
}

fn open(source: FileSource) -> Result<(Box<dyn Read>, u64), FileError> {
    Ok(match source {
        FileSource::Path(path) => {
            let (file, size) = user_file::open(&path)?;
            (Box::new(file), size)
        }
        FileSource::Cleaned(path) => {
            let (file, size) = user_file::open(&path)?;
            (
                Box::new(metadata::cleaned(file, size).map_err(unreadable)?),
                size,
            )
        }
        FileSource::Bytes(bytes) => {
            let size = bytes.len() as u64;
            (Box::new(Cursor::new(bytes)), size)
        }
    })
}

/// Returns `None` if the source had no bytes.
fn copy_and_hash(
    source: impl Read,
    target: &File,
    caller: &Waiter,
) -> Result<Option<Digest>, FileError> {
    let (to_hash, chunks) = mpsc::sync_channel(CHUNKS_WAITING_MAX);
    // Its bound is the number of buffers.
    let (to_reuse, buffers) = mpsc::channel();
    // One request is enough: a sync takes all that was written before it.
    let (to_sync, sync_requests) = mpsc::sync_channel(1);
    thread::scope(|scope| {
        let hasher = thread::Builder::new().spawn_scoped(scope, move || hash(&chunks, &to_reuse));
        let syncer = thread::Builder::new().spawn_scoped(scope, move || {
            sync_requests.iter().try_for_each(|()| target.sync_data())
        });
        let channels = Channels {
            to_hash,
            buffers,
            to_sync,
        };
        let hasher = hasher.map_err(write_error)?;
        let syncer = syncer.map_err(write_error)?;
        copy(source, target, channels, caller)?;
        target.sync_data().and(join(syncer)).map_err(write_error)?;
        Ok(join(hasher))
    })
}

/// The channels to the other two threads, which end when this is dropped.
struct Channels {
    to_hash: SyncSender<Vec<u8>>,
    buffers: Receiver<Vec<u8>>,
    to_sync: SyncSender<()>,
}

fn copy(
    mut source: impl Read,
    mut target: &File,
    channels: Channels,
    caller: &Waiter,
) -> Result<(), FileError> {
    for count in 1_u64.. {
        caller.check_waiting()?;
        let mut chunk = channels.buffers.try_recv().unwrap_or_default();
        chunk.clear();
        let read = source.by_ref().take(CHUNK_BYTES).read_to_end(&mut chunk);
        if read.map_err(unreadable)? == 0 {
            break;
        }
        target.write_all(&chunk).map_err(write_error)?;
        if count.is_multiple_of(CHUNKS_PER_SYNC) {
            // Either a request waits already, or the thread has failed and joining it tells why.
            let _ = channels.to_sync.try_send(());
        }
        // It fails only if the hasher has panicked, which joining it passes on.
        let _ = channels.to_hash.send(chunk);
    }
    Ok(())
}

fn hash(chunks: &Receiver<Vec<u8>>, to_reuse: &Sender<Vec<u8>>) -> Option<Digest> {
    let mut hasher = FileHasher::default();
    for chunk in chunks {
        hasher.update(&chunk);
        // After the last chunk nobody needs a buffer.
        let _ = to_reuse.send(chunk);
    }
    hasher.finish()
}

fn join<T>(thread: ScopedJoinHandle<'_, T>) -> T {
    thread.join().unwrap_or_else(|panic| resume_unwind(panic))
}

#[cfg(test)]
mod tests {
    use std::io;

    use tokio::sync::oneshot;

    use super::*;

    /// Zeros that say when they are first read, and then wait for a go-ahead.
    struct Gated {
        started: Option<oneshot::Sender<()>>,
        go_ahead: Receiver<()>,
    }

    impl Read for Gated {
        fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
            if let Some(started) = self.started.take() {
                started.send(()).expect("the test waits");
                self.go_ahead.recv().expect("the test goes on");
            }
            buffer.fill(0);
            Ok(buffer.len())
        }
    }

    #[tokio::test]
    async fn a_copy_stops_when_its_future_is_dropped() {
        let (started, has_started) = oneshot::channel();
        let (ended, has_ended) = oneshot::channel();
        let (go, go_ahead) = mpsc::channel();
        let source = Gated {
            started: Some(started),
            go_ahead,
        }
        .take(9 * CHUNK_BYTES);
        let copying = blocking::run(move |caller| {
            let target = tempfile::tempfile().expect("a file");
            let is_stopped = copy_and_hash(source, &target, caller).is_err();
            let copied = target.metadata().expect("a size").len();
            ended.send((is_stopped, copied)).expect("the test waits");
            Ok(())
        });
        tokio::select! {
            _ = copying => panic!("it waits for the go-ahead"),
            _ = has_started => {}
        }
        go.send(()).expect("it waits");
        assert_eq!(has_ended.await.expect("it ends"), (true, CHUNK_BYTES));
    }
}
