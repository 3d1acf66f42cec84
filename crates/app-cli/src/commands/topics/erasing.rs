//! `kukuri topic erase`
//!
//! Must never erase without a yes, and never another topic than the one that it named.

use kukuri_application::views::{Standing, TopicView};
use kukuri_domain::{TopicRef, topic::Visibility};
use kukuri_node::{Client, Code, Failure, client::ReadQuery};
use kukuri_terminal::{
    asking::{ask, has_terminal, is_yes},
    console::Console,
    heard::Heard,
    language::say,
    render,
};
use serde_json::json;

use crate::{args::ProfileArgs, commands::members::with_topic};

/// Runs the command. Only a node knows whether this device is still in a topic.
pub(super) async fn erase(args: &ProfileArgs, topic: &str, is_agreed: bool) -> Result<(), Failure> {
    with_topic(args, topic, async |access, console, topic| {
        let client = access.client();
        // Reading also finds a topic that was left.
        let view = client.read(&ReadQuery::newest(topic, 1)).await?.topic;
        let id = TopicRef::from(&view.named());
        refuse_if_in(client, &id).await?;
        let (topic, has_owner_key, heard) = match view.visibility {
            // A public topic that was left is known only by its name.
            Visibility::Public => (topic, false, Heard::NobodyToTell),
            Visibility::Private => {
                let heard = Heard::of(client, &client.heard(&id).await?).await;
                (&id, client.has_owner_key(&id).await?, heard)
            }
        };
        let warning = render::leaving::erasure(&view, has_owner_key, &heard);
        confirm(console, &view, &warning, is_agreed).await?;
        client.erase_topic(topic).await?;
        let erased = json!({
            "erased": true,
            "id": view.id,
            "name": view.name,
            "had_owner_key": has_owner_key,
        });
        console.answer(&erased, |_| match has_owner_key {
            true => say!(
                "#{topic} and its owner key are erased from this device",
                topic = view.name
            ),
            false => say!("#{topic} is erased from this device", topic = view.name),
        })
    })
    .await
}

/// Refuses before the question what the node would refuse after it.
async fn refuse_if_in(client: &Client, topic: &TopicRef) -> Result<(), Failure> {
    match client.topic(topic).await {
        Ok(view) if matches!(view.standing, None | Some(Standing::In | Standing::Waiting)) => {
            let message = format!("you are still in #{}", view.name);
            Err(Failure::new(Code::Refused, message)
                .hint("leave it first: kukuri topic leave TOPIC"))
        }
        Err(failure) if failure.code != Code::NotJoined => Err(failure),
        _ => Ok(()),
    }
}

async fn confirm(
    console: Console,
    topic: &TopicView,
    warning: &str,
    is_agreed: bool,
) -> Result<(), Failure> {
    if is_agreed {
        return Ok(());
    }
    if !has_terminal() {
        console.remark(warning);
        let message = format!("kukuri cannot ask here whether to erase #{}", topic.name);
        return Err(Failure::new(Code::Usage, message).hint("add --yes to erase it"));
    }
    let question = say!("Erase #{topic}? [y/N] ", topic = topic.name);
    match is_yes(&ask(format!("{warning}\n{question}")).await?) {
        true => Ok(()),
        false => Err(Failure::new(Code::NotConfirmed, "nothing was erased")),
    }
}
