//! The warnings about this machine's clock.
//!
//! They say whose clock is wrong, and how that affects posts. Must never claim more than the
//! members and the system have reported.

use kukuri_domain::{
    ClockView,
    clock::{ClockDispute, ClockEffect, Suspect},
};

use super::figures::duration;
use crate::language::say;

/// "3 members say that your clock is 58 min ahead; they do not take your messages". `None` if nothing
/// speaks against the clock.
pub fn clock(view: &ClockView) -> Option<String> {
    let Some(dispute) = &view.dispute else {
        let is_unknown = view.members == 0 && view.is_synchronised == Some(false);
        return is_unknown.then(|| {
            say!(
                "this device follows no time server; if its clock is ahead, members refuse your messages, so switch on network time",
                "このデバイスは時刻サーバーに合わせていません。時計が進んでいるとメッセージを受け取ってもらえないため、ネットワーク時刻を有効にしてください"
            )
        });
    };
    let claim = claim(dispute);
    let effect = effect(dispute);
    Some(match dispute.suspect {
        Suspect::Unclear => say!(
            "{claim}; {effect}; see which of the clocks is wrong",
            "{claim}。{effect}。どの時計がずれているか確かめてください",
            claim = claim,
            effect = effect
        ),
        Suspect::Ours | Suspect::Theirs => {
            say!(
                "{claim}; {effect}",
                "{claim}。{effect}",
                claim = claim,
                effect = effect
            )
        }
    })
}

fn claim(dispute: &ClockDispute) -> String {
    let n = dispute.members;
    let time = duration(dispute.ahead_ms.unsigned_abs());
    match (dispute.suspect, n, dispute.ahead_ms > 0) {
        (Suspect::Theirs, 1, true) => {
            say!(
                "the clock of 1 member is {time} behind yours",
                "メンバー 1 人の時計が、あなたの時計より {time}遅れています",
                time = time
            )
        }
        (Suspect::Theirs, 1, false) => {
            say!(
                "the clock of 1 member is {time} ahead of yours",
                "メンバー 1 人の時計が、あなたの時計より {time}進んでいます",
                time = time
            )
        }
        (Suspect::Theirs, _, true) => say!(
            "the clocks of {n} members are {time} behind yours",
            "メンバー {n} 人の時計が、あなたの時計より {time}遅れています",
            n = n,
            time = time
        ),
        (Suspect::Theirs, _, false) => say!(
            "the clocks of {n} members are {time} ahead of yours",
            "メンバー {n} 人の時計が、あなたの時計より {time}進んでいます",
            n = n,
            time = time
        ),
        (_, 1, true) => say!(
            "1 member says that your clock is {time} ahead",
            "1 人のメンバーによると、あなたの時計は {time}進んでいます",
            time = time
        ),
        (_, 1, false) => say!(
            "1 member says that your clock is {time} behind",
            "1 人のメンバーによると、あなたの時計は {time}遅れています",
            time = time
        ),
        (_, _, true) => say!(
            "{n} members say that your clock is {time} ahead",
            "{n} 人のメンバーによると、あなたの時計は {time}進んでいます",
            n = n,
            time = time
        ),
        (_, _, false) => say!(
            "{n} members say that your clock is {time} behind",
            "{n} 人のメンバーによると、あなたの時計は {time}遅れています",
            n = n,
            time = time
        ),
    }
}

fn effect(dispute: &ClockDispute) -> String {
    match (dispute.effect, dispute.members) {
        (ClockEffect::Refused, 1) => say!(
            "it does not take your messages",
            "その人はあなたのメッセージを受け取りません"
        ),
        (ClockEffect::Refused, _) => say!(
            "they do not take your messages",
            "あなたのメッセージは受け取られません"
        ),
        (ClockEffect::Unseen, 1) => say!(
            "its messages come here that much later",
            "その人のメッセージは、ここにはその分だけ遅れて届きます"
        ),
        (ClockEffect::Unseen, _) => say!(
            "their messages come here that much later",
            "その人たちのメッセージは、ここにはその分だけ遅れて届きます"
        ),
        (ClockEffect::Misplaced, _) => say!(
            "messages appear out of order",
            "メッセージの順番が入れ替わることがあります"
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::language::in_japanese;

    const MIN: i64 = 60_000;

    fn said(ahead_of_us_min: &[i64], is_synchronised: Option<bool>) -> Option<String> {
        let clocks = ahead_of_us_min.iter().map(|min| min * MIN).collect();
        clock(&ClockView::of(clocks, is_synchronised))
    }

    #[test]
    fn it_says_how_many_say_what_and_what_follows() {
        for (clocks, is_synchronised, expected) in [
            (
                &[-58, -58, -58][..],
                None,
                "3 members say that your clock is 58 min ahead; they do not take your messages",
            ),
            (
                &[-540],
                None,
                "1 member says that your clock is 9 h ahead; it does not take your messages; \
                 see which of the clocks is wrong",
            ),
            (
                &[0, 20],
                None,
                "the clock of 1 member is 20 min ahead of yours; its messages come here that much later",
            ),
            (
                &[4, 4],
                Some(true),
                "2 members say that your clock is 4 min behind; messages appear out of order",
            ),
            (
                &[],
                Some(false),
                "this device follows no time server; if its clock is ahead, members refuse your messages, \
                 so switch on network time",
            ),
        ] {
            assert_eq!(said(clocks, is_synchronised).as_deref(), Some(expected));
        }
        for (clocks, is_synchronised) in [(&[][..], None), (&[], Some(true)), (&[0], Some(false))] {
            assert_eq!(said(clocks, is_synchronised), None);
        }
    }

    #[test]
    fn japanese_is_one_sentence_after_another() {
        let said = in_japanese(|| said(&[-58, -58, -58], None));
        let expected = "3 人のメンバーによると、あなたの時計は 58 分進んでいます。あなたのメッセージは受け取られません";
        assert_eq!(said.as_deref(), Some(expected));
    }
}
