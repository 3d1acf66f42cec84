//! Shows in the views of topics and posts that a private topic was recreated after a theft.
//!
//! The owner has founded a new topic in place of the old one. Two kinds of entries *claim* that: a *notice* in the old
//! topic, and an *offer* in the new one. The view of the old topic gets a warning, and posts there that the thief may
//! have written are marked. The view of the new topic names the one that it replaces. Once the user has *moved* to the
//! new topic, the posts of that *earlier* topic are shown among the new one's.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{TopicId, TopicName, UnixMs};
use kukuri_protocol::membership::awaited_inviter;

use crate::{
    Failure,
    catalogue::Words,
    engine::{talks::all_talks, topic_names::can_be_recreated},
    use_cases::{
        context::Stored,
        devices::recovery::{
            notices::{Claim, Notices, Offer},
            record::TopicRecord,
            recreating::notice_text,
        },
    },
    views::{MoveState, PostView, ReplacedView, ReplacesView, topic_parts::MoveDetails},
};

impl Stored {
    /// Returns for each of these private topics the old topic that it continues, and the warning if it was recreated
    /// itself.
    pub(crate) async fn load_move_details(
        &self,
        groups: &[TopicId],
    ) -> Result<BTreeMap<TopicId, MoveDetails>, Failure> {
        let mut details = BTreeMap::new();
        if !groups.is_empty() {
            let offering = self.notices().list_offering().await?;
            let offers = self.notices().list_offers_in(&offering).await?;
            for &topic in groups {
                let replaced = self.find_warning(topic, &offers).await?.map(Box::new);
                let mut replaces = None;
                if offering.contains(&topic) {
                    replaces = self.find_old_topic(topic, &offers).await?.map(Box::new);
                }
                details.insert(topic, MoveDetails { replaced, replaces });
            }
        }
        Ok(details)
    }

    /// Lists the topics that may have [earlier ones](Self::list_earlier_topics): direct messages, and topics with an
    /// offer. A caller who goes through all topics need not ask about the others.
    pub(crate) async fn list_continuing_topics(&self) -> Result<BTreeSet<TopicId>, Failure> {
        let mut topics = self.notices().list_offering().await?;
        let talks = all_talks(self.store.as_ref()).await?;
        topics.extend(talks.iter().map(|talk| talk.topic));
        Ok(topics)
    }

    /// Lists the topics whose posts are shown among those of `topic`, newest first.
    ///
    /// Those are the topics from which the user has moved to it, or the earlier direct messages with the same person.
    pub(crate) async fn list_earlier_topics(
        &self,
        topic: TopicId,
    ) -> Result<Vec<TopicId>, Failure> {
        if let Some(talk) = self.find_talk(topic).await? {
            let talks = all_talks(self.store.as_ref()).await?;
            return self.list_earlier_talks(&talk, &talks).await;
        }
        if !self.notices().has_offer(topic).await? {
            return Ok(Vec::new());
        }
        Ok(self.preferences().await?.moves().await?.list_earlier(topic))
    }

    /// The time from which this device may lack posts of `old`, because it moved to the recreated topic before it
    /// had synced. `None` if it lacks nothing, or has not moved.
    pub(crate) async fn find_missing_since(&self, old: TopicId) -> Result<Option<UnixMs>, Failure> {
        Ok(TopicRecord::load(self.book.as_ref(), old)
            .await?
            .missing_since)
    }

