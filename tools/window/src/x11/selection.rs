//! What another program does when its user copies or drags something: it owns a selection and hands out
//! the content on request.
//!
//! Follows section 2 of the ICCCM, and version 5 of XDND (<https://freedesktop.org/wiki/Specifications/XDND/>).

use std::path::Path;

use x11rb::{
    CURRENT_TIME, NONE,
    connection::Connection as _,
    protocol::{
        Event,
        xproto::{
            AtomEnum, ConnectionExt as _, CreateWindowAux, EventMask, PropMode,
            SELECTION_NOTIFY_EVENT, SelectionNotifyEvent, SelectionRequestEvent, Window,
            WindowClass,
        },
    },
    wrapper::ConnectionExt as _,
};

use super::Screen;

/// Puts up to 255 KiB on the clipboard, until something else is copied or the screen ends.
///
/// # Errors
/// When the screen does not answer.
pub fn copy(display: &str, mime: &str, bytes: Vec<u8>) -> anyhow::Result<()> {
    offer(display, "CLIPBOARD", mime, bytes).map(drop)
}

/// A file that is held over a window.
pub struct Drag {
    screen: Screen,
    source: Window,
    target: Window,
}

impl Drag {
    /// Drags a file, whose path needs no escapes in a URI, to a point of the screen in a process's window.
    ///
    /// # Errors
    /// When the process has no window.
    pub fn start(
        display: &str,
        process: u32,
        file: &Path,
        (x, y): (u32, u32),
    ) -> anyhow::Result<Self> {
        const MIME: &str = "text/uri-list";
        let uri = format!("file://{}\r\n", file.display());
        let source = offer(display, "XdndSelection", MIME, uri.into_bytes())?;
        let screen = Screen::open(display)?;
        let mime = screen.atom(MIME)?;
        let action = screen.atom("XdndActionCopy")?;
        let drag = Self {
            target: screen.window_of(process)?,
            screen,
            source,
        };
        drag.send("XdndEnter", [source, 5 << 24, mime, 0, 0])?;
        drag.send("XdndPosition", [source, 0, x << 16 | y, 0, action])?;
        Ok(drag)
    }

    /// Drops the file.
    ///
    /// # Errors
    /// When the screen does not answer.
    pub fn release(self) -> anyhow::Result<()> {
        self.send("XdndDrop", [self.source, 0, 0, 0, 0])
    }

    fn send(&self, kind: &str, data: [u32; 5]) -> anyhow::Result<()> {
        self.screen.message(self.target, kind, data)
    }
}

/// Takes a selection, and serves it on a thread. Returns the window that owns it.
fn offer(display: &str, selection: &str, mime: &str, bytes: Vec<u8>) -> anyhow::Result<Window> {
    let screen = Screen::open(display)?;
    let x = &screen.x;
    let window = x.generate_id()?;
    let class = WindowClass::INPUT_ONLY;
    let plain = CreateWindowAux::new();
    x.create_window(0, window, screen.root, 0, 0, 1, 1, 0, class, 0, &plain)?;
    x.set_selection_owner(window, screen.atom(selection)?, CURRENT_TIME)?
        .check()?;
    let mime = screen.atom(mime)?;
    std::thread::spawn(move || -> anyhow::Result<()> {
        loop {
            match screen.x.wait_for_event()? {
                Event::SelectionRequest(request) => answer(&screen, &request, mime, &bytes)?,
                Event::SelectionClear(_) => return Ok(()),
                _ => {}
            }
        }
    });
    Ok(window)
}

/// Writes what was asked for into a property of the requestor, or refuses.
fn answer(
    screen: &Screen,
    request: &SelectionRequestEvent,
    mime: u32,
    bytes: &[u8],
) -> anyhow::Result<()> {
    let x = &screen.x;
    let targets = screen.atom("TARGETS")?;
    let to = request.requestor;
    let mut property = request.property;
    if request.target == targets {
        let offered = [targets, mime];
        x.change_property32(PropMode::REPLACE, to, property, AtomEnum::ATOM, &offered)?;
    } else if request.target == mime {
        x.change_property8(PropMode::REPLACE, to, property, mime, bytes)?;
    } else {
        property = NONE;
    }
    let answered = SelectionNotifyEvent {
        response_type: SELECTION_NOTIFY_EVENT,
        sequence: 0,
        time: request.time,
        requestor: to,
        selection: request.selection,
        target: request.target,
        property,
    };
    x.send_event(false, to, EventMask::NO_EVENT, answered)?;
    Ok(x.flush()?)
}
