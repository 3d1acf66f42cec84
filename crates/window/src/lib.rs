//! The part of the desktop app that needs no web view: its settings, and what its commands exchange with the page.
//!
//! Its tests generate the page's TypeScript bindings. Must never know Tauri or GTK, so that they run on every machine.

#[cfg(test)]
mod bindings;
pub mod forms;
pub mod secret;
pub mod settings;
