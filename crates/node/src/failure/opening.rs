//! Why a profile could not be opened.

use std::error::Error;

use kukuri_application::{advice::Advice, keys::KeySetupError, ports::VaultError};
use kukuri_domain::topic::TopicNameError;

use super::{Code, Failure};
use crate::{
    ConfigError, Home, HomeError, IdentityFileError, LockError, ProfileLock,
    control::{AttachError, ControlError},
    home::is_full,
    logs::LogError,
};

impl Failure {
    /// Names the process that holds the profile.
    pub fn in_use(mut self, home: &Home) -> Self {
        let holder = ProfileLock::holder(home);
        self.details.insert(0, self.message);
        self.message = format!("profile \"{}\" is in use by {holder}", home.profile());
        self
    }

    /// Tells a full disk from one that cannot be written.
    fn not_written(self, error: &std::io::Error) -> Self {
        match is_full(error) {
            true => self.code(Code::DiskFull),
            false => self.code(Code::ReadOnly),
        }
    }
}

impl From<TopicNameError> for Failure {
    fn from(error: TopicNameError) -> Self {
        Failure::new(Code::Usage, error.to_string()).hint(match error {
            TopicNameError::Secret(kind) => super::requests::command_for(kind),
            _ => "name the topic with 1 to 64 letters, for example: kukuri join lobby",
        })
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
            HomeError::NotWritable { source, .. } => failure.not_written(source),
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
                Failure::new(Code::Database, error.to_string())
                    .hint("make the folder writable for this user, or name another with --home DIR")
                    .not_written(source)
            }
        }
    }
}

/// The settings that a vault needs without a terminal.
const PASSPHRASE_SETTINGS: &str = "put the passphrase into a file that only you can read, and set \
     KUKURI_KEYRING__PASSPHRASE_FILE=/path/to/file (or keyring.passphrase_file in config.toml)";

impl From<&VaultError> for Failure {
    fn from(error: &VaultError) -> Self {
        if was_interrupted(error) {
            return Failure::interrupted();
        }
        let failure = Failure::new(Code::Vault, error.to_string()).causes(error);
        match error {
            VaultError::PassphraseNeeded => failure
                .code(Code::MissingPassphrase)
                .detail(
                    "a passphrase seals the keys of this profile, and kukuri has no terminal to ask for it",
                )
                .hint(PASSPHRASE_SETTINGS),
            VaultError::WrongPassphrase => failure
                .code(Code::WrongPassphrase)
                .detail("kukuri has not changed the vault")
                .hint("try again, or check the file that keyring.passphrase_file names"),
            VaultError::PaddedPassphrase(file) => failure.code(Code::WrongPassphrase).hint(
                Advice::from("the first line of {file} begins or ends with blanks, which count as part of the passphrase: remove them").with("file", file.display()),
            ),
            VaultError::Corrupt(_) => failure
                .code(Code::VaultDamaged)
                .detail("kukuri has not changed the file")
                .hint("put a backup of the file 'vault' in its place"),
            VaultError::Locked(_) => failure.code(Code::VaultLocked).hint(
                "check that the file in keyring.passphrase_file exists, and that only you \
                 can read it",
            ),
            VaultError::Access(_) => {
                failure.hint("make the profile's folder readable and writable for this user")
            }
            VaultError::Unavailable(_)
            | VaultError::Refused(_)
            | VaultError::Slow { .. }
            | VaultError::NotAKey { .. }
            | VaultError::Exists
            | VaultError::Changed => failure,
        }
    }
}

/// Whether somebody pressed Ctrl-C when the passphrase was asked for.
fn was_interrupted(error: &VaultError) -> bool {
    let mut cause = error.source();
    while let Some(error) = cause {
        let io = error.downcast_ref::<std::io::Error>();
        if io.is_some_and(|error| error.kind() == std::io::ErrorKind::Interrupted) {
            return true;
        }
        cause = error.source();
    }
    false
}

impl From<&KeySetupError> for Failure {
    fn from(error: &KeySetupError) -> Self {
        match error {
            KeySetupError::Load { source, .. } | KeySetupError::Create { source, .. } => {
                source.into()
            }
            KeySetupError::Missing { .. } => Failure::new(Code::KeysMissing, error.to_string())
                .hint(
                    "put the profile's 'vault' file back beside its database, or use another \
                     profile with --profile NAME",
                ),
            KeySetupError::Random(_) => {
                Failure::new(Code::Unexpected, error.to_string()).causes(error)
            }
        }
    }
}
