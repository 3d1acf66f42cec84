//! `kukuri topic leave`, and the list of topics that were left.
//!
//! Must never ask a script: without a terminal it leaves, and says what the others lose.

use kukuri_application::views::Standing;
use kukuri_domain::{TopicRef, topic::Visibility, words};
use kukuri_node::{Code, Failure, client::mailbox};
use kukuri_terminal::{
    asking::{ask, has_terminal, is_yes},
    console::Console,
    heard::Heard,
    language::say,
    render,
};
use kukuri_wiring::{Access, Need};
use serde_json::json;

use super::warn_if_public_now;
use crate::{
    args::ProfileArgs,
    commands::{join_topics, waiting, with_client},
};

/// `kukuri topic leave`
pub(super) async fn leave(args: &ProfileArgs, topic: &str, is_agreed: bool) -> Result<(), Failure> {
    let topic: TopicRef = topic.parse()?;
    crate::access::use_spare_room(args).await?;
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
    join_topics(access).await?;
    let view = client.topic(topic).await?;
    let topic = view.named();
    let is_private = view.visibility == Visibility::Private;
    let preview = if is_private {
        client.leave_preview(&topic).await?
    } else {
        Default::default()
    };
    let mut requests = client.sent_requests().await?;
    requests.retain(|sent| sent.through.contains(&view.id) && !sent.is_undelivered);
    for sent in &requests {
        console.remark(&render::still_waits(sent));
    }
    // A device that is not in stops the topic only for itself.
    let is_in = view.standing == Some(Standing::In);
    let mut unconfirmed = Vec::new();
    if is_in {
        if mailbox::in_use(&view).is_some() {
            // Nothing goes into the mailbox afterwards, and receipts may wait there.
            let flushing = mailbox::flush(client, &topic, mailbox::FLUSH_WITHIN);
            waiting::announced(console, waiting::for_servers(), flushing).await;
        }
        unconfirmed = client.unconfirmed_messages(&topic).await?;
    }
    if let Some(messages) = render::leaving::unconfirmed(&unconfirmed) {
        console.remark(&messages);
    }
    if is_in && !is_agreed && has_terminal() {
        let consequences = render::leaving::consequences(&view, &preview);
        let question = say!(
            "Leave #{topic}? [y/N] ",
            "#{topic} から退出しますか？ [y/N] ",
            topic = topic
        );
        if !is_yes(&ask(format!("{consequences}\n{question}")).await?) {
            let message = words!("you did not leave", "退出を取りやめました");
            return Err(Failure::new(Code::Refused, message));
        }
    } else if preview.needs_confirmation() {
        console.remark(&render::leaving::losses(&topic.name, &preview));
    }
    let left = client.leave(&topic).await?;
    let heard = if is_in {
        let heard = waiting::heard(access, console, &(&topic).into()).await;
        heard.after_leave(mailbox::in_use(&view).is_some())
    } else {
        Heard::NobodyToTell
    };
    let mut answer = json!({ "left": left, "heard": heard.json() });
    if !requests.is_empty() {
        answer["waiting_requests"] = json!(requests);
    }
    if !unconfirmed.is_empty() {
        answer["unconfirmed"] = json!(unconfirmed);
    }
    console.answer(&answer, |_| {
        heard.below(say!(
            "left {topic}; you can still read its messages",
            "{topic} から退出しました。メッセージは引き続き読めます",
            topic = TopicRef::from(&topic.name)
        ))
    })?;
    if is_private {
        warn_if_public_now(client, console, &topic.name).await;
    }
    Ok(())
}

/// `kukuri topic list --left`
pub(super) async fn list(args: &ProfileArgs) -> Result<(), Failure> {
    with_client(args, Need::Read, async |access, console| {
        let left = access.client().left_topics().await?;
        console.answer(&json!({ "topics": left }), |_| render::leaving::list(&left))
    })
    .await
}

/// `kukuri topic list --all`
pub(super) async fn list_all(args: &ProfileArgs) -> Result<(), Failure> {
    with_client(args, Need::Read, async |access, console| {
        let client = access.client();
        let topics = client.topics().await?;
        let left = client.left_topics().await?;
        console.answer(&json!({ "topics": topics, "left": left }), |_| {
            let joined = render::topics(&topics, client.now());
            if left.is_empty() {
                return joined;
            }
            let heading = say!(
                "private topics that you have left:",
                "退出した非公開トピック:"
            );
            format!("{joined}\n\n{heading}\n{}", render::leaving::list(&left))
        })
    })
    .await
}
