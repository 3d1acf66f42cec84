//! The owner key of a private topic as text, for a file.
//!
//! Owns its form. The holder of the key decides about the topic for ever. Must never be shown unless
//! the user asks for it.

use thiserror::Error;
use zeroize::Zeroizing;

use super::{Act, OwnerSecret, Statement};
use crate::{
    codec::decode_body,
    event::{VerifiedEvent, WireEvent},
    limits::{OWNER_KEY_PEERS_MAX, TICKET_ADDRESSES_MAX},
    peer::{PeerAddress, PeerId, PeerSpec},
    secret_text::{self, FindError, OWNER_KEY_PREFIX, SECRET_TEXT_BYTES_MAX, SecretKind},
    topic::{GroupId, TopicName},
};

/// The first bytes of a key that a passphrase seals. An unsealed one begins with its topic's id, which is a hash.
const SEALED_MARK: &[u8] = b"kukuri sealed v1";

/// The owner key, and for which topic.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OwnerKey {
    /// The topic.
    pub group: GroupId,
    /// The key.
    pub secret: OwnerSecret,
    /// Without it, only a device that has the log of the topic can use the key.
    pub way_back: Option<WayBack>,
}

/// What the owner needs on a machine that knows nothing of the topic.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WayBack {
    /// The first statement.
    pub found: VerifiedEvent,
    /// Devices of members.
    pub peers: Vec<PeerSpec>,
}

/// A [`WayBack`] in the text.
type Body = (WireEvent, Vec<(PeerId, Vec<PeerAddress>)>);

impl WayBack {
    fn encode(&self) -> Vec<u8> {
        let peers = self.peers.iter();
        let peers = peers.map(|spec| (spec.peer, spec.addresses.clone()));
        let body: Body = (self.found.to_wire(), peers.collect());
        postcard::to_vec(&body).expect("a vector has room")
    }

    fn decode(bytes: &[u8]) -> Option<Self> {
        // Every mistake has the same cause: the text is damaged.
        let (found, peers): Body = decode_body(bytes).ok()?;
        let found = found.into_signed().ok()?.verify().ok()?;
        let spec = |(peer, addresses)| PeerSpec { peer, addresses };
        let peers: Vec<PeerSpec> = peers.into_iter().map(spec).collect();
        let fits = |spec: &PeerSpec| spec.addresses.len() <= TICKET_ADDRESSES_MAX;
        (peers.len() <= OWNER_KEY_PEERS_MAX && peers.iter().all(fits))
            .then_some(Self { found, peers })
    }
}

/// Why a text gives no owner key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum OwnerKeyError {
    /// The text holds none, or a part of it is missing or wrong.
    #[error("this is not an owner key, or it is damaged: it begins with '{OWNER_KEY_PREFIX}'")]
    Invalid,
    /// The text holds a secret of another kind.
    #[error("this is {0}, not an owner key")]
    OtherKind(SecretKind),
    /// A passphrase seals the key, so [`OwnerKey::find_sealed`] must be used.
    #[error("this owner key is encrypted with a passphrase")]
    Sealed,
    /// The text holds different owner keys.
    #[error("the text holds more than one owner key")]
    Several,
    /// The text around the key is too long.
    #[error("a text with an owner key has at most {SECRET_TEXT_BYTES_MAX} bytes")]
    TextTooLong,
}

impl From<FindError> for OwnerKeyError {
    fn from(error: FindError) -> Self {
        match error {
            FindError::Missing | FindError::Damaged | FindError::TooLong => Self::Invalid,
            FindError::OtherKind(found) => Self::OtherKind(found),
            FindError::Several => Self::Several,
            FindError::TextTooLong => Self::TextTooLong,
        }
    }
}

impl OwnerKey {
    /// The text to keep. It is a secret.
    pub fn encode(&self) -> Zeroizing<String> {
        secret_text::encode(OWNER_KEY_PREFIX, &self.to_bytes())
    }

    /// The text for the [bytes](Self::to_bytes) of a key after they were sealed. It has the same form as any owner key,
    /// so it survives a mail, and is recognised where it does not belong.
    pub fn encode_sealed(sealed: &[u8]) -> Zeroizing<String> {
        secret_text::encode(OWNER_KEY_PREFIX, &[SEALED_MARK, sealed].concat())
    }

    /// Finds what [`encode_sealed`](Self::encode_sealed) was given. Returns `None` if the text has no sealed key.
    pub fn find_sealed(text: &str) -> Option<Vec<u8>> {
        let bytes = secret_text::find(SecretKind::OwnerKey, text).ok()?;
        bytes.strip_prefix(SEALED_MARK).map(<[u8]>::to_vec)
    }

