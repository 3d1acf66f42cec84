//! `kukuri sync`, and the syncs around a fresh read or a write that depends on the stored values.
//!
//! `client::syncing` decides whether a sync was enough. This module prints the result, and says what helps.

use std::time::Duration;

use kukuri_domain::TopicRef;
use kukuri_node::{
    Client, Code, Failure,
    client::syncing::{Basis, Patience, Purpose, Shortfall, Synced, When},
};
use kukuri_terminal::{console::Console, language::say, render};
use serde_json::json;

use super::{waiting, with_node};
use crate::args::{ProfileArgs, SYNC_WAIT_SECS};

/// `kukuri sync`
pub async fn run(
    args: &ProfileArgs,
    topic: Option<&str>,
    wait: Option<u64>,
    resends: bool,
    is_mailbox_enough: bool,
) -> Result<(), Failure> {
    let topic: Option<TopicRef> = topic.map(str::parse).transpose()?;
    with_node(args, async |access, console| {
        if resends {
            resend(access.client(), console, topic.as_ref()).await?;
        }
        let purpose = if is_mailbox_enough {
            Purpose::Mailbox
        } else {
            Purpose::Everything
        };
        show(access.client(), console, purpose, topic, wait).await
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

/// Syncs one topic or all, and prints what came of each. `wait` is the option `--wait`.
pub async fn show(
    client: &Client,
    console: Console,
    purpose: Purpose,
    topic: Option<TopicRef>,
    wait: Option<u64>,
) -> Result<(), Failure> {
    let patience = Patience::of(wait, SYNC_WAIT_SECS);
    let synced = announced(console, patience, client.sync_for(purpose, topic, patience)).await?;
    let topics = &synced.topics;
    for topic in topics {
        for warning in render::limit_warnings(&topic.topic, topic.limits) {
            console.remark(&warning);
        }
    }
    console.answer(
        &json!({ "met": synced.has_met(), "topics": topics }),
        |_| {
            let lines: Vec<String> = topics.iter().map(render::synced).collect();
            if lines.is_empty() {
                render::topics(&[], client.now())
            } else {
                lines.join("\n")
            }
        },
    )?;
    for synced in topics.iter().filter(|it| it.mailbox.is_some()) {
        // The sync has happened, also if the topic was left meanwhile.
        if let Ok(topic) = client
            .topic(TopicRef::IdPrefix(synced.topic_id.to_string()))
            .await
        {
            for notice in render::joining::notices(&topic) {
                console.remark(&format!("#{}: {notice}", topic.name));
            }
        }
    }
    let may_suffice = !synced.has_met() && synced.has_read_mailbox() && synced.cause().is_none();
    check(&synced).map_err(|failure| {
        if !may_suffice {
            return failure;
        }
        failure.hint(
            "if the mailbox is enough for you: kukuri sync --mailbox",
            "メールボックスとの送受信だけでよければ: kukuri sync --mailbox",
        )
    })
}

/// Syncs a topic for `--fresh`. Fails unless this device then has the values of a member.
pub async fn before_read(
    client: &Client,
    console: Console,
    topic: TopicRef,
    wait: Option<u64>,
) -> Result<(), Failure> {
    let patience = Patience::of(wait, SYNC_WAIT_SECS);
    let syncing = client.sync_for(Purpose::FreshValues, Some(topic), patience);
    let synced = announced(console, patience, syncing).await?;
    check(&synced).map_err(|failure| {
        let topics = synced.topics.iter();
        let mailboxes = topics.clone().filter_map(|topic| topic.mailbox.as_ref());
        let limits = topics.flat_map(|it| render::limit_warnings(&it.topic, it.limits));
        let details = mailboxes.flat_map(render::mailbox::synced).chain(limits);
        details.fold(failure, Failure::detail)
    })
}

/// Syncs a topic before a write that depends on its values. The write goes on if no member answers.
pub async fn before_write(
    client: &Client,
    console: Console,
    topic: &TopicRef,
    when: When,
    patience: Patience,
) -> Result<Basis, Failure> {
    let syncing = client.sync_before_write(topic, when, patience);
    match announced(console, patience, syncing).await {
        Ok(Basis::Unanswered) => {
            console.remark(&say!(
                "no member answered, so kukuri compares with what is stored here",
                "応答するメンバーがいないので、ここに保存されている内容と比べます"
            ));
            Ok(Basis::Unanswered)
        }
        Err(failure) if failure.code == Code::Network => Err(failure
            .detail(say!("nothing was written", "何も書き込んでいません"))
            .hint(
                "run the command again to go on; with --wait 0, it compares only with what is stored here",
                "もう一度実行すると続きから同期します。--wait 0 を付けると、ここに保存されている内容とだけ比べます",
            )),
        other => other,
    }
}

/// Syncs the events of a topic for at most `wait`, and returns whether a member answered.
///
/// An incomplete exchange is only reported, because moderators must be able to act in a flooded topic.
pub async fn events(
    client: &Client,
    console: Console,
    topic: TopicRef,
    wait: Duration,
) -> Result<bool, Failure> {
    let patience = Patience {
        within: wait,
        extends: false,
    };
    let syncing = client.sync_for(Purpose::Events, Some(topic), patience);
    let synced = announced(console, patience, syncing).await?;
    if synced.shortfall() == Some(Shortfall::Incomplete) {
        for topic in &synced.topics {
            console.remark(&render::synced(topic));
        }
    }
    Ok(synced.has_met())
}

/// Waits for a sync, and says so on a terminal. Cron would mail whatever a job prints on standard error.
pub async fn announced<T>(
    console: Console,
    patience: Patience,
    syncing: impl Future<Output = T>,
) -> T {
    if !console.is_terminal {
        return syncing.await;
    }
    let line = if patience.extends {
        say!(
            "syncing; kukuri gives up if no member answers within {n} seconds",
            "同期しています（{n} 秒以内にメンバーが応答しなければ打ち切ります）",
            n = patience.within.as_secs()
        )
    } else {
        waiting::looking_for_member(patience.within)
    };
    waiting::announced(console, line, syncing).await
}

/// Checks that a sync was enough, and adds what helps if it was not.
fn check(synced: &Synced) -> Result<(), Failure> {
    synced
        .check()
        .map_err(|failure| match (synced.shortfall(), synced.cause()) {
            (Some(Shortfall::Incomplete), _) => failure.hint(
                "run the command again to go on; without --wait, it lasts as long as data arrives",
                "もう一度実行すると続きから同期します。--wait を付けなければ、データが届いている間は続けます",
            ),
            (Some(Shortfall::Undelivered), _) => failure.hint(
                "try again when a member of that topic is online; a large file stays here until a member asks for it",
                "そのトピックのメンバーがオンラインのときにやり直してください。大きなファイルは、メンバーが取得するまで届きません",
            ),
            (_, Some(cause)) => {
                let remedy = cause.remedy_with_command();
                failure.hint(remedy.en, remedy.ja)
            }
            (_, None) => failure.hint(
                "try again when a member is online, or see why none is found: kukuri explain TOPIC",
                "メンバーがオンラインのときにやり直すか、見つからない理由を調べてください: kukuri explain トピック",
            ),
        })
}
