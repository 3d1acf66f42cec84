//! How members are looked for and found.

use kukuri_application::{
    catalogue::causes::{Cause, Conclusion, Diagnosis},
    views::{AttemptResult, AttemptView, ExplainView, PeerView},
};

use super::*;

#[test]
fn arrivals_say_how_and_how_fast() {
    let peer = "3f3f3f3f";
    let check = |found_by, path, expected: &str| {
        assert_eq!(peer_joined(peer, found_by, 940, path), expected);
    };
    check(
        FoundBy::Dht,
        Some((PathKind::Direct, Some(23))),
        "found 3f3f3f3f by DHT in 0.9 s, direct connection, 23 ms",
    );
    check(
        FoundBy::Mdns,
        Some((PathKind::Lan, Some(0))),
        "found 3f3f3f3f by LAN in 0.9 s, direct connection on the LAN, < 1 ms",
    );
    check(FoundBy::Inbound, None, "3f3f3f3f found us after 0.9 s");
    check(
        FoundBy::Known,
        Some((PathKind::None, Some(3))),
        "found 3f3f3f3f in 0.9 s",
    );
    assert_eq!(peer_left(peer, 1), "3f3f3f3f is no longer connected");
    assert_eq!(
        peer_left(peer, 0),
        "3f3f3f3f is no longer connected, and nobody else is here; kukuri keeps looking"
    );
    assert_eq!(fetched(peer, 1), "fetched 1 missed message from 3f3f3f3f");
    assert_eq!(
        fetched(peer, 1_204),
        "fetched 1,204 missed messages from 3f3f3f3f"
    );
    assert_eq!(
        progress(peer, 1_200, 10_000),
        "fetching missed messages from 3f3f3f3f  [##..................] 1,200/10,000"
    );
    assert_eq!(
        progress(peer, 0, 0),
        "fetching missed messages from 3f3f3f3f  [....................] 0/0"
    );
}

#[test]
fn explain_lists_sources_peers_and_attempts() {
    let peer = PeerId([0x3f; 32]);
    let view = ExplainView {
        state: Some(ConnectionState::Joined),
        topic: topic(),
        sources: sources(),
        attempts: vec![AttemptView {
            source: SourceKind::Dht,
            peer: Some(peer),
            started_at: NOW,
            started_after_ms: 310,
            took_ms: Some(27),
            result: AttemptResult::Found,
            detail: String::new(),
            reason: None,
            words: None,
        }],
        peers: vec![PeerView {
            author: None,
            id: peer,
            name: Some("ken".to_owned()),
            path: PathKind::Direct,
            clock_skew_ms: None,
            rtt_ms: Some(23),
            found_by: FoundBy::Dht,
            found_after_ms: 3_600_000,
            search_ms: Some(940),
            topics: Vec::new(),
            topic_ids: Vec::new(),
            connected_at: UnixMs(NOW.0 - 240_000),
        }],
        conclusion: Conclusion::default(),
    };
    let expected = "\
#lobby: joined, 1 member connected, 1,204 messages

source       state           result
known peers  tried at 0.0 s  none remembered
LAN (mDNS)   off             switched off by the configuration
DHT          found at 0.9 s  reached ken

peer  path    rtt    found by    since
ken   direct  23 ms  DHT, 0.9 s  4 min

at     source  peer  took   result
0.3 s  DHT     ken   27 ms  found";
    assert_eq!(explain(&view, NOW), expected);
    crate::language::in_japanese(|| {
        let shown = explain(&view, NOW);
        assert!(shown.contains("0.9 秒で発見  ken に到達"), "{shown}");
        // A node of another version said its reasons in English only.
        let shown = explain(&view.clone().in_english(), NOW);
        assert!(shown.contains("found at 0.9 s  reached ken"), "{shown}");
    });
    assert_eq!(peers(&[], NOW), "no member is connected");

    let view = ExplainView {
        conclusion: Some(Diagnosis::from(Cause::Multicast)).into(),
        ..view
    };
    let shown = explain(&view, NOW);
    let (_, end) = shown.rsplit_once("\n\n").expect("parts");
    let expected = "\
cause  members on the same LAN are not found by multicast
do     connect to a network, or allow multicast on this one (guest networks often forbid it)";
    assert_eq!(end, expected);
}
