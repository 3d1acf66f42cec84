//! `kukuri up`: the node in the foreground.
//!
//! One line per thing that matters; posts are not among them, a topic can have many.

use std::{collections::HashMap, net::SocketAddr, pin::pin};

use chrono::Local;
use kukuri_application::views::{AuthorView, Changed, NodeEvent, OtherCopyView, TopicEvent};
use kukuri_domain::{PeerId, words};
use kukuri_node::{Code, Failure};
use kukuri_terminal::{
    console::Console,
    key_requests::KeyRequests,
    language::{self, say},
    references::tell_apart,
    render, text,
};
use kukuri_wiring::{Access, Need, Running};

use super::{join_topics, with_guard};
use crate::args::ProfileArgs;

/// Members whose names are remembered; beyond it all are forgotten and known by their ids.
const AUTHORS_MAX: usize = 1_024;

/// Runs the node until it is asked to end.
pub async fn run(
    args: &ProfileArgs,
    port: Option<u16>,
    metrics: Option<SocketAddr>,
    web: Option<SocketAddr>,
) -> Result<(), Failure> {
    let mut args = args.clone();
    if let Some(port) = port {
        args.set
            .push(format!("network.bind=0.0.0.0:{port},[::]:{port}"));
    }
    args.set
        .extend(metrics.map(|addr| format!("metrics.addr={addr}")));
    args.set
        .extend(web.map(|addr| format!("web.listen={addr}")));
    with_guard(&args, Need::Service, async |access, console, guard| {
        if access.own_node().is_none() {
            return Err(already_running(access).await);
        }
        tokio::select! {
            ended = print_events(access, console) => ended,
            () = guard.asked() => stop(access, console).await,
        }
    })
    .await
}

/// Says what the mailboxes still lack after a last try.
async fn stop(access: &Access, console: Console) -> Result<(), Failure> {
    if !console.is_json {
        console.text(&say!("stopping", "停止しています"))?;
    }
    access.client().flush_mailboxes().await;
    // A damaged database must not turn the stop into a failure.
    let topics = access.client().topics().await.unwrap_or_default();
    for line in topics.iter().filter_map(render::mailbox::unsent) {
        console.remark(&line);
    }
    Ok(())
}

async fn already_running(access: &Access) -> Failure {
    let profile = access.client().profile();
    let name = &profile.name;
    let message = words!(
        "a node of profile \"{name}\" is running already",
        "プロファイル「{name}」のノードはすでに動いています"
    );
    let pid = match access.client().status().await {
        Ok(status) => status.pid,
        // It ended meanwhile; the hint is the same.
        Err(_) => None,
    };
    let failure = Failure::new(Code::InUse, message);
    let failure = match pid {
        Some(pid) => failure.detail(say!(
            "process {pid}, {home}",
            "プロセス {pid}、{home}",
            pid = pid,
            home = profile.home
        )),
        None => failure,
    };
    failure.hint(
        "use it with the other commands, or run another profile with --profile NAME",
        "ほかのコマンドからこのノードを使うか、--profile NAME で別のプロファイルを動かしてください",
    )
}

