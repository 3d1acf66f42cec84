//! Writes the checked pieces of an attempt while it goes on, and makes them survive a crash.
//!
//! Must never record a piece before it is written. No write may outlast its attempt, because it would bring back a part
//! that was removed or completed meanwhile.

use std::time::Duration;

use bytes::Bytes;
use kukuri_domain::PeerId;
use tokio::{task::JoinError, time::Instant};

use super::Attempt;
use crate::{Code, Failure, use_cases::files::download::Input};

/// The longest time that written pieces wait for a *checkpoint*, which syncs them to the disk and records them.
///
/// A checkpoint also begins after `CHECKPOINT_BYTES`, so that the disk works while the network does. The download never
/// waits for one.
const CHECKPOINT_PERIOD: Duration = Duration::from_secs(2);
const CHECKPOINT_BYTES: u64 = 8 << 20;

/// The member who has sent a piece that is now written, and the piece's index.
pub(super) type Written = Result<(PeerId, u32), Failure>;

impl Attempt<'_> {
    /// Reserves the file's share of the quota. Call it before each write.
    pub(super) async fn reserve(&mut self) -> Result<(), Failure> {
        if self.reservation.is_none() {
            self.reservation = Some(self.files.library.reserve(self.need).await?);
        }
        Ok(())
    }

    /// Queues a checked piece for the disk. It counts as requested until it is written, which bounds the queue.
    pub(super) async fn queue_write(
        &mut self,
        peer: PeerId,
        index: u32,
        bytes: Bytes,
    ) -> Result<(), Failure> {
        self.reserve().await?;
        let store = self.files.library.store.clone();
        let (key, writing) = (self.key, self.writing.clone());
        self.writes.spawn(async move {
            let _one_at_a_time = writing.lock().await;
            store.write_piece(key, index, bytes).await?;
            Ok((peer, index))
        });
        Ok(())
    }

    /// Takes the result of a queued write.
    pub(super) fn take_write(&mut self, ended: Result<Written, JoinError>) -> Result<(), Failure> {
        let (peer, index) = ended.map_err(Failure::unexpected)??;
        self.record_piece(peer, index);
        Ok(())
    }

    /// Waits for all queued writes, and returns the first failure.
    pub(super) async fn finish_writes(&mut self) -> Result<(), Failure> {
        let mut result = Ok(());
        while let Some(ended) = self.writes.join_next().await {
            result = result.and(self.take_write(ended));
        }
        result
    }

    /// Tells the state machine and the queue of a piece that is written.
    pub(super) fn record_piece(&mut self, peer: PeerId, index: u32) {
        self.handle(Input::Piece { peer, index });
        self.files.pieces.add(self.key.topic);
        self.is_relayed = false;
        if let Some(outline) = self.outline.clone() {
            let progress = (outline, self.download.have().clone());
            let providers = self.download.providers(self.now_ms());
            self.files.queue.progress(&self.key, progress, providers);
        }
    }

    /// Takes the result of the last checkpoint, and begins the next one when that is due.
    pub(super) fn keep_up(&mut self) -> Result<(), Failure> {
        if let Some(saved) = self.checkpoint.try_join_next() {
            self.saved = (saved.map_err(Failure::unexpected)??, Instant::now());
        }
        let have = self.download.have();
        let unsaved = have.bytes() - self.saved.0;
        let is_due = unsaved >= CHECKPOINT_BYTES
            || unsaved > 0 && self.saved.1.elapsed() >= CHECKPOINT_PERIOD;
        if is_due && self.checkpoint.is_empty() && !have.is_full() {
            let library = self.files.library.clone();
            let key = self.key;
            let pieces = have.clone();
            self.checkpoint.spawn(async move {
                let bytes = pieces.bytes();
                library.checkpoint(key, pieces).await?;
                library.disk_reserve.check(key.file.size() - bytes).await?;
                Ok(bytes)
            });
        }
        Ok(())
    }

    /// Saves the pieces of an attempt that has ended early.
    pub(super) async fn save(&mut self) -> Result<(), Failure> {
        if let Some(Ok(Err(failure))) = self.checkpoint.join_next().await
            && failure.code != Code::DiskFull
        {
            return Err(failure);
        }
        // Without a reservation, this attempt has written no piece.
        match self.reservation {
            Some(_) => {
                self.files
                    .library
                    .checkpoint(self.key, self.download.have().clone())
                    .await
            }
            None => Ok(()),
        }
    }
}
