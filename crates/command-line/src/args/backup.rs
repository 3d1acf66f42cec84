//! `kukuri backup` and `kukuri restore`, as types.
//!
//! Must never take a passphrase as an argument, which other programs can read.

use std::path::PathBuf;

use clap::Args;
use kukuri_terminal::language::pick;

use super::after_help::{AfterHelp, Examples, Text};

pub(super) const BACKUP_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "The file holds your account, the keys and files of your private topics, the whole database, and the files\n\
         that you sent or keep. A passphrase of at least 12 characters protects it. You can make a backup while\n\
         your node runs. kukuri reads the file back before it says that it is done, names each key that the file\n\
         lacks, and counts the files that it leaves out. The file does not hold config.toml.",
        "バックアップには、あなたのアカウント、非公開トピックの鍵とファイル、データベース全体と、自分が送信したファイルや\n\
         残すと決めたファイルが入り、12 文字以上のパスフレーズで暗号化されます。ノードが動いている間も作れます。kukuri は\n\
         読み返してから、できたと伝えます。入っていない鍵と、入れなかったファイルの数も知らせます。config.toml は入りません。",
    ),
    Text(
        "With --auto, your node writes DATE.backup into a subfolder every day, and again when you get a new key.\n\
         The newest seven stay. Your own and kept files, and all files of private topics, go beside them, once.",
        "--auto を付けると、ノードが毎日、また新しい鍵を得るたびに、サブフォルダーへ 日付.backup を書き、新しいほうから\n\
         7 つを残します。自分のファイル、残すファイル、非公開トピックのすべてのファイルは、その横に一度だけ書かれます。",
    ),
    Examples(&[
        "kukuri backup --auto /media/usb/",
        "kukuri backup --auto --undo",
        "kukuri backup /media/usb/kukuri.backup",
        "kukuri backup kukuri.backup --passphrase-file ~/.export-passphrase",
        "kukuri backup kukuri.backup --passphrase-file ~/.export-passphrase --yes",
        "kukuri backup --check kukuri.backup --passphrase-file ~/.export-passphrase",
    ]),
]);

pub(super) const RESTORE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "kukuri never replaces a profile: the profile that you name must be a new one. It gets the account, the\n\
         topics and the messages of the backup, and device keys of its own. A lost device can still read your\n\
         private topics until you remove it with --lost; on a terminal, kukuri asks. Then follow the checklist\n\
         of 'kukuri device list'.",
        "kukuri はプロファイルを上書きしません。新しいプロファイルを指定してください。バックアップのアカウント、トピック、\n\
         メッセージを受け継ぎ、デバイスの鍵は新しくなります。なくしたデバイスは、--lost で外すまで非公開トピックを読めます。\n\
         ターミナルで実行すると kukuri が尋ねます。その後は kukuri device list のチェックリストに従ってください。",
    ),
    Text(
        "To try a backup, use 'kukuri backup --check'. To read an old one, use 'kukuri export --backup'.",
        "バックアップを試すには kukuri backup --check、古いバックアップを読むには kukuri export --backup を使います。",
    ),
    Examples(&[
        "kukuri restore /media/usb/",
        "kukuri restore /media/usb/kukuri.backup --lost all",
        "kukuri backup kukuri.backup --passphrase-file ~/.export-passphrase",
        "kukuri --profile laptop restore kukuri.backup --passphrase-file ~/.export-passphrase",
    ]),
]);

pub(super) const RESCUE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "The database holds the keys of your private topics, their owner keys and all messages. kukuri copies what\n\
         it can still read into a new database, keeps the damaged one beside it, and says what is missing. It\n\
         leaves a sound database as it is. Stop the node first. The disk needs room for two copies.",
        "データベースには、非公開トピックの鍵、所有者の鍵、すべてのメッセージが入っています。kukuri はまだ読めるものを\n\
         新しいデータベースに写し、壊れたものはその横に残して、足りないものを知らせます。壊れていないデータベースは\n\
         変更しません。先にノードを止めてください。ディスクにはデータベース 2 つ分の空きが要ります。",
    ),
    Examples(&[
        "kukuri --profile trial topic join lobby",
        "kukuri --profile trial rescue",
    ]),
]);

