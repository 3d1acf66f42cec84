//! The parser's own words in the user's language.
//!
//! clap writes them in English and does not let one set them, so they are replaced here.

use clap::{Arg, Command, builder::StyledStr};
use kukuri_application::catalogue::Words;
use kukuri_node::{Code, Failure};
use kukuri_terminal::language::{chosen, is_japanese, say};

/// The help of `--help`, `--version` and `help`, with its Japanese.
const BUILT_IN_HELP: [(&str, &str); 5] = [
    ("Print help", "ヘルプを表示する"),
    (
        "Print help (see more with '--help')",
        "ヘルプを表示する（詳しくは '--help'）",
    ),
    (
        "Print help (see a summary with '-h')",
        "ヘルプを表示する（短いものは '-h'）",
    ),
    ("Print version", "バージョンを表示する"),
    (
        "Print this message or the help of the given subcommand(s)",
        "この説明、または指定したコマンドのヘルプを表示する",
    ),
];

/// Words that the parser writes around our texts, with their Japanese. They occur in none of ours.
const FIXED_WORDS: [(&str, &str); 9] = [
    ("Usage:", "使い方:"),
    ("Commands:", "コマンド:"),
    ("Arguments:", "引数:"),
    ("Options:", "オプション:"),
    ("Possible values:", "指定できる値:"),
    ("[possible values: ", "[指定できる値: "),
    ("[default: ", "[既定値: "),
    ("[env: ", "[環境変数: "),
    ("For more information, try ", "詳しい使い方: "),
];

/// The command line with `--help`, `--version` and `help` explained in the user's language.
pub fn in_users_language(mut command: Command) -> Command {
    // The parser adds them only now.
    command.build();
    if is_japanese() {
        translated(command)
    } else {
        command
    }
}

fn translated(mut command: Command) -> Command {
    if let Some(about) = built_in(command.get_about()) {
        command = command.about(about);
    }
    command.mut_args(argument).mut_subcommands(translated)
}

fn argument(mut arg: Arg) -> Arg {
    if let Some(help) = built_in(arg.get_help()) {
        arg = arg.help(help);
    }
    if let Some(long_help) = built_in(arg.get_long_help()) {
        arg = arg.long_help(long_help);
    }
    arg
}

/// The Japanese of a text, if the text is the parser's.
fn built_in(text: Option<&StyledStr>) -> Option<&'static str> {
    let text = text?.to_string();
    let found = BUILT_IN_HELP.into_iter().find(|(en, _)| *en == text);
    found.map(|(_, ja)| ja)
}

/// What `--help` and `--version` print.
pub fn help_text(help: &clap::Error) -> String {
    with_fixed_words(&help.render().ansi().to_string())
}

/// What is said about arguments that make no sense.
pub fn wrong_usage_text(error: &clap::Error) -> String {
    let text = with_fixed_words(&error.render().ansi().to_string());
    let meaning = chosen(Code::Usage.meaning());
    let head = say!("error: {message}", "エラー: {message}", message = meaning);
    // A command that needs another word behind it shows its help, which begins with no error.
    let text = text.replacen("error:", &format!("{head}\n "), 1);
    format!("{}\n", text.trim_end().trim_end_matches('.'))
}

/// The same as a failure, with the first line of clap's English.
pub fn wrong_usage_failure(error: &clap::Error) -> Failure {
    let text = error.to_string();
    let first = text.lines().next().unwrap_or_default();
    let message = first.strip_prefix("error: ").unwrap_or(first);
    Failure::new(Code::Usage, Words::new(message, Code::Usage.meaning().ja))
}

fn with_fixed_words(text: &str) -> String {
    let mut text = text.to_owned();
    if is_japanese() {
        for (en, ja) in FIXED_WORDS {
            text = text.replace(en, ja);
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory as _;
    use kukuri_terminal::language::in_japanese;

    use super::*;
    use crate::args::{Cli, ShellLine};

    /// Calls `check` with every text of the help.
    fn walk(command: &Command, check: &mut impl FnMut(&str, &str)) {
        let path = command.get_bin_name().unwrap_or("kukuri").to_owned();
        let mut see = |what: &str, text: Option<&StyledStr>| {
            if let Some(text) = text {
                check(&format!("{path} {what}"), &text.to_string());
            }
        };
        see("about", command.get_about());
        see("long about", command.get_long_about());
        see("after help", command.get_after_help());
        for arg in command.get_arguments() {
            let id = arg.get_id().as_str();
            see(id, arg.get_help());
            see(id, arg.get_long_help());
            for value in arg.get_possible_values() {
                see(id, value.get_help());
            }
        }
        for sub in command.get_subcommands() {
            // `help` repeats the others.
            if command.get_name() != "help" {
                walk(sub, check);
            }
        }
    }

    /// clap also takes a doc comment for help, and the compiler cannot refuse that.
    #[test]
    fn every_text_of_the_help_has_its_japanese() {
        in_japanese(|| {
            let mut missing = Vec::new();
            for command in [Cli::command(), ShellLine::command()].map(in_users_language) {
                walk(&command, &mut |location, text| {
                    for part in text.split("\n\n") {
                        if part.is_ascii() {
                            missing.push(format!("{location}: {part}"));
                        }
                    }
                });
            }
            assert!(missing.is_empty(), "no Japanese:\n{}", missing.join("\n"));
        });
    }

    #[test]
    fn the_japanese_help_is_japanese_and_parses_the_same() {
        in_japanese(|| {
            let mut command = in_users_language(Cli::command());
            let help = command.render_long_help().to_string();
            for english in ["Print help", "Chat and share data", "Set a configuration"] {
                assert!(!help.contains(english), "{help}");
            }
            let shown = command
                .try_get_matches_from_mut(["kukuri", "topic", "show", "--help"])
                .expect_err("help is asked for");
            let shown = help_text(&shown);
            assert!(shown.contains("使い方:"), "{shown}");
            assert!(shown.contains("引数:"), "{shown}");
            assert!(!shown.contains("Options:"), "{shown}");
            let parsed = in_users_language(Cli::command())
                .try_get_matches_from_mut(["kukuri", "read", "lobby", "--limit", "3"])
                .expect("it is right");
            assert_eq!(parsed.subcommand_name(), Some("read"));
        });
    }

    #[test]
    fn the_english_help_stays() {
        let mut command = in_users_language(Cli::command());
        let mut plain = Cli::command();
        plain.build();
        assert_eq!(
            command.render_long_help().to_string(),
            plain.render_long_help().to_string()
        );
    }
}
