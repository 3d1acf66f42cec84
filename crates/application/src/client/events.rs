//! Subscriptions to the events of one topic or of all, wherever the node runs.
//!
//! A moderated public topic runs as two topics. The *plain topic* has everybody's posts, and the *circle topic* only
//! those of approved people. Their events are merged here by the client's [`Scope`], so that a subscriber gets one
//! stream, under the plain topic's id.

use std::sync::Weak;

use kukuri_domain::{
    TopicId, TopicName, TopicRef,
    circle::{Circle, CircleRole},
};
use tokio::sync::broadcast::{self, error::RecvError};

use super::{
    Client, Pending, Way,
    remote::RemoteEvents,
    screening::{Circles, Screen, Screened as _},
    table::with_similar_topics,
};
#[cfg(doc)]
use crate::Code;
use crate::{
    Failure,
    engine::TopicHandle,
    use_cases::{
        account::preferences,
        context::{Local, Running},
        lookup::{
            scope::{Scope, hider},
            topics::names_circle,
        },
    },
    views::{NodeEvent, TopicEvent},
};

/// A subscription to the events of one topic, in order.
#[derive(Debug)]
pub struct TopicEvents {
    feed: Feed<TopicEvent>,
    /// The circle topic's id and events, while the scope shows one.
    circle: Option<(TopicId, broadcast::Receiver<TopicEvent>)>,
    /// The topic's id and the filter for its events. `None` if the node runs in another process, which filters them
    /// itself.
    local: Option<(TopicId, Filter)>,
}

impl TopicEvents {
    pub(super) fn local(topic: &TopicHandle, filter: Filter) -> Self {
        let mut events = Self {
            feed: Feed::Local(topic.subscribe()),
            circle: None,
            local: Some((topic.keys().id, filter)),
        };
        events.follow_circle();
        events
    }

    pub(super) fn remote(events: Box<dyn RemoteEvents>) -> Self {
        Self {
            feed: Feed::Remote(events),
            circle: None,
            local: None,
        }
    }

    /// The next event; `None` when the topic was left or the node is gone. A caller that is too slow
    /// gets [`TopicEvent::Resync`] in place of the events that it missed. Cancel-safe.
    pub async fn next(&mut self) -> Option<TopicEvent> {
        loop {
            let plain = match &mut self.feed {
                Feed::Local(receiver) => receiver,
                Feed::Remote(events) => return events.next().await.map(|event| event.event),
            };
            let (circle, event) = match &mut self.circle {
                None => (None, local(plain, || TopicEvent::Resync).await),
                Some((id, circle)) => tokio::select! {
                    biased;
                    event = local(circle, || TopicEvent::Resync) => (Some(*id), event),
                    // The plain topic lags only if unapproved people flood it. The approved people's posts come through
                    // the circle topic, so report `Newcomers`, and spare the subscriber a full `Resync`.
                    event = local(plain, || TopicEvent::Newcomers) => (None, event),
                },
            };
            // The circle topic has stopped, for example because the user chose another founder. The plain topic goes
            // on.
            if event.is_none() && circle.is_some() {
                self.circle = None;
                continue;
            }
            let event = event?;
            if event == TopicEvent::Community {
                self.follow_circle();
            }
            let (plain, filter) = self.local.as_ref()?;
            if let Some((_, event)) = filter.apply(circle.unwrap_or(*plain), event) {
                return Some(event);
            }
        }
    }

    /// Subscribes to the circle topic of the founder whom the user follows now. Each founder has their own.
    fn follow_circle(&mut self) {
        let local = self.local.as_ref();
        let circle = local
            .filter(|(_, filter)| filter.scope == Scope::Circle)
            .and_then(|(id, filter)| filter.topic(*id)?.circle_topic());
        if circle.as_ref().map(|it| it.keys().id) != self.circle.as_ref().map(|(id, _)| *id) {
            self.circle = circle.map(|it| (it.keys().id, it.subscribe()));
        }
    }
}

/// A subscription to the events of all topics, in order.
#[derive(Debug)]
pub struct NodeEvents {
    feed: Feed<NodeEvent>,
    filter: Filter,
}

