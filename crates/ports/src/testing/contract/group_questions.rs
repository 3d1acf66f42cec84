//! What every network must do with questions about private topics.
//!
//! Owns the promises of `TopicNetwork::serve_group` and `TopicNetwork::ask_group` as checks. Must
//! never look behind the port.

use std::time::Duration;

use kukuri_domain::{
    EventId, PeerAddress, SignedEvent, UnixMs, roster::EpochSecret, topic::GroupId,
    wire::GroupRefusal,
};
use tokio::{
    sync::{mpsc, oneshot},
    time::Instant,
};

use super::event;
use crate::{
    GroupAnswer, GroupAsked, GroupError, GroupLog, GroupQuestion, GroupReply, IncomingQuestion,
    NetworkError, TopicNetwork,
};

const GROUP: GroupId = GroupId([1; 32]);
const OTHER: GroupId = GroupId([2; 32]);

/// Two nodes: one asks, and the other one answers at these addresses.
struct Pair<'a, N> {
    opener: &'a N,
    accepter: &'a N,
    at: Vec<PeerAddress>,
}

impl<N: TopicNetwork> Pair<'_, N> {
    async fn ask(
        &self,
        group: GroupId,
        question: GroupQuestion,
    ) -> Result<GroupAnswer, GroupError> {
        let peer = self.accepter.local_peer();
        let at = self.at.clone();
        self.opener.ask_group(group, peer, at, question).await
    }

    /// Asks a question, and answers it with `reply`. Also returns the question as the other side
    /// received it.
    async fn decide(
        &self,
        calls: &mut mpsc::Receiver<IncomingQuestion>,
        question: GroupQuestion,
        reply: GroupReply,
    ) -> (GroupAsked, Result<GroupAnswer, GroupError>) {
        let decision = async {
            let call = calls.recv().await.expect("it is asked");
            assert_eq!(call.peer, self.opener.local_peer());
            call.reply.send(reply).expect("the asker waits");
            call.asked
        };
        tokio::join!(decision, self.ask(GROUP, question))
    }

    /// Asks about a topic for which the asker is unknown, and hears so after a second.
    async fn is_unknown(&self, group: GroupId) {
        let started = Instant::now();
        let answer = self.ask(group, GroupQuestion::Key(EventId([3; 32]))).await;
        assert_refused(&answer, GroupRefusal::Unknown);
        assert!(started.elapsed() >= Duration::from_secs(1));
    }
}

/// Checks the promises. The accepter answers at `at`; both are closed afterwards.
///
/// # Panics
/// When a promise is broken.
pub async fn group_questions<N: TopicNetwork>(opener: &N, accepter: &N, at: Vec<PeerAddress>) {
    let pair = Pair {
        opener,
        accepter,
        at,
    };
    logs_become_equal(&pair).await;
    the_answer_fits_the_question(&pair).await;
    each_refusal_comes_through(&pair).await;
    who_is_not_served_is_unknown(&pair).await;
    a_closed_network_says_so(&pair).await;
}

fn statement(n: u64) -> SignedEvent {
    event(1, &format!("statement {n}"), UnixMs(n)).into_signed()
}

fn log(statements: &[SignedEvent]) -> GroupLog {
    GroupLog::new(statements.to_vec())
}

fn assert_refused(answer: &Result<GroupAnswer, GroupError>, expected: GroupRefusal) {
    let is_expected = matches!(answer, Err(GroupError::Refused(refusal)) if *refusal == expected);
    assert!(is_expected, "{answer:?}");
}

fn assert_lacked(answer: Result<GroupAnswer, GroupError>, expected: &[SignedEvent]) {
    let lacked = GroupAnswer::Log {
        lacked: expected.to_vec(),
        is_complete: true,
    };
    assert_eq!(answer.expect("it is answered"), lacked);
}

