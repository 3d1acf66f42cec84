//! `kukuri topic`, as types: joining and leaving, and who belongs to private topics.
//!
//! Must never take a ticket as an argument: other programs can read those.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use kukuri_domain::encoding::is_word;
use kukuri_terminal::language::pick;

use super::{
    after_help::{AfterHelp, Examples, Text},
    attention::{MARK_UNREAD_EXAMPLES, MarkUnreadArgs, TOPIC_MUTE_EXAMPLES, TopicMuteArgs},
    community::{FOUNDER_EXAMPLES, FounderArgs, ModeratorCommand, PAGE_EXAMPLES, TopicPageArgs},
    entries::ttl_ms,
    files::{PhotoArgs, TOPIC_PHOTO_EXAMPLES},
    mailbox::{MAILBOX_EXAMPLES, MailboxArgs, MailboxChoice},
    shared,
    shared_texts::{DESCRIPTION_EXAMPLES, SharedTextArgs, TITLE_EXAMPLES},
    timer::{TIMER_EXAMPLES, TimerArgs},
};

/// `kukuri topic`
#[derive(Debug, Subcommand)]
pub enum TopicCommand {
    #[command(about = pick("List the topics that you have joined", "参加しているトピックの一覧"))]
    List {
        #[arg(help = pick(
            "List the private topics that you have left, and whether their owner keys are here",
            "退出した非公開トピックと、その所有者の鍵がここにあるかどうかを表示する",
        ))]
        #[arg(long)]
        left: bool,
        #[arg(help = pick(
            "Also list the private topics that you have left",
            "退出した非公開トピックも表示する",
        ))]
        #[arg(long, conflicts_with = "left")]
        all: bool,
    },
    #[command(about = pick("Show one of your topics", "参加しているトピック一つの詳細"))]
    Show {
        #[arg(help = shared::topic())]
        topic: String,
        #[arg(help = pick(
            "Print the values that a program with the standard topic tracker needs to join",
            "標準のトピックトラッカーを使うプログラムが参加するための値を表示する",
        ))]
        #[arg(long)]
        tracker: bool,
    },
    #[command(about = pick(
        "Join a topic; you stay a member until you leave it",
        "トピックに参加する。退出するまで参加は続く",
    ))]
    #[command(after_help = JOIN_EXAMPLES)]
    Join {
        #[arg(help = pick(
            "Name of the topic, with or without #, or a link to it (kukuri:topic/...)",
            "トピックの名前（# はあってもなくてもよい）、またはリンク（kukuri:topic/...）",
        ))]
        topic: String,
        #[arg(help = pick(
            "Join the public topic of this name without asking, also if the name is or was private \
             here, or has an @",
            "確認せずに、その名前の公開トピックに参加する。非公開トピックに使った名前や @ を含む名前でもよい",
        ))]
        #[arg(long)]
        public: bool,
        #[arg(help = pick(
            "Do not ask whether to join a new public topic, or to follow the founder whom a link names",
            "新しい公開トピックへの参加や、リンクに入っている創設者を選ぶことを、確認せずに行う",
        ))]
        #[arg(long)]
        yes: bool,
        #[arg(help = pick(
            "Join the private topic that has this name and the shared secret in this file; - is standard input",
            "この名前と、このファイルの共有シークレットで決まる非公開トピックに参加する。- は標準入力",
        ))]
        #[arg(long, value_name = "FILE", conflicts_with = "public")]
        secret_file: Option<PathBuf>,
    },
    #[command(about = pick(
        "Print a link to a public topic, or to one of its messages",
        "公開トピック、またはそのメッセージへのリンクを表示する",
    ))]
    #[command(after_help = LINK_EXAMPLES)]
    Link {
        #[arg(help = shared::topic())]
        topic: String,
        #[arg(help = shared::post())]
        #[arg(long, value_name = "ID")]
        post: Option<String>,
        #[arg(help = pick("Also show the link as a QR code", "リンクを QR コードでも表示する"))]
        #[arg(long)]
        qr: bool,
    },
    #[command(about = pick(
        "Start a community in a public topic, or choose which community to follow",
        "公開トピックにコミュニティを作る、または参加するコミュニティを選ぶ",
    ))]
    #[command(after_help = FOUNDER_EXAMPLES)]
    Founder(FounderArgs),
    #[command(about = pick(
        "Show a community's moderators, description and pins, or set its description",
        "コミュニティのモデレーター、説明、ピン留めを表示する。または説明を設定する",
    ))]
    #[command(after_help = PAGE_EXAMPLES)]
    Page(TopicPageArgs),
    #[command(about = pick(
        "As the founder, add or remove a moderator",
        "創設者として、モデレーターを指名する、または外す",
    ))]
    #[command(subcommand)]
    Moderator(ModeratorCommand),
    #[command(about = pick(
        "Leave a topic; you can still read its messages",
        "トピックから退出する。メッセージは引き続き読める",
    ))]
    #[command(after_help = LEAVE_EXAMPLES)]
    Leave {
        #[arg(help = shared::topic())]
        topic: String,
        #[arg(help = pick(
            "Do not ask whether to leave a private topic",
            "非公開トピックでも、確認せずに退出する",
        ))]
        #[arg(long)]
        yes: bool,
    },
    #[command(about = pick(
        "After leaving a topic, delete its messages and keys from this device",
        "退出したトピックのメッセージと鍵を、このデバイスから消去する",
    ))]
    #[command(after_help = ERASE_EXAMPLES)]
    Erase {
        #[arg(help = shared::topic())]
        topic: String,
        #[arg(help = pick("Do not ask whether to erase the topic", "確認せずにトピックを消去する"))]
        #[arg(long)]
        yes: bool,
    },
    #[command(about = pick(
        "Give a private topic another name, for you alone",
        "非公開トピックに、自分だけの別の名前を付ける",
    ))]
    #[command(after_help = RENAME_EXAMPLES)]
    Rename {
        #[arg(help = shared::topic())]
        topic: String,
        #[arg(help = pick("Its new name", "新しい名前"))]
        name: String,
    },
    #[command(about = pick(
        "Show or set the title that all members of a private topic see",
        "非公開トピックのメンバー全員に見えるタイトルを表示、設定する",
    ))]
    #[command(after_help = TITLE_EXAMPLES)]
    Title(SharedTextArgs),
    #[command(about = pick(
        "Show or set the description of a private topic",
        "非公開トピックの説明を表示、設定する",
    ))]
    #[command(after_help = DESCRIPTION_EXAMPLES)]
    Description(SharedTextArgs),
    #[command(about = pick(
        "Set or remove the photo of a private topic",
        "非公開トピックの写真を設定する、または外す",
    ))]
    #[command(after_help = TOPIC_PHOTO_EXAMPLES)]
    Photo {
        #[arg(help = shared::topic())]
        topic: String,
        /// Which picture.
        #[command(flatten)]
        photo: PhotoArgs,
    },
    #[command(about = pick(
        "Make a private topic: only people with an invite from you can find it, read it and write in \
         it",
        "非公開トピックを作る。見つけて、読んで、書き込めるのは、あなたの招待を持つ人だけ",
    ))]
    #[command(after_help = CREATE_EXAMPLES)]
    Create {
        #[arg(help = pick(
            "Name of the topic, with or without #",
            "トピックの名前。# はあってもなくてもよい",
        ))]
        name: String,
        #[arg(help = pick(
            "Invite everybody who is in this topic",
            "このトピックにいる全員を招待する",
        ))]
        #[arg(long, value_name = "TOPIC")]
        from: Option<String>,
        #[arg(help = pick(
            "Do not invite this person; may be given several times",
            "この人は招待しない。複数回指定できる",
        ))]
        #[arg(long, value_name = "PERSON", requires = "from")]
        without: Vec<String>,
        #[arg(long, requires = "from", help = shared::through_public())]
        through_public: bool,
        #[arg(help = pick(
            "Your own name for the topic; needed if you have a private topic of its name already",
            "自分だけが使うトピックの名前。同じ名前の非公開トピックがすでにあるときは必須",
        ))]
        #[arg(long = "as", value_name = "NAME")]
        local_name: Option<String>,
        #[arg(help = pick(
            "Succeed without a change if you have a private topic of this name already",
            "同じ名前の非公開トピックがすでにあれば、何も変えずに成功する",
        ))]
        #[arg(long, conflicts_with = "from")]
        if_missing: bool,
        /// Whether it gets a mailbox.
        #[command(flatten)]
        mailbox: MailboxChoice,
    },
    #[command(about = pick(
        "Print an invite with which somebody can join a private topic",
        "非公開トピックに参加するための招待を表示する",
    ))]
    #[command(after_help = INVITE_EXAMPLES)]
    Invite(InviteArgs),
    #[command(about = pick(
        "Join a private topic with an invite",
        "招待で非公開トピックに参加する",
    ))]
    #[command(after_help = ACCEPT_EXAMPLES)]
    Accept(AcceptArgs),
    #[command(about = pick(
        "List the open invites of a private topic, or revoke them",
        "非公開トピックの有効な招待を一覧にする、または取り消す",
    ))]
    #[command(
        after_help = INVITES_EXAMPLES,
        args_conflicts_with_subcommands = true,
        subcommand_negates_reqs = true
    )]
    Invites {
        #[arg(help = shared::topic())]
        #[arg(required = true)]
        topic: Option<String>,
        #[arg(help = pick(
            "Also list the invites that are used up, expired or revoked",
            "使用済み、期限切れ、取り消し済みの招待も表示する",
        ))]
        #[arg(long)]
        all: bool,
        /// What to do instead.
        #[command(subcommand)]
        command: Option<InvitesCommand>,
    },
    #[command(about = pick(
        "List the members of a private topic with their devices, or those of a community",
        "非公開トピックのメンバーとデバイス、またはコミュニティのメンバーを一覧にする",
    ))]
    #[command(after_help = MEMBERS_EXAMPLES)]
    Members {
        #[arg(help = shared::topic())]
        topic: String,
        #[arg(help = pick(
            "End the warning with this code, after the person has told you by voice that all is well",
            "問題がないと本人の声で確かめた後で、このコードの警告を解除する",
        ))]
        #[arg(long, value_name = "CODE")]
        all_clear: Option<String>,
    },
    #[command(about = pick(
        "Show or change the mailbox, in which messages wait until the members are online",
        "メンバーがオンラインになるまでメッセージを預かるメールボックスを表示、変更する",
    ))]
    #[command(after_help = MAILBOX_EXAMPLES)]
    Mailbox(MailboxArgs),
    #[command(about = pick(
        "Show or set the timer after which new messages disappear",
        "新しいメッセージが消えるまでのタイマーを表示、設定する",
    ))]
    #[command(after_help = TIMER_EXAMPLES)]
    Timer(TimerArgs),
    #[command(about = pick(
        "Stop a topic's notifications, for a while or until you undo it",
        "トピックの通知を、しばらくの間、または解除するまで止める",
    ))]
    #[command(after_help = TOPIC_MUTE_EXAMPLES)]
    Mute(TopicMuteArgs),
    #[command(about = pick(
        "Mark a topic as unread, to come back to it later",
        "あとで見返せるように、トピックに未読の印を付ける",
    ))]
    #[command(after_help = MARK_UNREAD_EXAMPLES)]
    MarkUnread(MarkUnreadArgs),
    #[command(about = pick(
        "Remove somebody from a private topic, so that they cannot read new messages",
        "非公開トピックから人を外し、新しいメッセージを読めないようにする",
    ))]
    #[command(after_help = REMOVE_EXAMPLES)]
    Remove(RemoveArgs),
    #[command(about = pick(
        "Use five safety words to confirm the new key of a member who lost a device",
        "デバイスをなくしたメンバーから照合ワードを聞き、新しい鍵を確認する",
    ))]
    #[command(after_help = CONFIRM_EXAMPLES)]
    Confirm(ConfirmArgs),
    #[command(about = pick(
        "Recreate a private topic after its owner key was stolen, with an invite for each member",
        "所有者の鍵を盗まれた非公開トピックを作り直し、メンバーごとの招待を表示する",
    ))]
    #[command(after_help = RECREATE_EXAMPLES)]
    Recreate(RecreateArgs),
    #[command(about = pick(
        "Move to a private topic that its owner has recreated",
        "所有者が作り直した非公開トピックへ移動する",
    ))]
    #[command(after_help = MOVE_EXAMPLES)]
    Move(MoveArgs),
    #[command(about = pick(
        "Decide who may invite and remove people in a private topic",
        "非公開トピックの管理者を指名する",
    ))]
    #[command(subcommand, after_help = ADMIN_EXAMPLES)]
    Admin(AdminCommand),
    #[command(about = pick(
        "Move a private topic's owner key to or from a file, or use the key to rejoin the topic",
        "非公開トピックの所有者の鍵をファイルに移す、ファイルから戻す、またはその鍵で参加し直す",
    ))]
    #[command(after_help = OWNER_EXAMPLES)]
    Owner(OwnerArgs),
    #[command(about = pick(
        "Replace the secret with which a private topic is encrypted",
        "非公開トピックの暗号鍵を新しくする",
    ))]
    #[command(after_help = ROTATE_EXAMPLES)]
    Rotate {
        #[arg(help = shared::topic())]
        topic: String,
    },
    #[command(about = pick(
        "Show the log of a private topic: who joined, was removed or became an admin",
        "非公開トピックの履歴（参加、メンバーの削除、管理者の指名）を表示する",
    ))]
    #[command(after_help = LOG_EXAMPLES)]
    Log {
        #[arg(help = shared::topic())]
        topic: String,
    },
}

