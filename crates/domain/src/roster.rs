//! Who belongs to a private topic.
//!
//! Owns the signed statements about members, the log that holds them, the rules by which a log gives
//! the state of the topic, the keys of its epochs, and the tickets of newcomers. The state is a
//! function of the set of statements: no server, no order of arrival and no clock plays a part. Must
//! never read the time of a statement in a rule.

mod appendix;
mod call;
mod graph;
mod join;
mod key_request;
mod log;
mod owner_key;
mod pairing;
mod quotas;
mod rules;
mod secret;
mod shared_secret;
mod signing;
mod state;
mod statement;
mod ticket;
mod waiting;
mod words;

use serde::{Deserialize, Serialize};

use crate::{event::DeviceId, text_form::hex_id};

pub use crate::{
    event::STATEMENT_KIND,
    secret_text::{
        OWNER_KEY_PREFIX, PAIRING_PREFIX, SECRET_TEXT_BYTES_MAX, SecretKind, TICKET_PREFIX,
    },
};
pub use appendix::Appendix;
pub use call::Call;
pub use join::{CLAIM_KIND, Claim, Join, KeySignature};
pub use key_request::{KEY_REQUEST_KIND, KeyRequest};
pub use log::{Added, Log};
pub use owner_key::{OwnerKey, OwnerKeyError, WayBack};
pub use pairing::PairingTicket;
pub use secret::{ContentKey, EpochKeys, EpochSecret, RecognitionKey};
pub use shared_secret::{SHARED_SECRET_FOUNDED_AT, SharedSecretError};
pub use signing::{InviteSecret, MemberSecret, OwnerSecret, RequestSecret};
pub use state::{GoodEpoch, Member, MemberDevice, State};
pub use statement::{Act, Statement, StatementError};
pub use ticket::{LINK_SCHEME, ReadTicket, Ticket, TicketError};
pub use words::{SafetyWords, TypedWords, safety_word, safety_word_reading};

/// The key that signed a statement (BIP-340, x only): the owner key, a member key or a device key.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SignerKey(pub [u8; 32]);

/// The key of one membership (BIP-340, x only). A person makes a fresh one for each [`Join`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct MemberKey(pub [u8; 32]);

/// The public half of the secret in a ticket (BIP-340, x only).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct InviteKey(pub [u8; 32]);

hex_id!(SignerKey);
hex_id!(MemberKey);
hex_id!(InviteKey);

/// The device that a statement brings.
fn device_of(statement: &Statement) -> Option<DeviceId> {
    match statement.act() {
        Act::Join(join) => Some(join.claim.device),
        Act::Device { device, .. } => Some(*device),
        _ => None,
    }
}
