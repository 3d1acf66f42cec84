//! What is known about a person.

use kukuri_application::views::PersonView;

use crate::{language::say, text};

/// `kukuri profile`: the name, what the person says, and where the reader meets them.
pub fn person(person: &PersonView, is_own: bool) -> String {
    let npub = person.author.pubkey.npub();
    let mut lines = match &person.author.name {
        Some(name) => vec![text::one_line(name), npub],
        None => vec![npub],
    };
    match &person.about {
        Some(about) => {
            lines.push(String::new());
            lines.extend(text::lines(about));
            lines.push(String::new());
        }
        None => lines.push(say!("no description yet", "自己紹介はありません")),
    }
    let topics = person.topics.iter().map(text::with_sign);
    let topics: Vec<String> = topics.collect();
    lines.push(match (is_own, topics.is_empty()) {
        (true, _) => say!(
            "this is you; change it: kukuri identity name NAME --about TEXT",
            "これはあなたです。変えるには: kukuri identity name 名前 --about 自己紹介"
        ),
        (false, true) => say!(
            "you share no topic",
            "一緒に参加しているトピックはありません"
        ),
        (false, false) => say!(
            "you are both in {topics}",
            "一緒に参加しているトピック: {topics}",
            topics = topics.join(" ")
        ),
    });
    if person.is_muted {
        lines.push(say!(
            "muted: you do not see their messages",
            "ミュート中: この人のメッセージは表示しません"
        ));
    }
    lines.join("\n")
}
