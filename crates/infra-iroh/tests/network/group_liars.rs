//! Questions about private topics to and from peers that stall, send too much or send garbage.

use futures_util::future::join_all;
use iroh::{
    Endpoint,
    endpoint::{Connection, RecvStream, SendStream},
};
use kukuri_domain::{
    EventId, PeerId,
    limits::{GROUP_ASK_BYTES_MAX, GROUP_FRAME_BYTES_MAX},
    presence::{Nonce, Side, group_proof},
    roster::EpochSecret,
    wire::{GROUP_ALPN, GroupFrame, GroupRequest},
};
use kukuri_ports::{
    GroupAnswer, GroupError, GroupLog, GroupQuestion, NetworkError, TopicNetwork as _,
    testing::deadline,
};
use tokio::time::timeout;

use crate::{
    group::{GROUP, ask, serve_all, statement},
    support::{addresses, framed, node, raw_addr, raw_id, raw_peer, read_frame},
};

/// A stream on which a test speaks by itself.
pub struct RawStream {
    send: SendStream,
    recv: RecvStream,
}

impl RawStream {
    pub async fn open(connection: &Connection) -> Self {
        let (send, recv) = connection.open_bi().await.expect("connected");
        Self { send, recv }
    }

    /// Sends a frame; the other side may have hung up already, and then that is the point.
    pub async fn send(&mut self, frame: &GroupFrame) {
        self.send_bytes(&framed(&frame.encode())).await;
    }

    async fn send_bytes(&mut self, bytes: &[u8]) {
        // As above.
        let _ = self.send.write_all(bytes).await;
    }

    pub async fn next(&mut self) -> GroupFrame {
        let frame = timeout(deadline(), read_frame(&mut self.recv)).await;
        let frame = frame.expect("in time");
        GroupFrame::decode(&frame).expect("a frame")
    }

    /// Everything up to the end.
    pub async fn rest(&mut self) -> Vec<u8> {
        let rest = timeout(deadline(), self.recv.read_to_end(1 << 20)).await;
        rest.expect("in time").expect("it ends well")
    }

    /// Waits until the other side has given the exchange up.
    async fn given_up(&mut self) {
        let reset = timeout(deadline(), self.recv.received_reset()).await;
        let reset = reset.expect("in time").expect("connected");
        assert!(reset.is_some(), "it ended well");
    }
}

fn ids(ids: Vec<EventId>, more: bool) -> GroupFrame {
    GroupFrame::Ids { ids, more }
}

fn give(statements: impl IntoIterator<Item = u32>, more: bool) -> GroupFrame {
    let statements = statements.into_iter();
    GroupFrame::Give {
        statements: statements.map(|n| statement(n).to_wire()).collect(),
        more,
    }
}

/// What a peer does that asks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Bad {
    Garbage,
    LongOpen,
    Silence,
    SecretFirst,
    LongQuestion,
    EndlessNothing,
    MoreThanALog,
    HalfAFrame,
    NotAskedFor,
    NoIds,
}

impl Bad {
    const ALL: [Self; 10] = [
        Self::Garbage,
        Self::LongOpen,
        Self::Silence,
        Self::SecretFirst,
        Self::LongQuestion,
        Self::EndlessNothing,
        Self::MoreThanALog,
        Self::HalfAFrame,
        Self::NotAskedFor,
        Self::NoIds,
    ];
}

/// Opens an exchange and asks.
async fn ask_for(stream: &mut RawStream, (own, other): (PeerId, PeerId), request: GroupRequest) {
    stream.send(&GroupFrame::Open { nonce: [7; 32] }).await;
    let GroupFrame::Open { nonce } = stream.next().await else {
        panic!("it opens the exchange");
    };
    let opener = (&own, &[7; 32]);
    let accepter = (&other, &nonce);
    let proof = group_proof(&GROUP.recognition_key(), Side::Opener, opener, accepter);
    stream.send(&GroupFrame::Ask { proof, request }).await;
}

async fn misbehave(stream: &mut RawStream, ends: (PeerId, PeerId), bad: Bad) {
    let length = |bytes: usize| u32::try_from(bytes).expect("small").to_be_bytes();
    match bad {
        Bad::Garbage => stream.send_bytes(b"\0\0\0\x07garbage").await,
        Bad::LongOpen => stream.send_bytes(&length(GROUP_ASK_BYTES_MAX + 1)).await,
        Bad::Silence => stream.send_bytes(&[0]).await,
        Bad::SecretFirst => {
            let secret = EpochSecret::from_bytes([1; 32]);
            stream.send(&GroupFrame::Key(secret)).await;
        }
        Bad::LongQuestion => {
            stream.send(&GroupFrame::Open { nonce: [7; 32] }).await;
            stream.next().await;
            stream.send_bytes(&length(GROUP_ASK_BYTES_MAX + 1)).await;
        }
        Bad::EndlessNothing => {
            ask_for(stream, ends, GroupRequest::Show).await;
            stream.send(&give([], true)).await;
        }
        Bad::MoreThanALog => {
            ask_for(stream, ends, GroupRequest::Show).await;
            for n in 0..20 {
                stream.send(&give(n * 1_500..(n + 1) * 1_500, true)).await;
            }
        }
        Bad::HalfAFrame => {
            ask_for(stream, ends, GroupRequest::Show).await;
            stream.send_bytes(&length(GROUP_FRAME_BYTES_MAX)).await;
            stream.send_bytes(&[1; 100]).await;
        }
        Bad::NotAskedFor => {
            ask_for(stream, ends, GroupRequest::Log).await;
            stream.next().await;
            stream.send(&ids(vec![statement(1).id()], false)).await;
            stream.send(&give([2], false)).await;
        }
        Bad::NoIds => {
            ask_for(stream, ends, GroupRequest::Log).await;
            stream.next().await;
            stream.send(&give([2], false)).await;
        }
    }
}

