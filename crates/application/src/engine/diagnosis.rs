//! Finds the one most likely reason why a topic does not work, for `kukuri explain` and `kukuri doctor`.
//!
//! These are pure functions from the topic's view and its attempts to find members to a [`Cause`]. They consider causes
//! in this order: problems on this machine, then the answers of peers, then the results of the sources of members, such
//! as the DHT. They must never blame the search before it has had time to finish, and never name a cause on a node that
//! works.

use std::collections::BTreeMap;

use kukuri_domain::{
    ClockView, Epoch, PeerId,
    clock::{ClockEffect, Suspect},
    peer::{ConnectionState, SourceKind},
    topic::Visibility,
};

use crate::{
    catalogue::causes::Cause,
    ports::{NetworkStatus, Reason, StoreTrouble},
    views::{AttemptResult, AttemptView, ExplainView, RelayView, Standing, TopicView},
};

/// Once an attempt has ended this long after the topic was joined, the search has had enough time, and a cause is named
/// even if a dial is still under way.
const ASKED_MS: u64 = 10_000;

/// The first problem that has to be mended. Returns `None` if everything works, or if the search is not finished.
/// `put_off_as` is as in [`standing`].
pub fn of_topic(
    explained: &ExplainView,
    network: &NetworkStatus,
    put_off_as: Option<Standing>,
) -> Option<Cause> {
    let topic = &explained.topic;
    // The sources do not show a lost network: they keep their last results, and multicast may work on the loopback.
    let is_cut_off = explained.peers.is_empty() && network.is_without_network();
    storage(topic)
        .or(is_cut_off.then_some(Cause::NoNetwork))
        .or_else(|| standing(topic.standing?, topic.epoch, put_off_as))
        .or_else(|| own_clock(&topic.clock))
        .or((topic.dated_ahead > 0).then_some(Cause::DatedAhead))
        .or_else(|| {
            if explained.peers.is_empty() {
                absence(explained, network.relay)
            } else {
                None
            }
        })
        .or_else(|| of_others(topic))
}

/// A reason why the members will not answer this device, however long it waits: it is not a member of the private
/// topic, or the clocks differ too much.
pub fn of_silence(topic: &TopicView) -> Option<Cause> {
    match topic.standing {
        None | Some(Standing::In | Standing::Waiting) => {
            // A small difference only puts posts in the wrong order (`Misplaced`), and keeps nobody from answering.
            let is_far_off = topic.clock.dispute?.effect != ClockEffect::Misplaced;
            is_far_off.then(|| own_clock(&topic.clock).unwrap_or(Cause::ClockOfMember))
        }
        Some(refusal) => standing(refusal, topic.epoch, None),
    }
}

/// What is wrong with the store of a topic.
fn storage(topic: &TopicView) -> Option<Cause> {
    Some(match topic.stalled?.reason {
        StoreTrouble::DiskFull => Cause::DiskFull,
        StoreTrouble::DiskLow => Cause::DiskLow,
        StoreTrouble::ReadOnly => Cause::ReadOnly,
        StoreTrouble::Database => Cause::Database,
    })
}

/// Why this device cannot take part in a private topic, if it cannot.
///
/// `put_off_as` is a peer's answer to the device's request to enter, if that answer neither let it in nor ended its
/// wait. `epoch` counts the topic's secrets, and is 0 while this device has none.
pub fn standing(standing: Standing, epoch: Epoch, put_off_as: Option<Standing>) -> Option<Cause> {
    match standing {
        Standing::In if epoch == Epoch(0) => Some(Cause::NoSecretYet),
        Standing::In => None,
        Standing::Waiting => match put_off_as {
            None => Some(Cause::NoMemberOnline),
            Some(Standing::Waiting) => Some(Cause::NoLogYet),
            Some(refusal) => self::standing(refusal, epoch, None),
        },
        // It was never in, as after the restore of a backup that was made during the wait.
        Standing::Out if epoch == Epoch(0) => Some(Cause::NotInTopic),
        Standing::Out => Some(Cause::Removed),
        Standing::InviteEnded => Some(Cause::InviteEnded),
        Standing::InviteWithdrawn => Some(Cause::InviteWithdrawn),
        Standing::InviteUsed => Some(Cause::InviteUsed),
        Standing::Left | Standing::Full | Standing::FalseTicket | Standing::Unsigned => {
            Some(Cause::NotInTopic)
        }
    }
}

