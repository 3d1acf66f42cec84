//! `kukuri kv`, as types: the commands on entries, and how a value, a condition and a time to live
//! are written.
//!
//! Must never read a value: that is done by `commands::entries`, and only once the command runs.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use kukuri_application::{
    client::{Earlier, Trusted},
    engine::Condition,
};
use kukuri_domain::{AuthorId, EventRef, encoding::is_word};
use kukuri_terminal::language::pick;

use super::{
    DeliveryArgs, FollowArgs, MirrorArgs,
    after_help::{AfterHelp, Examples, Paragraph, Text},
    mirrors, shared,
};

/// Longest time to live: about a century. What is to stay longer needs none.
const TTL_DAYS_MAX: u64 = 36_500;

/// `kukuri kv`
#[derive(Debug, Subcommand)]
pub enum KvCommand {
    #[command(about = pick("Store a value under a key", "キーに値を保存する"))]
    #[command(alias = "set", after_help = PUT_EXAMPLES)]
    Put {
        #[arg(help = shared::topic())]
        topic: String,
        /// What is stored, and when.
        #[command(flatten)]
        put: PutArgs,
        #[arg(help = pick(
            "Store this folder as one tar archive, for 'kv mirror'. An equal folder writes nothing",
            "このフォルダーを一つの tar アーカイブとして保存する（'kv mirror' 用）。内容が同じなら書き込まない",
        ))]
        #[arg(long, value_name = "FOLDER", conflicts_with_all = ["value", "file"])]
        dir: Option<PathBuf>,
        /// How long to wait for a member.
        #[command(flatten)]
        delivery: DeliveryArgs,
    },
    #[command(about = pick(
        "Print the value of a key, byte for byte",
        "キーの値をそのまま出力する",
    ))]
    #[command(after_help = GET_EXAMPLES)]
    Get {
        #[arg(help = shared::topic())]
        topic: String,
        /// Which key, and how recent a value.
        #[command(flatten)]
        get: GetArgs,
    },
    #[command(about = pick(
        "List the keys that have a value, with their values",
        "値のあるキーと、その値",
    ))]
    #[command(alias = "ls", after_help = LIST_EXAMPLES)]
    List {
        #[arg(help = shared::topic())]
        topic: String,
        /// Which.
        #[command(flatten)]
        page: PageArgs,
    },
    #[command(about = pick("Delete a key", "キーを削除する"))]
    #[command(aliases = ["rm", "del"], after_help = DELETE_EXAMPLES)]
    Delete {
        #[arg(help = shared::topic())]
        topic: String,
        /// Which, and when.
        #[command(flatten)]
        deletion: DeletionArgs,
        /// How long to wait for a member.
        #[command(flatten)]
        sync: WriteSyncArgs,
    },
    #[command(about = pick("Print changes as they happen", "変わったキーをそのつど表示する"))]
    #[command(after_help = WATCH_EXAMPLES)]
    Watch {
        #[arg(help = shared::topic())]
        topic: String,
        /// What.
        #[command(flatten)]
        watch: WatchArgs,
        /// For scripts.
        #[command(flatten)]
        following: FollowArgs,
    },
    #[command(about = pick(
        "List the writes to a key; the one that counts comes first",
        "キーへの書き込み。有効なものが先頭",
    ))]
    #[command(after_help = HISTORY_EXAMPLES)]
    History {
        #[arg(help = shared::topic())]
        topic: String,
        /// Of which key.
        #[command(flatten)]
        history: HistoryArgs,
    },
    #[command(about = pick(
        "Explain the value of a key: the write that counts, and why the others lost",
        "キーの値の理由を説明する。有効な書き込みと、ほかの書き込みが負けた理由",
    ))]
    #[command(after_help = WHY_EXAMPLES)]
    Why {
        #[arg(help = shared::topic())]
        topic: String,
        #[arg(help = pick("The key", "キー"))]
        key: String,
    },
    #[command(about = pick(
        "Write an earlier value of a key again",
        "キーの以前の値を書き込み直す",
    ))]
    #[command(after_help = mirrors::REVERT_EXAMPLES)]
    Revert {
        #[arg(help = shared::topic())]
        topic: String,
        #[arg(help = pick("The key", "キー"))]
        key: String,
        #[arg(help = pick(
            "At least the first 8 digits of a revision, or a time (RFC 3339)",
            "リビジョンの先頭 8 桁以上か、時刻（RFC 3339）",
        ))]
        #[arg(value_name = "REVISION|TIME", value_parser = mirrors::earlier)]
        to: Earlier,
        /// How long to wait for a member.
        #[command(flatten)]
        sync: WriteSyncArgs,
    },
    #[command(about = pick(
        "Keep a folder on this machine equal to the one under a key",
        "キーに保存されたフォルダーを、このマシンにミラーし続ける",
    ))]
    #[command(after_help = mirrors::MIRROR_EXAMPLES)]
    Mirror {
        #[arg(help = shared::topic())]
        topic: String,
        /// What, and where.
        #[command(flatten)]
        mirror: MirrorArgs,
    },
    #[command(about = pick(
        "Show which machines have applied the folder under a key",
        "キーのフォルダーをどのマシンが適用したか表示する",
    ))]
    #[command(after_help = mirrors::MIRRORS_EXAMPLES)]
    Mirrors {
        #[arg(help = shared::topic())]
        topic: String,
        #[arg(help = pick("The key", "キー"))]
        key: String,
        #[arg(help = pick(
            "The most seconds to wait until every machine has applied or refused it",
            "すべてのマシンが適用するか拒否するまで待つ最長の秒数",
        ))]
        #[arg(long, value_name = "SECS", default_value_t = 10)]
        wait: u64,
    },
    #[command(about = pick(
        "Write the keys and values of a JSON object, or of JSON lines",
        "JSON のオブジェクトか、一行に一つの JSON を読み、書き込む",
    ))]
    #[command(after_help = IMPORT_EXAMPLES)]
    Import {
        #[arg(help = shared::topic())]
        topic: String,
        #[arg(help = pick(
            "The file; leave it out or write - to read standard input",
            "ファイル。- または省略で標準入力を読む",
        ))]
        file: Option<PathBuf>,
        #[arg(help = pick(
            "Take the files of keys from this folder, which 'kv export --files' has filled",
            "値のファイルを、'kv export --files' で保存したこのフォルダーから読む",
        ))]
        #[arg(long, value_name = "DIR")]
        files: Option<PathBuf>,
        #[arg(help = pick(
            "Also write an equal value again, unless WHO wrote it: admins, or a public key; may be repeated",
            "値が同じでも、WHO が書いたものでなければ書き直す。WHO は admins か公開鍵。繰り返し指定できる",
        ))]
        #[arg(long, value_name = "WHO", value_parser = trusted)]
        trust: Vec<Trusted>,
        /// How long to wait for a member.
        #[command(flatten)]
        sync: WriteSyncArgs,
    },
    #[command(about = pick(
        "Print the keys and values as JSON lines",
        "キーと値を一行に一つの JSON で出力する",
    ))]
    #[command(after_help = EXPORT_EXAMPLES)]
    Export {
        #[arg(help = shared::topic())]
        topic: String,
        #[arg(help = pick("Only keys that begin with this text", "この文字で始まるキーだけ"))]
        #[arg(default_value = "", hide_default_value = true)]
        prefix: String,
        #[arg(help = pick(
            "Save the files that keys hold in this folder; fetch them first if they are not \
             here",
            "値のファイルをこのフォルダーに保存する。このデバイスになければ先に取得する",
        ))]
        #[arg(long, value_name = "DIR")]
        files: Option<PathBuf>,
        /// Whose writes are believed.
        #[command(flatten)]
        writers: TrustArgs,
    },
}

