//! `kukuri backup` and `kukuri restore`, as types.
//!
//! Must never take a passphrase as an argument, which other programs can read.

use std::path::PathBuf;

use clap::Args;

pub(super) const BACKUP_EXAMPLES: &str = "\
The file holds your identity, the keys of your private topics, the whole database, and those files on
this device that you posted from any device or keep. A passphrase seals it. You can make a backup while
your node runs. kukuri reads the file back before it says that it is done, names each key that the file
lacks, and counts the files that it leaves out. The file does not hold config.toml.

Examples:
  kukuri backup /media/usb/kukuri.backup
  kukuri backup kukuri.backup --passphrase-file ~/.export-passphrase
  kukuri backup kukuri.backup --passphrase-file ~/.export-passphrase --yes --all-files";

pub(super) const RESTORE_EXAMPLES: &str = "\
kukuri never replaces a profile: the profile that you name must be a new one. It gets the identity, the
topics and the posts of the backup, and device keys of its own. A lost device can still read your
private topics until you remove it with --lost; on a terminal, kukuri asks. Then follow the checklist
of 'kukuri device list'.

Examples:
  kukuri restore /media/usb/kukuri.backup
  kukuri restore /media/usb/kukuri.backup --lost all
  kukuri backup kukuri.backup --passphrase-file ~/.export-passphrase
  kukuri --profile laptop restore kukuri.backup --passphrase-file ~/.export-passphrase";

pub(super) const RESCUE_EXAMPLES: &str = "\
The database holds the keys of your private topics, their owner keys and all posts. kukuri copies what
it can still read into a new database, keeps the damaged one beside it, and says what is missing. It
changes nothing if it finds no damage. Stop the node first. The disk needs room for two copies.

Examples:
  kukuri --profile trial topic join lobby
  kukuri --profile trial rescue";

/// What `kukuri backup` takes.
#[derive(Debug, Args)]
pub struct BackupArgs {
    /// The file to write, which only you can read; - is standard output
    pub file: PathBuf,
    /// Replace the file if it exists, without a question
    #[arg(long)]
    pub yes: bool,
    /// Include everybody's files that are on this device, not only your own and the kept ones
    #[arg(long)]
    pub all_files: bool,
    /// Replace an earlier backup even if it holds files that the new one lacks
    #[arg(long)]
    pub allow_fewer_files: bool,
    /// File whose first line is the passphrase of the backup; without it, kukuri asks on the terminal
    #[arg(long, value_name = "FILE")]
    pub passphrase_file: Option<PathBuf>,
}

/// What `kukuri restore` takes.
#[derive(Debug, Args)]
pub struct RestoreArgs {
    /// The backup; - is standard input
    pub file: PathBuf,
    /// Remove this lost device from your private topics for ever: its name, at least 8 digits of its key, 'all' or 'none'
    #[arg(long, value_name = "DEVICE")]
    pub lost: Vec<String>,
    /// Nobody can get into the lost devices: they were erased or destroyed
    #[arg(long, requires = "lost")]
    pub wiped: bool,
    /// File whose first line is the passphrase of the backup; without it, kukuri asks on the terminal
    #[arg(long, value_name = "FILE")]
    pub passphrase_file: Option<PathBuf>,
}
