//! Carries out the steps of uploads: their requests to file servers, and the records before and after each.
//!
//! Must never send a part before its hash is stored, nor write a pointer before every part has come back.

use std::{collections::BTreeMap, sync::Arc};

use bytes::Bytes;
use kukuri_domain::{
    EventId, EventOrder, FileId, TopicId,
    file::Sha256Hash,
    mailbox::{FileServerUrl, Part, PartKey, SealedFile, Tweak},
};
use kukuri_protocol::mailbox::uploads::{Facts, Ledger, Step, Upload, UploadId};
use rand::seq::IndexedRandom as _;

use super::{LEDGER, Uploads};
use crate::{
    Failure,
    ports::{FileServers, Identity, RelayError},
};

/// The number of failures of one part at which its upload is given up.
const FAILURES_MAX: u32 = 3;

/// The uploads that this process has begun and not finished.
pub(super) type Unfinished = BTreeMap<UploadId, Sending>;

/// The keys and the progress of an unfinished upload.
pub(super) struct Sending {
    post: EventOrder,
    /// The post's files, each with its key and the parts that have come back from the server.
    files: Vec<(FileId, SealedFile)>,
    /// How often the next part has failed.
    failures: u32,
}

impl Uploads {
    /// Ends the unfinished uploads of an earlier process, whose keys are gone, and forgets the keys of ended ones.
    pub(super) async fn end_orphans(&self, unfinished: &mut Unfinished) -> Result<(), Failure> {
        let now = self.now();
        self.change_ledger(|ledger| {
            unfinished.retain(|id, _| ledger.get(*id).is_some_and(|it| !it.has_ended()));
            for upload in &mut ledger.uploads {
                if upload.pointer.is_none() && !unfinished.contains_key(&upload.id) {
                    upload.ended_at.get_or_insert(now);
                }
            }
        })
        .await
    }

    pub(super) async fn take_step(
        &self,
        step: Step,
        facts: &Facts,
        unfinished: &mut Unfinished,
    ) -> Result<(), Failure> {
        let upload = |id| facts.ledger.get(id).ok_or_else(Failure::closed);
        match step {
            Step::Wait(_) => Ok(()),
            Step::End(id) => self.change_ledger(|it| it.end(id, facts.now)).await,
            Step::Delete(id) => self.delete(upload(id)?).await,
            Step::Check(id) => self.check(upload(id)?).await,
            Step::Begin(topic, post, server) => {
                let removals = facts.topics.get(&topic).and_then(|it| it.removals);
                let removals = removals.ok_or_else(Failure::closed)?;
                unfinished.extend(self.begin(topic, post, server, removals).await?);
                Ok(())
            }
            Step::Send(id) => {
                // If this fails, the keys are dropped and the upload ends.
                let mut sending = unfinished.remove(&id).ok_or_else(Failure::closed)?;
                match self.send(upload(id)?, &mut sending).await {
                    Ok(true) => drop(unfinished.insert(id, sending)),
                    Ok(false) => {}
                    Err(failure) => {
                        tracing::warn!(why = %failure.in_one_line(), "an upload is given up");
                        self.change_ledger(|it| it.give_up(id, facts.now)).await?;
                    }
                }
                Ok(())
            }
        }
    }

    /// Records a new upload, and draws its keys. Returns `None` if the post has ended meanwhile.
    async fn begin(
        &self,
        topic: TopicId,
        post: EventId,
        server: FileServerUrl,
        removals: EventId,
    ) -> Result<Option<(UploadId, Sending)>, Failure> {
        let Some(stored) = self.ports.store.get_live(topic, vec![post]).await?.pop() else {
            return Ok(None);
        };
        let files = Vec::from_iter(stored.event.files().iter().map(|file| {
            let key = PartKey::from_bytes(rand::random());
            let parts = Vec::new();
            (file.id, SealedFile { key, parts })
        }));
        let parts = files.iter().flat_map(|(file, _)| Part::all_of(*file));
        let id = rand::random();
        let upload = Upload {
            id,
            topic,
            post,
            server,
            removals,
            parts: Vec::new(),
            unsent_bytes: parts.map(|part| part.sealed_len() as u64).sum(),
            pointer: None,
            confirmed_at: None,
            ended_at: None,
        };
        self.change_ledger(|it| it.uploads.push(upload)).await?;
        let sending = Sending {
            post: stored.event.order(),
            files,
            failures: 0,
        };
        Ok(Some((id, sending)))
    }

