//! Owns the calls of a private topic in the DHT: reading the day's slot, and seeing to it that this
//! node's call is in it. The records themselves are `kukuri_domain::calls`'s.
//!
//! It must never say that a call was written unless a node showed it. Callers write to the same slot
//! without talking to each other, so every write begins with a look and ends with one.

use std::time::Duration;

use kukuri_domain::{
    PeerId,
    calls::{CallRecord, WrittenCall, slot_to_read, slots_to_write},
    directory::Slot,
    roster::Call,
};
use kukuri_ports::Query;
use n0_mainline::MutableItem;
use tokio::time::sleep;
use tracing::debug;

use super::client::{DhtError, Lookup, Overwrite, Width, put_timeout};
use super::directory::{KeyedSlot, PUTS_MAX, VALUES_PER_LOOKUP_MAX, is_key, next_seq};
use super::put_queue::Kind;
use super::tracker::{PublishError, SlotTracker};

/// The different values in a slot, each with its sequence number. Nonsense counts as an empty record.
#[derive(Debug, Default)]
struct Found(Vec<(i64, CallRecord)>);

impl Found {
    fn seq(&self) -> Option<i64> {
        self.0.iter().map(|(seq, _)| *seq).max()
    }

    fn calls(&self) -> impl Iterator<Item = WrittenCall> {
        self.0.iter().flat_map(|(_, record)| record.calls.clone())
    }

    /// Whether the next reader finds `own`, written at `minute` or later. Two callers may have put the
    /// same sequence number at different nodes, so each of the latest records must have it.
    fn has(&self, own: &Call, minute: u64) -> bool {
        let is_own = |one: &WrittenCall| one.call == *own && one.minute >= minute;
        self.seq().is_some_and(|latest| {
            let mut latest = self.0.iter().filter(|(seq, _)| *seq == latest);
            latest.all(|(_, record)| record.calls.iter().any(is_own))
        })
    }
}

/// The calls of others in today's slot, each once.
pub(super) async fn read(tracker: SlotTracker, query: Query) -> Result<Vec<Call>, DhtError> {
    let keyed = KeyedSlot::new(&query.topic, slot_to_read(query.now));
    let timeout = Duration::from_millis(query.timeout_ms);
    let (found, _) = look(&tracker, &keyed, Width::Narrow, timeout).await?;
    let own = PeerId(*tracker.own().as_bytes());
    let mut calls = Vec::new();
    for WrittenCall { call, .. } in found.calls() {
        if call.endpoint != own && is_key(&call.endpoint) && !calls.contains(&call) {
            calls.push(call);
        }
    }
    Ok(calls)
}

/// Writes this node's call, and returns when a node has shown it.
pub(super) async fn write(
    tracker: &SlotTracker,
    query: &Query,
    call: Call,
) -> Result<(), PublishError> {
    for slot in slots_to_write(query.now) {
        write_slot(tracker, query, slot, call).await?;
    }
    Ok(())
}

async fn write_slot(
    tracker: &SlotTracker,
    query: &Query,
    slot: Slot,
    call: Call,
) -> Result<(), PublishError> {
    let keyed = KeyedSlot::new(&query.topic, slot);
    let timeout = Duration::from_millis(query.timeout_ms);
    let mut outcome = PublishError::NotShown;
    let mut known = Vec::new();
    let mut puts = 0;
    loop {
        let (found, lookup) = look(tracker, &keyed, Width::Full, put_timeout(timeout)).await?;
        if found.has(&call, query.now.minute()) {
            return Ok(());
        }
        let Some(seq) = next_seq(found.seq(), query.now).filter(|_| puts < PUTS_MAX) else {
            return Err(outcome);
        };
        // Those whose records were surpassed since the last round stay, too.
        known.extend(found.calls());
        let record = CallRecord::merge(known.iter().copied(), call, query.now);
        let value = keyed.keys.seal_bytes(&record.encode(), rand::random());
        let item = MutableItem::new(&keyed.signing, &value, seq, None);
        let stored = match lookup.into_replicas().await {
            Ok(replicas) => {
                let permit = tracker.permit(query.topic.swarm, Kind::Directory, timeout);
                let _permit = permit.await?;
                replicas.put(&item, Overwrite::Seen).await
            }
            Err(error) => Err(error),
        };
        puts += 1;
        match stored {
            Ok(()) => outcome = PublishError::NotShown,
            Err(error @ (DhtError::Closed | DhtError::NotReady(_) | DhtError::NoNodes)) => {
                return Err(error.into());
            }
            Err(error) => {
                debug!(%error, puts, "the call was not put, trying again");
                outcome = error.into();
                sleep(tracker.jitter()).await;
            }
        }
    }
}

/// What a slot holds, and the look-up, which knows where to put.
async fn look(
    tracker: &SlotTracker,
    keyed: &KeyedSlot,
    width: Width,
    timeout: Duration,
) -> Result<(Found, Lookup), DhtError> {
    let key = keyed.signing.verifying_key().to_bytes();
    let mut lookup = tracker.look(&key, None, width, timeout).await?;
    let mut found = Found::default();
    while found.0.len() < VALUES_PER_LOOKUP_MAX {
        let Some(item) = lookup.next().await.transpose()? else {
            break;
        };
        let plain = keyed.keys.open_bytes(item.value());
        let record = plain.and_then(|plain| CallRecord::decode(&plain));
        let record = record.unwrap_or_else(|error| {
            debug!(%error, "a value in the slot of calls is no record");
            CallRecord::default()
        });
        found.0.push((item.seq(), record));
    }
    Ok((found, lookup))
}

#[cfg(test)]
mod tests {
    use kukuri_domain::{UnixMs, roster::KeySignature};

    use super::*;

    #[test]
    fn a_call_is_written_once_each_of_the_latest_records_has_it() {
        let call = |n: u8| Call {
            endpoint: PeerId([n; 32]),
            signer: [n; 4],
            signature: KeySignature([n; 64]),
        };
        let record = |n: u8| CallRecord::merge([], call(n), UnixMs(10 * 60_000));
        assert!(!Found::default().has(&call(1), 10));
        let mut found = Found(vec![(6, record(2)), (7, record(1))]);
        assert!(found.has(&call(1), 10));
        assert!(!found.has(&call(1), 11), "it is due again");
        assert!(!found.has(&call(2), 10), "it was surpassed");
        found.0.push((7, record(2)));
        assert!(!found.has(&call(1), 10), "some nodes show only the other");
    }
}
