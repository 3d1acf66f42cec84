//! Notifications on Windows: toasts.
//!
//! The library can neither replace nor withdraw a toast, so each stays in the notification centre until its user
//! clears it.

use kukuri_application::notices::Subject;
use tauri::image::Image;
use tauri_winrt_notification::Toast;
use tokio::{
    sync::{Mutex, mpsc},
    task::spawn_blocking,
};
use windows_registry::CURRENT_USER;

use super::Notification;
use crate::{activation::Activation, app::PageRequest};

/// The AppUserModelID under which Windows lists the toasts. The uninstaller removes its key.
const APP_ID: &str = "dev.kukuri.desktop";

/// Clicks that may wait for the window.
const CLICKS_CAPACITY: usize = 8;

/// Shows notifications, and hears of clicks on them.
pub struct Notifier {
    clicked: mpsc::Sender<PageRequest>,
    clicks: Mutex<mpsc::Receiver<PageRequest>>,
}

impl Notifier {
    /// Registers the program, without which Windows drops its toasts.
    pub async fn connect(_icon: Option<Image<'static>>) -> Self {
        let key = CURRENT_USER.create(format!(r"Software\Classes\AppUserModelId\{APP_ID}"));
        if let Err(error) = key.and_then(|key| key.set_string("DisplayName", "kukuri")) {
            tracing::warn!(%error, "failed to register for notifications");
        }
        let (clicked, clicks) = mpsc::channel(CLICKS_CAPACITY);
        let clicks = Mutex::new(clicks);
        Self { clicked, clicks }
    }

    /// Shows a notification.
    pub async fn show(&self, _subject: Subject, notification: Notification) {
        let clicked = self.clicked.clone();
        let show = move || {
            let toast = Toast::new(APP_ID)
                .title(&notification.summary)
                .text1(&notification.body)
                .add_button(notification.action, "open");
            let toast = toast.on_activated(move |_| {
                // A full queue brings the window to the front anyway.
                let _ = clicked.try_send(notification.on_click.clone());
                Ok(())
            });
            if let Err(error) = toast.show() {
                tracing::debug!(%error, "the desktop takes no notifications");
            }
        };
        // A panic was reported already, and costs one notification.
        let _ = spawn_blocking(show).await;
    }

    /// Does nothing.
    pub async fn withdraw_all(&self) {}

    /// Calls `open` for each click.
    pub async fn listen(&self, _activation: &Activation, open: impl Fn(PageRequest)) {
        let mut clicks = self.clicks.lock().await;
        while let Some(request) = clicks.recv().await {
            open(request);
        }
    }
}
