//! The terminal front end: what a person at a terminal sees and types.
//!
//! Owns the choice of language, the rendering of views as lines, the chat with its screen, the
//! editor with its completion, and the handling of Ctrl-C. It reaches a node only through
//! [`kukuri_node::Client`]. Must never know an adapter, a command line or how a profile is opened;
//! those belong to `kukuri-command-line`.

pub mod asking;
pub mod chat;
pub mod coming_back;
pub mod console;
pub mod delivery;
pub mod editor;
pub mod failure;
pub mod files;
pub mod first_messages;
pub mod founding;
pub mod heard;
pub mod input;
pub mod key_requests;
pub mod keyboard;
pub mod language;
pub mod profile_flags;
pub mod qr;
pub mod quoting;
pub mod references;
mod remedies;
pub mod render;
pub mod screen;
pub mod stopping;
pub mod subject;
pub mod text;
pub mod top;
