//! The texts that several findings share, and the short forms of findings.

use kukuri_domain::{TopicName, limits::MAILBOX_DEVICES_MAX, words};
use kukuri_protocol::mailbox::Pause as MailboxPause;

use crate::catalogue::{Words, findings::Finding};

/// The remedy for a profile that runs twice. A copy has the original's device key, so it can be neither paired nor
/// restored into until its profile is gone.
pub fn remedy_for_copy() -> Words {
    words!(
        "Stop kukuri on the copy, and move the profile's folder away there. Then join its topics again, or pair it as a device of yours",
        "コピーの側で kukuri を止め、プロファイルのフォルダーを別の場所へ移してください。その後、トピックに参加し直すか、自分のデバイスとしてペアリングします"
    )
}

/// Why the user's posts are not put into a mailbox, as a sentence without its full stop.
pub fn explain_pause(pause: MailboxPause) -> Words {
    let Words { en, ja } = match pause {
        MailboxPause::LostDevice => words!(
            "a lost device could read them there",
            "なくしたデバイスに読まれるおそれがあるため"
        ),
        MailboxPause::Restored => words!(
            "this device is new to the topic or was restored, and no member's kukuri has answered it yet",
            "このデバイスは参加または復元のあと、まだどのメンバーの kukuri からも応答がないため"
        ),
        MailboxPause::TooManyDevices => words!(
            "the topic has more than {MAILBOX_DEVICES_MAX} devices",
            "トピックのデバイスが {MAILBOX_DEVICES_MAX} 台を超えているため"
        ),
        MailboxPause::FloodedLog => words!(
            "a member has flooded the topic's log",
            "トピックの記録に大量の書き込みをしたメンバーがいるため"
        ),
    };
    words!(
        "your messages stay out of the mailbox: {en}",
        "{ja}、メッセージをメールボックスに入れていません"
    )
}

/// Formats an age that is given in seconds, as in "4 min ago".
pub(super) fn time_ago(secs: u64) -> Words {
    let minutes = secs / 60;
    let hours = minutes / 60;
    let days = hours / 24;
    if secs < 90 {
        words!("{secs} s ago", "{secs} 秒前")
    } else if minutes < 90 {
        words!("{minutes} min ago", "{minutes} 分前")
    } else if hours < 48 {
        words!("{hours} h ago", "{hours} 時間前")
    } else {
        words!("{days} days ago", "{days} 日前")
    }
}

impl Finding {
    /// The finding for a narrow column: shorter, where a short form exists.
    pub fn brief(&self) -> Words {
        match self {
            Finding::NodeRuns { version } => words!("version {version}", "バージョン {version}"),
            Finding::Listens { port } => words!("UDP port {port}", "UDP ポート {port}"),
            Finding::DatabaseSound {
                size,
                largest: None,
            } => words!("{size}, sound", "{size}、破損なし"),
            Finding::KeyringWorks { took_ms } => {
                words!("answers in {took_ms} ms", "{took_ms} ms で応答")
            }
            Finding::SealedFile => words!("encrypted file, readable", "ファイル、読み出し可"),
            Finding::ClockNotCompared => words!("not compared yet", "まだ比べていません"),
            Finding::ClockSynchronised | Finding::ClockAgrees { .. } => {
                words!("right", "合っています")
            }
            Finding::ClockAhead {
                time,
                is_wrong: true,
                ..
            } => words!("{time} ahead", "{time} 進んでいます"),
            Finding::ClockBehind {
                time,
                is_wrong: true,
                ..
            } => words!("{time} behind", "{time} 遅れています"),
            Finding::DhtKnown { nodes } | Finding::DhtAnswers { nodes } => {
                words!("{nodes} nodes known", "{nodes} ノードを把握")
            }
            Finding::MulticastWorks => words!("works", "使えます"),
            Finding::UdpWorks => words!("works", "往復できます"),
            Finding::RelayConnected => words!("works", "接続しています"),
            Finding::RelayAnswers => words!("works", "応答します"),
            _ => self.words(),
        }
    }
}

pub(super) fn in_topic(topic: &TopicName, Words { en, ja }: Words) -> Words {
    words!("#{topic}: {en}", "#{topic}: {ja}")
}

/// The suffix for two clocks that differ, unless ours is known to be the wrong one.
pub(super) fn doubt(is_wrong: bool) -> Words {
    if is_wrong {
        Words::new("", "")
    } else {
        words!("; one of both is wrong", "。どちらかがずれています")
    }
}
