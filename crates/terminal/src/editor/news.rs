//! Prints other people's posts while the user types a line in the shell.
//!
//! Must never hold up the node. If more posts arrive than the terminal can print, it skips some and
//! says so.

use chrono::Local;
use kukuri_application::views::{NamedTopic, TopicEvent};
use kukuri_node::{Client, Failure};
use tokio::sync::{mpsc::Sender, watch};

use crate::{
    failure::in_one_line,
    language::say,
    references::{learn, read_again},
    render::Render,
};

/// Prints what others post in the topic in use, until that is dropped.
pub async fn print(
    client: Client,
    mut topic: watch::Receiver<Option<NamedTopic>>,
    mut render: Render<Local>,
    columns: usize,
    printer: Sender<String>,
) {
    loop {
        let current = topic.borrow_and_update().clone();
        let followed = async {
            match current {
                Some(current) => {
                    let done = follow(&client, &current, &mut render, columns, &printer).await;
                    if let Err(failure) = done {
                        show(&printer, in_one_line(&failure)).await;
                    }
                    // A topic that was left has no news until another is chosen.
                    std::future::pending().await
                }
                None => std::future::pending().await,
            }
        };
        tokio::select! {
            () = followed => {}
            changed = topic.changed() => if changed.is_err() { return },
        }
    }
}

async fn follow(
    client: &Client,
    topic: &NamedTopic,
    render: &mut Render<Local>,
    columns: usize,
    printer: &Sender<String>,
) -> Result<(), Failure> {
    let mut events = client.subscribe(topic).await?;
    while let Some(event) = events.next().await {
        let lines = match event {
            TopicEvent::Post { post, .. } => {
                let post = read_again(client, topic, post).await;
                if post.author.pubkey == render.own && !post.is_doubtful {
                    continue;
                }
                learn(client, topic, [&post], render).await?;
                render.post(&post, None, columns)
            }
            TopicEvent::Profile { author } => {
                render.seen.name(&author);
                continue;
            }
            TopicEvent::Resync => say!(
                "some messages may not be shown here; to see them all, type read",
                "一部のメッセージがここに表示されていないかもしれません。すべて見るには read と入力してください"
            ),
            TopicEvent::TopicLeft => say!(
                "you left #{topic}",
                "#{topic} から退出しました",
                topic = topic
            ),
            _ => continue,
        };
        show(printer, lines).await;
    }
    Ok(())
}

/// Prints lines above the one that is typed, as soon as the terminal takes them.
async fn show(printer: &Sender<String>, lines: String) {
    // When the editor is gone, nobody would read them.
    let _ = printer.send(lines).await;
}
