//! `kukuri device`, as types. Parsing and help only.

use std::path::PathBuf;

use clap::Subcommand;

pub(super) const DEVICE_EXAMPLES: &str = "\
Each of your devices is you: with the same name, topics and muted people.

Examples:
  kukuri topic create family --private
  kukuri device add
  kukuri --profile phone device accept
  kukuri device list
  kukuri device remove phone";

const ADD_EXAMPLES: &str = "\
On the other device, run 'kukuri device accept' and paste the ticket. The first device that uses it becomes you:
show it to nobody. It is for one device, and ends after 10 minutes or with this command. Both devices need
a common network or the internet.

A full device can invite, remove, add devices and make a complete backup. A limited one reads, writes and
lets invited people in. On a terminal, kukuri asks; a script gets a limited one.

Examples:
  kukuri device add
  kukuri device add --full --qr
  kukuri device add --limited --out server.ticket";

const ACCEPT_EXAMPLES: &str = "\
Make the ticket on a full device with 'kukuri device add'. The profile here is a new one, or one with the
same identity, which keeps all its data. Stop its node first.

Examples:
  kukuri device accept
  kukuri device accept phone.ticket
  kukuri --profile phone device accept phone.ticket";

const LIST_EXAMPLES: &str = "\
After you have removed a device, this also shows the checklist of what is left to do.

Examples:
  kukuri topic create family --private
  kukuri device list
  kukuri device list --json";

const RENAME_EXAMPLES: &str = "\
Only your own devices see the name.

Examples:
  kukuri topic create family --private
  kukuri device rename laptop
  kukuri device rename phone --device 3f3f3f3f";

const REMOVE_EXAMPLES: &str = "\
The device keeps what it has read, and your identity key. Somebody who gets into it may also find keys
of your private topics, so kukuri shows a checklist of what is left to do. Without --wiped, it asks
whether that is possible; with --yes, it assumes so.

Examples:
  kukuri device remove phone
  kukuri device remove 3f3f3f3f --yes
  kukuri device remove phone --wiped";

/// `kukuri device`
#[derive(Debug, Subcommand)]
pub enum DeviceCommand {
    /// Make a ticket for another device that is to be you, and wait for it
    #[command(after_help = ADD_EXAMPLES)]
    Add {
        /// Add a full device, which can invite, remove and make a complete backup
        #[arg(long, conflicts_with = "limited")]
        full: bool,
        /// Add a limited device, for example a server
        #[arg(long)]
        limited: bool,
        /// Also show the ticket as a QR code, on standard error
        #[arg(long)]
        qr: bool,
        /// Write the ticket into this new file, which only you can read
        #[arg(long, value_name = "FILE")]
        out: Option<PathBuf>,
    },
    /// Make this device you, with a ticket from another one of yours
    #[command(after_help = ACCEPT_EXAMPLES)]
    Accept {
        /// File with the ticket; - is standard input; without it, kukuri asks on the terminal
        from: Option<PathBuf>,
    },
    /// List your devices with the private topics that they can read
    #[command(after_help = LIST_EXAMPLES)]
    List,
    /// Name this device, or another one of yours
    #[command(after_help = RENAME_EXAMPLES)]
    Rename {
        /// The new name of the device
        name: String,
        /// Another device than this one, by its name or its first 8 digits
        #[arg(long)]
        device: Option<String>,
    },
    /// Remove a device from all private topics for ever
    #[command(after_help = REMOVE_EXAMPLES)]
    Remove {
        /// Its name, or at least the first 8 digits that 'kukuri device list' shows
        device: String,
        /// Nobody can get into the device: it was erased or destroyed
        #[arg(long)]
        wiped: bool,
        /// Remove the device without a question
        #[arg(long)]
        yes: bool,
    },
}
