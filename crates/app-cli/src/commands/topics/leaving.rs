//! `kukuri topic leave`, and the list of topics that were left.
//!
//! Must never ask a script: without a terminal it leaves, and says what the others lose.

use std::slice::from_ref;

use kukuri_domain::{TopicRef, topic::Visibility};
use kukuri_node::{Code, Failure};
use kukuri_terminal::{
    asking::{ask, has_terminal, is_yes},
    console::Console,
    language::say,
    render,
};
use kukuri_wiring::{Access, Need};
use serde_json::json;

use super::warn_if_public_now;
use crate::{
    args::ProfileArgs,
    commands::{waiting, with_client},
};

/// `kukuri topic leave`
pub(super) async fn leave(args: &ProfileArgs, topic: &str, is_agreed: bool) -> Result<(), Failure> {
    let topic: TopicRef = topic.parse()?;
    let leave_with = async |need| {
        with_client(args, need, async |access, console| {
            leave_now(access, console, &topic, is_agreed).await
        })
        .await
    };
    match leave_with(Need::Note).await {
        // The members of a private topic are told.
        Err(failure) if failure.code == Code::NoNode => leave_with(Need::Node).await,
        done => done,
    }
}

async fn leave_now(
    access: &Access,
    console: Console,
    topic: &TopicRef,
    is_agreed: bool,
) -> Result<(), Failure> {
    let client = access.client();
    if let Some(node) = access.own_node() {
        node.join_noted_topics().await?;
        waiting::until_heard(access, console, from_ref(topic)).await;
    }
    let view = client.topic(topic).await?;
    let (topic, is_private) = (view.named(), view.visibility == Visibility::Private);
    let preview = match is_private {
        true => client.leave_preview(&topic).await?,
        false => Default::default(),
    };
    if preview.needs_confirmation() {
        let losses = render::leaving::losses(&topic.name, &preview);
        if is_agreed || !has_terminal() {
            console.remark(&losses);
        } else {
            let question = say!("Leave #{topic}? [y/N] ", topic = topic);
            if !is_yes(&ask(format!("{losses}\n{question}")).await?) {
                return Err(Failure::new(Code::Refused, "you did not leave"));
            }
        }
    }
    let left = client.leave(&topic).await?;
    console.answer(&json!({ "left": left }), |_| {
        say!(
            "left {topic}; its posts stay in the database",
            topic = TopicRef::from(&topic.name)
        )
    })?;
    if is_private {
        warn_if_public_now(client, console, &topic.name).await;
    }
    Ok(())
}

/// `kukuri topic list --left`. Only a node can tell which keys are here.
pub(super) async fn list(args: &ProfileArgs) -> Result<(), Failure> {
    with_client(args, Need::Node, async |access, console| {
        let left = access.client().left_topics().await?;
        console.answer(&json!({ "topics": left }), |_| render::leaving::list(&left))
    })
    .await
}
