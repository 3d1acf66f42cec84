//! Carries the questions that the devices of a private topic ask each other directly, outside gossip.
//!
//! A device asks to be let in, asks for one of the topic's secrets (each *epoch* has one), or compares membership logs.
//! A log consists of signed *statements*, such as invites and removals. This module converts between the network's
//! types and those of the membership, and drops statements whose signature is wrong. It must never decide who gets an
//! answer: the membership does.

use std::collections::HashSet;

use kukuri_domain::{EventId, PeerAddress, PeerId, SignedEvent, VerifiedEvent, topic::GroupId};
use kukuri_protocol::membership::{Answer, Question};
use tokio::sync::oneshot;

use crate::ports::{
    GroupAnswer, GroupAsked, GroupError, GroupLog, GroupQuestion, GroupReply, TopicNetwork,
};

/// Up to this many statements are verified on the async runtime. More go to a blocking thread.
const CHECKED_HERE_MAX: usize = 16;

/// The most exchanges in one comparison of logs. Another is needed when the missing statements do not fit into one.
const EXCHANGES_MAX: usize = 8;

/// Verifies the signatures of these events, and drops the invalid ones.
pub(in crate::engine) async fn genuine(events: Vec<SignedEvent>) -> Vec<VerifiedEvent> {
    let check = |events: Vec<SignedEvent>| -> Vec<VerifiedEvent> {
        let checked = events.into_iter().map(SignedEvent::verify);
        checked.filter_map(Result::ok).collect()
    };
    if events.len() <= CHECKED_HERE_MAX {
        return check(events);
    }
    let checked = tokio::task::spawn_blocking(move || check(events)).await;
    checked.unwrap_or_else(|error| {
        tracing::error!(%error, "statements were not checked");
        Vec::new()
    })
}

/// Converts a peer's question for the membership. Returns `None` if its `Join` has a wrong signature.
pub(super) async fn question_of(asked: GroupAsked) -> Option<Question> {
    Some(match asked {
        GroupAsked::Log => Question::Log(Vec::new()),
        GroupAsked::Show(statements) => Question::Show(genuine(statements).await),
        GroupAsked::Enter(join) => Question::Enter(join.verify().ok()?),
        GroupAsked::Key(epoch) => Question::Key(epoch),
    })
}

/// Converts the membership's answer for the network. A comparison of logs also returns a receiver for the statements
/// that the asker sends in return.
pub(super) fn reply_of(
    answer: Answer,
) -> (GroupReply, Option<oneshot::Receiver<Vec<SignedEvent>>>) {
    match answer {
        Answer::Refuse(refusal) => (GroupReply::Refuse(refusal), None),
        Answer::Key(secret) => (GroupReply::Key(secret), None),
        Answer::Log { give, held } => {
            let (learned, given) = oneshot::channel();
            let log = log_of(give, held);
            (GroupReply::Log { log, learned }, Some(given))
        }
    }
}

/// Builds this device's side of a comparison of logs. It offers `statements` to the peer, and tells the peer not to
/// send the statements in `held`.
pub(super) fn log_of(statements: Vec<VerifiedEvent>, held: Vec<EventId>) -> GroupLog {
    let statements: Vec<SignedEvent> = statements
        .into_iter()
        .map(VerifiedEvent::into_signed)
        .collect();
    let given: HashSet<EventId> = statements.iter().map(SignedEvent::id).collect();
    let others = held.into_iter().filter(|id| !given.contains(id));
    GroupLog {
        refused: others.collect(),
        ..GroupLog::new(statements)
    }
}

/// Whom to ask, and where it was reached before.
pub(super) struct Asked {
    pub(super) group: GroupId,
    pub(super) peer: PeerId,
    pub(super) addresses: Vec<PeerAddress>,
}

/// Asks a device a question. `log` is the membership log as this device has stored it. Returns `None` if the device was
/// not reached.
pub(super) async fn ask(
    network: &dyn TopicNetwork,
    asked: Asked,
    question: Question,
    log: Vec<SignedEvent>,
) -> Option<Answer> {
    let Asked {
        group,
        peer,
        addresses,
    } = asked;
    // A request to enter goes to any peer that has listed itself as a member for the invite, and that can be a
    // stranger. So offer only the `Join`, and not the log that this device may have from an earlier membership.
    let log = match &question {
        Question::Enter(join) => vec![join.clone().into_signed()],
        _ => log,
    };
    let question = match question {
        Question::Key(epoch) => GroupQuestion::Key(epoch),
        Question::Enter(join) => GroupQuestion::Enter(join.into_signed()),
        Question::Show(events) => GroupQuestion::Show(log_of(events, Vec::new())),
        Question::Log(held) => {
            let known: HashSet<EventId> = log.iter().map(SignedEvent::id).collect();
            let others = held.into_iter().filter(|id| !known.contains(id));
            GroupQuestion::Log(GroupLog {
                refused: others.collect(),
                ..GroupLog::new(log.clone())
            })
        }
    };
    // Repeat the exchange until the peer has sent every statement that this device lacks. `give` collects them. If a
    // later exchange fails, those that have arrived are still returned.
    let mut statements = log;
    let mut question = question;
    let mut give = Vec::new();
    for _ in 0..EXCHANGES_MAX {
        let answered = network.ask_group(group, peer, addresses.clone(), question);
        match answered.await {
            Ok(GroupAnswer::Key(secret)) => return Some(Answer::Key(secret)),
            Ok(GroupAnswer::Log {
                lacked,
                is_complete,
            }) => {
                statements.extend(lacked.iter().cloned());
                give.extend(genuine(lacked).await);
                if is_complete {
                    break;
                }
                question = GroupQuestion::Log(GroupLog::new(statements.clone()));
            }
            Err(GroupError::Refused(refusal)) if give.is_empty() => {
                return Some(Answer::Refuse(refusal));
            }
            Err(GroupError::Refused(_)) => break,
            Err(GroupError::Network(error)) if give.is_empty() => {
                tracing::debug!(%error, peer = %peer.short(), "a device was not asked");
                return None;
            }
            Err(GroupError::Network(_)) => break,
        }
    }
    // The exchanges also sent the peer what it lacked. Report every statement as held by the peer, so that the
    // membership sends nothing more.
    let held = statements.iter().map(SignedEvent::id).collect();
    Some(Answer::Log { give, held })
}

#[cfg(test)]
mod tests {
    use kukuri_domain::UnixMs;

    use super::*;
    use crate::testing::{contract::event, network::Hub};

    #[tokio::test(start_paused = true)]
    async fn a_peer_that_is_asked_to_let_in_holds_only_the_join() {
        let hub = Hub::new();
        let group = GroupId([1; 32]);
        let peer = PeerId([2; 32]);
        let newcomer = hub.network(PeerId([1; 32]));
        let stranger = hub.network(peer);
        let mut questions = stranger.serve_group(group);
        let [join, old] = [1, 2].map(|n| event(1, "hi", UnixMs(n)));
        let asked = Asked {
            group,
            peer,
            addresses: Vec::new(),
        };
        let question = Question::Enter(join.clone());
        let log = vec![old.into_signed()];
        let asking = ask(newcomer.as_ref(), asked, question, log);
        let serving = async {
            let (reply, _given) = reply_of(Answer::Log {
                give: Vec::new(),
                held: Vec::new(),
            });
            let incoming = questions.recv().await.expect("it is asked");
            incoming.reply.send(reply).expect("it waits");
        };
        let expected = Answer::Log {
            give: Vec::new(),
            held: vec![join.id()],
        };
        assert_eq!(tokio::join!(asking, serving).0, Some(expected));
    }
}
