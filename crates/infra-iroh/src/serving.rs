//! The answering side of the stream protocols: who gets a permit, and the end of each exchange.
//!
//! Owns the limits in time and the way from a connection to a [`Service`]; how much a peer may have
//! is `shares`. Must never know what is asked, and never let one peer keep others from being served.

use std::{sync::Arc, time::Duration};

use iroh::endpoint::{Connection, RecvStream, SendStream, VarInt};
use kukuri_domain::PeerId;
use tokio::{task::JoinSet, time::timeout};
use tracing::{Instrument as _, debug, error_span};

use crate::{
    address::peer_id,
    exchange::{Exchange, ExchangeError},
    shares::{Account, EXCHANGE_COST, Shares},
};

/// Closes a connection of a peer that has too many.
pub(crate) const TOO_MANY: VarInt = VarInt::from_u32(1);

/// Streams that one connection may open at once. They are more than the exchanges that one peer may
/// have, so that the node can tell the others to come later.
pub(crate) const STREAMS_PER_CONNECTION_MAX: u32 = 16;

/// What answers on the streams of one protocol.
pub(crate) trait Service: Send + Sync + 'static {
    /// The protocol, for the log.
    const NAME: &'static str;

    /// Limit of one exchange.
    const EXCHANGE_TIMEOUT: Duration;

    /// What its peers may have.
    fn shares(&self) -> &Shares;

    /// Whether `peer` may use only the strangers' half of the exchanges.
    fn is_stranger(&self, _peer: PeerId) -> bool {
        false
    }

    /// The frame that tells a peer to come later.
    fn busy(&self) -> Vec<u8>;

    /// Reads the request and answers it.
    fn serve(
        &self,
        peer: PeerId,
        stream: &mut Exchange,
    ) -> impl Future<Output = Result<(), ExchangeError>> + Send;
}

/// Limits the streams that the peer may open on an accepted connection.
pub(crate) fn limit_streams(connection: &Connection) {
    connection.set_max_concurrent_bi_streams(STREAMS_PER_CONNECTION_MAX.into());
    connection.set_max_concurrent_uni_streams(0_u32.into());
}

/// Serves a connection until it ends.
pub(crate) async fn serve_connection<S: Service>(service: &Arc<S>, connection: Connection) {
    limit_streams(&connection);
    let peer = connection.remote_id();
    let Some((account, _connected)) = service.shares().connected(peer) else {
        connection.close(TOO_MANY, b"too many connections");
        return;
    };
    let peer = peer_id(peer);
    let mut exchanges = JoinSet::new();
    loop {
        tokio::select! {
            stream = connection.accept_bi() => {
                // An error is the connection's end, which is how every connection ends.
                let Ok((send, recv)) = stream else { break };
                let service = service.clone();
                let account = account.clone();
                let span = error_span!(parent: None, "exchange", protocol = %S::NAME, peer = %peer.short());
                let exchange = async move {
                    serve_stream(&*service, peer, (send, recv), account).await;
                };
                exchanges.spawn(exchange.instrument(span));
            }
            Some(ended) = exchanges.join_next() => {
                if let Err(error) = ended && error.is_panic() {
                    tracing::error!(%error, protocol = S::NAME, "an exchange panicked");
                }
            }
        }
    }
}

async fn serve_stream<S: Service>(
    service: &S,
    peer: PeerId,
    (send, recv): (SendStream, RecvStream),
    account: Arc<Account>,
) {
    let mut stream = Exchange::accepted(send, recv, account.clone());
    let permit = if service.is_stranger(peer) {
        service.shares().permit_for_stranger(&account).await
    } else {
        service.shares().permit(&account).await
    };
    let served = async {
        if permit.is_none() {
            return stream.write(&service.busy()).await;
        }
        account.charge(EXCHANGE_COST);
        service.serve(peer, &mut stream).await
    };
    let served = timeout(S::EXCHANGE_TIMEOUT, served).await;
    if let Err(error) = served.unwrap_or(Err(ExchangeError::Stalled)) {
        debug!(%error, "an exchange failed");
        stream.reset();
        return;
    }
    stream.finish();
    // The permit is free only when the peer has the whole answer: until then it waits in memory.
    if !stream.is_taken().await {
        debug!("an answer was not taken");
        stream.reset();
    }
}