/// `kukuri topic invites`
#[derive(Debug, Subcommand)]
pub enum InvitesCommand {
    #[command(about = pick(
        "Revoke an invite, so that nobody else can join by it",
        "招待を取り消し、もう誰もそれで参加できないようにする",
    ))]
    Revoke {
        #[arg(help = shared::topic())]
        topic: String,
        #[arg(help = pick(
            "At least the first 8 digits of its id, or 'all'",
            "ID の最初の 8 桁以上、または all",
        ))]
        invite: String,
    },
}

/// `kukuri topic admin`
#[derive(Debug, Subcommand)]
pub enum AdminCommand {
    #[command(about = pick(
        "Make a member an admin, who can invite and remove people",
        "メンバーを管理者にする",
    ))]
    Add {
        #[arg(help = shared::topic())]
        topic: String,
        #[arg(help = shared::author())]
        person: String,
    },
}

/// What `kukuri topic invite` takes.
#[derive(Debug, Args)]
pub struct InviteArgs {
    #[arg(help = shared::topic())]
    pub topic: String,
    #[arg(help = pick(
        "The invite is for one person; this is the default for an invite of up to a year",
        "招待を一人だけのものにする。有効期間が 1 年以内の招待では、これが既定",
    ))]
    #[arg(long)]
    pub once: bool,
    #[arg(help = pick(
        "Everybody who has the invite can join, and any member can let them in",
        "招待を持つ人は誰でも参加でき、どのメンバーでも参加を受け付けられる",
    ))]
    #[arg(long, conflicts_with = "once")]
    pub many: bool,
    #[arg(help = pick(
        "The invite ends after this time: 90s, 15m, 12h or 30d; 'never' for no end, but then fewer members can let people in",
        "招待の有効期間。90s、15m、12h、30d など。never で期限なし（参加を受け付けられるメンバーは限られる）",
    ))]
    #[arg(long, value_name = "TIME", default_value = "7d", value_parser = end_ms)]
    pub expires: End,
    #[arg(help = pick(
        "A note for 'kukuri topic invites', such as whom it is for; only your devices see it",
        "kukuri topic invites に表示するメモ。誰宛てかなど。自分のデバイスでだけ見える",
    ))]
    #[arg(long, value_name = "TEXT")]
    pub label: Option<String>,
    #[arg(help = pick(
        "Also show the invite as a QR code, on standard error",
        "招待を QR コードでも標準エラー出力に表示する",
    ))]
    #[arg(long)]
    pub qr: bool,
    #[arg(help = pick(
        "Write the invite into this new file, which only you can read",
        "招待を、自分だけが読める新しいファイルに書く",
    ))]
    #[arg(long = "output", short, value_name = "FILE")]
    pub out: Option<PathBuf>,
}

