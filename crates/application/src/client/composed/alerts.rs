//! Turns a node's events into notifications and an unread count, for the desktop app and for push notifications.
//!
//! A watcher collects the events and reports at most once a second, so a flood of posts causes one notification for
//! each topic and second. It asks the requests `notifications`, `request.list` and `unread` what to report. It also
//! withdraws a notification whose post has been read or deleted.
//!
//! Besides posts, four things cause a notification:
//!
//! - an invite to a private topic, or a request for a direct message (both are called *requests* here);
//! - a *first message*, which travels with such a request until both people have joined the direct message;
//! - a member who has lost a device, and asks the user to confirm their new key;
//! - a new role that the user was given in a moderated topic.

use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    mem,
    time::Duration,
};

use futures_util::{
    StreamExt as _,
    stream::{self, BoxStream},
};
use kukuri_domain::{AuthorId, EventId, TopicId, TopicRef, UnixMs, circle::CircleRole};
use tokio::time::{Instant, timeout_at};

#[cfg(doc)]
use crate::Code;
use crate::{
    Failure,
    client::{Client, events::NodeEvents},
    use_cases::{context::PAGE_POSTS_MAX, lookup::scope::Scope},
    views::{
        Alert, Arrival, AuthorView, Changed, FirstLine, NameMark, NodeEvent, Notice, NoticeKind,
        NotificationView, NotifyLevel, PostView, RequestView, TopicEvent, Withdrawal, one_line,
    },
};

/// How long to wait after an event for related ones, such as the one with the name of a post's author.
const SETTLE: Duration = Duration::from_millis(200);

/// The minimum time between two reports.
const PACE: Duration = Duration::from_secs(1);

/// The maximum time between two counts of what is unread. Some changes cause no event, for example when a request
/// expires or another device declines it.
const RECOUNT: Duration = Duration::from_secs(60);

/// How many of a topic's latest reported posts are remembered. If a notification is withdrawn, one of them that is
/// still unread replaces it.
const REPORTED_MAX: usize = 20;

/// How much of the key is shown for an author without a name: `npub1` and seven more characters.
const KEY_CHARS: usize = 12;

/// The alerts of a node, in order.
pub struct Alerts(pub(crate) BoxStream<'static, Alert>);

impl Alerts {
    /// The next alert; `None` when a node in another process is gone. Cancel-safe.
    pub async fn next(&mut self) -> Option<Alert> {
        self.0.next().await
    }
}

impl Client {
    /// Subscribes to the alerts: first the present unread count, then each change of it and each notification.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::Closed`], [`Code::Database`].
    pub fn alerts(&self) -> crate::client::Pending<'_, Alerts> {
        Box::pin(self.watch_alerts())
    }

    async fn watch_alerts(&self) -> Result<Alerts, Failure> {
        let client = self.in_scope(Scope::Circle);
        let events = client.subscribe_all().await?;
        // Record what exists already, so that only what comes later causes a notification.
        let news = client.community_news().await?;
        let requests = notifying_requests(&client).await?;
        let mut known_messages = BTreeMap::new();
        for request in &requests {
            take_new_message(&mut known_messages, &request.lines);
        }
        for talk in self.topics().await?.into_iter().filter_map(|it| it.talk) {
            take_new_message(&mut known_messages, &talk.lines);
        }
        let watcher = Watcher {
            client,
            events,
            pending: Pending::default(),
            due: Instant::now(),
            earliest: Instant::now(),
            recount_at: Instant::now(),
            count: None,
            known_requests: waiting_posts(&requests),
            known_messages,
            known_key_requests: BTreeSet::new(),
            reported: BTreeMap::new(),
            known_news: news.into_iter().map(|item| item.id).collect(),
            ready: VecDeque::new(),
        };
        let alerts = stream::unfold(watcher, |mut watcher| async move {
            let alert = watcher.next().await?;
            Some((alert, watcher))
        });
        Ok(Alerts(alerts.fuse().boxed()))
    }
}

