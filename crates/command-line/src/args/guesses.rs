//! Leads from a command that does not exist to the one that does the job.
//!
//! Must never repeat the other arguments: one of them may be an invite.

use clap::Command;
use kukuri_application::catalogue::Words;
use kukuri_domain::words;
use kukuri_node::{Code, Failure};

/// Words of other messengers, with the English and the Japanese hint.
const GUESSES: [(&[&str], &str, &str); 6] = [
    (
        &["send", "message", "msg"],
        "send a message: kukuri post TOPIC TEXT",
        "メッセージを送るには: kukuri post TOPIC TEXT",
    ),
    (
        &["reply"],
        "reply to a message: kukuri post TOPIC TEXT --reply-to ID",
        "メッセージに返信するには: kukuri post TOPIC TEXT --reply-to ID",
    ),
    (
        &["dm"],
        "begin a direct message: kukuri talk PERSON",
        "ダイレクトメッセージを始めるには: kukuri talk PERSON",
    ),
    (
        &["invite"],
        "invite somebody to a private topic: kukuri topic invite TOPIC; to a public one: kukuri topic link TOPIC",
        "非公開トピックに招待するには: kukuri topic invite TOPIC、公開トピックなら: kukuri topic link TOPIC",
    ),
    (
        &["unmute", "unblock"],
        "show somebody's messages again: kukuri mute PERSON --undo",
        "ミュートを解除するには: kukuri mute PERSON --undo",
    ),
    (
        &["ban", "kick", "block"],
        "remove somebody from a private topic: kukuri topic remove TOPIC PERSON; as a moderator: kukuri hide TOPIC PERSON; only for yourself: kukuri mute PERSON",
        "非公開トピックから外すには: kukuri topic remove TOPIC PERSON、モデレーターとして隠すには: kukuri hide TOPIC PERSON、自分にだけ隠すには: kukuri mute PERSON",
    ),
];

/// The failure for a first word that is no command. `None` if nothing is known about the word; the
/// parser then suggests a similar one.
pub fn guess(root: &Command, word: &str) -> Option<Failure> {
    let known = GUESSES.iter().find(|(words, ..)| words.contains(&word));
    let hint = match known {
        Some((_, en, ja)) => Words::new(*en, *ja),
        None => find_below(root, word)?,
    };
    let message = words!(
        "there is no command '{word}'",
        "'{word}' というコマンドはありません"
    );
    Some(Failure::new(Code::Usage, message).hint(&hint.en, &hint.ja))
}

/// The hint for a word that is a command only after another, as `members` is after `topic`.
fn find_below(root: &Command, word: &str) -> Option<Words> {
    let has_word = |parent: &&Command| {
        let sub = parent.find_subcommand(word);
        sub.is_some_and(|sub| !sub.is_hide_set())
    };
    let parents = root.get_subcommands().filter(has_word);
    let commands = parents.map(|parent| format!("kukuri {} {word}", parent.get_name()));
    let commands = Vec::from_iter(commands).join(", ");
    (!commands.is_empty()).then(|| words!("try: {commands}", "次を試してください: {commands}"))
}
