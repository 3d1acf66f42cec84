//! A fake of the file into which a topic's owner key is saved, and the assertions that it shares with the real one.

use std::sync::OnceLock;

use kukuri_domain::{TopicId, UnixMs};
use zeroize::Zeroizing;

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

impl OwnerKeyFile for FakeKeyFile {
    fn name(&self) -> String {
        "owner.key".to_owned()
    }

    fn is_stream(&self) -> bool {
        self.medium == Medium::Pipe
    }

    fn create(&self, line: &str) -> Result<(), Failure> {
        let text = match self.medium {
            Medium::Disk => format!("{line}\n"),
            Medium::BrokenDisk => String::new(),
            Medium::Pipe => return Ok(()),
        };
        let created = self.text.set(text);
        created.map_err(|_| UserFileProblem::FileExists { file: self.name() }.into())
    }

    fn read(&self) -> Result<Zeroizing<String>, Failure> {
        let text = self.text.get().cloned().map(Zeroizing::new);
        text.ok_or_else(|| {
            let file = self.name();
            let cause = "no such file".to_owned();
            UserFileProblem::FileUnreadable { file, cause }.into()
        })
    }

    fn record_move(&self, topic: TopicId, at: UnixMs) {
        self.moved.set((topic, at)).expect("one key moves here");
    }
}

/// Checks the promises of [`OwnerKeyFile`] on a file that does not exist yet.
///
/// # Panics
/// When a promise is broken.
pub fn check_owner_key_file(file: &dyn OwnerKeyFile) {
    assert!(!file.is_stream());
    assert_eq!(file.read().expect_err("it is absent").code, Code::NotFound);
    file.create("first").expect("created");
    let refused = file.create("second").expect_err("it exists");
    assert_eq!(refused.code, Code::Usage);
    assert!(refused.message.contains(&file.name()));
    assert_eq!(file.read().expect("it is there").as_str(), "first\n");
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_fake_keeps_the_contract() {
        check_owner_key_file(&FakeKeyFile::new(Medium::Disk));
    }
}
