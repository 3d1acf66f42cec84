//! Turns what `doctor` has observed into the result of a check, and the cause of a problem.
//!
//! These functions are pure, so each rule can be tested without a network. If several checks name a cause, the one that
//! comes first in [`Cause`] is reported.

use std::{
    io,
    net::{IpAddr, SocketAddr},
    time::Duration,
};

use kukuri_domain::{
    ClockView, Epoch, TopicName,
    clock::{ClockEffect, Suspect},
};

use super::Outcome;
use crate::{
    Code, Failure,
    catalogue::{
        causes::{Cause, Diagnosis},
        findings::Finding,
        size::size_text,
    },
    engine::diagnosis,
    use_cases::maintenance::doctor::FileRoom,
    views::{CheckName, CheckResult, Standing},
};

/// The outcome of a check that ran into an error. `otherwise` is the cause if the error's code implies none.
pub(super) fn failed(failure: Failure, otherwise: Cause) -> Outcome {
    let finding = finding_of(&failure);
    let cause = cause_of(failure.code).unwrap_or(otherwise);
    let advice = failure.remedy;
    Outcome::fails(finding).with_cause(Diagnosis { cause, advice })
}

pub(super) fn finding_of(failure: &Failure) -> Finding {
    Finding::Failed {
        code: failure.code.as_str().to_owned(),
        text: failure.in_one_line(),
    }
}

/// A check that did not end within `limit`.
pub(super) fn unfinished(name: CheckName, limit: Duration) -> Outcome {
    use CheckName::{
        App, Backups, Clock, Database, Dht, Files, Keyring, Lan, Members, Node, PkarrRelay, Port,
        PrivateTopics, Relay, Udp, Web,
    };
    let cause = match name {
        // These wait for nothing but the node.
        Node | Clock | Members | PrivateTopics => Cause::Node,
        Keyring => Cause::KeyringSlow,
        Backups | Database | Files | Port | Dht | Lan | Udp | Relay | PkarrRelay | Web | App => {
            Cause::CheckHangs
        }
    };
    let secs = limit.as_secs();
    Outcome::fails(Finding::Unfinished { secs }).with_cause(cause)
}

/// The cause that an error code implies, or `None` if the code is too general.
pub(super) fn cause_of(code: Code) -> Option<Cause> {
    Some(match code {
        Code::DiskFull => Cause::DiskFull,
        Code::ReadOnly => Cause::ReadOnly,
        Code::Corrupt => Cause::DatabaseDamaged,
        Code::NewerSchema => Cause::OldProgram,
        Code::VaultLocked => Cause::KeyringLocked,
        Code::VaultSlow => Cause::KeyringSlow,
        Code::NoKeyring => Cause::NoKeyring,
        _ => return None,
    })
}

/// Whether there is room to fetch files. Returns `None` if there is room and no file is stored. It names no cause,
/// because posts work without files.
pub(super) fn files(room: &FileRoom) -> Option<Outcome> {
    let size = size_text(room.usage.bytes);
    let ceiling = room.usage.ceiling_bytes;
    let wanted = room.wanted_bytes.max(1);
    let is_low = |free: &u64| *free < room.free_bytes_min.saturating_add(wanted);
    if let Some(free) = room.free_bytes.filter(is_low) {
        let free = size_text(free);
        let least = size_text(room.free_bytes_min);
        return Some(Outcome::warn(Finding::FilesDiskLow { size, free, least }));
    }
    if let Some(finding) = room.usage.warning() {
        return Some(Outcome::warn(finding));
    }
    let most = ceiling.map(size_text);
    (room.usage.bytes > 0).then(|| Outcome::ok(Finding::FilesFit { size, most }))
}

