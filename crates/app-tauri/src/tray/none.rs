//! Where kukuri has no icon in the tray.

use kukuri_application::catalogue::Language;

use crate::activation::Activation;

/// What somebody asks for at the icon.
#[derive(Debug, Clone, Copy)]
#[expect(dead_code, reason = "nobody asks here")]
pub enum Action {
    /// The window.
    Open,
    /// The window with the inbox.
    Inbox,
    /// The end of the program.
    Quit,
}

/// The picture of the icon.
pub struct Picture;

impl Picture {
    /// None is shown.
    pub fn new(_width: u32, _height: u32, _points: &[u8]) -> Self {
        Self
    }
}

/// The icon that is not there.
#[derive(Default)]
pub struct Tray;

impl Tray {
    /// Does nothing.
    pub async fn run(
        &self,
        _picture: Picture,
        _language: Language,
        _activation: Activation,
        _act: impl Fn(Action),
    ) {
    }

    /// Nobody sees it.
    pub async fn is_seen(&self) -> bool {
        false
    }

    /// It never comes.
    pub async fn comes(&self) -> bool {
        false
    }

    /// Tells nobody.
    pub async fn count(&self, _count: u64) {}

    /// Says nothing.
    pub async fn speak(&self, _language: Language) {}
}
