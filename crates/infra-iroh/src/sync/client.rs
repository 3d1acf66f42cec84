//! The asking side of `/kukuri/sync/1`.
//!
//! Owns the checks on an answer: the accepter must prove the topic's key, and may send nothing that
//! was not asked for. Must never hold a connection by itself: `kept` does.

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use iroh::{EndpointAddr, endpoint::Connection};
use kukuri_domain::{
    EventId, SignedEvent, TopicKeys, UnixMs,
    limits::{SYNC_ANSWER_BYTES_MAX, SYNC_FRAME_BYTES_MAX},
    wire::{RefuseReason, SyncFrame, WireEvent},
};
use kukuri_ports::{NetworkError, Reason, SyncAnswer, SyncRequest};
use tokio::time::{Instant, timeout};

use super::{EXCHANGE_TIMEOUT, PeerClocks, proofs::Proofs, write};
use crate::{
    address::peer_id,
    exchange::{Exchange, ExchangeError},
    handshake::Handshake,
    kept::KeptConnections,
    meters::SyncMeter,
};

/// After this time, a call for events by their ids ends with those that have come, and the caller asks for the rest.
/// On a slow line the whole answer could miss `EXCHANGE_TIMEOUT` at every try.
const PARTIAL_AFTER: Duration = Duration::from_secs(20);

/// The asking side. Cheap to clone.
#[derive(Debug, Clone)]
pub(crate) struct SyncClient {
    handshake: Handshake,
    clocks: PeerClocks,
    proofs: Proofs,
    kept: KeptConnections,
    meter: Arc<SyncMeter>,
}

/// How a call ended that got through.
enum Outcome {
    Answered(SyncAnswer),
    Refused(RefuseReason),
}

impl SyncClient {
    pub(crate) fn new(
        handshake: Handshake,
        clocks: PeerClocks,
        kept: KeptConnections,
        meter: Arc<SyncMeter>,
    ) -> Self {
        Self {
            handshake,
            clocks,
            proofs: Proofs::new(),
            kept,
            meter,
        }
    }

    /// Asks a member and returns its answer, unverified.
    pub(crate) async fn request_sync(
        &self,
        keys: &TopicKeys,
        addr: EndpointAddr,
        request: SyncRequest,
        now: UnixMs,
    ) -> Result<SyncAnswer, NetworkError> {
        let peer = peer_id(addr.id);
        self.meter.asked.add(1);
        let exchange = |connection| self.exchange(keys, connection, &request, now);
        let called = timeout(EXCHANGE_TIMEOUT, self.kept.exchange(addr, exchange)).await;
        if !matches!(called, Ok(Ok(Outcome::Answered(_)))) {
            self.meter.failed.add(1);
        }
        let reason = Reason::NoAnswer {
            secs: EXCHANGE_TIMEOUT.as_secs(),
        };
        let outcome = called.unwrap_or(Err(NetworkError::Unreachable { peer, reason }))?;
        match outcome {
            Outcome::Answered(answer) => Ok(answer),
            Outcome::Refused(reason) => {
                let reason = match reason {
                    RefuseReason::UnknownTopic => "it is not in this topic",
                    RefuseReason::Busy => "it is busy",
                    RefuseReason::Unavailable => "its database does not answer",
                };
                Err(NetworkError::Refused {
                    peer,
                    reason: reason.into(),
                })
            }
        }
    }

