//! Drives the desktop app in a real window, with a screen, a tray and notifications of its own.
//!
//! A package apart from `kukuri-harness`, because WebDriver's libraries change the features of
//! others: builds that leave it out reuse the dependencies of `kukuri`.

pub mod burst;
pub mod notices;
pub mod tray;
pub mod window;
#[cfg(target_os = "linux")]
pub mod x11;
