//! The id of a topic on the network.
//!
//! Owns the type alone. It must never stand in a database or in what people see: in a private topic
//! it changes with each epoch, and the [`super::TopicId`] stays.

/// Identifies a topic on the network: the gossip topic and the tracker's topic hash. In a public
/// topic it has the same bytes as the [`super::TopicId`].
#[derive(derive_more::Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[debug("SwarmId({})", hex::encode(&self.0[..4]))]
pub struct SwarmId(pub [u8; 32]);
