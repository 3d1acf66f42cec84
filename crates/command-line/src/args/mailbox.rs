//! `kukuri topic mailbox`, as types.

use clap::{ArgGroup, Args};
use kukuri_terminal::language::pick;

use super::{
    after_help::{AfterHelp, Examples, Text},
    shared,
};

/// What `kukuri topic mailbox` takes.
#[derive(Debug, Args)]
#[command(group(ArgGroup::new("change").args(["urls", "on", "accept", "decline", "drop", "replace", "dismiss", "off", "revert"])))]
pub struct MailboxArgs {
    #[arg(help = shared::topic())]
    pub topic: String,
    #[arg(help = pick(
        "Test these servers, use them, and suggest them to the members: wss://server.example",
        "これらのサーバーを試して使い、メンバーに提案する: wss://server.example",
    ))]
    #[arg(value_name = "URL")]
    pub urls: Vec<String>,
    #[arg(help = pick(
        "Do the same with the first three working servers of the setting mailbox.suggested",
        "設定 mailbox.suggested のうち、使える最初の 3 台で同じことをする",
    ))]
    #[arg(long)]
    pub on: bool,
    #[arg(help = pick(
        "Use the servers that a member suggests; without such a suggestion, use the file servers",
        "メンバーが提案したサーバーを使う。提案がなければ、ファイルサーバーを使う",
    ))]
    #[arg(long)]
    pub accept: bool,
    #[arg(help = pick(
        "Say no to the servers that a member suggests; without such a suggestion, to the file servers",
        "メンバーが提案したサーバーを使わない。提案がなければ、ファイルサーバーを使わない",
    ))]
    #[arg(long)]
    pub decline: bool,
    #[arg(help = pick(
        "Stop using this server; may be given several times",
        "このサーバーを使うのをやめる。複数回指定できる",
    ))]
    #[arg(long, value_name = "URL")]
    pub drop: Vec<String>,
    #[arg(help = pick(
        "Use suggested servers in place of those that have failed for a week",
        "1 週間エラーが続いているサーバーを、候補のサーバーに替える",
    ))]
    #[arg(long)]
    pub replace: bool,
    #[arg(help = pick(
        "Hide the warnings that messages may be missing, or have left the mailbox",
        "メッセージが欠けている、またはメールボックスにないという注意を消す",
    ))]
    #[arg(long)]
    pub dismiss: bool,
    #[arg(help = pick("Stop using all servers", "すべてのサーバーを使うのをやめる"))]
    #[arg(long = "undo")]
    pub off: bool,
    #[arg(help = pick(
        "Undo what the browser with this id has changed here; `kukuri web remove` prints the command",
        "この識別子のブラウザーによる変更を元に戻す。コマンドは `kukuri web remove` が表示する",
    ))]
    #[arg(long, value_name = "BROWSER")]
    pub revert: Option<String>,
    #[arg(help = pick(
        "Do not ask whether to contact the servers of --on, --accept or --replace",
        "--on、--accept、--replace のサーバーに接続してよいかを尋ねない",
    ))]
    #[arg(long)]
    pub yes: bool,
}

/// The answer about the mailbox, for `kukuri topic create` and `kukuri topic accept`.
#[derive(Debug, Args)]
pub struct MailboxChoice {
    #[arg(help = pick(
        "Use a mailbox on other people's servers, so that members need not be online together",
        "第三者のサーバーにあるメールボックスを使い、メンバーが同時にオンラインでなくても済むようにする",
    ))]
    #[arg(long)]
    pub mailbox: bool,
    #[arg(help = pick(
        "Use no mailbox. Without either option, kukuri asks on a terminal, and otherwise contacts no server",
        "メールボックスを使わない。どちらも指定しなければターミナルで尋ね、尋ねられないときはサーバーに接続しない",
    ))]
    #[arg(long, conflicts_with = "mailbox")]
    pub no_mailbox: bool,
}

pub(super) const MAILBOX_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Messages wait for up to three weeks, encrypted, on Nostr servers, so members need not be online\n\
         together. The servers' owners cannot read them. They see your internet address, with whom you write,\n\
         and when. Files wait on the servers of the setting mailbox.file_servers, which see their size and time.\n\
         The mailbox is untried on public servers.",
        "メッセージを暗号化したまま最長 3 週間 Nostr のサーバーに預けるので、同時にオンラインになる\n\
         必要がなくなります。運営者は内容を読めませんが、IP アドレス、やり取りの相手、その時刻はわかります。\n\
         ファイルは設定 mailbox.file_servers のサーバーに預け、その運営者には大きさと時刻がわかります。\n\
         公開サーバーでの動作はまだ確認されていません。",
    ),
    Text(
        "Each device chooses for itself, and your direct messages with the members use the same servers. Without an option\n\
         the command shows what each server last did. After --drop and --undo, kukuri tries once to erase your\n\
         parcels there.",
        "使うかどうかはデバイスごとに選びます。メンバーとのダイレクトメッセージにも同じサーバーを使います。オプションなしでは、\n\
         各サーバーの最新の状態を表示します。--drop と --undo の後は、預けたデータの消去を一度だけ試みます。",
    ),
    Examples(&[
        "kukuri topic create family",
        "kukuri topic mailbox family",
        "kukuri topic mailbox family --on",
        "kukuri topic mailbox family wss://one.example wss://two.example",
        "kukuri topic mailbox family --accept",
        "kukuri topic mailbox family --drop wss://two.example",
        "kukuri topic mailbox family --undo",
    ]),
]);
