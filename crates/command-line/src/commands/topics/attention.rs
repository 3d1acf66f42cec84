//! `kukuri topic mute` and `kukuri topic mark-unread`

use kukuri_application::views::TopicPreferences;
use kukuri_node::{Failure, client::mailbox};
use kukuri_terminal::{language::say, render::name_with_kind};
use kukuri_wiring::Need;
use serde_json::json;

use crate::{
    args::{MarkUnreadArgs, ProfileArgs, TopicMuteArgs},
    commands::{members::with_topic, with_client},
};

pub(super) async fn mute(args: &ProfileArgs, options: &TopicMuteArgs) -> Result<(), Failure> {
    let Some(topic) = &options.topic else {
        return list_muted(args).await;
    };
    with_topic(args, topic, async |access, console, topic| {
        let client = access.client();
        if let Some(time) = options.time {
            client.mute_topic_for(topic, time.ms()).await?;
        } else {
            let is_muted = Some(!options.undo);
            client.set_topic_preferences(topic, is_muted, None).await?;
        }
        // The node ends with this command, and the user's other devices may get the change only through a mailbox.
        if access.own_node().is_some() && client.own_devices().await?.devices.len() > 1 {
            mailbox::flush_topics(client, mailbox::FLUSH_WITHIN, |_| true).await;
        }
        let view = client.topic(topic).await?;
        let mut all = client.topic_preferences().await?.into_iter();
        let chosen = all.find(|chosen| chosen.topic_id == view.id);
        let render = console.render(client.author());
        console.answer(&chosen, |chosen| match chosen {
            Some(TopicPreferences {
                is_muted: true,
                muted_until,
                ..
            }) => render.muted(&view, *muted_until, client.now()),
            _ => say!(
                "{topic} is not muted",
                "{topic} はミュートされていません",
                topic = name_with_kind(&view)
            ),
        })
    })
    .await
}

async fn list_muted(args: &ProfileArgs) -> Result<(), Failure> {
    with_client(args, Need::Read, async |access, console| {
        let client = access.client();
        let all = client.topic_preferences().await?;
        let render = console.render(client.author());
        let mut muted = Vec::new();
        let mut lines = Vec::new();
        for view in client.topics().await? {
            if let Some(chosen) = all.iter().find(|it| it.topic_id == view.id && it.is_muted) {
                muted.push(chosen);
                lines.push(render.muted(&view, chosen.muted_until, client.now()));
            }
        }
        if lines.is_empty() {
            lines.push(say!(
                "you have muted no topic",
                "ミュート中のトピックはありません"
            ));
        }
        console.answer(&json!({ "topics": muted }), |_| lines.join("\n"))
    })
    .await
}

pub(super) async fn mark_unread(
    args: &ProfileArgs,
    options: &MarkUnreadArgs,
) -> Result<(), Failure> {
    with_topic(args, &options.topic, async |access, console, topic| {
        let client = access.client();
        client.mark_topic_unread(topic, !options.undo).await?;
        let view = client.topic(topic).await?;
        console.answer(&view, |view| {
            if view.is_marked_unread {
                say!(
                    "{topic} is marked as unread",
                    "{topic} に未読の印を付けました",
                    topic = name_with_kind(view)
                )
            } else {
                say!(
                    "{topic} is not marked as unread",
                    "{topic} の未読の印を外しました",
                    topic = name_with_kind(view)
                )
            }
        })
    })
    .await
}
