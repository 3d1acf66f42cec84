//! Where the value of a write comes from: an argument, a file, or standard input. One that is too large for
//! an entry becomes a file.
//!
//! Must never change a byte of it, and never read without a bound.

use std::{
    fs::File,
    io::{self, IsTerminal as _, Read},
    path::{Path, PathBuf},
};

use kukuri_application::catalogue::Words;
use kukuri_domain::{
    EntryKey, EntryValue, FileId,
    file::{MediaType, safe_name},
    limits::{ENTRY_VALUE_BYTES_MAX, FILE_BYTES_MAX},
    words,
};
use kukuri_node::{Code, Failure, client::EntryWrite, home::in_home_folder};
use kukuri_terminal::{
    console, files, input, keyboard::END_OF_INPUT, language::say, stopping::StopGuard,
};
use kukuri_wiring::{
    mirror::{PackedFolder, pack_folder},
    user_file,
};
use tempfile::TempDir;

use super::key_of;
use crate::{
    access::home_of,
    args::{ProfileArgs, PutArgs},
    commands::unless_interrupted,
};

/// A write, and the file that it is to hold.
#[derive(Debug)]
pub struct Write {
    /// With a file it has no value.
    pub entry: EntryWrite,
    /// The file, if the value is too large for an entry.
    pub file: Option<LargeValue>,
    /// The searches for a location that come before the write.
    pub to_inspect: Vec<Inspection>,
}

/// A search for a location in a value.
#[derive(Debug)]
pub struct Inspection {
    /// A file with the value, however small it is.
    pub file: LargeValue,
    /// What the user calls it.
    pub name: String,
    /// Whether the write must fail if the node cannot search the file.
    pub is_required: bool,
}

impl From<EntryWrite> for Write {
    fn from(entry: EntryWrite) -> Self {
        Self {
            entry,
            file: None,
            to_inspect: Vec::new(),
        }
    }
}

/// A value in a file that the node can read.
#[derive(Debug)]
pub struct LargeValue {
    /// Absolute.
    pub path: String,
    /// Its size.
    pub bytes: u64,
    /// Holds what came through a pipe, until this is dropped.
    _spool: Option<TempDir>,
}

impl LargeValue {
    fn in_place(path: String, bytes: u64) -> Self {
        Self {
            path,
            bytes,
            _spool: None,
        }
    }
}

/// The write that a command line asks for.
///
/// # Errors
/// [`Failure`] if key or value are not possible, or the file cannot be read.
pub async fn write_of(args: &ProfileArgs, put: &PutArgs) -> Result<Write, Failure> {
    let mut entry = entry_of(put)?;
    let source = match (&put.file, put.value.as_deref()) {
        (Some(path), _) if path.as_os_str() != "-" => of_file(args, &entry.key, path).await?,
        (None, Some(value)) if value != "-" => Source::Bytes(value.as_bytes().to_vec()),
        asked => of_input(args, &entry.key, asked != (&None, None)).await?,
    };
    let to_inspect = if put.with_location {
        None
    } else {
        locate(args, put, &source)?
    };
    let file = match source {
        Source::File(file) => Some(file),
        Source::Bytes(bytes) => {
            entry.value = Some(EntryValue::new(bytes).map_err(Failure::from)?);
            None
        }
    };
    Ok(Write {
        entry,
        file,
        to_inspect: Vec::from_iter(to_inspect),
    })
}