/// How a write syncs that depends on the stored values.
#[derive(Debug, Clone, Copy, Args)]
pub struct WriteSyncArgs {
    #[arg(help = pick(
        "The most seconds for the sync before the write, and for that after it; 0 asks nobody. Without it, \
         kukuri looks for a member for 10 seconds, and goes on as long as data moves",
        "書き込みの前後の同期にそれぞれかける最長の秒数。0 なら同期しない。省略すると、メンバーを 10 秒探し、\
         データが動いている間は続ける",
    ))]
    #[arg(long, value_name = "SECS")]
    pub wait: Option<u64>,
    #[arg(help = pick(
        "End with exit code 5 unless another device confirms all of it. It is safe to repeat the command",
        "すべてを受け取ったとほかのデバイスが確認しなければ、終了コード 5 で終わる。コマンドは繰り返してよい",
    ))]
    #[arg(long)]
    pub require_receipt: bool,
}

/// Whose writes a reading command believes.
#[derive(Debug, Clone, Args)]
pub struct TrustArgs {
    #[arg(help = pick(
        "Fail with the exit code 9 if a key was last written or deleted by anybody but WHO: admins, or a \
         public key; may be repeated",
        "キーに最後に書き込んだか削除したのが WHO 以外なら、終了コード 9 で失敗する。WHO は admins か公開鍵。繰り返し指定できる",
    ))]
    #[arg(long, value_name = "WHO", value_parser = trusted)]
    pub trust: Vec<Trusted>,
}

