//! Tests which cause the diagnosis names for each state that a topic can be in.

use kukuri_domain::{
    TopicKeys, UnixMs,
    peer::{FoundBy, PathKind},
};

use super::*;
use crate::{
    catalogue::causes::Conclusion,
    views::{Counters, FlowView, PeerView, SourceReasons, SourceState, SourceView, StalledView},
};

/// A public topic in which everybody was asked and nobody is there.
pub(crate) fn alone() -> ExplainView {
    let keys = TopicKeys::public("lobby".parse().expect("a name"));
    let topic = TopicView {
        name: keys.name,
        id: keys.id,
        visibility: keys.visibility,
        epoch: keys.epoch,
        has_shared_secret: false,
        joining: None,
        invite_news: None,
        standing: None,
        talk: None,
        founder: None,
        replaced: None,
        replaces: None,
        mailbox: None,
        timer: None,
        timer_change: None,
        expired_unconfirmed: 0,
        circle_id: None,
        title: None,
        original_title: None,
        shared_title: None,
        description: None,
        notify: None,
        is_marked_unread: false,
        last_post: None,
        state: Some(ConnectionState::Alone),
        neighbours: 0,
        posts: 0,
        unread: 0,
        late: 0,
        dated_ahead: 0,
        last_post_at: None,
        complete_since: None,
        stored_bytes: 0,
        spared_bytes: 0,
        current_bytes: 0,
        ceiling_bytes: None,
        fingerprint: None,
        complete_with: Some(0),
        in_step: Vec::new(),
        out_of_step: Vec::new(),
        stalled: None,
        limits: None,
        clock: ClockView::default(),
        counters: Counters::default(),
        flow: FlowView::default(),
    };
    let sources = [SourceKind::Known, SourceKind::Mdns, SourceKind::Dht].map(|kind| {
        let reasons = SourceReasons {
            state: SourceState::TriedAt { after_ms: 0 },
            result: Vec::new(),
        };
        SourceView::new(kind, true, reasons)
    });
    ExplainView {
        state: topic.state,
        topic,
        sources: sources.into(),
        attempts: Vec::new(),
        peers: Vec::new(),
        conclusion: Conclusion::default(),
    }
}

fn says(kind: SourceKind, reason: Reason) -> ExplainView {
    let mut view = alone();
    let source = view.sources.iter_mut().find(|view| view.source == kind);
    let reasons = source.and_then(|view| view.reasons.as_mut());
    reasons.expect("there is one").result.push(reason);
    view
}

fn attempt(peer: u8, source: SourceKind, result: AttemptResult, reason: Reason) -> AttemptView {
    AttemptView {
        source,
        peer: Some(PeerId([peer; 32])),
        started_at: UnixMs(0),
        started_after_ms: 900,
        took_ms: Some(10_000),
        result,
        detail: reason.to_string(),
        words: None,
        reason: Some(reason),
    }
}

fn dialled(source: SourceKind, reason: Reason) -> ExplainView {
    ExplainView {
        attempts: vec![attempt(1, source, AttemptResult::Failed, reason)],
        ..alone()
    }
}

fn silence() -> Reason {
    Reason::NoAnswer { secs: 10 }
}

fn connected() -> ExplainView {
    let peer = PeerView {
        id: PeerId([1; 32]),
        author: None,
        name: None,
        path: PathKind::Direct,
        rtt_ms: Some(20),
        clock_skew_ms: None,
        found_by: FoundBy::Dht,
        found_after_ms: 900,
        search_ms: Some(900),
        topics: Vec::new(),
        topic_ids: Vec::new(),
        connected_at: UnixMs(0),
    };
    ExplainView {
        peers: vec![peer],
        state: Some(ConnectionState::Joined),
        ..alone()
    }
}

fn with(mut view: ExplainView, change: impl FnOnce(&mut TopicView)) -> ExplainView {
    change(&mut view.topic);
    view
}

#[track_caller]
fn check(view: &ExplainView, expected: Option<Cause>) {
    assert_eq!(
        of_topic(view, &NetworkStatus::default(), None),
        expected,
        "{view:#?}"
    );
}

