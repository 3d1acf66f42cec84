//! What `--help` prints below the options: explanations and examples.

use clap::builder::StyledStr;
use kukuri_terminal::language::pick;

pub(super) use Paragraph::{Examples, Text};

/// The paragraphs of a command's `after_help`.
pub(super) struct AfterHelp(pub(super) &'static [Paragraph]);

pub(super) enum Paragraph {
    /// English, then Japanese.
    Text(&'static str, &'static str),
    /// Lines for a shell, which are the same in both languages.
    Examples(&'static [&'static str]),
}

impl Paragraph {
    fn shown(&self) -> String {
        match *self {
            Text(en, ja) => pick(en, ja).to_owned(),
            Examples(lines) => format!("{}\n  {}", pick("Examples:", "例:"), lines.join("\n  ")),
        }
    }
}

impl From<AfterHelp> for StyledStr {
    fn from(help: AfterHelp) -> Self {
        let paragraphs: Vec<String> = help.0.iter().map(Paragraph::shown).collect();
        paragraphs.join("\n\n").into()
    }
}
