//! Finds the people in whose name a thief may be deleting messages, so that those deletions erase nothing.
//!
//! A stolen device signs as its person, and could delete everything that they ever wrote. `erasing` therefore asks here
//! before it erases deleted messages from the disk. A deletion by such a person then only hides its message.

use std::collections::BTreeSet;

use kukuri_domain::{AuthorId, TopicId, topic::Visibility};
use kukuri_protocol::safeguard::Safeguard;

use super::{Recovery, still_in::still_in};
use crate::Failure;

/// A set of pairs: a topic, and a person who writes in it.
type People = BTreeSet<(TopicId, AuthorId)>;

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
        // Collect every sign of a theft: the user's own stolen devices, devices that other people have removed from
        // only some topics, devices that have removed each other, and lost devices that still have access to a direct
        // message.
        let own = self.find_thefts().await?.readable;
        let mut robbed = People::from_iter(own.into_iter().map(|topic| (topic, me)));
        for warning in still_in(&topics, me) {
            robbed.insert((warning.topic_id, warning.person.pubkey));
        }
        for dispute in self.list_disputes_in(&topics).await? {
            robbed.insert((dispute.topic, dispute.person));
        }
        for talk in self.list_talks_with_lost_device().await? {
            robbed.insert((talk.topic, talk.person));
        }
        // Only a simulation switches the safeguard off.
        for topic in topics
            .iter()
            .filter(|_| Safeguard::SpareDuringKeyRequest.is_on())
        {
            let askers = self.list_askers(topic).await?.into_iter();
            robbed.extend(askers.map(|person| (topic.id(), person)));
        }
        let offers = self.notices().list_offers().await?;
        let dismissed = self.devices.preferences.reader().await?.dismissed().await?;
        // The events of somebody who is shut out of a topic are stored under a separate topic id, `aside()`. Each of
        // the two ids is the other's `aside()`, so check both.
        let named = people.iter().flat_map(|(topic, _)| [*topic, topic.aside()]);
        let named = BTreeSet::from_iter(named);
        for topic in named {
            // An owner who says that the topic was recreated has been robbed, unless the user dismissed that claim.
            let mut claims = self.notices().claims_on(topic, &offers).await?;
            claims.retain(|claim| !dismissed.contains(&claim.event));
            robbed.extend(claims.iter().map(|claim| (topic, claim.by)));
        }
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
