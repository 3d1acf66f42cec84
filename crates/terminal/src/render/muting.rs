//! The lines about muted topics.

use kukuri_application::views::TopicView;
use kukuri_domain::UnixMs;

use super::{figures::time_left, name_with_kind};
use crate::language::say;

/// Says that a topic is muted, and for how long. `until` is `None` for a mute without an end.
pub fn muted(topic: &TopicView, until: Option<UnixMs>, now: UnixMs) -> String {
    match until {
        Some(until) => say!(
            "{topic} is muted for another {time}",
            "{topic} は、あと {time}ミュートされます",
            topic = name_with_kind(topic),
            time = time_left(until.0.saturating_sub(now.0))
        ),
        None => say!(
            "{topic} is muted until you unmute it",
            "{topic} は、解除するまでミュートされます",
            topic = name_with_kind(topic)
        ),
    }
}
