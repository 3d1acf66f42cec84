//! Derives the owner key of a private topic from its name and a secret that its machines share (ADR 0106).
//!
//! Every machine computes the same key and the same founding statement, so none of them has to be the first. The
//! result is an ordinary private topic, of which everybody who has the secret is an owner. Must never keep the secret,
//! or put it into an error.

use thiserror::Error;
use zeroize::Zeroizing;

use super::{OwnerKey, OwnerSecret, Statement, WayBack, words::hash_slowly};
use crate::{
    limits::{SHARED_SECRET_CHARS_MAX, SHARED_SECRET_CHARS_MIN},
    secret_text::SecretKind,
    time::UnixMs,
    topic::{GroupId, TopicName, label},
};

/// The time that the founding statement of a topic with a shared secret states. It tells such a topic from others.
pub const SHARED_SECRET_FOUNDED_AT: UnixMs = UnixMs(0);

/// Why a text cannot be a shared secret.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum SharedSecretError {
    /// It is too short or too long, or has another character than printable ASCII.
    #[error(
        "a shared secret has {SHARED_SECRET_CHARS_MIN} to {SHARED_SECRET_CHARS_MAX} printable ASCII characters"
    )]
    Invalid,
    /// The text holds a secret of another kind.
    #[error("this is {0}, not a shared secret")]
    OtherKind(SecretKind),
}

impl OwnerKey {
    /// The owner key of the topic that has this name and this shared secret. White space at the ends of `text` does
    /// not count. This takes tens of milliseconds on purpose.
    ///
    /// # Errors
    /// [`SharedSecretError`].
    pub fn of_secret(name: &TopicName, text: &str) -> Result<Self, SharedSecretError> {
        if let Some(kind) = SecretKind::in_text(text) {
            return Err(SharedSecretError::OtherKind(kind));
        }
        let shared = text.trim_ascii().as_bytes();
        let is_printable = shared.iter().all(|byte| (b' '..=b'~').contains(byte));
        let lengths = SHARED_SECRET_CHARS_MIN..=SHARED_SECRET_CHARS_MAX;
        if !is_printable || !lengths.contains(&shared.len()) {
            return Err(SharedSecretError::Invalid);
        }
        let name = name.current();
        let salt = blake3::derive_key(label::SHARED_SECRET, name.as_str().as_bytes());
        let mut bytes = Zeroizing::new([0; 32]);
        hash_slowly(shared, &salt, bytes.as_mut_slice());
        let secret = OwnerSecret::new(*bytes).expect("only one hash in 2^128 is no key");
        let found = secret.sign(Statement::found(&name, SHARED_SECRET_FOUNDED_AT));
        let found = found.expect("a name is within the limits of an event");
        Ok(Self {
            group: GroupId(found.id().0),
            secret,
            way_back: Some(WayBack {
                found,
                peers: Vec::new(),
            }),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECRET: &str = "0123456789abcdef0123456789abcdef";

    fn derive(name: &str, text: &str) -> Result<OwnerKey, SharedSecretError> {
        OwnerKey::of_secret(&name.parse().expect("a name"), text)
    }

    #[test]
    fn a_shared_secret_gives_one_topic_for_each_name() {
        let key = derive("lab", SECRET).expect("a key");
        assert_eq!(OwnerKey::parse(&key.encode()).as_ref(), Ok(&key));
        assert_eq!(derive("#Lab", SECRET).as_ref(), Ok(&key));
        for (name, text) in [("lab2", SECRET), ("lab", &SECRET.to_uppercase())] {
            let other = derive(name, text).expect("a key");
            assert_ne!(other.secret, key.secret);
        }
    }

    #[test]
    fn a_shared_secret_is_one_line_of_ascii_and_no_other_secret() {
        let longest = derive("lab", &"a ~!".repeat(256)).expect("a key");
        for text in [
            String::new(),
            format!(" {}\n", &SECRET[1..]),
            "a".repeat(1_025),
            format!("{SECRET}\n{SECRET}"),
            format!("{SECRET}é"),
            format!("{SECRET}\u{7f}"),
        ] {
            let refused = derive("lab", &text);
            assert_eq!(refused, Err(SharedSecretError::Invalid), "{text:?}");
        }
        let ticket = format!("kukuri1{}", "a2".repeat(40));
        for (text, kind) in [
            (ticket.as_str(), SecretKind::Ticket),
            (longest.encode().as_str(), SecretKind::OwnerKey),
        ] {
            assert_eq!(derive("lab", text), Err(SharedSecretError::OtherKind(kind)));
        }
    }
}
