//! The window comes to the front, and goes: for good, or into the tray.
//!
//! Must never leave the program running where nobody can see it.

use tauri::{AppHandle, Manager as _};

use crate::{
    WINDOW,
    app::App,
    frame,
    tray::{Action, Picture},
};

/// Brings the window to the front.
pub fn show(handle: &AppHandle) {
    let Some(window) = handle.get_webview_window(WINDOW) else {
        return;
    };
    let shown = window
        .unminimize()
        .and_then(|()| window.show())
        .and_then(|()| window.set_focus());
    if let Err(error) = shown {
        tracing::debug!(%error, "the window was not brought to the front");
    }
}

/// Somebody closes the window. The program runs on in the tray if its user wants that and sees it there.
pub async fn leave(handle: AppHandle) {
    let Some(window) = handle.get_webview_window(WINDOW) else {
        return;
    };
    let app = handle.state::<App>();
    let gone = match app.keeps_running().await && app.tray.is_seen().await {
        true => window.hide(),
        false => window.destroy(),
    };
    if let Err(error) = gone {
        tracing::warn!(%error, "the window does not close");
    }
}

/// The program began without its window, which comes if it has something to ask, or if nobody would see
/// the program otherwise.
pub async fn stay_away(handle: AppHandle) {
    let app = handle.state::<App>();
    let is_open = app.client().await.is_ok();
    if !(is_open && app.keeps_running().await && app.tray.comes().await) {
        show(&handle);
    }
}

/// Keeps the icon in the tray.
pub async fn keep_icon(handle: AppHandle) {
    let picture = match handle.default_window_icon() {
        Some(icon) => Picture::new(icon.width(), icon.height(), icon.rgba()),
        None => Picture::new(0, 0, &[]),
    };
    let app = handle.state::<App>();
    let language = app.language().await;
    let act = |action| match action {
        Action::Open => show(&handle),
        Action::Inbox => {
            show(&handle);
            app.open_inbox();
        }
        Action::Quit => {
            let handle = handle.clone();
            tauri::async_runtime::spawn(async move { end(&handle).await });
        }
    };
    app.tray.run(picture, language, act).await;
}

/// Ends the node, and then the program.
pub async fn end(handle: &AppHandle) {
    keep_size(handle);
    handle.state::<App>().close().await;
    handle.exit(0);
}

/// The next start opens a window as large as this one.
pub fn keep_size(handle: &AppHandle) {
    if let Some(window) = handle.get_webview_window(WINDOW) {
        frame::Size::keep(&window, &handle.state::<App>().home);
    }
}
