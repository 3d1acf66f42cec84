//! Frames of `/kukuri/pair/1`, by which another device becomes the same person.
//!
//! The guest says `Hello` with its proof, or `HelloAgain` if it already has the account. The host answers `Welcome`,
//! `Refuse` or `Decline`. Each frame is preceded on the stream by its length (u32, big-endian). Layout: version byte,
//! postcard body.

use serde::{Deserialize, Serialize};
use zeroize::{Zeroize, Zeroizing};

use super::{FrameError, WireEvent, decode_versioned, encode_body};
use crate::{
    event::DeviceId,
    limits::PAIR_FRAME_BYTES_MAX,
    peer::{PeerAddress, PeerId},
};

/// Protocol name in the TLS handshake (ALPN).
pub const PAIR_ALPN: &[u8] = b"/kukuri/pair/1";

/// Version of the frames.
pub const PAIR_VERSION: u8 = 1;

/// A frame on a pairing stream.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum PairFrame {
    /// The guest has the ticket.
    Hello {
        /// [`crate::roster::PairingTicket::proof`].
        proof: [u8; 32],
        /// The key of the device.
        device: DeviceId,
    },
    /// The guest is this person from now on.
    Welcome(PairingReply),
    /// The proof is wrong, the frame is unknown, or the device that said `Hello` cannot be added.
    Refuse,
    /// The guest has the ticket and the account key. Version 0.5.0 refuses this frame, and then gets a `Hello`.
    HelloAgain {
        /// [`crate::roster::PairingTicket::proof`].
        proof: [u8; 32],
        /// The key of the device.
        device: DeviceId,
        /// [`crate::roster::PairingTicket::account_proof`].
        account_proof: [u8; 32],
    },
    /// The device that said `HelloAgain` cannot be added.
    Decline,
}

/// What a new device of a person needs.
#[derive(derive_more::Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[debug("PairingReply(..)")]
pub struct PairingReply {
    /// Secret key of the author.
    pub identity: [u8; 32],
    /// The statements of the private topic that the devices share, its `Found` first.
    pub statements: Vec<WireEvent>,
    /// The node of the host.
    pub peer: PeerId,
    /// Where it is.
    pub addresses: Vec<PeerAddress>,
}

impl Drop for PairingReply {
    fn drop(&mut self) {
        self.identity.zeroize();
    }
}

impl PairFrame {
    /// Version, body.
    pub fn encode(&self) -> Zeroizing<Vec<u8>> {
        encode_body(&[PAIR_VERSION], self).into()
    }

    /// Reads one frame (without its length prefix).
    ///
    /// # Errors
    /// [`FrameError`], never `Foreign`.
    pub fn decode(bytes: &[u8]) -> Result<Self, FrameError> {
        if bytes.len() > PAIR_FRAME_BYTES_MAX {
            Err(FrameError::TooLarge(bytes.len()))
        } else {
            decode_versioned(PAIR_VERSION, bytes)
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn parser_of_pair_frames_survives_everything(
            mut bytes in proptest::collection::vec(any::<u8>(), 0..200),
            is_of_this_version: bool,
        ) {
            if let Some(version) = bytes.first_mut().filter(|_| is_of_this_version) {
                *version = PAIR_VERSION;
            }
            if let Ok(frame) = PairFrame::decode(&bytes) {
                prop_assert_eq!(PairFrame::decode(&frame.encode()), Ok(frame));
            }
        }
    }
}
