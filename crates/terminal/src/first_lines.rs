//! The lines of a talk that has not opened, among its posts.
//!
//! Owns which of them were printed. Must never print a post again that was printed as a line.

use std::collections::BTreeMap;

use kukuri_application::views::{FirstLine, Hold, PostView, TopicView};
use kukuri_domain::{AuthorId, TopicRef, UnixMs};
use kukuri_node::{Client, Failure};

/// The lines of one talk on their way to the output.
#[derive(Debug, Default)]
pub struct FirstLines {
    /// Oldest first.
    due: Vec<FirstLine>,
    printed: BTreeMap<(AuthorId, UnixMs), FirstLine>,
    /// The time of the newest printed line that the node takes for unseen.
    unmarked: Option<UnixMs>,
    hold: Option<Hold>,
}

impl FirstLines {
    /// Takes the lines of a topic that are new or were edited.
    pub fn update(&mut self, topic: &TopicView) {
        let lines = topic.talk.iter().flat_map(|talk| &talk.lines);
        let is_due = |line: &&FirstLine| {
            let printed = self.printed.get(&(line.author.pubkey, line.at));
            printed.is_none_or(|printed| printed.text != line.text)
        };
        self.due = lines.filter(is_due).cloned().collect();
    }

    /// The lines to print before a post of this time; with `None`, all.
    pub fn take_before(&mut self, post: Option<UnixMs>) -> Vec<FirstLine> {
        let is_before = |line: &FirstLine| post.is_none_or(|at| line.at < at);
        let count = self.due.partition_point(is_before);
        let lines: Vec<FirstLine> = self.due.drain(..count).collect();
        for line in &lines {
            self.unmarked = self.unmarked.max(line.is_new.then_some(line.at));
            let key = (line.author.pubkey, line.at);
            self.printed.insert(key, line.clone());
        }
        lines
    }

    /// Whether all of a post was printed as a line.
    pub fn has_printed(&self, post: &PostView) -> bool {
        let line = self
            .printed
            .get(&(post.author.pubkey, post.event.order().at()));
        line.is_some_and(|line| line.text == post.text() && line.files == 0)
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
