//! Decides which topics are on the checklist, and ticks the line of a wiped device by who has *heard* of the removal.
//!
//! A member has heard once their device has compared its membership log with this one after the removal. Such a member
//! is a *witness*. A topic's line on the checklist must never be marked as done by this device's log alone, which after
//! a restore may be older than every other member's. A stolen device needs more, which `theft` asks for.

use std::collections::BTreeSet;

use kukuri_domain::{
    AuthorId, DeviceId, UnixMs,
    roster::{Act, Log},
};
use kukuri_protocol::{
    membership::{Command, UNHEARD_MS},
    safeguard::Safeguard,
};

use crate::{
    Failure,
    engine::Roster,
    use_cases::devices::{
        PrivateTopic,
        known_devices::{Record, Removal},
        lost_keys::is_from_before,
        try_command,
    },
    views::{AuthorView, ChecklistLine, Cure},
};

/// Makes each topic on the checklist ask its members until they have heard of the removed devices.
pub(super) async fn await_witnesses(
    record: &Record,
    topics: &[PrivateTopic],
    me: DeviceId,
) -> Result<(), Failure> {
    let removed: BTreeSet<DeviceId> = record.removed.keys().copied().collect();
    for topic in topics {
        if !removed.is_subset(&topic.roster.witnessed.devices) && has_line(record, topic, me) {
            try_command(topic, Command::AwaitWitnesses(removed.clone())).await?;
        }
    }
    Ok(())
}

/// Whether the topic needs a line on the checklist.
///
/// It needs none if no removed device can have known it, or if it cannot have another member.
pub(super) fn has_line(record: &Record, topic: &PrivateTopic, me: DeviceId) -> bool {
    let mut statements = topic.roster.log.iter().flat_map(Log::statements);
    // If this device founded the topic, it cannot lack an older part of the membership log. If that log has no invite,
    // there is no other member, unless the lost device was able to invite one.
    let is_alone = topic.own.is_founded_by(|key| key.made_by == me)
        && !topic.own.has_shared_secret
        && topic.own.keys.len() == 1
        && !statements.any(|one| matches!(one.act(), Act::Invite { .. }));
    let matters = |(device, removal): (&DeviceId, &Removal)| {
        // The removed device cannot know a topic that the user founded after the removal, unless it was added there.
        let is_newer = topic
            .own
            .is_founded_by(|key| !is_from_before(record, key, *device, removal));
        let may_know = !is_newer || topic.own.added(*device).is_some();
        let is_settled =
            is_alone && is_powerless(record, *device, removal) && !topic.own.has_place(*device);
        may_know && !is_settled
    };
    !topic.is_of_devices() && !topic.own.keys.is_empty() && record.removed.iter().any(matters)
}

/// Whether the device was unable to invite anybody to a topic that another device founded.
///
/// That is so for a limited device, which is not sent the member keys of other devices, unless it had an owner key.
fn is_powerless(record: &Record, device: DeviceId, removal: &Removal) -> bool {
    record.is_limited(device) && !removal.loss.is_some_and(|loss| loss.had_owner_keys)
}

/// Adds who has heard of the removal to a line without a step. The cure becomes `KeepRunning` while nobody has.
pub(super) fn add_evidence(
    line: &mut ChecklistLine,
    record: &Record,
    roster: &Roster,
    me: AuthorId,
) {
    // Only a simulation switches this safeguard off.
    if !Safeguard::TickOnEvidence.is_on() {
        return;
    }
    let others = roster.others(me);
    let mut heard = BTreeSet::new();
    if is_asking_about_all(record, roster) {
        heard = &roster.witnessed.people & &others;
    }
    let is_old = has_waited_long(record, roster);
    if heard.is_empty() {
        line.cure = Cure::KeepRunning;
        line.is_quiet = is_old;
    }
    if !is_old {
        let unheard = others.difference(&heard).copied();
        line.unheard = unheard.map(AuthorView::from).collect();
    }
    line.heard = heard.into_iter().map(AuthorView::from).collect();
}

/// Whether the topic is asking about every removed device. Otherwise its witnesses do not count.
pub(super) fn is_asking_about_all(record: &Record, roster: &Roster) -> bool {
    let mut removed = record.removed.keys();
    removed.all(|id| roster.witnessed.devices.contains(id))
}

/// Whether the topic has waited for its witnesses for 30 days.
///
/// The time counts from the latest statement, because the member key may have been removed weeks after the device.
pub(super) fn has_waited_long(record: &Record, roster: &Roster) -> bool {
    let written = roster.witnessed.statements.iter();
    let written = written.filter_map(|id| roster.written_at.get(id).copied());
    let removed_at = last_removal(record.removed.values());
    is_long_ago(written.fold(removed_at, UnixMs::max), roster.at)
}

/// The time of the latest of these removals.
pub(super) fn last_removal<'a>(removals: impl Iterator<Item = &'a Removal>) -> UnixMs {
    removals.map(|removal| removal.at).max().unwrap_or_default()
}

/// Whether the time `at` is so long ago that the node no longer waits for members to hear of what happened then.
pub(super) fn is_long_ago(at: UnixMs, now: UnixMs) -> bool {
    at.0.saturating_add(UNHEARD_MS) <= now.0
}
