//! Activation tokens: the desktop's permission for the window to come to the front.
//!
//! Wayland raises a window only with the token of the click that asked for it. A notification, the tray
//! and a second start of the program each hand one over before they ask for the window.

use std::{
    ffi::{CStr, CString},
    sync::Arc,
    time::Duration,
};

use gtk::prelude::*;
use parking_lot::Mutex;
use tauri::WebviewWindow;
use zbus::{Connection, connection, interface};

const PATH: &str = "/dev/kukuri/Activation";
const INTERFACE: &str = "dev.kukuri.Activation";

/// How long a running program may take to accept a token.
const TIMEOUT: Duration = Duration::from_secs(1);

/// The token for the next time that the window is shown. Clones share it.
#[derive(Debug, Clone, Default)]
pub struct Activation {
    token: Arc<Mutex<Option<String>>>,
}

impl Activation {
    /// Keeps a token in place of the last one.
    pub fn provide(&self, token: String) {
        *self.token.lock() = Some(token);
    }

    /// Shows and raises the window with the token. Returns false if there is none.
    pub fn present(&self, window: &WebviewWindow) -> bool {
        let mut token = self.token.lock();
        let Some(token) = token.take().and_then(|token| CString::new(token).ok()) else {
            return false;
        };
        let target = window.clone();
        let queued = window.run_on_main_thread(move || match target.gtk_window() {
            Ok(window) => present(&window, &token),
            Err(error) => tracing::debug!(%error, "the window is gone"),
        });
        queued.is_ok()
    }

    /// Accepts the tokens of later starts while the returned connection lives.
    ///
    /// # Errors
    /// When there is no bus.
    pub async fn serve(&self, instance: &str) -> zbus::Result<Connection> {
        connection::Builder::session()?
            .serve_at(PATH, self.clone())?
            .name(bus_name(instance))?
            .build()
            .await
    }
}

#[interface(name = "dev.kukuri.Activation")]
impl Activation {
    fn provide_token(&self, token: String) {
        self.provide(token);
    }
}

/// Hands a token to the running program of this profile. The plugin for a single instance forwards only
/// the arguments.
///
/// # Errors
/// When there is no bus, or no such program.
pub async fn forward(instance: &str, token: &str) -> zbus::Result<()> {
    let bus = connection::Builder::session()?.method_timeout(TIMEOUT);
    let bus = bus.build().await?;
    let name = bus_name(instance);
    let destination = Some(name.as_str());
    let called = bus.call_method(destination, PATH, Some(INTERFACE), "ProvideToken", &token);
    called.await.map(drop)
}

fn bus_name(instance: &str) -> String {
    format!("{instance}.Activation")
}

#[expect(unsafe_code, reason = "gtk-rs has no safe binding for this call")]
fn present(window: &gtk::ApplicationWindow, token: &CStr) {
    window.deiconify();
    window.show_all();
    let display = window.display();
    if display.backend().is_wayland() {
        // SAFETY: this is a Wayland display on GTK's thread, and GDK copies the string.
        unsafe {
            gdk_wayland_sys::gdk_wayland_display_set_startup_notification_id(
                display.as_ptr().cast(),
                token.as_ptr(),
            );
        }
    } else {
        window.set_startup_id(&token.to_string_lossy());
    }
    window.present();
}
