//! What a topic is called on this profile, where that may surprise.

use kukuri_application::views::TopicView;
use kukuri_domain::TopicName;

use crate::language::say;

/// `kukuri topic rename`
pub fn renamed(old: &TopicName, topic: &TopicView) -> String {
    say!(
        "#{old} is #{new} now, for you alone",
        "#{old} の名前を #{new} にしました。変わるのは自分の側だけです",
        old = old,
        new = topic.name
    )
}

/// Explains why a new private topic got another name: its name was taken, so it got a number, or it
/// began with `@`.
pub fn numbered(taken: &TopicName, name: &TopicName) -> String {
    if kukuri_application::engine::topic_names::is_talk_name(taken) {
        return say!(
            "only direct messages have names that begin with @, so this topic is #{name} for you",
            "@ で始まる名前はダイレクトメッセージにしか使えないので、このトピックは #{name} と呼びます",
            name = name
        );
    }
    say!(
        "you have another #{taken}, so this one is #{name} for you; change that: kukuri topic rename",
        "#{taken} はすでにあるので、こちらは #{name} と呼びます。変えるには: kukuri topic rename",
        taken = taken,
        name = name
    )
}

/// A private topic has the name of the `public` one.
pub fn shadowed(public: &TopicView) -> String {
    say!(
        "#{topic} still means your private topic; name the public one as id:{id}",
        "#{topic} は引き続き非公開トピックを指します。公開トピックは id:{id} で指定してください",
        topic = public.name,
        id = public.id.short()
    )
}

/// A name that meant a private topic means a public one from now on.
pub fn public_now(name: &TopicName) -> String {
    say!(
        "take care: #{topic} now means the public topic that you have joined, which strangers can read",
        "注意: これからは #{topic} は参加中の公開トピックを指します。知らない人も読めます",
        topic = name
    )
}

/// Asks whether to join a public topic. `doubt` names the user's own topics that they may have meant.
pub fn join_public(name: &TopicName, doubt: Option<String>) -> String {
    let question = say!(
        "#{topic} is a public topic, which anybody can read. Join it? [y/N] ",
        "#{topic} は誰でも読める公開トピックです。参加しますか？ [y/N] ",
        topic = name
    );
    match doubt {
        Some(doubt) => format!("{doubt}\n{question}"),
        None => question,
    }
}
