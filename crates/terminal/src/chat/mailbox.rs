//! The lines about the topic's mailbox.
//!
//! Must never repeat a line while it stays true.

use kukuri_application::views::{Changed, NodeEvent, TopicEvent, TopicView};
use kukuri_node::{Client, NodeEvents, client::mailbox};

use super::Chat;
use crate::render;

/// What the chat knows and has said about the mailbox.
#[derive(Default)]
pub(super) struct MailboxWatch {
    /// Whether this device uses one.
    pub(super) is_on: bool,
    said: Vec<String>,
    /// For a private topic, the subscription to all of the node's events. A topic's own events do
    /// not include the changes of its mailbox.
    events: Option<NodeEvents>,
}

impl MailboxWatch {
    /// Begins to follow the changes, if the topic can have a mailbox.
    pub(super) async fn listen(&mut self, client: &Client, topic: &TopicView) {
        if topic.standing.is_some() {
            // The node may have too many subscribers. The chat then shows only the mailbox's state
            // at its start.
            self.events = client.subscribe_all().await.ok();
        }
    }

    /// Waits until the mailbox may have changed. Cancel-safe.
    pub(super) async fn changed(&mut self) {
        let is_change = |it: &NodeEvent| {
            it.changed == Some(Changed::Names)
                || matches!(it.event, TopicEvent::Resync | TopicEvent::Standing { .. })
        };
        while let Some(events) = &mut self.events {
            match events.next().await {
                Some(event) if is_change(&event) => return,
                Some(_) => {}
                None => self.events = None,
            }
        }
        std::future::pending().await
    }

    /// Returns the notices that are new since the last call.
    fn take_news(&mut self, topic: &TopicView) -> Vec<String> {
        self.is_on = mailbox::in_use(topic).is_some();
        let mut lines = render::mailbox::notices(topic);
        let said = std::mem::replace(&mut self.said, lines.clone());
        lines.retain(|line| !said.contains(line));
        lines
    }
}

impl Chat {
    /// Shows a new proposal or pause, and the news of the timer, which the same event announces.
    pub(super) async fn show_notices(&mut self) {
        // If the user has left the topic meanwhile, there is nothing to show.
        if let Ok(topic) = self.client.topic(&self.topic).await {
            for line in self.mailbox.take_news(&topic) {
                self.remark(&line);
            }
            self.show_timer(&topic).await;
        }
    }
}

#[cfg(test)]
mod tests {
    use kukuri_application::views::{MailboxPause, MailboxView};

    use super::*;

    #[test]
    fn a_pause_is_said_once_each_time_that_it_begins() {
        let mut watch = MailboxWatch::default();
        let mut count_news = |pause| {
            let mut topic = render::tests::topic();
            topic.mailbox = Some(Box::new(MailboxView {
                pause,
                ..MailboxView::default()
            }));
            watch.take_news(&topic).len()
        };
        let lost = Some(MailboxPause::LostDevice);
        assert_eq!([lost, lost, None, lost].map(&mut count_news), [1, 0, 0, 1]);
    }
}
