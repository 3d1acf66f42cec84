//! Why something was not done: in a form that is the same in this process, over the control socket,
//! in JSON, on a screen, and at the end of a program.
//!
//! Owns the form for programs. The screen chooses the form and the language for people. Every kind
//! of error has its own [`Code`], so that a script can tell a wrong configuration from an absent
//! network.

mod code;
mod requests;
mod vault;

use std::error::Error as StdError;

use serde::{Deserialize, Serialize};
use serde_json::json;
use thiserror::Error;

use crate::{
    advice::Advice,
    ports::{NetworkError, StoreError},
};

pub use code::{Code, Exit};

/// Why something was not done.
#[derive(Debug, Clone, PartialEq, Eq, Error, Serialize, Deserialize)]
#[error("{message}")]
#[serde(from = "Form", into = "Form")]
pub struct Failure {
    /// What kind of failure it is.
    pub code: Code,
    /// What is so, for people. Nothing if it has been said already.
    pub message: String,
    /// More, a line each: causes come outermost first.
    pub details: Vec<String>,
    /// What to do about it, where there is something to do.
    pub hint: Option<Advice>,
}

/// The form in JSON: the hint in English, and with its places where it has some.
#[derive(Serialize, Deserialize)]
struct Form {
    code: Code,
    message: String,
    #[serde(default)]
    details: Vec<String>,
    #[serde(default)]
    hint: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    advice: Option<Advice>,
}

impl From<Form> for Failure {
    fn from(form: Form) -> Self {
        Self {
            code: form.code,
            message: form.message,
            details: form.details,
            hint: form.advice.or(form.hint.map(Advice::from)),
        }
    }
}

impl From<Failure> for Form {
    fn from(error: Failure) -> Self {
        Self {
            code: error.code,
            message: error.message,
            details: error.details,
            hint: error.hint.as_ref().map(Advice::to_string),
            advice: error.hint.filter(|hint| !hint.values.is_empty()),
        }
    }
}

impl Failure {
    /// A failure with its message.
    pub fn new(code: Code, message: impl Into<String>) -> Self {
        Self {
            code,
            message: message.into(),
            details: Vec::new(),
            hint: None,
        }
    }

    /// The process was asked to end.
    pub fn interrupted() -> Self {
        Self::new(Code::Interrupted, "interrupted")
    }

    /// Nobody reads the output any more.
    pub fn output_gone() -> Self {
        Self::new(Code::OutputGone, "nobody reads the output")
    }

    /// What is wrong has been said already.
    pub fn said() -> Self {
        Self::new(Code::Unexpected, "")
    }

    /// An error with its causes.
    fn of(code: Code, error: &dyn StdError) -> Self {
        Self::new(code, error.to_string()).causes(error)
    }

    /// Names the kind more closely.
    pub fn code(mut self, code: Code) -> Self {
        self.code = code;
        self
    }

    /// The exit code of a command that fails so.
    pub fn exit(&self) -> Exit {
        self.code.exit()
    }

    /// Adds a line.
    pub fn detail(mut self, detail: impl Into<String>) -> Self {
        self.details.push(detail.into());
        self
    }

    /// Adds the causes of an error, outermost first, unless the message or another line says them.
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

    /// Says what to do.
    pub fn hint(mut self, hint: impl Into<Advice>) -> Self {
        self.hint = Some(hint.into());
        self
    }

    /// What is so, with its details, for a table.
    pub fn in_one_line(&self) -> String {
        let mut line = self.message.clone();
        for detail in &self.details {
            line.push_str("; ");
            line.push_str(detail);
        }
        line
    }

    /// As programs read it on standard error.
    pub fn json(&self) -> String {
        let message = self.in_one_line();
        let hint = self.hint.as_ref().map(Advice::to_string);
        let error = json!({ "code": self.code, "message": message, "hint": hint });
        json!({ "error": error }).to_string()
    }
}

impl From<StoreError> for Failure {
    fn from(error: StoreError) -> Self {
        let of = |code| Self::of(code, &error);
        match &error {
            StoreError::Closed => Self::closed(),
            StoreError::DiskFull(_) => {
                of(Code::DiskFull).hint("make room on this disk; nothing was half written")
            }
            StoreError::ReadOnly(_) => of(Code::ReadOnly)
                .hint("make the profile's folder and files writable for this user"),
            StoreError::Corrupt(_) => of(Code::Corrupt)
                .detail("kukuri has not changed the file")
                .hint(
                    "put a backup in its place, or move it away: members send back the posts that \
                     they hold",
                ),
            StoreError::NewerSchema { .. } => {
                of(Code::NewerSchema).hint("use the newer version of kukuri")
            }
            StoreError::OlderSchema { .. } => of(Code::Database).hint(
                "run any command that writes, such as `kukuri up`: it brings the database up to date",
            ),
            StoreError::Other(_) => of(Code::Database),
        }
    }
}

impl From<NetworkError> for Failure {
    fn from(error: NetworkError) -> Self {
        match &error {
            NetworkError::Closed => Self::closed(),
            NetworkError::PortTaken { .. } => Self::of(Code::PortTaken, &error).hint(
                "close the program that uses it, or choose another port in network.bind \
                 (KUKURI_NETWORK__BIND=0.0.0.0:PORT)",
            ),
            _ => Self::of(Code::Network, &error),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::io;

    use crate::ports::VaultError;
    use kukuri_domain::topic::TopicNameError;

    use super::*;

    #[test]
    fn an_error_says_what_is_so_and_what_to_do() {
        let failure = Failure::from(&VaultError::PassphraseNeeded);
        assert_eq!(failure.code, Code::MissingPassphrase);
        assert_eq!(failure.message, "the vault needs a passphrase");
        let hint = failure.hint.expect("there is something to do").to_string();
        assert!(hint.contains("KUKURI_KEYRING__PASSPHRASE_FILE="), "{hint}");
        assert!(hint.contains("keyring.passphrase_file"), "{hint}");
    }

    #[test]
    fn causes_are_shown_once() {
        let cause = io::Error::new(io::ErrorKind::StorageFull, "no space left");
        let failure = Failure::from(StoreError::DiskFull(Box::new(cause)));
        assert_eq!(failure.code, Code::DiskFull);
        assert_eq!(failure.details, ["no space left"]);
    }

    #[test]
    fn ctrl_c_at_the_passphrase_is_an_interruption() {
        let cause = io::Error::from(io::ErrorKind::Interrupted);
        assert_eq!(
            Failure::from(&VaultError::Locked(Box::new(cause))).code,
            Code::Interrupted
        );
    }

    #[test]
    fn each_kind_has_its_code() {
        let check =
            |failure: Failure, code: u8| assert_eq!(failure.exit() as u8, code, "{failure:?}");
        check(TopicNameError::Empty.into(), 2);
        check(NetworkError::PortTaken { port: 1 }.into(), 5);
        check((&VaultError::WrongPassphrase).into(), 6);
        check(Failure::interrupted(), 130);
    }
}
