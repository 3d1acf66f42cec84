//! What the command line says, as types. Parsing and help only; nothing is decided here.
//!
//! The help of a command or an argument is a `pick` in its attribute. A doc comment would be
//! English only.

use std::{net::SocketAddr, path::PathBuf};

use clap::{Args, Parser, Subcommand};
use kukuri_terminal::language::pick;

use after_help::{AfterHelp, Examples, Text};

/// Chooses a part of an example by the system's usual shell.
#[cfg(unix)]
macro_rules! by_shell {
    (posix: $posix:literal, powershell: $powershell:literal) => {
        $posix
    };
}

#[cfg(windows)]
macro_rules! by_shell {
    (posix: $posix:literal, powershell: $powershell:literal) => {
        $powershell
    };
}

/// How long `sync` and `kv get --fresh` look for a member by default.
pub const SYNC_WAIT_SECS: u64 = 30;

const EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Examples:\n\
         \x20 kukuri demo                          # three nodes on this machine find each other and talk\n\
         \x20 kukuri join lobby                    # chat in the public topic #lobby\n\
         \x20 echo hello | kukuri join lobby       # send a line and end\n\
         \x20 kukuri --profile work join team      # as another person, with another database\n\
         \x20 kukuri post --help                   # the options and examples of a command",
        "例:\n\
         \x20 kukuri demo                          # このマシンの三つのノードが互いを見つけて話す\n\
         \x20 kukuri join lobby                    # 公開トピック #lobby でチャットする\n\
         \x20 echo hello | kukuri join lobby       # 一行を送信して終わる\n\
         \x20 kukuri --profile work join team      # 別の人として、別のデータベースで参加する\n\
         \x20 kukuri post --help                   # コマンドのオプションと例を表示する",
    ),
    Text(
        "Exit codes: 0 done, 1 unexpected, 2 usage, 3 configuration, 4 profile in use, 5 network,\n\
         6 keyring, 7 database or disk, 8 not found, 9 refused, 130 interrupted.",
        "終了コード: 0 成功、1 予期しないエラー、2 使い方、3 設定、4 プロファイルが使用中、5 ネットワーク、\n\
         6 キーリング、7 データベースかディスク、8 見つからない、9 拒否、130 中断。",
    ),
]);

/// The command line.
#[derive(Debug, Parser)]
#[command(about = pick(
    "Chat and share data in public and private topics, without a central server",
    "中央のサーバーなしで、公開・非公開のトピックでチャットし、データを共有する",
))]
#[command(name = "kukuri", version, after_help = EXAMPLES, max_term_width = 100)]
pub struct Cli {
    /// Which profile and how it is configured.
    #[command(flatten)]
    pub profile: ProfileArgs,
    /// What to do.
    #[command(subcommand)]
    pub command: Command,
}

/// Options of every command that uses a profile.
#[derive(Debug, Clone, Args)]
#[command(next_help_heading = pick("Global options", "共通のオプション"))]
pub struct ProfileArgs {
    #[arg(help = pick(
        "Keep all files of the profile in this folder, including its configuration",
        "設定も含め、プロファイルのすべてを置くフォルダー",
    ))]
    #[arg(long, value_name = "DIR", env = "KUKURI_HOME", global = true)]
    pub home: Option<PathBuf>,
    #[arg(help = pick(
        "Use this profile; each profile has its own account, topics and settings",
        "使うプロファイル。アカウント、トピック、設定はプロファイルごとに分かれる",
    ))]
    #[arg(
        long,
        value_name = "NAME",
        env = "KUKURI_PROFILE",
        default_value = kukuri_node::home::DEFAULT_PROFILE,
        global = true
    )]
    pub profile: String,
    #[arg(help = pick(
        "Show the log on standard error: error, warn, info, debug, trace, or a filter",
        "ログを標準エラーに表示する。error、warn、info、debug、trace、またはフィルター",
    ))]
    #[arg(long_help = pick(
        "Show the log on standard error: error, warn, info, debug, trace, or a filter\n\n\
         Without it the log goes to the file logs/kukuri.log of the profile, at the level of \
         KUKURI_LOG, else RUST_LOG, else info.",
        "ログを標準エラーに表示する。error、warn、info、debug、trace、またはフィルター\n\n\
         指定しなければ、ログはプロファイルの logs/kukuri.log に書かれる。詳しさは KUKURI_LOG、RUST_LOG、info の順に決まる。",
    ))]
    #[arg(long, value_name = "LEVEL", global = true)]
    pub log: Option<String>,
    #[arg(help = pick(
        "Print JSON instead of text. Errors are JSON too, and go to standard error",
        "文章の代わりに JSON を出力する。エラーも標準エラーに JSON で出す",
    ))]
    #[arg(long, global = true)]
    pub json: bool,
    #[arg(help = pick(
        "Set a configuration key for this run; it overrides the file and the environment",
        "今回だけ設定を変える。ファイルや環境変数より優先する",
    ))]
    #[arg(long = "set", value_name = "KEY=VALUE", global = true)]
    pub set: Vec<String>,
}

