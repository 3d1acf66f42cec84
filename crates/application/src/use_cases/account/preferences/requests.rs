//! The requests that read and change the user's preferences, such as drafts, muted topics and nicknames.
//!
//! Most changes go to the *devices' topic*, the hidden private topic through which the user's devices sync.

use kukuri_domain::{AuthorId, EventId, TopicName, TopicRef};

use super::{InviteLabel, Named, Nickname, topics::Mute, write};
use crate::{
    Failure,
    engine::{
        TopicHandle,
        topic_names::{SPELLING_KEY, spelling_of},
    },
    use_cases::context::{Running, Stored},
    views::{AuthorView, DraftView, NotifyLevel, TopicPreferences},
};

impl Stored {
    pub(crate) async fn get_draft(
        &self,
        topic: &TopicRef,
        thread: Option<EventId>,
    ) -> Result<Option<String>, Failure> {
        let topic = self.find_readable(topic).await?.id;
        self.preferences().await?.draft(topic, thread).await
    }

    pub(crate) async fn list_drafts(&self) -> Result<Vec<DraftView>, Failure> {
        self.preferences().await?.drafts().await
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
            writer
                .set_mute(shared.as_ref(), topic, Mute::Lasting(is_muted))
                .await?;
        }
        if let Some(level) = notify {
            writer.set_notify_level(topic, level).await?;
        }
        Ok(())
    }

    pub(crate) async fn mute_topic_for(
        &self,
        topic: &TopicRef,
        duration_ms: u64,
    ) -> Result<(), Failure> {
        let mute = Mute::timed(self.stored.now(), duration_ms)?;
        let topic = self.stored.find_topic(topic).await?.id;
        let shared = self.find_devices_topic().await?;
        let writer = &self.devices.preferences;
        writer.set_mute(shared.as_ref(), topic, mute).await
    }

    pub(crate) async fn mark_topic_unread(
        &self,
        topic: &TopicRef,
        is_marked: bool,
    ) -> Result<(), Failure> {
        let topic = self.stored.find_topic(topic).await?.id;
        let shared = self.find_devices_topic().await?;
        let writer = &self.devices.preferences;
        writer
            .set_marked_unread(shared.as_ref(), topic, is_marked)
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
        writer.set_name(shared.as_ref(), named, name).await
    }

    pub(crate) async fn show_files_of(
        &self,
        author: AuthorId,
        is_shown: bool,
    ) -> Result<(), Failure> {
        let shared = self.find_devices_topic().await?;
        let writer = &self.devices.preferences;
        writer.set_shown(shared.as_ref(), author, is_shown).await
    }

    /// The devices' topic, if this device can write there.
    pub(crate) async fn find_devices_topic(&self) -> Result<Option<TopicHandle>, Failure> {
        Ok(self.devices.shared().await?.map(|shared| shared.topic))
    }

    /// Records how the user spelled the `name` of a topic that they have just founded or joined.
    ///
    /// Names are normalised, so the `typed` form is kept as the title. For a public topic it is the user's own
    /// preference. For a private topic it is an entry of that topic, which all members see.
    pub(crate) async fn keep_spelling(
        &self,
        topic: &TopicHandle,
        name: &TopicName,
        typed: Option<&str>,
    ) {
        let Some(typed) = typed else { return };
        let spelling = spelling_of(name, typed);
        let kept = async {
            if topic.group().is_none() {
                let named = Named::Spelling(topic.keys().id);
                self.set_name(named, Nickname::new(spelling.as_deref())?)
                    .await?;
            } else if spelling.is_some() {
                topic
                    .write_entries(vec![write(SPELLING_KEY, spelling.clone())?])
                    .await?;
            }
            Ok::<(), Failure>(())
        };
        // Only log a failure. The topic has been founded or joined by now, and works without its spelling.
        if let Err(failure) = kept.await {
            tracing::warn!(why = %failure.in_one_line(), "failed to keep the spelling of a topic");
        }
    }
}
