//! Renders threads, and the details beside a post: whom it answers, its reactions and replies, and
//! its id.
//!
//! These must never appear in the column of a post's text, or other people's text could pass for
//! the program's.

use chrono::TimeZone;
use kukuri_application::{
    ports::REPLIES_COUNTED_MAX,
    views::{DeliveryView, PostView, ReactionView},
};
use kukuri_domain::{EventId, event::without_urls};

use super::{Render, counted, gist};
use crate::{delivery::Delivery, language::say, text};

/// The width at which the text of a deleted message is cut.
const DELETED_COLUMNS: usize = 40;

/// Kinds of reactions that are named, the most frequent ones.
const REACTIONS_NAMED_MAX: usize = 6;

/// Columns of a reaction, which may be a word.
const REACTION_COLUMNS: usize = 12;

/// The indentation of replies below the post that they answer.
const ANSWER_INDENT: &str = "  ";

impl<Tz: TimeZone> Render<Tz> {
    /// An answer in its thread, below the first post.
    pub fn answer(
        &self,
        post: &PostView,
        root: EventId,
        delivery: Option<DeliveryView>,
        columns: usize,
    ) -> String {
        let is_direct = post.reply.is_some_and(|reply| reply.parent == root);
        let whom = if is_direct {
            String::new()
        } else {
            self.whom(post)
        };
        let columns = columns.saturating_sub(ANSWER_INDENT.len());
        let answer = self.whole(post, &whom, delivery, columns);
        let lines = answer.lines().map(|line| format!("{ANSWER_INDENT}{line}"));
        lines.collect::<Vec<_>>().join("\n")
    }

    /// "to aoi: " before the text of an answer; nothing before that of another post.
    pub(super) fn whom(&self, post: &PostView) -> String {
        let Some(reply) = post.reply else {
            return String::new();
        };
        let id = self.seen.id_of(reply.parent);
        let whom = match self.seen.author_of(reply.parent) {
            Some(author) if self.has_ids => {
                say!(
                    "to {name} {id}: ",
                    "{name} {id} へ: ",
                    name = self.name_of(author),
                    id = id
                )
            }
            Some(author) => say!("to {name}: ", "{name} へ: ", name = self.name_of(author)),
            None => say!(
                "to {id}, which is not here: ",
                "{id}（ここにないメッセージ）へ: ",
                id = id
            ),
        };
        self.dim(&whom)
    }

    /// Reactions and answers, for a line of their own.
    pub(super) fn details(&self, post: &PostView) -> Option<String> {
        let mut parts = Vec::new();
        if post.deleted_at.is_none() {
            parts = post
                .edited
                .iter()
                .map(|_| say!("edited", "編集済み"))
                .collect();
            parts.extend(reactions(&post.reactions));
        }
        match post.replies.count {
            0 => {}
            n @ 1..REPLIES_COUNTED_MAX => parts.push(counted::answers(n.into())),
            n => parts.push(say!("{n} replies or more", "返信 {n} 件以上", n = n)),
        }
        (!parts.is_empty()).then(|| parts.join(" · "))
    }

    /// What a post said before its author edited it, to stand below it.
    pub fn first_text(&self, post: &PostView, columns: usize) -> Option<String> {
        if post.edited.is_none() || post.deleted_at.is_some() || self.hider(post).is_some() {
            return None;
        }
        let room = columns.saturating_sub(2 * ANSWER_INDENT.len());
        let first = match &post.quote {
            Some(quote) => &quote.words,
            None => without_urls(post.event.content(), post.file_urls()),
        };
        let lines = text::lines(first).into_iter();
        let rows = lines.flat_map(|line| self.layout.rows(&line, room));
        let rows = rows.map(|row| format!("{ANSWER_INDENT}{ANSWER_INDENT}{row}"));
        let heading = format!(
            "{ANSWER_INDENT}{}",
            say!("before it was edited:", "編集前:")
        );
        let all: Vec<String> = std::iter::once(heading).chain(rows).collect();
        Some(
            all.iter()
                .map(|row| self.dim(row))
                .collect::<Vec<_>>()
                .join("\n"),
        )
    }

    /// Reports that the author has edited a post that was shown earlier.
    pub fn edited_since(&self, post: &PostView, columns: usize) -> String {
        let id = self.seen.id_of(post.event.id());
        let name = self.writer_of(post);
        let head = say!(
            "{id}  {name} edited this message: ",
            "{id}  {name} がこのメッセージを編集しました: ",
            id = id,
            name = name
        );
        let text = text::one_line(post.text().trim_start());
        let line = text::shortened(&format!("{head}{text}"), columns.max(text::width(&head)));
        if post.is_doubtful {
            format!("{line}\n{ANSWER_INDENT}{}", super::moves::doubtful())
        } else {
            line
        }
    }

