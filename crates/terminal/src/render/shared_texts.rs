//! The title and the description that an admin has given a private topic.
//!
//! Must never show a title in place of the topic's name, because commands take only the name.

use kukuri_application::views::{SharedTextView, TopicView};
use kukuri_domain::shared_text::SharedText;

use super::community::name_and_key;
use crate::{language::say, text};

/// The text and who set it, or that there is none.
pub fn setting(topic: &TopicView, which: SharedText) -> String {
    describe(topic, which).unwrap_or_else(|| match which {
        SharedText::Title => say!("the topic has no title", "タイトルはありません"),
        SharedText::Description => say!("the topic has no description", "説明はありません"),
    })
}

/// The text and who set it, if there is one.
pub(super) fn describe(topic: &TopicView, which: SharedText) -> Option<String> {
    let shared = topic.shared_text(which)?;
    let name = name_and_key(&shared.by);
    let heading = match which {
        SharedText::Title => say!(
            "title, set by {name}:",
            "タイトル（{name} が設定）:",
            name = name
        ),
        SharedText::Description => say!(
            "description, set by {name}:",
            "説明（{name} が設定）:",
            name = name
        ),
    };
    let lines = text::lines(&shared.text).join("\n  ");
    Some(format!("{heading}\n  {lines}"))
}

/// Appends a topic's title, if it has one, to `name`.
pub(super) fn with_title(name: String, title: Option<&SharedTextView>) -> String {
    match title {
        Some(title) => say!(
            "{name} \"{title}\"",
            "{name}「{title}」",
            name = name,
            title = text::one_line(&title.text)
        ),
        None => name,
    }
}
