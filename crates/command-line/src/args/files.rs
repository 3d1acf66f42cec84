//! `kukuri file`, the files of `kukuri post`, and photos, as types. Parsing and help only.

use std::path::PathBuf;

use clap::{
    Arg, ArgAction, ArgMatches, Args, Command, FromArgMatches, Id, Subcommand, builder::Resettable,
    value_parser,
};
use kukuri_terminal::language::pick;

use super::{
    after_help::{AfterHelp, Examples, Text},
    shared,
};

/// How long a command waits by default for the next piece of a file, or for a member to fetch one.
pub const FILE_WAIT_SECS: u64 = 30;

/// `kukuri file`
#[derive(Debug, Subcommand)]
pub enum FileCommand {
    #[command(about = pick(
        "List the files of a topic's messages, oldest first (newest first with --json)",
        "トピックに送信されたファイルを古い順に表示する（--json では新しい順）",
    ))]
    #[command(alias = "ls", after_help = LIST_EXAMPLES)]
    List {
        #[arg(help = shared::topic())]
        topic: String,
        #[arg(help = pick("How many of the newest messages to print", "新しいものから何件か"))]
        #[arg(long, value_name = "N", default_value_t = 50, value_parser = value_parser!(u32).range(1..=1000))]
        limit: u32,
        #[arg(help = pick(
            "Only messages before this one: at least the first 8 digits of its id",
            "このメッセージより前だけ。ID の先頭 8 桁以上",
        ))]
        #[arg(long, value_name = "ID")]
        before: Option<String>,
    },
    #[command(about = pick(
        "Show a file, and who has it",
        "ファイルの情報と、持っている人を表示する",
    ))]
    #[command(after_help = SHOW_EXAMPLES)]
    Show(WhichFiles),
    #[command(about = pick(
        "Save a file; fetch it first if it is not here",
        "ファイルを保存する。このデバイスになければ先に取得する",
    ))]
    #[command(alias = "save", after_help = GET_EXAMPLES)]
    Get(FileGetArgs),
    #[command(about = pick(
        "Keep a file, or all files of a topic, on this device when kukuri makes room, and in \
         backups",
        "ファイル、またはトピックの全ファイルを保持する。空きを作るときも消さず、バックアップにも入れる",
    ))]
    #[command(after_help = KEEP_EXAMPLES, mut_arg("post", optional_post))]
    Keep {
        /// Which.
        #[command(flatten)]
        which: WhichFiles,
        #[arg(help = pick("Stop keeping it", "保持をやめる"))]
        #[arg(long)]
        undo: bool,
    },
    #[command(about = pick(
        "Remove a file from this device, and never fetch, show or serve it again",
        "ファイルをこのデバイスから破棄する。以後は取得も表示も配布もしない",
    ))]
    #[command(after_help = FORGET_EXAMPLES)]
    Forget {
        /// Which.
        #[command(flatten)]
        which: WhichFiles,
        #[arg(help = pick("Allow the file again", "破棄を取り消し、また取得できるようにする"))]
        #[arg(long)]
        undo: bool,
        #[arg(help = pick(
            "Do not ask whether to forget a file of yours that nobody else has",
            "ほかに誰も持っていない自分のファイルでも、破棄するかどうか確認しない",
        ))]
        #[arg(long, conflicts_with = "undo")]
        yes: bool,
    },
    #[command(about = pick("List the files that you have forgotten", "破棄したファイルを表示する"))]
    #[command(after_help = FORGOTTEN_EXAMPLES)]
    Forgotten {
        #[arg(help = pick(
            "Allow this file again: at least the first 8 digits of its id in the list, or 'all'",
            "このファイルの破棄を取り消す。一覧にある ID の先頭 8 桁以上、または 'all'（すべて）",
        ))]
        #[arg(long, value_name = "ID")]
        undo: Option<String>,
    },
}

