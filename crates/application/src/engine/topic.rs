//! The methods of [`TopicHandle`] with which the use cases post, react, edit, delete, read and watch a joined topic.
//!
//! A write signs an event and sends it to the topic's actor, which stores it and hands it to the neighbours. A read
//! asks the store, or takes a snapshot of the actor.
//!
//! A moderated public topic runs as two *halves*: the *plain topic*, in which anybody can write, and the *circle
//! topic*, which has only the events of approved people. An event may be stored in either half, or in both.

use std::{iter, sync::atomic::Ordering};

use kukuri_domain::{
    Attachment, AuthorId, ClockView, EventId, EventOrder, PeerId, SignedEvent, SwarmId, TopicId,
    TopicKeys, TopicName, UnixMs,
    event::{Draft, Meaning, PhotoOf, Profile, Quoted, ShapeError, is_post, next_own_at},
    file::FileHash,
    limits::{EVENT_BYTES_MAX, REACTION_BYTES_MAX},
    mailbox::{Pointer, SealedFile, ServerId, SmallCopy},
    roster::KeyRequest,
    timer::Timer,
};
use kukuri_protocol::{discovery::Neighbour, safeguard::Safeguard};
use tokio::sync::{broadcast, oneshot};

use super::{
    closed::TopicClosed,
    group_handle::GroupHandle,
    handle::{Command, PostError, Posted, Snapshot, TopicHandle},
};
use crate::{
    catalogue::causes::{Conclusion, Diagnosis},
    engine::diagnosis,
    ports::{BookmarkRecord, IdentityError, Page, PostState, StoreError, StoredEvent},
    views::{
        AuthorView, ExplainView, LimitsView, PeerView, PostView, TopicEvent, TopicView,
        topic_parts::{Activity, TopicDetails, TopicState},
    },
};

impl TopicHandle {
    /// The handle for reading and changing the membership of a private topic. `None` in a public topic.
    pub fn group(&self) -> Option<&GroupHandle> {
        self.group.as_ref()
    }

    /// The current name of the topic on this device.
    pub fn name(&self) -> TopicName {
        self.audience.topic_name(&self.keys)
    }

    /// The topic's id and, in a public topic, its keys. A private topic's keys and name change while it runs, so they
    /// may be outdated here: use [`name`](Self::name) for the name.
    pub fn keys(&self) -> &TopicKeys {
        &self.keys
    }

    /// The id of the gossip topic. `None` in a private topic while this device has no secret that is safe to send with.
    pub(crate) fn swarm(&self) -> Option<SwarmId> {
        self.group
            .as_ref()
            .map_or(Some(self.keys.swarm), GroupHandle::swarm)
    }

    /// Whether files may be exchanged with a peer that has proved that it knows a key of the topic. In a private topic
    /// the peer must also be a member device, because a removed one still has the old keys.
    pub(crate) fn admits(&self, peer: PeerId) -> bool {
        // A `Safeguard` is always on, except in simulations that check that its absence is noticed.
        let has_place = |group: &GroupHandle| group.endpoints().contains(&peer);
        peer != self.ports.network.local_peer()
            && (self.group.as_ref().is_none_or(has_place)
                || !Safeguard::GiveFilesToMembersOnly.is_on())
    }

    /// The author to whom a peer belongs, if the peer has proved it.
    pub(crate) fn author_of(&self, peer: PeerId) -> Option<AuthorId> {
        self.audience.author_of(peer).map(|author| author.pubkey)
    }

    /// An author together with their name, if that is in memory. The store is not asked.
    pub(crate) fn named(&self, author: AuthorId) -> AuthorView {
        self.audience.named(author)
    }

    /// The user, with their name.
    pub fn own_author(&self) -> AuthorView {
        self.audience.own_author()
    }

    /// Signs and stores a post, and hands it to the neighbours. When it returns `Ok`, the post is on the disk. The post
    /// never expires, even if the topic has a timer for disappearing messages.
    ///
    /// # Errors
    /// [`PostError`]; then the post is not stored.
    pub async fn post(&self, text: &str) -> Result<Posted, PostError> {
        self.submit(self.sign_post(text, None, &[], None).await?)
            .await
    }

