//! Tells the user which of their changes to a private topic's membership have reached nobody yet.
//!
//! When the user leaves a topic or removes somebody, the other members go on as before until one of them has received
//! that change, or *heard* of it. Until then the user should keep the node running, unless the change waits in the
//! mailbox.

use std::collections::BTreeSet;

use kukuri_domain::{TopicId, TopicName, TopicRef, topic::Visibility};

use crate::{
    Failure,
    engine::{Roster, Stopped, talks::all_talks},
    use_cases::context::{Local, Stored},
    views::HeardView,
};

impl Local {
    /// Whether another person has received this device's changes to the membership of a private topic.
    pub(crate) async fn show_heard(&self, topic: &TopicRef) -> Result<HeardView, Failure> {
        let found = self.stored().find_stored_topic(topic).await?;
        let roster = self.load_roster(found.id).await?;
        let roster = roster.ok_or_else(|| Failure::not_private(&found.name))?;
        let view = self
            .stored()
            .build_heard_view(found.id, found.name, &roster);
        Ok(view.await)
    }

    /// The private topics with a change of membership from this device that no other person has heard of.
    pub(crate) async fn list_unheard(&self) -> Result<Vec<HeardView>, Failure> {
        let stored = self.stored();
        let mut views = Vec::new();
        for (id, name) in stored.list_topics_that_may_be_unheard().await? {
            let records = stored.book.group_records(id).await?;
            // Reading a membership log is slow, and a topic with an unheard change always has a record.
            if records.is_empty() {
                continue;
            }
            // The user has moved from this topic to its replacement, so nothing is sent there any more.
            if Stopped::of(&records) == Some(Stopped::Moved) {
                continue;
            }
            if let Some(roster) = self.load_roster(id).await?
                && roster.is_pending
                && roster.has_others(stored.profile.author)
            {
                views.push(stored.build_heard_view(id, name, &roster).await);
            }
        }
        Ok(views)
    }
}

impl Stored {
    /// Lists the private topics, joined or left, in which it matters whether somebody has heard.
    async fn list_topics_that_may_be_unheard(&self) -> Result<Vec<(TopicId, TopicName)>, Failure> {
        let mut joined = self.list_joined().await?;
        joined.retain(|topic| topic.visibility == Visibility::Private);
        let mut topics = Vec::from_iter(joined.into_iter().map(|topic| (topic.id, topic.name)));
        // The code calls a direct message a *talk*.
        let talks = all_talks(self.store.as_ref()).await?;
        let partner_in = |id: TopicId| Some(talks.iter().find(|talk| talk.topic == id)?.person);
        let partners = BTreeSet::from_iter(topics.iter().filter_map(|(id, _)| partner_in(*id)));
        for left in self.list_left_topics().await? {
            // Skip a direct message that was left if a new one with the same person exists. Nobody needs to hear of its
            // end, and the only device that could hear of it may be lost.
            let is_renewed = partner_in(left.id).is_some_and(|person| partners.contains(&person));
            if !is_renewed {
                topics.push((left.id, left.name));
            }
        }
        // The hidden topic through which the user's devices sync has no other person.
        topics.retain(|(_, name)| !name.is_of_devices());
        Ok(topics)
    }

    async fn build_heard_view(
        &self,
        topic_id: TopicId,
        topic: TopicName,
        roster: &Roster,
    ) -> HeardView {
        let status = match &self.mailboxes {
            Some(mailboxes) if !roster.unheard.is_empty() => mailboxes.status(topic_id).await,
            _ => None,
        };
        HeardView {
            is_in_mailbox: status.is_some_and(|it| {
                it.evidence.has_log && it.evidence.deposited.is_superset(&roster.unheard)
            }),
            topic,
            topic_id,
            heard: roster.is_heard,
            has_others: roster.has_others(self.profile.author),
            own_device: roster.heard_by_own_device,
        }
    }
}
