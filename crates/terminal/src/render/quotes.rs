//! The quoted post below the words of the person who quotes it.

use chrono::TimeZone;
use kukuri_application::views::{PostView, QuoteView};

use super::{Render, community, files::file_lines};
use crate::{language::say, text};

/// Lines of a quoted post that are shown.
const LINES_MAX: usize = 4;

/// How each of them begins.
const BAR: &str = "│ ";

impl<Tz: TimeZone> Render<Tz> {
    /// What a post quotes, line by line; nothing if it quotes nothing.
    pub(super) fn quoted(&self, post: &PostView) -> Vec<String> {
        let Some(quote) = post.quote.as_ref().filter(|_| post.deleted_at.is_none()) else {
            return Vec::new();
        };
        let lines = match (&quote.post, &quote.hidden_by) {
            (Some(inner), _) => self.lines_of(quote, inner),
            (None, Some(host)) => vec![format!("({})", community::hidden_by(host))],
            (None, None) if quote.is_muted => vec![say!(
                "(a message from somebody you have muted)",
                "（ミュートした人のメッセージ）"
            )],
            (None, None) => vec![say!(
                "(a message that is not here: {id})",
                "（ここにないメッセージ: {id}）",
                id = quote.id.short()
            )],
        };
        lines.iter().map(|line| format!("{BAR}{line}")).collect()
    }

    fn lines_of(&self, quote: &QuoteView, inner: &PostView) -> Vec<String> {
        let name = self.writer_of(inner);
        let head = match &quote.from {
            Some(topic) => format!("{name} #{topic}"),
            None => name,
        };
        if inner.deleted_at.is_some() {
            return vec![format!(
                "{head}: {}",
                say!("(deleted by its author)", "（本人が削除しました）")
            )];
        }
        let mut lines = text::lines(inner.text());
        if inner.text().is_empty() {
            lines.clear();
        }
        lines.extend(file_lines(inner));
        let is_cut = lines.len() > LINES_MAX;
        lines.truncate(LINES_MAX);
        match lines.first_mut() {
            Some(first) => *first = format!("{head}: {first}"),
            None => lines.push(head),
        }
        if let Some(last) = lines.last_mut().filter(|_| is_cut) {
            last.push_str(" …");
        }
        lines
    }
}