    /// Signs a post or a reply for [`submit`](Self::submit). With files, the text may be empty. With a `timer`, the
    /// post expires after that time.
    pub(crate) async fn sign_post(
        &self,
        text: &str,
        reply_to: Option<EventId>,
        files: &[Attachment],
        timer: Option<Timer>,
    ) -> Result<SignedEvent, PostError> {
        let text = match check_text(text) {
            Err(PostError::Empty) if !files.is_empty() => "",
            checked => checked.map(|()| text)?,
        };
        let draft = match reply_to {
            None => Draft::post(self.keys.tag(), text, self.next_own_time()),
            Some(to) => {
                let to = self.post_of(to).await?;
                let root = self.root_of(&to).await?;
                Draft::reply_in(self.keys.tag(), root, &to, text, self.next_own_time())
            }
        };
        let draft = draft.with_files(files).with_timer(timer);
        Ok(self.ports.identity.sign(draft).await?)
    }

    /// Sets the user's profile photo or the topic's photo, or removes it if `file` is `None`. Doing it again with the
    /// same time changes nothing.
    pub(crate) async fn set_photo(
        &self,
        of: PhotoOf,
        file: Option<&Attachment>,
        at: UnixMs,
    ) -> Result<Posted, PostError> {
        self.publish(Draft::photo(self.keys.tag(), of, file, at))
            .await
    }

    /// Publishes a *small copy* of a picture in one of the user's posts, unless the post was deleted or sent again
    /// meanwhile. Doing it again changes nothing.
    ///
    /// A small copy is a reduced JPEG inside an event of its own. Unlike the file, it can wait in the topic's mailbox
    /// for members who are offline.
    pub(crate) async fn add_small_copy(
        &self,
        post: EventOrder,
        file: FileHash,
        jpeg: &[u8],
    ) -> Result<(), PostError> {
        let _one_at_a_time = self.entry_writing.lock().await;
        let live = self.ports.store.get_live(self.keys.id, vec![post.id]);
        if let Some(stored) = live.await?.pop() {
            let draft = Draft::small_copy(self.keys.tag(), post, file, jpeg);
            self.publish(draft.ending_by(stored.event.expires_at()))
                .await?;
        }
        Ok(())
    }

    /// Publishes a *pointer*, which says at which file server the files of one of the user's posts wait, and has their
    /// keys. Returns its id, or `None` if the post was deleted or sent again meanwhile.
    pub(crate) async fn add_pointer(
        &self,
        post: EventOrder,
        server: ServerId,
        files: &[SealedFile],
    ) -> Result<Option<EventId>, PostError> {
        let _one_at_a_time = self.entry_writing.lock().await;
        let live = self.ports.store.get_live(self.keys.id, vec![post.id]);
        let Some(stored) = live.await?.pop() else {
            return Ok(None);
        };
        let draft = Draft::pointer(self.keys.tag(), post, server, files);
        let posted = self.publish(draft.ending_by(stored.event.expires_at()));
        Ok(Some(posted.await?.event.id()))
    }

    /// The stored small copies of a post's pictures, including deleted ones, and its live pointers. Only private topics
    /// have any.
    pub(super) async fn list_small_copies(
        &self,
        post: &SignedEvent,
    ) -> Result<Vec<SignedEvent>, StoreError> {
        if self.group.is_none() || post.files().is_empty() {
            return Ok(Vec::new());
        }
        let mut copies = self.ports.store.small_copies(self.keys.id, post).await?;
        copies.retain(|event| {
            event.is_erased() || SmallCopy::read(event).is_some_and(|copy| copy.belongs_to(post))
        });
        let place = vec![(post.order(), post.author())];
        let pointers = self.ports.store.pointers(self.keys.id, place).await?;
        let belongs = |it: &SignedEvent| Pointer::read(it).is_some_and(|it| it.belongs_to(post));
        copies.extend(pointers.into_iter().filter(belongs));
        Ok(copies)
    }

    /// Signs a quote for [`submit`](Self::submit). With empty `words` it is a repost.
    pub(crate) async fn sign_quote(
        &self,
        quoted: Quoted<'_>,
        words: &str,
        timer: Option<Timer>,
    ) -> Result<SignedEvent, PostError> {
        let draft = Draft::quote(self.keys.tag(), quoted, words, self.next_own_time());
        Ok(self.ports.identity.sign(draft.with_timer(timer)).await?)
    }

