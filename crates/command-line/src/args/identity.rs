//! `kukuri identity`, as types.
//!
//! Must never take a secret as an argument, which other programs can read.

use std::path::PathBuf;

use clap::{Args, Subcommand, ValueEnum};
use kukuri_node::config::KeyringStore;
use kukuri_terminal::language::pick;

use super::{
    after_help::{AfterHelp, Examples, Text},
    any_case::any_case,
    files::{OWN_PHOTO_EXAMPLES, PhotoArgs},
};

const EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "kukuri takes no secret key as an argument. It asks for the key and does not show it, or reads it\n\
         from standard input.",
        "秘密鍵は引数では渡せない。kukuri は画面に出さずに尋ねるか、標準入力から読む。",
    ),
    Examples(&[
        "kukuri identity show --json",
        "kukuri identity name Mika",
        "kukuri identity export > me.ncryptsec",
        "cat me.ncryptsec | kukuri identity import -",
        "kukuri identity move --to file",
    ]),
]);

const SHOW_EXAMPLES: AfterHelp = AfterHelp(&[Examples(&[
    "kukuri identity show",
    "kukuri identity show --json",
])]);

const NAME_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Every member of your topics sees your name. Names are not unique: if two authors have the same name,\n\
         kukuri adds the beginning of their keys. The description has at most 500 characters, in one line or\n\
         several. An empty --about removes it.",
        "名前は、参加しているトピックの全員に見える。同じ名前の人が二人いれば、kukuri は鍵の先頭も\n\
         表示する。自己紹介は 500 文字まで、何行でも書ける。空の --about で消せる。",
    ),
    Examples(&[
        "kukuri identity name Mika",
        "kukuri identity name Mika --about 'weaves, mostly'",
        "echo 'weaves, mostly' | kukuri identity name --about -",
        "kukuri identity name",
    ]),
]);

const EXPORT_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Without --nsec, kukuri encrypts the key with a passphrase of at least 12 characters (NIP-49,\n\
         ncryptsec1...). Many Nostr programs can open such a key.",
        "--nsec がなければ、kukuri は鍵を 12 文字以上のパスフレーズで暗号化する（NIP-49、ncryptsec1...）。\n\
         多くの Nostr プログラムで開ける。",
    ),
    Examples(&[
        "kukuri identity export > me.ncryptsec",
        "kukuri identity export --passphrase-file ~/.export-passphrase > me.ncryptsec",
        "kukuri identity export --nsec",
    ]),
]);

const IMPORT_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "The key may be nsec1..., ncryptsec1... or 64 hexadecimal digits. The profile keeps its device keys.",
        "nsec1...、ncryptsec1...、64 桁の 16 進数を受け付ける。プロファイルのデバイス鍵は変わらない。",
    ),
    Examples(&[
        "kukuri identity import",
        "cat me.ncryptsec | kukuri identity import -",
        "cat me.ncryptsec | kukuri identity import - --yes --passphrase-file ~/.export-passphrase",
    ]),
]);

const MOVE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "kukuri writes the keys to the new store, reads them back, and only then removes them from the old\n\
         one. If something interrupts the move, run the same command again.",
        "kukuri は鍵を新しい場所に書き、読み戻して確かめてから、古い場所から消す。\n\
         途中で止まったときは、同じコマンドをもう一度実行する。",
    ),
    Examples(&[
        "kukuri identity move --to os",
        "kukuri identity move --to file",
    ]),
]);

/// `kukuri identity`
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub struct IdentityArgs {
    /// What to do.
    #[command(subcommand)]
    pub command: IdentityCommand,
}

