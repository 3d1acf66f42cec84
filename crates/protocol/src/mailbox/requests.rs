//! The requests to join by a kept invite, at one relay (ADR 0133).
//!
//! A *request* is parcel 1 at the invite's address, where every holder of the ticket can write. A newcomer writes
//! her `Join` there, and the invite's maker blanks it when the invite closes. A newcomer must never overwrite a
//! blank parcel, nor the request of somebody else.

use std::collections::BTreeMap;

use kukuri_domain::{
    SignedEvent, UnixMs,
    mailbox::Address,
    roster::{InviteKey, RequestSecret},
    topic::GroupId,
};

use super::{
    UnsealedParcel,
    budget::Urgency,
    packing::{Due, Load, OwnParcel},
    replica::Head,
};
use crate::membership::{MailboxInvites, OpenInvite};

/// The number of a request or a call among the parcels of its address.
pub(super) const REQUEST: u8 = 1;

/// The invites of one topic, by their addresses.
#[derive(Debug, Default)]
pub(super) struct Invites {
    pub(super) open: BTreeMap<Address, OpenInvite>,
    pub(super) closed: BTreeMap<Address, Closed>,
    pub(super) awaited: Option<Awaited>,
}

/// A closed invite of this device, whose request is blanked.
#[derive(Debug)]
pub(super) struct Closed {
    pub(super) key: InviteKey,
    pub(super) at: UnixMs,
    secret: RequestSecret,
}

/// The invite by which this device waits.
#[derive(Debug)]
pub(super) struct Awaited {
    pub(super) secret: RequestSecret,
    /// The address of the device that admits.
    pub(super) maker: Address,
    /// The `Join`, and the user's profile.
    events: Vec<SignedEvent>,
    /// Whether the `Join` is dated after the invite's end.
    is_late: bool,
}

/// A request or a call as a relay gave it.
#[derive(Debug)]
pub(super) struct Request {
    pub(super) parcel: OwnParcel,
    pub(super) is_blank: bool,
    /// Its events, until they have been given to the membership.
    pub(super) unseen: Vec<SignedEvent>,
}

/// How far this device's request has come.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum RequestState {
    /// A relay has the request, this device's head, and that of the invite's maker.
    Deposited,
    /// The invite is closed, has expired, or has somebody else's request. Any holder of the ticket can cause that.
    Refused,
}

impl Invites {
    /// `profile` is the user's, for a request.
    pub(super) fn new(group: GroupId, all: &MailboxInvites, profile: Option<SignedEvent>) -> Self {
        let open = all.open.iter();
        let open = open.filter_map(|it| Some((it.key.mailbox_address(group)?, *it)));
        let closed = all.closed.iter().filter_map(|(invite, at)| {
            let secret = invite.for_requests(group)?;
            let key = invite.key();
            Some((
                secret.key(),
                Closed {
                    key,
                    at: *at,
                    secret,
                },
            ))
        });
        let awaited = all.awaited.as_ref().and_then(|it| {
            Some(Awaited {
                secret: it.secret.for_requests(group)?,
                maker: group.mailbox_address(it.maker)?,
                events: [it.join.clone()].into_iter().chain(profile).collect(),
                is_late: it.is_late,
            })
        });
        Self {
            open: open.collect(),
            closed: closed.collect(),
            awaited,
        }
    }

    /// The addresses whose requests are read.
    pub(super) fn addresses(&self) -> impl Iterator<Item = Address> {
        let awaited = self.awaited.iter().map(|it| it.secret.key());
        let kept = self.open.keys().chain(self.closed.keys());
        kept.copied().chain(awaited)
    }

    /// Turns an empty parcel into the request at `invite`. It is sealed for the maker, and for the `own` address, so
    /// that this device can tell its request from that of another holder of the ticket.
    pub(super) fn fill(
        &self,
        mut parcel: UnsealedParcel,
        invite: Address,
        own: Address,
    ) -> Option<UnsealedParcel> {
        if let Some(closed) = self.closed.get(&invite) {
            parcel.writer = Some(closed.secret.clone());
        } else {
            let awaited = self.awaited.as_ref()?;
            parcel.writer = Some(awaited.secret.clone());
            parcel.contents.events.clone_from(&awaited.events);
            parcel.readers = vec![awaited.maker, own];
        }
        Some(parcel)
    }

    /// Returns a closed invite whose request this relay has yet to lose.
    pub(super) fn find_unblanked(&self, requests: &BTreeMap<Address, Request>) -> Option<Address> {
        let mut closed = self.closed.keys().copied();
        closed.find(|address| !requests.get(address).is_some_and(|it| it.is_blank))
    }
}

impl Awaited {
    /// Whether the relay's request shows that this device's would be in vain.
    pub(super) fn is_refused(&self, request: Option<&Request>) -> bool {
        self.is_late || request.is_some_and(|it| it.parcel.summary.is_none())
    }

    /// Whether `request` is this device's, as it would write it now.
    pub(super) fn is_deposited(&self, request: Option<&Request>, now: UnixMs) -> bool {
        let ids = self.events.iter().map(SignedEvent::id);
        request.is_some_and(|it| !it.parcel.needs_renewal(now) && ids.eq(it.parcel.events()))
    }

    /// Plans this device's request. If its log says that it `is_in`, it asks only once the maker's `head` is sealed
    /// for others. Otherwise a member would use up somebody else's invite.
    pub(super) fn plan(
        &self,
        request: Option<&Request>,
        is_in: bool,
        head: Option<&Head>,
        now: UnixMs,
    ) -> Option<Due> {
        let is_needed = !is_in || head.is_some_and(|head| !head.opens_here);
        (is_needed && !self.is_refused(request) && !self.is_deposited(request, now)).then(|| Due {
            number: REQUEST,
            urgency: Urgency::Post,
            load: Load::Request(self.secret.key()),
        })
    }
}