/// The files of a post, one of them, or the file of an entry.
#[derive(Debug, Args)]
pub struct WhichFiles {
    #[arg(help = shared::topic())]
    pub topic: String,
    #[arg(help = pick(
        "The message: at least the first 8 digits of its id, or 'last' for the newest with files; /N \
         is one of its files",
        "メッセージ。ID の先頭 8 桁以上、または 'last'（ファイルのある最新のメッセージ）。/N でその N 番目のファイル",
    ))]
    #[arg(value_name = "ID[/N]", required_unless_present = "key")]
    pub post: Option<String>,
    #[arg(help = pick(
        "The file that this key holds, instead of a message's",
        "メッセージではなく、このキーに入っているファイル",
    ))]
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
    #[arg(help = pick(
        "Save it as this file or in this folder; - is standard output; by default under its name \
         in the current folder",
        "保存先のファイルかフォルダー。- は標準出力。省略すると、今のフォルダーに元の名前で保存する",
    ))]
    #[arg(long, short, value_name = "FILE")]
    pub output: Option<PathBuf>,
    #[arg(help = pick("Replace the file if there is one", "ファイルがあれば置き換える"))]
    #[arg(long, requires = "output")]
    pub overwrite: bool,
    #[arg(help = pick(
        "Save the small copy that the mailbox has brought of a photo that is not here",
        "まだ届いていない写真の代わりに、メールボックスで届いた縮小版を保存する",
    ))]
    #[arg(long)]
    pub small_copy: bool,
    #[arg(help = pick(
        "Give up after this many seconds in which nothing of the file has come",
        "この秒数のあいだ何も届かなければあきらめる",
    ))]
    #[arg(long, value_name = "SECS", default_value_t = FILE_WAIT_SECS, value_parser = value_parser!(u64).range(1..=86_400))]
    pub wait: u64,
}

/// What `kukuri identity photo` and `kukuri topic photo` take.
#[derive(Debug, Args)]
pub struct PhotoArgs {
    #[arg(help = pick(
        "The picture: JPEG, PNG, GIF or WebP; - is standard input",
        "画像。JPEG、PNG、GIF、WebP のいずれか。- は標準入力",
    ))]
    #[arg(required_unless_present = "remove")]
    pub file: Option<PathBuf>,
    #[arg(help = pick("Remove the photo", "写真を外す"))]
    #[arg(long = "undo", conflicts_with = "file")]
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
            .help(pick(
                "Add a picture or another file, up to 10 times; - is standard input",
                "画像やファイルを添付する。10 回まで指定できる。- は標準入力",
            ));
        let alt = repeated("alt").value_name("TEXT").help(pick(
            "Describe the file of the --attach before it",
            "直前の --attach のファイルに説明を付ける",
        ));
        // A flag would remember only its last place.
        let original = repeated("original")
            .num_args(0)
            .default_missing_value("given")
            .help(pick(
                "Send the file of the --attach before it unchanged, with its metadata",
                "直前の --attach のファイルを、メタデータも含めてそのまま送る",
            ));
        command.args([attach, alt, original])
    }

    fn augment_args_for_update(command: Command) -> Command {
        Self::augment_args(command)
    }
}

impl FromArgMatches for AttachArgs {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        let positions = |name| matches.indices_of(name).into_iter().flatten();
        let paths = matches.get_many("attach").into_iter().flatten().cloned();
        let alts = matches.get_many("alt").into_iter().flatten().cloned();
        let mut options: Vec<(usize, AttachOption)> = positions("attach")
            .zip(paths.map(AttachOption::File))
            .chain(positions("alt").zip(alts.map(AttachOption::Alt)))
            .chain(positions("original").map(|at| (at, AttachOption::Original)))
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

pub(super) const FILE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Files travel from member to member. If you fetch a file, your node also gives it to members who ask.",
        "ファイルはメンバーどうしで直接やり取りする。取得したファイルは、自分のノードからほかのメンバーにも渡る。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri post lobby look --attach heron.jpg --alt 'A heron on the weir'",
        "kukuri file list lobby",
        "kukuri file get lobby last -o copy.jpg",
        "kukuri file keep lobby last",
    ]),
]);

