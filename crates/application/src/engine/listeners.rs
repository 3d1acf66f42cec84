//! The subscribers of one topic.
//!
//! Their channel takes megabytes, and a node may be in hundreds of topics that have no subscriber. So the channel
//! exists only while somebody subscribes. A subscriber must never keep a topic from ending: when the topic is left,
//! every subscription ends.

use std::sync::{Mutex, PoisonError};

use tokio::sync::{broadcast, watch};

use crate::views::TopicEvent;

/// The number of events that a subscriber may fall behind. Beyond that it misses events, and is told to read again.
const SUBSCRIBER_CAPACITY: usize = 4_096;

#[derive(Debug, Default)]
pub(super) struct Listeners {
    channel: Mutex<Option<broadcast::Sender<TopicEvent>>>,
    /// For those who only need to know that something has happened.
    wakes: watch::Sender<()>,
}

impl Listeners {
    /// Subscribes to the topic's events, and creates the channel if there is none.
    pub(super) fn subscribe(&self) -> broadcast::Receiver<TopicEvent> {
        let mut channel = self.channel.lock().unwrap_or_else(PoisonError::into_inner);
        let sender = channel.get_or_insert_with(|| broadcast::channel(SUBSCRIBER_CAPACITY).0);
        sender.subscribe()
    }

    /// Counts as a subscriber, but learns only that there was an event. That takes next to no memory.
    pub(super) fn watch(&self) -> watch::Receiver<()> {
        self.wakes.subscribe()
    }

    /// Sends an event to the subscribers. Drops the channel if none is left.
    pub(super) fn notify(&self, event: TopicEvent) {
        self.wakes.send_replace(());
        let mut channel = self.channel.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(sender) = channel.as_ref()
            && sender.send(event).is_err()
        {
            *channel = None;
        }
    }

    /// Whether the topic has a subscriber. Drops the channel if it has none.
    pub(super) fn are_there(&self) -> bool {
        let mut channel = self.channel.lock().unwrap_or_else(PoisonError::into_inner);
        let are_there = channel
            .as_ref()
            .is_some_and(|sender| sender.receiver_count() > 0);
        if !are_there {
            *channel = None;
        }
        are_there || !self.wakes.is_closed()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn there_is_a_channel_only_while_somebody_listens() {
        let listeners = Listeners::default();
        let has_channel = || listeners.channel.lock().expect("nobody panics").is_some();
        listeners.notify(TopicEvent::TopicJoined);
        assert!(!has_channel(), "nobody listens");

        let mut first = listeners.subscribe();
        let second = listeners.subscribe();
        drop(second);
        listeners.notify(TopicEvent::TopicJoined);
        assert_eq!(first.try_recv(), Ok(TopicEvent::TopicJoined));
        assert!(listeners.are_there());

        drop(first);
        assert!(!listeners.are_there());
        assert!(!has_channel(), "the last one has gone");
    }

    #[test]
    fn a_watcher_counts_and_is_woken_without_a_channel() {
        let listeners = Listeners::default();
        let watcher = listeners.watch();
        listeners.notify(TopicEvent::TopicJoined);
        assert!(listeners.are_there() && watcher.has_changed().expect("it is open"));
        assert!(listeners.channel.lock().expect("nobody panics").is_none());
        drop(watcher);
        assert!(!listeners.are_there());
    }

    #[test]
    fn a_subscription_ends_with_its_topic() {
        let listeners = Listeners::default();
        let mut subscription = listeners.subscribe();
        drop(listeners);
        let closed = broadcast::error::TryRecvError::Closed;
        assert_eq!(subscription.try_recv(), Err(closed));
    }
}
