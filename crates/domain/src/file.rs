//! Files: how events name them, and how their pieces are checked.
//!
//! A file is named by its hash and its size together. An author who gives a wrong size would otherwise
//! make honest providers look like liars. Must never know an event, or where bytes are kept.

mod attachment;
mod id;
mod matroska;
mod media;
pub mod mp4;
mod name;
mod ogg;
mod outline;
mod piece_set;
mod timestamp;

pub use attachment::Attachment;
pub use id::{FileHash, FileId, FileIdError, Sha256Hash};
pub use media::{MediaKind, MediaType};
pub use name::{safe_name, with_ending};
pub use outline::{Digest, FileHasher, Outline, PieceValue};
pub use piece_set::PieceSet;
pub use timestamp::replace_timestamps;