#[test]
fn a_topic_that_works_has_no_cause() {
    check(&connected(), None);
    // Traces of what did not work before do not count.
    let view = ExplainView {
        attempts: dialled(SourceKind::Dht, silence()).attempts,
        sources: says(SourceKind::Dht, Reason::TimedOut).sources,
        ..connected()
    };
    check(&view, None);
    let agrees = ClockView::of(vec![0, 100], Some(true));
    check(&with(connected(), |topic| topic.clock = agrees), None);
}

#[test]
fn nothing_is_concluded_before_everybody_was_asked() {
    let view = ExplainView {
        state: Some(ConnectionState::Connecting),
        ..alone()
    };
    check(&view, None);
    let view = ExplainView {
        state: Some(ConnectionState::Connecting),
        ..dialled(SourceKind::Dht, silence())
    };
    check(&view, Some(Cause::NoWayThrough));
}

#[test]
fn the_sources_tell_why_nobody_is_found() {
    check(&alone(), Some(Cause::NobodyElse));
    let unreachable = |why| Reason::Unreachable { why: Box::new(why) };
    let view = says(SourceKind::Dht, unreachable(Reason::NoDhtNode));
    check(&view, Some(Cause::Dht));
    check(
        &says(SourceKind::Dht, Reason::TimedOut),
        Some(Cause::TimeLimit),
    );
    check(
        &says(SourceKind::Mdns, Reason::StrangersOnLan),
        Some(Cause::NameOrClock),
    );
    let private = with(says(SourceKind::Mdns, Reason::StrangersOnLan), |topic| {
        topic.visibility = Visibility::Private;
    });
    check(&private, Some(Cause::NobodyElse));
    let why = Box::new(Reason::other("forbidden"));
    let view = says(SourceKind::Mdns, unreachable(Reason::NoMulticast { why }));
    check(&view, Some(Cause::Multicast));
    let mut view = alone();
    for source in &mut view.sources {
        source.enabled = source.source == SourceKind::Known;
    }
    check(&view, Some(Cause::AllOff));
}

#[test]
fn the_answers_of_peers_tell_why_nobody_joins() {
    let view = dialled(SourceKind::Manual, Reason::NotInTopic);
    check(&view, Some(Cause::PeerElsewhere));
    let view = with(view, |topic| topic.visibility = Visibility::Private);
    check(&view, Some(Cause::OtherSecret));
    let broken = Reason::ProtocolBroken {
        peer: PeerId([1; 32]),
        why: Box::new(Reason::OtherProtocol),
    };
    check(&dialled(SourceKind::Dht, broken), Some(Cause::OtherVersion));
    check(
        &dialled(SourceKind::Dht, silence()),
        Some(Cause::NoWayThrough),
    );
    // Members of earlier days have left.
    check(
        &dialled(SourceKind::Known, silence()),
        Some(Cause::NobodyElse),
    );
    let mut view = dialled(SourceKind::Dht, silence());
    let reached = Reason::Joined { after_ms: 900 };
    let reached = attempt(1, SourceKind::Dht, AttemptResult::Found, reached);
    view.attempts.insert(0, reached);
    check(&view, Some(Cause::NobodyElse));
}

#[test]
fn a_missing_address_is_not_blamed_on_nats() {
    let late = dialled(SourceKind::Dht, Reason::AddressTimedOut);
    check(&late, Some(Cause::SearchTimedOut));
    let mut view = dialled(SourceKind::Dht, Reason::NoAddress);
    check(&view, Some(Cause::NoAddress));
    let why = Box::new(Reason::NoDhtNode);
    view.sources = says(SourceKind::Dht, Reason::Unreachable { why }).sources;
    check(&view, Some(Cause::Dht));
    let gone = dialled(SourceKind::Known, Reason::NoAddress);
    check(&gone, Some(Cause::NobodyElse));
}

#[test]
fn a_silent_relay_is_named_where_one_is_used() {
    let silent = dialled(SourceKind::Dht, silence());
    let relay = |connected| RelayView {
        enabled: true,
        connected,
        limited: false,
    };
    let network = |connected| NetworkStatus {
        relay: relay(connected),
        ..NetworkStatus::default()
    };
    let cause = |connected| of_topic(&silent, &network(connected), None);
    assert_eq!(cause(false), Some(Cause::RelayDown));
    assert_eq!(cause(true), Some(Cause::NoWayThrough));
}

