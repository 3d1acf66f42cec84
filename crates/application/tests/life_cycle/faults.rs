//! Shows that no invariant holds for lack of a check: without some safeguard, a generated run breaks it.

use kukuri_application::protocol::safeguard::Safeguard;

use crate::runs::Run;

/// Each invariant, and a safeguard that it needs.
pub const FAULTS: [(u8, Safeguard); 26] = [
    (1, Safeguard::KeepKeysOnLeave),
    (2, Safeguard::RefuseLeftKeys),
    (3, Safeguard::CloseDevicesTopic),
    (4, Safeguard::ReturnDevices),
    (5, Safeguard::TickOnEvidence),
    (6, Safeguard::ReuseJoins),
    (7, Safeguard::ReplaceStolenKeys),
    (8, Safeguard::KeepNamesPrivate),
    (9, Safeguard::GiveFilesToMembersOnly),
    (10, Safeguard::KeepOwnFiles),
    (11, Safeguard::FetchMembersFiles),
    (12, Safeguard::KeepOwnFiles),
    (13, Safeguard::AgeClaims),
    (14, Safeguard::RemoveUnusedFiles),
    (15, Safeguard::CountMissingFiles),
    (16, Safeguard::Call),
    (17, Safeguard::WarnInOtherTopics),
    (18, Safeguard::ReturnAfterAnswer),
    (19, Safeguard::ResendRequests),
    (20, Safeguard::CountLatePosts),
    (21, Safeguard::AgeAgreements),
    (22, Safeguard::WarnInReplacedTopics),
    (23, Safeguard::AvoidStolenTopics),
    (24, Safeguard::CountOpenInvites),
    (25, Safeguard::KeepLastCopies),
    (26, Safeguard::BackUpBeforeEviction),
];

/// The seeds among which each fault must show.
const SEEDS: u64 = 500;

#[test]
#[ignore = "needs an optimised build: `cargo xtask release-check life-cycle-faults`"]
fn each_invariant_can_fail() {
    let mut unbroken = Vec::new();
    for (invariant, without) in FAULTS {
        let breaks = |seed: &u64| {
            let violation = Run::generate(*seed, Some(without)).violation;
            violation.is_some_and(|one| one.invariant == invariant)
        };
        match (0..SEEDS).find(breaks) {
            Some(seed) => println!("without {without:?}, seed {seed} breaks invariant {invariant}"),
            None => unbroken.push(invariant),
        }
    }
    assert!(unbroken.is_empty(), "no run breaks {unbroken:?}");
}
