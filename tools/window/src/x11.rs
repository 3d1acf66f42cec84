//! What a window manager does with windows: sees whether they are on the screen, focuses and closes them.
//!
//! Speaks as much of the protocol of X as that needs
//! (<https://www.x.org/releases/current/doc/xproto/x11protocol.html>), since the screen of the tests has
//! no manager.

mod selection;

use std::{
    io::{Read as _, Write as _},
    os::{
        linux::net::SocketAddrExt as _,
        unix::net::{SocketAddr, UnixStream},
    },
};

use anyhow::{Context as _, ensure};
use kukuri_application::testing::deadline;

pub use selection::{Drag, copy};

/// The fixed part of every answer.
const HEAD_BYTES: usize = 32;

/// The state of a window that is on the screen.
const VIEWABLE: u8 = 2;

/// A connection to the screen.
struct Connection {
    stream: UnixStream,
    root: u32,
    /// The first id that it may give to a window of its own.
    first_id: u32,
}

fn u16_at(bytes: &[u8], at: usize) -> usize {
    usize::from(u16::from_le_bytes([bytes[at], bytes[at + 1]]))
}

fn u32_at(bytes: &[u8], at: usize) -> u32 {
    u32::from_le_bytes([bytes[at], bytes[at + 1], bytes[at + 2], bytes[at + 3]])
}

fn padded(length: usize) -> usize {
    length.next_multiple_of(4)
}

/// Bytes as the numbers of a request, padded with zeros.
fn words(bytes: &[u8]) -> impl Iterator<Item = u32> {
    bytes.chunks(4).map(|chunk| {
        let mut word = [0; 4];
        word[..chunk.len()].copy_from_slice(chunk);
        u32::from_le_bytes(word)
    })
}

impl Connection {
    fn open(display: &str) -> anyhow::Result<Self> {
        let number = display.trim_start_matches(':');
        let path = format!("/tmp/.X11-unix/X{number}");
        // As programs do. The file of this name may be that of another network namespace.
        let address = SocketAddr::from_abstract_name(&path)?;
        let mut stream = UnixStream::connect_addr(&address).with_context(|| path.clone())?;
        stream.set_read_timeout(Some(deadline()))?;
        // Little-endian numbers, version 11.0, no proof of who this is.
        stream.write_all(&[b'l', 0, 11, 0, 0, 0, 0, 0, 0, 0, 0, 0])?;
        let mut head = [0; 8];
        stream.read_exact(&mut head)?;
        ensure!(head[0] == 1, "the screen takes no connection");
        let mut setup = vec![0; u16_at(&head, 6) * 4];
        stream.read_exact(&mut setup)?;
        let vendor = padded(u16_at(&setup, 16));
        let formats = usize::from(setup[21]) * 8;
        let root = u32_at(&setup, 32 + vendor + formats);
        Ok(Self {
            stream,
            root,
            first_id: u32_at(&setup, 4),
        })
    }

    /// A request of numbers. Its first two bytes are the request and its detail.
    fn send(&mut self, [request, detail]: [u8; 2], body: &[u32]) -> anyhow::Result<()> {
        let words = u16::try_from(body.len() + 1)?.to_le_bytes();
        let mut bytes = vec![request, detail, words[0], words[1]];
        bytes.extend(body.iter().flat_map(|word| word.to_le_bytes()));
        Ok(self.stream.write_all(&bytes)?)
    }

    /// The answer; a window that is gone has none.
    fn answer(&mut self) -> anyhow::Result<Option<Vec<u8>>> {
        let mut answer = vec![0; HEAD_BYTES];
        self.stream.read_exact(&mut answer)?;
        if answer[0] != 1 {
            return Ok(None);
        }
        let more = usize::try_from(u32_at(&answer, 4))? * 4;
        answer.resize(HEAD_BYTES + more, 0);
        self.stream.read_exact(&mut answer[HEAD_BYTES..])?;
        Ok(Some(answer))
    }

    fn atom(&mut self, name: &str) -> anyhow::Result<u32> {
        let mut body = vec![u32::try_from(name.len())?];
        body.extend(words(name.as_bytes()));
        self.send([16, 0], &body)?;
        let answer = self.answer()?.context("the screen knows no names")?;
        Ok(u32_at(&answer, 8))
    }

    /// Sends a client message to a window.
    fn message(&mut self, window: u32, kind: u32, data: [u32; 5]) -> anyhow::Result<()> {
        const CLIENT_MESSAGE: u32 = 33;
        const NUMBERS: u32 = 32 << 8;
        let head = [window, 0, CLIENT_MESSAGE | NUMBERS, window, kind];
        self.send([25, 0], &[head, data].concat())
    }

    /// A window of a process that is on the screen.
    fn window_of(&mut self, process: u32) -> anyhow::Result<u32> {
        let window = self.shown(process)?.pop();
        window.with_context(|| format!("process {process} shows no window"))
    }

    /// The windows of a process that are on the screen.
    fn shown(&mut self, process: u32) -> anyhow::Result<Vec<u32>> {
        let of_process = self.atom("_NET_WM_PID")?;
        self.send([15, 0], &[self.root])?;
        let tree = self.answer()?.context("the screen has no windows")?;
        let mut shown = Vec::new();
        for at in 0..u16_at(&tree, 16) {
            let window = u32_at(&tree, HEAD_BYTES + at * 4);
            self.send([20, 0], &[window, of_process, 0, 0, 1])?;
            let owner = self.answer()?;
            let is_own = owner.is_some_and(|owner| {
                owner.len() > HEAD_BYTES && u32_at(&owner, HEAD_BYTES) == process
            });
            self.send([3, 0], &[window])?;
            let is_shown = self.answer()?.is_some_and(|state| state[26] == VIEWABLE);
            if is_own && is_shown {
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
    Ok(!Connection::open(display)?.shown(process)?.is_empty())
}

/// Whether a window of a process offers a picture for the list of windows.
///
/// # Errors
/// When the screen does not answer.
pub fn has_icon(display: &str, process: u32) -> anyhow::Result<bool> {
    let mut screen = Connection::open(display)?;
    let icon = screen.atom("_NET_WM_ICON")?;
    for window in screen.shown(process)? {
        screen.send([20, 0], &[window, icon, 0, 0, 1])?;
        if screen
            .answer()?
            .is_some_and(|width| width.len() > HEAD_BYTES)
        {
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
    let mut screen = Connection::open(display)?;
    let window = screen.window_of(process)?;
    screen.send([42, 1], &[window, 0])?;
    // An answer to a later request says that the screen has read it.
    screen.atom("WM_PROTOCOLS").map(drop)
}

/// Asks the windows of a process to close, as the button in their frame does.
///
/// # Errors
/// When it has none on the screen.
pub fn close(display: &str, process: u32) -> anyhow::Result<()> {
    let mut screen = Connection::open(display)?;
    let windows = screen.shown(process)?;
    ensure!(!windows.is_empty(), "process {process} shows no window");
    let protocols = screen.atom("WM_PROTOCOLS")?;
    let delete = screen.atom("WM_DELETE_WINDOW")?;
    for window in windows {
        screen.message(window, protocols, [delete, 0, 0, 0, 0])?;
    }
    // An answer to a later request says that the screen has read them.
    screen.atom("WM_PROTOCOLS").map(drop)
}
