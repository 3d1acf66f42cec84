//! `kukuri topic`: which function does what, and the commands that are not about private topics alone.

use kukuri_domain::{TopicKeys, TopicName, TopicRef};
use kukuri_node::{Client, Code, Failure};
use kukuri_terminal::{console::Console, language::say, render};
use kukuri_wiring::Need;
use serde_json::json;

use super::{members, talks, waiting, with_client};
use crate::args::{AcceptArgs, AdminCommand, InvitesCommand, ProfileArgs, TopicCommand};

/// Runs the command.
pub async fn run(args: &ProfileArgs, command: &TopicCommand) -> Result<(), Failure> {
    match command {
        TopicCommand::List => list(args).await,
        TopicCommand::Show {
            topic,
            tracker: true,
        } => show_tracker(args, topic),
        TopicCommand::Show { topic, .. } => show(args, topic).await,
        TopicCommand::Join { topic } => join(args, topic).await,
        TopicCommand::Leave { topic } => leave(args, topic).await,
        TopicCommand::Create {
            name,
            from: Some(from),
            without,
            ..
        } => members::create_from(args, name, from, without).await,
        TopicCommand::Create { name, private, .. } => members::create(args, name, *private).await,
        TopicCommand::Invite(options) => members::invite(args, options).await,
        TopicCommand::Accept(AcceptArgs {
            request: Some(request),
            ..
        }) => talks::accept(args, request).await,
        TopicCommand::Accept(options) => members::accept(args, options).await,
        TopicCommand::Invites {
            command: Some(InvitesCommand::Revoke { topic, invite }),
            ..
        } => members::revoke(args, topic, invite).await,
        TopicCommand::Invites { topic, .. } => {
            members::invites(args, topic.as_deref().unwrap_or_default()).await
        }
        TopicCommand::Members { topic } => members::members(args, topic).await,
        TopicCommand::Remove(options) => members::remove(args, options).await,
        TopicCommand::Admin(AdminCommand::Add { topic, person }) => {
            members::name_admin(args, topic, person).await
        }
        TopicCommand::Owner(options) => members::owner(args, options).await,
        TopicCommand::Rotate { topic } => members::rotate(args, topic).await,
        TopicCommand::Log { topic } => members::log(args, topic).await,
    }
}

async fn list(args: &ProfileArgs) -> Result<(), Failure> {
    with_client(args, Need::Read, async |access, console| {
        show_all(access.client(), console).await
    })
    .await
}

/// Prints the joined topics.
pub async fn show_all(client: &Client, console: Console) -> Result<(), Failure> {
    let topics = client.topics().await?;
    if console.is_json {
        return console.json(&json!({ "topics": topics }));
    }
    console.text(&render::topics(&topics, client.now()))
}

async fn show(args: &ProfileArgs, topic: &str) -> Result<(), Failure> {
    let topic: TopicRef = topic.parse()?;
    with_client(args, Need::Read, async |access, console| {
        let view = access.client().topic(&topic).await?;
        console.answer(&view, |view| render::topic(view, access.client().now()))
    })
    .await
}

/// What a stock program needs follows from the name alone.
fn show_tracker(args: &ProfileArgs, topic: &str) -> Result<(), Failure> {
    let keys = TopicKeys::public(topic.parse::<TopicName>()?);
    let secret: String = keys
        .tracker_secret
        .expose()
        .iter()
        .map(|byte| format!("{byte:02x}"))
        .collect();
    let console = Console::of_process(args.json);
    if console.is_json {
        return console.json(&json!({
            "name": keys.name,
            "topic_hash": keys.id,
            "tracker_secret": secret,
        }));
    }
    console.text(&say!(
        "topic hash      {id}\ntracker secret  {secret}\nBoth follow from the name #{name}; neither is secret.",
        id = keys.id,
        secret = secret,
        name = keys.name
    ))
}

async fn join(args: &ProfileArgs, topic: &str) -> Result<(), Failure> {
    let topic: TopicRef = topic.parse()?;
    with_client(args, Need::Note, async |access, console| {
        let view = access.client().join(&topic).await?;
        // A node of our own ends with this command.
        let has_node = access.client().has_node() && access.own_node().is_none();
        console.answer(&view, |view| render::joined(view, has_node))
    })
    .await
}

async fn leave(args: &ProfileArgs, topic: &str) -> Result<(), Failure> {
    let topic: TopicRef = topic.parse()?;
    match leave_with(args, Need::Note, &topic).await {
        // The members of a private topic are told.
        Err(failure) if failure.code == Code::NoNode => leave_with(args, Need::Node, &topic).await,
        done => done,
    }
}

async fn leave_with(args: &ProfileArgs, need: Need, topic: &TopicRef) -> Result<(), Failure> {
    with_client(args, need, async |access, console| {
        if let Some(node) = access.own_node() {
            node.join_noted_topics().await?;
            waiting::until_heard(access, console, std::slice::from_ref(topic)).await;
        }
        let left = access.client().leave(topic).await?;
        console.answer(&json!({ "left": left }), |_| {
            say!(
                "left {topic}; its posts stay in the database",
                topic = topic
            )
        })
    })
    .await
}
