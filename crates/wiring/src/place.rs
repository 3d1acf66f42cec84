//! Which profile, how it is configured, and who can be asked about it.

use std::{
    fmt,
    path::{Path, PathBuf},
    sync::Arc,
};

use async_trait::async_trait;
use kukuri_infra_keyring::PassphraseSource;
use kukuri_node::{
    Failure, Home, Settings,
    config::{self, ConfigSources},
};

/// What a passphrase is asked for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reason {
    /// A profile gets its keys.
    NewProfile,
    /// The keys leave the keyring.
    Move,
    /// A copy of the author's key goes out of the profile.
    Export,
    /// A topic's owner key goes into a file, or comes out of one.
    OwnerKey,
    /// The whole profile goes into a file.
    Backup,
}

/// Somebody at a terminal or a window, who can be asked and told; or nobody.
#[async_trait]
pub trait Person: fmt::Debug + Send + Sync {
    /// Whether the keys of a new profile shall be kept in this file, sealed with a passphrase, as
    /// there is no keyring. `None` where nobody can be asked.
    ///
    /// # Errors
    /// When the question could not be put.
    async fn keeps_keys_in_file(&self, file: &Path) -> Result<Option<bool>, Failure>;

    /// Who says the passphrase of this vault, if the configuration names no file with it.
    fn passphrase(&self, vault: &Path, reason: Reason) -> PassphraseSource;

    /// The keyring lets us wait; it may be asking for its own password.
    fn waits_for_keyring(&self);

    /// Another process uses the profile for a moment.
    fn waits_for_process(&self, holder: &str);
}

/// The [`Person`] of a program that asks and tells nobody.
#[derive(Debug)]
pub struct Nobody;

#[async_trait]
impl Person for Nobody {
    async fn keeps_keys_in_file(&self, _: &Path) -> Result<Option<bool>, Failure> {
        Ok(None)
    }

    fn passphrase(&self, _: &Path, _: Reason) -> PassphraseSource {
        PassphraseSource::Nobody
    }

    fn waits_for_keyring(&self) {}

    fn waits_for_process(&self, _: &str) {}
}

/// A profile with its configuration. Nothing of it is touched by naming it.
#[derive(Debug, Clone)]
pub struct Place {
    /// Where it is.
    pub home: Home,
    /// How it is configured.
    pub settings: Settings,
    /// What this program is called, for others who want the profile meanwhile.
    pub program: &'static str,
    /// Who uses it.
    pub person: Arc<dyn Person>,
}

impl Place {
    /// Reads the configuration of a profile: its file, the environment, and `flags` above both.
    ///
    /// # Errors
    /// [`Failure`] with [`Code::Config`](kukuri_node::Code::Config).
    pub fn of(
        home: Home,
        flags: Vec<String>,
        program: &'static str,
        person: Arc<dyn Person>,
    ) -> Result<Self, Failure> {
        let sources = ConfigSources::of_process(&home.config_file(), flags);
        let settings = config::load(&sources)?;
        Ok(Self {
            home,
            settings,
            program,
            person,
        })
    }

    /// The same profile, for which nobody is prompted.
    pub(crate) fn unattended(&self) -> Self {
        let person = Arc::new(Unattended(self.person.clone()));
        Self {
            person,
            ..self.clone()
        }
    }

    /// The folder, with `~` for the user's own.
    pub fn shown_home(&self) -> String {
        let folder = self.home.folder();
        let own = std::env::var_os("HOME").map(PathBuf::from);
        // A folder elsewhere is shown whole.
        match own.as_deref().and_then(|own| folder.strip_prefix(own).ok()) {
            Some(rest) if rest.as_os_str().is_empty() => "~".to_owned(),
            Some(rest) => format!("~/{}", rest.display()),
            None => folder.display().to_string(),
        }
    }
}

/// A person whom the node must not prompt, because a request comes from another process. A vault whose
/// passphrase has to be typed therefore stays closed to the control socket.
#[derive(Debug)]
struct Unattended(Arc<dyn Person>);

#[async_trait]
impl Person for Unattended {
    async fn keeps_keys_in_file(&self, _: &Path) -> Result<Option<bool>, Failure> {
        Ok(None)
    }

    fn passphrase(&self, vault: &Path, reason: Reason) -> PassphraseSource {
        match self.0.passphrase(vault, reason) {
            PassphraseSource::Prompt(_) => PassphraseSource::Nobody,
            known => known,
        }
    }

    fn waits_for_keyring(&self) {
        self.0.waits_for_keyring();
    }

    fn waits_for_process(&self, holder: &str) {
        self.0.waits_for_process(holder);
    }
}
