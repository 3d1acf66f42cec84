//! `kukuri bookmark`

use kukuri_domain::{EventId, TopicRef, words};
use kukuri_node::{Client, Code, Failure, client::BookmarkQuery};
use kukuri_terminal::{
    language::say,
    references::{PostName, learn, post_ref},
};
use kukuri_wiring::Need;
use serde_json::json;

use super::with_client;
use crate::args::{BookmarkCommand, ProfileArgs};

/// `kukuri bookmark`
pub async fn run(args: &ProfileArgs, command: &BookmarkCommand) -> Result<(), Failure> {
    match command {
        BookmarkCommand::Add { topic, id } => add(args, topic, id).await,
        BookmarkCommand::List { limit } => list(args, *limit).await,
        BookmarkCommand::Remove { id } => remove(args, id).await,
    }
}

async fn add(args: &ProfileArgs, topic: &str, id: &str) -> Result<(), Failure> {
    let topic: TopicRef = topic.parse()?;
    let id = post_ref(id)?;
    with_client(args, Need::Note, async |access, console| {
        let client = access.client();
        let id = id.found(client, &topic, None).await?.event.id();
        let changed = client.add_bookmark(&topic, id).await?;
        let answer = json!({ "bookmarked": true, "changed": changed, "id": id });
        console.answer(&answer, |_| {
            if changed {
                say!(
                    "{id} is bookmarked",
                    "{id} をブックマークしました",
                    id = id.short()
                )
            } else {
                say!(
                    "{id} was bookmarked already",
                    "{id} はすでにブックマークにあります",
                    id = id.short()
                )
            }
        })
    })
    .await
}

async fn remove(args: &ProfileArgs, id: &str) -> Result<(), Failure> {
    let id = post_ref(id)?;
    with_client(args, Need::Note, async |access, console| {
        let client = access.client();
        let id = match id {
            PostName::Id(id) => id,
            PostName::Last => newest(client).await?.into(),
        };
        let id = client.remove_bookmark(id).await?;
        let answer = json!({ "bookmarked": false, "changed": true, "id": id });
        console.answer(&answer, |_| {
            say!(
                "{id} is no longer bookmarked",
                "{id} をブックマークから外しました",
                id = id.short()
            )
        })
    })
    .await
}

/// The bookmark that was made last.
async fn newest(client: &Client) -> Result<EventId, Failure> {
    let query = BookmarkQuery {
        limit: 1,
        before: None,
    };
    let newest = client.bookmarks(query).await?.into_iter().next();
    let newest = newest.map(|bookmark| bookmark.id);
    newest.ok_or_else(|| {
        Failure::new(
            Code::NoEvent,
            words!("you have no bookmarks", "ブックマークはありません"),
        )
    })
}

async fn list(args: &ProfileArgs, limit: u32) -> Result<(), Failure> {
    let query = BookmarkQuery {
        limit,
        before: None,
    };
    with_client(args, Need::Read, async |access, console| {
        let client = access.client();
        let bookmarks = client.bookmarks(query).await?;
        if console.is_json {
            return console.json(&json!({ "bookmarks": bookmarks }));
        }
        if bookmarks.is_empty() {
            console.remark(&say!(
                "you have no bookmarks; add one: kukuri bookmark add TOPIC ID",
                "ブックマークはまだありません。メッセージを残すには: kukuri bookmark add TOPIC ID"
            ));
        }
        let mut render = console.render(client.author());
        for bookmark in &bookmarks {
            if let Some(post) = &bookmark.post {
                render.seen.add(post);
                // The answered post cannot be read after its topic was left. The bookmark shows without it.
                let _ = learn(client, &bookmark.topic, [post], &mut render).await;
            }
        }
        for bookmark in bookmarks.iter().rev() {
            console.text(&render.bookmark(bookmark, console.columns()))?;
        }
        Ok(())
    })
    .await
}
