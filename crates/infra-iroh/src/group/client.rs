//! The asking side of `/kukuri/group/1`.
//!
//! Owns the checks on an answer: the accepter must prove that it knows the topic. Must never show a
//! secret or a log to anybody whom the caller did not name.

use std::time::Duration;

use iroh::{EndpointAddr, endpoint::Connection};
use kukuri_domain::{
    limits::GROUP_ASK_BYTES_MAX,
    presence::Side,
    roster::RecognitionKey,
    topic::GroupId,
    wire::{GroupFrame, GroupRefusal, GroupRequest},
};
use kukuri_ports::{GroupAnswer, GroupError, GroupLog, GroupQuestion};
use rand::RngExt as _;

use super::{Ends, comparing::compare, read, statements::give, write};
use crate::{
    address::peer_id,
    exchange::{Exchange, ExchangeError},
    kept::KeptConnections,
};

/// How long the other device may think about whom it serves. It may have thousands of signatures to
/// check first.
const DECISION_TIMEOUT: Duration = Duration::from_secs(20);

/// The asking side. Cheap to clone.
#[derive(Debug, Clone)]
pub(crate) struct GroupClient(KeptConnections);

impl GroupClient {
    pub(crate) fn new(kept: KeptConnections) -> Self {
        Self(kept)
    }

    /// Asks a device of the topic.
    pub(crate) async fn ask(
        &self,
        group: GroupId,
        addr: EndpointAddr,
        question: GroupQuestion,
    ) -> Result<GroupAnswer, GroupError> {
        let key = group.recognition_key();
        let exchange = |connection| self.exchange(&key, connection, &question);
        let answered = self.0.exchange(addr, exchange).await?;
        answered.map_err(GroupError::Refused)
    }

    async fn exchange(
        &self,
        key: &RecognitionKey,
        connection: Connection,
        question: &GroupQuestion,
    ) -> Result<Result<GroupAnswer, GroupRefusal>, ExchangeError> {
        let mut stream = Exchange::open(&connection).await?;
        let nonce = rand::rng().random();
        write(&mut stream, &GroupFrame::Open { nonce }).await?;
        let accepter = match read(&mut stream, GROUP_ASK_BYTES_MAX).await? {
            GroupFrame::Open { nonce } => nonce,
            GroupFrame::Refuse(refusal) => return Ok(Err(refusal)),
            _ => return Err(ExchangeError::Broken("it did not open the exchange")),
        };
        let ends = Ends {
            opener: (self.0.local(), nonce),
            accepter: (peer_id(connection.remote_id()), accepter),
        };
        let ask = GroupFrame::Ask {
            proof: ends.proof(key, Side::Opener),
            request: request(question),
        };
        write(&mut stream, &ask).await?;
        if let GroupQuestion::Show(log) = question {
            give(&mut stream, log.statements.iter()).await?;
        }
        let decision = stream.read_within(GROUP_ASK_BYTES_MAX, DECISION_TIMEOUT);
        match GroupFrame::decode(&decision.await?)? {
            GroupFrame::Here { proof } if proof == ends.proof(key, Side::Accepter) => {}
            GroupFrame::Refuse(refusal) => return Ok(Err(refusal)),
            _ => {
                let unproved = "it did not prove that it knows the topic";
                return Err(ExchangeError::Broken(unproved));
            }
        }
        let answer = match question {
            GroupQuestion::Log(log) | GroupQuestion::Show(log) => compare(&mut stream, log).await?,
            GroupQuestion::Enter(join) => {
                let log = GroupLog::new(vec![join.clone()]);
                compare(&mut stream, &log).await?
            }
            GroupQuestion::Key(_) => match read(&mut stream, GROUP_ASK_BYTES_MAX).await? {
                GroupFrame::Key(secret) => GroupAnswer::Key(secret),
                _ => return Err(ExchangeError::Broken("it did not tell the secret")),
            },
        };
        Ok(Ok(answer))
    }
}

fn request(question: &GroupQuestion) -> GroupRequest {
    match question {
        GroupQuestion::Log(_) => GroupRequest::Log,
        GroupQuestion::Show(_) => GroupRequest::Show,
        GroupQuestion::Enter(join) => GroupRequest::Enter(join.to_wire()),
        GroupQuestion::Key(epoch) => GroupRequest::Key(*epoch),
    }
}