/// Which key is read.
#[derive(Debug, Clone, Args)]
pub struct GetArgs {
    #[arg(help = pick("The key", "キー"))]
    pub key: String,
    #[arg(help = pick(
        "Sync with a member first; fail with the exit code 5 unless all its values have arrived",
        "先にメンバーと同期する。値をすべて受け取れなければ終了コード 5 で失敗する",
    ))]
    #[arg(long)]
    pub fresh: bool,
    #[arg(help = pick(
        "If the key holds a file, print its URL and not its bytes",
        "キーの値がファイルなら、中身ではなく URL を出力する",
    ))]
    #[arg(long)]
    pub reference: bool,
    #[arg(help = pick(
        "Print the revision and not the value; with REVISION, print the value of that write",
        "値ではなくリビジョンを出力する。REVISION を付けると、その書き込みの値を出力する",
    ))]
    #[arg(long, value_name = "REVISION")]
    pub revision: Option<Option<EventRef>>,
    #[arg(help = pick(
        "The most seconds for the sync of --fresh, and for the next piece of a file. Without it, kukuri waits \
         30 seconds for a member, and goes on as long as data arrives",
        "--fresh の同期と、ファイルの続きを待つ最長の秒数。省略すると、メンバーを 30 秒待ち、データが届いている間は続ける",
    ))]
    #[arg(long, value_name = "SECS", value_parser = clap::value_parser!(u64).range(1..=600))]
    pub wait: Option<u64>,
    /// Whose writes are believed.
    #[command(flatten)]
    pub writers: TrustArgs,
}

/// A page of keys.
#[derive(Debug, Clone, Args)]
pub struct PageArgs {
    #[arg(help = pick("Only keys that begin with this text", "この文字で始まるキーだけ"))]
    #[arg(default_value = "", hide_default_value = true)]
    pub prefix: String,
    #[arg(help = pick(
        "How many keys at most; without it 100 on a terminal, and all in a file or pipe",
        "多くて何件か。省略すると、ターミナルでは 100 件、ファイルやパイプではすべて",
    ))]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=1000))]
    pub limit: Option<u32>,
    #[arg(help = pick("Only keys after this one", "このキーより後だけ"))]
    #[arg(long, value_name = "KEY")]
    pub after: Option<String>,
    /// Whose writes are believed.
    #[command(flatten)]
    pub writers: TrustArgs,
}

/// Which key is deleted, and when.
#[derive(Debug, Clone, Args)]
pub struct DeletionArgs {
    #[arg(help = pick("The key", "キー"))]
    pub key: String,
    #[arg(help = pick("Delete every key that begins with KEY", "KEY で始まるキーをすべて削除する"))]
    #[arg(long, conflicts_with = "if_revision")]
    pub prefix: bool,
    #[arg(help = pick(
        "With --prefix, spare the keys that WHO wrote last, and delete the others even if they are \
         deleted already; WHO is admins or a public key, and may be repeated",
        "--prefix と使う。WHO が最後に書き込んだキーは残し、それ以外は削除済みでも削除し直す。WHO は admins か公開鍵。繰り返し指定できる",
    ))]
    #[arg(long, value_name = "WHO", value_parser = trusted, requires = "prefix", conflicts_with = "if_revision")]
    pub except: Vec<Trusted>,
    #[arg(help = pick(
        "Delete only if the key is at this revision here: at least the first 8 digits",
        "ここでキーがこのリビジョンのときだけ削除する。リビジョンの先頭 8 桁以上",
    ))]
    #[arg(long, value_name = "REVISION")]
    pub if_revision: Option<EventRef>,
}

