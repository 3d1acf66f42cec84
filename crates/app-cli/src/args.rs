//! What the command line says, as types. Parsing and help only; nothing is decided here.

use std::{net::SocketAddr, path::PathBuf};

use clap::{Args, Parser, Subcommand};

/// Chooses a part of an example by the system's usual shell.
#[cfg(unix)]
macro_rules! by_shell {
    (posix: $posix:literal, powershell: $powershell:literal) => {
        $posix
    };
}

#[cfg(windows)]
macro_rules! by_shell {
    (posix: $posix:literal, powershell: $powershell:literal) => {
        $powershell
    };
}

/// How long `sync` and `kv get --fresh` look for a member by default.
pub const SYNC_WAIT_SECS: u64 = 30;

const EXAMPLES: &str = "\
Examples:
  kukuri demo                          # three nodes on this machine find each other and talk
  kukuri join lobby                    # chat in the topic #lobby
  echo hello | kukuri join lobby       # post a line and end
  kukuri --profile work join team      # as another person, with another database
  kukuri --set network.mode=lan join lobby

Exit codes: 0 done, 1 unexpected, 2 usage, 3 configuration, 4 profile in use, 5 network,
6 keyring, 7 database or disk, 8 not found, 9 refused, 130 interrupted.";

/// Talk in topics without a server: members find each other by the topic's name.
#[derive(Debug, Parser)]
#[command(name = "kukuri", version, about, after_help = EXAMPLES, max_term_width = 100)]
pub struct Cli {
    /// Which profile and how it is configured.
    #[command(flatten)]
    pub profile: ProfileArgs,
    /// What to do.
    #[command(subcommand)]
    pub command: Command,
}

/// Options of every command that uses a profile.
#[derive(Debug, Clone, Args)]
pub struct ProfileArgs {
    /// Folder that holds everything of the profile, configuration included
    #[arg(long, value_name = "DIR", env = "KUKURI_HOME", global = true)]
    pub home: Option<PathBuf>,
    /// Profile: its own identity, database and port
    #[arg(
        long,
        value_name = "NAME",
        env = "KUKURI_PROFILE",
        default_value = kukuri_node::home::DEFAULT_PROFILE,
        global = true
    )]
    pub profile: String,
    /// Show the log on standard error: error, warn, info, debug, trace, or a filter
    ///
    /// Without it the log goes to the file logs/kukuri.log of the profile, at the level of
    /// KUKURI_LOG, else RUST_LOG, else info.
    #[arg(long, value_name = "LEVEL", global = true)]
    pub log: Option<String>,
    /// Print one JSON document instead of words; errors too, on standard error
    #[arg(long, global = true)]
    pub json: bool,
    /// Set a configuration key for this run; it overrides the file and the environment
    #[arg(long = "set", value_name = "KEY=VALUE", global = true)]
    pub set: Vec<String>,
}

