//! The mailbox of a private topic: sealed parcels that its devices keep at Nostr relays.
//!
//! Owns the addresses under which devices write, the bytes of a parcel, and the URLs of relays. Must never put
//! a name, an identity, a device key or a group id where a relay can read it.

mod address;
mod parcel;
mod relay_url;
mod small_copy;

pub use address::{Address, Tweak};
pub use parcel::{
    Contents, Envelope, HEAD, PARCEL_KIND, ParcelKey, ParcelLabel, Slot, fingerprint, packed_len,
};
pub use relay_url::{PROPOSAL_KEY, RelayUrl, RelayUrlError, read_proposal};
pub use small_copy::SmallCopy;

pub use crate::event::SMALL_COPY_KIND;
