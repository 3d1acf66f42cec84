//! `/kukuri/files/1`: who gets a stream, what it carries, and how it ends.

use futures_util::{FutureExt as _, StreamExt as _};
use iroh::{
    Endpoint,
    endpoint::{Connection, ConnectionError, RecvStream, SendStream},
};
use kukuri_domain::{
    FileId, PeerId, TopicKeys,
    file::FileHash,
    limits::{FILE_BYTES_MAX, FILES_PER_ASK_MAX, PIECE_BYTES},
    presence::{Proof, Side, files_proof, hello_proof},
    wire::{FILES_ALPN, FileFrame, FileRefusal, Hello, PieceBytes, SYNC_ALPN, Welcome},
};
use kukuri_infra_iroh::Network;
use kukuri_ports::{
    FileNetwork as _, FileStream, NetworkError, Route, TopicNetwork as _, testing::within,
};

use crate::support::{
    addresses, dial, framed, node, node_and_liar, now, pair, raw_addr, raw_id, read_frame, topic,
};

const NONCE: [u8; 32] = [3; 32];

fn piece(n: u8) -> FileFrame {
    FileFrame::Piece(PieceBytes(vec![n; PIECE_BYTES].into()))
}

/// Opens a stream, and returns the opener's and the accepter's end.
async fn open(opener: &Network, accepter: &Network, keys: &TopicKeys) -> (FileStream, FileStream) {
    let mut accepted = accepter.accept_files();
    let opened = within(opener.open_files(keys.swarm, accepter.local_peer())).await;
    let opened = opened.expect("both are in the topic");
    let accepted = within(accepted.recv()).await.expect("a stream");
    assert_eq!(
        (accepted.topic, accepted.peer),
        (keys.id, opener.local_peer())
    );
    (opened, accepted.stream)
}

async fn failure(opener: &Network, keys: &TopicKeys, peer: PeerId) -> NetworkError {
    let opened = within(opener.open_files(keys.swarm, peer)).await;
    opened.err().expect("there is no stream")
}

async fn send(stream: &mut FileStream, frame: FileFrame) {
    within(stream.outgoing.send(frame))
        .await
        .expect("the stream is open");
}

async fn next(stream: &mut FileStream) -> Option<FileFrame> {
    within(stream.incoming.next()).await
}

async fn connect(raw: &Endpoint, node: &Network) -> Connection {
    let addr = raw_addr(node, &addresses(node).await);
    within(raw.connect(addr, FILES_ALPN))
        .await
        .expect("it speaks the protocol")
}

/// Says hello with this proof, and returns the answer and the stream.
async fn greet(connection: &Connection, proof: Proof) -> (FileFrame, SendStream, RecvStream) {
    let (mut send, mut recv) = within(connection.open_bi()).await.expect("a stream");
    let hello = FileFrame::Hello(Hello {
        agent: "raw".into(),
        clock: now(),
        nonce: NONCE,
        proof,
    });
    send.write_all(&framed(&hello.encode()))
        .await
        .expect("it is open");
    let answer = FileFrame::decode(within(read_frame(&mut recv)).await).expect("a frame");
    (answer, send, recv)
}

fn proof_of(raw: &Endpoint, node: &Network, keys: &TopicKeys) -> Proof {
    let opener = raw_id(raw).0;
    let accepter = node.local_peer();
    files_proof(
        &keys.handshake_key,
        Side::Opener,
        (&opener, &NONCE),
        (&accepter, &[0; 32]),
    )
}

#[tokio::test]
async fn frames_go_both_ways_and_a_drop_ends_the_stream_after_them() {
    /// More than the receive window holds.
    const PIECES: u8 = 20;
    let ((a, _at_a), (b, _at_b), keys) = pair("lobby").await;
    let (mut opened, mut accepted) = open(&b, &a, &keys).await;
    assert_eq!(
        [opened.outgoing.route(), accepted.outgoing.route()],
        [Route::Direct; 2]
    );
    let file = FileId::new(FileHash([7; 32]), FILE_BYTES_MAX).expect("a file");
    let longest = FileFrame::Ask(vec![file; FILES_PER_ASK_MAX]);
    send(&mut opened, longest.clone()).await;
    assert_eq!(next(&mut accepted).await, Some(longest));
    let serve = async move {
        for n in 0..PIECES {
            send(&mut accepted, piece(n)).await;
        }
    };
    let fetch = async {
        for n in 0..PIECES {
            assert_eq!(next(&mut opened).await, Some(piece(n)));
        }
        assert_eq!(next(&mut opened).await, None);
    };
    tokio::join!(serve, fetch);

    let (mut opened, mut accepted) = open(&b, &a, &keys).await;
    send(&mut opened, FileFrame::Got(vec![file])).await;
    drop(opened);
    assert_eq!(next(&mut accepted).await, Some(FileFrame::Got(vec![file])));
    assert_eq!(next(&mut accepted).await, None);
    within(async { while accepted.outgoing.send(piece(0)).await.is_ok() {} }).await;
}

