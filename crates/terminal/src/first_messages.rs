//! The first messages of a talk that has not opened, among its posts.
//!
//! Owns which of them were printed. Must never print a post again that was printed as a first message.

use std::collections::BTreeMap;

use kukuri_application::views::{FirstLine, Hold, PostView, TopicView};
use kukuri_domain::{AuthorId, TopicRef, UnixMs};
use kukuri_node::{Client, Failure};

/// The first messages of one talk on their way to the output.
#[derive(Debug, Default)]
pub struct FirstMessages {
    /// Oldest first.
    due: Vec<FirstLine>,
    printed: BTreeMap<(AuthorId, UnixMs), FirstLine>,
    /// The time of the newest printed message that the node takes for unseen.
    unmarked: Option<UnixMs>,
    hold: Option<Hold>,
}

impl FirstMessages {
    /// Takes the first messages of a topic that are new or were edited.
    pub fn update(&mut self, topic: &TopicView) {
        let messages = topic.talk.iter().flat_map(|talk| &talk.lines);
        let is_due = |message: &&FirstLine| {
            let printed = self.printed.get(&(message.author.pubkey, message.at));
            printed.is_none_or(|printed| printed.text != message.text)
        };
        self.due = messages.filter(is_due).cloned().collect();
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

    /// Why own messages wait, unless that was said last.
    pub fn take_hold(&mut self, topic: &TopicView) -> Option<Hold> {
        let hold = topic.talk.as_ref().and_then(|talk| talk.hold);
        let last = std::mem::replace(&mut self.hold, hold);
        hold.filter(|_| hold != last)
    }

    /// Tells the node what was printed. Without a node nothing is written for reading alone.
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
