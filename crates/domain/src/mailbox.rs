//! The mailbox of a private topic: sealed parcels that its devices keep at Nostr relays.
//!
//! Owns the addresses under which devices write, the bytes of a parcel, and the URLs of relays. Must never put
//! a name, an identity, a device key or a group id where a relay can read it.

mod parcel;
mod small_copy;

pub use parcel::{
    Contents, Envelope, HEAD, PARCEL_KIND, ParcelKey, ParcelLabel, Slot, fingerprint, packed_len,
};
pub use small_copy::SmallCopy;

// An invite has an address and relays too, so those two lie below `roster`.
pub use crate::{
    event::SMALL_COPY_KIND,
    mailbox_address::{Address, Tweak},
    relay_url::{PROPOSAL_KEY, RelayUrl, RelayUrlError, read_proposal},
};
