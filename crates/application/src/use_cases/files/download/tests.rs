//! Tests of the state machine that fetches one file: which members it asks, for which pieces, and when it gives up.

use kukuri_domain::{file::FileHash, limits::PIECE_BYTES};

use super::{Request::*, *};

fn peer(n: u8) -> PeerId {
    PeerId([n; 32])
}

/// A download of so many pieces from members 1 to `members`, and its first requests.
fn begin(pieces: u64, members: u8) -> (Download, Vec<(PeerId, Request)>) {
    let file = FileId::new(FileHash([0; 32]), pieces * PIECE_BYTES as u64).expect("a file");
    let mut download = Download::new(
        file,
        PieceSet::empty(file),
        (1..=members).map(peer).collect(),
        0,
        0,
    );
    let requests = download.handle(Input::Tick, 0);
    (download, requests)
}

fn has(download: &Download, n: u8, bitmap: &[u8]) -> Input {
    Input::State {
        peer: peer(n),
        pieces: PieceSet::from_bitmap(download.file, bitmap),
        holders: Vec::new(),
    }
}

#[test]
fn a_small_file_is_asked_of_one_member_at_a_time() {
    let (mut download, first) = begin(1, 3);
    assert_eq!(first, [(peer(1), State)]);
    assert_eq!(
        download.handle(has(&download, 1, &[]), 10),
        [(peer(2), State)]
    );
    assert_eq!(
        download.handle(Input::Tick, 10 + ASK_PATIENCE_MS),
        [(peer(3), State)],
        "2 is silent"
    );
    assert_eq!(
        download.handle(has(&download, 3, &[1]), 600),
        [(peer(3), Piece(0))]
    );
    download.handle(
        Input::Piece {
            peer: peer(3),
            index: 0,
        },
        610,
    );
    assert!(download.is_complete());
}

#[test]
fn it_is_exhausted_when_nobody_is_left_and_a_named_holder_is_somebody() {
    let (mut download, _) = begin(1, 1);
    let named = Input::State {
        peer: peer(1),
        pieces: PieceSet::empty(download.file),
        holders: vec![peer(9)],
    };
    assert_eq!(download.handle(named, 1), [(peer(9), State)]);
    assert!(!download.is_exhausted(1));
    download.handle(Input::Failed(peer(9)), 2);
    assert!(download.is_exhausted(2));
    assert_eq!(download.handle(Input::Met(peer(9)), 3), [(peer(9), State)]);
}

#[test]
fn the_rarest_pieces_come_first_and_a_quick_provider_gets_more_at_once() {
    let (mut download, _) = begin(16, 2);
    assert_eq!(
        download.handle(has(&download, 1, &[0xff, 0xff]), 1),
        [(peer(1), Outline)]
    );
    download.handle(has(&download, 2, &[0b0011]), 2);
    assert_eq!(
        download.handle(Input::Outline(peer(1)), 3),
        [
            (peer(1), Piece(2)),
            (peer(1), Piece(3)),
            (peer(2), Piece(0)),
            (peer(2), Piece(1))
        ]
    );
    let next = download.handle(
        Input::Piece {
            peer: peer(1),
            index: 2,
        },
        4,
    );
    assert_eq!(next, [4, 5, 6].map(|index| (peer(1), Piece(index))));
}

#[test]
fn the_pieces_of_a_silent_provider_go_to_the_next_member() {
    let (mut download, _) = begin(1, 2);
    download.handle(has(&download, 1, &[1]), 0);
    assert_eq!(download.handle(Input::Tick, STALL_MS - 1), []);
    assert_eq!(download.handle(Input::Tick, STALL_MS), [(peer(2), State)]);
    assert_eq!(
        download.handle(has(&download, 2, &[1]), STALL_MS),
        [(peer(2), Piece(0))]
    );
}

#[test]
fn a_busy_member_is_asked_again_for_a_while() {
    let (mut download, _) = begin(1, 1);
    download.handle(
        Input::Busy {
            peer: peer(1),
            request: State,
        },
        0,
    );
    assert_eq!(
        download.handle(Input::Tick, ASK_AGAIN_MS),
        [(peer(1), State)]
    );
    assert!(!download.is_exhausted(PATIENCE_MS - 1) && download.is_exhausted(PATIENCE_MS));
}
