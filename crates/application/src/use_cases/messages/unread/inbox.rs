//! The inbox: lists the replies, reactions and mentions that concern the user in all topics, and marks them as read.
//!
//! The store finds replies and reactions. Mentions are found by a full-text search for the user's name and key.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use kukuri_domain::{EventId, EventOrder, TopicId, UnixMs, event, search::SearchQuery};
use serde::{Deserialize, Serialize};

use crate::{
    Failure,
    ports::{InboxItem, InboxReason, JoinedTopic, SearchHit},
    use_cases::{
        account::preferences::{INBOX_MARKS_MAX, Writer},
        context::{Local, PAGE_POSTS_MAX, Running, Stored},
        lookup::scope::{Scope, Source},
        messages::posts::search::showing,
    },
    views::InboxItemView,
};

/// The number of posts on one page of the search for mentions.
const MENTIONS_PAGE: u32 = 100;
/// The most pages that are searched. The search also finds longer names that begin with the user's, so without a limit
/// it could go through very many posts.
const MENTION_PAGES_MAX: u32 = 20;

/// A request for a page of the inbox.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct InboxQuery {
    /// The greatest number of items, up to [`PAGE_POSTS_MAX`].
    pub limit: u32,
    /// Only what was written before this time.
    #[serde(default)]
    pub before: Option<UnixMs>,
}

impl Local {
    pub(crate) async fn list_inbox(
        &self,
        query: InboxQuery,
        scope: Scope,
    ) -> Result<Vec<InboxItemView>, Failure> {
        let stored = self.stored();
        let topics = stored.list_joined().await?;
        let sources = stored.load_sources(&topics, scope).await?;
        let mut items = stored.list_flagged_inbox(&topics, &sources, query).await?;
        let posts = Vec::from_iter(items.iter_mut().map(|one| (one.topic_id, &mut one.post)));
        self.complete_posts_by_topic(&sources, posts).await?;
        Ok(items)
    }
}

impl Running {
    /// Marks inbox items as read on all of the user's devices: those in `ids`, and all that arrived up to `until`.
    pub(crate) async fn mark_inbox_read(
        &self,
        mut ids: Vec<String>,
        until: Option<UnixMs>,
        scope: Scope,
    ) -> Result<(), Failure> {
        // News about moderated communities counts as read only by its id, never by its time, so add those ids.
        if let Some(until) = until {
            let news = self.stored.list_community_news().await?.into_iter();
            let read = news.filter(|item| item.is_new && item.at <= until);
            let room = INBOX_MARKS_MAX.saturating_sub(ids.len());
            ids.extend(read.map(|item| item.id).take(room));
        }
        let query = InboxQuery {
            limit: Writer::INBOX_ITEMS,
            before: None,
        };
        let topics = self.stored.list_joined().await?;
        let sources = self.stored.load_sources(&topics, scope).await?;
        let newest = self.stored.list_inbox(&topics, &sources, query).await?;
        // The marks reach the user's other devices through the private topic that these share.
        let shared = self.find_devices_topic().await?;
        let writer = &self.devices.preferences;
        writer
            .mark_inbox_read(shared.as_ref(), ids, until, &newest)
            .await
    }
}

impl Stored {
    /// Lists the replies, reactions and mentions in these topics, newest first, without checking which are read.
    pub(crate) async fn list_inbox(
        &self,
        topics: &[JoinedTopic],
        sources: &BTreeMap<TopicId, Source>,
        query: InboxQuery,
    ) -> Result<Vec<InboxItemView>, Failure> {
        let ids = shown_ids(topics, sources);
        let limit = query.limit.min(PAGE_POSTS_MAX);
        let reader = self.profile.author;
        let before = query.before;
        let mut items = self.store.inbox(ids.clone(), reader, limit, before).await?;
        let replies = items.iter().map(|item| (item.topic, item.post.event.id()));
        let replies: BTreeSet<(TopicId, EventId)> = replies.collect();
        let mut mentions = self.list_mentions(ids, limit, before).await?;
        // A reply that also mentions the user is listed once.
        mentions.retain(|item| !replies.contains(&(item.topic, item.post.event.id())));
        items.append(&mut mentions);
        items.sort_by_key(|item| Reverse((item.at, item.post.event.id())));
        items.truncate(limit as usize);
        // Drop the posts that a moderator has hidden. A moderated topic stores its approved posts under a second id, so
        // give each item the id of the topic that the user has joined.
        let view = |mut item: InboxItem| {
            let topic = showing(topics, sources, item.topic, item.post.event.id())?;
            item.topic = topic.id;
            Some(InboxItemView::of(item, topic.name.clone()))
        };
        Ok(items.into_iter().filter_map(view).collect())
    }

    /// Finds other people's posts that mention the user: by `@name`, or by `npub` as other Nostr clients do.
    async fn list_mentions(
        &self,
        topics: Vec<TopicId>,
        limit: u32,
        before: Option<UnixMs>,
    ) -> Result<Vec<InboxItem>, Failure> {
        let own = self.get_own_author().await?;
        let name = own.name.unwrap_or_default();
        let key = own.pubkey.npub();
        let is_mention = |found: &SearchHit| {
            let text = found.stored.text();
            let is_named = event::is_mentioned(text, &name) || text.contains(&key);
            is_named && found.stored.event.author() != own.pubkey
        };
        let mut items: Vec<InboxItem> = Vec::new();
        let at_name = (!name.is_empty()).then(|| format!("@{name}"));
        for words in at_name.iter().chain([&key]) {
            // A name that another client has set may be too long for a search.
            let Ok(words) = SearchQuery::parse(words) else {
                continue;
            };
            let mut next = before.map(EventOrder::before);
            let wanted = items.len() + limit as usize;
            for _ in 0..MENTION_PAGES_MAX {
                let topics = topics.clone();
                let words = words.clone();
                let search = self
                    .store
                    .search(topics, words, MENTIONS_PAGE, next, own.pubkey);
                let found = search.await?;
                let is_last = found.len() < MENTIONS_PAGE as usize;
                next = found.last().map(|found| found.stored.event.order());
                items.extend(found.into_iter().filter(is_mention).map(mention));
                if is_last || items.len() >= wanted {
                    break;
                }
            }
        }
        // A post may have been found by both the name and the key.
        let mut seen = BTreeSet::new();
        items.retain(|item| seen.insert((item.topic, item.post.event.id())));
        Ok(items)
    }
}

/// Returns for each topic the id under which its shown posts are stored, which differs for a moderated topic.
fn shown_ids(topics: &[JoinedTopic], sources: &BTreeMap<TopicId, Source>) -> Vec<TopicId> {
    let shown = |topic: &JoinedTopic| sources.get(&topic.id).map(Source::shown);
    topics.iter().filter_map(shown).collect()
}

fn mention(found: SearchHit) -> InboxItem {
    let post = found.stored;
    InboxItem {
        topic: found.topic,
        reason: InboxReason::Mention,
        at: post.event.order().at(),
        by: post.event.author(),
        name: post.name.clone(),
        others: 0,
        reaction: None,
        post,
    }
}
