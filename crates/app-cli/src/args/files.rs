//! `kukuri file`, the files of `kukuri post`, and photos, as types. Parsing and help only.

use std::path::PathBuf;

use clap::{
    Arg, ArgAction, ArgMatches, Args, Command, FromArgMatches, Id, Subcommand, builder::Resettable,
    value_parser,
};

/// How long a command waits by default for the next piece of a file, or for a member to fetch one.
pub const FILE_WAIT_SECS: u64 = 30;

/// `kukuri file`
#[derive(Debug, Subcommand)]
pub enum FileCommand {
    /// List the files of a topic's posts, oldest first; with --json newest first
    #[command(alias = "ls", after_help = LIST_EXAMPLES)]
    List {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
        /// How many of the newest posts to print
        #[arg(long, value_name = "N", default_value_t = 50, value_parser = value_parser!(u32).range(1..=1000))]
        limit: u32,
        /// Only posts before this one: at least the first 8 digits of its id
        #[arg(long, value_name = "ID")]
        before: Option<String>,
    },
    /// Show a file, and who has it
    #[command(after_help = SHOW_EXAMPLES)]
    Show(WhichFiles),
    /// Save a file; fetch it first if it is not here
    #[command(alias = "save", after_help = GET_EXAMPLES)]
    Get(FileGetArgs),
    /// Keep a file, or all files of a topic, on this device when kukuri makes room, and in backups
    #[command(after_help = KEEP_EXAMPLES, mut_arg("post", optional_post))]
    Keep {
        /// Which.
        #[command(flatten)]
        which: WhichFiles,
        /// Keep it no longer
        #[arg(long)]
        undo: bool,
    },
    /// Remove a file from this device, and never fetch, show or serve it again
    #[command(after_help = FORGET_EXAMPLES)]
    Forget {
        /// Which.
        #[command(flatten)]
        which: WhichFiles,
        /// Allow the file again
        #[arg(long)]
        undo: bool,
        /// Do not ask whether to forget a file of yours that nobody else has
        #[arg(long, conflicts_with = "undo")]
        yes: bool,
    },
    /// List the files that you have forgotten
    #[command(after_help = FORGOTTEN_EXAMPLES)]
    Forgotten {
        /// Allow this file again: at least the first 8 digits of its id in the list, or 'all'
        #[arg(long, value_name = "ID")]
        undo: Option<String>,
    },
}

/// The files of a post, one of them, or the file of an entry.
#[derive(Debug, Args)]
pub struct WhichFiles {
    /// Name of the topic, or id: and the beginning of its id
    pub topic: String,
    /// The post: at least the first 8 digits of its id, or 'last' for the newest with files; /N is one of its files
    #[arg(value_name = "POST[/N]", required_unless_present = "key")]
    pub post: Option<String>,
    /// The file that this key holds, instead of a post's
    #[arg(long, value_name = "KEY", conflicts_with = "post")]
    pub key: Option<String>,
}

/// `file keep` without a post means the whole topic.
fn optional_post(post: Arg) -> Arg {
    post.required_unless_present(Resettable::<Id>::Reset)
}

/// What `kukuri file get` takes.
#[derive(Debug, Args)]
pub struct FileGetArgs {
    /// Which.
    #[command(flatten)]
    pub which: WhichFiles,
    /// Save it as this file or in this folder; - is standard output; by default under its name in the current folder
    #[arg(long, short, value_name = "FILE")]
    pub output: Option<PathBuf>,
    /// Replace the file if there is one
    #[arg(long, requires = "output")]
    pub overwrite: bool,
    /// Give up after this many seconds in which nothing of the file has come
    #[arg(long, value_name = "SECS", default_value_t = FILE_WAIT_SECS, value_parser = value_parser!(u64).range(1..=86_400))]
    pub wait: u64,
}

/// What `kukuri identity photo` and `kukuri topic photo` take.
#[derive(Debug, Args)]
pub struct PhotoArgs {
    /// The picture: JPEG, PNG, GIF or WebP
    #[arg(required_unless_present = "remove")]
    pub file: Option<PathBuf>,
    /// Remove the photo
    #[arg(long, conflicts_with = "file")]
    pub remove: bool,
}

/// The options of `kukuri post` that concern files, in the order in which they were given.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct AttachArgs(pub Vec<AttachOption>);

/// One of them.
#[derive(Debug, PartialEq, Eq)]
pub enum AttachOption {
    /// `--attach`
    File(PathBuf),
    /// `--alt`
    Alt(String),
    /// `--original`
    Original,
}

// Derived arguments would lose the order, which says to which file an option belongs.
impl Args for AttachArgs {
    fn augment_args(command: Command) -> Command {
        let repeated = |name: &'static str| Arg::new(name).long(name).action(ArgAction::Append);
        let attach = repeated("attach")
            .value_name("FILE")
            .value_parser(value_parser!(PathBuf))
            .help("Add a picture or another file, up to 10 times");
        let alt = repeated("alt")
            .value_name("TEXT")
            .help("Describe the file of the --attach before it");
        // A flag would remember only its last place.
        let original = repeated("original")
            .num_args(0)
            .default_missing_value("given")
            .help("Send the file of the --attach before it unchanged, with its metadata");
        command.args([attach, alt, original])
    }