/// What `kukuri topic accept` takes.
#[derive(Debug, Args)]
pub struct AcceptArgs {
    #[arg(help = pick(
        "File with the invite; - is standard input; without it, kukuri asks on the terminal",
        "招待のファイル。- は標準入力。省略するとターミナルで尋ねる",
    ))]
    pub from: Option<PathBuf>,
    #[arg(help = pick(
        "Join by a request in your inbox: at least the first 8 digits of its id",
        "受信箱のリクエストで参加する。ID の先頭 8 桁以上を指定",
    ))]
    #[arg(long, value_name = "ID", conflicts_with_all = ["from", "mailbox", "no_mailbox"])]
    pub request: Option<String>,
    #[arg(help = pick(
        "Your own name for the topic; by default its name, with a number if you have another of \
         that name",
        "自分だけが使うトピックの名前。既定は元の名前で、同じ名前のトピックがあれば番号が付く",
    ))]
    #[arg(long = "as", value_name = "NAME")]
    pub local_name: Option<String>,
    #[arg(help = pick("Do not ask whether to join", "参加するかどうかを尋ねない"))]
    #[arg(long)]
    pub yes: bool,
    #[arg(help = pick(
        "Seconds to wait for a member who lets you in; by default 60, or until your request is in the mailbox",
        "入れてくれるメンバーを待つ秒数。既定は 60 秒、またはリクエストがメールボックスに入るまで",
    ))]
    #[arg(long, value_name = "SECS")]
    pub wait: Option<u64>,
    /// Whether to use the mailbox that the invite names.
    #[command(flatten)]
    pub mailbox: MailboxChoice,
}

