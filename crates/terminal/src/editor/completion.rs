//! Tab completion of commands, options, topics and keys.
//!
//! Must never insert a character that reorders or hides the text around it, so keys that other
//! people chose are quoted.

use std::time::Duration;

use clap::Command;
use kukuri_application::views::NamedTopic;
use kukuri_node::{Client, client::EntryQuery};
use tokio::{runtime::Handle, time::timeout};

use crate::quoting::{quoted, words};

/// Keys that are offered at once.
const KEYS_MAX: u32 = 100;

/// How long somebody who pressed Tab waits for keys or topics.
const PATIENCE: Duration = Duration::from_millis(500);

/// Completes lines, on the keyboard's thread.
pub struct LineCompleter {
    /// The client that lists topics and keys.
    pub client: Client,
    /// Whose keys are offered.
    pub topic: Option<NamedTopic>,
    /// The commands that a line can begin with, in the user's language.
    pub commands: Command,
    /// The runtime on which the client's requests run.
    pub runtime: Handle,
}

/// The word before the cursor that is to be completed, and its kind.
#[derive(Debug, PartialEq, Eq)]
struct Wanted {
    kind: Kind,
    begin: String,
    start: usize,
}

#[derive(Debug, PartialEq, Eq)]
enum Kind {
    Command,
    Option { command: String },
    Topic,
    Key,
}

impl Wanted {
    fn of(line: &str) -> Option<Self> {
        let (mut words, is_open) = match words(line) {
            Ok(words) => (words, false),
            Err((_, words)) => (words, true),
        };
        let is_new = words.is_empty() || (!is_open && line.ends_with(char::is_whitespace));
        let (begin, start) = match words.pop() {
            Some(word) if !is_new => (word.text, word.start),
            Some(word) => {
                words.push(word);
                (String::new(), line.len())
            }
            None => (String::new(), line.len()),
        };
        let before: Vec<&str> = words.iter().map(|word| word.text.as_str()).collect();
        let kind = match before.as_slice() {
            [] | ["help"] => Kind::Command,
            [command, ..] if begin.starts_with("--") => Kind::Option {
                command: (*command).to_owned(),
            },
            ["use"] => Kind::Topic,
            ["add" | "get" | "list" | "delete" | "watch" | "history" | "why"] => Kind::Key,
            [.., "--after"] => Kind::Key,
            _ => return None,
        };
        Some(Self { kind, begin, start })
    }
}

impl LineCompleter {
    /// Returns the byte at which the last word of `typed` starts, and the words that may replace it.
    pub(super) fn complete(&self, typed: &str) -> Option<(usize, Vec<String>)> {
        let wanted = Wanted::of(typed)?;
        Some((wanted.start, self.found(&wanted)?))
    }

    fn found(&self, wanted: &Wanted) -> Option<Vec<String>> {
        let begins = |name: &String| name.starts_with(&wanted.begin);
        Some(match &wanted.kind {
            Kind::Command => {
                let commands = self.commands.get_subcommands();
                let names = commands.map(|command| command.get_name().to_owned());
                names.filter(begins).collect()
            }
            Kind::Option { command } => {
                let arguments = self.commands.find_subcommand(command)?.get_arguments();
                let names = arguments.filter_map(|arg| Some(format!("--{}", arg.get_long()?)));
                names.filter(begins).collect()
            }
            Kind::Topic => {
                // On an error, offer no completion. Running the command will show the error.
                let topics = self.wait(async { self.client.topics().await.unwrap_or_default() });
                let names = topics.into_iter().map(|topic| topic.name.to_string());
                names.filter(begins).map(|name| quoted(&name)).collect()
            }
            Kind::Key => {
                let topic = self.topic.as_ref()?;
                let query = EntryQuery::first_page(topic, &wanted.begin, KEYS_MAX);
                // As above: the command says why.
                let page = self.wait(async {
                    let page = self.client.entries(&query).await;
                    page.map(|page| page.entries).unwrap_or_default()
                });
                page.iter()
                    .map(|entry| quoted(entry.key.as_str()))
                    .collect()
            }
        })
    }

    fn wait<T: Default>(&self, asked: impl Future<Output = T>) -> T {
        self.runtime
            .block_on(async { timeout(PATIENCE, asked).await })
            .unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_completed_depends_on_the_words_before() {
        let option = || Kind::Option {
            command: "add".to_owned(),
        };
        for (line, kind, begin, start) in [
            ("", Kind::Command, "", 0),
            ("ge", Kind::Command, "ge", 0),
            ("  ge", Kind::Command, "ge", 2),
            ("help wh", Kind::Command, "wh", 5),
            ("get ", Kind::Key, "", 4),
            ("get config/co", Kind::Key, "config/co", 4),
            ("get \"a b", Kind::Key, "a b", 4),
            ("get 'a ", Kind::Key, "a ", 4),
            ("use lob", Kind::Topic, "lob", 4),
            ("add a b --t", option(), "--t", 8),
            ("list --after a", Kind::Key, "a", 13),
        ] {
            let wanted = Wanted {
                kind,
                begin: begin.to_owned(),
                start,
            };
            assert_eq!(Wanted::of(line), Some(wanted), "{line}");
        }
        for line in ["add a b", "post get a", "exit "] {
            assert_eq!(Wanted::of(line), None, "{line}");
        }
    }
}
