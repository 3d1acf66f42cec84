//! How a failure looks on a terminal.

use kukuri_application::catalogue::{
    Problem, Words,
    problems::{PostProblem, TopicProblem},
};
use kukuri_node::Failure;
use serde_json::json;

use crate::{
    console,
    language::{self, chosen, say},
    profile_flags::ProfileFlags,
    remedies,
};

/// The text for standard error. In Japanese, the English message follows the first line, so that it can
/// be found in the log and in the documentation.
pub fn shown(failure: &Failure) -> String {
    let mut lines = failure.details.clone();
    let mut head = failure.message.clone();
    if language::is_japanese() {
        lines.insert(0, std::mem::replace(&mut head, failure.heading().ja));
        if let Some(note) = failure.problem.as_deref().and_then(Problem::note) {
            lines.retain(|line| *line != note.en);
            lines.push(note.ja);
        }
    }
    lines.extend(flag_hint(failure).map(chosen));
    lines.extend(hint(failure).map(|hint| say!("do: {hint}", "対処: {hint}", hint = chosen(hint))));
    lines.insert(
        0,
        say!("error: {message}", "エラー: {message}", message = head),
    );
    lines.join("\n  ") + "\n"
}

/// Whether a message was refused because this device's clock seems to be behind by more than the timer.
pub fn is_late_clock(failure: &Failure) -> bool {
    let problem = failure.problem.as_deref();
    matches!(problem, Some(Problem::Post(PostProblem::LateClock { .. })))
}

/// The message alone, for a line that reports a failure in passing.
pub fn in_one_line(failure: &Failure) -> String {
    if language::is_japanese() {
        failure.heading().ja
    } else {
        failure.in_one_line()
    }
}

/// The detail of a failure that left everything as it was.
pub fn nothing_changed() -> String {
    say!("nothing was changed", "何も変更していません")
}

/// The line of JSON for standard error.
fn json(failure: &Failure) -> String {
    let mut failure = failure.clone();
    failure
        .details
        .extend(flag_hint(&failure).map(|note| note.en));
    let error = json!({
        "code": failure.code,
        "message": failure.in_one_line(),
        "hint": hint(&failure).map(|hint| hint.en),
        "problem": failure.problem,
        "remedy": failure.remedy,
    });
    console::escape_json(&json!({ "error": error }).to_string())
}

/// The remedy with its command, or else the failure's own hint.
fn hint(failure: &Failure) -> Option<Words> {
    let flags = ProfileFlags::of_process();
    let own = |hint: &str| {
        let words = failure.hint_words.as_deref();
        let japanese = words.map_or(hint, |words| words.ja.as_str());
        Words::new(flags.add_to(hint), flags.add_to(japanese))
    };
    let remedy = failure.remedy.as_deref();
    let remedy = remedy.map(|remedy| remedies::hint(remedy, flags));
    remedy.or_else(|| failure.hint.as_deref().map(own))
}

/// Explains a flag that overrides a refusal, but is not the remedy.
fn flag_hint(failure: &Failure) -> Option<Words> {
    use TopicProblem::{NoSuchTalk, PrivateInLostDatabase, PrivateNamesLost, WasPrivate};
    match failure.problem.as_deref()? {
        Problem::Topic(
            WasPrivate { .. }
            | PrivateInLostDatabase { .. }
            | PrivateNamesLost { .. }
            | NoSuchTalk { .. }
            | TopicProblem::LinkToPrivateName { .. }
            | TopicProblem::UnconfirmedPublicTopic { .. },
        ) => Some(Words::new(
            "with --public you join the public topic of this name, which strangers can read",
            "--public を付けると、誰でも読める同じ名前の公開トピックに参加します",
        )),
        _ => None,
    }
}

/// Says it on standard error, for people or for programs.
pub fn print(failure: &Failure, is_json: bool) {
    if is_json {
        console::aside(&json(failure))
    } else {
        console::aside(shown(failure).trim_end())
    }
}

#[cfg(test)]
mod tests {
    use kukuri_application::ports::StoreError;
    use kukuri_node::Code;

    use super::*;

    #[test]
    fn an_error_says_what_is_so_and_what_to_do() {
        let message = Words::new(
            "a passphrase is needed to open your keys",
            "パスフレーズが必要です",
        );
        let failure = Failure::new(Code::Vault, message)
            .detail("there is no terminal to ask on")
            .hint("see kukuri --help", "kukuri --help をご覧ください");
        assert_eq!(
            shown(&failure),
            "error: a passphrase is needed to open your keys\n  there is no terminal to ask on\n  do: see kukuri --help\n"
        );
    }

    #[test]
    fn japanese_names_the_problem_and_keeps_the_english_message() {
        let failure = Failure::from(StoreError::Corrupt("bad page".into()));
        let shown = language::in_japanese(|| shown(&failure));
        let begin = "エラー: データベースが壊れています\n  the database is damaged\n  bad page\n  \
                     ファイルは変更していません\n  対処: 消さないでください";
        assert!(shown.starts_with(begin), "{shown}");
    }

    #[test]
    fn only_a_failure_without_words_is_headed_by_its_code() {
        let message = Words::new("no such flag", "そのオプションはありません");
        let mut failure = Failure::new(Code::Usage, message)
            .hint("see kukuri --help", "kukuri --help をご覧ください");
        assert_eq!(
            language::in_japanese(|| shown(&failure)),
            "エラー: そのオプションはありません\n  no such flag\n  対処: kukuri --help をご覧ください\n"
        );
        failure.words = None;
        let shown = language::in_japanese(|| shown(&failure));
        assert!(
            shown.starts_with("エラー: コマンドの使い方が違います\n  no such flag\n"),
            "{shown}"
        );
    }

    #[test]
    fn json_keeps_code_message_and_hint() {
        let topic = "lobby".parse().expect("a name");
        let failure = TopicProblem::WasPrivate { topic }.into();
        let line: serde_json::Value = serde_json::from_str(&json(&failure)).expect("JSON");
        let expected = json!({
            "code": "refused",
            "message": "you had a private topic called #lobby, so kukuri did not join the public topic of that \
                        name; with --public you join the public topic of this name, which strangers can read",
            "hint": "see your topics: kukuri topic list; to come back, ask for an invite: kukuri topic accept",
            "problem": { "kind": "was_private", "topic": "#lobby" },
            "remedy": { "kind": "ask_to_come_back" },
        });
        assert_eq!(line, json!({ "error": expected }));
    }
}
