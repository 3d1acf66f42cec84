//! `kukuri topic erase`
//!
//! Must never erase without a yes, and never another topic than the one that it named.

use std::time::Duration;

use kukuri_application::{
    catalogue::problems::{MemberProblem, TopicProblem},
    views::{HeardView, LeftTopicView, NamedTopic, Standing},
};
use kukuri_domain::{TopicRef, words};
use kukuri_node::{
    Client, Code, Failure,
    client::{ReadQuery, Scope},
};
use kukuri_terminal::{
    asking::{ask, has_terminal, is_yes},
    console::Console,
    heard::Heard,
    language::say,
    render,
    text::with_sign,
};
use serde_json::json;

use crate::{args::ProfileArgs, commands::members::with_topic};

/// A topic that this device is not in.
struct Target {
    topic: NamedTopic,
    /// How requests name it.
    by: TopicRef,
    has_owner_key: bool,
}

/// Runs the command. Only a node knows whether this device is still in a topic.
pub(super) async fn erase(args: &ProfileArgs, topic: &str, is_agreed: bool) -> Result<(), Failure> {
    crate::access::use_spare_room(args).await?;
    with_topic(args, topic, async |access, console, topic| {
        let client = access.client();
        let Target {
            topic,
            by,
            has_owner_key,
        } = find(client, topic).await?;
        let plain = client.in_scope(Scope::Plain);
        let posts = match plain.read(ReadQuery::newest(&by, 1)).await {
            Err(failure) if failure.code == Code::NotJoined => 0,
            page => page?.topic.posts,
        };
        let heard = Heard::wait(client, &by, Duration::ZERO).await;
        let mut warning = render::leaving::erasure(&topic, posts, has_owner_key, &heard);
        let left = client.left_topics().await?;
        if left.iter().any(|it| it.id == topic.id && it.is_replaced) {
            warning = format!("{warning}\n{}", render::leaving::erasure_of_replaced());
        }
        let only_here = client.files_only_here(Some(by.clone())).await?;
        let warning = match render::files_only_here(Some(only_here)) {
            Some(files) if is_agreed => {
                console.remark(&files);
                warning
            }
            Some(files) => format!("{warning}\n{files}"),
            None => warning,
        };
        confirm(console, &topic, &warning, is_agreed).await?;
        client.erase_topic(&by).await?;
        let erased = json!({
            "erased": true,
            "id": topic.id,
            "name": topic.name,
            "had_owner_key": has_owner_key,
            "files_only_here": only_here,
        });
        console.answer(&erased, |_| {
            if has_owner_key {
                say!(
                    "#{topic} and its owner key are erased from this device",
                    "#{topic} とその所有者の鍵をこのデバイスから消去しました",
                    topic = topic
                )
            } else {
                say!(
                    "#{topic} is erased from this device",
                    "#{topic} をこのデバイスから消去しました",
                    topic = topic
                )
            }
        })
    })
    .await
}

/// Resolves the topic, and refuses before the question what the node would refuse after it.
async fn find(client: &Client, meant: &TopicRef) -> Result<Target, Failure> {
    let private = |topic: NamedTopic, has_owner_key| Target {
        by: (&topic).into(),
        topic,
        has_owner_key,
    };
    match client.topic(meant).await {
        Ok(view) => {
            let topic = view.named();
            let refusal: Failure = match view.standing {
                None => TopicProblem::StillJoined { topic: topic.name }.into(),
                Some(Standing::In | Standing::Waiting) => {
                    MemberProblem::StillAMember { topic: topic.name }.into()
                }
                Some(_) => {
                    let has_owner_key = client.has_owner_key(&(&topic).into()).await?;
                    return Ok(private(topic, has_owner_key));
                }
            };
            return Err(refusal.hint(
                "leave it first: kukuri topic leave TOPIC",
                "先に退出してください: kukuri topic leave トピック",
            ));
        }
        Err(failure) if failure.code == Code::NotJoined => {}
        Err(failure) => return Err(failure),
    }
    let mut left = meant.resolve(client.left_topics().await?, |left| (&left.name, &left.id));
    if left.len() > 1 {
        let failure = Failure::from(TopicProblem::AmbiguousTopic {
            topic: meant.clone(),
        });
        let lines = left
            .iter()
            .map(|left| format!("{} id:{}", with_sign(&left.name), left.id));
        return Err(lines.fold(failure, Failure::detail));
    }
    if let Some(LeftTopicView {
        id,
        name,
        has_owner_key,
        ..
    }) = left.pop()
    {
        return Ok(private(NamedTopic { id, name }, has_owner_key));
    }
    // What remains is a private topic by an earlier name or one that never let this device in, or a public one.
    if let Ok(HeardView {
        topic_id: id,
        topic: name,
        ..
    }) = client.heard(meant).await
    {
        let mut left = client.left_topics().await?.into_iter();
        let has_owner_key = left.any(|left| left.id == id && left.has_owner_key);
        return Ok(private(NamedTopic { id, name }, has_owner_key));
    }
    Ok(Target {
        topic: client
            .read(ReadQuery::newest(meant, 1))
            .await?
            .topic
            .named(),
        // A public topic that was left is known only by its name.
        by: meant.clone(),
        has_owner_key: false,
    })
}

async fn confirm(
    console: Console,
    topic: &NamedTopic,
    warning: &str,
    is_agreed: bool,
) -> Result<(), Failure> {
    if is_agreed {
        return Ok(());
    }
    if !has_terminal() {
        console.remark(warning);
        let name = with_sign(&topic.name);
        let message = words!(
            "kukuri cannot ask here whether to erase {name}",
            "ここでは、{name} を消去してよいか確認できません"
        );
        return Err(Failure::new(Code::Usage, message).hint(
            "add --yes to erase it",
            "消去するには --yes を付けてください",
        ));
    }
    let question = say!(
        "Erase #{topic}? [y/N] ",
        "#{topic} を消去しますか？ [y/N] ",
        topic = topic.name
    );
    if is_yes(&ask(format!("{warning}\n{question}")).await?) {
        Ok(())
    } else {
        let message = words!("nothing was erased", "何も消去していません");
        Err(Failure::new(Code::NotConfirmed, message))
    }
}
