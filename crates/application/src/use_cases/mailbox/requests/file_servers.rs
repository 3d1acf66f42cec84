//! The requests about file servers, at which the files of a mailbox's posts wait for members who are offline.

use std::time::Duration;

use kukuri_domain::{TopicRef, mailbox::FileServerUrl};

use super::parse_relays;
use crate::{
    Failure,
    use_cases::{context::Running, mailbox::record::file_servers::record_answer},
    views::{Changed, NodeEvent, TriedFileServer},
};

impl Running {
    /// The file servers that go with the typed relays, or without any with the suggested ones.
    pub(crate) async fn suggest_file_servers(
        &self,
        typed: &[String],
    ) -> Result<Vec<FileServerUrl>, Failure> {
        let mailboxes = self.mailboxes()?;
        let mut relays = parse_relays(typed)?;
        if relays.is_empty() {
            relays.clone_from(&mailboxes.services.suggested);
        }
        mailboxes.list_file_servers(&relays).await
    }

    pub(crate) async fn answer_file_servers(&self, is_yes: bool) -> Result<(), Failure> {
        let mailboxes = self.mailboxes()?;
        record_answer(self.stored.book.as_ref(), is_yes).await?;
        mailboxes.follow_file_answer().await?;
        self.engine.broadcast(NodeEvent::changed(Changed::Names));
        Ok(())
    }

    pub(crate) async fn try_suggested_file_servers(&self) -> Result<Vec<TriedFileServer>, Failure> {
        self.mailboxes()?.try_file_servers().await
    }

    pub(crate) async fn flush_mailbox_files(
        &self,
        topic: &TopicRef,
        timeout_ms: u64,
    ) -> Result<(), Failure> {
        let id = self.stored.find_readable(topic).await?.id;
        let patience = Duration::from_millis(timeout_ms);
        self.flush_parcels(Some(id), patience).await;
        self.mailboxes()?
            .flush_files(Some(id), false, patience)
            .await
    }
}
