//! Gossip frames of private topics: those of public ones, sealed.
//!
//! Layout: `"kk"`, version byte, nonce, and the body, sealed by XChaCha20-Poly1305. Only members
//! with the secret of the epoch can read or write one. Zeros hide the length of the body.

use chacha20poly1305::{
    KeyInit as _, XChaCha20Poly1305, XNonce,
    aead::{Aead as _, Payload},
};

use super::{FrameError, GOSSIP_MAGIC, GOSSIP_VERSION, GossipFrame, encode_body, gossip::body_of};
use crate::{limits::GOSSIP_PAYLOAD_BYTES_MAX, roster::EpochKeys};

/// Version of the gossip frames of private topics.
pub const SEALED_VERSION: u8 = 2;

/// Random bytes of one frame.
pub type SealNonce = [u8; 24];

/// The start of the associated data of a [`GossipFrame`].
const GOSSIP_PURPOSE: &[u8] = b"kukuri v1 frame";

/// Magic, version, nonce.
const HEAD_BYTES: usize = 3 + size_of::<SealNonce>();
const TAG_BYTES: usize = 16;
const LENGTH_BYTES: usize = 2;

/// Magic and version of a frame that is not sealed.
const PLAIN_HEAD_BYTES: usize = 3;

/// Greatest length of a frame ([`GossipFrame::encode`]) that can be sealed.
pub const SEALABLE_BYTES_MAX: usize =
    PLAIN_HEAD_BYTES + GOSSIP_PAYLOAD_BYTES_MAX - HEAD_BYTES - TAG_BYTES - LENGTH_BYTES;

/// What is sealed has one of these lengths.
const PADDED_BYTES: [usize; 5] = [
    256,
    512,
    1_024,
    2_048,
    GOSSIP_PAYLOAD_BYTES_MAX - HEAD_BYTES - TAG_BYTES,
];

impl GossipFrame {
    /// The frame for the members who have the secret of this epoch; `None` if it is too long for a
    /// message. `nonce` is fresh for each frame.
    pub fn seal(&self, keys: &EpochKeys, nonce: SealNonce) -> Option<Vec<u8>> {
        seal(keys, nonce, &encode_body(&[], self))
    }
}

/// The frame as it would be in a public topic ([`GossipFrame::encode`]), from one message of a
/// private one.
///
/// # Errors
/// [`FrameError`]; `Foreign` also for what another key sealed, because that says nothing about
/// the neighbour who passed it on.
pub fn open(keys: &EpochKeys, bytes: &[u8]) -> Result<Vec<u8>, FrameError> {
    let body = open_as(GOSSIP_PURPOSE, keys, bytes)?;
    Ok([&GOSSIP_MAGIC[..], &[GOSSIP_VERSION], &body].concat())
}

/// The body of a message that was sealed for this purpose.
pub(super) fn open_as(
    purpose: &[u8],
    keys: &EpochKeys,
    bytes: &[u8],
) -> Result<Vec<u8>, FrameError> {
    let sealed = body_of(bytes, SEALED_VERSION, GOSSIP_PAYLOAD_BYTES_MAX)?;
    let (nonce, sealed) = sealed.split_first_chunk().ok_or(FrameError::Malformed)?;
    let payload = Payload {
        msg: sealed,
        aad: &bound_to(purpose, keys),
    };
    let padded = cipher(keys)
        .decrypt(&XNonce::from(*nonce), payload)
        .map_err(|_| FrameError::Foreign)?;
    let body = unpadded(&padded).ok_or(FrameError::Malformed)?;
    Ok(body.to_vec())
}

/// Seals a frame of [`GossipFrame::encode`]; `None` if it is none, or too long
/// ([`SEALABLE_BYTES_MAX`]). `nonce` is fresh for each frame.
pub fn seal_encoded(keys: &EpochKeys, nonce: SealNonce, plain: &[u8]) -> Option<Vec<u8>> {
    let [m0, m1] = GOSSIP_MAGIC;
    seal(keys, nonce, plain.strip_prefix(&[m0, m1, GOSSIP_VERSION])?)
}

/// Seals the body of a frame.
pub fn seal(keys: &EpochKeys, nonce: SealNonce, body: &[u8]) -> Option<Vec<u8>> {
    seal_as(GOSSIP_PURPOSE, keys, nonce, body)
}

/// Seals a body so that it opens for this purpose only.
pub(super) fn seal_as(
    purpose: &[u8],
    keys: &EpochKeys,
    nonce: SealNonce,
    body: &[u8],
) -> Option<Vec<u8>> {
    let plain = padded(body, &PADDED_BYTES)?;
    let payload = Payload {
        msg: &plain,
        aad: &bound_to(purpose, keys),
    };
    let sealed = cipher(keys).encrypt(&XNonce::from(nonce), payload).ok()?;
    Some([&GOSSIP_MAGIC[..], &[SEALED_VERSION], &nonce, &sealed].concat())
}

/// The body's length, the body, and zeros up to the first of `lengths` that holds them.
pub(crate) fn padded(body: &[u8], lengths: &[usize]) -> Option<Vec<u8>> {
    let needed = LENGTH_BYTES + body.len();
    let length = *lengths.iter().find(|length| needed <= **length)?;
    let mut plain = Vec::with_capacity(length);
    plain.extend(u16::try_from(body.len()).ok()?.to_be_bytes());
    plain.extend_from_slice(body);
    plain.resize(length, 0);
    Some(plain)
}

