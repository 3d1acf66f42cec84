//! Decides what is new to the user: marks posts as read, picks those that cause a notification, and counts unread ones.
//!
//! Front ends call it for their badges, and `client::composed::alerts` for notifications. The *inbox* is the list of
//! replies, reactions and mentions that concern the user. Nothing from a muted topic or a muted person may be counted
//! or cause a notification.
//!
//! The posts that a screen shows for one topic may be stored in several (`Source`). A moderated public topic keeps the
//! posts of approved people in a second one, its *circle topic*. A private topic that has replaced others after a theft
//! also shows the posts of those *earlier* topics.

pub(crate) mod inbox;

use std::collections::BTreeMap;

use kukuri_domain::{EventId, EventOrder, TopicId, TopicRef};

use self::inbox::InboxQuery;
use crate::{
    Failure,
    engine::talks::first_messages,
    ports::{InboxReason, JoinedTopic, Page},
    use_cases::{
        account::preferences::Named,
        context::{Local, Stored},
        lookup::scope::{Scope, Source},
    },
    views::{InboxItemView, NotificationView, NotifyLevel, UnreadView},
};

/// The number of the newest inbox items that are checked when unread mentions are counted.
const COUNTED_ITEMS_MAX: u32 = 100;

impl Local {
    /// Marks a topic as read up to a post. In a moderated topic, that applies to its circle topic too.
    ///
    /// A *late* post is one that arrived after the user had read past its position. It stays unread until it is among
    /// `seen`, the posts that were on the screen. If `seen` is `None`, all late posts up to `up_to` are marked.
    pub(crate) async fn mark_read(
        &self,
        topic: &TopicRef,
        up_to: EventId,
        seen: Option<Vec<EventId>>,
    ) -> Result<(), Failure> {
        let stored = self.stored();
        let (_, source) = stored.resolve_source(topic, Scope::Plain).await?;
        let order = stored.find_order(&source, up_to).await?;
        // Mark the earlier topics too. No screen lists their late posts, so those would never be among `seen`, and all
        // of them are marked.
        for earlier in &source.earlier {
            stored.store.mark_read(*earlier, order, None).await?;
        }
        // A topic that was left is not running, but the user can still read it. It skips this block, and is marked
        // directly in the store below.
        if let Some(node) = self.running()
            && let Some(topic) = node.engine.topic(&source.topic)
        {
            // List the late posts before they are marked, so that the other members can be told that they were read.
            let late = node.list_late_private_posts(&topic).await?;
            topic.mark_read(order, seen.clone()).await?;
            let seen = seen.as_deref();
            return node.share_read_marks(&topic, order, late, seen).await;
        }
        for id in [source.shown()].into_iter().chain(source.other()) {
            stored.store.mark_read(id, order, seen.clone()).await?;
        }
        Ok(())
    }
}

impl Stored {
    /// Picks those of the posts `ids` that should cause a notification, by the user's choice for the topic.
    pub(crate) async fn list_notifications(
        &self,
        topic: &TopicRef,
        ids: Vec<EventId>,
        scope: Scope,
    ) -> Result<Vec<NotificationView>, Failure> {
        let joined = self.find_topic(topic).await?;
        let preferences = self.preferences().await?;
        let level = preferences.choices().await?.notifying(&joined);
        if level == NotifyLevel::None {
            return Ok(Vec::new());
        }
        let own = self.get_own_author().await?;
        let muted = self.store.muted().await?;
        let mut source = self.load_source(joined.id, &joined.name, scope).await?;
        source.select(topic);
        let mut posts = self.get_stored_posts(source.shown(), ids).await?;
        // Flag the posts that a thief may have written in the name of the topic's owner.
        self.mark_doubtful(joined.id, &mut Vec::from_iter(&mut posts))
            .await?;
        posts.retain(|post| !source.hides(post.event.id()));
        posts.retain(|post| {
            let author = post.author.pubkey;
            let is_shown = post.deleted_at.is_none() && !muted.contains(&author);
            author != own.pubkey && is_shown && (level == NotifyLevel::All || post.addresses(&own))
        });
        // The first messages of a direct message arrive with its request, and later again as posts. Do not notify of
        // those that the user has seen already.
        self.drop_seen_as_first_messages(joined.id, &mut posts)
            .await?;
        if posts.is_empty() {
            return Ok(Vec::new());
        }
        posts.sort_by_key(|post| post.event.order());
        self.add_roles(&source, &mut Vec::from_iter(&mut posts))
            .await?;
        let view = self.describe_topics(vec![joined.clone()]).await?.remove(0);
        let names = preferences.names().await?;
        let ids = posts.iter().map(|post| post.event.id()).collect();
        let unread = self
            .store
            .unread_among(source.shown(), ids, own.pubkey)
            .await?;
        // Posts from before the user joined, and posts that are read already, are flagged as old.
        let history_end = joined.history_end(self.now());
        let views = posts.into_iter().map(|post| NotificationView {
            topic: joined.name.clone(),
            topic_id: joined.id,
            title: view.title.clone(),
            is_talk: view.talk.is_some(),
            nickname: names.get(Named::Person(post.author.pubkey)),
            is_for_me: post.addresses(&own),
            is_old: post.event.order().at() < history_end || !unread.contains(&post.event.id()),
            post,
        });
        Ok(views.collect())
    }

