//! The commands of `kukuri shell`, as types. A line is parsed like a command line, and what a
//! command takes is what its counterpart outside takes.

use clap::{Parser, Subcommand};
use kukuri_terminal::language::pick;

use super::{
    DeletionArgs, GetArgs, HistoryArgs, PageArgs, PutArgs, WatchArgs,
    after_help::{AfterHelp, Examples, Text},
    shared,
};

/// A line of the shell.
#[derive(Debug, Parser)]
#[command(
    name = "",
    about = pick("Commands that you can type here", "ここで使えるコマンド"),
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
    #[command(about = pick("Store a value under a key", "キーに値を保存する"))]
    #[command(aliases = ["put", "set"])]
    Add {
        /// What is stored, and when.
        #[command(flatten)]
        put: PutArgs,
    },
    #[command(about = pick("Print the value of a key", "キーの値を表示する"))]
    Get {
        /// Which key, and how recent a value.
        #[command(flatten)]
        get: GetArgs,
    },
    #[command(about = pick(
        "List the keys that have a value, with their values",
        "値のあるキーと、その値",
    ))]
    #[command(alias = "ls")]
    List {
        /// Which.
        #[command(flatten)]
        page: PageArgs,
    },
    #[command(about = pick("Delete a key", "キーを削除する"))]
    #[command(aliases = ["rm", "del"])]
    Delete {
        /// Which, and when.
        #[command(flatten)]
        deletion: DeletionArgs,
    },
    #[command(about = pick(
        "Print changes as they happen, until Ctrl-C",
        "Ctrl-C まで、変わったキーをそのつど表示する",
    ))]
    Watch {
        /// What.
        #[command(flatten)]
        watch: WatchArgs,
    },
    #[command(about = pick(
        "List the writes to a key; the one that counts comes first",
        "キーへの書き込み。有効なものが先頭",
    ))]
    History {
        /// Of which key.
        #[command(flatten)]
        history: HistoryArgs,
    },
    #[command(about = pick(
        "Explain the value of a key: the write that counts, and why the others lost",
        "キーの値の理由を説明する。有効な書き込みと、ほかの書き込みが負けた理由",
    ))]
    Why {
        #[arg(help = pick("The key", "キー"))]
        key: String,
    },
    #[command(about = pick("Send a message", "送信する"))]
    Post {
        #[arg(help = pick(
            "The text: the rest of the line as it is, or in quotes",
            "本文。行の残りをそのまま、または引用符で囲んで書く",
        ))]
        text: String,
    },
    #[command(about = pick("Print the newest messages, oldest first", "新しいメッセージを古い順に表示する"))]
    Read {
        #[arg(help = pick("How many of the newest messages to print", "新しいものから何件か"))]
        #[arg(long, value_name = "N", default_value_t = 50, value_parser = clap::value_parser!(u32).range(1..=1000))]
        limit: u32,
    },
    #[command(about = pick(
        "Connect to a member of the topic, and exchange messages, values and files",
        "トピックのメンバーに接続し、メッセージ、値、ファイルを同期する",
    ))]
    Sync {
        #[arg(help = pick(
            "Give up after this many seconds. Without it, kukuri looks for a member for 30 seconds, and \
             goes on as long as data arrives",
            "この秒数で打ち切る。省略すると、メンバーを 30 秒探し、データが届いている間は続ける",
        ))]
        #[arg(long, value_name = "SECS", value_parser = clap::value_parser!(u64).range(1..=600))]
        wait: Option<u64>,
    },
    #[command(about = pick("List the topics that you have joined", "参加しているトピックの一覧"))]
    Topics,
    #[command(about = pick("Go to another of your topics", "参加している別のトピックに移る"))]
    Use {
        #[arg(help = shared::topic())]
        topic: String,
    },
    #[command(about = pick(
        "Show the state of the node and its topics",
        "ノードとトピックの状態を表示する",
    ))]
    Status,
    #[command(about = pick(
        "List the connected members of the topic",
        "このトピックの接続中のメンバーを表示する",
    ))]
    Peers,
    #[command(about = pick(
        "Show your public key and the topic",
        "自分の公開鍵とトピックを表示する",
    ))]
    Info,
    #[command(about = pick(
        "How members of the topic were found, what was tried and what failed",
        "トピックのメンバーをどう見つけたか。何を試し、何が失敗したか",
    ))]
    Explain,
    #[command(about = pick("Leave the shell (also Ctrl-D)", "シェルを終わる（Ctrl-D でも）"))]
    Exit,
}

impl ShellCommand {
    /// The key that a hint about this command may name.
    pub fn key(&self) -> Option<&str> {
        match self {
            Self::Add { put } => Some(&put.key),
            Self::Get { get } => Some(&get.key),
            _ => None,
        }
    }
}

pub(super) const SHELL_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Commands: add, get, list, delete, watch, history, why, post, read, sync, topics, use, status, peers,\n\
         info, explain, help, exit. 'help COMMAND' explains a command. Put a value with spaces in quotes:\n\
         'single' quotes take it as it is, \"double\" quotes understand \\n, \\t, \\\\, \\\" and \\u{1f411}. Tab\n\
         completes commands, topics and keys, Ctrl-C clears the line, Ctrl-D ends the shell. New messages of\n\
         others appear above the line.",
        "コマンドは add、get、list、delete、watch、history、why、post、read、sync、topics、use、status、peers、info、\n\
         explain、help、exit。詳しくは help COMMAND。空白を含む値は引用符で囲む。'単引用符' はそのまま、\n\
         \"二重引用符\" では \\n、\\t、\\\\、\\\"、\\u{1f411} が使える。Tab でコマンド、トピック、キーを補完し、\n\
         Ctrl-C で行を消し、Ctrl-D で終わる。ほかの人のメッセージは行の上に表示される。",
    ),
    Text(
        "If standard input is a pipe, each line is a command. The shell skips lines that begin with #. It\n\
         ends at the first command that fails, with the exit code of that command.",
        "標準入力がパイプなら、一行が一つのコマンドになる。# で始まる行は読み飛ばす。\n\
         コマンドが失敗すると、そこで、そのコマンドの終了コードで終わる。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri shell lobby",
        "cat commands.txt | kukuri shell lobby",
        "echo 'get config/colour' | kukuri --json shell lobby",
    ]),
]);