/// The commands.
#[derive(Debug, Subcommand)]
pub enum Command {
    #[command(about = pick(
        "Join a topic and chat in it, in this terminal",
        "トピックに参加して、このターミナルでチャットする",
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
    },
    #[command(about = pick(
        "Start your node, which keeps you online in all your topics until you press Ctrl-C",
        "ノードを起動し、Ctrl-C を押すまで、すべてのトピックでオンラインのままにする",
    ))]
    #[command(after_help = UP_EXAMPLES)]
    Up {
        #[arg(help = pick(
            "UDP port to listen on, on all interfaces",
            "待ち受ける UDP ポート。すべてのインターフェースで使う",
        ))]
        #[arg(long, value_name = "N")]
        port: Option<u16>,
        #[arg(help = pick(
            "Tell a monitoring system what the node does, over HTTP at this ip:port",
            "ノードの動作を、この ip:port の HTTP で監視システムに伝える",
        ))]
        #[arg(long, value_name = "ADDR", value_parser = socket_address)]
        metrics: Option<SocketAddr>,
        #[arg(help = pick(
            "Serve browsers at this ip:port; 'kukuri web add' signs one in",
            "この ip:port でブラウザーからの接続を待ち受ける。サインインは 'kukuri web add' で行う",
        ))]
        #[arg(long, value_name = "ADDR", value_parser = socket_address)]
        web: Option<SocketAddr>,
    },
    #[command(about = pick(
        "Use kukuri in a browser, on this machine or on a phone",
        "このデバイスやスマートフォンのブラウザーで kukuri を使う",
    ))]
    #[command(after_help = web::WEB_EXAMPLES)]
    Web(WebArgs),
    #[command(about = pick(
        "Send a message, pictures or files to a topic",
        "トピックにメッセージ、画像、ファイルを送信する",
    ))]
    #[command(after_help = POST_EXAMPLES)]
    Post(PostArgs),
    #[command(about = pick(
        "Print a topic's messages, oldest first (newest first with --json)",
        "トピックのメッセージを古い順に表示する（--json では新しい順）",
    ))]
    #[command(after_help = READ_EXAMPLES)]
    Read {
        #[arg(help = pick(
            "The topic; with --follow, leave it out for all topics and direct messages, also later ones",
            "トピック。--follow では省略でき、あとから加わるものも含めて、すべてのトピックとダイレクトメッセージが対象になる",
        ))]
        #[arg(required_unless_present = "follow")]
        topic: Option<String>,
        #[arg(help = pick(
            "How many of the newest messages to print: by default 50, with --cursor or --exec 0",
            "新しいものから何件表示するか。既定は 50、--cursor か --exec があれば 0",
        ))]
        #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(0..=1000), requires = "topic")]
        limit: Option<u32>,
        #[arg(help = pick(
            "Only messages before this one (its id or the first 8 digits, note1..., nevent1...) or \
             this time (RFC 3339)",
            "このメッセージ（ID かその先頭 8 桁、note1...、nevent1...）か時刻（RFC 3339）より前のメッセージだけ",
        ))]
        #[arg(long, value_name = "ID|TIME", requires = "topic")]
        before: Option<String>,
        #[arg(help = pick(
            "Only messages of this author: a name that only one author has, at least 8 digits of the \
             key, npub1... or 'you'",
            "この人のメッセージだけ。一人だけの名前、鍵の先頭 8 桁以上、npub1...、自分なら 'you'",
        ))]
        #[arg(long, value_name = "AUTHOR", requires = "topic")]
        author: Option<String>,
        #[arg(help = pick(
            "Keep running, and print new messages as they arrive",
            "動き続けて、新しいメッセージが届くたびに表示する",
        ))]
        #[arg(long, short)]
        follow: bool,
        /// For scripts that follow.
        #[command(flatten)]
        following: FollowArgs,
        #[arg(help = pick("Do not mark the messages as read", "メッセージを既読にしない"))]
        #[arg(long)]
        keep_unread: bool,
        #[arg(help = pick(
            "With a founder: the plain topic, with newcomers and hidden people, as with --json",
            "創設者がいるとき、承認待ちの人や非表示の人も含む公開トピックそのものを表示する。--json の既定の動作",
        ))]
        #[arg(long, conflicts_with = "circle")]
        all: bool,
        #[arg(help = pick(
            "With a founder: only the messages of approved people, also with --json",
            "創設者がいるとき、--json でも承認された人のメッセージだけを表示する",
        ))]
        #[arg(long)]
        circle: bool,
    },
    #[command(about = pick(
        "Print a message with its replies, oldest first",
        "メッセージとその返信を古い順に表示する",
    ))]
    #[command(after_help = THREAD_EXAMPLES)]
    Thread {
        #[arg(help = shared::topic())]
        topic: String,
        #[arg(help = pick(
            "Any message of the thread: at least the first 8 digits of its id, note1..., nevent1... \
             or 'last'",
            "スレッドの中のメッセージどれか。ID の先頭 8 桁以上、note1...、nevent1...、または 'last'（最新のメッセージ）",
        ))]
        id: String,
    },
    #[command(about = pick(
        "Edit one of your messages; members can still see the original text",
        "自分のメッセージを編集する。メンバーは編集前の本文も見られる",
    ))]
    #[command(after_help = EDIT_EXAMPLES)]
    Edit {
        #[arg(help = shared::topic())]
        topic: String,
        #[arg(help = shared::post())]
        id: String,
        #[arg(help = pick(
            "The new text; leave it out or write - to read standard input",
            "新しい本文。- か省略で標準入力から読む",
        ))]
        text: Option<String>,
        #[arg(help = shared::wait())]
        #[arg(long, value_name = "SECS", default_value_t = 10)]
        wait: u64,
    },
    #[command(about = pick(
        "React to a message with an emoji or a short word",
        "絵文字か短い言葉でメッセージにリアクションする",
    ))]
    #[command(after_help = REACT_EXAMPLES)]
    React {
        #[arg(help = shared::topic())]
        topic: String,
        #[arg(help = shared::post())]
        id: String,
        #[arg(help = pick("The sign or word, + by default", "記号か言葉。省略すると +"))]
        sign: Option<String>,
        #[arg(help = pick("Remove your reaction", "自分のリアクションを取り消す"))]
        #[arg(long)]
        undo: bool,
        #[arg(help = shared::wait())]
        #[arg(long, value_name = "SECS", default_value_t = 10)]
        wait: u64,
    },
    #[command(about = pick(
        "Quote a message with your comment, in its topic or in another one",
        "自分の言葉を添えてメッセージを引用する。ほかのトピックにも出せる",
    ))]
    #[command(after_help = quotes::QUOTE_EXAMPLES)]
    Quote {
        /// Which post, and where.
        #[command(flatten)]
        options: QuoteArgs,
        #[arg(help = pick(
            "Your comment; leave it out or write - to read standard input",
            "コメント。省略するか - なら標準入力から読む",
        ))]
        text: Option<String>,
    },
    #[command(about = pick(
        "Repost a message, in its topic or in another one",
        "メッセージをそのままリポストする。ほかのトピックにも出せる",
    ))]
    #[command(after_help = quotes::REPOST_EXAMPLES)]
    Repost {
        /// Which post, and where.
        #[command(flatten)]
        options: QuoteArgs,
    },
    #[command(about = pick(
        "Forward a message or one of its files to another topic, under your own name",
        "メッセージやそのファイルを、自分のメッセージとしてほかのトピックに転送する",
    ))]
    #[command(after_help = messages::FORWARD_EXAMPLES)]
    Forward(ForwardArgs),
    #[command(about = pick(
        "Pin a message for all members, or list the pinned messages",
        "メッセージをメンバー全員に向けてピン留めする、またはピン留めの一覧を表示する",
    ))]
    #[command(after_help = messages::PIN_EXAMPLES)]
    Pin(PinArgs),
    #[command(about = pick(
        "Write a note to yourself, or read your notes",
        "自分用のメモを書く、または読む",
    ))]
    #[command(after_help = messages::NOTE_EXAMPLES)]
    Note(NoteArgs),
    #[command(about = pick(
        "Delete one of your messages, and ask everybody who has it to do so too",
        "自分のメッセージを削除し、持っている人全員にも削除を頼む",
    ))]
    #[command(after_help = DELETE_EXAMPLES)]
    Delete {
        #[arg(help = shared::topic())]
        topic: String,
        #[arg(help = shared::post())]
        id: String,
        #[arg(help = shared::wait())]
        #[arg(long, value_name = "SECS", default_value_t = 10)]
        wait: u64,
    },
    #[command(about = pick(
        "List, save and manage the pictures and files of a topic",
        "トピックの画像とファイルを一覧、保存、管理する",
    ))]
    #[command(subcommand, after_help = files::FILE_EXAMPLES)]
    File(FileCommand),
    #[command(about = pick(
        "Read and write the key-value store that the members of a topic share",
        "トピックのメンバーで共有するキーと値を読み書きする",
    ))]
    #[command(subcommand, after_help = entries::KV_EXAMPLES)]
    Kv(KvCommand),
    #[command(about = pick(
        "Open an interactive prompt for a topic's keys, values and messages",
        "トピックのキーと値やメッセージを、対話式のプロンプトで操作する",
    ))]
    #[command(after_help = shell::SHELL_EXAMPLES)]
    Shell {
        #[arg(help = pick(
            "Name of the topic, or id: and the beginning of its id; you need none if you have \
             joined only one topic",
            "トピックの名前、または id: と ID の先頭。参加しているトピックが一つだけなら省略できる",
        ))]
        topic: Option<String>,
        #[arg(help = pick(
            "Seconds to wait at the end for a member to receive your messages and values, if no node \
             is running",
            "ノードが動いていないとき、メッセージと値を受け取る人を最後に待つ秒数",
        ))]
        #[arg(long, value_name = "SECS", default_value_t = 10)]
        wait: u64,
    },
    #[command(about = pick(
        "Show the mentions, replies, reactions and requests for you in all topics",
        "全トピックであなた宛てに届いたものを表示する（メンション、返信、リアクション、リクエスト）",
    ))]
    #[command(after_help = INBOX_EXAMPLES)]
    Inbox {
        #[arg(help = pick("How many of the newest to print", "表示する件数（新しい順）"))]
        #[arg(long, value_name = "N", default_value_t = 20, value_parser = clap::value_parser!(u32).range(1..=1000))]
        limit: u32,
        #[arg(help = pick(
            "Show only the requests, also those of people you do not know",
            "リクエストだけを表示する。やり取りしたことのない人のものも含む",
        ))]
        #[arg(long)]
        requests: bool,
        #[arg(help = pick(
            "Decline a request: at least the first 8 digits of its id. The sender is not told, and further ones are hidden for 30 days",
            "リクエストを「いまはしない」にする。ID の先頭 8 桁以上を指定。相手には伝わらず、以後のリクエストは 30 日間表示されない",
        ))]
        #[arg(long, value_name = "ID", conflicts_with_all = ["requests", "limit"])]
        not_now: Option<String>,
    },
    #[command(about = pick(
        "Begin a direct message with somebody, or accept their request",
        "ダイレクトメッセージを始める、または相手のリクエストを受ける",
    ))]
    #[command(after_help = TALK_EXAMPLES)]
    Talk {
        #[arg(help = shared::author())]
        person: String,
        #[arg(help = pick(
            "Do not ask whether to restart the direct message, if they want to",
            "相手がダイレクトメッセージを新しく始めたいときも、確認しない",
        ))]
        #[arg(long)]
        yes: bool,
        #[arg(long, help = shared::through_public())]
        through_public: bool,
    },
    #[command(about = pick(
        "Bookmark a message, or list your bookmarks",
        "メッセージをブックマークする、またはブックマークの一覧を表示する",
    ))]
    #[command(after_help = bookmarks::BOOKMARK_EXAMPLES)]
    Bookmark(BookmarkArgs),
    #[command(about = pick(
        "Search the messages of your topics, in Japanese or English",
        "日本語や英語の言葉でメッセージを探す",
    ))]
    #[command(after_help = SEARCH_EXAMPLES)]
    Search {
        #[arg(help = pick(
            "The words to find; a message must contain all of them",
            "探す言葉。すべてを含むメッセージが見つかる",
        ))]
        #[arg(required = true, num_args = 1..)]
        words: Vec<String>,
        #[arg(help = pick("Only in this topic", "このトピックだけ"))]
        #[arg(long, value_name = "TOPIC")]
        topic: Option<String>,
        #[arg(help = pick("How many of the newest messages to print", "新しいものから何件か"))]
        #[arg(long, value_name = "N", default_value_t = 50, value_parser = clap::value_parser!(u32).range(1..=1000))]
        limit: u32,
    },
    #[command(about = pick(
        "Show what a person says about themselves, and the topics that you share",
        "人の自己紹介と、一緒に参加しているトピックを表示する",
    ))]
    #[command(after_help = PROFILE_EXAMPLES)]
    Profile {
        #[arg(help = pick(
            "A name that only one author has, at least the first 8 digits of the key, or npub1...; \
             without it, yourself",
            "一人しかいない名前、鍵の先頭 8 桁以上、または npub1...。省略すると自分",
        ))]
        author: Option<String>,
    },
    #[command(about = pick(
        "Stop seeing somebody's messages, or list the people whom you have muted",
        "指定した人のメッセージを自分の画面に表示しないようにする、またはミュート中の人を表示する",
    ))]
    #[command(after_help = MUTE_EXAMPLES)]
    Mute {
        #[arg(help = shared::author())]
        author: Option<String>,
        #[arg(help = pick(
            "Also remove the files that they have sent from this device, as 'kukuri file forget' \
             does",
            "その人が送信したファイルも、'kukuri file forget' と同じようにこのデバイスから破棄する",
        ))]
        #[arg(long, requires = "author")]
        forget_files: bool,
        #[arg(help = pick("Show their messages again", "その人のメッセージをまた表示する"))]
        #[arg(long, requires = "author", conflicts_with = "forget_files")]
        undo: bool,
    },
    #[command(about = pick(
        "List the people who are waiting for approval in a community",
        "コミュニティで承認を待っている人を表示する",
    ))]
    #[command(after_help = community::NEWCOMERS_EXAMPLES)]
    Newcomers(NewcomersArgs),
    #[command(about = pick(
        "As a moderator, approve a person, so that the community sees their messages",
        "モデレーターとして人を承認し、そのメッセージを全員に表示する",
    ))]
    #[command(after_help = community::LABEL_EXAMPLES)]
    Approve(LabelArgs),
    #[command(about = pick(
        "As a moderator, hide a person or a message from the community",
        "モデレーターとして、コミュニティで人やメッセージを非表示にする",
    ))]
    #[command(after_help = community::LABEL_EXAMPLES)]
    Hide(LabelArgs),
    #[command(about = pick("List the topics that you have joined", "参加しているトピックの一覧"))]
    #[command(hide = true, after_help = topics::TOPIC_EXAMPLES)]
    Topics,
    #[command(about = pick(
        "Leave a topic; you can still read its messages",
        "トピックから退出する。メッセージは引き続き読める",
    ))]
    #[command(hide = true, after_help = topics::TOPIC_EXAMPLES)]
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
        "Join, leave and list topics; create private topics and manage their members",
        "トピックに参加する、退出する、一覧を表示する。非公開トピックを作り、メンバーを管理する",
    ))]
    #[command(subcommand, after_help = topics::TOPIC_EXAMPLES)]
    Topic(TopicCommand),
    #[command(about = pick(
        "Go online, exchange messages, values and files with a member, and exit",
        "メンバーに接続し、メッセージ、値、ファイルを同期して終了する",
    ))]
    #[command(after_help = SYNC_EXAMPLES)]
    Sync {
        #[arg(help = pick("Only in this topic", "このトピックだけ"))]
        topic: Option<String>,
        #[arg(help = pick(
            "Give up after this many seconds. Without it, kukuri looks for a member for 30 seconds, and \
             goes on as long as data arrives",
            "この秒数で打ち切る。省略すると、メンバーを 30 秒探し、データが届いている間は続ける",
        ))]
        #[arg(long, value_name = "SECS", value_parser = clap::value_parser!(u64).range(1..=600))]
        wait: Option<u64>,
        #[arg(help = pick(
            "Give your future-dated messages today's time, even if no other clock confirms yours",
            "日付が未来になっている自分のメッセージを、時計の確認を待たずに今の時刻で送り直す",
        ))]
        #[arg(long)]
        resend: bool,
        #[arg(help = pick(
            "A mailbox that was read is enough: wait only a moment for a member, and exit with 0",
            "メールボックスから受信できれば成功とする。メンバーは少しだけ待ち、終了コードは 0 になる",
        ))]
        #[arg(long)]
        mailbox: bool,
    },
    #[command(about = pick("List the connected members", "接続中のメンバーを表示する"))]
    #[command(after_help = PEERS_EXAMPLES)]
    Peers {
        #[arg(help = pick("Only in this topic", "このトピックだけ"))]
        topic: Option<String>,
    },
    #[command(about = pick(
        "Show the state of the node and its topics",
        "ノードとトピックの状態を表示する",
    ))]
    #[command(after_help = STATUS_EXAMPLES)]
    Status,
    #[command(about = pick(
        "Show a live view of the running node: its topics, members and traffic",
        "動作中のノードのトピック、メンバー、通信量をリアルタイムで表示する",
    ))]
    #[command(after_help = TOP_EXAMPLES)]
    Top {
        #[arg(help = pick(
            "Print the figures once; so it is also in a pipe and with --json",
            "数値を一度だけ表示する。パイプと --json でも同じ",
        ))]
        #[arg(long)]
        once: bool,
    },
    #[command(about = pick(
        "Show how kukuri looked for members of a topic, and what it found",
        "トピックのメンバーをどのように探したかと、その結果を表示する",
    ))]
    #[command(after_help = EXPLAIN_EXAMPLES)]
    Explain {
        #[arg(help = shared::topic())]
        topic: String,
    },
    #[command(about = pick(
        "Show your account, set your name and photo, and manage your keys",
        "アカウントを表示し、名前と写真を設定し、鍵を管理する",
    ))]
    Identity(IdentityArgs),
    #[command(about = pick(
        "Make a backup: your account, your topics and all messages in one encrypted file",
        "バックアップを作る。アカウント、トピック、すべてのメッセージを一つの暗号化したファイルに入れる",
    ))]
    #[command(after_help = backup::BACKUP_EXAMPLES)]
    Backup(BackupArgs),
    #[command(about = pick(
        "Restore your account, topics and messages from a backup",
        "バックアップからアカウント、トピック、メッセージを復元する",
    ))]
    #[command(after_help = backup::RESTORE_EXAMPLES)]
    Restore(RestoreArgs),
    #[command(about = pick(
        "Save the keys and messages that can still be read from a damaged database",
        "壊れたデータベースから、まだ読める鍵とメッセージを救出する",
    ))]
    #[command(after_help = backup::RESCUE_EXAMPLES)]
    Rescue,
    #[command(about = pick(
        "Delete your account, keys and messages from this device",
        "アカウント、鍵、メッセージをこのデバイスから消去する",
    ))]
    #[command(after_help = erase::ERASE_EXAMPLES)]
    Erase(EraseArgs),
    #[command(about = pick(
        "Save a topic and its files as web pages that you can read without kukuri",
        "トピックを、ブラウザーで読めるページとしてファイルごと保存する",
    ))]
    #[command(override_usage = export::USAGE, after_help = export::EXPORT_EXAMPLES)]
    Export(ExportTopicsArgs),
    #[command(about = pick(
        "Add, list and remove the computers that use your account",
        "自分のアカウントを使うパソコンを追加する、一覧にする、外す",
    ))]
    #[command(subcommand, after_help = devices::DEVICE_EXAMPLES)]
    Device(DeviceCommand),
    #[command(about = pick(
        "Check your keys, disk and network, and suggest how to fix any problem",
        "鍵、ディスク、ネットワークを調べ、問題があれば対処法を示す",
    ))]
    #[command(after_help = DOCTOR_EXAMPLES)]
    Doctor {
        #[arg(help = pick(
            "Also write a report to this new file, which is safe to share in public",
            "公開しても安全な報告を、この新しいファイルにも書く",
        ))]
        #[arg(long, value_name = "FILE")]
        bundle: Option<PathBuf>,
        #[arg(help = pick("Replace the file if there is one", "ファイルがあれば置き換える"))]
        #[arg(long, requires = "bundle")]
        overwrite: bool,
    },
    #[command(about = pick(
        "Show and change the configuration",
        "設定を表示する、変更する",
    ))]
    #[command(subcommand, after_help = config::CONFIG_EXAMPLES)]
    Config(ConfigCommand),
    #[command(about = pick("Print a tab completion script for your shell", "シェルの補完を出力する"))]
    #[command(after_help = COMPLETIONS_EXAMPLES)]
    Completions {
        #[arg(help = pick("Which shell", "シェルの種類"))]
        #[arg(value_parser = any_case::any_case::<clap_complete::Shell>())]
        shell: clap_complete::Shell,
    },
    #[command(about = pick(
        "Write the manual pages into a folder, one for each command",
        "コマンドごとのマニュアルページをフォルダーに書き出す",
    ))]
    #[command(after_help = MAN_EXAMPLES)]
    Man {
        #[arg(help = pick(
            "The folder; kukuri makes it if there is none",
            "書き出すフォルダー。なければ作る",
        ))]
        folder: PathBuf,
    },
    #[command(about = pick(
        "Run a demo in which three nodes on this computer find each other and talk",
        "このパソコンで三つのノードが互いを見つけて会話するデモを実行する",
    ))]
    #[command(after_help = DEMO_EXAMPLES)]
    Demo {
        #[arg(help = pick(
            "Keep the folder with the three databases",
            "三つのデータベースのフォルダーを残す",
        ))]
        #[arg(long)]
        keep: bool,
        #[arg(help = pick(
            "Try the public DHT and the relays between two throw-away nodes, and print a report",
            "使い捨ての二つのノードで公開の DHT とリレーを試し、報告を出力する",
        ))]
        #[arg(long, conflicts_with = "keep")]
        internet: bool,
        #[arg(help = pick(
            "With --internet: do not ask before the first packet",
            "--internet のとき、通信を始める前に確認しない",
        ))]
        #[arg(long, requires = "internet")]
        yes: bool,
    },
}