/// What `kukuri topic owner` takes.
#[derive(Debug, Args)]
pub struct OwnerArgs {
    #[arg(help = shared::topic())]
    pub topic: String,
    #[arg(help = pick(
        "Move the owner key into this new file, encrypted with a passphrase of at least 12 characters",
        "所有者の鍵を、12 文字以上のパスフレーズで暗号化して、この新しいファイルに移す",
    ))]
    #[arg(
        long = "output",
        short = 'o',
        value_name = "FILE",
        required_unless_present_any = ["from", "returns", "alone"],
        conflicts_with = "from"
    )]
    pub to: Option<PathBuf>,
    #[arg(help = pick("Also leave the key on this device", "鍵をこのデバイスにも残す"))]
    #[arg(long, requires = "to")]
    pub copy: bool,
    #[arg(help = pick(
        "Bring the owner key from this file to this device",
        "所有者の鍵をこのファイルからこのデバイスに戻す",
    ))]
    #[arg(long, value_name = "FILE")]
    pub from: Option<PathBuf>,
    #[arg(help = pick(
        "File whose first line is the passphrase of the owner key; without it, kukuri asks on the \
         terminal",
        "最初の行が所有者の鍵のパスフレーズであるファイル。省略するとターミナルで尋ねる",
    ))]
    #[arg(long, value_name = "FILE", conflicts_with = "returns")]
    pub passphrase_file: Option<PathBuf>,
    #[arg(help = pick(
        "Join again with the owner key on this device, and remove your earlier member keys",
        "このデバイスにある所有者の鍵で参加し直し、以前の自分のメンバーの鍵を外す",
    ))]
    #[arg(long = "return", conflicts_with_all = ["to", "from", "copy"])]
    pub returns: bool,
    #[arg(help = pick(
        "Do not wait for members whom this device does not know; they are shut out",
        "このデバイスが知らないメンバーを待たない（その人たちは締め出される）",
    ))]
    #[arg(long, requires = "returns", conflicts_with_all = ["to", "from", "copy"])]
    pub alone: bool,
}

