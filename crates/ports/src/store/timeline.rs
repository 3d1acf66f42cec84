//! The timeline: posts as a reader sees them, with threads, reactions, names, search and inbox.

use std::{
    cmp::Reverse,
    collections::{BTreeSet, HashMap},
    ops::{Range, RangeInclusive},
};

use async_trait::async_trait;
use kukuri_domain::{
    AuthorId, EventId, EventOrder, SignedEvent, TopicId, TopicName, UnixMs, event::Profile,
    search::SearchQuery,
};
use serde::{Deserialize, Serialize};

use super::{PostState, StoreError};

/// Read models of the log, which a commit updates in its own transaction.
///
/// Pages, searches and unread counts cover posts only ([`kukuri_domain::event::is_post`]), and omit
/// muted authors in every topic.
#[async_trait]
pub trait Timeline: Send + Sync {
    /// The posts of one page as `reader` sees them, newest first. Deleted ones keep their place
    /// for [`DELETED_SHOWN_MS`].
    ///
    /// # Errors
    /// [`StoreError`].
    async fn posts(
        &self,
        topic: TopicId,
        page: Page,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError>;

    /// Returns up to `limit` posts of all authors, from the position `from` on, oldest first. Like
    /// [`posts`](Self::posts), it includes recently deleted ones.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn posts_from(
        &self,
        topic: TopicId,
        from: EventOrder,
        limit: u32,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError>;

    /// Like [`posts_from`](Self::posts_from), but as if nobody were muted: it includes the posts and reactions of
    /// muted authors, and their posts in quotes.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn posts_with_muted_from(
        &self,
        topic: TopicId,
        from: EventOrder,
        limit: u32,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError>;

    /// Up to `limit` posts whose [arrival numbers](next_arrival) are greater than `after`, in that order, muted and
    /// deleted ones included. Posts that arrive together are numbered oldest first. One that leaves the topic and
    /// comes back gets a new number.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn arrivals(
        &self,
        topic: TopicId,
        after: u64,
        limit: u32,
    ) -> Result<StoredArrivals, StoreError>;