/// What `kukuri post` takes.
#[derive(Debug, Args)]
pub struct PostArgs {
    #[arg(help = shared::topic())]
    pub topic: String,
    #[arg(help = pick(
        "The text; write - to read standard input, or leave it out if you attach no file",
        "本文。- で標準入力から読む。ファイルを添付しないときは、省略しても標準入力から読む",
    ))]
    pub text: Option<String>,
    #[arg(help = pick(
        "Reply to this message: at least the first 8 digits of its id, note1..., nevent1... or 'last'",
        "このメッセージに返信する。ID の先頭 8 桁以上、note1...、nevent1...、または 'last'（最新のメッセージ）",
    ))]
    #[arg(long, value_name = "ID")]
    pub reply_to: Option<String>,
    /// Its files.
    #[command(flatten)]
    pub attach: AttachArgs,
    #[arg(help = pick(
        "Do not ask whether to send a file that includes its location",
        "撮影場所の入ったファイルを送るかどうか確認しない",
    ))]
    #[arg(long, requires = "attach")]
    pub with_location: bool,
    /// How long to wait for a member.
    #[command(flatten)]
    pub delivery: DeliveryArgs,
}

fn socket_address(text: &str) -> Result<SocketAddr, &'static str> {
    kukuri_node::config::parse_address(text)
        .map_err(|_| "expected a port or an address, such as 127.0.0.1:4880 or 0.0.0.0:4880")
}

