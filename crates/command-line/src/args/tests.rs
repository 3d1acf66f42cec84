//! The command line as a whole, and its page in the reference.

use std::fmt::Write as _;

use clap::CommandFactory as _;

use super::*;

#[test]
fn the_command_line_is_consistent() {
    Cli::command().debug_assert();
}

#[test]
fn options_are_taken_before_and_after_the_command() {
    let parsed = |args: &[&str]| Cli::try_parse_from(args).expect("valid").profile.home;
    assert_eq!(
        parsed(&["kukuri", "--home", "x", "join", "a"]),
        Some("x".into())
    );
    assert_eq!(
        parsed(&["kukuri", "join", "a", "--home", "x"]),
        Some("x".into())
    );
}

/// The page docs/reference/cli.md: what `--help` says about every command.
fn reference() -> String {
    let mut page = String::from(
        "# The command line\n\n\
         This page is made from the program: `KUKURI_TEST_WRITE=1 cargo test -p kukuri-command-line reference`.\n\
         What is fixed for scripts (`--json`, exit codes) is in [json.md](json.md) and [errors.md](errors.md).\n",
    );
    let mut root = grouped_command().term_width(100);
    root.build();
    describe(&mut page, &root, 2);
    page
}

fn describe(page: &mut String, command: &clap::Command, level: usize) {
    let name = command.get_bin_name().unwrap_or("kukuri");
    let mut shown = command.clone().hide_global_options(level > 2);
    let help = shown.render_long_help().to_string();
    let help: Vec<&str> = help.lines().map(str::trim_end).collect();
    let heading = "#".repeat(level.min(3));
    write!(
        page,
        "\n{heading} {name}\n\n```text\n{}\n```\n",
        help.join("\n").trim_end()
    )
    .expect("a string takes everything");
    for sub in command
        .get_subcommands()
        .filter(|sub| sub.get_name() != "help" && !sub.is_hide_set())
    {
        describe(page, sub, level + 1);
    }
}

/// Global options are explained once, on the first page.
trait HideGlobalOptions {
    fn hide_global_options(self, hide: bool) -> Self;
}

impl HideGlobalOptions for clap::Command {
    fn hide_global_options(self, hide: bool) -> Self {
        if !hide {
            return self;
        }
        self.mut_args(|arg| {
            if arg.is_global_set() {
                arg.hide(true)
            } else {
                arg
            }
        })
    }
}

/// The page has the examples for a POSIX shell.
#[test]
#[cfg(unix)]
fn the_page_of_the_reference_is_what_the_program_says() {
    use std::{fs, path::Path};

    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/reference/cli.md");
    let page = reference();
    if std::env::var_os("KUKURI_TEST_WRITE").is_some() {
        fs::write(&path, &page).expect("the page is written");
    }
    let kept = fs::read_to_string(&path).unwrap_or_default();
    let mut kept = kept.lines();
    let mut page = page.lines();
    loop {
        let kept = kept.next();
        let said = page.next();
        assert_eq!(
            kept, said,
            "docs/reference/cli.md is not up to date: KUKURI_TEST_WRITE=1 cargo test -p kukuri-command-line reference"
        );
        if kept.is_none() {
            break;
        }
    }
}

#[test]
fn every_command_has_examples() {
    let mut without = Vec::new();
    for command in Cli::command().get_subcommands() {
        let help = command.get_after_help().map(ToString::to_string);
        if !help.unwrap_or_default().contains("Examples:\n") {
            without.push(command.get_name().to_owned());
        }
    }
    assert!(without.is_empty(), "no examples: {without:?}");
}

#[test]
#[cfg(windows)]
fn the_examples_suit_windows_powershell() {
    let page = reference();
    let examples = page.split("Examples:\n").skip(1);
    for line in examples.flat_map(|rest| rest.lines().take_while(|line| line.starts_with("  "))) {
        let words = Vec::from_iter(line.split_whitespace());
        let is_posix = |word: &&str| ["<", "&", "&&"].contains(word) || word.starts_with('@');
        assert!(!words.iter().any(is_posix), "{line}");
        for command in words.split(|word| *word == "|") {
            let is_cmdlet = command[0].contains('-') && !command[0].contains('=');
            let is_known = [
                "kukuri", "cat", "echo", "hostname", "mkdir", "notepad", "whoami",
            ]
            .contains(&command[0]);
            assert!(is_cmdlet || is_known, "{line}");
        }
    }
}

#[test]
fn the_global_options_come_last_under_their_heading() {
    let help = grouped_command().try_get_matches_from(["kukuri", "kv", "put", "-h"]);
    let help = help.expect_err("help is asked for").to_string();
    let (own, global) = help.split_once("\nGlobal options:\n").expect("a heading");
    assert!(own.contains("--ttl") && !own.contains("--home"), "{help}");
    assert!(
        global.contains("--home") && !global.contains("--ttl <"),
        "{help}"
    );
}

#[test]
fn what_people_try_is_understood() {
    for words in [
        &["topics"][..],
        &["leave", "lobby"],
        &["kv", "set", "lobby", "a", "b"],
        &["kv", "ls", "lobby"],
        &["kv", "rm", "lobby", "a"],
        &["kv", "del", "lobby", "a"],
    ] {
        let all = [&["kukuri"], words].concat();
        assert!(Cli::try_parse_from(all).is_ok(), "{words:?}");
    }
    for words in ["put a b", "set a b", "ls", "rm a"] {
        assert!(
            ShellLine::try_parse_from(words.split(' ')).is_ok(),
            "{words}"
        );
    }
}
