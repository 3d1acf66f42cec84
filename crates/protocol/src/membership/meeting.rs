//! The invites that have a rendezvous point.
//!
//! Must never name an invite without an end: former members could watch its rendezvous point for ever.

use std::cmp::Reverse;

use kukuri_domain::{
    UnixMs,
    roster::{Act, InviteKey},
};

use super::Membership;
use crate::membership::is_open_invite;

/// The most invites of one topic at whose rendezvous points a member lists itself.
const MEETING_INVITES_MAX: usize = 8;

/// An invite with an end.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct EndingInvite {
    /// Its public key, from which the rendezvous point derives.
    pub key: InviteKey,
    /// When it ends, in seconds since the Unix epoch.
    pub until: u64,
}

impl Membership {
    /// The newest open invites with an end, newest first. Empty unless this device is a member.
    pub fn meeting_invites(&self, now: UnixMs) -> Vec<EndingInvite> {
        let Some(log) = self.log.as_ref().filter(|_| self.is_in()) else {
            return Vec::new();
        };
        let invites = self.state.open_invites.iter().filter_map(|id| {
            let statement = log.get(*id)?;
            let Act::Invite { key, until, .. } = *statement.act() else {
                return None;
            };
            let age = Reverse((log.depth(*id), *id));
            (until != 0 && is_open_invite(statement, &self.state, now))
                .then_some((age, EndingInvite { key, until }))
        });
        let mut invites: Vec<_> = invites.collect();
        invites.sort_unstable();
        let newest = invites.into_iter().take(MEETING_INVITES_MAX);
        newest.map(|(_, invite)| invite).collect()
    }
}
