//! The system's dialog in which somebody chooses a file.
//!
//! Must never open or write a file: it only gives its path.

use std::path::{Path, PathBuf};

use serde::Deserialize;
use tauri::WebviewWindow;

use crate::error::AppError;

/// What the file is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum FilePurpose {
    /// It is there and is read.
    Read,
    /// It is made.
    Make,
}

/// Shows the dialog over the window, and waits. Nothing, if somebody closes it without a choice.
///
/// # Errors
/// When the window ends meanwhile.
#[cfg(target_os = "linux")]
pub async fn choose(
    window: WebviewWindow,
    title: String,
    purpose: FilePurpose,
    suggested: PathBuf,
) -> Result<Option<PathBuf>, AppError> {
    use std::cell::Cell;

    use gtk::{FileChooserAction, FileChooserNative, ResponseType, prelude::*};
    use tokio::sync::oneshot;

    let (answer, chosen) = oneshot::channel();
    let over = window.clone();
    let show = move || {
        let action = match purpose {
            FilePurpose::Read => FileChooserAction::Open,
            FilePurpose::Make => FileChooserAction::Save,
        };
        // Without its parent the dialog stands beside the window.
        let parent = over.gtk_window().ok();
        let dialog = FileChooserNative::new(Some(&title), parent.as_ref(), action, None, None);
        dialog.set_modal(true);
        if let Some(folder) = folder_of(&suggested) {
            dialog.set_current_folder(folder);
        }
        let name = suggested.file_name().filter(|_| !suggested.is_dir());
        if let (FilePurpose::Make, Some(name)) = (purpose, name) {
            dialog.set_current_name(&name.to_string_lossy());
        }
        // The toolkit does not keep the dialog: its own answer does, until it comes.
        let kept = Cell::new(Some((dialog.clone(), answer)));
        dialog.connect_response(move |_, response| {
            if let Some((dialog, answer)) = kept.take() {
                let file = dialog
                    .filename()
                    .filter(|_| response == ResponseType::Accept);
                dialog.destroy();
                // Nobody waits any more if the window has ended.
                let _ = answer.send(file);
            }
        });
        dialog.show();
    };
    let shown = window.run_on_main_thread(show);
    shown.map_err(kukuri_node::Failure::unexpected)?;
    let ended = |_| kukuri_node::Failure::interrupted().into();
    chosen.await.map_err(ended)
}

/// Where there is no such dialog yet.
///
/// # Errors
/// Always.
#[cfg(not(target_os = "linux"))]
pub async fn choose(
    _window: WebviewWindow,
    _title: String,
    _purpose: FilePurpose,
    _suggested: PathBuf,
) -> Result<Option<PathBuf>, AppError> {
    use kukuri_application::catalogue::problems::FrontEndProblem;
    Err(AppError::of(FrontEndProblem::NoFileDialog))
}

/// The folder in which the dialog begins, if it is there.
#[cfg(target_os = "linux")]
fn folder_of(file: &Path) -> Option<&Path> {
    let folder = if file.is_dir() {
        Some(file)
    } else {
        file.parent()
    };
    folder.filter(|folder| folder.is_absolute() && folder.is_dir())
}
