//! Turns the errors of this crate into failures: configuration, profile folder, lock, log and socket.

pub use kukuri_application::failure::{Code, Exit, Failure};

use crate::{
    ConfigError, Home, HomeError, IdentityFileError, LockError, ProfileLock,
    control::{AttachError, ControlError},
    home::is_full,
    logs::LogError,
};

/// Names the process that holds the profile.
pub fn in_use(error: AttachError, home: &Home) -> Failure {
    let mut failure = Failure::from(error);
    let holder = ProfileLock::holder(home);
    failure.details.insert(0, failure.message);
    failure.message = format!("profile \"{}\" is in use by {holder}", home.profile());
    failure
}

/// Tells a full disk from one that cannot be written.
fn not_written(failure: Failure, error: &std::io::Error) -> Failure {
    match is_full(error) {
        true => failure.code(Code::DiskFull),
        false => failure.code(Code::ReadOnly),
    }
}

impl From<ConfigError> for Failure {
    fn from(error: ConfigError) -> Self {
        let exit = if matches!(error, ConfigError::Flag(_)) {
            Code::Usage
        } else {
            Code::Config
        };
        Failure::new(exit, error.to_string()).hint(error.hint())
    }
}

impl From<HomeError> for Failure {
    fn from(error: HomeError) -> Self {
        let exit = match error {
            HomeError::ProfileName(_) => Code::Usage,
            HomeError::NoHomeDirectory(_) => Code::Config,
            HomeError::NotAFolder { .. } | HomeError::NotWritable { .. } => Code::Database,
        };
        let failure = Failure::new(exit, error.to_string()).hint(error.hint());
        match &error {
            HomeError::NotWritable { source, .. } => not_written(failure, source),
            _ => failure,
        }
    }
}

impl From<IdentityFileError> for Failure {
    fn from(error: IdentityFileError) -> Self {
        let exit = match &error {
            IdentityFileError::Access { .. } => Code::Database,
            IdentityFileError::Random(_) => Code::Unexpected,
            IdentityFileError::Damaged { .. } | IdentityFileError::NewerVersion { .. } => {
                Code::Vault
            }
        };
        let failure = Failure::new(exit, error.to_string()).causes(&error);
        match error {
            IdentityFileError::Access { .. } => failure
                .hint("make the profile's folder and files readable and writable for this user"),
            IdentityFileError::Damaged { .. } => failure
                .code(Code::ProfileDamaged)
                .detail("it says which store holds the keys; kukuri has not changed it")
                .hint("put a backup of the file in its place"),
            IdentityFileError::NewerVersion { .. } => {
                failure.hint("use the newer version of kukuri")
            }
            IdentityFileError::Random(_) => failure,
        }
    }
}

impl From<LogError> for Failure {
    fn from(error: LogError) -> Self {
        match error {
            LogError::Home(error) => error.into(),
            LogError::Filter { .. } => Failure::new(Code::Usage, error.to_string()),
        }
    }
}

/// What to do about a profile that another process holds.
const IN_USE_HINT: &str = "close that program, or use another profile with --profile NAME";

impl From<AttachError> for Failure {
    fn from(error: AttachError) -> Self {
        Failure::new(Code::InUse, error.to_string()).hint(match error {
            AttachError::Version { .. } => {
                "use the same version of kukuri for both, or stop that one first"
            }
            AttachError::Silent | AttachError::Foreign { .. } | AttachError::Refused(_) => {
                IN_USE_HINT
            }
        })
    }
}

impl From<ControlError> for Failure {
    fn from(error: ControlError) -> Self {
        Failure::new(Code::Database, error.to_string()).hint(
            "make the profile's folder writable, and move away any other file at the socket's path",
        )
    }
}

impl From<LockError> for Failure {
    fn from(error: LockError) -> Self {
        match &error {
            LockError::InUse { .. } => {
                Failure::new(Code::InUse, error.to_string()).hint(IN_USE_HINT)
            }
            LockError::NotWritable { source, .. } => {
                let failure = Failure::new(Code::Database, error.to_string()).hint(
                    "make the folder writable for this user, or name another with --home DIR",
                );
                not_written(failure, source)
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
        check(HomeError::NotAFolder { path: "x".into() }.into(), 7);
    }
}
