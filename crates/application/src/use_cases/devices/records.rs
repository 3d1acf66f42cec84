//! Syncs bookmarks, and declined requests for a direct message, between the devices of a person.
//!
//! Each has a merge rule of its own. Unlike the joined topics, they need no state from the last sync.

use std::collections::BTreeMap;

use kukuri_domain::{EventId, TopicId, UnixMs};

use super::{Devices, PrivateTopic, bookmarks, entries::DECLINED_REQUEST, json, write};
use crate::{
    Failure,
    engine::{
        EntryWrite,
        requests::{Answer, DECLINED_MS, ReceivedRequest, all_received},
    },
    ports::BookmarkRecord,
};

impl Devices {
    /// Merges bookmarks: the later record wins. Returns the writes for those that the other devices lack.
    pub(super) async fn merge_bookmarks(
        &self,
        theirs: &BTreeMap<(TopicId, EventId), BookmarkRecord>,
        shared: &PrivateTopic,
    ) -> Result<Vec<EntryWrite>, Failure> {
        let ours = self.ports.store.bookmark_records().await?;
        let by_post = ours
            .iter()
            .map(|record| ((record.topic, record.post), record));
        let by_post: BTreeMap<(TopicId, EventId), &BookmarkRecord> = by_post.collect();
        for (post, record) in theirs {
            if by_post.get(post).is_none_or(|known| record.replaces(known)) {
                match self.engine.topic(&record.topic) {
                    Some(topic) => topic.set_bookmark(record.clone()).await?,
                    None => self.ports.store.set_bookmark(record.clone()).await?,
                };
            }
        }
        // A single device has nobody to publish them to.
        if shared.roster.state.places.len() < 2 {
            return Ok(Vec::new());
        }
        let unpublished = ours.iter().filter(|record| {
            let known = theirs.get(&(record.topic, record.post));
            known.is_none_or(|known| record.replaces(known))
        });
        unpublished.map(bookmarks::write).collect()
    }

    /// Declines the requests that another device has declined, also those that never arrived here or have expired.
    ///
    /// Declining hides further requests of that person for a time, so every device needs to know of it. Returns the
    /// entries to write for the requests that were declined here.
    pub(super) async fn merge_declined(
        &self,
        theirs: &BTreeMap<EventId, ReceivedRequest>,
    ) -> Result<Vec<EntryWrite>, Failure> {
        let now = self.ports.clock.now().unix;
        let ours = all_received(self.ports.store.as_ref()).await?;
        for declined in theirs.values() {
            let Some(at) = declined.declined_at(now).map(|at| at.min(now)) else {
                continue;
            };
            // This device may never have received the request's invite, so store the request as expired.
            let ended = ReceivedRequest {
                until: UnixMs(0),
                ..declined.clone()
            };
            let own = ours
                .iter()
                .find(|own| own.by == declined.by && own.group == declined.group);
            if own.is_none_or(|own| own.answer.is_none()) {
                let request = own.unwrap_or(&ended);
                self.engine
                    .local()
                    .answer(request, Answer::Declined(at))
                    .await?;
            }
        }
        // Publish the requests that were declined here. Each entry expires when it no longer hides further requests.
        let mut writes = Vec::new();
        for request in &ours {
            let mut known = theirs.values();
            let is_known = known.any(|it| it.by == request.by && it.group == request.group);
            if let Some(at) = request.declined_at(now)
                && !is_known
            {
                writes.push(EntryWrite {
                    ttl_ms: Some(at.min(now).0 + DECLINED_MS - now.0),
                    ..write(
                        &format!("{DECLINED_REQUEST}{}", request.id),
                        Some(json(request)?),
                    )?
                });
            }
        }
        Ok(writes)
    }
}