/// What `kukuri topic remove` takes.
#[derive(Debug, Args)]
pub struct RemoveArgs {
    #[arg(help = shared::topic())]
    pub topic: String,
    #[arg(help = shared::author())]
    pub person: String,
    #[arg(help = pick(
        "Also undo what they did as an admin after this line of 'kukuri topic log': at least 8 \
         digits",
        "kukuri topic log のこの行より後に管理者としてしたことも取り消す。8 桁以上",
    ))]
    #[arg(long, value_name = "ID")]
    pub since: Option<String>,
    #[arg(help = pick("Do not ask whether to remove them", "外すかどうかを尋ねない"))]
    #[arg(long)]
    pub yes: bool,
}

/// What `kukuri topic confirm` takes.
#[derive(Debug, Args)]
pub struct ConfirmArgs {
    #[arg(help = shared::topic())]
    pub topic: String,
    #[arg(help = shared::author())]
    pub person: String,
    #[arg(help = pick(
        "The five words; without them, kukuri asks on the terminal",
        "照合ワード 5 つ。省略するとターミナルで尋ねる",
    ))]
    pub words: Vec<String>,
}

/// What `kukuri topic move` takes.
#[derive(Debug, Args)]
pub struct MoveArgs {
    #[arg(help = pick("The old topic or the new one", "元のトピック、または新しいトピック"))]
    pub topic: String,
    #[arg(help = pick(
        "Move without a question; you have compared the safety words",
        "尋ねずに移動する。照合ワードは確認済み",
    ))]
    #[arg(long)]
    pub yes: bool,
    #[arg(help = pick(
        "Forward your messages that a member has not confirmed into the new topic",
        "メンバーの受け取りを確認できていない自分のメッセージを、新しいトピックに転送する",
    ))]
    #[arg(long, conflicts_with_all = ["undo", "stay"])]
    pub forward: bool,
    #[arg(help = pick("Go back to the old topic", "元のトピックに戻る"))]
    #[arg(long, conflicts_with = "yes")]
    pub undo: bool,
    #[arg(help = pick(
        "Do not move, and go on writing in the old topic",
        "移動せず、元のトピックに書き続ける",
    ))]
    #[arg(long, conflicts_with_all = ["yes", "undo"])]
    pub stay: bool,
}

