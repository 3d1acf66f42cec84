//! Founds a community, and chooses the founder whom the user follows in a topic.
//!
//! A community is a public topic whose readers follow the moderation of one person, the founder. To found one, the user
//! follows themselves, writes the topic's *page* (its description and pinned posts), approves the first people, and may
//! post a link with which the others can follow them.

use kukuri_domain::{AuthorId, TopicKeys, TopicRef, topic::TopicLink};

use crate::{
    Failure,
    ports::{Reading, circles::record_founder},
    use_cases::{
        context::Local,
        lookup::scope::{Scope, communities::public},
    },
    views::TopicView,
};

impl Local {
    /// Founds a community, and approves `people` as its first members.
    ///
    /// With `inherits`, it takes over the page and the hidden people and posts from the founder whom the user followed
    /// before. The `announcement` is posted with the link if anybody else has written in the topic. It is posted last,
    /// so that repeating this request after a failure posts it only once.
    pub(crate) async fn found_community(
        &self,
        topic: &TopicRef,
        people: Vec<AuthorId>,
        about: Option<&str>,
        announcement: Option<&str>,
        inherits: bool,
        scope: Scope,
    ) -> Result<TopicView, Failure> {
        let node = self.node()?;
        let founder = Some(node.stored.profile.author);
        let founded = self.set_founder(topic, founder, scope).await?;
        node.begin_community(topic, inherits, about.is_none())
            .await?;
        node.welcome_first(topic, people).await?;
        if let Some(about) = about.filter(|about| !about.trim().is_empty()) {
            node.set_about(topic, about).await?;
        }
        if let Some(announcement) = announcement
            && node.stored.has_other_writers(founded.id).await?
        {
            let link = TopicLink {
                name: founded.name.clone(),
                founder,
                post: None,
            };
            let text = format!("{announcement} {link}");
            node.publish_post(topic, text.trim_start(), None, Vec::new(), None, None)
                .await?;
        }
        Ok(founded)
    }

    /// Sets whose moderation the user follows in a public topic. With `None`, the user follows nobody.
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
                // Screens now read a second topic, the circle topic, which has the posts of the approved people. Copy
                // the read mark there, so that those posts do not become unread again.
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