/// The write that stores a folder, and the id of its archive.
///
/// # Errors
/// [`Failure`] if the key is not possible, and those of [`pack_folder`].
pub async fn folder_write_of(
    args: &ProfileArgs,
    put: &PutArgs,
    folder: &Path,
) -> Result<(Write, FileId), Failure> {
    let entry = entry_of(put)?;
    let (spool, _) = Spool::create(args, "folder.tar")?;
    let (folder, to) = (in_home_folder(folder), spool.path.clone());
    let packing = tokio::task::spawn_blocking(move || pack_folder(&folder, &to));
    let packing = async { packing.await.map_err(Failure::unexpected)? };
    let PackedFolder { id, media } = unless_interrupted(&StopGuard::watch()?, packing).await?;
    let to_inspect = media.iter().filter(|_| !put.with_location).map(|path| {
        let path = path.to_string_lossy().into_owned();
        Inspection {
            name: path.clone(),
            file: LargeValue::in_place(path, 0),
            is_required: false,
        }
    });
    let write = Write {
        entry,
        file: Some(spool.finish(id.size())?),
        to_inspect: to_inspect.collect(),
    };
    Ok((write, id))
}

/// The write without its value.
fn entry_of(put: &PutArgs) -> Result<EntryWrite, Failure> {
    Ok(EntryWrite {
        only_if: put.if_revision.clone(),
        ttl_ms: put.ttl,
        ..EntryWrite::new(key_of(&put.key)?, None)
    })
}

/// Returns a file with the value, because the node searches only files for a location.
///
/// A small value of a known format, such as a photo, is copied, because the node may be unable to open the user's file.
/// Other small values are not, so that no password or key is written to a further file. They are searched only if they
/// come from a file that the node can open.
fn locate(
    args: &ProfileArgs,
    put: &PutArgs,
    source: &Source,
) -> Result<Option<Inspection>, Failure> {
    let in_place = LargeValue::in_place;
    let (file, is_required) = match source {
        Source::File(file) => (Some(in_place(file.path.clone(), file.bytes)), true),
        Source::Bytes(bytes)
            if str::from_utf8(bytes).is_err() && MediaType::sniff(bytes) != MediaType::UNKNOWN =>
        {
            (Some(spool_bytes(args, &put.key, bytes)?), true)
        }
        Source::Bytes(bytes) => {
            let named = put
                .file
                .as_deref()
                .filter(|path| path.as_os_str() != "-" && path.is_file());
            // The node could not open a path that is no text.
            let path = named.and_then(|path| files::path_for_node(path).ok());
            (path.map(|path| in_place(path, bytes.len() as u64)), false)
        }
    };
    Ok(file.map(|file| Inspection {
        file,
        name: put.key.clone(),
        is_required,
    }))
}

/// There is a key and nothing for it.
pub fn no_value(message: Words) -> Failure {
    Failure::new(Code::Usage, message).hint(
        "write the value after the key ('' is an empty one), or name a file: --file FILE",
        "値をキーの後に書くか（'' で空の値）、ファイルを指定してください: --file FILE",
    )
}

enum Source {
    Bytes(Vec<u8>),
    File(LargeValue),
}

async fn of_file(args: &ProfileArgs, key: &EntryKey, path: &Path) -> Result<Source, Failure> {
    let name = input::file_name(path);
    let file = File::open(path).map_err(|error| not_read(&name, &error))?;
    let found = file.metadata().map_err(|error| not_read(&name, &error))?;
    if found.is_file() && found.len() > ENTRY_VALUE_BYTES_MAX as u64 {
        let path = files::path_for_node(path)?;
        return Ok(Source::File(LargeValue::in_place(path, found.len())));
    }
    read(args, key, file, &name).await
}

/// `is_named` says that the command line has a `-` for standard input.
async fn of_input(args: &ProfileArgs, key: &EntryKey, is_named: bool) -> Result<Source, Failure> {
    if io::stdin().is_terminal() {
        console::aside(&say!(
            "type the value, then press {key}:",
            "値を入力し、{key} で終えてください:",
            key = END_OF_INPUT
        ));
    }
    let source = read(args, key, io::stdin(), &input::standard_input()).await?;
    let bytes = match &source {
        Source::Bytes(bytes) => bytes.len(),
        Source::File(file) => usize::try_from(file.bytes).unwrap_or(usize::MAX),
    };
    match bytes {
        _ if is_named => {}
        // A variable that is empty, or a job without input, does not ask for an empty value.
        0 => {
            return Err(no_value(words!(
                "a value is missing",
                "値が指定されていません"
            )));
        }
        bytes => input::tell_of_unasked(bytes, args.json),
    }
    Ok(source)
}

