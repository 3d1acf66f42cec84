//! `kukuri read --follow` without a topic.

use std::{collections::BTreeSet, convert::Infallible};

use kukuri_application::views::{NodeEvent, TopicEvent};
use kukuri_node::{
    Client, Failure,
    client::{AllCursors, FeedPosition, InAnyTopic, Scope},
};
use kukuri_terminal::{
    console::aside, language::say, profile_flags::ProfileFlags, references::learn, render,
    text::with_sign,
};
use serde_json::json;

use super::follow::is_shown;
use crate::{
    args::{FollowArgs, ProfileArgs},
    commands::following::{self, Halt, Outlet},
};

/// Runs the command.
pub async fn follow_all(
    args: &ProfileArgs,
    options: &FollowArgs,
    scope: Scope,
) -> Result<(), Failure> {
    let mut cursors = None;
    Box::pin(following::run(args, options, async |client, outlet| {
        let client = &client.in_scope(scope);
        let cursors = match &mut cursors {
            Some(cursors) => cursors,
            None => cursors.insert(begin(client, outlet).await?),
        };
        if let Some(handled) = outlet.finish_earlier().await? {
            cursors.record(handled);
        }
        follow(client, outlet, cursors).await
    }))
    .await
}

/// Takes the cursors of the last run, or else those of this moment.
async fn begin(client: &Client, outlet: &mut Outlet<FeedPosition>) -> Result<AllCursors, Failure> {
    let mut cursors = AllCursors::default();
    match outlet.load(None)? {
        Some(saved) => saved.into_iter().for_each(|it| cursors.record(it)),
        None => cursors = client.all_cursors().await?,
    }
    outlet.save(None, cursors.positions())?;
    outlet.console.remark(&say!(
        "watching all topics; Ctrl-C ends it",
        "すべてのトピックを見ています。Ctrl-C で終わります"
    ));
    Ok(cursors)
}

async fn follow(
    client: &Client,
    outlet: &mut Outlet<FeedPosition>,
    cursors: &mut AllCursors,
) -> Result<Infallible, Halt> {
    let console = outlet.console;
    let runs_program = outlet.runs_program();
    let mut feed = client.follow_all_posts(cursors, runs_program).await?;
    let mut render = console.render(client.author());
    render.seen.shows_hidden = client.scope() == Scope::Plain;
    let mut warned_of = BTreeSet::new();
    let mut last_topic = None;
    while let Some(item) = feed.next_item().await? {
        let (InAnyTopic::Post(view, ..) | InAnyTopic::Held(view)) = &item;
        if let Some(warning) = render::follower_warning(view, runs_program)
            && warned_of.insert(view.id)
        {
            aside(&ProfileFlags::of_process().add_to(&warning));
        }
        let InAnyTopic::Post(view, post, arrival, position) = item else {
            continue;
        };
        if runs_program && !is_shown(&post, client.scope()) {
            outlet.record(&position)?;
        } else if outlet.takes_json() {
            let post = *post;
            let event = NodeEvent::of(view.named(), TopicEvent::Post { post, arrival });
            let line = json!(event.for_script(client.author()));
            outlet.hand(&line, Some(position)).await?;
        } else {
            if last_topic.replace(view.id) != Some(view.id) {
                console.text(&with_sign(&view.name))?;
            }
            learn(client, &view.named(), [&*post], &mut render).await?;
            console.text(&render.post(&post, post.delivery, console.columns()))?;
            outlet.record(&position)?;
        }
        cursors.record(position);
        if outlet.is_due_for_saving() {
            outlet.save(None, cursors.positions())?;
        }
    }
    Err(Failure::closed().into())
}
