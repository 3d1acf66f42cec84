//! Why something is in the inbox, for the line above it.

use chrono::TimeZone;
use kukuri_application::{ports::InboxReason, views::InboxItemView};

use super::Render;
use crate::{language::say, text};

impl<Tz: TimeZone> Render<Tz> {
    /// Who did what, in which topic and when.
    pub fn inbox_heading(&self, item: &InboxItemView) -> String {
        let name = self.name_of(&item.by);
        let what = match (item.reason, item.others) {
            (InboxReason::Mention, _) => say!(
                "{name} mentioned you",
                "{name} さんがメンションしました",
                name = name
            ),
            (InboxReason::Answer, _) => say!(
                "{name} replied to you",
                "{name} さんが返信しました",
                name = name
            ),
            (InboxReason::Thread, _) => say!(
                "{name} replied in your thread",
                "{name} さんがあなたのいるスレッドに返信しました",
                name = name
            ),
            (InboxReason::Quote, _) if item.post.text().is_empty() => {
                say!(
                    "{name} reposted your message",
                    "{name} さんがあなたのメッセージをリポストしました",
                    name = name
                )
            }
            (InboxReason::Quote, _) => say!(
                "{name} quoted your message",
                "{name} さんがあなたのメッセージを引用しました",
                name = name
            ),
            (InboxReason::Reaction, 0) => say!(
                "{name} reacted to your message",
                "{name} さんがあなたのメッセージにリアクションしました",
                name = name
            ),
            (InboxReason::Reaction, n) => {
                say!(
                    "{name} and {n} more reacted to your message",
                    "{name} さんほか {n} 人があなたのメッセージにリアクションしました",
                    name = name,
                    n = n
                )
            }
        };
        let day = self
            .date(item.at)
            .map_or_else(String::new, |date| date.to_string());
        let reaction = item.reaction.as_deref().map(text::one_line);
        let reaction = reaction.map_or_else(String::new, |sign| format!(": {sign}"));
        self.dim(&format!(
            "{}  {day}  {what}{reaction}",
            text::with_sign(&item.topic)
        ))
    }
}
