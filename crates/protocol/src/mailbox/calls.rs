//! The calls in one topic's mailbox (ADR 0135).
//!
//! Nobody reads the address of a device that their log does not name, such as one that was restored from a backup. So
//! after a loss, a device leaves its newest statements at the address of its member key, which the others know. That
//! parcel is its *call*. It must never hold anything but statements, because its writer may not know who was removed.

use std::collections::BTreeMap;

use kukuri_domain::{
    UnixMs,
    mailbox::Address,
    roster::{MemberKey, RequestSecret},
    topic::GroupId,
};

use super::{
    budget::Urgency,
    packing::{Due, Load},
    requests::{REQUEST, Request},
};
use crate::membership::{Members, SideParcel};

/// The calls that this device reads, and the one that it writes.
#[derive(Debug, Default)]
pub(super) struct Calls {
    /// The member keys that may call, by their addresses.
    pub(super) callers: BTreeMap<Address, MemberKey>,
    pub(super) own: Option<OwnCall>,
}

#[derive(Debug)]
pub(super) struct OwnCall {
    pub(super) secret: RequestSecret,
    pub(super) parcel: SideParcel,
    urgency: Urgency,
}

impl Calls {
    /// Builds the calls anew for the present `members`. It reuses the known addresses, because deriving one is slow.
    pub(super) fn renew(&self, group: GroupId, members: &Members) -> Self {
        let known = BTreeMap::from_iter(self.callers.iter().map(|(address, key)| (key, *address)));
        let callers = members.callers.iter().filter_map(|key| {
            let known = known.get(key).copied();
            Some((known.or_else(|| key.mailbox_address(group))?, *key))
        });
        let own = members.call.as_ref().and_then(|(key, parcel)| {
            Some(OwnCall {
                secret: key.for_calls(group)?,
                parcel: parcel.clone(),
                // Until a member has answered, every post waits for the call.
                urgency: if members.is_unanswered {
                    Urgency::Post
                } else {
                    Urgency::Upkeep
                },
            })
        });
        Self {
            callers: callers.collect(),
            own,
        }
    }

    pub(super) fn own_address(&self) -> Option<Address> {
        self.own.as_ref().map(|own| own.secret.key())
    }

    /// The addresses whose calls are read.
    pub(super) fn addresses(&self) -> impl Iterator<Item = Address> {
        self.callers.keys().copied().chain(self.own_address())
    }

    /// Plans this device's call, unless the relay has it among these `requests`.
    pub(super) fn plan(&self, requests: &BTreeMap<Address, Request>, now: UnixMs) -> Option<Due> {
        let own = self.own.as_ref()?;
        let stored = requests.get(&own.secret.key()).map(|it| &it.parcel);
        let is_there = stored.is_some_and(|it| it.holds(&own.parcel) && !it.needs_renewal(now));
        (!is_there).then_some(Due {
            number: REQUEST,
            urgency: own.urgency,
            load: Load::Call,
        })
    }
}
