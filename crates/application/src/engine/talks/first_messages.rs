//! The format of first messages, and the record of those that came.
//!
//! A first message is a copy of what somebody wrote in a talk that has not opened; `use_cases::talks` explains when it
//! is sent and deleted. All first messages of one person come sealed in one event of a shared topic, of the same kind
//! as a request (ADR 0044).
//!
//! Must never take any from a public topic, nor from somebody who already writes in the talk. A thief with their
//! identity cannot post in the talk, and must not get his words into it this way.

use kukuri_domain::{
    AuthorId, EventId, EventOrder, SignedEvent, TopicId, TopicKeys, UnixMs,
    event::Meaning,
    limits::{EVENT_FUTURE_MS_MAX, INVITATION_MS},
    topic::Visibility,
};
use kukuri_protocol::json::record_key;
use serde::{Deserialize, Serialize};

use super::find_talk;
use crate::{
    engine::local::{LocalEntries, LocalReader},
    ports::{EntryStore, EventStore, Page, RecordKey, StoreError},
    views::FirstMessage,
};

/// The prefix of the keys, which go on with the author. Each other person has one entry, so that nobody can fill the
/// store. Two kinds of entry have the talk in their key too: those of the user, whose messages come from their other
/// devices, and those of a talk that the user had accepted before its sender began another.
const RECEIVED: RecordKey<ReceivedMessages> = record_key(PREFIX);
pub(crate) const PREFIX: &str = "first-message/";

/// The most first messages of one person in a talk.
pub(crate) const MESSAGES_MAX: usize = 20;

/// The most characters of a first message.
pub(crate) const TEXT_CHARS_MAX: usize = 500;

/// The most deleted messages whose times are remembered.
const GONE_MAX: usize = 100;

/// The highest count in the summary. A node of 0.5.0 ignores a summary with a higher one.
const POSTS_MAX: usize = 10;

/// A first message: the start of a post's text, and the number of its files.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Message {
    /// The time of its post, which identifies the message. The post's id cannot: it changes when an unsent message is
    /// edited, or a post is copied to another talk.
    pub(crate) at: UnixMs,
    pub(crate) text: String,
    pub(crate) files: usize,
    /// Whether the post has more text.
    pub(crate) is_cut: bool,
}

impl Message {
    pub(crate) fn new(at: UnixMs, text: &str, files: usize) -> Self {
        let mut chars = text.chars().filter(|c| may_travel(*c));
        Self {
            at,
            text: chars.by_ref().take(TEXT_CHARS_MAX).collect(),
            files,
            is_cut: chars.next().is_some(),
        }
    }

    /// Whether it has the whole text of its post, and the post has no files.
    pub(crate) fn is_whole(&self) -> bool {
        !self.is_cut && self.files == 0
    }
}

/// Whether a character is kept in a first message. Other control characters are dropped: JSON needs six bytes for each,
/// and the messages would no longer fit into one seal.
fn may_travel(c: char) -> bool {
    !c.is_control() || c == '\n' || c == '\t'
}

/// The content of a seal: all messages of one person in one talk.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Sealed {
    /// The newest message, and the number of messages. A node of 0.5.0 needs it, and a stored seal may have
    /// nothing else.
    #[serde(flatten)]
    summary: FirstMessage,
    /// Oldest first.
    #[serde(default, rename = "lines")]
    messages: Vec<Message>,
    /// The times of deleted messages.
    #[serde(default)]
    gone: Vec<UnixMs>,
}

impl Sealed {
    /// Takes the oldest [`MESSAGES_MAX`] of `messages` whose times are not in `gone`.
    pub(crate) fn new(talk: TopicId, mut messages: Vec<Message>, mut gone: Vec<UnixMs>) -> Self {
        gone.sort_unstable_by(|one, other| other.cmp(one));
        gone.dedup();
        messages.retain(|message| !gone.contains(&message.at));
        gone.truncate(GONE_MAX);
        // Of two versions of a message, this keeps the one that came first in `messages`.
        messages.sort_by_key(|message| message.at);
        messages.dedup_by_key(|message| message.at);
        messages.truncate(MESSAGES_MAX);
        let newest = messages.last();
        let summary = FirstMessage {
            topic_id: talk,
            text: newest
                .map(|message| message.text.clone())
                .unwrap_or_default(),
            files: newest.map_or(0, |message| message.files),
            posts: messages.len().min(POSTS_MAX),
        };
        Self {
            summary,
            messages,
            gone,
        }
    }

