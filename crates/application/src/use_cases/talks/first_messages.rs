//! Sends *first messages*: copies of what the user writes in a direct message (a *talk*) before both people are its
//! members, which is when the talk *opens*. Until then no post can pass between the two. So the copies are encrypted
//! for the other person, and travel through private topics that both are in, the *carriers*. They expire with the
//! *request*, the invite to the talk.
//!
//! One event has all of the user's messages, so each new message, edit or deletion sends the whole list again. A
//! background task *reviews* the talks after each change: it sends what has changed, and deletes the received first
//! messages whose posts have arrived.
//!
//! Must never send them through a public topic, where a removed device of either person could decrypt them.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use kukuri_domain::{AuthorId, EventId, TopicId, TopicName, UnixMs};
use kukuri_protocol::json::record_key;
use serde::{Deserialize, Serialize};
use tokio::{sync::Notify, time::sleep};

use super::{JoinedTalk, Talks};
use crate::{
    Failure,
    engine::talks::{
        Talk, find_talk,
        first_messages::{MESSAGES_MAX, Message, ReceivedMessages, Sealed, list_received, post_at},
    },
    engine::unsent::unsent_in,
    engine::{TopicHandle, requests::all_sent},
    ports::{Page, RecordKey},
    use_cases::account::preferences::json,
    views::{Hold, TopicEvent},
};

/// The shortest time between two reviews.
const PAUSE: Duration = Duration::from_secs(2);

/// The longest time between two reviews while messages are held back because of a lost device. No event announces the
/// end of that danger.
const RECHECK: Duration = Duration::from_secs(60);

/// The number of newest own posts that are read to build the first messages of a talk.
const POSTS_READ_MAX: u32 = 1_000;

/// The last sending of each talk. A damaged record counts as empty. The messages are then sent once more, which the
/// receiver does not notice.
const SENDINGS: RecordKey<BTreeMap<TopicId, Sending>> = record_key("talks/sent-lines").expendable();

/// The record of a sending, which outlasts a restart. Without it each start would send the same messages again, and
/// those events would crowd the posts of the shared topic out of its mailbox.
#[derive(Serialize, Deserialize)]
struct Sending {
    /// A hash of the messages and their carriers. The record keeps no text, because the user may delete that.
    digest: String,
    at: UnixMs,
    until: UnixMs,
    events: Vec<(TopicId, EventId)>,
}

/// The first messages that this node has last sent for a talk since it started.
#[derive(Clone)]
pub(crate) struct Sent {
    pub(crate) to: AuthorId,
    /// The time at which the request and the messages expire, and the messages themselves.
    content: (UnixMs, Sealed),
    /// The event that has them in each carrier.
    pub(crate) events: Vec<(TopicId, EventId)>,
}

impl Sent {
    pub(crate) fn messages(&self) -> &[Message] {
        self.content.1.messages()
    }
}

/// For each talk, the newest event with first messages that was announced to its subscribers.
type Announced = BTreeMap<TopicId, EventId>;

impl Talks {
    /// Reviews the talks that have not opened after each change, until the future is dropped.
    pub(crate) async fn follow_first_messages(self) {
        let changed = Arc::new(Notify::new());
        let mut announced = Announced::new();
        self.engine.notify_on(triggers_review, &changed);
        self.engine.notify_on_log_change(&changed);
        loop {
            let reviewed = self.review_first_messages(&mut announced).await;
            let must_recheck = reviewed.unwrap_or_else(|failure| {
                tracing::info!(why = %failure.in_one_line(), "failed to send the first messages of a talk");
                true
            });
            sleep(PAUSE).await;
            tokio::select! {
                biased;
                () = changed.notified() => {}
                () = sleep(RECHECK), if must_recheck => {}
            }
        }
    }

