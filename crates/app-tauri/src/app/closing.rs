//! The one question whether kukuri should keep running after its window closes.
//!
//! It first matters when the user closes the window and has a private topic or a talk: no server keeps
//! those posts meanwhile. The question must never keep the window from closing.

use std::{sync::atomic::Ordering, time::Duration};

use kukuri_bridge::AppError;
use kukuri_domain::topic::Visibility;
use kukuri_window::forms::CloseChoice;
use tokio::time::timeout;

use super::{App, PageRequest};

/// How long the node may take to list the topics. After that the window closes without the question.
const LIST_TIMEOUT: Duration = Duration::from_secs(2);

impl App {
    /// Has the page ask the question, if it is due. Returns whether the window waits for the answer.
    pub async fn ask_before_closing(&self) -> bool {
        // A second attempt closes the window, in case the page hangs.
        if self.is_asking.swap(false, Ordering::AcqRel) {
            return false;
        }
        let settings = self.window_settings().await;
        let is_due = !settings.was_asked_before_closing
            && !settings.keep_running
            && timeout(LIST_TIMEOUT, self.runs_private_topics()).await == Ok(true);
        let is_asking = is_due && self.request(PageRequest::AskBeforeClosing);
        self.is_asking.store(is_asking, Ordering::Release);
        is_asking
    }

    /// Records the answer. `None` leaves the question for the next time.
    ///
    /// # Errors
    /// When the settings cannot be written. The answer then holds until the program ends.
    pub async fn answer_before_closing(&self, choice: Option<CloseChoice>) -> Result<(), AppError> {
        self.is_asking.store(false, Ordering::Release);
        let Some(choice) = choice else {
            return Ok(());
        };
        let mut window = self.window.lock().await;
        window.was_asked_before_closing = true;
        window.keep_running = choice == CloseChoice::KeepRunning;
        window.write(&self.home)
    }

    /// Whether the end of this process takes a private topic offline.
    async fn runs_private_topics(&self) -> bool {
        let opened = self.opened.lock().await;
        let access = opened.as_ref().map(|open| &open.access);
        let Some(access) = access.filter(|access| access.own_node().is_some()) else {
            return false;
        };
        // A node that fails here delivers nothing either.
        let topics = access.client().topics().await.unwrap_or_default();
        let mut visibilities = topics.iter().map(|topic| topic.visibility);
        visibilities.any(|visibility| visibility != Visibility::Public)
    }
}

#[cfg(test)]
mod tests {
    use kukuri_window::settings::WindowSettings;

    use super::*;
    use crate::app::tests::app;

    #[tokio::test(flavor = "multi_thread")]
    async fn the_question_comes_with_a_private_topic_until_it_is_answered() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let app = app(&folder, &[]);
        let mut page = app.page_requests();
        assert!(!app.ask_before_closing().await, "nothing is open");
        app.open().await.expect("it opens");
        let begun = app.finish_first_start("Mika", vec!["lobby".to_owned()]);
        begun.await.expect("it begins");
        assert!(!app.ask_before_closing().await, "all topics are public");

        let client = app.client().await.expect("it is open");
        let family = client.create_private("family".parse().expect("a name"));
        family.await.expect("it is founded");
        assert!(app.ask_before_closing().await);
        assert!(matches!(page.try_recv(), Ok(PageRequest::AskBeforeClosing)));
        assert!(!app.ask_before_closing().await, "the page does not answer");

        assert!(app.ask_before_closing().await);
        app.answer_before_closing(None).await.expect("cancelled");
        assert!(app.ask_before_closing().await, "cancelling is no answer");
        let answered = app.answer_before_closing(Some(CloseChoice::Quit));
        answered.await.expect("it is written");
        assert!(!app.ask_before_closing().await);
        let kept = WindowSettings::read(&app.home);
        assert!(kept.was_asked_before_closing && !kept.keep_running);
        app.close().await;
    }
}
