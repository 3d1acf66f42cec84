//! The lines of a talk that has not opened, as requests show and write them.
//!
//! Must never show a line whose post is stored, nor say that anybody has a line.

use kukuri_domain::{AuthorId, EventId, TopicId, TopicRef, UnixMs};

use crate::{
    Failure,
    engine::{
        TopicHandle,
        invitations::{
            Talk, all_talks,
            first_messages::{self, LINES_MAX, Line, Noted, post_at},
            waiting_lines::waiting_in,
        },
    },
    ports::{Page, PostState},
    use_cases::{
        browsers::RequestKey,
        context::{Running, Stored},
    },
    views::{Changed, FirstLine, NodeEvent, PostView, SentView},
};

impl Running {
    /// Stores a post as a line, if the topic is a talk that has not let this device in. `is_plain` says that
    /// it has no files and is no reply.
    pub(crate) async fn write_line(
        &self,
        topic: &TopicHandle,
        text: &str,
        is_plain: bool,
        key: Option<&RequestKey>,
    ) -> Result<Option<PostView>, Failure> {
        let Some((talk, event)) = self.talks.sign_line(topic, text, is_plain).await? else {
            return Ok(None);
        };
        if let Some(key) = key {
            let browsers = self.stored.browsers()?;
            browsers.journal(key, talk.topic, event.id()).await?;
        }
        self.talks.keep_line(&talk, event.clone()).await?;
        self.send_lines(topic).await;
        self.engine.broadcast(NodeEvent::changed(Changed::Inbox));
        let author = topic.own_author();
        let post = PostView::bare(event, self.stored.now(), PostState::default());
        Ok(Some(PostView { author, ..post }))
    }

    /// Edits a waiting line, or with `None` deletes it. Returns `None` if no line with this id waits.
    pub(crate) async fn change_line(
        &self,
        topic: &TopicHandle,
        id: EventId,
        text: Option<&str>,
    ) -> Result<Option<SentView>, Failure> {
        let Some(id) = self.talks.change_line(topic, id, text).await? else {
            return Ok(None);
        };
        self.send_lines(topic).await;
        self.engine.broadcast(NodeEvent::changed(Changed::Inbox));
        let state = PostState::default();
        Ok(Some(SentView { id, state }))
    }

    /// Hands the own lines to a shared topic, if this is a talk that has not opened.
    pub(crate) async fn send_lines(&self, topic: &TopicHandle) {
        if topic.group().is_some() {
            self.talks.send_lines_of(topic.keys().id).await;
        }
    }

    pub(crate) async fn mark_lines_seen(
        &self,
        topic: &TopicRef,
        up_to: UnixMs,
    ) -> Result<(), Failure> {
        let id = self.stored.find_topic(topic).await?.id;
        if let Some(talk) = self.stored.find_talk(id).await? {
            let notes = self.engine.notes();
            notes.mark_lines_seen(talk.person, id, up_to).await?;
            self.engine.broadcast(NodeEvent::changed(Changed::Inbox));
        }
        Ok(())
    }
}

impl Stored {
    /// The lines of both people whose posts are not stored, oldest first.
    pub(crate) async fn list_first_lines(
        &self,
        noted: &[Noted],
        talk: &Talk,
    ) -> Result<Vec<FirstLine>, Failure> {
        let store = self.store.as_ref();
        let me = self.profile.author;
        let mut own = Vec::new();
        // The versions on this device count, and not those in a seal.
        let mut known = Vec::new();
        for line in waiting_in(store, talk).await? {
            known.push(line.at);
            if let Some(post) = &line.post {
                own.push((Line::new(line.at, post.content(), 0), line.id()));
            }
        }
        if let Some(old) = talk.moved_from {
            let page = Page {
                author: Some(me),
                ..Page::newest(LINES_MAX as u32)
            };
            for post in store.posts(old, page, me).await? {
                let at = post.event.order().at();
                known.push(at);
                if post.deleted_at.is_none() {
                    own.push((Line::new(at, post.text(), post.event.files().len()), None));
                }
            }
        }
        let mut lines = Vec::new();
        for (line, id) in own {
            if post_at(store, me, talk.topic, me, line.at).await?.is_none() {
                let view = self.build_line_view(me, line).await?;
                lines.push(FirstLine { id, ..view });
            }
        }
        for line in self
            .list_noted_lines(noted, talk.person, talk.topic)
            .await?
        {
            if line.author.pubkey != me || !known.contains(&line.at) {
                lines.push(line);
            }
        }
        lines.sort_by_key(|line| line.at);
        Ok(lines)
    }