const UP_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "The node connects to the members of all your topics. It prints a line when a member comes or goes,\n\
         when the state of a topic changes, and when it has fetched missed messages. Ctrl-C stops it.",
        "ノードは、参加しているすべてのトピックのメンバーとつながる。メンバーの出入り、トピックの状態の変化、\n\
         取得したメッセージを一行ずつ表示する。Ctrl-C で止まる。",
    ),
    Examples(&[
        "kukuri up",
        "kukuri up --port 4001",
        "kukuri --set log.format=json --log info up",
    ]),
]);

const POST_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "When the command ends, the message is on the disk. If no member has received it yet, kukuri will send\n\
         it when your node runs and another member is online.",
        "コマンドが終わるとき、メッセージはディスクに保存されている。まだ誰も受け取っていなければ、\n\
         自分のノードが動き、ほかのメンバーがオンラインになったときに送られる。",
    ),
    Text(
        "kukuri scales a large picture down, and takes out where, when and with which camera it was\n\
         taken. A HEIC loses only its location. kukuri asks before it sends a location. Members fetch\n\
         files from your node, so keep it running until somebody has them, or they are in the mailbox.\n\
         A file has up to 4 GB.",
        "大きい画像は縮小し、撮影場所、日時、カメラの情報を取り除く。HEIC からは撮影場所だけを\n\
         取り除く。撮影場所が残るファイルは、送る前に確認する。メンバーはファイルを自分の\n\
         ノードから取得するので、誰かが受け取るか、メールボックスに入るまでノードを動かしておく。\n\
         ファイルは一つ 4 GB まで。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri post lobby 'hello both'",
        "kukuri post lobby 'so do I' --reply-to last",
        "whoami | kukuri post lobby -",
        "kukuri post lobby look --attach heron.jpg --alt 'A heron on the weir'",
        "kukuri post lobby --attach heron.jpg --original --attach manual.pdf",
        "kukuri post --json lobby hi",
    ]),
]);

