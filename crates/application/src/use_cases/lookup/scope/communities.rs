//! Looks up moderated public topics, *communities*, together with their roles.
//!
//! A topic is a community for this user once they have chosen a *founder* in it, whose moderation they follow. The
//! requests for moderation use this to resolve their topic, and to refuse one that is private or has no founder.

use std::sync::Arc;

use kukuri_domain::{TopicId, TopicRef, circle::Circle, topic::Visibility};

use crate::{
    Failure,
    catalogue::problems::CommunityProblem,
    ports::JoinedTopic,
    use_cases::{
        context::Stored,
        lookup::scope::{Scope, Source},
    },
};

/// A moderated public topic, with the role of each person in it.
pub(crate) struct Community {
    pub(crate) topic: JoinedTopic,
    pub(crate) circle: Arc<Circle>,
}

impl Community {
    /// Returns `None` if the user follows no founder in this topic.
    pub(crate) fn of(topic: JoinedTopic, source: Source) -> Option<Self> {
        let circle = source.circle?;
        Some(Self { topic, circle })
    }

    /// Fails for a topic that is private, or has no founder.
    pub(crate) fn required(topic: JoinedTopic, source: Source) -> Result<Self, Failure> {
        let topic = public(topic)?;
        let problem = CommunityProblem::NoFounder {
            topic: topic.name.clone(),
        };
        Self::of(topic, source).ok_or_else(|| problem.into())
    }

    /// The stored topics in which to look for the posts of people who are not approved.
    ///
    /// They are normally in the *plain topic*, which has everybody's posts. The *circle topic* has copies of the
    /// approved people's. When a person loses their approval, their copies are moved from there to a third stored
    /// topic, *aside*. Those may be the only ones left, if a flood of spam has pushed the originals out of the plain
    /// topic.
    pub(crate) fn topics_of_newcomers(&self) -> [TopicId; 2] {
        [self.topic.id, self.circle.id().aside()]
    }

    pub(crate) fn source(&self, scope: Scope) -> Source {
        Source {
            earlier: Vec::new(),
            topic: self.topic.id,
            circle: Some(self.circle.clone()),
            scope,
        }
    }
}

impl Stored {
    /// Resolves a topic that must have a founder.
    pub(crate) async fn find_community(&self, topic: &TopicRef) -> Result<Community, Failure> {
        let (topic, source) = self.resolve_source(topic, Scope::Circle).await?;
        Community::required(topic, source)
    }

    /// The joined topics that have a founder.
    pub(crate) async fn list_communities(&self) -> Result<Vec<Community>, Failure> {
        let topics = self.list_joined().await?;
        let mut sources = self.load_sources(&topics, Scope::Circle).await?;
        let community = |topic: JoinedTopic| {
            let source = sources.remove(&topic.id)?;
            Community::of(topic, source)
        };
        Ok(topics.into_iter().filter_map(community).collect())
    }
}

/// Returns the topic if it is public. Fails for a private one, which cannot be moderated.
pub(crate) fn public(topic: JoinedTopic) -> Result<JoinedTopic, Failure> {
    match topic.visibility {
        Visibility::Public => Ok(topic),
        Visibility::Private => {
            Err(CommunityProblem::PrivateHasNoHosts { topic: topic.name }.into())
        }
    }
}
