//! `kukuri topic title` and `kukuri topic description`, as types.

use clap::Args;
use kukuri_terminal::language::pick;

use super::{
    after_help::{AfterHelp, Examples, Text},
    shared,
};

/// What `kukuri topic title` and `kukuri topic description` take.
#[derive(Debug, Args)]
pub struct SharedTextArgs {
    #[arg(help = shared::topic())]
    pub topic: String,
    #[arg(help = pick(
        "The new text, or - to read standard input; without it, show the present one and who set it",
        "新しい内容。- なら標準入力から読む。省略すると、今の内容と設定した人を表示する",
    ))]
    pub text: Option<String>,
    #[arg(help = pick("Remove it for all members", "メンバー全員の画面から削除する"))]
    #[arg(long, conflicts_with = "text")]
    pub undo: bool,
    #[arg(help = shared::wait())]
    #[arg(long, value_name = "SECS", default_value_t = 10)]
    pub wait: u64,
}

pub(super) const TITLE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Only an admin can set the title, which is one line of up to 64 characters. Commands still take the\n\
         topic's name. To change that name for yourself alone, use 'kukuri topic rename'.",
        "タイトルは 64 文字までの 1 行で、管理者だけが設定できます。コマンドでは、引き続きトピックの名前を使います。\n\
         その名前を自分の側だけで変えるには、kukuri topic rename を使います。",
    ),
    Examples(&[
        "kukuri topic create family",
        "kukuri topic title family 'Sato Family' --wait 0",
        "kukuri topic title family",
        "kukuri topic title family --undo --wait 0",
    ]),
]);

pub(super) const DESCRIPTION_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Only an admin can set the description, which has up to 2,000 characters. It stays even if the topic's\n\
         messages disappear. For a community, use 'kukuri topic page'.",
        "説明は 2,000 文字までで、管理者だけが設定できます。消えるメッセージがオンでも、説明は消えません。\n\
         コミュニティの説明には kukuri topic page を使います。",
    ),
    Examples(&[
        "kukuri topic create family",
        "kukuri topic description family 'Dinner is on Sundays at six.' --wait 0",
        "kukuri topic description family",
        "kukuri topic description family --undo --wait 0",
    ]),
]);
