//! Lists the founders whom the user could follow in a public topic that they joined by its name alone.
//!
//! Following a founder means accepting their moderation. Candidates are those who have approved the user and sent them
//! a link (an *offer*), and those who have posted their own link in the topic. They are sorted by when this device
//! received their oldest event. Must never rank them by anything that they could choose themselves, such as the date of
//! a post.

use std::collections::BTreeSet;

use kukuri_domain::{
    AuthorId, TopicId, TopicRef, UnixMs,
    search::SearchQuery,
    topic::{TopicLink, Visibility},
};

use crate::{
    Failure,
    engine::{
        approvals::{Approval, all_approvals},
        requests::all_received,
        talks::all_talks,
    },
    ports::circles::Founders,
    use_cases::context::Stored,
    views::FounderView,
};

/// The text with which every link to a topic begins.
const LINK_WORDS: &str = "kukuri:topic";

/// The number of recent posts with a link that are searched for founders.
const LINKS_MAX: u32 = 200;

/// The most founders that are listed. Finding the oldest event of each takes a scan of the topic.
const FOUNDERS_MAX: usize = 20;

impl Stored {
    pub(crate) async fn list_announced_founders(
        &self,
        topic: &TopicRef,
    ) -> Result<Vec<FounderView>, Failure> {
        let topic = self.find_readable(topic).await?;
        if topic.visibility == Visibility::Private {
            return Ok(Vec::new());
        }
        let mut offers = self.list_offers().await?;
        offers.retain(|offer| offer.topic == topic.id);
        let mut keys = Vec::from_iter(offers.iter().map(|offer| offer.founder));
        keys.extend(self.list_link_posters(topic.id).await?);
        let mut seen = BTreeSet::from([self.profile.author]);
        keys.retain(|key| seen.insert(*key));
        let mut founders = Vec::new();
        for key in keys.into_iter().take(FOUNDERS_MAX) {
            founders.push(FounderView {
                author: self.get_author(key).await?,
                first_seen_at: self.find_first_arrival(topic.id, key).await?,
                is_offered: offers.iter().any(|offer| offer.founder == key),
            });
        }
        founders.sort_by_key(|founder| founder.first_seen_at);
        Ok(founders)
    }

    /// Whether the user has lately declined a direct message with this person.
    async fn has_refused(&self, person: AuthorId) -> Result<bool, Failure> {
        let received = all_received(self.store.as_ref()).await?;
        let talks = all_talks(self.store.as_ref()).await?;
        Ok(received
            .iter()
            .any(|one| one.refuses(person, &talks, self.now())))
    }

    /// Lists the approvals that founders have sent to the user, in topics where the user follows nobody.
    ///
    /// It skips founders who are muted, whose direct message the user declined, or whom the user followed before.
    pub(super) async fn list_offers(&self) -> Result<Vec<Approval>, Failure> {
        let mut offers = Vec::new();
        for approval in all_approvals(self.store.as_ref()).await? {
            let followed = Founders::read(self.book.as_ref(), approval.topic).await?;
            if followed.chosen.is_none()
                && !followed.earlier.contains(&approval.founder)
                && !self.store.muted().await?.contains(&approval.founder)
                && !self.has_refused(approval.founder).await?
            {
                offers.push(approval);
            }
        }
        Ok(offers)
    }

    /// Lists the people who have posted a link that names themselves as this topic's founder, oldest post first.
    async fn list_link_posters(&self, topic: TopicId) -> Result<Vec<AuthorId>, Failure> {
        let words = SearchQuery::parse(LINK_WORDS)?;
        let me = self.profile.author;
        let found = self.store.search(vec![topic], words, LINKS_MAX, None, me);
        let mut posters = Vec::new();
        for hit in found.await?.iter().rev() {
            let author = hit.stored.event.author();
            let is_own = |link: TopicLink| link.id() == topic && link.founder == Some(author);
            let mut words = hit.stored.text().split_whitespace();
            if words.any(|word| word.parse().is_ok_and(is_own)) {
                posters.push(author);
            }
        }
        Ok(posters)
    }

    /// Returns when this device received an author's oldest event in a topic, or the current time if it has none.
    async fn find_first_arrival(&self, topic: TopicId, key: AuthorId) -> Result<UnixMs, Failure> {
        let oldest = self.store.events_by(topic, [key].into(), None, 1).await?;
        let ids = oldest.iter().map(|event| event.id()).collect();
        let stored = self.store.get(topic, ids).await?.pop();
        Ok(stored.map_or_else(|| self.now(), |stored| stored.received_at))
    }
}
