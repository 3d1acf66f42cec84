//! The requests for drafts, the preferences of topics, the read marks of the inbox, and notifications.

use kukuri_domain::{EventId, TopicRef, UnixMs};

use super::{InboxQuery, Running, Stored};
use crate::{
    Failure,
    engine::TopicHandle,
    preferences::{InviteLabel, Reader, Writer},
    views::{InboxItemView, NotificationView, NotifyLevel, TopicPreferences},
};

impl Stored {
    pub(super) async fn preferences(&self) -> Result<Reader<'_>, Failure> {
        Reader::open(self.store.as_ref(), self.book.as_ref(), self.profile.author).await
    }

    pub(super) async fn draft(
        &self,
        topic: &TopicRef,
        thread: Option<EventId>,
    ) -> Result<Option<String>, Failure> {
        let topic = self.find(topic).await?.id;
        self.preferences().await?.draft(topic, thread).await
    }

    pub(super) async fn topic_preferences(&self) -> Result<Vec<TopicPreferences>, Failure> {
        self.preferences().await?.topics().await
    }

    pub(super) async fn flagged_inbox(
        &self,
        query: InboxQuery,
    ) -> Result<Vec<InboxItemView>, Failure> {
        let mut items = self.inbox(query).await?;
        self.preferences().await?.flag_new(&mut items).await?;
        Ok(items)
    }

    pub(super) async fn notifications(
        &self,
        topic: &TopicRef,
        ids: Vec<EventId>,
    ) -> Result<Vec<NotificationView>, Failure> {
        let joined = self.find(topic).await?;
        let level = self.preferences().await?.notify_level(joined.id).await?;
        if level == NotifyLevel::None {
            return Ok(Vec::new());
        }
        let (own, muted) = (self.own_author().await?, self.store.muted().await?);
        let mut posts = self.posts(topic, ids).await?;
        posts.retain(|post| {
            let author = post.author.pubkey;
            author != own.pubkey && post.deleted_at.is_none() && !muted.contains(&author)
        });
        posts.sort_by_key(|post| post.event.order());
        let views = posts.into_iter().map(|post| NotificationView {
            topic: joined.name.clone(),
            is_for_me: post.addresses(&own),
            post,
        });
        let views = views.filter(|view| view.is_for_me || level == NotifyLevel::All);
        Ok(views.collect())
    }
}

impl Running {
    pub(super) async fn set_draft(
        &self,
        topic: &TopicRef,
        thread: Option<EventId>,
        text: &str,
    ) -> Result<(), Failure> {
        let (topic, shared) = (self.stored.find(topic).await?.id, self.shared().await?);
        let writer = &self.devices.preferences;
        writer.set_draft(shared.as_ref(), topic, thread, text).await
    }

    pub(super) async fn set_topic_preferences(
        &self,
        topic: &TopicRef,
        is_muted: Option<bool>,
        notify: Option<NotifyLevel>,
    ) -> Result<(), Failure> {
        let (topic, writer) = (self.stored.find(topic).await?.id, &self.devices.preferences);
        if let Some(is_muted) = is_muted {
            let shared = self.shared().await?;
            writer.set_muted(shared.as_ref(), topic, is_muted).await?;
        }
        if let Some(level) = notify {
            writer.set_notify_level(topic, level).await?;
        }
        Ok(())
    }

    pub(super) async fn mark_inbox_read(
        &self,
        ids: Vec<String>,
        until: Option<UnixMs>,
    ) -> Result<(), Failure> {
        let query = InboxQuery {
            limit: Writer::INBOX_ITEMS,
            before: None,
        };
        let (newest, shared) = (self.stored.inbox(query).await?, self.shared().await?);
        let writer = &self.devices.preferences;
        writer
            .mark_inbox_read(shared.as_ref(), ids, until, &newest)
            .await
    }

    pub(super) async fn label_invite(
        &self,
        invite: EventId,
        label: InviteLabel<'_>,
    ) -> Result<(), Failure> {
        let (shared, writer) = (self.shared().await?, &self.devices.preferences);
        writer
            .set_invite_label(shared.as_ref(), invite, label)
            .await
    }

    async fn shared(&self) -> Result<Option<TopicHandle>, Failure> {
        Ok(self.devices.shared().await?.map(|shared| shared.topic))
    }
}
