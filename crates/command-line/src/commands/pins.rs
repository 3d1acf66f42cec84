//! `kukuri pin`

use std::time::Duration;

use kukuri_domain::TopicRef;
use kukuri_node::Failure;
use kukuri_terminal::{
    delivery::in_the_mailbox,
    language::say,
    references::{learn, post_ref},
    render::timer::still_disappears,
};
use kukuri_wiring::Need;
use serde_json::json;

use super::{
    sending::{Sending, Sent, with_deposit},
    sync, with_client,
};
use crate::args::{PinArgs, ProfileArgs};

/// `kukuri pin`
pub async fn pin(args: &ProfileArgs, options: &PinArgs) -> Result<(), Failure> {
    let topic: TopicRef = options.topic.parse()?;
    let Some(id) = &options.id else {
        return list(args, &topic).await;
    };
    let post = post_ref(id)?;
    let is_pinned = !options.undo;
    with_client(args, Need::Node, async |access, console| {
        let client = access.client();
        let wait = Duration::from_secs(options.wait);
        // A founder's pin replaces the whole page, so the newest one must be here.
        if access.own_node().is_some() && client.topic(&topic).await?.founder.is_some() {
            sync::events(client, console, topic.clone(), wait).await?;
        }
        let mut sending = Sending::begin(access, &topic, wait).await?;
        let post = post.found(client, &topic, None).await?;
        let id = post.event.id();
        let mut sent = client.set_pin(&topic, id, is_pinned).await?;
        let mut delivery = None;
        if let Some(sent) = &mut sent {
            let write = Sent::Post(sent.id);
            delivery = Some(sending.deliver(console, write, &mut sent.state).await?.1);
        }
        let changed = sent.is_some();
        let answer = json!({ "pinned": is_pinned, "changed": changed, "id": id, "sent": sent });
        let answer = with_deposit(answer, delivery);
        if delivery.is_some_and(|it| it.people.is_in_mailbox) {
            console.remark(&in_the_mailbox());
        }
        if is_pinned && let Some(warning) = still_disappears(&post) {
            console.remark(&warning);
        }
        let id = id.short();
        console.answer(&answer, |_| match (is_pinned, changed) {
            (true, true) => say!("pinned {id}", "{id} をピン留めしました", id = id),
            (false, true) => say!("unpinned {id}", "{id} のピン留めを外しました", id = id),
            (true, false) => say!(
                "{id} was already pinned",
                "{id} はすでにピン留めされています",
                id = id
            ),
            (false, false) => say!(
                "{id} was not pinned",
                "{id} はピン留めされていません",
                id = id
            ),
        })
    })
    .await
}

async fn list(args: &ProfileArgs, topic: &TopicRef) -> Result<(), Failure> {
    with_client(args, Need::Read, async |access, console| {
        let client = access.client();
        let posts = client.pins(topic).await?;
        if console.is_json {
            return console.json(&json!({ "posts": posts }));
        }
        if posts.is_empty() {
            console.advise(&say!(
                "nothing is pinned; pin a message: kukuri pin TOPIC ID",
                "ピン留めはまだありません。メッセージをピン留めするには: kukuri pin TOPIC ID"
            ));
        }
        let mut render = console.render(client.author());
        learn(client, topic, &posts, &mut render).await?;
        let columns = console.columns();
        let mut last_at = None;
        for post in posts.iter().rev() {
            let at = post.event.order().at();
            if let Some(day) = render.day(at, last_at, client.now(), columns) {
                console.text(&day)?;
            }
            last_at = Some(at);
            console.text(&render.post(post, None, columns))?;
        }
        Ok(())
    })
    .await
}
