//! Hands the window what happens in the topics, and what the desktop asks it to show.

use kukuri_bridge::news::{Batches, NewsBatch};
use kukuri_node::{Client, client::NodeEvents};
use tauri::ipc::Channel;
use tokio::sync::{
    broadcast::{self, error::RecvError},
    watch,
};

use crate::app::PageRequest;

/// Hands on what happens, and the desktop's requests, until the window or the node is
/// gone. Then it says so.
pub async fn run(
    client: Client,
    events: NodeEvents,
    named: broadcast::Receiver<PageRequest>,
    mut openings: watch::Receiver<()>,
    window: Channel<NewsBatch>,
) {
    tokio::select! {
        () = forward(events, |batch| batch.without_deleted(&client), &window) => {}
        () = forward_requests(named, &window) => {}
        // The events of the own node do not end while its client is here.
        _ = openings.changed() => {}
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

async fn forward<F: Future<Output = NewsBatch>>(
    events: NodeEvents,
    checked: impl Fn(NewsBatch) -> F,
    window: &Channel<NewsBatch>,
) {
    let mut batches = Batches::new(events);
    while let Some(batch) = batches.next().await {
        if let Err(error) = window.send(checked(batch).await) {
            tracing::debug!(%error, "the window listens no more");
            return;
        }
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use kukuri_application::views::{NodeEvent, TopicEvent};

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_window_that_is_gone_ends_it() {
        let (sender, receiver) = broadcast::channel(16);
        let gone = Channel::new(|_| Err(tauri::Error::WebviewNotFound));
        let event = NodeEvent::without_topic(TopicEvent::Read);
        sender.send(event).expect("somebody listens");
        let forwarding = forward(NodeEvents::local(receiver), std::future::ready, &gone);
        let ended = tokio::time::timeout(Duration::from_secs(1), forwarding).await;
        ended.expect("it ends though more may happen");
        assert_eq!(sender.receiver_count(), 0);
    }
}
