//! The ids of events, authors and devices, with their text forms (hex and NIP-19).

use nostr::{
    key::PublicKey,
    nips::nip19::{FromBech32 as _, Nip19Event},
};
use thiserror::Error;

use crate::{
    encoding::bech32_of,
    text_form::{hex_id, serde_as_text_or_bytes},
};

/// SHA-256 of an event's canonical form (NIP-01).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(type = "string"))]
pub struct EventId(pub [u8; 32]);

/// An author's public key (BIP-340, x only), the identity of a person.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(type = "string"))]
pub struct AuthorId(pub [u8; 32]);

/// A device's public key (BIP-340, x only), which begins the epochs of private topics.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct DeviceId(pub [u8; 32]);

hex_id!(EventId);
hex_id!(AuthorId);
hex_id!(DeviceId);
serde_as_text_or_bytes!(EventId);
serde_as_text_or_bytes!(AuthorId);
serde_as_text_or_bytes!(DeviceId);

/// Why a text names no event or author.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[error("neither 64 hexadecimal digits nor a form of NIP-19")]
pub struct IdError;

impl EventId {
    /// Reads 64 hexadecimal digits, or the forms `note1...` and `nevent1...` of NIP-19.
    ///
    /// # Errors
    /// [`IdError`].
    pub fn parse(text: &str) -> Result<Self, IdError> {
        let text = bech32_of(text);
        let id = nostr::event::EventId::parse(&text);
        let id = id.or_else(|_| Nip19Event::from_bech32(&text).map(|event| event.event_id));
        id.map(|id| Self(id.to_bytes())).map_err(|_| IdError)
    }
}

impl AuthorId {
    /// Reads 64 hexadecimal digits, or the form `npub1...` of NIP-19.
    ///
    /// # Errors
    /// [`IdError`].
    pub fn parse(text: &str) -> Result<Self, IdError> {
        let key = PublicKey::parse(&bech32_of(text)).map_err(|_| IdError)?;
        Ok(Self(key.to_bytes()))
    }

    /// The NIP-19 form for people, `npub1...`.
    pub fn npub(&self) -> String {
        use nostr::nips::nip19::ToBech32 as _;
        match PublicKey::from_byte_array(self.0).to_bech32() {
            Ok(npub) => npub,
            Err(never) => match never {},
        }
    }
}