    /// Reacts to a post of the topic with an emoji or a short word. The reaction expires with the post.
    ///
    /// # Errors
    /// [`PostError`]; then the reaction is not stored.
    pub async fn react(&self, to: EventId, content: &str) -> Result<Posted, PostError> {
        let content = content.trim();
        let is_fine = !content.is_empty()
            && content.len() <= REACTION_BYTES_MAX
            && !content.contains(|c: char| c.is_control() || c.is_whitespace());
        if !is_fine {
            return Err(PostError::NoReaction);
        }
        let to = self.post_of(to).await?;
        let at = self.next_own_time();
        let draft = Draft::reaction(self.keys.tag(), &to, content, at);
        self.publish(draft.ending_by(to.expires_at())).await
    }

    /// Replaces the text of one of the user's posts. The original text can still be read.
    ///
    /// # Errors
    /// [`PostError`]; then the post keeps its text.
    pub async fn edit(&self, id: EventId, text: &str) -> Result<Posted, PostError> {
        let post = self.post_of(id).await?;
        // An edit without content does not count. To remove a caption, it names the post's files, as a post without
        // one does. Readers hide those lines.
        let urls = Vec::from_iter(post.files().into_iter().map(|file| file.url)).join("\n");
        let text = if text.trim().is_empty() { &urls } else { text };
        check_text(text)?;
        let author = self.ports.identity.author();
        if post.author() != author {
            return Err(PostError::NotYours);
        }
        let store = &self.ports.store;
        let topic = self.half_with(id).await?;
        let stored = store.posts_by_id(topic, vec![id], author).await?;
        if stored.iter().any(|post| post.deleted_at.is_some()) {
            return Err(PostError::Deleted(id));
        }
        // The edit with the latest time wins. Date this one after the post and its last edit, even if the clock has
        // gone back since.
        let edited = stored.iter().filter_map(|post| post.edited.as_ref());
        let last = edited.map(|edited| edited.at).max();
        let last = last.unwrap_or_default().max(post.order().at());
        let at = self.next_own_time().max(UnixMs(last.0 + 1));
        let draft = Draft::edit(self.keys.tag(), id, text, at);
        self.publish(draft.ending_by(post.expires_at())).await
    }

    /// Asks all members to delete one of the user's events: a reaction, one edit, or a post together with its edits,
    /// the small copies of its pictures and its pointers.
    ///
    /// # Errors
    /// [`PostError`]; then the event, or some of its edits, may not be deleted.
    pub async fn delete(&self, id: EventId) -> Result<Posted, PostError> {
        let event = self.event_of(id).await?;
        if event.author() != self.ports.identity.author() {
            return Err(PostError::NotYours);
        }
        let topic = self.half_with(id).await?;
        let edits = async || {
            if is_post(event.kind()) {
                self.ports.store.edits_of(topic, id).await
            } else {
                Ok(Vec::new())
            }
        };
        // No small copy may be written between this list and the deletion.
        let _one_at_a_time = self.entry_writing.lock().await;
        let copies = self.list_small_copies(&event).await?;
        let mut deleted = edits().await?;
        let mut parts = deleted.clone();
        parts.extend(copies.iter().map(SignedEvent::id));
        let posted = self.publish_deletion(&event, parts).await?;
        // One deletion can name only a limited number of edits. Each edit holds a text of the post, so go on until none
        // is left.
        loop {
            let rest = edits().await?;
            if rest.is_empty() || rest == deleted {
                return Ok(posted);
            }
            self.publish_deletion(&event, rest.clone()).await?;
            deleted = rest;
        }
    }

    /// Publishes a deletion that names `event` and its `parts`, which are its edits, small copies and pointers.
    async fn publish_deletion(
        &self,
        event: &SignedEvent,
        parts: Vec<EventId>,
    ) -> Result<Posted, PostError> {
        // A deletion has no effect on events that are dated after it, and the clock may have gone back since they were
        // written. So date it no earlier than its targets.
        let topic = self.half_with(event.id()).await?;
        let stored = self.ports.store.get(topic, parts).await?;
        let ended = iter::once(event).chain(stored.iter().map(|part| &part.event));
        let targets = Vec::from_iter(ended.clone().map(|ended| (ended.id(), ended.kind())));
        let at = ended.fold(self.next_own_time(), |at, ended| at.max(ended.order().at()));
        self.publish(Draft::deletion(self.keys.tag(), &targets, at))
            .await
    }

