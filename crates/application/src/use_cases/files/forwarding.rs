//! Posts files that are here in another topic, without a second copy on the disk.
//!
//! Must never let a file count in that topic unless its event is stored, nor let its location leave
//! without the user's word.

use kukuri_domain::{Attachment, TopicId};

use super::Files;
use crate::{Failure, catalogue::problems::AttachmentProblem, ports::FileKey};

impl Files {
    /// Lets files of the topic `from` count in `to`, and has `publish` store the event that names them.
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
        };
        let published = Box::pin(published).await;
        self.after_publishing(to, &keys, published.is_ok()).await;
        published
    }
}
