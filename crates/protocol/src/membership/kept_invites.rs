//! *Kept invites*: invites for one person that stay out of the log until this device admits somebody (ADR 0133).
//!
//! No other member knows a kept invite, so two members who are out of touch cannot both admit by it. The request
//! to join waits in the mailbox, or comes as an `Enter`. Either is admitted only by [`Command::ReviewInvites`],
//! which the mailbox gives after it has read its relays, so that a removal is always known first.
//!
//! A kept invite ends for good when the log gains a removal or a revocation of all invites, because the removed
//! person or a thief may hold it. It is open only while its secret is here. Backups carry the record but not the
//! secret, so a restored device admits nobody.
//!
//! [`Command::ReviewInvites`]: super::Command::ReviewInvites

mod admitting;
mod status;

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
};

use kukuri_domain::{
    AuthorId, EventId, Now, UnixMs,
    limits::OPEN_INVITES_MAX,
    roster::{Act, InviteKey, InviteSecret, Log, Statement},
};
use kukuri_ports::{GroupSecretName, RecordKey, Records, SecretBytes};
use serde::{Deserialize, Serialize};

use super::{Done, Membership, admission::AFTER_END_S, records};
use crate::safeguard::Safeguard;
use admitting::Knock;

pub use admitting::Review;
pub use status::{InviteNews, KeptInvite, MailboxInvites, OpenInvite};

/// The kept invites of this device, the oldest first.
const KEPT: RecordKey<Vec<Record>> = records::make_key("membership/kept-invites");

/// The most records. Closed ones stay in order to refuse an `Enter` with the reason, and the oldest of them go first.
const RECORDS_MAX: usize = 2 * OPEN_INVITES_MAX;

#[derive(Debug, Default)]
pub(super) struct KeptInvites {
    records: Vec<Record>,
    /// The secrets of the open invites, and of the closed ones whose blank parcel is not written yet.
    secrets: BTreeMap<InviteKey, InviteSecret>,
    /// For each invite, the `Enter` that waits for the next review.
    knocks: BTreeMap<InviteKey, Knock>,
    /// The people whom a revocation has shut out, each with the date of their `Join`.
    shut_out: Vec<(AuthorId, UnixMs)>,
    /// Whether the log has been compared with the records since it last changed.
    is_checked: bool,
}

#[derive(Debug, Serialize, Deserialize)]
struct Record {
    key: InviteKey,
    made_at: UnixMs,
    /// When it ends, in seconds since the Unix epoch; 0 means never.
    until: u64,
    /// The [endings](Membership::list_endings) that the log had when the invite was made.
    known: BTreeSet<EventId>,
    /// Why and when it was closed.
    closed: Option<(Closed, UnixMs)>,
}

/// Why a kept invite admits nobody any more.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Closed {
    /// It has admitted this person, and this `Revoke` completes the admission.
    Used { person: AuthorId, revoke: EventId },
    /// Its time is over.
    Expired,
    /// The user knows that it has ended.
    Revoked,
    /// A removal or a theft has ended it, and the user has yet to send a new one.
    Outdated,
}

impl Record {
    /// The time after which no new request counts. It allows for clocks that differ.
    fn ends_at(&self) -> Option<UnixMs> {
        let secs = self.until.saturating_add(AFTER_END_S + 1);
        (self.until != 0).then(|| UnixMs(secs.saturating_mul(1_000)))
    }

    /// The time after which no request counts, however it is dated: as long after the end as the invite has lasted.
    fn lapses_at(&self) -> Option<UnixMs> {
        let lasted_ms = (self.until.saturating_mul(1_000)).saturating_sub(self.made_at.0);
        Some(UnixMs(self.ends_at()?.0.saturating_add(lasted_ms)))
    }
}

impl KeptInvites {
    /// `tickets` are the secrets of all invites that are stored with the topic.
    pub(super) fn stored(stored: &Records, tickets: &BTreeMap<InviteKey, SecretBytes>) -> Self {
        let records: Vec<Record> = records::read(stored, &KEPT).unwrap_or_default();
        let secrets = records
            .iter()
            .filter_map(|it| Some((it.key, InviteSecret::new(*tickets.get(&it.key)?.expose())?)));
        Self {
            secrets: secrets.collect(),
            records,
            ..Self::default()
        }
    }

    /// Records that the log has changed.
    pub(super) fn look_anew(&mut self) {
        self.is_checked = false;
    }

    pub(super) fn contains(&self, key: InviteKey) -> bool {
        self.get(key).is_some()
    }

    fn get(&self, key: InviteKey) -> Option<&Record> {
        self.records.iter().find(|record| record.key == key)
    }

    /// The invites that are not closed, and whose secret is here.
    fn list_open(&self) -> impl Iterator<Item = &Record> {
        let records = self.records.iter();
        records.filter(|it| it.closed.is_none() && self.secrets.contains_key(&it.key))
    }