const READ_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Before each message, kukuri prints the first digits of its id, which other commands take. The oldest\n\
         message comes first, so that the newest stands above the prompt; with --json, the newest comes first.\n\
         You can still read a topic that you have left.",
        "メッセージの前には ID の先頭が表示される。ほかのコマンドではこれでメッセージを指定する。古いメッセージから順に表示し、\n\
         最新のメッセージがプロンプトのすぐ上に来る。--json では新しい順になる。退出したトピックも読める。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri read lobby",
        "kukuri read lobby --limit 10 --before 2026-11-21T09:00:00Z",
        "kukuri read lobby --author you",
        "kukuri read lobby --json",
        "kukuri read lobby --follow",
        "kukuri read lobby --follow --cursor lobby.cursor --json",
    ]),
]);

const THREAD_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Before each message, kukuri prints the first digits of its id. For a reply to another reply, it\n\
         also names the author of that reply.",
        "メッセージの前には ID の先頭が表示される。返信への返信には、誰への返信かも表示される。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri post lobby 'who comes on Saturday?'",
        "kukuri thread lobby last",
        "kukuri thread lobby last --json",
    ]),
]);

const EDIT_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Members see the new text and the word 'edited'; `kukuri thread` also shows the first text. Versions\n\
         of kukuri without this command show only the first text. 'last' is your newest message in the topic.",
        "メンバーには新しい本文と「編集済み」の印が表示される。最初の本文は `kukuri thread` で見られる。\n\
         このコマンドのない版の kukuri には最初の本文が表示される。'last' はこのトピックの自分の最新のメッセージを指す。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri post lobby 'we meet on Saterday'",
        "kukuri edit lobby last 'we meet on Saturday'",
        "echo 'we meet on Sunday' | kukuri edit lobby last",
    ]),
]);