/// What is followed.
#[derive(Debug, Clone, Args)]
pub struct WatchArgs {
    #[arg(help = pick("Only keys that begin with this text", "この文字で始まるキーだけ"))]
    #[arg(default_value = "", hide_default_value = true)]
    pub prefix: String,
    #[arg(help = pick(
        "Print the present values first; with --cursor, only at the first start",
        "はじめに今ある値を表示する。--cursor があれば初回だけ",
    ))]
    #[arg(long)]
    pub current: bool,
    /// Whose writes are believed.
    #[command(flatten)]
    pub writers: TrustArgs,
}

/// Writes to a key.
#[derive(Debug, Clone, Args)]
pub struct HistoryArgs {
    #[arg(help = pick("The key", "キー"))]
    pub key: String,
    #[arg(help = pick("How many at most", "多くて何件か"))]
    #[arg(long, value_name = "N", default_value_t = 100, value_parser = clap::value_parser!(u32).range(1..=1000))]
    pub limit: u32,
}

/// What is stored under which key, and when.
#[derive(Debug, Clone, Args)]
pub struct PutArgs {
    #[arg(help = pick("The key: 1 to 256 bytes of UTF-8", "キー。UTF-8 で 1 から 256 バイト"))]
    pub key: String,
    #[arg(help = pick(
        "The value, up to 64 kB ('' is an empty one); leave it out or write - to read standard \
         input, byte for byte",
        "値。64 kB まで。'' で空の値。- または省略で、標準入力をそのまま読む",
    ))]
    #[arg(conflicts_with = "file", allow_negative_numbers = true)]
    pub value: Option<String>,
    #[arg(help = pick(
        "Take the value from this file, byte for byte; - is standard input",
        "このファイルの中身をそのまま値にする。- は標準入力",
    ))]
    #[arg(long, value_name = "FILE")]
    pub file: Option<PathBuf>,
    #[arg(help = pick(
        "Do not ask whether to store a file that includes its location",
        "撮影場所が入ったファイルでも、確認せずに保存する",
    ))]
    #[arg(long)]
    pub with_location: bool,
    #[arg(help = pick(
        "Write only if the key is at this revision here; 'none' means that the key holds nothing \
         here",
        "ここでキーがこのリビジョンのときだけ書き込む。none は、ここでキーに値がないことを表す",
    ))]
    #[arg(long_help = pick(
        "Write only if the key is at this revision here; 'none' means that the key holds nothing \
         here\n\n\
         kukuri first syncs with a member, if one answers within the time of --wait. It is no \
         lock: another member may write to the same key at the same time; then the later write \
         counts for everybody, and 'why' shows both.",
        "ここでキーがこのリビジョンのときだけ書き込む。none は、ここでキーに値がないことを表す\n\n\
         --wait の時間内に応答するメンバーがいれば、先に同期してから確かめる。ロックではない。ほかのメンバーが同時に同じキーに書くこともあり、そのときは後の書き込みが全員で有効になる。両方の書き込みは why で見られる。",
    ))]
    #[arg(long, value_name = "REVISION|none", value_parser = condition)]
    pub if_revision: Option<Condition>,
    #[arg(help = pick(
        "The value expires after this time: 90s, 15m, 12h or 30d",
        "この時間がたつと値の期限が切れる。90s、15m、12h、30d のように書く",
    ))]
    #[arg(long, value_name = "TIME", value_parser = ttl_ms)]
    pub ttl: Option<u64>,
}

/// The condition that `--if-revision` sets.
fn condition(text: &str) -> Result<Condition, String> {
    if is_word(text, "none") {
        return Ok(Condition::Absent);
    }
    let named = text.parse::<EventRef>();
    named
        .map(Condition::Revision)
        .map_err(|error| format!("{error}, or none"))
}

/// A writer whom `--trust` or `--except` names. Anybody can take any name, and forge the start of a key.
pub(super) fn trusted(text: &str) -> Result<Trusted, &'static str> {
    if is_word(text, "admins") {
        return Ok(Trusted::Admins);
    }
    AuthorId::parse(text).map(Trusted::Person).map_err(|_| {
        pick(
            "expected admins, or a whole public key: npub1... or 64 hexadecimal digits",
            "admins か、公開鍵の全体（npub1... または 16 進数 64 桁）を指定してください",
        )
    })
}

