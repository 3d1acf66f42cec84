//! Reads a community, which is a public topic that a founder moderates: its description, pinned posts, people and news.
//!
//! The *circle* consists of the *hosts* (the founder and the moderators) and the members whom they have approved.
//! Anybody else who is not hidden is a *newcomer*. These roles follow from *labels*, signed events that the hosts
//! write. The founder's *page* is an event with the description and the pinned posts. Each reader chooses which founder
//! to follow, so one topic can have several circles.
//!
//! Must never show what a newcomer wrote, except in the lists of people waiting for approval that the user has asked
//! for.

use std::{cmp::Reverse, collections::BTreeSet};

use kukuri_domain::{
    AuthorId, TopicId, TopicName, TopicRef, UnixMs,
    circle::{Circle, CircleRole, Subject},
};

use crate::{
    Failure,
    ports::{
        JoinedTopic, Writer,
        circles::{Founders, read_circle},
    },
    use_cases::{
        account::preferences::NEWS_ID_PREFIX,
        context::{Local, PAGE_POSTS_MAX, Stored},
        lookup::scope::{
            Scope, Source,
            communities::{Community, public},
            merged,
        },
    },
    views::{
        AuthorView, CandidatesView, CircleMember, CommunityNews, CommunityView, HiddenView,
        NotifyLevel, PostView, WaitingView,
    },
};

/// The most people who are suggested to a new founder for approval.
const CANDIDATES_MAX: usize = 1_000;

/// The most of those people who are shown with their latest post.
const WRITERS_SHOWN_MAX: usize = 100;

const DAY_MS: u64 = 24 * 60 * 60 * 1_000;

/// How long a change of the reader's role stays in the inbox.
const ROLE_NEWS_MS: u64 = 30 * DAY_MS;

impl Local {
    pub(crate) async fn show_community(
        &self,
        topic: &TopicRef,
    ) -> Result<Option<CommunityView>, Failure> {
        let stored = self.stored();
        let (topic, source) = stored.resolve_source(topic, Scope::Circle).await?;
        let Some(community) = Community::of(topic, source) else {
            return Ok(None);
        };
        let circle = &community.circle;
        let me = stored.profile.author;
        let hidden_by = match circle.hidden_by(Subject::Key(me)) {
            Some(host) => Some(stored.get_author(host).await?),
            None => None,
        };
        Ok(Some(CommunityView {
            founder: stored.get_author(circle.founder()).await?,
            hosts: stored.name_authors(&circle.hosts()).await?,
            about: circle.page().description.clone(),
            pinned: self.list_page_pins(&community).await?,
            role: circle.role(me),
            hidden_by,
            members: members(circle).len(),
            newcomers: stored.list_waiting(&community).await?.len(),
        }))
    }

    /// Lists the posts that the founder has pinned, newest first, except deleted or hidden ones and those of muted
    /// people.
    pub(crate) async fn list_page_pins(
        &self,
        community: &Community,
    ) -> Result<Vec<PostView>, Failure> {
        let stored = self.stored();
        let source = community.source(Scope::Circle);
        let ids = community.circle.page().pinned.clone();
        let muted = stored.store.muted().await?;
        let mut posts = stored.get_stored_posts(source.shown(), ids).await?;
        posts.retain(|post| {
            let is_gone = post.deleted_at.is_some() || source.hides(post.event.id());
            !is_gone && !muted.contains(&post.author.pubkey)
        });
        posts.sort_by_key(|post| Reverse(post.event.order()));
        self.complete_posts(&source, posts).await
    }

    /// Lists the people who have posted and wait for approval, each with their newest post.
    pub(crate) async fn list_newcomers(
        &self,
        topic: &TopicRef,
        limit: u32,
    ) -> Result<Vec<WaitingView>, Failure> {
        let stored = self.stored();
        let community = stored.find_community(topic).await?;
        let former = stored.list_former_members(&community).await?;
        let mut waiting = stored.list_waiting(&community).await?;
        // Put former members first. The sort is stable, so each group stays ordered by its newest post.
        waiting.sort_by_key(|writer| !former.contains(&writer.author));
        waiting.truncate(limit.min(PAGE_POSTS_MAX) as usize);
        let topics = community.topics_of_newcomers();
        let source = community.source(Scope::Plain);
        self.build_waiting_views(&source, &topics, waiting, &former)
            .await
    }

