//! The care of a profile: copies of its data, checks and repairs.
//!
//! `backup` makes and restores encrypted copies, and `backup_lacks` finds what has happened since one was made. `export`
//! writes readable pages through the port `export_disk`. `operations` runs such long work in the background. `doctor`
//! finds what is wrong, `rescue` saves what it can of a damaged database, and `clock_changes` repairs what a wrong clock
//! has left behind.

pub mod backup;
mod backup_lacks;
pub(crate) mod clock_changes;
pub mod doctor;
pub(crate) mod export;
pub mod export_disk;
pub mod operations;
pub mod rescue;
