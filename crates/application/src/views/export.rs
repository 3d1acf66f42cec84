//! The result of an export, a readable copy of topics in a folder: what it holds, and what was left out.

use kukuri_domain::words;
use serde::{Deserialize, Serialize};

use crate::catalogue::Words;

/// A finished export.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ExportView {
    /// The absolute path of its first page.
    pub index: String,
    /// Exported topics.
    pub topics: u64,
    /// Exported messages.
    pub messages: u64,
    /// Exported values of the key-value store.
    pub values: u64,
    /// Exported files of messages and values.
    pub files: u64,
    /// Files that this device lacks, or hides until the user asks for them.
    pub missing_files: u64,
    /// Messages that were left out because they are disappearing messages.
    pub expiring_messages: u64,
    /// Messages that lost an invite or a key, and values and files that were left out because they hold one.
    pub secrets: u64,
    /// Topics in which messages may be missing, because the topic was recreated after a theft, was not synced for a
    /// long time, or has reached its quota.
    pub incomplete_topics: u64,
}

impl ExportView {
    /// The sentences that say what it lacks, and that it is not encrypted.
    pub fn notes(&self) -> Vec<Words> {
        let Self {
            missing_files,
            expiring_messages,
            secrets,
            incomplete_topics,
            ..
        } = *self;
        let mut notes = Vec::new();
        if incomplete_topics > 0 {
            notes.push(Words::new(
                "Some messages may be missing, because they are not on this device.",
                "このデバイスにないため、欠けているメッセージがあるかもしれません。",
            ));
        }
        if missing_files > 0 {
            notes.push(words!(
                "Files left out because they are not on this device: {missing_files}",
                "このデバイスにないため含めなかったファイル: {missing_files} 件"
            ));
        }
        if expiring_messages > 0 {
            notes.push(words!(
                "Disappearing messages left out: {expiring_messages}",
                "含めなかった消えるメッセージ: {expiring_messages} 件"
            ));
        }
        if secrets > 0 {
            notes.push(words!(
                "Texts and files from which an invite or a key was left out: {secrets}",
                "招待や鍵が入っていたテキストとファイル（招待や鍵は含めていません）: {secrets} 件"
            ));
        }
        notes.push(Words::new(
            "The folder is not encrypted: whoever has it can read everything in it.",
            "このフォルダーは暗号化されていません。手にした人は誰でも中身を読めます。",
        ));
        notes
    }

    /// Adds the counts of one topic.
    pub(crate) fn add_topic(&mut self, topic: &Self) {
        self.topics += 1;
        self.messages += topic.messages;
        self.values += topic.values;
        self.files += topic.files;
        self.missing_files += topic.missing_files;
        self.expiring_messages += topic.expiring_messages;
        self.secrets += topic.secrets;
        self.incomplete_topics += topic.incomplete_topics;
    }
}
