//! What another program does when its user copies or drags something: it owns a selection and hands out
//! the content on request.
//!
//! Follows section 2 of the ICCCM, and version 5 of XDND (<https://freedesktop.org/wiki/Specifications/XDND/>).

use std::{io::Read as _, path::Path};

use super::{Connection, HEAD_BYTES, u32_at, words};

const SELECTION_CLEAR: u8 = 29;
const SELECTION_REQUEST: u8 = 30;
const SELECTION_NOTIFY: u32 = 31;

/// The predefined atom `ATOM`.
const ATOM: u32 = 4;

/// Puts up to 255 KiB on the clipboard, until something else is copied or the screen ends.
///
/// # Errors
/// When the screen does not answer.
pub fn copy(display: &str, mime: &str, bytes: Vec<u8>) -> anyhow::Result<()> {
    offer(display, "CLIPBOARD", mime, bytes).map(drop)
}

/// A file that is held over a window.
pub struct Drag {
    screen: Connection,
    source: u32,
    target: u32,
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
        let mut screen = Connection::open(display)?;
        let mime = screen.atom(MIME)?;
        let action = screen.atom("XdndActionCopy")?;
        let mut drag = Self {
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
    pub fn release(mut self) -> anyhow::Result<()> {
        self.send("XdndDrop", [self.source, 0, 0, 0, 0])
    }

    fn send(&mut self, name: &str, data: [u32; 5]) -> anyhow::Result<()> {
        let kind = self.screen.atom(name)?;
        self.screen.message(self.target, kind, data)?;
        // An answer to a later request says that the screen has read it.
        self.screen.atom(name).map(drop)
    }
}

/// Takes a selection, and serves it on a thread. Returns the window that owns it.
fn offer(display: &str, selection: &str, mime: &str, bytes: Vec<u8>) -> anyhow::Result<u32> {
    const INPUT_ONLY: u32 = 2 << 16;
    let mut screen = Connection::open(display)?;
    let selection = screen.atom(selection)?;
    let mime = screen.atom(mime)?;
    let targets = screen.atom("TARGETS")?;
    let window = screen.first_id;
    let root = screen.root;
    screen.send([1, 0], &[window, root, 0, 1 << 16 | 1, INPUT_ONLY, 0, 0])?;
    screen.send([22, 0], &[window, selection, 0])?;
    // An answer to a later request says that the window owns the selection. An event may come before it.
    screen.send([43, 0], &[])?;
    let (is_owner, owned) = std::sync::mpsc::channel();
    screen.stream.set_read_timeout(None)?;
    std::thread::spawn(move || -> anyhow::Result<()> {
        loop {
            let mut event = [0; HEAD_BYTES];
            screen.stream.read_exact(&mut event)?;
            match event[0] {
                1 => is_owner.send(())?,
                SELECTION_REQUEST => answer(&mut screen, &event, (targets, mime), &bytes)?,
                SELECTION_CLEAR => return Ok(()),
                _ => {}
            }
        }
    });
    owned.recv()?;
    Ok(window)
}

/// Writes what was asked for into a property of the requestor, or refuses.
fn answer(
    screen: &mut Connection,
    request: &[u8],
    (targets, mime): (u32, u32),
    bytes: &[u8],
) -> anyhow::Result<()> {
    let [time, requestor, selection, target, mut property] =
        [4, 12, 16, 20, 24].map(|at| u32_at(request, at));
    if target == targets {
        screen.send([18, 0], &[requestor, property, ATOM, 32, 2, targets, mime])?;
    } else if target == mime {
        let mut body = vec![requestor, property, mime, 8, u32::try_from(bytes.len())?];
        body.extend(words(bytes));
        screen.send([18, 0], &body)?;
    } else {
        property = 0;
    }
    let event = [
        SELECTION_NOTIFY,
        time,
        requestor,
        selection,
        target,
        property,
    ];
    screen.send([25, 0], &[&[requestor, 0], &event[..], &[0, 0]].concat())
}
