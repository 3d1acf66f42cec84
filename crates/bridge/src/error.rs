//! The one form of an error on the page: the catalogue's words in both languages, and the kinds on
//! which the page acts.

use std::path::Path;

use kukuri_application::catalogue::{
    Problem, Remedy, Words,
    problems::{KeyProblem, PostRemedy, TopicRemedy},
};
use kukuri_domain::file::safe_name;
use kukuri_node::Failure;
use serde::Serialize;

/// Why something was not done.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct AppError {
    /// The public code, see docs/reference/errors.md.
    pub code: String,
    /// The English message with its details, for the log and the clipboard.
    pub message: String,
    /// What happened.
    pub problem: Box<Worded>,
    /// A second sentence, such as that nothing was changed.
    pub note: Option<Box<Words>>,
    /// The causes, in English.
    pub details: Vec<String>,
    /// What somebody at the page can do about it.
    pub remedy: Option<Box<Worded>>,
}

/// A problem or a remedy of the catalogue.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Worded {
    /// Its name in snake case.
    pub kind: String,
    /// Its text.
    pub words: Words,
}

impl AppError {
    /// The error of a problem.
    pub fn of(problem: impl Into<Problem>) -> Self {
        Failure::from(problem.into()).into()
    }

    /// Replaces a path by the safe name of its file, in all texts.
    pub fn without_path(mut self, path: &Path) -> Self {
        let path = path.to_string_lossy();
        let name = safe_name(&path);
        let mut words = vec![&mut self.problem.words];
        words.extend(self.note.as_deref_mut());
        words.extend(self.remedy.as_mut().map(|remedy| &mut remedy.words));
        let texts = words.into_iter().flat_map(|Words { en, ja }| [en, ja]);
        for text in texts.chain(&mut self.details).chain([&mut self.message]) {
            *text = text.replace(&*path, &name);
        }
        self
    }
}

impl From<Failure> for AppError {
    fn from(failure: Failure) -> Self {
        let code = failure.code.as_str().to_owned();
        let message = failure.in_one_line();
        let words = failure.heading();
        let mut details = failure.details;
        // The note says that no terminal can ask, but the window does.
        let asks_itself = failure.problem.as_deref() == Some(&KeyProblem::PassphraseNeeded.into());
        let (kind, note) = match failure.problem {
            Some(problem) => (problem.kind(), problem.note()),
            None => {
                if failure.message != words.en {
                    details.insert(0, failure.message);
                }
                (code.clone(), None)
            }
        };
        details.retain(|line| note.as_ref().is_none_or(|note| note.en != *line));
        // A hint without a remedy is written for a terminal.
        let remedy = failure.remedy.filter(|remedy| !needs_terminal(remedy));
        let remedy = remedy.map(|remedy| Worded {
            kind: remedy.kind(),
            words: remedy.words(),
        });
        Self {
            code,
            message,
            problem: Box::new(Worded { kind, words }),
            note: note.filter(|_| !asks_itself).map(Box::new),
            details,
            remedy: remedy.map(Box::new),
        }
    }
}

/// Whether the remedy concerns ids and arguments, which nobody types in the window.
fn needs_terminal(remedy: &Remedy) -> bool {
    use {PostRemedy::*, TopicRemedy::*};
    matches!(
        remedy,
        Remedy::Topic(ListTopicIds | NameTopicById)
            | Remedy::Post(NamePostOrTime | ListPosts { .. } | GiveMoreDigits | ListBookmarks)
    )
}

#[cfg(test)]
mod tests {
    use kukuri_application::{ports::StoreError, protocol::membership::Refused};
    use kukuri_node::Code;

    use super::*;

    #[test]
    fn a_refusal_has_its_own_words_and_no_command() {
        let error = AppError::from(Failure::from(Refused::NotAnAdmin));
        assert_eq!(error.code, "refused");
        assert_eq!(error.problem.kind, "not_an_admin");
        assert_eq!(error.problem.words.ja, "これができるのは管理者だけです");
        assert_eq!(
            error.remedy.expect("a remedy").words.en,
            "see who has which role"
        );
    }

    #[test]
    fn a_note_is_not_among_the_causes() {
        let error = AppError::from(Failure::from(StoreError::Corrupt("bad page".into())));
        assert_eq!(error.details, ["bad page"]);
        assert!(error.note.is_some());
    }

    #[test]
    fn a_missing_passphrase_speaks_of_no_terminal() {
        let error = AppError::of(KeyProblem::PassphraseNeeded);
        assert!(
            error.note.is_none() && error.details.is_empty(),
            "{error:?}"
        );
    }

    #[test]
    fn what_is_written_for_a_terminal_is_left_out() {
        let words = Words::new("a new rule", "新しい規則");
        let own =
            Failure::new(Code::Refused, words.clone()).hint("add --yes", "--yes を付けてください");
        let error = AppError::from(own.clone());
        assert_eq!(error.problem.words, words);
        assert!(error.details.is_empty() && error.remedy.is_none());
        // A node of another version sends only the English.
        let error = AppError::from(Failure { words: None, ..own });
        assert_eq!(error.problem.words, Code::Refused.meaning());
        assert_eq!(error.details, ["a new rule"]);
        assert!(error.remedy.is_none());
        let by_id = Failure::closed().remedy(PostRemedy::GiveMoreDigits);
        assert!(AppError::from(by_id).remedy.is_none());
    }
}
