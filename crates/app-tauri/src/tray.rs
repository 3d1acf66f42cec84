//! The icon in the tray of the desktop: how much is unread, and a small menu.

#[cfg(target_os = "linux")]
mod dbus;
#[cfg(not(target_os = "linux"))]
mod native;
mod picture;

use kukuri_application::catalogue::Language;

#[cfg(target_os = "linux")]
pub use dbus::Tray;
#[cfg(not(target_os = "linux"))]
pub use native::Tray;
pub use picture::Picture;

/// What somebody asks for at the icon. More than these do not wait.
const WISHES_CAPACITY: usize = 8;

/// What somebody asks for at the icon.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Action {
    /// The window.
    Open,
    /// The window with the inbox.
    Inbox,
    /// The end of the program.
    Quit,
}

/// What the icon says.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Said {
    /// How much is unread.
    count: u32,
    language: Language,
}

impl Said {
    /// The line of an action in the menu.
    fn label(self, action: Action) -> String {
        match (self.language, action, self.count) {
            (Language::English, Action::Open, 0) => "Open kukuri".to_owned(),
            (Language::English, Action::Open, count) => format!("Open kukuri ({count} unread)"),
            (Language::English, Action::Inbox, _) => "Inbox".to_owned(),
            (Language::English, Action::Quit, _) => "Quit".to_owned(),
            (Language::Japanese, Action::Open, 0) => "kukuri を開く".to_owned(),
            (Language::Japanese, Action::Open, count) => {
                format!("kukuri を開く（未読 {count} 件）")
            }
            (Language::Japanese, Action::Inbox, _) => "受信箱".to_owned(),
            (Language::Japanese, Action::Quit, _) => "終了".to_owned(),
        }
    }

    /// What stands beside the pointer. Empty if everything is read.
    fn unread(self) -> String {
        match (self.count, self.language) {
            (0, _) => String::new(),
            (count, Language::English) => format!("{count} unread"),
            (count, Language::Japanese) => format!("未読 {count} 件"),
        }
    }
}