    /// Whether the user has yet to learn that an invite has ended. After a restore it is open, but has no secret.
    fn is_outdated(&self, record: &Record) -> bool {
        match record.closed {
            Some((why, _)) => why == Closed::Outdated,
            None => !self.secrets.contains_key(&record.key),
        }
    }

    pub(super) fn count_open(&self) -> usize {
        self.list_open().count()
    }

    /// Whether the user can revoke the invite with this id, or dismiss the notice of its end.
    pub(super) fn is_revocable(&self, id: EventId) -> bool {
        let record = self.get(InviteKey(id.0));
        record.is_some_and(|it| matches!(it.closed, None | Some((Closed::Outdated, _))))
    }
}

impl Membership {
    /// Stores a new kept invite.
    pub(super) fn keep_invite(&mut self, secret: &InviteSecret, until: u64, now: Now) {
        let known = self.list_endings();
        let kept = &mut self.kept;
        if kept.records.len() >= RECORDS_MAX {
            let is_over = |it: &Record| !kept.secrets.contains_key(&it.key);
            if let Some(oldest) = kept.records.iter().position(is_over) {
                kept.records.remove(oldest);
            }
        }
        kept.secrets.insert(secret.key(), secret.clone());
        kept.records.push(Record {
            key: secret.key(),
            made_at: now.unix,
            until,
            known,
            closed: None,
        });
        self.ledger.set_record(&KEPT, &self.kept.records);
    }

    /// Closes the kept invites that `is_meant` selects, unless they are closed for a reason that the user knows.
    fn close_kept(&mut self, why: Closed, now: Now, is_meant: impl Fn(&Record) -> bool) {
        let mut has_changed = false;
        for record in self.kept.records.iter_mut().filter(|it| is_meant(it)) {
            let is_acknowledged =
                why == Closed::Revoked && matches!(record.closed, Some((Closed::Outdated, _)));
            if record.closed.is_none() || is_acknowledged {
                record.closed = Some((why, now.unix));
                has_changed = true;
            }
        }
        if has_changed {
            self.ledger.set_record(&KEPT, &self.kept.records);
        }
    }

    /// Closes one kept invite at the user's request, or with `None` all.
    pub(super) fn revoke_kept(&mut self, id: Option<EventId>, now: Now) -> Done {
        self.close_kept(Closed::Revoked, now, |it| {
            id.is_none_or(|id| id.0 == it.key.0)
        });
        Done::Stored
    }

    /// Closes all kept invites, and tells the user to send new ones.
    pub(super) fn end_kept(&mut self, now: Now) -> Done {
        self.close_kept(Closed::Outdated, now, |_| true);
        Done::Stored
    }

    /// Ends the notices about outdated invites, because the user has made a new one.
    pub(super) fn acknowledge_outdated(&mut self, now: Now) {
        let open = BTreeSet::from_iter(self.kept.list_open().map(|it| it.key));
        self.close_kept(Closed::Revoked, now, |it| !open.contains(&it.key));
    }

    fn forget_kept_secret(&mut self, key: InviteKey) {
        if self.kept.secrets.remove(&key).is_some() {
            self.ledger.forget(GroupSecretName::Ticket(key));
        }
    }

    /// Closes the invites that the log has outdated, and refuses the knocks that have waited too long.
    pub(super) fn check_kept(&mut self, now: Now) -> Option<u64> {
        if !mem::replace(&mut self.kept.is_checked, true) {
            self.kept.shut_out = self.list_shut_out();
            if !self.is_in() {
                self.revoke_kept(None, now);
            } else if self.kept.count_open() > 0 && Safeguard::EndKeptInvites.is_on() {
                let endings = self.list_endings();
                self.close_kept(Closed::Outdated, now, |it| !endings.is_subset(&it.known));
            }
        }
        self.expire_knocks(now)
    }

    /// Lists the statements that end the kept invites from before them: the takings, and the revocations of all
    /// invites. The leave of a key that never had a second device is exempt, because no thief can have caused it.
    fn list_endings(&self) -> BTreeSet<EventId> {
        let statements = || self.log.iter().flat_map(Log::statements);
        let with_devices = statements().filter(|one| matches!(one.act(), Act::Device { .. }));
        let with_devices = BTreeSet::from_iter(with_devices.map(Statement::by));
        let endings = statements().filter(|one| match one.act() {
            Act::Revoke(None) => true,
            Act::RemoveDevice(_) if !with_devices.contains(&one.by()) => false,
            _ => self.state.takings.contains(&one.id()),
        });
        endings.map(Statement::id).collect()
    }

    /// Lists the people whose `Join` does not count although nobody has removed them. Only an admin is told.
    fn list_shut_out(&self) -> Vec<(AuthorId, UnixMs)> {
        let log = self.log.iter().filter(|_| self.admin().is_some());
        let joins = log.flat_map(Log::statements).filter_map(|one| {
            let Act::Join(join) = one.act() else {
                return None;
            };
            let person = Some(join.claim.person).filter(|it| !self.state.authors.contains(it))?;
            Some((person, self.events.get(&one.id())?.order().at()))
        });
        Vec::from_iter(BTreeMap::from_iter(joins))
    }
}
