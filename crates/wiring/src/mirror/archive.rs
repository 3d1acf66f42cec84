//! Packs a folder into a tar archive, and unpacks one.
//!
//! The same names, bytes and modes always give the same archive. Unpacking must never make anything but plain files
//! and folders, and none outside its folder.

use std::{
    fs::{self, File},
    io::{self, BufReader, BufWriter, Cursor, Read, Seek, Write as _},
    path::{Component, Path, PathBuf},
};

use kukuri_application::{Failure, catalogue::problems::MirrorProblem, client::FolderArchive};
use kukuri_domain::{
    FileId,
    file::{FileHash, MediaType},
    limits::{FOLDER_BYTES_MAX, FOLDER_FILES_MAX},
};
use tar::{Archive, Builder, EntryType, Header};
use walkdir::WalkDir;

use super::system::{mode_of, set_mode};
use crate::user_file::{not_read, not_written};

/// The folder that has a folder for each machine.
const HOSTS: &str = "hosts";

/// An archive consists of blocks of this size, and ends with two empty ones.
const BLOCK_BYTES: u64 = 512;

/// Enough of a file's start to tell whether it is a photo or a video.
const SNIFFED_BYTES: u64 = 4 << 10;

/// An archive that was just written.
#[derive(Debug)]
pub struct PackedFolder {
    /// The id that it gets as a value.
    pub id: FileId,
    /// The files in it that are not text but of a known format, and so may say where they were taken.
    pub media: Vec<PathBuf>,
}

/// Writes the archive of a folder into the new file at `to`. It leaves out `.git`, which has every earlier version.
///
/// # Errors
/// If the folder has a link or a device, is too large, or cannot be read.
pub fn pack_folder(folder: &Path, to: &Path) -> Result<PackedFolder, Failure> {
    let unwritten = |error| not_written(to, &error);
    let mut builder = Builder::new(BufWriter::new(File::create(to).map_err(unwritten)?));
    let mut media = Vec::new();
    for (path, name, found) in list(folder)? {
        let mut header = Header::new_gnu();
        header.set_mode(mode_of(&found));
        header.set_uid(0);
        header.set_gid(0);
        header.set_mtime(0);
        if found.is_dir() {
            header.set_entry_type(EntryType::Directory);
            header.set_size(0);
            let appended = builder.append_data(&mut header, name, io::empty());
            appended.map_err(unwritten)?;
            continue;
        }
        let unread = |error| not_read(&path, &error);
        let mut file = File::open(&path).map_err(unread)?.take(found.len());
        let mut start = Vec::new();
        let reading = (&mut file).take(SNIFFED_BYTES).read_to_end(&mut start);
        reading.map_err(unread)?;
        header.set_entry_type(EntryType::Regular);
        header.set_size(found.len());
        let appended = builder.append_data(&mut header, name, start.chain(&mut file));
        appended.map_err(unwritten)?;
        if file.limit() > 0 {
            // It has become shorter since it was listed.
            return Err(unread(io::ErrorKind::UnexpectedEof.into()));
        }
        if str::from_utf8(&start).is_err() && MediaType::sniff(&start) != MediaType::UNKNOWN {
            media.push(path);
        }
    }
    let finished = builder.into_inner().and_then(|mut file| file.flush());
    finished.map_err(unwritten)?;
    let mut hasher = blake3::Hasher::new();
    let hashed = File::open(to).and_then(|file| hasher.update_reader(file).map(drop));
    hashed.map_err(unwritten)?;
    let id = FileId::new(FileHash(hasher.finalize().into()), hasher.count());
    let id = id.filter(|id| id.size() <= FOLDER_BYTES_MAX);
    let id = id.ok_or(MirrorProblem::FolderTooLarge)?;
    Ok(PackedFolder { id, media })
}

/// Lists the folder itself and all that is in it, each with its name in the archive. It reads no file, so that a folder
/// which is too large is refused at once.
fn list(folder: &Path) -> Result<Vec<(PathBuf, PathBuf, fs::Metadata)>, Failure> {
    // The user may name the folder by a link, such as that of a mirror.
    let real = fs::read_dir(folder).and_then(|_| folder.canonicalize());
    let real = real.map_err(|error| not_read(folder, &error))?;
    let walk = WalkDir::new(&real).sort_by_file_name().into_iter();
    let mut listed = Vec::new();
    let mut bytes = 0;
    for entry in walk.filter_entry(|it| it.depth() == 0 || it.file_name() != ".git") {
        let entry = entry.and_then(|it| Ok((it.metadata()?, it.into_path())));
        let (found, path) = entry.map_err(|error| {
            let path = error.path().unwrap_or(folder).to_owned();
            not_read(&path, &error.into())
        })?;
        let name = Path::new(".").join(path.strip_prefix(&real).unwrap_or(&path));
        if !found.is_dir() && !found.is_file() {
            let path = shown(&name);
            return Err(MirrorProblem::NotAPlainFile { path }.into());
        }
        bytes += BLOCK_BYTES + if found.is_file() { found.len() } else { 0 };
        if bytes > FOLDER_BYTES_MAX || listed.len() > FOLDER_FILES_MAX {
            return Err(MirrorProblem::FolderTooLarge.into());
        }
        listed.push((path, name, found));
    }
    Ok(listed)
}

