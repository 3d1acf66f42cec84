//! Renders bookmarks.

use chrono::TimeZone;
use kukuri_application::views::BookmarkView;

use super::Render;
use crate::language::say;

impl<Tz: TimeZone> Render<Tz> {
    /// Renders a bookmarked post below its topic and its day, or says why it is not shown.
    pub fn bookmark(&self, bookmark: &BookmarkView, columns: usize) -> String {
        match &bookmark.post {
            Some(post) => {
                let heading = self.found_heading(&bookmark.topic, post.event.order().at());
                format!("{heading}\n{}", self.post(post, None, columns))
            }
            None => {
                let heading = self.found_heading(&bookmark.topic, bookmark.at);
                let missing = say!(
                    "(this device does not have the message)",
                    "（このデバイスにメッセージがありません）"
                );
                format!("{heading}\n{}  {missing}", bookmark.id.short())
            }
        }
    }
}
