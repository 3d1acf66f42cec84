//! The network as the session of a private topic sees it: one topic, whichever secret is in use.
//!
//! The members change their secret from time to time, and each such *epoch* has its own gossip topic. This wrapper
//! encrypts outgoing messages and sends them to the present epoch. `epochs` joins and leaves the gossip topics, and
//! decrypts what comes in. Nothing may be sent while there is no epoch, or in one whose secret a removed device has.

use std::sync::Arc;

use async_trait::async_trait;
use bytes::Bytes;
use kukuri_domain::{PeerAddress, PeerId, SwarmId, TopicKeys, UnixMs, topic::GroupId, wire};
use tokio::sync::mpsc;

use crate::{
    engine::current_epoch::Current,
    ports::{
        DialReport, GroupAnswer, GroupError, GroupQuestion, IncomingQuestion, NetworkChanges,
        NetworkError, NetworkStatus, PeerPath, SyncAnswer, SyncRequest, TopicLink, TopicNetwork,
    },
};

/// The network for one private topic. Its methods ignore the `SwarmId` that they are given, which may be outdated, and
/// use that of the present epoch.
pub(super) struct EpochNetwork {
    pub(super) network: Arc<dyn TopicNetwork>,
    pub(super) current: Current,
}

impl EpochNetwork {
    /// Encrypts a frame for the present epoch. Returns it with that epoch's gossip topic.
    fn sealed(&self, plain: &[u8]) -> Result<(SwarmId, Bytes), NetworkError> {
        let keys = self.current.get()?;
        let sealed = wire::seal_encoded(&keys, rand::random(), plain);
        let sealed = sealed.ok_or(NetworkError::TooLarge(plain.len()))?;
        Ok((keys.topic.swarm, sealed.into()))
    }
}

#[async_trait]
impl TopicNetwork for EpochNetwork {
    fn local_peer(&self) -> PeerId {
        self.network.local_peer()
    }

    /// Always fails. Only `epochs` joins the gossip topics of a private topic.
    async fn join(&self, _: Arc<TopicKeys>) -> Result<TopicLink, NetworkError> {
        Err(NetworkError::NotJoined)
    }

    async fn leave(&self, _: SwarmId) -> Result<(), NetworkError> {
        Ok(())
    }

    async fn dial(
        &self,
        _: SwarmId,
        peer: PeerId,
        addresses: Vec<PeerAddress>,
        is_member: bool,
    ) -> Result<DialReport, NetworkError> {
        let swarm = self.current.get()?.topic.swarm;
        self.network.dial(swarm, peer, addresses, is_member).await
    }

    async fn broadcast(&self, _: SwarmId, payload: Bytes) -> Result<(), NetworkError> {
        let (swarm, sealed) = self.sealed(&payload)?;
        self.network.broadcast(swarm, sealed).await
    }

    async fn broadcast_neighbours(&self, _: SwarmId, payload: Bytes) -> Result<(), NetworkError> {
        let (swarm, sealed) = self.sealed(&payload)?;
        self.network.broadcast_neighbours(swarm, sealed).await
    }

    async fn request_sync(
        &self,
        _: SwarmId,
        peer: PeerId,
        request: SyncRequest,
        now: UnixMs,
    ) -> Result<SyncAnswer, NetworkError> {
        let swarm = self.current.get()?.topic.swarm;
        self.network.request_sync(swarm, peer, request, now).await
    }

    fn serve_group(&self, group: GroupId) -> mpsc::Receiver<IncomingQuestion> {
        self.network.serve_group(group)
    }

    async fn ask_group(
        &self,
        group: GroupId,
        peer: PeerId,
        addresses: Vec<PeerAddress>,
        question: GroupQuestion,
    ) -> Result<GroupAnswer, GroupError> {
        let asked = self.network.ask_group(group, peer, addresses, question);
        asked.await
    }

    async fn paths(&self, peers: Vec<PeerId>) -> Vec<PeerPath> {
        self.network.paths(peers).await
    }

    async fn status(&self) -> NetworkStatus {
        self.network.status().await
    }

    fn remember(&self, peer: PeerId, addresses: Vec<PeerAddress>) {
        self.network.remember(peer, addresses);
    }

    fn changes(&self) -> NetworkChanges {
        self.network.changes()
    }

    async fn renew(&self) {
        self.network.renew().await;
    }

    async fn shutdown(&self) {
        self.network.shutdown().await;
    }
}
