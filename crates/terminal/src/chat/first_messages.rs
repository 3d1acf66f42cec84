//! The first messages of a talk that has not opened, on their way to the output.

use kukuri_application::views::TopicView;
use kukuri_domain::UnixMs;
use kukuri_node::Failure;

use super::Chat;
use crate::render;

impl Chat {
    /// Reads the talk again, and shows its new messages.
    pub(super) async fn look_for_first_messages(&mut self) -> Result<(), Failure> {
        // A talk that was left meanwhile has none.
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
            // What is typed here is shown as a post.
            if message.id.is_some_and(|id| self.shown.holds(id)) {
                continue;
            }
            self.begin_day(message.at);
            self.output
                .print(&self.render.first_message(&message, columns));
        }
    }
}