    /// Reports the new reactions to a post that was shown earlier.
    pub fn reactions_changed(&self, post: &PostView, columns: usize) -> String {
        let said = match reactions(&post.reactions) {
            none if none.is_empty() => say!("no reaction any more", "リアクションはなくなりました"),
            said => said.join(" · "),
        };
        let head = format!("{}  {said}", self.seen.id_of(post.event.id()));
        let name = self.writer_of(post);
        let begin = text::one_line(gist(post).trim_start());
        let line = format!("{head}  ← {name}: {begin}");
        self.dim(&text::shortened(&line, columns.max(text::width(&head))))
    }

    /// Reports that a post that was shown earlier has been deleted.
    pub fn deleted_since(&self, post: &PostView) -> String {
        let id = self.seen.id_of(post.event.id());
        let name = self.writer_of(post);
        self.dim(&say!(
            "{id}  {name} deleted this message",
            "{id}  {name} がこのメッセージを削除しました",
            id = id,
            name = name
        ))
    }

    /// Reports that a moderator has hidden a post that was shown earlier, or shows it again if it
    /// is visible now.
    pub fn hidden_since(&self, post: &PostView, columns: usize) -> String {
        let Some(host) = &post.hidden_by else {
            return self.post(post, None, columns);
        };
        let id = self.seen.id_of(post.event.id());
        self.dim(&format!("{id}  {}", super::community::hidden_by(host)))
    }
}

fn reactions(all: &[ReactionView]) -> Vec<String> {
    let mut all: Vec<&ReactionView> = all.iter().collect();
    all.sort_by_key(|reaction| std::cmp::Reverse(reaction.count));
    let named = all.iter().take(REACTIONS_NAMED_MAX).map(|reaction| {
        let content = text::one_line(&reaction.content);
        let content = text::shortened(&content, REACTION_COLUMNS);
        let reaction_text = format!("{content} {}", reaction.count);
        match reaction.own {
            Some(_) => say!(
                "{reaction} with yours",
                "{reaction}（自分も）",
                reaction = reaction_text
            ),
            None => reaction_text,
        }
    });
    let mut parts: Vec<String> = named.collect();
    if let rest @ 1.. = all.len().saturating_sub(REACTIONS_NAMED_MAX) {
        parts.push(say!(
            "{n} other reactions",
            "ほかのリアクション {n} 種類",
            n = rest
        ));
    }
    parts
}

/// The answer of `kukuri edit`. `sent` is `None` if there was nothing to change.
pub fn edited(id: EventId, sent: Option<Delivery>) -> String {
    match sent {
        Some(sent) => sent.sentence(),
        None => say!(
            "{id} has this text already",
            "{id} はすでにその本文です",
            id = id.short()
        ),
    }
}

/// The answer of `kukuri react`. `sent` is `None` if there was nothing to change.
pub fn reacted(to: EventId, content: &str, sent: Option<Delivery>) -> String {
    match sent {
        Some(sent) => sent.sentence(),
        None => say!(
            "you have reacted to {id} with {sign} already",
            "{id} にはすでに {sign} でリアクションしています",
            id = to.short(),
            sign = text::one_line(content)
        ),
    }
}

/// The answer of `kukuri react --undo`. `sent` is `None` if there was nothing to change.
pub fn reaction_undone(to: EventId, sent: Option<Delivery>) -> String {
    match sent {
        Some(sent) => sent.sentence(),
        None => say!(
            "you have not given this reaction to {id}",
            "{id} にそのようなリアクションはしていません",
            id = to.short()
        ),
    }
}

/// What a deletion does, and what it cannot do.
pub fn deletion_limits() -> String {
    say!(
        "kukuri erases the message from this device in about 20 minutes, or when it next runs after that\n\
         it asks everybody who has it to delete it (NIP-09), but cannot force them to\n\
         a quote or a forward keeps its words",
        "約 20 分後に、このデバイスから消去します（kukuri が止まっていれば、次に動いたとき）\n\
         持っている人には削除を頼みます（NIP-09）。強制はできません\n\
         引用や転送には、本文が残ります"
    )
}

/// Names the message that the user has just deleted, by its id and its start.
pub fn deleted_post(post: &PostView) -> String {
    say!(
        "deleted {id}: {line}",
        "{id} を削除しました: {line}",
        id = post.event.id().short(),
        line = text::shortened(&text::one_line(&post.line()), DELETED_COLUMNS)
    )
}

/// The answer of `kukuri delete`. `sent` is `None` if there was nothing to change.
pub fn deleted(id: EventId, sent: Option<Delivery>) -> String {
    match sent {
        Some(sent) => format!("{}\n{}", sent.sentence(), deletion_limits()),
        None => say!(
            "{id} was deleted already",
            "{id} はすでに削除しています",
            id = id.short()
        ),
    }
}
