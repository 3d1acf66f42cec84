//! A profile that is open in this process, with or without a node.
//!
//! Owns which of the two answers a request.

use std::sync::Arc;

use kukuri_domain::{AuthorId, EventId, TopicRef, event};

use super::{Posts, ReadQuery, Running, Stored};
use crate::{
    Code, Failure,
    views::{ProfileView, StatusView, TopicView},
};

#[derive(Clone)]
pub(super) enum Local {
    /// The node runs.
    Running(Arc<Running>),
    /// No node runs.
    Stored(Arc<Stored>),
}

impl Local {
    /// The node, for a request that needs one.
    pub(super) fn node(&self) -> Result<&Running, Failure> {
        match self {
            Self::Running(node) => Ok(node),
            Self::Stored(_) => Err(Failure::no_node()),
        }
    }

    /// The database.
    pub(super) fn stored(&self) -> &Stored {
        match self {
            Self::Running(node) => &node.stored,
            Self::Stored(stored) => stored,
        }
    }

    pub(super) async fn join(
        &self,
        topic: &TopicRef,
        is_public: bool,
    ) -> Result<TopicView, Failure> {
        match self {
            Self::Running(node) => node.join(topic, is_public).await,
            Self::Stored(stored) => stored.join(topic, is_public).await,
        }
    }

    pub(super) async fn leave(&self, topic: &TopicRef) -> Result<bool, Failure> {
        match self {
            Self::Running(node) => node.leave(topic).await,
            Self::Stored(stored) => stored.leave(topic).await,
        }
    }

    pub(super) async fn topics(&self) -> Result<Vec<TopicView>, Failure> {
        match self {
            Self::Running(node) => node.topics().await,
            Self::Stored(stored) => stored.topics().await,
        }
    }

    pub(super) async fn topic(&self, topic: &TopicRef) -> Result<TopicView, Failure> {
        match self {
            Self::Running(node) => node.topic(topic).await,
            Self::Stored(stored) => stored.topic(topic).await,
        }
    }

    pub(super) async fn read(&self, query: &ReadQuery) -> Result<Posts, Failure> {
        let topic = match self.topic(&query.topic).await {
            Err(error) if error.code == Code::NotJoined => self.stored().kept(&query.topic).await?,
            joined => joined?,
        };
        let posts = self.stored().read(topic.id, query).await?;
        Ok(Posts { topic, posts })
    }

    pub(super) async fn mark_read(&self, topic: &TopicRef, up_to: EventId) -> Result<(), Failure> {
        match self {
            Self::Running(node) => node.mark_read(topic, up_to).await,
            Self::Stored(stored) => stored.mark_read(topic, up_to).await,
        }
    }

    pub(super) async fn set_profile(
        &self,
        name: &str,
        about: Option<&str>,
    ) -> Result<ProfileView, Failure> {
        let told = event::Profile::new(name, about)?;
        match self {
            Self::Running(node) => node.engine.set_profile(told).await?,
            Self::Stored(stored) => stored.set_profile(told).await?,
        }
        self.stored().profile_of(self.stored().profile.author).await
    }

    pub(super) async fn mute(&self, author: AuthorId) -> Result<bool, Failure> {
        match self {
            Self::Running(node) => {
                let has_changed = node.engine.mute(author).await?;
                node.devices.changed();
                Ok(has_changed)
            }
            Self::Stored(stored) => stored.mute(author).await,
        }
    }

    pub(super) async fn unmute(&self, author: AuthorId) -> Result<bool, Failure> {
        match self {
            Self::Running(node) => {
                let has_changed = node.engine.unmute(author).await?;
                node.devices.changed();
                Ok(has_changed)
            }
            Self::Stored(stored) => stored.unmute(author).await,
        }
    }

    pub(super) async fn look_again(&self) -> Result<(), Failure> {
        let node = self.node()?;
        node.network.renew().await;
        node.engine.network_changed().await;
        Ok(())
    }

    pub(super) async fn status(&self) -> Result<StatusView, Failure> {
        match self {
            Self::Running(node) => node.status().await,
            Self::Stored(stored) => stored.status().await,
        }
    }
}
