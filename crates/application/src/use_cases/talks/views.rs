//! Adds to the view of a topic what is known about it as a talk.
//!
//! `topic_views` calls this. The other person, the first messages and the earlier talks come from the store. The phase
//! of a talk needs its membership log, so only a running node adds it.

mod earlier;
mod first_messages;

use kukuri_domain::TopicId;

use crate::{
    Failure,
    engine::talks::{
        all_talks,
        first_messages::{ReceivedMessages, find, list_received},
    },
    use_cases::context::{Running, Stored},
    views::{TalkView, TopicView},
};

impl Running {
    /// Adds where each talk stands to views that already say which of them are talks.
    pub(crate) async fn add_talk_states(&self, topics: &mut [TopicView]) -> Result<(), Failure> {
        if topics.iter().all(|topic| topic.talk.is_none()) {
            return Ok(());
        }
        let ids: Vec<TopicId> = topics.iter().map(|topic| topic.id).collect();
        let joined = self
            .talks
            .list_joined(|talk| ids.contains(&talk.topic))
            .await?;
        for topic in topics {
            let joined = joined.iter().find(|joined| joined.talk.topic == topic.id);
            if let Some((talk, joined)) = topic.talk.as_mut().zip(joined) {
                talk.has_come = Some(joined.has_other());
                talk.is_over = joined.is_over();
                talk.has_lost_device = joined.has_lost_device();
                talk.hold = self.talks.hold_of(joined).await?;
                if let Some(mailboxes) = &self.stored.mailboxes {
                    let sent = mailboxes.list_deposited_messages(topic.id).await;
                    for message in &mut talk.lines {
                        message.is_in_mailbox = message.author.pubkey == self.stored.profile.author
                            && sent
                                .iter()
                                .any(|it| it.at == message.at && it.text == message.text);
                    }
                }
                if let Some((group, invite)) = joined.unanswered_invite() {
                    talk.words = Some(self.stored.safety_words.get(group, invite).await?);
                }
            }
        }
        Ok(())
    }
}

impl Stored {
    /// Adds the other person to the view of each talk, and counts the posts of the earlier talks with them.
    pub(crate) async fn add_talks(&self, topics: &mut [TopicView]) -> Result<(), Failure> {
        let talks = all_talks(self.store.as_ref()).await?;
        let messages = list_received(self.store.as_ref()).await?;
        for topic in topics.iter_mut() {
            if let Some(talk) = talks.iter().find(|talk| talk.topic == topic.id) {
                topic.talk = Some(TalkView {
                    with: self.get_profile(talk.person).await?.author,
                    has_come: None,
                    is_over: false,
                    has_lost_device: false,
                    words: None,
                    message: find(&messages, talk.person, talk.topic)
                        .and_then(ReceivedMessages::summary)
                        .filter(|_| topic.posts == 0),
                    lines: self.list_first_messages(&messages, talk).await?,
                    hold: None,
                });
                let earlier = self.list_earlier_talks(talk, &talks).await?;
                self.count_earlier(topic, earlier).await?;
            }
        }
        Ok(())
    }
}
