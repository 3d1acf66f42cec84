//! Answers a browser's repeated request with its first answer, so that a retry after a lost connection writes nothing
//! twice.
//!
//! The page gives each request an id, and sends it again if no answer arrives. Answers are kept only in memory. To
//! survive a restart, a post's event id is also written to a *journal* on the disk, after signing and before the
//! commit. After a crash, the request was carried out if and only if the store has that event.

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex, PoisonError},
};

use kukuri_domain::{EventId, TopicId};
use serde_json::Value;
use tokio::sync::OnceCell;

use super::Browsers;
use crate::{
    Failure,
    catalogue::problems::{BrowserProblem, NodeProblem},
    use_cases::devices::browsers::JournalEntry,
    views::BrowserId,
};

/// The most answers, and the most journal entries, that are kept for one browser.
const REQUESTS_MAX: usize = 256;

/// The most bytes of earlier answers that are kept for one browser. The largest go first, and their ids stay.
const ANSWERS_BYTES_MAX: usize = 4 << 20;

/// What is kept in place of an answer that had to go. No JSON is empty.
const FORGOTTEN: &str = "";

const ID_BYTES_MAX: usize = 64;

/// A request of a browser, by the id that its page made.
#[derive(Debug, Clone)]
pub struct RequestKey {
    browser: BrowserId,
    request: String,
}

impl RequestKey {
    /// The key of a request.
    ///
    /// # Errors
    /// [`Code::Request`](crate::Code::Request) for an id that is empty or too long.
    pub fn new(browser: BrowserId, request: String) -> Result<Self, Failure> {
        if !(1..=ID_BYTES_MAX).contains(&request.len()) {
            let cause = format!("the id of a request has 1 to {ID_BYTES_MAX} bytes");
            return Err(NodeProblem::InvalidRequest { cause }.into());
        }
        Ok(Self { browser, request })
    }
}

/// The latest answers to one browser, oldest first. They are kept as JSON text, which is far smaller than its tree.
#[derive(Default)]
pub(super) struct Answers(Mutex<VecDeque<(String, Arc<OnceCell<String>>)>>);

impl Answers {
    /// Returns the cell that holds the answer to a request, and adds an empty one for a new request.
    fn slot(&self, request: &str) -> Arc<OnceCell<String>> {
        let mut answers = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, slot)) = answers.iter().find(|(id, _)| id == request) {
            return slot.clone();
        }
        if answers.len() == REQUESTS_MAX {
            answers.pop_front();
        }
        let slot = Arc::new(OnceCell::new());
        answers.push_back((request.to_owned(), slot.clone()));
        slot
    }

    /// Runs `work` unless the request has an answer. A repeat waits for a first try that is under way.
    async fn once(
        &self,
        request: &str,
        work: impl Future<Output = Result<Value, Failure>>,
    ) -> Result<Value, Failure> {
        let slot = self.slot(request);
        let mut first = None;
        let answering = async { work.await.map(|answer| first.insert(answer).to_string()) };
        let text = slot.get_or_try_init(|| answering).await?;
        if text == FORGOTTEN {
            return Err(BrowserProblem::AnswerDropped.into());
        }
        self.forget_largest_except(request);
        first.map_or_else(
            || serde_json::from_str(text).map_err(Failure::unexpected),
            Ok,
        )
    }

    /// Spares the answer that is being sent, because the page may ask for it again in a moment.
    fn forget_largest_except(&self, request: &str) {
        let mut answers = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let earlier = answers.iter_mut().filter(|(id, _)| id != request);
        let mut slots = Vec::from_iter(earlier.map(|(_, slot)| slot));
        let size = |slot: &OnceCell<String>| slot.get().map_or(0, String::len);
        while slots.iter().map(|slot| size(slot)).sum::<usize>() > ANSWERS_BYTES_MAX
            && let Some(largest) = slots.iter_mut().max_by_key(|slot| size(slot))
        {
            **largest = Arc::new(OnceCell::from(FORGOTTEN.to_owned()));
        }
    }
}

impl Browsers {
    /// Runs `work` unless the request has succeeded before.
    pub(crate) async fn once(
        &self,
        key: &RequestKey,
        work: impl Future<Output = Result<Value, Failure>>,
    ) -> Result<Value, Failure> {
        let session = self.session(&key.browser).await?;
        session.answers.once(&key.request, work).await
    }

    /// Records the event that was signed for a request.
    ///
    /// It replaces the entry of an earlier try, whose event was signed but never stored.
    pub(crate) async fn journal(
        &self,
        key: &RequestKey,
        topic: TopicId,
        event: EventId,
    ) -> Result<(), Failure> {
        self.update_record(&key.browser, |record| {
            let journal = &mut record.journal;
            let request = key.request.clone();
            journal.retain(|entry| entry.request != request);
            journal.drain(..journal.len().saturating_sub(REQUESTS_MAX - 1));
            journal.push(JournalEntry {
                request,
                topic,
                event,
            });
        })
        .await
    }

    /// The event that was signed for a request, if any.
    pub(crate) async fn journalled(
        &self,
        key: &RequestKey,
    ) -> Result<Option<JournalEntry>, Failure> {
        let state = self.state().await?;
        let mut journal = state.record(&key.browser)?.journal.iter();
        Ok(journal.find(|entry| entry.request == key.request).cloned())
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[tokio::test]
    async fn large_answers_are_forgotten_first_and_no_request_runs_twice() {
        let answers = Answers::default();
        let ask = async |request: &str, answer: Value| {
            answers.once(request, async { Ok(answer) }).await.ok()
        };
        let large = json!("x".repeat(ANSWERS_BYTES_MAX));
        ask("small", json!({"revision": 1})).await;
        for request in ["first", "second", "second"] {
            assert_eq!(ask(request, large.clone()).await.as_ref(), Some(&large));
        }
        let dropped = answers.once("first", async { Ok(json!("twice")) }).await;
        let said = dropped.expect_err("its answer is gone").in_one_line();
        assert!(said.contains("this was done already"), "{said}");
        let small = ask("small", json!("twice")).await;
        assert_eq!(small, Some(json!({"revision": 1})));
    }
}