async fn logs_become_equal<N: TopicNetwork>(pair: &Pair<'_, N>) {
    let mut calls = pair.accepter.serve_group(GROUP);
    let [a, b, c, d, refused] = [1, 2, 3, 4, 5].map(statement);
    let (learned, taken) = oneshot::channel();
    let theirs = GroupLog {
        refused: [refused.id()].into(),
        ..log(&[b.clone(), c.clone(), d.clone()])
    };
    let reply = GroupReply::Log {
        log: theirs,
        learned,
    };
    let question = GroupQuestion::Log(log(&[a.clone(), b, refused]));
    let (asked, answer) = pair.decide(&mut calls, question, reply).await;
    assert_eq!(asked, GroupAsked::Log);
    assert_lacked(answer, &[c, d]);
    assert_eq!(taken.await, Ok(vec![a]));
}

async fn the_answer_fits_the_question<N: TopicNetwork>(pair: &Pair<'_, N>) {
    let mut calls = pair.accepter.serve_group(GROUP);
    let [a, b] = [1, 2].map(statement);
    let served = || {
        let (learned, _) = oneshot::channel();
        let log = log(&[a.clone(), b.clone()]);
        GroupReply::Log { log, learned }
    };

    let show = GroupQuestion::Show(log(std::slice::from_ref(&a)));
    let (asked, answer) = pair.decide(&mut calls, show, served()).await;
    assert_eq!(asked, GroupAsked::Show(vec![a.clone()]));
    assert_lacked(answer, std::slice::from_ref(&b));

    let enter = GroupQuestion::Enter(b.clone());
    let (asked, answer) = pair.decide(&mut calls, enter, served()).await;
    assert_eq!(asked, GroupAsked::Enter(b.clone()));
    assert_lacked(answer, std::slice::from_ref(&a));

    let secret = EpochSecret::from_bytes([7; 32]);
    let key = GroupQuestion::Key(b.id());
    let told = GroupReply::Key(secret.clone());
    let (asked, answer) = pair.decide(&mut calls, key, told).await;
    assert_eq!(asked, GroupAsked::Key(b.id()));
    assert_eq!(answer.expect("it is told"), GroupAnswer::Key(secret));
}

async fn each_refusal_comes_through<N: TopicNetwork>(pair: &Pair<'_, N>) {
    let mut calls = pair.accepter.serve_group(GROUP);
    for refusal in [
        GroupRefusal::Unknown,
        GroupRefusal::Busy,
        GroupRefusal::NoSecret,
        GroupRefusal::Ended,
        GroupRefusal::Withdrawn,
        GroupRefusal::Used,
        GroupRefusal::Full,
    ] {
        let question = GroupQuestion::Enter(statement(1));
        let reply = GroupReply::Refuse(refusal);
        let (_, answer) = pair.decide(&mut calls, question, reply).await;
        assert_refused(&answer, refusal);
    }
}

async fn who_is_not_served_is_unknown<N: TopicNetwork>(pair: &Pair<'_, N>) {
    let mut earlier = pair.accepter.serve_group(GROUP);
    let mut calls = pair.accepter.serve_group(GROUP);
    assert!(earlier.recv().await.is_none(), "only one serves a topic");
    pair.is_unknown(OTHER).await;
    // The node that serves the topic drops the question without an answer.
    let silent = async { drop(calls.recv().await) };
    tokio::join!(pair.is_unknown(GROUP), silent);
    drop(calls);
    pair.is_unknown(GROUP).await;
}

async fn a_closed_network_says_so<N: TopicNetwork>(pair: &Pair<'_, N>) {
    let mut calls = pair.opener.serve_group(GROUP);
    pair.opener.shutdown().await;
    assert!(calls.recv().await.is_none());
    assert!(pair.opener.serve_group(GROUP).recv().await.is_none());
    let answer = pair.ask(GROUP, GroupQuestion::Log(log(&[]))).await;
    let is_closed = matches!(answer, Err(GroupError::Network(NetworkError::Closed)));
    assert!(is_closed, "{answer:?}");
    pair.accepter.shutdown().await;
}
