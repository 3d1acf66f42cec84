//! Adds the state of their files to the views of posts and entries.
//!
//! The state says how much of each file this device has. For a picture that has not arrived, the view also gets the id
//! of its *small copy*, a scaled-down version inside an event, which a screen can show meanwhile.

use kukuri_domain::{TopicId, file::MediaKind, mailbox::SmallCopy};

use crate::{
    Failure,
    ports::FileKey,
    use_cases::context::{Running, Stored},
    views::{Availability, EntryView, FileState, FileView, PostView},
};

impl Stored {
    /// Fills in how much this device has of each of these files, which all belong to one topic.
    pub(crate) async fn add_availability(
        &self,
        node: Option<&Running>,
        topic: TopicId,
        files: Vec<&mut FileView>,
    ) -> Result<(), Failure> {
        let keys = Vec::from_iter(files.iter().map(|file| FileKey {
            topic,
            file: file.id,
        }));
        let all = self.load_availability(node, &keys).await?;
        for (file, availability) in files.into_iter().zip(all) {
            file.availability = availability;
        }
        Ok(())
    }

    /// Does the same as `add_availability` for the files of key-value entries.
    pub(crate) async fn add_entry_files(
        &self,
        node: Option<&Running>,
        topic: TopicId,
        entries: &mut [EntryView],
    ) -> Result<(), Failure> {
        let files = Vec::from_iter(
            entries
                .iter_mut()
                .filter_map(|entry| entry.file.as_deref_mut()),
        );
        self.add_availability(node, topic, files).await
    }

    /// Reads the state of files: with the live progress if a node is running, and otherwise from the records alone.
    pub(super) async fn load_availability(
        &self,
        node: Option<&Running>,
        keys: &[FileKey],
    ) -> Result<Vec<Availability>, Failure> {
        match (node.and_then(|node| node.files.as_deref()), &self.library) {
            (Some(files), _) => files.availability(keys).await,
            (None, Some(library)) => library.availability(keys).await,
            (None, None) => Ok(vec![Availability::default(); keys.len()]),
        }
    }

    /// Sets `small_copy` on each picture of a post that this device lacks. Call `add_availability` first.
    ///
    /// Copies are shown only in private topics, and not for muted authors.
    pub(crate) async fn add_small_copies(
        &self,
        topic: TopicId,
        post: &mut PostView,
    ) -> Result<(), Failure> {
        if post.files.iter().any(is_missing_picture)
            && !self.store.muted().await?.contains(&post.event.author())
        {
            self.add_small_copies_even_if_muted(topic, post).await?;
        }
        Ok(())
    }

    /// Like [`add_small_copies`](Self::add_small_copies), but also for the post of a muted author.
    pub(crate) async fn add_small_copies_even_if_muted(
        &self,
        topic: TopicId,
        post: &mut PostView,
    ) -> Result<(), Failure> {
        // Check whether the post is deleted. A stored deletion may name only the post, and not its small copies.
        if post.deleted_at.is_some() || !post.files.iter().any(is_missing_picture) {
            return Ok(());
        }
        let events = self.store.small_copies(topic, &post.event).await?;
        let copies = events.iter().filter_map(SmallCopy::read);
        let copies = Vec::from_iter(copies.filter(|copy| copy.belongs_to(&post.event)));
        let Some(library) = self.library.as_ref().filter(|_| !copies.is_empty()) else {
            return Ok(());
        };
        if !library.private_topics().await?.contains(&topic) {
            return Ok(());
        }
        let ids = copies.iter().map(SmallCopy::id).collect();
        let live = self.store.get_live(topic, ids).await?;
        let is_live = |copy: &&SmallCopy<'_>| live.iter().any(|it| it.event.id() == copy.id());
        for file in post.files.iter_mut().filter(|it| is_missing_picture(it)) {
            let of_file = |copy: &&SmallCopy<'_>| copy.file == file.id.hash();
            file.small_copy = copies
                .iter()
                .filter(of_file)
                .find(is_live)
                .map(SmallCopy::id);
        }
        Ok(())
    }
}

fn is_missing_picture(file: &FileView) -> bool {
    let state = file.availability.state;
    file.kind == MediaKind::Picture && !matches!(state, FileState::Here | FileState::Forgotten)
}