    fn augment_args_for_update(command: Command) -> Command {
        Self::augment_args(command)
    }
}

impl FromArgMatches for AttachArgs {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        let places = |name| matches.indices_of(name).into_iter().flatten();
        let paths = matches.get_many("attach").into_iter().flatten().cloned();
        let alts = matches.get_many("alt").into_iter().flatten().cloned();
        let mut options: Vec<(usize, AttachOption)> = places("attach")
            .zip(paths.map(AttachOption::File))
            .chain(places("alt").zip(alts.map(AttachOption::Alt)))
            .chain(places("original").map(|at| (at, AttachOption::Original)))
            .collect();
        options.sort_by_key(|(at, _)| *at);
        Ok(Self(
            options.into_iter().map(|(_, option)| option).collect(),
        ))
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        *self = Self::from_arg_matches(matches)?;
        Ok(())
    }
}

pub(super) const FILE_EXAMPLES: &str = "\
Files travel from member to member. If you fetch a file, your node also gives it to members who ask.

Examples:
  kukuri topic join lobby
  kukuri post lobby look --attach heron.jpg --alt 'A heron on the weir'
  kukuri file list lobby
  kukuri file get lobby last -o copy.jpg
  kukuri file keep lobby last";

const LIST_EXAMPLES: &str = "\
The other commands take the first column. 'copies' counts the other devices that have said that they
have the file.

Examples:
  kukuri topic join lobby
  kukuri file list lobby
  kukuri file list lobby --limit 5 --json";

const SHOW_EXAMPLES: &str = "\
Examples:
  kukuri topic join lobby
  kukuri post lobby --attach heron.jpg
  kukuri file show lobby last
  kukuri file show lobby last/1 --json";

const GET_EXAMPLES: &str = concat!(
    "\
Without /N, kukuri saves all files of the post. A file appears only when it is whole and checked.
After Ctrl-C or a crash, the same command fetches only the rest. The exit code is 5 if no member who
has the file can be reached.

Examples:
  kukuri topic join lobby
  kukuri post lobby --attach heron.jpg --attach manual.pdf
  kukuri file get lobby last/1 -o copy.jpg
  kukuri file get lobby last/2 -o ",
    by_shell!(posix: "- | wc -c", powershell: "copy.pdf"),
    "
  mkdir saved
  kukuri file get lobby last -o saved"
);

const KEEP_EXAMPLES: &str = "\
When files reach storage.files_bytes_max, kukuri removes other people's files, those of public
topics first, but never a kept one. If the file is not here, your node fetches it.

Without a post, kukuri keeps all files that the topic has now, except those of muted people. For the files
that come later, run it again.

Examples:
  kukuri topic join lobby
  kukuri post lobby --attach manual.pdf
  kukuri file keep lobby last
  kukuri file keep lobby last --undo
  kukuri file keep lobby";

const FORGET_EXAMPLES: &str = "\
It stays forgotten, whoever posts it again. Other members keep their copies, and the post stays.

Examples:
  kukuri topic join lobby
  kukuri post lobby --attach heron.jpg
  kukuri file forget lobby last --yes
  kukuri file forget lobby last --undo";

const FORGOTTEN_EXAMPLES: &str = "\
Examples:
  kukuri file forgotten
  kukuri file forgotten --undo all";

pub(super) const OWN_PHOTO_EXAMPLES: &str = "\
kukuri cuts a square of 256 pixels from the middle. Only the members of your private topics and talks
get it.

Examples:
  kukuri identity photo me.jpg
  kukuri identity photo --remove";

pub(super) const TOPIC_PHOTO_EXAMPLES: &str = "\
kukuri cuts a square of 256 pixels from the middle. Only an admin can choose it.

Examples:
  kukuri topic create family --private
  kukuri topic photo family heron.jpg
  kukuri topic photo family --remove";

#[cfg(test)]
mod tests {
    use clap::Parser as _;

    use super::AttachOption::{Alt, File, Original};
    use crate::args::{Cli, Command};

    #[test]
    fn the_options_of_files_keep_their_order() {
        let line = "kukuri post lobby --attach a --original hi --alt one --attach=b --attach c --alt=two --original";
        let parsed = Cli::try_parse_from(line.split(' ')).expect("valid");
        let Command::Post(post) = parsed.command else {
            panic!("{parsed:?}");
        };
        let expected = [
            File("a".into()),
            Original,
            Alt("one".into()),
            File("b".into()),
            File("c".into()),
            Alt("two".into()),
            Original,
        ];
        assert_eq!(post.attach.0, expected);
        assert_eq!(post.text.as_deref(), Some("hi"));
    }
}
