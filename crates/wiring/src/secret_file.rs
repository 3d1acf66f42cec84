//! Files that hold a ticket, an owner key, a passphrase or a shared secret.
//!
//! Must never replace a file.

use std::{
    fs::File,
    io::{self, Read},
    path::Path,
};

use kukuri_application::catalogue::{
    Words,
    failure::not_text_in,
    findings::Finding,
    problems::{UserFileProblem, UserFileRemedy},
};
use kukuri_domain::{
    encoding::{lossy_text_of, text_of},
    roster::{
        OWNER_KEY_PREFIX, OwnerKeyError, PAIRING_PREFIX, SECRET_TEXT_BYTES_MAX, SecretKind,
        TICKET_PREFIX,
    },
    words,
};
use kukuri_infra_keyring::mode_if_others_can_write;
use kukuri_node::{Failure, exposure::is_readable_by_others};
use zeroize::Zeroizing;

use crate::user_file;

/// Checks that [`write_new`] can write there, before the ticket is made.
///
/// # Errors
/// When the file exists, or its folder cannot be written.
pub fn check_new(path: &Path) -> Result<(), Failure> {
    if user_file::is_occupied(path) {
        Err(exists(path))
    } else {
        user_file::check_writable(path)
    }
}

/// Writes a ticket or an owner key into a pipe, or into a new file that only its user can read. When
/// it returns `Ok`, the file survives a power cut.
///
/// # Errors
/// When the file exists or cannot be written; then no new file stays.
pub fn write_new(path: &Path, text: &str) -> Result<(), Failure> {
    let line = Zeroizing::new([text, "\n"].concat());
    user_file::write(path, &line, false).map_err(|error| match error.kind() {
        io::ErrorKind::AlreadyExists => exists(path),
        _ => user_file::not_written(path, &error),
    })
}

fn exists(path: &Path) -> Failure {
    let file = path.display().to_string();
    UserFileProblem::FileExists { file }.into()
}

/// Refuses a secret that was given in place of a file name, without repeating it.
///
/// # Errors
/// [`Code::Usage`](kukuri_node::Code::Usage).
pub fn refuse_as_name(path: &Path) -> Result<(), Failure> {
    let name = path.to_string_lossy().to_lowercase();
    let prefixes = [
        (TICKET_PREFIX, SecretKind::Ticket),
        (PAIRING_PREFIX, SecretKind::Pairing),
        (OWNER_KEY_PREFIX, SecretKind::OwnerKey),
    ];
    // The first line of a wrapped secret may be short; `kukuri1.txt` is a file name.
    let by_prefix = prefixes.into_iter().find_map(|(prefix, kind)| {
        (name.starts_with(prefix) && !name.contains(['.', '/'])).then_some(kind)
    });
    let Some(kind) = SecretKind::in_text(&name)
        .or(by_prefix)
        .filter(|_| !path.exists())
    else {
        return Ok(());
    };
    let problem = match kind {
        SecretKind::Ticket | SecretKind::Pairing => UserFileProblem::TicketAsFileName,
        SecretKind::OwnerKey => UserFileProblem::OwnerKeyAsFileName,
    };
    let secret = kind.into();
    Err(Failure::from(problem).remedy(UserFileRemedy::NameFileWith { secret }))
}

/// Reads a text in which a ticket or an owner key is searched for. Such a secret is ASCII and has a checksum, so the
/// encoding of the words around it does not matter.
///
/// # Errors
/// The system's error.
pub fn read_text(from: impl Read) -> io::Result<Zeroizing<String>> {
    Ok(Zeroizing::new(lossy_text_of(&read_bytes(from)?)))
}

/// Stops one byte after [`SECRET_TEXT_BYTES_MAX`], so that a parser refuses a longer text.
fn read_bytes(from: impl Read) -> io::Result<Zeroizing<Vec<u8>>> {
    let limit = SECRET_TEXT_BYTES_MAX + 1;
    // Allocate once: a growing buffer would leave copies of the secret behind.
    let mut bytes = Zeroizing::new(Vec::with_capacity(limit));
    from.take(limit as u64).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Reads the file of a shared secret, or standard input for `-`, by the rules of a passphrase file: `warn` is called if
/// other users can read it. The text is whole, with its white space.
///
/// # Errors
/// When the file cannot be read or is no text, or other users can write to it.
pub fn read_secret(path: &Path, warn: impl FnOnce(Words)) -> Result<Zeroizing<String>, Failure> {
    // A shared secret has no checksum, so any replaced character would give another topic.
    let decode = |bytes: &[u8], name: Words| {
        let text = text_of(bytes).map(Zeroizing::new);
        text.map_err(|why| not_text_in(&name, why))
    };
    let not_read = |error: io::Error| user_file::not_read(path, &error);
    if path == Path::new("-") {
        let bytes = read_bytes(io::stdin().lock()).map_err(not_read)?;
        return decode(&bytes, words!("standard input", "標準入力"));
    }
    // Closing a second handle of the database would release this process's locks on it.
    if user_file::is_open_database(path) {
        return Err(not_read(io::ErrorKind::InvalidData.into()));
    }
    let file = File::open(path).map_err(not_read)?;
    if let Some(mode) = mode_if_others_can_write(&file).map_err(not_read)? {
        let file = path.display().to_string();
        let mode = format!("{mode:04o}");
        return Err(UserFileProblem::SecretFileWritable { file, mode }.into());
    }
    let name = path.display();
    let bytes = read_bytes(file).map_err(not_read)?;
    let text = decode(&bytes, words!("{name}", "「{name}」"))?;
    if let Some(finding) = find_exposure(path) {
        warn(finding.words());
    }
    Ok(text)
}

/// The warning for a file with a passphrase or a shared secret, if other users can read it.
pub fn find_exposure(path: &Path) -> Option<Finding> {
    let file = path.display().to_string();
    is_readable_by_others(path).then_some(Finding::SecretFileReadable { file })
}

/// Reads a text that may hold an owner key from a file, or from standard input for `-`.
///
/// # Errors
/// When the file cannot be read.
pub fn read_key_text(path: &Path) -> Result<Zeroizing<String>, Failure> {
    refuse_as_name(path)?;
    if user_file::is_open_database(path) {
        return Err(OwnerKeyError::Invalid.into());
    }
    let text = if path == Path::new("-") {
        read_text(io::stdin().lock())
    } else {
        File::open(path).and_then(read_text)
    };
    text.map_err(|error| user_file::not_read(path, &error))
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    #[test]
    fn a_secret_that_others_can_read_is_warned_of_and_one_that_they_can_write_is_refused() {
        use std::{fs, os::unix::fs::PermissionsExt as _};
        let file = tempfile::NamedTempFile::new_in("/tmp").expect("a temporary file");
        fs::write(&file, "secret\n").expect("written");
        for (mode, expected) in [(0o600, Some(false)), (0o444, Some(true)), (0o666, None)] {
            fs::set_permissions(&file, fs::Permissions::from_mode(mode)).expect("it is ours");
            let mut is_warned = false;
            let read = read_secret(file.path(), |_| is_warned = true);
            let outcome = read.ok().map(|text| {
                assert_eq!(*text, "secret\n");
                is_warned
            });
            assert_eq!(outcome, expected, "{mode:o}");
        }
    }
}
