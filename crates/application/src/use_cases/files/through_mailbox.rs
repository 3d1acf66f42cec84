//! What the mailbox needs of this device's files: encrypted parts to upload, and receipts for its head.
//!
//! A *head* is the parcel in which a device lists what it has received. A *files receipt* there says that it has all
//! files of a post, so that their author learns this without a meeting.

use std::{collections::BTreeSet, time::Duration};

use bytes::Bytes;
use kukuri_domain::{
    EventId, PeerId, TopicId, UnixMs,
    file::Sha256Hash,
    limits::FILES_RECEIPTS_MAX,
    mailbox::{Part, PartKey, digest_ids, files_receipt},
    topic::GroupId,
};
use tokio::{task::spawn_blocking, time::sleep};

use super::Files;
use crate::{Failure, catalogue::problems::AttachmentProblem, ports::FileKey};

/// The interval at which downloads are polled by a caller who waits for them.
const POLL: Duration = Duration::from_millis(100);

impl Files {
    /// Reads and encrypts a part, within the setting `files.upload_max`. The same key always gives the same bytes.
    pub(crate) async fn seal_part(
        &self,
        part: Part,
        key: PartKey,
    ) -> Result<(Sha256Hash, Bytes), Failure> {
        let file = part.file();
        let outline = self.library.store.outline(file).await?;
        let mut pieces = Vec::new();
        for index in part.pieces() {
            self.pace_upload(file.piece_len(index)).await;
            pieces.push(self.library.store.read_piece(file, index).await?);
        }
        let sealing = spawn_blocking(move || {
            let sealed = part.seal(&key, &outline, pieces)?;
            Some((Sha256Hash::of(&sealed), sealed.into()))
        });
        if let Some(sealed) = sealing.await.map_err(Failure::unexpected)? {
            return Ok(sealed);
        }
        // A piece is damaged. The check removes the file, so that it is fetched again.
        self.library.verify(file).await?;
        Err(AttachmentProblem::FileNotHere.into())
    }

    /// Waits until the setting `files.upload_max` allows these bytes, to a member or to a file server.
    pub(super) async fn pace_upload(&self, bytes: usize) {
        if let Some(rate) = self.library.settings.upload_max {
            let cost = Duration::from_secs_f64(bytes as f64 / rate.max(1) as f64);
            self.upload_pace.wait(cost, Duration::ZERO).await;
        }
    }

    /// The receipts by which this device's head speaks of files: its servers, the posts of other devices whose files
    /// are here, and one hash of both.
    pub(crate) async fn list_head_receipts(&self, group: GroupId) -> Result<Vec<EventId>, Failure> {
        let topic = group.local_id();
        let store = &self.ports.store;
        let servers = self.list_servers(topic).await?.iter();
        let mut receipts = Vec::from_iter(servers.map(|it| group.file_server_id(it)));
        let uses = self.list_newest_uses(topic).await?;
        if !uses.is_empty() {
            let posts = BTreeSet::from_iter(uses.iter().map(|named| named.event.id));
            let written_here = store.receipts(topic, Vec::from_iter(posts), 1).await?;
            let keys = BTreeSet::from_iter(uses.iter().map(|named| named.key));
            let records = store.file_records(Vec::from_iter(keys)).await?;
            let whole = records.iter().filter(|record| record.is_whole());
            let whole = BTreeSet::from_iter(whole.map(|record| record.key));
            let complete = uses.chunk_by(|a, b| a.event == b.event).filter(|of_post| {
                !written_here.contains_key(&of_post[0].event.id)
                    && of_post.iter().all(|named| whole.contains(&named.key))
            });
            let complete = complete.take(FILES_RECEIPTS_MAX);
            receipts.extend(complete.map(|of_post| files_receipt(of_post[0].event.id)));
        }
        receipts.push(digest_ids(&receipts));
        Ok(receipts)
    }

    /// Records that a member has these files by a head of the time `at`, unless it has spoken for itself since.
    ///
    /// The time of a member's last confirmation covers all its files. So a head never renews it, and only sets a
    /// missing one.
    pub(crate) async fn record_holder_by_head(
        &self,
        topic: TopicId,
        peer: PeerId,
        keys: &[FileKey],
        at: UnixMs,
    ) -> Result<(), Failure> {
        let confirmed_at = self.library.claims().await?.confirmed_at(topic, peer);
        if confirmed_at.is_some_and(|confirmed_at| confirmed_at > at) {
            return Ok(());
        }
        let at = at.min(self.library.now());
        self.library.open_claims_at(topic, &[peer], at).await?;
        let has = keys.iter().map(|key| (*key, true)).collect();
        self.record_holder(peer, has).await
    }

    /// Tells a topic's mailbox that a file has come or gone, here or at a member. Its head and its uploads depend on that.
    pub(super) fn review_mailbox(&self, topic: TopicId) {
        self.engine.changes().add(|changes| {
            changes.events.insert(topic);
        });
    }

    /// Waits until no download in a topic can get further at a file server. It does not wait for members.
    pub(crate) async fn finish_server_downloads(&self, topic: TopicId) -> Result<(), Failure> {
        if self.list_servers(topic).await?.is_empty() {
            return Ok(());
        }
        self.consider_arrivals().await?;
        let mut uses = self.list_newest_uses(topic).await?;
        let uploaded = self.filter_uploaded(topic, &uses).await?;
        uses.retain(|named| uploaded.iter().any(|(it, _)| it == named));
        for named in &uses {
            self.queue.retry_file(named.key);
        }
        for named in uses {
            let (key, of_file) = (named.key, [named]);
            while self.queue.list_active(topic).contains(&key)
                && (self.find_source(key, &of_file, &BTreeSet::new()).await?).is_some()
            {
                sleep(POLL).await;
            }
        }
        Ok(())
    }
}