async fn print_events(access: &Access, console: Console) -> Result<(), Failure> {
    let client = access.client();
    let mut events = client.subscribe_all().await?;
    join_topics(access).await?;
    if !console.is_json {
        console.text(&render::up_intro(&client.status().await?))?;
        if let Some(addr) = access.own_node().and_then(Running::metrics_addr) {
            console.text(&say!(
                "metrics at http://{addr}/metrics",
                "メトリクス: http://{addr}/metrics",
                addr = addr
            ))?;
        }
        // The log says why the sessions cannot be read; the node works without them.
        if let Ok(list) = client.browsers().await {
            match list.address {
                Some(url) => console.text(&say!(
                    "browsers at {url}; to sign one in: kukuri web add",
                    "ブラウザー用のアドレス: {url}。サインインさせるには: kukuri web add",
                    url = url
                ))?,
                None if list.browsers.iter().all(|it| it.is_anywhere) => {}
                None => console.remark(&render::browsers_kept_out()),
            }
        }
    }
    // Whose the members are that have proved it.
    let mut authors = HashMap::new();
    let mut states = HashMap::new();
    let mut other_copy = pin!(other_copy(access));
    let mut is_told = false;
    let mut key_requests = KeyRequests::default();
    let mut may_have_requests = true;
    loop {
        if may_have_requests {
            for notice in key_requests.news(client).await {
                console.remark(&notice);
            }
        }
        let event = tokio::select! {
            event = events.next() => event,
            other = &mut other_copy, if !is_told => {
                is_told = true;
                console.remark(&render::other_copy(&other));
                continue;
            }
        };
        let Some(mut event) = event else { break };
        may_have_requests = event.changed == Some(Changed::KeyRequests);
        if matches!(event.event, TopicEvent::File { .. }) {
            continue;
        }
        // A topic tells its state again when it reaches a limit.
        let is_repeated = matches!(event.event, TopicEvent::State { state }
            if states.insert(event.topic_id, state) == Some(state));
        if !console.is_json
            && let TopicEvent::Member { author, .. } | TopicEvent::UnknownTo { author } =
                &mut event.event
        {
            *author = tell_apart(client, author).await;
        }
        if console.is_json {
            console.json(&event)?;
        } else if let Some(line) = line_of(&event, &authors).filter(|_| !is_repeated) {
            console.text(&format!("{}  {line}", Local::now().format("%H:%M:%S")))?;
        }
        if let TopicEvent::PeerAuthor { peer, author } = event.event {
            if authors.len() >= AUTHORS_MAX {
                authors.clear();
            }
            authors.insert(peer, author);
        }
    }
    Ok(())
}

/// Another process that uses the keys of this profile, once one is seen.
async fn other_copy(access: &Access) -> OtherCopyView {
    match access.own_node() {
        Some(node) => node.other_copy().await,
        None => std::future::pending().await,
    }
}

fn line_of(event: &NodeEvent, authors: &HashMap<PeerId, AuthorView>) -> Option<String> {
    let who = |peer: &PeerId| {
        let name = authors.get(peer).and_then(|author| author.name.as_deref());
        name.map_or_else(|| peer.short(), text::one_line)
    };
    let topic = match &event.topic {
        Some(name) => text::with_sign(name),
        None => say!("all topics", "すべてのトピック"),
    };
    let text = match &event.event {
        TopicEvent::PeerJoined {
            peer,
            found_by,
            after_ms,
            search_ms,
        } => render::peer_joined(&who(peer), *found_by, search_ms.unwrap_or(*after_ms), None),
        TopicEvent::PeerAuthor { peer, author } => render::peer_author(*peer, author)?,
        TopicEvent::PeerLeft { peer } => render::peer_disconnected(&who(peer)),
        TopicEvent::State { state } => render::state(*state),
        TopicEvent::Fetched { peer, new } if *new > 0 => render::fetched(&who(peer), *new),
        TopicEvent::Storage { stalled } => render::storage(*stalled),
        TopicEvent::Standing { standing } => language::standing(*standing),
        TopicEvent::Member { author, change } => render::member_changed(author, *change),
        TopicEvent::UnknownTo { author } => render::unknown_to(author),
        TopicEvent::Invited { author } => render::invited(author),
        TopicEvent::TopicJoined => say!("you joined the topic", "トピックに参加しました"),
        TopicEvent::TopicLeft => say!("you left the topic", "トピックから退出しました"),
        // With a topic, it only asks a screen to read that topic again.
        TopicEvent::Resync if event.topic_id.is_some() => return None,
        TopicEvent::Resync => say!(
            "some events were not shown, the output was too slow",
            "出力が追いつかず、一部の出来事を表示していません"
        ),
        TopicEvent::Post { .. }
        | TopicEvent::Operation { .. }
        | TopicEvent::Entry { .. }
        | TopicEvent::File { .. }
        | TopicEvent::Read
        | TopicEvent::Community
        | TopicEvent::Newcomers
        | TopicEvent::PostState { .. }
        | TopicEvent::PostChanged { .. }
        | TopicEvent::Profile { .. }
        | TopicEvent::Progress { .. }
        | TopicEvent::Fetched { .. } => return None,
    };
    Some(format!("{topic}  {text}"))
}