/// What `kukuri backup` takes.
#[derive(Debug, Args)]
pub struct BackupArgs {
    #[arg(help = pick(
        "The file to write, which only you can read; - is standard output",
        "書き出すファイル。自分だけが読める。- は標準出力",
    ))]
    #[arg(required_unless_present_any = ["auto", "no_reminders", "check"])]
    pub file: Option<PathBuf>,
    #[arg(help = pick(
        "Make no backup, but read this one, or the newest in this folder, to see that it could be restored",
        "バックアップは作らず、このバックアップ（フォルダーなら最新のもの）を読んで、復元できることを確かめる",
    ))]
    #[arg(long, value_name = "BACKUP")]
    #[arg(conflicts_with_all = ["file", "auto", "undo", "no_reminders", "yes", "all_files", "allow_fewer_files"])]
    pub check: Option<PathBuf>,
    #[arg(help = pick(
        "Make a backup into this folder now, and every day while your node runs",
        "このフォルダーに今すぐバックアップを作り、ノードが動いている間は毎日作る",
    ))]
    #[arg(long, value_name = "FOLDER")]
    #[arg(conflicts_with_all = ["file", "yes", "all_files", "allow_fewer_files"])]
    pub auto: Option<Option<PathBuf>>,
    #[arg(help = pick(
        "With --auto: stop the daily backups; those that were made stay",
        "--auto と一緒に使う。毎日のバックアップをやめる。作成済みのものは残る",
    ))]
    #[arg(long, requires = "auto", conflicts_with_all = ["file", "no_reminders"])]
    pub undo: bool,
    #[arg(help = pick(
        "Make no backup, and stop warning that there is none, until you make one",
        "バックアップは作らず、次に作るまで、バックアップがないという警告をやめる",
    ))]
    #[arg(long, conflicts_with_all = ["file", "auto", "yes", "all_files", "allow_fewer_files"])]
    pub no_reminders: bool,
    #[arg(help = pick(
        "Replace the file if it exists, without a question",
        "ファイルがあれば、尋ねずに置き換える",
    ))]
    #[arg(long)]
    pub yes: bool,
    #[arg(help = pick(
        "Also include other people's files in public topics, as far as they are on this device",
        "このデバイスにある、公開トピックのほかの人のファイルも入れる",
    ))]
    #[arg(long)]
    pub all_files: bool,
    #[arg(help = pick(
        "Replace an earlier backup even if it holds files that the new one lacks",
        "新しいバックアップに入らないファイルが以前のバックアップにあっても、置き換える",
    ))]
    #[arg(long)]
    pub allow_fewer_files: bool,
    #[arg(help = pick(
        "File whose first line is the passphrase of the backup; without it, kukuri asks on the \
         terminal",
        "最初の行がバックアップのパスフレーズであるファイル。省略するとターミナルで尋ねる",
    ))]
    #[arg(long, value_name = "FILE")]
    pub passphrase_file: Option<PathBuf>,
}

/// What `kukuri restore` takes.
#[derive(Debug, Args)]
pub struct RestoreArgs {
    #[arg(help = pick(
        "The backup, or a folder from which kukuri takes the newest that opens; - is standard input",
        "バックアップのファイル。フォルダーなら、その中で開ける最新のものを使う。- は標準入力",
    ))]
    pub file: PathBuf,
    #[arg(help = pick(
        "Remove this lost device from your private topics for ever: its name, at least 8 digits of \
         its key, 'all' or 'none'",
        "なくしたデバイスを非公開トピックから永久に外す。デバイスの名前、鍵の 8 桁以上、all、または none",
    ))]
    #[arg(long, value_name = "DEVICE")]
    pub lost: Vec<String>,
    #[arg(help = pick(
        "Nobody can get into the lost devices: they were erased or destroyed",
        "なくしたデバイスは消去済みか壊れていて、誰にも中を見られない",
    ))]
    #[arg(long, requires = "lost")]
    pub wiped: bool,
    #[arg(help = pick(
        "No owner key was on the lost devices",
        "なくしたデバイスに所有者の鍵はなかった",
    ))]
    #[arg(long, requires = "lost")]
    pub no_owner_keys: bool,
    #[arg(help = pick(
        "File whose first line is the passphrase of the backup; without it, kukuri asks on the \
         terminal",
        "最初の行がバックアップのパスフレーズであるファイル。省略するとターミナルで尋ねる",
    ))]
    #[arg(long, value_name = "FILE")]
    pub passphrase_file: Option<PathBuf>,
}