/// The commands.
#[derive(Debug, Subcommand)]
pub enum Command {
    /// Chat in a topic: past posts, new posts and the connected members
    #[command(after_help = JOIN_EXAMPLES)]
    Join {
        /// Name of the topic, with or without #
        topic: String,
        /// Join the public topic of this name, also if the name is or was private here, or has an @
        #[arg(long)]
        public: bool,
    },
    /// Run a node in the foreground; the other commands use it
    #[command(after_help = UP_EXAMPLES)]
    Up {
        /// UDP port to listen on, on all interfaces
        #[arg(long, value_name = "N")]
        port: Option<u16>,
        /// Tell a monitoring system what the node does, over HTTP at this ip:port
        #[arg(long, value_name = "ADDR", value_parser = socket_address)]
        metrics: Option<SocketAddr>,
        /// Serve browsers at this ip:port; 'kukuri web add' signs one in
        #[arg(long, value_name = "ADDR", value_parser = socket_address)]
        web: Option<SocketAddr>,
    },
    /// Use kukuri in a browser, on this machine or on a phone
    #[command(after_help = web::WEB_EXAMPLES)]
    Web(WebArgs),
    /// Post a text, pictures or files in a joined topic
    #[command(after_help = POST_EXAMPLES)]
    Post(PostArgs),
    /// Print the posts of a topic, oldest first; with --json newest first
    #[command(after_help = READ_EXAMPLES)]
    Read {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
        /// How many of the newest posts to print
        #[arg(long, value_name = "N", default_value_t = 50, value_parser = clap::value_parser!(u32).range(1..=1000))]
        limit: u32,
        /// Only posts before this one (its id or the first 8 digits, note1..., nevent1...) or this time (RFC 3339)
        #[arg(long, value_name = "ID|TIME")]
        before: Option<String>,
        /// Only posts of this author: a name that only one author has, at least 8 digits of the key, npub1... or 'you'
        #[arg(long, value_name = "AUTHOR")]
        author: Option<String>,
        /// Keep running, and print new posts as they arrive
        #[arg(long, short)]
        follow: bool,
    },
    /// Print a post with its answers, oldest first
    #[command(after_help = THREAD_EXAMPLES)]
    Thread {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
        /// Any post of the thread: at least the first 8 digits of its id, note1..., nevent1... or 'last'
        id: String,
    },
    /// Edit one of your posts; members can still see the first text
    #[command(after_help = EDIT_EXAMPLES)]
    Edit {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
        /// The post: at least the first 8 digits of its id, note1..., nevent1... or 'last'
        id: String,
        /// The new text; leave it out or write - to read standard input
        text: Option<String>,
        /// Seconds to wait for a member to receive it, if no node is running
        #[arg(long, value_name = "SECS", default_value_t = 10)]
        wait: u64,
    },
    /// React to a post with a sign or a short word
    #[command(after_help = REACT_EXAMPLES)]
    React {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
        /// The post: at least the first 8 digits of its id, note1..., nevent1... or 'last'
        id: String,
        /// The sign or word, + by default
        sign: Option<String>,
        /// Remove your reaction
        #[arg(long)]
        undo: bool,
        /// Seconds to wait for a member to receive it, if no node is running
        #[arg(long, value_name = "SECS", default_value_t = 10)]
        wait: u64,
    },
    /// Show a post again with words of yours, in its topic or in another one
    #[command(after_help = quotes::QUOTE_EXAMPLES)]
    Quote {
        /// Which post, and where.
        #[command(flatten)]
        options: QuoteArgs,
        /// Your words; leave them out or write - to read standard input
        text: Option<String>,
    },
    /// Show a post again without words of yours, in its topic or in another one
    #[command(after_help = quotes::REPOST_EXAMPLES)]
    Repost {
        /// Which post, and where.
        #[command(flatten)]
        options: QuoteArgs,
    },
    /// Delete one of your posts, and ask everybody who has it to hide it
    #[command(after_help = DELETE_EXAMPLES)]
    Delete {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
        /// The post: at least the first 8 digits of its id, note1..., nevent1... or 'last'
        id: String,
        /// Seconds to wait for a member to receive it, if no node is running
        #[arg(long, value_name = "SECS", default_value_t = 10)]
        wait: u64,
    },
    /// The pictures and files of a topic: list, save, keep and forget them
    #[command(subcommand, after_help = files::FILE_EXAMPLES)]
    File(FileCommand),
    /// Values under keys, which the members of a topic share
    #[command(subcommand, after_help = entries::KV_EXAMPLES)]
    Kv(KvCommand),
    /// Type commands in a topic, with completion and history; from a pipe one command per line
    #[command(after_help = shell::SHELL_EXAMPLES)]
    Shell {
        /// Name of the topic, or id: and the beginning of its id; you need none if you have joined only one topic
        topic: Option<String>,
        /// Seconds to wait at the end for a member to receive your posts and values, if no node is running
        #[arg(long, value_name = "SECS", default_value_t = 10)]
        wait: u64,
    },
    /// Show what others wrote for you in all topics: mentions, answers, reactions and requests
    #[command(after_help = INBOX_EXAMPLES)]
    Inbox {
        /// How many of the newest to print
        #[arg(long, value_name = "N", default_value_t = 20, value_parser = clap::value_parser!(u32).range(1..=1000))]
        limit: u32,
        /// Show only the requests, also those of people with whom you never wrote
        #[arg(long)]
        requests: bool,
        /// Decline a request: at least the first 8 digits of its id. The sender is not told
        #[arg(long, value_name = "ID", conflicts_with_all = ["requests", "limit"])]
        not_now: Option<String>,
    },
    /// Talk with one person: ask them, or accept their request
    #[command(after_help = TALK_EXAMPLES)]
    Talk {
        /// A name that only one author has, at least the first 8 digits of the key, or npub1...
        person: String,
        /// Do not ask whether to begin anew, if they want to
        #[arg(long)]
        yes: bool,
    },
    /// Keep posts for yourself, and find them again
    #[command(subcommand, after_help = bookmarks::BOOKMARK_EXAMPLES)]
    Bookmark(BookmarkCommand),
    /// Find posts by their words, in Japanese and English
    #[command(after_help = SEARCH_EXAMPLES)]
    Search {
        /// The words to find; a post must contain all of them
        #[arg(required = true, num_args = 1..)]
        words: Vec<String>,
        /// Only in this topic
        #[arg(long, value_name = "TOPIC")]
        topic: Option<String>,
        /// How many of the newest posts to print
        #[arg(long, value_name = "N", default_value_t = 50, value_parser = clap::value_parser!(u32).range(1..=1000))]
        limit: u32,
    },
    /// Show what a person says about themselves, and the topics that you share
    #[command(after_help = PROFILE_EXAMPLES)]
    Profile {
        /// A name that only one author has, at least the first 8 digits of the key, or npub1...; without it, yourself
        author: Option<String>,
    },
    /// Hide the posts of an author on your devices; without an author, list the muted ones
    #[command(after_help = MUTE_EXAMPLES)]
    Mute {
        /// A name that only one author has, at least the first 8 digits of the key, or npub1...
        author: Option<String>,
        /// Also remove the files that they have posted from this device, as 'kukuri file forget' does
        #[arg(long, requires = "author")]
        forget_files: bool,
    },
    /// Show the posts of a muted author again
    #[command(after_help = MUTE_EXAMPLES)]
    Unmute {
        /// A name that only one author has, at least the first 8 digits of the key, or npub1...
        author: String,
    },
    /// List the topics that you have joined
    #[command(hide = true, after_help = topics::TOPIC_EXAMPLES)]
    Topics,
    /// Leave a topic; you can still read its posts
    #[command(hide = true, after_help = topics::TOPIC_EXAMPLES)]
    Leave {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
        /// Do not ask whether to leave a private topic
        #[arg(long)]
        yes: bool,
    },
    /// Join, leave and list topics; make private ones and decide who belongs to them
    #[command(subcommand, after_help = topics::TOPIC_EXAMPLES)]
    Topic(TopicCommand),
    /// Meet a member, exchange posts, values and files, and end
    #[command(after_help = SYNC_EXAMPLES)]
    Sync {
        /// Only in this topic
        topic: Option<String>,
        /// Seconds to look for members and to exchange, at most
        #[arg(long, value_name = "SECS", default_value_t = SYNC_WAIT_SECS, value_parser = clap::value_parser!(u64).range(1..=600))]
        wait: u64,
    },
    /// List the connected members
    #[command(after_help = PEERS_EXAMPLES)]
    Peers {
        /// Only in this topic
        topic: Option<String>,
    },
    /// Show the state of the node and its topics
    #[command(after_help = STATUS_EXAMPLES)]
    Status,
    /// Watch what the running node does: topics, members, delivery, DHT, traffic, what waits
    #[command(after_help = TOP_EXAMPLES)]
    Top {
        /// Print the figures once; so it is also in a pipe and with --json
        #[arg(long)]
        once: bool,
    },
    /// Show how kukuri looked for members of a topic, and what it found
    #[command(after_help = EXPLAIN_EXAMPLES)]
    Explain {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
    },
    /// Your identity: show it, set your name, copy or replace your key, move your keys
    Identity(IdentityArgs),
    /// Make a backup: your identity, your topics and all posts in one sealed file
    #[command(after_help = backup::BACKUP_EXAMPLES)]
    Backup(BackupArgs),
    /// Restore a profile from a backup, on this or another machine
    #[command(after_help = backup::RESTORE_EXAMPLES)]
    Restore(RestoreArgs),
    /// Save the keys and posts that can still be read from a damaged database
    #[command(after_help = backup::RESCUE_EXAMPLES)]
    Rescue,
    /// Delete this profile and its keys from this device
    #[command(after_help = erase::ERASE_EXAMPLES)]
    Erase(EraseArgs),
    /// Your devices: add one, list them, remove a lost one
    #[command(subcommand, after_help = devices::DEVICE_EXAMPLES)]
    Device(DeviceCommand),
    /// Check what a node needs, and say what is wrong and what to do
    #[command(after_help = DOCTOR_EXAMPLES)]
    Doctor {
        /// Also write a report to this new file, which is safe to post in public
        #[arg(long, value_name = "FILE")]
        bundle: Option<PathBuf>,
        /// Replace the file if there is one
        #[arg(long, requires = "bundle")]
        overwrite: bool,
    },
    /// Show the configuration and the path of its file
    #[command(subcommand, after_help = CONFIG_EXAMPLES)]
    Config(ConfigCommand),
    /// Print the completions of a shell
    #[command(after_help = COMPLETIONS_EXAMPLES)]
    Completions {
        /// Which shell
        shell: clap_complete::Shell,
    },
    /// Write the manual pages into a folder, one for each command
    #[command(after_help = MAN_EXAMPLES)]
    Man {
        /// The folder; kukuri makes it if there is none
        folder: PathBuf,
    },
    /// Run three nodes that find each other and talk, and compare the measured times with the targets
    #[command(after_help = DEMO_EXAMPLES)]
    Demo {
        /// Keep the folder with the three databases
        #[arg(long)]
        keep: bool,
    },
}