    /// Sends the first messages now, if the topic is a talk that has not opened. The next review may come too late,
    /// because a node that was started for one command ends with it. After a failure that review tries again.
    pub(crate) async fn send_first_messages_of(&self, topic: &TopicHandle) {
        let sending = async {
            if let Some(talk) = self.talk_of(topic).await? {
                for joined in self.list_joined(|it| it.topic == talk.topic).await? {
                    self.send_first_messages(&joined).await?;
                }
            }
            Ok::<_, Failure>(())
        };
        if let Err(failure) = sending.await {
            tracing::info!(why = %failure.in_one_line(), "failed to send the first messages of a talk");
        }
    }

    /// Returns the reason why some of the user's messages will not reach the other person before the talk opens.
    pub(crate) async fn hold_of(&self, joined: &JoinedTalk) -> Result<Option<Hold>, Failure> {
        if !joined.is_unopened() || joined.talk.person == self.me() {
            return Ok(None);
        }
        let (messages, _) = self.own_messages(&joined.talk).await?;
        // If the talk has no valid request, that has either expired, or has not been sent because a thief may read
        // every topic that could carry it.
        if joined.request_ends_at.is_none() {
            let mut sent = all_sent(self.ports.store.as_ref()).await?.into_iter();
            let waits = sent.any(|it| it.topic == joined.talk.topic && it.waits_for_safe_topic());
            return Ok(if waits {
                (!messages.is_empty()).then_some(Hold::LostDevice)
            } else {
                Some(Hold::RequestEnded)
            });
        }
        if messages.is_empty() {
            return Ok(None);
        }
        let is_over_limit =
            messages.len() > MESSAGES_MAX || !messages.iter().all(Message::is_whole);
        let hold = self.hold_for(joined.talk.person).await?;
        Ok(hold.or(is_over_limit.then_some(Hold::OverLimit)))
    }

    /// Returns the first messages that this node has last sent for a talk.
    pub(crate) async fn get_sent_messages(&self, talk: TopicId) -> Option<Sent> {
        self.sent_messages.lock().await.get(&talk).cloned()
    }

    /// Finds the talks whose first messages are in one of these events. Returns each with the own posts that those
    /// messages are copies of.
    pub(crate) async fn list_posts_sent_in(
        &self,
        events: &[EventId],
    ) -> Result<Vec<(TopicId, Vec<EventId>)>, Failure> {
        let store = self.ports.store.as_ref();
        let mut talks = Vec::new();
        for (talk, sent) in self.sent_messages.lock().await.iter() {
            if sent.events.iter().any(|(_, id)| events.contains(id)) {
                let mut posts = Vec::new();
                for message in sent.messages() {
                    let post = post_at(store, self.me(), *talk, self.me(), message.at).await?;
                    posts.extend(post.map(|order| order.id));
                }
                talks.push((*talk, posts));
            }
        }
        Ok(talks)
    }

    /// Deletes the received first messages that are no longer needed, and sends those of the user. Returns whether any
    /// are held back because of a lost device.
    async fn review_first_messages(&self, announced: &mut Announced) -> Result<bool, Failure> {
        self.engine.all_topics().await;
        // While one talk replaces another the user is in neither, and the messages of the old one would be deleted.
        let one_at_a_time = self.opening.lock().await;
        let talks = self.list_joined(|_| true).await?;
        let all = list_received(self.ports.store.as_ref()).await?;
        for received in &all {
            let joined = talks.iter().find(|one| one.talk.topic == received.talk());
            let current = talks.iter().find(|one| one.talk.person == received.by);
            if let (None, Some(current)) = (joined, current)
                && self.is_of_left_talk(received).await?
            {
                self.tidy_replaced(received, &all, current).await?;
                continue;
            }
            self.tidy(received, joined).await?;
            let id = received.order.id;
            if let Some(joined) = joined.filter(|one| one.talk.person == received.by)
                && announced.insert(received.talk(), id) != Some(id)
            {
                // Announce new first messages as a changed post. Programs built on 0.5.0 fail on a type of event
                // that they do not know.
                joined.topic.announce(TopicEvent::PostChanged { id });
            }
        }
        drop(one_at_a_time);
        let mut is_held = false;
        for joined in &talks {
            is_held |= self.send_first_messages(joined).await? == Some(Hold::LostDevice);
        }
        Ok(is_held)
    }

