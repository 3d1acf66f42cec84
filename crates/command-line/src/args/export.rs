//! `kukuri export`, as types.

use std::path::PathBuf;

use clap::Args;
use kukuri_terminal::language::pick;

use super::{
    after_help::{AfterHelp, Examples, Text},
    shared,
};

pub(super) const USAGE: &str =
    "kukuri export [OPTIONS] <TOPIC> <FOLDER>\n       kukuri export [OPTIONS] --all <FOLDER>";

pub(super) const EXPORT_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Open index.html in the folder; it needs neither kukuri nor a network. Deleted, hidden and disappearing\n\
         messages are left out, and so are invites and keys. Messages of people whom you have muted are included,\n\
         and so are those that were deleted while a device was lost.\n\
         The folder is not encrypted. kukuri cannot restore messages from it: for that, use `kukuri backup`.",
        "フォルダーの index.html を開いてください。kukuri もネットワークも要りません。削除済みや非表示のメッセージ、\n\
         消えるメッセージ、招待、鍵は含めません。ミュートした人のメッセージと、デバイスの紛失中に\n\
         削除されたメッセージは含めます。フォルダーは暗号化されません。\n\
         ここからメッセージを復元することはできないので、復元に備えるには `kukuri backup` を使ってください。",
    ),
    Examples(&[
        "kukuri export lobby lobby-pages",
        "kukuri export --all all-pages",
        "kukuri export --all old-pages --backup /media/usb/kukuri.backup",
        "kukuri kv import lobby lobby-pages/values.jsonl --files lobby-pages/values",
    ]),
]);

/// What `kukuri export` takes.
#[derive(Debug, Args)]
pub struct ExportTopicsArgs {
    // With `--all`, the only argument lands here, and is the folder.
    #[arg(help = shared::topic(), value_name = "TOPIC")]
    pub first: Option<String>,
    #[arg(help = pick("A new or empty folder", "新しいフォルダー、または空のフォルダー"))]
    pub folder: Option<PathBuf>,
    #[arg(help = pick(
        "Export every topic and direct message, also those that you have left",
        "退出したものも含め、すべてのトピックとダイレクトメッセージをエクスポートする",
    ))]
    #[arg(long)]
    pub all: bool,
    #[arg(help = pick(
        "Export from this backup, or the newest in this folder, without restoring it",
        "このバックアップ（フォルダーなら最新のもの）から、復元せずにエクスポートする",
    ))]
    #[arg(long, value_name = "BACKUP")]
    pub backup: Option<PathBuf>,
    #[arg(help = pick(
        "File whose first line is the passphrase of the backup; without it, kukuri asks on the \
         terminal",
        "最初の行がバックアップのパスフレーズであるファイル。省略するとターミナルで尋ねる",
    ))]
    #[arg(long, value_name = "FILE", requires = "backup")]
    pub passphrase_file: Option<PathBuf>,
}