    /// Sends an invite, or one of the first messages of a direct message, encrypted for one person of the topic. The
    /// other members pass it on and cannot read it.
    ///
    /// # Errors
    /// [`PostError`]; then nothing was sent.
    pub async fn send_invite(
        &self,
        person: AuthorId,
        ticket: &str,
        until: UnixMs,
    ) -> Result<Posted, PostError> {
        let sealed = self.ports.identity.seal(ticket, person).await?;
        let at = self.next_own_time();
        self.publish(Draft::invitation(self.keys.tag(), &sealed, until, at))
            .await
    }

    /// Asks the admins of a private topic to confirm the user's new member key, which replaces a lost or stolen one.
    pub(crate) async fn send_key_request(&self, request: &KeyRequest) -> Result<Posted, PostError> {
        self.publish(request.draft(self.keys.group, self.next_own_time()))
            .await
    }

    /// Copies into this topic a post that the user wrote elsewhere, with its original time `at` and its expiry `end`.
    /// Doing it again changes nothing, because the copy gets the same id.
    ///
    /// # Errors
    /// [`PostError`].
    pub async fn post_again(
        &self,
        text: &str,
        files: &[Attachment],
        at: UnixMs,
        end: Option<UnixMs>,
    ) -> Result<Posted, PostError> {
        let draft = Draft::post(self.keys.tag(), text, at).with_files(files);
        self.publish(draft.ending_by(end)).await
    }

    /// Publishes the user's profile in this topic, unless the topic already has the same one.
    ///
    /// # Errors
    /// [`PostError`]; then nothing was published.
    pub(super) async fn tell_profile(&self, profile: &Profile) -> Result<(), PostError> {
        let store = &self.ports.store;
        let author = self.ports.identity.author();
        let told = store.profile_in(self.keys.id, author).await?;
        let is_same = told.as_ref().is_some_and(|told| told.profile == *profile);
        let told_at = told.map_or(UnixMs::default(), |told| told.at);
        // Members refuse a profile that is dated in the future, because the local clock was wrong. Publish such a
        // profile again even if it has not changed.
        let is_early = told_at.is_ahead_of(self.ports.clock.now().unix);
        if is_same && !is_early {
            return Ok(());
        }
        let at = self.next_own_time();
        let draft = |at| Draft::profile(self.keys.tag(), profile, at);
        // A changed profile must win over the stored one, even if that is dated later. See `publish_replacing`.
        let replaced: &[UnixMs] = if is_same { &[] } else { &[told_at] };
        self.publish_replacing(at, replaced, draft).await.map(drop)
    }

    /// Reads a stored event from either half of the topic.
    pub(super) async fn event_of(&self, id: EventId) -> Result<SignedEvent, PostError> {
        let topic = self.half_with(id).await?;
        let found = self.ports.store.get(topic, vec![id]).await?;
        let found = found.into_iter().next();
        found
            .map(|stored| stored.event)
            .ok_or(PostError::NoEvent(id))
    }

    /// Reads a stored post. Fails if the event is not a post, or has expired.
    async fn post_of(&self, id: EventId) -> Result<SignedEvent, PostError> {
        let event = self.event_of(id).await?;
        let now = self.ports.clock.now().unix;
        if is_post(event.kind()) && !event.has_expired(now) {
            Ok(event)
        } else {
            Err(PostError::NoEvent(id))
        }
    }

    /// The root of the thread that a post is in, for a reply to name.
    ///
    /// Older versions of kukuri replied to Nostr chat messages with Nostr notes, so a thread can mix both kinds. NIP-10
    /// does not let a note reply to a chat message. So if the root is of another kind than the post, the post itself
    /// becomes the root.
    async fn root_of(&self, post: &SignedEvent) -> Result<EventId, PostError> {
        let Meaning::Post { reply: Some(reply) } = post.meaning() else {
            return Ok(post.id());
        };
        let topic = self.half_with(reply.root).await?;
        let root = self.ports.store.get(topic, vec![reply.root]).await?;
        let is_note = |root: &StoredEvent| root.event.kind() == post.kind();
        Ok(if root.first().is_none_or(is_note) {
            reply.root
        } else {
            post.id()
        })
    }

