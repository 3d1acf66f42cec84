//! The port `Erasing`.

use std::collections::BTreeSet;

use async_trait::async_trait;
use kukuri_domain::{AuthorId, EventId, TopicId, UnixMs};
use kukuri_ports::{Erased, Erasing, StoreError};

use crate::{
    database::Database,
    erasing::{self, Batch, Selection},
    writer::{Write, Written},
};

#[async_trait]
impl Erasing for Database {
    async fn erase_ended(&self, agreed_now: Option<UnixMs>) -> Result<Erased, StoreError> {
        let now = self.clock.now().unix;
        self.erase_batch(Selection::Ended { now, agreed_now }).await
    }

    async fn erase_replaced(
        &self,
        topic: TopicId,
        prefix: &str,
        until: UnixMs,
    ) -> Result<(), StoreError> {
        let selection = Selection::Replaced {
            topic,
            prefix: prefix.to_owned(),
            until,
        };
        while !self.erase_batch(selection.clone()).await?.topics.is_empty() {}
        Ok(())
    }

    async fn list_deleters(&self) -> Result<BTreeSet<(TopicId, AuthorId)>, StoreError> {
        Ok(BTreeSet::from_iter(
            self.read(erasing::list_deleters).await?,
        ))
    }

    async fn cancel_erasing(&self, topic: TopicId, author: AuthorId) -> Result<(), StoreError> {
        self.write(Write::CancelErasing { topic, author })
            .await
            .map(drop)
    }

    async fn list_spared(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
    ) -> Result<BTreeSet<EventId>, StoreError> {
        let spared = self.read(move |conn| erasing::list_spared(conn, topic, &ids));
        Ok(BTreeSet::from_iter(spared.await?))
    }

    async fn list_stray_edits(
        &self,
        topic: TopicId,
        author: AuthorId,
    ) -> Result<Vec<EventId>, StoreError> {
        self.read(move |conn| erasing::list_stray_edits(conn, topic, author))
            .await
    }
}

impl Database {
    /// Erases one batch. Usually nothing is due, so a reader checks first. The writer selects again
    /// in its transaction.
    async fn erase_batch(&self, selection: Selection) -> Result<Erased, StoreError> {
        let asked = selection.clone();
        let due = self.read(move |conn| Batch::select(conn, &asked)).await?;
        if due.is_empty() {
            return Ok(Erased::default());
        }
        match self.write(Write::EraseEvents(selection)).await? {
            Written::Erased(erased) => Ok(erased),
            _ => unreachable!("erasing is answered by what was erased"),
        }
    }
}
