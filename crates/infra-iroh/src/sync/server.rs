//! The answering side of `/kukuri/sync/1`.
//!
//! Owns the way of a request to the topic's channel and of the answer back. Must never read the
//! store, and never serve a peer that has not proved the topic's key.

use std::{sync::Arc, time::Duration};

use iroh::{
    endpoint::Connection,
    protocol::{AcceptError, ProtocolHandler},
};
use kukuri_domain::{
    PeerId,
    limits::{SYNC_ANSWER_BYTES_MAX, SYNC_FRAME_BYTES_MAX},
    wire::{RefuseReason, SyncFrame},
};
use kukuri_ports::{Clock, IncomingSync, PeerEvent, SyncAnswer, SyncRequest};
use tokio::sync::oneshot;

use super::{EXCHANGE_TIMEOUT, PeerClocks, write};
use crate::{
    exchange::{Exchange, ExchangeError},
    handshake::Handshake,
    meters::SyncMeter,
    serving::{Service, serve_connection},
    shares::{SET_COST, Shares},
    topics::Topics,
};

/// The answering side. Cheap to clone.
#[derive(Debug, Clone)]
pub(crate) struct SyncServer(Arc<Inner>);

#[derive(derive_more::Debug)]
#[debug("SyncServer({handshake:?}, ..)")]
struct Inner {
    handshake: Handshake,
    clock: Arc<dyn Clock>,
    clocks: PeerClocks,
    topics: Topics,
    shares: Shares,
    meter: Arc<SyncMeter>,
}

impl SyncServer {
    pub(crate) fn new(
        handshake: Handshake,
        clock: Arc<dyn Clock>,
        clocks: PeerClocks,
        topics: Topics,
        meter: Arc<SyncMeter>,
    ) -> Self {
        Self(Arc::new(Inner {
            handshake,
            clock,
            clocks,
            topics,
            shares: Shares::new(),
            meter,
        }))
    }
}

impl ProtocolHandler for SyncServer {
    async fn accept(&self, connection: Connection) -> Result<(), AcceptError> {
        serve_connection(&self.0, connection).await;
        Ok(())
    }
}

impl Service for Inner {
    const NAME: &'static str = "sync";
    const EXCHANGE_TIMEOUT: Duration = EXCHANGE_TIMEOUT;

    fn shares(&self) -> &Shares {
        &self.shares
    }

    fn busy(&self) -> Vec<u8> {
        SyncFrame::Refuse(RefuseReason::Busy).encode()
    }

    async fn serve(&self, peer: PeerId, stream: &mut Exchange) -> Result<(), ExchangeError> {
        self.meter.served.add(1);
        stream.count_in(self.meter.bytes.clone());
        let SyncFrame::Hello(hello) = read(stream).await? else {
            return Err(ExchangeError::Broken("it did not say hello"));
        };
        let now = self.clock.now().unix;
        let Some(topic) = self.handshake.topic_of(&self.topics, peer, &hello) else {
            let refused = SyncFrame::Refuse(RefuseReason::UnknownTopic);
            return write(stream, &refused).await;
        };
        let clock_skew_ms = self.clocks.record(peer, hello.clock, now);
        let welcome = SyncFrame::Welcome(self.handshake.welcome(&topic.keys, peer, &hello, now));
        write(stream, &welcome).await?;
        let request = match read(stream).await? {
            SyncFrame::Get(ids) => SyncRequest::Get(ids),
            SyncFrame::Newest { n, before } => SyncRequest::Newest { n, before },
            SyncFrame::Receipt(ids) => SyncRequest::Receipt(ids),
            SyncFrame::Author => SyncRequest::Author,
            SyncFrame::Summary(summary) => SyncRequest::Summary(summary),
            SyncFrame::Reconcile { since, message } => SyncRequest::Reconcile { since, message },
            SyncFrame::Offer { ids, more } => SyncRequest::Offer { ids, more },
            _ => return Err(ExchangeError::Broken("it asked for nothing")),
        };
        if matches!(
            request,
            SyncRequest::Reconcile { .. } | SyncRequest::Summary(_)
        ) {
            stream.charge(SET_COST);
        }
        let (reply, answer) = oneshot::channel();
        let call = IncomingSync {
            peer,
            clock_skew_ms,
            request,
            reply,
        };
        // Either error means that nobody is there to answer: the topic was left meanwhile, or
        // the store failed.
        let answer = match topic.events.send(PeerEvent::Request(call)).await {
            Ok(()) => answer.await.ok(),
            Err(_) => None,
        };
        drop(topic);
        match answer {
            Some(answer) => write_answer(stream, answer).await,
            None => {
                let refused = SyncFrame::Refuse(RefuseReason::Unavailable);
                write(stream, &refused).await
            }
        }
    }
}

async fn read(stream: &mut Exchange) -> Result<SyncFrame, ExchangeError> {
    Ok(SyncFrame::decode(
        &stream.read(SYNC_FRAME_BYTES_MAX).await?,
    )?)
}

async fn write_answer(stream: &mut Exchange, answer: SyncAnswer) -> Result<(), ExchangeError> {
    let (events, mut more) = match answer {
        SyncAnswer::Events { events, more } => (events, more),
        SyncAnswer::Summary(summary) => {
            return write(stream, &SyncFrame::Summary(summary)).await;
        }
        SyncAnswer::Reconciled(message) => {
            return write(stream, &SyncFrame::Reconciled(message)).await;
        }
    };
    let mut answer_bytes = 0;
    for event in &events {
        let frame = SyncFrame::Event(event.to_wire()).encode();
        answer_bytes += frame.len();
        if answer_bytes > SYNC_ANSWER_BYTES_MAX {
            more = true;
            break;
        }
        stream.write(&frame).await?;
    }
    write(stream, &SyncFrame::End { more }).await
}
