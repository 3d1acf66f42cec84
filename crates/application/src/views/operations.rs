//! The views of long operations, such as a backup, a pairing or an export: their progress and their result.
//!
//! A request starts one and returns at once. The caller then follows it by its number.

use kukuri_domain::{PeerId, UnixMs};
use serde::{Deserialize, Serialize};

use super::{BackupView, ExportView, json};

/// A long operation of a node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct OperationView {
    /// Its number, which is unique while the node runs.
    pub id: u32,
    /// What it does.
    pub kind: OperationKind,
    /// How far it is.
    pub progress: ProgressView,
    /// Whether it has succeeded, failed or was cancelled.
    pub is_finished: bool,
}

/// What an operation does.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum OperationKind {
    /// It makes or checks a backup.
    Backup,
    /// It adds a device.
    Pairing,
    /// It exports topics.
    Export,
}

/// How far an operation is.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ProgressView {
    /// The current step.
    pub step: Step,
    /// The bytes, topics or messages of this step that are done.
    pub done: u64,
    /// How many the step has.
    pub total: u64,
    /// The three words that both devices of a pairing show, while the user can compare them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub words: Option<String>,
}

impl ProgressView {
    /// How much of the step is done, from 0 to 100.
    pub fn percent(&self) -> u64 {
        let hundredfold = self.done.min(self.total).saturating_mul(100);
        hundredfold / self.total.max(1)
    }
}

/// A step of a backup, a restore, a pairing or an export.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Step {
    /// Waiting for a passphrase or for the other device.
    #[default]
    Waiting,
    /// Copying the database.
    Copying,
    /// Writing the backup.
    Writing,
    /// Reading the backup back.
    Checking,
    /// Extracting the database and the files from a backup.
    Restoring,
    /// Waiting for the user to allow a new device, with `operation.allow`, or to cancel.
    Asking,
    /// Adding a device to the private topics. This step cannot be cancelled.
    Adding,
    /// Waiting until a new device has the topics.
    Topics,
    /// Writing the messages of an export, with their files.
    Exporting,
}

/// The result of an operation that succeeded.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum OperationResult {
    /// The backup is written and was read back.
    Backup {
        /// The backup.
        backup: BackupView,
    },
    /// The backup opens, and has all its files.
    BackupCheck {
        /// What it holds.
        backup: super::OpenedBackupView,
    },
    /// The new device was added to the user's account.
    Pairing {
        /// Its endpoint.
        peer_id: PeerId,
    },
    /// The export is complete, and on the disk.
    Export {
        /// What it holds.
        export: ExportView,
    },
}

/// A pairing that waits for another device.
#[derive(Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct PairingOffer {
    /// The operation that waits.
    pub operation: u32,
    /// The ticket. It is a secret: unless the pairing asks, the first device that uses it gets the user's account.
    pub ticket: String,
    /// When the ticket expires.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub expires_at: UnixMs,
}
