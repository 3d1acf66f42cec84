//! `kukuri kv`, as types: the commands on entries, and how a value, a condition and a time to live
//! are written.
//!
//! Must never read a value: that is done by `commands::entries`, and only once the command runs.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use kukuri_application::engine::Condition;
use kukuri_domain::EventRef;

/// Longest time to live: about a century. What is to stay longer needs none.
const TTL_DAYS_MAX: u64 = 36_500;

/// `kukuri kv`
#[derive(Debug, Subcommand)]
pub enum KvCommand {
    /// Store a value under a key
    #[command(alias = "set", after_help = PUT_EXAMPLES)]
    Put {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
        /// What is stored, and when.
        #[command(flatten)]
        put: PutArgs,
        /// Seconds to wait for a member to receive it, if no node is running: by default 10, with files 30
        #[arg(long, value_name = "SECS")]
        wait: Option<u64>,
    },
    /// Print the value of a key, byte for byte
    #[command(after_help = GET_EXAMPLES)]
    Get {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
        /// Which key, and how recent a value.
        #[command(flatten)]
        get: GetArgs,
    },
    /// List the keys that have a value, with their values
    #[command(alias = "ls", after_help = LIST_EXAMPLES)]
    List {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
        /// Which.
        #[command(flatten)]
        page: PageArgs,
    },
    /// Delete a key
    #[command(aliases = ["rm", "del"], after_help = DELETE_EXAMPLES)]
    Delete {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
        /// Which, and when.
        #[command(flatten)]
        deletion: DeletionArgs,
        /// Seconds to wait for a member to receive it, if no node is running
        #[arg(long, value_name = "SECS", default_value_t = 10)]
        wait: u64,
    },
    /// Print changes as they happen
    #[command(after_help = WATCH_EXAMPLES)]
    Watch {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
        /// What.
        #[command(flatten)]
        watch: WatchArgs,
    },
    /// List the writes to a key; the one that counts comes first
    #[command(after_help = HISTORY_EXAMPLES)]
    History {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
        /// Of which key.
        #[command(flatten)]
        history: HistoryArgs,
    },
    /// Explain the value of a key: the write that counts, and why the others lost
    #[command(after_help = WHY_EXAMPLES)]
    Why {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
        /// The key
        key: String,
    },
    /// Write the entries of a file of JSON lines
    #[command(after_help = IMPORT_EXAMPLES)]
    Import {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
        /// The file; leave it out or write - to read standard input
        file: Option<PathBuf>,
        /// Take the files of entries from this folder, which 'kv export --files' has filled
        #[arg(long, value_name = "DIR")]
        files: Option<PathBuf>,
        /// Seconds to wait for a member to receive them, if no node is running
        #[arg(long, value_name = "SECS", default_value_t = 10)]
        wait: u64,
    },
    /// Print the entries as JSON lines
    #[command(after_help = EXPORT_EXAMPLES)]
    Export {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
        /// Only keys that begin with this text
        #[arg(default_value = "", hide_default_value = true)]
        prefix: String,
        /// Save the files that entries hold in this folder; fetch them first if they are not here
        #[arg(long, value_name = "DIR")]
        files: Option<PathBuf>,
    },
}

/// Which key is read.
#[derive(Debug, Clone, Args)]
pub struct GetArgs {
    /// The key
    pub key: String,
    /// Sync with a member first; fail with the exit code 5 if none answers
    #[arg(long)]
    pub fresh: bool,
    /// If the key holds a file, print its URL and not its bytes
    #[arg(long)]
    pub reference: bool,
    /// Seconds to wait for a member with --fresh, and for the next piece of a file
    #[arg(long, value_name = "SECS", default_value_t = super::SYNC_WAIT_SECS, value_parser = clap::value_parser!(u64).range(1..=600))]
    pub wait: u64,
}

/// A page of keys.
#[derive(Debug, Clone, Args)]
pub struct PageArgs {
    /// Only keys that begin with this text
    #[arg(default_value = "", hide_default_value = true)]
    pub prefix: String,
    /// How many keys at most; without it 100 on a terminal, and all in a file or pipe
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=1000))]
    pub limit: Option<u32>,
    /// Only keys after this one
    #[arg(long, value_name = "KEY")]
    pub after: Option<String>,
}

