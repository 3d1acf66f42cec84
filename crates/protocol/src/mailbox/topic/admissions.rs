//! Decides when the membership reviews its invites, and what the mailbox tells it then.
//!
//! A review may admit somebody or revoke all invites. So it must never begin before the relays are read and their
//! statements applied, which is when the mailbox may write.

use kukuri_domain::{Now, UnixMs, limits::PARCEL_LIFE_MS};

use super::{Links, Running, Topic};
use crate::{
    mailbox::{Findings, Job, Role, link::Link, replica::Replica},
    safeguard::Safeguard,
};

impl Topic {
    /// Returns the review if one is due. The caller has checked that no read of any topic is awaited.
    pub(in crate::mailbox) fn next_review(&mut self, links: &Links, now: Now) -> Option<Job> {
        let wanted = self.wanted.as_ref().filter(|it| it.members.is_in)?;
        if !self.is_current() || !self.arrived.is_empty() {
            return None;
        }
        let used = || self.replicas.iter().filter(|(_, it)| it.role == Role::Use);
        // A restored device opens no parcel until a member has answered, so its read says nothing about who has joined.
        let is_read = wanted.may_write() && used().any(|(_, it)| it.read_ended_ms().is_some());
        let is_paused = wanted.pause.is_some() && Safeguard::AdmitAfterReading.is_on();
        let may_admit = !is_paused && used().next().is_some();

        // An invite closes for good, so its time counts only where a relay confirms this device's clock.
        let is_on_time = |(url, it): (_, &Replica)| {
            it.read_ended_ms().is_some() && !links.get(url).is_some_and(Link::clock_differs)
        };
        let has_passed = |time: Option<UnixMs>| time.is_some_and(|time| time <= now.unix);
        let expired = self.invites.open.values().filter(|it| {
            has_passed(it.ends_at) && used().all(is_on_time)
                || has_passed(it.lapses_at) && used().any(is_on_time)
        });
        // A relay that has failed for as long as a parcel lives no longer has the request either.
        let blanked = self.invites.closed.iter().filter(|(address, closed)| {
            used().all(|(_, it)| it.requests.get(address).is_some_and(|it| it.is_blank))
                || closed.at.0.saturating_add(PARCEL_LIFE_MS) <= now.unix.0
        });
        let mut findings = Findings {
            requests: Vec::new(),
            may_admit,
            is_read,
            expired: expired.filter(|_| may_admit).map(|it| it.key).collect(),
            blanked: blanked.map(|(_, it)| it.key).collect(),
        };
        let invites = &wanted.members.invites;
        let is_due = may_admit && invites.is_knocked
            || is_read && invites.has_postponed_removal
            || !findings.expired.is_empty()
            || !findings.blanked.is_empty();
        if may_admit {
            findings.requests.append(&mut self.unreviewed);
            for (address, request) in self.replicas.values_mut().flat_map(|it| &mut it.requests) {
                if self.invites.open.contains_key(address) {
                    findings.requests.append(&mut request.unseen);
                }
            }
        }
        if !is_due && findings.requests.is_empty() {
            return None;
        }
        self.job = Some(Running::Review(findings.requests.clone()));
        self.version += 1;
        Some(Job::Review(findings))
    }
}