/// The problem with this machine's clock. Returns `None` if the clocks agree, or if the wrong one is a member's.
pub fn own_clock(clock: &ClockView) -> Option<Cause> {
    let dispute = clock.dispute?;
    match (dispute.suspect, dispute.effect) {
        (Suspect::Theirs, _) => None,
        (Suspect::Unclear, _) => Some(Cause::ClocksDiffer),
        (Suspect::Ours, ClockEffect::Refused) => Some(Cause::ClockAhead),
        (Suspect::Ours, ClockEffect::Unseen) => Some(Cause::ClockBehind),
        (Suspect::Ours, ClockEffect::Misplaced) => Some(Cause::ClockOff),
    }
}

/// A problem that only other members can mend: their version or their clock.
fn of_others(topic: &TopicView) -> Option<Cause> {
    if topic.counters.other_version > 0 {
        return Some(Cause::OtherVersion);
    }
    // `own_clock` has already reported a dispute in which this machine's clock may be the wrong one.
    topic.clock.dispute.map(|_| Cause::ClockOfMember)
}

/// Why nobody is connected.
fn absence(explained: &ExplainView, relay: RelayView) -> Option<Cause> {
    // The source `Known` only tries peers that were met before. If no other source is on, nobody new can be found.
    let asks = |kind: SourceKind| kind != SourceKind::Known;
    let mut sources = explained.sources.iter();
    if !sources.any(|source| source.enabled && asks(source.source)) {
        return Some(Cause::AllOff);
    }
    if !is_settled(explained) {
        return None;
    }
    let answers = Answers::of(&explained.attempts);
    let is_private = explained.topic.visibility == Visibility::Private;
    // A peer that answers "not in this topic" has left a public topic. In a private one, it probably has another
    // secret.
    let elsewhere = if is_private {
        Cause::OtherSecret
    } else {
        Cause::PeerElsewhere
    };
    // The dials give the most specific causes, in this order.
    let found = match answers {
        Answers {
            is_other_version: true,
            ..
        } => Some(Cause::OtherVersion),
        Answers {
            is_elsewhere: true, ..
        } => Some(elsewhere),
        Answers {
            is_silent: true, ..
        } if relay.enabled && !relay.connected => Some(Cause::RelayDown),
        Answers {
            is_silent: true, ..
        } => Some(Cause::NoWayThrough),
        Answers {
            is_address_late: true,
            ..
        } => Some(Cause::SearchTimedOut),
        _ => None,
    };
    let of_sources = of_sources(explained);
    found
        // An unreachable DHT comes before a missing address, because addresses are looked up in the DHT.
        .or(of_sources.filter(|cause| *cause == Cause::Dht))
        .or_else(|| answers.has_no_address.then_some(Cause::NoAddress))
        .or(of_sources)
        .or_else(|| answers.is_known_elsewhere.then_some(elsewhere))
        .or(Some(Cause::NobodyElse))
}

/// Whether the search has finished, or has run long enough to draw a conclusion.
fn is_settled(explained: &ExplainView) -> bool {
    let ends = explained.attempts.iter();
    let ends = ends.filter_map(|attempt| Some(attempt.started_after_ms + attempt.took_ms?));
    explained.state == Some(ConnectionState::Alone) || ends.max().unwrap_or(0) >= ASKED_MS
}