/// A time to live in milliseconds.
pub(super) fn ttl_ms(text: &str) -> Result<u64, String> {
    let form = || "expected a number of seconds, minutes, hours or days: 90s, 15m, 12h, 30d";
    let text = text.trim();
    let unit = text.chars().last().ok_or_else(form)?;
    let unit_secs = match unit {
        's' | 'S' => 1,
        // Whoever writes `6M` may well mean months.
        'm' => 60,
        'h' | 'H' => 60 * 60,
        'd' | 'D' => 24 * 60 * 60,
        _ => return Err(form().to_owned()),
    };
    let digits = &text[..text.len() - 1];
    let is_number = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    if !is_number {
        return Err(form().to_owned());
    }
    let most = TTL_DAYS_MAX * 24 * 60 * 60;
    // Beyond every number is too long, as below.
    let secs = digits.parse::<u64>().ok();
    match secs.and_then(|n| n.checked_mul(unit_secs)) {
        Some(secs @ 1..) if secs <= most => Ok(secs * 1_000),
        _ => Err(format!("expected 1s to {TTL_DAYS_MAX}d")),
    }
}

pub(super) const KV_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Every member of a topic can write every key, and anyone who knows the name of a public topic can\n\
         join it. If two members write to a key, the later write counts for everybody; 'why' shows both.",
        "トピックのメンバーは、どのキーにも書き込める。公開トピックには、名前を知っている人なら誰でも参加できる。\n\
         二人が同じキーに書き込むと、後の書き込みが全員で有効になる。両方の書き込みは why で見られる。",
    ),
    Text(
        "With --trust, get, list, export and watch refuse what anybody else wrote last. To repair such keys, a\n\
         trusted person runs 'import --trust' with good values, and then 'delete --prefix --except'.",
        "--trust を付けると、get、list、export、watch は、ほかの人が最後に書き込んだキーを拒否する。直すには、信頼される\n\
         人が正しい値で import --trust を実行し、続けて delete --prefix --except を実行する。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri kv put lobby config/colour indigo",
        "kukuri kv get lobby config/colour",
        "kukuri kv list lobby config/",
        "kukuri kv watch lobby config/ --current",
        "kukuri kv why lobby config/colour",
        "kukuri kv export lobby > values.jsonl",
    ]),
]);

const PUT_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "When the command ends, the value is on the disk. If no member has received it yet, kukuri will send\n\
         it when your node runs and another member is online.",
        "コマンドが終わるとき、値はディスクに保存されている。まだ誰も受け取っていなければ、\n\
         自分のノードが動き、ほかのメンバーがオンラインになったときに送られる。",
    ),
    Text(
        "More than 64 kB from a file or from standard input become a file of up to 4 GB. Members fetch it from\n\
         your node, so keep that running until somebody has it.",
        "ファイルや標準入力の値が 64 kB を超えると、ファイル（4 GB まで）として保存する。メンバーは自分の\n\
         ノードから取得するので、誰かが受け取るまでノードを動かしておく。",
    ),
    Text(
        "A folder can have plain files and folders, up to 1 GiB and 100,000 of them. kukuri leaves out .git.",
        "フォルダーに入れられるのは通常のファイルとフォルダーで、1 GiB、100,000 個まで。.git は含めない。",
    ),
    Text(
        "An expired value is erased from the members' disks, and newcomers cannot read it. In a public topic, or\n\
         beside a device on 0.5.0, that takes until 30 days after it was written.",
        "期限が切れた値はメンバーのディスクから消去され、新しいメンバーも読めない。公開トピックや、0.5.0 の\n\
         デバイスがあるトピックでは、書き込みの 30 日後になる。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri kv put lobby config/colour indigo",
        "kukuri kv put lobby logo --file logo.png",
        "kukuri kv put lobby manual.pdf --file manual.pdf",
        "hostname | kukuri kv put lobby machines/desk -",
        "kukuri kv put lobby config/port 8080 --if-revision none",
        "kukuri kv put lobby alive/desk yes --ttl 15m",
    ]),
]);

