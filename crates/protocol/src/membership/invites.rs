//! Decides which invites still admit somebody.

use std::collections::BTreeSet;

use kukuri_domain::{
    DeviceId, UnixMs,
    roster::{Act, InviteKey, Log, MemberKey, State, Statement},
};

use crate::safeguard::Safeguard;

/// The end that the `Invite` of a kept invite states. It lies in 1970, so no member admits by that statement.
pub const KEPT_END: u64 = 1;

/// The end of an invite whose statement has this `until`; `None` if it never ends.
pub fn end_of(until: u64) -> Option<UnixMs> {
    (until != 0).then(|| UnixMs(until.saturating_mul(1_000)))
}

/// Whether `statement` is an invite that counts, is not revoked, and has not ended by `now`.
pub fn is_open_invite(statement: &Statement, state: &State, now: UnixMs) -> bool {
    let Act::Invite { until, .. } = statement.act() else {
        return false;
    };
    state.open_invites.contains(&statement.id()) && end_of(*until).is_none_or(|end| now < end)
}

/// Lists the keys with which `device` has joined by a kept invite, unless its maker's `Revoke` knows their `Join`.
///
/// Otherwise somebody who came by the same ticket could show a newcomer the log without the `Revoke`, and pose as
/// the topic.
pub(super) fn list_unadmitted(log: &Log, device: DeviceId) -> BTreeSet<MemberKey> {
    let unadmitted = log.statements().filter(|one| {
        matches!(one.act(), Act::Join(join)
            if join.claim.device == device && !is_admitted(log, one, join.claim.invite))
    });
    let unadmitted = unadmitted.filter(|_| Safeguard::CheckAdmissions.is_on());
    unadmitted.map(|join| MemberKey(join.by().0)).collect()
}

/// Whether a `Join` by this invite needs no confirmation, or has it.
fn is_admitted(log: &Log, join: &Statement, invite: InviteKey) -> bool {
    let is_kept = |one: &Statement| {
        matches!(
            one.act(),
            Act::Invite {
                until: KEPT_END,
                ..
            }
        )
    };
    let is_way = |one: &&Statement| matches!(one.act(), Act::Invite { key, .. } if *key == invite);
    let ways = Vec::from_iter(log.statements().filter(is_way));
    if !ways.iter().copied().any(is_kept) {
        return true;
    }
    // Any member can write a further `Invite` of the key, but only that of an admin counts.
    let void = if ways.len() > 1 {
        log.void()
    } else {
        Default::default()
    };
    let is_confirmed = |way: &Statement| {
        log.statements().any(|one| {
            one.by() == way.by()
                && *one.act() == Act::Revoke(Some(way.id()))
                && one.parents().contains(&join.id())
        })
    };
    let mut ways = ways.into_iter().filter(|way| !void.contains(&way.id()));
    ways.any(|way| !is_kept(way) || is_confirmed(way))
}
