//! The rules of kukuri as pure types and functions.
//!
//! Owns topics and their key schedule, events and the rules by which a topic takes them, entries and
//! their merge, files, the members of private topics, peers, the bytes of every frame, the encodings of text
//! from outside, and every limit. Must never do I/O, read a clock, draw a random number, or know a
//! runtime. Time and randomness are arguments, so a test can state each rule as a table, and a
//! simulator can replay it.

pub mod calls;
pub mod circle;
pub mod clock;
mod codec;
pub mod directory;
pub mod encoding;
pub mod entry;
pub mod event;
pub mod file;
mod id;
pub mod ip;
pub mod language;
pub mod limits;
pub mod mailbox;
mod mailbox_address;
pub mod peer;
pub mod presence;
mod relay_url;
pub mod roster;
pub mod search;
mod secret_text;
pub mod shared_text;
mod text_form;
pub mod time;
pub mod timer;
pub mod topic;
pub mod wire;

pub use clock::ClockView;
pub use entry::{EntryKey, EntryValue, Hlc};
pub use event::{AuthorId, DeviceId, EventId, EventOrder, EventRef, SignedEvent, VerifiedEvent};
pub use file::{Attachment, FileId};
pub use peer::{PeerAddress, PeerId};
pub use text_form::is_deceptive;
pub use time::{Now, UnixMs};
pub use topic::{Epoch, SwarmId, TopicId, TopicKeys, TopicName, TopicRef};

#[cfg(test)]
#[path = "../tests/domain/patterns.rs"]
mod patterns;