/// Collects a node's events in `pending`, and turns them into alerts when a report is `due`.
struct Watcher {
    client: Client,
    events: NodeEvents,
    pending: Pending,
    /// The time of the next report.
    due: Instant,
    /// The earliest time for the next report, which is `PACE` after the last one.
    earliest: Instant,
    recount_at: Instant,
    /// The unread count that was reported last.
    count: Option<u64>,
    /// The requests for a direct message and the invites that were reported, each with the number of its posts.
    known_requests: BTreeMap<EventId, usize>,
    /// For each person, the time of the newest reported message that they sent before their direct message was open.
    known_messages: BTreeMap<AuthorId, UnixMs>,
    /// The topic and the person of each request for a new key that was reported.
    known_key_requests: BTreeSet<(TopicId, AuthorId)>,
    reported: BTreeMap<TopicId, Reported>,
    /// The ids of the items about moderated topics, such as an approval, that existed at the last report.
    known_news: BTreeSet<String>,
    /// The alerts that the caller has yet to take.
    ready: VecDeque<Alert>,
}

/// The latest notification of a topic.
struct Reported {
    /// The post that the notification shows.
    shown: EventId,
    /// The topic's recently reported posts, including `shown`, oldest first.
    posts: Vec<EventId>,
}

/// What happened since the last report.
#[derive(Default)]
struct Pending {
    /// The posts that have arrived in each topic, and how each arrived.
    posts: BTreeMap<TopicId, BTreeMap<EventId, Arrival>>,
    /// The topics whose notification may have to be withdrawn, each with whether the user has marked posts there as
    /// read.
    doubted: BTreeMap<TopicId, bool>,
    /// Whether the requests or their first messages may have changed.
    has_requests: bool,
    has_key_requests: bool,
    /// Whether a moderator's decisions have changed, which may give the user a new role.
    has_labels: bool,
    is_count_stale: bool,
}

impl Pending {
    /// Records what an event may have changed. Returns whether it needs a report.
    fn add(&mut self, event: NodeEvent, reported: &BTreeMap<TopicId, Reported>) -> bool {
        // If the topic has a notification, check later whether it must be withdrawn: the user may have read its post, a
        // moderator may have hidden it, or its author may have deleted it.
        if let Some((&topic, latest)) = event.topic_id.and_then(|id| reported.get_key_value(&id)) {
            match event.event {
                TopicEvent::Read => {
                    self.doubted.insert(topic, true);
                }
                TopicEvent::Community => {
                    self.doubted.entry(topic).or_insert(false);
                }
                TopicEvent::PostChanged { id } if id == latest.shown => {
                    self.doubted.entry(topic).or_insert(false);
                    self.is_count_stale = true;
                    return true;
                }
                _ => {}
            }
        }
        match (event.event, event.topic_id) {
            (TopicEvent::Post { post, arrival }, Some(topic)) if arrival != Arrival::Local => {
                let posts = self.posts.entry(topic).or_default();
                if posts.len() < PAGE_POSTS_MAX as usize {
                    posts.insert(post.event.id(), arrival);
                }
            }
            (TopicEvent::Invited { .. } | TopicEvent::Resync, _) => {
                (self.has_requests, self.is_count_stale) = (true, true);
            }
            (TopicEvent::Community, _) => {
                (self.has_labels, self.has_requests, self.is_count_stale) = (true, true, true);
            }
            (TopicEvent::TopicJoined | TopicEvent::TopicLeft, _) | (TopicEvent::Read, Some(_)) => {
                self.is_count_stale = true;
            }
            _ if event.changed == Some(Changed::KeyRequests) => self.has_key_requests = true,
            _ if event.changed == Some(Changed::Inbox) => {
                (self.has_requests, self.is_count_stale) = (true, true);
            }
            _ if event.changed == Some(Changed::Preferences) => self.is_count_stale = true,
            _ => return false,
        }
        true
    }
}

impl Watcher {
    async fn next(&mut self) -> Option<Alert> {
        loop {
            if let Some(alert) = self.ready.pop_front() {
                return Some(alert);
            }
            // Check the time first. In a flood the next event is always ready, so the timeout below would never fire.
            if Instant::now() >= self.due {
                self.report().await;
            } else if let Ok(event) = timeout_at(self.due, self.events.next()).await
                && self.pending.add(event?, &self.reported)
            {
                self.due = self.due.min(self.earliest.max(Instant::now() + SETTLE));
            }
        }
    }

