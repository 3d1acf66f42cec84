//! `kukuri topic timer`, as types.

use clap::{Args, ValueEnum};
use kukuri_domain::timer::Timer;
use kukuri_terminal::language::pick;

use super::{
    after_help::{AfterHelp, Examples, Text},
    any_case::any_case,
    shared,
};

/// What `kukuri topic timer` takes.
#[derive(Debug, Args)]
pub struct TimerArgs {
    #[arg(help = shared::topic())]
    pub topic: String,
    #[arg(help = pick(
        "How long new messages last: 1d (a day), 1w (a week), 4w or off; without it, show the timer",
        "新しいメッセージが消えるまでの時間: 1d（1 日）、1w（1 週間）、4w、off。省略すると今の設定を表示する",
    ))]
    #[arg(hide_possible_values = true, value_parser = any_case::<Lifetime>())]
    pub time: Option<Lifetime>,
    #[arg(help = pick(
        "Hide the notices that the timer has changed, or that messages disappeared unconfirmed",
        "タイマーの変更や、受信を確認できないまま消えたメッセージのお知らせを消す",
    ))]
    #[arg(long, conflicts_with = "time")]
    pub dismiss: bool,
    #[arg(help = pick(
        "For a week, send messages even if they have disappeared already by the others' clocks",
        "ほかの時計ではすでに消えているメッセージも、1 週間はそのまま送る",
    ))]
    #[arg(long, conflicts_with_all = ["time", "dismiss"])]
    pub trust_clock: bool,
    #[arg(help = shared::wait())]
    #[arg(long, value_name = "SECS", default_value_t = 10)]
    pub wait: u64,
}

/// The timers that the command offers.
#[derive(Debug, Clone, Copy, ValueEnum)]
pub enum Lifetime {
    #[value(name = "1d", alias = "24h")]
    Day,
    #[value(name = "1w", alias = "7d")]
    Week,
    #[value(name = "4w", alias = "28d")]
    FourWeeks,
    Off,
}

impl Lifetime {
    /// The duration in milliseconds; 0 for off.
    pub fn ms(self) -> u64 {
        match self {
            Self::Day => Timer::DAY.ms(),
            Self::Week => Timer::WEEK.ms(),
            Self::FourWeeks => Timer::FOUR_WEEKS.ms(),
            Self::Off => 0,
        }
    }
}

pub(super) const TIMER_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "Any member can set the timer of a private topic, a direct message or notes. It applies to later messages,\n\
         and counts from sending. A message reaches only those who fetch it in that time, so choose a day only with\n\
         a mailbox or a node that is always on.",
        "非公開トピック、ダイレクトメッセージ、メモのタイマーは、どのメンバーでも設定できます。設定後のメッセージが対象で、時間は\n\
         送信時から数えます。期限までに受信しなかった人には届かないため、1 日にするのは、メールボックスか常時稼働の\n\
         ノードがある場合だけにしてください。",
    ),
    Text(
        "Readers can still copy a message. When one disappears from an open chat, kukuri clears that terminal and\n\
         its scrollback, and shows the other messages again.",
        "読んだ人がコピーすることは防げません。開いているチャットのメッセージが消えるときは、ターミナルの画面と\n\
         スクロールバックを消去し、残りのメッセージを表示し直します。",
    ),
    Examples(&[
        "kukuri topic create family",
        "kukuri topic timer family 1w",
        "kukuri topic timer family",
        "kukuri topic timer family off",
    ]),
]);