    /// Sends the next part, or writes the pointer if none is left. Returns whether the upload goes on.
    async fn send(&self, upload: &Upload, sending: &mut Sending) -> Result<bool, Failure> {
        let id = upload.id;
        let next = sending.files.iter_mut().find_map(|(file, sealed)| {
            Some((Part::all_of(*file).nth(sealed.parts.len())?, sealed))
        });
        let Some((part, file)) = next else {
            return self.write_pointer(upload, sending).await.map(|()| false);
        };
        let (hash, bytes) = self.files.seal_part(part, file.key.clone()).await?;
        let len = bytes.len();
        let owner = self.load_owner().await?;
        let now = self.now();
        self.change_ledger(|it| it.add_part(id, (hash, len), now))
            .await?;
        let server = &upload.server;
        let servers = self.services.servers.as_ref();
        let Err(error) = store_part(servers, server, hash, bytes, owner.as_ref()).await else {
            file.parts.push(hash);
            sending.failures = 0;
            let count = |it: &mut Upload| it.unsent_bytes -= len as u64;
            self.change_ledger(|it| it.change(id, count)).await?;
            let recording = self
                .files
                .record_health(server, |it, now| it.record_transfer(now));
            return recording.await.map(|()| true);
        };
        sending.failures += 1;
        let is_refusal = matches!(
            error,
            RelayError::Refused { .. } | RelayError::NotAllowed | RelayError::FakeAddress
        );
        self.record_result(server, Err(error)).await?;
        if is_refusal || sending.failures == FAILURES_MAX {
            let now = self.now();
            self.change_ledger(|it| it.give_up(id, now)).await?;
            return Ok(false);
        }
        Ok(true)
    }

    async fn write_pointer(&self, upload: &Upload, sending: &Sending) -> Result<(), Failure> {
        let topic = self.engine.topic(&upload.topic);
        let topic = topic.ok_or_else(Failure::closed)?;
        let server = topic.keys().group.file_server_id(&upload.server);
        let files = Vec::from_iter(sending.files.iter().map(|(_, file)| file.clone()));
        let pointer = topic.add_pointer(sending.post, server, &files).await?;
        let confirmed_at = pointer.map(|_| self.now());
        let finish = |it: &mut Upload| (it.pointer, it.confirmed_at) = (pointer, confirmed_at);
        self.change_ledger(|it| it.change(upload.id, finish)).await
    }

    /// Asks for one random part, and ends the upload if that is lost.
    async fn check(&self, upload: &Upload) -> Result<(), Failure> {
        let part = upload.parts.choose(&mut rand::rng()).copied();
        let has = match part {
            Some((hash, len)) => self.services.servers.has(&upload.server, hash, len).await,
            None => Ok(false),
        };
        let now = self.now();
        self.change_ledger(|ledger| match has {
            Ok(true) => ledger.change(upload.id, |it| it.confirmed_at = Some(now)),
            Ok(false) => ledger.end(upload.id, now),
            Err(_) => {}
        })
        .await?;
        self.record_result(&upload.server, has.map(drop)).await
    }

    /// Deletes the parts of an ended upload, until the server fails.
    async fn delete(&self, upload: &Upload) -> Result<(), Failure> {
        let owner = self.load_owner().await?;
        let servers = &self.services.servers;
        let mut deleted = Vec::new();
        let mut result = None;
        for (hash, _) in &upload.parts {
            let answer = servers.delete(&upload.server, *hash, owner.as_ref()).await;
            if result.insert(answer).is_err() {
                break;
            }
            deleted.push(*hash);
        }
        let now = self.now();
        self.change_ledger(|it| it.remove_parts(upload.id, &deleted, now))
            .await?;
        match result {
            Some(result) => self.record_result(&upload.server, result).await,
            None => Ok(()),
        }
    }

    async fn record_result(
        &self,
        server: &FileServerUrl,
        result: Result<(), RelayError>,
    ) -> Result<(), Failure> {
        let recording = self.files.record_health(server, |it, now| match result {
            Ok(()) => it.record_answer(now),
            Err(error) => it.record_failure(error, now),
        });
        recording.await
    }

    /// The key that signs this profile's tokens. A restored device has it too, and can delete what its backup knew.
    async fn load_owner(&self) -> Result<Arc<dyn Identity>, Failure> {
        let tweak = self.change_ledger(|it| *it.tweak.get_or_insert_with(rand::random));
        let owner = self.ports.identity.tweaked(&Tweak(tweak.await?));
        // Only one random tweak in 2^128 gives no key.
        owner.ok_or_else(Failure::closed)
    }

    async fn change_ledger<T>(&self, change: impl FnOnce(&mut Ledger) -> T) -> Result<T, Failure> {
        Ok(self.ports.book.update_record(LEDGER, change).await?)
    }
}

/// Uploads a part, and checks that the server gives it back.
pub(super) async fn store_part(
    servers: &dyn FileServers,
    server: &FileServerUrl,
    hash: Sha256Hash,
    part: Bytes,
    owner: &dyn Identity,
) -> Result<(), RelayError> {
    servers.put(server, hash, part.clone(), owner).await?;
    let stored = servers.get(server, hash, part.len()).await?;
    if stored == Some(part) {
        return Ok(());
    }
    Err(RelayError::NotKept)
}
