//! The keys of entries by which kukuri describes a topic. Lists of entries and their events leave them out.

use kukuri_domain::{EntryKey, mailbox::PROPOSAL_KEY, timer::TIMER_KEY};

use super::topic_names::SPELLING_KEY;

/// The key of the offer in a recreated topic. Its value is the id of the old topic.
pub(crate) const OFFER_KEY: &str = ".kukuri/replaces";

/// The key of the notice in the old topic. Any write to it counts, also a deletion.
pub(crate) const NOTICE_KEY: &str = ".kukuri/replaced";

/// Whether a write to this key changes the view of its topic.
pub(crate) fn describes_topic(key: &EntryKey) -> bool {
    [SPELLING_KEY, PROPOSAL_KEY, OFFER_KEY, NOTICE_KEY, TIMER_KEY].contains(&key.as_str())
}
