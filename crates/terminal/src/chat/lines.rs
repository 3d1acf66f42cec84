//! The lines of a talk that has not opened, on their way to the output.

use kukuri_application::views::TopicView;
use kukuri_domain::UnixMs;
use kukuri_node::Failure;

use super::Chat;
use crate::render;

impl Chat {
    /// Reads the talk again, and shows its new lines.
    pub(super) async fn look_for_lines(&mut self) -> Result<(), Failure> {
        // A talk that was left meanwhile has none.
        if self.is_talk
            && let Ok(topic) = self.client.topic(&self.topic).await
        {
            self.lines.update(&topic);
            self.show_lines(&topic).await?;
        }
        Ok(())
    }

    /// Shows the lines that are due, and why own ones wait.
    pub(super) async fn show_lines(&mut self, topic: &TopicView) -> Result<(), Failure> {
        self.show_lines_before(None);
        if let Some(hold) = self.lines.take_hold(topic) {
            self.remark(&render::hold(hold));
        }
        self.lines
            .mark_seen(&self.client, (&self.topic).into())
            .await
    }

    pub(super) fn show_lines_before(&mut self, post: Option<UnixMs>) {
        let columns = self.output.columns();
        for line in self.lines.take_before(post) {
            // What is typed here is shown as a post.
            if line.id.is_some_and(|id| self.shown.holds(id)) {
                continue;
            }
            if let Some(day) = self
                .render
                .day(line.at, self.last_at, self.client.now(), columns)
            {
                self.output.print(&day);
            }
            self.last_at = Some(line.at);
            self.output.print(&self.render.first_line(&line, columns));
        }
    }
}
