//! Who has heard of a removal, and what that makes of a line of the checklist.
//!
//! Must never tick a line by this device's log alone: it may be older than every other member's. Must never tick one
//! while an invite is open that a thief may have read.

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

/// Makes each topic find out who has heard of the removed devices.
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

/// Whether the topic needs a line. It needs none for a device that never knew it, or if it cannot have
/// another member.
pub(super) fn has_line(record: &Record, topic: &PrivateTopic, me: DeviceId) -> bool {
    let mut statements = topic.roster.log.iter().flat_map(Log::statements);
    // The founding device has no older log than the others, and a limited device cannot invite.
    let is_alone = topic.own.is_founded_by(|key| key.made_by == me)
        && topic.own.keys.len() == 1
        && !statements.any(|one| matches!(one.act(), Act::Invite { .. }));
    let matters = |(device, removal): (&DeviceId, &Removal)| {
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

/// Whether the device had no key that invites to a topic which another device founded.
fn is_powerless(record: &Record, device: DeviceId, removal: &Removal) -> bool {
    record.is_limited(device) && !removal.loss.is_some_and(|loss| loss.had_owner_keys)
}

/// Adds who has heard to a line with no step left. The line stays open while nobody has, or an earlier invite is.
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
    if line.cure != Cure::ShutOut || !Safeguard::TickOnEvidence.is_on() {
        return;
    }
    let witnessed = &roster.witnessed;
    let others = &roster.others(me) - &newcomers;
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
    // The member key may have been removed weeks after the device.
    let written = witnessed.statements.iter();
    let written = written.filter_map(|id| roster.written_at.get(id).copied());
    let is_old = is_long_ago(written.fold(removed_at, UnixMs::max), roster.at);
    if heard.is_empty() {
        (line.cure, line.is_quiet) = (Cure::KeepRunning, is_old);
    }
    // A revocation puts out each newcomer whom it does not know, so it waits for the log of another member.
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

/// Whether kukuri has stopped waiting for members to hear of what happened `at` that time.
pub(super) fn is_long_ago(at: UnixMs, now: UnixMs) -> bool {
    at.0.saturating_add(UNHEARD_MS) <= now.0
}

/// The people who removed `me` since that time. A device that is out cannot compare logs, but their own
/// statement shows that they know.
fn removers(roster: &Roster, me: AuthorId, since: UnixMs) -> impl Iterator<Item = AuthorId> {
    let log = members::log(roster).log.into_iter();
    let removals = log.filter(move |entry| {
        matches!(&entry.what, LogWhat::Removed { member: Some(member) } if member.pubkey == me)
            && !entry.is_void
            && entry.at.secs() >= since.secs()
    });
    removals.filter_map(|entry| Some(entry.by?.pubkey))
}
