//! The desktop's notifications.

#[cfg_attr(target_os = "linux", path = "notifier/dbus.rs")]
#[cfg_attr(windows, path = "notifier/toast.rs")]
#[cfg_attr(not(any(target_os = "linux", windows)), path = "notifier/none.rs")]
mod system;

pub use system::Notifier;

use crate::app::PageRequest;

/// A notification in plain text.
#[derive(Debug)]
#[cfg_attr(
    not(any(target_os = "linux", windows)),
    expect(dead_code, reason = "nobody shows it here")
)]
pub struct Notification {
    /// The first line.
    pub summary: String,
    /// The text below it.
    pub body: String,
    /// The label of a click, for desktops that draw a button.
    pub action: &'static str,
    /// What a click opens.
    pub on_click: PageRequest,
}
