//! The person at the window, as the wiring sees them.
//!
//! Owns the passphrase that was typed into the window, for as long as the program runs. Must never
//! show it or hand it back to the window.

use std::path::Path;

use async_trait::async_trait;
use kukuri_infra_keyring::{Passphrase, PassphraseSource};
use kukuri_node::Failure;
use kukuri_wiring::{Person, Reason};
use parking_lot::Mutex;

/// The person at the window.
#[derive(Debug, Default)]
pub struct AtWindow {
    typed: Mutex<Option<Passphrase>>,
}

impl AtWindow {
    /// Takes the passphrase of the profile's vault, or forgets it.
    pub fn type_passphrase(&self, passphrase: Option<Passphrase>) {
        *self.typed.lock() = passphrase;
    }

    /// Whether a passphrase was typed.
    pub fn has_typed(&self) -> bool {
        self.typed.lock().is_some()
    }
}

#[async_trait]
impl Person for AtWindow {
    async fn keeps_keys_in_file(&self, _: &Path) -> Result<Option<bool>, Failure> {
        // The window shows the choice itself, and writes the answer into the configuration.
        Ok(None)
    }

    fn passphrase(&self, _: &Path, _: Reason) -> PassphraseSource {
        match self.typed.lock().clone() {
            Some(passphrase) => PassphraseSource::Given(passphrase),
            None => PassphraseSource::Nobody,
        }
    }

    fn waits_for_keyring(&self) {
        tracing::info!("waiting for the keyring; it may be asking for its password");
    }

    fn waits_for_process(&self, holder: &str) {
        tracing::info!(
            holder,
            "waiting for a process that uses the profile for a moment"
        );
    }
}
