//! Founds a community, and chooses the founder whom the user follows in a topic.

use kukuri_domain::{AuthorId, TopicKeys, TopicRef};

use super::read::public;
use crate::{
    Failure,
    ports::{Reading, circles::record_founder},
    use_cases::{context::Local, scope::Scope},
    views::TopicView,
};

impl Local {
    pub(crate) async fn set_founder(
        &self,
        topic: &TopicRef,
        founder: Option<AuthorId>,
        scope: Scope,
    ) -> Result<TopicView, Failure> {
        let stored = self.stored();
        let topic = public(stored.find_topic(topic).await?)?;
        match self.running() {
            Some(node) => {
                node.devices
                    .preferences
                    .set_founder(&topic, founder)
                    .await?;
                node.devices.changed();
            }
            None => {
                record_founder(stored.book.as_ref(), &topic.name, founder).await?;
                let marks = stored.store.read_marks().await?;
                let mark = marks.into_iter().find(|(id, _)| *id == topic.id);
                if let Some(((_, mark), founder)) = mark.zip(founder) {
                    let circle = TopicKeys::of_circle(topic.name.clone(), founder).id;
                    let reading = Reading::of_mark(mark);
                    stored.store.merge_reading(circle, None, reading).await?;
                }
            }
        }
        let topic = TopicRef::IdPrefix(topic.id.to_string());
        self.show_topic(&topic, scope).await
    }
}