/// The commands.
#[derive(Debug, Subcommand)]
pub enum IdentityCommand {
    #[command(about = pick(
        "Show your public keys, and where your keys are stored",
        "自分の公開鍵と、鍵の保管場所を表示する",
    ))]
    #[command(after_help = SHOW_EXAMPLES)]
    Show,
    #[command(about = pick("Show or set your name", "自分の名前を表示する、または決める"))]
    #[command(after_help = NAME_EXAMPLES)]
    Name(NameArgs),
    #[command(about = pick("Set or remove your photo", "自分の写真を設定する、または外す"))]
    #[command(after_help = OWN_PHOTO_EXAMPLES)]
    Photo(PhotoArgs),
    #[command(about = pick(
        "Print the secret key of your account, encrypted with a passphrase",
        "アカウントの秘密鍵をパスフレーズで暗号化して出力する",
    ))]
    #[command(after_help = EXPORT_EXAMPLES)]
    Export(ExportArgs),
    #[command(about = pick(
        "Use another secret key as the account of this profile",
        "別の鍵をこのプロファイルのアカウントにする",
    ))]
    #[command(after_help = IMPORT_EXAMPLES)]
    Import(ImportArgs),
    #[command(about = pick(
        "Move the keys of this profile to another store",
        "このプロファイルの鍵を別の置き場所に移す",
    ))]
    #[command(name = "move", after_help = MOVE_EXAMPLES)]
    Move {
        #[arg(help = pick(
            "The store: the system's keyring, or a file encrypted with a passphrase",
            "置き場所。システムのキーリングか、パスフレーズで暗号化したファイル",
        ))]
        #[arg(long, value_name = "STORE", value_parser = any_case::<Store>())]
        to: Store,
    },
}

/// What `kukuri identity name` takes.
#[derive(Debug, Args)]
pub struct NameArgs {
    #[arg(help = pick(
        "Your new name; without it and --about, the command shows the present one",
        "新しい名前。--about もなければ、今の名前を表示する",
    ))]
    pub name: Option<String>,
    #[arg(help = pick(
        "A few lines about you; - reads them from standard input",
        "短い自己紹介。- なら標準入力から読む",
    ))]
    #[arg(long, value_name = "TEXT")]
    pub about: Option<String>,
}

/// What `kukuri identity export` takes.
#[derive(Debug, Args)]
pub struct ExportArgs {
    #[arg(help = pick(
        "Print the key in the clear (nsec1...): anyone who sees it can write as you for ever",
        "鍵をそのまま出力する（nsec1...）。見た人はずっとあなたとして書き込める",
    ))]
    #[arg(long)]
    pub nsec: bool,
    #[arg(help = pick(
        "Do not ask whether the key may be shown in the clear",
        "鍵をそのまま表示してよいか尋ねない",
    ))]
    #[arg(long, requires = "nsec")]
    pub yes: bool,
    #[arg(help = pick(
        "File whose first line is the passphrase of the copy; without it, kukuri asks on the \
         terminal",
        "一行目が写しのパスフレーズであるファイル。省略するとターミナルで尋ねる",
    ))]
    #[arg(long, value_name = "FILE", conflicts_with = "nsec")]
    pub passphrase_file: Option<PathBuf>,
}

/// What `kukuri identity import` takes.
#[derive(Debug, Args)]
pub struct ImportArgs {
    #[arg(help = pick(
        "- reads the key from standard input; without it, kukuri asks on the terminal",
        "- なら鍵を標準入力から読む。省略するとターミナルで尋ねる",
    ))]
    #[arg(value_name = "-")]
    pub from: Option<String>,
    #[arg(help = pick(
        "Do not ask whether the present account may be replaced",
        "今の鍵を入れ替えてよいか尋ねない",
    ))]
    #[arg(long)]
    pub yes: bool,
    #[arg(help = pick(
        "File whose first line is the passphrase of an ncryptsec1... key; without it, kukuri asks \
         on the terminal",
        "一行目が ncryptsec1... の鍵のパスフレーズであるファイル。省略するとターミナルで尋ねる",
    ))]
    #[arg(long, value_name = "FILE")]
    pub passphrase_file: Option<PathBuf>,
}

/// A store of keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Store {
    #[value(help = pick("The system's keyring", "システムのキーリング"))]
    Os,
    #[value(help = pick("A file encrypted with a passphrase", "パスフレーズで暗号化したファイル"))]
    File,
}

impl Store {
    /// The same in the configuration.
    pub fn kind(self) -> KeyringStore {
        match self {
            Store::Os => KeyringStore::Os,
            Store::File => KeyringStore::File,
        }
    }
}
