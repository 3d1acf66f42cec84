//! Waits until another device confirms that it has a post or a key-value write, and its files.
//!
//! A script uses this before it exits, to know that its write is not only on this device. Only a receipt from a device
//! counts. It is not enough that the event is stored at a Nostr relay (a mailbox), or was sent to a peer.

use std::time::Duration;

use kukuri_domain::{EntryKey, EventId, TopicRef, words};
use tokio::time::timeout;

use crate::{
    Code, Failure,
    client::{Client, TopicEvents},
    ports::PostState,
    views::{EntryView, FileView, PostView, TopicEvent},
};

/// The user's event whose receipt is awaited.
#[derive(Debug, Clone)]
pub enum Sent {
    /// A post.
    Post(EventId),
    /// A write to an entry.
    Entry(EntryKey, EventId),
}

impl Sent {
    /// The id of its event.
    pub fn id(&self) -> EventId {
        let (Self::Post(id) | Self::Entry(_, id)) = self;
        *id
    }
}

/// A subscription to the receipts of a topic.
///
/// Wait for each write before making the next one, because a wait discards the receipts of all other events.
pub struct Receipts<'a> {
    client: &'a Client,
    topic: TopicRef,
    events: TopicEvents,
}

impl Client {
    /// Listens for receipts. Call it before the write, so that none is missed.
    ///
    /// # Errors
    /// Those of [`subscribe`](Self::subscribe).
    pub async fn watch_receipts(
        &self,
        topic: impl Into<TopicRef>,
    ) -> Result<Receipts<'_>, Failure> {
        let topic = topic.into();
        Ok(Receipts {
            client: self,
            events: self.subscribe(&topic).await?,
            topic,
        })
    }
}

impl Receipts<'_> {
    /// Waits until another device has a post and its files.
    ///
    /// # Errors
    /// That of [`check`](Self::check), if `within` passes first.
    pub async fn require_post(&mut self, post: &PostView, within: Duration) -> Result<(), Failure> {
        self.require(
            Sent::Post(post.event.id()),
            post.state,
            post.files.clone(),
            within,
        )
        .await
    }

    /// Waits until another device has a write and its file.
    ///
    /// # Errors
    /// That of [`check`](Self::check), if `within` passes first.
    pub async fn require_entry(
        &mut self,
        entry: &EntryView,
        within: Duration,
    ) -> Result<(), Failure> {
        let sent = Sent::Entry(entry.key.clone(), entry.revision);
        let files = Vec::from_iter(entry.file.as_deref().cloned());
        self.require(sent, entry.state, files, within).await
    }

    async fn require(
        &mut self,
        sent: Sent,
        mut state: PostState,
        mut files: Vec<FileView>,
        within: Duration,
    ) -> Result<(), Failure> {
        let both = async {
            self.wait_for_holder(sent, &mut state, |_| {}).await;
            self.wait_for_copies(&mut files).await
        };
        // After a timeout, `check` returns the error that says what is missing.
        let _ = timeout(within, both).await;
        Self::check(state, &files)
    }

    /// Waits until another device has the event, or the topic has stopped, and keeps `state` up to date.
    ///
    /// If the node learns from a member that this machine's clock is ahead, it repeats a key-value write under a new
    /// id. That one is then awaited, and `on_rewrite` gets its id.
    pub async fn wait_for_holder(
        &mut self,
        sent: Sent,
        state: &mut PostState,
        mut on_rewrite: impl FnMut(EventId),
    ) {
        let mut awaited = sent.id();
        while state.held_by == 0
            && let Some(event) = self.events.next().await
        {
            match (event, &sent) {
                (TopicEvent::PostState { id, state: now }, _) if id == awaited => *state = now,
                (TopicEvent::Entry { entry }, Sent::Entry(key, _))
                    if *key == entry.key && entry.author.pubkey == self.client.author() =>
                {
                    awaited = entry.revision;
                    *state = entry.state;
                    on_rewrite(awaited);
                }
                _ => {}
            }
        }
    }

    /// Waits until another device has each of the files, and keeps their availability up to date.
    ///
    /// # Errors
    /// Those of [`Client::file`]; [`Code::Closed`].
    pub async fn wait_for_copies(&mut self, files: &mut [FileView]) -> Result<(), Failure> {
        loop {
            for file in files.iter_mut() {
                let details = self.client.file(&self.topic, file.id).await?;
                file.availability = details.file.availability;
            }
            if files.iter().all(|file| file.availability.held_by > 0) {
                return Ok(());
            }
            while !matches!(
                self.events.next().await.ok_or_else(Failure::closed)?,
                TopicEvent::File { .. } | TopicEvent::Resync
            ) {}
        }
    }

    /// Checks that another device has an event and its files.
    ///
    /// # Errors
    /// [`Code::Network`] if none has said so. The event is stored, and will still be sent.
    pub fn check<'f>(
        state: PostState,
        files: impl IntoIterator<Item = &'f FileView>,
    ) -> Result<(), Failure> {
        let has_files = files.into_iter().all(|it| it.availability.held_by > 0);
        if state.held_by > 0 && has_files {
            return Ok(());
        }
        let message = if state.held_by > 0 {
            words!(
                "a member has received it, but nobody has fetched its files yet",
                "メンバーには届きましたが、ファイルはまだ誰も取得していません"
            )
        } else {
            words!(
                "no member has confirmed it yet; it is stored, and will still be sent",
                "受け取りを確認したメンバーはまだいません。保存済みで、あとで送られます"
            )
        };
        Err(Failure::new(Code::Network, message))
    }
}
