//! The people whose pictures the user always wants to see in public topics.
//!
//! A stranger's picture is otherwise fetched only when the user asks for it; `files` applies this list. It is synced
//! between the user's own devices.

use kukuri_domain::AuthorId;

use super::{Reader, Writer};
use crate::{Failure, engine::TopicHandle};

/// The prefix of a shared entry, before the author's key.
pub(super) const PREFIX: &str = "show-files/";

impl Reader<'_> {
    pub(crate) async fn shown_authors(&self) -> Result<Vec<AuthorId>, Failure> {
        let entries = self.current(PREFIX).await?.into_iter();
        let set = entries.filter(|(_, text)| !text.is_empty());
        Ok(set.filter_map(|(key, _)| key.parse().ok()).collect())
    }
}

impl Writer {
    /// Sets on all devices whether an author's pictures are shown.
    pub(crate) async fn set_shown(
        &self,
        shared: Option<&TopicHandle>,
        author: AuthorId,
        is_shown: bool,
    ) -> Result<(), Failure> {
        let text = if is_shown { "yes" } else { "" };
        self.set(shared, &format!("{PREFIX}{author}"), text).await
    }
}
