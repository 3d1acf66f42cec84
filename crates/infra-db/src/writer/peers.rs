//! Remembers peers and DHT nodes.
//!
//! Owns the rules for a peer's score, for the number of peers that a topic remembers, and for
//! forgetting one. A peer is forgotten only when another has just been reached, because after a
//! long absence the old peers are the only ones known.

use std::collections::HashSet;

use kukuri_domain::{PeerAddress, PeerId, TopicId, UnixMs, limits::PEER_ADDRESSES_MAX};
use kukuri_ports::PeerContact;
use rusqlite::{Connection, params};
use sea_orm::EntityTrait as _;

use crate::{
    convert::{addresses, addresses_column, to_column},
    entities::{self, known_peer},
    sql,
};

/// Peers that are remembered per topic.
const KNOWN_PEERS_MAX: u32 = 200;

/// A peer without a success for this long is forgotten (30 days).
const FORGET_AFTER_MS: u64 = 30 * 24 * 60 * 60 * 1_000;

/// The peers that were reached last are not forgotten for their age, because the clock may be ahead.
const NEWEST_KEPT: u32 = 20;

/// A peer that failed this often in a row is forgotten. At one attempt per start and a few more
/// while alone, that is some weeks of ordinary use.
const FORGET_AFTER_FAILURES: u32 = 20;

/// The bound of a score, so that a few failures outweigh a long good record, and one success a bad
/// one.
const SCORE_MAX: i64 = 10;

const RECORD: &str = "
    INSERT OR REPLACE INTO known_peers
        (topic, peer, addresses, score, last_success, last_failure, failures)
    VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)";

pub(super) fn record_contact(
    conn: &Connection,
    topic: &TopicId,
    peer: &PeerId,
    contact: &PeerContact,
    at: UnixMs,
) -> rusqlite::Result<()> {
    let known = known_peer::Entity::find_by_id((topic.0.to_vec(), peer.0.to_vec()));
    let known = entities::all(conn, &known)?.pop();
    let row = match (contact, known) {
        // Do not record a failure of a peer that was never known as a member.
        (PeerContact::Failed, None) => return Ok(()),
        (PeerContact::Failed, Some(known)) => failed(known, at),
        (PeerContact::Reached(latest), known) => reached(topic, peer, latest, known, at)?,
    };
    let values = params![
        topic.0,
        peer.0,
        row.addresses,
        row.score,
        row.last_success,
        row.last_failure,
        row.failures
    ];
    sql::execute(conn, RECORD, values)?;
    match contact {
        PeerContact::Reached(_) => forget(conn, topic, peer, at),
        PeerContact::Failed => Ok(()),
    }
}

fn failed(known: known_peer::Model, at: UnixMs) -> known_peer::Model {
    let score = match known.score {
        score if score > 0 => score / 2,
        score => (score - 1).max(-SCORE_MAX),
    };
    known_peer::Model {
        score,
        last_failure: Some(to_column(at.0)),
        failures: known.failures.saturating_add(1),
        ..known
    }
}

fn reached(
    topic: &TopicId,
    peer: &PeerId,
    latest: &[PeerAddress],
    known: Option<known_peer::Model>,
    at: UnixMs,
) -> rusqlite::Result<known_peer::Model> {
    let old = known.as_ref().map(|k| addresses(&k.addresses)).transpose();
    let old = old?.unwrap_or_default();
    let mut seen = HashSet::new();
    let mut kept: Vec<PeerAddress> = latest.iter().chain(&old).cloned().collect();
    kept.retain(|address| seen.insert(address.to_string()));
    kept.truncate(PEER_ADDRESSES_MAX);
    let score = known.as_ref().map_or(0, |k| k.score.max(0));
    Ok(known_peer::Model {
        topic: topic.0.into(),
        peer: peer.0.into(),
        addresses: addresses_column(&kept),
        score: (score + 1).min(SCORE_MAX),
        last_success: to_column(at.0),
        last_failure: known.and_then(|k| k.last_failure),
        failures: 0,
    })
}

const FORGET_OLD: &str = "
    DELETE FROM known_peers WHERE topic = ?1 AND (failures >= ?3 OR (last_success < ?2 AND peer NOT IN (
        SELECT peer FROM known_peers WHERE topic = ?1 ORDER BY last_success DESC, peer LIMIT ?4)))";

const FORGET_WORST: &str = "
    DELETE FROM known_peers WHERE topic = ?1 AND peer IN (
        SELECT peer FROM known_peers WHERE topic = ?1 AND peer <> ?2
        ORDER BY score DESC, last_success DESC, peer LIMIT -1 OFFSET ?3)";

/// Forgets old and surplus peers of the topic, but not the one just reached.
fn forget(
    conn: &Connection,
    topic: &TopicId,
    reached: &PeerId,
    at: UnixMs,
) -> rusqlite::Result<()> {
    let oldest = to_column(at.0.saturating_sub(FORGET_AFTER_MS));
    let values = params![topic.0, oldest, FORGET_AFTER_FAILURES, NEWEST_KEPT];
    sql::execute(conn, FORGET_OLD, values)?;
    let values = params![topic.0, reached.0, KNOWN_PEERS_MAX - 1];
    sql::execute(conn, FORGET_WORST, values)?;
    Ok(())
}

const REMEMBER: &str = "INSERT INTO dht_nodes (place, address) VALUES (?1, ?2)";

pub(super) fn remember_dht_nodes(conn: &Connection, nodes: &[String]) -> rusqlite::Result<()> {
    sql::execute(conn, "DELETE FROM dht_nodes", [])?;
    let mut seen = HashSet::new();
    let nodes = nodes.iter().filter(|node| seen.insert(*node));
    for (position, address) in (0_i64..).zip(nodes) {
        sql::execute(conn, REMEMBER, params![position, address])?;
    }
    Ok(())
}
