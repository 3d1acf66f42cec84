//! Short forms of the most common requests, such as `join` and `post`, which fill in the usual parameters.
//!
//! Most only call the full method that the table in `request` declares.

use kukuri_domain::{AuthorId, EventId, FileId, TopicName, TopicRef, UnixMs};
use zeroize::Zeroizing;

use super::{Client, FileForm, Pending};
#[cfg(doc)]
use crate::Code;
use crate::{
    Failure,
    engine::EntryWrite,
    use_cases::{
        messages::posts::read::ReadQuery,
        values::{EntryForm, check_count},
    },
    views::{
        EntryView, FoundedView, InviteView, PeerView, PostView, SyncView, TicketView, TopicView,
    },
};

impl Client {
    /// Joins a public topic by its name, or opens the private topic that has the name; see
    /// [`join_topic`](Self::join_topic).
    ///
    /// # Errors
    /// Those of [`join_topic`](Self::join_topic).
    pub fn join(&self, topic: impl Into<TopicRef>) -> Pending<'_, TopicView> {
        self.join_topic(topic, false, None)
    }

    /// Joins the public topic of this name, even if a private topic has or had the name.
    ///
    /// # Errors
    /// Those of [`join_topic`](Self::join_topic).
    pub fn join_public(&self, topic: impl Into<TopicRef>) -> Pending<'_, TopicView> {
        self.join_topic(topic, true, None)
    }

    /// Founds a private topic: [`create_as`](Self::create_as) without a `local_name`.
    ///
    /// # Errors
    /// Those of [`create_as`](Self::create_as).
    pub fn create_private(&self, name: TopicName) -> Pending<'_, TopicView> {
        self.create_as(name, None, None)
    }

    /// Founds a private topic for the people of another: [`create_from_with`](Self::create_from_with) with
    /// `through_public` off.
    ///
    /// # Errors
    /// Those of [`create_from_with`](Self::create_from_with).
    pub fn create_from(
        &self,
        name: TopicName,
        from: impl Into<TopicRef>,
        without: Vec<AuthorId>,
        local_name: Option<TopicName>,
        spelling: Option<&str>,
    ) -> Pending<'_, FoundedView> {
        self.create_from_with(name, from, without, local_name, spelling, false)
    }

    /// Opens a direct message: [`talk_with`](Self::talk_with) with `through_public` off.
    ///
    /// # Errors
    /// Those of [`talk_with`](Self::talk_with).
    pub fn talk(&self, person: AuthorId) -> Pending<'_, TopicView> {
        self.talk_with(person, false)
    }

    /// Joins a private topic with an invite: [`accept_as`](Self::accept_as) without a `local_name`.
    ///
    /// # Errors
    /// Those of [`accept_as`](Self::accept_as).
    pub fn accept(&self, ticket: &str) -> Pending<'_, TopicView> {
        self.accept_as(ticket, None)
    }

    /// Makes an invite: [`invite_labelled`](Self::invite_labelled) without a label.
    ///
    /// # Errors
    /// Those of [`invite_labelled`](Self::invite_labelled).
    pub fn invite(
        &self,
        topic: impl Into<TopicRef>,
        once: bool,
        expires_at: Option<UnixMs>,
    ) -> Pending<'_, TicketView> {
        self.invite_labelled(topic, once, expires_at, None)
    }

    /// The open invites of a private topic.
    ///
    /// # Errors
    /// Those of [`list_invites`](Self::list_invites).
    pub fn invites(&self, topic: impl Into<TopicRef>) -> Pending<'_, Vec<InviteView>> {
        self.list_invites(topic, false)
    }

    /// Signs and stores a post and hands it to the members that are connected. When it returns
    /// `Ok`, the post is on the disk.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::NotJoined`], [`Code::TooLong`], [`Code::Empty`], [`Code::Refused`], [`Code::DiskFull`]
    /// and other storage errors; then the post is not stored.
    pub fn post(&self, topic: impl Into<TopicRef>, text: &str) -> Pending<'_, PostView> {
        self.publish(topic, text, None, Vec::new())
    }

    /// Posts a text with files: [`publish_with_timer`](Self::publish_with_timer) without checking the topic's timer.
    ///
    /// # Errors
    /// Those of [`publish_with_timer`](Self::publish_with_timer).
    pub fn publish(
        &self,
        topic: impl Into<TopicRef>,
        text: &str,
        reply_to: Option<EventId>,
        files: Vec<FileForm>,
    ) -> Pending<'_, PostView> {
        self.publish_with_timer(topic, text, reply_to, files, None)
    }

    /// Answers a post of the topic; otherwise as [`post`](Self::post).
    ///
    /// # Errors
    /// [`Code::NoEvent`], and those of [`post`](Self::post).
    pub fn reply(
        &self,
        topic: impl Into<TopicRef>,
        to: EventId,
        text: &str,
    ) -> Pending<'_, PostView> {
        self.publish(topic, text, Some(to), Vec::new())
    }

    /// Quotes a post: [`quote_with_timer`](Self::quote_with_timer) without checking the topic's timer.
    ///
    /// # Errors
    /// Those of that request.
    pub fn quote(
        &self,
        topic: impl Into<TopicRef>,
        id: EventId,
        text: &str,
        into: Option<TopicRef>,
    ) -> Pending<'_, PostView> {
        self.quote_with_timer(topic, id, text, into, None)
    }

    /// Forwards a post: [`forward_with_timer`](Self::forward_with_timer) without checking the timer of `into`.
    ///
    /// # Errors
    /// Those of that request.
    pub fn forward(
        &self,
        topic: impl Into<TopicRef>,
        id: EventId,
        into: impl Into<TopicRef>,
        file: Option<FileId>,
        to_public: bool,
        with_location: bool,
    ) -> Pending<'_, PostView> {
        self.forward_with_timer(topic, id, into, file, to_public, with_location, None)
    }

    /// Finds a topic whose posts can be read: a joined one, or one that was left and is not erased.
    ///
    /// # Errors
    /// Those of [`read`](Self::read).
    pub async fn readable_topic(&self, topic: impl Into<TopicRef>) -> Result<TopicView, Failure> {
        Ok(self.read(ReadQuery::newest(topic, 0)).await?.topic)
    }

    /// Who is connected in a topic.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::NotJoined`].
    pub fn peers(&self, topic: impl Into<TopicRef>) -> Pending<'_, Vec<PeerView>> {
        self.peers_of(Some(topic.into()))
    }

    /// Who is connected in any topic.
    ///
    /// # Errors
    /// [`Code::NoNode`].
    pub fn all_peers(&self) -> Pending<'_, Vec<PeerView>> {
        self.peers_of(None)
    }

    /// Syncs for at most `timeout_ms`; see [`request_sync`](Self::request_sync). To learn whether that was enough, use
    /// [`sync_for`](Self::sync_for).
    ///
    /// # Errors
    /// Those of [`request_sync`](Self::request_sync).
    pub fn sync_topics(
        &self,
        topic: Option<TopicRef>,
        timeout_ms: u64,
        without_files: bool,
    ) -> Pending<'_, Vec<SyncView>> {
        self.request_sync(topic, timeout_ms, without_files, false)
    }

    /// Exchanges the events and files of one topic, or of all: [`sync_topics`](Self::sync_topics) with files.
    ///
    /// # Errors
    /// Those of [`sync_topics`](Self::sync_topics).
    pub fn sync(&self, topic: Option<TopicRef>, timeout_ms: u64) -> Pending<'_, Vec<SyncView>> {
        self.sync_topics(topic, timeout_ms, false)
    }

    /// Marks everything up to and including this post as read: [`mark_seen`](Self::mark_seen) without a list.
    ///
    /// # Errors
    /// Those of [`mark_seen`](Self::mark_seen).
    pub fn mark_read(&self, topic: impl Into<TopicRef>, up_to: EventId) -> Pending<'_, ()> {
        self.mark_seen(topic, up_to, None)
    }

    /// The owner key of a private topic, as text to be saved in a file. It is a secret.
    ///
    /// # Errors
    /// Those of [`remove_member`](Self::remove_member).
    pub async fn owner_key(
        &self,
        topic: impl Into<TopicRef>,
    ) -> Result<Zeroizing<String>, Failure> {
        self.owner_key_text(topic).await.map(Zeroizing::new)
    }

    /// Writes entries: signs, stores and hands them to the members that are connected. When it
    /// returns `Ok`, all are on the disk. The conditions are checked before any write, against
    /// the local store only: another member may write the same key at the same time.
    ///
    /// # Errors
    /// [`Code::NoEntry`] and [`Code::Conflict`] if a condition does not hold, and nothing was written;
    /// [`Code::TooLong`], [`Code::Request`], [`Code::NoNode`], [`Code::NotJoined`], [`Code::Refused`],
    /// [`Code::DiskFull`] and other storage errors.
    pub async fn write_entries(
        &self,
        topic: impl Into<TopicRef>,
        writes: Vec<EntryWrite>,
    ) -> Result<Vec<EntryView>, Failure> {
        // Check the number here already, because too many writes would not fit into a line of the control socket.
        check_count(writes.len())?;
        let writes = writes.into_iter().map(EntryForm::from).collect();
        self.write_forms(topic, writes).await
    }

    /// Writes entries as an older or a modified program can, also under `.kukuri/`. It needs a node in this process.
    ///
    /// # Errors
    /// Those of [`write_entries`](Self::write_entries).
    #[cfg(feature = "testing")]
    pub async fn write_any_entries(
        &self,
        topic: impl Into<TopicRef>,
        writes: Vec<EntryWrite>,
    ) -> Result<Vec<EntryView>, Failure> {
        let super::Way::Local(local) = &self.way else {
            return Err(Failure::closed());
        };
        let topic = topic.into();
        Box::pin(local.node()?.write_any_entries(&topic, writes)).await
    }
}
