//! [`Failure`], the error of every request. It has the same form in this process and over the control socket.
//!
//! A failure is made from a [`Problem`] of the [catalogue](crate::catalogue::problems). It carries the
//! problem and its remedy as data for front ends, and in English for logs and for clients of another
//! version. Its [`Code`] lets a script tell a wrong configuration from an absent network.

mod code;
mod requests;
#[cfg(test)]
mod tests;
mod vault;

use std::{error::Error as StdError, fmt};

use kukuri_domain::encoding::NotText;
use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::{
    catalogue::{
        Problem, Remedy, Words,
        problems::{FileProblem, FileRemedy, NodeProblem},
    },
    ports::{NetworkError, StoreError},
};

pub use code::{Code, Exit};

/// The error of a request.
#[derive(Debug, Clone, PartialEq, Eq, Error, Serialize, Deserialize)]
#[error("{message}")]
pub struct Failure {
    /// What kind of failure it is.
    pub code: Code,
    /// The message in English. Empty if already printed.
    pub message: String,
    /// Further lines in English. Causes come outermost first.
    #[serde(default)]
    pub details: Vec<String>,
    /// The remedy in English, or a hint that only the terminal has.
    pub hint: Option<String>,
    /// The message in every language, for a failure that was not made from a `Problem`. It is not serialised.
    #[serde(skip)]
    pub words: Option<Box<Words>>,
    /// The hint in every language, if it was not made from a `Remedy`. It is not serialised either.
    #[serde(skip)]
    pub hint_words: Option<Box<Words>>,
    /// The problem from which the message was made. `None` if there is none, or if it came from a newer version and is
    /// unknown to this one.
    #[serde(default, deserialize_with = "kukuri_protocol::json::known")]
    pub problem: Option<Box<Problem>>,
    /// The remedy from which the hint was made. `None` if there is none, or if it is unknown to this version.
    #[serde(default, deserialize_with = "kukuri_protocol::json::known")]
    pub remedy: Option<Box<Remedy>>,
}

impl From<Problem> for Failure {
    fn from(problem: Problem) -> Self {
        let remedy = problem.remedy();
        Self {
            code: problem.code(),
            message: problem.words().en,
            details: problem.note().map(|note| note.en).into_iter().collect(),
            hint: remedy.as_ref().map(|remedy| remedy.words().en),
            words: None,
            hint_words: None,
            problem: Some(Box::new(problem)),
            remedy: remedy.map(Box::new),
        }
    }
}

impl Failure {
    /// Makes a failure that only the command line reports, such as a wrong argument. All others are made from a
    /// [`Problem`].
    pub fn new(code: Code, message: Words) -> Self {
        Self {
            code,
            message: message.en.clone(),
            details: Vec::new(),
            hint: None,
            words: Some(Box::new(message)),
            hint_words: None,
            problem: None,
            remedy: None,
        }
    }

    /// Makes the failure for a problem. Its details list the causes of `error`, and then the problem's note.
    pub fn caused(problem: impl Into<Problem>, error: &dyn StdError) -> Self {
        let mut failure = Self::from(problem.into());
        let note = std::mem::take(&mut failure.details);
        failure = failure.causes(error);
        failure.details.extend(note);
        failure
    }

    /// Makes the failure for something that can happen only through a bug.
    pub fn unexpected(cause: impl fmt::Display) -> Self {
        let cause = cause.to_string();
        NodeProblem::Defect { cause }.into()
    }

    /// The process was asked to end.
    pub fn interrupted() -> Self {
        NodeProblem::Interrupted.into()
    }

    /// The reader of the output has gone, as when a pipe is closed.
    pub fn output_gone() -> Self {
        Self::new(Code::OutputGone, Code::OutputGone.meaning())
    }

    /// A failure without a message, for an error that has already been printed.
    pub fn said() -> Self {
        Self::new(Code::Unexpected, Words::new("", ""))
    }

