//! `kukuri sync`, and the sync that precedes a fresh read or a conditional write.
//!
//! Must never let a script take stale data for fresh: if no member answers, `sync` and `--fresh` fail.

use std::time::Duration;

use kukuri_application::{
    catalogue::causes::Cause,
    views::{MailboxView, SyncView},
};
use kukuri_domain::{TopicRef, peer::ConnectionState, words};
use kukuri_node::{Client, Code, Failure};
use kukuri_terminal::{console::Console, language::say, render};
use serde_json::json;

use super::{waiting, with_node};
use crate::args::ProfileArgs;

/// `kukuri sync`
pub async fn run(
    args: &ProfileArgs,
    topic: Option<&str>,
    wait: Duration,
    resends: bool,
    is_mailbox_enough: bool,
) -> Result<(), Failure> {
    let topic: Option<TopicRef> = topic.map(str::parse).transpose()?;
    with_node(args, async |access, console| {
        if resends {
            resend(access.client(), console, topic.as_ref()).await?;
        }
        let extent = if is_mailbox_enough {
            Extent::Mailboxes
        } else {
            Extent::WithFiles
        };
        show(access.client(), console, topic, wait, extent).await
    })
    .await
}

/// Sends own posts again that are dated in the future, in one topic or all.
async fn resend(
    client: &Client,
    console: Console,
    topic: Option<&TopicRef>,
) -> Result<(), Failure> {
    let mut topics = match topic {
        Some(topic) => vec![client.topic(topic).await?],
        None => client.topics().await?,
    };
    topics.retain(|topic| topic.dated_ahead > 0);
    if topics.is_empty() {
        console.remark(&say!(
            "none of your messages is dated in the future",
            "日付が未来になっているメッセージはありません"
        ));
    }
    for topic in topics {
        let copies = client.resend(&topic.named()).await?;
        console.remark(&say!(
            "#{topic}: gave today's time to {posts}",
            "#{topic}: {posts}を今の時刻にしました",
            topic = topic.name,
            posts = render::counted::posts(copies)
        ));
    }
    Ok(())
}

/// Syncs one topic or all, and prints what came of each.
pub async fn show(
    client: &Client,
    console: Console,
    topic: Option<TopicRef>,
    wait: Duration,
    extent: Extent,
) -> Result<(), Failure> {
    let topics = sync(client, console, topic, wait, extent).await?;
    let met = has_met(&topics);
    for topic in &topics {
        for warning in render::limit_warnings(&topic.topic, topic.limits) {
            console.remark(&warning);
        }
    }
    console.answer(&json!({ "met": met, "topics": topics }), |_| {
        let lines: Vec<String> = topics.iter().map(render::synced).collect();
        if lines.is_empty() {
            render::topics(&[], client.now())
        } else {
            lines.join("\n")
        }
    })?;
    let is_read = topics
        .iter()
        .filter_map(|topic| topic.mailbox.as_ref())
        .any(MailboxView::is_read);
    match (met, is_read) {
        (true, _) => Ok(()),
        (false, true) if extent == Extent::Mailboxes => Ok(()),
        (false, true) if find_cause(&topics).is_none() => Err(nobody_answered(&topics).hint(
            "if the mailbox is enough for you: kukuri sync --mailbox",
            "メールボックスとの送受信だけでよければ: kukuri sync --mailbox",
        )),
        (false, _) => Err(nobody_answered(&topics)),
    }
}

/// Syncs a topic for `--fresh`. Fails if no member answers.
pub async fn before_read(
    client: &Client,
    console: Console,
    topic: &TopicRef,
    wait: Duration,
) -> Result<(), Failure> {
    let topics = sync(client, console, Some(topic.clone()), wait, Extent::Events).await?;
    if !has_met(&topics) {
        let mailboxes = topics.iter().filter_map(|topic| topic.mailbox.as_ref());
        let reached = mailboxes.flat_map(render::mailbox::synced);
        return Err(reached.fold(nobody_answered(&topics), Failure::detail));
    }
    for incomplete in topics.iter().filter(|topic| !topic.complete) {
        console.remark(&render::synced(incomplete));
    }
    Ok(())
}

/// Syncs a topic for `--if-revision`, and returns whether a member answered. The write goes on without one.
pub async fn before_write(
    client: &Client,
    console: Console,
    topic: &TopicRef,
    wait: Duration,
) -> Result<bool, Failure> {
    if wait.is_zero() {
        return Ok(false);
    }
    let met = match client.topic(topic).await?.state {
        // The node has just asked everybody, so a script of many writes does not wait at each.
        Some(ConnectionState::Alone) => false,
        _ => match events(client, console, topic.clone(), wait).await {
            Ok(met) => met,
            // A node of an earlier release has no such request, and syncs by itself while it runs.
            Err(failure) if failure.code == Code::Request => return Ok(false),
            Err(failure) => return Err(failure),
        },
    };
    if !met {
        console.remark(&say!(
            "no member answered, so kukuri compares with the revision that is stored here",
            "応答するメンバーがいないので、ここに保存されているリビジョンと比べます"
        ));
    }
    Ok(met)
}

/// Syncs the events of a topic, and returns whether a member answered.
pub async fn events(
    client: &Client,
    console: Console,
    topic: TopicRef,
    wait: Duration,
) -> Result<bool, Failure> {
    Ok(has_met(
        &sync(client, console, Some(topic), wait, Extent::Events).await?,
    ))
}

/// What a sync waits for.
#[derive(Clone, Copy, PartialEq)]
pub enum Extent {
    /// The events of a member.
    Events,
    /// Their files too.
    WithFiles,
    /// The same, unless the mailboxes were read.
    Mailboxes,
}

async fn sync(
    client: &Client,
    console: Console,
    topic: Option<TopicRef>,
    wait: Duration,
    extent: Extent,
) -> Result<Vec<SyncView>, Failure> {
    let timeout_ms = u64::try_from(wait.as_millis()).unwrap_or(u64::MAX);
    let synced = async {
        match extent {
            Extent::Mailboxes => client.sync_mailboxes(topic, timeout_ms).await,
            _ => {
                client
                    .sync_topics(topic, timeout_ms, extent == Extent::Events)
                    .await
            }
        }
    };
    // Cron mails whatever a job prints on standard error.
    if console.is_terminal {
        waiting::announced(console, waiting::looking_for_member(wait), synced).await
    } else {
        synced.await
    }
}

fn has_met(topics: &[SyncView]) -> bool {
    topics.iter().any(|topic| topic.met)
}

/// Why nobody answered, if that is known for each of the topics.
fn find_cause(topics: &[SyncView]) -> Option<Cause> {
    let causes: Option<Vec<Cause>> = topics.iter().map(|topic| topic.cause).collect();
    causes?.into_iter().min()
}

fn nobody_answered(topics: &[SyncView]) -> Failure {
    if let Some(cause) = find_cause(topics) {
        let remedy = cause.remedy_with_command();
        return Failure::new(Code::Network, cause.words()).hint(remedy.en, remedy.ja);
    }
    let message = words!(
        "no member answered",
        "どのメンバーからも応答がありませんでした"
    );
    Failure::new(Code::Network, message)
        .hint(
            "try again when a member is online, or see why none is found: kukuri explain TOPIC",
            "メンバーがオンラインのときにやり直すか、見つからない理由を調べてください: kukuri explain トピック",
        )
}
