//! The lines about disappearing messages.

use chrono::TimeZone;
use kukuri_application::views::{PostView, TopicView};
use kukuri_domain::timer::Timer;

use super::{Render, devices::person_name, duration};
use crate::{language::say, quoting::name_or_id};

impl<Tz: TimeZone> Render<Tz> {
    /// The mark of a post that has an end, or has missed the timer.
    pub fn end_of(&self, post: &PostView) -> Option<String> {
        if post.has_missed_timer {
            return Some(say!(
                "does not disappear: it was written without the timer",
                "タイマーなしで書かれたため、消えません"
            ));
        }
        let end = self.local(post.expires_at?)?.naive_local();
        Some(say!(
            "disappears {end}",
            "{end} に消えます",
            end = end.format("%Y-%m-%d %H:%M")
        ))
    }
}

/// The warning for somebody who pins or bookmarks a post that has an end, or keeps its file.
pub fn still_disappears(post: &PostView) -> Option<String> {
    post.expires_at.map(|_| {
        say!(
            "the message and its files will still disappear when its timer ends",
            "この操作をしても、メッセージとファイルは期限が来ると消えます"
        )
    })
}

/// The duration of a timer in words.
pub(crate) fn lifetime(ms: u64) -> String {
    match Timer::from_ms(ms) {
        Some(Timer::DAY) => say!("1 day", "1 日"),
        Some(Timer::WEEK) => say!("1 week", "1 週間"),
        Some(Timer::FOUR_WEEKS) => say!("4 weeks", "4 週間"),
        _ => duration(ms),
    }
}

/// Says whether new messages disappear.
pub fn setting(topic: &TopicView) -> String {
    match topic.timer_ms() {
        0 => say!(
            "new messages do not disappear",
            "新しいメッセージは消えません"
        ),
        ms => say!(
            "new messages disappear {time} after they are sent",
            "新しいメッセージは、送信から {time}で消えます",
            time = lifetime(ms)
        ),
    }
}

/// The risks of a timer, for the person who chooses one.
pub fn risks() -> String {
    say!(
        "A message reaches only those who fetch it in that time. Readers can still copy it.\nEarlier messages stay.",
        "期限までに受信しなかった人には届きません。読んだ人がコピーすることは防げません。\nこれまでのメッセージは残ります。"
    )
}

/// Says who has changed the timer, if the user has not seen that.
pub(crate) fn change(topic: &TopicView) -> Option<String> {
    let change = topic.timer_change.as_ref()?;
    let name = person_name(&change.by);
    Some(match change.duration_ms {
        0 => say!(
            "{name} turned off disappearing messages",
            "{name} さんが消えるメッセージをオフにしました",
            name = name
        ),
        ms => say!(
            "{name} set disappearing messages to {time}",
            "{name} さんが消えるメッセージを {time}に設定しました",
            name = name,
            time = lifetime(ms)
        ),
    })
}

/// Tells the user of their own messages that have missed the timer, and how to delete the newest one.
pub fn missed(topic: &TopicView) -> Option<[String; 2]> {
    let posts = &topic.timer_change.as_ref()?.missed_posts;
    let id = posts.first()?.short();
    let topic = name_or_id(topic);
    Some(match posts.len() {
        1 => [
            say!(
                "1 of your messages was written without the timer, and does not disappear",
                "自分のメッセージ 1 件は、タイマーなしで書かれたため消えません"
            ),
            say!(
                "to delete it: kukuri delete {topic} {id}",
                "削除するには: kukuri delete {topic} {id}",
                topic = topic,
                id = id
            ),
        ],
        n => [
            say!(
                "{n} of your messages were written without the timer, and do not disappear",
                "自分のメッセージ {n} 件は、タイマーなしで書かれたため消えません",
                n = n
            ),
            say!(
                "to delete the newest: kukuri delete {topic} {id}",
                "最新の 1 件を削除するには: kukuri delete {topic} {id}",
                topic = topic,
                id = id
            ),
        ],
    })
}

/// Counts the own messages that may not have arrived in time.
pub(crate) fn unconfirmed(topic: &TopicView) -> Option<String> {
    match topic.expired_unconfirmed {
        0 => None,
        1 => Some(say!(
            "1 message disappeared before everybody had confirmed it",
            "1 件のメッセージが、全員の受信を確認できないまま消えました"
        )),
        n => Some(say!(
            "{n} messages disappeared before everybody had confirmed them",
            "{n} 件のメッセージが、全員の受信を確認できないまま消えました",
            n = n
        )),
    }
}

pub(crate) fn how_to_dismiss(topic: &TopicView) -> String {
    say!(
        "to hide this notice: kukuri topic timer {topic} --dismiss",
        "このお知らせを消すには: kukuri topic timer {topic} --dismiss",
        topic = name_or_id(topic)
    )
}

/// The notices that the user has not dismissed.
pub fn notices(topic: &TopicView) -> Vec<String> {
    let mut lines = Vec::from_iter(change(topic));
    lines.extend(missed(topic).into_iter().flatten());
    lines.extend(unconfirmed(topic));
    if !lines.is_empty() {
        lines.push(how_to_dismiss(topic));
    }
    lines
}

/// The timer, if it is on, and the notices.
pub fn status(topic: &TopicView) -> Vec<String> {
    let timer = topic.timer.iter().map(|_| setting(topic));
    timer.chain(notices(topic)).collect()
}
