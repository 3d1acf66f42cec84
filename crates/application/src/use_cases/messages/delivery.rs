//! Works out which people have received the user's events, for the delivery mark of a post and its list of recipients.
//!
//! A device that has stored an event sends a *receipt*. The store has these receipts by endpoint, and the membership
//! log says which person an endpoint belongs to. In a private topic the result counts people. In a public one it only
//! says whether anybody else has the event.
//!
//! An event that was only sent must never count as delivered, and neither does a receipt from the user's own device.
//!
//! An event with files counts as delivered to a device only once that device has the files too. An edited post counts
//! only with its latest edit, and for a deleted post only the deletion counts. If another of the user's devices wrote
//! that latest change, this one has no receipts for it, and shows no delivery.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    AuthorId, EventId, PeerId, SignedEvent, TopicId, TopicRef, UnixMs,
    event::{Meaning, Reply, is_post},
    topic::Visibility,
};
use tokio::sync::OnceCell;

use crate::{
    Failure,
    engine::{
        Roster, members,
        talks::{Talk, all_talks, first_messages::Message},
    },
    ports::{FileKey, PostState, Receipt},
    use_cases::{
        context::{Local, Running, Stored},
        devices::removed_endpoints,
        files::Claims,
        lookup::scope::Scope,
        messages::receipt_queries::find_own_deletion,
    },
    views::{DeliveryView, MailboxFiles, PostView, ReceiptsView, RecipientView},
};

/// The most receipts that are read for an event of a public topic. It is more than one person has devices, so a receipt
/// from somebody else is among them if there is one.
const PUBLIC_RECEIPTS_MAX: u32 = 64;

/// The number of a thread's newest replies that are searched for replies to a post.
const REPLIES_MAX: u32 = 64;

/// Counts deliveries for one request, and caches what it reads that is the same for all topics.
pub(crate) struct Deliveries<'a> {
    stored: &'a Stored,
    node: Option<&'a Running>,
    /// The direct messages.
    talks: OnceCell<Vec<Talk>>,
    own_devices: OnceCell<BTreeSet<PeerId>>,
    removed_devices: OnceCell<BTreeSet<PeerId>>,
    /// When other devices last confirmed that they still have their files.
    claims: OnceCell<Claims>,
}

/// The evidence that other devices have an event.
#[derive(Default)]
struct Held {
    receipts: Vec<Receipt>,
    /// The devices that have not confirmed lately that they still have the event's files, each with the time since
    /// which it has not.
    unconfirmed: BTreeMap<PeerId, UnixMs>,
    /// Who has replied or reacted to it.
    answered_by: BTreeSet<AuthorId>,
    /// Whether the event waits at a Nostr relay for members who are offline.
    is_in_mailbox: bool,
    /// Whether its files wait at a file server, or why not.
    files: Option<MailboxFiles>,
    /// To how many devices it was sent, and how many have it. It is set only for an edited or deleted post.
    changed_state: Option<PostState>,
}

impl Held {
    /// Narrows the evidence for an edit to the devices that also have its post.
    fn require_post(&mut self, post: Held) {
        let has_post = |peer| post.receipts.iter().any(|it| it.peer == peer);
        self.receipts.retain(|receipt| has_post(receipt.peer));
        // A post that members have confirmed leaves the mailbox after a while.
        self.is_in_mailbox &= post.is_in_mailbox || !post.receipts.is_empty();
        self.unconfirmed = post.unconfirmed;
        self.files = post.files;
    }

    /// Whether these devices still have the event's files: `Ok` if one has confirmed it, otherwise `Err` with the time
    /// since which none has. `None` if there are no devices.
    fn confirmation(&self, holders: impl Iterator<Item = PeerId>) -> Option<Result<(), UnixMs>> {
        let mut latest = None;
        for holder in holders {
            match self.unconfirmed.get(&holder) {
                Some(since) => latest = latest.max(Some(*since)),
                None => return Some(Ok(())),
            }
        }
        latest.map(Err)
    }
}

/// The other people of a private topic, each with their endpoints.
type Recipients = Vec<(AuthorId, BTreeSet<PeerId>)>;

impl<'a> Deliveries<'a> {
    pub(crate) fn new(stored: &'a Stored, node: Option<&'a Running>) -> Self {
        Self {
            stored,
            node,
            talks: OnceCell::new(),
            own_devices: OnceCell::new(),
            removed_devices: OnceCell::new(),
            claims: OnceCell::new(),
        }
    }

