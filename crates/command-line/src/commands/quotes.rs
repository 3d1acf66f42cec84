//! `kukuri quote`, `kukuri repost`

use std::time::Duration;

use kukuri_domain::{TopicRef, words};
use kukuri_node::{Code, Failure};
use kukuri_terminal::references::post_ref;
use kukuri_wiring::Need;

use super::{posts, sending::Sending, with_client};
use crate::args::{ProfileArgs, QuoteArgs};

/// `kukuri quote`
pub async fn quote(
    args: &ProfileArgs,
    options: &QuoteArgs,
    text: Option<&str>,
) -> Result<(), Failure> {
    let text = posts::text_given(args, text)?;
    if text.trim().is_empty() {
        let message = words!("a quote needs a comment", "引用にはコメントが必要です");
        return Err(Failure::new(Code::Empty, message).hint(
            "to repost it without one: kukuri repost TOPIC ID",
            "コメントなしでリポストするには: kukuri repost TOPIC ID",
        ));
    }
    send(args, options, &text).await
}

/// `kukuri repost`
pub async fn repost(args: &ProfileArgs, options: &QuoteArgs) -> Result<(), Failure> {
    send(args, options, "").await
}

async fn send(args: &ProfileArgs, options: &QuoteArgs, text: &str) -> Result<(), Failure> {
    let topic: TopicRef = options.topic.parse()?;
    let into: Option<TopicRef> = options.into.as_deref().map(str::parse).transpose()?;
    let id = post_ref(&options.id)?;
    with_client(args, Need::Node, async |access, console| {
        let client = access.client();
        let target = into.as_ref().unwrap_or(&topic);
        let wait = Duration::from_secs(options.wait);
        let sending = Sending::begin(access, target, wait).await?;
        let id = id.found(client, &topic, None).await?.event.id();
        sending.wait_for_other_clock().await;
        let posted = client.quote(&topic, id, text, into.clone()).await?;
        sending.finish_post(console, posted).await
    })
    .await
}