/// What `kukuri post` takes.
#[derive(Debug, Args)]
pub struct PostArgs {
    /// Name of the topic, or id: and the beginning of its id
    pub topic: String,
    /// The text; write - to read standard input, or leave it out if you attach no file
    pub text: Option<String>,
    /// Answer this post: at least the first 8 digits of its id, note1..., nevent1... or 'last'
    #[arg(long, value_name = "ID")]
    pub reply_to: Option<String>,
    /// Its files.
    #[command(flatten)]
    pub attach: AttachArgs,
    /// Do not ask whether to send a file that says where it was taken
    #[arg(long, requires = "attach")]
    pub with_location: bool,
    /// Seconds to wait for a member to receive it, if no node is running: by default 10, with files 30
    #[arg(long, value_name = "SECS")]
    pub wait: Option<u64>,
}

/// `kukuri config`
#[derive(Debug, Subcommand)]
pub enum ConfigCommand {
    /// Show every key with its value and the place that sets it
    Show {
        /// Show every key with its meaning and default, in the form of a config.toml
        #[arg(long)]
        default: bool,
    },
    /// Show the path of the configuration file, even if there is none yet
    Path,
}

fn socket_address(text: &str) -> Result<SocketAddr, &'static str> {
    kukuri_node::config::parse_address(text)
        .map_err(|_| "expected a port or an address, such as 127.0.0.1:4880 or 0.0.0.0:4880")
}