    /// Sets the `delivery` of these own posts, and the `state` of those that were edited or deleted.
    pub(crate) async fn add_to(
        &self,
        topic: TopicId,
        mut posts: Vec<&mut PostView>,
    ) -> Result<(), Failure> {
        if posts.is_empty() {
            return Ok(());
        }
        let recipients = self.recipients(topic).await?;
        let limit = match recipients {
            Some(_) => u32::MAX,
            None => PUBLIC_RECEIPTS_MAX,
        };
        let shown = Vec::from_iter(posts.iter().map(|post| &**post));
        let mut all = self
            .gather_evidence(topic, &shown, recipients.as_ref(), limit)
            .await?;
        for post in &mut posts {
            if let Some(held) = all.remove(&post.event.id()) {
                post.delivery = Some(self.count(recipients.as_ref(), &held).await?);
                post.state = held.changed_state.unwrap_or(post.state);
            } else if post.edited.is_some() || post.deleted_at.is_some() {
                post.state = PostState::default();
            }
        }
        Ok(())
    }

    /// Collects the evidence for each post whose latest change was written on this device.
    async fn gather_evidence(
        &self,
        topic: TopicId,
        posts: &[&PostView],
        recipients: Option<&Recipients>,
        limit: u32,
    ) -> Result<BTreeMap<EventId, Held>, Failure> {
        let store = self.stored.store.as_ref();
        let events = Vec::from_iter(posts.iter().map(|post| post.event.clone()));
        let mut all = self.receipts_of(topic, &events, limit).await?;
        // Maps the id of each latest change to its post, and to the evidence for that post if it is still needed.
        let mut changes = BTreeMap::new();
        for post in posts {
            let id = post.event.id();
            if let Some(at) = post.deleted_at {
                all.remove(&id);
                let deletion = find_own_deletion(store, topic, id, at).await?;
                changes.extend(deletion.map(|deletion| (deletion, (*post, None))));
            } else if let Some(edit) = &post.edited {
                changes.insert(edit.id, (*post, all.remove(&id)));
            }
        }
        // An answer proves nothing of a change, so only the unchanged posts are left here.
        self.add_answers(topic, recipients, &mut all).await?;
        if changes.is_empty() {
            return Ok(all);
        }
        let stored = store.get(topic, changes.keys().copied().collect()).await?;
        let events = Vec::from_iter(stored.iter().map(|stored| stored.event.clone()));
        let mut of_changes = self.receipts_of(topic, &events, limit).await?;
        let first_messages = self.list_deposited_messages(topic).await;
        for change in stored {
            let id = change.event.id();
            let Some((mut held, (post, of_post))) = of_changes.remove(&id).zip(changes.remove(&id))
            else {
                continue;
            };
            let mut state = change.state;
            if let Some(of_post) = of_post {
                // Until a direct message has opened, the edit travels as the new text of a first message.
                let edited = Message::new(post.event.order().at(), post.text(), 0);
                held.is_in_mailbox |= first_messages
                    .iter()
                    .any(|it| it.at == edited.at && it.text == edited.text);
                held.require_post(of_post);
                state.held_by = state.held_by.min(post.state.held_by);
            }
            held.changed_state = Some(state);
            all.insert(post.event.id(), held);
        }
        Ok(all)
    }

    /// The user's first messages in a direct message that wait in a mailbox.
    async fn list_deposited_messages(&self, topic: TopicId) -> Vec<Message> {
        match &self.stored.mailboxes {
            Some(mailboxes) => mailboxes.list_deposited_messages(topic).await,
            None => Vec::new(),
        }
    }

    /// The delivery of an event that was written a moment ago, and has no receipts yet.
    pub(crate) async fn unconfirmed(&self, topic: TopicId) -> Result<DeliveryView, Failure> {
        let recipients = self.recipients(topic).await?;
        self.count(recipients.as_ref(), &Held::default()).await
    }