impl NodeEvents {
    /// Wraps a subscription to the engine of a node in this process.
    pub fn local(receiver: broadcast::Receiver<NodeEvent>) -> Self {
        Self::filtered(receiver, Filter::default())
    }

    pub(super) fn filtered(receiver: broadcast::Receiver<NodeEvent>, filter: Filter) -> Self {
        let feed = Feed::Local(receiver);
        Self { feed, filter }
    }

    pub(super) fn remote(events: Box<dyn RemoteEvents>) -> Self {
        Self {
            feed: Feed::Remote(events),
            filter: Filter::default(),
        }
    }

    /// The next event; `None` when the node is gone. A caller that is too slow gets
    /// [`TopicEvent::Resync`] without a topic in place of the events that it missed. Cancel-safe.
    pub async fn next(&mut self) -> Option<NodeEvent> {
        loop {
            let mut event = match &mut self.feed {
                Feed::Local(receiver) => local(receiver, resync).await,
                Feed::Remote(events) => events.next().await,
            }?;
            if let (Feed::Local(_), Some(topic)) = (&self.feed, event.topic_id) {
                let Some((topic, shown)) = self.filter.apply(topic, event.event) else {
                    continue;
                };
                (event.topic_id, event.event) = (Some(topic), shown);
            }
            if !event.topic.as_ref().is_some_and(TopicName::is_of_devices) {
                return Some(event);
            }
            // The topic that the user's devices share is hidden from subscribers. But it carries their preferences, so
            // report a change of those.
            if let TopicEvent::Entry { entry } = &event.event
                && let Some(changed) = preferences::changed_by(entry.key.as_str())
            {
                return Some(NodeEvent::changed(changed));
            }
        }
    }
}

/// Decides which events a subscriber with this scope gets. It does not keep the node alive.
#[derive(Debug, Default)]
pub(super) struct Filter {
    pub(super) node: Weak<Running>,
    pub(super) scope: Scope,
}

impl Filter {
    fn topic(&self, id: TopicId) -> Option<TopicHandle> {
        self.node.upgrade()?.engine.topic(&id)
    }

    /// Returns an event of the topic `id` as the subscriber should get it, with the topic id to report it under.
    /// Returns `None` if the subscriber should not get it.
    fn apply(&self, id: TopicId, event: TopicEvent) -> Option<(TopicId, TopicEvent)> {
        // Scripts of released versions use the plain scope, and fail on an unknown type of event.
        if self.scope == Scope::Plain && event == TopicEvent::Community {
            return None;
        }
        let topic = self.topic(id);
        // A topic without moderation passes all its events on unchanged.
        let Some((circle, topic)) = topic.as_ref().and_then(TopicHandle::circle).zip(topic) else {
            return Some((id, event));
        };
        let plain = topic.keys().plain_id();
        let screen = Screen {
            me: topic.own_author().pubkey,
            circles: &Circles::from([(plain, circle.clone())]),
            topic: Some(plain),
        };
        // The second value says whether the event comes from the circle topic. The plain scope ignores that topic, and
        // the circle scope takes some events from each of the two.
        let shown = match (self.scope, id == circle.id()) {
            (Scope::Plain, true) => None,
            (Scope::Plain, false) => Some(event),
            (Scope::Circle, true) => of_circle_topic(event),
            (Scope::Circle, false) => of_plain_topic(event, &circle, screen),
        };
        let mut event = shown?;
        // Remove what unapproved people wrote from the event, or drop it if nothing is left.
        if self.scope == Scope::Circle && !event.screen(screen) {
            return None;
        }
        if let TopicEvent::Post { post, .. } = &mut event {
            post.role = Some(circle.role(post.author.pubkey));
            post.hidden_by = hider(&circle, post).map(|host| topic.named(host));
        }
        Some((plain, event))
    }
}

#[derive(Debug)]
enum Feed<E> {
    Local(broadcast::Receiver<E>),
    Remote(Box<dyn RemoteEvents>),
}