    /// Lists the people whom the user could approve when founding a community in this topic.
    ///
    /// These are the members under the founder whom the user followed before, or else everybody who has written here.
    pub(crate) async fn list_candidates(
        &self,
        topic: &TopicRef,
    ) -> Result<CandidatesView, Failure> {
        let stored = self.stored();
        let topic = public(stored.find_topic(topic).await?)?;
        let own = stored
            .load_circle(&topic.name, stored.profile.author)
            .await?;
        let is_new = |key: &AuthorId| own.role(*key) == CircleRole::Newcomer;
        let earlier = stored.load_earlier_circle(&topic).await?;
        let mut people = earlier.as_ref().map(members).unwrap_or_default();
        // A circle that has only its founder was never used, or its labels have not arrived yet.
        let is_earlier_circle = people.len() > 1;
        let mut writers = Vec::new();
        if !is_earlier_circle {
            writers = stored.store.writers(topic.id).await?;
            writers.retain(|writer| is_new(&writer.author));
            // Put the earliest writers first. If the list has to be cut, the newest ones are the likeliest to be spam.
            writers.reverse();
            people = writers.iter().map(|writer| writer.author).collect();
        }
        people.retain(is_new);
        people.truncate(CANDIDATES_MAX);
        writers.truncate(WRITERS_SHOWN_MAX);
        let source = Source::single(topic.id);
        let writers = self
            .build_waiting_views(&source, &[topic.id], writers, &BTreeSet::new())
            .await?;
        Ok(CandidatesView {
            people: stored.name_authors(&people).await?,
            is_earlier_circle,
            writers,
            has_others: stored.has_other_writers(topic.id).await?,
        })
    }

    /// Builds the view of each waiting writer with their newest post, which is looked up in `topics`.
    async fn build_waiting_views(
        &self,
        source: &Source,
        topics: &[TopicId],
        waiting: Vec<Writer>,
        former: &BTreeSet<AuthorId>,
    ) -> Result<Vec<WaitingView>, Failure> {
        let ids = Vec::from_iter(waiting.iter().map(|it| it.last.id));
        let mut posts = Vec::new();
        for topic in topics {
            posts = merged(
                posts,
                self.stored().get_stored_posts(*topic, ids.clone()).await?,
            );
        }
        let posts = self.complete_posts(source, posts).await?;
        let view = |writer: Writer| {
            let post = posts.iter().find(|it| it.event.id() == writer.last.id)?;
            Some(WaitingView {
                author: post.author.clone(),
                posts: writer.posts,
                last_post: post.clone(),
                was_member: former.contains(&writer.author),
            })
        };
        Ok(waiting.into_iter().filter_map(view).collect())
    }
}

impl Stored {
    pub(crate) async fn list_hidden(&self, topic: &TopicRef) -> Result<Vec<HiddenView>, Failure> {
        let community = self.find_community(topic).await?;
        let circle = &community.circle;
        let source = community.source(Scope::Plain);
        let hidden = hidden_subjects(circle).into_iter();
        let mut labels = Vec::from_iter(hidden.filter_map(|it| circle.deciding(it).copied()));
        labels.sort_by_key(|label| Reverse(label.order));
        labels.truncate(PAGE_POSTS_MAX as usize);
        let mut views = Vec::new();
        for label in labels {
            let (author, post) = match label.subject {
                Subject::Key(key) => (Some(self.get_author(key).await?), None),
                Subject::Post(id) => {
                    let post = self.get_shown_posts(&source, vec![id]).await?.pop();
                    (post.map(|post| post.author), Some(id))
                }
            };
            let mut at = label.order.at();
            // When a new founder takes over an earlier founder's labels, the copies are dated in 1970, so that any
            // other label overrules them. Show the time of arrival instead.
            if at.0 < DAY_MS
                && let Some(stored) = self
                    .store
                    .get(circle.id(), vec![label.order.id])
                    .await?
                    .pop()
            {
                at = stored.received_at;
            }
            views.push(HiddenView {
                author,
                post,
                by: self.get_author(label.by).await?,
                at,
            });
        }
        Ok(views)
    }

