//! Files in the folder of a profile: the adapter of the port `FileStore`.
//!
//! Owns the layout of the folders, their modes, and the order of writes that survives a power cut. Must
//! never keep a file open between two calls, never need memory that grows with a file, and never decide
//! which files stay.

mod access;
mod blocking;
mod disk;
mod folder;
mod layout;
mod metadata;
mod opened;
mod parts;
mod previews;
mod staging;
mod user_file;
mod whole;

pub use access::find_denied;
pub use disk::free_bytes;
pub use folder::Folder;
pub use layout::FOLDERS;
pub use opened::mark_as_download;
pub use user_file::is_open_database;
