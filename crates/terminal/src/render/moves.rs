//! The lines about moving to a recreated topic: the warning, the question and the answers.

use chrono::TimeZone;
use kukuri_application::views::{
    AuthorView, MoveOfferView, PostView, TopicView, UnconfirmedMessage,
};
use kukuri_domain::TopicName;

use super::{
    Render, counted,
    devices::{join_with_and, list_names, person_name},
    safety_words,
};
use crate::{language::say, quoting::argument, text};

/// Unconfirmed messages that are quoted before a move.
const QUOTED_MAX: usize = 20;

/// Columns of each quote.
const QUOTE_COLUMNS: usize = 70;

impl<Tz: TimeZone> Render<Tz> {
    /// The warning that a move may have left messages behind.
    pub fn missing_messages(&self, topic: &TopicView) -> Option<String> {
        Some(say!(
            "earlier messages from {date} on may be missing",
            "{date} 以降に元のトピックに書かれたメッセージは、欠けているかもしれません",
            date = self.date(topic.replaces.as_ref()?.missing_since?)?
        ))
    }

    /// Returns the warning about missing messages, with the number of `posts` (oldest first) that
    /// go above it. Returns `None` if the new topic's messages begin on an older page.
    pub fn gap_in(
        &self,
        topic: &TopicView,
        posts: &[PostView],
        limit: u32,
    ) -> Option<(usize, String)> {
        let earlier = posts.iter().take_while(|it| it.earlier_topic_id.is_some());
        let above = earlier.count();
        let warning = self.missing_messages(topic)?;
        (above > 0 || posts.len() < limit as usize).then_some((above, warning))
    }
}

/// The mark of a post that a thief may have written or edited.
pub(super) fn doubtful() -> String {
    say!(
        "may be the thief's: it was edited, or came after the theft was reported",
        "編集されているか、盗難の報告より後に届いたため、盗んだ人が書いたものかもしれません"
    )
}

/// The warning of `read --follow` and `kv watch` in a topic that its owner has recreated.
pub fn follower_warning(topic: &TopicView, runs_program: bool) -> Option<String> {
    let has_moved = topic.replaced.as_ref()?.has_moved;
    let mut lines = vec![replaced(topic).unwrap_or_else(|| {
        say!(
            "#{topic} is the old topic of a move, and a thief may write there.",
            "#{topic} は移動前のトピックで、盗んだ人が書き込むおそれがあります。",
            topic = topic.name
        )
    })];
    if runs_program {
        lines.push(say!(
            "The program gets nothing more from it, because the thief could give it orders.",
            "盗んだ人に操作されないよう、このトピックの内容はプログラムに渡さず保留します。"
        ));
    }
    if !has_moved {
        lines.push(say!(
            "To go on there all the same: kukuri topic move {topic} --stay",
            "それでも元のトピックで続けるには: kukuri topic move {topic} --stay",
            topic = argument(&topic.name)
        ));
    }
    Some(lines.join("\n"))
}