    /// Signs and stores an event, and hands it to the neighbours.
    pub(super) async fn publish(&self, draft: Draft) -> Result<Posted, PostError> {
        self.submit(self.ports.identity.sign(draft).await?).await
    }

    /// Stores one of the user's events, and hands it to the neighbours. In a moderated topic it goes to each half that
    /// accepts it, and succeeds if one of them stores it.
    pub(crate) async fn submit(&self, event: SignedEvent) -> Result<Posted, PostError> {
        let verified = event
            .clone()
            .verify()
            .map_err(|error| IdentityError::Key(Box::new(error)))?;
        let mut answers = Vec::new();
        for half in self.halves_for(&verified) {
            let event = verified.clone();
            let (reply, answer) = oneshot::channel();
            // A closed topic drops `reply`, and so fails below.
            let _ = half.commands.send(Command::Post { event, reply }).await;
            answers.push(answer);
        }
        // Combine the answers: a success beats an error, and of two successes the one with more recipients wins. The
        // initial error remains only if no half accepts the event.
        let mut state: Result<PostState, PostError> = Err(PostError::NotAMember);
        for answer in answers {
            let answer = answer.await.unwrap_or_else(|_| Err(TopicClosed.into()));
            state = match (state, answer) {
                (Ok(one), Ok(other)) if one.sent_to > other.sent_to => Ok(one),
                (Ok(one), Err(_)) => Ok(one),
                (_, answer) => answer,
            };
        }
        Ok(Posted {
            id: event.id(),
            event,
            state: state?,
        })
    }

    /// The newest posts before `before`, newest first, without muted authors.
    ///
    /// # Errors
    /// [`StoreError`].
    pub async fn read(
        &self,
        limit: u32,
        before: Option<EventOrder>,
    ) -> Result<Vec<PostView>, StoreError> {
        let page = Page {
            before,
            ..Page::newest(limit)
        };
        let reader = self.ports.identity.author();
        let stored = self.ports.store.posts(self.keys.id, page, reader).await?;
        Ok(stored.into_iter().map(PostView::from).collect())
    }

    /// Marks the topic as read up to `up_to`.
    ///
    /// A post that arrives late can be dated before the read mark, and still counts as unread. Such posts are marked
    /// too: all of them, or only those in `seen` if it is given.
    ///
    /// # Errors
    /// [`StoreError`].
    pub async fn mark_read(
        &self,
        up_to: EventOrder,
        seen: Option<Vec<EventId>>,
    ) -> Result<(), StoreError> {
        for topic in self.stored_ids() {
            self.ports
                .store
                .mark_read(topic, up_to, seen.clone())
                .await?;
        }
        self.announce(TopicEvent::Read);
        Ok(())
    }

    /// The ids under which the topic's events are stored: its own, and that of its circle topic if it is moderated.
    pub(crate) fn stored_ids(&self) -> impl Iterator<Item = TopicId> + use<> {
        iter::once(self.keys.id).chain(self.circle().map(|circle| circle.id()))
    }

    /// Stores that the user has bookmarked a post of this topic, or removed the bookmark. Returns whether the record
    /// took effect, which it does not if a newer one is stored.
    ///
    /// # Errors
    /// [`StoreError`].
    pub async fn set_bookmark(&self, record: BookmarkRecord) -> Result<bool, StoreError> {
        let id = record.post;
        let counts = self.ports.store.set_bookmark(record).await?;
        if counts {
            self.announce(TopicEvent::PostChanged { id });
        }
        Ok(counts)
    }

    /// Marks the topic as in use, for example because it is on a screen. Discovery then searches for members more often
    /// for a while.
    pub fn look_at(&self) {
        self.attention.notify_one();
        if let Some(other) = self.other_half() {
            other.attention.notify_one();
        }
    }

    /// Subscribes to the topic's events. While somebody subscribes, discovery searches for members more often.
    ///
    /// A subscriber that is too slow misses events, and is told so. The stream ends when the topic is left.
    pub fn subscribe(&self) -> broadcast::Receiver<TopicEvent> {
        match self.listeners.upgrade() {
            Some(listeners) => {
                let events = listeners.subscribe();
                self.look_at();
                events
            }
            // The actor has ended, so return a stream that is closed already.
            None => broadcast::channel(1).1,
        }
    }