/// Unpacks an archive into the new folder `to`: first all but `hosts/`, and then `hosts/HOST/` over that.
pub(super) fn unpack(from: &FolderArchive, to: &Path, host: Option<&str>) -> Result<(), Failure> {
    match from {
        FolderArchive::Bytes(bytes) => unpack_from(Cursor::new(bytes), to, host),
        FolderArchive::File(path) => {
            let file = File::open(path).map_err(|error| not_read(path, &error))?;
            unpack_from(BufReader::new(file), to, host)
        }
    }
}

fn unpack_from(mut from: impl Read + Seek, to: &Path, host: Option<&str>) -> Result<(), Failure> {
    let bytes = from.seek(io::SeekFrom::End(0)).map_err(damaged)?;
    // An empty value would pass for an empty folder, and wipe the machine's configuration.
    if bytes < 2 * BLOCK_BYTES || !bytes.is_multiple_of(BLOCK_BYTES) {
        return Err(damaged(io::Error::other(format!("it has {bytes} bytes"))));
    }
    make_folder(to).map_err(|error| not_written(to, &error))?;
    let mut has_own_files = false;
    let own = host.map(|host| Path::new(HOSTS).join(host));
    let find_own = |path: &Path| {
        let rest = path.strip_prefix(own.as_ref()?).ok()?;
        (!rest.is_empty()).then(|| rest.to_owned())
    };
    unpack_some(&mut from, to, |path| {
        has_own_files |= find_own(path).is_some();
        // A file of that name, such as that of /etc, belongs to the rest.
        (!path.starts_with(HOSTS) || path == HOSTS).then(|| path.to_owned())
    })?;
    // This fails unless `hosts` is the empty folder that the first pass has made.
    let _ = fs::remove_dir(to.join(HOSTS));
    if has_own_files {
        unpack_some(&mut from, to, find_own)?;
    }
    Ok(())
}

/// Checks all entries, and unpacks those to which `place` gives a path within `to`.
fn unpack_some(
    mut from: impl Read + Seek,
    to: &Path,
    mut place: impl FnMut(&Path) -> Option<PathBuf>,
) -> Result<(), Failure> {
    from.rewind().map_err(damaged)?;
    let mut archive = Archive::new(from);
    for (index, entry) in archive.entries().map_err(damaged)?.enumerate() {
        let mut entry = entry.map_err(damaged)?;
        let kind = entry.header().entry_type();
        let path = check_path(&entry.path().map_err(damaged)?)?;
        match kind {
            _ if index > FOLDER_FILES_MAX => return Err(MirrorProblem::FolderTooLarge.into()),
            EntryType::Regular | EntryType::Directory => {}
            // `git archive` begins with one, which names its commit.
            EntryType::XGlobalHeader => continue,
            _ => return Err(MirrorProblem::NotAPlainFile { path: shown(&path) }.into()),
        }
        let Some(target) = place(&path).map(|path| to.join(path)) else {
            continue;
        };
        // Nobody but the owner may write, whatever the disk of the laptop has said.
        let mode = entry.header().mode().map_err(damaged)? & 0o755;
        let written = if kind.is_dir() {
            // A machine's own folder must not open one that the rest has closed.
            let known = target.metadata().map_or(mode, |it| mode_of(&it));
            make_folder(&target).and_then(|()| set_mode(&target, mode & known | 0o700))
        } else {
            write_file(&mut entry, &target).and_then(|()| set_mode(&target, mode))
        };
        written.map_err(|error| not_written(&target, &error))?;
    }
    Ok(())
}

/// Returns a path without its dots, unless it leaves the folder.
fn check_path(path: &Path) -> Result<PathBuf, Failure> {
    let parts = path.components().filter(|it| *it != Component::CurDir);
    if parts.clone().all(|it| matches!(it, Component::Normal(_))) {
        return Ok(parts.collect());
    }
    Err(MirrorProblem::PathLeavesFolder { path: shown(path) }.into())
}

/// Makes a folder and those above it, which everybody may read whatever the process's umask is.
fn make_folder(path: &Path) -> io::Result<()> {
    let missing = Vec::from_iter(path.ancestors().take_while(|it| !it.is_dir()));
    for folder in missing.into_iter().rev() {
        fs::create_dir(folder)?;
        set_mode(folder, 0o755)?;
    }
    Ok(())
}

fn write_file(bytes: &mut impl Read, path: &Path) -> io::Result<()> {
    make_folder(path.parent().unwrap_or(path))?;
    // The file that this one is laid over may be read-only.
    if path.is_file() {
        fs::remove_file(path)?;
    }
    io::copy(bytes, &mut File::create_new(path)?).map(drop)
}

fn shown(path: &Path) -> String {
    path.to_string_lossy().escape_debug().to_string()
}

#[expect(clippy::needless_pass_by_value, reason = "it is given to `map_err`")]
fn damaged(error: io::Error) -> Failure {
    let cause = error.to_string().escape_debug().to_string();
    MirrorProblem::NotAnArchive { cause }.into()
}
