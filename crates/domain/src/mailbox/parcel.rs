//! The bytes of a parcel: an addressable Nostr event that holds sealed [`Contents`].
//!
//! Its content is base64 of a version byte, the number of slots, the [`Slot`]s, a nonce, and the padded body
//! under XChaCha20-Poly1305. Must never panic on any input.

use std::{collections::BTreeSet, fmt};

use chacha20poly1305::{
    KeyInit as _, XChaCha20Poly1305, XNonce,
    aead::{Aead as _, Payload},
};
use data_encoding::BASE64;
use serde::{Deserialize, Serialize};
use zeroize::{Zeroize, ZeroizeOnDrop, Zeroizing};

use super::Address;
use crate::{
    codec::{decode_body, encode_body},
    event::{DeviceId, Draft, EXPIRATION_TAG, EventId, SignedEvent, WireEvent},
    limits::{MAILBOX_DEVICES_MAX, MAILBOX_PARCELS, PARCEL_BODY_BYTES_MAX},
    roster::EpochSecret,
    time::UnixMs,
    topic::secret_bytes,
    wire::{SealNonce, padded, unpadded},
};

/// Kind of a parcel. It is addressable (NIP-01), so a relay keeps only the latest of each number.
pub const PARCEL_KIND: u16 = 39_481;

/// The number of the parcel that holds the secret and the receipts. The others hold events.
pub const HEAD: u8 = 0;

const VERSION: u8 = 1;

/// The tag that holds the number of a parcel.
const NUMBER_TAG: &str = "d";

/// The size of a [`ParcelKey`] in hex under NIP-44.
const SLOT_BYTES: usize = 131;

/// The size of Poly1305's tag.
const MAC_BYTES: usize = 16;

/// A body is padded to one of these lengths.
const PADDED_BYTES: [usize; 5] = [2 << 10, 4 << 10, 8 << 10, 16 << 10, PARCEL_BODY_BYTES_MAX];

secret_bytes! {
    /// The key of one parcel. Each sending draws a new one.
    ParcelKey
}

/// The part of a parcel that a relay reads.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ParcelLabel {
    /// Its number among the parcels of its writer.
    pub number: u8,
    /// In seconds since the Unix epoch. Of two parcels with one number, the later counts.
    pub created_at: u64,
    /// When a relay may delete it.
    pub expires_at: UnixMs,
}

/// The key of a parcel, sealed by NIP-44 for one device.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Slot([u8; SLOT_BYTES]);

/// The sealed part of a parcel.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Envelope {
    /// One for each device, in random order. Without any, the parcel is blank.
    pub slots: Vec<Slot>,
    nonce: SealNonce,
    sealed: Vec<u8>,
}

/// What a parcel tells the devices that can open it. Nobody has checked its events.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Contents {
    /// The [`fingerprint`] of the devices for which it was sealed.
    pub sealed_for: [u8; 32],
    /// The takings that its writer knew, without those that another one knows.
    pub takings: Vec<EventId>,
    /// Statements and other events.
    pub events: Vec<SignedEvent>,
    /// An epoch and its secret.
    pub secret: Option<(EventId, EpochSecret)>,
    /// Events of other devices that its writer has stored, and the [receipts](Self::receipt) of whole parcels.
    pub receipts: Vec<EventId>,
}

/// [`Contents`] in postcard.
#[derive(Serialize, Deserialize)]
struct Body {
    sealed_for: [u8; 32],
    takings: Vec<EventId>,
    events: Vec<WireEvent>,
    secret: Option<(EventId, [u8; 32])>,
    receipts: Vec<EventId>,
}

/// Identifies a set of devices.
pub fn fingerprint(devices: &BTreeSet<DeviceId>) -> [u8; 32] {
    let mut hasher = blake3::Hasher::new();
    for device in devices {
        hasher.update(&device.0);
    }
    hasher.finalize().into()
}

/// An upper bound of the bytes that an event takes in a parcel.
pub fn packed_len(event: &SignedEvent) -> usize {
    // The number and the lengths that `encoded_len` leaves out, or counts as shorter than postcard's longest.
    const MARGIN_BYTES: usize = 8;
    event.encoded_len() + MARGIN_BYTES
}

impl ParcelLabel {
    /// Reads the label of an event; `None` if it is no parcel.
    pub fn of(event: &SignedEvent) -> Option<Self> {
        let mut tags = event.tags();
        let text = tags.find(|tag| tag[0] == NUMBER_TAG)?.get(1)?;
        // A relay takes "01" for another parcel than "1".
        let number = (0..MAILBOX_PARCELS).find(|number| number.to_string() == *text)?;
        let label = Self {
            number,
            created_at: event.order().created_at,
            expires_at: event.member().until?,
        };
        (event.kind() == PARCEL_KIND).then_some(label)
    }
}

impl ParcelKey {
    /// The text that a slot seals.
    pub fn to_hex(&self) -> Zeroizing<String> {
        Zeroizing::new(hex::encode(self.0))
    }

