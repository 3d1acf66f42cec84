//! Builds the parts of a private topic's view that are about its invites. They need a running node.

use kukuri_domain::{EventId, TopicId};
use kukuri_protocol::mailbox::{RelayState, RequestState, Status};

use crate::{
    Failure,
    use_cases::context::Stored,
    views::{InviteNewsView, JoiningView, topic_parts::InviteDetails},
};

impl Stored {
    pub(super) async fn load_invite_details(&self, id: TopicId) -> Result<InviteDetails, Failure> {
        let topic = self.engine.as_ref().and_then(|engine| engine.topic(&id));
        let Some(group) = topic.and_then(|it| it.group().cloned()) else {
            return Ok(InviteDetails::default());
        };
        let news = group.invite_news();
        let status = match &self.mailboxes {
            Some(mailboxes) if news.is_awaited_kept || !news.admitted.is_empty() => {
                mailboxes.status(id).await.unwrap_or_default()
            }
            _ => Status::default(),
        };
        let mut details = InviteDetails::default();
        let now = self.now();
        if let Some((inviter, invite)) = news.awaited_inviter.zip(news.awaited_key) {
            details.joining = Some(Box::new(JoiningView {
                inviter: self.get_author(inviter).await?,
                words: self.safety_words.get(group.id(), invite).await?,
                is_kept: news.is_awaited_kept,
                is_in_mailbox: status.evidence.request == Some(RequestState::Deposited),
                is_no_longer_valid: status.evidence.request == Some(RequestState::Refused),
                has_expired: news.awaited_until.is_some_and(|end| end <= now),
            }));
        }
        let outdated = news.outdated.iter().filter(|(_, until)| now < *until);
        let mut view = InviteNewsView {
            outdated: outdated.map(|(key, _)| EventId(key.0)).collect(),
            ..InviteNewsView::default()
        };
        for (person, _) in news.shut_out.iter().filter(|(_, until)| now < *until) {
            view.shut_out.push(self.get_author(*person).await?);
        }
        let mut relays = status.relays.values();
        view.is_in_mailbox =
            !news.admitted.is_empty() && relays.any(|(state, _)| *state == RelayState::Ready);
        for (person, statement) in &news.admitted {
            view.admitted.push(self.get_author(*person).await?);
            view.is_in_mailbox &= status.evidence.deposited.contains(statement);
        }
        details.news = (view != InviteNewsView::default()).then(|| Box::new(view));
        Ok(details)
    }
}
