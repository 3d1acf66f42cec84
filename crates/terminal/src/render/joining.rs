//! The lines about joining by an invite: what a newcomer reads while she waits, and what the inviter has to know.
//!
//! Must never say that somebody may stop kukuri unless the mailbox has what the other person needs.

use kukuri_application::views::{InviteNewsView, JoiningView, TopicView};

use super::devices::{join_with_and, list_names, person_name};
use crate::{language::say, quoting::name_or_id};

/// Returns the notices of a topic about this device's wait, and about the user's invites.
pub fn notices(topic: &TopicView) -> Vec<String> {
    let news = topic.invite_news.iter();
    let news = news.flat_map(|news| describe_news(&name_or_id(topic), news));
    wait(topic).into_iter().chain(news).collect()
}

/// Says what happens next while this device waits by a kept invite.
pub fn wait(topic: &TopicView) -> Option<String> {
    let joining = topic.joining.as_deref().filter(|it| it.is_kept)?;
    let JoiningView { inviter, .. } = joining;
    let who = match inviter.name {
        Some(_) => person_name(inviter),
        None => say!("the person who invited you", "招待した人"),
    };
    Some(if joining.is_no_longer_valid {
        say!(
            "the invite is no longer valid; ask {who} for a new one",
            "この招待はもう使えません。{who}に新しい招待を頼んでください",
            who = who
        )
    } else if joining.has_expired {
        say!(
            "the invite has expired, and you have not been let in; ask {who} to run kukuri, or for a new invite",
            "招待の期限が切れましたが、まだ参加できていません。{who}に kukuri を起動してもらうか、新しい招待を頼んでください",
            who = who
        )
    } else if joining.is_in_mailbox {
        say!(
            "your request is in the mailbox, so you can stop kukuri. You are let in when {who} next runs kukuri",
            "参加のリクエストはメールボックスに入りました。kukuri を終了してもかまいません。{who}が次に kukuri を起動したときに参加できます",
            who = who
        )
    } else if topic.mailbox.as_deref().is_some_and(|it| it.is_on()) {
        say!(
            "the mailbox has not confirmed that it has your request; keep kukuri running",
            "参加のリクエストがメールボックスに入っているか、まだ確認できていません。kukuri を動かしておいてください"
        )
    } else {
        say!(
            "without the mailbox, you are let in only while you and {who} both run kukuri. To use it: kukuri topic mailbox {topic} --accept",
            "メールボックスを使わない場合、あなたと{who}が同時に kukuri を動かしている間だけ参加できます。使うには: kukuri topic mailbox {topic} --accept",
            who = who,
            topic = name_or_id(topic)
        )
    })
}

/// What a newcomer is told about a message that she writes while she waits.
pub fn kept_message() -> String {
    say!(
        "saved on this device; it is sent when you have been let in",
        "このデバイスに保存しました。参加が認められたら送信されます"
    )
}

/// What a newcomer is told about an invite whose end is missing or changed.
pub fn cut_invite() -> String {
    say!(
        "the end of this invite is missing or was changed, so it works only while you and a member run kukuri at the same time. To join without that, ask for the whole invite again",
        "この招待は末尾が欠けているか、書き換えられています。そのため、メンバーと同時に kukuri を動かしている間しか使えません。同時に動かさずに参加するには、招待の全文をもう一度もらってください"
    )
}

fn describe_news(topic: &str, news: &InviteNewsView) -> Vec<String> {
    let mut lines = Vec::new();
    if !news.admitted.is_empty() {
        let who = join_with_and(&list_names(&news.admitted));
        lines.push(if news.is_in_mailbox {
            say!(
                "you have let {who} in; your recent messages wait in the mailbox",
                "{who} さんが参加しました。最近のメッセージはメールボックスから届きます",
                who = who
            )
        } else {
            say!(
                "you have let {who} in; keep kukuri running until the mailbox has your messages",
                "{who} さんが参加しました。メッセージがメールボックスに入るまで、kukuri を動かしておいてください",
                who = who
            )
        });
    }
    if !news.outdated.is_empty() {
        lines.push(say!(
            "your unused invites no longer work, because a removal, a theft or a restore ends them. Send a new one: kukuri topic invite {topic}",
            "メンバーの除外、盗難、または復元があったため、未使用の招待は無効になりました。新しい招待を送ってください: kukuri topic invite {topic}",
            topic = topic
        ));
    }
    if !news.shut_out.is_empty() {
        lines.push(say!(
            "{who} had just joined when the invites were revoked, and cannot take part. If that was not meant, send a new invite: kukuri topic invite {topic}",
            "{who} さんは、参加した直後に招待が取り消されたため、参加できていません。意図したことでなければ、新しい招待を送ってください: kukuri topic invite {topic}",
            who = join_with_and(&list_names(&news.shut_out)),
            topic = topic
        ));
    }
    lines
}