    /// The post that `author`, who is the user, wrote last in a topic, even if the clock has gone back since an earlier
    /// one. It may be deleted or expired.
    ///
    /// The order of arrival tells which post this device wrote last. Posts of the user's other devices may have
    /// arrived after that one, and among these the times decide. A post that was stored [`COPY_AFTER_MS`] or more after
    /// its time is a copy from another topic, and also counts only by its time.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn last_written(
        &self,
        topic: TopicId,
        author: AuthorId,
    ) -> Result<Option<EventId>, StoreError>;

    /// The stored posts of all topics that expire later than `after` and by `until`, in any order, muted and deleted
    /// ones included.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn expiring_posts(
        &self,
        after: UnixMs,
        until: UnixMs,
    ) -> Result<Vec<ExpiringPost>, StoreError>;

    /// A post and its replies, oldest first. Of more than `limit` replies, returns the newest.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn thread(
        &self,
        topic: TopicId,
        root: EventId,
        limit: u32,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError>;

    /// Those of `ids` that are posts which the topic holds, in any order, muted and deleted ones
    /// included.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn posts_by_id(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError>;

    /// Up to `limit` posts whose ids lie within `ids`, by id, muted and deleted ones included. Meant
    /// for id prefixes: the cost grows with the events of all topics in the range.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn posts_within(
        &self,
        topic: TopicId,
        ids: RangeInclusive<EventId>,
        limit: u32,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError>;

    /// The posts that the reactions and edits among `ids` refer to.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn targets_of(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
    ) -> Result<Vec<EventId>, StoreError>;

    /// The latest [`EDITS_DELETED_MAX`] edits of a post by its author, without deleted ones.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn edits_of(&self, topic: TopicId, post: EventId) -> Result<Vec<EventId>, StoreError>;

    /// An author's latest profile, from any topic or from [`record_profile`](Self::record_profile).
    ///
    /// # Errors
    /// [`StoreError`].
    async fn profile(&self, author: AuthorId) -> Result<Option<StoredProfile>, StoreError>;

    /// An author's latest profile in this topic.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn profile_in(
        &self,
        topic: TopicId,
        author: AuthorId,
    ) -> Result<Option<StoredProfile>, StoreError>;

    /// The event that holds the profile which [`profile_in`](Self::profile_in) returns.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn profile_event(
        &self,
        topic: TopicId,
        author: AuthorId,
    ) -> Result<Option<SignedEvent>, StoreError>;

    /// Whether an author has posted in this topic, or published their profile there.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn has_written_in(&self, topic: TopicId, author: AuthorId) -> Result<bool, StoreError> {
        let posted = self.authors_within(topic, author..=author, 1).await?;
        Ok(!posted.is_empty() || self.profile_in(topic, author).await?.is_some())
    }

    /// Stores the user's own author profile before it is published to any topic. The later one wins.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn record_profile(
        &self,
        author: AuthorId,
        profile: Profile,
        at: UnixMs,
    ) -> Result<(), StoreError>;

    /// The name in the latest profile of each of these authors, if it has one.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn names_of(
        &self,
        authors: BTreeSet<AuthorId>,
    ) -> Result<HashMap<AuthorId, String>, StoreError>;

    /// Up to `limit` authors' names, most recently published first.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn names(&self, limit: u32) -> Result<Vec<(AuthorId, String)>, StoreError>;

    /// Up to `limit` authors of posts in this topic whose keys lie within `keys`, by key. Meant for
    /// key prefixes: the cost grows with their posts.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn authors_within(
        &self,
        topic: TopicId,
        keys: RangeInclusive<AuthorId>,
        limit: u32,
    ) -> Result<Vec<AuthorId>, StoreError>;

    /// The authors of the topic's posts, without muted ones and deleted posts. The author of the newest post comes
    /// first. The cost grows with the posts.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn writers(&self, topic: TopicId) -> Result<Vec<Writer>, StoreError>;

    /// Up to `limit` newest posts of `topics` before `before` that match, newest first. A post is
    /// found from its commit on, and not after it was deleted. One that is in several of the topics
    /// is found in each.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn search(
        &self,
        topics: Vec<TopicId>,
        query: SearchQuery,
        limit: u32,
        before: Option<EventOrder>,
        reader: AuthorId,
    ) -> Result<Vec<SearchHit>, StoreError>;

    /// Replies to, reactions to and quotes of `reader`'s posts in `topics`, before `before`, newest
    /// first, without deleted or expired ones. Reactions to one post form one item. The cost grows with
    /// the replies and reactions to the reader's latest posts.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn inbox(
        &self,
        topics: Vec<TopicId>,
        reader: AuthorId,
        limit: u32,
        before: Option<UnixMs>,
    ) -> Result<Vec<InboxItem>, StoreError>;

    /// Up to `limit` [late](super::PreferenceStore) posts, oldest first.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn late_posts(
        &self,
        topic: TopicId,
        limit: u32,
        reader: AuthorId,
    ) -> Result<Vec<StoredPost>, StoreError>;

    /// Those of `ids` that the [summary](Self::summary) counts as unread.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn unread_among(
        &self,
        topic: TopicId,
        ids: Vec<EventId>,
        reader: AuthorId,
    ) -> Result<BTreeSet<EventId>, StoreError>;

    /// The topic's counters for `reader`, whose own posts are never unread. Takes constant time.
    ///
    /// # Errors
    /// [`StoreError`].
    async fn summary(&self, topic: TopicId, reader: AuthorId) -> Result<TopicSummary, StoreError>;
}

/// A post that has an end (NIP-40).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ExpiringPost {
    /// The topic that holds it.
    pub topic: TopicId,
    /// Its id.
    pub id: EventId,
    /// Its end.
    pub expires_at: UnixMs,
    /// Whether its author deleted it before that.
    pub is_deleted: bool,
}

/// An own post that is stored at least this many milliseconds after its time counts as a copy of an
/// older post.
pub const COPY_AFTER_MS: u64 = 60_000;

/// Arrival numbers for each millisecond.
pub const ARRIVALS_PER_MS: u64 = 1_000;

/// The number of the post that arrives in a topic after the one numbered `last`.
///
/// Numbers never go back, whatever the clock does. They also follow the clock, so a database that was restored or
/// rescued goes on above the numbers that a follower has seen in the lost one.
pub fn next_arrival(last: u64, received_at: UnixMs) -> u64 {
    (last + 1).max(received_at.0.saturating_mul(ARRIVALS_PER_MS))
}

