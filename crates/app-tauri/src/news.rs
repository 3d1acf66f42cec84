//! What happens in the topics, handed to the window in batches.
//!
//! Owns the pace: the window is told at most 20 times a second, in a flood twice. Must never hand on
//! more than 500 events at a time: the window is then told to read again, which costs it the same
//! however many there are.

use std::time::Duration;

use kukuri_application::views::{NodeEvent, TopicEvent};
use kukuri_domain::TopicName;
use kukuri_node::client::NodeEvents;
use serde::Serialize;
use tauri::ipc::Channel;
use tokio::{
    sync::broadcast::{self, error::RecvError},
    time::{Instant, timeout_at},
};

use crate::app::{PageRequest, PostLocation};

/// Events of one batch. If there are more, the window reads its newest page in place of them.
const BATCH_MAX: usize = 500;

/// Least time between two batches.
const PACE: Duration = Duration::from_millis(50);

/// Events of a batch from which on it is a flood.
const FLOOD: usize = 25;

/// Least time between a batch of a flood and the next one. The window merges and draws each batch,
/// and the user's keys wait for that.
const FLOOD_PACE: Duration = Duration::from_millis(500);

/// What happened since the last batch, in order: at most 500 events.
#[derive(Debug, Clone, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct NewsBatch {
    /// What happened.
    pub events: Vec<NodeEvent>,
    /// The program was started again with this topic, which the window should show.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub named: Option<TopicName>,
    /// The program was started again by a link: `take_link` has it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(test, ts(as = "Option<bool>", optional))]
    pub has_link: bool,
    /// The inbox was chosen in the tray, or by the notification of a request.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(test, ts(as = "Option<bool>", optional))]
    pub opens_inbox: bool,
    /// The notification of this post was clicked.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub opens_post: Option<PostLocation>,
    /// The user closes the window. The page asks what that should do, and calls `close_window`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(test, ts(as = "Option<bool>", optional))]
    pub asks_before_closing: bool,
    /// The node has ended. Nothing follows; the window opens the profile again.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(test, ts(as = "Option<bool>", optional))]
    pub is_over: bool,
}

/// Hands on what happens, and the desktop's requests, until the window or the node is
/// gone. Then it says so.
pub async fn tell(
    events: NodeEvents,
    named: broadcast::Receiver<PageRequest>,
    window: Channel<NewsBatch>,
) {
    tokio::select! {
        () = forward(events, window.clone()) => {}
        () = forward_requests(named, &window) => {}
    }
    let end = NewsBatch {
        is_over: true,
        ..NewsBatch::default()
    };
    if let Err(error) = window.send(end) {
        tracing::debug!(%error, "the window ended before the node");
    }
}

async fn forward_requests(
    mut later: broadcast::Receiver<PageRequest>,
    window: &Channel<NewsBatch>,
) {
    loop {
        let mut batch = NewsBatch::default();
        match later.recv().await {
            Ok(PageRequest::Topic(topic)) => batch.named = Some(topic),
            Ok(PageRequest::Link) => batch.has_link = true,
            Ok(PageRequest::Inbox) => batch.opens_inbox = true,
            Ok(PageRequest::Post(post)) => batch.opens_post = Some(post),
            Ok(PageRequest::AskBeforeClosing) => batch.asks_before_closing = true,
            // The later one counts.
            Err(RecvError::Lagged(_)) => continue,
            Err(RecvError::Closed) => return,
        }
        if let Err(error) = window.send(batch) {
            tracing::debug!(%error, "the window listens no more");
            return;
        }
    }
}

async fn forward(mut events: NodeEvents, window: Channel<NewsBatch>) {
    let mut due = Instant::now();
    while let Some(first) = events.next().await {
        let mut batch = vec![first];
        // After a pause it is due at once, with whatever came at the same time.
        while let Ok(Some(event)) = timeout_at(due, events.next()).await {
            match batch.len() {
                ..BATCH_MAX => batch.push(event),
                _ => batch = vec![resync()],
            }
        }
        let pace = if batch.len() < FLOOD {
            PACE
        } else {
            FLOOD_PACE
        };
        due = Instant::now() + pace;
        if batch.iter().any(|event| event.event == TopicEvent::Resync) {
            batch = vec![resync()];
        }
        let batch = NewsBatch {
            events: batch,
            ..NewsBatch::default()
        };
        if let Err(error) = window.send(batch) {
            tracing::debug!(%error, "the window listens no more");
            return;
        }
    }
}

fn resync() -> NodeEvent {
    NodeEvent::without_topic(TopicEvent::Resync)
}

#[cfg(test)]
mod tests;