    /// Whether these are messages of the other person in a talk that the user has left and not erased.
    async fn is_of_left_talk(&self, received: &ReceivedMessages) -> Result<bool, Failure> {
        let talk = find_talk(self.ports.store.as_ref(), received.talk()).await?;
        Ok(received.summary().is_some()
            && talk.is_some_and(|talk| talk.person == received.by)
            && self.ports.book.group(received.talk()).await?.is_some())
    }

    /// Deletes those first messages of a left talk that their author has carried over to the `current` one. The others
    /// do not expire while `current` shows them, because their posts will never come.
    async fn tidy_replaced(
        &self,
        received: &ReceivedMessages,
        all: &[ReceivedMessages],
        current: &JoinedTalk,
    ) -> Result<(), Failure> {
        let store = self.ports.store.as_ref();
        let messages = received.messages_before(current.talk.topic, all, store, self.me());
        let mut messages = messages.await?;
        messages.retain(|(_, is_needless)| *is_needless);
        let gone = messages.iter().map(|(message, _)| message.at).collect();
        Ok(self.local().drop_messages(received, gone).await?)
    }

    /// Deletes the received first messages whose posts have arrived. Deletes all of them if they have expired, unless
    /// the user has joined their talk and it has not opened yet.
    async fn tidy(
        &self,
        received: &ReceivedMessages,
        joined: Option<&JoinedTalk>,
    ) -> Result<(), Failure> {
        if received.until <= self.now() && !joined.is_some_and(JoinedTalk::is_unopened) {
            return Ok(self.local().forget_messages(received).await?);
        }
        let Some(joined) = joined else {
            return Ok(());
        };
        let mut gone = Vec::new();
        // `read` becomes the newest post up to which the user has seen every message in full, without a cut text or
        // missing files.
        let mut read = None;
        let mut is_seen = true;
        for (message, post) in received
            .messages_with_posts(self.ports.store.as_ref(), self.me())
            .await?
        {
            is_seen &= message.at <= received.seen_up_to && message.is_whole();
            if post.is_some() {
                gone.push(message.at);
            }
            if is_seen {
                read = read.max(post);
            }
        }
        // The user has seen these posts as first messages, so they must not count as unread.
        if let Some(order) = read {
            joined.topic.mark_read(order, None).await?;
        }
        if !gone.is_empty() {
            self.local().drop_messages(received, gone).await?;
        }
        Ok(())
    }

    /// Sends the first messages of a talk if they have changed since the last sending. Returns the reason if it held
    /// them back.
    async fn send_first_messages(&self, joined: &JoinedTalk) -> Result<Option<Hold>, Failure> {
        let talk = &joined.talk;
        let Some(until) = joined.request_ends_at.filter(|_| talk.person != self.me()) else {
            return Ok(None);
        };
        let mut sent = self.sent_messages.lock().await;
        let (messages, gone) = self.own_messages(talk).await?;
        let nothing = Sealed::new(talk.topic, Vec::new(), Vec::new());
        let mut content = (until, Sealed::new(talk.topic, messages, gone.clone()));
        let last = sent.get(&talk.topic).map(|last| &last.content);
        if content.1 == nothing || last == Some(&content) {
            return Ok(None);
        }
        let hold = self.hold_for(talk.person).await?;
        if hold.is_some() {
            // The texts are held back. The list of deleted messages tells a thief nothing, so it is still sent.
            content.1 = Sealed::new(talk.topic, Vec::new(), gone);
            if content.1 == nothing || last == Some(&content) {
                return Ok(hold);
            }
        }
        let events = self.send_once(joined, &content.1, until).await?;
        if !events.is_empty() {
            let newest = Sent {
                to: talk.person,
                content,
                events,
            };
            sent.insert(talk.topic, newest);
        }
        Ok(hold)
    }

