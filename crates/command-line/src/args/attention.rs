//! `kukuri topic mute` and `kukuri topic mark-unread`, as types.

use clap::{Args, ValueEnum};
use kukuri_terminal::language::pick;

use super::{
    after_help::{AfterHelp, Examples, Text},
    any_case::any_case,
    shared,
};

const HOUR_MS: u64 = 60 * 60 * 1_000;

/// What `kukuri topic mute` takes.
#[derive(Debug, Args)]
pub struct TopicMuteArgs {
    #[arg(help = pick(
        "The topic to mute; without it, list the muted topics",
        "ミュートするトピック。省略するとミュート中のトピックを一覧にする",
    ))]
    pub topic: Option<String>,
    #[arg(help = pick(
        "How long: 1h (an hour), 8h or 1w (a week); without it, until you undo it",
        "期間: 1h（1 時間）、8h、1w（1 週間）。省略すると解除するまで続く",
    ))]
    #[arg(
        long = "for",
        value_name = "TIME",
        requires = "topic",
        hide_possible_values = true,
        value_parser = any_case::<MuteTime>()
    )]
    pub time: Option<MuteTime>,
    #[arg(help = pick("Unmute the topic", "ミュートを解除する"))]
    #[arg(long, requires = "topic", conflicts_with = "time")]
    pub undo: bool,
}

/// The durations of a mute that the command offers.
#[derive(Debug, Clone, Copy, ValueEnum)]
pub enum MuteTime {
    #[value(name = "1h")]
    Hour,
    #[value(name = "8h")]
    EightHours,
    #[value(name = "1w", alias = "7d")]
    Week,
}

impl MuteTime {
    /// The duration in milliseconds.
    pub fn ms(self) -> u64 {
        match self {
            Self::Hour => HOUR_MS,
            Self::EightHours => 8 * HOUR_MS,
            Self::Week => 7 * 24 * HOUR_MS,
        }
    }
}

/// What `kukuri topic mark-unread` takes.
#[derive(Debug, Args)]
pub struct MarkUnreadArgs {
    #[arg(help = shared::topic())]
    pub topic: String,
    #[arg(help = pick("Remove the mark", "未読の印を外す"))]
    #[arg(long)]
    pub undo: bool,
}

pub(super) const TOPIC_MUTE_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "A muted topic still gets its messages, but notifies you on none of your devices. Nobody else is told.",
        "ミュート中もメッセージは届きますが、自分のどのデバイスにも通知されません。ほかの人には伝わりません。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri topic mute lobby --for 8h",
        "kukuri topic mute lobby",
        "kukuri topic mute",
        "kukuri topic mute lobby --undo",
    ]),
]);

pub(super) const MARK_UNREAD_EXAMPLES: AfterHelp = AfterHelp(&[
    Text(
        "The mark shows in the list of topics on all your devices, and causes no notification. It goes when you\n\
         open the topic in the app or in a chat, or read it while a node is running.",
        "印は自分のすべてのデバイスのトピック一覧に表示され、通知は出ません。アプリやチャットでトピックを開くか、\n\
         ノードが動いている間に読むと、印は消えます。",
    ),
    Examples(&[
        "kukuri topic join lobby",
        "kukuri topic mark-unread lobby",
        "kukuri topic mark-unread lobby --undo",
    ]),
]);