async fn read(
    args: &ProfileArgs,
    key: &EntryKey,
    mut from: impl Read + Send + 'static,
    name: &Words,
) -> Result<Source, Failure> {
    let mut head = Vec::new();
    let read = (&mut from)
        .take(ENTRY_VALUE_BYTES_MAX as u64 + 1)
        .read_to_end(&mut head);
    if read.map_err(|error| not_read(name, &error))? <= ENTRY_VALUE_BYTES_MAX {
        return Ok(Source::Bytes(head));
    }
    let all = io::Cursor::new(head).chain(from);
    let spooled = unless_interrupted(&StopGuard::watch()?, spool(args, key, all, name)).await;
    spooled.map(Source::File)
}

/// A temporary file in the profile's folder. The system's temporary folder may lie in memory, and a node that runs as
/// a service may not see it.
struct Spool {
    folder: TempDir,
    path: PathBuf,
}

impl Spool {
    fn create(args: &ProfileArgs, name: &str) -> Result<(Self, File), Failure> {
        let home = home_of(args)?;
        home.create()?;
        let unwritten = |error| user_file::not_written(home.folder(), &error);
        let folder = TempDir::with_prefix_in(".value-", home.folder()).map_err(unwritten)?;
        let path = folder.path().join(safe_name(name));
        let file = File::create_new(&path).map_err(unwritten)?;
        Ok((Self { folder, path }, file))
    }

    fn not_written(&self, error: &io::Error) -> Failure {
        user_file::not_written(self.folder.path(), error)
    }

    fn finish(self, bytes: u64) -> Result<LargeValue, Failure> {
        Ok(LargeValue {
            path: files::path_for_node(&self.path)?,
            bytes,
            _spool: Some(self.folder),
        })
    }
}

/// Puts a large value into a temporary file of this name.
pub fn spool_bytes(args: &ProfileArgs, name: &str, bytes: &[u8]) -> Result<LargeValue, Failure> {
    let (spool, mut file) = Spool::create(args, name)?;
    io::Write::write_all(&mut file, bytes).map_err(|error| spool.not_written(&error))?;
    spool.finish(bytes.len() as u64)
}

/// Copies standard input into a temporary file, for a command that gives the node a path.
pub async fn spool_input(args: &ProfileArgs) -> Result<LargeValue, Failure> {
    let name = input::standard_input();
    let key = key_of("file")?;
    unless_interrupted(&StopGuard::watch()?, spool(args, &key, io::stdin(), &name)).await
}

/// Copies a stream into a temporary file.
async fn spool(
    args: &ProfileArgs,
    key: &EntryKey,
    from: impl Read + Send + 'static,
    name: &Words,
) -> Result<LargeValue, Failure> {
    let (spool, mut file) = Spool::create(args, key.as_str())?;
    let copying = tokio::task::spawn_blocking(move || {
        io::copy(&mut from.take(FILE_BYTES_MAX + 1), &mut file)
    });
    let bytes = copying
        .await
        .map_err(Failure::unexpected)?
        .map_err(|error| spool.not_written(&error))?;
    if bytes > FILE_BYTES_MAX {
        let Words { en, ja } = name;
        let message = words!(
            "a file has at most 4 GB, {en} has more",
            "{ja}はファイルの上限の 4 GB を超えています"
        );
        return Err(Failure::new(Code::FileTooLarge, message));
    }
    spool.finish(bytes)
}

/// Why a file that was named cannot be read.
pub fn not_read(name: &Words, error: &io::Error) -> Failure {
    let message = input::unreadable(name, error);
    match error.kind() {
        io::ErrorKind::NotFound => Failure::new(Code::NotFound, message).hint(
            "check the name of the file",
            "ファイルの名前を確かめてください",
        ),
        _ => Failure::new(Code::Unexpected, message),
    }
}