/// The warning of a topic that its owner has recreated.
pub fn replaced(topic: &TopicView) -> Option<String> {
    let replaced = topic.replaced.as_ref().filter(|it| !it.has_moved)?;
    let who = person_name(&replaced.by);
    Some(match (&replaced.new_topic, &replaced.waits_for) {
        (Some(new), _) => say!(
            "#{topic}: {who} has recreated it as #{new}, and a thief may read the old one. Move: kukuri topic move {argument}",
            "#{topic}: {who} さんが #{new} として作り直しました。元のトピックは盗んだ人に読まれるおそれがあります。移動するには: kukuri topic move {argument}",
            topic = topic.name,
            who = who,
            new = new,
            argument = argument(new)
        ),
        (None, Some(new)) => say!(
            "#{topic}: {who} has recreated it, and a thief may read the old one. You have accepted the invite to #{new}, and wait to be let in. Keep your node running: kukuri up",
            "#{topic}: {who} さんが作り直しました。元のトピックは盗んだ人に読まれるおそれがあります。#{new} への招待は受け済みで、参加の許可を待っています。ノードを動かしておいてください: kukuri up",
            topic = topic.name,
            who = who,
            new = new
        ),
        (None, None) => say!(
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
        return say!(
            "{what}\nThat was done in your name. Move only if you did it yourself. Otherwise a thief has one of your devices: kukuri device list",
            "{what}\nこれはあなたの名前で行われました。自分で作り直した場合だけ移動してください。心当たりがなければ、あなたのデバイスが盗まれています: kukuri device list",
            what = what
        );
    };
    say!(
        "{what}\nA thief can write as {who} too. Move only if you have heard these safety words from {who}, by voice: {words}",
        "{what}\n盗んだ人も {who} さんの名前で書けます。次の照合ワードを {who} さん本人の声で聞いた場合だけ移動してください: {words}",
        what = what,
        who = who,
        words = safety_words(words)
    )
}

/// The question of `kukuri topic accept` if the inviter has recreated a topic. It follows the invite's safety words.
pub fn join_and_move(inviter: &AuthorView, old: &TopicName) -> String {
    say!(
        "{who} has recreated #{old}. If this is its new topic, you also move: it gets the name and shows the earlier messages, and the old one stops.\nA thief can write as {who} too. Say yes only if you have heard the safety words from {who}, by voice.\nJoin and move? [y/N] ",
        "{who} さんが #{old} を作り直しました。これがその新しいトピックなら、参加に続いて移動します。新しいトピックが名前を引き継いで以前のメッセージも表示し、元のトピックは止まります。\n盗んだ人も {who} さんの名前で書けます。照合ワードを {who} さん本人の声で聞いた場合だけ進めてください。\n参加して移動しますか? [y/N] ",
        who = person_name(inviter),
        old = old
    )
}

/// The remark of `kukuri topic accept` if the user has agreed to a move whose offer has not arrived yet.
pub fn moves_when_offered(old: &TopicName) -> String {
    say!(
        "Your node moves from #{old} as soon as the new topic offers that. Keep it running: kukuri up",
        "新しいトピックから移動の案内が届きしだい、#{old} から移動します。ノードを動かしておいてください: kukuri up",
        old = old
    )
}

/// The own messages that a move may keep from somebody.
pub fn left_behind(offer: &MoveOfferView) -> Option<String> {
    let quotes = Vec::from_iter(offer.messages.iter().map(quote_unconfirmed));
    if quotes.is_empty() {
        return None;
    }
    let head = say!(
        "Some members may lack {posts} of yours in the old topic, and the move does not bring them. Newest first:",
        "元のトピックに書いた{posts}は、一部のメンバーに届いていないかもしれません。移動しても引き継がれません。新しい順:",
        posts = counted::posts(quotes.len() as u64)
    );
    Some(list_quotes(head, &quotes))
}

fn quote(text: &str) -> String {
    text::shortened(&text::one_line(text), QUOTE_COLUMNS)
}

pub(super) fn quote_unconfirmed(message: &UnconfirmedMessage) -> String {
    let mut names = list_names(&message.lacking);
    if message.unnamed > 0 {
        names.push(say!("{n} more", "ほか {n} 人", n = message.unnamed));
    }
    say!(
        "{id}  {text}  (not confirmed by {people})",
        "{id}  {text}（未確認: {people}）",
        id = message.id.short(),
        text = quote(&message.text),
        people = join_with_and(&names)
    )
}

/// A heading, and the first few quotes.
pub(super) fn list_quotes(head: String, quotes: &[String]) -> String {
    let mut lines = vec![head];
    lines.extend(quotes.iter().take(QUOTED_MAX).map(|it| format!("  {it}")));
    if quotes.len() > QUOTED_MAX {
        lines.push(say!(
            "  and {n} more",
            "  ほか {n} 件",
            n = quotes.len() - QUOTED_MAX
        ));
    }
    lines.join("\n")
}

/// How to forward a message after the move.
pub fn forward_later(new: &TopicView) -> String {
    say!(
        "No message was forwarded. To forward one: kukuri forward {topic} ID {topic}",
        "メッセージは転送していません。転送するには: kukuri forward {topic} ID {topic}",
        topic = argument(&new.name)
    )
}

/// How many messages were forwarded with a move.
pub fn forwarded(count: usize) -> String {
    say!(
        "forwarded {posts}",
        "{posts}を転送しました",
        posts = counted::posts(count as u64)
    )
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
        "#{topic} is the new topic now, with the earlier messages above. Move on each of your other devices too. To undo that: kukuri topic move {argument} --undo",
        "#{topic} は新しいトピックになりました。以前のメッセージはその上に表示されます。ほかのデバイスでも、それぞれ移動してください。取り消すには: kukuri topic move {argument} --undo",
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
