//! Repeats the command line's `--home` and `--profile` in the commands of hints.
//!
//! Without them a pasted hint acts on another profile. Must never be applied to text of others: only
//! to the program's own sentences, before their values are filled in. A sentence therefore takes a
//! command for another device as a value.

use std::{path::Path, sync::OnceLock};

use crate::{quoting::literal, subject::Subject};

const PROGRAM: &str = "kukuri ";

static OF_PROCESS: OnceLock<ProfileFlags> = OnceLock::new();

/// The flags that chose the profile, and the commands that take them.
#[derive(Debug)]
pub struct ProfileFlags {
    /// Quoted, each followed by a space.
    flags: String,
    commands: Vec<String>,
}

impl ProfileFlags {
    /// No flags: sentences stay as they are.
    pub const NONE: &'static Self = &Self {
        flags: String::new(),
        commands: Vec::new(),
    };

    /// `commands` are the names of the program's commands, which tell a command from a sentence about kukuri.
    pub fn new(home: Option<&Path>, profile: Option<&str>, commands: Vec<String>) -> Self {
        let mut flags = String::new();
        if let Some(home) = home {
            // Windows takes slashes too, and they need no quotes.
            let home = home
                .to_str()
                .map(|home| home.replace(std::path::MAIN_SEPARATOR, "/"));
            let home = home.as_deref().and_then(literal);
            flags += &format!("--home {} ", home.as_deref().unwrap_or("DIR"));
        }
        if let Some(profile) = profile {
            let profile = literal(profile);
            flags += &format!("--profile {} ", profile.as_deref().unwrap_or("NAME"));
        }
        Self { flags, commands }
    }

    /// Installs these flags for the whole process. Only the first call counts.
    pub fn install(self) {
        OF_PROCESS.get_or_init(|| self);
    }

    /// The installed flags, or none.
    pub fn of_process() -> &'static Self {
        OF_PROCESS.get().unwrap_or(Self::NONE)
    }

    /// `kukuri` with the flags and these arguments, filled with the [`Subject`]. Arguments that name a
    /// profile themselves get neither.
    pub fn command(&self, arguments: &str) -> String {
        if self.is_command(arguments) {
            let arguments = Subject::of_process().fill(arguments);
            format!("{PROGRAM}{}{arguments}", self.flags)
        } else {
            format!("{PROGRAM}{arguments}")
        }
    }

    /// The sentence with the flags in each of its commands.
    pub fn add_to(&self, sentence: &str) -> String {
        let mut parts = sentence.split(PROGRAM);
        let mut text = parts.next().unwrap_or_default().to_owned();
        text.extend(parts.map(|rest| self.command(rest)));
        text
    }

    fn is_command(&self, arguments: &str) -> bool {
        let word = arguments.split(|c: char| !c.is_ascii_lowercase()).next();
        self.commands.iter().any(|name| Some(name.as_str()) == word)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn flags(home: Option<&str>, profile: Option<&str>) -> ProfileFlags {
        let commands = ["up", "read", "restore"].map(str::to_owned);
        ProfileFlags::new(home.map(Path::new), profile, commands.into())
    }

    #[test]
    fn commands_get_the_flags_and_sentences_about_kukuri_do_not() {
        let work = flags(None, Some("work"));
        for (sentence, expected) in [
            ("start it: kukuri up", "start it: kukuri --profile work up"),
            (
                "`kukuri read` か（kukuri up）",
                "`kukuri --profile work read` か（kukuri --profile work up）",
            ),
            ("kukuri reads it", "kukuri reads it"),
            (
                "kukuri --profile NAME restore FILE",
                "kukuri --profile NAME restore FILE",
            ),
        ] {
            assert_eq!(work.add_to(sentence), expected);
            assert_eq!(ProfileFlags::NONE.add_to(sentence), sentence);
        }
    }

    #[test]
    fn a_home_is_quoted_or_a_placeholder() {
        let up = |home| flags(Some(home), Some("a")).command("up");
        assert_eq!(up("my home"), r#"kukuri --home "my home" --profile a up"#);
        assert_eq!(up("it's $a"), "kukuri --home DIR --profile a up");
    }
}