#[test]
fn what_is_wrong_on_this_machine_comes_first() {
    let stalled = |reason| {
        let since = UnixMs(0);
        with(connected(), |topic| {
            topic.stalled = Some(StalledView { reason, since });
        })
    };
    check(&stalled(StoreTrouble::DiskFull), Some(Cause::DiskFull));
    check(&stalled(StoreTrouble::DiskLow), Some(Cause::DiskLow));
    check(&stalled(StoreTrouble::ReadOnly), Some(Cause::ReadOnly));
    check(&stalled(StoreTrouble::Database), Some(Cause::Database));

    let stands = |standing, epoch| {
        with(alone(), |topic| {
            topic.standing = Some(standing);
            topic.epoch = Epoch(epoch);
        })
    };
    check(&stands(Standing::Out, 3), Some(Cause::Removed));
    check(&stands(Standing::Out, 0), Some(Cause::NotInTopic));
    check(&stands(Standing::InviteEnded, 0), Some(Cause::InviteEnded));
    check(
        &stands(Standing::InviteWithdrawn, 0),
        Some(Cause::InviteWithdrawn),
    );
    check(&stands(Standing::InviteUsed, 0), Some(Cause::InviteUsed));
    check(&stands(Standing::Full, 0), Some(Cause::NotInTopic));
    let put_off_as = |answer| {
        of_topic(
            &stands(Standing::Waiting, 0),
            &NetworkStatus::default(),
            Some(answer),
        )
    };
    assert_eq!(put_off_as(Standing::Waiting), Some(Cause::NoLogYet));
    assert_eq!(put_off_as(Standing::InviteUsed), Some(Cause::InviteUsed));
    check(&stands(Standing::Waiting, 0), Some(Cause::NoMemberOnline));
    check(&stands(Standing::In, 0), Some(Cause::NoSecretYet));
    check(&stands(Standing::In, 2), Some(Cause::NobodyElse));
}

#[test]
fn it_is_told_whose_clock_is_wrong() {
    const HOUR: i64 = 3_600_000;
    let clocks = |ahead_of_us: &[i64], expected| {
        let clock = ClockView::of(ahead_of_us.to_vec(), None);
        check(&with(connected(), |topic| topic.clock = clock), expected);
    };
    clocks(&[-HOUR, -HOUR], Some(Cause::ClockAhead));
    clocks(&[HOUR, HOUR], Some(Cause::ClockBehind));
    clocks(&[60_000, 60_000], Some(Cause::ClockOff));
    clocks(&[HOUR], Some(Cause::ClocksDiffer));
    clocks(&[HOUR, 0], Some(Cause::ClockOfMember));
}

#[test]
fn frames_of_another_version_are_named() {
    let view = with(connected(), |topic| topic.counters.other_version = 2);
    check(&view, Some(Cause::OtherVersion));
}

#[test]
fn a_machine_without_a_network_is_not_said_to_work() {
    let cause = |view: &ExplainView, listen: &str, addresses: &[&str]| {
        let addresses = addresses.iter().map(|it| it.parse().expect("an address"));
        let network = NetworkStatus {
            listen: vec![listen.parse().expect("a socket")],
            addresses: addresses.collect(),
            ..NetworkStatus::default()
        };
        of_topic(view, &network, None)
    };
    let any = "0.0.0.0:4001";
    let loopback = "127.0.0.1:4001";
    let cut_off = Some(Cause::NoNetwork);
    let works = Some(Cause::NobodyElse);
    assert_eq!(cause(&alone(), any, &[]), cut_off);
    assert_eq!(
        cause(&alone(), any, &[loopback, "https://relay.example/"]),
        cut_off
    );
    assert_eq!(cause(&alone(), any, &["192.168.1.5:4001"]), works);
    assert_eq!(cause(&alone(), loopback, &[loopback]), works);
    // Another node on this machine.
    assert_eq!(cause(&connected(), any, &[loopback]), None);

    let mut waiting = alone();
    waiting.topic.standing = Some(Standing::Waiting);
    assert_eq!(cause(&waiting, any, &[loopback]), cut_off);
}
