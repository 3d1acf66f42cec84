//! `kukuri status`, `kukuri peers`, `kukuri explain`

use std::time::Duration;

use kukuri_application::catalogue::causes::Cause;
use kukuri_domain::{TopicRef, peer::ConnectionState};
use kukuri_node::{Client, Failure};
use kukuri_terminal::{coming_back, console::Console, heard, language::say, render};
use kukuri_wiring::{Access, Need, archive::auto_backups, checks};
use serde_json::json;
use tokio::time::{Instant, sleep};

use super::with_client;
use crate::{access::place_of, args::ProfileArgs};

/// How long a node that was started for one question looks for members before it answers: longer than
/// a dial to somebody who does not answer.
const LOOK_MAX: Duration = Duration::from_secs(12);

/// How often it is looked whether it has found somebody.
const LOOK_RETRY: Duration = Duration::from_millis(50);

/// `kukuri status`
pub async fn status(args: &ProfileArgs) -> Result<(), Failure> {
    with_client(args, Need::Read, async |access, console| {
        show_status(args, access.client(), console).await
    })
    .await
}

/// Prints how the node and its topics stand.
pub async fn show_status(
    args: &ProfileArgs,
    client: &Client,
    console: Console,
) -> Result<(), Failure> {
    let place = place_of(args)?;
    let mut status = client.status().await?;
    if !client.has_node() {
        status.warnings = checks::warnings(&place);
    }
    let unheard = client.unheard().await?;
    let sent = client.sent_requests().await?;
    // The rest of the status still helps if the folder of the files cannot be opened.
    let files = client.file_usage().await.ok();
    let key_requests = client.key_requests().await?;
    let automatic = auto_backups(&place);
    let backups = automatic.view();
    // The database of an earlier release cannot be read before its node has stopped.
    let unsaved = automatic.list_unsaved().await.unwrap_or_default();
    if console.is_json {
        let mut form = json!(status);
        form["auto_backup"] = json!(backups.ok().flatten());
        form["not_backed_up"] = json!(unsaved);
        form["files"] = json!(files);
        form["key_requests"] = json!(key_requests);
        form["heard"] = json!(unheard.is_empty());
        form["unheard"] = json!(unheard);
        form["sent_requests"] = json!(sent);
        return console.json(&form);
    }
    let peers = if client.has_node() {
        client.all_peers().await?
    } else {
        Vec::new()
    };
    let mut lines = vec![render::node_status(&status, &peers, client.now())];
    lines.extend(files.as_ref().and_then(render::files_warning));
    for view in &unheard {
        lines.extend(heard::status_line(client, view).await);
    }
    for topic in &status.topics {
        lines.extend(coming_back::lines(client, topic).await);
    }
    lines.extend(key_requests.iter().map(render::key_request));
    let undelivered = sent.iter().filter(|sent| sent.is_undelivered);
    lines.extend(undelivered.map(render::not_delivered));
    lines.extend(match &backups {
        Ok(view) => view
            .as_ref()
            .map(|view| render::auto_backups(view, client.now())),
        Err(failure) => Some(render::auto_backups_unknown(failure)),
    });
    lines.extend(render::backup_missing(&unsaved));
    // Only a running node knows the devices.
    if let Ok(own) = client.own_devices().await {
        lines.extend(render::checklist_warning(&own));
        lines.extend(own.checklist.still_in.iter().map(render::still_in));
        lines.extend(own.checklist.disputes.iter().map(render::dispute));
        if let (Ok(None), Ok(last)) = (&backups, client.last_backup().await)
            && unsaved.is_empty()
            && !automatic.is_declined()
        {
            lines.extend(render::backup_after_pairing(&own, last.as_ref()));
        }
    }
    console.text(&lines.join("\n"))
}

/// `kukuri peers`
pub async fn peers(args: &ProfileArgs, topic: Option<&str>) -> Result<(), Failure> {
    let topic: Option<TopicRef> = topic.map(str::parse).transpose()?;
    with_client(args, Need::Node, async |access, console| {
        look_for_members(access, console, topic.as_ref()).await?;
        show_peers(access.client(), console, topic.as_ref()).await
    })
    .await
}

/// Prints who is connected, in one topic or at all.
pub async fn show_peers(
    client: &Client,
    console: Console,
    topic: Option<&TopicRef>,
) -> Result<(), Failure> {
    let peers = client.peers_of(topic.cloned()).await?;
    if console.is_json {
        return console.json(&json!({ "peers": peers }));
    }
    console.text(&render::peers(&peers, client.now()))
}

/// `kukuri explain`
pub async fn explain(args: &ProfileArgs, topic: &str) -> Result<(), Failure> {
    let topic: TopicRef = topic.parse()?;
    with_client(args, Need::Node, async |access, console| {
        look_for_members(access, console, Some(&topic)).await?;
        show_explain(args, access.client(), console, &topic).await
    })
    .await
}

/// Prints how members of a topic were found, and what keeps them away.
pub async fn show_explain(
    args: &ProfileArgs,
    client: &Client,
    console: Console,
    topic: &TopicRef,
) -> Result<(), Failure> {
    let mut explain = client.explain(topic).await?;
    let shown = explain.conclusion.diagnosis.as_ref();
    let shown = shown.map(|found| found.cause);
    if shown.is_some_and(Cause::is_effect) {
        console.remark(&say!(
            "nobody is found in this topic; kukuri looks at the network of this machine",
            "このトピックでは誰も見つかりません。このマシンのネットワークを調べます"
        ));
    }
    let behind = checks::behind(&place_of(args)?, client, shown).await;
    // Otherwise a cause stays that only a newer node knows.
    if behind.cause.is_some() {
        explain.conclusion = behind;
    }
    if console.is_json {
        return console.json(&explain.in_english());
    }
    console.text(&render::explain(&explain, client.now()))?;
    if let Some(other) = client.status().await?.other_copy {
        console.text(&render::other_copy(&other))?;
    }
    Ok(())
}

/// A node that was started just now has found nobody yet: it gets a moment, and says so.
pub async fn look_for_members(
    access: &Access,
    console: Console,
    topic: Option<&TopicRef>,
) -> Result<(), Failure> {
    let Some(node) = access.own_node() else {
        return Ok(());
    };
    node.join_noted_topics().await?;
    console.remark(&say!(
        "no node is running; kukuri started one, which looks for members for up to {n} s",
        "ノードが動いていないので起動しました。最長 {n} 秒、メンバーを探します",
        n = LOOK_MAX.as_secs()
    ));
    let deadline = Instant::now() + LOOK_MAX;
    while !has_settled(access.client(), topic).await? && Instant::now() < deadline {
        sleep(LOOK_RETRY).await;
    }
    Ok(())
}

/// Whether the topics that are meant have found somebody, or asked everybody.
async fn has_settled(client: &Client, topic: Option<&TopicRef>) -> Result<bool, Failure> {
    let topics = match topic {
        Some(topic) => vec![client.topic(topic).await?],
        None => client.topics().await?,
    };
    let is_settled = |state| {
        matches!(
            state,
            Some(ConnectionState::Joined | ConnectionState::Syncing | ConnectionState::Alone)
        )
    };
    Ok(topics.iter().all(|topic| is_settled(topic.state)))
}
