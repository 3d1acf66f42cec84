//! Turns the errors of this crate into failures: configuration, lock and socket.

use std::{io, path::Path};

pub use kukuri_application::catalogue::failure::{Code, Exit, Failure};
use kukuri_application::catalogue::problems::{FileProblem, FileRemedy, NodeProblem};

use crate::{
    ConfigError, Home, LockError, ProfileLock,
    config::TYPED,
    control::{AttachError, HELLO_MAX, PROTOCOL},
    home::is_full,
};

/// Names the process that holds the profile.
pub fn in_use(error: AttachError, home: &Home) -> Failure {
    Failure::from(error).context(NodeProblem::ProfileInUse {
        profile: home.profile().to_owned(),
        holder: ProfileLock::holder(home),
    })
}

/// A file or folder cannot be written, because the disk is full or for another reason.
pub fn not_written(path: &Path, error: &io::Error) -> Failure {
    let path = path.display().to_string();
    let cause = error.to_string();
    if is_full(error) {
        FileProblem::PathFull { path, cause }.into()
    } else {
        FileProblem::PathReadOnly { path, cause }.into()
    }
}

impl From<ConfigError> for Failure {
    fn from(error: ConfigError) -> Self {
        match error {
            ConfigError::UnknownKey {
                key,
                origin,
                similar: None,
            } if origin == TYPED => Self::from(FileProblem::UnknownSetting { key, origin })
                .remedy(FileRemedy::LookUpSetting),
            ConfigError::Value {
                key,
                origin,
                problem: cause,
            } if origin == TYPED => Self::from(FileProblem::InvalidSetting { key, origin, cause })
                .remedy(FileRemedy::LookUpSetting),
            ConfigError::UnknownKey {
                key,
                origin,
                similar,
            } => {
                let failure = Self::from(FileProblem::UnknownSetting { key, origin });
                match similar.map(str::to_owned) {
                    Some(similar) => failure.remedy(FileRemedy::RenameSetting { similar }),
                    None => failure,
                }
            }
            ConfigError::Value {
                key,
                origin,
                problem: cause,
            } => FileProblem::InvalidSetting { key, origin, cause }.into(),
            ConfigError::Contradiction {
                key,
                origin,
                problem: cause,
                remedy,
            } => Self::from(FileProblem::ConflictingSetting { key, origin, cause }).remedy(*remedy),
            ConfigError::File(cause) => FileProblem::ConfigUnreadable { cause }.into(),
            ConfigError::Encoding { path, why } => {
                let cause = format!("{path} {why}");
                Self::from(FileProblem::ConfigUnreadable { cause })
                    .remedy(FileRemedy::ConvertToUtf8)
            }
            ConfigError::Flag(text) => {
                let argument = format!("--set {text}");
                FileProblem::SettingWithoutValue { argument }.into()
            }
        }
    }
}

impl From<AttachError> for Failure {
    fn from(error: AttachError) -> Self {
        Self::from(match error {
            AttachError::Silent => NodeProblem::NodeSilent {
                waited_s: HELLO_MAX.as_secs(),
            },
            AttachError::Foreign { socket, reason } => NodeProblem::ForeignSocket {
                socket: socket.to_string(),
                cause: reason,
            },
            AttachError::Version { found } => NodeProblem::OtherProtocol {
                found,
                known: PROTOCOL,
            },
            AttachError::Refused(why) => NodeProblem::NodeRefused { cause: why.message },
        })
    }
}

impl From<LockError> for Failure {
    fn from(error: LockError) -> Self {
        match error {
            LockError::InUse { profile, holder } => {
                NodeProblem::ProfileInUse { profile, holder }.into()
            }
            LockError::NotWritable { path, source } if is_full(&source) => {
                not_written(&path, &source).remedy(FileRemedy::MakeRoom)
            }
            LockError::NotWritable { path, source } => {
                not_written(&path, &source).remedy(FileRemedy::MakeFolderWritable)
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_kind_has_its_code() {
        let check =
            |failure: Failure, code: u8| assert_eq!(failure.exit() as u8, code, "{failure:?}");
        check(ConfigError::File(String::new()).into(), 3);
        let in_use = LockError::InUse {
            profile: "default".into(),
            holder: "process 1 (x)".into(),
        };
        check(in_use.into(), 4);
        check(FileProblem::NotAFolder { path: "x".into() }.into(), 7);
    }
}