    /// Oldest first.
    pub(crate) fn messages(&self) -> &[Message] {
        &self.messages
    }
}

/// Reads an opened seal. Returns `None` for a ticket, and for a seal beyond the limits.
fn parse(opened: &str) -> Option<Sealed> {
    let sealed: Sealed = serde_json::from_str(opened).ok()?;
    let is_fine = |message: &Message| {
        Message::new(message.at, &message.text, message.files).text == message.text
    };
    let fits = sealed.summary.text.chars().count() <= TEXT_CHARS_MAX
        && sealed.summary.posts <= POSTS_MAX
        && sealed.messages.len() <= MESSAGES_MAX
        && sealed.gone.len() <= GONE_MAX
        && sealed.messages.iter().all(is_fine);
    fits.then_some(sealed)
}

/// The messages that came from one person.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ReceivedMessages {
    pub(crate) by: AuthorId,
    #[serde(rename = "message")]
    summary: FirstMessage,
    #[serde(default, rename = "lines")]
    messages: Vec<Message>,
    /// The times of the messages that were deleted, or whose posts have arrived.
    #[serde(default)]
    gone: Vec<UnixMs>,
    /// The time of the newest message that the user has seen.
    #[serde(default)]
    pub(crate) seen_up_to: UnixMs,
    /// The position of the newest event that brought any of them.
    pub(crate) order: EventOrder,
    pub(crate) until: UnixMs,
}

impl ReceivedMessages {
    pub(crate) fn talk(&self) -> TopicId {
        self.summary.topic_id
    }

    /// The newest message, unless all are gone.
    pub(crate) fn summary(&self) -> Option<FirstMessage> {
        (self.summary.posts > 0).then(|| self.summary.clone())
    }

    /// When the newest message was written, by its author's clock.
    pub(crate) fn last_written_at(&self) -> Option<UnixMs> {
        let of_summary = (self.summary.posts > 0).then(|| self.order.at());
        self.messages
            .last()
            .map(|message| message.at)
            .or(of_summary)
    }

    /// Returns each message, with the position of its post if that has arrived.
    pub(crate) async fn messages_with_posts(
        &self,
        store: &dyn EventStore,
        me: AuthorId,
    ) -> Result<Vec<(Message, Option<EventOrder>)>, StoreError> {
        if self.messages.is_empty() && self.summary.posts > 0 {
            // A stored seal may have only a summary, without the time of the post. Any earlier post of the author
            // then counts as its post.
            let message = Message::new(self.order.at(), &self.summary.text, self.summary.files);
            let post = newest_post(store, me, self.talk(), self.by, message.at).await?;
            return Ok(vec![(message, post)]);
        }
        let mut messages = Vec::new();
        for message in &self.messages {
            let post = post_at(store, me, self.talk(), self.by, message.at).await?;
            messages.push((message.clone(), post));
        }
        Ok(messages)
    }

    /// Returns each message of a talk that `current` has replaced, and whether it is needed no longer: its post has
    /// arrived, or its author has carried it over to `current`. `all` are the entries of all people.
    pub(crate) async fn messages_before(
        &self,
        current: TopicId,
        all: &[Self],
        store: &dyn EventStore,
        me: AuthorId,
    ) -> Result<Vec<(Message, bool)>, StoreError> {
        let mut carried_over = Vec::new();
        if let Some(next) = find(all, self.by, current) {
            carried_over.extend(next.messages.iter().map(|message| message.at));
            carried_over.extend(&next.gone);
        }
        let mut messages = Vec::new();
        for (message, post) in self.messages_with_posts(store, me).await? {
            let copy = post_at(store, me, current, self.by, message.at).await?;
            let is_needless = post.or(copy).is_some() || carried_over.contains(&message.at);
            messages.push((message, is_needless));
        }
        Ok(messages)
    }

