//! Files that are dragged onto the window. WebKitGTK gives a page no access to them.
//!
//! Must never let a file with an invite or a key become an attachment: the user dropped it to use it.

use std::{mem, path::PathBuf};

use kukuri_bridge::draft_files::FILES_MAX;
use kukuri_window::secret::DroppedFile;
use tauri::{AppHandle, DragDropEvent, Manager as _};

use crate::{WINDOW, app::App};

/// The last drop, until the page has asked for it.
#[derive(Default)]
pub struct Dropped {
    /// For `take_dropped`.
    pub content: Option<DroppedFile>,
    /// For `attach_dropped`. Empty if a file holds a secret.
    paths: Vec<PathBuf>,
}

impl Dropped {
    /// Looks for a secret in as many files as a draft can take.
    fn read(paths: Vec<PathBuf>) -> Self {
        // Attaching a file that cannot be read says why.
        let contents = paths.iter().take(FILES_MAX);
        let mut contents = contents.filter_map(|path| DroppedFile::read(path).ok());
        match contents.find(|content| content.secret.is_some()) {
            Some(content) => Self {
                content: Some(content),
                paths: Vec::new(),
            },
            None => Self {
                content: Some(DroppedFile::default()),
                paths,
            },
        }
    }

    /// The files that may be attached, once.
    pub fn take_paths(&mut self) -> Vec<PathBuf> {
        mem::take(&mut self.paths)
    }
}

/// Keeps what was dropped, and tells the page when files come, leave or are dropped.
pub fn on_event(handle: &AppHandle, event: &DragDropEvent) {
    match event {
        DragDropEvent::Enter { paths, .. } if !local(paths).is_empty() => {
            announce(handle, "drag-entered");
        }
        DragDropEvent::Leave => announce(handle, "drag-left"),
        DragDropEvent::Drop { paths, .. } => {
            announce(handle, "drag-left");
            let handle = handle.clone();
            let paths = local(paths);
            if !paths.is_empty() {
                tauri::async_runtime::spawn_blocking(move || {
                    let dropped = Dropped::read(paths);
                    *handle.state::<App>().dropped.blocking_lock() = dropped;
                    announce(&handle, "dropped");
                });
            }
        }
        _ => {}
    }
}

/// The web view makes a relative path of any dragged address.
fn local(paths: &[PathBuf]) -> Vec<PathBuf> {
    let absolute = paths.iter().filter(|path| path.is_absolute());
    absolute.cloned().collect()
}

/// Fires an event at the page. A channel would not do: there is none at the first start.
fn announce(handle: &AppHandle, name: &'static str) {
    let script = format!("window.dispatchEvent(new Event('kukuri:{name}'))");
    if let Some(window) = handle.get_webview_window(WINDOW)
        && let Err(error) = window.eval(script)
    {
        tracing::warn!(%error, "failed to tell the page of dragged files");
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kukuri_bridge::requests::FoundSecret;

    #[test]
    fn nothing_is_attached_if_one_file_holds_a_secret() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let paths = ["notes", "missing", "key"].map(|name| folder.path().join(name));
        std::fs::write(&paths[0], "at six").expect("written");
        let key = format!("kukuriowner1{}", "a2b3c4d5".repeat(20));
        std::fs::write(&paths[2], key).expect("written");

        let mut harmless = Dropped::read(paths[..2].to_vec());
        assert_eq!(harmless.take_paths(), paths[..2]);
        assert!(harmless.take_paths().is_empty());
        assert_eq!(harmless.content.expect("a drop").secret, None);

        let mut with_key = Dropped::read(paths.to_vec());
        assert!(with_key.take_paths().is_empty());
        let content = with_key.content.expect("a drop");
        assert_eq!(content.secret, Some(FoundSecret::OwnerKey));
    }

    #[test]
    fn a_dragged_address_is_no_file() {
        let file = std::env::temp_dir().join("heron.png");
        let dragged = ["https://example.org/heron.png".into(), file.clone()];
        assert_eq!(local(&dragged), [file]);
    }
}