    pub(super) fn notices(&self) -> Notices<'_> {
        Notices {
            store: self.store.as_ref(),
            book: self.book.as_ref(),
        }
    }

    /// Builds the warning that a topic was recreated, unless the user has dismissed all its notices and offers.
    pub(super) async fn find_warning(
        &self,
        topic: TopicId,
        offers: &[Offer],
    ) -> Result<Option<ReplacedView>, Failure> {
        let claims = self.notices().claims_on(topic, offers).await?;
        if claims.is_empty() {
            return Ok(None);
        }
        let preferences = self.preferences().await?;
        let dismissed = preferences.dismissed().await?;
        let Some(claim) = claims
            .iter()
            .find(|claim| !dismissed.contains(&claim.event))
        else {
            return Ok(None);
        };
        // Name the new topic: the one to which the user has moved, or else the one that made this offer.
        let moved_to = preferences.moves().await?.moved_to(topic);
        let new = match moved_to {
            Some(new) => self.book.joined_topic(new).await?,
            None => offers
                .iter()
                .find(|offer| offer.claim == *claim)
                .map(|offer| offer.new.clone()),
        };
        let waits_for = match new {
            Some(_) => None,
            None => self.find_awaited_topic(&claims).await?,
        };
        Ok(Some(ReplacedView {
            waits_for,
            by: self.get_author(claim.by).await?,
            new_topic_id: new.as_ref().map(|new| new.id),
            new_topic: new.map(|new| new.name),
            has_moved: moved_to.is_some(),
        }))
    }

    /// Finds a topic that has not admitted this device yet, and whose invite came from the author of one of the claims.
    ///
    /// That is probably the new topic, whose offer cannot be read before the admission.
    async fn find_awaited_topic(&self, claims: &[Claim]) -> Result<Option<TopicName>, Failure> {
        for joined in self
            .book
            .list_joined()
            .await?
            .into_iter()
            .filter(can_be_recreated)
        {
            let inviter = awaited_inviter(&self.book.group_records(joined.id).await?);
            if claims.iter().any(|claim| Some(claim.by) == inviter) {
                return Ok(Some(joined.name));
            }
        }
        Ok(None)
    }

    /// Whether a text is the warning that an owner's node posts in a topic that it has recreated.
    pub(crate) fn is_move_warning(text: &str) -> bool {
        let Words { en, ja } = notice_text();
        [&*en, &*ja].contains(&text)
    }

    /// Marks the posts that a thief may have written or edited in the name of an owner who has recreated the topic.
    ///
    /// The thief has the owner's account key, so his posts carry her name. A quote of such a post loses the quoted
    /// text.
    pub(crate) async fn mark_doubtful(
        &self,
        topic: TopicId,
        posts: &mut [&mut PostView],
    ) -> Result<(), Failure> {
        // A post is stored in `topic` itself, or in an earlier topic that it has replaced. Check each by its own
        // notices.
        let holder = |post: &PostView| post.earlier_topic_id.unwrap_or(topic);
        for old in BTreeSet::from_iter(posts.iter().map(|post| holder(post))) {
            let mut notices = self.notices().list(old).await?;
            // A user who chose to stay in this topic has dismissed its notices, so those mark no posts.
            if !notices.is_empty() && old == topic {
                let dismissed = self.preferences().await?.dismissed().await?;
                notices.retain(|notice| !dismissed.contains(&notice.event));
            }
            if notices.is_empty() {
                continue;
            }
            let quoted = posts.iter().filter_map(|post| post.quote.as_ref());
            let ids = posts
                .iter()
                .map(|post| post.event.id())
                .chain(quoted.map(|quote| quote.id));
            let own = self.store.written_here(old, ids.collect()).await?;
            // A post is doubtful if its author wrote a notice, and it arrived or is dated after the theft was reported.
            // That does not count against a post of this device, or the one that accompanies the notice. Any edit
            // counts, because the thief chooses its time.
            let is_doubtful = |post: &PostView| {
                let is_harmless =
                    own.contains(&post.event.id()) || Self::is_move_warning(post.event.content());
                let came_at = (!is_harmless).then(|| post.received_at.max(post.event.order().at()));
                let mut theirs = notices
                    .iter()
                    .filter(|notice| notice.by == post.author.pubkey);
                theirs.any(|notice| post.edited.is_some() || came_at >= Some(notice.doubts_since()))
            };
            for post in posts.iter_mut().filter(|post| holder(post) == old) {
                post.is_doubtful = is_doubtful(post);
                if let Some(quote) = &mut post.quote {
                    quote.post.take_if(|quoted| is_doubtful(quoted));
                }
            }
        }
        Ok(())
    }

    /// Finds the topic that `new` replaces, and whether the user has moved from it, has declined, or has yet to decide.
    async fn find_old_topic(
        &self,
        new: TopicId,
        offers: &[Offer],
    ) -> Result<Option<ReplacesView>, Failure> {
        let preferences = self.preferences().await?;
        if let Some(moved) = preferences.moves().await?.move_into(new) {
            return Ok(Some(ReplacesView {
                topic: moved.after.old.clone(),
                topic_id: moved.old,
                state: MoveState::Moved,
                missing_since: self.find_missing_since(moved.old).await?,
            }));
        }
        let Some(offer) = offers.iter().find(|offer| offer.new.id == new) else {
            return Ok(None);
        };
        let is_declined = preferences.dismissed().await?.contains(&offer.claim.event);
        Ok(Some(ReplacesView {
            topic: offer.old.name.clone(),
            topic_id: offer.old.id,
            missing_since: None,
            state: if is_declined {
                MoveState::Declined
            } else {
                MoveState::Offered
            },
        }))
    }
}
