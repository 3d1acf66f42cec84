//! Questions about private topics among fake nodes.
//!
//! Owns who serves which topic on a [`Hub`]. Must never decide who is served, and compares logs as
//! the real network does, without its limits.

use std::{collections::HashSet, time::Duration};

use kukuri_domain::{PeerAddress, PeerId, topic::GroupId, wire::GroupRefusal};
use tokio::sync::{mpsc, oneshot};

use super::{FakeNetwork, Request, pause};
use crate::{
    GroupAnswer, GroupAsked, GroupError, GroupLog, GroupQuestion, GroupReply, IncomingQuestion,
    NetworkError,
};

/// Questions that may wait for one node.
const CALLS_CAPACITY: usize = 64;

/// The delay after which an unknown node gets its refusal.
const UNKNOWN_AFTER: Duration = Duration::from_secs(1);

impl FakeNetwork {
    pub(super) fn serve(&self, group: GroupId) -> mpsc::Receiver<IncomingQuestion> {
        let (calls, taken) = mpsc::channel(CALLS_CAPACITY);
        let mut state = self.hub.lock();
        if !state.is_closed(self.peer) {
            state.served.insert((group, self.peer), calls);
        }
        taken
    }

    pub(super) async fn ask(
        &self,
        group: GroupId,
        peer: PeerId,
        addresses: Vec<PeerAddress>,
        question: GroupQuestion,
    ) -> Result<GroupAnswer, GroupError> {
        {
            let mut state = self.hub.lock();
            if state.is_closed(self.peer) {
                return Err(NetworkError::Closed.into());
            }
            let asked = Request::AskGroup {
                group,
                peer,
                addresses,
                question: question.clone(),
            };
            state.record(self.peer, asked);
        }
        self.get_through(peer).await?;
        let calls = self.hub.lock().served.get(&(group, peer)).cloned();
        let reply = match calls {
            Some(calls) => decision(&calls, self.peer, &question).await,
            None => None,
        };
        let reply = reply.unwrap_or(GroupReply::Refuse(GroupRefusal::Unknown));
        match (reply, question) {
            (GroupReply::Refuse(refusal), _) => {
                if refusal == GroupRefusal::Unknown {
                    pause(UNKNOWN_AFTER).await;
                }
                Err(GroupError::Refused(refusal))
            }
            (GroupReply::Key(secret), _) => Ok(GroupAnswer::Key(secret)),
            (GroupReply::Log { log, learned }, question) => {
                let (lacked, given) = compared(&asked_with(question), &log);
                // The node that served the topic may have stopped.
                let _ = learned.send(given);
                Ok(GroupAnswer::Log {
                    lacked,
                    is_complete: true,
                })
            }
        }
    }
}

/// The decision of the node that serves the topic; `None` if no node does.
async fn decision(
    calls: &mpsc::Sender<IncomingQuestion>,
    peer: PeerId,
    question: &GroupQuestion,
) -> Option<GroupReply> {
    let asked = match question {
        GroupQuestion::Log(_) => GroupAsked::Log,
        GroupQuestion::Show(log) => GroupAsked::Show(log.statements.to_vec()),
        GroupQuestion::Enter(join) => GroupAsked::Enter(join.clone()),
        GroupQuestion::Key(epoch) => GroupAsked::Key(*epoch),
    };
    let (reply, decision) = oneshot::channel();
    let call = IncomingQuestion { peer, asked, reply };
    // It may have stopped before, or stop while it is asked.
    calls.send(call).await.ok()?;
    decision.await.ok()
}

fn asked_with(question: GroupQuestion) -> GroupLog {
    match question {
        GroupQuestion::Log(log) | GroupQuestion::Show(log) => log,
        GroupQuestion::Enter(join) => GroupLog::new(vec![join]),
        GroupQuestion::Key(_) => GroupLog::default(),
    }
}

/// Returns the statements that each side lacks, the opener's first.
fn compared(
    opener: &GroupLog,
    accepter: &GroupLog,
) -> (
    Vec<kukuri_domain::SignedEvent>,
    Vec<kukuri_domain::SignedEvent>,
) {
    let theirs: HashSet<_> = opener.ids().collect();
    let ours: HashSet<_> = accepter.ids().collect();
    let lacked = accepter.beyond(&theirs).cloned().collect();
    (lacked, opener.beyond(&ours).cloned().collect())
}
