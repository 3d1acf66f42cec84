//! Gathers what an invite says about its topic besides the ticket.
//!
//! Whoever gets the invite reads this without being a member, so it must never hold a secret of the topic.

use kukuri_domain::{
    EntryKey,
    roster::Appendix,
    shared_text::{SharedText, TITLE_KEY},
};

use super::{TopicHandle, members};
use crate::Failure;

impl TopicHandle {
    /// Returns the appendix for a ticket to this private topic.
    pub(crate) async fn build_appendix(&self) -> Result<Appendix, Failure> {
        let group = self.group().ok_or_else(Failure::closed)?;
        let admins = members::editors(&group.roster().await?);
        let key = EntryKey::new(TITLE_KEY).map_err(Failure::unexpected)?;
        let writes = self.ports.store.entries_of(self.keys.id, vec![key]).await?;
        let entry = writes.first().and_then(|write| write.event.entry());
        Ok(Appendix {
            title: entry.and_then(|entry| SharedText::Title.read(&entry, &admins)),
        })
    }
}