const GET_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "On a terminal, kukuri shows control characters by their numbers, and ends the line. A file or a pipe\n\
         gets the exact bytes. The exit code is 8 if the key holds nothing.",
        "ターミナルでは、kukuri は制御文字を番号で表示し、行を終える。ファイルやパイプには元のバイトをそのまま出す。\n\
         キーに値がなければ終了コードは 8 になる。",
    ),
    Text(
        "If the key holds a file that is not here, kukuri fetches it first; the exit code is 5 if no member who\n\
         has it can be reached. --json only describes the file.",
        "キーの値がファイルで、このデバイスになければ、先に取得する。持っているメンバーにつながらなければ終了コードは\n\
         5 になる。--json はファイルの情報だけを出力する。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri kv put lobby config/colour indigo",
        "kukuri kv get lobby config/colour",
        "kukuri kv get lobby config/colour --fresh",
        "kukuri kv get lobby config/colour --revision",
        "kukuri kv get lobby config/colour > colour.txt",
        "kukuri kv get lobby config/colour --json",
    ]),
]);

const LIST_EXAMPLES: AfterHelp = AfterHelp(&[Examples(&[
    "kukuri topic join lobby",
    "kukuri kv list lobby",
    "kukuri kv list lobby config/",
    "kukuri kv list lobby --limit 20 --after config/colour",
    "kukuri kv list lobby --json",
])]);

const SYNCS_FIRST: Paragraph = Text(
    "If no node is running, kukuri first syncs with a member, and afterwards hands over what no member has\n\
     yet. If no member answers, it works with what is stored here. If a sync is cut off, the exit code is 5.",
    "ノードが動いていなければ、先にメンバーと同期し、終わったら未配信の書き込みを渡す。誰も応答しなければ、\n\
     ここに保存されている内容を使う。同期が途中で切れると、終了コードは 5 になる。",
);

const DELETE_EXAMPLES: AfterHelp = AfterHelp(&[
    SYNCS_FIRST,
    Text(
        "kukuri deletes the key for all members. A later write brings it back. The exit code is 8 if the key\n\
         holds nothing; --prefix succeeds also if no key matches.",
        "キーは全員から削除される。後の書き込みで戻る。キーに値がなければ終了コードは 8 になる。\n\
         --prefix は、当てはまるキーがなくても成功する。",
    ),
    Text(
        "Your own earlier values of the key are erased for everybody, and cannot be read back. In a public topic,\n\
         or beside a device on 0.5.0, that takes until 30 days after they were written. Other members' values\n\
         stay in the history.",
        "このキーに自分が書いた以前の値は全員のもとから消去され、読み出せなくなる。公開トピックや、0.5.0 の\n\
         デバイスがあるトピックでは、書き込みの 30 日後になる。ほかのメンバーの値は履歴に残る。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri kv put lobby config/colour indigo",
        "kukuri kv delete lobby config/colour",
        "kukuri kv delete lobby --prefix config/",
    ]),
]);

const WATCH_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "kukuri prints a line when a key gets a new value, is deleted, or expires. If several writes to one\n\
         key follow each other quickly, it may skip the earlier ones. Ctrl-C ends the command.",
        "キーの値が変わるか、削除されるか、期限が切れると、一行ずつ表示する。一つのキーに続けて書かれたときは、\n\
         先のものを省くことがある。Ctrl-C で終わる。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri kv put lobby config/colour indigo",
        "kukuri kv watch lobby",
        "kukuri kv watch lobby config/ --current",
        "kukuri kv watch lobby config/ --cursor config.cursor --json",
    ]),
]);

const HISTORY_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "A write stays for at least 30 days, unless it has expired or its writer has deleted the key.\n\
         To read one back: kukuri kv get TOPIC KEY --revision REVISION",
        "書き込みは少なくとも 30 日間残る。ただし、期限が切れた値と、書いた本人がキーを削除した値は消える。\n\
         読み出すには: kukuri kv get TOPIC KEY --revision REVISION",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri kv put lobby config/colour indigo",
        "kukuri kv history lobby config/colour",
        "kukuri kv history lobby config/colour --limit 5 --json",
    ]),
]);

const WHY_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Each write has a clock: milliseconds, and a counter after +. It is always later than the clocks of\n\
         all writes that its author had seen. The write with the latest clock counts. If two clocks are\n\
         equal, the write of the author with the greater public key counts.",
        "どの書き込みにも時計がある。ミリ秒と、+ の後のカウンターである。時計は、書いた人が見たどの書き込みの\n\
         時計よりも必ず後になる。時計が最も後の書き込みが有効になる。時計が同じなら、公開鍵の大きい人の\n\
         書き込みが有効になる。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri kv put lobby config/colour indigo",
        "kukuri kv why lobby config/colour",
        "kukuri kv why lobby config/colour --json",
    ]),
]);

