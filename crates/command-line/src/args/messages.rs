//! `kukuri forward`, `kukuri pin` and `kukuri note`, as types. Parsing and help only.

use clap::Args;
use kukuri_terminal::language::pick;

use super::{
    after_help::{AfterHelp, Examples, Text},
    shared,
};

pub(super) const FORWARD_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "The copy is a new message of yours, with the current text and the files. It does not say who wrote the\n\
         original, or where. kukuri asks before it goes from a private topic to a public one.",
        "今の本文とファイルを、あなたの新しいメッセージとして送る。元の送信者やトピックは表示されない。\n\
         非公開トピックから公開トピックへ送るときは、先に確認する。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri topic create family",
        "kukuri post lobby 'the market opens at nine' --wait 0",
        "kukuri forward lobby last family --wait 0",
        "kukuri forward family last lobby --yes --wait 0",
    ]),
]);

pub(super) const PIN_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "All members see the pins. In a private topic each of them can pin and unpin any message. In a public one\n\
         the founder can pin three.",
        "ピン留めはメンバー全員に見える。非公開トピックでは、どのメンバーもピン留めと解除ができる。\n\
         公開トピックでは、創設者が 3 件までピン留めできる。",
    ),
    Examples(&[
        "kukuri topic create family",
        "kukuri post family 'dinner is at seven' --wait 0",
        "kukuri pin family last --wait 0",
        "kukuri pin family",
        "kukuri pin family last --undo --wait 0",
    ]),
]);

pub(super) const NOTE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Only your own devices get your notes. They are the private topic @me, which all other commands take\n\
         too: to attach a file, to search, to edit or to delete.",
        "メモは自分のデバイスにだけ届く。メモは非公開トピック @me なので、ファイルの添付、検索、編集、削除には\n\
         ほかのコマンドがそのまま使える。",
    ),
    Examples(&["kukuri note 'buy milk'", "kukuri note"]),
]);

/// What `kukuri forward` takes.
#[derive(Debug, Args)]
pub struct ForwardArgs {
    #[arg(help = shared::topic())]
    pub topic: String,
    #[arg(help = pick(
        "The message: at least the first 8 digits of its id, or 'last'; /N is only one of its files",
        "メッセージ。ID の先頭 8 桁以上、または 'last'（最新のメッセージ）。/N でその N 番目のファイルだけ",
    ))]
    #[arg(value_name = "ID[/N]")]
    pub post: String,
    #[arg(help = pick("The topic or direct message that gets the copy", "転送先のトピックまたはダイレクトメッセージ"))]
    pub into: String,
    #[arg(help = pick(
        "Do not ask before it goes from a private topic to a public one",
        "非公開トピックから公開トピックへ送るときも、確認しない",
    ))]
    #[arg(long)]
    pub yes: bool,
    #[arg(help = pick(
        "Forward a file even if it includes its location",
        "撮影場所が入っているファイルも転送する",
    ))]
    #[arg(long)]
    pub with_location: bool,
    #[arg(help = shared::wait())]
    #[arg(long, value_name = "SECS", default_value_t = 10)]
    pub wait: u64,
}

/// What `kukuri pin` takes.
#[derive(Debug, Args)]
pub struct PinArgs {
    #[arg(help = shared::topic())]
    pub topic: String,
    #[arg(help = shared::post())]
    pub id: Option<String>,
    #[arg(help = pick("Unpin the message", "ピン留めを外す"))]
    #[arg(long, requires = "id")]
    pub undo: bool,
    #[arg(help = shared::wait())]
    #[arg(long, value_name = "SECS", default_value_t = 10)]
    pub wait: u64,
}

/// What `kukuri note` takes.
#[derive(Debug, Args)]
pub struct NoteArgs {
    #[arg(help = pick(
        "The note; - reads standard input. Without it, your latest notes are printed",
        "メモの本文。- で標準入力から読む。省略すると最近のメモを表示する",
    ))]
    pub text: Option<String>,
    #[arg(help = pick(
        "Seconds to wait for another device of yours to receive it, if no node is running",
        "ノードが動いていないとき、自分のほかのデバイスが受け取るのを待つ秒数",
    ))]
    #[arg(long, value_name = "SECS", default_value_t = 10)]
    pub wait: u64,
}
