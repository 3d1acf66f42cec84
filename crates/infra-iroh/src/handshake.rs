//! `Hello` and `Welcome`: both sides of a stream prove a topic's handshake key.
//!
//! Owns the nonces, and what each proof is bound to. Must never name the topic.

use std::sync::Arc;

use kukuri_domain::{
    PeerId, TopicKeys, UnixMs,
    presence::{Nonce, Proof, Side, files_proof, hello_proof},
    topic::HandshakeKey,
    wire::{Hello, Welcome},
};
use rand::RngExt as _;

use crate::topics::{Topic, Topics};

/// The opener has not seen the accepter's nonce yet when it proves its key.
const NO_NONCE: Nonce = [0; 32];

type Prove = fn(&HandshakeKey, Side, (&PeerId, &Nonce), (&PeerId, &Nonce)) -> Proof;

/// This node's part in the handshakes of one protocol.
#[derive(Debug, Clone)]
pub(crate) struct Handshake {
    local: PeerId,
    agent: String,
    prove: Prove,
}

impl Handshake {
    /// The handshake of `/kukuri/sync/1`.
    pub(crate) fn sync(local: PeerId, agent: String) -> Self {
        Self {
            local,
            agent,
            prove: hello_proof,
        }
    }

    /// The handshake of `/kukuri/files/1`.
    pub(crate) fn files(local: PeerId, agent: String) -> Self {
        Self {
            local,
            agent,
            prove: files_proof,
        }
    }

    /// The first frame to `peer`.
    pub(crate) fn hello(&self, keys: &TopicKeys, peer: PeerId, clock: UnixMs) -> Hello {
        let nonce = rand::rng().random();
        let opener = (&self.local, &nonce);
        let accepter = (&peer, &NO_NONCE);
        Hello {
            agent: self.agent.clone(),
            clock,
            nonce,
            proof: (self.prove)(&keys.handshake_key, Side::Opener, opener, accepter),
        }
    }

    /// Whether the answer of `peer` to our `hello` proves the topic's key.
    pub(crate) fn is_proved(
        &self,
        keys: &TopicKeys,
        peer: PeerId,
        hello: &Hello,
        welcome: &Welcome,
    ) -> bool {
        let opener = (&self.local, &hello.nonce);
        let accepter = (&peer, &welcome.nonce);
        (self.prove)(&keys.handshake_key, Side::Accepter, opener, accepter) == welcome.proof
    }

    /// The joined topic whose key the `hello` of `peer` proves.
    pub(crate) fn topic_of(
        &self,
        topics: &Topics,
        peer: PeerId,
        hello: &Hello,
    ) -> Option<Arc<Topic>> {
        let opener = (&peer, &hello.nonce);
        let accepter = (&self.local, &NO_NONCE);
        topics.find(|keys| {
            (self.prove)(&keys.handshake_key, Side::Opener, opener, accepter) == hello.proof
        })
    }

    /// The answer to the `hello` of `peer`.
    pub(crate) fn welcome(
        &self,
        keys: &TopicKeys,
        peer: PeerId,
        hello: &Hello,
        clock: UnixMs,
    ) -> Welcome {
        let nonce = rand::rng().random();
        let opener = (&peer, &hello.nonce);
        let accepter = (&self.local, &nonce);
        Welcome {
            agent: self.agent.clone(),
            clock,
            nonce,
            proof: (self.prove)(&keys.handshake_key, Side::Accepter, opener, accepter),
        }
    }
}
