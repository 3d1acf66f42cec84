//! The clipboard where the web view gives it to the page, which then passes the bytes.

use std::path::PathBuf;

use kukuri_node::Failure;
use tauri::AppHandle;

/// No files.
pub async fn files(_handle: &AppHandle) -> Result<Vec<PathBuf>, Failure> {
    Ok(Vec::new())
}

/// No picture.
pub async fn picture(_handle: &AppHandle) -> Result<Option<Vec<u8>>, Failure> {
    Ok(None)
}
