//! Sets the title or the description of a private topic for all members.
//!
//! It only writes an entry, which `topics::views` reads. Must never change the name by which requests find the topic.

use kukuri_domain::{TopicRef, shared_text::SharedText};

use crate::{
    Failure,
    catalogue::problems::{CommunityProblem, MemberProblem, TopicProblem},
    engine::members,
    use_cases::{account::preferences::write, context::Running, lookup::rosters::group_of},
    views::SentView,
};

impl Running {
    /// Sets the text, or removes it if `text` is empty. Returns `None` if that changes nothing.
    pub(crate) async fn set_shared_text(
        &self,
        topic: &TopicRef,
        which: SharedText,
        text: &str,
    ) -> Result<Option<SentView>, Failure> {
        let text = which.clean(text).ok_or_else(|| refusal(which, text))?;
        let text = (!text.is_empty()).then_some(text);
        let handle = self.resolve_handle(topic).await?;
        let admins = members::admins(&group_of(&handle)?.roster().await?);
        let me = self.stored.profile.author;
        let current = {
            let view = self.build_topic_view(&handle).await?;
            if view.talk.is_some() {
                return Err(TopicProblem::TitleOfDirectMessage.into());
            }
            view.shared_text(which)
                .map(|it| (it.by.pubkey, it.text.clone()))
        };
        if !admins.contains(&me) {
            return Err(MemberProblem::NotAnAdmin.into());
        }
        // The same text of another admin is written again, so that it still counts after that admin is removed.
        if current == text.clone().map(|text| (me, text)) {
            return Ok(None);
        }
        let change = write(which.key(), text)?;
        let mut written = self.write_any_entries(topic, vec![change]).await?;
        Ok(written.pop().map(|entry| SentView {
            id: entry.revision,
            state: entry.state,
        }))
    }
}

/// The failure for a text that [`SharedText::clean`] has refused.
fn refusal(which: SharedText, text: &str) -> Failure {
    match which {
        SharedText::Title => TopicProblem::BadTitle.into(),
        SharedText::Description => {
            let chars = text.trim().chars().count();
            CommunityProblem::LongTopicDescription { chars }.into()
        }
    }
}
