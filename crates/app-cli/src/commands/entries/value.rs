//! Where the value of a write comes from: an argument, a file, or standard input.
//!
//! Must never change a byte of it, and never read without a bound.

use std::{
    fs::File,
    io::{self, IsTerminal as _, Read},
};

use kukuri_application::catalogue::problems::PostRemedy;
use kukuri_domain::{EntryValue, limits::ENTRY_VALUE_BYTES_MAX};
use kukuri_node::{Code, Failure, client::EntryWrite};
use kukuri_terminal::{console, input, language::say};

use super::key_of;
use crate::args::PutArgs;

/// The write that a command line asks for. `is_json` says for whom standard error is.
///
/// # Errors
/// [`Failure`] if key or value are not possible, or the file cannot be read.
pub fn write_of(put: &PutArgs, is_json: bool) -> Result<EntryWrite, Failure> {
    let key = key_of(&put.key)?;
    let bytes = match (&put.file, put.value.as_deref()) {
        (Some(path), _) if path.as_os_str() != "-" => {
            let name = path.display().to_string();
            let file = File::open(path).map_err(|error| not_read(&name, &error))?;
            read(file, &name)?
        }
        (None, Some(value)) if value != "-" => value.as_bytes().to_vec(),
        asked => {
            if io::stdin().is_terminal() {
                console::aside(&say!("type the value, then press Ctrl-D:"));
            }
            let bytes = read(io::stdin().lock(), input::STANDARD_INPUT)?;
            if asked == (&None, None) {
                // A variable that is empty, or a job without input, does not ask for an empty value.
                if bytes.is_empty() {
                    return Err(no_value("a value is missing"));
                }
                input::tell_of_unasked(bytes.len(), is_json);
            }
            bytes
        }
    };
    let value = EntryValue::new(bytes).map_err(Failure::from)?;
    let mut write = EntryWrite::new(key, Some(value));
    write.only_if.clone_from(&put.if_revision);
    write.ttl_ms = put.ttl;
    Ok(write)
}

/// There is a key and nothing for it.
pub fn no_value(message: &str) -> Failure {
    Failure::new(Code::Usage, message)
        .hint("write the value after the key ('' is an empty one), or name a file: --file FILE")
}

fn read(from: impl Read, name: &str) -> Result<Vec<u8>, Failure> {
    let mut bytes = Vec::new();
    let most = ENTRY_VALUE_BYTES_MAX as u64;
    from.take(most + 1)
        .read_to_end(&mut bytes)
        .map_err(|error| not_read(name, &error))?;
    if bytes.len() as u64 > most {
        let message = format!("a value has at most {most} bytes (64 KiB), {name} has more");
        let error = Failure::new(Code::TooLong, message);
        return Err(error.remedy(PostRemedy::StoreValueElsewhere));
    }
    Ok(bytes)
}

/// Why a file that was named cannot be read.
pub fn not_read(name: &str, error: &io::Error) -> Failure {
    let message = format!("failed to read {name}: {error}");
    match error.kind() {
        io::ErrorKind::NotFound => {
            Failure::new(Code::NotFound, message).hint("check the name of the file")
        }
        _ => Failure::new(Code::Unexpected, message),
    }
}
