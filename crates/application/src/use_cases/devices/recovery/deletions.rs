//! Finds the people in whose name a thief may be deleting messages, so that those deletions erase nothing.
//!
//! A stolen device signs as its person, and could delete everything that they ever wrote. `erase_ended` therefore
//! asks here before it erases deleted messages from the disk. A deletion by such a person then only hides its message.

use kukuri_domain::topic::Visibility;

use super::{Recovery, thefts::People};
use crate::Failure;

impl Recovery {
    /// Returns those of `people` who may have been robbed of a device that can write in their topic.
    ///
    /// That is so if the topic warns of a lost device of theirs, if their request for a new key is open there, or if
    /// they have recreated it because its owner key was stolen. Returns `None` if a joined private topic does not run,
    /// because its membership log might show a theft.
    pub(crate) async fn find_robbed(&self, mut people: People) -> Result<Option<People>, Failure> {
        if people.is_empty() {
            return Ok(Some(people));
        }
        let me = self.ports.identity.author();
        let topics = self.devices.private_topics().await;
        // The events of somebody who is shut out of a topic are stored under a separate topic id, `aside()`. Each of
        // the two ids is the other's `aside()`, so check both.
        let named = people.iter().flat_map(|(topic, _)| [*topic, topic.aside()]);
        let mut robbed = self.list_robbed(&topics, named.collect()).await?;
        let own = self.find_thefts().await?.readable;
        robbed.extend(own.into_iter().map(|topic| (topic, me)));
        people.retain(|&(topic, person)| {
            robbed.contains(&(topic, person)) || robbed.contains(&(topic.aside(), person))
        });

        // Check last that every private topic runs, so that this also detects a node that has begun to stop.
        let book = &self.ports.book;
        for joined in book.list_joined().await? {
            let was_seen = topics.iter().any(|topic| topic.id() == joined.id)
                && self.engine.topic(&joined.id).is_some();
            // Do not wait for a topic whose log is lost, because it never runs.
            if joined.visibility == Visibility::Private
                && !was_seen
                && book.group(joined.id).await?.is_some()
            {
                return Ok(None);
            }
        }
        Ok(Some(people))
    }
}