#[tokio::test]
async fn an_opener_may_send_only_small_frames() {
    let ((a, _at_a), (b, _at_b), keys) = pair("lobby").await;
    let (mut opened, mut accepted) = open(&b, &a, &keys).await;
    send(
        &mut opened,
        FileFrame::Piece(PieceBytes(vec![0; 5_000].into())),
    )
    .await;
    assert_eq!(next(&mut accepted).await, None);
}

#[tokio::test]
async fn a_send_waits_for_a_peer_that_does_not_read_and_nothing_follows_half_a_frame() {
    let ((a, _at_a), (b, _at_b), keys) = pair("lobby").await;
    let (mut opened, mut accepted) = open(&b, &a, &keys).await;
    let mut sent = 0;
    while let Some(result) = accepted.outgoing.send(piece(1)).now_or_never() {
        result.expect("the stream is open");
        sent += 1;
        assert!(sent <= 16, "more than the window of 4 MiB waits in memory");
    }
    assert!(
        within(accepted.outgoing.send(FileFrame::Done))
            .await
            .is_err()
    );
    drop(accepted);
    while let Some(frame) = next(&mut opened).await {
        assert_eq!(frame, piece(1));
    }
}

#[tokio::test]
async fn only_the_files_proof_of_a_joined_topic_is_welcome() {
    let (node, _link, keys, raw) = node_and_liar(FILES_ALPN).await;
    let mut accepted = node.accept_files();
    let connection = connect(&raw, &node).await;
    let opener = raw_id(&raw).0;
    let accepter = node.local_peer();
    let for_sync = hello_proof(
        &keys.handshake_key,
        Side::Opener,
        (&opener, &NONCE),
        (&accepter, &[0; 32]),
    );
    for proof in [for_sync, proof_of(&raw, &node, &topic("other"))] {
        assert_eq!(
            greet(&connection, proof).await.0,
            FileFrame::Refuse(FileRefusal::UnknownTopic)
        );
    }
    assert!(accepted.try_recv().is_err());

    let (answer, mut send, _recv) = greet(&connection, proof_of(&raw, &node, &keys)).await;
    assert!(matches!(answer, FileFrame::Welcome(_)), "{answer:?}");
    let mut stream = within(accepted.recv()).await.expect("a stream").stream;
    let done = framed(&FileFrame::Done.encode());
    let bytes = [&done[..], &framed(b"no frame"), &done].concat();
    send.write_all(&bytes).await.expect("it is open");
    assert_eq!(next(&mut stream).await, Some(FileFrame::Done));
    assert_eq!(next(&mut stream).await, None);
}

#[tokio::test]
async fn an_accepter_must_prove_the_topic_too_and_its_connection_is_reused() {
    let (node, _link, keys, raw) = node_and_liar(FILES_ALPN).await;
    let (peer, listen) = raw_id(&raw);
    node.remember(peer, listen);
    let answer = async {
        let connection = raw
            .accept()
            .await
            .expect("a dial")
            .await
            .expect("a connection");
        for prove in [hello_proof, files_proof] {
            let (mut send, mut recv) = connection.accept_bi().await.expect("a stream");
            let Ok(FileFrame::Hello(hello)) = FileFrame::decode(read_frame(&mut recv).await) else {
                panic!("it says hello first");
            };
            let opener = (&node.local_peer(), &hello.nonce);
            let proof = prove(&keys.handshake_key, Side::Accepter, opener, (&peer, &NONCE));
            let welcome = FileFrame::Welcome(Welcome {
                agent: "raw".into(),
                clock: now(),
                nonce: NONCE,
                proof,
            });
            send.write_all(&framed(&welcome.encode()))
                .await
                .expect("it is open");
        }
        connection
    };
    let ask = async {
        let error = failure(&node, &keys, peer).await;
        assert!(matches!(error, NetworkError::Protocol { .. }), "{error}");
        assert!(within(node.open_files(keys.swarm, peer)).await.is_ok());
    };
    tokio::join!(within(answer), ask);
}

