//! The lines of `kukuri sync`, and of the commands that sync before or after their work.

use kukuri_application::{
    client::syncing::Handover,
    views::{MailboxView, MissingFiles, SyncView},
};
use kukuri_domain::{AuthorId, TopicName};

use super::{devices::name_with_key, duration, grouped};
use crate::{
    language::{self, say},
    quoting::argument,
    text::with_sign,
};

/// Reports the result of one topic's sync.
pub fn synced(view: &SyncView) -> String {
    let topic = &view.topic;
    let missing = view.missing;
    let mut lines = vec![match (view.met, view.complete) {
        (true, true) if missing == MissingFiles::default() => {
            say!(
                "#{topic}: in sync with a member",
                "#{topic}: メンバーと同じ内容になりました",
                topic = topic
            )
        }
        (true, true) => say!(
            "#{topic}: exchanged all messages and values with a member, but not all files",
            "#{topic}: メッセージと値はメンバーと同じになりましたが、届いていないファイルがあります",
            topic = topic
        ),
        (true, false) if view.same_posts && view.dated_ahead == 0 => say!(
            "#{topic}: exchanged all messages with a member, but the topic is too full for all values",
            "#{topic}: メッセージはメンバーと同じになりましたが、トピックがいっぱいで受け取れない値があります",
            topic = topic
        ),
        (true, false) => say!(
            "#{topic}: met a member, but the exchange is not complete",
            "#{topic}: メンバーに会えましたが、交換は終わっていません",
            topic = topic
        ),
        (false, _) if view.mailbox.as_ref().is_some_and(MailboxView::is_read) => say!(
            "#{topic}: no member is online",
            "#{topic}: オンラインのメンバーはいません",
            topic = topic
        ),
        (false, _) => say!(
            "#{topic}: no member answered",
            "#{topic}: 応答するメンバーがいません",
            topic = topic
        ),
    }];
    lines.extend(view.cause.map(|cause| language::chosen(cause.words())));
    if let Some(mailbox) = &view.mailbox {
        lines.extend(super::mailbox::synced(mailbox));
        lines.extend(super::mailbox::warnings(&argument(topic), mailbox));
    }
    lines.extend(super::standing::dated_ahead(view.dated_ahead));
    let writes = view
        .undelivered
        .saturating_sub(missing.files_only_here as u64);
    if writes > 0 {
        lines.push(say!(
            "messages and other changes of yours that no other device has: {n}",
            "ほかのどのデバイスにもない自分のメッセージや変更: {n} 件",
            n = grouped(writes)
        ));
    }
    if missing.files_only_here > 0 {
        lines.push(say!(
            "files of yours that no other device has: {n}",
            "ほかのどのデバイスにもない自分のファイル: {n} 件",
            n = missing.files_only_here
        ));
    }
    if missing.files_not_here > 0 {
        lines.push(say!(
            "files that have not come yet: {n}",
            "まだ届いていないファイル: {n} 件",
            n = missing.files_not_here
        ));
    }
    lines.join("\n  ")
}

/// Who has the result of an import, or of the deletion of many keys.
pub fn handed_over(handover: &Handover, me: AuthorId) -> String {
    let stored = say!("stored here", "保存済み");
    let others = handover.held_by.iter().filter(|it| it.pubkey != me);
    let others = Vec::from_iter(others.map(name_with_key));
    let who = others.join(", ");
    let held = match others.len() {
        _ if !handover.is_confirmed => {
            return say!(
                "{stored}; no member has confirmed all of it yet",
                "{stored}。すべてを受け取ったと確認できたメンバーはまだいません",
                stored = stored
            );
        }
        0 if handover.held_by.is_empty() => {
            say!("another device has it", "ほかのデバイスに届きました")
        }
        0 => say!("your other device has it", "自分の別のデバイスに届きました"),
        1 => say!("{who} has it", "{who} に届きました", who = who),
        _ => say!("{who} have it", "{who} に届きました", who = who),
    };
    format!("{stored} · {held}")
}

/// How old the values are that a command reads without a node. If it `advises`, it names the remedy.
pub fn sync_age(topic: &TopicName, age_ms: Option<u64>, advises: bool) -> String {
    let age = match age_ms {
        Some(ms) => say!(
            "no node is running, and the last sync of {topic} was {time} ago",
            "ノードは動いておらず、{topic} を最後に同期したのは {time}前です",
            topic = with_sign(topic),
            time = duration(ms)
        ),
        None => say!(
            "no node is running, and no sync of {topic} is on record",
            "ノードは動いておらず、{topic} を同期した記録はありません",
            topic = with_sign(topic)
        ),
    };
    if !advises {
        return age;
    }
    say!(
        "{age}; to fetch newer values: kukuri sync {topic}",
        "{age}。新しい値を受け取るには: kukuri sync {topic}",
        age = age,
        topic = argument(topic)
    )
}