    /// Reads the text of a slot.
    pub fn from_hex(text: &str) -> Option<Self> {
        let mut key = Self([0; 32]);
        hex::decode_to_slice(text, &mut key.0).ok()?;
        Some(key)
    }

    fn cipher(&self) -> XChaCha20Poly1305 {
        XChaCha20Poly1305::new(self.expose().into())
    }
}

impl Slot {
    /// Takes the result of sealing [`ParcelKey::to_hex`]; `None` for any other text.
    pub fn from_nip44(sealed: &str) -> Option<Self> {
        let bytes = BASE64.decode(sealed.as_bytes()).ok()?;
        bytes.try_into().ok().map(Self)
    }

    /// The text that NIP-44 opens.
    pub fn to_nip44(&self) -> String {
        BASE64.encode(&self.0)
    }
}

impl Envelope {
    /// Seals the contents of a parcel by `writer`. Returns `None` if they or the slots are too many.
    pub fn seal(
        contents: &Contents,
        writer: Address,
        key: &ParcelKey,
        nonce: SealNonce,
        slots: Vec<Slot>,
    ) -> Option<Self> {
        let secret = contents.secret.as_ref();
        let body = Body {
            sealed_for: contents.sealed_for,
            takings: contents.takings.clone(),
            events: contents.events.iter().map(SignedEvent::to_wire).collect(),
            secret: secret.map(|(epoch, secret)| (*epoch, *secret.expose())),
            receipts: contents.receipts.clone(),
        };
        let body = Zeroizing::new(encode_body(&[], &body));
        let plain = Zeroizing::new(padded(&body, &PADDED_BYTES)?);
        let payload = Payload {
            msg: &plain,
            aad: &writer.0,
        };
        let sealed = key.cipher().encrypt(&XNonce::from(nonce), payload).ok()?;
        (slots.len() <= MAILBOX_DEVICES_MAX).then_some(Self {
            slots,
            nonce,
            sealed,
        })
    }

    /// Reads the content of a parcel; `None` if it is malformed or of another version.
    pub fn decode(content: &str) -> Option<Self> {
        let bytes = BASE64.decode(content.as_bytes()).ok()?;
        let [VERSION, count, rest @ ..] = bytes.as_slice() else {
            return None;
        };
        let count = usize::from(*count);
        let (slots, rest) = rest.split_at_checked(count * SLOT_BYTES)?;
        let (nonce, sealed) = rest.split_first_chunk()?;
        let is_padded = PADDED_BYTES.contains(&sealed.len().checked_sub(MAC_BYTES)?);
        (is_padded && count <= MAILBOX_DEVICES_MAX).then(|| Self {
            slots: slots.as_chunks().0.iter().copied().map(Slot).collect(),
            nonce: *nonce,
            sealed: sealed.to_vec(),
        })
    }

    /// Opens it with the key from a slot. Returns `None` if the key or the writer is another one, or if the body
    /// is malformed.
    pub fn open(&self, writer: Address, key: &ParcelKey) -> Option<Contents> {
        let payload = Payload {
            msg: &self.sealed,
            aad: &writer.0,
        };
        let plain = key.cipher().decrypt(&XNonce::from(self.nonce), payload);
        Contents::decode(unpadded(&Zeroizing::new(plain.ok()?))?)
    }

    /// The event that the writer's address signs.
    pub fn draft(&self, label: ParcelLabel) -> Draft {
        // `seal` and `decode` allow fewer than 256 slots.
        let mut bytes = vec![VERSION, self.slots.len() as u8];
        bytes.extend(self.slots.iter().flat_map(|slot| slot.0));
        bytes.extend(self.nonce);
        bytes.extend(&self.sealed);
        let expiration = label.expires_at.secs();
        Draft {
            kind: PARCEL_KIND,
            tags: vec![
                vec![NUMBER_TAG.to_owned(), label.number.to_string()],
                vec![EXPIRATION_TAG.to_owned(), expiration.to_string()],
            ],
            content: BASE64.encode(&bytes),
            at: UnixMs(label.created_at.saturating_mul(1_000)),
        }
    }
}

impl Contents {
    /// The ids of its events, without statements.
    pub fn event_ids(&self) -> impl Iterator<Item = EventId> {
        let events = self.events.iter().filter(|event| !event.is_statement());
        events.map(SignedEvent::id)
    }

    /// What a reader lists among its receipts once it has stored all of [these events](Self::event_ids). `None` if
    /// there are none.
    pub fn receipt(&self) -> Option<EventId> {
        let mut hasher = blake3::Hasher::new_derive_key("kukuri v1 parcel receipt");
        for id in self.event_ids() {
            hasher.update(&id.0);
        }
        (hasher.count() > 0).then(|| EventId(hasher.finalize().into()))
    }

