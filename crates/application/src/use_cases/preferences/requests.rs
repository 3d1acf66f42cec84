//! The requests for drafts, the preferences of topics, names, and the read marks of the inbox.

use kukuri_domain::{AuthorId, EventId, TopicRef, UnixMs};

use super::{InviteLabel, Named, Nickname, Reader, Writer};
use crate::{
    Failure,
    engine::TopicHandle,
    use_cases::{
        context::{Running, Stored},
        posts::inbox::InboxQuery,
        scope::Scope,
    },
    views::{AuthorView, NotifyLevel, TopicPreferences},
};

impl Stored {
    pub(crate) async fn preferences(&self) -> Result<Reader<'_>, Failure> {
        let author = self.profile.author;
        Reader::open(self.store.as_ref(), self.book.as_ref(), author, self.now()).await
    }

    pub(crate) async fn get_draft(
        &self,
        topic: &TopicRef,
        thread: Option<EventId>,
    ) -> Result<Option<String>, Failure> {
        let topic = self.find_readable(topic).await?.id;
        self.preferences().await?.draft(topic, thread).await
    }

    pub(crate) async fn list_topic_preferences(&self) -> Result<Vec<TopicPreferences>, Failure> {
        self.preferences().await?.topics().await
    }

    pub(crate) async fn list_shown_authors(&self) -> Result<Vec<AuthorView>, Failure> {
        let mut authors = Vec::new();
        for author in self.preferences().await?.shown_authors().await? {
            authors.push(self.get_profile(author).await?.author);
        }
        Ok(authors)
    }
}

impl Running {
    pub(crate) async fn set_draft(
        &self,
        topic: &TopicRef,
        thread: Option<EventId>,
        text: &str,
    ) -> Result<(), Failure> {
        let topic = self.stored.find_topic(topic).await?.id;
        let shared = self.find_devices_topic().await?;
        let writer = &self.devices.preferences;
        writer.set_draft(shared.as_ref(), topic, thread, text).await
    }

    pub(crate) async fn set_topic_preferences(
        &self,
        topic: &TopicRef,
        is_muted: Option<bool>,
        notify: Option<NotifyLevel>,
    ) -> Result<(), Failure> {
        let topic = self.stored.find_topic(topic).await?.id;
        let writer = &self.devices.preferences;
        if let Some(is_muted) = is_muted {
            let shared = self.find_devices_topic().await?;
            writer.set_muted(shared.as_ref(), topic, is_muted).await?;
        }
        if let Some(level) = notify {
            writer.set_notify_level(topic, level).await?;
        }
        Ok(())
    }

    pub(crate) async fn mark_inbox_read(
        &self,
        mut ids: Vec<String>,
        until: Option<UnixMs>,
        scope: Scope,
    ) -> Result<(), Failure> {
        if let Some(until) = until {
            let news = self.stored.list_community_news().await?.into_iter();
            let read = news.filter(|item| item.is_new && item.at <= until);
            let room = super::INBOX_MARKS_MAX.saturating_sub(ids.len());
            ids.extend(read.map(|item| item.id).take(room));
        }
        let query = InboxQuery {
            limit: Writer::INBOX_ITEMS,
            before: None,
        };
        let topics = self.stored.list_joined().await?;
        let sources = self.stored.load_sources(&topics, scope).await?;
        let newest = self.stored.list_inbox(&topics, &sources, query).await?;
        let shared = self.find_devices_topic().await?;
        let writer = &self.devices.preferences;
        writer
            .mark_inbox_read(shared.as_ref(), ids, until, &newest)
            .await
    }

    pub(crate) async fn label_invite(
        &self,
        invite: EventId,
        label: InviteLabel<'_>,
    ) -> Result<(), Failure> {
        let shared = self.find_devices_topic().await?;
        let writer = &self.devices.preferences;
        writer
            .set_invite_label(shared.as_ref(), invite, label)
            .await
    }

    pub(crate) async fn set_name(
        &self,
        named: Named,
        name: Option<Nickname<'_>>,
    ) -> Result<(), Failure> {
        let shared = self.find_devices_topic().await?;
        let writer = &self.devices.preferences;
        Box::pin(writer.set_name(shared.as_ref(), named, name)).await
    }

    pub(crate) async fn show_files_of(
        &self,
        author: AuthorId,
        is_shown: bool,
    ) -> Result<(), Failure> {
        let shared = self.find_devices_topic().await?;
        let writer = &self.devices.preferences;
        Box::pin(writer.set_shown(shared.as_ref(), author, is_shown)).await
    }

    async fn find_devices_topic(&self) -> Result<Option<TopicHandle>, Failure> {
        Ok(self.devices.shared().await?.map(|shared| shared.topic))
    }
}
