//! Files that hold a ticket or an owner key.
//!
//! Must never replace a file, and never delete an owner key before it was read back from its file.

use std::{
    fs::File,
    io::{self, Read},
    path::Path,
};

use kukuri_application::catalogue::problems::{UserFileProblem, UserFileRemedy};
use kukuri_domain::{
    TopicRef,
    encoding::{foreign_encoding, text_of},
    roster::{
        OWNER_KEY_PREFIX, OwnerKey, OwnerKeyError, PAIRING_PREFIX, SECRET_TEXT_BYTES_MAX,
        SecretKind, TICKET_PREFIX,
    },
};
use kukuri_node::{Client, Failure, Home};
use zeroize::Zeroizing;

use crate::user_file;

/// Checks that [`write_new`] can write there, before the ticket is made.
///
/// # Errors
/// When the file exists, or its folder cannot be written.
pub fn check_new(path: &Path) -> Result<(), Failure> {
    match user_file::is_occupied(path) {
        true => Err(exists(path)),
        false => user_file::check_writable(path),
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

/// Reads a text that may hold a ticket or an owner key. Stops one byte after
/// [`SECRET_TEXT_BYTES_MAX`], so that a parser refuses a longer text.
///
/// # Errors
/// The system's error.
pub fn read_text(from: impl Read) -> io::Result<Zeroizing<String>> {
    let limit = SECRET_TEXT_BYTES_MAX + 1;
    // Allocate once: a growing buffer would leave copies of the secret behind.
    let mut bytes = Zeroizing::new(Vec::with_capacity(limit));
    from.take(limit as u64).read_to_end(&mut bytes)?;
    if let Ok(text) = text_of(&bytes) {
        return Ok(Zeroizing::new(text.to_owned()));
    }
    // A secret is ASCII and has a checksum, so the encoding of the words around it does not matter.
    // UTF-16 and UTF-32 only add zeros to ASCII.
    let has_zeros = foreign_encoding(&bytes).is_some() && bytes.len() < limit;
    let kept = bytes.iter().filter(|byte| !has_zeros || **byte != 0);
    let mut text = Zeroizing::new(String::with_capacity(bytes.len()));
    text.extend(kept.map(|byte| {
        if byte.is_ascii() {
            char::from(*byte)
        } else {
            '?'
        }
    }));
    Ok(text)
}

/// Reads an owner key from a file, or from standard input for `-`, and returns it without the text
/// around it.
///
/// # Errors
/// When the file cannot be read, or holds no owner key.
pub fn read_owner_key(path: &Path) -> Result<Zeroizing<String>, Failure> {
    refuse_as_name(path)?;
    if user_file::is_open_database(path) {
        return Err(OwnerKeyError::Invalid.into());
    }
    let text = match path == Path::new("-") {
        true => read_text(io::stdin().lock()),
        false => File::open(path).and_then(read_text),
    };
    let text = text.map_err(|error| user_file::not_read(path, &error))?;
    Ok(OwnerKey::parse(&text)?.encode())
}

/// Writes the owner key of a topic into a new file and reads it back, or into a pipe. `-` is standard
/// output.
///
/// # Errors
/// When this device does not have the key, or the file does not keep it.
pub async fn copy_owner_key(client: &Client, topic: &TopicRef, file: &Path) -> Result<(), Failure> {
    write_owner_key(
        &client.owner_key(topic).await?,
        user_file::dash_as_output(file),
    )
}

fn write_owner_key(key: &str, file: &Path) -> Result<(), Failure> {
    write_new(file, key)?;
    if user_file::is_stream(file) {
        return Ok(());
    }
    let kept = File::open(file).and_then(read_text);
    if !kept.is_ok_and(|kept| kept.trim_end() == key) {
        let file = file.display().to_string();
        return Err(UserFileProblem::OwnerKeyNotKept { file }.into());
    }
    Ok(())
}

/// Copies the owner key into a new file, and then deletes it on this device.
///
/// # Errors
/// Those of [`copy_owner_key`], and [`Code::Usage`](kukuri_node::Code::Usage) for a pipe or a device; then the key stays here.
pub async fn move_owner_key(
    client: &Client,
    home: &Home,
    topic: &TopicRef,
    file: &Path,
) -> Result<(), Failure> {
    let key = client.owner_key(topic).await?;
    if user_file::is_stream(user_file::dash_as_output(file)) {
        return Err(UserFileProblem::OwnerKeyIntoStream.into());
    }
    // The topic may have been left, so its id comes from the key.
    let id = OwnerKey::parse(&key)?.group.local_id();
    write_owner_key(&key, file)?;
    client.forget_owner_key(topic).await?;
    if let Err(error) = home.note_moved_owner_key(id, client.now()) {
        tracing::warn!(%error, "failed to note when the owner key moved");
    }
    Ok(())
}