/// Whether others can reach a node that listens on `listen`. `usual` is this machine's address on its default route, or
/// `None` if that need not be checked.
pub(super) fn listening(listen: &[SocketAddr], usual: Option<IpAddr>) -> Outcome {
    let Some(first) = listen.first() else {
        return Outcome::skipped(Finding::AnyPort);
    };
    let leads = |usual: IpAddr| {
        let mut ips = listen.iter().map(SocketAddr::ip);
        ips.any(|ip| ip.is_unspecified() || ip == usual)
    };
    match usual {
        Some(usual) if !leads(usual) => {
            let address = first.ip();
            Outcome::warn(Finding::BoundElsewhere { address, usual })
                .with_cause(Cause::WrongInterface)
        }
        _ => Outcome::ok(Finding::Listens { port: first.port() }),
    }
}

/// Whether a node could bind the configured ports. `tried` has the result of binding each.
pub(super) fn ports(tried: impl Iterator<Item = (SocketAddr, io::Result<()>)>) -> Outcome {
    let mut outcome = Outcome::skipped(Finding::AnyPort);
    for (address, bound) in tried {
        let port = address.port();
        let address = address.ip();
        match bound.map_err(|error| error.kind()) {
            Err(io::ErrorKind::AddrInUse) => {
                return Outcome::fails(Finding::PortTaken { port }).with_cause(Cause::PortTaken);
            }
            Err(io::ErrorKind::AddrNotAvailable) => {
                return Outcome::fails(Finding::NoSuchAddress { address })
                    .with_cause(Cause::WrongInterface);
            }
            // Any other error is harmless: on a machine without IPv6, for example, a node runs without it.
            Ok(()) | Err(_) => outcome = Outcome::ok(Finding::PortFree),
        }
    }
    outcome
}

/// Judges this machine's clock by what the members and the system say. A clock that only one member contradicts is not
/// called wrong.
pub(super) fn clock(view: &ClockView) -> Outcome {
    let Some(dispute) = &view.dispute else {
        // No member's clock disagrees. If no member has reported its time, go by the system's time service.
        return match (view.members, view.is_synchronised) {
            (0, None) => Outcome::skipped(Finding::ClockNotCompared),
            (0, Some(true)) => Outcome::ok(Finding::ClockSynchronised),
            (0, Some(false)) => Outcome::warn(Finding::ClockAlone),
            (members, _) => Outcome::ok(Finding::ClockAgrees { members }),
        };
    };
    let time = short(dispute.ahead_ms.unsigned_abs());
    let members = dispute.members;
    let of = view.members;
    // `is_wrong` says that this machine's clock is clearly the wrong one. `members` of the `of` members disagree with
    // it.
    let is_wrong = dispute.suspect == Suspect::Ours;
    let finding = match (dispute.suspect, dispute.ahead_ms > 0) {
        (Suspect::Theirs, _) => Finding::ClocksOfOthers { time, members, of },
        (Suspect::Ours | Suspect::Unclear, true) => Finding::ClockAhead {
            time,
            members,
            of,
            is_wrong,
        },
        (Suspect::Ours | Suspect::Unclear, false) => Finding::ClockBehind {
            time,
            members,
            of,
            is_wrong,
        },
    };
    // The check fails only if this clock is wrong by so much that events are refused, by the members or by this node.
    let outcome = match (dispute.suspect, dispute.effect) {
        (Suspect::Theirs, _) => Outcome::ok(finding),
        (Suspect::Ours, ClockEffect::Refused | ClockEffect::Unseen) => Outcome::fails(finding),
        _ => Outcome::warn(finding),
    };
    outcome.with_cause(diagnosis::own_clock(view).unwrap_or(Cause::ClockOfMember))
}