const UP_EXAMPLES: &str = "\
The node connects to the members of all your topics. It prints a line when a member comes or goes,
when the state of a topic changes, and when it has fetched missed posts. Ctrl-C stops it.

Examples:
  kukuri up
  kukuri up --port 4001
  kukuri --set log.format=json --log info up";

const POST_EXAMPLES: &str = "\
When the command ends, the post is on the disk. If no member has received it yet, kukuri will send
it when your node runs and another member is online.

kukuri scales a large picture down, and takes out where, when and with which camera it was
taken. A HEIC loses only the place. kukuri asks before any file leaves with a place. Members fetch
files from your node, so keep it running until somebody has them. A file has up to 4 GiB.

Examples:
  kukuri topic join lobby
  kukuri post lobby 'hello both'
  kukuri post lobby 'so do I' --reply-to last
  whoami | kukuri post lobby -
  kukuri post lobby look --attach heron.jpg --alt 'A heron on the weir'
  kukuri post lobby --attach heron.jpg --original --attach manual.pdf
  kukuri post --json lobby hi";

const READ_EXAMPLES: &str = "\
Before each post, kukuri prints the first digits of its id, which other commands take. The oldest
post comes first, so that the newest stands above the prompt; with --json, the newest comes first.
You can still read a topic that you have left.