/// Which key is deleted, and when.
#[derive(Debug, Clone, Args)]
pub struct DeletionArgs {
    /// The key
    pub key: String,
    /// Delete only if the key is at this revision here: at least the first 8 digits
    #[arg(long, value_name = "REVISION")]
    pub if_revision: Option<EventRef>,
}

/// What is followed.
#[derive(Debug, Clone, Args)]
pub struct WatchArgs {
    /// Only keys that begin with this text
    #[arg(default_value = "", hide_default_value = true)]
    pub prefix: String,
    /// Print the present values first
    #[arg(long)]
    pub current: bool,
}

/// Writes to a key.
#[derive(Debug, Clone, Args)]
pub struct HistoryArgs {
    /// The key
    pub key: String,
    /// How many at most
    #[arg(long, value_name = "N", default_value_t = 100, value_parser = clap::value_parser!(u32).range(1..=1000))]
    pub limit: u32,
}

/// What is stored under which key, and when.
#[derive(Debug, Clone, Args)]
pub struct PutArgs {
    /// The key: 1 to 256 bytes of UTF-8
    pub key: String,
    /// The value, up to 64 KiB ('' is an empty one); leave it out or write - to read standard input, byte for byte
    #[arg(conflicts_with = "file", allow_negative_numbers = true)]
    pub value: Option<String>,
    /// Take the value from this file, byte for byte; - is standard input
    #[arg(long, value_name = "FILE")]
    pub file: Option<PathBuf>,
    /// Write only if the key is at this revision here; 'none' means that the key holds nothing here
    ///
    /// kukuri first syncs with a member, if one answers within the time of --wait. It is no lock: another
    /// member may write to the same key at the same time; then the later write counts for everybody, and
    /// 'why' shows both.
    #[arg(long, value_name = "REVISION|none", value_parser = condition)]
    pub if_revision: Option<Condition>,
    /// The value expires after this time: 90s, 15m, 12h or 30d
    #[arg(long, value_name = "TIME", value_parser = ttl_ms)]
    pub ttl: Option<u64>,
}

/// The condition that `--if-revision` sets.
fn condition(text: &str) -> Result<Condition, String> {
    if text == "none" {
        return Ok(Condition::Absent);
    }
    let named = text.parse::<EventRef>();
    named
        .map(Condition::Revision)
        .map_err(|error| format!("{error}, or none"))
}

/// A time to live in milliseconds.
pub(super) fn ttl_ms(text: &str) -> Result<u64, String> {
    let form = || "expected a number of seconds, minutes, hours or days: 90s, 15m, 12h, 30d";
    let unit = text.chars().last().ok_or_else(form)?;
    let unit_secs = match unit {
        's' => 1,
        'm' => 60,
        'h' => 60 * 60,
        'd' => 24 * 60 * 60,
        _ => return Err(form().to_owned()),
    };
    let digits = &text[..text.len() - 1];
    let is_number = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    if !is_number {
        return Err(form().to_owned());
    }
    let most = TTL_DAYS_MAX * 24 * 60 * 60;
    // Beyond every number is too long, as below.
    let secs = digits.parse::<u64>().ok();
    match secs.and_then(|n| n.checked_mul(unit_secs)) {
        Some(secs @ 1..) if secs <= most => Ok(secs * 1_000),
        _ => Err(format!("expected 1s to {TTL_DAYS_MAX}d")),
    }
}

pub(super) const KV_EXAMPLES: &str = "\
Every member of a topic can write every key, and anyone who knows the name of a public topic can
join it. If two members write to a key, the later write counts for everybody; 'why' shows both.

Examples:
  kukuri topic join lobby
  kukuri kv put lobby config/colour indigo
  kukuri kv get lobby config/colour
  kukuri kv list lobby config/
  kukuri kv watch lobby config/ --current
  kukuri kv why lobby config/colour
  kukuri kv export lobby > entries.jsonl";

const PUT_EXAMPLES: &str = "\
When the command ends, the value is on the disk. If no member has received it yet, kukuri will send
it when your node runs and another member is online.

More than 64 KiB from a file or from standard input become a file of up to 4 GiB. Members fetch it from
your node, so keep that running until somebody has it.

Examples:
  kukuri topic join lobby
  kukuri kv put lobby config/colour indigo
  kukuri kv put lobby logo --file logo.png
  kukuri kv put lobby manual.pdf --file manual.pdf
  hostname | kukuri kv put lobby machines/desk -
  kukuri kv put lobby lock/printer mika --if-revision none --ttl 15m";