const REACT_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "If you give the same reaction again, nothing changes. If you gave only one reaction, --undo needs\n\
         no sign.",
        "同じリアクションを二度しても何も変わらない。自分のリアクションが一つだけなら、--undo に記号は要らない。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri post lobby 'who comes on Saturday?'",
        "kukuri react lobby last",
        "kukuri react lobby last --undo",
        "kukuri react lobby last 同感",
    ]),
]);

const DELETE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "kukuri hides the message at once, and erases it from this device after about 20 minutes, if it runs then,\n\
         or else at its next start. It asks everybody who has the message to delete it too (NIP-09), but cannot\n\
         force them to. A quote or a forward keeps its words. 'last' is your newest message in the topic.",
        "kukuri はメッセージをすぐに隠し、約 20 分後（止まっていれば次の起動時）にこのデバイスから消去する。\n\
         持っている人全員にも削除を頼む（NIP-09）が、強制はできない。引用や転送には本文が残る。\n\
         'last' はこのトピックの自分の最新のメッセージを指す。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri post lobby 'a mistake'",
        "kukuri delete lobby last",
    ]),
]);

const INBOX_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Replies to other people in a thread of yours are listed too. Reactions to one message\n\
         are one item. Muted authors are left out.",
        "あなたのいるスレッドで、ほかの人への返信も表示する。一つのメッセージへのリアクションは 1 件にまとめる。\n\
         ミュートした人は表示しない。",
    ),
    Examples(&[
        "kukuri inbox",
        "kukuri inbox --requests",
        "kukuri inbox --limit 5",
        "kukuri inbox --json",
    ]),
]);

