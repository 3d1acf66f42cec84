//! Erasing the profile behind the window.
//!
//! Must never open the profile again afterwards: that would make a new identity in its place.

use std::{fs, io, sync::atomic::Ordering};

use kukuri_application::erase;
use kukuri_node::Failure;
use kukuri_wiring::access;

use super::{App, take_own_node};
use crate::error::AppError;

impl App {
    /// Ends the node and erases the profile. Returns the paths that stay.
    ///
    /// # Errors
    /// When another process runs the node, or something cannot be deleted. The page then opens whatever
    /// is left.
    pub async fn erase(&self) -> Result<Vec<String>, AppError> {
        let mut opened = self.opened.lock().await;
        let place = self.place()?;
        let access = take_own_node(&mut opened)?;
        let erased = async {
            access.close().await?;
            let _lock = access::hold(&place).await?;
            erase::erase(&place).await
        };
        let erased: Result<_, Failure> = erased.await;
        let kept = erased?.kept;
        self.is_closing.store(true, Ordering::Release);
        self.is_erased.store(true, Ordering::Release);
        drop(opened);
        self.window.lock().await.keep_running = false;
        // The next login would make a new profile.
        if let Err(error) = self.at_login.set(false) {
            tracing::warn!(error = error.message, "failed to end the start at login");
        }
        Ok(kept)
    }

    /// Deletes what the window has written into an erased profile's folder while it was still open.
    pub fn finish_erasure(&self) {
        if !self.is_erased.load(Ordering::Acquire) {
            return;
        }
        let folder = self.home.folder();
        let files = ["size.json", "window.json"].map(|name| fs::remove_file(folder.join(name)));
        let webview = fs::remove_dir_all(folder.join("webview"));
        for error in files.into_iter().chain([webview]).filter_map(Result::err) {
            if error.kind() != io::ErrorKind::NotFound {
                let folder = folder.display();
                eprintln!("warn: files of the window are left in {folder}: {error}");
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::app::{AppState, tests::app};

    #[tokio::test(flavor = "multi_thread")]
    async fn an_erased_profile_is_gone_and_does_not_open_again() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let app = app(&folder, &[]);
        app.open().await.expect("it opens");
        let begun = app.finish_first_start("Mika", vec!["lobby".to_owned()]);
        begun.await.expect("it begins");
        let webview = app.home.folder().join("webview");
        std::fs::create_dir_all(&webview).expect("made");
        app.finish_erasure();
        assert!(webview.exists(), "nothing was erased yet");

        app.erase().await.expect("it is erased");
        let state = app.open().await.expect("a state");
        assert!(matches!(state, AppState::Blocked { .. }), "{state:?}");
        std::fs::create_dir_all(&webview).expect("the web view writes on");
        app.finish_erasure();
        let home = &app.home;
        for path in [home.identity_file(), home.vault(), home.database(), webview] {
            assert!(!path.exists(), "{path:?}");
        }
    }
}
