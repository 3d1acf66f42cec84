//! Attaches files that this device already has to a post in another topic, as when a message is forwarded.
//!
//! The disk keeps one copy, which gets a record for the second topic. Must never leave that record behind unless the
//! new event is stored, because the file would be served there. Must never send a file that contains the location where
//! it was taken, unless the user has agreed.

use kukuri_domain::{Attachment, TopicId};

use super::Files;
use crate::{Failure, catalogue::problems::AttachmentProblem, ports::FileKey};

impl Files {
    /// Makes files of the topic `from` available in `to`, and has `publish` store the event that names them.
    pub(crate) async fn attach_copies<T, F: Future<Output = Result<T, Failure>>>(
        &self,
        from: TopicId,
        to: TopicId,
        files: Vec<Attachment>,
        with_location: bool,
        publish: impl FnOnce(Vec<Attachment>) -> F,
    ) -> Result<T, Failure> {
        let library = &self.library;
        let mut keys = Vec::new();
        for file in &files {
            let key = FileKey {
                topic: from,
                file: file.id,
            };
            let path = library.locate(key).await?;
            if !with_location && library.store.examine(&path).await?.has_location {
                let name = file.name.clone();
                return Err(AttachmentProblem::LocationInFile { name }.into());
            }
            keys.push(FileKey { topic: to, ..key });
        }
        let published = async {
            let mut pins = Vec::new();
            // Pin each file, so that it is not removed as unused before the new event is stored.
            for key in &keys {
                pins.push(library.room.pin(*key));
                let source = FileKey {
                    topic: from,
                    ..*key
                };
                if !library.share(source, to).await? {
                    return Err(Failure::from(AttachmentProblem::FileNotHere));
                }
            }
            publish(files).await
        }
        .await;
        self.after_publishing(to, &keys, published.is_ok()).await;
        published
    }
}