    /// Turns all that is `pending` into alerts, and schedules the next report. A step that fails does not stop the
    /// others.
    async fn report(&mut self) {
        let mut pending = mem::take(&mut self.pending);
        let mut withdrawals = Vec::new();
        for (topic, is_read) in pending.doubted {
            match self.recheck(topic, is_read).await {
                Ok(withdrawal) => withdrawals.extend(withdrawal),
                Err(failure) => log(&failure),
            }
        }
        for (topic, posts) in pending.posts {
            match self.report_posts(topic, posts).await {
                Ok(are_counted) => pending.is_count_stale |= are_counted,
                Err(failure) => log(&failure),
            }
        }
        if pending.has_requests
            && let Err(failure) = self.report_requests().await
        {
            log(&failure);
        }
        if pending.has_requests
            && let Err(failure) = self.report_first_messages().await
        {
            log(&failure);
        }
        if pending.has_key_requests
            && let Err(failure) = self.report_key_requests().await
        {
            log(&failure);
        }
        if pending.has_labels
            && let Err(failure) = self.report_roles().await
        {
            log(&failure);
        }
        if pending.is_count_stale || Instant::now() >= self.recount_at {
            self.recount_at = Instant::now() + RECOUNT;
            match self.client.unread().await {
                Ok(unread) if self.count == Some(unread.total) => {}
                Ok(unread) => {
                    self.count = Some(unread.total);
                    self.ready.push_back(Alert::Count(unread.total));
                }
                Err(failure) => log(&failure),
            }
        }
        // Withdrawals come after the new count, because the push message that withdraws a notification carries the
        // count.
        self.ready
            .extend(withdrawals.into_iter().map(Alert::Withdrawal));
        self.earliest = Instant::now() + PACE;
        self.due = self.recount_at.max(self.earliest);
    }

    /// Queues one notification for a topic's new posts. Returns whether any of them may change the unread count.
    async fn report_posts(
        &mut self,
        topic_id: TopicId,
        posts: BTreeMap<EventId, Arrival>,
    ) -> Result<bool, Failure> {
        let topic = TopicRef::IdPrefix(topic_id.to_string());
        let ids = Vec::from_iter(posts.keys().copied());
        let mut views = self.client.notifications(topic, ids).await?;
        let are_counted = !views.is_empty();
        // Leave out posts that a thief may have written with a stolen device. A notification has no room to warn of
        // that.
        views.retain(|view| !view.post.is_doubtful);
        // Leave out old posts: those that were read on another device, or are dated before this device joined. A post
        // that arrived live is never left out, because its author's clock may be wrong.
        views.retain(|view| {
            !view.is_old || posts.get(&view.post.event.id()) == Some(&Arrival::Live)
        });
        let earlier = self.reported.get(&topic_id).map(|it| it.posts.clone());
        let notice = self.notice_of(views, earlier.unwrap_or_default()).await;
        self.ready.extend(notice.map(Alert::Notice));
        Ok(are_counted)
    }

    /// Withdraws a topic's notification if its post should no longer cause one. `is_read` says that the user has marked
    /// posts of the topic as read since.
    async fn recheck(
        &mut self,
        topic_id: TopicId,
        is_read: bool,
    ) -> Result<Option<Withdrawal>, Failure> {
        let Some(latest) = self.reported.get(&topic_id) else {
            return Ok(None);
        };
        let post = latest.shown;
        let ids = latest.posts.clone();
        let topic = TopicRef::IdPrefix(topic_id.to_string());
        let mut views = self.client.notifications(topic, ids).await?;
        // A post that arrived live is reported even if it counts as old. So being old withdraws it only after the user
        // has marked posts of the topic as read.
        views.retain(|view| !view.is_old || (!is_read && view.post.event.id() == post));
        if views.iter().any(|view| view.post.event.id() == post) {
            return Ok(None);
        }
        self.reported.remove(&topic_id);
        let instead = self.notice_of(views, Vec::new()).await;
        Ok(Some(Withdrawal {
            topic_id,
            post,
            is_read,
            instead,
        }))
    }

