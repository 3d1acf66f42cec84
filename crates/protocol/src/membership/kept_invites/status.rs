//! What the user and the mailbox see of the kept invites. Nothing here changes them.

use kukuri_domain::{
    AuthorId, EventId, UnixMs,
    limits::PARCEL_LIFE_MS,
    roster::{InviteKey, InviteSecret},
};

use super::{Closed, Record};
use crate::membership::{Membership, end_of, entering::AwaitedInvite};

/// A kept invite, for the list of invites.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct KeptInvite {
    /// Its key, which is also its id.
    pub key: InviteKey,
    /// When it was made.
    pub made_at: UnixMs,
    /// When it ends; `None` if it never does.
    pub expires_at: Option<UnixMs>,
    /// Whether it may still admit somebody. After its end it does so for a request from before.
    pub is_open: bool,
}

/// What has become of a topic's invites, as far as the user has to know.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct InviteNews {
    /// The people whom this device has admitted by a kept invite, while no member has confirmed that. Each comes
    /// with the last statement of the admission.
    pub admitted: Vec<(AuthorId, EventId)>,
    /// When this device last admitted somebody by a kept invite.
    pub admitted_at: Option<UnixMs>,
    /// The kept invites that a removal, a theft or a restore has ended, each with the time until which that is worth
    /// telling.
    pub outdated: Vec<(InviteKey, UnixMs)>,
    /// The people whom a revocation has shut out, likewise.
    pub shut_out: Vec<(AuthorId, UnixMs)>,
    /// The inviter, while this device waits to be let in and is no member.
    pub awaited_inviter: Option<AuthorId>,
    /// The key of the invite by which it waits.
    pub awaited_key: Option<InviteKey>,
    /// When that invite ends.
    pub awaited_until: Option<UnixMs>,
    /// Whether the invite by which it waits is a kept one.
    pub is_awaited_kept: bool,
}

/// The invites that concern the mailbox.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct MailboxInvites {
    /// The open kept invites, whose requests it reads.
    pub open: Vec<OpenInvite>,
    /// The closed ones, whose requests it blanks, each with the time at which it was closed.
    pub closed: Vec<(InviteSecret, UnixMs)>,
    /// Whether an `Enter` waits for a review.
    pub is_knocked: bool,
    /// Whether a removal waits for a relay to be read.
    pub has_postponed_removal: bool,
    /// When this device last admitted somebody by a kept invite.
    pub admitted_at: Option<UnixMs>,
    /// The kept invite by which this device waits to be let in.
    pub awaited: Option<AwaitedInvite>,
}

/// An open kept invite.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct OpenInvite {
    /// Its key.
    pub key: InviteKey,
    /// It closes when all relays have been read after this time.
    pub ends_at: Option<UnixMs>,
    /// It closes when any relay has been read after this time.
    pub lapses_at: Option<UnixMs>,
}

impl Membership {
    /// The kept invites of this device, the oldest first.
    pub fn kept_invites(&self, now: UnixMs) -> Vec<KeptInvite> {
        let show = |it: &Record| KeptInvite {
            key: it.key,
            made_at: it.made_at,
            expires_at: end_of(it.until),
            is_open: self.kept.list_open().any(|open| open.key == it.key)
                && it.lapses_at().is_none_or(|end| now < end),
        };
        self.kept.records.iter().map(show).collect()
    }

    /// What has become of the invites.
    pub fn invite_news(&self) -> InviteNews {
        let a_while_after = |at: UnixMs| UnixMs(at.0.saturating_add(PARCEL_LIFE_MS));
        let shut_out = self.kept.shut_out.iter();
        let mut news = InviteNews {
            shut_out: Vec::from_iter(shut_out.map(|(person, at)| (*person, a_while_after(*at)))),
            admitted_at: self.last_admission_at(),
            awaited_inviter: self.entering.inviter().filter(|_| !self.is_in()),
            awaited_key: self.entering.invite_key(),
            awaited_until: self.entering.invite_end(),
            is_awaited_kept: self.entering.maker().is_some(),
            ..InviteNews::default()
        };
        for record in &self.kept.records {
            match record.closed {
                Some((Closed::Used { person, revoke }, _)) if self.outbox.is_unheard(revoke) => {
                    news.admitted.push((person, revoke));
                }
                _ if self.kept.is_outdated(record) => {
                    let at = record.closed.map_or(record.made_at, |(_, at)| at);
                    let until = record.lapses_at().unwrap_or(a_while_after(at));
                    news.outdated.push((record.key, until));
                }
                _ => {}
            }
        }
        news
    }

    fn last_admission_at(&self) -> Option<UnixMs> {
        let closed = self.kept.records.iter().filter_map(|it| it.closed);
        let used = closed.filter(|(why, _)| matches!(why, Closed::Used { .. }));
        used.map(|(_, at)| at).max()
    }

    pub(in crate::membership) fn mailbox_invites(&self) -> MailboxInvites {
        let kept = &self.kept;
        let open = kept.list_open().map(|it| OpenInvite {
            key: it.key,
            ends_at: it.ends_at(),
            lapses_at: it.lapses_at(),
        });
        let closed = kept.records.iter();
        let closed =
            closed.filter_map(|it| Some((kept.secrets.get(&it.key)?.clone(), it.closed?.1)));
        MailboxInvites {
            open: open.collect(),
            closed: closed.collect(),
            is_knocked: !kept.knocks.is_empty(),
            has_postponed_removal: self.postponed.is_due(),
            admitted_at: self.last_admission_at(),
            awaited: self.entering.awaited(),
        }
    }
}
