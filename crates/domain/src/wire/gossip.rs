//! Frames that are broadcast to a topic.
//!
//! Layout: `"kk"`, version byte, postcard body. A stock program on the same topic sends other
//! bytes, which decode to [`FrameError::Foreign`].

use serde::{Deserialize, Serialize};

use super::{FrameError, SEALABLE_BYTES_MAX, SetSummary, WireEvent, decode_body, encode_body};
use crate::{
    event::EventId,
    limits::{GOSSIP_MESSAGE_BYTES_MAX, GOSSIP_PAYLOAD_BYTES_MAX, IDS_PER_FRAME_MAX},
    topic::Visibility,
};

/// First bytes of every gossip frame.
pub const GOSSIP_MAGIC: [u8; 2] = *b"kk";

/// Version of the gossip frames of public topics.
pub const GOSSIP_VERSION: u8 = 1;

/// A message to the members of a topic.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum GossipFrame {
    /// A whole event.
    Event(WireEvent),
    /// The sender holds these events; who misses one fetches it over a sync stream. Used for
    /// events that are too large for a message, and for what was learned over a stream.
    Have(Vec<EventId>),
    /// The sender's set in short. Goes to neighbours only.
    Summary(SetSummary),
}

impl GossipFrame {
    /// The frame that announces `event`: the event itself where it fits, its id otherwise.
    pub fn announcing(event: WireEvent, visibility: Visibility) -> Vec<u8> {
        let longest = match visibility {
            Visibility::Public => GOSSIP_PAYLOAD_BYTES_MAX,
            // It will be sealed.
            Visibility::Private => SEALABLE_BYTES_MAX,
        };
        let id = event.id;
        let bytes = Self::Event(event).encode();
        if bytes.len() <= longest {
            bytes
        } else {
            Self::Have(vec![id]).encode()
        }
    }

    /// Magic, version, body.
    pub fn encode(&self) -> Vec<u8> {
        let [m0, m1] = GOSSIP_MAGIC;
        encode_body(&[m0, m1, GOSSIP_VERSION], self)
    }

    /// Reads one message.
    ///
    /// # Errors
    /// [`FrameError`]; `Foreign` for other programs' messages.
    pub fn decode(bytes: &[u8]) -> Result<Self, FrameError> {
        let frame: Self = decode_body(public_body(bytes)?)?;
        match &frame {
            Self::Have(ids) if ids.is_empty() || ids.len() > IDS_PER_FRAME_MAX => {
                Err(FrameError::Malformed)
            }
            _ => Ok(frame),
        }
    }

    /// The id that a [`Self::Event`] claims. This reads only the start of the message and allocates
    /// nothing, so a receiver drops a duplicate before it decodes it.
    pub fn claimed_id(bytes: &[u8]) -> Option<EventId> {
        /// The start of the first variant: an event begins with its id.
        #[derive(Deserialize)]
        enum Start {
            Event(EventId),
        }
        let (Start::Event(id), _) = postcard::take_from_bytes(public_body(bytes).ok()?).ok()?;
        Some(id)
    }
}

fn public_body(bytes: &[u8]) -> Result<&[u8], FrameError> {
    body_of(bytes, GOSSIP_VERSION, GOSSIP_MESSAGE_BYTES_MAX)
}

/// Checks the magic, the size and the version of a message, and returns the rest.
pub(super) fn body_of(
    bytes: &[u8],
    expected_version: u8,
    bytes_max: usize,
) -> Result<&[u8], FrameError> {
    let [m0, m1, version, body @ ..] = bytes else {
        return Err(FrameError::Foreign);
    };
    if [*m0, *m1] != GOSSIP_MAGIC {
        return Err(FrameError::Foreign);
    }
    if bytes.len() > bytes_max {
        return Err(FrameError::TooLarge(bytes.len()));
    }
    if *version != expected_version {
        return Err(FrameError::Version(*version));
    }
    Ok(body)
}