    /// Merges two entries of one author. Their events come in any order, and from several devices. If the entries are
    /// about different talks, the newer one replaces the other.
    fn merged(self, other: Self) -> Self {
        let (newer, older) = if self.order >= other.order {
            (self, other)
        } else {
            (other, self)
        };
        if newer.talk() != older.talk() {
            return newer;
        }
        let merged = Self {
            seen_up_to: newer.seen_up_to.max(older.seen_up_to),
            until: newer.until.max(older.until),
            ..newer
        };
        merged.with(older.messages, older.gone)
    }

    /// Adds messages that it does not have, and removes those that are gone.
    fn with(mut self, messages: Vec<Message>, gone: Vec<UnixMs>) -> Self {
        self.messages.extend(messages);
        self.gone.extend(gone);
        if self.messages.is_empty() && self.gone.is_empty() {
            return self;
        }
        let sealed = Sealed::new(self.talk(), self.messages, self.gone);
        Self {
            summary: sealed.summary,
            messages: sealed.messages,
            gone: sealed.gone,
            ..self
        }
    }
}

/// Lists the stored first messages of all people.
pub(crate) async fn list_received(
    store: &dyn EntryStore,
) -> Result<Vec<ReceivedMessages>, StoreError> {
    LocalReader::new(store).list_values(RECEIVED).await
}

/// Finds a person's first messages for a talk.
pub(crate) fn find(
    all: &[ReceivedMessages],
    by: AuthorId,
    talk: TopicId,
) -> Option<&ReceivedMessages> {
    all.iter().find(|one| one.by == by && one.talk() == talk)
}

/// The position of the post that `by` wrote in a talk at this time, if it is stored.
pub(crate) async fn post_at(
    store: &dyn EventStore,
    me: AuthorId,
    talk: TopicId,
    by: AuthorId,
    at: UnixMs,
) -> Result<Option<EventOrder>, StoreError> {
    let post = newest_post(store, me, talk, by, at).await?;
    Ok(post.filter(|order| order.at() == at))
}

/// The position of the newest post that `by` wrote in a talk up to this time.
async fn newest_post(
    store: &dyn EventStore,
    me: AuthorId,
    talk: TopicId,
    by: AuthorId,
    up_to: UnixMs,
) -> Result<Option<EventOrder>, StoreError> {
    let end = EventOrder {
        created_at: up_to.secs(),
        ms: up_to.subsec_ms(),
        id: EventId([u8::MAX; 32]),
    };
    let page = Page {
        author: Some(by),
        before: Some(end),
        ..Page::newest(1)
    };
    let posts = store.posts(talk, page, me).await?;
    Ok(posts.first().map(|post| post.event.order()))
}