impl Client {
    /// Subscribes to the events of a topic.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::NotJoined`].
    pub fn subscribe(&self, topic: impl Into<TopicRef>) -> Pending<'_, TopicEvents> {
        self.subscribe_to(topic.into())
    }

    /// The body of `subscribe`. It is not generic, so that only this crate compiles it.
    fn subscribe_to(&self, topic: TopicRef) -> Pending<'_, TopicEvents> {
        let events: Pending<'_, TopicEvents> = Box::pin(async move {
            match &self.way {
                Way::Local(local) => local.subscribe(&topic, self.scope).await,
                Way::Remote(remote) => remote
                    .subscribe(Some(topic), self.scope)
                    .await
                    .map(TopicEvents::remote),
            }
        });
        with_similar_topics(self, events)
    }

    /// Subscribes to the events of all topics.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::Closed`].
    pub fn subscribe_all(&self) -> Pending<'_, NodeEvents> {
        Box::pin(async move {
            match &self.way {
                Way::Local(local) => local.subscribe_all(self.scope),
                Way::Remote(remote) => remote
                    .subscribe(None, self.scope)
                    .await
                    .map(NodeEvents::remote),
            }
        })
    }
}

impl Local {
    pub(super) async fn subscribe(
        &self,
        topic: &TopicRef,
        mut scope: Scope,
    ) -> Result<TopicEvents, Failure> {
        let handle = self.node()?.resolve_handle(topic).await?;
        // A caller that names the circle topic by its id gets the circle's scope, whatever its own is.
        if handle
            .circle()
            .is_some_and(|it| names_circle(topic, it.id()))
        {
            scope = Scope::Circle;
        }
        Ok(TopicEvents::local(&handle, self.filter(scope)))
    }

    pub(super) fn subscribe_all(&self, scope: Scope) -> Result<NodeEvents, Failure> {
        let events = self.node()?.engine.subscribe();
        Ok(NodeEvents::filtered(events, self.filter(scope)))
    }

    fn filter(&self, scope: Scope) -> Filter {
        let node = self.client().downgrade().0;
        Filter { node, scope }
    }
}

/// Picks the circle topic's events about posts. Those about neighbours and the connection come from the plain topic.
fn of_circle_topic(event: TopicEvent) -> Option<TopicEvent> {
    match event {
        TopicEvent::Resync => Some(TopicEvent::Community),
        TopicEvent::Post { .. }
        | TopicEvent::PostChanged { .. }
        | TopicEvent::PostState { .. }
        | TopicEvent::Profile { .. }
        | TopicEvent::Fetched { .. }
        | TopicEvent::Progress { .. }
        | TopicEvent::Storage { .. }
        | TopicEvent::Invited { .. } => Some(event),
        _ => None,
    }
}

/// Picks the plain topic's events that the circle topic does not have too. Whatever an unapproved person does is
/// reported only as `Newcomers`, without its content.
fn of_plain_topic(event: TopicEvent, circle: &Circle, screen: Screen<'_>) -> Option<TopicEvent> {
    let is_newcomer = |author| screen.role(author) == CircleRole::Newcomer;
    match &event {
        TopicEvent::Post { post, .. } if is_newcomer(&post.author) => Some(TopicEvent::Newcomers),
        TopicEvent::Profile { author } | TopicEvent::Invited { author } if is_newcomer(author) => {
            Some(TopicEvent::Newcomers)
        }
        // The write replaces the key's value, so a reader must drop the one that it holds.
        TopicEvent::Entry { entry } if screen.role(&entry.author) == CircleRole::Hidden => {
            Some(TopicEvent::Newcomers)
        }
        TopicEvent::Post { post, .. } if circle.is_in(post.author.pubkey) => None,
        TopicEvent::Profile { author } if author.pubkey != screen.me => None,
        TopicEvent::Fetched { new: 1.., .. } => Some(TopicEvent::Newcomers),
        TopicEvent::Fetched { .. } | TopicEvent::Progress { .. } => None,
        _ => Some(event),
    }
}

/// Receives the next event from a node in this process. If the receiver has missed some, returns `lagged()` instead.
async fn local<E: Clone>(receiver: &mut broadcast::Receiver<E>, lagged: fn() -> E) -> Option<E> {
    match receiver.recv().await {
        Ok(event) => Some(event),
        Err(RecvError::Lagged(_)) => Some(lagged()),
        Err(RecvError::Closed) => None,
    }
}

fn resync() -> NodeEvent {
    NodeEvent::without_topic(TopicEvent::Resync)
}
