//! The requests with which front ends list, fetch, keep, open and remove files, and set profile and topic photos.
//!
//! A *kept* file is never evicted. A *forgotten* one is removed for good, and is not fetched again. A *use* is an
//! event's reference to a file. Requests that only change records work without a running node, and the next node to
//! start acts on them.
//!
//! A private topic whose owner key was stolen is replaced by a new one, which also shows the posts of the old one. So
//! files are looked up in those *earlier* topics too.

mod keep_topic;
mod small_copies;

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
    path::PathBuf,
};

use kukuri_domain::{AuthorId, EventId, EventOrder, FileId, TopicId, TopicRef, topic::Visibility};

use super::Files;
use crate::{
    Failure,
    catalogue::problems::{AttachmentProblem, UserFileProblem},
    engine::members,
    ports::{
        Crop, FileChange, FileKey, FileUse, FileUseQuery, PreviewSize, UsedBy,
        circles::circle_topic,
    },
    use_cases::{
        context::{Local, PAGE_POSTS_MAX, Running, Stored},
        lookup::{
            rosters::group_of,
            scope::{Scope, Source},
        },
    },
    views::{
        FileDetails, FileProgress, FileUsage, FileView, ForgottenView, InspectedFile, PhotosView,
        PlayableFile, PostView,
    },
};

/// The most files that one `file.look` request considers.
const LOOKED_AT_MAX: usize = 256;

impl Local {
    pub(crate) async fn list_posts_with_files(
        &self,
        topic: &TopicRef,
        limit: u32,
        before: Option<EventId>,
        scope: Scope,
    ) -> Result<Vec<PostView>, Failure> {
        let stored = self.stored();
        let (_, source) = stored.resolve_source(topic, scope).await?;
        let limit = limit.clamp(1, PAGE_POSTS_MAX);
        let before = match before {
            Some(event) => Some(stored.find_order(&source, event).await?),
            None => None,
        };
        let mut events = Vec::new();
        // A screen may combine the posts of several stored topics, so take a page from each and merge them.
        for topic in source.all_shown() {
            events.extend(
                stored
                    .list_events_with_files(&source, topic, before, limit)
                    .await?,
            );
        }
        events.sort_by_key(|event| Reverse(*event));
        events.truncate(limit as usize);
        let ids = events.iter().map(|event| event.id).collect();
        let mut posts = stored.get_shown_posts(&source, ids).await?;
        posts.sort_by_key(|post| Reverse(post.event.order()));
        self.complete_posts(&source, posts).await
    }

    /// Describes a file, and lists the people who hold it. A running node first asks them whether they still do.
    pub(crate) async fn show_file(
        &self,
        topic: &TopicRef,
        file: FileId,
    ) -> Result<FileDetails, Failure> {
        let stored = self.stored();
        let (key, mut file) = self.stored().find_file(topic, file).await?;
        if let Some(files) = self.files() {
            files.ask_holders(key).await?;
        }
        stored
            .add_availability(self.running(), key.topic, vec![&mut file])
            .await?;
        let record = stored.store.file_records(vec![key]).await?.pop();
        let endpoints = record.map(|record| record.holders).unwrap_or_default();
        let mut holders = Vec::new();
        if !endpoints.is_empty() {
            // Map the holding devices to people. In a private topic the membership log says whose they are, and in a
            // public one only the peers who have proved their author are known.
            let people = match self.load_roster(key.topic).await? {
                Some(roster) => {
                    let people = members::endpoints(&roster).into_iter();
                    let people = people
                        .filter(|(_, theirs)| endpoints.iter().any(|peer| theirs.contains(peer)));
                    people.map(|(person, _)| person).collect()
                }
                None => {
                    let topic = self
                        .running()
                        .and_then(|node| node.engine.topic(&key.topic));
                    BTreeSet::from_iter(
                        endpoints
                            .iter()
                            .filter_map(|peer| topic.as_ref()?.author_of(*peer)),
                    )
                }
            };
            for person in people {
                holders.push(stored.get_profile(person).await?.author);
            }
        }
        Ok(FileDetails { file, holders })
    }

