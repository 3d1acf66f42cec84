//! What the other use cases ask about the files of mailboxes. Each method does nothing on a node without file servers.

use std::{collections::BTreeMap, time::Duration};

use bytes::Bytes;
use futures_util::future::join_all;
use kukuri_domain::{
    EventId, TopicId,
    file::Sha256Hash,
    mailbox::{FileServerUrl, RelayUrl, Tweak},
};
use kukuri_protocol::mailbox::uploads::FilesState;

use super::steps::store_part;
use crate::{
    Failure,
    use_cases::mailbox::{
        Mailboxes,
        driver::Request,
        record::{CHOICES, file_servers},
    },
    views::TriedFileServer,
};

/// The size of the random part with which a server is tried.
const TRIAL_BYTES: usize = 16 << 10;

impl Mailboxes {
    /// The servers that a question about a mailbox with these relays must name. There are none after the user's no.
    pub(crate) async fn list_file_servers(
        &self,
        relays: &[RelayUrl],
    ) -> Result<Vec<FileServerUrl>, Failure> {
        let answer = file_servers::read_answer(self.ports.book.as_ref()).await?;
        let uploads = self.uploads.as_ref().filter(|_| answer != Some(false));
        Ok(uploads.map_or(Vec::new(), |it| it.services.list.list_for(relays).to_vec()))
    }

    /// Records that the user's yes to these relays was also one to the file servers that the question named, if any.
    pub(crate) async fn accept_file_servers(&self, relays: &[RelayUrl]) -> Result<(), Failure> {
        if !self.list_file_servers(relays).await?.is_empty() {
            file_servers::record_first_answer(self.ports.book.as_ref(), true).await?;
            self.follow_file_answer().await?;
        }
        Ok(())
    }

    /// Acts on a new answer about file servers. Every head names them or stops doing so, and waiting files are retried.
    pub(crate) async fn follow_file_answer(&self) -> Result<(), Failure> {
        let choices = self.ports.book.record(CHOICES).await?.unwrap_or_default();
        for choice in choices.all() {
            self.send(Request::Reload(choice.id())).await;
        }
        self.uploads.iter().for_each(|it| it.try_again());
        Ok(())
    }

    /// The state of the files of these posts, which this device wrote.
    pub(crate) async fn describe_files(
        &self,
        topic: TopicId,
        posts: Vec<EventId>,
    ) -> Result<BTreeMap<EventId, FilesState>, Failure> {
        match &self.uploads {
            Some(uploads) if !posts.is_empty() => Box::pin(uploads.describe(topic, posts)).await,
            _ => Ok(BTreeMap::new()),
        }
    }

    /// Waits while file servers take or delete this device's files, and with `fetches` also while they give those of
    /// others. Then it waits for at most `patience` until the mailbox has the pointers and receipts.
    ///
    /// The mailbox must have been read. If `topic` is `None`, it waits for every topic.
    pub(crate) async fn flush_files(
        &self,
        topic: Option<TopicId>,
        fetches: bool,
        patience: Duration,
    ) -> Result<(), Failure> {
        let choices = self.ports.book.record(CHOICES).await?;
        let Some((uploads, choices)) = self.uploads.as_ref().zip(choices) else {
            return Ok(());
        };
        let mut topics = Vec::from_iter(choices.all().map(|it| it.id()));
        topics.retain(|id| fetches && topic.is_none_or(|it| it == *id));
        for id in topics {
            Box::pin(uploads.files.finish_server_downloads(id)).await?;
        }
        uploads.finish().await;
        self.flush(topic, patience).await;
        Ok(())
    }

    /// Uploads random bytes under a throw-away key to each server that goes with the suggested relays, reads them back
    /// and deletes them.
    pub(crate) async fn try_file_servers(&self) -> Result<Vec<TriedFileServer>, Failure> {
        let Some(uploads) = &self.uploads else {
            return Ok(Vec::new());
        };
        let owner = self.ports.device.tweaked(&Tweak(rand::random()));
        let owner = owner.ok_or_else(Failure::closed)?;
        let servers = uploads.services.servers.as_ref();
        let owner = owner.as_ref();
        let mut trials = Vec::new();
        for url in uploads.services.list.list_for(&self.services.suggested) {
            let part = Bytes::from_iter((0..TRIAL_BYTES).map(|_| rand::random::<u8>()));
            trials.push(async move {
                let hash = Sha256Hash::of(&part);
                let mut result = store_part(servers, url, hash, part, owner).await;
                if !result.as_ref().is_err_and(|error| error.is_outage()) {
                    result = result.and(servers.delete(url, hash, owner).await);
                }
                TriedFileServer {
                    url: url.clone(),
                    error: result.err(),
                }
            });
        }
        Ok(join_all(trials).await)
    }
}
