//! Parses links to public topics, joins by them, and counts how many people write in a topic.
//!
//! A link must never join under a name that is or was private, unless the user asks for the public topic. A link can
//! also name a founder, whose moderation the user may follow. Joining does not choose that founder: another request
//! does.

use kukuri_domain::{TopicRef, topic::TopicLink};

use crate::{
    Failure,
    catalogue::problems::TopicProblem,
    engine::topic_names::check_name,
    use_cases::{
        context::{Local, Stored},
        lookup::{scope::Scope, topics::JoinTarget},
    },
    views::TopicView,
};

const WEEK_MS: u64 = 7 * 24 * 60 * 60 * 1_000;

pub(crate) fn parse_link(text: &str) -> Result<TopicLink, Failure> {
    let link: TopicLink = text.parse().map_err(|_| TopicProblem::DamagedLink)?;
    check_name(&link.name)?;
    Ok(link)
}

impl Local {
    /// Joins the public topic of a link. Without `is_public`, it fails if a private topic has that name.
    pub(crate) async fn join_link(
        &self,
        text: &str,
        is_public: bool,
    ) -> Result<TopicView, Failure> {
        let link = parse_link(text)?;
        let stored = self.stored();
        if !is_public && stored.book.joined_topic(link.id()).await?.is_none() {
            let topic = TopicRef::Name(link.name.clone());
            if let JoinTarget::Private(_) = stored.resolve_join_target(&topic, false).await? {
                return Err(TopicProblem::LinkToPrivateName { topic }.into());
            }
        }
        self.enter_topic(JoinTarget::Public(link.name), None).await
    }
}

impl Stored {
    /// Counts the people who posted in the last seven days.
    pub(crate) async fn count_writers(
        &self,
        topic: &TopicRef,
        scope: Scope,
    ) -> Result<usize, Failure> {
        let (_, source) = self.resolve_source(topic, scope).await?;
        let since = self.now().0.saturating_sub(WEEK_MS);
        let writers = self.store.writers(source.shown()).await?;
        Ok(writers.iter().filter(|it| it.last.at().0 >= since).count())
    }
}