const IMPORT_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "In one JSON object, each field is a key. If it has a field 'key' or 'value', pass it through\n\
         'jq to_entries' first. A value that is not a string is stored as its JSON text.",
        "一つの JSON オブジェクトでは、項目の名前がキーになる。key や value という項目があるときは、先に jq to_entries で\n\
         変換する。文字列でない値は、JSON の文字のまま保存する。",
    ),
    Text(
        "A JSON line is an object with 'key', and 'value' or 'value_base64'. It may have 'expires_at'; kukuri\n\
         ignores other fields. The file may also hold an array of such objects. kukuri checks all lines\n\
         before it writes the first value, and skips keys that have the same value already. After Ctrl-C, run\n\
         the same command again to write the rest.",
        "一行に一つの JSON では、一行は key と、value か value_base64 を持つオブジェクト。expires_at もあってよく、ほかの項目は無視する。\n\
         そのようなオブジェクトの配列でもよい。\n\
         すべての行を確かめてから書き始める。同じ値がすでにあるキーには書かない。Ctrl-C の後は、\n\
         同じコマンドをもう一度実行すると残りを書く。",
    ),
    Text(
        "kukuri knows the output of 'consul kv export' and 'etcdctl get -w json', and decodes its base64.\n\
         Flags and leases are left out, so these values do not expire. A value that is larger than 64 kB\n\
         becomes a file, as with 'kv put'.",
        "'consul kv export' と 'etcdctl get -w json' の出力は、形式を見分けて Base64 を元に戻す。\n\
         フラグとリースは引き継がないので、値に期限は付かない。大きな値は、kv put と同じくファイルになる。",
    ),
    SYNCS_FIRST,
    Examples(&[
        "kukuri topic join lobby",
        "kukuri kv import lobby values.jsonl",
        "kukuri --profile work topic join team",
        "kukuri kv export lobby | kukuri --profile work kv import team -",
    ]),
]);

const EXPORT_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "If somebody changes a value during the export, you get either the old or the new value.",
        "出力している間に誰かが値を変えると、古い値か新しい値のどちらかが出る。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri kv export lobby > values.jsonl",
        "kukuri kv export lobby config/",
        "kukuri kv export lobby --files exported > values.jsonl",
        "kukuri kv import lobby values.jsonl --files exported",
        "kukuri topic create lab",
        "kukuri kv export lab config/ --trust admins",
    ]),
]);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_to_live_have_a_unit() {
        for (text, ms) in [
            ("1s", 1_000),
            ("90s", 90_000),
            ("15m", 900_000),
            ("12h", 43_200_000),
            ("30d", 2_592_000_000),
            (" 30D ", 2_592_000_000),
            ("36500d", 3_153_600_000_000),
        ] {
            assert_eq!(ttl_ms(text), Ok(ms), "{text}");
        }
        let wrong = [
            "",
            "s",
            "90",
            "0s",
            "-1s",
            "+1s",
            "1.5h",
            "1 h",
            "1w",
            "6M",
            "1日",
            "36501d",
            "99999999999999999999s",
            "９s",
        ];
        for text in wrong {
            assert!(ttl_ms(text).is_err(), "{text}");
        }
    }

    #[test]
    fn a_trusted_writer_is_the_admins_or_a_whole_key() {
        assert_eq!(trusted("admins"), Ok(Trusted::Admins));
        assert_eq!(trusted(" Admins"), Ok(Trusted::Admins));
        let digits = "79be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798";
        let person: AuthorId = digits.parse().expect("a key");
        for text in [digits, &person.npub()] {
            assert_eq!(trusted(text), Ok(Trusted::Person(person)));
        }
        for text in ["", "ken", "admin", &digits[..8], &digits[..63]] {
            assert!(trusted(text).is_err(), "{text}");
        }
    }

    #[test]
    fn a_condition_is_a_revision_or_none() {
        assert_eq!(condition("none"), Ok(Condition::Absent));
        let named = "3fa2bb01".parse().expect("a revision");
        assert_eq!(condition("3fa2bb01"), Ok(Condition::Revision(named)));
        assert!(condition("3fa2").is_err());
        assert_eq!(condition("None "), Ok(Condition::Absent));
    }
}
