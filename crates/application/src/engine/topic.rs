//! The methods of [`TopicHandle`] with which the use cases post, react, edit, delete, read and watch a joined topic.
//!
//! A write signs an event and sends it to the topic's actor, which stores it and hands it to the neighbours. A read
//! asks the store, or takes a snapshot of the actor. In a moderated topic, the *halves* are the plain topic and the
//! circle topic, which has only the events of approved people.

use std::{iter, sync::atomic::Ordering};

use kukuri_domain::{
    Attachment, AuthorId, ClockView, EventId, EventOrder, PeerId, SignedEvent, SwarmId, TopicId,
    TopicKeys, TopicName, UnixMs,
    event::{Draft, Meaning, PhotoOf, Profile, Quoted, ShapeError, is_post, next_own_at},
    file::FileHash,
    limits::{EVENT_BYTES_MAX, REACTION_BYTES_MAX},
    mailbox::SmallCopy,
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
    views::{AuthorView, ExplainView, LimitsView, PeerView, PostView, TopicEvent, TopicView},
};

impl TopicHandle {
    /// Who belongs to the topic, and what its members can do about that; `None` in a public one.
    pub fn group(&self) -> Option<&GroupHandle> {
        self.group.as_ref()
    }

    /// The current name of the topic on this profile.
    pub fn name(&self) -> TopicName {
        self.audience.topic_name(&self.keys)
    }

    /// The id and, in a public topic, the keys. The keys and the [`name`](Self::name) of a private one change.
    pub fn keys(&self) -> &TopicKeys {
        &self.keys
    }

    /// The id of the gossip topic. `None` while this device has no secret of a private topic that is safe to send with.
    pub(crate) fn swarm(&self) -> Option<SwarmId> {
        self.group
            .as_ref()
            .map_or(Some(self.keys.swarm), GroupHandle::swarm)
    }

    /// Whether files may be exchanged with a peer that has proved that it knows a key of the topic. In a private topic
    /// the peer must also be a member device, because a removed one still has the old keys.
    pub(crate) fn admits(&self, peer: PeerId) -> bool {
        let has_place = |group: &GroupHandle| group.endpoints().contains(&peer);
        peer != self.ports.network.local_peer()
            && (self.group.as_ref().is_none_or(has_place)
                || !Safeguard::GiveFilesToMembersOnly.is_on())
    }

    /// The author to whom a peer belongs, if the peer has proved it.
    pub(crate) fn author_of(&self, peer: PeerId) -> Option<AuthorId> {
        self.audience.author_of(peer).map(|author| author.pubkey)
    }

    /// An author with the name that is at hand.
    pub(crate) fn named(&self, author: AuthorId) -> AuthorView {
        self.audience.named(author)
    }

    /// The author of what is posted here, by name.
    pub fn own_author(&self) -> AuthorView {
        self.audience.own_author()
    }

    /// Signs and stores a post, and hands it to the neighbours. When it returns `Ok`, the post is
    /// on the disk. It has no end, whatever the topic's timer is.
    ///
    /// # Errors
    /// [`PostError`]; then the post is not stored.
    pub async fn post(&self, text: &str) -> Result<Posted, PostError> {
        self.submit(self.sign_post(text, None, &[], None).await?)
            .await
    }

    /// Signs a post or an answer for [`submit`](Self::submit). With files, the text may be empty.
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

    /// Sets a photo, or removes it. Doing it again with the same time changes nothing.
    pub(crate) async fn set_photo(
        &self,
        of: PhotoOf,
        file: Option<&Attachment>,
        at: UnixMs,
    ) -> Result<Posted, PostError> {
        self.publish(Draft::photo(self.keys.tag(), of, file, at))
            .await
    }

    /// Publishes a small copy of a picture in an own post, unless the post was deleted or sent again meanwhile. Doing
    /// it again changes nothing.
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