    /// Reports this failure as the cause of `problem`. The code and the remedy stay.
    pub fn context(mut self, problem: impl Into<Problem>) -> Self {
        let problem = problem.into();
        let cause = std::mem::replace(&mut self.message, problem.words().en);
        self.details.insert(0, cause);
        self.problem = Some(Box::new(problem));
        self
    }

    /// The message in every language. If the failure came from another version and its problem is unknown, this is the
    /// general sentence for its code.
    pub fn heading(&self) -> Words {
        match (&self.problem, &self.words) {
            (Some(problem), _) => problem.words(),
            (None, Some(words)) => Words::clone(words),
            (None, None) => self.code.meaning(),
        }
    }

    /// Replaces the code with a more specific one.
    pub fn code(mut self, code: Code) -> Self {
        self.code = code;
        self
    }

    /// The exit code of a command that ends with this failure.
    pub fn exit(&self) -> Exit {
        self.code.exit()
    }

    /// Adds a line, which is shown as it is: an id, a cause, or a sentence in the user's language.
    pub fn detail(mut self, detail: impl Into<String>) -> Self {
        self.details.push(detail.into());
        self
    }

    /// Adds the causes of an error, outermost first, except those that the message or the details already contain.
    pub fn causes(mut self, error: &dyn StdError) -> Self {
        let mut cause = error.source();
        while let Some(error) = cause {
            let line = error.to_string();
            if !self.message.contains(&line) && !self.details.contains(&line) {
                self.details.push(line);
            }
            cause = error.source();
        }
        self
    }

    /// Replaces the remedy.
    pub fn remedy(mut self, remedy: impl Into<Remedy>) -> Self {
        let remedy = remedy.into();
        self.hint = Some(remedy.words().en);
        self.hint_words = None;
        self.remedy = Some(Box::new(remedy));
        self
    }

    /// Replaces the remedy with a hint that only the terminal shows, in English and in Japanese.
    pub fn hint(mut self, en: impl Into<String>, ja: impl Into<String>) -> Self {
        let words = Words::new(en, ja);
        self.hint = Some(words.en.clone());
        self.hint_words = Some(Box::new(words));
        self.remedy = None;
        self
    }

    /// The English message and its details on one line, for a table or the log.
    pub fn in_one_line(&self) -> String {
        let mut line = self.message.clone();
        for detail in &self.details {
            line.push_str("; ");
            line.push_str(detail);
        }
        line
    }
}

/// The failure for an input with this name that is not UTF-8 text.
pub fn not_text_in(name: &Words, why: NotText) -> Failure {
    let Words { en, ja } = name;
    let line = why.line;
    let japanese = format!("{ja}の {line} 行目が UTF-8 のテキストではありません");
    let message = Words::new(format!("{en} {why}"), japanese);
    Failure::new(Code::Usage, message).remedy(FileRemedy::ConvertToUtf8)
}

impl From<StoreError> for Failure {
    fn from(error: StoreError) -> Self {
        let problem = match error {
            StoreError::Closed => return Self::closed(),
            StoreError::DiskFull(_) => FileProblem::DiskFull,
            StoreError::ReadOnly(_) => FileProblem::DatabaseReadOnly,
            StoreError::Corrupt(_) => FileProblem::DatabaseDamaged,
            StoreError::NewerSchema { found, known } => FileProblem::NewerSchema { found, known },
            StoreError::OlderSchema { found, known } => FileProblem::OlderSchema { found, known },
            StoreError::Flooded | StoreError::Other(_) => FileProblem::DatabaseFailed,
        };
        Self::caused(problem, &error)
    }
}

impl From<NetworkError> for Failure {
    fn from(error: NetworkError) -> Self {
        let problem = match error {
            NetworkError::Closed => NodeProblem::Stopping,
            NetworkError::PortTaken { port } => NodeProblem::PortTaken { port },
            NetworkError::Other(_) => NodeProblem::NetworkFailed,
            _ => NodeProblem::ExchangeFailed {
                cause: error.to_string(),
            },
        };
        Self::caused(problem, &error)
    }
}
