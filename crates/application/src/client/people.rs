//! A person of the joined topics.
//!
//! Must never name a private topic from which the person was removed, where a node knows that.

use kukuri_domain::{AuthorId, TopicId, TopicName};

use super::{Local, Running, Stored};
use crate::{Failure, engine::TopicHandle, members, views::PersonView};

impl Local {
    pub(super) async fn person(&self, author: AuthorId) -> Result<PersonView, Failure> {
        match self {
            Self::Running(node) => node.person(author).await,
            Self::Stored(stored) => stored.person(author).await,
        }
    }
}

impl Running {
    async fn person(&self, author: AuthorId) -> Result<PersonView, Failure> {
        let mut topics = Vec::new();
        for topic in self.engine.all_topics().await {
            if !topic.keys().is_of_devices() && self.is_in(&topic, author).await? {
                topics.push((topic.name(), topic.keys().id));
            }
        }
        self.stored.person_in(author, topics).await
    }

    async fn is_in(&self, topic: &TopicHandle, author: AuthorId) -> Result<bool, Failure> {
        if let Some(group) = topic.group() {
            let members = members::members(&group.roster().await?).members;
            return Ok(members.iter().any(|member| member.author.pubkey == author));
        }
        if self.stored.was_in(topic.keys().id, author).await? {
            return Ok(true);
        }
        let peers = topic.peers().await?;
        let mut authors = peers.iter().filter_map(|peer| peer.author.as_ref());
        Ok(authors.any(|known| known.pubkey == author))
    }
}

impl Stored {
    async fn person(&self, author: AuthorId) -> Result<PersonView, Failure> {
        let mut topics = Vec::new();
        for topic in self.joined().await? {
            if !topic.name.is_of_devices() && self.was_in(topic.id, author).await? {
                topics.push((topic.name, topic.id));
            }
        }
        self.person_in(author, topics).await
    }

    /// Whether somebody has posted in a topic, or told it their name.
    async fn was_in(&self, topic: TopicId, author: AuthorId) -> Result<bool, Failure> {
        let posted = self.store.authors_within(topic, author..=author, 1).await?;
        Ok(!posted.is_empty() || self.store.profile_in(topic, author).await?.is_some())
    }

    async fn person_in(
        &self,
        author: AuthorId,
        mut topics: Vec<(TopicName, TopicId)>,
    ) -> Result<PersonView, Failure> {
        topics.sort();
        let (topics, topic_ids) = topics.into_iter().unzip();
        let told = self.profile_of(author).await?;
        Ok(PersonView {
            author: told.author,
            about: told.about,
            topics,
            topic_ids,
            is_muted: self.store.muted().await?.contains(&author),
        })
    }
}
