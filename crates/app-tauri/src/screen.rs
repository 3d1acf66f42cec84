//! The window comes to the front, and goes: for good, or into the tray.
//!
//! Must never leave the program running where nobody can see it.

use tauri::{AppHandle, Manager as _};

use crate::{
    WINDOW, alerts,
    app::{App, PageRequest},
    focus::Focus,
    frame,
    notifier::Notifier,
    tray::{Action, Picture},
};

/// Brings the window to the front.
pub fn show(handle: &AppHandle) {
    let Some(window) = handle.get_webview_window(WINDOW) else {
        return;
    };
    if handle.state::<App>().activation.present(&window) {
        return;
    }
    let shown = window
        .unminimize()
        .and_then(|()| window.show())
        .and_then(|()| window.set_focus());
    if let Err(error) = shown {
        tracing::debug!(%error, "the window was not brought to the front");
    }
}

/// Brings the window to the front, and has the page show something.
fn show_with(handle: &AppHandle, request: PageRequest) {
    show(handle);
    handle.state::<App>().request(request);
}

/// Whether the user looks at the window. In doubt they do not.
pub fn has_focus(handle: &AppHandle) -> bool {
    let window = handle.get_webview_window(WINDOW);
    window.is_some_and(|window| {
        let is_inside = cfg!(windows) && handle.state::<Focus>().is_inside();
        window.is_visible().unwrap_or(false) && (is_inside || window.is_focused().unwrap_or(false))
    })
}

/// The user asks to close the window. The first time that this matters, the page asks what they want.
pub async fn request_close(handle: AppHandle) {
    if handle.state::<App>().ask_before_closing().await {
        // A taskbar can close a minimised window.
        show(&handle)
    } else {
        close(&handle).await
    }
}

/// Closes the window. The program runs on in the tray if its user wants that and sees it there.
pub async fn close(handle: &AppHandle) {
    let Some(window) = handle.get_webview_window(WINDOW) else {
        return;
    };
    let app = handle.state::<App>();
    let gone = if app.window_settings().await.keep_running && app.tray.is_seen().await {
        window.hide()
    } else {
        window.destroy()
    };
    if let Err(error) = gone {
        tracing::warn!(%error, "the window does not close");
    }
}

/// Minimises the window.
pub fn minimize(handle: &AppHandle) {
    if let Some(window) = handle.get_webview_window(WINDOW)
        && let Err(error) = window.minimize()
    {
        tracing::warn!(%error, "failed to minimise the window");
    }
}

/// The program began with a hidden window. Shows it if it has something to ask, or if nobody would see
/// the program otherwise.
pub async fn stay_away(handle: &AppHandle) {
    let app = handle.state::<App>();
    let may_stay = app.is_ready().await && app.window_settings().await.keep_running;
    if !(may_stay && app.tray.comes().await) {
        show(handle);
    }
}

/// Keeps the icon in the tray.
pub async fn keep_icon(handle: AppHandle) {
    let picture = match handle.default_window_icon() {
        Some(icon) => Picture::new(icon.width(), icon.height(), icon.rgba()),
        None => Picture::new(0, 0, &[]),
    };
    let app = handle.state::<App>();
    let language = app.window_settings().await.language;
    let act = |action| match action {
        Action::Open => show(&handle),
        Action::Inbox => show_with(&handle, PageRequest::Inbox),
        Action::Quit => {
            let handle = handle.clone();
            tauri::async_runtime::spawn(async move { end(&handle).await });
        }
    };
    app.tray.run(&handle, picture, language, act).await;
}

/// Shows the node's alerts on the desktop, and opens what the user clicks there.
pub async fn keep_alerts(handle: AppHandle) {
    let icon = handle.default_window_icon();
    let notifier = Notifier::connect(icon.map(|icon| icon.clone().to_owned())).await;
    let app = handle.state::<App>();
    tokio::join!(
        alerts::follow(&handle, &notifier),
        notifier.listen(&app.activation, |request| show_with(&handle, request)),
    );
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
