//! Which file servers a topic uses, and the user's one yes or no to all of them.
//!
//! A *file server* holds the encrypted files of posts for members who are offline. The list comes only from this node's
//! settings, so no member can make a node contact another server. Must never record a yes to servers that the question
//! did not name.

use std::collections::BTreeSet;

use kukuri_domain::{
    TopicId,
    mailbox::{FileServerUrl, RelayUrl},
};
use kukuri_protocol::json::record_key;
use serde::{Deserialize, Serialize};

use super::CHOICES;
use crate::ports::{RecordKey, StoreError, TopicBook};

/// The user's answer. It is missing until they have been asked.
const ANSWER: RecordKey<Option<bool>> = record_key("mailbox/file-servers/answer");

/// The file servers of a node's settings.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileServerList {
    /// The servers, in the user's order.
    pub urls: Vec<FileServerUrl>,
    /// If set, they serve only mailboxes that have one of these relays. So the public servers of the default list get
    /// nothing from a mailbox at home.
    pub only_with: Option<Vec<RelayUrl>>,
}

impl FileServerList {
    /// The servers that serve a mailbox with these relays, whatever the user has answered.
    pub fn list_for<'a>(&self, relays: impl IntoIterator<Item = &'a RelayUrl>) -> &[FileServerUrl] {
        let is_served = |relay| self.only_with.as_ref().is_none_or(|it| it.contains(relay));
        if relays.into_iter().any(is_served) {
            &self.urls
        } else {
            &[]
        }
    }

    /// The servers that this device may contact for a topic.
    pub(crate) async fn list_used(
        &self,
        book: &dyn TopicBook,
        topic: TopicId,
    ) -> Result<&[FileServerUrl], StoreError> {
        let mut relays = BTreeSet::new();
        if read_answer(book).await? == Some(true) {
            relays = (book.record(CHOICES).await?.unwrap_or_default()).relays_of(topic);
        }
        Ok(self.list_for(&relays))
    }
}

/// Reads whether the user wants file servers. `None` if they have not been asked.
pub(crate) async fn read_answer(book: &dyn TopicBook) -> Result<Option<bool>, StoreError> {
    Ok(book.record(ANSWER).await?.flatten())
}

/// Stores the user's answer to a question about the file servers alone, which replaces an earlier one.
pub(crate) async fn record_answer(book: &dyn TopicBook, is_yes: bool) -> Result<(), StoreError> {
    book.set_record(ANSWER, Some(&Some(is_yes))).await
}

/// Stores an answer unless there is one. So a yes to a mailbox does not undo a no to the file servers.
pub(crate) async fn record_first_answer(
    book: &dyn TopicBook,
    is_yes: bool,
) -> Result<(), StoreError> {
    let keep_first = |answer: &mut Option<bool>| *answer = answer.or(Some(is_yes));
    book.update_record(ANSWER, keep_first).await
}
