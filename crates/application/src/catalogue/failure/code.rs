//! The public error codes, and the exit code of each.
//!
//! Scripts rely on these words and numbers, so none may ever change. `docs/reference/errors.md` explains them.

use std::process::ExitCode;

use serde::{Deserialize, Serialize};

/// The exit codes; they are fixed, because scripts use them.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Exit {
    /// The reader of the output has gone, which is no error.
    OutputGone = 0,
    /// Nothing else fits.
    Unexpected = 1,
    /// Wrong usage.
    Usage = 2,
    /// Wrong configuration.
    Config = 3,
    /// Another process has the profile.
    InUse = 4,
    /// A network problem, such as a port that is taken or no member that answers.
    Network = 5,
    /// Keyring or vault.
    Vault = 6,
    /// Database or disk.
    Disk = 7,
    /// There is no such thing.
    NotFound = 8,
    /// Not allowed.
    Refused = 9,
    /// By Ctrl-C or a signal.
    Interrupted = 130,
}

impl From<Exit> for ExitCode {
    fn from(exit: Exit) -> Self {
        ExitCode::from(exit as u8)
    }
}

macro_rules! codes {
    ($($(#[$doc:meta])* $name:ident = $word:literal => $exit:ident,)*) => {
        /// The kind of a failure, as a fixed word for programs.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
        #[serde(from = "String", into = "&'static str")]
        pub enum Code {
            $($(#[$doc])* $name,)*
        }

        impl Code {
            /// Every kind.
            pub const ALL: &[Code] = &[$(Code::$name),*];

            /// The word in JSON and on the control socket.
            pub fn as_str(self) -> &'static str {
                match self {
                    $(Code::$name => $word,)*
                }
            }

            /// The exit code of a command that fails with this code.
            pub fn exit(self) -> Exit {
                match self {
                    $(Code::$name => Exit::$exit,)*
                }
            }
        }
    };
}

codes! {
    /// Wrong usage: an argument names nothing, or is missing.
    Usage = "usage" => Usage,
    /// There is nothing to search for.
    Query = "query" => Usage,
    /// More than one topic or post matches.
    Ambiguous = "ambiguous" => Usage,
    /// Wrong configuration.
    Config = "config" => Config,
    /// Another process has the profile.
    InUse = "in_use" => InUse,
    /// The other end of the control socket has another major version, or is not kukuri.
    Protocol = "protocol" => InUse,
    /// The UDP port is taken.
    PortTaken = "port_taken" => Network,
    /// The network cannot be used, or nobody answered.
    Network = "network" => Network,
    /// It needs a running node.
    NoNode = "no_node" => Network,
    /// The keys cannot be used.
    Vault = "vault" => Vault,
    /// There is no keyring here.
    NoKeyring = "no_keyring" => Vault,
    /// The vault is locked.
    VaultLocked = "vault_locked" => Vault,
    /// The keyring refuses to work.
    VaultRefused = "vault_refused" => Vault,
    /// The keyring does not answer.
    VaultSlow = "vault_slow" => Vault,
    /// The keyring cannot be reached.
    VaultUnreachable = "vault_unreachable" => Vault,
    /// The encrypted file that holds the keys is damaged.
    VaultDamaged = "vault_damaged" => Vault,
    /// An entry of the keyring does not hold a valid key.
    NotAKey = "not_a_key" => Vault,
    /// A passphrase is needed, and there is nobody to ask.
    MissingPassphrase = "missing_passphrase" => Vault,
    /// The passphrase does not open it.
    WrongPassphrase = "wrong_passphrase" => Vault,
    /// The profile has been used before, but its keys are gone.
    KeysMissing = "keys_missing" => Vault,
    /// The record of the profile is damaged.
    ProfileDamaged = "profile_damaged" => Vault,
    /// The signing key could not be used.
    Signing = "signing" => Vault,
    /// The database or the disk failed.
    Database = "database" => Disk,
    /// The disk is full.
    DiskFull = "disk_full" => Disk,
    /// The database cannot be written.
    ReadOnly = "read_only" => Disk,
    /// The database is damaged, or is not a database of kukuri.
    Corrupt = "corrupt" => Disk,
    /// The end of a file is missing.
    CutShort = "cut_short" => Disk,
    /// A newer version made the database.
    NewerSchema = "newer_schema" => Disk,
    /// The topic is not joined.
    NotJoined = "not_joined" => NotFound,
    /// There is no such event.
    NoEvent = "no_event" => NotFound,
    /// The key of the key-value store has no value.
    NoEntry = "no_entry" => NotFound,
    /// There is no such thing.
    NotFound = "not_found" => NotFound,
    /// The profile has no keys yet.
    NoIdentity = "no_identity" => NotFound,
    /// The file is not on this device, or not all of it.
    FileNotHere = "file_not_here" => NotFound,
    /// The file is larger than 4 GiB.
    FileTooLarge = "file_too_large" => Refused,
    /// The file cannot be shown as a picture.
    NoPicture = "no_picture" => Refused,
    /// A message, a key or a file is empty.
    Empty = "empty" => Refused,
    /// A message, a key or a value is too long.
    TooLong = "too_long" => Refused,
    /// The key's current write is not the expected one.
    Conflict = "conflict" => Refused,
    /// A key's current write is not by a person whom the reader trusts.
    Untrusted = "untrusted" => Refused,
    /// Only the author of the event may change it.
    NotYours = "not_yours" => Refused,
    /// An author's name or description is not valid.
    Profile = "profile" => Refused,
    /// The text is not an invite or a code, or it is no longer valid.
    Ticket = "ticket" => Refused,
    /// Only private topics have members, invites and a membership log.
    NotPrivate = "not_private" => Refused,
    /// The topic's rules do not allow it.
    Refused = "refused" => Refused,
    /// Some lines from a pipe could not be sent.
    LinesRefused = "lines_refused" => Refused,
    /// The action needs the user's confirmation, which was not given.
    NotConfirmed = "not_confirmed" => Refused,
    /// The keyring or file to which keys were to be moved already holds other keys.
    StoreOccupied = "store_occupied" => Refused,
    /// A profile already exists where a backup was to be restored.
    ProfileExists = "profile_exists" => Refused,
    /// Too many clients.
    Busy = "busy" => Refused,
    /// The node is stopping, or the connection to it was lost.
    Closed = "closed" => Unexpected,
    /// The request is not of the form that was expected.
    Request = "request" => Unexpected,
    /// Any other failure, and any code of a newer version.
    Unexpected = "unexpected" => Unexpected,
    /// The process was asked to end.
    Interrupted = "interrupted" => Interrupted,
    /// Nobody reads the output any more.
    OutputGone = "output_gone" => OutputGone,
}

impl From<String> for Code {
    fn from(word: String) -> Self {
        let known = Code::ALL.iter().find(|code| code.as_str() == word);
        known.copied().unwrap_or(Code::Unexpected)
    }
}

impl From<Code> for &'static str {
    fn from(code: Code) -> Self {
        code.as_str()
    }
}
