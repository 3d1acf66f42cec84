//! Decides whether a topic on the checklist for a lost device is done, by who else has *heard* of the removal.
//!
//! A member has heard once their device has compared its membership log with this one after the removal. Such a member
//! is a *witness*. A topic's line on the checklist must never be marked as done by this device's log alone, which after
//! a restore may be older than every other member's. Nor may it be done while an invite that a thief may have read can
//! still be used.

use std::collections::BTreeSet;

use kukuri_domain::{
    AuthorId, DeviceId, EventId, UnixMs,
    roster::{Act, Log},
};
use kukuri_protocol::{
    membership::{Command, UNHEARD_MS},
    safeguard::Safeguard,
};

use super::exposed_invites::ExposedInvites;
use crate::{
    Failure,
    engine::{Roster, members},
    use_cases::{
        device_record::{Record, Removal},
        devices::{PrivateTopic, lost_keys::is_from_before, try_command},
        recovery::all_clear::code_of,
    },
    views::{AuthorView, ChecklistLine, Cure, LogWhat, OpenInvites, Role},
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

/// Adds to a line the people who joined by an invite that a thief may have read. If no step is left, it also adds who
/// has heard of the removal.
///
/// The cure becomes `KeepRunning` while nobody has heard, or while an invite from before the theft can still be used.
pub(super) fn add_evidence(
    line: &mut ChecklistLine,
    record: &Record,
    topic: &PrivateTopic,
    me: AuthorId,
    dismissed: &BTreeSet<EventId>,
) {
    let roster = &topic.roster;
    let exposed = ExposedInvites::find(record, roster, &topic.own, me, dismissed);
    let newcomers = BTreeSet::from_iter(exposed.newcomers.keys().copied());
    line.newcomers = newcomers.iter().copied().map(AuthorView::from).collect();
    line.all_clear = (!newcomers.is_empty()).then(|| code_of(&exposed.list_joins()));
    let removed_at = last_removal(record.removed.values());
    // Witnesses matter only once no step is left. The safeguard is always on, except in simulations.
    if line.cure != Cure::ShutOut || !Safeguard::TickOnEvidence.is_on() {
        return;
    }
    let witnessed = &roster.witnessed;
    // Somebody who joined by such an invite may be the thief, so they cannot be a witness.
    let others = &roster.others(me) - &newcomers;
    // The topic's witnesses count only if the topic was asking them about every removed device.
    let mut heard: BTreeSet<AuthorId> = BTreeSet::new();
    if record
        .removed
        .keys()
        .all(|id| witnessed.devices.contains(id))
    {
        heard.extend(&witnessed.people);
    }
    if !roster.is_in {
        heard.extend(removers(roster, me, removed_at));
    }
    heard.retain(|person| others.contains(person));
    // Count the waiting time from the latest statement: the member key may have been removed weeks after the device.
    let written = witnessed.statements.iter();
    let written = written.filter_map(|id| roster.written_at.get(id).copied());
    let is_old = is_long_ago(written.fold(removed_at, UnixMs::max), roster.at);
    if heard.is_empty() {
        (line.cure, line.is_quiet) = (Cure::KeepRunning, is_old);
    }
    // Revoking invites shuts out everybody whose `Join` this device has not seen yet. So suggest that only after it has
    // compared logs with another member.
    let has_compared = !heard.is_empty() || others.is_empty() && !roster.is_unanswered;
    if roster.is_in && has_compared && !exposed.invites.is_empty() {
        line.cure = Cure::KeepRunning;
        line.is_quiet = false;
        line.open_invites = Some(open_invites(roster, exposed.invites.len(), me));
    } else if exposed.has_unheard_revocation {
        line.cure = Cure::KeepRunning;
        heard.clear();
    }
    if !is_old {
        let unheard = others.difference(&heard).copied();
        line.unheard = unheard.map(AuthorView::from).collect();
    }
    line.heard = heard.into_iter().map(AuthorView::from).collect();
}

/// Says how many exposed invites can still be used, and who can revoke them.
fn open_invites(roster: &Roster, count: usize, me: AuthorId) -> OpenInvites {
    let members = members::members(roster).members.into_iter();
    let admins = members.filter(|member| member.role != Role::Member);
    let (own, others): (Vec<_>, Vec<_>) = admins.partition(|admin| admin.author.pubkey == me);
    OpenInvites {
        count,
        can_revoke: !own.is_empty() && roster.has_member_key,
        admins: others.into_iter().map(|admin| admin.author).collect(),
    }
}

/// The time of the latest of these removals.
pub(super) fn last_removal<'a>(removals: impl Iterator<Item = &'a Removal>) -> UnixMs {
    removals.map(|removal| removal.at).max().unwrap_or_default()
}

/// Whether the time `at` is so long ago that the node no longer waits for members to hear of what happened then.
pub(super) fn is_long_ago(at: UnixMs, now: UnixMs) -> bool {
    at.0.saturating_add(UNHEARD_MS) <= now.0
}

/// Lists the people who have removed `me` from the topic since that time.
///
/// A device that has lost its access cannot compare logs with them, but their removal of the user shows that they know
/// of the loss.
fn removers(roster: &Roster, me: AuthorId, since: UnixMs) -> impl Iterator<Item = AuthorId> {
    let log = members::log(roster).log.into_iter();
    let removals = log.filter(move |entry| {
        matches!(&entry.what, LogWhat::Removed { member: Some(member) } if member.pubkey == me)
            && !entry.is_void
            && entry.at.secs() >= since.secs()
    });
    removals.filter_map(|entry| Some(entry.by?.pubkey))
}
