//! Erasing the profile behind the window.
//!
//! Must never open the profile again afterwards: that would make a new identity in its place.

use std::{fs, io, sync::atomic::Ordering};

use kukuri_application::{catalogue::problems::FrontEndProblem, erase};
use kukuri_bridge::AppError;
use kukuri_wiring::{Place, access, keys};

use super::{App, take_own_node};

impl App {
    /// Ends the node and erases the profile. Returns the paths that stay.
    ///
    /// # Errors
    /// When another process runs the node, or something cannot be deleted. The page then opens whatever
    /// is left.
    pub async fn erase(&self) -> Result<Vec<String>, AppError> {
        let mut opened = self.opened.lock().await;
        let place = self.place()?;
        take_own_node(&mut opened)?.close().await?;
        self.erase_closed(&place).await
    }

    /// Erases a profile whose passphrase is forgotten. The program then has to start again.
    ///
    /// # Errors
    /// When the profile is open or has no sealed file; those of [`erase`](Self::erase).
    pub async fn start_over(&self) -> Result<(), AppError> {
        let opened = self.opened.lock().await;
        let place = self.place()?;
        if opened.is_some() || !keys::has_sealed_file(&place) {
            return Err(AppError::of(FrontEndProblem::ProfileBegun));
        }
        self.erase_closed(&place).await?;
        self.starts_over.store(true, Ordering::Release);
        Ok(())
    }

    /// Whether the program should start again once it has ended.
    pub fn starts_over(&self) -> bool {
        self.starts_over.load(Ordering::Acquire)
    }

    /// The caller holds the lock on `opened`.
    async fn erase_closed(&self, place: &Place) -> Result<Vec<String>, AppError> {
        let _lock = access::hold(place).await?;
        let kept = erase::erase(place).await?.kept;
        self.is_closing.store(true, Ordering::Release);
        self.is_erased.store(true, Ordering::Release);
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

        app.at_login.set(true).expect("it starts at login");
        app.erase().await.expect("it is erased");
        assert_ne!(app.at_login.is_on(), Some(true));
        let state = app.open().await.expect("a state");
        assert!(matches!(state, AppState::Blocked { .. }), "{state:?}");
        std::fs::create_dir_all(&webview).expect("the web view writes on");
        app.finish_erasure();
        let home = &app.home;
        for path in [home.identity_file(), home.vault(), home.database(), webview] {
            assert!(!path.exists(), "{path:?}");
        }
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn only_a_profile_that_does_not_open_starts_over() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let first = app(&folder, &[]);
        first.open().await.expect("it opens");
        let author = first.client().await.expect("it is open").author();
        first.start_over().await.expect_err("it is open");
        assert!(first.home.vault().exists() && !first.starts_over());
        first.close().await;

        let locked = app(&folder, &[]);
        std::fs::write(folder.path().join("passphrase"), "a wrong guess").expect("written");
        let state = locked.open().await.expect("a state");
        assert!(matches!(state, AppState::Blocked { .. }), "{state:?}");
        locked.start_over().await.expect("it needs no passphrase");
        assert!(locked.starts_over());

        let again = app(&folder, &[]);
        let state = again.open().await.expect("it opens");
        assert!(matches!(state, AppState::FirstStart { .. }), "{state:?}");
        assert_ne!(again.client().await.expect("it is open").author(), author);
        again.close().await;
    }
}