/// The cause that the DHT's or mDNS's own results point to.
fn of_sources(explained: &ExplainView) -> Option<Cause> {
    // Whether a source's last result has a reason that `is_it` accepts.
    let says = |kind: SourceKind, is_it: fn(&Reason) -> bool| {
        let mut sources = explained.sources.iter().filter(|view| view.source == kind);
        let reasons = sources.find_map(|view| view.reasons.as_ref());
        reasons.is_some_and(|reasons| reasons.result.iter().any(is_it))
    };
    let is_unreachable = |why: &Reason| matches!(why, Reason::Unreachable { .. });
    let is_late = |why: &Reason| matches!(why, Reason::TimedOut);
    let has_no_way = |why: &Reason| {
        matches!(
            innermost(why, |why| matches!(why, Reason::NoMulticast { .. })),
            Reason::NoMulticast { .. } | Reason::NoInterface
        )
    };
    let is_stranger = |why: &Reason| matches!(why, Reason::StrangersOnLan);
    // Nodes on the LAN that do not match may mean a misspelt name. That applies only to a public topic, because a
    // private one is not found by its name.
    let is_public = explained.topic.visibility == Visibility::Public;
    if says(SourceKind::Dht, is_unreachable) {
        Some(Cause::Dht)
    } else if says(SourceKind::Dht, is_late) {
        Some(Cause::TimeLimit)
    } else if is_public && says(SourceKind::Mdns, is_stranger) {
        Some(Cause::NameOrClock)
    } else if says(SourceKind::Mdns, has_no_way) {
        Some(Cause::Multicast)
    } else {
        None
    }
}

/// A summary of the last dial of each peer.
#[derive(Debug, Default, Clone, Copy)]
struct Answers {
    /// A peer speaks another version of the protocol.
    is_other_version: bool,
    /// A peer that a source named as a member is not in the topic.
    is_elsewhere: bool,
    /// A remembered member is no longer in the topic.
    is_known_elsewhere: bool,
    /// A source named a peer, which never answered.
    is_silent: bool,
    /// A source named a peer, and the lookup of its address timed out.
    is_address_late: bool,
    /// A source named a peer, for which no address was found.
    has_no_address: bool,
}

impl Answers {
    fn of(attempts: &[AttemptView]) -> Self {
        let ended = attempts.iter().filter(|attempt| attempt.took_ms.is_some());
        let mut last: BTreeMap<PeerId, &AttemptView> = BTreeMap::new();
        for attempt in ended {
            if let Some(peer) = attempt.peer {
                last.insert(peer, attempt);
            }
        }
        let was_reached = |peer: &PeerId| {
            let mut found = attempts
                .iter()
                .filter(|attempt| attempt.result == AttemptResult::Found);
            found.any(|attempt| attempt.peer == Some(*peer))
        };
        let mut answers = Self::default();
        for (peer, attempt) in last {
            let Some(reason) = &attempt.reason else {
                continue;
            };
            let is_known = attempt.source == SourceKind::Known;
            match innermost(reason, |_| false) {
                Reason::OtherProtocol => answers.is_other_version = true,
                Reason::NotInTopic if is_known => answers.is_known_elsewhere = true,
                Reason::NotInTopic => answers.is_elsewhere = true,
                // A peer that was reached before has probably gone offline, which is no fault.
                _ if is_known || was_reached(&peer) => {}
                Reason::NoAnswer { .. } | Reason::TimedOut => answers.is_silent = true,
                Reason::AddressTimedOut => answers.is_address_late = true,
                Reason::NoAddress => answers.has_no_address = true,
                _ => {}
            }
        }
        answers
    }
}

/// Follows a chain of reasons to its root, or to the first reason that `is_it` accepts.
fn innermost(reason: &Reason, is_it: fn(&Reason) -> bool) -> &Reason {
    if is_it(reason) {
        return reason;
    }
    match reason {
        Reason::NotPublished { why }
        | Reason::Unreachable { why }
        | Reason::Failed { why }
        | Reason::ProtocolBroken { why, .. }
        | Reason::MeetingFailed { why }
        | Reason::ConnectionFailed { why }
        | Reason::NoMulticast { why }
        | Reason::RefusedByDht { why } => innermost(why, is_it),
        _ => reason,
    }
}

#[cfg(test)]
pub(crate) mod tests;
