//! Saves private files to the automatic backup before they are evicted, and restores them when they are needed again.
//!
//! Must never restore a file for a topic only because a post there contains its hash. Anybody can post a hash, and the
//! restored file would then be served to that topic's members.

use std::mem;

use kukuri_domain::{
    FileId,
    file::{FileHasher, PieceSet},
};
use kukuri_protocol::safeguard::Safeguard;

use super::{Library, lock, room::Need};
use crate::{Code, Failure, ports::FileRecord};

impl Library {
    /// Saves files that are about to be evicted.
    ///
    /// If the backup's disk fails, they are evicted all the same, so that fetching can go on. The daily backup warns
    /// the user about that disk.
    pub(super) async fn back_up(&self, files: Vec<FileId>) {
        let backup = self.backup.as_ref();
        // The safeguard is always on, except in simulations.
        let Some(backup) = backup.filter(|_| Safeguard::BackUpBeforeEviction.is_on()) else {
            return;
        };
        for file in files {
            if let Err(failure) = backup.save(file).await {
                tracing::warn!(why = %failure.in_one_line(), "evicting a file that the backup lacks");
                // If the disk is only full, a smaller file may still fit.
                if failure.code != Code::DiskFull {
                    return;
                }
            }
        }
    }

    /// Restores a file from the backup instead of downloading it. Returns whether that has succeeded.
    pub(super) async fn restore_file(&self, record: &FileRecord) -> Result<bool, Failure> {
        let key = record.key;
        let Some(backup) = &self.backup else {
            return Ok(false);
        };
        let found = backup.read(key.file).await.unwrap_or_else(|failure| {
            tracing::debug!(why = %failure.in_one_line(), "failed to look into the backup");
            None
        });
        let Some(mut chunks) = found else {
            return Ok(false);
        };
        if !self.may_restore(record).await? {
            return Ok(false);
        }
        self.check_room(record).await?;
        let need = Need::of(key, key.file.size(), record.is_own);
        let _reservation = self.reserve(need).await?;
        // The backup yields chunks of any length. Cut them into pieces, and check the hash of the whole at the end.
        let mut hasher = FileHasher::default();
        let mut piece = Vec::new();
        for index in 0..key.file.pieces() {
            let length = key.file.piece_len(index);
            while piece.len() < length {
                let Some(chunk) = chunks.next().await else {
                    return Ok(false);
                };
                piece.extend(chunk);
            }
            let rest = piece.split_off(length);
            hasher.update(&piece);
            let whole = mem::replace(&mut piece, rest);
            self.store.write_piece(key, index, whole.into()).await?;
        }
        match hasher
            .finish()
            .filter(|digest| digest.outline.file() == key.file)
        {
            Some(digest) => {
                let none = PieceSet::empty(key.file);
                self.complete(key, &digest.outline, &none, &[]).await
            }
            None => Ok(false),
        }
    }

    /// Whether the backup's copy may be restored for the record's topic, without leaking another topic's file.
    ///
    /// That is so if the file was evicted from this topic, if the user posted it there, or if the topic is private and
    /// no other topic has a record of the file.
    async fn may_restore(&self, record: &FileRecord) -> Result<bool, Failure> {
        let key = record.key;
        let records = self.index.all_file_records(Some(key.file.hash())).await?;
        let is_elsewhere = records.iter().any(|other| other.key.topic != key.topic);
        let is_private = self.private_topics().await?.contains(&key.topic);
        let was_evicted = lock(&self.wanted_again).contains(&key);
        Ok(was_evicted || record.is_own || is_private && !is_elsewhere)
    }
}
