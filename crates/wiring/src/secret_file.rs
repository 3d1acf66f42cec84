//! Files that hold a ticket or an owner key.
//!
//! Must never replace a file, and never delete an owner key before it was read back from its file.

use std::{
    fs::File,
    io::{Read as _, Write as _},
    path::Path,
};

use kukuri_domain::{TopicRef, encoding::text_of, roster::OwnerKeyError};
use kukuri_node::{
    Client, Code, Failure, Home,
    home::{private_options, sync_folder},
};
use zeroize::Zeroizing;

/// More than any owner key has.
const KEY_BYTES_MAX: u64 = 16 * 1024;

/// Writes a ticket or an owner key into a new file that only its user can read. When it returns `Ok`,
/// the file survives a power cut.
///
/// # Errors
/// When the file is there already, or cannot be written.
pub fn write_new(path: &Path, text: &str) -> Result<(), Failure> {
    let file = private_options().write(true).create_new(true).open(path);
    let written = file.and_then(|mut file| {
        file.write_all(format!("{text}\n").as_bytes())?;
        file.sync_all()?;
        sync_folder(path)
    });
    written.map_err(|error| {
        let message = format!("failed to write {}: {error}", path.display());
        Failure::new(Code::Unexpected, message)
    })
}

/// The text of a file with an owner key. The node checks the key when it takes it.
///
/// # Errors
/// When the file cannot be read, or holds no text.
pub fn read_owner_key(path: &Path) -> Result<Zeroizing<String>, Failure> {
    let mut bytes = Zeroizing::new(Vec::new());
    let read = File::open(path).and_then(|file| file.take(KEY_BYTES_MAX).read_to_end(&mut bytes));
    read.map_err(|error| {
        let message = format!("failed to read {}: {error}", path.display());
        Failure::new(Code::NotFound, message)
    })?;
    let text = text_of(&bytes).map_err(|_| OwnerKeyError::Invalid)?;
    Ok(Zeroizing::new(text.trim().to_owned()))
}

/// Writes the owner key of a topic into a new file, and reads it back.
///
/// # Errors
/// When this device does not have the key, or the file does not keep it.
pub async fn copy_owner_key(client: &Client, topic: &TopicRef, file: &Path) -> Result<(), Failure> {
    let key = client.owner_key(topic).await?;
    write_new(file, &key)?;
    if read_owner_key(file)?.as_str() != key.as_str() {
        let message = format!("{} does not keep the key", file.display());
        return Err(Failure::new(Code::Unexpected, message).hint("name a file on a disk"));
    }
    Ok(())
}

/// Copies the owner key into a new file, and then deletes it on this device.
///
/// # Errors
/// Those of [`copy_owner_key`]; then the key stays here.
pub async fn move_owner_key(
    client: &Client,
    home: &Home,
    topic: &TopicRef,
    file: &Path,
) -> Result<(), Failure> {
    let id = client.topic(topic).await?.id;
    copy_owner_key(client, topic, file).await?;
    client.forget_owner_key(topic).await?;
    if let Err(error) = home.note_moved_owner_key(id, client.now()) {
        tracing::warn!(%error, "failed to note when the owner key moved");
    }
    Ok(())
}
