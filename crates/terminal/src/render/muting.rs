//! The lines about muted topics.

use chrono::TimeZone;
use kukuri_application::views::TopicView;
use kukuri_domain::UnixMs;

use super::{Render, figures::time_left, name_with_kind};
use crate::language::say;

impl<Tz: TimeZone> Render<Tz> {
    /// Says that a topic is muted, and for how long. `until` is `None` for a mute without an end.
    ///
    /// The end always has its date, so that the user notices a wrong clock. Correcting that clock ends the mute.
    pub fn muted(&self, topic: &TopicView, until: Option<UnixMs>, now: UnixMs) -> String {
        match until {
            Some(until) => say!(
                "{topic} is muted for another {time}, until {end} by this computer's clock",
                "{topic} は、あと {time}ミュートされます（このパソコンの時計で {end} まで）",
                topic = name_with_kind(topic),
                time = time_left(until.0.saturating_sub(now.0)),
                end = self.local(until).map_or_else(
                    || "-".to_owned(),
                    |end| end.naive_local().format("%Y-%m-%d %H:%M").to_string()
                )
            ),
            None => say!(
                "{topic} is muted until you unmute it",
                "{topic} は、解除するまでミュートされます",
                topic = name_with_kind(topic)
            ),
        }
    }
}
