//! Reads the title that an invite carries.

use kukuri_domain::shared_text::{SharedText, TITLE_KEY};

use super::{TopicHandle, members, reserved_keys::find_reserved};
use crate::Failure;

impl TopicHandle {
    /// Returns the title that an admin has given this private topic.
    pub(crate) async fn find_title(&self) -> Result<Option<String>, Failure> {
        let group = self.group().ok_or_else(Failure::closed)?;
        let admins = members::editors(&group.roster().await?);
        let writes = find_reserved(self.ports.store.as_ref(), self.keys.id, &[TITLE_KEY]).await?;
        let entry = writes.first().and_then(|write| write.entry());
        Ok(entry.and_then(|entry| SharedText::Title.read(&entry, &admins)))
    }
}
