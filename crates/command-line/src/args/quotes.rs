//! `kukuri quote` and `kukuri repost`, as types. Parsing and help only.

use clap::Args;
use kukuri_terminal::language::pick;

use super::{
    after_help::{AfterHelp, Examples, Text},
    shared,
};

pub(super) const QUOTE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Members see the message below your comment, as its author has edited it since. A message of a public topic can\n\
         also go into another topic of yours; a message of a private topic stays there.",
        "メンバーには、あなたの言葉の下に元のメッセージが見える。あとで編集されれば、その内容になる。公開トピックの\n\
         メッセージは、参加しているほかのトピックにも出せる。非公開トピックのメッセージは、外に出せない。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri topic join cats",
        "kukuri post lobby 'the kettle is in the shed'",
        "kukuri quote lobby last 'I looked everywhere'",
        "kukuri quote lobby last 'cats like sheds' --into cats",
    ]),
]);

pub(super) const REPOST_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Members see the message again, with your name above it. A message of a private topic stays there.",
        "メンバーには、あなたの名前とともにメッセージがもう一度見える。非公開トピックのメッセージは、外に出せない。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri topic join cats",
        "kukuri post lobby 'the kettle is in the shed'",
        "kukuri repost lobby last",
        "kukuri repost lobby last --into cats",
    ]),
]);

/// Which post is shown again, and where.
#[derive(Debug, Args)]
pub struct QuoteArgs {
    #[arg(help = shared::topic())]
    pub topic: String,
    #[arg(help = shared::post())]
    pub id: String,
    #[arg(help = pick(
        "Show it in this topic of yours, not in its own",
        "元のトピックではなく、参加しているこのトピックに出す",
    ))]
    #[arg(long, value_name = "TOPIC")]
    pub into: Option<String>,
    #[arg(help = shared::wait())]
    #[arg(long, value_name = "SECS", default_value_t = 10)]
    pub wait: u64,
}