    /// Lists who has an event and who does not.
    pub(crate) async fn receipts(
        &self,
        topic: &TopicRef,
        id: EventId,
    ) -> Result<ReceiptsView, Failure> {
        let (_, source) = self.stored.resolve_source(topic, Scope::Plain).await?;
        let found = self.stored.locate_event(&source, id).await?;
        let (topic, _) = found.ok_or_else(|| Failure::no_event(id))?;
        let store = &self.stored.store;
        let me = self.stored.profile.author;
        let post = match store.posts_by_id(topic, vec![id], me).await?.pop() {
            Some(post) => Some(PostView::from(post)),
            // Any other event, such as a reaction, is judged like a post that was never changed.
            None => (store.get(topic, vec![id]).await?.pop())
                .map(|stored| PostView::bare(stored.event, stored.received_at, stored.state)),
        };
        let people = self.recipients(topic).await?;
        let mut receipts = self
            .gather_evidence(topic, &Vec::from_iter(&post), people.as_ref(), u32::MAX)
            .await?;
        // The event was not written on this device, so there are no receipts for it.
        let Some(held) = receipts.remove(&id) else {
            return Ok(ReceiptsView {
                delivery: None,
                recipients: Vec::new(),
            });
        };
        let delivery = Some(self.count(people.as_ref(), &held).await?);
        let readers = self.list_readers(topic, post.as_ref()).await?;
        let mut recipients = Vec::new();
        for (person, endpoints) in people.unwrap_or_default() {
            let first = first_receipt(&held.receipts, &endpoints);
            recipients.push(RecipientView {
                author: self.stored.get_profile(person).await?.author,
                has_it: first.is_some() || held.answered_by.contains(&person),
                has_read: readers.contains(&person),
                at: first.flatten(),
            });
        }
        recipients.sort_by_key(|recipient| (!recipient.has_it, recipient.at));
        Ok(ReceiptsView {
            delivery,
            recipients,
        })
    }

    /// The people whose read mark covers the present text of a post. Only a running node knows any.
    async fn list_readers(
        &self,
        topic: TopicId,
        post: Option<&PostView>,
    ) -> Result<BTreeSet<AuthorId>, Failure> {
        let post = post.filter(|post| is_post(post.event.kind()) && post.deleted_at.is_none());
        let Some((node, post)) = self.node.zip(post) else {
            return Ok(BTreeSet::new());
        };
        let edited_at = post.edited.as_ref().map(|edit| edit.at);
        let changed_at = post.event.order().at().max(edited_at.unwrap_or_default());
        let marks = node.engine.presence().view().await?.read.into_iter();
        let covering = marks.filter(|mark| mark.topic_id == topic && mark.until >= changed_at);
        Ok(covering.map(|mark| mark.person).collect())
    }

    /// Collects the evidence for each event that was written on this device: its receipts, and whether it is in a
    /// mailbox. For an event with files, a receipt counts only if that device has all the files too.
    async fn receipts_of(
        &self,
        topic: TopicId,
        events: &[SignedEvent],
        limit: u32,
    ) -> Result<BTreeMap<EventId, Held>, Failure> {
        let store = &self.stored.store;
        let now = self.stored.now();
        let ids = events.iter().map(SignedEvent::id).collect();
        let mut receipts = store.receipts(topic, ids, limit).await?;
        let (mailbox, first_messages) = match &self.stored.mailboxes {
            Some(mailboxes) if !receipts.is_empty() => (
                mailboxes.status(topic).await,
                mailboxes.list_deposited_messages(topic).await,
            ),
            _ => (None, Vec::new()),
        };
        let mut files_states = BTreeMap::new();
        if let Some(mailboxes) = self.stored.mailboxes.as_ref().filter(|_| mailbox.is_some()) {
            let posts = events.iter().filter(|it| {
                is_post(it.kind()) && receipts.contains_key(&it.id()) && !it.files().is_empty()
            });
            let posts = Vec::from_iter(posts.map(SignedEvent::id));
            files_states = mailboxes.describe_files(topic, posts).await?;
        }
        let deposited = mailbox.map(|it| it.evidence.deposited).unwrap_or_default();
        let mut all = BTreeMap::new();
        for event in events {
            let Some(receipts) = receipts.remove(&event.id()) else {
                continue;
            };
            let files = event.files().into_iter().map(|file| file.id);
            let keys = BTreeSet::from_iter(files.map(|file| FileKey { topic, file }));
            // The first messages of a direct message reach the mailbox in other events, so they are matched by their
            // time.
            let mut held = Held {
                is_in_mailbox: deposited.contains(&event.id())
                    || first_messages.iter().any(|it| it.at == event.order().at()),
                files: files_states.remove(&event.id()),
                ..Held::default()
            };
            // For an event without files, every receipt counts.
            let Some(library) = self.stored.library.as_ref().filter(|_| !keys.is_empty()) else {
                held.receipts = receipts;
                all.insert(event.id(), held);
                continue;
            };
            let records = store.file_records(keys.iter().copied().collect()).await?;
            let claims = self.claims.get_or_try_init(|| library.claims()).await?;
            // If a file has no record here, nobody is known to have it, so no receipt counts.
            if let Some(first) = records.first().filter(|_| records.len() == keys.len()) {
                // A device needs both the receipt and the files, because it may have got the same files from another
                // post.
                let has_all = |peer| records.iter().all(|it| it.holders.contains(&peer));
                for receipt in receipts.into_iter().filter(|it| has_all(it.peer)) {
                    let peer = receipt.peer;
                    held.receipts.push(receipt);
                    let since = claims.unconfirmed_since(first, peer, now);
                    // A device confirms all its files at once, so its last confirmation may be older than this event.
                    // Never report a time before the event was written.
                    let since = since.map(|since| since.max(event.order().at()));
                    held.unconfirmed.extend(since.map(|since| (peer, since)));
                }
            }
            all.insert(event.id(), held);
        }
        Ok(all)
    }

