//! The code by which a user says that all is well with the statements of one warning.
//!
//! Must never let an all-clear cover a statement that the user was not shown.

use std::collections::BTreeSet;

use kukuri_domain::EventId;

/// The length of a code. Nobody can try out statements until another warning has the same.
const CODE_BYTES: usize = 8;

/// Names a warning as it is now. Any further statement changes it.
pub(super) fn code_of(statements: &BTreeSet<EventId>) -> String {
    let mut hasher = blake3::Hasher::new();
    for id in statements {
        hasher.update(&id.0);
    }
    data_encoding::HEXLOWER.encode(&hasher.finalize().as_bytes()[..CODE_BYTES])
}
