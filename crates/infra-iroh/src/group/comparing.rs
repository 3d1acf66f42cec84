//! How two logs become equal over a group stream.
//!
//! Owns the order of the steps, for both sides:
//!
//! 1. The opener names what it holds.
//! 2. The accepter gives what the opener lacks, and names what it lacks itself.
//! 3. The opener gives that.
//!
//! Must never lose a statement that came before the exchange broke off.

use std::collections::HashSet;

use kukuri_domain::{EventId, SignedEvent, limits::GROUP_NAMED_IDS_MAX};
use kukuri_ports::{GroupAnswer, GroupLog};
use tokio::{sync::oneshot, time::timeout};
use tracing::debug;

use super::{
    EXCHANGE_TIMEOUT,
    statements::{give, given, name, named},
};
use crate::exchange::{Exchange, ExchangeError};

const NOT_ASKED_FOR: ExchangeError =
    ExchangeError::Broken("it gave a statement that was not asked for");

/// The opener's side.
pub(super) async fn compare(
    stream: &mut Exchange,
    log: &GroupLog,
) -> Result<GroupAnswer, ExchangeError> {
    let mut lacked = Vec::new();
    let compared = timeout(EXCHANGE_TIMEOUT, open(stream, log, &mut lacked)).await;
    let is_complete = match compared.unwrap_or(Err(ExchangeError::Stalled)) {
        Ok(is_complete) => is_complete,
        Err(error) if lacked.is_empty() => return Err(error),
        Err(error) => {
            debug!(%error, came = lacked.len(), "a comparison of logs broke off");
            false
        }
    };
    Ok(GroupAnswer::Log {
        lacked,
        is_complete,
    })
}

async fn open(
    stream: &mut Exchange,
    log: &GroupLog,
    lacked: &mut Vec<SignedEvent>,
) -> Result<bool, ExchangeError> {
    let held: Vec<EventId> = log.ids().take(GROUP_NAMED_IDS_MAX).collect();
    name(stream, &held).await?;
    let mut seen: HashSet<EventId> = held.into_iter().collect();
    let take = |statement: SignedEvent| {
        if !seen.insert(statement.id()) {
            return Err(NOT_ASKED_FOR);
        }
        lacked.push(statement);
        Ok(())
    };
    let has_all = given(stream, take).await?;
    let wanted: HashSet<EventId> = named(stream).await?.into_iter().collect();
    let statements = log.statements.iter();
    let wanted = statements.filter(|statement| wanted.contains(&statement.id()));
    let gave_all = give(stream, wanted).await?;
    stream.finish();
    stream.ended().await?;
    Ok(has_all && gave_all)
}

/// The accepter's side.
pub(super) async fn answer(
    stream: &mut Exchange,
    log: &GroupLog,
    learned: oneshot::Sender<Vec<SignedEvent>>,
) -> Result<(), ExchangeError> {
    let mut learned = Learned {
        statements: Vec::new(),
        to: Some(learned),
    };
    let theirs = named(stream).await?;
    let lacking = log.lacks(&theirs);
    let theirs: HashSet<EventId> = theirs.into_iter().collect();
    give(stream, log.beyond(&theirs)).await?;
    name(stream, &lacking).await?;
    let mut wanted: HashSet<EventId> = lacking.into_iter().collect();
    let take = |statement: SignedEvent| {
        if !wanted.remove(&statement.id()) {
            return Err(NOT_ASKED_FOR);
        }
        learned.statements.push(statement);
        Ok(())
    };
    given(stream, take).await?;
    Ok(())
}

/// What the opener gave. It is handed over at the end, whatever the end is.
struct Learned {
    statements: Vec<SignedEvent>,
    to: Option<oneshot::Sender<Vec<SignedEvent>>>,
}

impl Drop for Learned {
    fn drop(&mut self) {
        if let Some(to) = self.to.take() {
            // The topic's server may have stopped.
            let _ = to.send(std::mem::take(&mut self.statements));
        }
    }
}
