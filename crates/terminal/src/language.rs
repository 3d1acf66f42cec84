//! The language of the program's messages: English, or Japanese if the locale says so.
//!
//! Both wordings of a line stand where it is printed, as in the catalogue of `application`. The
//! language must never affect what programs read: with `--json` it is English, and codes, logs and
//! files do not depend on it.

#[cfg(test)]
mod tests;
mod views;

use std::{
    fmt::Display,
    sync::atomic::{AtomicBool, Ordering},
};

use kukuri_application::catalogue::{Language, Words};

use crate::{profile_flags::ProfileFlags, text::with_sign};

/// Says something in the user's language: the English and the Japanese text, then a value for each
/// placeholder. A placeholder is a bare name in braces. Commands in the text get the profile's flags.
///
/// It compiles only if both texts use every value, and no other.
#[macro_export]
macro_rules! say {
    ($en:literal, $ja:literal $(, $name:ident = $value:expr)* $(,)?) => {{
        // `format!` checks the placeholders and puts them back, because the flags come before the
        // values. `concat!` keeps a text from capturing a variable that the other could leave out.
        let text = if $crate::language::is_japanese() {
            format!(concat!($ja) $(, $name = concat!("{", stringify!($name), "}"))*)
        } else {
            format!(concat!($en) $(, $name = concat!("{", stringify!($name), "}"))*)
        };
        $crate::language::filled(&text, &[
            $((stringify!($name), &$value as &dyn std::fmt::Display)),*
        ])
    }};
}

pub use say;
pub use views::{
    add_command, cause, detail, finding, remedy, source_result, source_state, standing,
};

/// Chosen once, before anything is said.
static IS_JAPANESE: AtomicBool = AtomicBool::new(false);

#[cfg(any(test, feature = "testing"))]
thread_local! {
    static IN_TEST: std::cell::Cell<bool> = const { std::cell::Cell::new(false) };
}

/// Sets the language for the rest of the process.
pub fn choose(language: Language) {
    IS_JAPANESE.store(language == Language::Japanese, Ordering::Relaxed);
}

/// The language that the program speaks.
pub fn current() -> Language {
    if is_japanese() {
        Language::Japanese
    } else {
        Language::English
    }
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

/// Runs `work` with English chosen for the whole process, to make a file that is the same for everybody.
pub fn in_english<T>(work: impl FnOnce() -> T) -> T {
    let was_japanese = IS_JAPANESE.swap(false, Ordering::Relaxed);
    let done = work();
    IS_JAPANESE.store(was_japanese, Ordering::Relaxed);
    done
}

/// Words of the catalogue in the user's language.
pub fn chosen(words: Words) -> String {
    if is_japanese() { words.ja } else { words.en }
}

/// One of two fixed texts, as it is. The help uses it, since it is the same for every profile.
pub fn pick(en: &'static str, ja: &'static str) -> &'static str {
    if is_japanese() { ja } else { en }
}

/// Fills the named placeholders of a text, and adds the profile's flags to its commands. Values are
/// inserted verbatim. A value after a `#` is a topic's name, and gets that topic's own sign
/// instead.
pub fn filled(text: &str, values: &[(&str, &dyn Display)]) -> String {
    let flags = ProfileFlags::of_process();
    let mut filled = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('{') {
        let known = values
            .iter()
            .find_map(|(name, value)| Some((value, after.strip_prefix(name)?.strip_prefix('}')?)));
        let (value, tail) = known.map_or(("{".to_owned(), after), |(value, tail)| {
            (value.to_string(), tail)
        });
        let (before, value) = match before.strip_suffix('#') {
            Some(before) => (before, with_sign(value)),
            None => (before, value),
        };
        filled.push_str(&flags.add_to(before));
        filled.push_str(&value);
        rest = tail;
    }
    filled + &flags.add_to(rest)
}
