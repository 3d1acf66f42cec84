//! The binary encoding of frames, statements and tickets: a version, then a postcard body.
//!
//! Must never panic on any input.

use serde::{Deserialize, Serialize};
use thiserror::Error;

/// Why bytes are no frame that we understand.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum FrameError {
    /// Not one of our frames; stock peers send such, and it is not held against them.
    #[error("not a kukuri frame")]
    Foreign,
    /// One of our frames, of a version that this program does not know.
    #[error("frame version {0} is not supported")]
    Version(u8),
    /// Larger than the limit for its kind.
    #[error("the frame has {0} bytes, more than allowed")]
    TooLarge(usize),
    /// The body does not decode, has bytes left over, or breaks a count limit.
    #[error("the frame is malformed")]
    Malformed,
}

/// Writes the version and the postcard body.
pub(crate) fn encode_body<T: Serialize>(prefix: &[u8], body: &T) -> Vec<u8> {
    let mut bytes = prefix.to_vec();
    postcard::to_extend(body, &mut bytes)
        .expect("our frames hold only types that postcard encodes, and a Vec grows");
    bytes
}

/// Reads the body of a frame that begins with its version. Only the `known` version can be read.
pub(crate) fn decode_versioned<'a, T: Deserialize<'a>>(
    known: u8,
    bytes: &'a [u8],
) -> Result<T, FrameError> {
    match bytes {
        [] => Err(FrameError::Malformed),
        [version, body @ ..] if *version == known => decode_body(body),
        [version, ..] => Err(FrameError::Version(*version)),
    }
}

/// Reads a postcard body that must fill `bytes` to the end.
pub(crate) fn decode_body<'a, T: Deserialize<'a>>(bytes: &'a [u8]) -> Result<T, FrameError> {
    postcard::from_bytes_exact(bytes).map_err(|_| FrameError::Malformed)
}