    /// The lines that came from a person and from the user's other devices, oldest first.
    pub(crate) async fn list_noted_lines(
        &self,
        noted: &[Noted],
        person: AuthorId,
        talk: TopicId,
    ) -> Result<Vec<FirstLine>, Failure> {
        let me = self.profile.author;
        let mut lines = Vec::new();
        for note in noted {
            if note.talk() != talk
                || ![person, me].contains(&note.by)
                || self.store.muted().await?.contains(&note.by)
            {
                continue;
            }
            for (line, post) in note.lines_with_posts(self.store.as_ref(), me).await? {
                if post.is_none() {
                    let is_new = note.by != me && line.at > note.seen_up_to;
                    let view = self.build_line_view(note.by, line).await?;
                    lines.push(FirstLine { is_new, ..view });
                }
            }
        }
        lines.sort_by_key(|line| line.at);
        Ok(lines)
    }

    /// How many lines of a talk the user has not seen.
    pub(crate) async fn count_new_lines(
        &self,
        noted: &[Noted],
        id: TopicId,
    ) -> Result<u64, Failure> {
        if noted.iter().all(|note| note.talk() != id) {
            return Ok(0);
        }
        let Some(talk) = self.find_talk(id).await? else {
            return Ok(0);
        };
        let lines = self.list_noted_lines(noted, talk.person, id).await?;
        Ok(lines.iter().filter(|line| line.is_new).count() as u64)
    }

    /// Removes the posts that the user has seen as lines.
    pub(crate) async fn drop_seen_as_lines(
        &self,
        topic: TopicId,
        posts: &mut Vec<PostView>,
    ) -> Result<(), Failure> {
        let noted = first_messages::noted(self.store.as_ref()).await?;
        posts.retain(|post| {
            let note = first_messages::find(&noted, post.author.pubkey, topic);
            note.is_none_or(|note| post.event.order().at() > note.seen_up_to)
        });
        Ok(())
    }

    /// The own lines that wait in a topic, as the posts that they will be.
    pub(crate) async fn list_waiting_posts(
        &self,
        topic: TopicId,
    ) -> Result<Vec<PostView>, Failure> {
        let Some(talk) = self.find_talk(topic).await? else {
            return Ok(Vec::new());
        };
        let mut posts = Vec::new();
        for line in waiting_in(self.store.as_ref(), &talk).await? {
            if let Some(event) = line.post {
                let author = self.get_own_author().await?;
                let post = PostView::bare(event, line.at, PostState::default());
                posts.push(PostView { author, ..post });
            }
        }
        Ok(posts)
    }

    async fn find_talk(&self, topic: TopicId) -> Result<Option<Talk>, Failure> {
        let talks = all_talks(self.store.as_ref()).await?;
        Ok(talks.into_iter().find(|talk| talk.topic == topic))
    }

    async fn build_line_view(&self, by: AuthorId, line: Line) -> Result<FirstLine, Failure> {
        Ok(FirstLine {
            id: None,
            author: self.get_profile(by).await?.author,
            at: line.at,
            text: line.text,
            files: line.files,
            is_cut: line.is_cut,
            is_new: false,
            is_in_mailbox: false,
        })
    }
}
