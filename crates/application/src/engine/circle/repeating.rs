//! Repeats the own labels and pages that are dated ahead, so that the members take them now.

use kukuri_domain::event::Draft;

use crate::engine::handle::{Keeper, PostError, TopicHandle};

impl TopicHandle {
    /// Publishes a copy for the present of each own label or page that lies ahead and has none.
    pub(super) async fn repeat_early_events(&self, keeper: &Keeper) -> Result<(), PostError> {
        let _one_at_a_time = keeper.writing.lock().await;
        let circle = keeper.circle();
        let me = self.ports.identity.author();
        let now = self.ports.clock.now().unix;
        let mut early = Vec::new();
        for label in circle.labels() {
            if label.by == me && label.order.at().is_ahead_of(now) {
                let at = self.present_after(now, &circle.label_times(label.subject));
                let draft = Draft::label(circle.id(), label.word, label.subject, at);
                early.push((label.order, draft));
            }
        }
        if let Some(order) = circle.page_order()
            && circle.founder() == me
            && order.at().is_ahead_of(now)
        {
            let draft = Draft::page(&self.keys, circle.page(), self.next_own_time());
            early.push((order, draft));
        }
        for (order, draft) in early {
            self.repeat_once(order, draft).await?;
        }
        Ok(())
    }
}
