//! `kukuri bookmark`, as types. Parsing and help only.

use clap::Args;
use kukuri_terminal::language::pick;

use super::{
    after_help::{AfterHelp, Examples, Text},
    shared,
};

pub(super) const BOOKMARK_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Nobody else sees your bookmarks. They follow you to your other devices and into backups. kukuri keeps\n\
         the message even if the topic becomes too large for older ones. If its author deletes it, the bookmark\n\
         says so. The list ends with the latest bookmark; with --json, that comes first.",
        "ブックマークはほかの人には見えない。自分のほかのデバイスにも、バックアップにも入る。トピックが大きくなって\n\
         古いものが消えても、ブックマークしたメッセージは残る。書いた人が削除すると、そう表示する。\n\
         一覧では最新のブックマークが一番下に、--json では先頭に出る。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri post lobby 'the kettle is in the shed'",
        "kukuri bookmark lobby last",
        "kukuri bookmark",
        "kukuri bookmark lobby last --undo",
    ]),
]);

/// What `kukuri bookmark` takes.
#[derive(Debug, Args)]
pub struct BookmarkArgs {
    #[arg(help = shared::topic())]
    #[arg(requires = "id")]
    pub topic: Option<String>,
    #[arg(help = shared::post())]
    pub id: Option<String>,
    #[arg(help = pick("Remove the bookmark", "ブックマークから外す"))]
    #[arg(long, requires = "id")]
    pub undo: bool,
    #[arg(help = pick("How many of the newest to list", "表示する件数（新しい順）"))]
    #[arg(long, value_name = "N", default_value_t = 20, value_parser = clap::value_parser!(u32).range(1..=1000))]
    pub limit: u32,
}