    /// Handles files that have appeared on the screen: queues those that are fetched automatically, and returns the
    /// state of each.
    pub(crate) async fn look_at_files(
        &self,
        topic: &TopicRef,
        files: Vec<FileId>,
    ) -> Result<Vec<FileProgress>, Failure> {
        let stored = self.stored();
        let mut keys = Vec::new();
        let topic = stored.find_readable(topic).await?.id;
        let earlier = stored.list_earlier_topics(topic).await?;
        for file in files.into_iter().take(LOOKED_AT_MAX) {
            let named = stored.find_use(topic, &earlier, file).await?;
            keys.extend(named.map(|named| named.key));
        }
        if let Some(files) = self.files()
            && let Err(failure) = files.look_at(&keys).await
        {
            // Go on, because the files that this device already has can still be shown.
            tracing::debug!(why = %failure.in_one_line(), "failed to want the files in view");
        }
        let all = keys
            .iter()
            .zip(stored.load_availability(self.running(), &keys).await?);
        Ok(all
            .map(|(key, availability)| FileProgress {
                id: key.file,
                availability,
            })
            .collect())
    }

    pub(crate) async fn fetch_file(
        &self,
        topic: &TopicRef,
        file: FileId,
    ) -> Result<FileProgress, Failure> {
        let node = self.node()?;
        let topic = node.resolve_handle(topic).await?.keys().id;
        let key = self.stored().require_use(topic, file).await?.key;
        self.stored().library()?.want(key, false).await?;
        node.files()?.fetch(key).await;
        self.report_progress(key).await
    }

    pub(crate) async fn stop_file(
        &self,
        topic: &TopicRef,
        file: FileId,
    ) -> Result<FileProgress, Failure> {
        let (key, _) = self.stored().find_file(topic, file).await?;
        self.stored()
            .library()?
            .change(vec![(key, FileChange::Stop)])
            .await?;
        self.cancel_fetch(&[key]).await;
        self.report_progress(key).await
    }

    pub(crate) async fn keep_file(
        &self,
        topic: &TopicRef,
        file: FileId,
        is_kept: bool,
    ) -> Result<FileProgress, Failure> {
        let (key, _) = self.stored().find_file(topic, file).await?;
        let library = self.stored().library()?;
        if is_kept {
            library.want(key, true).await?
        } else {
            library.change(vec![(key, FileChange::Keep(false))]).await?
        }
        match self.files() {
            Some(files) if is_kept => files.fetch(key).await,
            Some(files) => files.announce(&[key]).await,
            None => {}
        }
        self.report_progress(key).await
    }

    pub(crate) async fn forget_file(
        &self,
        topic: &TopicRef,
        file: FileId,
    ) -> Result<FileProgress, Failure> {
        let (key, view) = self.stored().find_file(topic, file).await?;
        self.forget_file_keys(vec![(file, view.name)], vec![key])
            .await?;
        self.report_progress(key).await
    }

    /// Forgets the files that an author has posted, and returns their number.
    pub(crate) async fn forget_files_of(&self, author: AuthorId) -> Result<usize, Failure> {
        let stored = self.stored();
        let mut files = BTreeMap::new();
        let all = stored.store.file_uses(FileUseQuery::ALL).await?;
        let (mut uses, others): (Vec<_>, Vec<_>) =
            all.into_iter().partition(|named| named.author == author);
        // Spare the files that other people have posted too. Otherwise a spammer could repost them to get them removed.
        let muted = stored.store.muted().await?;
        let shared = others.iter().filter(|named| !muted.contains(&named.author));
        // Spare the user's own files and kept files too. This author's profile and topic photos are the exception,
        // because the node marks those as kept without the user having asked.
        let photos = uses.iter().filter(|named| named.by == UsedBy::Photo);
        let photos = BTreeSet::from_iter(photos.map(|named| named.key));
        let records = stored.store.all_file_records(None).await?.into_iter();
        let precious = records.filter(|it| it.is_own || it.is_kept && !photos.contains(&it.key));
        let spared = precious
            .map(|it| it.key)
            .chain(shared.map(|named| named.key));
        let spared = BTreeSet::from_iter(spared.map(|key| key.file.hash()));
        uses.retain(|named| !spared.contains(&named.key.file.hash()));
        for named in &uses {
            files.extend(
                stored
                    .build_file_view(named)
                    .await?
                    .map(|view| (view.id, view.name)),
            );
        }
        let count = files.len();
        self.forget_file_keys(
            Vec::from_iter(files),
            uses.iter().map(|named| named.key).collect(),
        )
        .await?;
        Ok(count)
    }

    pub(crate) async fn unforget_file(&self, file: FileId) -> Result<bool, Failure> {
        let was_forgotten = self.stored().store.unforget_file(file.hash()).await?;
        // Refresh the file on the screens of each running topic that refers to it.
        if let Some(node) = self.running().filter(|_| was_forgotten) {
            let mut keys = Vec::new();
            for key in node.engine.topics().iter().map(|topic| FileKey {
                topic: topic.keys().id,
                file,
            }) {
                if !self
                    .stored()
                    .store
                    .file_uses(FileUseQuery::Of(key))
                    .await?
                    .is_empty()
                {
                    keys.push(key);
                }
            }
            node.files()?.announce(&keys).await;
        }
        Ok(was_forgotten)
    }