/// Whether this device is a member of each of these private topics, and has its secret. `None` if there are no topics.
pub(super) fn private_topics<'a>(
    topics: impl Iterator<Item = (&'a TopicName, Standing, Epoch)>,
) -> Option<Outcome> {
    let mut joined = 0;
    let mut without_secret = None;
    for (topic, standing, epoch) in topics {
        if standing != Standing::In {
            let topic = topic.clone();
            let outcome = Outcome::warn(Finding::NotInTopic { topic, standing });
            // Only the node knows whether a peer has answered. `members::private` asks it, and refines the cause.
            let cause = diagnosis::standing(standing, epoch, None);
            return Some(outcome.with_cause(cause.unwrap_or(Cause::NotInTopic)));
        }
        joined += 1;
        // The epoch counts the topic's secrets, and is 0 while this device has none.
        if epoch == Epoch(0) {
            without_secret.get_or_insert(topic);
        }
    }
    match without_secret.cloned() {
        Some(topic) => {
            let outcome = Outcome::warn(Finding::NoTopicSecret { topic });
            Some(outcome.with_cause(Cause::NoSecretYet))
        }
        None => (joined > 0).then(|| Outcome::ok(Finding::InPrivateTopics { topics: joined })),
    }
}

/// Formats a duration as "12 s" or "58 min", which reads the same in every language.
fn short(ms: u64) -> String {
    match ms / 1_000 {
        secs @ 0..90 => format!("{secs} s"),
        secs => format!("{} min", secs / 60),
    }
}

/// Judges UDP by the result of the DHT's check, since the DHT answers by UDP. Returns `None` if that check failed.
///
/// An answer from configured bootstrap nodes does not prove that the internet works, because they may be local.
pub(super) fn udp_by_dht(dht: CheckResult, is_configured: bool) -> Option<Outcome> {
    match (dht, is_configured) {
        (CheckResult::Skipped, _) => Some(Outcome::skipped(Finding::InternetNotAsked)),
        (CheckResult::Ok, false) => Some(Outcome::ok(Finding::UdpWorks)),
        (CheckResult::Ok, true) => Some(Outcome::ok(Finding::UdpWorksToConfigured)),
        (CheckResult::Warn | CheckResult::Fails, _) => None,
    }
}

/// Judges a network in which UDP got no answer, by the `error` of a TCP connection. If TCP connects or is refused, the
/// host was reached, so it is UDP that is blocked.
pub(super) fn udp_by_tcp(error: Option<io::Error>, is_configured: bool) -> Outcome {
    match error {
        Some(error) if error.kind() != io::ErrorKind::ConnectionRefused => {
            if is_configured {
                // The configured nodes may simply be down, which says nothing about the internet.
                Outcome::skipped(Finding::ConfiguredSilent)
            } else {
                let why = error.to_string();
                Outcome::fails(Finding::NoInternet { why }).with_cause(Cause::NoInternet)
            }
        }
        _ => Outcome::fails(Finding::UdpBlocked).with_cause(Cause::UdpBlocked),
    }
}