    /// Like [`subscribe`](Self::subscribe), for a caller that only has to wake at each event.
    pub(crate) fn watch(&self) -> tokio::sync::watch::Receiver<()> {
        let wakes = self.listeners.upgrade().unwrap_or_default().watch();
        self.look_at();
        wakes
    }

    /// Lists the neighbours, which are the peers that this node is directly connected to in the topic.
    ///
    /// # Errors
    /// [`TopicClosed`].
    pub async fn peers(&self) -> Result<Vec<PeerView>, TopicClosed> {
        let snapshot = self.snapshot(false).await?;
        Ok(self.peer_views(&snapshot).await)
    }

    /// The topic's state and figures, such as its connection, its unread count and its size.
    ///
    /// # Errors
    /// [`StoreError`] from counting; [`StoreError::Closed`] when the topic was left.
    pub async fn view(&self) -> Result<TopicView, StoreError> {
        Ok(TopicView::new(self.state().await?, TopicDetails::default()))
    }

    /// The engine's part of the topic's view.
    pub(crate) async fn state(&self) -> Result<TopicState, StoreError> {
        let snapshot = self.snapshot(false).await.map_err(|_| StoreError::Closed)?;
        self.state_at(&snapshot).await
    }

    /// Whether the topic is flooded by too many recent events, or full of entries and profiles. `None` if it is
    /// neither, or was left.
    pub(crate) async fn limits(&self) -> Option<LimitsView> {
        let snapshot = self.snapshot(false).await.ok()?;
        self.with_circle(snapshot.limits).await
    }

    /// Adds to the limits of a plain topic whether its circle topic is flooded.
    async fn with_circle(&self, own: Option<LimitsView>) -> Option<LimitsView> {
        let Some(circle) = self.circle_topic().filter(|it| it.keys.id != self.keys.id) else {
            return own;
        };
        match circle.snapshot(false).await {
            Ok(snapshot) if snapshot.limits.is_some() => Some(LimitsView {
                is_circle_flooded: true,
                ..own.unwrap_or_default()
            }),
            _ => own,
        }
    }

    /// Explains how the topic searched for members and whom it reached, and names the likely cause if something is
    /// wrong.
    ///
    /// # Errors
    /// As [`TopicHandle::view`].
    pub async fn explain(&self) -> Result<ExplainView, StoreError> {
        let snapshot = self.snapshot(true).await.map_err(|_| StoreError::Closed)?;
        let topic = TopicView::new(self.state_at(&snapshot).await?, TopicDetails::default());
        let peers = self.peer_views(&snapshot).await;
        let mut explained = ExplainView {
            state: topic.state,
            topic,
            sources: snapshot.sources,
            attempts: snapshot.attempts,
            peers,
            conclusion: Conclusion::default(),
        };
        let network = self.ports.network.status().await;
        let put_off_as = self.group.as_ref().and_then(GroupHandle::put_off_as);
        let cause = diagnosis::of_topic(&explained, &network, put_off_as);
        explained.conclusion = cause.map(Diagnosis::from).into();
        Ok(explained)
    }

    /// Sends an event to the local subscribers of this topic and to those of all topics, unless its author is muted.
    /// Nothing goes to peers.
    pub(crate) fn announce(&self, event: TopicEvent) {
        if let Some(event) = self.audience.shown(&self.keys, event) {
            self.audience.notify(&self.keys, &event);
            self.notify(event);
        }
    }

    /// Sends an event only to the local subscribers of this topic.
    pub(super) fn notify(&self, event: TopicEvent) {
        if let Some(listeners) = self.listeners.upgrade() {
            listeners.notify(event);
        }
    }

    pub(super) async fn network_changed(&self) {
        // This fails if the topic was left meanwhile, and then nothing needs to be done.
        let _ = self.commands.send(Command::NetworkChanged).await;
    }

    /// Tells the actor that the membership has just exchanged logs or a secret with this member, so that it tries the
    /// member again. It never waits, so that it cannot hold up the membership.
    pub(super) fn member_reached(&self, peer: PeerId) {
        // If the topic is too busy, it tries the member at the usual time.
        let _ = self.commands.try_send(Command::MemberReached(peer));
    }