/// The body without its length and the zeros behind it.
pub(crate) fn unpadded(padded: &[u8]) -> Option<&[u8]> {
    let (length, rest) = padded.split_first_chunk()?;
    let (body, zeros) = rest.split_at_checked(usize::from(u16::from_be_bytes(*length)))?;
    zeros.iter().all(|byte| *byte == 0).then_some(body)
}

fn cipher(keys: &EpochKeys) -> XChaCha20Poly1305 {
    XChaCha20Poly1305::new(keys.content.expose().into())
}

/// A frame opens in its own gossip topic only.
fn bound_to(purpose: &[u8], keys: &EpochKeys) -> Vec<u8> {
    [purpose, &keys.topic.swarm.0].concat()
}

#[cfg(test)]
pub(super) mod tests {
    use proptest::{collection::vec, prelude::*};

    use super::*;
    use crate::{
        event::EventId,
        roster::{EpochSecret, GoodEpoch},
        topic::{Epoch, GroupId},
    };

    pub(in crate::wire) fn keys(secret: u8) -> EpochKeys {
        let secret = EpochSecret::from_bytes([secret; 32]);
        let epoch = GoodEpoch {
            id: EventId([2; 32]),
            epoch: Epoch(3),
            check: secret.check(),
        };
        let name = "home".parse().expect("a name");
        let keys = secret.keys(&epoch, GroupId([4; 32]), name);
        keys.expect("its own secret")
    }

    /// Reads a message as a member does.
    fn read(keys: &EpochKeys, bytes: &[u8]) -> Result<GossipFrame, FrameError> {
        GossipFrame::decode(&open(keys, bytes)?)
    }

    fn have(count: usize) -> GossipFrame {
        GossipFrame::Have(vec![EventId([7; 32]); count])
    }

    #[test]
    fn an_encoded_frame_comes_back_as_it_was() {
        let plain = have(3).encode();
        let sealed = seal_encoded(&keys(1), [9; 24], &plain).expect("short");
        assert_eq!(Some(&sealed), have(3).seal(&keys(1), [9; 24]).as_ref());
        assert_eq!(open(&keys(1), &sealed), Ok(plain.clone()));
        assert_eq!(seal_encoded(&keys(1), [9; 24], &sealed), None);

        let mut long = plain;
        long.resize(SEALABLE_BYTES_MAX, 7);
        let sealed = seal_encoded(&keys(1), [9; 24], &long).expect("the longest");
        assert_eq!(sealed.len(), GOSSIP_PAYLOAD_BYTES_MAX);
        assert_eq!(open(&keys(1), &sealed), Ok(long.clone()));
        long.push(7);
        assert_eq!(seal_encoded(&keys(1), [9; 24], &long), None);
    }

    #[test]
    fn a_frame_opens_with_its_own_keys_only() {
        let frame = have(2);
        let sealed = frame.seal(&keys(1), [9; 24]).expect("short");
        assert_eq!(read(&keys(1), &sealed), Ok(frame.clone()));
        let foreign = Err(FrameError::Foreign);
        assert_eq!(read(&keys(5), &sealed), foreign);
        let mut elsewhere = keys(1);
        elsewhere.topic.swarm.0[0] ^= 1;
        assert_eq!(read(&elsewhere, &sealed), foreign);
        for at in 3..sealed.len() {
            let mut changed = sealed.clone();
            changed[at] ^= 1;
            assert_eq!(read(&keys(1), &changed), foreign);
        }
        let version = |version| Err(FrameError::Version(version));
        assert_eq!(read(&keys(1), &frame.encode()), version(1));
        assert_eq!(GossipFrame::decode(&sealed), version(2));
    }

    #[test]
    fn the_length_of_a_frame_says_little() {
        let length = |body: usize| {
            let sealed = seal(&keys(1), [9; 24], &vec![1; body]);
            sealed.map(|sealed| sealed.len() - HEAD_BYTES - TAG_BYTES)
        };
        for (body, expected) in [
            (0, Some(256)),
            (254, Some(256)),
            (255, Some(512)),
            (3_923, Some(3_925)),
            (3_924, None),
            (70_000, None),
        ] {
            assert_eq!(length(body), expected, "{body} bytes");
        }
    }

    #[test]
    fn a_member_who_writes_nonsense_is_noticed() {
        let written = |body: &[u8]| {
            let sealed = seal(&keys(1), [9; 24], body).expect("short");
            read(&keys(1), &sealed)
        };
        assert_eq!(written(b"hello"), Err(FrameError::Malformed));
        assert_eq!(
            written(&encode_body(&[], &have(65))),
            Err(FrameError::Malformed)
        );
        // A length beyond the end, and something else than zeros.
        assert_eq!(unpadded(&[0, 3, 1, 2]), None);
        assert_eq!(unpadded(&[0, 1, 1, 2]), None);
        assert_eq!(unpadded(&[0, 1, 1, 0]), Some(&[1][..]));
    }

    proptest! {
        #[test]
        fn parser_sealed_frame_takes_any_bytes(bytes in vec(any::<u8>(), 0..300)) {
            prop_assert!(read(&keys(1), &bytes).is_err());
            let sealed = [&GOSSIP_MAGIC[..], &[SEALED_VERSION], &bytes].concat();
            prop_assert!(read(&keys(1), &sealed).is_err());
            let sealed = seal(&keys(1), [9; 24], &bytes).expect("short");
            if let Ok(frame) = read(&keys(1), &sealed) {
                let again = frame.seal(&keys(1), [8; 24]).expect("no longer than before");
                prop_assert_eq!(read(&keys(1), &again), Ok(frame));
            }
        }
    }
}
