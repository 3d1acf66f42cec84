//! `kukuri web`, as types. Parsing and help only.

use clap::{Args, Subcommand};

pub(super) const WEB_EXAMPLES: &str = "\
Your node serves the page of the desktop app. The browser holds no key, and works only while the node runs.
The port is open only while a browser is signed in, a code is open, or web.listen is set.

Without a command, this prints a link for a browser on this machine. If no node runs, it runs one until Ctrl-C.

Examples:
  kukuri web --open
  kukuri web add phone
  kukuri web list
  kukuri web remove phone";

const ADD_EXAMPLES: &str = "\
A node must be running. Scan the code with the phone, compare three words, and allow it here. A browser that
you allow reads and writes as you: show the code to nobody. It works once, for 10 minutes.

Examples:
  kukuri web add phone
  kukuri web add tablet --yes --json";

const LIST_EXAMPLES: &str = "\
Examples:
  kukuri web list
  kukuri web list --json";

const RENAME_EXAMPLES: &str = "\
Examples:
  kukuri web rename phone kitchen";

const REMOVE_EXAMPLES: &str = "\
The browser loses its access at once, also if no node runs. It never held a key. Invites that it made stay
open unless you close them; on a terminal, kukuri asks.

Examples:
  kukuri web remove phone
  kukuri web remove phone --close-invites
  kukuri web remove --all";

/// `kukuri web`
#[derive(Debug, Args)]
pub struct WebArgs {
    /// Open the link in this machine's browser
    #[arg(long)]
    pub open: bool,
    #[command(subcommand)]
    pub command: Option<WebCommand>,
}

/// What `kukuri web` does with the browsers.
#[derive(Debug, Subcommand)]
pub enum WebCommand {
    /// Sign in a phone or another browser, with a code
    #[command(after_help = ADD_EXAMPLES)]
    Add {
        /// Your name for the browser; by default what it calls itself
        name: Option<String>,
        /// Let in the first browser that uses the code, and do not wait for it
        #[arg(long)]
        yes: bool,
    },
    /// List the browsers that are signed in
    #[command(after_help = LIST_EXAMPLES)]
    List,
    /// Give a browser another name
    #[command(after_help = RENAME_EXAMPLES)]
    Rename {
        /// The browser's name, or its id
        browser: String,
        /// The new name of the browser
        name: String,
    },
    /// Sign out a browser, for example that of a lost phone
    #[command(after_help = REMOVE_EXAMPLES)]
    Remove {
        /// The browser's name, or its id
        #[arg(required_unless_present = "all")]
        browser: Option<String>,
        /// Sign out every browser, and end all unused codes
        #[arg(long, conflicts_with = "browser")]
        all: bool,
        /// Also close the invites that it made
        #[arg(long)]
        close_invites: bool,
    },
}
