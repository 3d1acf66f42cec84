//! In which language the program speaks to people: English, or Japanese where the locale says so.
//!
//! Owns the catalogue. English stands in the code, and is the key of its Japanese; what has none
//! is shown in English. Must never touch what programs read: with `--json` the language is
//! English, and codes, logs and files are made without asking here.

mod ja;
#[cfg(test)]
mod tests;
mod views;

use std::{
    collections::HashMap,
    fmt::Display,
    sync::{
        OnceLock,
        atomic::{AtomicBool, Ordering},
    },
};

use crate::profile_flags::ProfileFlags;

/// Says something in the user's language: a text with named places, as for `format!`, and a value
/// for each. The English text is the key of the catalogue.
#[macro_export]
macro_rules! say {
    ($text:literal $(, $name:ident = $value:expr)* $(,)?) => {
        match $crate::language::template($text) {
            None => format!($text $(, $name = $value)*),
            Some(text) => $crate::language::filled(text, &[
                $((stringify!($name), &$value as &dyn std::fmt::Display)),*
            ]),
        }
    };
}

pub use say;
pub use views::{
    add_command, cause, detail, finding, remedy, source_result, source_state, standing,
};

/// A language that the program speaks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Language {
    /// The language of the code.
    English,
    /// From the catalogue.
    Japanese,
}

impl Language {
    /// What the user has chosen for all programs.
    pub fn of_environment() -> Self {
        match kukuri_node::platform::prefers_japanese() {
            true => Language::Japanese,
            false => Language::English,
        }
    }
}

/// Chosen once, before anything is said.
static IS_JAPANESE: AtomicBool = AtomicBool::new(false);

#[cfg(any(test, feature = "testing"))]
thread_local! {
    static IN_TEST: std::cell::Cell<bool> = const { std::cell::Cell::new(false) };
}

/// From now on the program speaks this language.
pub fn choose(language: Language) {
    IS_JAPANESE.store(language == Language::Japanese, Ordering::Relaxed);
}

/// Whether the program speaks Japanese.
pub fn is_japanese() -> bool {
    #[cfg(any(test, feature = "testing"))]
    if IN_TEST.get() {
        return true;
    }
    IS_JAPANESE.load(Ordering::Relaxed)
}

/// Runs `work` with Japanese chosen on this thread alone.
#[cfg(any(test, feature = "testing"))]
pub fn in_japanese<T>(work: impl FnOnce() -> T) -> T {
    IN_TEST.set(true);
    let done = work();
    IN_TEST.set(false);
    done
}

/// The Japanese of a text, if it is wanted and known.
pub fn japanese(text: &str) -> Option<&'static str> {
    if !is_japanese() {
        return None;
    }
    of_catalogue(text)
}

/// The text that [`filled`] has to fill, if `format!` will not do: the Japanese, or English with a
/// command that needs the profile's flags.
pub fn template(text: &'static str) -> Option<&'static str> {
    japanese(text).or_else(|| ProfileFlags::of_process().apply_to(text).then_some(text))
}

fn of_catalogue(text: &str) -> Option<&'static str> {
    static BY_ENGLISH: OnceLock<HashMap<&str, &str>> = OnceLock::new();
    let by_english = BY_ENGLISH.get_or_init(|| entries().collect());
    by_english.get(text).copied()
}

fn entries() -> impl Iterator<Item = (&'static str, &'static str)> {
    let commands = ja::COMMANDS.iter().flat_map(|(help, said)| [*help, *said]);
    commands.chain([ja::FAILURES, ja::WORDS]).flatten().copied()
}

/// What an error of this code means; `None` where its own English words say it.
pub fn meaning(code: &str) -> Option<String> {
    if !is_japanese() {
        return None;
    }
    Some(kukuri_node::Code::from(code.to_owned()).meaning().ja)
}

/// Fills the named places of a text, and adds the profile's flags to its commands. A value is taken as
/// it is, whatever it looks like.
pub fn filled(text: &str, values: &[(&str, &dyn Display)]) -> String {
    let flags = ProfileFlags::of_process();
    let mut filled = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('{') {
        filled.push_str(&flags.add_to(before));
        let known = values
            .iter()
            .find_map(|(name, value)| Some((value, after.strip_prefix(name)?.strip_prefix('}')?)));
        let (value, tail) = known.map_or(("{".to_owned(), after), |(value, tail)| {
            (value.to_string(), tail)
        });
        filled.push_str(&value);
        rest = tail;
    }
    filled + &flags.add_to(rest)
}
