//! The answering side of `/kukuri/group/1`.
//!
//! Owns the way of a question to the topic's server, and what strangers may see. A stranger, a
//! removed device and one that asks about a topic which is not here all get the same bytes at the
//! same time. So everything that costs time or can fail is done for all of them alike.

use std::{sync::Arc, time::Duration};

use iroh::{
    endpoint::Connection,
    protocol::{AcceptError, ProtocolHandler},
};
use kukuri_domain::{
    PeerId, SignedEvent,
    limits::GROUP_ASK_BYTES_MAX,
    presence::Side,
    roster::RecognitionKey,
    wire::{GroupFrame, GroupRefusal, GroupRequest},
};
use kukuri_ports::{GroupAsked, GroupReply};
use rand::RngExt as _;
use tokio::time::{Instant, sleep_until};

use super::{
    EXCHANGE_TIMEOUT, Ends, ServedGroups, comparing::answer, read, served::Served,
    statements::given, write,
};
use crate::{
    exchange::{Exchange, ExchangeError},
    serving::{Service, serve_connection},
    shares::Shares,
};

/// When a device hears that it is unknown, counted from its last frame. A look at the state of the
/// topic takes less.
const UNKNOWN_AFTER: Duration = Duration::from_secs(1);

/// How much later for each statement that it showed. To check one takes less.
const UNKNOWN_LATER: Duration = Duration::from_micros(250);

/// The answering side. Cheap to clone.
#[derive(Debug, Clone)]
pub(crate) struct GroupServer(Arc<Inner>);

#[derive(Debug)]
struct Inner {
    local: PeerId,
    groups: ServedGroups,
    shares: Shares,
}

impl GroupServer {
    pub(crate) fn new(local: PeerId, groups: ServedGroups) -> Self {
        Self(Arc::new(Inner {
            local,
            groups,
            shares: Shares::new(),
        }))
    }
}

impl ProtocolHandler for GroupServer {
    async fn accept(&self, connection: Connection) -> Result<(), AcceptError> {
        serve_connection(&self.0, connection).await;
        Ok(())
    }
}

impl Service for Inner {
    const NAME: &'static str = "group";
    const EXCHANGE_TIMEOUT: Duration = EXCHANGE_TIMEOUT;

    fn shares(&self) -> &Shares {
        &self.shares
    }

    fn is_stranger(&self, peer: PeerId) -> bool {
        !self.groups.has_member(peer)
    }

    fn busy(&self) -> Vec<u8> {
        GroupFrame::Refuse(GroupRefusal::Busy).encode()
    }

    async fn serve(&self, peer: PeerId, stream: &mut Exchange) -> Result<(), ExchangeError> {
        let GroupFrame::Open { nonce: opener } = read(stream, GROUP_ASK_BYTES_MAX).await? else {
            return Err(ExchangeError::Broken("it did not open the exchange"));
        };
        let nonce = rand::rng().random();
        write(stream, &GroupFrame::Open { nonce }).await?;
        let GroupFrame::Ask { proof, request } = read(stream, GROUP_ASK_BYTES_MAX).await? else {
            return Err(ExchangeError::Broken("it asked for nothing"));
        };
        let ends = Ends {
            opener: (peer, opener),
            accepter: (self.local, nonce),
        };
        let is_proved = |key: &RecognitionKey| ends.proof(key, Side::Opener) == proof;
        let served = self.groups.find(is_proved);
        let here = served.as_ref().map(|served| GroupFrame::Here {
            proof: ends.proof(served.key(), Side::Accepter),
        });
        let reply = decided(stream, peer, served, request).await?;
        let (Some(here), Some(reply)) = (here, reply) else {
            let refused = GroupFrame::Refuse(GroupRefusal::Unknown);
            return write(stream, &refused).await;
        };
        match reply {
            GroupReply::Refuse(refusal) => write(stream, &GroupFrame::Refuse(refusal)).await,
            GroupReply::Log { log, learned } => {
                write(stream, &here).await?;
                answer(stream, &log, learned).await
            }
            GroupReply::Key(secret) => {
                write(stream, &here).await?;
                write(stream, &GroupFrame::Key(secret)).await
            }
        }
    }
}

/// The decision of the topic's server; `None` for an unknown peer, at the moment when it is to
/// hear so.
async fn decided(
    stream: &mut Exchange,
    peer: PeerId,
    served: Option<Arc<Served>>,
    request: GroupRequest,
) -> Result<Option<GroupReply>, ExchangeError> {
    // Too many shown logs are no reason to say "busy": that would say that the topic is here.
    let is_shown = request == GroupRequest::Show;
    let showing = served.as_ref().filter(|_| is_shown);
    let leave = showing.and_then(|served| served.may_show());
    let served = served.filter(|_| !is_shown || leave.is_some());
    let mut statements = 0;
    let asked = match request {
        GroupRequest::Log => GroupAsked::Log,
        GroupRequest::Show => {
            GroupAsked::Show(shown(stream, served.is_some(), &mut statements).await?)
        }
        GroupRequest::Enter(join) => {
            let join = join.into_signed();
            GroupAsked::Enter(join.map_err(|_| ExchangeError::Broken("its request is no event"))?)
        }
        GroupRequest::Key(epoch) => GroupAsked::Key(epoch),
    };
    let unknown_at = Instant::now() + UNKNOWN_AFTER + UNKNOWN_LATER * statements;
    if let Some(served) = served {
        let is_for_key = matches!(asked, GroupAsked::Key(_));
        match served.decide(peer, asked).await {
            None | Some(GroupReply::Refuse(GroupRefusal::Unknown)) => {}
            Some(GroupReply::Log { .. }) if is_for_key => {
                tracing::error!("a question for a secret was answered with the log");
            }
            Some(GroupReply::Key(_)) if !is_for_key => {
                tracing::error!("a question for the log was answered with a secret");
            }
            reply => return Ok(reply),
        }
    }
    sleep_until(unknown_at).await;
    Ok(None)
}

/// The log that the peer shows. It is read to its end, and counted, also if nobody will look at it.
async fn shown(
    stream: &mut Exchange,
    is_kept: bool,
    count: &mut u32,
) -> Result<Vec<SignedEvent>, ExchangeError> {
    let mut statements = Vec::new();
    let take = |statement| {
        *count += 1;
        if is_kept {
            statements.push(statement);
        }
        Ok(())
    };
    given(stream, take).await?;
    Ok(statements)
}