    /// Returns the events that have these messages in the shared topics, and writes them unless they exist.
    async fn send_once(
        &self,
        joined: &JoinedTalk,
        messages: &Sealed,
        until: UnixMs,
    ) -> Result<Vec<(TopicId, EventId)>, Failure> {
        let talk = &joined.talk;
        let text = json(messages)?;
        let carriers = self
            .carriers()
            .await?
            .for_first_messages(talk.person, messages.messages().is_empty());
        let mut routes = Vec::new();
        for carrier in &carriers {
            // Mark the carrier as in use, so that the node searches for its members more often.
            carrier.topic.look_at();
            // While this device waits to be let in, the user's other devices cannot get the messages through the talk.
            // So they get a second copy, encrypted for the user.
            let needs_copy = joined.is_waiting() && carrier.has_several_devices(self.me());
            routes.push((carrier.topic.keys().id, needs_copy));
        }
        let digest = blake3::hash(json(&(&text, until, &routes))?.as_bytes()).to_string();
        let book = &self.ports.book;
        let now = self.now();
        let mut earlier = book.record(SENDINGS).await?.unwrap_or_default();
        if let Some(last) = earlier.remove(&talk.topic)
            && last.digest == digest
            && !last.at.is_ahead_of(now)
        {
            return Ok(last.events);
        }

        let mut events = Vec::new();
        for (carrier, (id, needs_copy)) in carriers.iter().zip(routes) {
            let topic = &carrier.topic;
            // First messages travel in the same kind of encrypted event as an invite.
            let posted = topic.send_invite(talk.person, &text, until).await?;
            events.push((id, posted.event.id()));
            if needs_copy {
                let copy = topic.send_invite(self.me(), &text, until).await?;
                let local = self.local();
                local.take_first_message(&copy.event, topic.keys()).await?;
            }
        }
        let sending = Sending {
            digest,
            at: now,
            until,
            events: events.clone(),
        };
        let remember = |all: &mut BTreeMap<TopicId, Sending>| {
            all.retain(|_, one| one.until > now);
            all.insert(talk.topic, sending);
        };
        book.update_record(SENDINGS, remember).await?;
        Ok(events)
    }

    /// Returns all that the user wrote for a talk, as posts or as unsent messages, and the times of the deleted ones.
    async fn own_messages(&self, talk: &Talk) -> Result<(Vec<Message>, Vec<UnixMs>), Failure> {
        let store = self.ports.store.as_ref();
        let mut messages = Vec::new();
        let mut gone = Vec::new();
        for message in unsent_in(store, talk).await? {
            match &message.post {
                Some(post) => messages.push(Message::new(message.at, post.content(), 0)),
                None => gone.push(message.at),
            }
        }
        // If both people had asked, this talk may have replaced the user's own. `moved_from` names that one until its
        // posts have been copied here.
        for topic in [Some(talk.topic), talk.moved_from].into_iter().flatten() {
            let page = Page {
                author: Some(self.me()),
                ..Page::newest(POSTS_READ_MAX)
            };
            for post in store.posts(topic, page, self.me()).await? {
                let at = post.event.order().at();
                match post.deleted_at {
                    Some(_) => gone.push(at),
                    // A talk that replaces another has its timer from the start. A copy would not disappear.
                    None if post.event.expires_at().is_some() => {}
                    None => messages.push(Message::new(at, post.text(), post.event.files().len())),
                }
            }
        }
        Ok((messages, gone))
    }
}

/// Whether an event may change the messages of a talk, their request or their carriers.
fn triggers_review(_topic: &TopicName, event: &TopicEvent) -> bool {
    matches!(
        event,
        TopicEvent::Post { .. }
            | TopicEvent::PostChanged { .. }
            | TopicEvent::Invited { .. }
            | TopicEvent::Standing { .. }
            | TopicEvent::TopicJoined
            | TopicEvent::TopicLeft
            | TopicEvent::Resync
    )
}
