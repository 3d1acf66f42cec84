//! A fake of the file into which a topic's owner key is saved, and the assertions that it shares with the real one.

use std::sync::OnceLock;

use async_trait::async_trait;
use kukuri_domain::{TopicId, UnixMs, roster::OwnerKey};

use crate::{Code, Failure, catalogue::problems::UserFileProblem, client::OwnerKeyFile};

/// What a [`FakeKeyFile`] is written to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Medium {
    /// It keeps the text.
    Disk,
    /// It reports success, and keeps an empty file.
    BrokenDisk,
    /// It keeps nothing.
    Pipe,
}

/// An [`OwnerKeyFile`] in memory.
#[derive(Debug)]
pub struct FakeKeyFile {
    medium: Medium,
    text: OnceLock<String>,
    moved: OnceLock<(TopicId, UnixMs)>,
}

impl FakeKeyFile {
    /// A file that does not exist yet.
    pub fn new(medium: Medium) -> Self {
        Self {
            medium,
            text: OnceLock::new(),
            moved: OnceLock::new(),
        }
    }

    /// The topic whose key has moved here, and when.
    pub fn recorded_move(&self) -> Option<(TopicId, UnixMs)> {
        self.moved.get().copied()
    }
}

#[async_trait]
impl OwnerKeyFile for FakeKeyFile {
    fn name(&self) -> String {
        "owner.key".to_owned()
    }

    fn is_stream(&self) -> bool {
        self.medium == Medium::Pipe
    }

    async fn create(&self, key: &OwnerKey) -> Result<(), Failure> {
        let text = match self.medium {
            Medium::Disk => key.encode().to_string(),
            Medium::BrokenDisk => String::new(),
            Medium::Pipe => return Ok(()),
        };
        let created = self.text.set(text);
        created.map_err(|_| UserFileProblem::FileExists { file: self.name() }.into())
    }

    async fn read(&self) -> Result<OwnerKey, Failure> {
        let text = self.text.get().ok_or_else(|| {
            let file = self.name();
            let cause = "no such file".to_owned();
            UserFileProblem::FileUnreadable { file, cause }
        })?;
        Ok(OwnerKey::parse(text)?)
    }

    fn record_move(&self, topic: TopicId, at: UnixMs) {
        self.moved.set((topic, at)).expect("one key moves here");
    }
}

/// Checks the promises of [`OwnerKeyFile`] on a file that does not exist yet.
///
/// # Panics
/// When a promise is broken.
pub async fn check_owner_key_file(file: &dyn OwnerKeyFile) {
    let key = |byte| OwnerKey::from_bytes(&[byte; 64]).expect("a key");
    assert!(!file.is_stream());
    let absent = file.read().await.expect_err("it is absent");
    assert_eq!(absent.code, Code::NotFound);
    file.create(&key(1)).await.expect("created");
    let refused = file.create(&key(2)).await.expect_err("it exists");
    assert_eq!(refused.code, Code::Usage);
    assert!(refused.message.contains(&file.name()));
    assert_eq!(file.read().await, Ok(key(1)));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn the_fake_keeps_the_contract() {
        check_owner_key_file(&FakeKeyFile::new(Medium::Disk)).await;
    }
}