    /// Adds who has replied or reacted to those posts of a private topic for which a receipt is missing.
    ///
    /// A member who never connects to this device sends it no receipt, but an answer proves that they have the post. It
    /// does not prove that they have its files, so posts with files are left out.
    async fn add_answers(
        &self,
        topic: TopicId,
        recipients: Option<&Recipients>,
        all: &mut BTreeMap<EventId, Held>,
    ) -> Result<(), Failure> {
        // Look only at posts that some device has confirmed, but that lack the receipt of at least one person.
        let lacks_one = |held: &Held| {
            let mut people = recipients.into_iter().flatten();
            !held.receipts.is_empty()
                && people.any(|(_, theirs)| first_receipt(&held.receipts, theirs).is_none())
        };
        let open = all.iter().filter(|(_, held)| lacks_one(held));
        let open = Vec::from_iter(open.map(|(id, _)| *id));
        if open.is_empty() {
            return Ok(());
        }
        let store = &self.stored.store;
        let me = self.stored.profile.author;
        let mut posts = store.posts_by_id(topic, open, me).await?;
        posts.retain(|post| post.event.files().is_empty());
        // Collect pairs of a post and a person who answered it: first the reactions, then the replies in its thread.
        let mut answers = Vec::new();
        let mut roots = BTreeSet::new();
        for post in &posts {
            let id = post.event.id();
            let reactors = post.reactions.iter().flat_map(|reaction| &reaction.by);
            answers.extend(reactors.map(|(person, _)| (id, *person)));
            let root = reply_of(&post.event).map(|reply| reply.root);
            roots.extend(root.or((post.answers.count > 0).then_some(id)));
        }
        for root in roots {
            for post in store.thread(topic, root, REPLIES_MAX, me).await? {
                answers
                    .extend(reply_of(&post.event).map(|reply| (reply.parent, post.event.author())));
            }
        }
        for post in &posts {
            let id = post.event.id();
            if let Some(held) = all.get_mut(&id) {
                let own = answers.iter().filter(|(target, _)| *target == id);
                held.answered_by.extend(own.map(|(_, person)| *person));
            }
        }
        Ok(())
    }

