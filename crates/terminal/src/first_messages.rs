//! Merges the first messages of a direct message that has not opened with its posts.
//!
//! Tracks which of them were printed. Must never print a post again that was printed as a first
//! message.

use std::collections::BTreeMap;

use kukuri_application::views::{FirstLine, Hold, PostView, TopicView};
use kukuri_domain::{AuthorId, TopicRef, UnixMs};
use kukuri_node::{Client, Failure};

/// The first messages of one direct message that are due or already printed.
#[derive(Debug, Default)]
pub struct FirstMessages {
    /// The messages to print, oldest first.
    due: Vec<FirstLine>,
    printed: BTreeMap<(AuthorId, UnixMs), FirstLine>,
    /// The time of the newest printed message that the node still counts as unseen.
    unmarked: Option<UnixMs>,
    hold: Option<Hold>,
    /// Whether to print the first messages of the earlier direct messages that this one has
    /// replaced.
    has_earlier: bool,
}

impl FirstMessages {
    /// Creates the state for an output that begins with the newest `limit` posts of a topic. If
    /// those are all of its posts, the output includes the first messages of earlier direct
    /// messages too.
    pub fn among_newest(limit: u32, topic: &TopicView) -> Self {
        Self {
            has_earlier: topic.posts <= u64::from(limit),
            ..Self::default()
        }
    }

    /// Takes the first messages of a topic that are new or were edited.
    pub fn update(&mut self, topic: &TopicView) {
        let messages = topic.talk.iter().flat_map(|talk| {
            let earlier = talk.earlier_lines.iter().filter(|_| self.has_earlier);
            earlier.chain(&talk.lines)
        });
        let is_due = |message: &&FirstLine| {
            let printed = self.printed.get(&(message.author.pubkey, message.at));
            printed.is_none_or(|printed| printed.text != message.text)
        };
        self.due = messages.filter(is_due).cloned().collect();
        self.due.sort_by_key(|message| message.at);
    }

    /// Whether a first message waits to be printed.
    pub fn is_any_due(&self) -> bool {
        !self.due.is_empty()
    }

    /// The first messages to print before a post of this time; with `None`, all.
    pub fn take_before(&mut self, post: Option<UnixMs>) -> Vec<FirstLine> {
        let is_before = |message: &FirstLine| post.is_none_or(|at| message.at < at);
        let count = self.due.partition_point(is_before);
        let messages: Vec<FirstLine> = self.due.drain(..count).collect();
        for message in &messages {
            self.unmarked = self.unmarked.max(message.is_new.then_some(message.at));
            let key = (message.author.pubkey, message.at);
            self.printed.insert(key, message.clone());
        }
        messages
    }

    /// Whether all of a post was printed as a first message.
    pub fn has_printed(&self, post: &PostView) -> bool {
        let message = self
            .printed
            .get(&(post.author.pubkey, post.event.order().at()));
        message.is_some_and(|message| message.text == post.text() && message.files == 0)
    }

    /// Returns the reason why own messages are held back, unless the last call returned the same.
    pub fn take_hold(&mut self, topic: &TopicView) -> Option<Hold> {
        let hold = topic.talk.as_ref().and_then(|talk| talk.hold);
        let last = std::mem::replace(&mut self.hold, hold);
        hold.filter(|_| hold != last)
    }

    /// Marks the printed messages as seen. It does nothing without a running node, so that reading
    /// alone never writes.
    ///
    /// # Errors
    /// Those of [`Client::mark_lines_seen`].
    pub async fn mark_seen(&mut self, client: &Client, topic: TopicRef) -> Result<(), Failure> {
        match self.unmarked.take() {
            Some(up_to) if client.has_node() => client.mark_lines_seen(topic, up_to).await,
            _ => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use kukuri_application::views::{AuthorView, TalkView};

    use super::*;
    use crate::render::tests::topic;

    #[test]
    fn messages_from_before_a_restart_are_printed_only_with_the_oldest_posts() {
        let ken = AuthorView {
            pubkey: AuthorId([0x7e; 32]),
            name: None,
        };
        let message = |at, text: &str| FirstLine {
            id: None,
            author: ken.clone(),
            at: UnixMs(at),
            text: text.to_owned(),
            files: 0,
            is_cut: false,
            is_new: false,
            is_in_mailbox: false,
        };
        let talk = TopicView {
            posts: 3,
            talk: Some(TalkView {
                with: ken.clone(),
                has_come: Some(false),
                is_over: false,
                has_lost_device: false,
                words: None,
                message: None,
                lines: vec![message(2, "again")],
                earlier_lines: vec![message(1, "hello")],
                hold: None,
                opens_by_mailbox: false,
            }),
            ..topic()
        };
        let printed = |limit| {
            let mut messages = FirstMessages::among_newest(limit, &talk);
            messages.update(&talk);
            Vec::from_iter(messages.take_before(None).into_iter().map(|it| it.text))
        };
        assert_eq!(printed(3), ["hello", "again"]);
        assert_eq!(printed(2), ["again"]);
    }
}
