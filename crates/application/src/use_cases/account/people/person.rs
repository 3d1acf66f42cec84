//! Shows one person: their name and description, and the joined topics that they are in.
//!
//! A running node must never list a private topic from which it knows that the person or the user was removed.

use kukuri_domain::{AuthorId, TopicId, TopicName};

use crate::{
    Failure,
    engine::{TopicHandle, members},
    use_cases::context::{Local, Running, Stored},
    views::PersonView,
};

impl Local {
    pub(crate) async fn show_person(&self, author: AuthorId) -> Result<PersonView, Failure> {
        match self {
            Self::Running(node) => node.show_person(author).await,
            Self::Stored(stored) => stored.show_person(author).await,
        }
    }
}

impl Running {
    async fn show_person(&self, author: AuthorId) -> Result<PersonView, Failure> {
        let mut topics = Vec::new();
        for topic in self.engine.all_topics().await {
            if topic.keys().is_of_devices() {
                continue;
            }
            let is_in = self.is_in(&topic, author).await;
            // Skip a topic that the user has left during this loop.
            if self.engine.skip_ended(is_in)? == Some(true) {
                topics.push((topic.name(), topic.keys().id));
            }
        }
        Ok(PersonView {
            is_unreachable: !self.talks.can_reach(author).await?,
            ..self.stored.build_person_view(author, topics).await?
        })
    }

    /// Whether a person belongs to a topic.
    ///
    /// In a private topic, the membership log decides. In a public one, they do if they have posted or published their
    /// name there, or are connected as a neighbour.
    async fn is_in(&self, topic: &TopicHandle, author: AuthorId) -> Result<bool, Failure> {
        if let Some(group) = topic.group() {
            let roster = group.roster().await?;
            let members = members::members(&roster).members;
            return Ok(roster.is_in && members.iter().any(|member| member.author.pubkey == author));
        }
        let store = &self.stored.store;
        if store.has_written_in(topic.keys().id, author).await? {
            return Ok(true);
        }
        let peers = topic.peers().await?;
        let mut authors = peers.iter().filter_map(|peer| peer.author.as_ref());
        Ok(authors.any(|known| known.pubkey == author))
    }
}

impl Stored {
    async fn show_person(&self, author: AuthorId) -> Result<PersonView, Failure> {
        let mut topics = Vec::new();
        for topic in self.list_joined().await? {
            if !topic.name.is_of_devices() && self.store.has_written_in(topic.id, author).await? {
                topics.push((topic.name, topic.id));
            }
        }
        self.build_person_view(author, topics).await
    }

    async fn build_person_view(
        &self,
        author: AuthorId,
        mut topics: Vec<(TopicName, TopicId)>,
    ) -> Result<PersonView, Failure> {
        topics.sort();
        let (topics, topic_ids) = topics.into_iter().unzip();
        let profile = self.get_profile(author).await?;
        Ok(PersonView {
            author: profile.author,
            about: profile.about,
            topics,
            topic_ids,
            is_muted: self.store.muted().await?.contains(&author),
            is_unreachable: false,
        })
    }
}
