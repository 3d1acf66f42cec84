//! Adds to the view of a topic what is known about it as a direct message (a *talk*).
//!
//! `topics::views` calls this. The store has the other person, the messages that are not posts yet (`first_messages`),
//! and the talks with the same person that this one has replaced (`earlier`). Whether the other person has joined, and
//! whether the talk is over, follows from its membership log, so only a running node adds that.

mod earlier;
mod first_messages;

use std::collections::BTreeMap;

use kukuri_domain::TopicId;

use crate::{
    Failure,
    engine::talks::{
        all_talks,
        first_messages::{ReceivedMessages, find, list_received},
    },
    use_cases::context::{Running, Stored},
    views::{TalkView, topic_parts::TopicState},
};

/// The view of each talk by its topic, with the earlier talks whose posts it shows.
pub(crate) type TalkDetails = BTreeMap<TopicId, (TalkView, Vec<TopicId>)>;

impl Running {
    /// Like [`Stored::load_talk_details`], and says where each talk stands, which only a running node knows.
    pub(crate) async fn load_talk_details(
        &self,
        topics: &[TopicState],
    ) -> Result<TalkDetails, Failure> {
        let mut details = self.stored.load_talk_details(topics).await?;
        if details.is_empty() {
            return Ok(details);
        }
        let running = self
            .talks
            .list_joined(|talk| details.contains_key(&talk.topic))
            .await?;
        for joined in &running {
            if let Some((talk, _)) = details.get_mut(&joined.talk.topic) {
                talk.has_come = Some(joined.has_other());
                talk.is_over = joined.is_over();
                talk.has_lost_device = joined.has_lost_device();
                talk.hold = self.talks.hold_of(joined).await?;
                // `lines` are the messages that are not posts yet. Mark those of the user whose copy is in a mailbox,
                // unless the other person may no longer have a device that knows the talk and would show them.
                if let Some(mailboxes) = &self.stored.mailboxes
                    && !talk.has_lost_device
                {
                    let sent = mailboxes.list_deposited_messages(joined.talk.topic).await;
                    for message in &mut talk.lines {
                        message.is_in_mailbox = message.author.pubkey == self.stored.profile.author
                            && sent
                                .iter()
                                .any(|it| it.at == message.at && it.text == message.text);
                    }
                }
                // Until the other person has joined, show the safety words, which the two can compare by voice.
                if let Some((group, invite)) = joined.unanswered_invite() {
                    talk.words = Some(self.stored.safety_words.get(group, invite).await?);
                }
            }
        }
        Ok(details)
    }
}

impl Stored {
    /// Returns the other person and the first messages for those of `topics` that are talks.
    pub(crate) async fn load_talk_details(
        &self,
        topics: &[TopicState],
    ) -> Result<TalkDetails, Failure> {
        let talks = all_talks(self.store.as_ref()).await?;
        let messages = list_received(self.store.as_ref()).await?;
        let mut details = TalkDetails::new();
        for topic in topics {
            if let Some(talk) = talks.iter().find(|talk| talk.topic == topic.id) {
                let mut earlier_lines = self.list_earlier_first_messages(&messages, talk).await?;
                if !earlier_lines.is_empty() && self.store.muted().await?.contains(&talk.person) {
                    earlier_lines.clear();
                }
                let view = TalkView {
                    with: self.get_profile(talk.person).await?.author,
                    has_come: None,
                    is_over: false,
                    has_lost_device: false,
                    words: None,
                    message: find(&messages, talk.person, talk.topic)
                        .and_then(ReceivedMessages::summary)
                        .filter(|_| topic.summary.posts == 0),
                    lines: self.list_first_messages(&messages, talk).await?,
                    earlier_lines,
                    hold: None,
                    opens_by_mailbox: false,
                };
                let earlier = self.list_earlier_talks(talk, &talks).await?;
                details.insert(topic.id, (view, earlier));
            }
        }
        Ok(details)
    }
}