    /// The stored small copies of a post's pictures, including deleted ones. Only private topics have any.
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
        Ok(copies)
    }

    /// Signs a quote for [`submit`](Self::submit). Without words it is a repost.
    pub(crate) async fn sign_quote(
        &self,
        quoted: Quoted<'_>,
        words: &str,
        timer: Option<Timer>,
    ) -> Result<SignedEvent, PostError> {
        let draft = Draft::quote(self.keys.tag(), quoted, words, self.next_own_time());
        Ok(self.ports.identity.sign(draft.with_timer(timer)).await?)
    }

    /// Reacts to a post of the topic with a sign or a short word.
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

    /// Gives an own post of the topic another text. The first one stays to be seen.
    ///
    /// # Errors
    /// [`PostError`]; then the post says what it said.
    pub async fn edit(&self, id: EventId, text: &str) -> Result<Posted, PostError> {
        check_text(text)?;
        let post = self.post_of(id).await?;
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
        // The latest counts, also where the clock went back since.
        let edited = stored.iter().filter_map(|post| post.edited.as_ref());
        let last = edited.map(|edited| edited.at).max();
        let last = last.unwrap_or_default().max(post.order().at());
        let at = self.next_own_time().max(UnixMs(last.0 + 1));
        let draft = Draft::edit(self.keys.tag(), id, text, at);
        self.publish(draft.ending_by(post.expires_at())).await
    }

    /// Asks everybody to delete an own event of the topic: a post with its edits and small copies, one edit, or a
    /// reaction.
    ///
    /// # Errors
    /// [`PostError`]; then some or all of it stays.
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

    /// Sends a ticket or a first message to one person of the topic. The others pass it on and cannot read it.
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

    /// Asks the admins of a private topic to confirm a new member key.
    pub(crate) async fn send_key_request(&self, request: &KeyRequest) -> Result<Posted, PostError> {
        self.publish(request.draft(self.keys.group, self.next_own_time()))
            .await
    }

    /// Posts once more what this author wrote in another topic at `at`, with the `end` that it had there. Doing it
    /// again changes nothing.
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
        // Members refuse a profile that was published while the clock was ahead, so it has to be repeated.
        let is_early = told_at.is_ahead_of(self.ports.clock.now().unix);
        if is_same && !is_early {
            return Ok(());
        }
        let at = self.next_own_time();
        let draft = |at| Draft::profile(self.keys.tag(), profile, at);
        let replaced: &[UnixMs] = if is_same { &[] } else { &[told_at] };
        self.publish_replacing(at, replaced, draft).await.map(drop)
    }

    pub(super) async fn event_of(&self, id: EventId) -> Result<SignedEvent, PostError> {
        let topic = self.half_with(id).await?;
        let found = self.ports.store.get(topic, vec![id]).await?;
        let found = found.into_iter().next();
        found
            .map(|stored| stored.event)
            .ok_or(PostError::NoEvent(id))
    }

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
    /// Earlier versions answered Nostr chat messages with Nostr notes. NIP-10 allows no note to answer a chat message,
    /// so if the root is of another kind than the post, the post itself becomes the root.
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

    /// Stores an own event, and hands it to the neighbours. In a moderated topic it goes to each half that takes it,
    /// and succeeds if one of them stores it.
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

    /// Marks the topic as read up to `up_to`. Posts that arrived late, behind the read mark, are marked too: all of
    /// them, or only those in `seen` if it is given.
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

    /// The topic's id, and that of its circle topic if it has a founder.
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

    /// Notes that somebody looks at the topic. Discovery then searches for members more often for a while.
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
            None => broadcast::channel(1).1,
        }
    }

    /// Who is connected.
    ///
    /// # Errors
    /// [`TopicClosed`].
    pub async fn peers(&self) -> Result<Vec<PeerView>, TopicClosed> {
        let snapshot = self.snapshot(false).await?;
        Ok(self.peer_views(&snapshot).await)
    }

    /// Where the topic stands.
    ///
    /// # Errors
    /// [`StoreError`] from counting; [`StoreError::Closed`] when the topic was left.
    pub async fn view(&self) -> Result<TopicView, StoreError> {
        let snapshot = self.snapshot(false).await.map_err(|_| StoreError::Closed)?;
        self.topic_view(&snapshot).await
    }

    /// The limits that the topic has reached. One that was left has none.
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

    /// Why the topic is connected the way it is, and what has to be mended.
    ///
    /// # Errors
    /// As [`TopicHandle::view`].
    pub async fn explain(&self) -> Result<ExplainView, StoreError> {
        let snapshot = self.snapshot(true).await.map_err(|_| StoreError::Closed)?;
        let topic = self.topic_view(&snapshot).await?;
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

    /// Sends an event to the subscribers of this topic and to those of all topics, unless its author is muted.
    pub(crate) fn announce(&self, event: TopicEvent) {
        if let Some(event) = self.audience.shown(event) {
            self.audience.notify(&self.keys, &event);
            self.notify(event);
        }
    }

    pub(super) fn notify(&self, event: TopicEvent) {
        if let Some(listeners) = self.listeners.upgrade() {
            listeners.notify(event);
        }
    }

    pub(super) async fn network_changed(&self) {
        // A topic that was left meanwhile has no network to look at.
        let _ = self.commands.send(Command::NetworkChanged).await;
    }

    /// Tells the actor that the membership has reached a member. It never waits, so that it cannot hold up the
    /// membership.
    pub(super) fn member_reached(&self, peer: PeerId) {
        // If the topic is too busy, it tries the member at the usual time.
        let _ = self.commands.try_send(Command::MemberReached(peer));
    }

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

    async fn topic_view(&self, snapshot: &Snapshot) -> Result<TopicView, StoreError> {
        let reader = self.ports.identity.author();
        let mut summary = self.ports.store.summary(self.keys.id, reader).await?;
        if !Safeguard::CountLatePosts.is_on() {
            summary.unread -= summary.late;
        }
        let (in_step, out_of_step) = self.compared_devices(snapshot, &summary).await?;
        Ok(TopicView {
            name: self.name(),
            id: self.keys.id,
            visibility: self.keys.visibility,
            epoch: snapshot.epoch,
            standing: self.group.as_ref().map(GroupHandle::standing),
            talk: None,
            founder: None,
            replaced: None,
            replaces: None,
            mailbox: None,
            timer: None,
            timer_change: None,
            expired_unconfirmed: 0,
            circle_id: None,
            title: None,
            original_title: None,
            notify: None,
            last_post: None,
            state: Some(snapshot.state),
            neighbours: snapshot.neighbours.len(),
            posts: summary.posts,
            unread: summary.unread,
            late: summary.late,
            dated_ahead: summary.dated_ahead,
            last_post_at: summary.last_post_at,
            complete_since: summary.complete_since(),
            stored_bytes: summary.bytes,
            spared_bytes: summary.spared_bytes,
            current_bytes: summary.current_bytes,
            ceiling_bytes: summary.bytes_max,
            fingerprint: snapshot.summary.map(|ours| hex(&ours.fingerprint)),
            complete_with: Some(in_step.len() as u64),
            in_step,
            out_of_step,
            stalled: snapshot.stalled,
            limits: self.with_circle(snapshot.limits).await,
            clock: self.clock_view(snapshot),
            counters: snapshot.counters,
            flow: snapshot.flow,
        })
    }

    pub(super) fn clock_view(&self, snapshot: &Snapshot) -> ClockView {
        let clocks = snapshot.clocks.values().copied().collect();
        ClockView::of(clocks, self.ports.clock.is_synchronised())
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

    /// The present, but later than this author's last post here ([`next_own_at`]).
    pub(super) fn next_own_time(&self) -> UnixMs {
        let now = self.ports.clock.now().unix;
        let next = |last: u64| next_own_at(UnixMs(last), now);
        let last = self
            .last_own_at
            .fetch_update(Ordering::AcqRel, Ordering::Acquire, |last| {
                Some(next(last).0)
            })
            .unwrap_or_default(); // Never: there always is a next one.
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
