//! The commands for a public topic with a founder, as types. Parsing and help only.

use clap::{Args, Subcommand};
use kukuri_terminal::language::pick;

use super::{
    after_help::{AfterHelp, Examples, Text},
    shared,
};

pub(super) const FOUNDER_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "With a founder, a public topic shows only the people whom the founder or a moderator has approved.\n\
         The choice is yours alone, and holds on all your devices. Others make it by opening the link.",
        "創設者を選ぶと、公開トピックには創設者かモデレーターが承認した人だけが表示される。\n\
         この選択は自分だけのもので、自分のすべてのデバイスに反映される。ほかの人はリンクを開いて選ぶ。",
    ),
    Examples(&[
        "kukuri topic join birds",
        "kukuri topic founder birds --me --yes --wait 0",
        "kukuri topic founder birds",
        "kukuri topic founder birds --undo",
    ]),
]);

pub(super) const PAGE_EXAMPLES: AfterHelp = AfterHelp(&[Examples(&[
    "kukuri topic join birds",
    "kukuri topic founder birds --me --yes --wait 0",
    "kukuri topic page birds --about 'Be kind.' --wait 0",
    "kukuri topic page birds",
])]);

pub(super) const LABEL_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Only the founder and the moderators can do this, and everybody can see who did it. 'approve' undoes\n\
         'hide'. To hide somebody only for yourself, use 'kukuri mute'.",
        "できるのは創設者とモデレーターだけで、誰がしたかは全員が確認できる。'hide' は 'approve' で取り消す。\n\
         自分にだけ見えなくするには 'kukuri mute' を使う。",
    ),
    Examples(&[
        "kukuri topic join birds",
        "kukuri topic founder birds --me --yes --wait 0",
        "kukuri hide birds npub10elfcs4fr0l0r8af98jlmgdh9c8tcxjvz9qkw038js35mp4dma8qzvjptg --wait 0",
        "kukuri approve birds npub10elfcs4fr0l0r8af98jlmgdh9c8tcxjvz9qkw038js35mp4dma8qzvjptg --wait 0",
        "kukuri post birds oops --wait 0",
        "kukuri hide birds --post last --wait 0",
    ]),
]);

pub(super) const NEWCOMERS_EXAMPLES: AfterHelp = AfterHelp(&[Examples(&[
    "kukuri topic join birds",
    "kukuri topic founder birds --me --yes --wait 0",
    "kukuri newcomers birds",
    "kukuri newcomers birds --hidden",
])]);

/// The topic of a command that writes as a host.
#[derive(Debug, Args)]
pub struct HostArgs {
    #[arg(help = shared::topic())]
    pub topic: String,
    #[arg(help = shared::wait())]
    #[arg(long, value_name = "SECS", default_value_t = 10)]
    pub wait: u64,
}

/// What `kukuri topic founder` takes.
#[derive(Debug, Args)]
pub struct FounderArgs {
    /// Where.
    #[command(flatten)]
    pub host: HostArgs,
    #[arg(help = pick(
        "The founder to follow: a name, 8 digits of the key, or npub1...",
        "選ぶ創設者。名前、鍵の先頭 8 桁、または npub1...",
    ))]
    #[arg(conflicts_with_all = ["me", "none"])]
    pub person: Option<String>,
    #[arg(help = pick(
        "Become the founder, choose whom to approve, and send the link if others have written",
        "自分が創設者になり、承認する人を選ぶ。ほかの人が書いていれば、リンクを送信する",
    ))]
    #[arg(long, conflicts_with = "none")]
    pub me: bool,
    #[arg(help = pick("With --me: approve nobody", "--me と一緒に使う。誰も承認しない"))]
    #[arg(long, requires = "me")]
    pub no_welcome: bool,
    #[arg(help = pick("With --me: do not send the link", "--me と一緒に使う。リンクを送信しない"))]
    #[arg(long, requires = "me")]
    pub no_post: bool,
    #[arg(help = pick(
        "Follow no founder, and see everybody's messages again",
        "創設者を選ぶのをやめ、全員のメッセージをまた表示する",
    ))]
    #[arg(long = "undo")]
    pub none: bool,
    #[arg(help = pick(
        "Do not ask. With --me, only the members of an earlier community are approved",
        "確認しない。--me と一緒に使うと、前のコミュニティのメンバーだけを承認する",
    ))]
    #[arg(long)]
    pub yes: bool,
}

/// What `kukuri topic page` takes.
#[derive(Debug, Args)]
pub struct TopicPageArgs {
    /// Where.
    #[command(flatten)]
    pub host: HostArgs,
    #[arg(help = pick(
        "Set the description, as the founder: up to 2,000 characters",
        "創設者として説明を設定する。2,000 文字まで",
    ))]
    #[arg(long, value_name = "TEXT")]
    pub about: Option<String>,
}

/// `kukuri topic moderator`
#[derive(Debug, Subcommand)]
pub enum ModeratorCommand {
    #[command(about = pick(
        "Let somebody approve and hide people",
        "人を承認したり非表示にしたりできるようにする",
    ))]
    Add {
        /// Where.
        #[command(flatten)]
        host: HostArgs,
        #[arg(help = shared::author())]
        person: String,
    },
    #[command(about = pick(
        "Make a moderator a member again; what they decided stops counting, unless you keep it",
        "モデレーターをメンバーに戻す。その人が決めたことは、引き継がなければ無効になる",
    ))]
    Remove {
        /// Where.
        #[command(flatten)]
        host: HostArgs,
        #[arg(help = shared::author())]
        person: String,
        #[arg(help = pick(
            "Do not ask; repeat their decisions as yours",
            "確認せずに、その人の決定を自分のものとして引き継ぐ",
        ))]
        #[arg(long, conflicts_with = "drop")]
        keep: bool,
        #[arg(help = pick("Do not ask; let their decisions end", "確認せずに、その人の決定を無効にする"))]
        #[arg(long)]
        drop: bool,
    },
}

/// What `kukuri approve` and `kukuri hide` take.
#[derive(Debug, Args)]
pub struct LabelArgs {
    /// Where.
    #[command(flatten)]
    pub host: HostArgs,
    #[arg(help = shared::author())]
    #[arg(value_name = "PERSON", required_unless_present = "post")]
    pub people: Vec<String>,
    #[arg(help = pick(
        "One message instead of a person: at least the first 8 digits of its id, or 'last'",
        "人ではなく一つのメッセージを対象にする。ID の先頭 8 桁以上、または 'last'（最新のメッセージ）",
    ))]
    #[arg(long, value_name = "ID", conflicts_with = "people")]
    pub post: Option<String>,
}

/// What `kukuri newcomers` takes.
#[derive(Debug, Args)]
pub struct NewcomersArgs {
    #[arg(help = shared::topic())]
    pub topic: String,
    #[arg(help = pick(
        "List the hidden people and messages, and who hid them",
        "非表示の人とメッセージ、それを非表示にした人を表示する",
    ))]
    #[arg(long)]
    pub hidden: bool,
    #[arg(help = pick("How many newcomers to list", "表示する人数"))]
    #[arg(long, value_name = "N", default_value_t = 50, value_parser = clap::value_parser!(u32).range(1..=1000))]
    pub limit: u32,
}