const GET_EXAMPLES: &str = "\
On a terminal, kukuri shows control characters by their numbers, and ends the line. A file or a pipe
gets the exact bytes. The exit code is 8 if the key holds nothing.

If the key holds a file that is not here, kukuri fetches it first; the exit code is 5 if no member who
has it can be reached. --json only describes the file.

Examples:
  kukuri topic join lobby
  kukuri kv put lobby config/colour indigo
  kukuri kv get lobby config/colour
  kukuri kv get lobby config/colour --fresh
  kukuri kv get lobby config/colour > colour.txt
  kukuri kv get lobby config/colour --json";

const LIST_EXAMPLES: &str = "\
Examples:
  kukuri topic join lobby
  kukuri kv list lobby
  kukuri kv list lobby config/
  kukuri kv list lobby --limit 20 --after config/colour
  kukuri kv list lobby --json";

const DELETE_EXAMPLES: &str = "\
kukuri deletes the key for all members. A later write brings it back. The exit code is 8 if the key
holds nothing.

Examples:
  kukuri topic join lobby
  kukuri kv put lobby config/colour indigo
  kukuri kv delete lobby config/colour";

const WATCH_EXAMPLES: &str = "\
kukuri prints a line when a key gets a new value, is deleted, or expires. If several writes to one
key follow each other quickly, it may skip the earlier ones. Ctrl-C ends the command.

Examples:
  kukuri topic join lobby
  kukuri kv put lobby config/colour indigo
  kukuri kv watch lobby
  kukuri kv watch lobby config/ --current
  kukuri kv watch lobby config/ --json";

const HISTORY_EXAMPLES: &str = "\
kukuri keeps all writes for at least 30 days.

Examples:
  kukuri topic join lobby
  kukuri kv put lobby config/colour indigo
  kukuri kv history lobby config/colour
  kukuri kv history lobby config/colour --limit 5 --json";

const WHY_EXAMPLES: &str = "\
Each write has a clock: milliseconds, and a counter after +. It is always later than the clocks of
all writes that its author had seen. The write with the latest clock counts. If two clocks are
equal, the write of the author with the greater public key counts.

Examples:
  kukuri topic join lobby
  kukuri kv put lobby config/colour indigo
  kukuri kv why lobby config/colour
  kukuri kv why lobby config/colour --json";

const IMPORT_EXAMPLES: &str = "\
Each line is an object with 'key', and 'value' or 'value_base64'. It may have 'expires_at'; kukuri
ignores other fields. The file may also hold an array of such objects. kukuri checks all lines
before it writes the first entry, and skips keys that have the same value already. After Ctrl-C, run
the same command again to write the rest.

Examples:
  kukuri topic join lobby
  kukuri kv import lobby entries.jsonl
  kukuri --profile work topic join team
  kukuri kv export lobby | kukuri --profile work kv import team -";

const EXPORT_EXAMPLES: &str = "\
If somebody changes an entry during the export, you get either the old or the new value.

Examples:
  kukuri topic join lobby
  kukuri kv export lobby > entries.jsonl
  kukuri kv export lobby config/
  kukuri kv export lobby --files exported > entries.jsonl
  kukuri kv import lobby entries.jsonl --files exported";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_to_live_have_a_unit() {
        for (text, ms) in [
            ("1s", 1_000),
            ("90s", 90_000),
            ("15m", 900_000),
            ("12h", 43_200_000),
            ("30d", 2_592_000_000),
            ("36500d", 3_153_600_000_000),
        ] {
            assert_eq!(ttl_ms(text), Ok(ms), "{text}");
        }
        let wrong = [
            "",
            "s",
            "90",
            "0s",
            "-1s",
            "+1s",
            "1.5h",
            "1 h",
            "1w",
            "1日",
            "36501d",
            "99999999999999999999s",
            "９s",
        ];
        for text in wrong {
            assert!(ttl_ms(text).is_err(), "{text}");
        }
    }

    #[test]
    fn a_condition_is_a_revision_or_none() {
        assert_eq!(condition("none"), Ok(Condition::Absent));
        let named = "3fa2bb01".parse().expect("a revision");
        assert_eq!(condition("3fa2bb01"), Ok(Condition::Revision(named)));
        assert!(condition("3fa2").is_err());
        assert!(condition("None").is_err());
    }
}
