//! The code with which a user dismisses a warning about a possible thief in a private topic.
//!
//! Such a warning names devices or people who joined around a theft, and may be honest. If the user knows them, they
//! give an *all-clear*. Its code is a hash of the membership statements that the warning is about. So an all-clear can
//! never cover a statement that arrived after the user saw the warning.

use std::collections::BTreeSet;

use kukuri_domain::EventId;

/// The length of a code. It is too long for an attacker to search for statements that give the same code.
const CODE_BYTES: usize = 8;

/// The code of a warning about these statements. Any further statement changes it.
pub(super) fn code_of(statements: &BTreeSet<EventId>) -> String {
    let mut hasher = blake3::Hasher::new();
    for id in statements {
        hasher.update(&id.0);
    }
    data_encoding::HEXLOWER.encode(&hasher.finalize().as_bytes()[..CODE_BYTES])
}