    async fn exchange(
        &self,
        keys: &TopicKeys,
        connection: Connection,
        request: &SyncRequest,
        now: UnixMs,
    ) -> Result<Outcome, ExchangeError> {
        let began = Instant::now();
        let mut stream = Exchange::open(&connection).await?;
        stream.count_in(self.meter.bytes.clone());
        let peer = peer_id(connection.remote_id());
        let hello = self.handshake.hello(keys, peer, now);
        write(&mut stream, &SyncFrame::Hello(hello.clone())).await?;
        // A peer that refuses stops the stream, so its answer is read before this error counts.
        let asked = if self.proofs.contains(peer, keys.swarm) {
            Some(ask(&mut stream, request).await)
        } else {
            None
        };
        match SyncFrame::decode(&read(&mut stream).await?)? {
            SyncFrame::Welcome(welcome)
                if self.handshake.is_proved(keys, peer, &hello, &welcome) =>
            {
                self.clocks.record(peer, welcome.clock, now);
                self.proofs.insert(peer, keys.swarm);
            }
            SyncFrame::Welcome(_) => {
                return Err(ExchangeError::Broken("it did not prove the topic's key"));
            }
            SyncFrame::Refuse(reason) => {
                self.proofs.remove(peer, keys.swarm);
                return Ok(Outcome::Refused(reason));
            }
            _ => return Err(ExchangeError::Broken("it did not answer the greeting")),
        }
        match asked {
            Some(asked) => asked?,
            None => ask(&mut stream, request).await?,
        }
        let mut answer = Collected::new(request);
        loop {
            let frame = read(&mut stream).await?;
            match SyncFrame::decode(&frame)? {
                SyncFrame::Event(event) => {
                    answer.take(event, frame.len())?;
                    if matches!(request, SyncRequest::Get(_)) && began.elapsed() >= PARTIAL_AFTER {
                        return Ok(Outcome::Answered(SyncAnswer::Events {
                            events: answer.events,
                            more: true,
                        }));
                    }
                }
                SyncFrame::End { more } if answer.wanted != Wanted::Other => {
                    return Ok(Outcome::Answered(SyncAnswer::Events {
                        events: answer.events,
                        more,
                    }));
                }
                SyncFrame::Summary(summary) if matches!(request, SyncRequest::Summary(_)) => {
                    return Ok(Outcome::Answered(SyncAnswer::Summary(summary)));
                }
                SyncFrame::Reconciled(message)
                    if matches!(request, SyncRequest::Reconcile { .. }) =>
                {
                    return Ok(Outcome::Answered(SyncAnswer::Reconciled(message)));
                }
                SyncFrame::Refuse(reason) => return Ok(Outcome::Refused(reason)),
                _ => return Err(ExchangeError::Broken("it sent a frame out of turn")),
            }
        }
    }
}

/// Sends the request, which is the last frame from this side.
async fn ask(stream: &mut Exchange, request: &SyncRequest) -> Result<(), ExchangeError> {
    write(stream, &request_frame(request)).await?;
    stream.finish();
    Ok(())
}

/// A member may let us wait for our turn, so only the exchange as a whole has a limit in time.
async fn read(stream: &mut Exchange) -> Result<Vec<u8>, ExchangeError> {
    let frame = stream.read_within(SYNC_FRAME_BYTES_MAX, EXCHANGE_TIMEOUT);
    frame.await
}

fn request_frame(request: &SyncRequest) -> SyncFrame {
    match request {
        SyncRequest::Get(ids) => SyncFrame::Get(ids.clone()),
        SyncRequest::Newest { n, before } => SyncFrame::Newest {
            n: *n,
            before: *before,
        },
        SyncRequest::Receipt(ids) => SyncFrame::Receipt(ids.clone()),
        SyncRequest::Author => SyncFrame::Author,
        SyncRequest::Summary(summary) => SyncFrame::Summary(*summary),
        SyncRequest::Reconcile { since, message } => SyncFrame::Reconcile {
            since: *since,
            message: message.clone(),
        },
        SyncRequest::Offer { ids, more } => SyncFrame::Offer {
            ids: ids.clone(),
            more: *more,
        },
    }
}

/// The events of one answer, each checked to have been asked for.
struct Collected {
    wanted: Wanted,
    events: Vec<SignedEvent>,
    bytes: usize,
}

#[derive(PartialEq, Eq)]
enum Wanted {
    These(BTreeSet<EventId>),
    Any {
        at_most: usize,
    },
    /// No events, and not the end of a list of them.
    Other,
}

impl Collected {
    fn new(request: &SyncRequest) -> Self {
        let wanted = match request {
            SyncRequest::Get(ids) => Wanted::These(ids.iter().copied().collect()),
            SyncRequest::Newest { n, .. } => Wanted::Any {
                at_most: usize::from(*n),
            },
            SyncRequest::Receipt(_) | SyncRequest::Offer { .. } => Wanted::Any { at_most: 0 },
            SyncRequest::Author => Wanted::Any { at_most: 1 },
            SyncRequest::Summary(_) | SyncRequest::Reconcile { .. } => Wanted::Other,
        };
        Self {
            wanted,
            events: Vec::new(),
            bytes: 0,
        }
    }

    fn take(&mut self, event: WireEvent, frame_bytes: usize) -> Result<(), ExchangeError> {
        let is_wanted = match &mut self.wanted {
            Wanted::These(ids) => ids.remove(&event.id),
            Wanted::Any { at_most } => self.events.len() < *at_most,
            Wanted::Other => false,
        };
        if !is_wanted {
            return Err(ExchangeError::Broken(
                "it sent an event that was not asked for",
            ));
        }
        self.bytes += frame_bytes;
        if self.bytes > SYNC_ANSWER_BYTES_MAX {
            return Err(ExchangeError::Broken("its answer is longer than allowed"));
        }
        let event = event.into_signed();
        self.events
            .push(event.map_err(|_| ExchangeError::Broken("it sent no event"))?);
        Ok(())
    }
}
