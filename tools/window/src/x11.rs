//! What a window manager does with windows: sees whether they are on the screen, focuses and closes them.
//!
//! The screen of the tests has no manager.

mod selection;

use std::os::{
    linux::net::SocketAddrExt as _,
    unix::net::{SocketAddr, UnixStream},
};

use anyhow::{Context as _, ensure};
use x11rb::{
    CURRENT_TIME,
    connection::Connection as _,
    protocol::xproto::{
        Atom, AtomEnum, ClientMessageEvent, ConnectionExt as _, EventMask, InputFocus, MapState,
        Window,
    },
    rust_connection::{DefaultStream, RustConnection},
};

pub use selection::{Drag, copy};

/// A connection to the screen.
struct Screen {
    x: RustConnection,
    root: Window,
}

impl Screen {
    fn open(display: &str) -> anyhow::Result<Self> {
        let path = format!("/tmp/.X11-unix/X{}", display.trim_start_matches(':'));
        // The abstract name is ours, while the file of this name may be that of another network namespace.
        let address = SocketAddr::from_abstract_name(&path)?;
        let socket = UnixStream::connect_addr(&address).context(path)?;
        let (stream, _) = DefaultStream::from_unix_stream(socket)?;
        let x = RustConnection::connect_to_stream(stream, 0)?;
        let root = x.setup().roots[0].root;
        Ok(Self { x, root })
    }

    fn atom(&self, name: &str) -> anyhow::Result<Atom> {
        Ok(self.x.intern_atom(false, name.as_bytes())?.reply()?.atom)
    }

    /// The first number of a window's property. A window that is gone has none.
    fn number(&self, window: Window, property: &str) -> anyhow::Result<Option<u32>> {
        let property = self.atom(property)?;
        let asked = self
            .x
            .get_property(false, window, property, AtomEnum::ANY, 0, 1)?;
        Ok(asked.reply().ok().and_then(|value| value.value32()?.next()))
    }

    /// Sends a client message to a window, and waits until the screen has read it.
    fn message(&self, window: Window, kind: &str, data: [u32; 5]) -> anyhow::Result<()> {
        let message = ClientMessageEvent::new(32, window, self.atom(kind)?, data);
        let sent = self
            .x
            .send_event(false, window, EventMask::NO_EVENT, message)?;
        Ok(sent.check()?)
    }

    /// A window of a process that is on the screen.
    fn window_of(&self, process: u32) -> anyhow::Result<Window> {
        let window = self.shown(process)?.pop();
        window.with_context(|| format!("process {process} shows no window"))
    }

    /// The windows of a process that are on the screen.
    fn shown(&self, process: u32) -> anyhow::Result<Vec<Window>> {
        let mut shown = Vec::new();
        for window in self.x.query_tree(self.root)?.reply()?.children {
            let state = self.x.get_window_attributes(window)?.reply();
            let is_shown = state.is_ok_and(|state| state.map_state == MapState::VIEWABLE);
            if is_shown && self.number(window, "_NET_WM_PID")? == Some(process) {
                shown.push(window);
            }
        }
        Ok(shown)
    }
}

/// Whether a process has a window on the screen.
///
/// # Errors
/// When the screen does not answer.
pub fn is_shown(display: &str, process: u32) -> anyhow::Result<bool> {
    Ok(!Screen::open(display)?.shown(process)?.is_empty())
}

/// Whether a window of a process offers a picture for the list of windows.
///
/// # Errors
/// When the screen does not answer.
pub fn has_icon(display: &str, process: u32) -> anyhow::Result<bool> {
    let screen = Screen::open(display)?;
    for window in screen.shown(process)? {
        if screen.number(window, "_NET_WM_ICON")?.is_some() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Gives the focus to a window of a process.
///
/// # Errors
/// When it has none on the screen.
pub fn focus(display: &str, process: u32) -> anyhow::Result<()> {
    let screen = Screen::open(display)?;
    let window = screen.window_of(process)?;
    let focused = screen
        .x
        .set_input_focus(InputFocus::POINTER_ROOT, window, CURRENT_TIME)?;
    Ok(focused.check()?)
}

/// Asks the windows of a process to close, as the button in their frame does.
///
/// # Errors
/// When it has none on the screen.
pub fn close(display: &str, process: u32) -> anyhow::Result<()> {
    let screen = Screen::open(display)?;
    let windows = screen.shown(process)?;
    ensure!(!windows.is_empty(), "process {process} shows no window");
    let delete = screen.atom("WM_DELETE_WINDOW")?;
    for window in windows {
        screen.message(window, "WM_PROTOCOLS", [delete, 0, 0, 0, 0])?;
    }
    Ok(())
}
