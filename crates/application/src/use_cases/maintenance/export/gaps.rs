//! Finds the periods of which this device may lack a topic's messages, so that the pages can say so.

use kukuri_domain::{UnixMs, words};

use super::{Topic, history::list_holders, locale::Locale};
use crate::{Failure, catalogue::Words, use_cases::context::Stored, views::MoveState};

/// A warning that messages may be missing.
pub(super) struct Gap {
    /// The time at which the pages show the warning among the messages.
    pub(super) at: UnixMs,
    /// A sentence in the user's language.
    pub(super) text: String,
}

/// Lists the gaps of a topic, oldest first.
pub(super) async fn list(
    stored: &Stored,
    topic: &Topic,
    locale: &Locale,
) -> Result<Vec<Gap>, Failure> {
    let mut gaps = Vec::new();
    let mut add = |at: UnixMs, text: Words| {
        let text = text.get(locale.language).to_owned();
        gaps.push(Gap { at, text });
    };
    let me = stored.profile.author;

    // The user has joined a recreated topic without moving to it, or has moved on another device, or has erased the
    // old topic. In each case this topic lacks the old one's posts.
    let mut lacks_old_topic = topic
        .view
        .replaces
        .iter()
        .any(|it| it.state != MoveState::Moved);
    // Check each stored topic from which posts are exported. The `earlier` ones are those that this topic has replaced.
    for holder in list_holders(&topic.source, me) {
        let summary = stored.store.summary(holder, me).await?;
        if let Some(since) = summary.complete_since() {
            let date = locale.date_of(since);
            let text = words!(
                "Messages up to {date} may be missing: this device has dropped old ones to save space.",
                "容量を空けるために古いメッセージを消したため、{date}までのメッセージは欠けているかもしれません。"
            );
            add(since, text);
        }
        if !topic.source.earlier.contains(&holder) {
            continue;
        }
        lacks_old_topic |= summary.events == 0;
        if let Some(since) = stored.find_missing_since(holder).await? {
            let date = locale.date_of(since);
            let text = words!(
                "Earlier messages from {date} on may be missing: this device moved to the recreated topic before it had caught up with the old one.",
                "元のトピックの同期が済む前に新しいトピックへ移ったため、{date}以降に元のトピックに書かれたメッセージは欠けているかもしれません。"
            );
            add(since, text);
        }
    }
    if lacks_old_topic {
        let text = Words::new(
            "This topic was recreated. Messages from before that are missing from these pages.",
            "このトピックは作り直されたものです。それ以前のメッセージは、これらのページでは欠けています。",
        );
        add(UnixMs(0), text);
    }
    if let Some(gap) = topic.view.mailbox.as_ref().and_then(|it| it.gap.as_ref()) {
        let from = locale.date_of(gap.from);
        let to = locale.date_of(gap.to);
        let text = words!(
            "Messages from {from} to {to} may be missing: this device was away for longer than the mailbox keeps them.",
            "メールボックスの保管期間より長く接続しなかったため、{from}から{to}までのメッセージは欠けているかもしれません。"
        );
        add(gap.from, text);
    }
    gaps.sort_by_key(|gap| gap.at);
    Ok(gaps)
}
