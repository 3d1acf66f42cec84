//! `kukuri config`, as types. Parsing and help only.

use clap::Subcommand;
use kukuri_terminal::language::pick;

use super::after_help::{AfterHelp, Examples, Text};

pub(super) const CONFIG_EXAMPLES: AfterHelp = AfterHelp(&[Examples(&[
    "kukuri config set files.fetch private",
    "kukuri config get files.fetch",
    "kukuri config unset files.fetch",
    "kukuri config show",
    "kukuri config show --default",
    "kukuri config path",
])]);

const SET_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "The comments and the other keys of the file stay. A wrong value changes nothing. Commas separate\n\
         the items of a list. A running node uses the new value from its next start.",
        "ファイルのコメントとほかのキーは残る。値が正しくなければ何も変更しない。リストの項目はコンマで区切る。\n\
         動作中のノードには、次の起動から反映される。",
    ),
    Examples(&[
        "kukuri config set storage.files_bytes_max '20 GB'",
        "kukuri config set topics.default 'lobby,birds'",
        "kukuri config set files.fetch asked files.carry false",
    ]),
]);

/// `kukuri config`
#[derive(Debug, Subcommand)]
pub enum ConfigCommand {
    #[command(about = pick(
        "Show every key with its value and the place that sets it",
        "すべてのキーの値と、設定元を表示する",
    ))]
    Show {
        #[arg(help = pick(
            "Show every key with its meaning and default, in the form of a config.toml",
            "すべてのキーの意味と既定値を config.toml の形で表示する",
        ))]
        #[arg(long)]
        default: bool,
    },
    #[command(about = pick("Print the value that a key has", "キーの今の値を出力する"))]
    Get {
        #[arg(help = pick("The key, such as network.mode", "キー。network.mode など"))]
        key: String,
    },
    #[command(about = pick(
        "Check a value, and write it into the configuration file",
        "値を確かめて、設定ファイルに書き込む",
    ))]
    #[command(after_help = SET_EXAMPLES)]
    Set {
        #[arg(help = pick(
            "A key and its value; more pairs may follow",
            "キーとその値。続けて複数の組を指定できる",
        ))]
        #[arg(required = true, num_args = 2.., value_names = ["KEY", "VALUE"])]
        pairs: Vec<String>,
    },
    #[command(about = pick(
        "Remove keys from the configuration file, so that their defaults hold",
        "設定ファイルからキーを削除して、既定値に戻す",
    ))]
    Unset {
        #[arg(help = pick("The keys, such as network.mode", "キー。network.mode など"))]
        #[arg(required = true, value_name = "KEY")]
        keys: Vec<String>,
    },
    #[command(about = pick(
        "Show the path of the configuration file, even if there is none yet",
        "設定ファイルの場所を表示する。ファイルがまだなくてもよい",
    ))]
    Path,
}