Examples:
  kukuri topic join lobby
  kukuri read lobby
  kukuri read lobby --limit 10 --before 2026-11-21T09:00:00Z
  kukuri read lobby --author you
  kukuri read lobby --json
  kukuri read lobby --follow";

const THREAD_EXAMPLES: &str = "\
Before each post, kukuri prints the first digits of its id. If a post answers another answer, it
also names the author of that answer.

Examples:
  kukuri topic join lobby
  kukuri post lobby 'who comes on Saturday?'
  kukuri thread lobby last
  kukuri thread lobby last --json";

const EDIT_EXAMPLES: &str = "\
Members see the new text and the word 'edited'; `kukuri thread` also shows the first text. Versions
of kukuri without this command show only the first text. 'last' is your newest post in the topic.

Examples:
  kukuri topic join lobby
  kukuri post lobby 'we meet on Saterday'
  kukuri edit lobby last 'we meet on Saturday'
  echo 'we meet on Sunday' | kukuri edit lobby last";

const REACT_EXAMPLES: &str = "\
If you give the same reaction again, nothing changes. If you gave only one reaction, --undo needs
no sign.

Examples:
  kukuri topic join lobby
  kukuri post lobby 'who comes on Saturday?'
  kukuri react lobby last
  kukuri react lobby last --undo
  kukuri react lobby last 同感";

const DELETE_EXAMPLES: &str = "\
kukuri hides the text here, and asks everybody who has the post to hide it too (NIP-09). It cannot
force them to, and others may have read the post already. 'last' is your newest post in the topic.

Examples:
  kukuri topic join lobby
  kukuri post lobby 'a mistake'
  kukuri delete lobby last";

const INBOX_EXAMPLES: &str = "\
An answer is here also where it answers somebody else in a thread of yours. Reactions to one post
are one item. Muted authors are left out.

Examples:
  kukuri inbox
  kukuri inbox --requests
  kukuri inbox --limit 5
  kukuri inbox --json";

const TALK_EXAMPLES: &str = "\
kukuri makes a private topic for the two of you, and sends a request through a topic that you share.
The others there can see that you asked somebody, but not whom. The request ends after 14 days.

If they have asked you, you accept. If the talk is there already, it stays the same one, unless one of
you has left it, or they ask to begin anew.

Examples:
  kukuri talk henrik
  kukuri talk 7e7e9c42
  kukuri join '@henrik'";

const SEARCH_EXAMPLES: &str = "\
kukuri finds a Japanese word inside a sentence, but an English word only as a whole. It ignores the
difference between capital and small letters.

Examples:
  kukuri topic join lobby
  kukuri search 東京
  kukuri search weave pattern --topic lobby
  kukuri search --json 明日";

const PROFILE_EXAMPLES: &str = "\
Set your own name and description with 'kukuri identity name'.

Examples:
  kukuri identity name Mika --about 'weaves, mostly'
  kukuri profile
  kukuri profile Mika
  kukuri profile --json";

const MUTE_EXAMPLES: &str = "\
Your node still stores the posts of a muted author and passes them on. It tells nobody.

Examples:
  kukuri mute npub10elfcs4fr0l0r8af98jlmgdh9c8tcxjvz9qkw038js35mp4dma8qzvjptg
  kukuri mute
  kukuri mute 7e7e9c42 --forget-files
  kukuri unmute 7e7e9c42";

const SYNC_EXAMPLES: &str = "\
Use it where no node keeps running, for example from cron. The exit code is 0 if kukuri met a member
in at least one of the topics, and 5 if it met none.

Examples:
  kukuri topic join lobby
  kukuri sync
  kukuri sync lobby --wait 60
  kukuri read lobby
  kukuri sync --json";

