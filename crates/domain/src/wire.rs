//! The bytes that peers exchange.
//!
//! Owns the versioned frames of gossip and of the stream protocols, and their limits. Must never
//! trust a length, a count or a version that a peer sent, and never panics on any input. Bodies are
//! postcard; every frame carries its version in clear before the body.

mod files;
mod gossip;
mod group;
mod meet;
mod pair;
mod presence;
mod sealed;
mod sync;

use crate::codec::{decode_body, decode_versioned, encode_body};

pub use crate::{codec::FrameError, event::WireEvent};
pub use files::{
    FILES_ALPN, FILES_VERSION, FileFrame, FileRefusal, FileState, Holding, PieceBytes,
};
pub use gossip::{GOSSIP_MAGIC, GOSSIP_VERSION, GossipFrame};
pub use group::{GROUP_ALPN, GROUP_VERSION, GroupFrame, GroupRefusal, GroupRequest};
pub use meet::{MEET_ALPN, MEET_VERSION, MeetFrame, decode_mdns_tags, encode_mdns_tags};
pub use pair::{PAIR_ALPN, PAIR_VERSION, PairFrame, PairingReply};
pub use presence::{PresenceBody, PresenceFrame, ReadMark};
pub use sealed::{SEALABLE_BYTES_MAX, SEALED_VERSION, SealNonce, open, seal, seal_encoded};
pub use sync::{
    AGENT_BYTES_MAX, Hello, RefuseReason, SYNC_ALPN, SYNC_VERSION, SetSummary, SyncFrame, Welcome,
    last_cut,
};

pub(crate) use sealed::{padded, unpadded};
