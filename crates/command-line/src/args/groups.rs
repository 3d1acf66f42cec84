//! The list of commands in `kukuri --help`, under headings.
//!
//! clap has one heading for all commands, so the list is written into the help's template.

use clap::{Command, CommandFactory as _};
use kukuri_terminal::language::pick;

use super::Cli;

/// The English and the Japanese heading, and the commands in their order.
#[rustfmt::skip]
const GROUPS: [(&str, &str, &[&str]); 5] = [
    ("Topics and people", "トピックと人", &[
        "join", "topic", "talk", "profile", "mute", "newcomers", "approve", "hide",
    ]),
    ("Messages", "メッセージ", &[
        "post", "read", "inbox", "search", "thread", "edit", "delete", "react", "quote", "repost",
        "forward", "pin", "bookmark", "note", "file", "export",
    ]),
    ("Keys and values", "キーと値", &["kv", "shell"]),
    ("This device", "このデバイス", &[
        "up", "sync", "web", "identity", "device", "backup", "restore", "erase", "config",
        "completions", "man",
    ]),
    ("Diagnosis", "診断", &["status", "doctor", "explain", "peers", "top", "rescue", "demo"]),
];

/// Columns of the longest name.
const NAME_COLUMNS: usize = "completions".len();

/// The command line, with its commands in groups.
pub fn grouped_command() -> Command {
    let command = Cli::command();
    let header = command.get_styles().get_header();
    let literal = command.get_styles().get_literal();
    let mut template = String::from("{about-with-newline}\n{usage-heading} {usage}\n");
    for (en, ja, names) in GROUPS {
        template += &format!("\n{header}{}:{header:#}\n", pick(en, ja));
        for name in names {
            let about = command.find_subcommand(name).and_then(Command::get_about);
            let about = about.expect("a test compares the groups with the commands");
            template += &format!("  {literal}{name:NAME_COLUMNS$}{literal:#}  {about}\n");
        }
    }
    template += &format!("\n{header}Options:{header:#}\n{{options}}{{after-help}}");
    command.help_template(template)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_shown_command_is_in_one_group() {
        let command = Cli::command();
        let shown = command.get_subcommands().filter(|sub| !sub.is_hide_set());
        let mut shown = Vec::from_iter(shown.map(Command::get_name));
        let mut grouped = GROUPS.map(|(_, _, names)| names).concat();
        shown.sort_unstable();
        grouped.sort_unstable();
        assert_eq!(grouped, shown);
    }
}