    /// Asks the actor for its present state. `with_attempts` adds the sources and the past attempts to find members.
    pub(super) async fn snapshot(&self, with_attempts: bool) -> Result<Snapshot, TopicClosed> {
        let (reply, answer) = oneshot::channel();
        self.commands
            .send(Command::Snapshot {
                with_attempts,
                reply,
            })
            .await
            .map_err(|_| TopicClosed)?;
        answer.await.map_err(|_| TopicClosed)
    }

    async fn state_at(&self, snapshot: &Snapshot) -> Result<TopicState, StoreError> {
        let reader = self.ports.identity.author();
        let mut summary = self.ports.store.summary(self.keys.id, reader).await?;
        // Only simulations switch this safeguard off.
        if !Safeguard::CountLatePosts.is_on() {
            summary.unread -= summary.late;
        }
        let (in_step, out_of_step) = self.compared_devices(snapshot, &summary).await?;
        Ok(TopicState {
            name: self.name(),
            id: self.keys.id,
            visibility: self.keys.visibility,
            epoch: snapshot.epoch,
            standing: self.group.as_ref().map(GroupHandle::standing),
            summary,
            limits: self.with_circle(snapshot.limits).await,
            activity: Activity {
                state: Some(snapshot.state),
                neighbours: snapshot.neighbours.len(),
                fingerprint: snapshot.summary.map(|ours| hex(&ours.fingerprint)),
                in_step,
                out_of_step,
                stalled: snapshot.stalled,
                clock: self.clock_view(snapshot),
                counters: snapshot.counters,
                flow: snapshot.flow,
            },
        })
    }

    /// How far the local clock is from the neighbours' clocks.
    pub(super) fn clock_view(&self, snapshot: &Snapshot) -> ClockView {
        let clocks = snapshot.clocks.values().copied().collect();
        ClockView::of(clocks, self.ports.clock.is_synchronised())
    }

    /// The name of each connected member who has told their time, and the milliseconds by which their clock is ahead.
    pub(crate) async fn list_member_clocks(&self) -> Result<Vec<(String, i64)>, TopicClosed> {
        let clocks = self.snapshot(false).await?.clocks.into_iter();
        let named = clocks.map(|(peer, ahead_ms)| {
            let name = self.audience.author_of(peer).and_then(|it| it.name);
            (name.unwrap_or_else(|| peer.short().to_string()), ahead_ms)
        });
        Ok(named.collect())
    }

    async fn peer_views(&self, snapshot: &Snapshot) -> Vec<PeerView> {
        let ids = snapshot.neighbours.iter().map(|(peer, _)| *peer).collect();
        let paths = self.ports.network.paths(ids).await;
        let view = |(peer, neighbour): &(PeerId, Neighbour)| {
            let path = paths.iter().find(|path| path.peer == *peer);
            let author = self.audience.author_of(*peer);
            let told = snapshot.clocks.get(peer).copied();
            PeerView {
                id: *peer,
                name: author.as_ref().and_then(|author| author.name.clone()),
                author,
                path: path.map_or(kukuri_domain::peer::PathKind::None, |path| path.kind),
                rtt_ms: path.and_then(|path| path.rtt_ms),
                clock_skew_ms: told.or_else(|| path?.clock_skew_ms),
                found_by: neighbour.found_by,
                found_after_ms: neighbour.found_after_ms,
                search_ms: neighbour.search_ms,
                topics: vec![self.name()],
                topic_ids: vec![self.keys.id],
                connected_at: neighbour.since.unix,
            }
        };
        snapshot.neighbours.iter().map(view).collect()
    }

    /// The time for the user's next event in this topic: now, but always later than their last event ([`next_own_at`]).
    pub(super) fn next_own_time(&self) -> UnixMs {
        let now = self.ports.clock.now().unix;
        let next = |last: u64| next_own_at(UnixMs(last), now);
        let last = self
            .last_own_at
            .try_update(Ordering::AcqRel, Ordering::Acquire, |last| {
                Some(next(last).0)
            })
            // The update cannot fail, because its closure always returns `Some`.
            .unwrap_or_default();
        next(last)
    }
}

fn check_text(text: &str) -> Result<(), PostError> {
    if text.trim().is_empty() {
        return Err(PostError::Empty);
    }
    if text.len() > EVENT_BYTES_MAX {
        Err(ShapeError::TooLarge(text.len()).into())
    } else {
        Ok(())
    }
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}
