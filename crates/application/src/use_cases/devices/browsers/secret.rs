//! Makes the random secrets of browsers, such as sign-in codes and cookies, and the hashes that the node keeps of them.

use data_encoding::BASE32_NOPAD;
use rand::{RngExt as _, seq::IndexedRandom as _};

/// Digits and letters without those that people confuse.
const SHORT_ALPHABET: &[u8] = b"23456789ABCDEFGHJKMNPQRSTVWXYZ";

/// Characters of a short code.
pub(super) const SHORT_CHARS: usize = 8;

/// 128 random bits as 26 characters.
pub(super) fn long() -> String {
    BASE32_NOPAD.encode(&rand::rng().random::<[u8; 16]>())
}

/// A code to type, in two halves: `ABCD-EFGH`.
pub(super) fn short() -> String {
    let random = || SHORT_ALPHABET.choose(&mut rand::rng()).copied();
    let chars = std::iter::from_fn(random).take(SHORT_CHARS);
    let mut code: String = chars.map(char::from).collect();
    code.insert(SHORT_CHARS / 2, '-');
    code
}

/// Normalises a typed code: it makes it upper case, and drops everything but letters and digits.
pub(super) fn normalised(code: &str) -> String {
    let chars = code.chars().filter(|c| c.is_alphanumeric());
    chars.map(|c| c.to_ascii_uppercase()).collect()
}

/// The hash of a secret. Hashes need no constant-time comparison, because its timing reveals nothing of the secret.
pub(super) fn hash(secret: &str) -> String {
    blake3::hash(secret.as_bytes()).to_string()
}