/// What `kukuri topic recreate` takes.
#[derive(Debug, Args)]
pub struct RecreateArgs {
    #[arg(help = shared::topic())]
    pub topic: String,
    #[arg(help = pick(
        "Name of the new topic; by default it takes the old one's",
        "新しいトピックの名前。既定では元の名前を引き継ぐ",
    ))]
    pub name: Option<String>,
    #[arg(help = pick(
        "Stop waiting for this person, and print no invites; may be given several times",
        "この人の参加は待たない。招待は表示しない。複数回指定できる",
    ))]
    #[arg(long, value_name = "PERSON")]
    pub skip: Vec<String>,
}

/// After how many milliseconds a ticket ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct End(pub Option<u64>);

fn end_ms(text: &str) -> Result<End, String> {
    match text {
        text if is_word(text, "never") => Ok(End(None)),
        text => ttl_ms(text)
            .map(|ms| End(Some(ms)))
            .map_err(|error| format!("{error}, or never")),
    }
}

pub(super) const TOPIC_EXAMPLES: AfterHelp = AfterHelp(&[Examples(&[
    "kukuri topic join lobby",
    "kukuri topic list",
    "kukuri topic show lobby --tracker",
    "kukuri topic leave lobby",
    "kukuri topic create family",
    "kukuri topic members family",
])]);

const JOIN_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "With --secret-file, every machine runs the same command, and nobody has to be online. The secret must\n\
         be random, and have 32 to 1,024 printable ASCII characters; 'openssl rand -hex 32' prints one. Whoever\n\
         has it is an owner, and cannot be shut out. If you need that, use 'kukuri topic create' and invites.",
        "--secret-file では、どのマシンでも同じコマンドを実行する。ほかのマシンがオンラインでなくてもよい。シークレットは\n\
         ランダムな、印字できる ASCII 文字 32〜1,024 文字にする。openssl rand -hex 32 で作れる。\n\
         持っていれば誰でも所有者になり、締め出せない。締め出す必要があるなら、kukuri topic create と招待を使う。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri topic join lab --secret-file lab.secret",
    ]),
]);

const LINK_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Anybody can open the link with 'kukuri topic join LINK' or in the app. It names the topic's founder,\n\
         if you follow one. A private topic has no link; use 'kukuri topic invite'.",
        "リンクは kukuri topic join LINK かアプリで、誰でも開けます。創設者を選んでいれば、リンクにも入ります。\n\
         非公開トピックにリンクはありません。kukuri topic invite を使ってください。",
    ),
    Examples(&[
        "kukuri topic join birds",
        "kukuri topic link birds",
        "kukuri topic link birds --qr",
    ]),
]);

const LEAVE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "You leave on all your devices, and nothing is deleted: 'kukuri read' still shows the messages, and an\n\
         owner key stays. To come back to a private topic you need a new invite, or its owner key.",
        "自分のすべてのデバイスで退出します。何も消えません。メッセージは kukuri read で読め、所有者の鍵も残ります。\n\
         非公開トピックに戻るには、新しい招待か所有者の鍵が必要です。",
    ),
    Examples(&[
        "kukuri topic create family",
        "kukuri topic leave family --yes",
        "kukuri topic list --all",
        "kukuri read family",
    ]),
]);

const ERASE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "It deletes the messages, the log and the keys, also an owner key, and cannot be undone. Nobody is told,\n\
         and your other devices keep their copies. Leave the topic first.",
        "メッセージ、メンバーの記録、鍵（所有者の鍵も）を消去します。元には戻せません。誰にも通知されず、\n\
         自分のほかのデバイスには残ります。先にトピックから退出してください。",
    ),
    Examples(&[
        "kukuri topic create club",
        "kukuri topic leave club --yes",
        "kukuri topic erase club --yes",
    ]),
]);

const RENAME_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Your other devices get the new name. The other members keep theirs, and invites carry the name that\n\
         the founder gave. To change what all members see, use 'kukuri topic title'.",
        "自分のほかのデバイスでも新しい名前になります。ほかのメンバーの側では変わりません。\n\
         招待には、作った人が付けた名前が入ります。全員の表示を変えるには、kukuri topic title を使います。",
    ),
    Examples(&["kukuri topic create club", "kukuri topic rename club choir"]),
]);

