//! Where a window needs no activation token.

use tauri::WebviewWindow;

/// Holds no token.
#[derive(Debug, Clone, Default)]
pub struct Activation(());

impl Activation {
    /// Returns false: there is no token.
    pub fn present(&self, _window: &WebviewWindow) -> bool {
        false
    }
}
