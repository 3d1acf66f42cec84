//! The keys under which pinned posts are stored in a topic's key-value store.
//!
//! Each pinned post has its own key, so pins that members make at the same time do not overwrite each other.

use kukuri_domain::{EntryKey, EventId};

/// The prefix of a pin's key, followed by the id of the post. Lists of entries leave such keys out.
pub(crate) const PIN_PREFIX: &str = ".kukuri/pin/";

/// The value that is written under a pin's key. Only the key matters, but a write without a value is a deletion.
pub(crate) const PIN_VALUE: &str = "pinned post";

/// The post that a key pins, if it is the key of a pin.
pub(crate) fn pinned_by(key: &EntryKey) -> Option<EventId> {
    let digits = key.as_str().strip_prefix(PIN_PREFIX)?;
    let id: EventId = digits.parse().ok()?;
    // Accept only the canonical spelling of the id. Unpinning deletes that key, so any other would stay for ever.
    (id.to_string() == digits).then_some(id)
}
