//! Finds the messages that a member has written into the old topic, and that a move may keep from somebody.

use std::{cmp::Reverse, collections::BTreeSet};

use kukuri_domain::{SignedEvent, TopicId, UnixMs, event::is_post};

use crate::{
    Failure, engine::members, ports::OwnEvents, use_cases::context::Running,
    views::UnconfirmedMessage,
};

/// The age of the oldest message that is checked, in milliseconds.
const CHECKED_MS: u64 = 90 * 24 * 60 * 60_000;

/// Size of the newest own events that are checked: some thousand short posts.
const CHECKED_BYTES_MAX: usize = 1 << 20;

impl Running {
    /// The posts of this device that a member has not confirmed, newest first. A removed device confirms nothing: it
    /// may be the thief's.
    pub(super) async fn list_unconfirmed(
        &self,
        topic: TopicId,
    ) -> Result<Vec<UnconfirmedMessage>, Failure> {
        let store = &self.stored.store;
        let me = self.stored.profile.author;
        let query = OwnEvents {
            written: UnixMs(self.stored.now().0.saturating_sub(CHECKED_MS))..UnixMs(u64::MAX),
            also: BTreeSet::new(),
            are_small_copies: false,
            bytes_max: CHECKED_BYTES_MAX,
        };
        let mut events = store.own_events(topic, query).await?;
        events.retain(|event| is_post(event.kind()));
        let ids = Vec::from_iter(events.iter().map(SignedEvent::id));
        let receipts = store.receipts(topic, ids.clone(), u32::MAX).await?;
        let roster = self.engine.roster(topic).await?.unwrap_or_default();
        let mut others = members::members(&roster).members;
        others.retain(|member| member.author.pubkey != me);
        for member in &mut others {
            member.author = self.stored.get_author(member.author.pubkey).await?;
        }
        let mut posts = store.posts_by_id(topic, ids, me).await?;
        posts.retain(|post| post.deleted_at.is_none());
        posts.sort_by_key(|post| Reverse(post.event.order()));
        let messages = posts.iter().filter_map(|post| {
            let holders = receipts.get(&post.event.id())?.iter();
            let holders = BTreeSet::from_iter(holders.map(|receipt| receipt.peer));
            let lacking = others.iter().filter(|member| {
                member
                    .devices
                    .iter()
                    .all(|it| !holders.contains(&it.peer_id))
            });
            let lacking = Vec::from_iter(lacking.map(|member| member.author.clone()));
            (!lacking.is_empty()).then(|| UnconfirmedMessage {
                id: post.event.id(),
                text: post.text().to_owned(),
                is_confirmed_by_any: lacking.len() < others.len(),
                lacking,
            })
        });
        Ok(messages.collect())
    }
}