    pub(crate) async fn locate_file(
        &self,
        topic: &TopicRef,
        file: FileId,
    ) -> Result<String, Failure> {
        let (key, _) = self.stored().find_file(topic, file).await?;
        self.report_path(key, self.stored().library()?.locate(key).await)
            .await
    }

    /// Returns the path and type of a file that a screen may play. Files of public topics are refused.
    pub(crate) async fn locate_playable_file(
        &self,
        topic: &TopicRef,
        file: FileId,
    ) -> Result<PlayableFile, Failure> {
        if self.stored().find_readable(topic).await?.visibility != Visibility::Private {
            return Err(AttachmentProblem::NotPlayedInPublic.into());
        }
        let path = self.locate_file(topic, file).await?;
        let media = self.stored().library()?.media_type(file).await?;
        let mime = media.playable().ok_or(AttachmentProblem::NotPlayable)?;
        Ok(PlayableFile {
            path,
            mime: mime.to_owned(),
        })
    }

    pub(crate) async fn copy_for_opening(
        &self,
        topic: &TopicRef,
        file: FileId,
        name: Option<String>,
    ) -> Result<String, Failure> {
        let (key, view) = self.stored().find_file(topic, file).await?;
        let name = name.unwrap_or(view.name);
        self.report_path(
            key,
            self.stored().library()?.copy_for_opening(key, &name).await,
        )
        .await
    }

    /// Returns the path of a picture's preview.
    ///
    /// Refuses a hidden picture: one that was fetched automatically in a public topic and is not cleared for display.
    pub(crate) async fn locate_preview(
        &self,
        topic: TopicId,
        file: FileId,
        size: PreviewSize,
    ) -> Result<String, Failure> {
        let earlier = self.stored().list_earlier_topics(topic).await?;
        let mut key = FileKey { topic, file };
        if !earlier.is_empty()
            && let Some(named) = self.stored().find_use(topic, &earlier, file).await?
        {
            key = named.key;
        }
        let records = self.stored().store.file_records(vec![key]).await?;
        if records.iter().any(|record| record.is_hidden) {
            return Err(AttachmentProblem::PictureHidden.into());
        }
        self.report_path(key, self.stored().library()?.preview(key, size).await)
            .await
    }

    /// Converts a file's path to text. If the file turned out to be damaged, it queues the file again and tells the
    /// listeners.
    async fn report_path(
        &self,
        key: FileKey,
        found: Result<PathBuf, Failure>,
    ) -> Result<String, Failure> {
        let damaged = AttachmentProblem::StoredFileDamaged.into();
        if let Some(files) = self.files()
            && found
                .as_ref()
                .is_err_and(|failure| failure.problem.as_deref() == Some(&damaged))
        {
            files.requeue(key.file).await?;
            files.announce(&[key]).await;
        }
        let not_text = |path: std::ffi::OsString| UserFileProblem::FileNameNotText {
            file: path.display().to_string(),
        };
        Ok(found?.into_os_string().into_string().map_err(not_text)?)
    }

    /// Removes `files` for good, each given with its name, and cancels their downloads.
    ///
    /// `keys` names the topics whose screens need an update even if the file has no record there.
    async fn forget_file_keys(
        &self,
        files: Vec<(FileId, String)>,
        mut keys: Vec<FileKey>,
    ) -> Result<(), Failure> {
        keys.extend(self.stored().library()?.forget(files).await?);
        keys.sort();
        keys.dedup();
        self.cancel_fetch(&keys).await;
        Ok(())
    }

    async fn cancel_fetch(&self, keys: &[FileKey]) {
        if let Some(files) = self.files() {
            files.cancel(keys).await;
        }
    }

    async fn report_progress(&self, key: FileKey) -> Result<FileProgress, Failure> {
        let availability = self
            .stored()
            .load_availability(self.running(), &[key])
            .await?
            .pop()
            .unwrap_or_default();
        Ok(FileProgress {
            id: key.file,
            availability,
        })
    }

    fn files(&self) -> Option<&Files> {
        self.running()?.files.as_deref()
    }
}

impl Running {
    pub(crate) async fn list_photos(&self) -> Result<PhotosView, Failure> {
        self.files()?.photos().await
    }

