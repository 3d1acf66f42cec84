//! The id of an event: the hash of its fields (NIP-01).
//!
//! `nostr` would hash with a crate that release builds leave unoptimised (ADR 0050).

use nostr::{
    event::{Kind, Tags},
    key::PublicKey,
    types::Timestamp,
};
use sha2::{Digest as _, Sha256};

use super::EventId;

pub(super) fn id_of(
    author: &PublicKey,
    at: Timestamp,
    kind: Kind,
    tags: &Tags,
    content: &str,
) -> EventId {
    let json = serde_json::to_vec(&(0, author, at, kind, tags, content));
    let json = json.expect("numbers, texts and lists are JSON");
    EventId(Sha256::digest(json).into())
}
