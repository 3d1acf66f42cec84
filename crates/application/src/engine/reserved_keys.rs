//! The keys of entries by which kukuri describes a topic. Lists of entries and their events leave them out.

use kukuri_domain::{EntryKey, mailbox::PROPOSAL_KEY};

use super::{successions::is_succession_key, topic_names::SPELLING_KEY};

/// Whether a write to this key changes the view of its topic.
pub(crate) fn describes_topic(key: &EntryKey) -> bool {
    [SPELLING_KEY, PROPOSAL_KEY].contains(&key.as_str()) || is_succession_key(key)
}
