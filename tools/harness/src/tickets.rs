//! Coming to a private topic by a ticket, between nodes in processes of their own.

use std::time::{Duration, Instant};

use serde_json::Value;

use crate::script::{Process, Request};

/// What a ticket says about the peers that it names.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Says {
    /// Their addresses.
    Where,
    /// Nothing but who they are.
    Who,
}

/// Posts, and returns what was answered.
///
/// # Errors
/// When the node refuses.
pub async fn post(node: &mut Process, topic: &str, text: &str) -> anyhow::Result<Value> {
    let topic = topic.to_owned();
    let text = text.to_owned();
    node.ask(&Request::Post { topic, text }).await
}

/// Waits until a node has this post.
///
/// # Errors
/// When it does not come in time.
pub async fn hears(node: &mut Process, posted: &Value, limit: Duration) -> anyhow::Result<()> {
    let is_it = |line: &Value| line["type"] == "post" && line["id"] == posted["id"];
    node.wait_for(limit, is_it).await.map(drop)
}

/// The founder makes a topic with a post and a ticket, and the newcomer comes by it. Returns how long
/// it took until the newcomer had the post.
///
/// # Errors
/// When one of them refuses, or the post does not come in time.
pub async fn enter(
    founder: &mut Process,
    newcomer: &mut Process,
    topic: &str,
    ticket: Says,
    limit: Duration,
) -> anyhow::Result<Duration> {
    let name = || topic.to_owned();
    founder.ask(&Request::Found { topic: name() }).await?;
    let welcome = post(founder, topic, "welcome").await?;
    let invite = Request::Invite {
        topic: name(),
        with_addresses: ticket == Says::Where,
    };
    let ticket = founder.ask(&invite).await?;
    let ticket = ticket.as_str().unwrap_or_default().to_owned();
    let began = Instant::now();
    newcomer.ask(&Request::Accept { ticket }).await?;
    hears(newcomer, &welcome, limit).await?;
    Ok(began.elapsed())
}