    /// Reads an opened body; `None` if it or one of its events is malformed.
    pub fn decode(body: &[u8]) -> Option<Self> {
        let body: Body = decode_body(body).ok()?;
        let events = body.events.into_iter().map(WireEvent::into_signed);
        let secret = |(epoch, secret)| (epoch, EpochSecret::from_bytes(secret));
        Some(Self {
            sealed_for: body.sealed_for,
            takings: body.takings,
            events: events.collect::<Result<_, _>>().ok()?,
            secret: body.secret.map(secret),
            receipts: body.receipts,
        })
    }
}

#[cfg(test)]
mod tests {
    use proptest::{collection::vec, prelude::*};

    use super::*;
    use crate::{
        event::AuthorId,
        limits::{PARCEL_EVENTS_BYTES_MAX, PARCEL_TAKINGS_MAX},
        roster::MemberSecret,
    };

    const WRITER: Address = AuthorId([3; 32]);
    const KEY: ParcelKey = ParcelKey([4; 32]);
    const LABEL: ParcelLabel = ParcelLabel {
        number: 15,
        created_at: 1_800_000_000,
        expires_at: UnixMs(1_802_419_200_000),
    };

    fn sign(draft: Draft) -> SignedEvent {
        let key = MemberSecret::new([5; 32]).expect("a key");
        key.sign(draft).expect("an event").into_signed()
    }

    fn event(tags: Vec<Vec<String>>, content: String) -> SignedEvent {
        sign(Draft {
            kind: u16::MAX,
            tags,
            content,
            at: UnixMs(u64::MAX),
        })
    }

    fn seal(contents: &Contents, slots: usize) -> Option<Envelope> {
        let slots = vec![Slot([6; SLOT_BYTES]); slots];
        Envelope::seal(contents, WRITER, &KEY, [7; 24], slots)
    }

    #[test]
    fn a_parcel_opens_only_with_its_key_and_writer() {
        let contents = Contents {
            sealed_for: [1; 32],
            takings: vec![EventId([2; 32])],
            events: vec![event(Vec::new(), "dinner at six".into())],
            secret: Some((EventId([8; 32]), EpochSecret::from_bytes([9; 32]))),
            receipts: vec![EventId([10; 32])],
        };
        let parcel = sign(seal(&contents, 3).expect("it fits").draft(LABEL));
        assert_eq!(ParcelLabel::of(&parcel), Some(LABEL));
        let envelope = Envelope::decode(parcel.content()).expect("a parcel");
        assert_eq!(envelope.slots.len(), 3);
        assert_eq!(envelope.open(WRITER, &KEY), Some(contents));
        assert_eq!(envelope.open(AuthorId([4; 32]), &KEY), None);
        assert_eq!(envelope.open(WRITER, &ParcelKey([5; 32])), None);
    }

    #[test]
    fn a_full_parcel_fits_and_more_does_not() {
        let overhead = packed_len(&event(Vec::new(), String::new()));
        let filled = |bytes: usize| Contents {
            takings: vec![EventId([2; 32]); PARCEL_TAKINGS_MAX],
            events: vec![event(Vec::new(), "x".repeat(bytes - overhead))],
            ..Contents::default()
        };
        assert!(seal(&filled(PARCEL_EVENTS_BYTES_MAX), MAILBOX_DEVICES_MAX).is_some());
        assert_eq!(seal(&filled(PARCEL_BODY_BYTES_MAX), 1), None);
        assert_eq!(seal(&Contents::default(), MAILBOX_DEVICES_MAX + 1), None);
    }

    #[test]
    fn only_the_shortest_form_of_a_number_below_16_is_a_label() {
        let envelope = seal(&Contents::default(), 0).expect("it fits");
        for (text, number) in [("0", Some(0)), ("01", None), ("+1", None), ("16", None)] {
            let mut draft = envelope.draft(LABEL);
            draft.tags[0][1] = text.to_owned();
            let label = ParcelLabel::of(&sign(draft));
            assert_eq!(label.map(|label| label.number), number, "{text}");
        }
    }

    proptest! {
        #[test]
        fn parser_takes_any_body(bytes in vec(0_u8..4, 0..400)) {
            if let Some(contents) = Contents::decode(&bytes) {
                let envelope = seal(&contents, 0).expect("it fits");
                prop_assert_eq!(envelope.open(WRITER, &KEY), Some(contents));
            }
        }

        #[test]
        fn parser_takes_only_whole_envelopes(count: u8, slots in 0_usize..4, extra in 0_usize..3) {
            let mut bytes = vec![VERSION, count % 4];
            bytes.resize(2 + slots * SLOT_BYTES + 24 + PADDED_BYTES[0] + MAC_BYTES + extra - 1, count);
            let envelope = Envelope::decode(&BASE64.encode(&bytes));
            prop_assert_eq!(envelope.is_some(), usize::from(count % 4) == slots && extra == 1);
        }

        #[test]
        fn no_event_takes_more_than_its_packed_length(
            tags in vec(vec("[a-z]{1,200}", 1..3), 0..4),
            length in 0_usize..20_000,
        ) {
            let event = event(tags, "x".repeat(length));
            prop_assert!(encode_body(&[], &event.to_wire()).len() <= packed_len(&event));
        }
    }
}
