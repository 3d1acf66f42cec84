//! Prints the first messages of a direct message that has not opened yet.

use kukuri_application::views::TopicView;
use kukuri_domain::UnixMs;
use kukuri_node::Failure;

use super::Chat;
use crate::render;

impl Chat {
    /// Reads the direct message again, and shows its new first messages.
    pub(super) async fn look_for_first_messages(&mut self) -> Result<(), Failure> {
        // If the user has left the direct message meanwhile, there is nothing to show.
        if self.is_talk
            && let Ok(topic) = self.client.topic(&self.topic).await
        {
            self.first_messages.update(&topic);
            self.show_first_messages(&topic).await?;
        }
        Ok(())
    }

    /// Shows the messages that are due, and why own ones wait.
    pub(super) async fn show_first_messages(&mut self, topic: &TopicView) -> Result<(), Failure> {
        self.show_first_messages_before(None);
        if let Some(hold) = self.first_messages.take_hold(topic) {
            self.remark(&render::hold(hold));
        }
        self.first_messages
            .mark_seen(&self.client, (&self.topic).into())
            .await
    }

    pub(super) fn show_first_messages_before(&mut self, post: Option<UnixMs>) {
        let columns = self.output.columns();
        for message in self.first_messages.take_before(post) {
            // A message that was typed in this chat has already been shown as a post.
            if message.id.is_some_and(|id| self.shown.holds(id)) {
                continue;
            }
            self.begin_day(message.at);
            self.output
                .print(&self.render.first_message(&message, columns));
        }
    }
}
