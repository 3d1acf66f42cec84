//! Sync of bookmarks and declined requests.
//!
//! Each has a merge rule of its own, so it needs no state from the last sync.

use std::collections::BTreeMap;

use kukuri_domain::{EventId, TopicId, UnixMs};

use super::{Devices, PrivateTopic, bookmarks, entries::DECLINED, json, write};
use crate::{
    Failure,
    engine::{
        EntryWrite,
        requests::{Answer, all_received},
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

    /// Declines the requests that another device declined. Returns the writes for those declined here.
    pub(super) async fn merge_declined(
        &self,
        theirs: &BTreeMap<EventId, UnixMs>,
    ) -> Result<Vec<EntryWrite>, Failure> {
        let local = self.engine.local();
        let now = self.ports.clock.now().unix;
        let mut writes = Vec::new();
        for request in all_received(self.ports.store.as_ref()).await? {
            match (request.answer, theirs.get(&request.id)) {
                (None, Some(at)) => local.answer(&request, Answer::Declined(*at)).await?,
                (Some(Answer::Declined(at)), None) if request.until > now => {
                    let declined = write(&format!("{DECLINED}{}", request.id), Some(json(&at)?))?;
                    writes.push(EntryWrite {
                        ttl_ms: Some(request.until.0 - now.0),
                        ..declined
                    });
                }
                _ => {}
            }
        }
        Ok(writes)
    }
}