const CREATE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "You own the topic. Only members can find it, read it and write in it. A member can copy what they\n\
         read, and their database is not encrypted. A public topic need not be made: join it by its name.",
        "トピックの所有者はあなたです。見つけて、読んで、書き込めるのはメンバーだけです。メンバーは読んだものを\n\
         写せます。メンバーのデータベースは暗号化されません。公開トピックは作らずに、名前で参加します。",
    ),
    Text(
        "With --from, everybody in the other topic gets a request: all its members, or in a public topic those who\n\
         wrote there lately or are connected. Use it if you lost the owner key. After a theft use 'kukuri topic recreate'.",
        "--from を付けると、元のトピックの全員に招待が届きます。公開トピックでは、最近書いた人と接続中の人に\n\
         届きます。所有者の鍵をなくしたときに使ってください。盗まれたときは kukuri topic recreate を使います。",
    ),
    Examples(&[
        "kukuri topic create family",
        "kukuri topic create family --if-missing",
        "kukuri topic create club --no-mailbox",
        "kukuri topic create family2 --from family",
        "kukuri topic invite family",
        "kukuri join family",
    ]),
]);

const INVITE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Whoever uses the invite first is in, so send it only to the person whom you invite. Read the five\n\
         words to each other: if they are the same on both sides, nobody has replaced the invite.",
        "招待は、最初に使った人のものになります。招待する相手だけに送ってください。照合ワードを互いに読み上げて、\n\
         両方で同じなら、招待はすり替えられていません。",
    ),
    Text(
        "In a topic with a mailbox, this device lets the person in when it next runs, and you need not be online\n\
         together. Without a mailbox, or with --many, any member who is online with the newcomer does. With\n\
         '--expires never' only those who are connected now can, so give a distant end instead: '--expires 3650d'.",
        "メールボックスのあるトピックでは、このデバイスが次に起動したときに参加を受け付けるので、同時にオンラインに\n\
         なる必要はありません。メールボックスがないときや --many のときは、相手と同時にオンラインのメンバーが受け付けます。\n\
         --expires never では、いま接続中のメンバーに限られるため、--expires 3650d のように遠い期限を付けてください。",
    ),
    Examples(&[
        "kukuri topic create family",
        "kukuri topic invite family",
        "kukuri topic invite family --expires 2h --label 'for Grandma'",
        "kukuri topic invite family --many --expires 30d",
        "kukuri topic invite family --output invite.txt",
        "kukuri topic invite family --json",
    ]),
]);

const ACCEPT_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "kukuri shows the topic, who invites you and five words, and asks before it joins. If nobody lets you in\n\
         now, the command exits with 5, and your node asks again whenever it runs. You can already write.",
        "kukuri はトピック、招待した人、照合ワードを示し、参加する前に尋ねます。すぐに参加が認められなければ\n\
         終了コード 5 で終わり、ノードが動いているときに何度でも頼みます。待っている間もメッセージを書けます。",
    ),
    Examples(&[
        "kukuri topic accept family.invite",
        "kukuri topic accept family.invite --as in-laws",
        "cat family.invite | kukuri topic accept --yes -",
        "kukuri topic accept --request 3f3f3f3f",
    ]),
]);

const INVITES_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "People who have joined by an invite stay members when you revoke it.",
        "招待を取り消しても、それで参加した人はメンバーのままです。",
    ),
    Examples(&[
        "kukuri topic create family",
        "kukuri topic invite family",
        "kukuri topic invites family",
        "kukuri topic invites revoke family all",
        "kukuri topic invites family --all",
    ]),
]);

const MEMBERS_EXAMPLES: AfterHelp = AfterHelp(&[Examples(&[
    "kukuri topic create family",
    "kukuri topic members family",
    "kukuri topic members family --json",
    "kukuri topic members family --all-clear 3f3f3f3f3f3f3f3f",
])]);

const REMOVE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "They keep what they have read, and can read nothing new. kukuri also revokes all open invites. Only\n\
         the owner can remove an admin.",
        "外された人は、読んだものを持ち続けますが、新しいものは読めません。有効な招待もすべて取り消されます。\n\
         管理者を外せるのは所有者だけです。",
    ),
    Examples(&[
        "kukuri topic remove team ken",
        "kukuri topic remove team 7e7e9c42 --yes",
    ]),
]);

