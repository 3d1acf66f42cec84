//! The mailbox of a private topic: sealed parcels that its devices keep at Nostr relays.
//!
//! Owns the addresses under which devices write, the bytes of a parcel, the URLs of relays, and the forms in which
//! files wait at file servers. Must never put a name, an identity, a device key or a group id where a server can
//! read it.

mod file_server;
mod parcel;
mod part;
mod pointer;
mod small_copy;

pub use file_server::{
    FileServerUrl, FileServerUrlError, ServerId, TokenVerb, digest_ids, files_receipt,
};
pub use parcel::{
    Contents, Envelope, HEAD, PARCEL_KIND, ParcelKey, ParcelLabel, Slot, fingerprint, packed_len,
};
pub use part::{Part, PartKey};
pub use pointer::{Pointer, SealedFile};
pub use small_copy::{SmallCopy, find_post_of, is_small_copy};

// An invite has an address and relays too, so those two lie below `roster`.
pub use crate::{
    event::SMALL_COPY_KIND,
    mailbox_address::{Address, Tweak},
    relay_url::{PROPOSAL_KEY, RelayUrl, RelayUrlError, read_proposal},
};