    /// Lists the people of the circle: the founder, the moderators and then the members, each group sorted by name.
    pub(crate) async fn list_circle_members(
        &self,
        topic: &TopicRef,
    ) -> Result<Vec<CircleMember>, Failure> {
        let circle = self.find_community(topic).await?.circle;
        let mut people = self.name_authors(&members(&circle)).await?;
        people.sort_by_cached_key(|author| {
            let is_founder = author.pubkey == circle.founder();
            let is_host = circle.role(author.pubkey) == CircleRole::Host;
            let name = author.name.as_deref().map(str::to_lowercase);
            (!is_founder, !is_host, name.is_none(), name)
        });
        let view = |author: AuthorView| CircleMember {
            role: circle.role(author.pubkey),
            author,
        };
        Ok(people.into_iter().map(view).collect())
    }

    /// Loads the circle of the last founder whom the user has followed, other than the user.
    pub(super) async fn load_earlier_circle(
        &self,
        topic: &JoinedTopic,
    ) -> Result<Option<Circle>, Failure> {
        let Founders { chosen, earlier } = Founders::read(self.book.as_ref(), topic.id).await?;
        let mut founders = earlier.into_iter().chain(chosen);
        match founders.rfind(|key| *key != self.profile.author) {
            Some(founder) => Ok(Some(self.load_circle(&topic.name, founder).await?)),
            None => Ok(None),
        }
    }

    /// Whether anybody but the user has posted in a topic. Reading two authors is enough to tell.
    pub(super) async fn has_other_writers(&self, topic: TopicId) -> Result<bool, Failure> {
        let keys = AuthorId([0; 32])..=AuthorId([u8::MAX; 32]);
        let two = self.store.authors_within(topic, keys, 2).await?;
        Ok(two.iter().any(|key| *key != self.profile.author))
    }

    /// Lists the inbox items about communities, newest first.
    ///
    /// They report a change of the user's role, newcomers who wait for a host, and *offers*: approvals by a founder
    /// whom the user does not follow yet.
    pub(crate) async fn list_community_news(&self) -> Result<Vec<CommunityNews>, Failure> {
        let communities = self.list_communities().await?;
        let offers = self.list_offers().await?;
        let mut news = Vec::new();
        if communities.is_empty() && offers.is_empty() {
            return Ok(news);
        }
        let preferences = self.preferences().await?;
        let choices = preferences.choices().await?;
        for community in communities {
            if choices.notifying(&community.topic) != NotifyLevel::None {
                news.extend(self.find_role_news(&community).await?);
                news.extend(self.find_newcomer_news(&community).await?);
            }
        }
        for offer in offers {
            if let Some(topic) = self.book.joined_topic(offer.topic).await?
                && choices.notifying(&topic) != NotifyLevel::None
            {
                let id = format!("{}+{}", topic.id.short(), offer.founder.short());
                news.push(CommunityNews {
                    role: Some(CircleRole::Member),
                    by: Some(self.get_author(offer.founder).await?),
                    is_offer: true,
                    ..news_item(&topic, &id, offer.at)
                });
            }
        }
        preferences.flag_new_news(&mut news).await?;
        news.sort_by_key(|item| Reverse(item.at));
        Ok(news)
    }

    /// Builds the inbox item that tells the reader of their role, while the label that gave it is recent.
    async fn find_role_news(
        &self,
        community: &Community,
    ) -> Result<Option<CommunityNews>, Failure> {
        let circle = &community.circle;
        let me = self.profile.author;
        let role = circle.role(me);
        let founder = circle.founder();
        let by_founder = || circle.labels().filter(move |label| label.by == founder);
        let label = match role {
            CircleRole::Host => by_founder().find(|it| it.subject == Subject::Key(me)),
            CircleRole::Member | CircleRole::Hidden => circle.deciding(Subject::Key(me)),
            // A member becomes a newcomer again when the founder dismisses the moderator who approved them. The
            // founder's latest label stands for that dismissal.
            CircleRole::Newcomer => by_founder().max_by_key(|label| label.order),
        };
        let is_recent = |at: UnixMs| at.0.saturating_add(ROLE_NEWS_MS) > self.now().0;
        let Some(label) = label.copied().filter(|label| is_recent(label.order.at())) else {
            return Ok(None);
        };
        // The item's id decides whether it counts as read. A newcomer gets an item only if they were approved before,
        // and its id is the circle's, so that the founder's later labels do not make it new again.
        let id = match role {
            CircleRole::Newcomer if !self.list_moved_aside(circle).await?.contains(&me) => {
                return Ok(None);
            }
            CircleRole::Newcomer => circle.id().short(),
            _ => label.order.id.short(),
        };
        Ok(Some(CommunityNews {
            role: Some(role),
            by: Some(self.get_author(label.by).await?),
            ..news_item(&community.topic, &id, label.order.at())
        }))
    }