const CONFIRM_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "The member reads five words from their checklist. Take them only by voice or face to face: the thief can\n\
         ask for a key too, and write in their name. kukuri never shows you the words. It lets the new key in,\n\
         removes the member's other keys, and revokes all invites. Only the owner can confirm an admin.",
        "照合ワードは、相手のチェックリストに表示されます。必ず電話か対面で聞いてください。盗んだ人も鍵を申し込め、\n\
         本人の名前でメッセージを送れるためです。あなたの側には表示されません。確認すると、新しい鍵を入れ、相手の\n\
         ほかの鍵を外し、招待をすべて取り消します。管理者の鍵を確認できるのは所有者だけです。",
    ),
    Examples(&[
        "kukuri topic confirm team hana",
        "kukuri topic confirm team hana leaf shout journey oak asphalt",
    ]),
]);

const MOVE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "The new topic gets the name, the nickname and the settings, and shows the earlier messages. Move on each device.\n\
         A thief can offer a move in the owner's name, so compare the safety words with the owner by voice.",
        "新しいトピックが名前、呼び名、設定を引き継ぎ、以前のメッセージも表示します。移動はデバイスごとに行います。\n\
         盗んだ人も所有者の名前で移動を持ちかけられます。照合ワードを所有者本人の声で確かめてください。",
    ),
    Examples(&[
        "kukuri topic create family",
        "kukuri topic recreate family",
        "kukuri topic move family --undo",
        "kukuri topic move family --yes",
    ]),
]);

const RECREATE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Send the invites outside kukuri, because a thief who has your account can open what you send in it.\n\
         Run it again for new invites for those who have not come. The new topic gets the values and the\n\
         photo, and shows the earlier messages. The old one gets a notice, and stops when everybody has come.",
        "招待は kukuri 以外の方法で送ってください。あなたのアカウントの鍵を持つ人は、kukuri で送ったものを開けます。\n\
         もう一度実行すると、まだ参加していない人の招待を新しく作ります。新しいトピックは値と写真を\n\
         引き継ぎ、以前のメッセージも表示します。元のトピックにはお知らせが残り、全員がそろうと止まります。",
    ),
    Examples(&[
        "kukuri topic create family",
        "kukuri topic recreate family home",
        "kukuri topic recreate family --skip ken",
    ]),
]);

const ADMIN_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Only the owner can name admins, and only the owner can remove them.",
        "管理者を決められるのも、管理者を外せるのも、所有者だけです。",
    ),
    Examples(&["kukuri topic admin add team ken"]),
]);

const OWNER_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "The holder of the owner key decides for ever who is an admin of the topic, and who is not. Keep the\n\
         file away from your devices, so that a thief of one of them cannot take the topic. Give a copy to one\n\
         person whom you trust. To name or remove an admin, bring the key back.",
        "所有者の鍵を持つ人は、誰が管理者かをいつまでも決められます。ファイルはデバイスとは別の場所に置いてください。\n\
         デバイスを盗まれても、トピックは奪われません。信頼できる一人に写しを渡してください。管理者を決めたり外したり\n\
         するときは、鍵を戻してください。",
    ),
    Text(
        "Use --return after you left, or after you lost a device that had your member key. Once your node has\n\
         met another member, it revokes all invites and removes your earlier member keys.",
        "--return は、退出したあとや、メンバーの鍵が入ったデバイスをなくしたあとに使います。ノードがほかのメンバーに\n\
         会うと、招待をすべて取り消し、以前の自分のメンバーの鍵を外します。",
    ),
    Examples(&[
        "kukuri topic create family",
        "kukuri topic owner family --output owner.key --passphrase-file ~/.export-passphrase",
        "kukuri topic owner family --from owner.key --passphrase-file ~/.export-passphrase",
        "kukuri topic owner family --return",
    ]),
]);

const ROTATE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "kukuri does this by itself each week, and when somebody is removed. Do it yourself if you think that\n\
         somebody has copied the secret.",
        "kukuri は毎週、また人が外されたときに、自動でこれをします。誰かが秘密を写したと思うときは、自分で実行\n\
         してください。",
    ),
    Examples(&["kukuri topic create family", "kukuri topic rotate family"]),
]);

const LOG_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Each line is signed, and kukuri has checked it.",
        "どの行にも署名があり、kukuri が確かめています。",
    ),
    Examples(&[
        "kukuri topic create family",
        "kukuri topic log family",
        "kukuri topic log family --json",
    ]),
]);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ticket_ends_when_it_is_said() {
        assert_eq!(end_ms("2h"), Ok(End(Some(7_200_000))));
        assert_eq!(end_ms("never"), Ok(End(None)));
        assert!(end_ms("soon").is_err_and(|error| error.ends_with("or never")));
    }
}
