//! `kukuri identity`, as types.
//!
//! Must never take a secret as an argument, which other programs can read.

use std::path::PathBuf;

use clap::{Args, Subcommand, ValueEnum};
use kukuri_node::config::KeyringStore;

use super::files::{OWN_PHOTO_EXAMPLES, PhotoArgs};

const EXAMPLES: &str = "\
kukuri takes no secret key as an argument. It asks for the key and does not show it, or reads it
from standard input.

Examples:
  kukuri identity show --json
  kukuri identity name Mika
  kukuri identity export > me.ncryptsec
  cat me.ncryptsec | kukuri identity import -
  kukuri identity move --to file";

const SHOW_EXAMPLES: &str = "\
Examples:
  kukuri identity show
  kukuri identity show --json";

const NAME_EXAMPLES: &str = "\
Every member of your topics sees your name. Names are not unique: if two authors have the same name,
kukuri adds the beginning of their keys. The description has at most 500 characters, in one line or
several. An empty --about removes it.

Examples:
  kukuri identity name Mika
  kukuri identity name Mika --about 'weaves, mostly'
  echo 'weaves, mostly' | kukuri identity name --about -
  kukuri identity name";

const EXPORT_EXAMPLES: &str = "\
Without --nsec, kukuri seals the key with a passphrase (NIP-49, ncryptsec1...). Many Nostr programs
can open such a key.

Examples:
  kukuri identity export > me.ncryptsec
  kukuri identity export --passphrase-file ~/.export-passphrase > me.ncryptsec
  kukuri identity export --nsec";

const IMPORT_EXAMPLES: &str = "\
The key may be nsec1..., ncryptsec1... or 64 hexadecimal digits. The profile keeps its device keys.

Examples:
  kukuri identity import
  cat me.ncryptsec | kukuri identity import -
  cat me.ncryptsec | kukuri identity import - --yes --passphrase-file ~/.export-passphrase";

const MOVE_EXAMPLES: &str = "\
kukuri writes the keys to the new store, reads them back, and only then removes them from the old
one. If something interrupts the move, run the same command again.

Examples:
  kukuri identity move --to os
  kukuri identity move --to file";

/// `kukuri identity`
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub struct IdentityArgs {
    /// What to do.
    #[command(subcommand)]
    pub command: IdentityCommand,
}

/// The commands.
#[derive(Debug, Subcommand)]
pub enum IdentityCommand {
    /// Show your public keys, and where your keys are stored
    #[command(after_help = SHOW_EXAMPLES)]
    Show,
    /// Show or set your name
    #[command(after_help = NAME_EXAMPLES)]
    Name(NameArgs),
    /// Set or remove your photo
    #[command(after_help = OWN_PHOTO_EXAMPLES)]
    Photo(PhotoArgs),
    /// Print the secret key of the author, sealed with a passphrase
    #[command(after_help = EXPORT_EXAMPLES)]
    Export(ExportArgs),
    /// Make another key the author of this profile
    #[command(after_help = IMPORT_EXAMPLES)]
    Import(ImportArgs),
    /// Move the keys of this profile to another store
    #[command(name = "move", after_help = MOVE_EXAMPLES)]
    Move {
        /// The store: the system's keyring, or a file sealed with a passphrase
        #[arg(long, value_name = "STORE")]
        to: Store,
    },
}

/// What `kukuri identity name` takes.
#[derive(Debug, Args)]
pub struct NameArgs {
    /// Your new name; without it and --about, the command shows the present one
    pub name: Option<String>,
    /// A few lines about you; - reads them from standard input
    #[arg(long, value_name = "TEXT")]
    pub about: Option<String>,
}

/// What `kukuri identity export` takes.
#[derive(Debug, Args)]
pub struct ExportArgs {
    /// Print the key in the clear (nsec1...): anyone who sees it can post as you for ever
    #[arg(long)]
    pub nsec: bool,
    /// Do not ask whether the key may be shown in the clear
    #[arg(long, requires = "nsec")]
    pub yes: bool,
    /// File whose first line is the passphrase of the copy; without it, kukuri asks on the terminal
    #[arg(long, value_name = "FILE", conflicts_with = "nsec")]
    pub passphrase_file: Option<PathBuf>,
}

/// What `kukuri identity import` takes.
#[derive(Debug, Args)]
pub struct ImportArgs {
    /// - reads the key from standard input; without it, kukuri asks on the terminal
    #[arg(value_name = "-")]
    pub from: Option<String>,
    /// Do not ask whether the present identity may be replaced
    #[arg(long)]
    pub yes: bool,
    /// File whose first line is the passphrase of an ncryptsec1... key; without it, kukuri asks on the terminal
    #[arg(long, value_name = "FILE")]
    pub passphrase_file: Option<PathBuf>,
}

/// A store of keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Store {
    /// The system's keyring.
    Os,
    /// A file sealed with a passphrase.
    File,
}

impl Store {
    /// The same in the configuration.
    pub fn kind(self) -> KeyringStore {
        match self {
            Store::Os => KeyringStore::Os,
            Store::File => KeyringStore::File,
        }
    }
}
