//! Shows that no invariant holds for lack of a check: without some safeguard, a generated run breaks it.

use std::iter;

use kukuri_application::protocol::safeguard::Safeguard;

use crate::{on_all_cores, runs::Run};

/// Each invariant, a safeguard that it needs, and the seed that is tried first.
pub const FAULTS: [(u8, Safeguard, u64); 26] = [
    (1, Safeguard::KeepKeysOnLeave, 4),
    (2, Safeguard::RefuseLeftKeys, 131),
    (3, Safeguard::CloseDevicesTopic, 1),
    (4, Safeguard::ReturnDevices, 56),
    (5, Safeguard::TickOnEvidence, 0),
    (6, Safeguard::ReuseJoins, 3),
    (7, Safeguard::ReplaceStolenKeys, 2),
    (8, Safeguard::KeepNamesPrivate, 8),
    (9, Safeguard::GiveFilesToMembersOnly, 104),
    (10, Safeguard::KeepOwnFiles, 2),
    (11, Safeguard::FetchMembersFiles, 0),
    (12, Safeguard::KeepOwnFiles, 1),
    (13, Safeguard::AgeClaims, 0),
    (14, Safeguard::RemoveUnusedFiles, 0),
    (15, Safeguard::CountMissingFiles, 1),
    (16, Safeguard::Call, 9),
    (17, Safeguard::WarnInOtherTopics, 3),
    (18, Safeguard::ReturnAfterAnswer, 34),
    (19, Safeguard::ResendRequests, 10),
    (20, Safeguard::CountLatePosts, 0),
    (21, Safeguard::AgeAgreements, 0),
    (22, Safeguard::WarnInRecreatedTopics, 0),
    (23, Safeguard::AvoidStolenTopics, 50),
    (24, Safeguard::CountOpenInvites, 0),
    (25, Safeguard::KeepLastCopies, 0),
    (26, Safeguard::BackUpBeforeEviction, 3),
];

/// The seeds among which a fault must show, once a change has made its first seed play differently.
const SEEDS: u64 = 500;

#[test]
#[ignore = "needs an optimised build: `cargo xtask release-check life-cycle-faults`"]
fn faults_each_invariant_can_fail() {
    let search = |(invariant, without, first)| {
        let breaks = |seed: &u64| {
            let violation = Run::generate(*seed, Some(without)).violation;
            violation.is_some_and(|one| one.invariant == invariant)
        };
        let found = iter::once(first).chain(0..SEEDS).find(breaks);
        (invariant, without, found)
    };
    let mut unbroken = Vec::new();
    on_all_cores(FAULTS, search, |(invariant, without, found)| match found {
        Some(seed) => println!("without {without:?}, seed {seed} breaks invariant {invariant}"),
        None => unbroken.push(invariant),
    });
    assert!(unbroken.is_empty(), "no run breaks {unbroken:?}");
}