    /// Builds one notification for these posts of a topic. It shows the newest post that addresses the user, or else
    /// the newest of all. In a direct message it always shows the newest.
    ///
    /// The posts are added to the `earlier` ones in `reported`, so that one of them can replace a withdrawn
    /// notification.
    async fn notice_of(
        &mut self,
        views: Vec<NotificationView>,
        mut earlier: Vec<EventId>,
    ) -> Option<Notice> {
        let more = views.len().saturating_sub(1);
        earlier.extend(views.iter().map(|view| view.post.event.id()));
        let views = views.into_iter();
        let view = views.max_by_key(|view| view.is_for_me && !view.is_talk)?;
        let topic_id = view.topic_id;
        let shown = view.post.event.id();
        earlier.retain(|id| *id != shown);
        earlier.push(shown);
        let posts = earlier.split_off(earlier.len().saturating_sub(REPORTED_MAX));
        self.reported.insert(topic_id, Reported { shown, posts });
        let mark = mark_of(&self.client, &view.post.author).await;
        let mark = adjust_for_role(mark, view.post.role);
        // Leave out the text of a disappearing message. The system would keep the notification after the post is gone.
        let lasting = view.post.expires_at.is_none().then_some(&view.post);
        Some(Notice {
            kind: match (view.is_talk, view.is_for_me) {
                (true, _) => NoticeKind::Talk,
                (false, true) => NoticeKind::ForMe,
                (false, false) => NoticeKind::Post,
            },
            author: shown_name(&view.post.author, view.nickname),
            mark,
            pubkey: view.post.author.pubkey,
            topic_id,
            topic: one_line(view.title.as_deref().unwrap_or(view.topic.as_str())),
            post: Some(view.post.event.id()),
            text: lasting.map(PostView::line).filter(|line| !line.is_empty()),
            files: lasting
                .map(PostView::kinds_without_text)
                .unwrap_or_default(),
            more,
        })
    }

    /// Reports each new role that the user was given in a moderated topic. An approval by a founder whom the user does
    /// not follow causes no notification, because anybody can send one.
    async fn report_roles(&mut self) -> Result<(), Failure> {
        let news = self.client.community_news().await?;
        let ids = news.iter().map(|item| item.id.clone()).collect();
        let known = mem::replace(&mut self.known_news, ids);
        for item in news {
            if let Some((role, host)) = item.role.zip(item.by)
                && item.is_new
                && !item.is_offer
                && !known.contains(&item.id)
            {
                self.ready.push_back(Alert::Notice(Notice {
                    kind: NoticeKind::Role(role),
                    author: shown_name(&host, None),
                    // Only the founder or a moderator can give a role, so this cannot be a stranger with a borrowed
                    // name.
                    mark: NameMark::Plain,
                    pubkey: host.pubkey,
                    topic_id: item.topic_id,
                    topic: one_line(item.topic.as_str()),
                    post: None,
                    text: None,
                    files: Vec::new(),
                    more: 0,
                }));
            }
        }
        Ok(())
    }

    /// Reports that members ask the user to confirm a new key after a theft. Several new requests give one
    /// notification.
    async fn report_key_requests(&mut self) -> Result<(), Failure> {
        let mut requests = self.client.key_requests().await?;
        let open = requests.iter().map(|it| (it.topic_id, it.person.pubkey));
        let known = mem::replace(&mut self.known_key_requests, open.collect());
        requests.retain(|it| !known.contains(&(it.topic_id, it.person.pubkey)));
        if let Some(request) = requests.first() {
            let mark = mark_of(&self.client, &request.person).await;
            self.ready.push_back(Alert::Notice(Notice {
                kind: NoticeKind::KeyRequest,
                author: shown_name(&request.person, None),
                mark,
                pubkey: request.person.pubkey,
                topic_id: request.topic_id,
                topic: one_line(request.topic.as_str()),
                post: None,
                text: None,
                files: Vec::new(),
                more: requests.len() - 1,
            }));
        }
        Ok(())
    }

    /// Reports the newest unseen first message in each direct message that the user has already accepted or begun.
    async fn report_first_messages(&mut self) -> Result<(), Failure> {
        for topic in self.client.topics().await? {
            let Some(talk) = &topic.talk else {
                continue;
            };
            let message = take_new_message(&mut self.known_messages, &talk.lines);
            let Some(message) = message.filter(|_| topic.notify == Some(NotifyLevel::All)) else {
                continue;
            };
            let preferences = self.client.topic_preferences().await?;
            if preferences
                .iter()
                .any(|it| it.topic_id == topic.id && it.is_muted)
            {
                continue;
            }
            self.ready.push_back(Alert::Notice(Notice {
                kind: NoticeKind::Talk,
                author: shown_name(&message.author, topic.title.clone()),
                mark: mark_of(&self.client, &message.author).await,
                pubkey: message.author.pubkey,
                topic_id: topic.id,
                topic: one_line(topic.title.as_deref().unwrap_or(topic.name.as_str())),
                post: None,
                text: Some(one_line(&message.text)).filter(|text| !text.is_empty()),
                files: Vec::new(),
                more: 0,
            }));
        }
        Ok(())
    }

