//! Shows the user what a browser has changed in the mailboxes of topics, so that they can revert it.
//!
//! A mailbox is the list of relays at which a topic's posts wait for members who are offline. The changes are recorded
//! by `browsers::mailboxes`.

use std::collections::BTreeMap;

use crate::{
    Failure,
    use_cases::{
        context::Stored,
        mailbox::record::{CHOICES, find_proposal},
    },
    views::{BrowserId, MailboxChangeView},
};

impl Stored {
    /// Lists a browser's changes to mailboxes, except the values that somebody else has changed since.
    pub(crate) async fn show_mailbox_changes(
        &self,
        browser: &BrowserId,
    ) -> Result<Vec<MailboxChangeView>, Failure> {
        let all = self.browsers()?.list_mailbox_changes(browser).await?;
        let mut views = Vec::new();
        if all.is_empty() {
            return Ok(views);
        }
        let choices = self.book.record(CHOICES).await?.unwrap_or_default();
        // A topic may have had several names. The latest comes last, and so wins in the map.
        let names = BTreeMap::from_iter(self.book.private_names().await?);
        for changes in all {
            let topic = changes.topic();
            // Nothing is known of a topic that the user has erased.
            let Some(name) = names.get(&topic) else {
                continue;
            };
            let is_joined = self.book.joined_topic(topic).await?.is_some();
            // The relays that the user proposes to the other members. `None` if the proposal is another member's or the
            // topic was left, since it cannot be reverted then.
            let own = match find_proposal(self.store.as_ref(), topic, self.now()).await? {
                _ if !is_joined => None,
                Some(proposal) => (proposal.by == self.profile.author).then_some(proposal.relays),
                None => Some(Vec::new()),
            };
            views.extend(changes.to_view(name.clone(), &choices, own.as_deref()));
        }
        Ok(views)
    }
}
