//! Where kukuri shows no notifications.

use tauri::image::Image;

use kukuri_application::notices::Subject;

use super::Notification;
use crate::{activation::Activation, app::PageRequest};

/// Shows nothing.
pub struct Notifier;

impl Notifier {
    /// Connects to nothing.
    pub async fn connect(_icon: Option<Image<'static>>) -> Self {
        Self
    }

    /// Does nothing.
    pub async fn show(&self, _subject: Subject, _notification: Notification) {}

    /// Does nothing.
    pub async fn withdraw_all(&self) {}

    /// Hears of no click.
    pub async fn listen(&self, _activation: &Activation, _open: impl Fn(PageRequest)) {}
}
