//! Decides which invites still admit somebody.

use kukuri_domain::{
    UnixMs,
    roster::{Act, State, Statement},
};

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
