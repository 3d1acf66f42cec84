//! The requests that count the files and writes which could be lost by erasing a topic or the profile, or by removing a device.

use kukuri_domain::{PeerId, TopicRef};

use crate::{
    Failure,
    ports::FileUseQuery,
    use_cases::{context::Stored, files::last_copies},
    views::{FileTotal, UndeliveredView},
};

impl Stored {
    pub(crate) async fn list_undelivered(&self) -> Result<Vec<UndeliveredView>, Failure> {
        let store = self.store.as_ref();
        let book = self.book.as_ref();
        let profile = &self.profile;
        last_copies::writes::list_undelivered(store, book, profile.author, profile.peer_id).await
    }

    pub(crate) async fn count_files_only_here(
        &self,
        topic: Option<&TopicRef>,
    ) -> Result<FileTotal, Failure> {
        let topic = match topic {
            Some(topic) => Some(self.find_erasable_id(topic).await?),
            None => None,
        };
        let records = self.store.all_file_records(None).await?;
        Ok(last_copies::only_here(&records, topic))
    }

    pub(crate) async fn count_files_only_on(&self, device: PeerId) -> Result<FileTotal, Failure> {
        let records = self.store.all_file_records(None).await?;
        let own = FileUseQuery::By(self.profile.author);
        let own_uses = self.store.file_uses(own).await?;
        Ok(last_copies::only_on(&records, &own_uses, device))
    }
}
