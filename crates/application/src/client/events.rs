//! What happens in a topic or in all of them, in order, whichever process the node runs in.

use kukuri_domain::TopicName;
use tokio::sync::broadcast::{self, error::RecvError};

use super::RemoteEvents;
use crate::{
    use_cases::preferences,
    views::{NodeEvent, TopicEvent},
};

/// What happens in a topic, in order.
#[derive(Debug)]
pub struct TopicEvents {
    feed: Feed<TopicEvent>,
}

impl TopicEvents {
    pub(super) fn local(receiver: broadcast::Receiver<TopicEvent>) -> Self {
        Self {
            feed: Feed::Local(receiver),
        }
    }

    pub(super) fn remote(events: Box<dyn RemoteEvents>) -> Self {
        Self {
            feed: Feed::Remote(events),
        }
    }

    /// The next event; `None` when the topic was left or the node is gone. A caller that is too slow
    /// gets [`TopicEvent::Resync`] in place of the events that it missed. Cancel-safe.
    pub async fn next(&mut self) -> Option<TopicEvent> {
        match &mut self.feed {
            Feed::Local(receiver) => local(receiver, || TopicEvent::Resync).await,
            Feed::Remote(events) => events.next().await.map(|event| event.event),
        }
    }
}

/// What happens in all topics, in order.
#[derive(Debug)]
pub struct NodeEvents {
    feed: Feed<NodeEvent>,
}

impl NodeEvents {
    /// What comes from the engine of a node in this process.
    pub fn local(receiver: broadcast::Receiver<NodeEvent>) -> Self {
        Self {
            feed: Feed::Local(receiver),
        }
    }

    pub(super) fn remote(events: Box<dyn RemoteEvents>) -> Self {
        Self {
            feed: Feed::Remote(events),
        }
    }

    /// The next event; `None` when the node is gone. A caller that is too slow gets
    /// [`TopicEvent::Resync`] without a topic in place of the events that it missed. Cancel-safe.
    pub async fn next(&mut self) -> Option<NodeEvent> {
        loop {
            let event = match &mut self.feed {
                Feed::Local(receiver) => local(receiver, resync).await,
                Feed::Remote(events) => events.next().await,
            }?;
            if !event.topic.as_ref().is_some_and(TopicName::is_of_devices) {
                return Some(event);
            }
            // That topic is hidden, but some of its entries are preferences.
            if let TopicEvent::Entry { entry } = &event.event
                && let Some(changed) = preferences::changed_by(entry.key.as_str())
            {
                return Some(NodeEvent::changed(changed));
            }
        }
    }
}

#[derive(Debug)]
enum Feed<E> {
    Local(broadcast::Receiver<E>),
    Remote(Box<dyn RemoteEvents>),
}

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