const TALK_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "kukuri makes a private topic for the two of you, and sends a request through a topic that you share.\n\
         The others there can see that you asked somebody, but not whom. The request ends after 14 days.",
        "二人だけの非公開トピックを作り、共通のトピックを通してリクエストを送ります。そのトピックのほかの人には、\n\
         誰かに申し込んだことは見えますが、相手は分かりません。リクエストは 14 日で終わります。",
    ),
    Text(
        "If they have asked you, you accept. If you two have a direct message already, it stays, unless one of\n\
         you has left it, or they ask to restart it.",
        "相手からリクエストが届いていれば、それを受けます。ダイレクトメッセージがすでにあれば、それを使い続けます。ただし、\n\
         どちらかが退出したときや、相手が新しく始めたいと申し込んだときは、新しく作り直します。",
    ),
    Examples(&[
        "kukuri talk henrik",
        "kukuri talk 7e7e9c42",
        "kukuri join '@henrik'",
    ]),
]);

const SEARCH_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "kukuri finds a Japanese word inside a sentence, and an English word by its start. It ignores case,\n\
         accents, and the difference between hiragana and katakana.",
        "日本語は文の中の言葉も見つかる。英語は単語の先頭から探す。大文字と小文字、ひらがなとカタカナ、\n\
         アクセント記号の有無は区別しない。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri search 東京",
        "kukuri search weave pattern --topic lobby",
        "kukuri search --json 明日",
    ]),
]);

const PROFILE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Set your own name and description with 'kukuri identity name'.",
        "自分の名前と自己紹介は 'kukuri identity name' で決める。",
    ),
    Examples(&[
        "kukuri identity name Mika --about 'weaves, mostly'",
        "kukuri profile",
        "kukuri profile Mika",
        "kukuri profile --json",
    ]),
]);

const MUTE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Your node still stores the messages of a muted author and passes them on. It tells nobody.",
        "自分のノードは、ミュートした人のメッセージも保存し、ほかのメンバーに渡す。隠したことは誰にも伝えない。",
    ),
    Examples(&[
        "kukuri mute npub10elfcs4fr0l0r8af98jlmgdh9c8tcxjvz9qkw038js35mp4dma8qzvjptg",
        "kukuri mute",
        "kukuri mute 7e7e9c42 --forget-files",
        "kukuri mute 7e7e9c42 --undo",
    ]),
]);

const SYNC_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Use it where no node keeps running, for example from cron, and before you wipe a disk. The exit code\n\
         is 5 if no member answered, if an exchange did not come to its end, or if no other device has something\n\
         that you wrote to other people in a private topic.",
        "cron など、ノードを動かし続けない場所や、ディスクを消去する前に使う。どのメンバーも応答しないとき、同期が\n\
         途中で終わったとき、非公開トピックでほかの人に書いたものがどのデバイスにも届いていないときは、終了コードが 5 になる。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri sync",
        "kukuri sync lobby --wait 60",
        "kukuri sync --resend",
        "kukuri sync --mailbox",
        "kukuri read lobby",
        "kukuri sync --json",
    ]),
]);

const PEERS_EXAMPLES: AfterHelp = AfterHelp(&[Examples(&[
    "kukuri topic join lobby",
    "kukuri peers",
    "kukuri peers lobby --json",
])]);

const STATUS_EXAMPLES: AfterHelp =
    AfterHelp(&[Examples(&["kukuri status", "kukuri status --json"])]);

const TOP_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Keys: q ends, s changes the order of the topics, r reverses it, the arrows move in a long list.",
        "キー: q で終了、s でトピックの並べ方を変更、r で逆順、矢印で長い一覧を移動。",
    ),
    Examples(&[
        by_shell!(posix: "kukuri up &", powershell: "Start-Process kukuri up"),
        "kukuri top",
        "kukuri top --once",
        "kukuri top --json",
    ]),
]);