/// Posts in the order in which a topic received them.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct StoredArrivals {
    /// The arrival number and the id of each.
    pub posts: Vec<(u64, EventId)>,
    /// The greatest number that the topic has given, also if that post is gone.
    pub last: u64,
}

/// A post with the details that a reader sees beside it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StoredPost {
    /// The event.
    pub event: SignedEvent,
    /// When it was stored here.
    pub received_at: UnixMs,
    /// Delivery state; zero for other people's posts.
    pub state: PostState,
    /// The author's name, if known.
    pub name: Option<String>,
    /// Its replies, if it is the root of a thread.
    pub answers: ReplySummary,
    /// Its reactions, sorted by content, after [`ReactionCount::drop_rare`].
    pub reactions: Vec<ReactionCount>,
    /// When its author deleted it, by their clock.
    pub deleted_at: Option<UnixMs>,
    /// Its latest edit.
    pub edited: Option<Edited>,
    /// When the reader bookmarked it.
    pub bookmarked_at: Option<UnixMs>,
    /// The post that it quotes.
    pub quote: Option<StoredQuote>,
}

impl StoredPost {
    /// The current text, without the quoted post and the URLs of its files.
    pub fn text(&self) -> &str {
        let text = match (&self.edited, self.event.quote()) {
            (Some(edited), _) => &edited.text,
            (None, Some(quote)) => quote.words,
            (None, None) => self.event.content(),
        };
        let files = self.event.files();
        kukuri_domain::event::without_urls(text, files.iter().map(|file| file.url.as_str()))
    }
}

/// A quoted post, as its reader sees it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StoredQuote {
    /// The id of the quoted post.
    pub id: EventId,
    /// The topic of the quoted post, if it is a different one.
    pub from: Option<TopicName>,
    /// The post, without its own quote. `None` if it is not stored or its author is muted.
    pub post: Option<Box<StoredPost>>,
    /// Whether the reader has muted its author.
    pub is_muted: bool,
}

/// The latest edit of a post.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Edited {
    /// The id of the edit.
    pub id: EventId,
    /// The new text.
    pub text: String,
    /// When it was written, by its author's clock.
    pub at: UnixMs,
}

/// The replies in a thread, without deleted ones and those of muted authors.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ReplySummary {
    /// How many, up to [`REPLIES_COUNTED_MAX`].
    pub count: u32,
    /// The newest one.
    pub last: Option<LastReply>,
}

/// The newest reply in a thread.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LastReply {
    /// Its author.
    pub author: AuthorId,
    /// The author's name, if known.
    pub name: Option<String>,
    /// When it was written, by its author's clock.
    pub at: UnixMs,
}

/// The count of one reaction to a post, without deleted reactions and muted authors.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReactionCount {
    /// The emoji or word; `+` for a like.
    pub content: String,
    /// By how many authors, up to [`REACTIONS_COUNTED_MAX`] for all reactions to the post.
    pub count: u32,
    /// The reader's own reaction.
    pub own: Option<EventId>,
    /// The first [`REACTORS_NAMED_MAX`] of the authors by key, each with their name if it is known.
    pub by: Vec<(AuthorId, Option<String>)>,
}

impl ReactionCount {
    /// Leaves only the 50 most frequent reactions to a post and the reader's own, sorted by content. So a flood of
    /// different ones does not swell every answer that has the post.
    pub fn drop_rare(all: &mut Vec<Self>) {
        const KINDS_MAX: usize = 50;
        if all.len() > KINDS_MAX {
            all.sort_by_key(|it| Reverse(it.count));
            let rare = all.split_off(KINDS_MAX);
            all.extend(rare.into_iter().filter(|it| it.own.is_some()));
            all.sort_by(|a, b| a.content.cmp(&b.content));
        }
    }
}

/// The most authors that are listed for one reaction.
pub const REACTORS_NAMED_MAX: usize = 20;

/// The most replies that are counted in one thread.
pub const REPLIES_COUNTED_MAX: u32 = 1_000;

/// The most reactions that are counted for one post.
pub const REACTIONS_COUNTED_MAX: u32 = 2_000;

