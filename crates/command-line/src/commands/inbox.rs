//! `kukuri inbox`

use kukuri_node::{Failure, client::InboxQuery};
use kukuri_terminal::{
    language::say,
    references::{learn, mark_names},
    render::community,
};
use kukuri_wiring::Need;
use serde_json::json;

use super::with_client;
use crate::args::ProfileArgs;

/// `kukuri inbox`
pub async fn inbox(args: &ProfileArgs, limit: u32, requests_only: bool) -> Result<(), Failure> {
    let query = InboxQuery {
        limit,
        before: None,
    };
    with_client(args, Need::Read, async |access, console| {
        let client = access.client();
        let items = if requests_only {
            Vec::new()
        } else {
            client.inbox(query).await?
        };
        let requests = client.requests().await?;
        if console.is_json {
            return console.json(&json!({ "items": items, "requests": requests }));
        }
        let news = if requests_only {
            Vec::new()
        } else {
            client.community_news().await?
        };
        for sent in super::talks::list_waiting(client, None).await {
            console.remark(&kukuri_terminal::render::waits_for_safe_topic(&sent));
        }
        if items.is_empty() && requests.is_empty() && news.is_empty() {
            console.remark(&say!(
                "nothing for you yet; mentions, replies, reactions and requests come here",
                "まだ何もありません。メンション、返信、リアクション、リクエストがここに届きます"
            ));
        }
        let mut render = console.render(client.author());
        for item in &items {
            learn(client, &item.topic, [&item.post], &mut render).await?;
        }
        requests.iter().for_each(|it| render.seen.name(&it.by));
        mark_names(client, &mut render).await;
        for item in items.iter().rev() {
            console.text(&render.inbox_heading(item))?;
            console.text(&render.post(&item.post, None, console.columns()))?;
        }
        for line in news.iter().rev().filter_map(community::news) {
            console.text(&line)?;
        }
        for request in render.requests(&requests, requests_only) {
            console.text(&request)?;
        }
        Ok(())
    })
    .await
}
