//! The commands of `kukuri shell`, as types. A line is parsed like a command line, and what a
//! command takes is what its counterpart outside takes.

use clap::{Parser, Subcommand};

use super::{DeletionArgs, GetArgs, HistoryArgs, PageArgs, PutArgs, WatchArgs};

/// A line of the shell.
#[derive(Debug, Parser)]
#[command(
    name = "",
    about = "Commands that you can type here",
    no_binary_name = true,
    disable_help_flag = true,
    disable_version_flag = true,
    max_term_width = 100
)]
pub struct ShellLine {
    /// What to do.
    #[command(subcommand)]
    pub command: ShellCommand,
}

/// The commands.
#[derive(Debug, Subcommand)]
pub enum ShellCommand {
    /// Store a value under a key
    #[command(aliases = ["put", "set"])]
    Add {
        /// What is stored, and when.
        #[command(flatten)]
        put: PutArgs,
    },
    /// Print the value of a key
    Get {
        /// Which key, and how recent a value.
        #[command(flatten)]
        get: GetArgs,
    },
    /// List the keys that have a value, with their values
    #[command(alias = "ls")]
    List {
        /// Which.
        #[command(flatten)]
        page: PageArgs,
    },
    /// Delete a key
    #[command(aliases = ["rm", "del"])]
    Delete {
        /// Which, and when.
        #[command(flatten)]
        deletion: DeletionArgs,
    },
    /// Print changes as they happen, until Ctrl-C
    Watch {
        /// What.
        #[command(flatten)]
        watch: WatchArgs,
    },
    /// List the writes to a key; the one that counts comes first
    History {
        /// Of which key.
        #[command(flatten)]
        history: HistoryArgs,
    },
    /// Explain the value of a key: the write that counts, and why the others lost
    Why {
        /// The key
        key: String,
    },
    /// Post a text
    Post {
        /// The text: the rest of the line as it is, or in quotes
        text: String,
    },
    /// Print the newest posts, oldest first
    Read {
        /// How many of the newest posts to print
        #[arg(long, value_name = "N", default_value_t = 50, value_parser = clap::value_parser!(u32).range(1..=1000))]
        limit: u32,
    },
    /// Meet a member of the topic, and exchange posts, values and files
    Sync {
        /// Seconds to look for members and to exchange, at most
        #[arg(long, value_name = "SECS", default_value_t = super::SYNC_WAIT_SECS, value_parser = clap::value_parser!(u64).range(1..=600))]
        wait: u64,
    },
    /// List the topics that you have joined
    Topics,
    /// Go to another of your topics
    Use {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
    },
    /// Show the state of the node and its topics
    Status,
    /// List the connected members of the topic
    Peers,
    /// Show your public key and the topic
    Info,
    /// How members of the topic were found, what was tried and what failed
    Explain,
    /// Leave the shell (also Ctrl-D)
    Exit,
}

pub(super) const SHELL_EXAMPLES: &str = "\
Commands: add, get, list, delete, watch, history, why, post, read, sync, topics, use, status, peers,
info, explain, help, exit. 'help COMMAND' explains a command. Put a value with spaces in quotes:
'single' quotes take it as it is, \"double\" quotes understand \\n, \\t, \\\\, \\\" and \\u{1f411}. Tab
completes commands, topics and keys, Ctrl-C clears the line, Ctrl-D ends the shell. New posts of
others appear above the line.

If standard input is a pipe, each line is a command. The shell skips lines that begin with #. It
ends at the first command that fails, with the exit code of that command.

Examples:
  kukuri topic join lobby
  kukuri shell lobby
  cat commands.txt | kukuri shell lobby
  echo 'get config/colour' | kukuri --json shell lobby";