    /// Turns the evidence for one event into its delivery state. `recipients` is `None` in a public topic.
    async fn count(
        &self,
        recipients: Option<&Recipients>,
        held: &Held,
    ) -> Result<DeliveryView, Failure> {
        let devices = held.receipts.iter().map(|receipt| receipt.peer);
        // `counted` gets one item for each person who has the event, and at most one in a public topic. An `Err` item
        // says since when that person has not confirmed that they still have its files.
        let (view, counted) = match recipients {
            Some(people) => {
                let counted = people.iter().filter_map(|(person, theirs)| {
                    let holders = devices.clone().filter(|peer| theirs.contains(peer));
                    let answer = held.answered_by.contains(person).then_some(Ok(()));
                    held.confirmation(holders).or(answer)
                });
                let counted = Vec::from_iter(counted);
                (DeliveryView::private(counted.len(), people.len()), counted)
            }
            None if held.receipts.is_empty() => (DeliveryView::public(false), Vec::new()),
            None => {
                let own = self.own_devices().await?;
                let others = held.confirmation(devices.filter(|peer| !own.contains(peer)));
                (
                    DeliveryView::public(others.is_some()),
                    Vec::from_iter(others),
                )
            }
        };
        // If nobody else has the event, say at least whether another of the user's devices has. Removed devices do not
        // count.
        let mut is_on_own_device = false;
        if counted.is_empty() && !held.receipts.is_empty() {
            let removed = removed_endpoints(self.stored.book.as_ref());
            let removed = self.removed_devices.get_or_try_init(|| removed).await?;
            let own = self.own_devices().await? - removed;
            is_on_own_device = first_receipt(&held.receipts, &own).is_some();
        }
        Ok(DeliveryView {
            is_on_own_device,
            is_in_mailbox: held.is_in_mailbox,
            files: held.files,
            files_unconfirmed_since: counted.into_iter().filter_map(Result::err).min(),
            ..view
        })
    }

    /// The people who should get an event in this topic. `None` for a public topic.
    async fn recipients(&self, topic: TopicId) -> Result<Option<Recipients>, Failure> {
        let Some(roster) = self.roster(topic).await? else {
            return Ok(None);
        };
        let talks = self
            .talks
            .get_or_try_init(|| all_talks(self.stored.store.as_ref()))
            .await?;
        // In a direct message, the other person counts even before they have accepted, and after they have left.
        let mut people = match talks.iter().find(|talk| talk.topic == topic) {
            Some(talk) => vec![talk.person],
            None => {
                let members = members::members(&roster).members.into_iter();
                members.map(|member| member.author.pubkey).collect()
            }
        };
        people.retain(|person| *person != self.stored.profile.author);
        let mut endpoints = members::endpoints(&roster);
        let with_endpoints = |person| (person, endpoints.remove(&person).unwrap_or_default());
        Ok(Some(people.into_iter().map(with_endpoints).collect()))
    }

    /// The endpoints of all devices that were ever paired with this one.
    async fn own_devices(&self) -> Result<&BTreeSet<PeerId>, Failure> {
        self.own_devices
            .get_or_try_init(|| self.read_own_devices())
            .await
    }

    /// Reads the user's endpoints from the membership logs of the hidden topics through which their devices sync.
    async fn read_own_devices(&self) -> Result<BTreeSet<PeerId>, Failure> {
        let mut own = BTreeSet::new();
        for topic in self.stored.list_joined().await? {
            if topic.visibility == Visibility::Private
                && topic.name.is_of_devices()
                && let Some(roster) = self.roster(topic.id).await?
            {
                let endpoints = members::endpoints(&roster).remove(&self.stored.profile.author);
                own.extend(endpoints.unwrap_or_default());
            }
        }
        Ok(own)
    }

    /// The members of a private topic, from the running node or else from the database. `None` for a public topic.
    async fn roster(&self, topic: TopicId) -> Result<Option<Roster>, Failure> {
        if let Some(running) = self.node.and_then(|node| node.engine.topic(&topic)) {
            let Some(group) = running.group() else {
                return Ok(None);
            };
            // If the topic has ended meanwhile, the book still has its log.
            if let Ok(roster) = group.roster().await {
                return Ok(Some(roster));
            }
        }
        let group = self.stored.book.group(topic).await?;
        Ok(group.map(|group| Roster::stored(group, self.stored.now()).unwrap_or_default()))
    }
}

impl Local {
    pub(crate) fn deliveries(&self) -> Deliveries<'_> {
        Deliveries::new(self.stored(), self.running())
    }

    pub(crate) async fn list_receipts(
        &self,
        topic: &TopicRef,
        id: EventId,
    ) -> Result<ReceiptsView, Failure> {
        self.deliveries().receipts(topic, id).await
    }
}

fn reply_of(event: &SignedEvent) -> Option<Reply> {
    match event.meaning() {
        Meaning::Post { reply } => reply,
        _ => None,
    }
}

/// `Some` if one of these endpoints has sent a receipt, with the time of the first one if that is known.
fn first_receipt(receipts: &[Receipt], endpoints: &BTreeSet<PeerId>) -> Option<Option<UnixMs>> {
    let theirs = receipts.iter().filter(|one| endpoints.contains(&one.peer));
    theirs.map(|one| one.at).min()
}
