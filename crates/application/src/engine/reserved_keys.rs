//! The keys in a topic's key-value store under which kukuri keeps facts about the topic itself.
//!
//! They hold the spelling of its name, its title and description, a proposal for a mailbox, its timer for disappearing
//! messages, which devices can erase values, and the links between two topics if the owner has replaced one by the
//! other after a theft. Lists of entries and the events for subscribers leave them out, and no caller may write one.

use kukuri_domain::{
    EntryKey, SignedEvent, TopicId,
    mailbox::PROPOSAL_KEY,
    shared_text::{DESCRIPTION_KEY, TITLE_KEY},
    timer::TIMER_KEY,
};

use super::topic_names::SPELLING_KEY;
use crate::{Failure, catalogue::problems::PostProblem, ports::EventStore};

/// The key by which a topic that was recreated after a theft names the old one. Its value is the old topic's id.
pub(crate) const OFFER_KEY: &str = ".kukuri/replaces";

/// The key that tells the members of the old topic that it was replaced. Any write to it counts, even a deletion, so
/// that the thief, who can still write in the old topic, cannot take the warning back.
pub(crate) const NOTICE_KEY: &str = ".kukuri/replaced";

/// Whether the key belongs to kukuri itself. That includes keys which only a later version uses.
pub(crate) fn is_reserved(key: &EntryKey) -> bool {
    key.as_str().starts_with(".kukuri/")
}

/// Refuses a caller's write to a reserved key, or to all keys with this prefix.
pub(crate) fn check_writable(key: &EntryKey) -> Result<(), Failure> {
    if is_reserved(key) {
        return Err(PostProblem::ReservedKey { key: key.clone() }.into());
    }
    Ok(())
}

/// Reads the winning writes to those of these reserved keys that were ever written.
pub(crate) async fn find_reserved(
    store: &dyn EventStore,
    topic: TopicId,
    keys: &[&str],
) -> Result<Vec<SignedEvent>, Failure> {
    let keys: Result<_, _> = keys.iter().map(|key| EntryKey::new(*key)).collect();
    let writes = store
        .entries_of(topic, keys.map_err(Failure::unexpected)?)
        .await?;
    Ok(writes.into_iter().map(|stored| stored.event).collect())
}

/// Whether a write to this key changes the view of its topic.
pub(crate) fn describes_topic(key: &EntryKey) -> bool {
    [
        SPELLING_KEY,
        TITLE_KEY,
        DESCRIPTION_KEY,
        PROPOSAL_KEY,
        OFFER_KEY,
        NOTICE_KEY,
        TIMER_KEY,
    ]
    .contains(&key.as_str())
}