    /// Lists the inbox items of these topics, with `is_new` set.
    ///
    /// An item is new until the user marks it as read in the inbox, or reads its post in the topic.
    pub(crate) async fn list_flagged_inbox(
        &self,
        topics: &[JoinedTopic],
        sources: &BTreeMap<TopicId, Source>,
        query: InboxQuery,
    ) -> Result<Vec<InboxItemView>, Failure> {
        let mut items = self.list_inbox(topics, sources, query).await?;
        self.preferences().await?.flag_new(&mut items).await?;
        // Clear the flag of the items whose posts the user has read in the topic.
        for (topic, source) in sources {
            let is_open = |item: &&mut InboxItemView| item.topic_id == *topic && is_new_post(item);
            let open = Vec::from_iter(items.iter_mut().filter(is_open));
            if open.is_empty() {
                continue;
            }
            let ids = open.iter().map(|item| item.post.event.id()).collect();
            let unread = self
                .store
                .unread_among(source.shown(), ids, self.profile.author)
                .await?;
            for item in open {
                item.is_new = unread.contains(&item.post.event.id());
            }
        }
        Ok(items)
    }

    /// Counts what the badge shows, according to each topic's notification setting.
    ///
    /// That is all unread posts of some topics, only the new replies and mentions of others, and the pending requests
    /// for direct messages and invites.
    pub(crate) async fn count_unread(&self, scope: Scope) -> Result<UnreadView, Failure> {
        let choices = self.preferences().await?.choices().await?;
        let mut posts = 0;
        let mut on_mentions = Vec::new();
        let topics = self.list_joined().await?;
        let sources = self.load_sources(&topics, scope).await?;
        let received = first_messages::list_received(self.store.as_ref()).await?;
        for topic in topics {
            match choices.notifying(&topic) {
                NotifyLevel::All => {
                    let source = &sources[&topic.id];
                    // The first messages of a direct message arrive with its request, before they exist as posts.
                    let mut unread = self.count_new_first_messages(&received, topic.id).await?;
                    unread += self.summarise_shown(source).await?.unread;
                    for earlier in &source.earlier {
                        unread += self
                            .store
                            .summary(*earlier, self.profile.author)
                            .await?
                            .unread;
                    }
                    // A topic that the user has marked as unread counts as one post, if it has no unread ones.
                    posts += unread.max(u64::from(choices.is_marked_unread(topic.id)));
                }
                NotifyLevel::Mine => on_mentions.push(topic),
                NotifyLevel::None => {}
            }
        }
        let query = InboxQuery {
            limit: COUNTED_ITEMS_MAX,
            before: None,
        };
        let items = self
            .list_flagged_inbox(&on_mentions, &sources, query)
            .await?;
        let mentions = items.iter().filter(|item| is_new_post(item)).count() as u64;
        let mut requests = self.list_requests().await?;
        // On screens, a request from an unapproved person in a moderated topic does not count.
        requests.retain(|request| scope == Scope::Plain || request.notifies());
        let requests = requests.len() as u64;
        Ok(UnreadView {
            total: posts + mentions + requests,
            posts,
            mentions,
            requests,
        })
    }

    /// Whether the user has never read this topic, although it has posts from before they joined.
    pub(crate) async fn is_new_topic(
        &self,
        topic: &TopicRef,
        scope: Scope,
    ) -> Result<bool, Failure> {
        let joined = self.find_topic(topic).await?;
        let source = self.load_source(joined.id, &joined.name, scope).await?;
        let page = Page {
            before: Some(EventOrder::before(joined.history_end(self.now()))),
            ..Page::newest(1)
        };
        let store = &self.store;
        let me = self.profile.author;
        let has_history = !store.posts(source.shown(), page, me).await?.is_empty();
        let marks = store.read_marks().await?;
        // A topic that replaces earlier ones is not new, because the read marks of those topics still apply.
        Ok(
            has_history
                && source.earlier.is_empty()
                && marks.iter().all(|(id, _)| *id != joined.id),
        )
    }
}

/// Whether an item is a new reply or mention. Reactions are not counted as unread.
fn is_new_post(item: &InboxItemView) -> bool {
    item.is_new && item.reason != InboxReason::Reaction
}
