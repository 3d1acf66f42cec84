//! `kukuri bookmark`, as types. Parsing and help only.

use clap::Subcommand;
use kukuri_terminal::language::pick;

use super::{
    after_help::{AfterHelp, Examples, Text},
    shared,
};

pub(super) const BOOKMARK_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Nobody else sees your bookmarks. They follow you to your other devices and into backups.",
        "ブックマークはほかの人には見えない。自分のほかのデバイスにも、バックアップにも入る。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri post lobby 'the kettle is in the shed'",
        "kukuri bookmark add lobby last",
        "kukuri bookmark list",
        "kukuri bookmark remove last",
    ]),
]);

const ADD_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "'last' is the newest message of the topic. kukuri keeps the message even if the topic becomes too large for\n\
         older ones. If its author deletes it, the bookmark says so.",
        "'last' はトピックの最新のメッセージ。トピックが大きくなって古いメッセージが消えても、このメッセージは残る。\n\
         投稿者が削除すると、ブックマークにそう表示する。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri post lobby 'the kettle is in the shed'",
        "kukuri bookmark add lobby last",
    ]),
]);

const LIST_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "The message that you kept last stands above the prompt; with --json, it comes first.",
        "最後にブックマークしたメッセージが一番下に出る。--json では先頭に出る。",
    ),
    Examples(&[
        "kukuri bookmark list",
        "kukuri bookmark list --limit 5",
        "kukuri bookmark list --json",
    ]),
]);

const REMOVE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "'last' is the bookmark that you made last. The message itself stays.",
        "'last' は最後に付けたブックマーク。メッセージそのものは残る。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri post lobby 'the kettle is in the shed'",
        "kukuri bookmark add lobby last",
        "kukuri bookmark remove last",
    ]),
]);

/// `kukuri bookmark`
#[derive(Debug, Subcommand)]
pub enum BookmarkCommand {
    #[command(about = pick("Bookmark a message", "メッセージをブックマークする"))]
    #[command(after_help = ADD_EXAMPLES)]
    Add {
        #[arg(help = shared::topic())]
        topic: String,
        #[arg(help = shared::post())]
        id: String,
    },
    #[command(about = pick(
        "List your bookmarks from all topics",
        "すべてのトピックからブックマークを表示する",
    ))]
    #[command(after_help = LIST_EXAMPLES)]
    List {
        #[arg(help = pick("How many of the newest to print", "表示する件数（新しい順）"))]
        #[arg(long, value_name = "N", default_value_t = 20, value_parser = clap::value_parser!(u32).range(1..=1000))]
        limit: u32,
    },
    #[command(about = pick("Remove a bookmark", "ブックマークから外す"))]
    #[command(after_help = REMOVE_EXAMPLES)]
    Remove {
        #[arg(help = shared::post())]
        id: String,
    },
}