#[tokio::test]
#[ignore = "slow: cargo xtask test slow"]
async fn slow_who_asks_badly_loses_its_exchange_and_others_are_served() {
    let a = node().await;
    let b = node().await;
    let log = GroupLog::new(vec![statement(3)]);
    let serving = serve_all(a.serve_group(GROUP), log);
    let at = raw_addr(&a, &addresses(&a).await);
    let ask_badly = async |bad: Bad| {
        let peer = raw_peer(&[]).await;
        let ends = (raw_id(&peer).0, a.local_peer());
        let connection = peer.connect(at.clone(), GROUP_ALPN).await;
        let connection = connection.expect("reachable");
        let mut stream = RawStream::open(&connection).await;
        misbehave(&mut stream, ends, bad).await;
        stream.given_up().await;
    };
    let asking = async {
        join_all(Bad::ALL.map(ask_badly)).await;
        ask(&b, &a, GroupQuestion::Log(GroupLog::default())).await
    };
    let answer = tokio::select! {
        answer = asking => answer,
        () = serving => unreachable!("it serves for ever"),
    };
    let lacked = GroupAnswer::Log {
        lacked: vec![statement(3)],
        is_complete: true,
    };
    assert_eq!(answer.expect("answered"), lacked);
}

/// A peer that says that it serves the topic, up to the answer; with the accepter's nonce.
async fn accepted(liar: &Endpoint, asker: PeerId, is_proved: bool) -> (Connection, RawStream) {
    let accepted = liar.accept().await.expect("open");
    let connection = accepted.await.expect("a handshake");
    let (send, recv) = connection.accept_bi().await.expect("a stream");
    let mut stream = RawStream { send, recv };
    let GroupFrame::Open { nonce: opener } = stream.next().await else {
        panic!("it opens the exchange");
    };
    let nonce: Nonce = [9; 32];
    stream.send(&GroupFrame::Open { nonce }).await;
    stream.next().await;
    let own = raw_id(liar).0;
    let opener = (&asker, &opener);
    let accepter = (&own, &nonce);
    let side = if is_proved {
        Side::Accepter
    } else {
        // Sent back what was shown.
        Side::Opener
    };
    let proof = group_proof(&GROUP.recognition_key(), side, opener, accepter);
    stream.send(&GroupFrame::Here { proof }).await;
    (connection, stream)
}

#[tokio::test]
#[ignore = "slow: cargo xtask test slow"]
async fn slow_a_liar_that_is_asked_is_found_out() {
    let a = node().await;
    let question = || GroupQuestion::Log(GroupLog::new(vec![statement(1)]));
    // Each has its own endpoint, so that no connection is left from the one before.
    let asked = async |is_proved: bool, lies: Vec<GroupFrame>| {
        let liar = raw_peer(&[GROUP_ALPN]).await;
        let (peer, at) = raw_id(&liar);
        let lying = async {
            let (connection, mut stream) = accepted(&liar, a.local_peer(), is_proved).await;
            for lie in &lies {
                stream.send(lie).await;
            }
            (connection, stream)
        };
        let asking = a.ask_group(GROUP, peer, at, question());
        tokio::join!(asking, lying).0
    };
    let all = ids(vec![], false);
    for (is_proved, lies) in [
        (false, vec![]),
        (true, vec![GroupFrame::Open { nonce: [1; 32] }]),
        (true, vec![give([1], false), all.clone()]),
        (true, vec![give([], true), all.clone()]),
        (
            true,
            vec![GroupFrame::Key(EpochSecret::from_bytes([1; 32]))],
        ),
    ] {
        let answer = asked(is_proved, lies.clone()).await;
        let is_found_out = matches!(
            answer,
            Err(GroupError::Network(NetworkError::Protocol { .. }))
        );
        assert!(is_found_out, "{lies:?}: {answer:?}");
    }
    // What came before is not lost: here too little, and then a statement twice.
    for lies in [vec![give([2, 3], true)], vec![give([2, 3, 2], false)]] {
        let answer = asked(true, lies).await;
        let lacked = GroupAnswer::Log {
            lacked: vec![statement(2), statement(3)],
            is_complete: false,
        };
        assert_eq!(answer.expect("some of it"), lacked);
    }
}

#[tokio::test]
#[ignore = "slow: cargo xtask test slow"]
async fn slow_a_peer_that_says_nothing_is_given_up() {
    let a = node().await;
    let liar = raw_peer(&[GROUP_ALPN]).await;
    let (peer, at) = raw_id(&liar);
    let silence = async {
        let accepted = liar.accept().await.expect("open");
        let connection = accepted.await.expect("a handshake");
        connection.closed().await;
    };
    let question = GroupQuestion::Key(EventId([3; 32]));
    let asking = timeout(deadline(), a.ask_group(GROUP, peer, at, question));
    let answer = tokio::select! {
        answer = asking => answer.expect("in time"),
        () = silence => panic!("the connection is kept"),
    };
    let is_silent = matches!(
        answer,
        Err(GroupError::Network(NetworkError::Unreachable { .. }))
    );
    assert!(is_silent, "{answer:?}");
}
