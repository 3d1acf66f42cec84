//! Searches the text of posts, in one topic or in all that are joined.
//!
//! The store has the search index. This file chooses the stored topics to search, and gives each hit the topic in which
//! the user sees it.
//!
//! The two can differ. A community keeps the posts of approved people in a second topic, and a private topic also shows
//! the posts of the *earlier* topics that it has replaced, for example after a theft. A `Source` lists the stored
//! topics behind one topic of the user. The `Scope` says whether a community is searched for everybody's posts, or only
//! for those of approved people.

use std::collections::BTreeMap;

use kukuri_domain::{EventId, EventOrder, TopicId, TopicRef, UnixMs, search::SearchQuery};
use serde::{Deserialize, Serialize};

use crate::{
    Failure,
    ports::{JoinedTopic, SearchHit},
    use_cases::{
        context::{Local, PAGE_POSTS_MAX},
        lookup::scope::{Scope, Source},
    },
    views::FoundView,
};

/// A request to search posts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct FindQuery {
    /// Words that must all occur.
    pub text: String,
    /// The topic to search. `None` searches all joined topics.
    #[serde(default)]
    pub topic: Option<TopicRef>,
    /// The most posts to return, up to [`PAGE_POSTS_MAX`].
    pub limit: u32,
    /// Only posts before this time.
    #[serde(default)]
    pub before: Option<UnixMs>,
}

impl Local {
    /// Searches one topic, or all that are joined.
    pub(crate) async fn search_posts(
        &self,
        query: &FindQuery,
        scope: Scope,
    ) -> Result<Vec<FoundView>, Failure> {
        let stored = self.stored();
        let words = SearchQuery::parse(&query.text)?;
        let (topics, scope) = match &query.topic {
            Some(topic) => {
                let (topic, source) = stored.resolve_source(topic, scope).await?;
                (vec![topic], source.scope)
            }
            None => (stored.list_joined().await?, scope),
        };
        let sources = stored.load_sources(&topics, scope).await?;
        let before = query.before.map(EventOrder::before);
        let mut ids = Vec::from_iter(sources.values().flat_map(Source::all_shown));
        ids.sort();
        ids.dedup();
        let limit = query.limit.min(PAGE_POSTS_MAX);
        let reader = stored.profile.author;
        let hits = stored
            .store
            .search(ids, words, limit, before, reader)
            .await?;
        let view = |found: SearchHit| {
            let topic = showing(&topics, &sources, found.topic, found.stored.event.id())?;
            Some(FoundView {
                topic: topic.name.clone(),
                topic_id: topic.id,
                post: sources.get(&topic.id)?.view_of(found.topic, found.stored),
                matches: found.matches,
            })
        };
        let mut found = Vec::from_iter(hits.into_iter().filter_map(view));
        let posts = Vec::from_iter(found.iter_mut().map(|one| (one.topic_id, &mut one.post)));
        self.complete_posts_by_topic(&sources, posts).await?;
        Ok(found)
    }
}

/// The joined topic in which the user sees a post that the store keeps under `holder`. Returns `None` if a moderator of
/// the community has hidden the post.
pub(crate) fn showing<'a>(
    topics: &'a [JoinedTopic],
    sources: &BTreeMap<TopicId, Source>,
    holder: TopicId,
    post: EventId,
) -> Option<&'a JoinedTopic> {
    // Prefer a joined topic that is read from `holder` itself. Otherwise take one that has replaced `holder`.
    let own = sources.values().find(|source| source.shown() == holder);
    let source = own.or_else(|| {
        sources
            .values()
            .find(|source| source.earlier.contains(&holder))
    })?;
    let topic = topics.iter().find(|topic| topic.id == source.topic)?;
    (!source.hides(post)).then_some(topic)
}
