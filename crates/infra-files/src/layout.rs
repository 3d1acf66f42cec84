//! Where each kind of file lies in the profile's folder.
//!
//! Must never touch the disk. Released layouts never change.

use std::path::{Path, PathBuf};

use kukuri_domain::FileId;
use kukuri_ports::{FileKey, PreviewSize};

const FILES: &str = "files";
const PREVIEWS: &str = "previews";
const OPENED: &str = "opened";

/// The folders of a [`Folder`](crate::Folder) within the profile's folder. Only the first holds anything
/// that cannot be made again.
pub const FOLDERS: [&str; 3] = [FILES, PREVIEWS, OPENED];

const OUTLINE_ENDING: &str = ".outline";

/// The paths below one profile's folder.
#[derive(Debug, Clone)]
pub(crate) struct Layout {
    pub(crate) root: PathBuf,
}

impl Layout {
    pub(crate) fn files(&self) -> PathBuf {
        self.root.join(FILES)
    }

    /// The first two digits of the hash spread whole files over 256 folders.
    pub(crate) fn whole(&self, file: FileId) -> PathBuf {
        let name = file.to_string();
        self.files().join(&name[..2]).join(&name)
    }

    pub(crate) fn outline(&self, file: FileId) -> PathBuf {
        self.whole(file)
            .with_file_name(format!("{file}{OUTLINE_ENDING}"))
    }

    pub(crate) fn parts(&self) -> PathBuf {
        self.files().join("part")
    }

    pub(crate) fn part(&self, key: FileKey) -> PathBuf {
        self.parts().join(format!("{}-{}", key.topic, key.file))
    }

    pub(crate) fn staged(&self) -> PathBuf {
        self.files().join("staged")
    }

    pub(crate) fn previews(&self) -> PathBuf {
        self.root.join(PREVIEWS)
    }

    pub(crate) fn preview(&self, file: FileId, size: PreviewSize) -> PathBuf {
        self.previews().join(format!("{file}.{}", size.side()))
    }

    pub(crate) fn opened(&self) -> PathBuf {
        self.root.join(OPENED)
    }

    /// The folder with the copies of one file.
    pub(crate) fn copies(&self, file: FileId) -> PathBuf {
        self.opened().join(file.to_string())
    }

    /// The file that lies at this path, if it is the path of a whole file.
    pub(crate) fn whole_at(&self, path: &Path) -> Option<FileId> {
        name(path)?
            .parse()
            .ok()
            .filter(|file| self.whole(*file) == path)
    }

    /// The file whose outline lies at this path.
    pub(crate) fn outline_at(&self, path: &Path) -> Option<FileId> {
        name(path)?.strip_suffix(OUTLINE_ENDING)?.parse().ok()
    }

    /// Whether this is the name of a preview, or of a folder of copies. The profile may lie in a folder of
    /// the user that had `previews` or `opened` before.
    pub(crate) fn is_named_by_id(&self, path: &Path) -> bool {
        let stem = path.file_stem().and_then(|stem| stem.to_str());
        stem.is_some_and(|stem| stem.parse::<FileId>().is_ok())
    }

    /// The part that lies at this path.
    pub(crate) fn part_at(&self, path: &Path) -> Option<FileKey> {
        let (topic, file) = name(path)?.split_once('-')?;
        let key = FileKey {
            topic: topic.parse().ok()?,
            file: file.parse().ok()?,
        };
        (self.part(key) == path).then_some(key)
    }
}

fn name(path: &Path) -> Option<&str> {
    path.file_name()?.to_str()
}