impl LocalEntries {
    /// Stores the messages in an event of `topic`, if they are for this person. Returns whether anything is new.
    pub(crate) async fn take_first_message(
        &self,
        event: &SignedEvent,
        topic: &TopicKeys,
    ) -> Result<bool, StoreError> {
        let Meaning::Invitation(invitation) = event.meaning() else {
            return Ok(false);
        };
        let by = event.author();
        let until = invitation.until;
        let now = self.clock.now().unix;
        let latest = UnixMs(now.0 + INVITATION_MS + EVENT_FUTURE_MS_MAX);
        if topic.visibility == Visibility::Public || until <= now || until > latest {
            return Ok(false);
        }
        let _one_at_a_time = self.writing.lock().await;
        let opened = self.identity.open(invitation.sealed, by).await;
        let Some(mut sealed) = opened.and_then(|opened| parse(&opened)) else {
            return Ok(false);
        };
        let talk = sealed.summary.topic_id;
        if self.store.muted().await?.contains(&by)
            || sealed.messages.iter().any(|it| it.at > latest)
        {
            return Ok(false);
        }
        if self.store.has_written_in(talk, by).await? {
            // The author writes in the talk already, so take no more texts. Still take the deletions: an unsent message
            // that was deleted never becomes a post, so nothing else would remove its first message.
            if sealed.gone.is_empty() {
                return Ok(false);
            }
            sealed.messages.clear();
        }
        let new = ReceivedMessages {
            by,
            summary: sealed.summary,
            messages: Vec::new(),
            gone: Vec::new(),
            seen_up_to: UnixMs::default(),
            order: event.order(),
            until,
        };
        let new = new.with(sealed.messages, sealed.gone);
        let (key, known) = self.find_messages(by, talk).await?;
        let merged = match known.clone() {
            Some(known) => known.merged(new.clone()),
            None => new.clone(),
        };
        // The messages of another talk give way. Keep them if the user has that talk, because their posts may never
        // come.
        for replaced in known.iter().chain([&new]) {
            if replaced.talk() != merged.talk()
                && find_talk(self.store.as_ref(), replaced.talk())
                    .await?
                    .is_some()
            {
                let key = key_with_talk(by, replaced.talk());
                self.overwrite(key, Some(replaced)).await?;
            }
        }
        if known.as_ref() == Some(&merged) {
            return Ok(false);
        }
        // The entry does not expire, because the messages of an accepted talk stay until it opens.
        self.overwrite(key, Some(&merged)).await?;
        Ok(true)
    }

    /// Records that the user has seen a person's messages up to this time.
    pub(crate) async fn mark_messages_seen(
        &self,
        by: AuthorId,
        talk: TopicId,
        up_to: UnixMs,
    ) -> Result<(), StoreError> {
        self.change_messages(by, talk, |received| {
            let newest = received.last_written_at().unwrap_or(received.order.at());
            Some(ReceivedMessages {
                seen_up_to: received.seen_up_to.max(up_to.min(newest)),
                ..received
            })
        })
        .await
    }

    /// Deletes the text of the messages with these times.
    pub(crate) async fn drop_messages(
        &self,
        of: &ReceivedMessages,
        gone: Vec<UnixMs>,
    ) -> Result<(), StoreError> {
        self.change_messages(of.by, of.talk(), |received| {
            Some(received.with(Vec::new(), gone))
        })
        .await
    }

    /// Deletes a person's messages, unless they were renewed meanwhile.
    pub(crate) async fn forget_messages(&self, of: &ReceivedMessages) -> Result<(), StoreError> {
        self.change_messages(of.by, of.talk(), |received| {
            (received.until > of.until).then_some(received)
        })
        .await
    }

    /// Changes a person's messages, or with `None` deletes them.
    async fn change_messages(
        &self,
        by: AuthorId,
        talk: TopicId,
        change: impl FnOnce(ReceivedMessages) -> Option<ReceivedMessages>,
    ) -> Result<(), StoreError> {
        let _one_at_a_time = self.writing.lock().await;
        let (key, known) = self.find_messages(by, talk).await?;
        let Some(known) = known.filter(|received| received.talk() == talk) else {
            return Ok(());
        };
        match change(known.clone()) {
            Some(new) if new == known => Ok(()),
            new => self.overwrite(key, new.as_ref()).await,
        }
    }

    /// Returns the key for a person's messages in a talk, and the entry that is stored there, which may be about
    /// another talk.
    async fn find_messages(
        &self,
        by: AuthorId,
        talk: TopicId,
    ) -> Result<(RecordKey<ReceivedMessages>, Option<ReceivedMessages>), StoreError> {
        let known = self.reader().get(key_with_talk(by, talk)).await?;
        if known.is_some() || by == self.identity.author() {
            return Ok((key_with_talk(by, talk), known));
        }
        Ok((
            RECEIVED.join(by),
            self.reader().get(RECEIVED.join(by)).await?,
        ))
    }
}

fn key_with_talk(by: AuthorId, talk: TopicId) -> RecordKey<ReceivedMessages> {
    RECEIVED.join(format!("{by}/{talk}"))
}

#[cfg(test)]
mod tests {
    use kukuri_domain::limits::ENTRY_VALUE_BYTES_MAX;
    use proptest::prelude::*;

    use super::*;

