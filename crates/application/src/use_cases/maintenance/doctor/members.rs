//! The checks of `doctor` for the joined topics: whether this device belongs to them, and whether members are
//! connected.

use kukuri_domain::{TopicName, TopicRef};

use super::{Outcome, judge};
use crate::{
    catalogue::{
        causes::{Cause, Diagnosis},
        findings::Finding,
    },
    use_cases::maintenance::doctor::NodeReports,
    views::TopicView,
};

/// The most topics that the node is asked to explain. The first ones are enough to find a problem.
const ASKED_MAX: usize = 16;

/// Checks whether members are connected. If any topic has a connected member, the node works, and it is no fault that
/// other topics have none.
pub(super) async fn connected(client: &dyn NodeReports, topics: &[TopicView]) -> Outcome {
    let has_members = topics.iter().filter(|topic| topic.neighbours > 0).count();
    let mut found: Option<(TopicName, Diagnosis)> = None;
    for topic in topics.iter().take(ASKED_MAX) {
        // A topic that was left meanwhile has nothing to say.
        let Ok(explained) = client.explain(TopicRef::from(&topic.name)).await else {
            continue;
        };
        let Some(diagnosis) = explained.conclusion.diagnosis else {
            continue;
        };
        if explained.peers.is_empty() && has_members > 0 {
            continue;
        }
        // Of all topics' causes, report the one that comes first in `Cause`.
        let is_first = found
            .as_ref()
            .is_none_or(|(_, first)| diagnosis.cause < first.cause);
        if is_first {
            found = Some((topic.name.clone(), diagnosis));
        }
    }
    match found {
        Some((topic, diagnosis)) => {
            let cause = diagnosis.cause;
            Outcome::warn(Finding::TopicTrouble { cause, topic }).with_cause(diagnosis)
        }
        None if has_members > 0 => Outcome::ok(Finding::MembersHere {
            topics: has_members,
            of: topics.len(),
        }),
        None => Outcome::skipped(Finding::StillLooking),
    }
}

/// Whether this device belongs to the private ones of these topics; `None` if there are none.
pub(super) fn standing(topics: &[TopicView]) -> Option<Outcome> {
    let private = topics
        .iter()
        .filter_map(|topic| Some((&topic.name, topic.standing?, topic.epoch)));
    judge::private_topics(private)
}

/// Refines the outcome of [`standing`] with what only the node knows: whether steps remain to shut out a lost device,
/// and whether a peer has answered this device's request to enter a topic.
pub(super) async fn private(client: &dyn NodeReports, outcome: Outcome) -> Outcome {
    // A node that does not answer is the finding of another check.
    if let Ok(devices) = client.own_devices().await {
        if devices.checklist.warns() {
            return Outcome::warn(Finding::ChecklistOpen).with_cause(Cause::LostDevice);
        }
        if !devices.checklist.still_in.is_empty() {
            return Outcome::warn(Finding::DeviceStillIn).with_cause(Cause::LostDevice);
        }
    }
    // A topic that was left meanwhile has nothing to add.
    if let Finding::NotInTopic { topic, .. } = &outcome.finding
        && let Ok(explained) = client.explain(TopicRef::from(topic)).await
        && explained.conclusion.diagnosis == Some(Cause::NoLogYet.into())
    {
        return outcome.with_cause(Cause::NoLogYet);
    }
    outcome
}
