//! Pins and unpins posts, and lists the pinned ones (ADR 0013).
//!
//! In a private topic, each pin is an entry in the topic's key-value store, which any member can write. In a public
//! topic, the pins are on the *page*, an event that the founder whose moderation the user follows has signed. A pin
//! must never contain the post's text, which would then outlive the post's deletion.

use std::cmp::Reverse;

use kukuri_domain::{EventId, TopicId, TopicRef, topic::Visibility};

use crate::{
    Failure,
    catalogue::problems::PostProblem,
    engine::pins::{PIN_PREFIX, PIN_VALUE, pinned_by},
    ports::EntryPage,
    use_cases::{
        account::preferences::write,
        context::{Local, Running, Stored},
        lookup::scope::{Scope, communities::Community},
        values::PAGE_ENTRIES_MAX,
    },
    views::{PostView, SentView},
};

impl Local {
    pub(crate) async fn list_pins(&self, topic: &TopicRef) -> Result<Vec<PostView>, Failure> {
        let stored = self.stored();
        let (topic, source) = stored.resolve_source(topic, Scope::Circle).await?;
        // Anybody can write entries in a public topic, so only the founder's page is trusted there.
        if topic.visibility == Visibility::Public {
            return self
                .list_page_pins(&Community::required(topic, source)?)
                .await;
        }
        let ids = stored.list_pinned_ids(topic.id).await?;
        let muted = stored.store.muted().await?;
        let mut posts = stored.get_shown_posts(&source, ids).await?;
        posts.retain(|post| post.deleted_at.is_none() && !muted.contains(&post.author.pubkey));
        posts.sort_by_key(|post| Reverse(post.event.order()));
        self.complete_posts(&source, posts).await
    }
}

impl Stored {
    /// The ids that the pins of a private topic name. The posts may be deleted, or not on this device.
    pub(crate) async fn list_pinned_ids(&self, topic: TopicId) -> Result<Vec<EventId>, Failure> {
        let page = EntryPage {
            prefix: PIN_PREFIX.to_owned(),
            after: None,
            limit: PAGE_ENTRIES_MAX,
        };
        let entries = self.store.entries(topic, page).await?;
        let ids = entries
            .iter()
            .filter_map(|one| pinned_by(&one.event.entry()?.key));
        Ok(ids.collect())
    }
}

impl Running {
    /// Pins or unpins a post. Returns `None` if nothing had to change.
    pub(crate) async fn set_pin(
        &self,
        topic: &TopicRef,
        id: EventId,
        is_pinned: bool,
    ) -> Result<Option<SentView>, Failure> {
        let handle = self.resolve_handle(topic).await?;
        if handle.group().is_none() {
            return self.pin_on_page(topic, id, is_pinned).await;
        }
        if is_pinned {
            let (_, source) = self.stored.resolve_source(topic, Scope::Plain).await?;
            let post = self.stored.get_shown_posts(&source, vec![id]).await?.pop();
            let post = post.ok_or_else(|| Failure::no_post(&handle.name(), id.into()))?;
            if post.deleted_at.is_some() {
                return Err(PostProblem::PostDeleted { id }.into());
            }
        }
        let value = is_pinned.then(|| PIN_VALUE.to_owned());
        let change = write(&format!("{PIN_PREFIX}{id}"), value)?;
        let store = &self.stored.store;
        let now = self.stored.now();
        let keys = vec![change.key.clone()];
        let current = store.entries_of(handle.keys().id, keys).await?;
        let was_pinned = current
            .iter()
            .any(|one| one.event.entry().is_some_and(|entry| entry.is_live(now)));
        if was_pinned == is_pinned {
            return Ok(None);
        }
        let posted = handle.write_entries(vec![change]).await?.pop();
        Ok(posted.map(|posted| SentView {
            id: posted.id,
            state: posted.state,
        }))
    }
}
