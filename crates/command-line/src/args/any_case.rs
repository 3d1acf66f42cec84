//! The parser of an argument that is one of a few fixed words.

use std::ffi::OsStr;

use clap::{
    Arg, Command, ValueEnum,
    builder::{EnumValueParser, PossibleValue, TypedValueParser},
};

/// Takes the words of `E` in any letter case, and without the blanks around them.
pub(super) fn any_case<E: ValueEnum + Send + Sync + 'static>() -> impl TypedValueParser<Value = E> {
    AnyCase(EnumValueParser::<E>::new())
}

#[derive(Clone)]
struct AnyCase<P>(P);

impl<P: TypedValueParser> TypedValueParser for AnyCase<P> {
    type Value = P::Value;

    fn parse_ref(
        &self,
        command: &Command,
        arg: Option<&Arg>,
        value: &OsStr,
    ) -> Result<Self::Value, clap::Error> {
        let word = value.to_string_lossy().trim().to_ascii_lowercase();
        self.0.parse_ref(command, arg, OsStr::new(&word))
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        self.0.possible_values()
    }
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory as _;

    use super::*;
    use crate::args::Cli;

    /// Returns the number of words that it has tried.
    fn check(command: &Command) -> usize {
        let mut tried: usize = command.get_subcommands().map(check).sum();
        let with_values = command.get_arguments();
        for arg in with_values.filter(|arg| arg.get_action().takes_values()) {
            for word in arg.get_possible_values() {
                let alone = Arg::new("word").value_parser(arg.get_value_parser().clone());
                let typed = format!(" {} ", word.get_name().to_uppercase());
                let parser = Command::new("test").arg(alone);
                let parsed = parser.try_get_matches_from(["test", typed.as_str()]);
                assert!(parsed.is_ok(), "{}: {typed}", command.get_name());
                tried += 1;
            }
        }
        tried
    }

    #[test]
    fn every_fixed_word_of_every_command_counts_in_capitals_and_with_blanks() {
        assert!(check(&Cli::command()) >= 14);
    }
}
