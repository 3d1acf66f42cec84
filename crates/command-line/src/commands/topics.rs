//! `kukuri topic`: which function does what, and the commands that are not about private topics alone.

mod attention;
mod erasing;
mod leaving;
pub mod links;
mod mailbox;
mod shared_texts;
mod timer;

use std::path::Path;

use kukuri_domain::{TopicKeys, TopicName, TopicRef, shared_text::SharedText, topic::Visibility};
use kukuri_node::{Client, Failure};
use kukuri_terminal::{console::Console, language::say, render};
use kukuri_wiring::Need;
use serde_json::json;

use super::{community, files::photos, members, talks, with_client, with_node};
use crate::args::{AcceptArgs, AdminCommand, InvitesCommand, ProfileArgs, TopicCommand};

/// Runs the command.
pub async fn run(args: &ProfileArgs, command: &TopicCommand) -> Result<(), Failure> {
    match command {
        TopicCommand::List { left: true, .. } => leaving::list(args).await,
        TopicCommand::List { all: true, .. } => leaving::list_all(args).await,
        TopicCommand::List { .. } => list(args).await,
        TopicCommand::Show {
            topic,
            tracker: true,
        } => show_tracker(args, topic),
        TopicCommand::Show { topic, .. } => show(args, topic).await,
        TopicCommand::Join {
            topic,
            secret_file: Some(file),
            ..
        } => join_with_secret(args, topic, file).await,
        TopicCommand::Join {
            topic, public, yes, ..
        } => join(args, topic, *public, *yes).await,
        TopicCommand::Link { topic, post, qr } => {
            links::link(args, topic, post.as_deref(), *qr).await
        }
        TopicCommand::Founder(options) => community::founder(args, options).await,
        TopicCommand::Page(options) => community::page(args, options).await,
        TopicCommand::Moderator(command) => community::moderator(args, command).await,
        TopicCommand::Leave { topic, yes } => leaving::leave(args, topic, *yes).await,
        TopicCommand::Erase { topic, yes } => erasing::erase(args, topic, *yes).await,
        TopicCommand::Photo { topic, photo } => photos::run(args, Some(topic), photo).await,
        TopicCommand::Rename { topic, name } => rename(args, topic, name).await,
        TopicCommand::Title(options) => shared_texts::run(args, SharedText::Title, options).await,
        TopicCommand::Description(options) => {
            shared_texts::run(args, SharedText::Description, options).await
        }
        TopicCommand::Create {
            name,
            from: Some(from),
            without,
            local_name,
            through_public,
            mailbox,
            ..
        } => {
            members::create_from(
                args,
                name,
                from,
                without,
                parsed(local_name)?,
                *through_public,
                mailbox,
            )
            .await
        }
        TopicCommand::Create {
            name,
            local_name,
            if_missing: true,
            mailbox,
            ..
        } => members::create_if_missing(args, name, parsed(local_name)?, mailbox).await,
        TopicCommand::Create {
            name,
            local_name,
            mailbox,
            ..
        } => members::create(args, name, parsed(local_name)?, mailbox).await,
        TopicCommand::Invite(options) => members::invites::invite(args, options).await,
        TopicCommand::Accept(AcceptArgs {
            request: Some(request),
            local_name,
            ..
        }) => talks::accept(args, request, parsed(local_name)?).await,
        TopicCommand::Accept(options) => {
            members::accept(args, options, parsed(&options.local_name)?).await
        }
        TopicCommand::Invites {
            command: Some(InvitesCommand::Revoke { topic, invite }),
            ..
        } => members::invites::revoke(args, topic, invite).await,
        TopicCommand::Invites { topic, all, .. } => {
            members::invites::list(args, topic.as_deref().unwrap_or_default(), *all).await
        }
        TopicCommand::Members { topic, all_clear } => match all_clear {
            Some(code) => members::give_all_clear(args, topic, code).await,
            None => members::members(args, topic).await,
        },
        TopicCommand::Mailbox(options) => mailbox::run(args, options).await,
        TopicCommand::Timer(options) => timer::run(args, options).await,
        TopicCommand::Mute(options) => attention::mute(args, options).await,
        TopicCommand::MarkUnread(options) => attention::mark_unread(args, options).await,
        TopicCommand::Remove(options) => members::remove(args, options).await,
        TopicCommand::Confirm(options) => members::new_keys::confirm(args, options).await,
        TopicCommand::Recreate(options) => members::new_keys::recreate(args, options).await,
        TopicCommand::Move(options) => members::moves::move_topic(args, options).await,
        TopicCommand::Admin(AdminCommand::Add { topic, person }) => {
            members::name_admin(args, topic, person).await
        }
        TopicCommand::Owner(options) if options.returns => {
            members::return_as_owner(args, &options.topic, options.alone).await
        }
        TopicCommand::Owner(options) => members::owner(args, options).await,
        TopicCommand::Rotate { topic } => members::rotate(args, topic).await,
        TopicCommand::Log { topic } => members::log(args, topic).await,
    }
}

/// The value of `--as`.
fn parsed(local_name: &Option<String>) -> Result<Option<TopicName>, Failure> {
    Ok(local_name.as_deref().map(str::parse).transpose()?)
}

/// `kukuri topic list`
pub async fn list(args: &ProfileArgs) -> Result<(), Failure> {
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
        "トピックのハッシュ  {id}\nトラッカーの値      {secret}\nどちらも名前 #{name} から決まり、秘密ではありません。",
        id = keys.id,
        secret = secret,
        name = keys.name
    ))
}

async fn join(args: &ProfileArgs, topic: &str, is_public: bool, yes: bool) -> Result<(), Failure> {
    let target = links::Target::parse(topic)?;
    with_client(args, Need::Note, async |access, console| {
        let client = access.client();
        let view = target.join(client, console, is_public, yes).await?;
        if is_public && client.topic(&view.name).await?.id != view.id {
            console.remark(&render::names::shadowed(&view));
        }
        // A node of our own ends with this command.
        let has_node = client.has_node() && access.own_node().is_none();
        console.answer(&view, |view| {
            console.with_advice(render::joined(view), &render::after_joining(view, has_node))
        })
    })
    .await
}

/// `kukuri topic join --secret-file`
async fn join_with_secret(args: &ProfileArgs, name: &str, file: &Path) -> Result<(), Failure> {
    let name: TopicName = name.parse()?;
    let secret = members::secrets::read_shared_secret(Console::of_process(args.json), file)?;
    with_node(args, async |access, console| {
        let view = access.client().join_with_secret(&name, &secret).await?;
        let has_node = access.own_node().is_none();
        console.answer(&view, |view| {
            console.with_advice(render::joined(view), &render::after_joining(view, has_node))
        })
    })
    .await
}

async fn rename(args: &ProfileArgs, topic: &str, name: &str) -> Result<(), Failure> {
    let name: TopicName = name.parse()?;
    members::with_topic(args, topic, async |access, console, topic| {
        let client = access.client();
        let old = client.topic(topic).await?.named();
        let view = client.rename(&old, name).await?;
        console.answer(&view, |view| render::names::renamed(&old.name, view))?;
        warn_if_public_now(client, console, &old.name).await;
        Ok(())
    })
    .await
}

/// Warns if the former name of a private topic now means a joined public topic.
async fn warn_if_public_now(client: &Client, console: Console, name: &TopicName) {
    // Mostly the name means nothing now, which is an error.
    if let Ok(meant) = client.topic(name).await
        && meant.visibility == Visibility::Public
    {
        console.remark(&render::names::public_now(name));
    }
}