const EXPLAIN_EXAMPLES: AfterHelp = AfterHelp(&[Examples(&[
    "kukuri topic join lobby",
    "kukuri explain lobby",
    "kukuri explain lobby --json",
])]);

const DOCTOR_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "It changes nothing and asks for no passphrase. The exit code is 1 if something does not work.",
        "何も変更せず、パスフレーズも尋ねない。動かないものがあれば終了コードは 1 になる。",
    ),
    Examples(&[
        "kukuri doctor",
        "kukuri doctor --json",
        "kukuri doctor --bundle report.md",
    ]),
]);

#[cfg(windows)]
const COMPLETIONS_EXAMPLES: AfterHelp = AfterHelp(&[Examples(&[
    "kukuri completions powershell | Out-String | Invoke-Expression",
])]);

#[cfg(unix)]
const COMPLETIONS_EXAMPLES: AfterHelp = AfterHelp(&[Examples(&[
    "mkdir -p ~/.local/share/bash-completion/completions ~/.config/fish/completions",
    "kukuri completions bash > ~/.local/share/bash-completion/completions/kukuri",
    "kukuri completions fish > ~/.config/fish/completions/kukuri.fish",
])]);

const MAN_EXAMPLES: AfterHelp = AfterHelp(&[Examples(&["kukuri man ~/.local/share/man/man1"])]);

const JOIN_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "In the chat, /help lists the commands, such as /reply, /react and /search. To send a line that\n\
         begins with /, type //. Ctrl-C or Ctrl-D ends the chat, and you stay a member. /leave, or kukuri\n\
         topic leave, leaves the topic. If standard input is a pipe, each line becomes a message.",
        "チャットでは /help でコマンドの一覧が見られる。/reply、/react、/search など。/ で始まる行を送信するには\n\
         // と書く。Ctrl-C か Ctrl-D でチャットを終えても、参加は続く。退出するには /leave か\n\
         kukuri topic leave を使う。標準入力がパイプなら、一行が一つのメッセージになる。",
    ),
    Examples(&[
        "kukuri join lobby",
        "kukuri join '#weaving'",
        concat!(
            by_shell!(posix: "tail -f", powershell: "Get-Content -Wait"),
            " sensor.log | kukuri join sensors"
        ),
        "cat lines.txt | kukuri --set keyring.passphrase_file=~/.kukuri-passphrase join lobby",
    ]),
]);

const DEMO_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "The demo needs no internet: it runs a private DHT, and uses only the loopback interface.",
        "インターネットは不要。デモはプライベートな DHT を動かし、ループバックだけを使う。",
    ),
    Text(
        "It fails only if a member is not found or a message is lost. It waits two minutes for either.",
        "失敗になるのは、メンバーが見つからないときと、メッセージが届かないときだけ。どちらも 2 分待つ。",
    ),
    Text(
        "With --internet it says whom it will ask, and waits for your consent. The report has times and \
         causes, and no addresses or keys. It uses the DHT, the relays, the suggested mailbox servers and the file servers of your configuration.",
        "--internet を付けると、通信する相手を示して同意を待つ。報告には時間と原因が入り、アドレスや鍵は\
         入らない。設定されている DHT、リレー、メールボックスの候補サーバー、ファイルサーバーを使う。",
    ),
    Examples(&[
        "kukuri demo",
        "kukuri demo --keep",
        "kukuri demo --internet > report.md",
    ]),
]);

mod after_help;
mod any_case;
mod attention;
mod backup;
mod bookmarks;
mod community;
mod config;
mod devices;
mod entries;
mod erase;
mod export;
mod files;
mod following;
mod groups;
mod guesses;
mod help;
mod identity;
mod mailbox;
mod messages;
mod mirrors;
mod quotes;
mod shared;
mod shared_texts;
mod shell;
mod timer;
mod topics;
mod web;

pub use attention::{MarkUnreadArgs, TopicMuteArgs};
pub use backup::{BackupArgs, RestoreArgs};
pub use bookmarks::BookmarkArgs;
pub use community::{
    FounderArgs, HostArgs, LabelArgs, ModeratorCommand, NewcomersArgs, TopicPageArgs,
};
pub use config::ConfigCommand;
pub use devices::DeviceCommand;
pub use entries::{
    DeletionArgs, GetArgs, HistoryArgs, KvCommand, PageArgs, PutArgs, WatchArgs, WriteSyncArgs,
};
pub use erase::EraseArgs;
pub use export::ExportTopicsArgs;
pub use files::{
    AttachArgs, AttachOption, FILE_WAIT_SECS, FileCommand, FileGetArgs, PhotoArgs, WhichFiles,
};
pub use following::{DeliveryArgs, FollowArgs};
pub use groups::grouped_command;
pub use guesses::guess;
pub use help::{help_text, in_users_language, wrong_usage_failure, wrong_usage_text};
pub use identity::{ExportArgs, IdentityArgs, IdentityCommand, ImportArgs, NameArgs};
pub use mailbox::{MailboxArgs, MailboxChoice};
pub use messages::{ForwardArgs, NoteArgs, PinArgs};
pub use mirrors::MirrorArgs;
pub use quotes::QuoteArgs;
pub use shared_texts::SharedTextArgs;
pub use shell::{ShellCommand, ShellLine};
pub use timer::TimerArgs;
pub use topics::{
    AcceptArgs, AdminCommand, ConfirmArgs, InviteArgs, InvitesCommand, MoveArgs, OwnerArgs,
    RecreateArgs, RemoveArgs, TopicCommand,
};
pub use web::{WebArgs, WebCommand};

#[cfg(test)]
mod tests;