const PEERS_EXAMPLES: &str = "\
Examples:
  kukuri topic join lobby
  kukuri peers
  kukuri peers lobby --json";

const STATUS_EXAMPLES: &str = "\
Examples:
  kukuri status
  kukuri status --json";

const TOP_EXAMPLES: &str = concat!(
    "\
Keys: q ends, s changes the order of the topics, r reverses it, the arrows move in a long list.

Examples:
  ",
    by_shell!(posix: "kukuri up &", powershell: "Start-Process kukuri up"),
    "
  kukuri top
  kukuri top --once
  kukuri top --json"
);

const EXPLAIN_EXAMPLES: &str = "\
Examples:
  kukuri topic join lobby
  kukuri explain lobby
  kukuri explain lobby --json";

const DOCTOR_EXAMPLES: &str = "\
It changes nothing and asks for no passphrase. The exit code is 1 if something does not work.

Examples:
  kukuri doctor
  kukuri doctor --json
  kukuri doctor --bundle report.md";

#[cfg(unix)]
const CONFIG_EXAMPLES: &str = "\
Examples:
  kukuri config show
  kukuri config path
  mkdir -p \"$(dirname \"$(kukuri config path)\")\"
  kukuri config show --default > \"$(kukuri config path)\"";

#[cfg(windows)]
const CONFIG_EXAMPLES: &str = "\
Examples:
  kukuri config show
  kukuri config path
  notepad (kukuri config path)";

#[cfg(windows)]
const COMPLETIONS_EXAMPLES: &str = "\
Examples:
  kukuri completions powershell | Out-String | Invoke-Expression";

#[cfg(unix)]
const COMPLETIONS_EXAMPLES: &str = "\
Examples:
  mkdir -p ~/.local/share/bash-completion/completions ~/.config/fish/completions
  kukuri completions bash > ~/.local/share/bash-completion/completions/kukuri
  kukuri completions fish > ~/.config/fish/completions/kukuri.fish";

const MAN_EXAMPLES: &str = "\
Examples:
  kukuri man ~/.local/share/man/man1";

const JOIN_EXAMPLES: &str = concat!(
    "\
In the chat, /help lists the commands, such as /reply, /react and /search. To post a line that
begins with /, type //. Ctrl-C or Ctrl-D ends the chat, and you stay a member. /leave, or kukuri
topic leave, leaves the topic. If standard input is a pipe, each line becomes a post.

Examples:
  kukuri join lobby
  kukuri join '#weaving'
  ",
    by_shell!(posix: "tail -f", powershell: "Get-Content -Wait"),
    " sensor.log | kukuri join sensors
  cat lines.txt | kukuri --set keyring.passphrase_file=~/.kukuri-passphrase join lobby"
);

const DEMO_EXAMPLES: &str = "\
The demo needs no internet: it runs a private DHT, and uses only the loopback interface.

Examples:
  kukuri demo
  kukuri demo --keep";

mod backup;
mod bookmarks;
mod devices;
mod entries;
mod erase;
mod files;
mod help;
mod identity;
mod quotes;
mod shell;
mod topics;
mod web;

pub use backup::{BackupArgs, RestoreArgs};
pub use bookmarks::BookmarkCommand;
pub use devices::DeviceCommand;
pub use entries::{DeletionArgs, GetArgs, HistoryArgs, KvCommand, PageArgs, PutArgs, WatchArgs};
pub use erase::EraseArgs;
pub use files::{
    AttachArgs, AttachOption, FILE_WAIT_SECS, FileCommand, FileGetArgs, PhotoArgs, WhichFiles,
};
pub use help::{help_text, in_users_language, wrong_usage_text};
pub use identity::{ExportArgs, IdentityArgs, IdentityCommand, ImportArgs, NameArgs};
pub use quotes::QuoteArgs;
pub use shell::{ShellCommand, ShellLine};
pub use topics::{
    AcceptArgs, AdminCommand, InviteArgs, InvitesCommand, OwnerArgs, RemoveArgs, TopicCommand,
};
pub use web::{WebArgs, WebCommand};

#[cfg(test)]
mod tests;
