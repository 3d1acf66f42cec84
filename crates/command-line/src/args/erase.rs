//! `kukuri erase`, as types.

use clap::Args;
use kukuri_terminal::language::pick;

use super::after_help::{AfterHelp, Examples, Text};

pub(super) const ERASE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "kukuri deletes your account key, the keys of your private topics and all messages from this device, and\n\
         tells nobody. It first names the keys, files and undelivered messages that only this device has. Make a\n\
         backup, and stop the node. Your settings stay, and so does every file that kukuri did not make. If\n\
         something interrupts the command, run it again.",
        "アカウントの鍵、非公開トピックの鍵、すべてのメッセージをこのデバイスから消します。ほかの人には知らせません。\n\
         消す前に、このデバイスにしかない鍵、ファイル、未配信のメッセージを表示します。先に\n\
         バックアップを作り、ノードを止めてください。設定と、kukuri が作っていないファイルは残ります。途中で\n\
         止まったときは、もう一度実行してください。",
    ),
    Examples(&[
        "kukuri --profile trial topic join lobby",
        "kukuri --profile trial erase --yes",
    ]),
]);

/// What `kukuri erase` takes.
#[derive(Debug, Args)]
pub struct EraseArgs {
    #[arg(help = pick("Erase the profile without a question", "尋ねずにプロファイルを消去する"))]
    #[arg(long)]
    pub yes: bool,
}