const LIST_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "The other commands take the first column. 'copies' counts the other devices that have said that they\n\
         have the file.",
        "ほかのコマンドには最初の列を指定する。「コピー」は、そのファイルを持っていると知らせてきた\n\
         ほかのデバイスの数。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri file list lobby",
        "kukuri file list lobby --limit 5 --json",
    ]),
]);

const SHOW_EXAMPLES: AfterHelp = AfterHelp(&[Examples(&[
    "kukuri topic join lobby",
    "kukuri post lobby --attach heron.jpg",
    "kukuri file show lobby last",
    "kukuri file show lobby last/1 --json",
])]);

const GET_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Without /N, kukuri saves all files of the message. A file appears only when it is whole and checked.\n\
         After Ctrl-C or a crash, the same command fetches only the rest. The exit code is 5 if no member who\n\
         has the file can be reached.",
        "/N を付けなければ、メッセージのファイルをすべて保存する。保存先にファイルができるのは、全体がそろって検証が\n\
         済んでから。Ctrl-C やクラッシュの後は、同じコマンドで残りだけを取得する。持っているメンバーに\n\
         つながらなければ終了コードは 5 になる。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri post lobby --attach heron.jpg --attach manual.pdf",
        "kukuri file get lobby last/1 -o copy.jpg",
        concat!(
            "kukuri file get lobby last/2 -o ",
            by_shell!(posix: "- | wc -c", powershell: "copy.pdf")
        ),
        "mkdir saved",
        "kukuri file get lobby last -o saved",
    ]),
]);

const KEEP_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "kukuri never removes a kept file to make room, and your node fetches it if it is not here. Files of\n\
         private topics stay anyway, unless you have set storage.files_bytes_max.",
        "保持したファイルは、空きを作るために消されることがない。このデバイスになければ、ノードが取得する。\n\
         非公開トピックのファイルは、storage.files_bytes_max を設定しない限り、保持しなくても残る。",
    ),
    Text(
        "Without a message, kukuri keeps all files that the topic has now, except those of muted people. For the files\n\
         that come later, run it again.",
        "メッセージを指定しないと、トピックに今あるファイルをすべて保持する（ミュートした人のものは除く）。後から\n\
         届くファイルも保持するには、もう一度実行する。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri post lobby --attach manual.pdf",
        "kukuri file keep lobby last",
        "kukuri file keep lobby last --undo",
        "kukuri file keep lobby",
    ]),
]);

const FORGET_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "It stays forgotten, whoever sends it again. Other members keep their copies, and the message stays.",
        "誰かがまた送信しても、破棄したままになる。ほかのメンバーのコピーと、メッセージそのものは残る。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri post lobby --attach heron.jpg",
        "kukuri file forget lobby last --yes",
        "kukuri file forget lobby last --undo",
    ]),
]);

const FORGOTTEN_EXAMPLES: AfterHelp = AfterHelp(&[Examples(&[
    "kukuri file forgotten",
    "kukuri file forgotten --undo all",
])]);

pub(super) const OWN_PHOTO_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "kukuri cuts a square of 256 pixels from the middle. Only the members of your private topics and direct messages\n\
         get it.",
        "中央を 256 ピクセルの正方形に切り抜く。写真が届くのは、非公開トピックのメンバーとダイレクトメッセージの相手だけ。",
    ),
    Examples(&[
        "kukuri identity photo me.jpg",
        "kukuri identity photo --undo",
    ]),
]);

pub(super) const TOPIC_PHOTO_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "kukuri cuts a square of 256 pixels from the middle. Only an admin can choose it.",
        "中央を 256 ピクセルの正方形に切り抜く。写真を選べるのは管理者だけ。",
    ),
    Examples(&[
        "kukuri topic create family",
        "kukuri topic photo family heron.jpg",
        "kukuri topic photo family --undo",
    ]),
]);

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