    const TALK: TopicId = TopicId([1; 32]);

    fn messages(text: &str, count: u64) -> Vec<Message> {
        let message = |at| Message::new(UnixMs(at), text, 0);
        (0..count).map(message).collect()
    }

    /// The entry that the event of this second makes.
    fn received(second: u64, messages: &[(u64, &str)], gone: &[u64]) -> ReceivedMessages {
        let empty = ReceivedMessages {
            by: AuthorId([2; 32]),
            summary: Sealed::new(TALK, Vec::new(), Vec::new()).summary,
            messages: Vec::new(),
            gone: Vec::new(),
            seen_up_to: UnixMs(0),
            order: EventOrder {
                created_at: second,
                ms: 0,
                id: EventId([0; 32]),
            },
            until: UnixMs(0),
        };
        let messages = messages
            .iter()
            .map(|(at, text)| Message::new(UnixMs(*at), text, 0));
        empty.with(
            messages.collect(),
            gone.iter().copied().map(UnixMs).collect(),
        )
    }

    #[test]
    fn events_of_two_devices_give_the_same_messages_in_any_order() {
        let first = received(1, &[(1, "one"), (2, "tow")], &[]);
        let phone = received(2, &[(3, "three")], &[]);
        let last = received(3, &[(2, "two")], &[1]);
        let expected = received(3, &[(2, "two"), (3, "three")], &[1]);
        for order in [[&first, &phone, &last], [&last, &first, &phone]] {
            let merged = order.into_iter().cloned().reduce(ReceivedMessages::merged);
            assert_eq!(merged.as_ref(), Some(&expected));
        }
    }

    #[test]
    fn the_entry_of_0_2_0_decodes_and_the_stored_names_stay() {
        let expected = received(1, &[], &[]);
        let released = serde_json::json!({
            "by": expected.by,
            "message": { "topic_id": TALK, "text": "", "files": 0, "posts": 0 },
            "order": expected.order,
            "until": 0,
        });
        let decoded = RECEIVED.decode_value(Some(released.to_string().as_bytes()));
        assert_eq!(decoded.expect("it decodes"), Some(expected));
        let stored = serde_json::json!(received(1, &[(1, "one")], &[]));
        assert_eq!(stored["lines"][0]["text"], "one");
    }

    #[test]
    fn the_largest_content_fits_a_seal_and_the_released_parser() {
        let gone = (0..200).map(|n| UnixMs(u64::MAX - n)).collect();
        let sealed = Sealed::new(TALK, messages(&"\u{1}🌸".repeat(600), 30), gone);
        let json = serde_json::to_string(&sealed).expect("JSON");
        assert!(json.len() < ENTRY_VALUE_BYTES_MAX - 8_192);
        let released: FirstMessage = serde_json::from_str(&json).expect("it ignores the rest");
        assert_eq!((released.text, released.posts), ("🌸".repeat(500), 10));
        assert_eq!(parse(&json), Some(sealed));
    }

    proptest! {
        #[test]
        fn parser_first_message_keeps_its_limits(
            text in "(?s).{0,600}",
            message in "[a🌸\n]{0,600}\u{1}?",
            posts in 0..20_usize,
            count in 0..25_u64,
            gone in 0..120_usize,
        ) {
            prop_assert_eq!(parse(&text), None);
            let is_message_fine = message.chars().count() <= TEXT_CHARS_MAX && !message.contains('\u{1}');
            let fits = text.chars().count() <= TEXT_CHARS_MAX
                && posts <= POSTS_MAX
                && (count == 0 || is_message_fine)
                && count <= MESSAGES_MAX as u64
                && gone <= GONE_MAX;
            let messages = messages("", count).into_iter();
            let sealed = Sealed {
                summary: FirstMessage { topic_id: TALK, text, files: 0, posts },
                messages: messages.map(|one| Message { text: message.clone(), ..one }).collect(),
                gone: vec![UnixMs(1); gone],
            };
            let json = serde_json::to_string(&sealed).expect("JSON");
            prop_assert_eq!(parse(&json), fits.then_some(sealed));
        }
    }
}
