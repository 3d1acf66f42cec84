//! `kukuri note`

use std::time::Duration;

use kukuri_application::{catalogue::problems::PostProblem, views::TopicView};
use kukuri_domain::TopicRef;
use kukuri_node::{Failure, client::ReadQuery};
use kukuri_terminal::language::say;
use kukuri_wiring::Need;
use serde_json::json;

use super::{posts, reading, sending::Sending, with_client, with_node};
use crate::args::{NoteArgs, ProfileArgs};

/// How many notes are printed. `kukuri read` prints more.
const NOTES_SHOWN: u32 = 20;

/// `kukuri note`
pub async fn note(args: &ProfileArgs, options: &NoteArgs) -> Result<(), Failure> {
    let Some(text) = options.text.as_deref() else {
        return list(args).await;
    };
    let text = posts::text_given(args, Some(text))?;
    if text.trim().is_empty() {
        return Err(PostProblem::EmptyPost.into());
    }
    with_node(args, async |access, console| {
        let client = access.client();
        let notes = client.talk(client.author()).await?.named();
        let topic = TopicRef::from(&notes);
        let sending = Sending::begin(access, &topic, Duration::from_secs(options.wait)).await?;
        let posted = client.post(&topic, &text).await?;
        sending.finish_post(console, posted).await
    })
    .await
}

async fn list(args: &ProfileArgs) -> Result<(), Failure> {
    with_client(args, Need::Read, async |access, console| {
        let client = access.client();
        let is_notes = |topic: &TopicView| {
            let with = topic.talk.as_ref().map(|talk| talk.with.pubkey);
            with == Some(client.author())
        };
        let notes = client.topics().await?.into_iter().find(is_notes);
        match notes {
            Some(notes) => {
                let topic = TopicRef::from(&notes.named());
                reading::print_page(client, console, &ReadQuery::newest(&topic, NOTES_SHOWN)).await
            }
            None if console.is_json => console.json(&json!({ "topic": null, "posts": [] })),
            None => {
                let left = client.left_topics().await?;
                console.advise(&if left.iter().any(|it| it.is_talk && it.name.as_str() == "@me") {
                    say!(
                        "you have left your notes; they come back with the next one: kukuri note TEXT",
                        "メモから退出しています。次のメモを書くと元に戻ります: kukuri note TEXT"
                    )
                } else {
                    say!(
                        "you have no notes; write one: kukuri note TEXT",
                        "メモはまだありません。書くには: kukuri note TEXT"
                    )
                });
                Ok(())
            }
        }
    })
    .await
}