/// Lowers a failure of UDP to a warning if a relay works. The members that an invite names, and those that were met
/// before, can then still be reached through the relay.
pub(super) fn udp_beside_relay(udp: Outcome, has_relay: bool) -> Outcome {
    match udp.finding {
        Finding::UdpBlocked | Finding::NoInternet { .. } if has_relay => {
            Outcome::warn(Finding::UdpBlocked).with_cause(Cause::RelayOnly)
        }
        _ => udp,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cause(outcome: &Outcome) -> Option<Cause> {
        outcome.diagnosis.as_ref().map(|found| found.cause)
    }

    #[test]
    fn what_keeps_a_device_out_of_a_private_topic_is_named() {
        let family = "family".parse().expect("a name");
        let team = "team".parse();
        let team = team.expect("a name");
        let check =
            |topics: &[(&TopicName, Standing, u64)], detail: &str, expected: Option<Cause>| {
                let topics = topics
                    .iter()
                    .map(|(name, standing, epoch)| (*name, *standing, Epoch(*epoch)));
                let outcome = private_topics(topics).expect("there are some");
                assert_eq!(outcome.finding.to_string(), detail);
                assert_eq!(cause(&outcome), expected);
            };
        use Standing::{In, InviteEnded, Out, Waiting};
        check(
            &[(&family, In, 3), (&team, In, 1)],
            "you are a member of 2 topics",
            None,
        );
        let removed = "#team: this device is not in it";
        check(
            &[(&family, In, 3), (&team, Out, 1)],
            removed,
            Some(Cause::Removed),
        );
        check(
            &[(&family, InviteEnded, 0)],
            "#family: the invite has expired",
            Some(Cause::InviteEnded),
        );
        let nobody = Some(Cause::NoMemberOnline);
        let waits = "#family: waiting for a member who lets you in";
        check(&[(&family, Waiting, 0)], waits, nobody);
        let lacks = "#family: its secret is not here yet";
        check(
            &[(&family, In, 0), (&team, In, 1)],
            lacks,
            Some(Cause::NoSecretYet),
        );
        assert_eq!(private_topics(std::iter::empty()), None);
    }

    #[test]
    fn kinds_of_failures_have_causes() {
        assert_eq!(cause_of(Code::DiskFull), Some(Cause::DiskFull));
        assert_eq!(cause_of(Code::VaultSlow), Some(Cause::KeyringSlow));
        assert_eq!(cause_of(Code::Vault), None);
    }

    #[test]
    fn a_node_on_the_wrong_interface_is_named_where_nobody_reaches_it() {
        let check = |listen: &str, usual: Option<&str>, expected| {
            let listen = [listen.parse().expect("an address")];
            let usual = usual.map(|usual| usual.parse().expect("an address"));
            let outcome = listening(&listen, usual);
            assert_eq!(cause(&outcome), expected, "{outcome:?}");
        };
        let wrong = Some(Cause::WrongInterface);
        check("10.1.0.2:4001", Some("192.168.1.7"), wrong);
        check("127.0.0.1:4001", Some("192.168.1.7"), wrong);
        check("192.168.1.7:4001", Some("192.168.1.7"), None);
        check("0.0.0.0:4001", Some("192.168.1.7"), None);
        check("[::]:4001", Some("192.168.1.7"), None);
        // Somebody is connected, or there is no other way.
        check("127.0.0.1:4001", None, None);
    }

    #[test]
    fn ports_that_a_node_cannot_have_are_named() {
        let address = |text: &str| text.parse::<SocketAddr>().expect("an address");
        let free = (address("0.0.0.0:4001"), Ok(()));
        let failing = |kind: io::ErrorKind| (address("10.0.0.1:9464"), Err(kind.into()));
        let check = |tried: Vec<(SocketAddr, io::Result<()>)>, detail: &str, expected| {
            let outcome = ports(tried.into_iter());
            assert_eq!(outcome.finding.to_string(), detail);
            assert_eq!(cause(&outcome), expected);
        };
        check(vec![], "none is configured, any free one is taken", None);
        check(vec![free], "the configured port is free", None);
        let taken = "another program has port 9464";
        let in_use = failing(io::ErrorKind::AddrInUse);
        check(vec![in_use], taken, Some(Cause::PortTaken));
        let gone = "no interface of this machine has the address 10.0.0.1";
        let not_there = failing(io::ErrorKind::AddrNotAvailable);
        check(vec![not_there], gone, Some(Cause::WrongInterface));
    }

    #[test]
    fn blocked_udp_is_told_from_no_internet() {
        let check = |error: Option<io::ErrorKind>, is_configured, expected| {
            let outcome = udp_by_tcp(error.map(Into::into), is_configured);
            assert_eq!(cause(&outcome), expected, "{error:?} {is_configured}");
        };
        let blocked = Some(Cause::UdpBlocked);
        for is_configured in [false, true] {
            check(None, is_configured, blocked);
            let refused = io::ErrorKind::ConnectionRefused;
            check(Some(refused), is_configured, blocked);
        }
        let late = Some(io::ErrorKind::TimedOut);
        check(late, false, Some(Cause::NoInternet));
        check(late, true, None);
    }

    #[test]
    fn a_relay_that_works_changes_the_advice_for_blocked_udp() {
        let check = |udp, has_relay| cause(&udp_beside_relay(udp, has_relay));
        let blocked = || udp_by_tcp(None, false);
        assert_eq!(check(blocked(), true), Some(Cause::RelayOnly));
        assert_eq!(check(blocked(), false), Some(Cause::UdpBlocked));
        assert_eq!(check(Outcome::ok(Finding::UdpWorksWithoutDht), true), None);
    }

    #[test]
    fn what_a_configured_dht_says_is_not_taken_for_the_internet() {
        let check = |dht, is_configured, expected: Option<(CheckResult, &str)>| {
            let outcome = udp_by_dht(dht, is_configured);
            let found = outcome.map(|outcome| (outcome.result, outcome.finding.to_string()));
            let expected = expected.map(|(result, detail)| (result, detail.to_owned()));
            assert_eq!(found, expected, "{dht:?} {is_configured}");
        };
        let ok = CheckResult::Ok;
        let fails = CheckResult::Fails;
        let internet = "packets go to the internet and come back";
        check(ok, false, Some((CheckResult::Ok, internet)));
        let private = "packets go to the configured DHT nodes and come back";
        check(ok, true, Some((CheckResult::Ok, private)));
        check(fails, false, None);
        check(fails, true, None);
        let nothing = "nothing on the internet is asked";
        let skipped = CheckResult::Skipped;
        for is_configured in [false, true] {
            check(skipped, is_configured, Some((skipped, nothing)));
        }
    }

    #[test]
    fn one_wrong_peer_does_not_make_our_clock_wrong() {
        const MIN: i64 = 60_000;
        let check = |ahead_of_us_ms: &[i64], is_synchronised, expected: (CheckResult, &str)| {
            let outcome = clock(&ClockView::of(ahead_of_us_ms.to_vec(), is_synchronised));
            let result = outcome.result;
            let detail = outcome.finding.to_string();
            assert_eq!((result, detail.as_str()), expected);
        };
        use CheckResult::{Fails, Ok, Skipped, Warn};
        let theirs = "the clock of 1 of 2 members is 58 min off, probably not this one";
        check(&[-58 * MIN, 0], None, (Ok, theirs));
        check(&[58 * MIN, 0], None, (Ok, theirs));
        check(&[120, 300, 0], None, (Ok, "agrees with 3 members"));
        let ahead = "58 min ahead of 2 of 3 members";
        check(&[-58 * MIN, -58 * MIN, 90 * MIN], None, (Fails, ahead));
        check(
            &[30_000, 30_000],
            None,
            (Warn, "30 s behind 2 of 2 members"),
        );
        let unclear = "11 min ahead of 1 of 1 members; one of both is wrong";
        check(&[-11 * MIN], None, (Warn, unclear));
        check(&[], None, (Skipped, "no member has told its time yet"));
        check(&[], Some(true), (Ok, "the system follows a time server"));
        let unknown = "no member has told its time yet, and the system follows no time server";
        check(&[], Some(false), (Warn, unknown));
    }

    #[test]
    fn what_a_wrong_clock_does_is_named() {
        let of = |clocks: &[i64]| cause(&clock(&ClockView::of(clocks.to_vec(), None)));
        assert_eq!(of(&[-3_600_000; 2]), Some(Cause::ClockAhead));
        assert_eq!(of(&[3_600_000; 2]), Some(Cause::ClockBehind));
        assert_eq!(of(&[60_000; 2]), Some(Cause::ClockOff));
        assert_eq!(of(&[3_600_000]), Some(Cause::ClocksDiffer));
        assert_eq!(of(&[3_600_000, 0]), Some(Cause::ClockOfMember));
        assert_eq!(of(&[0]), None);
    }
}