    /// The bytes that the text holds. They are a secret.
    pub fn to_bytes(&self) -> Zeroizing<Vec<u8>> {
        let way_back = self.way_back.as_ref().map(WayBack::encode);
        let parts = [
            &self.group.0[..],
            self.secret.expose(),
            &way_back.unwrap_or_default(),
        ];
        Zeroizing::new(parts.concat())
    }

    /// The name of the topic, if the way back has the statement by which this key founded it.
    pub fn name(&self) -> Option<TopicName> {
        // An event that is no statement of this topic has no name for it.
        let found = Statement::read(&self.way_back.as_ref()?.found, self.group).ok()?;
        let is_own = found.by() == self.secret.key() && found.id().0 == self.group.0;
        match found.act() {
            Act::Found { name, .. } if is_own => Some(name.clone()),
            _ => None,
        }
    }

    /// Finds the owner key in a text, such as a file or a note.
    ///
    /// # Errors
    /// [`OwnerKeyError`].
    pub fn parse(text: &str) -> Result<Self, OwnerKeyError> {
        Self::from_bytes(&secret_text::find(SecretKind::OwnerKey, text)?)
    }

    /// Reads what [`to_bytes`](Self::to_bytes) has written.
    ///
    /// # Errors
    /// [`OwnerKeyError::Invalid`], [`OwnerKeyError::Sealed`].
    pub fn from_bytes(bytes: &[u8]) -> Result<Self, OwnerKeyError> {
        if bytes.starts_with(SEALED_MARK) {
            return Err(OwnerKeyError::Sealed);
        }
        let (group, rest) = bytes.split_first_chunk().ok_or(OwnerKeyError::Invalid)?;
        let (secret, rest) = rest.split_first_chunk().ok_or(OwnerKeyError::Invalid)?;
        let key = Self {
            group: GroupId(*group),
            secret: OwnerSecret::new(*secret).ok_or(OwnerKeyError::Invalid)?,
            way_back: WayBack::decode(rest),
        };
        if rest.is_empty() || key.name().is_some() {
            Ok(key)
        } else {
            Err(OwnerKeyError::Invalid)
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::patterns::matching;

    fn key() -> OwnerKey {
        let secret = OwnerSecret::new([1; 32]).expect("a key");
        let name = "home".parse().expect("a name");
        let found = secret.sign(Statement::found(
            &name,
            crate::time::UnixMs(1_700_000_000_000),
        ));
        let found = found.expect("a short event");
        let peers = vec![PeerSpec {
            peer: PeerId([2; 32]),
            addresses: vec![PeerAddress::Ip(([192, 0, 2, 1], 4001).into())],
        }];
        OwnerKey {
            group: GroupId(found.id().0),
            secret,
            way_back: Some(WayBack { found, peers }),
        }
    }

    #[test]
    fn the_way_back_may_be_missing_but_not_that_of_another_key() {
        let bare = OwnerKey {
            way_back: None,
            ..key()
        };
        assert_eq!(OwnerKey::parse(&bare.encode()), Ok(bare));
        let secret = OwnerSecret::new([2; 32]).expect("a key");
        let group = GroupId([7; 32]);
        for mixed in [OwnerKey { secret, ..key() }, OwnerKey { group, ..key() }] {
            assert_eq!(
                OwnerKey::parse(&mixed.encode()),
                Err(OwnerKeyError::Invalid)
            );
        }
    }

    #[test]
    fn it_reads_back_and_every_mistake_is_noticed() {
        let text = key().encode();
        let (first, second) = text.split_at(50);
        for form in [
            text.to_string(),
            text.to_uppercase(),
            format!("{first}\r\n{second}\n"),
        ] {
            assert_eq!(OwnerKey::parse(&form), Ok(key()), "{form}");
        }
        for at in 0..text.len() {
            let other = if &text[at..=at] == "a" { "b" } else { "a" };
            let changed = format!("{}{other}{}", &text[..at], &text[at + 1..]);
            assert_eq!(
                OwnerKey::parse(&changed),
                Err(OwnerKeyError::Invalid),
                "{changed}"
            );
            assert_eq!(OwnerKey::parse(&text[..at]), Err(OwnerKeyError::Invalid));
        }
        assert!(!format!("{:?}", key()).contains("0101"));
    }

    proptest! {
        #[test]
        fn parser_of_owner_keys_survives_everything(text in matching("(kukuriowner1)?[a-z2-7]{0,120}|.*")) {
            // Any answer is right here: only a panic fails the test.
            let _ = OwnerKey::parse(&text);
        }
    }
}
