//! The labels that the user gives their invites, such as "for Grandma", to tell them apart.
//!
//! A label is synced between the user's own devices. No other member sees it.

use kukuri_domain::EventId;

use super::{Reader, Writer};
use crate::{Failure, catalogue::problems::PostProblem, engine::TopicHandle};

/// The prefix of a shared entry, before the invite's id.
const LABEL: &str = "invite-label/";

const LABEL_CHARS_MAX: usize = 80;

/// One short line of text.
#[derive(Debug, Clone, Copy)]
pub(crate) struct InviteLabel<'a>(&'a str);

impl<'a> InviteLabel<'a> {
    pub(crate) fn new(text: &'a str) -> Result<Self, Failure> {
        let text = text.trim();
        let fits = text.chars().nth(LABEL_CHARS_MAX).is_none();
        if fits && !text.is_empty() && !text.contains(char::is_control) {
            Ok(Self(text))
        } else {
            Err(PostProblem::BadLabel {
                limit: LABEL_CHARS_MAX,
            }
            .into())
        }
    }
}

impl Reader<'_> {
    pub(crate) async fn invite_label(&self, invite: EventId) -> Result<Option<String>, Failure> {
        let key = format!("{LABEL}{invite}");
        match self.pending(&key).await? {
            Some(label) => Ok(Some(label)),
            None => self.text(self.shared, &key).await,
        }
    }
}

impl Writer {
    pub(crate) async fn set_invite_label(
        &self,
        shared: Option<&TopicHandle>,
        invite: EventId,
        InviteLabel(text): InviteLabel<'_>,
    ) -> Result<(), Failure> {
        self.set(shared, &format!("{LABEL}{invite}"), text).await
    }
}