#[tokio::test]
async fn a_release_without_files_refuses_the_connection() {
    let (node, _link, keys, released) = node_and_liar(SYNC_ALPN).await;
    let (peer, listen) = raw_id(&released);
    node.remember(peer, listen);
    let refuse = async {
        while let Some(incoming) = released.accept().await {
            assert!(incoming.await.is_err());
        }
    };
    tokio::select! {
        // A timeout would be `Unreachable`.
        error = failure(&node, &keys, peer) => assert!(matches!(error, NetworkError::Protocol { .. }), "{error}"),
        () = refuse => panic!("its endpoint is closed"),
    }
}

#[tokio::test]
async fn leaving_ends_the_streams_of_a_topic_and_refuses_new_ones() {
    let ((a, _at_a), (b, _at_b), keys) = pair("lobby").await;
    let (_opened, mut accepted) = open(&b, &a, &keys).await;
    let _streams = a.accept_files();
    a.leave(keys.swarm).await.expect("open");
    assert_eq!(next(&mut accepted).await, None);
    assert!(accepted.outgoing.send(FileFrame::Done).await.is_err());
    let error = failure(&b, &keys, a.local_peer()).await;
    assert!(matches!(error, NetworkError::Refused { .. }), "{error}");
    let error = failure(&a, &keys, b.local_peer()).await;
    assert!(matches!(error, NetworkError::NotJoined), "{error}");
}

#[tokio::test]
async fn streams_go_to_the_latest_receiver_until_the_network_closes() {
    let ((a, _at_a), (b, _at_b), keys) = pair("lobby").await;
    let error = failure(&b, &keys, a.local_peer()).await;
    assert!(matches!(error, NetworkError::Refused { .. }), "{error}");
    let mut earlier = a.accept_files();
    let mut later = a.accept_files();
    assert!(within(earlier.recv()).await.is_none());
    a.shutdown().await;
    assert!(within(later.recv()).await.is_none());
    assert!(within(a.accept_files().recv()).await.is_none());
    let error = failure(&a, &keys, b.local_peer()).await;
    assert!(matches!(error, NetworkError::Closed), "{error}");
}

#[tokio::test]
async fn a_peer_has_few_connections_and_few_streams_that_prove_nothing() {
    let (node, _link, keys, raw) = node_and_liar(FILES_ALPN).await;
    let mut accepted = node.accept_files();
    let proof = proof_of(&raw, &node, &keys);
    let mut proved = Vec::new();
    for _ in 0..4 {
        let connection = connect(&raw, &node).await;
        let greeted = greet(&connection, proof).await;
        proved.push((connection, greeted, within(accepted.recv()).await));
    }
    let closed = within(connect(&raw, &node).await.closed()).await;
    let is_too_many = |reason: &[u8]| reason == b"too many connections";
    assert!(
        matches!(&closed, ConnectionError::ApplicationClosed(close) if is_too_many(&close.reason)),
        "{closed}"
    );

    let mut silent = Vec::new();
    for _ in 0..5 {
        let (mut send, mut recv) = proved[0].0.open_bi().await.expect("a stream");
        send.write_all(&[0]).await.expect("it is open");
        silent.push(Box::pin(async move { (recv.read_to_end(64).await, send) }));
    }
    let ((answer, _), ..) = within(futures_util::future::select_all(silent)).await;
    assert_eq!(
        answer.expect("an answer"),
        framed(&FileFrame::Refuse(FileRefusal::Busy).encode())
    );
}

#[tokio::test]
async fn a_reset_of_gossip_spares_a_files_stream() {
    let shared = topic("shared");
    let ours = topic("ours");
    let a = node().await;
    let b = node().await;
    let mut links = Vec::new();
    for (node, keys) in [(&a, &shared), (&b, &shared), (&a, &ours)] {
        links.push(node.join(keys.clone()).await.expect("open"));
    }
    a.remember(b.local_peer(), addresses(&b).await);
    let (mut opened, mut accepted) = open(&a, &b, &shared).await;
    // From the third dial in vain on, each closes the gossip connections.
    for _ in 0..4 {
        dial(&a, &ours, &b).await.expect("it answers");
    }
    send(&mut accepted, piece(1)).await;
    assert_eq!(next(&mut opened).await, Some(piece(1)));
    assert!(
        links[0].events.try_recv().is_err(),
        "a files stream makes no neighbour"
    );
}