/// The most own events that are counted as dated ahead. If the clock is behind, all own events may
/// appear to be.
pub const DATED_AHEAD_COUNTED_MAX: u32 = 1_000;

/// The most edits that are deleted together with their post.
pub const EDITS_DELETED_MAX: u32 = 500;

/// How long a deleted post keeps its place in a page.
pub const DELETED_SHOWN_MS: u64 = 24 * 60 * 60 * 1_000;

/// The selection of one page of posts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Page {
    /// At most this many.
    pub limit: u32,
    /// Only posts before this position; `None` starts at the newest.
    pub before: Option<EventOrder>,
    /// Only those of this author.
    pub author: Option<AuthorId>,
    /// Only roots of threads, and replies to posts that the topic does not hold.
    pub roots: bool,
}

impl Page {
    /// The newest posts, of everybody.
    pub fn newest(limit: u32) -> Self {
        Self {
            limit,
            before: None,
            author: None,
            roots: false,
        }
    }
}

/// An author with their posts in one topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Writer {
    /// The author.
    pub author: AuthorId,
    /// How many posts they have.
    pub posts: u64,
    /// The position of the newest.
    pub last: EventOrder,
}

/// A post that a search found.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SearchHit {
    /// The topic.
    pub topic: TopicId,
    /// The post.
    pub stored: StoredPost,
    /// The parts of its text that match, in characters, in order and not overlapping. Empty if only the
    /// descriptions and names of its files match.
    pub matches: Vec<Range<usize>>,
}

/// Why something is in a reader's inbox.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum InboxReason {
    /// A post names the reader.
    Mention,
    /// A post answers one of the reader's.
    Answer,
    /// A post answers somebody else in a thread of the reader's, or one in which they wrote.
    Thread,
    /// Somebody reacted to a post of the reader's.
    Reaction,
    /// A post quotes one of the reader's, or only shows it again.
    Quote,
}

/// Something in a reader's inbox.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InboxItem {
    /// The topic.
    pub topic: TopicId,
    /// Why it is in the inbox.
    pub reason: InboxReason,
    /// When it was written, by its author's clock; of several reactions the latest.
    pub at: UnixMs,
    /// Its author.
    pub by: AuthorId,
    /// The author's name, if known.
    pub name: Option<String>,
    /// How many others reacted to the same post.
    pub others: u32,
    /// The content of the latest reaction; `None` for a post.
    pub reaction: Option<String>,
    /// Their post, or the post that they reacted to.
    pub post: StoredPost,
}

/// An author profile with its time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StoredProfile {
    /// The author profile.
    pub profile: Profile,
    /// When it was written, by its author's clock.
    pub at: UnixMs,
}

/// What a topic holds, in numbers.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct TopicSummary {
    /// Events of every kind.
    pub events: u64,
    /// Posts, muted ones included: the topic holds them.
    pub posts: u64,
    /// Posts of others that lie after the read mark or are late, without muted and deleted ones.
    pub unread: u64,
    /// The part of `unread` that is [late](super::PreferenceStore).
    pub late: u64,
    /// Own events that are [dated ahead](super::EventLog::dated_ahead), up to [`DATED_AHEAD_COUNTED_MAX`].
    pub dated_ahead: u64,
    /// Time of the newest post that is not muted, as its author signed it.
    pub last_post_at: Option<UnixMs>,
    /// Approximate size of the events and their indexes.
    pub bytes: u64,
    /// The part of `bytes` that stays behind the horizon.
    pub spared_bytes: u64,
    /// The part of `bytes` that is current entries, profiles and statements.
    pub current_bytes: u64,
    /// The quota for the [recent events](Self::recent_bytes), if there is one.
    pub bytes_max: Option<u64>,
    /// Events before this time were dropped; 0 while all are kept.
    pub horizon: UnixMs,
}

impl TopicSummary {
    /// The part of `bytes` that counts towards the quota.
    pub fn recent_bytes(&self) -> u64 {
        self.bytes
            .saturating_sub(self.spared_bytes + self.current_bytes)
    }

    /// The horizon; `None` while everything is kept.
    pub fn complete_since(&self) -> Option<UnixMs> {
        (self.horizon > UnixMs(0)).then_some(self.horizon)
    }
}