    /// Reports the first invite or request for a direct message that is new or has a new message. Those of known people
    /// come first.
    async fn report_requests(&mut self) -> Result<(), Failure> {
        let mut requests = notifying_requests(&self.client).await?;
        let known = mem::replace(&mut self.known_requests, waiting_posts(&requests));
        requests.retain(|request| {
            let has_new_message =
                take_new_message(&mut self.known_messages, &request.lines).is_some();
            // `None` sorts before any number, so this holds for a request that is new, and for one with more posts than
            // before.
            has_new_message || known.get(&request.id) < self.known_requests.get(&request.id)
        });
        let Some(request) = requests.first() else {
            return Ok(());
        };
        // The request counts as reported by now, so go on without a nickname after a failure.
        let contacts = self.client.contacts().await.unwrap_or_default();
        let contact = contacts
            .into_iter()
            .find(|one| one.author.pubkey == request.by.pubkey);
        let mark = mark_of(&self.client, &request.by).await;
        let mark = adjust_for_role(mark, request.role);
        let name = request.invited_to.as_ref().unwrap_or(&request.topic);
        let text = request.message.as_ref().map(|it| one_line(&it.text));
        self.ready.push_back(Alert::Notice(Notice {
            kind: match request.invited_to {
                Some(_) => NoticeKind::Invite,
                None if request.message.is_some() => NoticeKind::Talk,
                None => NoticeKind::TalkRequest,
            },
            author: shown_name(&request.by, contact.and_then(|contact| contact.nickname)),
            mark,
            pubkey: request.by.pubkey,
            topic_id: request.topic_id,
            topic: one_line(request.invited_to_title.as_deref().unwrap_or(name.as_str())),
            post: None,
            text: text.filter(|line| !line.is_empty()),
            files: Vec::new(),
            more: requests.len() - 1,
        }));
        Ok(())
    }
}

/// Returns the newest first message that the user has not seen, unless it was reported before. Records it in `known`.
fn take_new_message<'a>(
    known: &mut BTreeMap<AuthorId, UnixMs>,
    messages: &'a [FirstLine],
) -> Option<&'a FirstLine> {
    let message = messages.iter().rfind(|message| message.is_new)?;
    let reported = known.entry(message.author.pubkey).or_default();
    let is_new = message.at > *reported;
    *reported = message.at.max(*reported);
    is_new.then_some(message)
}

async fn notifying_requests(client: &Client) -> Result<Vec<RequestView>, Failure> {
    let mut requests = client.requests().await?;
    requests.retain(RequestView::notifies);
    Ok(requests)
}

/// The number of posts that wait with each request, by the request's id.
fn waiting_posts(requests: &[RequestView]) -> BTreeMap<EventId, usize> {
    let posts = |request: &RequestView| request.message.as_ref().map_or(0, |it| it.posts);
    requests.iter().map(|it| (it.id, posts(it))).collect()
}

/// Asks whether an author's name needs a warning, as a stranger's does. After a failure, the name
/// counts as a `Namesake`, which shows the author's key beside it.
async fn mark_of(client: &Client, author: &AuthorView) -> NameMark {
    let marks = client.name_marks(vec![author.clone()]).await;
    let mark = marks.ok().and_then(|marks| marks.first().copied());
    mark.unwrap_or(NameMark::Namesake)
}

/// Takes the warning "Stranger" from the people of the community in which they write. Anybody else who takes a
/// moderator's name is marked as a lookalike, so a moderator needs no mark. An approved person keeps their key.
fn adjust_for_role(mark: NameMark, role: Option<CircleRole>) -> NameMark {
    match (mark, role) {
        (NameMark::Stranger, Some(CircleRole::Host)) => NameMark::Plain,
        (
            NameMark::Stranger | NameMark::StrangerWithNamesake,
            Some(CircleRole::Host | CircleRole::Member),
        ) => NameMark::Namesake,
        _ => mark,
    }
}

fn shown_name(author: &AuthorView, nickname: Option<String>) -> String {
    let name = nickname.as_deref().or(author.name.as_deref()).map(one_line);
    let name = name.filter(|name| !name.is_empty());
    name.unwrap_or_else(|| author.pubkey.npub().chars().take(KEY_CHARS).collect())
}

/// Logs a failure that needs no action, such as that the topic was left meanwhile.
fn log(failure: &Failure) {
    tracing::debug!(why = %failure.in_one_line(), "failed to prepare a notification");
}
