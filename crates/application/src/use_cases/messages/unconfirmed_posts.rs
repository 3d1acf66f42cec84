//! Lists the posts from this device in a private topic that some member has not confirmed, and who is missing.
//!
//! A member confirms a post, and its latest edit, with a receipt from one of their devices. Front ends show this list so
//! that the user knows what has not arrived, for example before leaving the topic. The receipt of a removed device must
//! never count there, because that device may be with a thief.
//!
//! For monitoring, it also says how long this device's writes in any topic have waited for their first receipt.

use std::{cmp::Reverse, collections::BTreeSet};

use kukuri_domain::{TopicId, TopicRef, UnixMs, event::Meaning, limits::UNCONFIRMED_LIFE_MS};

use crate::{
    Failure,
    engine::members,
    ports::{OwnEvents, StoredPost},
    use_cases::{
        context::Running,
        messages::receipt_queries::{CHECKED_BYTES_MAX, has_confirmed},
    },
    views::UnconfirmedMessage,
};

/// The most members that are named for one message.
const NAMED_MAX: usize = 8;

impl Running {
    pub(crate) async fn show_unconfirmed(
        &self,
        topic: &TopicRef,
    ) -> Result<Vec<UnconfirmedMessage>, Failure> {
        self.list_unconfirmed(self.stored.find_topic(topic).await?.id)
            .await
    }

    /// The age in milliseconds of this device's oldest post or value that no other device has confirmed.
    pub(crate) async fn measure_unconfirmed_age(
        &self,
        topic: &TopicRef,
    ) -> Result<Option<u64>, Failure> {
        let id = self.stored.find_topic(topic).await?.id;
        let now = self.stored.now();
        let since = UnixMs(now.0.saturating_sub(UNCONFIRMED_LIFE_MS));
        let oldest = self.stored.store.oldest_unconfirmed(id, since).await?;
        Ok(oldest.map(|at| now.0.saturating_sub(at.0)))
    }

    /// The posts of this device that a member has not confirmed, newest first.
    pub(crate) async fn list_unconfirmed(
        &self,
        topic: TopicId,
    ) -> Result<Vec<UnconfirmedMessage>, Failure> {
        let store = &self.stored.store;
        let me = self.stored.profile.author;
        let query = OwnEvents {
            written: UnixMs(self.stored.now().0.saturating_sub(UNCONFIRMED_LIFE_MS))
                ..UnixMs(u64::MAX),
            also: BTreeSet::new(),
            are_small_copies: false,
            bytes_max: CHECKED_BYTES_MAX,
        };
        let events = store.own_events(topic, query).await?;
        let ids = events.iter().filter_map(|event| match event.meaning() {
            Meaning::Post { .. } => Some(event.id()),
            Meaning::Edit { target, .. } => Some(target),
            _ => None,
        });
        let ids = Vec::from_iter(BTreeSet::from_iter(ids));
        let roster = self.engine.roster(topic).await?.unwrap_or_default();
        let mut others = members::members(&roster).members;
        others.retain(|member| member.author.pubkey != me);
        let keys = others.iter().map(|member| member.author.pubkey).collect();
        let mut names = store.names_of(keys).await?;
        for member in &mut others {
            member.author.name = names.remove(&member.author.pubkey);
        }
        let mut posts = store.posts_by_id(topic, ids, me).await?;
        posts.retain(|post| post.deleted_at.is_none());
        posts.sort_by_key(|post| Reverse(post.event.order()));
        let parts_of = |post: &StoredPost| {
            let edit = post.edited.as_ref().map(|edit| edit.id);
            [post.event.id()].into_iter().chain(edit)
        };
        let parts = posts.iter().flat_map(parts_of).collect();
        let receipts = store.receipts(topic, parts, u32::MAX).await?;
        let messages = posts.iter().filter_map(|post| {
            // Only what was written on this device has a list of receipts.
            let lists = Vec::from_iter(parts_of(post).filter_map(|id| receipts.get(&id)));
            let lacking = others
                .iter()
                .filter(|member| !lists.iter().all(|list| has_confirmed(member, list)));
            let lacking = Vec::from_iter(lacking.map(|member| &member.author));
            (!lacking.is_empty()).then(|| UnconfirmedMessage {
                id: post.event.id(),
                text: post.text().to_owned(),
                is_confirmed_by_any: lacking.len() < others.len(),
                unnamed: lacking.len().saturating_sub(NAMED_MAX) as u64,
                lacking: lacking.into_iter().take(NAMED_MAX).cloned().collect(),
                expires_at: post.event.expires_at(),
            })
        });
        Ok(messages.collect())
    }
}
