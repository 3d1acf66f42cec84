//! A private topic that takes the place of another: the warning, the question, and the answers.

use kukuri_application::views::{MoveOfferView, TopicView};

use super::{devices::person_name, safety_words};
use crate::{language::say, quoting::argument, text};

/// Unconfirmed messages that are quoted before a move.
const QUOTED_MAX: usize = 5;

/// Columns of each quote.
const QUOTE_COLUMNS: usize = 70;

/// The warning of a topic that its owner has recreated.
pub fn replaced(topic: &TopicView) -> Option<String> {
    let replaced = topic.replaced.as_ref().filter(|it| !it.has_moved)?;
    let who = person_name(&replaced.by);
    Some(match &replaced.new_topic {
        Some(new) => say!(
            "#{topic}: {who} has recreated it as #{new}, and a thief may read the old one. Move: kukuri topic move {argument}",
            "#{topic}: {who} さんが #{new} として作り直しました。元のトピックは盗んだ人に読まれるおそれがあります。移動するには: kukuri topic move {argument}",
            topic = topic.name,
            who = who,
            new = new,
            argument = argument(new)
        ),
        None => say!(
            "#{topic}: {who} has recreated it, and a thief may read the old one. Ask for an invite outside kukuri, then: kukuri topic accept",
            "#{topic}: {who} さんが作り直しました。元のトピックは盗んだ人に読まれるおそれがあります。kukuri 以外の方法で招待をもらってください: kukuri topic accept",
            topic = topic.name,
            who = who
        ),
    })
}

/// What a user reads before a move.
pub fn move_offer(offer: &MoveOfferView) -> String {
    let who = person_name(&offer.by);
    let what = say!(
        "{who} has recreated #{old} as #{new}. If you move, the new topic gets the name and shows the earlier messages, and the old one stops.",
        "{who} さんが #{old} を #{new} として作り直しました。移動すると、新しいトピックが名前を引き継いで以前のメッセージも表示し、元のトピックは止まります。",
        who = who,
        old = offer.old_topic,
        new = offer.topic
    );
    let what = match left_behind(offer) {
        Some(warning) => format!("{what}\n{warning}"),
        None => what,
    };
    let Some(words) = &offer.words else {
        return what;
    };
    say!(
        "{what}\nA thief can write as {who} too. Move only if you have heard these safety words from {who}, by voice: {words}",
        "{what}\n盗んだ人も {who} さんの名前で書けます。次の照合ワードを {who} さん本人の声で聞いた場合だけ移動してください: {words}",
        what = what,
        who = who,
        words = safety_words(words)
    )
}

/// The warning about own messages and values that a move leaves behind.
pub fn left_behind(offer: &MoveOfferView) -> Option<String> {
    if offer.unconfirmed.is_empty() {
        return None;
    }
    let mut lines = vec![say!(
        "Nobody has confirmed {count} of your messages and values in the old topic. Write them again after the move. The newest:",
        "元のトピックに書いたメッセージと値のうち {count} 件は、誰も受け取りを確認していません。移動後にもう一度書いてください。新しい順:",
        count = offer.unconfirmed.len()
    )];
    for quoted in offer.unconfirmed.iter().take(QUOTED_MAX) {
        let quoted = text::shortened(&text::one_line(quoted), QUOTE_COLUMNS);
        lines.push(format!("  {quoted}"));
    }
    Some(lines.join("\n"))
}

/// How to move later.
pub fn move_later(offer: &MoveOfferView) -> String {
    say!(
        "To move: kukuri topic move {new}\nUntil then nothing is written to #{old}. To go on writing there: kukuri topic move {new} --stay",
        "移動するには: kukuri topic move {new}\nそれまで #{old} には書き込めません。そこに書き続けるには: kukuri topic move {new} --stay",
        new = argument(&offer.topic),
        old = offer.old_topic
    )
}

/// `kukuri topic move`
pub fn moved(new: &TopicView) -> String {
    say!(
        "#{topic} is the new topic now, with the earlier messages above. To undo that: kukuri topic move {argument} --undo",
        "#{topic} は新しいトピックになりました。以前のメッセージはその上に表示されます。取り消すには: kukuri topic move {argument} --undo",
        topic = new.name,
        argument = argument(&new.name)
    )
}

/// `kukuri topic move --undo`
pub fn moved_back(old: &TopicView) -> String {
    say!(
        "#{topic} is the old topic again. You are still in the new one; if it is a thief's, leave it: kukuri topic leave NAME",
        "#{topic} を元のトピックに戻しました。新しいトピックにも参加したままです。盗んだ人のものなら退出してください: kukuri topic leave NAME",
        topic = old.name
    )
}

/// `kukuri topic move --stay`
pub fn stayed(old: &TopicView) -> String {
    say!(
        "you stay in #{topic}, and can write there",
        "#{topic} に留まります。書き込みもできます",
        topic = old.name
    )
}
