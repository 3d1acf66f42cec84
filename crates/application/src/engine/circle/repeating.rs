//! Publishes the user's moderation labels and founder's page again if a wrong clock has dated them in the future.
//!
//! Members refuse an event until its time has come, so such an approval or page would have no effect yet. The task
//! `keeper` calls this when it starts and after each new label.

use kukuri_domain::event::Draft;

use crate::engine::handle::{Keeper, PostError, TopicHandle};

impl TopicHandle {
    /// For each label or page of the user that is dated in the future, publishes one copy with the present time.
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
