//! `kukuri erase`, as types.

use clap::Args;

pub(super) const ERASE_EXAMPLES: &str = "\
kukuri deletes your identity key, the keys of your private topics and all posts from this device, and
tells nobody. Make a backup first, and stop the node. Your settings stay, and so does every file that
kukuri did not make. If something interrupts the command, run it again.

Examples:
  kukuri --profile trial topic join lobby
  kukuri --profile trial erase --yes";

/// What `kukuri erase` takes.
#[derive(Debug, Args)]
pub struct EraseArgs {
    /// Erase the profile without a question
    #[arg(long)]
    pub yes: bool,
}