    /// Sets the photo of a private topic, or the user's profile photo if `topic` is `None`.
    ///
    /// `picture` is the path of an image and how to crop it. `None` removes the photo.
    pub(crate) async fn set_photo(
        &self,
        topic: Option<&TopicRef>,
        picture: Option<(&str, Crop)>,
    ) -> Result<(), Failure> {
        let Some(topic) = topic else {
            // Wait until all topics have started, so that each of them gets the photo.
            self.engine.all_topics().await;
            return self.files()?.set_own_photo(picture).await;
        };
        let topic = self.resolve_writable(topic).await?;
        group_of(&topic)?;
        // A direct message has no photo of its own.
        if self.build_topic_view(&topic).await?.talk.is_some() {
            return Err(AttachmentProblem::PhotoOfTalk.into());
        }
        self.files()?.set_topic_photo(&topic, picture).await
    }
}

impl Stored {
    pub(crate) async fn inspect_file(
        &self,
        path: &str,
        with_preview: bool,
    ) -> Result<InspectedFile, Failure> {
        self.library()?.inspect(path, with_preview).await
    }

    pub(crate) async fn measure_file_usage(&self) -> Result<FileUsage, Failure> {
        self.library()?.usage().await
    }

    pub(crate) async fn list_forgotten_files(&self) -> Result<Vec<ForgottenView>, Failure> {
        let forgotten = self.store.forgotten_files(None).await?.into_iter();
        Ok(forgotten
            .map(|one| ForgottenView {
                id: one.file,
                name: one.name,
                at: one.at,
            })
            .collect())
    }

    /// Finds a file of a topic, and describes it as the first event that refers to it does.
    async fn find_file(
        &self,
        topic: &TopicRef,
        file: FileId,
    ) -> Result<(FileKey, FileView), Failure> {
        let named = self
            .require_use(self.find_readable(topic).await?.id, file)
            .await?;
        let view = self.build_file_view(&named).await?;
        Ok((named.key, view.ok_or(AttachmentProblem::NoSuchFile)?))
    }

    async fn require_use(&self, topic: TopicId, file: FileId) -> Result<FileUse, Failure> {
        let earlier = self.list_earlier_topics(topic).await?;
        let named = self.find_use(topic, &earlier, file).await?;
        Ok(named.ok_or(AttachmentProblem::NoSuchFile)?)
    }

    /// Finds the first event that names a file in a topic, or else in one of the `earlier` topics that it has replaced.
    async fn find_use(
        &self,
        topic: TopicId,
        earlier: &[TopicId],
        file: FileId,
    ) -> Result<Option<FileUse>, Failure> {
        for &topic in [topic].iter().chain(earlier) {
            let uses = self
                .store
                .file_uses(FileUseQuery::Of(FileKey { topic, file }))
                .await?;
            if let Some(first) = uses.into_iter().next() {
                return Ok(Some(first));
            }
        }
        Ok(None)
    }

    /// Lists the visible posts with files in one stored topic, newest first.
    ///
    /// It returns at least `limit` posts if the topic has that many, and may return more.
    async fn list_events_with_files(
        &self,
        source: &Source,
        topic: TopicId,
        mut before: Option<EventOrder>,
        limit: u32,
    ) -> Result<Vec<EventOrder>, Failure> {
        let muted = self.store.muted().await?;
        let mut events = Vec::new();
        while events.len() < limit as usize {
            let uses = self
                .store
                .file_uses(FileUseQuery::Posts {
                    topic,
                    before,
                    limit,
                })
                .await?;
            let Some(last) = uses.last() else { break };
            before = Some(last.event);
            let shown = uses
                .iter()
                .filter(|it| !muted.contains(&it.author) && !source.hides(it.event.id));
            events.extend(shown.map(|named| named.event));
            events.dedup();
        }
        Ok(events)
    }

    /// Describes a file as the event of `named` does. Returns `None` if that event is no longer stored.
    async fn build_file_view(&self, named: &FileUse) -> Result<Option<FileView>, Failure> {
        let topic = named.key.topic;
        let id = named.event.id;
        let mut events = self.store.get(topic, vec![id]).await?;
        // A flood of spam may have pushed the event out of the public topic. A moderated community keeps the events of
        // approved people in a second topic too, so look there.
        if events.is_empty()
            && let Some(circle) = circle_topic(self.book.as_ref(), topic).await?
        {
            events = self.store.get(circle, vec![id]).await?;
        }
        let mut files = events
            .iter()
            .flat_map(|stored| FileView::all_of(&stored.event));
        Ok(files.find(|file| file.id == named.key.file))
    }
}
