//! Options for scripts: those that `read --follow` and `kv watch` share, and those of `post` and `kv put`.

use std::path::PathBuf;

use clap::Args;
use kukuri_terminal::language::pick;

/// Where a follower goes on, and who gets what it finds.
#[derive(Debug, Clone, Default, Args)]
pub struct FollowArgs {
    #[arg(help = pick(
        "Keep the position in this file, and go on from it at the next start",
        "どこまで処理したかをこのファイルに記録し、次回はその続きから始める",
    ))]
    #[arg(long, value_name = "FILE")]
    pub cursor: Option<PathBuf>,
    #[arg(help = pick(
        "Run this program for each message or change, with a line of JSON on its standard input. \
         No shell is used. If the program fails, kukuri ends with exit code 9, unless you give --retries",
        "メッセージや変更ごとにこのプログラムを実行し、標準入力に JSON を一行渡す。シェルは使わない。\
         プログラムが失敗すると、--retries がなければ終了コード 9 で終わる",
    ))]
    #[arg(long, value_name = "PROGRAM")]
    pub exec: Option<PathBuf>,
    #[arg(help = pick(
        "If the program fails, run it up to N more times, and then log that message or change and go on",
        "プログラムが失敗したら N 回までやり直し、それでも失敗したら、そのメッセージや変更をログに残して先へ進む",
    ))]
    #[arg(long, value_name = "N", requires = "exec")]
    pub retries: Option<u32>,
}

impl FollowArgs {
    /// Whether either option is given.
    pub fn is_given(&self) -> bool {
        self.cursor.is_some() || self.exec.is_some()
    }
}

/// How long a write waits for a member, and whether it must reach one.
#[derive(Debug, Clone, Copy, Default, Args)]
pub struct DeliveryArgs {
    #[arg(help = pick(
        "Seconds to wait for a member to receive it, if no node is running or with \
         --require-receipt: by default 10, with files 30",
        "受け取る相手を待つ秒数。ノードが動いていないときと、--require-receipt があるときに待つ。\
         既定は 10、ファイルがあれば 30",
    ))]
    #[arg(long, value_name = "SECS")]
    pub wait: Option<u64>,
    #[arg(help = pick(
        "End with exit code 5 unless another device confirms it, and its files, in that time. It \
         is stored and will be sent all the same",
        "その間にほかのデバイスが受け取り（ファイルを含む）を確認しなければ、終了コード 5 で終わる。\
         その場合も保存されていて、あとで送られる",
    ))]
    #[arg(long)]
    pub require_receipt: bool,
}