    /// Builds the inbox item that tells a host of waiting newcomers.
    ///
    /// Its id contains the date, so it becomes unread again once a day.
    async fn find_newcomer_news(
        &self,
        community: &Community,
    ) -> Result<Option<CommunityNews>, Failure> {
        if community.circle.role(self.profile.author) != CircleRole::Host {
            return Ok(None);
        }
        let waiting = self.list_waiting(community).await?;
        let id = format!("{}+{}", community.topic.id.short(), self.now().0 / DAY_MS);
        Ok(waiting.first().map(|newest| CommunityNews {
            newcomers: waiting.len(),
            ..news_item(&community.topic, &id, newest.last.at())
        }))
    }

    /// Lists the newcomers who have posted, except the user, with the newest post first.
    async fn list_waiting(&self, community: &Community) -> Result<Vec<Writer>, Failure> {
        let mut writers = Vec::new();
        let mut seen = BTreeSet::from([self.profile.author]);
        for topic in community.topics_of_newcomers() {
            writers.extend(self.store.writers(topic).await?);
        }
        let circle = &community.circle;
        writers
            .retain(|it| circle.role(it.author) == CircleRole::Newcomer && seen.insert(it.author));
        writers.sort_by_key(|writer| Reverse(writer.last));
        Ok(writers)
    }

    /// Lists the people who have lost their approval here, or were members under a founder whom the user followed
    /// before.
    async fn list_former_members(
        &self,
        community: &Community,
    ) -> Result<BTreeSet<AuthorId>, Failure> {
        let topic = &community.topic;
        let mut former = self.list_moved_aside(&community.circle).await?;
        for founder in Founders::read(self.book.as_ref(), topic.id).await?.earlier {
            former.extend(members(&self.load_circle(&topic.name, founder).await?));
        }
        Ok(former)
    }

    /// Lists the people who have lost their approval.
    ///
    /// The posts of approved people are stored in a topic of their own. When a person loses their approval, the engine
    /// moves their posts from there to another stored topic (`aside`), so these people are the authors in that one.
    async fn list_moved_aside(&self, circle: &Circle) -> Result<BTreeSet<AuthorId>, Failure> {
        let writers = self.store.writers(circle.id().aside()).await?;
        Ok(writers.iter().map(|writer| writer.author).collect())
    }

    async fn load_circle(&self, name: &TopicName, founder: AuthorId) -> Result<Circle, Failure> {
        Ok(read_circle(self.store.as_ref(), name, founder).await?)
    }
}

/// The hosts and the members.
fn members(circle: &Circle) -> Vec<AuthorId> {
    let roles = circle.roles();
    let members = roles.filter(|(_, role)| *role != CircleRole::Hidden);
    members.map(|(key, _)| key).collect()
}

/// The people and posts that are hidden.
pub(super) fn hidden_subjects(circle: &Circle) -> Vec<Subject> {
    let mut subjects = BTreeSet::from_iter(circle.labels().map(|label| label.subject));
    subjects.retain(|subject| circle.hidden_by(*subject).is_some());
    Vec::from_iter(subjects)
}

fn news_item(topic: &JoinedTopic, id: &str, at: UnixMs) -> CommunityNews {
    CommunityNews {
        id: format!("{NEWS_ID_PREFIX}{id}"),
        topic: topic.name.clone(),
        topic_id: topic.id,
        at,
        is_new: false,
        newcomers: 0,
        role: None,
        by: None,
        is_offer: false,
    }
}
